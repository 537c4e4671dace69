/* SPDX-License-Identifier: MIT
 *
 * undone.c - finds work that a design never gets done, although no run shows harm.
 *
 * The comparison of results takes the runs without faults to be right. So a worker that forgets `complete`, or whose
 * only write has a condition that is never true, ends "as without faults" in every run, and nothing was put to the
 * test. The file may mean that, as with a queue whose readers it leaves out. So each is an assumption of the answer,
 * which `ignore PLACE` confirms.
 *
 * Two facts about the handlers of SIGTERM and exceptions change no verdict. A handler never runs if the `may` lines
 * leave out its fault. And a handler may complete a job whose `work` did not finish. No result shows that, because
 * `work` leaves nothing in it, so one replay for each `work` step looks for it.
 */
#include "fuzz/check/answer/undone.h"

#include <stdio.h>

#include "fuzz/check/base/replay.h"
#include "model/granters.h"
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "scenarios/src/analysis/quorum.h"

static void add_caveat(const struct design *d, struct answer *a, enum caveat_kind kind, uint32_t subject)
{
    struct subject s;
    result_subject(d->judge, subject, &s);
    caveats_add(&a->arena, &a->caveats, (struct caveat){kind, .name = s.text});
}

/* A job that one order of the workers completes, such as the producer first, only waits in the others. */
static bool is_open_in_every_order(const struct design *d, struct result_place job)
{
    for (uint32_t i = 0; result_reference(d->judge, i) != NULL; i++)
        if (result_value(result_reference(d->judge, i), job).tag == TAG_NONE) /* a result has only the open jobs */
            return false;
    return true;
}

void find_undone_work(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    const struct result *calm = result_without_faults(d->judge);
    for (uint32_t i = 0; i < calm->n && !(d->c->ignored_rules >> INV_NO_LOST_JOB & 1); i++)
        if (calm->entry[i].place.kind == PLACE_JOB && is_open_in_every_order(d, calm->entry[i].place))
            add_caveat(d, a, CAVEAT_NEVER_COMPLETED, result_subject_of(d->judge, calm->entry[i].place));
    for (uint32_t subject = 0; subject < result_subjects(d->judge); subject++) {
        bool was_tried = false, was_done = false;
        for (uint32_t pc = 0; pc < p->n_code; pc++) {
            if (!result_step_writes(d->judge, pc, subject))
                continue;
            was_tried |= line_set_has(&a->reached.changes, p->code[pc].line);
            was_done |= line_set_has(&a->reached.done, p->code[pc].line);
        }
        if (was_tried && !was_done && result_change_of(d->judge, subject).n == 0)
            add_caveat(d, a, CAVEAT_ALWAYS_REFUSED, subject);
    }
}

/* --- untested handlers --------------------------------------------------------------------------------------- */

static enum error error_of(enum fault_kind kind) { return kind == FAULT_DEPLOY ? ERR_SIGTERM : ERR_EXCEPTION; }

static bool was_tried(const struct design *d, enum fault_kind kind)
{
    return cell_was_tried(d->cell[kind == FAULT_DEPLOY ? ROW_DEPLOY : ROW_EXCEPTION].kind);
}

/* Whether a `may` or `may not` line has decided on this fault for the process. */
static bool is_named(const struct compiled *c, enum fault_kind kind, uint16_t process)
{
    const uint16_t machine = c->sim.processes[process].machine;
    for (uint32_t i = 0; i < n_allowing(c); i++)
        if (c->mays[i].kind == kind && fault_names_machine(&c->sim, &c->mays[i], machine))
            return true;
    for (uint32_t i = 0; i < c->n_nots; i++)
        if (c->nots[i].kind == kind && fault_names_machine(&c->sim, &c->nots[i], machine))
            return true;
    return false;
}

/* The first line of a handler of this thread that never ran; 0: there is none. */
static uint32_t handler_never_run(const struct design *d, enum fault_kind kind, uint32_t client)
{
    const struct model_plan *p = &d->c->model;
    const struct handler *wide = handler_for(p, p->clients[client].handlers, error_of(kind));
    const struct ids code = program_code(p, client);
    for (const struct instr *k = &p->code[code.first]; k < &p->code[code.first + code.n]; k++) {
        const struct handler *own = handler_for(p, k->handlers, error_of(kind));
        const struct handler *h = own != NULL ? own : wide;
        if (h == NULL || (kind == FAULT_THROW && !step_can_throw(k)))
            continue;
        const uint32_t line = p->code[h->code].line;
        if (line_set_has(&d->answer->never_ran, line))
            return line;
    }
    return 0;
}

struct untested_handler design_untested_handler(const struct design *d, enum fault_kind kind)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t client = 0; client < p->n_clients && d->c->n_mays > 0; client++) {
        const uint16_t process = process_of_client(p, client);
        const uint32_t line = handler_never_run(d, kind, client);
        if (line != 0 && process_is_users_node(p, process) && !is_named(d->c, kind, process))
            return (struct untested_handler){line, was_tried(d, kind) ? p->sim->processes[process].name : NONE16};
    }
    return (struct untested_handler){0};
}

/* --- jobs that are completed unfinished ---------------------------------------------------------------------- */

/* Whether the node's job ends as done after this failure, before the node works again, or adds or gets a job. */
static bool completes_next(const struct model_plan *p, const struct record *failure, const struct record *end)
{
    const name_id node = record_node(p, failure);
    for (const struct record *r = failure + 1; r < end; r++) {
        if ((r->verb == V_WORKS || r->verb == V_ENQUEUES) && r->actor == failure->actor)
            return false;
        if ((r->verb == V_GRANTS || r->verb == V_FINISHES) && r->object == node)
            return r->verb == V_FINISHES;
    }
    return false;
}

/* Replays the run without faults, in which the fault now strikes this `work`. An exception must be due before that. */
static bool is_completed_unfinished(const struct design *d, enum fault_kind kind, const struct record *work)
{
    const struct model_plan *p = &d->c->model;
    struct check_cell cell = {0};
    char line[CELL_LINE_BYTES], date[48];
    (void)date_text(kind == FAULT_DEPLOY ? work->at + 1 : work->at - 1, date, sizeof date);
    (void)snprintf(line, sizeof line, "%s: %s %s", date, fault_table[kind].may,
                   p->sim->names->text[record_node(p, work)]);
    cell_add_line(&cell, line);
    struct cell_run x = design_replay(d, &cell);
    uint32_t n = 0;
    const struct record *trace = x.r == NULL ? NULL : sim_trace(x.r->sim, &n);
    bool found = false;
    for (uint32_t i = 0; i < n && !found; i++)
        if (trace[i].verb == V_FAILED && trace[i].line == work->line &&
            trace[i].object == x.c->model.error_name[error_of(kind)])
            found = completes_next(&x.c->model, &trace[i], trace + n);
    cell_run_free(&x);
    return found;
}

/* A table may have a `done` value that means "failed". The answer asks about that already: see UNCOMPARED_JOB_END. */
static bool has_jobs_with_one_end(const struct model_plan *p)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (step_claims_job(p, k) && (k->table == NONE16 || !table_has_several_job_ends(p, k->table)))
            return true;
    return false;
}

static uint32_t unfinished_work(const struct design *d, enum fault_kind kind)
{
    if (!was_tried(d, kind) || !has_jobs_with_one_end(&d->c->model))
        return 0;
    struct line_set tried = {0};
    struct run *calm = REPLAY(CASE_COMPILED(d->c));
    uint32_t n = 0, found = 0;
    const struct record *trace = calm == NULL ? NULL : sim_trace(calm->sim, &n);
    for (uint32_t i = 0; i < n && found == 0; i++) {
        const struct record *r = &trace[i];
        if (r->verb != V_WORKS || r->at == 0 || line_set_has(&tried, r->line))
            continue;
        line_set_put(&tried, r->line, true);
        if (is_completed_unfinished(d, kind, r))
            found = r->line;
    }
    run_free(calm);
    return found;
}

uint32_t design_unfinished_work(const struct design *d)
{
    const uint32_t line = unfinished_work(d, FAULT_DEPLOY);
    return line != 0 ? line : unfinished_work(d, FAULT_THROW);
}
