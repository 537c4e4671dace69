/* SPDX-License-Identifier: MIT
 *
 * counters.h - finds how long a fault must last to exhaust a retry counter.
 *
 * A relay that tries every 5s and gives up after 25 tries has a timer of two minutes, but no line of the file says so.
 * The counter can be anywhere: in a variable, a column, a message, a number of rows, or the attempts of a job. So we
 * measure it in runs. Each comparison of two numbers records its *branch distance*: how near it came to the other
 * outcome. If a fault gives a smaller distance than the run without faults, we double its length for as long as some
 * distance shrinks. The length at which the last distance reaches 0 is the design's *patience*.
 *
 * This is a heuristic with a small budget, so it can miss a counter. SAFE stays true then, because it speaks only of
 * faults up to the length that the table prints.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_COUNTERS_H
#define FENCEPOST_FUZZ_CHECK_PROVE_COUNTERS_H

#include "fuzz/check/base/cell.h"

/* How long a fault of this row must last, until the counters that it moves have reached their limits. 0: the space's
 * faults are long enough. NS_NEVER: a counter was still moving at a limit, or memory ran out. */
ns counters_patience(struct space *sp, enum row row);
void differences_clear(const struct model_plan *p); /* forgets what the comparisons of earlier runs have recorded */

#endif
