/* SPDX-License-Identifier: MIT
 *
 * progress.h - the state of the search of one cell, and how that search waits for more work.
 *
 * A *cell* is the verdict on one kind of fault, its *row*, for one design. Its search has *tasks*, in the order of enum
 * task: a few likely faults, then *sweeps* over all moments and lengths, first with the file's own start times and then
 * with other *timings*. *Work* is counted in simulated events.
 *
 * The table (table.h) gives each cell an *allowance* of work, round by round. When a search has used its allowance, it
 * reports a provisional cell and waits for a greater one. So all cells of a design advance together, and a row that
 * finds harm soon does not wait for one that takes minutes.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_PROGRESS_H
#define FENCEPOST_FUZZ_CHECK_PROVE_PROGRESS_H

#include "fuzz/check/base/design.h"
#include "fuzz/exhaust/reduction.h"
#include "fuzz/exhaust/ties.h"

/* How far the search of a cell may go. */
struct allowance {
    enum task last; /* the last task that may run, at most TASK_OTHER_TIMINGS */
    bool details;   /* TASK_DETAILS may run */
    bool reduces;   /* from now on, its sweeps leave out runs that resemble earlier ones, and prove nothing */
    uint64_t work;
};

static inline bool allows(struct allowance a, enum task task, uint64_t work_done)
{
    return task == TASK_DETAILS ? a.details : task <= a.last && work_done < a.work;
}

struct cell_search {
    const struct design *d;
    enum row row;
    struct allowance allowed;
    /* Takes a provisional cell, and may raise `allowed`. Returns false to end the search and discard its result. */
    bool (*report)(struct cell_search *c, const struct check_cell *so_far);
    void *context;
    /* The remaining fields are private to the search, and start as zero. */
    bool ended; /* `report` has ended it */
    enum task task;
    uint64_t work, needs;        /* the work used, and an estimate of it at the end of this sweep; 0: not known */
    uint64_t fixed_work;         /* a limit for the current sweep that overrides `allowed`; 0: none */
    bool has_samples;            /* its random runs have been played */
    struct ties ties;            /* the simultaneous events that the timing under way has met */
    uint64_t work_for_ties;      /* the work that is left for other orders of ties */
    struct set_up *set_up;       /* from which its space with the written timing came; NULL: it has made that itself */
    struct reduction *reduction; /* owned; NULL: all its sweeps are exact */
    uint64_t work_before_reduction;
    struct check_cell cell; /* the worst of the timings that are done */
};

/* Keeps the worse of two cells in *cell, with the coverage, the records and the run counts of both. */
void take_worse(struct check_cell *cell, struct check_cell other);
/* Reports until this task is allowed. `more_work` and `found` are what the timing under way has used and shown so far.
 * False: the search has ended. */
bool cell_waits_for(struct cell_search *c, enum task task, uint64_t more_work, const struct check_cell *found);
void cell_report_end(struct cell_search *c); /* the last report, whose `next` is TASK_NONE */

#endif
