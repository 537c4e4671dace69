/* SPDX-License-Identifier: MIT
 *
 * job.h - the search of one cell, as a coroutine.
 *
 * It runs in a process of its own, so it can be ended at any moment. Where its allowance ends, it reports its cell and
 * waits for a greater one. Without processes, as in a browser, it begins again each time and comes to the same cells.
 */
#ifndef FENCEPOST_FUZZ_JOB_H
#define FENCEPOST_FUZZ_JOB_H

#include "fuzz/check/cell_search.h"
#include "fuzz/workers/worker.h"

struct job {
    const struct design *d;
    enum row row;
    bool runs, has_cell;
    struct check_cell cell; /* its last report */
    /* The rest is its own. */
    struct allowance allowed;
    bool has_process;
    struct worker worker;
    int orders[2]; /* the pipe for its allowances */
};

/* Lets it go on until its next report. What it was allowed before, it still is. */
void job_run(struct pool *all, struct job *j, struct allowance allowed);
void jobs_hear(struct pool *all);              /* waits for reports, for at most a tenth of a second */
void job_end(struct pool *all, struct job *j); /* ends its process. It keeps its cell */

#endif
