/* SPDX-License-Identifier: MIT
 *
 * rule_owner_releases.c - a release frees only the releaser's own grant.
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
