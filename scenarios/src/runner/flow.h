/* SPDX-License-Identifier: MIT
 *
 * flow.h - where the values of a case can go: see model/plan/flow.h.
 */
#ifndef FENCEPOST_SCENARIOS_FLOW_H
#define FENCEPOST_SCENARIOS_FLOW_H

#include "scenarios/src/language/scenario.h"
#include "sim/base/arena.h"

/* It lives in the arena. NULL: no memory. */
struct flow *flow_new(struct arena *arena, const struct compiled *c);
/* The same for the frozen menu of faults, which takes a time of day in a program for a timer. */
struct flow *flow_new_frozen(struct arena *arena, const struct compiled *c);

/* live.c: fills in which variables may still be read. */
void flow_find_live(struct arena *arena, const struct model_plan *p, struct flow *flow);

/* rounds.c: by instruction, how often it may come before its program gives up, if loops without a count have one round.
 * A wait that grows in each round counts as so many of the first. NULL: no memory. */
const int64_t *flow_find_rounds(struct arena *arena, const struct model_plan *p);

#endif
