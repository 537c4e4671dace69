/* SPDX-License-Identifier: MIT
 *
 * rule_owner_extends.c - only the current owner's renewal or heartbeat may extend a lease. Nobody may extend a job that
 * was given up or put back. final-stays-final judges the extension of a finished job.
 *
 * This breaks it: w2 has taken the job over, and a late heartbeat of w1 extends the lease of w2.
 * This does not: the heartbeat of w1 comes after its lease ran out, but before anybody else claims the job.
 *
 * A restarted process may go on with a row that bears its name. A renewal or result that it sent for that grant before
 * the crash is still the holder's. A late release is not.
 */
#include "model/judge/rule.h"

/* A late claim from before a restart finds the lock's row expired, with its own node's name still in it. Without tokens
 * that looks like a renewal, but it takes the lease from nobody. */
static bool takes_own_expired_row(const struct judge *j, const struct record *r)
{
    const uint16_t resource = judge_resource(j, r);
    const struct inv_lock *l = judge_grant(j, r);
    return is_row(j->p, resource) && !judge_is_job(j, resource) && l->ended == INV_LAPSED &&
           judge_doer(j, r).name == l->holder.name && !record_has(r, EXTENDS_TOKEN);
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    struct who by = judge_doer(j, r);
    const struct inv_lock *l = judge_grant(j, r);
    bool nobody = judge_is_job(j, judge_resource(j, r)) && (!l->record || l->ended == INV_RELEASED);
    if ((nobody || !same_who(by, record_grantee(r, T_START))) && !judge_for_holder(j, r) && !judge_by_forebear(j, r) &&
        !takes_own_expired_row(j, r))
        violated(j, INV_OWNER_EXTENDS, r, number, judge_last_word(j, judge_resource(j, r)), by.name,
                 judge_lock_name(j, r));
}

const struct rule rule_owner_extends = {
    .hears = HEARS({V_EXTENDS, check}),
    .result = "{node} changed the end of a lease on {resource} without a current claim on it",
    .says = SAYS({ANY_VERB, ANY_VERB, "{did} at {at}, at the request of [{by}|{node}]" SAY_AFTER}),
};
