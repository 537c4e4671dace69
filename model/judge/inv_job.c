/* SPDX-License-Identifier: MIT
 *
 * inv_job.c - the rules' shared memory of how a job, or a row of a table `as queue`, ends.
 *
 * An *attempt* begins with a grant. It has ended when its worker finished or failed the job, or when somebody put it
 * back; its lease may lapse before or after that. A job is *final* when it was finished or given up on record. An
 * operator's word (`why operator`) makes it anew and is nobody's violation; so does a row that was deleted when it was
 * final and is inserted again. A queue that adds a job which it had finished has forgotten it: that stays final.
 * A second delivery (`why duplicate`) is nobody's violation either, but the job stays the same one, with its effects.
 */
#include "model/judge/rule.h"

/* NONE16: the row of a table that says nothing of jobs, or a lock. */
uint16_t judge_job_of(const struct judge *j, const struct record *r)
{
    uint16_t resource = judge_resource(j, r);
    return resource != NONE16 && judge_is_job(j, resource) ? resource : NONE16;
}

static bool returns_for(const struct record *r, name_id why)
{
    return r->verb == V_RETURNS && record_has(r, RETURNS_WHY) && r->field[RETURNS_WHY] == why;
}

bool judge_by_operator(const struct judge *j, const struct record *r)
{
    return returns_for(r, j->p->why_operator) || returns_for(r, j->p->why_duplicate);
}

uint32_t judge_last_word(const struct judge *j, uint16_t resource)
{
    bool put_back = !is_lock(j->p, resource) && j->m.locks[resource].ended == INV_RELEASED;
    uint32_t end = put_back ? judge_job(j, resource)->end_record : 0;
    return end ? end : j->m.locks[resource].record;
}

bool judge_by_owner(const struct judge *j, const struct inv_lock *l, const struct record *r)
{
    bool own = l->record && same_who(judge_doer(j, r), l->holder) && record_token(r, RETURNS_BY_TOKEN) == l->last_token;
    return (own || judge_for_holder(j, r) || judge_by_forebear(j, r)) && l->ended != INV_RELEASED;
}

static void remember_final(struct judge *j, uint16_t job, uint32_t number)
{
    struct inv_job *row = judge_job(j, job);
    row->phase = INV_FINAL;
    row->final_record = number;
}

static void remember_end(struct judge *j, uint16_t job, const struct record *r, enum inv_end end)
{
    j->m.locks[job].ended = (uint8_t)end;
    j->m.locks[job].free_at = r->at;
}

/* A row that is used again is another job: its effects and its tokens begin anew. */
static void begin_anew(struct judge *j, uint16_t job)
{
    judge_job(j, job)->phase = INV_OPEN;
    judge_job(j, job)->deeds = 0;
    if (!is_row(j->p, job))
        return;
    inv_forget_effects(j, job);
    j->m.locks[job].max_record = 0;
}

static void remember_return(struct judge *j, uint16_t job, const struct record *r, uint32_t number)
{
    struct inv_job *row = judge_job(j, job);
    if (row->erased && judge_by_owner(j, &j->m.locks[job], r)) { /* its worker is done, and deletes it */
        row->phase = INV_ABSENT;
        remember_end(j, job, r, INV_FINISHED);
        return;
    }
    row->end_record = number;
    if (returns_for(r, j->p->why_duplicate))
        row->phase = INV_OPEN;
    else if (judge_by_operator(j, r) && judge_phase(j, job) == INV_FINAL)
        begin_anew(j, job);
    remember_end(j, job, r, INV_RELEASED);
}

/* Only now is its attempt over where nothing had ended it: a lease that a stranger may still cut short. */
static void remember_lapse(struct judge *j, uint16_t job, const struct record *r)
{
    const struct inv_lock *l = &j->m.locks[job];
    if (l->record && l->holder.name == r->object && l->last_token == record_token(r, T_TOKEN))
        judge_job(j, job)->lapsed = 1;
}

static void remember_added(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    uint16_t job = judge_lock(j, r->object);
    if (job == NONE16 || !judge_is_job(j, job))
        return;
    judge_job_moves(judge_job(j, job));
    judge_job(j, job)->erased = 0;
    if (judge_phase(j, job) != INV_ABSENT)
        return;
    begin_anew(j, job);
    if (j->m.locks[job].ended == INV_FINISHED)
        j->m.locks[job].ended = INV_RELEASED; /* nobody has the new job */
    *judge_job(j, job) = (struct inv_job){.phase = INV_OPEN, .lapsed = judge_job(j, job)->lapsed};
    if (judge_free(&j->m.locks[job]))
        j->m.locks[job].free_at = r->at;
}

/* The row whose state this cell says; NONE16: none's, or of a table that is no queue. */
static uint16_t row_of_state(const struct judge *j, uint32_t cell, const struct table_plan **table)
{
    for (uint32_t i = 0; i < j->p->n_tables; i++) {
        const struct table_plan *t = &j->p->tables[i];
        uint32_t at = cell - t->first_cell;
        if (cell < t->first_cell || at >= (uint32_t)t->rows * t->columns)
            continue;
        *table = t;
        return t->kind == TABLE_QUEUE && at % t->columns == t->state
                   ? row_resource(j->p, t->first_row + at / t->columns)
                   : NONE16;
    }
    return NONE16;
}

/* A row may be inserted as a finished one: no record but that of its column says so. */
static void remember_state(struct judge *j, const struct record *r, uint32_t number)
{
    const struct table_plan *t = NULL;
    uint16_t job = row_of_state(j, judge_register(j, r->object) - j->p->n_registers, &t);
    if (job != NONE16 && judge_phase(j, job) == INV_OPEN &&
        judge_is_done(j->p, t, (struct value){r->field[SETS_VALUE], r->tag[SETS_VALUE]}))
        remember_final(j, job, number);
}

/* An unfinished job that is deleted stays what it is: one that nobody can finish. */
static void remember_erased(struct judge *j, uint16_t job)
{
    if (judge_phase(j, job) == INV_FINAL)
        judge_job(j, job)->phase = INV_ABSENT;
    else
        judge_job(j, job)->erased = 1;
}

/* The data of the start has no row that was inserted later. */
static void remember_reverted(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t job = judge_lock(j, r->object);
    (void)number;
    if (job != NONE16 && is_queue_row(j->p, job) && r->field[REVERTS_TAKEN] == 0 && judge_phase(j, job) == INV_OPEN)
        judge_job(j, job)->erased = !j->p->rows[job - row_resource(j->p, 0)].listed;
}

static void remember(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t job = judge_job_of(j, r);
    if (job == NONE16)
        return;
    if (r->verb != V_LAPSES && r->verb != V_ERASES)
        judge_job_moves(judge_job(j, job));
    switch (r->verb) {
    case V_GRANTS: judge_job(j, job)->lapsed = 0; break;
    case V_EXTENDS:
        if (j->m.locks[job].ended <= INV_LAPSED)
            judge_job(j, job)->lapsed = 0;
        break;
    case V_RETURNS: remember_return(j, job, r, number); break;
    case V_LAPSES: remember_lapse(j, job, r); break;
    case V_ERASES: remember_erased(j, job); break;
    default:
        ASSERT(r->verb == V_FINISHES || r->verb == V_DEAD_LETTERS);
        remember_final(j, job, number);
        remember_end(j, job, r, INV_FINISHED);
        break;
    }
}

const struct rule memory_of_jobs = {
    .needs = HAS_QUEUE | HAS_TABLE,
    .hears = HEARS({V_ADDS, remember_added}, {V_SETS, remember_state}, {V_GRANTS, remember}, {V_EXTENDS, remember},
                   {V_RETURNS, remember}, {V_LAPSES, remember}, {V_ERASES, remember}, {V_FINISHES, remember},
                   {V_DEAD_LETTERS, remember}, {V_REVERTS, remember_reverted}),
};
