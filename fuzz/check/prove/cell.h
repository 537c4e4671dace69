/* SPDX-License-Identifier: MIT
 *
 * cell.h - computes one cell: the worst that its row's faults do, over all timings of the design.
 *
 * A file shows one timing, and that may hide the danger. So these are tried in order, as long as the cell is neither
 * harmful nor undecided:
 *
 *  1. the file's own timing;
 *  2. longer faults, if a retry counter needs them (counters.h);
 *  3. a few other start times of the workers (timing.h);
 *  4. every start time without a fault (start_times.h), and samples of them with one;
 *  5. the other winner of each *tie*, which is a pair of simultaneous events (fuzz/exhaust/ties.h);
 *  6. other *phases*, which are later starts of a periodic node within its period (fuzz/schedules/phases.h);
 *  7. slower links for each replica.
 *
 * The first three must come to their end, or the cell is undecided. The others get a fixed amount of work, outside the
 * budget. What they leave open is noted in the cell, and the answer names it.
 *
 * The dangerous error is a cell that stays harmless although a step was cut short, and has no note of that. Words:
 *
 *     written     the file's own timing, or the space (the compiled design and its menu of faults) that has it
 *     ROW_NONE    the row without faults. Its cell also keeps what holds for the whole design
 *     harmless    runs were played, and had no finding or only a lesser one, such as two holders or half-done work
 *     gate        a safeguard that a case can switch off. `search.asked` must have each gate that some run consulted,
 *                 as trial_asked() gives them, because table.c shares a cell among designs that differ in the others
 *     SHARE_x     a divisor: the budget / SHARE_x is the work for x (base/budget.h)
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_CELL_H
#define FENCEPOST_FUZZ_CHECK_PROVE_CELL_H

#include "fuzz/check/prove/progress.h"

/* It ends with a report whose `next` is TASK_NONE, unless an earlier report has ended the search. */
void search_cell(struct cell_search *c);

#endif
