/* SPDX-License-Identifier: MIT
 *
 * old_value.h - finds an example of a late write that puts an old value back, which a later write repairs.
 */
#ifndef FENCEPOST_FUZZ_CHECK_MEASURE_OLD_VALUE_H
#define FENCEPOST_FUZZ_CHECK_MEASURE_OLD_VALUE_H

#include "fuzz/check/base/replay.h"
#include "fuzz/check/base/row_search.h"

/* For the row of pauses. It keeps the example in the cell's `old_value`. */
void find_old_value(struct row_search *search);
/* Returns the index of the violation that wrote the old value; NONE32: there is none. *repaired is the time
 * of the write that repairs it. `out` is to be freed. */
uint32_t old_value_replay(const struct design *d, const struct old_value *example, struct cell_run *out, ns *repaired);

#endif
