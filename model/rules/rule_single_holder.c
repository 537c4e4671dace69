/* SPDX-License-Identifier: MIT
 *
 * rule_single_holder.c - two nodes never believe at the same instant that they hold one lock, each by its own clock.
 * Holders of shared grants may do so. Jobs are not judged, and semaphores are left to single-grant.
 *
 * This breaks it: w1 times its lease on `monotonic` and is suspended. By that clock, its lease still runs when w2 gets
 * the lock.
 * This does not: w1 is only paused, so by its own clock the lease is over in time.
 */
#include "model/judge/rule.h"

struct inv_believer { /* one lock, one node */
    struct who who;
    uint32_t threads; /* how many of its threads believe; 0: the row is free */
    uint32_t record;
    uint32_t shared; /* 1: each of their grants was a shared one */
};
static_assert(sizeof(struct inv_believer) == 16, "struct inv_believer has no padding");

static size_t bytes(const struct roster *p) { return sizeof(struct inv_believer) * p->n_locks * p->n_clients; }
static struct inv_believer *believers(const struct judge *j) { return j->own[INV_SINGLE_HOLDER]; }

static struct inv_believer *believers_of(const struct judge *j, uint16_t lock)
{
    return &believers(j)[(uint32_t)lock * j->p->n_clients];
}

static struct inv_believer *find_believer(const struct judge *j, uint16_t lock, struct who who)
{
    struct inv_believer *rows = believers_of(j, lock), *free_row = NULL;
    for (uint32_t i = 0; i < j->p->n_clients; i++) {
        if (rows[i].threads && same_who(rows[i].who, who))
            return &rows[i];
        if (!rows[i].threads && !free_row)
            free_row = &rows[i];
    }
    return free_row;
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object);
    if (!is_lock(j->p, lock) || is_semaphore(j->p, lock)) /* single-grant counts the workers of a semaphore */
        return;
    struct who who = {r->actor, r->start};
    struct inv_believer *mine = find_believer(j, lock, who);
    if (r->verb == V_DOUBTS) {
        if (mine && mine->threads)
            mine->threads--;
        return;
    }
    ASSERT(mine);
    bool shared = has_several_holders(j->p, lock) && ledger_claim(j, lock, who, record_token(r, BELIEVES_TOKEN)).shared;
    for (uint32_t i = 0; i < j->p->n_clients; i++) {
        const struct inv_believer *other = &believers_of(j, lock)[i];
        if (other->threads && other->who.name != who.name && !(shared && other->shared))
            violated(j, INV_SINGLE_HOLDER, r, number, other->record, r->actor, r->object);
    }
    if (!mine->threads)
        *mine = (struct inv_believer){who, 0, number, shared};
    mine->shared &= shared;
    mine->threads++;
}

/* A worker that an unhandled error has ended holds nothing. While one of its threads runs, that may use the lock. */
static void forget_failed(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    for (uint32_t i = 0; r->tag[ENDS_FAILED] == TAG_NAME && i < j->p->n_locks * j->p->n_clients; i++)
        if (believers(j)[i].who.name == r->field[ENDS_FAILED])
            believers(j)[i].threads = 0;
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    const struct roster *p = j->p;
    (void)now;
    for (uint32_t i = 0; i < p->n_locks * p->n_clients; i++) {
        const struct inv_believer *b = &believers(j)[i];
        if (b->threads)
            feed(h, FEED_BELIEVER, i / p->n_clients, both(who_word(b->who), b->shared << 16 | b->threads));
    }
}

const struct rule rule_single_holder = {
    .needs = HAS_LOCK,
    .hears = HEARS({V_BELIEVES, check}, {V_DOUBTS, check}, {V_ENDS, forget_failed}),
    .bytes = bytes,
    .digest = digest,
    .result = "{node} and another process both believed that they held {resource}",
    .says = SAYS({ANY_VERB, ANY_VERB,
                  "{actor} believed that it held {resource} at {at}[, while {b.actor} had believed so since {b.at}]"}),
};
