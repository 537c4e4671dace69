/* SPDX-License-Identifier: MIT
 *
 * rule_token_order.c - tokens of one lock, job or row strictly increase in the order of their grants, across restarts.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_lock *l = judge_grant(j, r);
    if (record_has(r, GRANTS_TOKEN) && l->max_record && !time_before(j->s, l->max_token, r->field[GRANTS_TOKEN]))
        violated(j, INV_TOKEN_ORDER, r, number, l->max_record, r->object, judge_resource_name(j, r));
}

const struct rule rule_token_order = {
    .hears = HEARS({V_GRANTS, check}),
    .result = "{node} got a token for {resource} that was no higher than an earlier one",
    .says = SAYS({ANY_VERB, ANY_VERB, "{did} at {at}[, after it granted {b.object}[ token {b.token}] at {b.at}]"}),
};
