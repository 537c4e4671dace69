/* SPDX-License-Identifier: MIT
 *
 * work.h - checks that a proposed fix still does the work of the original design.
 *
 * The oracle (result_part.h) compares a case only with its own serial runs, so a program that always fails before its
 * last write looks right. We therefore record the changes that each design makes without faults, and require the fix to
 * make those of the original.
 *
 * A fix must not hide a change from a requirement either. With a transaction around "running" and "done", no line sees
 * two rows that are "running", but both jobs still run at once. So an `always` line must still see each value.
 */
#ifndef FENCEPOST_SCENARIOS_WORK_H
#define FENCEPOST_SCENARIOS_WORK_H

#include "scenarios/src/language/scenario.h"

/* How closely the new design's changes must match those of the old design. */
enum work_match {
    WORK_SAME,
    /* Counts and computed numbers need only change. This is for an old design that may do too much without faults. */
    WORK_ANY_AMOUNT,
    /* As WORK_ANY_AMOUNT, but only for what a worker does alone, and for data that both designs write. This is for a
     * different program. */
    WORK_ALONE
};

/* Plays each worker alone, and all of them in each order. The case has no faults. NULL: no memory. */
struct work_done *work_done_new(const struct compiled *c);
void work_done_free(struct work_done *work);
/* Whether the fix, `after`, makes the changes of the original, `before`. */
bool work_is_kept(const struct work_done *before, const struct work_done *after, enum work_match match);

#endif
