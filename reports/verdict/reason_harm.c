/* SPDX-License-Identifier: MIT
 *
 * reason_harm.c - notes on harm that breaks no rule: a job that was given up, a long wait for a job or a lock whose
 * holder was gone, and a side effect that only its key kept from happening twice. Only the first of each is told.
 * Also the words for a wrong result that the verdict does not count.
 *
 * Each note comes from a scan of the trace: one for each job (fate_of()), and one for all threads (note_wait()). For
 * example:
 *
 *     jobs/7 waited for 2h after its worker w1 crashed at 3.000s; no built-in rule limits that time
 *
 * A job is a resource: an entry of a built-in queue (is_job()), or a row of a table that serves as a queue. reason.h
 * defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <stdlib.h>

#include "model/judge/ledger_trace.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/result_words.h"
#include "scenarios/src/analysis/responsible.h"

#define MINUTE (60 * NS_PER_S)
#define LONG_WAIT (60 * MINUTE)     /* a job that waits this long gets a note */
#define LONG_LOCK_WAIT (5 * MINUTE) /* so does a thread that waits this long for a lock */

struct trace {
    const struct model_plan *p;
    const struct record *first, *end;
};

/* What became of one job. */
struct fate {
    struct tenure tenure;       /* who has the job now; tenure.who is a name_id here */
    const struct record *crash; /* of the current holder; NULL: none */
    const struct record *given_up;
    const struct record *stranded; /* the first crash after which the job waited LONG_WAIT or more */
    ns waited;
    /* `sign` is the worker's latest sign of life: a grant or renewal. `silent` is the first sign after which the
     * next attempt took LONG_WAIT or more to begin, and `silence` is that time. */
    const struct record *sign, *silent;
    ns silence;
    bool had_attempt, had_effect;
};

static bool names_job(const struct model_plan *p, const struct record *r, uint32_t field, uint16_t job)
{
    if (is_job(p, job))
        return r->tag[field] == TAG_TEXT && r->field[field] == p->jobs[job - p->n_locks].name;
    return r->tag[field] == TAG_NAME && r->field[field] == resource_name(p, job);
}

/* The value that the state column gets after the event `finish`. It is none for a job of a built-in queue. */
static struct value end_state(const struct trace *t, const struct record *finish, uint16_t job)
{
    if (is_job(t->p, job))
        return (struct value){0, TAG_NONE};
    uint32_t row = job - row_resource(t->p, 0);
    name_id cell = t->p->cells[cell_at(t->p, row, t->p->tables[t->p->rows[row].table].state)].name;
    const struct record *r = finish;
    while (r < t->end && (r->verb != V_SETS || r->object != cell))
        r++;
    return r < t->end ? (struct value){r->field[SETS_VALUE], r->tag[SETS_VALUE]} : (struct value){0, TAG_NONE};
}

/* Whether event r gives the job up: the job is dead-lettered, or somebody other than its worker ends it without
 * success. The first of a table's `done` states stands for success. */
static bool is_given_up(const struct trace *t, const struct record *r, uint16_t job, const struct fate *f)
{
    if (r->verb != V_FINISHES || is_job(t->p, job) || r->tag[FINISHES_BY] == TAG_NONE || !f->had_attempt)
        return r->verb == V_DEAD_LETTERS;
    const struct word_value *success =
        &t->p->words[t->p->tables[t->p->rows[job - row_resource(t->p, 0)].table].done.first];
    return !value_equal(t->p->sim->names, end_state(t, r, job), (struct value){success->v, success->tag});
}

static void wait_ends(struct fate *f, ns at)
{
    if (f->crash != NULL && f->stranded == NULL && at - f->crash->at >= LONG_WAIT) {
        f->stranded = f->crash;
        f->waited = at - f->crash->at;
    }
    f->crash = NULL;
}

/* A job waits until its next attempt begins, or until it is over. */
static void note_transfer(struct fate *f, const struct trace *t, const struct record *r, uint16_t job)
{
    f->tenure = ledger_after(&(struct ledger_event){&t->p->roster, r, job, r->object, NONE16}, f->tenure);
    if (f->tenure.since != r || f->tenure.kind == TENURE_WAITING)
        return;
    f->given_up = is_given_up(t, r, job, f) ? r : NULL;
    f->had_attempt |= f->tenure.kind == TENURE_HELD;
    wait_ends(f, r->at);
}

static struct fate fate_of(const struct trace *t, uint16_t job, ns end)
{
    struct fate f = {0};
    for (const struct record *r = t->first; r < t->end; r++) {
        f.had_effect |= r->verb == V_EFFECTS && names_job(t->p, r, EFFECTS_JOB, job);
        if (r->verb == V_CRASHES && f.crash == NULL && f.tenure.kind == TENURE_HELD && r->actor == f.tenure.who)
            f.crash = r;
        uint32_t of = judge_of_field[r->verb];
        if (of == 0 || !names_job(t->p, r, of - 1, job) || r->verb == V_REFUSES)
            continue;
        if (r->verb == V_GRANTS && f.sign != NULL && f.silent == NULL && r->at - f.sign->at >= LONG_WAIT) {
            f.silent = f.sign;
            f.silence = r->at - f.sign->at;
        }
        bool ends_attempt = r->verb == V_FINISHES || (r->verb == V_RETURNS && r->tag[RETURNS_BY] == TAG_NONE &&
                                                      r->field[RETURNS_WHY] != t->p->why_expired);
        f.sign = r->verb == V_GRANTS || r->verb == V_EXTENDS ? r : ends_attempt ? NULL : f.sign;
        if (ledger_is_transfer(r->verb))
            note_transfer(&f, t, r, job);
    }
    wait_ends(&f, end);
    return f;
}

static void note_jobs(struct reason *out, const struct trace *t, ns end)
{
    bool told_given_up = false, told_stranded = false;
    for (uint16_t job = (uint16_t)t->p->n_locks; job < (uint16_t)n_resources(t->p); job++) {
        if (!is_job(t->p, job) && !is_queue_row(t->p, job))
            continue;
        struct fate f = fate_of(t, job, end);
        if (f.given_up != NULL && !f.had_effect && !told_given_up) {
            told_given_up = true;
            reason_add_note(out,
                            PHRASE("{:name} ended as [{}|dead] at {:time} without having run to its end; "
                                   "no-lost-job counts that as finished",
                                   t->p->sim, resource_name(t->p, job), end_state(t, f.given_up, job), f.given_up->at));
        }
        if (f.stranded != NULL && !told_stranded) {
            told_stranded = true;
            reason_add_note(
                out, PHRASE("{:name} waited for {:duration} after its worker {actor} [?was deployed|crashed] at {at}; "
                            "no built-in rule limits that time",
                            t->p->sim, f.stranded, resource_name(t->p, job), f.waited / MINUTE * MINUTE,
                            record_ends_deployment(f.stranded)));
        } else if (f.silent != NULL && !told_stranded) {
            told_stranded = true;
            reason_add_note(out,
                            PHRASE("{:name} waited for {:duration} after the last sign of its worker {object} at {at}; "
                                   "no built-in rule limits that time",
                                   t->p->sim, f.silent, resource_name(t->p, job), f.silence / MINUTE * MINUTE));
        }
    }
}

/* The lock or row for which this record makes the thread wait; NONE16: it does not. */
static name_id waits_for(const struct trace *t, const struct record *r, name_id thread)
{
    if (r->verb == V_BLOCKS && r->object == thread)
        return r->tag[BLOCKS_OF] == TAG_NAME ? (name_id)r->field[BLOCKS_OF] : r->actor;
    bool asks = r->verb == V_ASKS && r->actor == thread;
    bool refused = r->verb == V_REFUSES && r->object == thread && r->tag[REFUSES_OF] == TAG_NAME;
    for (uint32_t i = 0; (asks || refused) && i < n_resources(t->p); i++)
        if (!is_job(t->p, (uint16_t)i) && !is_queue_row(t->p, (uint16_t)i) &&
            resource_name(t->p, i) == (asks ? r->object : r->field[REFUSES_OF]))
            return resource_name(t->p, i);
    return NONE16;
}

static bool ends_wait(const struct trace *t, const struct record *r, const struct record *since, name_id thread,
                      name_id lock)
{
    if (since->verb == V_BLOCKS)
        return r->actor == thread && r->verb == V_HEARS && r->field[HEARS_VALUE] != t->p->what[WHAT_QUEUED];
    if (r->verb == V_GRANTS)
        return r->object == thread && r->tag[GRANTS_OF] == TAG_NAME && r->field[GRANTS_OF] == lock;
    return r->verb == V_ACQUIRES && r->actor == thread && r->object == lock;
}

/* What one scan of the trace knows of a name: as a thread that waits, as a lock, and as a holder of rows. */
struct waiting {
    const struct record *since, *until; /* `until` ends its first long wait, which then stays here */
    name_id lock;
    ns freed, committed; /* the latest time of each. The holder was alive then, so the wait so far does not count */
};

static void follow_wait(const struct trace *t, struct waiting *all, const struct record *r, name_id thread)
{
    if (thread >= t->p->sim->names->n || all[thread].until != NULL)
        return;
    struct waiting *w = &all[thread];
    if (w->since == NULL) {
        w->lock = waits_for(t, r, thread);
        w->since = w->lock != NONE16 ? r : NULL;
    } else if (r->actor == thread && (r->verb == V_CRASHES || r->verb == V_PAUSES || r->verb == V_WORKS)) {
        w->since = NULL;
    } else if (ends_wait(t, r, w->since, thread, w->lock)) {
        const uint64_t holder = (uint64_t)w->since->field[BLOCKS_BEHIND];
        ns handed = all[w->lock].freed;
        if (w->since->verb == V_BLOCKS)
            handed = holder < t->p->sim->names->n ? all[holder].committed : 0;
        if (r->at - handed >= LONG_LOCK_WAIT && r->at - w->since->at >= LONG_LOCK_WAIT)
            w->until = r;
        else
            w->since = NULL;
    }
}

/* Notes the first long wait for a lock of the first thread that had one. */
static void note_wait(struct reason *out, const struct trace *t)
{
    const uint32_t n_names = t->p->sim->names->n;
    struct waiting *all = calloc(n_names, sizeof *all);
    if (all == NULL) {
        reason_add_note(out, (struct text){.failed = true});
        return;
    }
    for (const struct record *r = t->first; r < t->end; r++) {
        if (r->verb == V_APPLIES && r->object < n_names)
            all[r->object].committed = r->at;
        if (r->verb == V_FREES)
            all[r->tag[FREES_OF] == TAG_NAME ? r->field[FREES_OF] : r->actor].freed = r->at;
        follow_wait(t, all, r, r->actor);
        if (r->object != r->actor)
            follow_wait(t, all, r, r->object);
    }
    for (uint32_t i = 0; i < t->p->n_clients; i++) {
        const name_id thread = doer_name(t->p, i);
        const struct waiting *w = &all[thread];
        if (w->until == NULL)
            continue;
        reason_add_note(out, PHRASE("{:name} waited {:duration} for {:name}, from {at} to {b.at}; "
                                    "no built-in rule limits that time",
                                    t->p->sim, w->since, w->until, thread,
                                    (w->until->at - w->since->at) / MINUTE * MINUTE, w->lock));
        break;
    }
    free(all);
}

static void note_repeat(struct reason *out, const struct trace *t)
{
    const struct record *r = t->first;
    while (r < t->end && r->verb != V_REPEATS)
        r++;
    if (r < t->end)
        reason_add_note(out, PHRASE("{actor} repeated the side effect {:quoted} at {at}; it happens twice unless "
                                    "the receiver ignores a request whose key it has seen",
                                    t->p->sim, r, line_name(t->p->sim, (name_id)r->field[REPEATS_VALUE])));
}

void reason_note_harm(struct reason *out, const struct run *r)
{
    uint32_t n;
    struct trace t = {.p = &r->c->model, .first = sim_trace(r->sim, &n)};
    t.end = t.first + n;
    note_jobs(out, &t, r->end_ns);
    if (r->end_ns >= LONG_LOCK_WAIT)
        note_wait(out, &t);
    note_repeat(out, &t);
}

struct text reason_uncounted(const struct run *r)
{
    const struct run_finding *f = worst_finding(&r->judgement);
    if (outcome_verdict(r) != VERDICT_HOLDS || f == NULL || f->severity < SEVERITY_HALF_DONE || f->rule >= RULES)
        return reason_no_worker(r);
    if (f->severity == SEVERITY_HALF_DONE)
        return PHRASE("it leaves work half done");
    if (f->severity == SEVERITY_NOT_COMPARED)
        return PHRASE("its result was not compared");
    if (f->violation == NONE32)
        return PHRASE("it does harm: {}", run_of_result(r)->result.kind == RESULT_WRONG
                                              ? "a wrong result"
                                              : "it does not end as it should");
    return PHRASE("it does harm: {}[?. That lock protects no data, so two holders are harm]",
                  outcome_violation(r, f->violation), f->circumstances & OF_LOCK_WITHOUT_DATA);
}

void reason_note_result(struct reason *out, const struct run *r)
{
    const struct run *judged = run_of_result(r);
    const struct judgement *j = &r->judgement;
    if (r->broken_at_end & RULES_OF_RESULTS)
        return;
    const bool is_explained = j->harms & j->damage & ~(RULES_OF_RESULTS | ALWAYS_WANTED);
    if (judged->result.kind >= RESULT_HALF_DONE && (judged->result.n_deadlocked > 0 || !is_explained))
        reason_add_note(out, result_note(judged));
    if (j->severity == SEVERITY_NOT_COMPARED)
        reason_add_note(out, PHRASE("{}", WHY_NOT_COMPARED));
    if (judged->result.excused != 0)
        reason_add_note(out, result_excuse_note(judged));
}
