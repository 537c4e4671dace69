/* SPDX-License-Identifier: MIT
 *
 * column.h - one design while its table is computed: its jobs, its budget, and how each of its cells becomes final.
 *
 * table.c and second_search.c share this. A row is *known* once its cell is final. A cell that the table stops early is
 * undecided, unless the design is unsafe anyway. The dangerous error is to leave a cell harmless although its search
 * was stopped too early.
 *
 * The rows before ROW_OWN_FAULTS (SINGLE_ROWS) have at most one fault, and only they can be proved. A cell's
 * `search.next` is the task that its search waits for. The tasks up to TASK_OTHER_TIMINGS decide the verdict.
 *
 * *Work* is counted in simulated events. `d->work` is the budget of one design, and `d->o->work` is the one in the
 * options. Each SHARE_x divides one of them (base/budget.h). A cell's `search.needs` estimates the work that it will
 * have used at the end of its current sweep.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_COLUMN_H
#define FENCEPOST_FUZZ_CHECK_PROVE_COLUMN_H

#include "fuzz/check/prove/job.h"

#define GROWTH 4 /* the most by which a round multiplies the work of a cell */

struct column {
    struct design *d;
    struct allowance allowed;
    row_set due;                              /* the rows that are to go on in this round, a bit each */
    bool owns_set_up;                         /* the `set_up` of its design is not borrowed */
    bool is_hopeless;                         /* a cell was given up early, so the design cannot be proved safe */
    struct job own[ROWS];                     /* this column's jobs, which may also serve later columns */
    struct job *asks[ROWS];                   /* the job that works for this cell now; NULL: none */
    row_set reducing;                         /* in a second search: the rows whose sweeps are reduced */
    row_set searched_twice;                   /* the rows that have had a second search */
    struct check_cell second[ROW_OWN_FAULTS]; /* what those searches found */
    bool takes_second;                        /* the exact searches cannot finish, so `second` counts */
    bool takes_reduced;                       /* and so do its reduced cells */
    bool stays_undecided;                     /* a question or a gap makes a proof useless */
};

struct table {
    struct column *column;
    uint32_t n;
    uint32_t round; /* the one that is planned next: see table.c */
    struct pool jobs;
};

/* The work that all cells of the design may use together. */
uint64_t column_budget(const struct table *t, const struct column *c);
uint64_t first_round_work(const struct design *d); /* of each cell, in the first round of sweeps */

static inline bool is_known(const struct design *d, enum row row) { return (d->known & ROW_BIT(row)) != 0; }
bool is_searching(const struct design *d, enum row row);         /* for a verdict, and not only for details */
bool has_used_first_round(const struct design *d, enum row row); /* and its search is still under way */
bool needs_whole_budget(const struct design *d, enum row row);
bool skips_other_timings(const struct design *d);

/* The row's cell is final as it is. If complete searches have seen no harm, it becomes safe. */
void row_finish(struct design *d, enum row row);
/* The same for a row that needs no search. Its cell has only this kind. */
void row_settle(struct design *d, enum row row, enum finding_kind kind, enum open_because why);
/* The row's search will not go on. Its cell is undecided, unless it has all that it needs. The row is not known yet. */
void row_cut_short(struct design *d, enum row row, enum open_because why);

#endif
