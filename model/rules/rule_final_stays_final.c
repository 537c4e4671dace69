/* SPDX-License-Identifier: MIT
 *
 * rule_final_stays_final.c - a finished job is never written again.
 *
 * This breaks it: w2 completes a job, and then the late w1 completes it too.
 * This does not: a worker writes its result into another column of the finished row.
 *
 * A deliberate retry begins a new job. A statement is one if it first checks that the row is finished: in its own
 * `where`, in that of a `read ... for update`, or in an `if` or `require` on a reading that is still up to date.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t job = judge_job_of(j, r);
    if (job == NONE16 || judge_phase(j, job) != INV_FINAL || judge_by_operator(j, r))
        return;
    name_id node = r->verb == V_GRANTS ? r->object : judge_doer(j, r).name;
    violated(j, INV_FINAL_STAYS_FINAL, r, number, judge_job(j, job)->final_record, node, judge_resource_name(j, r));
}

const struct rule rule_final_stays_final = {
    .needs = HAS_QUEUE | HAS_TABLE,
    .hears = HEARS({V_GRANTS, check}, {V_EXTENDS, check}, {V_FINISHES, check}, {V_RETURNS, check},
                   {V_DEAD_LETTERS, check}, {V_REWRITES, check}),
    .result = "job {resource} was changed, although it had already ended",
    .says = SAYS({ANY_VERB, ANY_VERB, "{did} at {at}[, though {b.did} at {b.at}]"}),
};
