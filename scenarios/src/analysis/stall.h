/* SPDX-License-Identifier: MIT
 *
 * stall.h - finds the interval in which a run made no progress, for a failure of liveness.
 *
 * It applies only to a *served* lock or store, which nodes of the scenario implement by answering requests. A *stall*
 * lasts from when a rule or expectation began to wait until it failed. A *miss* is a failed expectation.
 */
#ifndef FENCEPOST_SCENARIOS_STALL_H
#define FENCEPOST_SCENARIOS_STALL_H

#include "scenarios/src/runner/run.h"

struct stall {
    ns from, to; /* to is 0: the failure is no stall */
};

struct stall stall_of_violation(const struct run *r, const struct violation *v);
struct stall stall_of_miss(const struct run *r, const struct miss *m);
struct stall stall_of_run(const struct run *r); /* the whole run, if some kind of request never succeeded */

/* SERVED_KINDS: the event is neither a request nor a reply. */
static inline enum served_kind served_kind_sent(const struct run *r, const struct record *e)
{
    return e->verb == V_SENDS ? served_kind_of(&r->model, (uint32_t)e->field[SENDS_SEND]) : SERVED_KINDS;
}

#endif
