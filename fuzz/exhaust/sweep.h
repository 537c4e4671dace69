/* SPDX-License-Identifier: MIT
 *
 * sweep.h - one schedule, with every value of one number: the size of a fault, or its start.
 *
 * Two runs go side by side, with the least and the greatest value. While they take the same decisions, so does every
 * run between them (sim/gauge.h). Where they part, the margins say at which value, and the range is split there:
 *
 *     1ns ------------------------------------------------ 1m     the pause begins
 *     1ns ---------------- 28s | 28s+1ns ----------------- 1m     does it end before the lease does?
 *                                28s+1ns -- 30s | 30s+1ns - 1m     and before the next holder writes?
 *
 * The parts go on from that event, in worlds that are blended from the two (sim/interpolate.h). A part that reaches the
 * end of its runs is a *stretch*. So each value lies in one stretch, exact to the nanosecond.
 *
 * Limits. A clock that drifts rounds its readings, and is linear only on a grid of values: see sweep_grid(). A program
 * that multiplies or divides by something clocked is not linear at all, and its stretch is undecided.
 */
#ifndef FENCEPOST_FUZZ_SWEEP_H
#define FENCEPOST_FUZZ_SWEEP_H

#include "fuzz/exhaust/alike.h"
#include "fuzz/exhaust/idle_rounds.h"
#include "fuzz/exhaust/ties.h"
#include "fuzz/exhaust/visited_ranges.h"
#include "fuzz/schedules/player.h"

enum stretch_end {
    STRETCH_ENDED,     /* by itself, or at the horizon */
    STRETCH_KNOWN,     /* in states that are known */
    STRETCH_PILED,     /* longer faults only make more retries wait: see sweep_backlog.c */
    STRETCH_BROKE,     /* if the culprit is no longer wanted afterwards, the stretch goes on */
    STRETCH_CUT,       /* at a limit, or at an error that is not wanted */
    STRETCH_UNDECIDED, /* only a few of its values are played */
};

struct stretch {
    ns least, most, step; /* its values */
    enum stretch_end end;
    struct culprit culprit; /* STRETCH_BROKE */
    uint32_t line;          /* STRETCH_UNDECIDED: where a program multiplies or divides; 0: it has too many parts */
    bool widened;           /* its states are extrapolated, so perhaps no value leads to them: see sweep_widen.c */
};

struct sweep {
    const void *base;          /* a copy of the sweeper's run, from which it starts */
    struct schedule *schedule; /* in any order. The sweep may add steps behind, and takes them off again */
    uint32_t first;            /* dated steps before this one are in the base already */
    uint32_t swept;            /* the step; NONE32: none, and the schedule is played once */
    bool by_start;             /* it is dated, and its time is swept */
    ns least, most;
    bool at_once;           /* all steps that are not dated strike in the first event, or have struck */
    bool merges;            /* it looks up states */
    bool is_last;           /* no further fault follows, so a run may end where it is spent: see query_spent() */
    bool orders;            /* after a pause it also tries timers first, and messages first */
    bool skips_result;      /* nobody asks whether the result at the end of a run is right */
    bool ends_when_decided; /* only a rule of the file is wanted: see own_rules_are_decided() */
};

/* SWEEP_TOO_WIDE ends only a widening (sweep_widen.c), and the sweep goes on. */
enum sweep_stop { SWEEP_GOES_ON, SWEEP_STOPPED, SWEEP_NO_ROOM, SWEEP_NO_MEMORY, SWEEP_TOO_WIDE };

struct sweeper {
    const struct space *sp;
    struct run *run;     /* at the least value of a stretch that is told. Between sweeps the caller may use it */
    struct known *known; /* the caller's; NULL: none */
    struct alike *twins; /* the same */
    struct ties *ties;   /* the same */
    struct later *later; /* the same; it watches all comparisons */
    uint64_t wanted;
    bool plain;                                           /* it takes no two states for one */
    void (*tell)(void *context, const struct stretch *s); /* each stretch, in no order */
    void (*tick)(void *context);                          /* whenever `steps` reaches `next_tick` */
    void *context;
    enum sweep_stop stop; /* the two functions may set it */
    uint64_t steps, next_tick;
    uint64_t chores; /* in halves of an event: see sweeper_work() */
    struct sweep_room *room;
};

/* False: no memory. To be ended in any case. */
bool sweeper_begin(struct sweeper *w, const struct space *sp);
void sweeper_end(struct sweeper *w);
void sweeper_count_anew(struct sweeper *w);                  /* its events and its work */
void sweeper_limit_steps(struct sweeper *w, uint64_t steps); /* of each run */
uint64_t
sweeper_work(const struct sweeper *w); /* events, and as many as digests, copies and rehearsals took the time of */
bool sweeper_end_matters(const struct sweeper *w); /* see query_end_matters() */

void sweep(struct sweeper *w, const struct sweep *s);

/* A sweep tries the multiples of this: 1ns, unless a clock drifts; at 500ppm it is 2us; never more than 1ms. */
ns sweep_grid(const struct space *sp, const struct schedule *s);

/* The step with this value in place of the swept number. */
struct step sweep_step(const struct sweep *s, ns value);

#endif
