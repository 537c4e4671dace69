/* SPDX-License-Identifier: MIT
 *
 * rule_single_grant.c - a lock is never granted while an earlier lease on it has not ended.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    if (judge_overlaps(j, r) && !judge_is_job(j, judge_resource(j, r)))
        violated(j, INV_SINGLE_GRANT, r, number, judge_grant(j, r)->record, r->object, judge_resource_name(j, r));
}

const struct rule rule_single_grant = {
    .needs = HAS_LOCK | HAS_TABLE,
    .hears = HEARS({V_GRANTS, check}),
    .result = "{node} got {resource} while an earlier lease on it was still running",
    .says = SAYS({ANY_VERB, ANY_VERB,
                  "{did} at {at}[, while {b.counting_client} still counted its lease ([token {b.token}, ]since {b.at}) "
                  "as running, by its own clock|, while the lease of {b.object} ([token {b.token}, ]since {b.at}) had "
                  "neither ended "
                  "nor been released]"}),
};
