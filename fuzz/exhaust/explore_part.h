/* SPDX-License-Identifier: MIT
 *
 * explore_part.h - what the two parts of an exhaustive search share: explore.c goes through the bounds and keeps the
 * result, and explore_walk.c tries the faults of one bound.
 */
#ifndef FENCEPOST_FUZZ_EXPLORE_PART_H
#define FENCEPOST_FUZZ_EXPLORE_PART_H

#include "fuzz/exhaust/explore.h"
#include "fuzz/exhaust/sweep.h"

enum { EVENT_POINTS_MAX = 256, TRAVELS_MAX = 16, COPIES_SHARE = 8 /* copies of runs get this part of the memory */ };

/* Where a last fault begins. A finding reads best if its fault concerns the event that it stands at. */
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
    bool timing;            /* it tries no faults, but single uses of ranges */
    enum aim aim;
};

/* The decision points of an event, as one of its ways of going showed them. */
struct points {
    uint32_t n;
    ns now, next; /* its time, and the last time at which a fault can come before the next event */
    struct choice_point row[EVENT_POINTS_MAX];
    struct orders orders[EVENT_POINTS_MAX];
    uint64_t at_line[EVENT_POINTS_MAX], at_line_after; /* see query_at_line(): at each point, and after the event */
    uint32_t
        change[EVENT_POINTS_MAX];   /* for AIM_CHANGES: the step that some worker is at; NONE32: none is at a change */
    uint16_t process, next_process; /* in which it runs, and the event after it; NONE16: not known */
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
    struct player *player;  /* confirms what is found; NULL: not made yet */
    struct explored glance; /* the best finding of the glances, */
    uint32_t glanced;       /* up to this bound */
    uint64_t steps_most, work_most;
    uint64_t hope_most;   /* the work at which a search ends that can no longer be complete */
    uint8_t *aimed;       /* by step: at how many of its points AIM_CHANGES has tried faults */
    bool cuts_wait;       /* in this walk, cuts begin only while a message travels on their links */
    uint32_t calm_points; /* counted only up to FEW_POINTS */
    bool starts_late;     /* its run has no point at 0s at which a clock could begin to drift */
    uint64_t next_report;
    uint32_t bound, passes, passes_done;
    struct pass pass;
    uint32_t n_lasts;                    /* the offers that it tries as the last fault, */
    uint16_t lasts[OFFERS_MAX];          /* ascending */
    uint64_t pass_began;                 /* the work that was done by then */
    uint32_t moments_done, moments_left; /* events of the calm run at which it has tried faults, and those to come */
    uint64_t calm_events;                /* of the pass under way */
    struct schedule schedule;            /* in the order in which they strike */
    const struct sweep *sweep;           /* under way; NULL: none */
    struct points *points;               /* of the event under way */
    struct copy {
        void *run;
        size_t size;
    } * copy;
    uint32_t n_copies, copies_max;
    /* For explore_options.earlier. */
    struct alike *twins;
    uint32_t searches; /* so far */
    uint64_t proved;   /* the rules that all of them wanted to their end */
    bool watched;      /* a walk has learnt from runs in which rounds faults matter. A known state would hide that */
    struct sizes {
        ns least, most;
    } harmless[(int)RANKS * STARTS]; /* by pass: it went through all points with these sizes, and found nothing */
};

static inline bool explorer_is_over(const struct explorer *x) { return x->w.stop != SWEEP_GOES_ON; }
void explorer_stop(struct explorer *x, enum explore_end end);
/* Tries x->pass with so many faults, from the base that x->schedule has. 0: it plays that base alone. */
void explorer_walk(struct explorer *x, uint32_t faults);
/* With no fault, tries more offsets of the clocks than skew_combinations() has. */
void explorer_try_offsets(struct explorer *x);

#endif
