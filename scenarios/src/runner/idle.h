/* SPDX-License-Identifier: MIT
 *
 * idle.h - skipping rounds of polls and renewals that change nothing. Only searches do it.
 *
 *     nothing gets done for a while -> the same timer is next again -> rehearse two rounds -> skip n of them
 *
 *  1. If both rounds take the same decisions, and each word of the world moves equally far in both, then all later
 *     rounds do the same until some comparison comes out otherwise. The margins (sim/gauge.h) say when that is.
 *  2. If none ever does, only idle rounds are left. The run then ends once its timers have shown what they do.
 *  3. Loops with different periods may never repeat as a whole. So each is rehearsed alone. If none changes anything,
 *     or ever would, they cannot do so together either, and the run ends. Where threads are not apart like that
 *     (flow.h), it ends when nothing has changed, and nothing has counted, for twice as long as all its timers need.
 *  4. No fast-forward passes a point at which a fault is still to strike.
 *  5. What is skipped depends only on the run so far and on those points. So a copy of a run goes on as the run does.
 */
#ifndef FENCEPOST_SCENARIOS_IDLE_H
#define FENCEPOST_SCENARIOS_IDLE_H

#include "sim/interpolate.h"

struct run;

enum idling {
    IDLE_PLAYED, /* every event is played */
    IDLE_ENDS,   /* the same, but a run ends when only idle rounds are left */
    IDLE_SKIPPED,
    IDLE_COUNTED /* for a run with a horizon: rounds are skipped, but it ends only where the played run does */
};

/* The loops that were left when a run ended by 3. */
struct idle_loops {
    ns begun;        /* by then each has begun a round */
    ns period;       /* of the slowest; 0: the run did not end so */
    uint64_t events; /* of the longest round */
};

/* It belongs to the state of a run. */
struct idler {
    uint64_t from;           /* it looks again after so many events */
    uint64_t sample_steps;   /* see idle_begin_sample(); 0: it is no sample */
    uint64_t progress;       /* query_progress() when it last looked */
    uint64_t since;          /* events when it began to watch for a round; 0: it does not watch */
    uint64_t mark, marked;   /* a moment that may come again, and the events by then */
    uint64_t rehearsed;      /* events of rounds that were none, in this watch */
    uint32_t rests, span;    /* moments since the mark, and how many until it moves on */
    uint32_t misses, halves; /* watches in vain; halves of the time of 3. that are over */
    uint64_t activity, sequence;
    uint64_t alone_from, alone_wait; /* events before it rehearses loops alone again, and since it last did */
    ns quiet_from;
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
/* For a sample, which is cut after so many events. Most of its waits are short, and skipping a few rounds costs more
 * than playing them. So it looks later, and gives up sooner. */
void idle_begin_sample(struct idler *i, uint64_t steps);
void idle_look_later(struct idler *i, const struct sim *s);
void idle_after_fault(struct idler *i, const struct sim *s); /* what it has seen so far says nothing */

/* Call it between two events, once sim_steps() has reached i->from. Two runs that go side by side skip as many rounds.
 * Returns whether it skipped rounds, or gave the runs an end. */
bool idle_look(struct idler *i, struct run *const *runs, uint32_t n, enum idling how, struct awaited awaited);
/* The end of 3 alone, which is cheap. idle_look() asks for it ever more seldom, so a sample also asks every so
 * many events. Else a sample in which a server is gone for good would retry for hours. */
#define IDLE_QUIET_EVERY 32
bool idle_end_if_quiet(struct idler *i, struct run *const *runs, uint32_t n, struct awaited awaited);

#endif
