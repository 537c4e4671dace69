/* SPDX-License-Identifier: MIT
 *
 * central.c - one lock server with a TTL and a counter.
 *
 *     ask -> sync -> free?  grant: token = counter + 1, the lease begins, the answer leaves: one event
 *                    taken? the client stands in line; at its turn it is called and asks anew
 *
 *  1. A token is new for every grant, also to the same client; the counter is on disk (monotonic-token).
 *  2. The lease is judged by this server's clock alone (one-clock), on the lease clock (safe-clock).
 *  3. A renewal or release names the token of the grant it means (release-token).
 *  4. At its turn a client keeps its place for one request timeout.
 *
 * lease.c renews, releases and expires the lease.
 *
 * Known weakness: the server says when a lease ends, and nobody tells the holder. What a holder does
 * between its last look at its clock and the arrival of its packet is beyond every lock: that is what
 * store-token is for. One server is also one point of failure.
 *
 * Sources: M. Kleppmann, "How to do distributed locking" (2016); the lock-delay is that of Chubby (OSDI 2006, 2.4) and
 * Consul.
 */
#include "model/clients/client.h"
#include "model/services/lease.h"
#include "model/services/line.h"
#include "model/world/backup.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"
#include "model/world/holding.h"

struct central {
    struct m *m;
    const struct lock_plan *plan;
    struct lock_state *l;
    struct line line;
    struct grantor g;
    uint16_t lock;
};

/* Fills it in place: a copy of fields that were just written makes the processor wait. */
static inline void central_open(struct central *c, struct m *m, uint16_t service)
{
    c->m = m;
    c->lock = m->p->services[service].lock;
    c->plan = &m->p->locks[c->lock];
    c->l = &m->locks[c->lock];
    c->line = line_of_lock(m, c->lock);
    c->g = grantor_of(m, service, c->lock);
}

/* --- the line --------------------------------------------------------------------------- */

static bool is_free(const struct central *c) { return c->l->lease.holder == NONE16 && !c->l->lease.delayed; }

static void call_next(struct central *c) { line_call(&c->line, is_free(c)); }

/* --- tokens ---------------------------------------------------------------------------------- */

/* A random value is a unique identity without an order (Redis SET NX PX, the DynamoDB lock client): a hash of the
 * lock's name and a count, so that a run stays a pure function. */
static int64_t next_token(struct central *c, uint16_t client)
{
    const struct model_plan *p = c->m->p;
    c->l->issued++;
    if (p->token_mode == TOKEN_PER_OWNER)
        return ++c->m->owner_tokens[c->lock * p->n_clients + client];
    if (p->token_mode == TOKEN_RANDOM)
        return (int64_t)(hash_step(p->sim->names->hash[c->plan->name], c->l->issued) >> 34) + 1;
    return ++c->l->counter;
}

/* With the gate the next token is one more than the counter: it is asked where the counter could be lost. */
static void note_token(struct central *c, const struct call *k)
{
    bool falls = c->l->granted && c->l->lease.token <= c->l->last_token;
    if (c->m->asides && !gate_acts(c->m, GATE_MONOTONIC_TOKEN))
        gate_note(c->m, GATE_MONOTONIC_TOKEN, by_call(k), conjunct_bit(C_COUNT_KEPT, falls));
}

/* --- requests ---------------------------------------------------------------------------------- */

static void refuse(struct central *c, uint16_t call, enum error e)
{
    struct call *k = &c->m->calls[call];
    bool names_token = k->kind == REQ_RENEW || k->kind == REQ_RELEASE;
    struct value f[V_REFUSES_FIELDS] = {[REFUSES_VALUE] = value_name(c->m->p->error_name[e]),
                                        [REFUSES_TOKEN] = names_token ? shown_token(c->m, c->lock, k->arg[ARG_TOKEN])
                                                                      : value_none()};
    record(c->m, c->g.process, c->plan->name, V_REFUSES, client_name(c->m, k->client), f, V_REFUSES_FIELDS, k->line);
    k->reply[REPLY_ERROR] = e;
    call_answer(c->m, call, ANS_REFUSED);
}

static void grant(struct central *c, uint16_t call, bool again)
{
    struct call *k = &c->m->calls[call];
    struct lock_state *l = c->l;
    name_id node = client_node(c->m, k->client);
    if (!sim_before(c->m->s, c->g.thread, c->plan->name, V_GRANTS, node))
        return;
    line_leave(&c->line, k);
    if (!again) {
        l->lease.token = next_token(c, k->client);
        note_token(c, k);
    }
    l->lease.holder = k->client;
    l->lease.holder_start = k->start;
    l->last_token = l->lease.token;
    l->granted = 1;
    struct value f[V_GRANTS_FIELDS] = {[GRANTS_TOKEN] = shown_token(c->m, c->lock, l->lease.token),
                                       [GRANTS_START] = value_int(k->start),
                                       [GRANTS_TTL] = value_ns(c->plan->ttl),
                                       [GRANTS_MARGIN] = value_ns(c->plan->margin),
                                       [GRANTS_DELAY] = value_ns(c->plan->lock_delay)};
    record(c->m, c->g.process, c->plan->name, V_GRANTS, node, f, V_GRANTS_FIELDS, k->line);
    holding_given(c->m, k->client, c->lock);
    lease_begin(&c->g, k);
    k->reply[REPLY_TOKEN] = l->lease.token;
    call_answer(c->m, call, ANS_GRANT);
}

static void stand_in_line(struct central *c, uint16_t call)
{
    struct call *k = &c->m->calls[call];
    if (k->flags & CALL_TRY) {
        refuse(c, call, ERR_REFUSED);
        return;
    }
    line_join(&c->line, k);
    call_answer(c->m, call, ANS_QUEUED);
    call_next(c); /* free, and only its former self was called */
}

static void serve_ask(struct central *c, uint16_t call)
{
    struct call *k = &c->m->calls[call];
    bool held = c->l->lease.holder != NONE16;
    gate_note_identity(c->m, k, c->l->lease.holder, c->l->lease.holder_start);
    if (held && lock_lease_is_callers(&c->g, k) && !gate_acts(c->m, GATE_FRESH_IDENTITY)) {
        grant(c, call, true);
        return;
    }
    if (is_free(c) && line_index(&c->line, k) == 0)
        grant(c, call, false);
    else
        stand_in_line(c, call);
}

/* An ask that stands in line is sent again. If its place is gone it goes to the end of the line, and is called from
 * there: a grant to this request would be old when it comes, since its lease counts from the first sending. */
static void central_again(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    struct central c;
    central_open(&c, m, k->service);
    if (line_call_again(&c.line, k))
        return;
    if (line_index(&c.line, k) == c.l->in_line)
        line_join(&c.line, k);
    call_answer_again(m, call);
    call_next(&c);
}

static void central_serve(struct m *m, uint16_t call)
{
    struct central c;
    central_open(&c, m, m->calls[call].service);
    if (lock_lease_expire_if_over(&c.g))
        call_next(&c);
    if (m->calls[call].kind == REQ_ASK) {
        serve_ask(&c, call);
        return;
    }
    enum lease_result result = lock_lease_serve(&c.g, call);
    if (result == LEASE_NOT_HOLDER)
        refuse(&c, call, ERR_NOT_HOLDER);
    else if (result == LEASE_FREED)
        call_next(&c);
}

/* --- time, crashes -------------------------------------------------------------------------------- */

static void central_timer(struct m *m, uint32_t slot, const struct timer *t)
{
    (void)slot;
    struct central c;
    central_open(&c, m, m->p->actor_of[t->thread].service);
    if (t->kind == T_TURN)
        line_turn_over(&c.line, (uint16_t)t->subject);
    else if (!lock_lease_timer(&c.g, t))
        return;
    call_next(&c);
}

static void central_crashed(struct m *m, uint16_t service, enum losing losing)
{
    struct central c;
    central_open(&c, m, service);
    uint16_t holder = c.l->lease.holder;
    line_forget(&c.line);
    if (!grants_survive(m, service, losing))
        c.l->lease.delayed = 0;
    lock_lease_crashed(&c.g, losing, holder != NONE16);
    if (c.plan->tokenless) /* the count stands for the clients' random values, which no crash can repeat */
        return;
    if (losing != LOSING_EVERYTHING)
        gate_note(m, GATE_MONOTONIC_TOKEN, by_service(service, holder), conjunct_bit(C_COUNT_KEPT, c.l->issued > 0));
    if (tokens_survive(m, losing))
        return;
    c.l->counter = 0;
    for (uint32_t i = 0; i < m->p->n_clients && m->p->token_mode == TOKEN_PER_OWNER; i++)
        m->owner_tokens[c.lock * m->p->n_clients + i] = 0;
}

static struct datum lock_datum(const struct m *m, uint16_t lock)
{
    const struct lock_state *l = &m->locks[lock];
    int64_t token = m->p->token_mode == TOKEN_COUNTER ? l->counter : l->lease.token;
    return datum_of_grant(m, l->lease.holder, shown_token(m, lock, token));
}

static void central_data(const struct copy *c)
{
    const struct model_plan *p = c->to->p;
    uint16_t lock = p->services[c->service].lock;
    struct datum lost = lock_datum(c->to, lock);
    bool differs = copy_lease(&c->to->locks[lock].lease, &c->from->locks[lock].lease);
    if (!p->locks[lock].tokenless) { /* as in a crash */
        c->to->locks[lock].counter = c->from->locks[lock].counter;
        for (uint32_t i = 0; i < p->n_clients && p->token_mode == TOKEN_PER_OWNER; i++)
            c->to->owner_tokens[lock * p->n_clients + i] = c->from->owner_tokens[lock * p->n_clients + i];
    }
    copy_note(c, p->locks[lock].name, lost, lock_datum(c->to, lock), differs);
}

/* --- the client's half ---------------------------------------------------------------------------- */

static void send_release(struct m *m, uint16_t client, const struct instr *k, uint16_t owner)
{
    int64_t token = holding_of(m, owner, k->lock)->token;
    uint16_t call = client_call(m, client, m->p->locks[k->lock].service, REQ_RELEASE);
    if (call == NONE16)
        return;
    m->calls[call].arg[ARG_TOKEN] = token;
    struct value f = shown_token(m, k->lock, token);
    client_send(m, client, V_RELEASES, m->p->locks[k->lock].name, &f, 1, REQUEST_TIMEOUT_NS);
    release_sent(m, owner, k->lock);
}

static void send_force(struct m *m, uint16_t client, const struct instr *k)
{
    const struct lock_plan *plan = &m->p->locks[k->lock];
    if (client_call(m, client, plan->service, REQ_FORCE) != NONE16)
        client_send(m, client, V_FORCE_RELEASES, plan->name, NULL, 0, REQUEST_TIMEOUT_NS);
}

const struct service central_service = {
    .arrived = call_serve_later,
    .serve = central_serve,
    .crashed = central_crashed,
    .data = central_data,
    .again = central_again,
    .timer = central_timer,
    .restarted = lock_lease_restarted,
    .lapsed = lease_lapsed,
    .acquire = act_ask,
    .release = send_release,
    .force_release = send_force,
};
