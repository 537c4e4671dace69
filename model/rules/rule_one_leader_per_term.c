/* SPDX-License-Identifier: MIT
 *
 * rule_one_leader_per_term.c - at most one node is elected in an epoch.
 *
 * This breaks it: four voters are split two and two, half of the votes is enough, and both sides elect a leader in
 * epoch 1.
 * This does not: w2 is elected in a later epoch while w1 is still working.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_lock *l = judge_grant(j, r);
    if (!record_has(r, GRANTS_VOTERS))
        return;
    for (uint32_t i = 0; i < l->grants; i++)
        if (record_has(r, GRANTS_TOKEN) && l->past_token[i] == r->field[GRANTS_TOKEN] &&
            l->past_who[i].name != r->object)
            violated(j, INV_ONE_LEADER_PER_TERM, r, number, l->past_record[i], r->object, r->actor);
}

const struct rule rule_one_leader_per_term = {
    .needs = HAS_QUORUM | HAS_LEADERS,
    .bytes = leaders_bytes,
    .digest = leaders_digest,
    .hears = HEARS({V_GRANTS, check}),
    .result = "{node} was elected in an epoch that already had a leader",
    .says = SAYS(
        {V_TAKES_LEAD, ANY_VERB,
         "{actor} began to lead in term {term} at {at}[, but {b.actor} had led in that term from {b.at}]"},
        {ANY_VERB, ANY_VERB,
         "{object} was elected in epoch {token} at {at}[, but {b.object} had already won that epoch at {b.at}]"}),
};
