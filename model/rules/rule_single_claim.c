/* SPDX-License-Identifier: MIT
 *
 * rule_single_claim.c - a job is never granted while another worker's attempt runs.
 *
 * This breaks it: w1 and w2 both see the same free job, and both claim it.
 * This does not: w2 claims the job after the lease of w1 has expired, though w1 is still working.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_lock *l = judge_grant(j, r);
    if (!judge_overlaps(j, r) || !judge_is_job(j, judge_resource(j, r)))
        return;
    if (l->ends_at == 0 && judge_is_dead(j, l->holder))
        return; /* without a lease, the attempt ends with its worker */
    violated(j, INV_SINGLE_CLAIM, r, number, l->record, r->object, judge_resource_name(j, r));
}

const struct rule rule_single_claim = {
    .needs = HAS_QUEUE | HAS_TABLE,
    .hears = HEARS({V_GRANTS, check}),
    .result = "{node} got job {resource} while another claim on it was still valid",
    .says = SAYS({ANY_VERB, ANY_VERB,
                  "{did} at {at}[, while the claim of {b.object} ([token {b.token}, ]since {b.at}) was still valid]"}),
};
