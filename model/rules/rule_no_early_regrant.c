/* SPDX-License-Identifier: MIT
 *
 * rule_no_early_regrant.c - a lease that is over on the service's clock must also be over in true time, less the
 * client's margin, before the lock is granted again.
 *
 * This breaks it: the server's clock runs 5 % fast, so it grants a lock of 10s again after 9.5s.
 * This does not: it runs 0.5 % fast, which the client's margin of 1 % covers.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_lock *l = judge_grant(j, r);
    if (!l->record || l->ended != INV_LAPSED || same_who(l->holder, record_grantee(r, GRANTS_START)))
        return;
    if (!judge_is_job(j, judge_resource(j, r)) && !is_held_at_client(j->p, judge_resource(j, r)) &&
        time_before(j->gauging, r->at, l->ends_at - l->margin))
        violated(j, INV_NO_EARLY_REGRANT, r, number, l->record, r->object, judge_resource_name(j, r));
}

const struct rule rule_no_early_regrant = {
    .needs = HAS_LOCK | HAS_TABLE,
    .hears = HEARS({V_GRANTS, check}),
    .result = "{node} got {resource} before the previous lease was really over",
    .says = SAYS(
        {ANY_VERB, ANY_VERB,
         "{did} at {at}[, while the lease of {b.object} ([token {b.token}, ]since {b.at}) was not really over yet]"}),
};
