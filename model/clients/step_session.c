/* SPDX-License-Identifier: MIT
 *
 * step_session.c - the client's side of sessions: `open`, `keep` and `close`. See model/tables/session.h. A *handle* is
 * what a thread knows of its session, and a *beat* is a heartbeat.
 *
 * The keeper thread sends the beats. It waits for no answer: if a beat is lost, the next one is the retry.
 *
 * A variable holds one session. Another `open` into it stops the beats of the earlier one, or ends it if it has no
 * ttl. Once a session is over, `close` still succeeds, and `insert ... of` fails with `refused`.
 */
#include "model/clients/client_part.h"
#include "model/replicas/replica.h"
#include "model/tables/session.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"

static const struct server_plan *server_for(const struct m *m, uint16_t open)
{
    ASSERT(open < m->p->n_opens);
    return &m->p->servers[m->p->opens[open].server];
}

static void stop_keeping(struct m *m, struct session_handle *h)
{
    if (!h->keeps)
        return;
    timer_stop(m, &h->beat_timer);
    timer_stop(m, &h->watchdog_timer);
    h->keeps = 0;
    sessions_look(m);
}

static void forget(struct m *m, struct session_handle *h)
{
    stop_keeping(m, h);
    *h = (struct session_handle){0};
}

void handles_end(struct m *m, uint16_t client)
{
    for (uint32_t i = 0; i < m->p->n_opens; i++) {
        struct session_handle *h = handle_of(m, client, (uint16_t)i);
        if (!sim_process_up(m->s, client_process(m, client)))
            h->beat_timer = h->watchdog_timer = NONE32; /* the crash has cancelled them */
        forget(m, h);
    }
}

/* --- open and close ---------------------------------------------------------------------------------- */

void act_open(struct m *m, uint16_t client, const struct instr *k)
{
    const struct server_plan *server = server_for(m, instr_open(k));
    if (!client_before(m, client, V_OPENS, server->name))
        return;
    forget(m, handle_of(m, client, instr_open(k)));
    client_set(m, client, k->var, (struct var_state){0});
    uint16_t call = client_call(m, client, server->service, REQ_OPEN);
    if (call == NONE16)
        return;
    call_for_open(m, &m->calls[call], instr_open(k));
    client_send(m, client, V_OPENS, server->name, NULL, 0, REQUEST_TIMEOUT_NS);
}

/* The answer to this `open` or beat has just come. */
static ns trusted_until(const struct m *m, const struct call *k, const struct open_plan *plan)
{
    bool from_answer = plan->traits & OPEN_FROM_ANSWER;
    return (from_answer ? client_clock(m, k->client, lease_clock(m->p, plan->lock)) : k->first_sent) + plan->trust;
}

void open_answered(struct m *m, uint16_t client, const struct message *msg)
{
    const struct instr *k = client_instr(m, client);
    ASSERT(k->op == OP_OPEN && msg->tags == ANS_OK);
    const struct open_plan *plan = &m->p->opens[instr_open(k)];
    *handle_of(m, client, instr_open(k)) = (struct session_handle){
        .deadline = plan->ttl == 0 ? NS_NEVER : trusted_until(m, &m->calls[msg->call], plan),
        .number = (uint32_t)msg->arg[REPLY_TOKEN],
        .beat_timer = NONE32,
        .watchdog_timer = NONE32,
        .plan = instr_open(k)};
    client_set(m, client, k->var,
               (struct var_state){.v = msg->arg[REPLY_TOKEN], .token = -1, .tag = TAG_INT, .origin = ORIGIN_ATTEMPT});
}

/* The thread stops working under the rows that go with the session. */
static void give_up_rows(struct m *m, uint16_t client, uint32_t number)
{
    for (uint32_t row = 0; row < m->p->n_rows; row++)
        if (m->row_sessions[row] == number)
            holding_of(m, client, row_resource(m->p, row))->held = 0;
}

/* A thread that releases a lock for another closes that thread's session. */
static struct session_handle *handle_to_close(struct m *m, uint16_t client, const struct instr *k)
{
    int64_t number = client_variable(m, client, k->var)->v;
    for (uint32_t i = 0; number != 0 && i < m->p->n_clients * m->p->n_opens; i++)
        if (m->handles[i].number == number)
            return &m->handles[i];
    return handle_of(m, client, instr_open(k));
}

void act_close(struct m *m, uint16_t client, const struct instr *k)
{
    struct session_handle *h = handle_to_close(m, client, k);
    const struct server_plan *server = server_for(m, instr_open(k));
    struct value number = value_int(h->number);
    if (h->number == 0) {
        client_next(m, client);
        return;
    }
    if (!client_before(m, client, V_CLOSES, server->name))
        return;
    give_up_rows(m, client, h->number);
    forget(m, h);
    uint16_t call = client_call(m, client, server->service, REQ_CLOSE);
    if (call == NONE16)
        return;
    m->calls[call].arg[ARG_SESSION] = number.v;
    client_send(m, client, V_CLOSES, server->name, &number, 1, REQUEST_TIMEOUT_NS);
    session_hang_up(m, (uint32_t)number.v);
}

/* --- keep -------------------------------------------------------------------------------------------- */

static void beat_at(struct m *m, uint16_t client, struct session_handle *h, ns time)
{
    ASSERT(h->keeps && m->p->clients[client].keeper != NONE16);
    h->beat_timer = timer_set(m->s, &(struct timer){.thread = client_thread(m, m->p->clients[client].keeper),
                                                    .clock = (uint8_t)lease_clock(m->p, m->p->opens[h->plan].lock),
                                                    .kind = T_SESSION_BEAT,
                                                    .subject = h->plan,
                                                    .deadline = time});
}

static void watch(struct m *m, uint16_t client, struct session_handle *h)
{
    ASSERT(h->keeps);
    timer_stop(m, &h->watchdog_timer);
    if (gate_acts(m, GATE_STOP_ON_LOSS))
        h->watchdog_timer = timer_set(m->s,
                                      &(struct timer){.thread = client_thread(m, client),
                                                      .clock = (uint8_t)lease_clock(m->p, m->p->opens[h->plan].lock),
                                                      .kind = T_SESSION_WATCHDOG,
                                                      .process_wide = 1,
                                                      .subject = h->plan,
                                                      .deadline = h->deadline});
}

void handle_keep(struct m *m, uint16_t client, struct session_handle *h)
{
    const struct open_plan *plan = &m->p->opens[h->plan];
    ASSERT(h->number != 0);
    if (h->keeps || plan->ttl == 0)
        return;
    h->keeps = 1;
    beat_at(m, client, h, h->deadline - plan->trust + plan->renew);
    watch(m, client, h);
}

void act_keep_session(struct m *m, uint16_t client, const struct instr *k)
{
    struct session_handle *h = handle_of(m, client, instr_open(k));
    if (h->number == 0) {
        client_fail(m, client, ERR_NOT_HOLDER);
        return;
    }
    client_record(m, client, V_KEEPS, server_for(m, h->plan)->name, NULL, 0);
    handle_keep(m, client, h);
    client_next(m, client);
}

/* An unanswered previous beat counts as a timeout, so the client looks up the primary again. */
static void route_beat(struct m *m, uint16_t call, const struct session_handle *h)
{
    const struct open_plan *plan = &m->p->opens[h->plan];
    if (time_before(m->s, h->deadline - plan->trust + plan->renew, m->calls[call].first_sent))
        route_failed(m, &m->calls[call], ERR_TIMEOUT);
    route_call(m, call, 0);
}

static void beat(struct m *m, uint16_t keeper, struct session_handle *h)
{
    const struct server_plan *server = server_for(m, h->plan);
    struct value number = value_int(h->number);
    h->beat_timer = NONE32;
    if (!client_before(m, keeper, V_BEATS, server->name))
        return;
    uint16_t call = beat_new(m, keeper, h, server->service);
    if (call == NONE16)
        return;
    if (set_of_service(m->p, server->service) != NONE16)
        route_beat(m, call, h);
    beat_at(m, principal(m, keeper), h, m->calls[call].first_sent + m->p->opens[h->plan].renew);
    record(m, client_process(m, keeper), client_name(m, keeper), V_BEATS, server->name, &number, 1, 0);
    gate_clock_sends(m, keeper);
    call_send(m, call);
    call_abandon(m, call);
}

/* `finder` is the thread that notices it: the keeper or the program. */
static void lose(struct m *m, uint16_t finder, struct session_handle *h, enum conjunct why)
{
    stop_keeping(m, h);
    uint16_t lock = m->p->opens[h->plan].lock;
    if (gate_lets(m, GATE_STOP_ON_LOSS, by_client(finder, lock), conjunct_bit(why, true)))
        return;
    if (lock != NONE16)
        hold_distrusted(m, principal(m, finder), h);
    else
        client_interrupt(m, principal(m, finder), ERR_LEASE_LOST);
}

void handle_timer(struct m *m, uint32_t slot, const struct timer *t)
{
    uint16_t client = m->p->actor_of[t->thread].client;
    struct session_handle *h = handle_of(m, principal(m, client), (uint16_t)t->subject);
    if (t->kind == T_SESSION_WATCHDOG) {
        h->watchdog_timer = NONE32;
        lose(m, client, h, C_RENEWED_IN_TIME);
    } else if (h->keeps && (h->beat_timer == NONE32 || h->beat_timer == slot)) { /* else a pause held an old beat */
        beat(m, client, h);
    }
}

/* Whether a lost connection ends the client's trust in the session. Otherwise the client reconnects and goes on sending
 * beats, as it also does while it still waits for its lock. */
static bool minds_disconnection(const struct m *m, uint16_t client, const struct session_handle *h)
{
    const struct open_plan *plan = &m->p->opens[h->plan];
    return plan->traits & OPEN_WHILE_CONNECTED &&
           (plan->lock == NONE16 || session_lock(m, client, h->plan, h->number) != NONE16) &&
           gate_acts(m, GATE_STOP_ON_LOSS);
}

void beat_answered(struct m *m, const struct message *msg)
{
    const struct call *k = &m->calls[msg->call];
    uint16_t client = principal(m, k->client);
    struct session_handle *h = handle_of(m, client, (uint16_t)k->arg[ARG_OPEN]);
    ASSERT(k->kind == REQ_BEAT);
    if (!h->keeps || h->number != k->arg[ARG_SESSION])
        return;
    if (msg->flags & MESSAGE_BOUNCE || (msg->tags == ANS_REFUSED && msg->arg[REPLY_ERROR] == ERR_READ_ONLY)) {
        route_failed(m, k, msg->flags & MESSAGE_BOUNCE ? ERR_UNREACHABLE : ERR_READ_ONLY);
        if (minds_disconnection(m, client, h))
            lose(m, k->client, h, C_RENEWED_IN_TIME);
        return;
    }
    if (msg->tags == ANS_REFUSED) {
        record(m, client_process(m, client), client_name(m, k->client), V_FAILED, m->p->error_name[ERR_LEASE_LOST],
               NULL, 0, 0);
        lose(m, k->client, h, C_ACCEPTED);
        return;
    }
    h->deadline = time_later(m->s, trusted_until(m, k, &m->p->opens[h->plan]), h->deadline);
    gate_note(m, GATE_STOP_ON_LOSS, by_client(k->client, NONE16), 0);
    watch(m, client, h);
    hold_trusted(m, k->client, h);
}

void handles_digest(const struct m *m, uint16_t client, struct hasher *h)
{
    for (uint32_t i = 0; i < m->p->n_opens; i++) {
        const struct session_handle *handle = handle_of(m, client, (uint16_t)i);
        int clock = lease_clock(m->p, m->p->opens[handle->plan].lock);
        ns now = client_clock(m, client, clock);
        ns over = clock == CLOCK_WALL ? INT64_MIN : 0; /* a wall clock can go back */
        hash_word(h, (uint64_t)handle->number << 32 | (uint64_t)handle->plan << 16 | handle->keeps);
        if (m->p->opens[i].traits & OPEN_COUNTED)
            hash_word(h, time_word(m->s, handle->again));
        if (handle->number != 0 && handle->deadline != NS_NEVER)
            hash_word(h, time_word_within(m->s, handle->deadline - now, over, INT64_MAX));
    }
}
