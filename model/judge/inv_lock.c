/* SPDX-License-Identifier: MIT
 *
 * inv_lock.c - the rules' shared memory of what is granted: a lock, a job or a row.
 *
 * An earlier lease has *ended* when it was released by its holder or forced by an operator, or when it lapsed:
 * by its promised end on the clock that promised it (the trace's `lapses`), whether or not the service
 * remembers it. A quorum's lease ends with the first of the votes that its latest winning count rested on.
 */
#include "model/judge/rule.h"

/* The true time at which a lease that begins or was renewed now is over: for a quorum that of the first vote. */
static ns lock_end(const struct judge *j, uint16_t lock, uint64_t rests_on, ns now)
{
    const struct lock_plan *plan = &j->p->locks[lock];
    ns end = now + plan->ttl;
    for (uint16_t i = 0; i < plan->voters; i++) {
        ns vote_end = j->m.voters[plan->service + i].voted_at + plan->ttl;
        if (rests_on >> i & 1 && time_before(j->s, vote_end, end))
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
    l->past_votes[row] = votes;
    l->past_token[row] = record_token(r, GRANTS_TOKEN);
    l->past_who[row] = record_grantee(r, GRANTS_START);
    l->past_record[row] = number;
    l->next_past = (uint8_t)((row + 1) % PAST_GRANTS);
    if (l->grants < PAST_GRANTS)
        l->grants++;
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
    } else if (l->ended <= INV_LAPSED && concerns(l, r, record_token(r, T_TOKEN), ~UINT64_C(0))) {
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
