/* SPDX-License-Identifier: MIT
 *
 * connection.c - a state machine (enum phase) for TCP's close and keepalive, as the server sees them. See connection.h.
 *
 * Probes and closes are not simulated as messages. After a fault or the end of a program, look() examines the client
 * and the link, and sets a timer for the moment at which the server would notice. `way` is the delay of a packet from
 * the client, or NS_NEVER.
 *
 * By default the probes begin after two thirds of `keepalive`, or 11m15s before its end if that is later.
 *
 * `ordered` keeps the requests of one thread in order. It does not cover two threads, a thread and its renewals, a
 * request from before a crash or on a datagram link, one that waits at the server, or a fault that stops only one
 * table. A server with replicas cannot be ordered.
 */
#include "model/tables/connection.h"
#include "model/tables/session.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"
#include "model/world/reset.h"

#define CLOSE_REPEATED_NS (100 * NS_PER_S) /* Linux's eight tcp_orphan_retries, on a fast link */

enum phase {
    PHASE_ALIVE,
    PHASE_SILENT,   /* the keepalive runs, but the client may come back */
    PHASE_LEAVING,  /* the keepalive runs, the program has ended, and its machine repeats the close */
    PHASE_ORPHANED, /* the keepalive runs, and the server has not heard of the client's end */
    PHASE_CLOSING,  /* the news of the client's end is on its way */
    PHASE_DRAINING, /* the server finishes the request that came before that news */
    PHASE_UNNOTICED /* it is dead, but a statement of its client still waits for a row, or keeps its session busy */
};

/* After END_SERVER_CRASH some tables of the server are down, and their timers are gone. */
static void (*const lost[CONNECTION_USES])(struct m *m, uint16_t id, enum connection_end why) = {
    [CONNECTION_TRANSACTION] = transaction_lost,
    [CONNECTION_SESSION] = session_disconnected,
};

static ns server_now(const struct m *m, const struct connection *c)
{
    return thread_clock(m->s, server_thread(m->p, c->server), CLOCK_BOOTTIME);
}

static bool server_is_down(const struct m *m, const struct connection *c)
{
    return sim_condition(m->s, server_thread(m->p, c->server)) & CONDITION_DOWN;
}

static void enter(struct m *m, struct connection *c, enum phase phase, ns deadline)
{
    ASSERT(c->use != CONNECTION_FREE);
    timer_stop(m, &c->timer);
    c->phase = (uint8_t)phase;
    if (deadline != NS_NEVER)
        c->timer = timer_set(m->s, &(struct timer){.thread = server_thread(m->p, c->server),
                                                   .clock = CLOCK_BOOTTIME,
                                                   .flags = TIMER_KEEPS,
                                                   .kind = T_CONNECTION,
                                                   .subject = c - m->connections,
                                                   .deadline = deadline});
}

static void fall_silent(struct m *m, struct connection *c)
{
    const struct server_plan *server = &m->p->servers[c->server];
    c->since += time_units(m->s, server_now(m, c) - c->since, server->probe) * server->probe;
    c->why = END_KEEPALIVE;
    enter(m, c, PHASE_SILENT, c->since + server->keepalive);
}

static void come_back(struct m *m, struct connection *c)
{
    if (!time_before(m->s, server_now(m, c) - c->since, m->p->servers[c->server].probe))
        c->since = server_now(m, c); /* it answers the probes that have begun */
    c->why = END_CLOSED;
    enter(m, c, PHASE_ALIVE, NS_NEVER);
}

static void hear_close(struct m *m, struct connection *c, ns way)
{
    c->why = END_CLOSED;
    enter(m, c, PHASE_CLOSING, server_now(m, c) + way);
}

static bool client_has_crashed(const struct m *m, const struct connection *c)
{
    uint16_t process = client_process(m, c->client);
    return !sim_process_up(m->s, process) || sim_start_count(m->s, process) != c->start;
}

/* Whether the client has sent a rollback or a `close`. A living client repeats these for ever. */
static bool client_has_closed(const struct m *m, const struct connection *c)
{
    return c->use == CONNECTION_TRANSACTION ? m->transactions[c->id].left != 0 : m->sessions[c->id].fading != 0;
}

static void look_at_leaving(struct m *m, struct connection *c, ns way)
{
    if (client_has_crashed(m, c) || !time_before(m->s, server_now(m, c) - c->since, CLOSE_REPEATED_NS))
        c->phase = PHASE_ORPHANED;
    else if (way != NS_NEVER)
        hear_close(m, c, way);
}

static void look(struct m *m, struct connection *c)
{
    uint16_t client = client_thread(m, c->client), server = server_thread(m->p, c->server);
    if (c->phase > PHASE_LEAVING || server_is_down(m, c))
        return;
    ns way = sim_condition(m->s, client) & CONDITION_SUSPENDED ? NS_NEVER : sim_link_delay(m->s, client, server);
    if (c->phase == PHASE_LEAVING) {
        look_at_leaving(m, c, way);
        return;
    }
    bool silent = way == NS_NEVER || sim_link_delay(m->s, server, client) == NS_NEVER;
    if (silent && c->phase == PHASE_ALIVE)
        fall_silent(m, c);
    else if (!silent && c->phase == PHASE_SILENT)
        come_back(m, c);
    bool gone = m->clients[c->client].stage == STAGE_ENDED || client_has_crashed(m, c);
    if (way != NS_NEVER && (gone || client_has_closed(m, c))) {
        hear_close(m, c, way);
    } else if (gone) {
        c->phase = client_has_crashed(m, c) ? PHASE_ORPHANED : PHASE_LEAVING;
        c->since = server_now(m, c);
    }
}

void connections_look(struct m *m)
{
    for (uint32_t i = 0; i < m->p->n_connections; i++)
        if (m->connections[i].use != CONNECTION_FREE)
            look(m, &m->connections[i]);
}

void connection_open(struct m *m, const struct call *k, enum connection_use use, uint16_t id)
{
    uint32_t i = 0;
    while (i < m->p->n_connections && m->connections[i].use != CONNECTION_FREE)
        i++;
    ASSERT(i < m->p->n_connections);
    ASSERT(lost[use] != NULL);
    m->connections[i] = (struct connection){.timer = NONE32,
                                            .server = server_of(m->p, k->service),
                                            .client = k->client,
                                            .start = k->start,
                                            .id = id,
                                            .use = (uint8_t)use};
    m->connections[i].since = server_now(m, &m->connections[i]);
    look(m, &m->connections[i]);
}

static void forget(struct m *m, struct connection *c)
{
    ASSERT(c->use != CONNECTION_FREE);
    if (!server_is_down(m, c)) /* else the crash took the timer */
        timer_stop(m, &c->timer);
    *c = (struct connection){0};
}

void connection_close(struct m *m, enum connection_use use, uint16_t id)
{
    for (uint32_t i = 0; i < m->p->n_connections; i++)
        if (m->connections[i].use == use && m->connections[i].id == id)
            forget(m, &m->connections[i]);
}

static void lose(struct m *m, struct connection *c, enum connection_end why)
{
    const struct connection was = *c;
    forget(m, c);
    lost[was.use](m, was.id, why);
}

/* How long the server may still need for a request of this client; 0: it works on none. */
static ns work_left(const struct m *m, const struct connection *c)
{
    for (const struct call *k = m->calls; k < m->calls + m->state->calls_used; k++)
        if (k->serving && call_is_between(m, k, c->client, c->start, c->server))
            return m->p->sim->sync_ns + sim_slowness(m->s, service_process(m, k->service));
    return 0;
}

static bool waits_for_row(const struct m *m, const struct connection *c)
{
    for (const struct call *k = m->calls; k < m->calls + m->state->calls_used; k++)
        if (k->flags & CALL_BLOCKED && call_is_between(m, k, c->client, c->start, c->server))
            return true;
    return false;
}

void connection_timer(struct m *m, const struct timer *t)
{
    struct connection *c = &m->connections[t->subject];
    ASSERT(c->phase != PHASE_ALIVE && c->phase != PHASE_UNNOTICED);
    c->timer = NONE32;
    ns left = c->phase == PHASE_CLOSING ? work_left(m, c) : 0;
    bool cancels = c->why != END_KEEPALIVE && client_has_closed(m, c);
    if (left > 0)
        enter(m, c, PHASE_DRAINING, server_now(m, c) + left);
    else if ((!cancels && waits_for_row(m, c)) ||
             (c->use == CONNECTION_SESSION && session_is_busy(m, &m->sessions[c->id], NULL)))
        enter(m, c, PHASE_UNNOTICED, NS_NEVER);
    else
        lose(m, c, (enum connection_end)c->why);
}

void connections_used(struct m *m, const struct call *k)
{
    for (uint32_t i = 0; i < m->p->n_connections; i++) {
        struct connection *c = &m->connections[i];
        if (c->use == CONNECTION_FREE || !call_is_between(m, k, c->client, c->start, c->server) || server_is_down(m, c))
            continue;
        if (c->phase == PHASE_ALIVE)
            c->since = server_now(m, c);
        else if (c->phase == PHASE_UNNOTICED)
            enter(m, c, PHASE_DRAINING, server_now(m, c));
    }
}

/* A statement in a transaction ends with any table of its server. Other watches reconnect by themselves. */
static bool breaks_with(const struct m *m, uint16_t call, uint16_t service)
{
    const struct call *k = &m->calls[call];
    if (!k->waiting || !(k->flags & (CALL_BLOCKED | CALL_WATCHES)) ||
        server_of(m->p, k->service) != server_of(m->p, service))
        return false;
    if (k->flags & CALL_WATCHES)
        return attempt_is_connected(m, k);
    return k->service == service || transaction_of_call(m, call) != NULL;
}

void connections_break(struct m *m, uint16_t service)
{
    for (uint32_t call = 0; call < m->state->calls_used; call++)
        if (breaks_with(m, (uint16_t)call, service))
            call_bounce(m, (uint16_t)call);
    sessions_break(m, service);
}

void connections_lose(struct m *m, uint16_t server)
{
    for (uint32_t i = 0; i < m->p->n_connections; i++)
        if (m->connections[i].use != CONNECTION_FREE && m->connections[i].server == server)
            lose(m, &m->connections[i], END_SERVER_CRASH);
}

void connections_crashed(struct m *m, uint16_t process)
{
    uint16_t thread = m->p->sim->processes[process].first_thread;
    const struct actor *a = &m->p->actor_of[thread];
    if (a->kind == ACTOR_TABLE)
        connections_lose(m, server_of(m->p, a->service));
    connections_look(m);
}

static void reset_at_server(struct m *m, uint16_t client, uint16_t server)
{
    for (uint32_t i = 0; i < m->p->n_connections; i++) {
        struct connection *c = &m->connections[i];
        if (c->use == CONNECTION_FREE || c->client != client || c->server != server || c->phase > PHASE_CLOSING ||
            server_is_down(m, c))
            continue;
        if (c->use == CONNECTION_TRANSACTION)
            m->transactions[c->id].left = 1; /* no later statement joins it, even while the server is paused */
        c->why = END_RESET;
        enter(m, c, PHASE_CLOSING, server_now(m, c));
    }
}

void connections_reset(struct m *m, const struct fault_plan *f)
{
    for (uint16_t client = 0; client < m->p->n_clients; client++)
        for (uint16_t service = 0; service < m->p->n_services; service++) {
            uint16_t process = service_process(m, service);
            if (!fault_covers_link(m->p->sim, f, client_process(m, client), process) || !sim_process_up(m->s, process))
                continue;
            reset_calls(m, client, connection_end_of(m->p, service));
            if (m->p->services[service].table != NONE16)
                reset_at_server(m, client, server_of(m->p, service));
        }
}

void connections_digest(const struct m *m, struct hasher *h)
{
    for (uint32_t i = 0; i < m->p->n_connections; i++) {
        const struct connection *c = &m->connections[i];
        if (c->use == CONNECTION_FREE)
            continue;
        hash_word(h, (uint64_t)c->why << 48 | (uint64_t)i << 16 | (uint64_t)c->use << 8 | c->phase);
        hash_word(h, (uint64_t)c->client << 48 | (uint64_t)c->start << 32 | (uint64_t)c->server << 16 | c->id);
        /* In PHASE_LEAVING, `since` is when the program ended. Every run hashes that age, up to CLOSE_REPEATED_NS. In
         * PHASE_ALIVE, it is the time of the last packet. That age matters only to a later fault, so only a search
         * hashes it: a plain run must be able to see that its retries repeat a state. */
        if (c->phase == PHASE_LEAVING)
            hash_word(h, time_word_within(m->s, server_now(m, c) - c->since, 0, CLOSE_REPEATED_NS));
        else if (c->phase == PHASE_ALIVE && sim_head(m->s)->gauging.searching)
            hash_word(h, time_word(m->s, server_now(m, c) - c->since));
    }
}
