/* SPDX-License-Identifier: MIT
 *
 * connection.c - see connection.h.
 */
#include "model/tables/connection.h"
#include "model/tables/session.h"
#include "model/tables/transaction.h"

enum phase {
    PHASE_ALIVE,
    PHASE_SILENT,   /* the keepalive runs, but the client may come back */
    PHASE_ORPHANED, /* the keepalive runs, and the client ended unheard */
    PHASE_CLOSING,  /* the news of the client's end is on its way */
    PHASE_DRAINING  /* the server finishes the request that came before that news */
};

/* After END_SERVER_CRASH some tables of the server are down, and their timers are gone. */
static void (*const lost[CONNECTION_USES])(struct m *m, uint16_t id, enum connection_end why) = {
    [CONNECTION_TRANSACTION] = transaction_lost,
    [CONNECTION_SESSION] = session_disconnected,
};

static void enter(struct m *m, struct connection *c, enum phase phase, ns length)
{
    uint16_t thread = server_thread(m->p, c->server);
    ASSERT(c->use != CONNECTION_FREE);
    timer_stop(m, &c->timer);
    c->phase = (uint8_t)phase;
    if (phase != PHASE_ALIVE)
        c->timer = timer_set(m->s, &(struct timer){.thread = thread,
                                                   .clock = CLOCK_BOOTTIME,
                                                   .flags = TIMER_KEEPS,
                                                   .kind = T_CONNECTION,
                                                   .subject = c - m->connections,
                                                   .deadline = thread_clock(m->s, thread, CLOCK_BOOTTIME) + length});
}

static bool client_is_gone(const struct m *m, const struct connection *c)
{
    return m->clients[c->client].stage == STAGE_ENDED ||
           sim_start_count(m->s, client_process(m, c->client)) != c->start;
}

static void look(struct m *m, struct connection *c)
{
    uint16_t client = client_thread(m, c->client), server = server_thread(m->p, c->server);
    if (c->phase > PHASE_SILENT || sim_condition(m->s, server) & CONDITION_DOWN)
        return;
    ns way = sim_condition(m->s, client) & CONDITION_SUSPENDED ? NS_NEVER : sim_link_delay(m->s, client, server);
    bool silent = way == NS_NEVER || sim_link_delay(m->s, server, client) == NS_NEVER;
    if (silent != (c->phase == PHASE_SILENT))
        enter(m, c, silent ? PHASE_SILENT : PHASE_ALIVE, m->p->servers[c->server].keepalive);
    bool left = c->use == CONNECTION_TRANSACTION ? m->transactions[c->id].left != 0 : m->sessions[c->id].fading != 0;
    if (!client_is_gone(m, c) && !(left && way != NS_NEVER)) /* a living client repeats its goodbye */
        return;
    if (way == NS_NEVER)
        c->phase = PHASE_ORPHANED;
    else
        enter(m, c, PHASE_CLOSING, way);
    ASSERT(c->phase > PHASE_SILENT);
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
    look(m, &m->connections[i]);
}

static void forget(struct m *m, struct connection *c)
{
    ASSERT(c->use != CONNECTION_FREE);
    if (!(sim_condition(m->s, server_thread(m->p, c->server)) & CONDITION_DOWN)) /* else the crash took the timer */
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
    for (uint32_t i = 0; i < m->state->calls_used; i++) {
        const struct call *k = &m->calls[i];
        if (k->serving && k->client == c->client && k->start == c->start &&
            m->p->services[k->service].table != NONE16 && server_of(m->p, k->service) == c->server)
            return m->p->sim->sync_ns + sim_slowness(m->s, service_process(m, k->service));
    }
    return 0;
}

void connection_timer(struct m *m, const struct timer *t)
{
    struct connection *c = &m->connections[t->subject];
    ASSERT(c->phase != PHASE_ALIVE);
    c->timer = NONE32;
    ns left = c->phase == PHASE_CLOSING ? work_left(m, c) : 0;
    if (left > 0)
        enter(m, c, PHASE_DRAINING, left);
    else
        lose(m, c, c->phase >= PHASE_CLOSING ? END_CLOSED : END_KEEPALIVE);
}

void connections_crashed(struct m *m, uint16_t process)
{
    uint16_t thread = m->p->sim->processes[process].first_thread;
    const struct actor *a = &m->p->actor_of[thread];
    for (uint32_t i = 0; i < m->p->n_connections && a->kind == ACTOR_TABLE; i++)
        if (m->connections[i].use != CONNECTION_FREE && m->connections[i].server == server_of(m->p, a->service))
            lose(m, &m->connections[i], END_SERVER_CRASH);
    connections_look(m);
}

void connections_digest(const struct m *m, struct hasher *h)
{
    const uint16_t *as = m->as == NULL ? NULL : m->as->model;
    for (uint32_t i = 0; i < m->p->n_connections; i++) {
        const struct connection *c = &m->connections[i];
        if (c->use == CONNECTION_FREE)
            continue;
        uint64_t client = as == NULL ? c->client : as[c->client];
        hash_word(h, (uint64_t)i << 16 | (uint64_t)c->use << 8 | c->phase);
        hash_word(h, client << 48 | (uint64_t)c->start << 32 | (uint64_t)c->server << 16 | c->id);
    }
}
