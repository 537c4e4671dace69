/* SPDX-License-Identifier: MIT
 *
 * idle_rounds.h - in which idle rounds a fault can do something new.
 *
 * Idle rounds are alike only while nothing goes wrong. A fault can lead to a comparison that they never make, such as
 * "has the session expired?", and that comes out otherwise an hour later.
 *
 * So each loop gets faults in its first rounds, and the margins of those runs are watched. A margin that shrinks as
 * time passes points to the same moment from every round. That moment is a *turn*, and the rounds around it get faults
 * too.
 */
#ifndef FENCEPOST_FUZZ_IDLE_ROUNDS_H
#define FENCEPOST_FUZZ_IDLE_ROUNDS_H

#include "scenarios/src/runner/idle.h"
#include "sim/gauge.h"

struct later;

/* s: a run in which only these loops are left. NULL: no memory. Free it with free(). */
struct later *later_new(const struct sim *s, struct idle_loops loops);

/* Whether the next event is to get faults. */
bool later_is_new(struct later *l, const struct sim *s);
/* Whether no later event is. */
bool later_is_over(const struct later *l, const struct sim *s);
/* The comparisons of an event of a run with such a fault. */
void later_watch(struct later *l, const struct gauge *g, ns now);

#endif
