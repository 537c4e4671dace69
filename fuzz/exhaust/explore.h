/* SPDX-License-Identifier: MIT
 *
 * explore.h - every schedule of a space with at most so many faults.
 *
 * Bound after bound, 0, 1, .. K, and never more than the space has at most: so what is found first has the fewest
 * faults. The last fault of a schedule is swept (sweep.h):
 *
 *     at each decision point, and at the time of each event   every size
 *     between two events                                      every start, for the shortest and the longest size
 *
 * An earlier fault strikes at each decision point. It has the sizes of the frozen menu, its greatest size, and those on
 * both sides of the borders that a sweep of it finds (windows.h).
 *
 * Ranges are searched on bases: all at their lower end, all at their upper end, and each alone at its upper end. On
 * each base, bound 0 also sweeps each single use of a range. After a pause both orders are tried. None of that is a
 * fault.
 *
 * sim/base/shortcut.h lists what is left out. `plain` merges no states, and ends no run early.
 * `linearizable` depends on the whole trace, which no state shows. So only `traces` judges it.
 */
#ifndef FENCEPOST_FUZZ_EXPLORE_H
#define FENCEPOST_FUZZ_EXPLORE_H

#include "fuzz/schedules/player.h"

#define EXPLORE_FAULTS_MAX 8
#define EXPLORE_WORK UINT64_C(100000000) /* about 20 seconds */

struct reduction;
struct ties;

struct explore_options {
    uint32_t faults;     /* K */
    uint64_t wanted;     /* see player.h */
    uint64_t memory;     /* bytes for the states */
    uint64_t steps;      /* events at most; 0: no limit */
    uint64_t work;       /* the same for sweeper_work(), which is nearer to time */
    uint64_t first_work; /* the same, for bounds 0 and 1 */
    bool glances;        /* before each bound, it tries the frozen menu alone, which is quick */
    bool plain;          /* no states, nothing left out */
    bool traces;         /* with `plain`: each stretch is played again, to judge `linearizable` */
    bool skips_ranges;   /* it sweeps no single use of a range, because a search without faults does that */
    bool go_on;          /* past what is found: every culprit at this bound is counted */
    bool harm_first; /* past a finding that harms no data, for a while: harm takes its place, even with more faults */
    /* Bits of OFFERS_MAX offers, the only ones that are tried: a look around, which proves
     * nothing. NULL: all of the menu. */
    const uint64_t *offers;
    bool likely;              /* with `offers`: only the harshest of them, and only around writes and side effects */
    const uint64_t *only;     /* the same for a part of the menu, but it proves that part */
    ns least_size, most_size; /* of the last fault, which must then have a size; 0: any */
    ns gap_from, gap_to;      /* the sizes between these two are left out */
    /* With a size: no fault is tried. This start is swept instead, from `least_start` up to that size. */
    struct step start;
    ns least_start;
    uint32_t line;     /* the last fault must strike a worker, or its link, while it is at this line; 0: any */
    uint64_t lesser;   /* of `wanted`: past one of these, it goes on: see wanted_past_lesser() */
    struct ties *ties; /* it adds those of its runs; NULL: nobody asks */
    const struct ties *only_tied; /* it plays only the sweeps that met one of these; NULL: all */
    struct reduction *reduction;  /* with one fault or `start`, it leaves runs out while this is on; NULL: never */
    /* Called now and then, with how far the last bound is, in thousandths; false: stop. NULL: nobody. */
    bool (*tick)(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps);
    /* Called when `work` is used up. It returns a greater limit, with which the search goes on, or else 0. */
    uint64_t (*more_work)(void *context, uint64_t done);
    /* Called after each interval of a sweep, with the schedule of its least value; false: stop. NULL: nobody. */
    bool (*after_run)(void *context, const struct schedule *schedule);
    void *context;
};

enum explore_end {
    EXPLORE_COMPLETE,
    EXPLORE_FOUND,
    EXPLORE_STEPS,
    EXPLORE_MEMORY,
    EXPLORE_STOPPED,
    EXPLORE_NO_MEMORY,
    EXPLORE_LIMITS,   /* nothing was found, and some schedules ended at a limit, or with an error that is not wanted */
    EXPLORE_UNDECIDED /* nothing was found, and some sweeps could not say */
};

struct explored {
    enum explore_end end;
    enum explore_end rest; /* the same, apart from what was found */
    uint32_t bound;        /* the last one that was begun, or that of the finding */
    uint32_t proved; /* no schedule with so many faults breaks it, for each was gone through to its end; NONE32: none */
    bool found;
    bool masked;              /* a rule broke at the instant at which its run failed, which is no finding */
    struct schedule schedule; /* with the fewest faults */
    struct culprit culprit;
    ns at;
    struct {
        rule_set rules, first;
        struct schedule schedule; /* of the first */
    } by_order;                   /* the findings that were passed over: see passes_over_order in struct space */
    uint64_t schedules;           /* stretches of them that were followed to an end or to a known state */
    uint64_t harmless;            /* those of them that were judged, and broke nothing */
    uint64_t states;              /* distinct, or lines of them */
    uint64_t steps;               /* events */
    uint64_t work;                /* see sweeper_work() */
    uint64_t whole;               /* events of the schedules, each from its start */
    uint64_t bytes;               /* of the states */
    uint64_t broken_off;          /* schedules that ended at a limit, or with an error: they show nothing */
    uint64_t stops;               /* which limits and errors those were: see run_stop() */
    struct schedule first_stop;   /* the first of them */
    uint64_t undecided;           /* stretches of which only a few values were played */
    uint32_t undecided_line;      /* of the first that has one: see struct stretch */
    uint64_t capped;              /* schedules that ran until the file's `until` */
    uint64_t excused;             /* schedules in which no deadline counted, because something was gone for good */
    uint64_t not_compared;        /* schedules whose result was not compared: see RESULT_NOT_COMPARED */
    uint64_t too_short;   /* schedules that ended before a rule could be decided; counted with a judge of results */
    bool idled;           /* some run never ended, and further faults were tried in its first rounds only */
    ns latest;            /* the end of the longest run */
    uint64_t needs;       /* while it runs: an estimate of its `work` at the end of the pass under way */
    bool foreign_release; /* some run broke owner-releases, whether that was wanted or not */
    uint64_t broke;       /* bits INV_x of all that broke, with go_on */
    uint64_t per_bound[EXPLORE_FAULTS_MAX + 1]; /* schedules of each bound alone */
};

void explore(struct space *sp, const struct explore_options *o, struct explored *out);
/* A link that holds its messages for ever delivers none, like one that drops them. But retries pile up on it until a
 * limit ends the run. For such an offer this returns the one that drops, if there is one; else the offer itself. */
uint32_t explore_stand_in(const struct space *sp, uint32_t offer);

/* Half-done work is worse than a split-brain without harm, and that is worse than any other lesser finding. */
static inline rule_set wanted_past_lesser(rule_set lesser, rule_set found)
{
    return ~lesser | (found == WHOLE_WORK_WANTED ? 0 : WHOLE_WORK_WANTED | (found & STRONG_RULES ? 0 : STRONG_RULES));
}

#endif
