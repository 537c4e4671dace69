/* SPDX-License-Identifier: MIT
 *
 * job.c - the processes of the searches of cells, and what passes through their pipes: see job.h.
 */
#include "fuzz/check/job.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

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
static void serve(const struct job *j)
{
    struct serving s = {j, meter.events};
    struct cell_search c = {.d = j->d, .row = j->row, .allowed = j->allowed, .report = report_and_wait, .context = &s};
    (void)close(j->orders[1]);
    meter.exhausted = quit;
    cell_work_out(&c);
    quit();
}

/* --- in the table's process -------------------------------------------------------------------------------------- */

static bool keep_report(struct cell_search *c, const struct check_cell *so_far)
{
    struct job *j = c->context;
    j->cell = *so_far;
    j->has_cell = true;
    return false;
}

/* The table keeps both ends of the pipe, so that an order to a dead process raises no signal. */
static bool start_process(struct job *j)
{
    if (pipe(j->orders) != 0)
        return false;
    j->has_process = worker_fork(&j->worker);
    if (j->has_process && j->worker.pid == 0)
        serve(j);
    for (uint32_t i = 0; i < 2 && !j->has_process; i++)
        (void)close(j->orders[i]);
    return j->has_process;
}

void job_run(struct pool *all, struct job *j, struct allowance allowed)
{
    ASSERT(!j->runs);
    j->allowed.last = allowed.last > j->allowed.last ? allowed.last : j->allowed.last;
    j->allowed.work = allowed.work > j->allowed.work ? allowed.work : j->allowed.work;
    j->allowed.details |= allowed.details;
    j->allowed.reduces |= allowed.reduces;
    if (j->has_process && !worker_tell(&(struct worker){.fd = j->orders[1]}, &j->allowed, sizeof j->allowed))
        job_end(all, j);
    if (j->has_process || start_process(j)) {
        j->runs = true;
        pool_add(all, j, j->worker);
        return;
    }
    struct cell_search c = {.d = j->d, .row = j->row, .allowed = j->allowed, .report = keep_report, .context = j};
    cell_work_out(&c);
}

static void stop_running(struct pool *all, struct job *j)
{
    pool_remove(all, j);
    j->runs = false;
}

void job_end(struct pool *all, struct job *j)
{
    if (!j->has_process)
        return;
    stop_running(all, j);
    worker_kill(&j->worker);
    (void)close(j->orders[0]);
    (void)close(j->orders[1]);
    j->has_process = false;
}

/* Makes the cell of a dead process undecided, unless the process has already reported harm. */
static void note_death(struct job *j)
{
    if (!j->has_cell || j->cell.kind != CELL_HARM)
        cell_give_up(&j->cell, OPEN_BY_DEATH);
    j->cell.search.next = TASK_NONE;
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
    struct job *j = heard->task;
    if (lives) {
        memcpy(&report, heard->told.bytes, sizeof report);
        j->cell = report.cell;
        meter_add(report.events);
    } else {
        note_death(j);
    }
    j->has_cell = true;
    stop_running(all, j);
    if (j->cell.search.next == TASK_NONE)
        job_end(all, j);
}
