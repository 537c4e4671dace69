/* SPDX-License-Identifier: MIT
 *
 * rule_owner_releases.c - a release frees only the releaser's own grant.
 *
 * This breaks it: the lease of w1 runs out, w2 gets the lock, and the late release of w1 frees it.
 * This does not: an operator frees the lock of w2 with `force-release`.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    struct who by = judge_doer(j, r);
    if (!same_who(by, record_grantee(r, T_START)) && !judge_for_holder(j, r))
        violated(j, INV_OWNER_RELEASES, r, number, judge_grant(j, r)->record, by.name, judge_lock_name(j, r));
}

const struct rule rule_owner_releases = {
    .hears = HEARS({V_FREES, check}),
    .result = "{node} released {resource}, although the current lease was not its own",
    .says = SAYS({ANY_VERB, ANY_VERB, "{did} at {at}, at the request of [{by}|{node}]" SAY_AFTER}),
};
