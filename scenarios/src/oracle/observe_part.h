/* SPDX-License-Identifier: MIT
 *
 * observe_part.h - how far a probe plays. Programs may loop for ever, so each probe is bounded both in simulated time
 * and in events.
 *
 * A *probe* is a run that the oracle plays itself, through a `struct observer`. A *client* is a thread that runs a
 * program, and a *worker* is a node whose program asks for a lock or changes data. After j->scope.settle without a
 * change, none is to come. j->asks_of_step[pc], which an observer has as `asks`, holds the locks that an instruction
 * asks for, one bit each.
 */
#ifndef FENCEPOST_SCENARIOS_OBSERVE_PART_H
#define FENCEPOST_SCENARIOS_OBSERVE_PART_H

#include "scenarios/src/oracle/result_part.h"

#define END_OF_TIME (NS_MAX - 1)
/* A probe that waits for a result to settle gives up after ten rounds of QUIET_EVENTS. */
#define SETTLE_EVENTS (10 * (uint64_t)QUIET_EVENTS)

struct play_limit {
    ns until;
    uint64_t events; /* the value of observer.events at which to stop */
};

static inline struct play_limit limit_from_now(const struct observer *observer, ns duration, uint64_t events)
{
    return (struct play_limit){observer_later(observer, duration), observer->events + events};
}

/* Iterates over the events of a run: plays the next one. False: the run has reached the limit, or is broken. */
static inline bool observer_next(struct observer *observer, struct play_limit limit)
{
    if (observer->events >= limit.events)
        return false;
    return observer_step(observer, limit.until);
}

/* Whether the last event has ended a step that writes data or has a side effect, with success or not. */
static inline bool observer_saw_change(const struct observer *observer)
{
    return observer->client != NONE16 && observer->roles[observer->pc] & STEP_CHANGES;
}

/* A probe for liveness first lets the run recover from its faults, and then watches it for scope.settle. */
enum phase { PHASE_RECOVER, PHASE_WATCH, PHASES };

static inline ns end_of_phase(const struct result_judge *j, const struct observer *copy, enum phase phase)
{
    return observer_later(copy, phase == PHASE_RECOVER ? time_to_recover(j, copy->r->sim) : j->scope.settle);
}

#endif
