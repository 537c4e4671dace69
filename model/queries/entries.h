/* SPDX-License-Identifier: MIT
 *
 * entries.h - indexed variables, such as `votes[m.from]` and `my.log[i]`: small maps, stored as sorted arrays.
 *
 * An indexed variable occupies as many consecutive variables as the plan's `entries` says. Each holds one *entry*: a
 * value and its index. The entries come first, sorted by index, and the rest is zeros. So equal contents are equal
 * bytes, in whichever order they were set, and crashes, `save` and digests need no special case.
 */
#ifndef FENCEPOST_MODEL_ENTRIES_H
#define FENCEPOST_MODEL_ENTRIES_H

#include "model/world/state.h"

/* `first` is the first of those variables. False: the value cannot be an index. */
bool entry_get(const struct m *m, const struct var_state *first, struct value index, struct value *out);
/* A value of none removes the entry. Returns 0, FAIL_INDEX or FAIL_ENTRIES. */
int entry_set(const struct m *m, struct var_state *first, struct value index, struct value value);
uint32_t entry_count(const struct m *m, const struct var_state *first);
struct value entry_index(const struct var_state *entry);

#endif
