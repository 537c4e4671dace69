/* SPDX-License-Identifier: MIT
 *
 * call.c - requests and their answers.
 *
 *  1. A call is one request of one client thread to one service. It ends as ok, refused or unknown.
 *  2. Its slot lives while the client waits, a service works on it, or any copy of the request or answer travels,
 *     so neither a message nor a timer ever meets a slot that means something else.
 *  3. A service remembers what it answered (`answer`, `reply`): a repeated request is answered as the first
 *     was and changes nothing. `store ... forgets requests` is the option that does it again, and
 *     `duplicate clears` lets a table deliver a finished job again.
 *  4. Only `acquire`, `claim` and `keep` send again; the lease counts from the first sending.
 */
#include "model/world/call.h"
#include "model/world/gate_note.h"
#include "model/world/replica_state.h"
#include "model/world/reset.h"
#include "model/world/service.h"

#include <string.h>

/* `to` answers, or travels to, a service or (a ping) any process. */
static uint16_t conn_of(const struct m *m, uint16_t client, uint16_t service, unsigned back)
{
    if (service == NONE16)
        return NONE16;
    if (RARELY(m->p->services[service].ordered != 0))
        service = (uint16_t)(m->p->services[service].ordered - 1);
    return (uint16_t)(2 * (client * m->p->n_services + service) + back);
}

static enum message_word answer_what(const struct call *c)
{
    return c->answer == ANS_QUEUED ? WHAT_QUEUED : c->answer == ANS_REFUSED ? WHAT_REFUSAL : request_table[c->kind].yes;
}

/* In three pieces, for a compiler that clears the whole in one does it by an instruction that is slow to begin. */
static inline void clear_call(struct call *c)
{
    memset(c, 0, offsetof(struct call, arg));
    memset(c->arg, 0, sizeof c->arg);
    memset(c->reply, 0, sizeof c->reply);
}

/* Hundreds of requests can pile up at a stopped server. They are passed over 64 at a time. */
static uint32_t first_free(const struct m *m)
{
    const uint64_t *flights = sim_flights(m->s);
    for (uint32_t word = 0;; word++)
        for (uint64_t landed = ~flights[word]; landed != 0; landed &= landed - 1) {
            uint32_t i = 64 * word + lowest_bit(landed);
            if (i == m->state->calls_used || call_is_idle(&m->calls[i]))
                return i;
        }
}

uint16_t call_new(struct m *m, uint16_t client, uint16_t service, enum request kind, uint32_t line)
{
    uint32_t i = first_free(m);
    if (i == m->p->calls) {
        sim_fail(m->s, FAIL_CALLS, line);
        return NONE16;
    }
    struct call *c = &m->calls[i];
    if (i == m->state->calls_used) {
        m->state->calls_used++;
        sim_model_use(m->s, m->calls_at + (i + 1) * (uint32_t)sizeof *c,
                      (i + 1) * m->carry_room * (uint32_t)sizeof(struct cell_value));
    }
    clear_call(c);
    if (m->carry_room > 0)
        memset(captured(m, i), 0, m->carry_room * sizeof(struct cell_value));
    c->client = client;
    c->service = service;
    c->kind = (uint8_t)kind;
    c->reg = NONE16;
    c->about = service == NONE16 ? NONE16 : m->p->services[service].lock;
    c->timer = NONE32;
    c->start = sim_start_count(m->s, client_process(m, client));
    c->line = (uint16_t)line;
    c->waiting = 1;
    m->clients[client].may_await |= UINT64_C(1) << i % 64;
    c->first_sent = client_clock(m, client, lease_clock(m->p, lock_of_service(m->p, service)));
    if (kind == REQ_ASK || kind == REQ_CLAIM || (kind == REQ_HEARTBEAT && principal(m, client) == client))
        gate_clock_sends(m, client);
    return (uint16_t)i;
}

static ALWAYS_INLINE struct message request_of(const struct m *m, uint16_t call)
{
    const struct call *c = &m->calls[call];
    struct message msg = {0};
    msg.from = client_thread(m, c->client);
    msg.to = c->service == NONE16 ? (uint16_t)c->arg[ARG_VALUE] : m->p->services[c->service].thread;
    msg.conn = conn_of(m, c->client, c->service, 0);
    msg.kind = MSG_REQUEST;
    msg.wants_answer = 1;
    msg.call = call;
    msg.what = call_what(m, (enum request)c->kind);
    return msg;
}

FLAT void call_send(struct m *m, uint16_t call)
{
    struct call *c = &m->calls[call];
    struct message msg = request_of(m, call);
    c->reset = RARELY(m->state->unnoticed_resets > 0) && reset_notice(m, c->client, c->service);
    if (c->reset)
        sim_bounce(m->s, &msg);
    else
        sim_send(m->s, &msg);
}

void call_bounce(struct m *m, uint16_t call)
{
    struct message msg = request_of(m, call);
    sim_bounce(m->s, &msg);
}

void call_answer_again(struct m *m, uint16_t call)
{
    struct call *c = &m->calls[call];
    struct message msg = {0};
    msg.from = c->service == NONE16 ? (uint16_t)c->arg[ARG_VALUE] : m->p->services[c->service].thread;
    msg.to = client_thread(m, c->client);
    msg.conn = conn_of(m, c->client, c->service, 1);
    msg.kind = MSG_ANSWER;
    msg.call = call;
    msg.what = m->p->what[answer_what(c)];
    msg.tags = c->answer;
    for (int i = 0; i < 4; i++)
        msg.arg[i] = c->reply[i];
    sim_send(m->s, &msg);
}

void call_answer(struct m *m, uint16_t call, enum answer a)
{
    struct call *c = &m->calls[call];
    if (RARELY(m->turn != NULL) && m->turn->call == call && a != ANS_QUEUED) {
        m->turn->answer = (uint8_t)a;
        return;
    }
    c->answer = (uint8_t)a;
    if (RARELY(c->flags & CALL_LOGGED)) /* a statement of a script: only the script is answered */
        return;
    call_answer_again(m, call);
}

void client_call_timer(struct m *m, uint16_t client, uint16_t call, ns after, unsigned flags)
{
    if (is_served(m->p, m->calls[call].service))
        after = m->p->served->service[m->calls[call].service].retry;
    m->calls[call].timer = timer_set(m->s,
                                     &(struct timer){.thread = client_thread(m, client),
                                                     .clock = CLOCK_MONOTONIC,
                                                     .flags = client_timer_flags(m, client, flags),
                                                     .kind = T_CALL,
                                                     .subject = call,
                                                     .deadline = client_clock(m, client, CLOCK_MONOTONIC) + after});
}

void call_abandon(struct m *m, uint16_t call)
{
    struct call *c = &m->calls[call];
    if (c->timer != NONE32)
        timer_cancel(m->s, c->timer);
    c->timer = NONE32;
    c->waiting = 0;
}

void call_abandon_all(struct m *m, uint16_t client, uint16_t resource)
{
    uint64_t left = m->clients[client].may_await, awaits = 0;
    for (; left != 0; left &= left - 1) {
        for (uint32_t i = lowest_bit(left); i < m->state->calls_used; i += 64) {
            const struct call *c = &m->calls[i];
            if (!c->waiting || c->client != client)
                continue;
            if (resource == NONE16 || c->about == resource)
                call_abandon(m, (uint16_t)i);
            else
                awaits |= UINT64_C(1) << i % 64;
        }
    }
    m->clients[client].may_await = awaits;
}

static inline void serve_now(struct m *m, uint16_t call)
{
    if (RARELY(m->turn != NULL) && !m->turn->admits(m, call))
        return;
    service_on(m, m->p->services[m->calls[call].service].thread)->serve(m, call);
}

void call_serve(struct m *m, uint16_t call)
{
    serve_now(m, call);
    if (!sim_interrupted(m->s)) {
        ASSERT(m->calls[call].serving > 0);
        m->calls[call].serving--;
    }
}

/* At an ordered server a request waits for those of its client that came before. Timers of one instant keep their
 * order. */
COLD static ns due_behind_earlier(struct m *m, const struct call *c)
{
    ns due = -1;
    for (uint32_t i = 0; i < m->state->calls_used; i++) {
        const struct call *earlier = &m->calls[i];
        if (earlier->serving && earlier->client == c->client && earlier->start == c->start &&
            m->p->services[earlier->service].ordered == m->p->services[c->service].ordered) {
            ns last = timers_last(m->s, T_SERVE, i);
            due = due < 0 ? last : last < 0 ? due : time_later(m->s, due, last);
        }
    }
    return due;
}

void call_serve_later(struct m *m, uint16_t call, bool sync)
{
    struct call *c = &m->calls[call];
    uint16_t thread = m->p->services[c->service].thread;
    ns after = (sync ? m->p->sim->sync_ns : 0) + sim_slowness(m->s, m->p->sim->threads[thread].process);
    ns behind = RARELY(m->p->services[c->service].ordered != 0) ? due_behind_earlier(m, c) : -1;
    if (after == 0 && behind < 0) {
        serve_now(m, call);
        return;
    }
    ASSERT(c->serving < UINT8_MAX);
    c->serving++;
    ns due = behind < 0 ? sim_now(m->s) + after : time_later(m->s, sim_now(m->s) + after, behind);
    timer_set(m->s, &(struct timer){.thread = thread,
                                    .clock = CLOCK_TRUE,
                                    .flags = TIMER_KEEPS,
                                    .kind = T_SERVE,
                                    .subject = call,
                                    .deadline = due});
}

static bool needs_sync(const struct m *m, const struct call *c)
{
    uint8_t sync = request_table[c->kind].sync;
    return sync == SYNC_ALWAYS || (sync == SYNC_DURABLE && syncs_grants(m, c->service));
}

static void ping_arrived(struct m *m, uint16_t call, uint16_t thread)
{
    struct call *c = &m->calls[call];
    ASSERT(c->arg[ARG_VALUE] == thread);
    call_answer(m, call, ANS_OK);
}

void call_deliver(struct m *m, const struct message *msg)
{
    struct call *c = &m->calls[msg->call];
    if (c->kind == REQ_PING) {
        ping_arrived(m, msg->call, msg->to);
        return;
    }
    bool is_store = m->p->actor_of[msg->to].kind == ACTOR_STORE;
    bool forgets = is_store && m->p->stores[m->p->services[c->service].store].forgets;
    if (c->serving && !forgets)
        return;
    if (c->answer != ANS_NONE && !forgets) {
        if (service_on(m, msg->to)->duplicated != NULL)
            service_on(m, msg->to)->duplicated(m, msg->call);
        if (c->answer == ANS_QUEUED && !(c->flags & CALL_BLOCKED))
            service_on(m, msg->to)->again(m, msg->call);
        else
            call_answer_again(m, msg->call);
        return;
    }
    service_on(m, msg->to)->arrived(m, msg->call, needs_sync(m, c));
}

void conn_broken(const struct m *m, uint16_t client, uint16_t service)
{
    sim_conn_break(m->s, conn_of(m, client, service, 0));
    sim_conn_break(m->s, conn_of(m, client, service, 1));
}

void conn_given_up(const struct m *m, uint16_t client, uint16_t service)
{
    if (m->p->services[service].ordered != 0)
        return;
    sim_conn_give_up(m->s, conn_of(m, client, service, 0));
    sim_conn_give_up(m->s, conn_of(m, client, service, 1));
}

void call_forget_served(struct m *m, uint16_t service, bool everything)
{
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        conn_broken(m, i, service);
    for (uint32_t i = 0; i < m->state->calls_used; i++) {
        struct call *c = &m->calls[i];
        if (c->service != service)
            continue;
        c->serving = 0; /* its timers are gone */
        if (everything)
            c->answer = ANS_NONE;
    }
}
