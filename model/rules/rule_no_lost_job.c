/* SPDX-License-Identifier: MIT
 *
 * rule_no_lost_job.c - every job is finished or given up on record.
 *
 * One is lost when, twice the longest lease after the last fault and after its own lease, a worker has asked and got
 * none. A worker has asked a queue that put it in line while it asked, or refused its `try`; whoever stands in line
 * when the time has come has asked too, and so has, once nothing more can come and no fault goes on without an end, a
 * worker that its queue never answers. It has asked a table when an update that would have been a grant of that row
 * found no row to change. At the end of a run a job that nobody asked for late enough is undecided.
 *
 * That is said at the end of the run, with the time of the asking: a job that is taken, put back or finished after all
 * is not lost. Nor is one that a statement will take when its time has come, or one that may
 * wait behind a running job, as the records of a partition do.
 *
 * If a protocol sweeps less often than once a lease, the time is one lease and one sweep.
 *
 * Only the leases of the job's own queue or table count. Without a lease there is no time after which a job is due, so
 * it is judged at the end: it is lost if its worker is dead or its row deleted, and a worker has asked in vain since.
 * One that waits there is lost if every statement that picks rows of its table has passed it over.
 *
 * A job that its worker has finished is lost if that worker died before the job's first side effect or write.
 *
 * This breaks it: w1 crashes and its job stays `running`. Five minutes later, w2 asks for work and gets none.
 * This does not: the same, but nobody asks for work again. The rule is then undecided.
 */
#include "model/judge/rule.h"

#define PICKERS_MAX 64

/* A search has stopped somebody for ever. No design gets its jobs done then. The judge of results tries whether they
 * get done once that ends. */
static bool is_in_outage(const struct judge *j)
{
    return j->m.state->lasting && j->host.is_in_outage != NULL && j->host.is_in_outage(j->host.context);
}

static bool is_open(const struct judge *j, uint32_t resource)
{
    return !is_in_outage(j) && judge_is_job(j, (uint16_t)resource) && judge_phase(j, (uint16_t)resource) == INV_OPEN;
}

/* Nobody has it, and no attempt has to be ended first. */
static bool is_waiting(const struct judge *j, uint32_t resource)
{
    const struct inv_lock *l = &j->m.locks[resource];
    return !judge_job(j, (uint16_t)resource)->erased && (!l->record || l->ended == INV_RELEASED);
}

/* The statements that may pick this row by themselves, a bit each: of one line, or (0) all. A bit stands for the first
 * statement of a line. UINT64_MAX: a refusal tells too little about one of them, or they are too many. */
static uint64_t pickers(const struct roster *p, uint32_t resource, uint32_t line)
{
    uint32_t row = resource - p->n_locks - p->n_jobs, lines[PICKERS_MAX], n = 0;
    uint64_t bits = 0;
    for (uint32_t at = 0; at < p->usage.n_pickers; at++) {
        const struct picker *k = &p->usage.pickers[at];
        if (k->table != p->rows[row].table || (k->row != NONE16 && k->row != row))
            continue;
        uint32_t i = 0;
        while (i < n && lines[i] != k->line)
            i++;
        if (i == PICKERS_MAX - 1 || k->fickle)
            return UINT64_MAX;
        lines[i] = k->line;
        n += i == n;
        bits |= (uint64_t)(line == 0 || k->line == line) << i;
    }
    return bits;
}

/* The longest lease of the job's queue or table; 0: it has none. */
static ns own_lease(const struct judge *j, uint32_t resource)
{
    const struct roster *p = j->p;
    if (is_job(p, resource))
        return p->queues[p->jobs[resource - p->n_locks].queue].lease;
    if (!judge_free(&j->m.locks[resource]) && j->m.locks[resource].ends_at == 0)
        return 0;
    return j->m.voters[p->tables[p->rows[resource - p->n_locks - p->n_jobs].table].service].longest;
}

static bool is_abandoned(const struct judge *j, uint32_t resource)
{
    const struct inv_lock *l = &j->m.locks[resource];
    return judge_job(j, (uint16_t)resource)->erased ||
           (l->record && l->ended <= INV_LAPSED && judge_is_dead(j, l->holder));
}

static ns longest_sweep(const struct roster *p, uint32_t resource)
{
    bool known = is_row(p, resource) && p->usage.sweeps != NULL;
    return known ? p->usage.sweeps[p->rows[resource - row_resource(p, 0)].table] : 0;
}

/* From when on asking in vain means that it is lost. NS_NEVER: its lease runs, or it has none that could end. */
static ns lost_from(const struct judge *j, uint32_t resource)
{
    const struct inv_lock *l = &j->m.locks[resource];
    ns quiet = j->m.state->quiet_from;
    if (!judge_free(l))
        return NS_NEVER;
    ns lease = own_lease(j, resource), sweep = longest_sweep(j->p, resource);
    return time_later(j->gauging, l->free_at, quiet) + lease + time_later(j->gauging, sweep, lease);
}

/* The asking that was noted, at this time, has lost the job, unless it moves again. */
static void lose(struct judge *j, uint32_t resource, ns at)
{
    struct inv_job *job = judge_job(j, (uint16_t)resource);
    job->lost = 1;
    job->asked_at = at;
    j->end_matters = true;
}

static bool picks_by_other_rows(const struct roster *p, uint16_t table)
{
    for (uint32_t i = 0; i < p->usage.n_pickers; i++)
        if (p->usage.pickers[i].table == table && p->usage.pickers[i].in_order)
            return true;
    return false;
}

/* Another job of its table is running, and a claim looks at the other jobs. */
static bool may_wait_its_turn(const struct judge *j, uint32_t resource)
{
    const struct roster *p = j->p;
    if (!is_row(p, resource) || !is_waiting(j, resource))
        return false;
    uint16_t table = p->rows[resource - p->n_locks - p->n_jobs].table;
    const struct table_plan *t = &p->tables[table];
    for (uint32_t i = row_resource(p, t->first_row); i < row_resource(p, t->first_row + t->rows); i++)
        if (is_open(j, i) && !judge_free(&j->m.locks[i]))
            return picks_by_other_rows(p, table);
    return false;
}

static void nobody_got(struct judge *j, const struct record *r, uint32_t number, uint32_t resource, name_id node)
{
    struct inv_job *job = judge_job(j, (uint16_t)resource);
    if (!is_open(j, resource) || job->lost)
        return;
    bool leased = own_lease(j, resource) > 0;
    if (leased ? time_before(j->gauging, r->at, lost_from(j, resource)) : !is_abandoned(j, resource))
        return;
    if (may_wait_its_turn(j, resource))
        return;
    if (is_job(j->p, resource) && !time_before(j->gauging, judge_offered_until(j, resource), r->at))
        return; /* it is kept for another, who may have gone */
    job->asked_record = number;
    job->asker = node;
    j->end_matters |= !leased;
    if (r->verb == V_QUEUES)
        j->m.state->lined_up_at = r->at;
    else if (leased)
        lose(j, resource, r->at);
}

/* A worker that is put in line and called in the same instant has not asked in vain. */
static void check_line(struct judge *j, const struct record *r, uint32_t number)
{
    ns at = j->m.state->lined_up_at;
    (void)number;
    if (at == 0 || !time_before(j->gauging, at, r->at))
        return;
    j->m.state->lined_up_at = 0;
    for (uint32_t i = j->p->n_locks; i < j->p->n_locks + j->p->n_jobs; i++) {
        struct inv_job *job = judge_job(j, (uint16_t)i);
        if (job->asked_record != 0 && !job->lost && is_open(j, i) &&
            time_before(j->gauging, judge_offered_until(j, i), at))
            lose(j, i, at);
        job->asked_record = job->lost ? job->asked_record : 0;
    }
}

/* A late copy of a request puts in line who has given up since, and is called in vain. */
static bool asks_still(const struct judge *j, uint16_t what, name_id node)
{
    for (uint32_t i = 0; i < j->p->n_clients; i++)
        if (j->m.askers[i].what == what && judge_client_node(j, i) == node)
            return true;
    return false;
}

static void asked_queue(struct judge *j, const struct record *r, uint32_t number, uint16_t queue)
{
    const struct queue_plan *q = &j->p->queues[queue];
    name_id process = judge_process(j, r->object); /* it queues a node, and refuses a thread */
    if (q->jobs == 0)
        return;
    if (r->verb == V_QUEUES && !asks_still(j, judge_asked(j, (uint16_t)job_resource(j->p, q->first_job)), r->object))
        return;
    for (uint32_t i = q->first_job; i < (uint32_t)q->first_job + q->jobs; i++)
        nobody_got(j, r, number, job_resource(j->p, i), process == NONE16 ? r->object : process);
}

/* Of one row, or of none in particular: then any would have done. */
static void asked_table(struct judge *j, const struct record *r, uint32_t number, uint16_t table)
{
    const struct table_plan *t = &j->p->tables[table];
    uint16_t named = judge_resource(j, r);
    for (uint32_t i = t->first_row; i < (uint32_t)t->first_row + t->rows; i++)
        if (named == NONE16 || named == row_resource(j->p, i))
            nobody_got(j, r, number, row_resource(j->p, i), judge_process(j, r->object));
}

/* A statement has found no row, so it has passed over the jobs that wait in a table without leases. */
static void passed_over(struct judge *j, const struct record *r, uint32_t number, const struct table_plan *t)
{
    uint16_t named = judge_resource(j, r);
    for (uint32_t i = row_resource(j->p, t->first_row); i < row_resource(j->p, t->first_row + t->rows); i++) {
        struct inv_job *job = judge_job(j, (uint16_t)i);
        if ((named != NONE16 && named != i) || !is_open(j, i) || job->lost || !is_waiting(j, i) || own_lease(j, i) > 0)
            continue;
        uint64_t all = pickers(j->p, i, 0);
        if (all == 0 || all == UINT64_MAX)
            continue;
        job->refused_by |= pickers(j->p, i, r->line);
        if (job->refused_by != all || !record_has(r, REFUSES_CLAIM))
            continue;
        job->asked_record = number;
        job->asker = judge_process(j, r->object);
        lose(j, i, r->at);
    }
}

/* With other values in its columns, a waiting job may suit a statement that has passed it over. */
static void check_change(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t row = r->verb == V_CHANGES ? judge_named(j, r, CHANGES_OF) : judge_lock(j, r->object);
    (void)number;
    if (row == NONE16 || !is_queue_row(j->p, row) || !is_waiting(j, row))
        return;
    judge_job(j, row)->early = 0;
    if (judge_job(j, row)->refused_by != 0)
        judge_job_moves(judge_job(j, row));
}

static bool refuses_a_job(const struct judge *j, const struct record *r)
{
    return r->field[REFUSES_VALUE] == j->p->error_name[ERR_REFUSED] && judge_resource(j, r) == NONE16;
}

/* A service tells a worker that there is none. */
static void check(struct judge *j, const struct record *r, uint32_t number)
{
    const struct judge_name *service = &j->names[r->actor];
    if (service->queue != NONE16 && (r->verb == V_QUEUES || refuses_a_job(j, r)))
        asked_queue(j, r, number, service->queue);
    if (service->table == NONE16 || r->verb != V_REFUSES)
        return;
    if (record_has(r, REFUSES_CLAIM)) {
        judge_lease_seen(j, r, r->tag[REFUSES_CLAIM] == TAG_NS ? r->field[REFUSES_CLAIM] : 0);
        asked_table(j, r, number, service->table);
    }
    if (j->p->tables[service->table].kind == TABLE_QUEUE && r->field[REFUSES_VALUE] == j->p->error_name[ERR_REFUSED])
        passed_over(j, r, number, &j->p->tables[service->table]);
}

/* A restarted worker asks for the row that still bears its name, or a statement comes before a row is due. */
static void check_speaker(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (r->field[SPEAKS_FOR] == SPEAKS_IN_VAIN && judge_is_job(j, judge_lock(j, r->object)))
        nobody_got(j, r, j->m.state->latest, judge_lock(j, r->object), judge_process(j, r->actor));
    else if (r->field[SPEAKS_FOR] == SPEAKS_TOO_EARLY && is_open(j, judge_lock(j, r->object)))
        judge_job(j, judge_lock(j, r->object))->early = 1;
}

/* --- the end of a run --------------------------------------------------------------------------- */

/* A fault without an end is at work: there is no time after the last one, in which an answer would be due. */
static bool goes_on(const struct judge *j) { return j->m.state->lasting || j->m.state->closed; }

/* Who has asked for a job and got none: whoever stands in line; and, once nothing comes any more, whoever was never
 * answered. NONE32: nobody. */
static uint32_t asker_for(const struct judge *j, uint32_t resource, bool idle)
{
    uint16_t what = judge_asked(j, (uint16_t)resource);
    for (uint32_t i = 0; i < j->p->n_clients; i++)
        if (what && j->m.askers[i].what == what && ((idle && !judge_fault_lasts(j, i)) || j->m.askers[i].in_line))
            return i;
    return NONE32;
}

static uint8_t why_undecided(const struct judge *j, uint32_t resource, bool come, bool idle)
{
    if (judge_is_down(j, resource))
        return WHY_DOWN;
    if (idle && goes_on(j))
        return WHY_FAULT;
    if (asker_for(j, resource, idle) == NONE32)
        return WHY_NOBODY_ASKED;
    return come || !idle ? WHY_HORIZON : WHY_KEPT;
}

static void ends_open(struct judge *j, uint32_t resource, ns now, bool idle)
{
    struct inv_job *job = judge_job(j, (uint16_t)resource);
    if (job->early && !job->erased) {
        job->undecided = 1 + WHY_NOT_DUE;
        return;
    }
    if (job->asked_record != 0) {
        violated_at_end(j, INV_NO_LOST_JOB, job->lost ? job->asked_at : now, job->asked_record,
                        j->m.locks[resource].record, job->asker, resource_name(j->p, resource));
        return;
    }
    bool kept = !judge_free(&j->m.locks[resource]),
         come = !kept && (idle || !time_before(j->gauging, now, lost_from(j, resource)));
    uint32_t client = judge_is_down(j, resource) ? NONE32 : asker_for(j, resource, idle);
    if (!come || client == NONE32) {
        job->undecided = 1 + why_undecided(j, resource, come, idle);
        return;
    }
    violated_at_end(j, INV_NO_LOST_JOB, now, j->m.askers[client].record, j->m.locks[resource].record,
                    judge_client_node(j, client), resource_name(j->p, resource));
}

/* A side effect of the job makes up for a write that never came, but not the other way round. */
static bool was_never_done(const struct inv_job *job)
{
    return job->done_record != 0 && job->owed != 0 && (job->deeds & (job->owed | DEED_EFFECT)) == 0;
}

/* The job that was asked for in vain first; NONE32: there is none. */
static uint32_t first_lost(const struct judge *j)
{
    uint32_t first = NONE32, record = NONE32;
    for (uint32_t i = j->p->n_locks; i < n_grantable(j->p); i++) {
        const struct inv_job *job = judge_job(j, (uint16_t)i);
        if (is_open(j, i) && job->lost && !job->early && job->asked_record < record) {
            first = i;
            record = job->asked_record;
        }
    }
    return first;
}

/* idle: the time comes, since nothing else does. */
static void at_end(struct judge *j, ns now, bool idle)
{
    uint32_t first = first_lost(j);
    if (first != NONE32)
        ends_open(j, first, now, idle);
    for (uint32_t i = j->p->n_locks; i < n_grantable(j->p); i++) {
        const struct inv_job *job = judge_job(j, (uint16_t)i);
        if (is_open(j, i))
            ends_open(j, i, now, idle);
        else if (was_never_done(job))
            violated_at_end(j, INV_NO_LOST_JOB, now, job->done_record, 0, j->m.locks[i].holder.name,
                            resource_name(j->p, i));
    }
}

static uint32_t undecided(const struct judge *j, uint16_t resource)
{
    return is_lock(j->p, resource) ? 0 : judge_job(j, resource)->undecided;
}

#define UNDONE " at {at}, but then stopped before the job's side effect or write"

const struct rule rule_no_lost_job = {
    .needs = HAS_QUEUE | HAS_TABLE,
    .hears = HEARS({V_QUEUES, check}, {V_REFUSES, check}, {V_SPEAKS, check_speaker}, {V_CHANGES, check_change},
                   {V_REVERTS, check_change}),
    .before_each = check_line,
    .at_end = at_end,
    .undecided = undecided,
    .result = "job {resource} was lost: its work was not done, and no worker is doing it",
    .says = SAYS(
        {V_FINISHES, ANY_VERB, "{resource} is lost: {doer} finished it" UNDONE},
        {V_RETURNS, ANY_VERB, "{resource} is lost: {doer} deleted it" UNDONE},
        {ANY_VERB, ANY_VERB, "{resource} is lost: [{asker} asked for a job and got none|{did}] at {at}" SAY_AFTER}),
};
