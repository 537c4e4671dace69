/* SPDX-License-Identifier: MIT
 *
 * work.h - the work that a case does without faults, in a form that can be compared with that of another file.
 *
 * The judge compares a case only with itself, so a program that always fails before its last write looks right to it.
 * A fix must therefore also make the changes that the old design made.
 *
 * It must not hide them from a requirement either. With a transaction around "running" and "done", no line sees two
 * rows that are "running", but both jobs still run at once. So an `always` line must still see each value.
 */
#ifndef FENCEPOST_SCENARIOS_WORK_H
#define FENCEPOST_SCENARIOS_WORK_H

#include "scenarios/src/language/scenario.h"

/* What may differ. */
enum work_match {
    WORK_SAME,
    /* Counts and computed numbers need only change. This is for an old design that may do too much without faults. */
    WORK_ANY_AMOUNT,
    /* Also, only what a worker does alone counts, and only where both write. This is for a different program. */
    WORK_ALONE
};

/* Plays each worker alone, and all of them in each order. The case has no faults. NULL: no memory. */
struct work_done *work_done_new(const struct compiled *c);
void work_done_free(struct work_done *w);
bool work_is_kept(const struct work_done *before, const struct work_done *after, enum work_match match);

#endif
