/* SPDX-License-Identifier: MIT
 *
 * table.h - computes the cells of all designs, and shares the budget of each design among its cells, in rounds.
 *
 *     round 0   the run without faults, and the file's own faults
 *     round 1   the likely faults of each row
 *     round 2   samples with several faults, and then sweeps with the file's timing; where faults can last 16m or
 *               more, only of the short ones
 *     later     sweeps go on with four times the work and longer faults, and with other timings while no cell has harm
 *     last      the lengths and lines of harmful cells, and the rows that need all others
 *
 * A sweep that plainly cannot finish is given up early. second_search.h may search its row again. What must stay true:
 *
 *  1. What a round allows depends only on what the earlier rounds found, so the number of processes changes nothing.
 *  2. Each cell starts as undecided, and one whose search is stopped stays so (column.h).
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_TABLE_H
#define FENCEPOST_FUZZ_CHECK_PROVE_TABLE_H

#include "fuzz/check/base/design.h"

/* Fills the cells of these designs that are not known yet. It stops early if their options' goes_on() says so. */
void check_table(struct design *designs, uint32_t n);

#endif
