/* SPDX-License-Identifier: MIT
 *
 * reason_harm.c - notes on harm that breaks no rule: a job that was given up, a job that waited long for a dead worker,
 * and a side effect that only its key kept from happening twice. Each is told of the first job or effect that it hit.
 */
#include "model/judge/invariant.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

#define LONG_WAIT (3600 * NS_PER_S)

struct trace {
    const struct model_plan *p;
    const struct record *first, *end;
};

/* What became of one job. */
struct fate {
    const struct record *grant, *crash; /* the latest attempt, and the death of its worker */
    const struct record *given_up;
    const struct record *stranded; /* a crash after which it waited long */
    ns waited;
    bool had_effect;
};

static bool names_job(const struct model_plan *p, const struct record *r, uint32_t field, uint16_t job)
{
    if (is_job(p, job))
        return r->tag[field] == TAG_TEXT && r->field[field] == p->jobs[job - p->n_locks].name;
    return r->tag[field] == TAG_NAME && r->field[field] == resource_name(p, job);
}

/* The state that a `finishes` of a row leaves. None: it is a job of a built-in queue. */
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

/* Somebody else than its worker has ended it, and not in the first of the `done` states, which stands for success. */
static bool is_given_up(const struct trace *t, const struct record *r, uint16_t job, const struct fate *f)
{
    if (r->verb != V_FINISHES || is_job(t->p, job) || r->tag[FINISHES_BY] == TAG_NONE || f->grant == NULL)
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

static struct fate fate_of(const struct trace *t, uint16_t job, ns end)
{
    struct fate f = {0};
    bool running = false;
    for (const struct record *r = t->first; r < t->end; r++) {
        f.had_effect |= r->verb == V_EFFECTS && names_job(t->p, r, EFFECTS_JOB, job);
        if (r->verb == V_CRASHES && running && f.crash == NULL && r->actor == f.grant->object)
            f.crash = r;
        uint32_t of = judge_of_field[r->verb];
        if (of == 0 || !names_job(t->p, r, of - 1, job) || r->verb == V_REFUSES)
            continue;
        if (r->verb == V_GRANTS || r->verb == V_FINISHES || r->verb == V_DEAD_LETTERS || r->verb == V_REWRITES) {
            f.given_up = is_given_up(t, r, job, &f) ? r : NULL;
            wait_ends(&f, r->at);
            f.grant = r->verb == V_GRANTS ? r : f.grant;
        }
        running = r->verb == V_GRANTS ||
                  (running && (r->verb == V_EXTENDS || r->verb == V_LAPSES || r->verb == V_EXPIRES));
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
            reason_add_note(out, PHRASE("{:name} waited for {:duration} after its worker {actor} crashed at {at}; "
                                        "no built-in rule limits that time",
                                        t->p->sim, f.stranded, resource_name(t->p, job),
                                        f.waited / (60 * NS_PER_S) * 60 * NS_PER_S));
        }
    }
}

static void note_repeat(struct reason *out, const struct trace *t)
{
    const struct record *r = t->first;
    while (r < t->end && r->verb != V_REPEATS)
        r++;
    if (r < t->end)
        reason_add_note(out, PHRASE("{actor} repeated the side effect {:quoted} at {at}; it happens twice unless "
                                    "the receiver drops a key that it has seen",
                                    t->p->sim, r, line_name(t->p->sim, (name_id)r->field[REPEATS_VALUE])));
}

void reason_note_harm(struct reason *out, const struct run *r)
{
    uint32_t n;
    struct trace t = {.p = &r->c->model, .first = sim_trace(r->sim, &n)};
    t.end = t.first + n;
    note_jobs(out, &t, r->end_ns);
    note_repeat(out, &t);
}
