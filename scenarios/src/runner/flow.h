/* SPDX-License-Identifier: MIT
 *
 * flow.h - the static analyses that fill in a `struct flow` (model/plan/flow.h): kinds of value and lengths of timers
 * (flow.c), live variables (live.c), and loop bounds (rounds.c).
 */
#ifndef FENCEPOST_SCENARIOS_FLOW_H
#define FENCEPOST_SCENARIOS_FLOW_H

#include "scenarios/src/language/scenario.h"
#include "sim/base/arena.h"

/* The result lives in the arena. NULL: no memory. */
struct flow *flow_new(struct arena *arena, const struct compiled *c);
/* The same, but a time of day in a program counts as a timer. The frozen part of a search's list of faults
 * (fuzz/schedules/space.h) depends on that. */
struct flow *flow_new_frozen(struct arena *arena, const struct compiled *c);

/* live.c: fills in which variables may still be read. */
void flow_find_live(struct arena *arena, const struct model_plan *p, struct flow *flow);

/* rounds.c: for each instruction, how often it may run before its program gives up. An unbounded loop counts as one
 * round. For a wait with backoff, the number is its total length in units of its first length. NULL: no memory. */
const int64_t *flow_find_rounds(struct arena *arena, const struct model_plan *p);

#endif
