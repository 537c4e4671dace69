/* SPDX-License-Identifier: MIT
 *
 * job.h - runs the search of one cell (cell.h) as a coroutine.
 *
 * The search runs in a child process, so it can be ended at any moment. When it has used its allowance of work, it
 * reports its cell and waits for a greater allowance. Where there is no fork(), as in a browser, the search starts over
 * for each allowance, and gives the same cells.
 */
#ifndef FENCEPOST_FUZZ_JOB_H
#define FENCEPOST_FUZZ_JOB_H

#include "fuzz/check/prove/progress.h"
#include "fuzz/workers/worker.h"

struct job {
    const struct design *d;
    enum row row;
    bool runs;              /* it is working towards its next report */
    bool has_cell;          /* it has reported */
    struct check_cell cell; /* its last report */
    /* The remaining fields are private to job.c. */
    struct allowance allowed;
    bool has_process;
    struct worker worker;
    int orders[2]; /* the pipe for its allowances */
};

/* Starts or resumes the job, until its next report. An allowance never shrinks. */
void job_run(struct pool *all, struct job *job, struct allowance allowed);
void jobs_hear(struct pool *all);                /* waits for reports, for at most a tenth of a second */
void job_end(struct pool *all, struct job *job); /* ends the process; job->cell stays valid */

#endif
