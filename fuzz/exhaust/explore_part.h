/* SPDX-License-Identifier: MIT
 *
 * explore_part.h - the state of an exhaustive search. explore.c raises the number of faults and keeps the result, and
 * explore_walk.c enumerates the schedules. sweep.h has the overview, and fuzz/schedules/space.h defines offers.
 *
 *     bound      the number of faults in the schedules that are being tried
 *     calm run   the run without faults
 *     point      a decision point: a place within an event at which a fault can be injected
 *     walk       playing a run event by event, and branching off with a fault at each point
 *     pass       one walk of the calm run, with a subset of the offers as the last fault
 *     glance     a quick search before a bound, with only the fixed sizes of the frozen menu
 */
#ifndef FENCEPOST_FUZZ_EXPLORE_PART_H
#define FENCEPOST_FUZZ_EXPLORE_PART_H

#include "fuzz/exhaust/explore.h"
#include "fuzz/exhaust/sweep.h"

enum { EVENT_POINTS_MAX = 256, TRAVELS_MAX = 16, COPIES_SHARE = 8 /* copies of runs get this part of the memory */ };

/* Where a last fault begins: at an event that it concerns (NEAR, which reads best in a finding), at any other event
 * (FAR), or between two events (DATED). */
enum start { START_NEAR, START_FAR, START_DATED, STARTS };

/* A pass with an aim tries only the harshest faults, at a few points. */
enum aim {
    AIM_NONE,
    AIM_CONFIRMS, /* right after a primary confirms a write */
    AIM_CHANGES   /* while a worker writes or has a side effect */
};

/* Which last faults one walk along the calm run tries. */
struct pass {
    uint32_t ranks, starts; /* bits of enum rank and enum start */
    bool timing;            /* vary single uses of the file's ranges, instead of faults */
    enum aim aim;
};

/* The decision points of one event. They depend on the faults with which the event was played. */
struct points {
    uint32_t n;
    ns now, next; /* its time, and the last time at which a fault can come before the next event */
    struct choice_point row[EVENT_POINTS_MAX];
    struct orders orders[EVENT_POINTS_MAX];
    uint64_t at_line[EVENT_POINTS_MAX], at_line_after; /* see query_at_line(): at each point, and after the event */
    uint32_t change[EVENT_POINTS_MAX];                 /* change_under_way() at each point */
    uint16_t process, next_process; /* the processes of this event and of the next; NONE16: not known */
    uint32_t n_travels;             /* messages on their way after the event; NONE32: not known */
    struct travel travel[TRAVELS_MAX];
};

struct explorer {
    struct space *sp;
    const struct explore_options *o;
    struct explored *out;
    struct sweeper w;
    struct known known;
    uint64_t known_bytes;
    struct player *player;  /* replays findings to confirm them; NULL: not made yet */
    struct explored glance; /* the best finding of the glances */
    uint32_t glanced;       /* the highest bound that has had a glance */
    uint64_t steps_most, work_most;
    uint64_t hope_most;   /* the work at which a search ends that can no longer be complete */
    uint8_t *aimed;       /* by instruction: at how many points AIM_CHANGES has tried faults */
    bool cuts_wait;       /* in this walk, cuts begin only while a message travels on their links */
    uint32_t calm_points; /* points of the calm run, counted only up to FEW_POINTS */
    bool starts_late;     /* the run has no point at 0s at which a clock could begin to drift */
    ns last_start;        /* in this walk, no fault begins later */
    uint64_t next_report;
    struct reduction *reduction; /* of this walk; NULL: it is exact */
    uint64_t walk_scope;         /* its own scope in that reduction */
    uint64_t struck;             /* with a reduction: the situation in which faults are being tried */
    uint32_t bound, passes, passes_done;
    struct pass pass;
    uint32_t n_lasts;                    /* the length of `lasts` */
    uint16_t lasts[OFFERS_MAX];          /* the offers that this pass tries as the last fault, ascending */
    uint64_t pass_began;                 /* sweeper_work() at the start of this pass */
    uint32_t moments_done, moments_left; /* events at which faults were tried, and those left in the block */
    uint64_t calm_events;                /* of the pass under way */
    struct schedule schedule;            /* the steps chosen so far, in the order of injection */
    const struct sweep *sweep;           /* under way; NULL: none */
    struct points *points;               /* of the event under way */
    /* A stack of snapshots for backtracking, indexed by `depth`. */
    struct copy {
        void *run;
        size_t size;
        /* With a reduction: the two situations around the next event, and whether it is the first between them. */
        uint64_t transition;
        bool is_first, is_first_in_any_timing;
    } * copy;
    uint32_t n_copies, copies_max;
};

static inline bool explorer_is_over(const struct explorer *x) { return x->w.stop != SWEEP_GOES_ON; }
void explorer_stop(struct explorer *x, enum explore_end end);
/* Walks x->pass with this many faults, added to the steps in x->schedule. With 0, it plays only those steps. */
void explorer_walk(struct explorer *x, uint32_t faults);
/* With no fault, tries more offsets of the clocks than skew_combinations() has. */
void explorer_try_offsets(struct explorer *x);
void explorer_sweep_start(struct explorer *x); /* see `start` in explore_options */

#endif
