/* SPDX-License-Identifier: MIT
 *
 * inv_deed.c - tracks whether the work of a job was really done. It is part of the rules' shared memory (rule.h).
 *
 * A *deed* is a side effect or a write that is made for a job. A worker may complete its job first, and die before the
 * deed. The model then records `owes` (model/clients/unfinished_work.c). This file keeps three members of inv_job:
 *
 *     deeds         the kinds of deed that have happened for the job
 *     owed          the kind of deed that its dead holder still had to do
 *     done_record   the event by which the holder itself ended the job, or 0
 */
#include "model/judge/rule.h"

static void remember_deed(struct judge *j, const struct record *r, int field, enum inv_deed deed)
{
    uint16_t job = record_has(r, field) ? judge_named(j, r, (uint32_t)field) : NONE16;
    if (job != NONE16 && judge_is_job(j, job))
        judge_job(j, job)->deeds |= (uint8_t)deed;
}

/* If the receiver drops a side effect as a repeat, that side effect has happened. */
static void remember_effect(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    remember_deed(j, r, r->verb == V_EFFECTS ? EFFECTS_JOB : REPEATS_JOB, DEED_EFFECT);
}

/* One write does not do the work of a whole batch, so only its main grant counts. */
static void remember_write(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (!(r->field[OVERWRITES_TRAITS] & (WRITE_UNDER_SEVERAL | WRITE_FOR_NODE)))
        remember_deed(j, r, OVERWRITES_UNDER, DEED_WRITE);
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
    .hears = HEARS({V_EFFECTS, remember_effect}, {V_REPEATS, remember_effect}, {V_OVERWRITES, remember_write},
                   {V_OWES, remember_owed}, {V_GRANTS, remember_attempt}, {V_FINISHES, remember_attempt},
                   {V_RETURNS, remember_attempt}),
};
