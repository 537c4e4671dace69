/* SPDX-License-Identifier: MIT
 *
 * idle_rounds.h - chooses the rounds of an idle loop in which the exhaustive search injects faults.
 *
 * When only polling loops are left, all rounds look alike, and trying faults in each would be wasted. But a fault can
 * lead to a comparison that idle rounds never make, such as "has the session expired?", whose answer changes an hour
 * later.
 *
 * So each loop gets faults in its first rounds, and we watch the margins of the comparisons in those runs
 * (sim/gauge.h). If a margin is 59m at 1m and 58m at 2m, both point to a fixed deadline at 1h. Such a deadline is a
 * *turn*, and the rounds around it get faults too. A `struct later` holds what has been learnt for one run.
 */
#ifndef FENCEPOST_FUZZ_IDLE_ROUNDS_H
#define FENCEPOST_FUZZ_IDLE_ROUNDS_H

#include "scenarios/src/runner/idle.h"
#include "sim/gauge.h"

struct later;

/* s: a run in which only these loops are left. NULL: no memory. Free it with free(). */
struct later *later_new(const struct sim *s, struct idle_loops loops);

/* Whether faults should be tried at the next event. Call it once for each event. */
bool later_is_new(struct later *l, const struct sim *s);
/* Whether no further event needs faults. */
bool later_is_over(const struct later *l, const struct sim *s);
/* Takes the comparisons of one event, in a run with a fault at the event that later_is_new() last saw. */
void later_watch(struct later *l, const struct gauge *g, ns now);

#endif
