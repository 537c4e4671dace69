/* SPDX-License-Identifier: MIT
 *
 * job.c - the processes of the searches of cells, and what passes through their pipes: see job.h.
 */
#include "fuzz/check/prove/job.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "fuzz/check/prove/cell.h"
#include "scenarios/src/runner/meter.h"

struct report {
    struct check_cell cell;
    uint64_t events; /* since the last report */
};

/* --- in the job's process ---------------------------------------------------------------------------------------- */

struct serving {
    const struct job *job;
    uint64_t events_told;
};

static void quit(void) { _exit(0); }

static bool report_and_wait(struct cell_search *c, const struct check_cell *so_far)
{
    struct serving *s = c->context;
    const struct report report = {*so_far, meter.events - s->events_told};
    ssize_t got = -1;
    s->events_told = meter.events;
    if (!worker_tell(&s->job->worker, &report, sizeof report) || so_far->search.next == TASK_NONE)
        quit();
    while (got < 0) {
        got = read(s->job->orders[0], &c->allowed, sizeof c->allowed);
        if (got != (ssize_t)sizeof c->allowed && (got >= 0 || errno != EINTR))
            quit();
    }
    return true;
}

/* The main function of the child. Past the meter's limit, it exits without a report. */
static void serve(const struct job *job)
{
    struct serving s = {job, meter.events};
    struct cell_search c = {
        .d = job->d, .row = job->row, .allowed = job->allowed, .report = report_and_wait, .context = &s};
    (void)close(job->orders[1]);
    meter.exhausted = quit;
    search_cell(&c);
    quit();
}

/* --- in the table's process -------------------------------------------------------------------------------------- */

static bool keep_report(struct cell_search *c, const struct check_cell *so_far)
{
    struct job *job = c->context;
    job->cell = *so_far;
    job->has_cell = true;
    return false;
}

/* The table keeps both ends of the pipe, so that an order to a dead process raises no signal. */
static void start_process(struct job *job)
{
    if (pipe(job->orders) != 0)
        return;
    job->has_process = worker_fork(&job->worker);
    if (job->has_process && job->worker.pid == 0)
        serve(job);
    for (uint32_t i = 0; i < 2 && !job->has_process; i++)
        (void)close(job->orders[i]);
}

void job_run(struct pool *all, struct job *job, struct allowance allowed)
{
    ASSERT(!job->runs);
    job->allowed.last = allowed.last > job->allowed.last ? allowed.last : job->allowed.last;
    job->allowed.work = allowed.work > job->allowed.work ? allowed.work : job->allowed.work;
    job->allowed.details |= allowed.details;
    job->allowed.reduces |= allowed.reduces;
    if (job->has_process && !worker_tell(&(struct worker){.fd = job->orders[1]}, &job->allowed, sizeof job->allowed))
        job_end(all, job);
    if (!job->has_process)
        start_process(job);
    if (job->has_process) {
        job->runs = true;
        pool_add(all, job, job->worker);
        return;
    }
    /* Without a process, the search starts over here, and ends at its first report. */
    struct cell_search c = {
        .d = job->d, .row = job->row, .allowed = job->allowed, .report = keep_report, .context = job};
    search_cell(&c);
}

static void stop_running(struct pool *all, struct job *job)
{
    pool_remove(all, job);
    job->runs = false;
}

void job_end(struct pool *all, struct job *job)
{
    if (!job->has_process)
        return;
    stop_running(all, job);
    worker_kill(&job->worker);
    (void)close(job->orders[0]);
    (void)close(job->orders[1]);
    job->has_process = false;
}

/* Makes the cell of a dead process undecided, unless the process has already reported harm. */
static void note_death(struct job *job)
{
    if (!job->has_cell || job->cell.kind != CELL_HARM)
        cell_give_up(&job->cell, OPEN_BY_DEATH);
    job->cell.search.next = TASK_NONE;
    /* If events are limited, the process may have exited at that limit. So the table counts it as exceeded too. */
    meter_add(meter.limit == UINT64_MAX ? 0 : meter.limit + 1);
}

void jobs_hear(struct pool *all)
{
    struct report report;
    bool ended = false;
    const struct pooled *heard = pool_hear(all, &ended);
    bool lives = heard != NULL && !ended && !heard->told.failed;
    if (heard == NULL || (lives && heard->told.n < sizeof report))
        return;
    struct job *job = heard->task;
    if (lives) {
        memcpy(&report, heard->told.bytes, sizeof report);
        job->cell = report.cell;
        meter_add(report.events);
    } else {
        note_death(job);
    }
    job->has_cell = true;
    stop_running(all, job);
    if (job->cell.search.next == TASK_NONE)
        job_end(all, job);
}
