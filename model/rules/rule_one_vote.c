/* SPDX-License-Identifier: MIT
 *
 * rule_one_vote.c - a voter votes for at most one candidate in an epoch; two winning quorums share a voter.
 *
 * This breaks it: a voter votes for w1, restarts without its vote, and votes for w2 in the same epoch.
 * This does not: it votes for w2 in a later epoch, after the lease of w1 has ended.
 */
#include "model/judge/rule.h"

static void one_vote_each(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_voter *v = &j->m.voters[judge_voter(j, r->actor)];
    struct who who = record_grantee(r, VOTES_START);
    for (uint32_t i = 0; i < PAST_GRANTS && i < v->votes; i++)
        if (v->past_epoch[i] == r->field[VOTES_EPOCH] && !same_who(v->past_who[i], who))
            violated(j, INV_ONE_VOTE, r, number, v->past_record[i], r->object, r->actor);
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    if (is_tokenless(j->p, judge_resource(j, r)))
        return; /* it promises nothing about epochs */
    if (r->verb == V_VOTES) {
        one_vote_each(j, r, number);
        return;
    }
    const struct inv_lock *l = judge_grant(j, r);
    if (!record_has(r, GRANTS_VOTERS))
        return;
    for (uint32_t i = 0; i < l->grants; i++)
        if (!(l->past_votes[i] & (uint64_t)r->field[GRANTS_VOTERS]))
            violated(j, INV_ONE_VOTE, r, number, l->past_record[i], r->object, r->actor);
}

const struct rule rule_one_vote = {
    .needs = HAS_QUORUM,
    .hears = HEARS({V_VOTES, check}, {V_GRANTS, check}),
    .result = "{resource} backed two candidates where only one was allowed",
    .says = SAYS({V_VOTES, ANY_VERB, "{did} at {at}[, after it voted for {b.object} at {b.at}]"},
                 {ANY_VERB, ANY_VERB, "{did} at {at}[, but none of its voters took part when {b.did} at {b.at}]"}),
};
