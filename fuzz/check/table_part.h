/* SPDX-License-Identifier: MIT
 *
 * table_part.h - the scheduler's state while the table of check.h is computed. It is private to table.c, which explains
 * the rounds, and table_polls.c. A column is one design, and each of its cells is searched by a job (job.h).
 */
#ifndef FENCEPOST_FUZZ_TABLE_PART_H
#define FENCEPOST_FUZZ_TABLE_PART_H

#include "fuzz/check/job.h"

/* The rows with at most one fault. */

struct column {
    struct design *d;
    struct allowance allowed;
    row_set due;                              /* the rows that are to go on in this round, a bit each */
    bool is_hopeless;                         /* a cell was given up early, so the design cannot be proved safe */
    struct job own[ROWS];                     /* this column's jobs, which may also serve later columns */
    struct job *asks[ROWS];                   /* the job that works for this cell now; NULL: none */
    row_set skipped;                          /* the rows that were searched with idle polls skipped */
    struct check_cell second[ROW_OWN_FAULTS]; /* what those searches found */
    bool takes_skipped;                       /* the exact searches cannot finish, so `second` counts */
};

struct table {
    struct column *column;
    uint32_t n, round;
    struct pool jobs;
};

/* table.c */
uint64_t column_budget(const struct table *t, const struct column *c);
bool has_used_first_round(const struct design *d, enum row row); /* and its search is still under way */
void row_cut_short(struct design *d, enum row row, enum open_because why);

/* table_polls.c. Both are called between two rounds. */
void search_with_skipped_polls(struct table *t);
void take_skipped_cells(const struct table *t, struct column *c); /* uses `second` where no exact cell will come */

/* proofs.c */
void proof_load(struct design *d);
void proof_save(const struct design *d);

#endif
