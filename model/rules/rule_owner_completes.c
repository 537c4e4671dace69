/* SPDX-License-Identifier: MIT
 *
 * rule_owner_completes.c - while a worker has a job, only that worker's current attempt may end the job.
 *
 * Anybody may end a job that nobody has, whose worker has died, or whose lease is over. The exception is a worker whose
 * own attempt was failed, put back or given to another worker.
 *
 * This breaks it: the lease of w1 runs out, w2 claims the job, and w1 completes it.
 * This does not: w1 completes the job after its lease ran out, but before anybody else claims it.
 */
#include "model/judge/rule.h"

/* Whether a claim has dead-lettered the job, because no attempts were left. Such an event belongs to no attempt. */
static bool at_a_claim(const struct record *r)
{
    return r->verb == V_DEAD_LETTERS && !record_has(r, RETURNS_BY) && !record_has(r, RETURNS_BY_TOKEN);
}

/* Whether the sender acts for its own attempt. A reaper does not: it carries the token of another worker's attempt. */
static bool by_a_worker(const struct judge *j, uint16_t job, const struct record *r)
{
    if (is_row(j->p, job))
        return record_has(r, RETURNS_BY_TOKEN) || j->m.state->speaks == SPEAKS_FOR_OWN;
    return record_has(r, RETURNS_BY_TOKEN) &&
           !(r->verb == V_RETURNS && record_has(r, RETURNS_WHY) && r->field[RETURNS_WHY] == j->p->why_expired);
}

static bool may_end(const struct judge *j, uint16_t job, const struct record *r)
{
    const struct inv_lock *l = &j->m.locks[job];
    bool no_lease = !l->record || judge_job(j, job)->lapsed;
    if (judge_by_owner(j, l, r) || (no_lease && r->verb != V_FINISHES))
        return true;
    if (at_a_claim(r))
        return l->ended != INV_RUNNING;
    return !by_a_worker(j, job, r) && (no_lease || l->ended == INV_RELEASED || judge_is_dead(j, l->holder));
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t job = judge_job_of(j, r);
    ASSERT(job != NONE16);
    if (!judge_by_operator(j, r) && !may_end(j, job, r))
        violated(j, INV_OWNER_COMPLETES, r, number, judge_last_word(j, job), judge_doer(j, r).name,
                 judge_resource_name(j, r));
}

const struct rule rule_owner_completes = {
    .needs = HAS_QUEUE | HAS_TABLE,
    .hears = HEARS({V_FINISHES, check}, {V_RETURNS, check}, {V_DEAD_LETTERS, check}),
    .result = "{node} changed the status of job {resource} without a current claim on it",
    .says = SAYS(
        {ANY_VERB, ANY_VERB, "{did}[ with token {by_token}] at {at}, [after {b.did} at {b.at}|without a claim on it]"}),
};
