/* SPDX-License-Identifier: MIT
 *
 * fault_sums.h - a note for counterexamples in which several small faults add up to a large one.
 *
 * `may pause up to 5s` bounds each pause, but a reader may think that it bounds their sum. The note says:
 *
 *     The pauses of w1 add up to 9s: `up to 5s` bounds only each one. To bound the sum, add `at most 1 pause`.
 *
 * It covers pauses, suspensions and jumps of the wall clock.
 */
#ifndef FENCEPOST_REPORTS_FAULT_SUMS_H
#define FENCEPOST_REPORTS_FAULT_SUMS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/run.h"

/* Says where the faults of r add up to more than a `may` line of `written` allows for one. Else empty. */
struct text fault_sums_note(const struct compiled *written, const struct run *r);

#endif
