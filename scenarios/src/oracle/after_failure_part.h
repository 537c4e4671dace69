/* SPDX-License-Identifier: MIT
 *
 * after_failure_part.h - what only a failure handler writes is no part of a result, because no run without faults has
 * it.
 *
 *     write db/b 1
 *       on timeout: write db/state "failed"    only a failure leads here, so db/state is left out
 *
 * If a normal step writes db/state too, it stays in. The constant "failed" is then noted as a *failure value*, which
 * the verdict reads as "not done". subjects_part.h defines the other words.
 *
 * To leave out too much is the dangerous error, because the comparison cannot see harm in what is left out. To leave
 * out too little gives false alarms.
 */
#ifndef FENCEPOST_SCENARIOS_AFTER_FAILURE_PART_H
#define FENCEPOST_SCENARIOS_AFTER_FAILURE_PART_H

#include "scenarios/src/oracle/subjects_part.h"

void find_after_failure(struct arena *arena, struct subjects *subjects); /* fills subjects->after_failure */
/* Leaves out what only failure handlers write. ran[pc] says whether some run without faults reaches that step. */
void leave_out_after_failure(struct arena *arena, struct subjects *subjects, const uint8_t *ran);
/* Returns a flag for each instruction: it is a side effect behind a lease check, in a branch that no run without faults
 * takes. A lease check is an `if` on a clock, below a step that gets a lock or job. `ran` is as above; if it is NULL,
 * every branch counts. */
const uint8_t *find_late_effects(struct arena *arena, const struct subjects *subjects, const uint8_t *ran);

#endif
