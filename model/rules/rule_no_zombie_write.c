/* SPDX-License-Identifier: MIT
 *
 * rule_no_zombie_write.c - no write commits after a newer token than its own was granted. Shared grants do not
 * supersede each other.
 *
 * This breaks it: w2 gets token 2 but has not written yet, so the store accepts a write of w1 with token 1.
 * This does not: w2 has written first, so the store refuses the write of w1.
 */
#include "model/judge/write_rules.h"

/* Whether the writer's grant is still listed, and no grant that runs excludes it. */
static bool still_has_room(const struct judge *j, uint16_t lock, name_id process, int64_t token)
{
    const struct inv_grant *own = has_several_holders(j->p, lock) ? ledger_find(j, lock, process, token) : NULL;
    return own != NULL && ledger_rival(j, lock, own) == NULL;
}

uint32_t superseding_grant(const struct judge *j, uint16_t lock, name_id node, int64_t token)
{
    const struct inv_lock *l = &j->m.locks[lock];
    if (!l->record || token == l->last_token)
        return 0;
    bool older = token < l->last_token;
    for (uint32_t i = 0; i < l->grants; i++)
        older = older || l->past_token[i] == token; /* tokens without an order: the order of grants counts */
    return older && !still_has_room(j, lock, node, token) ? l->record : 0;
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_issuer(j, r);
    if (!record_has(r, COMMITS_TOKEN) || lock == NONE16)
        return;
    const uint32_t newer = superseding_grant(j, lock, judge_process(j, r->object), r->field[COMMITS_TOKEN]);
    if (newer != 0)
        violated(j, INV_NO_ZOMBIE_WRITE, r, number, newer, judge_process(j, r->object), r->actor);
}

const struct rule rule_no_zombie_write = {
    .needs = HAS_STORE,
    .hears = HEARS({V_COMMITS, check}, {V_REMOVES, check}),
    .result = "{resource} accepted a write from {node}, although a newer token had been granted",
    .says = SAYS(
        {V_SERVES, ANY_VERB, "{actor} confirmed the write of {object} to {key} {with_token} at {at}" SAY_AFTER},
        {ANY_VERB, ANY_VERB, "{did} {with_token} at {at}" SAY_AFTER}),
};
