/* SPDX-License-Identifier: MIT
 *
 * sweep.h - the search over fault lengths: tries one schedule with every value of one number, which is the size of a
 * fault or its start time. Such a parametric search is a *sweep*. This comment is also the overview of fuzz/exhaust.
 *
 * A pause of up to a minute has 6 * 10^10 lengths, but few of them behave differently. As long as a run takes the same
 * decisions, each time in it is a linear function of the length. So we play two runs in lockstep, with the least and
 * the greatest value. If both decide every comparison alike, so does every run between them. Each comparison records
 * its *margin*, the difference of its two sides (sim/gauge.h). When the runs disagree, we compute the value at which
 * the margin crosses zero, and split the range there.
 *
 * Example: a lock holder pauses at 2s, its lease ends at 30s, and the next holder writes at 32s.
 *
 *     1ns ------------------------------------------------ 1m     the pause begins
 *     1ns ---------------- 28s | 28s+1ns ----------------- 1m     does it end before the lease does?
 *                                28s+1ns -- 30s | 30s+1ns - 1m    and before the next holder writes?
 *
 * The shortest pause ends about 28s before the lease and the longest 32s after it, so the first split is at 28s. The
 * parts need not start over: their states are interpolated between those of the two runs (sim/interpolate.h). In the
 * end each value lies in one part, exact to the nanosecond.
 *
 * Words (fuzz/schedules/space.h defines space, offer and schedule):
 *
 *     step       one entry of a schedule. A *dated* step is injected at a time, any other at a decision point
 *     subrange   values whose runs have taken the same decisions so far. Its *ends* are the two runs that are played
 *     stretch    a subrange with its result, as the caller gets it
 *     base       the snapshot from which the runs of a sweep start
 *     rest       a quiescent point: the next event is later and is no message, and no ordinary message is in flight
 *     work       the cost of a search, counted in events so that it is the same on every machine
 *
 * Files:
 *
 *     explore.c          the entry (explore.h): searches with 0, 1, .. K faults, and keeps the result
 *     explore_walk.c     chooses where each fault begins, and starts a sweep for the last fault
 *     idle_rounds.c      chooses the rounds of an idle loop in which faults begin
 *     first_rounds.c     does so for a leader that loops for ever
 *     reduction.c        an approximation for any loop: tries each situation once, and not once in each round
 *     sweep.c            plays subranges and splits them. sweep_part.h has the data of all sweep*.c files
 *     sweep_ends.c       plays, saves and restores the two runs of a subrange
 *     sweep_merge.c      drops the values whose states were visited before
 *     sweep_rounds.c     an approximation: stops when a longer fault only ends in a later round of the loops
 *     sweep_steady.c     ends runs that have reached a steady state, which steady_watch.c recognises
 *     visited.c          the set of visited states; visited_ranges.c adds whole ranges of states
 *     ties.c             searches again with other orders of simultaneous events
 *     windows.c          uses a sweep to find the lengths with which a given fault breaks a rule
 *
 * What must stay true:
 *
 *  1. The simulation compares times only through sim/gauge.h. Any other comparison can hide a split.
 *  2. No shortcut (sim/base/shortcut.h) hides or invents a violation. fuzz/tests/grid_test.c compares sweeps with plain
 *     runs.
 *
 * Limits. A clock that drifts rounds its readings, and is linear only on a grid of values: see sweep_grid(). A program
 * that multiplies or divides by a clock-dependent number is not linear at all, and its stretch is undecided.
 */
#ifndef FENCEPOST_FUZZ_SWEEP_H
#define FENCEPOST_FUZZ_SWEEP_H

#include "fuzz/exhaust/idle_rounds.h"
#include "fuzz/exhaust/reduction.h"
#include "fuzz/exhaust/ties.h"
#include "fuzz/exhaust/visited_ranges.h"
#include "fuzz/schedules/player.h"

enum stretch_end {
    STRETCH_ENDED,     /* the runs ended by themselves, or at their time limit */
    STRETCH_KNOWN,     /* the runs reached visited states, or can change nothing any more */
    STRETCH_LEFT_OUT,  /* by the approximation of sweep_rounds.c, or that of reduction.h */
    STRETCH_BROKE,     /* a rule broke. The runs go on if tell() removes that rule from `wanted` */
    STRETCH_CUT,       /* the runs stopped at a limit, or at an error that is not wanted */
    STRETCH_UNDECIDED, /* only a few of its values are played */
};

struct stretch {
    ns least, most, step; /* the values least, least + step, .. most */
    enum stretch_end end;
    struct culprit culprit; /* STRETCH_BROKE: the violation */
    uint32_t line;          /* STRETCH_UNDECIDED: the line that multiplies or divides; 0: too many parts */
};

struct sweep {
    const void *base;          /* a run_copy() of the sweeper's run */
    struct schedule *schedule; /* in any order. The sweep may append steps, and removes them again */
    uint32_t first;            /* dated steps below this index are in the base already */
    uint32_t swept;            /* index of the step that varies; NONE32: the schedule is played once */
    bool by_start;             /* vary the time of that step, which is dated, instead of its size */
    ns least, most;
    bool at_once;      /* all steps that are not dated strike in the first event, or have struck */
    bool merges;       /* drop values whose states are in sweeper.known, and add new states there */
    bool is_last;      /* no further fault follows, so a run may end where it is spent: see query_spent() */
    bool orders;       /* after a pause, also try timers first and messages first */
    bool skips_result; /* do not judge the final data of a run */

    struct reduction *reduction; /* NULL: the sweep is exact. The next two are only for a reduced sweep */
    uint64_t scope;              /* sweeps with the same scope play each split once between them */
    ns began;                    /* when the fault begins, at the latest */
};

enum sweep_stop { SWEEP_GOES_ON, SWEEP_STOPPED, SWEEP_NO_ROOM, SWEEP_NO_MEMORY };

/* The runs, tables and callbacks that many sweeps in one space share. */
struct sweeper {
    const struct space *sp;
    struct run *run;     /* during tell(), the run of the least value. Between sweeps the caller may use it */
    struct known *known; /* visited states. The caller owns this and the next two; each may be NULL */
    struct ties *ties;   /* collects the ties of all runs (ties.h) */
    struct later *later; /* is given all comparisons (idle_rounds.h) */
    /* The violations to report: a culprit_bit() for each. */
    uint64_t wanted;
    bool plain;                                           /* never merge states */
    void (*tell)(void *context, const struct stretch *s); /* gets each stretch, in any order */
    void (*tick)(void *context);                          /* whenever `steps` reaches `next_tick` */
    void *context;
    enum sweep_stop stop; /* tell() and tick() may set this to end the sweep */
    uint64_t steps, next_tick;
    uint64_t chores;           /* the cost of digests and copies, in halves of an event */
    uint64_t reference_events; /* those that the judge of results has played for it */
    struct sweep_room *room;
};

/* Returns false if memory ran out. Call sweeper_end() in either case. */
bool sweeper_begin(struct sweeper *w, const struct space *sp);
void sweeper_end(struct sweeper *w);
void sweeper_limit_steps(struct sweeper *w, uint64_t steps); /* limits the events of each run */
uint64_t
sweeper_work(const struct sweeper *w); /* events, also of reference runs, plus digests, copies and rehearsals */
bool sweeper_end_matters(const struct sweeper *w); /* see query_end_matters() */

void sweep(struct sweeper *w, const struct sweep *s);

/* A sweep tries the multiples of this: 1ns, unless a clock drifts; at 500ppm it is 2us; never more than 1ms. */
ns sweep_grid(const struct space *sp, const struct schedule *s);

/* The step with this value in place of the swept number. */
struct step sweep_step(const struct sweep *s, ns value);

#endif
