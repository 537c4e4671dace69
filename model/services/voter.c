/* SPDX-License-Identifier: MIT
 *
 * voter.c - one voter of a quorum lock. candidate.c is the other side. A vote is a lease: see lease.h.
 *
 *     ask for epoch e:   another's lease runs, or e is below the promise?  refuses, names its promise, changes nothing
 *                        else promises e, votes, syncs, answers; its lease for the candidate begins
 *
 *  1. One vote an epoch. The epoch stays promised when the vote was given back or has expired.
 *  2. Promise and vote are on disk before they are answered (durable-grant); a voter that lost its disk waits out
 *     the longest lease. The promise is what makes epochs grow over restarts (monotonic-token).
 *  3. A refusal changes nothing, so a live leader's renewals go on.
 *
 * Known weakness: a voter speaks for itself alone. That two of them agree, and that no third has been asked
 * meanwhile, is the candidate's arithmetic (strict-majority).
 *
 * Sources: HA controllers that canvass their peers; the delayed restart of Redlock for voters that lost their
 * memory.
 */
#include "model/clients/client.h"
#include "model/services/lease.h"
#include "model/world/backup.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"

static inline struct grantor voter_of(struct m *m, uint16_t service)
{
    return grantor_of(m, service, m->p->services[service].lock);
}
static struct voter_state *state_of(const struct grantor *w) { return &w->m->voters[w->service]; }

/* Whether the candidate has the vote: two threads of a process are two candidates. */
static bool has_vote(const struct grantor *w, const struct call *k)
{
    return (w->lease->holder == principal(w->m, k->client) && w->lease->holder_start == k->start) ||
           (same_identity(w->m, w->lease->holder, k->client) && !gate_acts(w->m, GATE_FRESH_IDENTITY));
}

static void refuse(const struct grantor *w, uint16_t call, enum error e)
{
    struct call *k = &w->m->calls[call];
    struct value f[V_REFUSES_FIELDS] = {
        [REFUSES_VALUE] = value_name(w->m->p->error_name[e]), [REFUSES_EPOCH] = value_int(state_of(w)->promised)};
    if (k->kind != REQ_VOTE)
        f[REFUSES_TOKEN] = shown_token(w->m, w->resource, k->arg[ARG_TOKEN]);
    record(w->m, w->process, w->name, V_REFUSES, client_name(w->m, k->client), f, V_REFUSES_FIELDS, k->line);
    k->reply[REPLY_ERROR] = e;
    k->reply[REPLY_EPOCH] = state_of(w)->promised;
    call_answer(w->m, call, ANS_REFUSED);
}

static bool may_vote(const struct grantor *w, const struct call *k)
{
    int64_t epoch = k->arg[ARG_TOKEN];
    bool repeated = w->lease->token == epoch && state_of(w)->voted == k->client && w->lease->holder_start == k->start;
    if (w->lease->delayed)
        return false;
    if (w->lease->holder != NONE16 && !has_vote(w, k))
        return false;
    if (w->m->p->locks[w->resource].tokenless) /* as in Redlock: the number only tells one client's attempts apart */
        return w->lease->holder == NONE16 || epoch >= w->lease->token;
    if (epoch == state_of(w)->promised)
        return w->lease->token != epoch || repeated;
    return epoch > state_of(w)->promised;
}

static void serve_vote(const struct grantor *w, uint16_t call)
{
    struct call *k = &w->m->calls[call];
    name_id node = client_node(w->m, k->client);
    gate_note_identity(w->m, k, w->lease->holder, w->lease->holder_start);
    if (!may_vote(w, k)) {
        refuse(w, call, ERR_REFUSED);
        return;
    }
    if (!sim_before(w->m->s, w->thread, w->name, V_VOTES, node))
        return;
    state_of(w)->promised = w->lease->token = k->arg[ARG_TOKEN];
    state_of(w)->voted = w->lease->holder = k->client;
    w->lease->holder_start = k->start;
    struct value f[V_VOTES_FIELDS] = {[VOTES_EPOCH] = value_int(state_of(w)->promised),
                                      [VOTES_START] = value_int(k->start),
                                      [VOTES_TTL] = value_ns(w->m->p->locks[w->resource].ttl)};
    record(w->m, w->process, w->name, V_VOTES, node, f, V_VOTES_FIELDS, k->line);
    lease_begin(w, k);
    k->reply[REPLY_TOKEN] = k->arg[ARG_TOKEN];
    call_answer(w->m, call, ANS_VOTE);
}

static void voter_serve(struct m *m, uint16_t call)
{
    struct grantor w = voter_of(m, m->calls[call].service);
    lock_lease_expire_if_over(&w);
    if (m->calls[call].kind == REQ_VOTE)
        serve_vote(&w, call);
    else if (lock_lease_serve(&w, call) == LEASE_NOT_HOLDER)
        refuse(&w, call, ERR_NOT_HOLDER);
}

static void voter_timer(struct m *m, uint32_t slot, const struct timer *t)
{
    (void)slot;
    struct grantor w = voter_of(m, m->p->actor_of[t->thread].service);
    lock_lease_timer(&w, t);
}

/* A vote binds until its lease is over, an epoch for good. No gate can keep an epoch when the disk is lost. */
static void voter_crashed(struct m *m, uint16_t service, enum losing losing)
{
    struct grantor w = voter_of(m, service);
    struct voter_state *v = state_of(&w);
    uint16_t holder = v->lease.holder;
    lock_lease_crashed(&w, losing, holder != NONE16 && !lease_is_over(&w));
    if (losing != LOSING_EVERYTHING)
        gate_note(m, GATE_MONOTONIC_TOKEN, by_service(service, holder), conjunct_bit(C_COUNT_KEPT, v->promised > 0));
    if (!grants_survive(m, service, losing))
        v->voted = NONE16;
    if (!tokens_survive(m, losing))
        v->promised = 0;
}

static void voter_data(const struct copy *c)
{
    struct voter_state *to = &c->to->voters[c->service];
    const struct voter_state *from = &c->from->voters[c->service];
    struct datum lost = datum_of_grant(c->to, to->lease.holder, value_int(to->promised));
    bool differs = copy_lease(&to->lease, &from->lease);
    to->promised = from->promised;
    to->voted = from->voted;
    copy_note(c, service_name(c->to, c->service), lost,
              datum_of_grant(c->to, to->lease.holder, value_int(to->promised)), differs);
}

const struct service voter_service = {
    .arrived = call_serve_later,
    .serve = voter_serve,
    .crashed = voter_crashed,
    .data = voter_data,
    .timer = voter_timer,
    .restarted = lock_lease_restarted,
    .lapsed = lease_lapsed,
    .acquire = canvass_begin,
    .release = votes_release,
    .force_release = votes_force,
};
