/* SPDX-License-Identifier: MIT
 *
 * shared_count.h - threads that count in one `my.` variable and save it, as no-lost-update has to know them.
 *
 * After `let my.n = my.n + 1` the variable contains all that it held before, whichever thread put that there. So a
 * later save of it loses nothing of an earlier one. The variable's .version is the number of such steps. A write's
 * *tally* is 1 + that number at sending; 0: it saves no count. Once a `let` has replaced the count by something else,
 * such as an old copy, the variable is no count any more.
 */
#ifndef FENCEPOST_MODEL_SHARED_COUNT_H
#define FENCEPOST_MODEL_SHARED_COUNT_H

#include "model/world/state.h"

/* The .version that a `let my.NAME` gives its variable. Ask before the step changes anything. */
uint32_t shared_count_after(const struct m *m, uint16_t client, const struct instr *k);
void shared_count_sign(const struct m *m, struct call *c, const struct instr *k); /* a write or statement is sent */
uint16_t shared_count_variable(const struct model_plan *p, const struct call *c, uint32_t column); /* or NONE16 */
/* Tells the rules, before a write to this register or cell is recorded. */
void shared_count_saved(struct m *m, const struct call *c, name_id place, uint32_t column);

#endif
