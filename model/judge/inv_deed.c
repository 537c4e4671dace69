/* SPDX-License-Identifier: MIT
 *
 * inv_deed.c - the rules' shared memory of what was done for a job, and of what its worker died before.
 */
#include "model/judge/rule.h"

static void remember_deed(struct judge *j, const struct record *r, uint32_t number)
{
    int field = r->verb == V_EFFECTS ? EFFECTS_JOB : OVERWRITES_UNDER;
    uint16_t job = record_has(r, field) ? judge_named(j, r, (uint32_t)field) : NONE16;
    (void)number;
    if (job != NONE16 && judge_is_job(j, job))
        judge_job(j, job)->deeds |= r->verb == V_EFFECTS ? DEED_EFFECT : DEED_WRITE;
}

static void remember_owed(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t job = judge_lock(j, r->object);
    (void)number;
    if (!j->m.locks[job].record || j->m.locks[job].holder.name != judge_process(j, r->actor))
        return;
    judge_job(j, job)->owed = r->field[OWES_EFFECT] ? DEED_EFFECT : DEED_WRITE;
    j->end_matters |= judge_job(j, job)->done_record != 0;
}

static void remember_attempt(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t resource = judge_job_of(j, r);
    if (resource == NONE16)
        return;
    struct inv_job *job = judge_job(j, resource);
    const struct inv_lock *l = &j->m.locks[resource];
    bool done = r->verb == V_FINISHES || (r->verb == V_RETURNS && job->erased);
    job->done_record = done && l->record && same_who(judge_doer(j, r), l->holder) ? number : 0;
    job->owed = job->done_record != 0 ? job->owed : 0;
    j->end_matters |= job->owed != 0;
}

const struct rule memory_of_deeds = {
    .needs = HAS_QUEUE | HAS_TABLE,
    .hears = HEARS({V_EFFECTS, remember_deed}, {V_OVERWRITES, remember_deed}, {V_OWES, remember_owed},
                   {V_GRANTS, remember_attempt}, {V_FINISHES, remember_attempt}, {V_RETURNS, remember_attempt}),
};
