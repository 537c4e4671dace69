/* SPDX-License-Identifier: MIT
 *
 * shared_count.h - keeps no-lost-update from a false alarm when the threads of a node share a counter.
 *
 * Say two threads each run `let my.n = my.n + 1`, and then write my.n to a store. The second write overwrites a value
 * that its thread never read. Yet nothing is lost, because the variable contains both increments.
 *
 * So the variable's .version counts such in-place updates. A write that saves the counter carries a *tally*: 1 + the
 * sum of these counts in its process, at sending. The rule compares tallies to see whether the saves land in order. A
 * tally of 0 means that the write saves no counter. Once a `let` assigns something else, such as an old copy, the
 * variable no longer counts as a counter.
 */
#ifndef FENCEPOST_MODEL_SHARED_COUNT_H
#define FENCEPOST_MODEL_SHARED_COUNT_H

#include "model/world/state.h"

/* The .version that a `let my.NAME` gives its variable. Ask before the step changes anything. */
uint32_t shared_count_after(const struct m *m, uint16_t client, const struct instr *k);
void shared_count_sign(const struct m *m, struct call *c, const struct instr *k); /* sets c->tally, at sending */
uint16_t shared_count_variable(const struct model_plan *p, const struct call *c, uint32_t column); /* or NONE16 */
/* Tells the rules, before a write to this register or cell is recorded. */
void shared_count_saved(struct m *m, const struct call *c, name_id place, uint32_t column);

#endif
