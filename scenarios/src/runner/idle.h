/* SPDX-License-Identifier: MIT
 *
 * idle.h - fast-forwards a run over rounds of polls and renewals that change nothing (loop acceleration). Only searches
 * do this.
 *
 * For example, a worker polls each second for a lock whose lease has an hour left. Two polls show how the state changes
 * per round, so the state just before the expiry can be computed (sim/interpolate.h).
 *
 *     no progress for a while -> the same timer is next again -> rehearse two rounds -> skip n rounds
 *
 * A *look* is one check for idleness. A *watch* is a series of events in which the looks try to find a round. To
 * *rehearse* is to play events on trial and then restore the run. query_progress() and query_activity() define
 * *progress* and *activity*.
 *
 *  1. If both rounds take the same decisions, and each word of the world changes by the same amount in both, then all
 *     later rounds do so until some comparison has another outcome. The margins (sim/gauge.h) say when that is. They
 *     know only times and counters, so nothing else may change (model/queries/quantities.h).
 *  2. If no outcome ever changes, only idle rounds are left. The run then ends once its timers have had their effect.
 *  3. Loops with different periods may never repeat as a whole, so each is rehearsed alone. If no loop would ever
 *     change anything, they cannot do so together either, and the run ends. That needs independent threads (`apart` in
 *     model/plan/flow.h). Otherwise the run ends after no activity for twice as long as all its timers need.
 *  4. No fast-forward passes a point at which a fault is still to be injected.
 *  5. What is skipped depends only on the run so far and on those points. So a copy of a run goes on as the run does.
 */
#ifndef FENCEPOST_SCENARIOS_IDLE_H
#define FENCEPOST_SCENARIOS_IDLE_H

#include "sim/interpolate.h"

struct run;

enum idling {
    IDLE_PLAYED,  /* every event is played */
    IDLE_ENDS,    /* the same, but a run ends when only idle rounds are left */
    IDLE_SKIPPED, /* idle rounds are skipped, and a run ends when only such rounds are left */
    IDLE_COUNTED  /* for a run with a horizon: rounds are skipped, but it ends only where the played run does */
};

/* The loops that were left when point 3 ended a run. */
struct idle_loops {
    ns begun;        /* by then each has begun a round */
    ns period;       /* of the slowest; 0: the run did not end so */
    uint64_t events; /* of the longest round */
};

/* The state of the detection, which is part of a run's state. An event count is a value of sim_steps(). */
struct idler {
    uint64_t from;                   /* the event count at which the next look is due */
    uint64_t sample_steps;           /* see idle_begin_sample(); 0: the run is not sampled */
    uint64_t progress;               /* 1 + query_progress() at the last look */
    uint64_t since;                  /* the event count at which the watch began; 0: there is no watch */
    uint64_t mark, marked;           /* the hash of a moment that may recur, and its event count */
    uint64_t rehearsed;              /* the events of failed rehearsals in this watch */
    uint32_t rests, span;            /* quiescent moments since the mark, and after how many the mark moves */
    uint32_t misses, halves;         /* watches that found no round; completed periods without activity (point 3) */
    uint64_t in_vain;                /* rounds that were found in a row, but repeated too seldom to pay for that */
    uint64_t activity, sequence;     /* 1 + query_activity(), and sim_sequence(), at `quiet_from` */
    uint64_t alone_from, alone_wait; /* the event count for the next rehearsal of single loops, and its backoff */
    ns quiet_from;                   /* when the current period without activity began */
    struct idle_loops loops;
};

/* The points at which faults are still to strike. */
struct awaited {
    const uint64_t *address;
    uint32_t n;
    bool low; /* only their low 32 bits are known */
};

struct idle_room;
void idle_room_free(struct idle_room *room);

void idle_begin(struct idler *i);
/* For a run that a search samples, and cuts off after `steps` events. Most of its waits are short, and skipping a
 * few rounds costs more than playing them. So the detection begins later, and gives up sooner. */
void idle_begin_sample(struct idler *i, uint64_t steps);
void idle_look_later(struct idler *i, const struct sim *s);
void idle_after_fault(struct idler *i, const struct sim *s); /* discards what was observed before the fault */

/* Call this between two events, once sim_steps() has reached i->from. n is 1, or 2 for runs in lockstep, which skip
 * the same number of rounds. Returns whether rounds were skipped, or the runs got an end. */
bool idle_look(struct idler *i, struct run *const *runs, uint32_t n, enum idling how, struct awaited awaited);
/* Only the last test of point 3, which is cheap. idle_look() makes that test ever more rarely, so a sampled run also
 * makes it every IDLE_QUIET_EVERY events. Otherwise it would retry for hours if a server is gone for good. */
#define IDLE_QUIET_EVERY 32
bool idle_end_if_quiet(struct idler *i, struct run *const *runs, uint32_t n, struct awaited awaited);

#endif
