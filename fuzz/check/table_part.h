/* SPDX-License-Identifier: MIT
 *
 * table_part.h - the scheduler's state while the table of check.h is computed. It is private to table.c, which explains
 * the rounds, and second_search.c. A column is one design, and each of its cells is searched by a job (job.h).
 */
#ifndef FENCEPOST_FUZZ_TABLE_PART_H
#define FENCEPOST_FUZZ_TABLE_PART_H

#include "fuzz/check/job.h"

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
};

struct table {
    struct column *column;
    uint32_t n, round;
    struct pool jobs;
};

/* table.c */
uint64_t column_budget(const struct table *t, const struct column *c);
bool has_harm(const struct design *d, row_set rows);
bool is_searching(const struct design *d, enum row row);
bool has_used_first_round(const struct design *d, enum row row); /* and its search is still under way */
bool needs_whole_budget(const struct design *d, enum row row);
void row_cut_short(struct design *d, enum row row, enum open_because why);

/* second_search.c. All are called between two rounds. */
void search_second_time(struct table *t);
void take_second_cells(const struct table *t, struct column *c); /* uses `second` where no exact cell will come */
/* For the column of a second search. `is_stuck`: it has used up its budget. */
void reduce_if_too_long(struct column *c, bool is_stuck);
bool gains_nothing(const struct column *c, enum row row); /* from the approximations of its second search */

/* proofs.c */
void proof_load(struct design *d);
void proof_save(const struct design *d);

#endif
