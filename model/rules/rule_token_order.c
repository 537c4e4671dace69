/* SPDX-License-Identifier: MIT
 *
 * rule_token_order.c - tokens of one lock, job or row strictly increase in the order of their grants, across restarts.
 *
 * The grant of a custom lock shows only at `hold`, so a slow client may show its token after one that was issued later.
 * Such a token only has to be new. A shared grant is left out: readers need no order.
 *
 * This breaks it: the server gives w1 token 1, restarts, and gives w2 token 1.
 * This does not: one lock gives token 2, and then another lock gives token 1.
 */
#include "model/judge/rule.h"

static uint8_t *overtaken(const struct judge *j) { return (uint8_t *)j->own[INV_TOKEN_ORDER]; }

static size_t bytes(const struct roster *p) { return p->has_custom; }

static void note_overtaken(struct judge *j, const struct record *r, uint32_t number)
{
    (void)r, (void)number;
    *overtaken(j) = 1;
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_lock *l = judge_grant(j, r);
    bool late = j->p->has_custom && *overtaken(j);
    if (late)
        *overtaken(j) = 0;
    if (ledger_next_is_shared(j, judge_resource(j, r)) || is_leadership(j->p, judge_resource(j, r)))
        return;
    if (!record_has(r, GRANTS_TOKEN) || !l->max_record || time_before(j->gauging, l->max_token, r->field[GRANTS_TOKEN]))
        return;
    if (!late || time_same(j->gauging, l->max_token, r->field[GRANTS_TOKEN]))
        violated(j, INV_TOKEN_ORDER, r, number, l->max_record, r->object, judge_resource_name(j, r));
}

/* V_OVERTAKEN and its grant are recorded in the same event, so the flag is clear in every state. */
static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now, (void)h;
    ASSERT(!j->p->has_custom || !*overtaken(j));
}

const struct rule rule_token_order = {
    .hears = HEARS({V_GRANTS, check}, {V_OVERTAKEN, note_overtaken}),
    .bytes = bytes,
    .digest = digest,
    .result = "{node} got a token for {resource} that was no higher than an earlier one",
    .says = SAYS({ANY_VERB, ANY_VERB, "{did} at {at}[, after it granted {b.object}[ token {b.token}] at {b.at}]"}),
};
