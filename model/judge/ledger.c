/* SPDX-License-Identifier: MIT
 *
 * ledger.c - the fold of events into grants: of a lock, a job or a row. Each has its latest grant. A lock with
 * several holders also has a list: see ledger.h. Readers of a whole trace use ledger_trace.h.
 *
 * An earlier lease has *ended* when it was released by its holder or forced by an operator, or when it lapsed:
 * by its promised end on the clock that promised it (the trace's `lapses`), whether or not the service
 * remembers it. A quorum's lease ends with the first of the votes that its latest winning count rested on.
 */
#include "model/judge/rule.h"

/* Whether the record is about a lock with several holders. The last part of this file follows how its grants end. */
static bool is_listed(const struct judge *j, const struct record *r)
{
    return j->has_several && has_several_holders(j->p, judge_resource(j, r));
}

/* The true time at which a lease that begins or was renewed now is over: for a quorum that of the first vote. */
static ns lock_end(const struct judge *j, uint16_t lock, uint64_t rests_on, ns now)
{
    const struct lock_plan *plan = &j->p->locks[lock];
    ns end = now + plan->ttl;
    for (uint16_t i = 0; i < plan->voters; i++) {
        ns vote_end = j->m.voters[plan->service + i].voted_at + plan->ttl;
        if (rests_on >> i & 1 && time_before(j->gauging, vote_end, end))
            end = vote_end;
    }
    return end;
}

/* A job's or row's lease is as long as its grant says; a row may have none, which no grant is too early for. */
static ns granted_end(const struct record *r) { return record_has(r, GRANTS_TTL) ? r->at + r->field[GRANTS_TTL] : 0; }

/* Whether a vote that a count rests on had ended before it was counted, and how. */
static uint8_t votes_ended(const struct judge *j, uint16_t lock, uint64_t votes, struct who holder, int64_t epoch)
{
    const struct lock_plan *plan = &j->p->locks[lock];
    for (uint16_t i = 0; i < plan->voters; i++) {
        const struct inv_voter *v = &j->m.voters[plan->service + i];
        if (votes >> i & 1 && v->ended != INV_RUNNING && v->epoch == epoch && same_who(v->who, holder))
            return (uint8_t)v->ended;
    }
    return INV_RUNNING;
}

static void remember_longest(struct judge *j, const struct record *r, int ttl)
{
    if (record_has(r, ttl))
        judge_lease_seen(j, r, r->field[ttl]);
}

static void remember_past(struct inv_lock *l, const struct record *r, uint64_t votes, uint32_t number)
{
    uint32_t row = l->next_past;
    if (l->grants > 0 &&
        l->past_who[(row + PAST_GRANTS - 1) % PAST_GRANTS].name != record_grantee(r, GRANTS_START).name)
        l->handed_over = 1;
    l->past_votes[row] = votes;
    l->past_token[row] = record_token(r, GRANTS_TOKEN);
    l->past_who[row] = record_grantee(r, GRANTS_START);
    l->past_record[row] = number;
    l->next_past = (uint8_t)((row + 1) % PAST_GRANTS);
    if (l->grants < PAST_GRANTS)
        l->grants++;
}

static void remember_highest(struct inv_lock *l, const struct record *r, uint32_t number)
{
    if (record_has(r, GRANTS_TOKEN) && (!l->max_record || r->field[GRANTS_TOKEN] > l->max_token)) {
        l->max_token = r->field[GRANTS_TOKEN];
        l->max_record = number;
    }
}

static void remember_grant(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_lock *l = judge_grant(j, r);
    uint16_t resource = judge_resource(j, r);
    bool lock = is_lock(j->p, resource);
    uint64_t votes = record_has(r, GRANTS_VOTERS) ? (uint64_t)r->field[GRANTS_VOTERS] : 0;
    remember_past(l, r, votes, number);
    if (!ledger_next_is_shared(j, resource))
        remember_highest(l, r, number);
    remember_longest(j, r, GRANTS_TTL);
    l->holder = record_grantee(r, GRANTS_START);
    l->ends_at = lock ? lock_end(j, resource, votes, r->at) : granted_end(r);
    l->margin = r->field[GRANTS_MARGIN];
    l->rests_on = votes;
    l->let_go = 0;
    l->ended = lock ? votes_ended(j, resource, votes, l->holder, r->field[GRANTS_TOKEN]) : INV_RUNNING;
    l->free_at = r->at; /* counts only if it has ended already */
    l->last_token = record_token(r, GRANTS_TOKEN);
    l->record = number;
}

static void remember_vote(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_voter *v = &j->m.voters[judge_voter(j, r->actor)];
    uint32_t row = v->votes % PAST_GRANTS;
    v->past_epoch[row] = r->field[VOTES_EPOCH];
    v->past_who[row] = record_grantee(r, VOTES_START);
    v->past_record[row] = number;
    v->votes++;
    v->voted_at = r->at;
    v->ended = INV_RUNNING;
    v->epoch = r->field[VOTES_EPOCH];
    v->who = record_grantee(r, VOTES_START);
}

/* A voter's bit, or all bits for a service that decides alone. */
static uint64_t ended_bits(const struct record *r, int field)
{
    return record_has(r, field) ? UINT64_C(1) << r->field[field] : ~UINT64_C(0);
}

/* Whether an end that a service or voter reports is one of the latest lease. A voter has one vote: a later one for the
 * same candidate stands in for the one that the lease rested on. */
static bool concerns(const struct inv_lock *l, const struct record *r, int64_t token, uint64_t bits)
{
    if (!l->record || l->holder.name != r->object)
        return false;
    return l->rests_on ? token >= l->last_token && l->rests_on & bits : token == l->last_token;
}

/* From when on it could be granted: a lock's service waits out its margin and a delay after a lease that lapsed. */
static ns free_from(const struct judge *j, const struct record *r, enum inv_end end)
{
    uint16_t resource = judge_resource(j, r);
    if (end != INV_LAPSED || !is_lock(j->p, resource))
        return r->at;
    return r->at + j->p->locks[resource].service_margin + j->p->locks[resource].lock_delay;
}

/* A service or voter reports that a lease or vote is over. */
static void remember_end(struct judge *j, const struct record *r, int voter_field, enum inv_end end)
{
    if (is_listed(j, r))
        return;
    struct inv_lock *l = judge_grant(j, r);
    int64_t token = record_token(r, 0); /* of V_FREES, V_FORCES and V_LAPSES alike */
    if (record_has(r, voter_field)) {
        struct inv_voter *v = &j->m.voters[judge_voter(j, r->actor)];
        if (v->who.name == r->object && v->epoch == token && v->ended == INV_RUNNING)
            v->ended = end;
    }
    bool first = l->ended == INV_RUNNING || (end == INV_RELEASED && l->ended == INV_LAPSED);
    if (first && concerns(l, r, token, ended_bits(r, voter_field))) {
        l->ended = (uint8_t)end;
        l->free_at = free_from(j, r, end);
    }
}

/* An `alive` that time alone cannot make false leaves a grant without a lease. */
static bool is_alive_without_end(const struct judge *j, const struct record *r)
{
    uint16_t table = j->names[r->actor].table;
    return !record_has(r, EXTENDS_TTL) && table != NONE16 && j->p->tables[table].alive != NONE32;
}

static void remember_extension(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    struct inv_lock *l = judge_grant(j, r);
    if (record_has(r, EXTENDS_VOTER)) {
        struct inv_voter *v = &j->m.voters[judge_voter(j, r->actor)];
        v->voted_at = r->at;
        v->ended = INV_RUNNING;
    } else if (!is_listed(j, r) && l->ended <= INV_LAPSED && concerns(l, r, record_token(r, T_TOKEN), ~UINT64_C(0))) {
        remember_longest(j, r, EXTENDS_TTL);
        l->ends_at = is_alive_without_end(j, r) ? 0 : r->at + r->field[EXTENDS_TTL];
        l->ended = INV_RUNNING; /* also after its promised end, within the service's margin */
    }
}

/* Some voter of this count has voted since, in a later epoch. */
static bool superseded(const struct judge *j, uint16_t lock, uint64_t votes, int64_t epoch)
{
    const struct lock_plan *plan = &j->p->locks[lock];
    for (uint16_t i = 0; i < plan->voters; i++) {
        const struct inv_voter *v = &j->m.voters[plan->service + i];
        bool for_another = plan->tokenless && !same_who(v->who, j->m.locks[lock].holder);
        if (votes >> i & 1 && v->votes > 0 && (v->epoch > epoch || for_another))
            return true;
    }
    return false;
}

/* A count that is heard of late, when its voters have gone on, tells nothing: what they said since stands. */
static void remember_renewal(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (!record_has(r, RENEWED_VOTERS))
        return;
    uint16_t lock = judge_lock(j, r->object);
    struct inv_lock *l = &j->m.locks[lock];
    bool latest = l->record && l->last_token == r->field[RENEWED_TOKEN];
    if (!latest || l->ended == INV_RELEASED ||
        superseded(j, lock, (uint64_t)r->field[RENEWED_VOTERS], r->field[RENEWED_TOKEN]))
        return;
    l->rests_on = (uint64_t)r->field[RENEWED_VOTERS];
    l->ends_at = lock_end(j, lock, l->rests_on, r->at);
    /* It runs also when a vote that it rested on before had ended. */
    l->ended = votes_ended(j, lock, l->rests_on, l->holder, r->field[RENEWED_TOKEN]);
    l->free_at = r->at; /* counts only if it has ended already */
}

/* A quorum has no server that frees it. Its lease is over when the holder lets go, also if no voter remembers it. */
static void remember_release(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object);
    struct inv_lock *l = &j->m.locks[lock];
    (void)number;
    if (j->p->locks[lock].kind != LOCK_QUORUM || judge_voter(j, r->object) != NONE16 ||
        l->last_token != record_token(r, 0))
        return;
    if (same_who(l->holder, (struct who){judge_process(j, r->actor), r->start}))
        l->let_go = 1;
}

static void remember_forced(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    remember_end(j, r, FORCES_VOTER, INV_RELEASED);
}

static void remember_lapse(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    remember_end(j, r, LAPSES_VOTER, INV_LAPSED);
}

static void remember_freed(struct judge *j, const struct record *r, uint32_t number)
{
    if (!record_has(r, T_BY) || judge_for_holder(j, r))
        remember_end(j, r, FREES_VOTER, INV_RELEASED);
    if (is_row(j->p, judge_resource(j, r)))
        judge_job(j, judge_resource(j, r))->end_record = number;
}

const struct rule memory_of_grants = {
    .hears = HEARS({V_GRANTS, remember_grant}, {V_EXTENDS, remember_extension}, {V_FORCES, remember_forced},
                   {V_FREES, remember_freed}, {V_LAPSES, remember_lapse}),
};

const struct rule memory_of_votes = {
    .needs = HAS_QUORUM,
    .hears = HEARS({V_VOTES, remember_vote}, {V_RENEWED, remember_renewal}, {V_RELEASES, remember_release}),
};

/* --- locks with several holders ------------------------------------------------------------------- */

uint32_t ledger_n_lists(const struct roster *p)
{
    for (uint32_t i = 0; i < p->n_locks; i++)
        if (has_several_holders(p, i))
            return p->n_locks;
    return 0;
}

static struct inv_grant *grants_of(const struct judge *j, uint16_t lock)
{
    ASSERT(has_several_holders(j->p, lock));
    return &j->m.grants[(size_t)lock * j->p->n_clients];
}

/* NONE32: it is not in the list. */
static uint32_t place_of(const struct judge *j, uint16_t lock, name_id process, int64_t token)
{
    const struct inv_grant *list = grants_of(j, lock);
    for (uint32_t i = 0; i < j->m.holders[lock].n; i++)
        if (list[i].holder.name == process && list[i].token == token)
            return i;
    return NONE32;
}

const struct inv_grant *ledger_find(const struct judge *j, uint16_t lock, name_id process, int64_t token)
{
    uint32_t i = place_of(j, lock, process, token);
    return i == NONE32 ? NULL : &grants_of(j, lock)[i];
}

bool ledger_lists(const struct judge *j, uint16_t lock, name_id process)
{
    for (uint32_t i = 0; i < j->m.holders[lock].n; i++)
        if (grants_of(j, lock)[i].holder.name == process)
            return true;
    return false;
}

struct inv_grant ledger_claim(const struct judge *j, uint16_t lock, struct who who, int64_t token)
{
    const struct inv_grant *known = ledger_find(j, lock, who.name, token);
    return (struct inv_grant){.token = token, .holder = who, .shared = known == NULL || known->shared};
}

struct inv_grant ledger_granted(const struct judge *j, const struct record *r, uint32_t number)
{
    ASSERT(r->verb == V_GRANTS);
    return (struct inv_grant){.token = record_token(r, GRANTS_TOKEN),
                              .holder = record_grantee(r, GRANTS_START),
                              .shared = ledger_next_is_shared(j, judge_resource(j, r)),
                              .record = number};
}

static uint32_t programs_of(const struct judge *j, name_id process)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < j->p->n_clients; i++)
        n += j->p->clients[i].keeps_for == NONE16 && judge_client_node(j, i) == process;
    return n;
}

/* The running grant that a new one replaces; NONE32: none. A thread that acquires again, or renews with another token,
 * tells no end of its old grant. But it has only one, so a process has no more grants than programs. */
static uint32_t replaced_by(const struct judge *j, uint16_t lock, const struct inv_grant *grant)
{
    const struct inv_grant *list = grants_of(j, lock);
    uint32_t same = place_of(j, lock, grant->holder.name, grant->token), oldest = NONE32, n = 0;
    if (same != NONE32 && !list[same].lapsed)
        return same;
    for (uint32_t i = 0; i < j->m.holders[lock].n; i++)
        if (!list[i].lapsed && list[i].holder.name == grant->holder.name && n++ == 0)
            oldest = i;
    return n >= programs_of(j, grant->holder.name) ? oldest : NONE32;
}

/* own: the place of the claim's own grant, or NONE32 */
static const struct inv_grant *rival_beside(const struct judge *j, uint16_t lock, const struct inv_grant *claim,
                                            uint32_t own)
{
    const struct inv_grant *list = grants_of(j, lock), *rival = NULL;
    uint32_t taken = 0;
    bool counts = is_semaphore(j->p, lock);
    for (uint32_t i = 0; i < j->m.holders[lock].n; i++) {
        if (i == own || list[i].lapsed || !(counts || grants_exclude(&list[i], claim)))
            continue;
        rival = &list[i];
        taken++;
    }
    return !counts || taken >= j->p->locks[lock].permits ? rival : NULL;
}

const struct inv_grant *ledger_rival(const struct judge *j, uint16_t lock, const struct inv_grant *claim)
{
    return rival_beside(j, lock, claim, place_of(j, lock, claim->holder.name, claim->token));
}

const struct inv_grant *ledger_rival_of_grant(const struct judge *j, const struct record *r)
{
    uint16_t lock = judge_resource(j, r);
    struct inv_grant grant = ledger_granted(j, r, 0);
    return rival_beside(j, lock, &grant, replaced_by(j, lock, &grant));
}

/* The lock counts as free while anybody could get it: while a permit is left, or else while nobody holds it. */
static void sum_up(struct judge *j, uint16_t lock, ns now)
{
    struct inv_lock *l = &j->m.locks[lock];
    struct inv_grant stranger = {.holder.name = NONE16};
    bool full = rival_beside(j, lock, &stranger, NONE32) != NULL;
    if (!full && l->ended == INV_RUNNING)
        l->free_at = now;
    l->ended = full ? INV_RUNNING : INV_RELEASED;
}

static void take_out(struct judge *j, uint16_t lock, uint32_t place)
{
    struct inv_grant *list = grants_of(j, lock);
    uint32_t *n = &j->m.holders[lock].n;
    ASSERT(place < *n);
    for (uint32_t i = place + 1; i < *n; i++)
        list[i - 1] = list[i];
    list[--*n] = (struct inv_grant){0};
}

static void list_mode(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (is_listed(j, r))
        j->m.holders[judge_resource(j, r)].next_shared = 1;
}

static void list_grant(struct judge *j, const struct record *r, uint32_t number)
{
    if (!is_listed(j, r))
        return;
    uint16_t lock = judge_resource(j, r);
    struct inv_holders *holders = &j->m.holders[lock];
    struct inv_grant *list = grants_of(j, lock), grant = ledger_granted(j, r, number);
    uint32_t replaced = replaced_by(j, lock, &grant);
    for (uint32_t i = holders->n; i-- > 0;)
        if (i == replaced || list[i].lapsed)
            take_out(j, lock, i);
    ASSERT(holders->n < j->p->n_clients);
    list[holders->n++] = grant;
    holders->next_shared = 0;
    j->m.locks[lock].ends_at = 0; /* each grant has an end of its own */
    sum_up(j, lock, r->at);
}

static void list_change(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (!is_listed(j, r))
        return;
    uint16_t lock = judge_resource(j, r);
    uint32_t place = place_of(j, lock, r->object, record_token(r, T_TOKEN));
    if (place == NONE32)
        return;
    if (r->verb == V_FREES)
        take_out(j, lock, place);
    else
        grants_of(j, lock)[place].lapsed = r->verb == V_LAPSES;
    if (r->verb == V_EXTENDS)
        remember_longest(j, r, EXTENDS_TTL);
    sum_up(j, lock, r->at);
}

/* The order of a list says only which grant a violation points to, and which one a process loses first. */
void ledger_digest(const struct judge *j, struct hasher *h)
{
    for (uint16_t lock = 0; lock < j->p->n_locks; lock++) {
        ASSERT(!j->m.holders[lock].next_shared); /* a `shares` and its grant come in one event */
        for (uint32_t i = 0; i < j->m.holders[lock].n; i++) {
            const struct inv_grant *list = grants_of(j, lock), *g = &list[i];
            uint32_t older = 0;
            for (uint32_t k = 0; k < i; k++)
                older += list[k].holder.name == g->holder.name;
            uint32_t state = older << 2 | (uint32_t)g->shared << 1 | g->lapsed;
            feed(h, FEED_HOLDER, lock, hash_mix((uint64_t)g->token) ^ both(who_word(g->holder), state));
        }
    }
}

const struct rule memory_of_holders = {
    .hears = HEARS({V_SHARES, list_mode}, {V_GRANTS, list_grant}, {V_EXTENDS, list_change}, {V_LAPSES, list_change},
                   {V_FREES, list_change}),
};

void ledger_prepare(struct judge *j)
{
    static const struct gauging no_gauging;
    j->gauging = j->gauging != NULL ? j->gauging : &no_gauging;
    j->has_several = ledger_n_lists(j->p) > 0;
}

void ledger_hear(struct judge *j, const struct record *r, uint32_t number)
{
    const struct rule *const rows[] = {&memory_of_grants, &memory_of_holders};
    for (uint32_t i = 0; i < 2 && is_listed(j, r); i++)
        for (const struct hearing *h = rows[i]->hears; h->hear != NULL; h++)
            if (h->verb == r->verb)
                h->hear(j, r, number);
}
