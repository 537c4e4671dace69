/* SPDX-License-Identifier: MIT
 *
 * rule_single_grant.c - a lock is never granted while an earlier lease on it has not ended.
 *
 * Shared grants may overlap each other, and a semaphore may have as many grants as permits. A semaphore has no token
 * that could shut out a late holder, and its purpose is to limit work. So it also breaks the rule when more grants are
 * worked under at once than it has permits, whether or not they have expired.
 *
 * This breaks it: the lock server restarts, forgets the running lease of w1, and grants the lock to w2.
 * This does not: the lease of w1 expires, and w2 gets the lock while w1 is still working.
 */
#include "model/judge/rule.h"

struct inv_work { /* one thread, under a permit of one semaphore */
    int64_t token;
    struct who process; /* start 0: it does not work */
    uint32_t record;
};
static_assert(sizeof(struct inv_work) == 16, "struct inv_work has no padding");

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t resource = judge_resource(j, r);
    if (is_leadership(j->p, resource)) /* no service has promised it */
        return;
    if (j->has_several && has_several_holders(j->p, resource)) {
        const struct inv_grant *rival = ledger_rival_of_grant(j, r);
        if (rival != NULL)
            violated(j, INV_SINGLE_GRANT, r, number, rival->record, r->object, r->actor);
    } else if (judge_overlaps(j, r) && !judge_is_job(j, resource)) {
        violated(j, INV_SINGLE_GRANT, r, number, judge_grant(j, r)->record, r->object, judge_resource_name(j, r));
    }
}

/* --- work under a semaphore ----------------------------------------------------------------------- */

static uint32_t n_works(const struct roster *p) { return ledger_n_lists(p) * p->n_clients; }
static size_t bytes(const struct roster *p) { return n_works(p) * sizeof(struct inv_work); }

/* By client. */
static struct inv_work *works_of(const struct judge *j, uint32_t lock)
{
    return (struct inv_work *)j->own[INV_SINGLE_GRANT] + (size_t)lock * j->p->n_clients;
}

static bool same_permit(const struct inv_work *a, const struct inv_work *b)
{
    return same_who(a->process, b->process) && a->token == b->token;
}

/* Several threads may work under the grant of one, and count once. */
static uint32_t permits_in_use(const struct judge *j, const struct inv_work *works)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < j->p->n_clients; i++) {
        uint32_t first = 0;
        while (!same_permit(&works[first], &works[i]))
            first++;
        n += works[i].process.start != 0 && first == i;
    }
    return n;
}

static void work_changes(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object), client = j->names[r->actor].client;
    if (!is_semaphore(j->p, lock))
        return;
    ASSERT(client != NONE16);
    struct inv_work *works = works_of(j, lock);
    works[client] = (struct inv_work){0};
    if (r->verb == V_RESTS)
        return;
    uint32_t oldest = number;
    for (uint32_t i = 0; i < j->p->n_clients; i++)
        oldest = works[i].process.start != 0 && works[i].record < oldest ? works[i].record : oldest;
    name_id process = judge_client_node(j, client);
    works[client] = (struct inv_work){record_token(r, ACTS_TOKEN), {process, r->start}, number};
    if (permits_in_use(j, works) > j->p->locks[lock].permits)
        violated(j, INV_SINGLE_GRANT, r, number, oldest, process, r->object);
}

static void crashes(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_work *works = works_of(j, 0);
    (void)number;
    for (uint32_t i = 0; i < j->p->n_locks * j->p->n_clients; i++)
        if (works[i].process.name == r->actor)
            works[i] = (struct inv_work){0};
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; j->has_several && i < j->p->n_locks * j->p->n_clients; i++) {
        const struct inv_work *w = &works_of(j, 0)[i];
        if (w->process.start == 0)
            continue;
        name_id thread = j->p->sim->threads[j->p->clients[i % j->p->n_clients].thread].name;
        feed(h, FEED_RULE + INV_SINGLE_GRANT, i / j->p->n_clients,
             hash_mix((uint64_t)w->token) ^ both(who_word(w->process), thread));
    }
}

const struct rule work_within_permits = {
    .hears = HEARS({V_ACTS, work_changes}, {V_RESTS, work_changes}, {V_CRASHES, crashes}),
};

const struct rule rule_single_grant = {
    .needs = HAS_LOCK | HAS_TABLE,
    .hears = HEARS({V_GRANTS, check}),
    .bytes = bytes,
    .digest = digest,
    .result = "[{process} worked under {resource} while all of its permits were in use"
              "|{node} got {resource} while an earlier lease on it was still running]",
    .says = SAYS({V_ACTS, ANY_VERB,
                  "{node} began to work under {resource} at {at}"
                  "[, while {permits} others were working; it has {permits} permits"
                  "|, while all of its permits were in use]"},
                 {ANY_VERB, ANY_VERB,
                  "{did} at {at}[, while {permits} others still held it; it has {permits} permits"
                  "|, before the lease of {b.object} ([token {b.token}, ]since {b.at}) had run out: the server had "
                  "lost it, as {b.object} learned at {b.loss_learned}"
                  "|, while {b.counting_client} still counted its lease ([token {b.token}, ]since {b.at}) "
                  "as running, by its own clock|, while the lease of {b.object} ([token {b.token}, ]since {b.at}) had "
                  "neither ended "
                  "nor been released]"}),
};
