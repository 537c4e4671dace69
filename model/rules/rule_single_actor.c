/* SPDX-License-Identifier: MIT
 *
 * rule_single_actor.c - no node acts under a grant while a later grant of that lock, or a later claim of that job, is
 * current. Grants without a token are told apart by their holders alone. Where several may hold a lock, the current
 * grants must leave room for the one that is acted under.
 *
 * This breaks it: w2 gets the lock while w1 is still in a `work` step.
 * This does not: w1 works past the end of its lease, but is done before w2 gets the lock.
 */
#include "model/judge/rule.h"

struct inv_act { /* one thread that acts */
    int64_t token;
    name_id thread;
    uint16_t lock; /* index + 1; 0: the row is free */
    name_id process;
    uint16_t start;
    uint32_t record;
    uint32_t shared; /* see ledger_claim() */
};
static_assert(sizeof(struct inv_act) == 24, "struct inv_act has no padding");

static size_t bytes(const struct roster *p) { return sizeof(struct inv_act) * n_grantable(p) * p->n_clients; }
static struct inv_act *acts(const struct judge *j) { return j->own[INV_SINGLE_ACTOR]; }

static uint32_t act_rows(const struct judge *j) { return n_grantable(j->p) * j->p->n_clients; }

static void act_ends(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object);
    struct inv_act *a = acts(j), *end = a + act_rows(j);
    (void)number;
    while (a < end && (a->lock != lock + 1 || a->thread != r->actor))
        a++;
    if (a < end)
        a->lock = 0;
}

static void crashes(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    for (uint32_t i = 0; i < act_rows(j); i++)
        if (acts(j)[i].process == r->actor)
            acts(j)[i].lock = 0;
}

static void act_begins(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object);
    ASSERT(lock != NONE16);
    if (is_semaphore(j->p, lock))
        return; /* single-grant counts who works under it */
    const struct inv_lock *l = &j->m.locks[lock];
    name_id process = (name_id)r->field[ACTS_PROCESS];
    struct inv_act *a = acts(j);
    while (a->lock != 0) {
        a++;
        ASSERT(a < acts(j) + act_rows(j)); /* there is a row for each thread and lock */
    }
    *a = (struct inv_act){record_token(r, ACTS_TOKEN), r->actor, (uint16_t)(lock + 1), process, r->start, number, 0};
    if (has_several_holders(j->p, lock)) {
        struct inv_grant claim = ledger_claim(j, lock, (struct who){process, r->start}, a->token);
        const struct inv_grant *rival = ledger_rival(j, lock, &claim);
        a->shared = claim.shared;
        if (rival != NULL)
            violated(j, INV_SINGLE_ACTOR, r, number, rival->record, process, r->object);
    } else if ((l->holder.name != process || l->last_token != a->token) && !judge_free(l)) {
        violated(j, INV_SINGLE_ACTOR, r, number, l->record, process, r->object);
    }
}

/* Whether the grant of this record, which is another one, leaves room for the act. */
static bool leaves_room(const struct judge *j, const struct record *r, const struct inv_act *a)
{
    uint16_t lock = (uint16_t)(a->lock - 1);
    if (!has_several_holders(j->p, lock))
        return false;
    struct inv_grant grant = ledger_granted(j, r, 0);
    struct inv_grant claim = {.token = a->token, .holder = {a->process, a->start}, .shared = (uint16_t)a->shared};
    return !grants_exclude(&grant, &claim);
}

static void others_act(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_resource(j, r);
    for (uint32_t i = 0; i < act_rows(j); i++) {
        const struct inv_act *a = &acts(j)[i];
        bool own = a->process == r->object && a->token == record_token(r, ACTS_TOKEN);
        if (a->lock == lock + 1 && !own && !leaves_room(j, r, a))
            violated(j, INV_SINGLE_ACTOR, r, number, a->record, a->process, judge_resource_name(j, r));
    }
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    const struct roster *p = j->p;
    (void)now;
    for (uint32_t i = 0; i < n_grantable(p) * p->n_clients; i++) {
        const struct inv_act *a = &acts(j)[i];
        if (a->lock)
            feed(h, FEED_ACT, 0,
                 hash_mix((uint64_t)a->token) ^
                     ((uint64_t)a->shared << 48 | (uint64_t)a->thread << 32 | (uint64_t)a->lock << 16 | a->process));
    }
}

const struct rule rule_single_actor = {
    .hears = HEARS({V_ACTS, act_begins}, {V_RESTS, act_ends}, {V_GRANTS, others_act}, {V_CRASHES, crashes}),
    .bytes = bytes,
    .digest = digest,
    .result = "{node} was still working under an old lease on {resource}, which had been granted again",
    .says = SAYS({V_GRANTS, ANY_VERB, "{did} at {at}[, while {b.actor} had been working {b.with_token} since {b.at}]"},
                 {ANY_VERB, ANY_VERB, "{actor} was still working {with_token} at {at}" SAY_AFTER}),
};
