/* SPDX-License-Identifier: MIT
 *
 * lengths.h - measures which lengths of a fault do harm, in a cell that has harm already.
 *
 * A sweep stops at its first finding, and that need not be the shortest fault. So it is run again for the lengths below
 * the finding's window (hunt/example.h), until it finds nothing there; and then for those above.
 *
 * For example, a first finding with the window 40s..1m leads to a sweep below 40s, which may find 10s..20s. The cell
 * then says "10s to 1m", and its example gets a round length between 10s and 20s.
 */
#ifndef FENCEPOST_FUZZ_CHECK_MEASURE_LENGTHS_H
#define FENCEPOST_FUZZ_CHECK_MEASURE_LENGTHS_H

#include "fuzz/check/base/row_search.h"

/* Fills the cell's `lengths`: `all` spans the harmful lengths, up to `bound`, and `window` is that of the example. A
 * range whose `most` is 0 is empty. It may also give the cell a shorter example. `found` is the schedule that the sweep
 * found. `least_proved` and `most_proved` say that a complete sweep found no harm below or above `all`. `for_good` says
 * that the example is a fault that never ends. */
void measure_lengths(struct row_search *search, struct schedule found);

#endif
