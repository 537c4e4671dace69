/* SPDX-License-Identifier: MIT
 *
 * holding.c - a grant as its client sees it: token, deadline, belief, and what is done under it.
 *
 *  1. The deadline is the client's clock before the first sending + ttl - margin: never later than the
 *     service's own end, whatever the network did, as long as both clocks run alike.
 *  2. The node's own check (lease-check) asks that clock. Without the gate nothing is asked: the client believes
 *     until somebody tells it otherwise.
 *  3. What the check would say is noted in the trace by an observer timer, which fires on time in a paused
 *     process too: a belief ends at its deadline, whether anybody looks or not.
 *  4. A row of a table can be held too, for what is done under it: without deadline and belief, which are the affair
 *     of whoever wrote the protocol.
 *  5. A grant has not *ended* for its thread until a release was sent; that it expired does not end it.
 */
#include "model/world/holding.h"

#include "model/world/custom_grant.h"

static void note_belief(struct m *m, uint16_t client, uint16_t resource, struct holding *g, bool believes)
{
    if (g->believed == believes)
        return;
    g->believed = believes;
    struct value f = shown_token(m, resource, g->token);
    record(m, client_process(m, client), client_node(m, client), believes ? V_BELIEVES : V_DOUBTS,
           resource_name(m->p, resource), &f, 1, 0);
}

/* The end of `lead until` is the program's own word, so it needs no safeguard. */
static bool heeds_deadline(const struct m *m, uint16_t resource)
{
    return gate_acts(m, GATE_LEASE_CHECK) || is_leadership(m->p, resource);
}

bool holding_valid(const struct m *m, uint16_t client, uint16_t resource)
{
    const struct holding *g = holding_of(m, client, resource);
    if (!g->held || g->lost)
        return false;
    return !heeds_deadline(m, resource) || !clock_passed(m->s, thread_machine(m->s, client_thread(m, client)),
                                                         lease_clock(m->p, resource), g->deadline);
}

static void watch_belief(struct m *m, uint16_t client, uint16_t resource, struct holding *g)
{
    if (is_row(m->p, resource))
        return; /* a check of one's own is a program's affair */
    timer_stop(m, &g->belief_timer);
    if (!holding_valid(m, client, resource)) {
        note_belief(m, client, resource, g, false);
        return;
    }
    note_belief(m, client, resource, g, true);
    if (heeds_deadline(m, resource) && g->deadline != NS_NEVER)
        g->belief_timer = timer_set(m->s, &(struct timer){.thread = client_thread(m, client),
                                                          .clock = (uint8_t)lease_clock(m->p, resource),
                                                          .flags = TIMER_OBSERVER,
                                                          .kind = T_BELIEF,
                                                          .subject = resource,
                                                          .deadline = g->deadline});
}

void holding_belief_over(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    g->belief_timer = NONE32;
    note_belief(m, client, resource, g, false);
}

static void deadline_from(struct m *m, uint16_t resource, struct holding *g, ns first_sent)
{
    if (is_row(m->p, resource) || is_custom(m->p, resource))
        return; /* only its table knows the lease, or `hold` has set it */
    g->deadline = first_sent + lease_of(m->p, resource) - margin_of(m->p, resource);
}

static bool is_any_job(const struct m *m, uint16_t resource)
{
    return is_job(m->p, resource) || is_queue_row(m->p, resource);
}

/* The jobs of a batch are done one after another, so none of them encloses the next. */
static void mark_outer_grants(struct m *m, uint16_t client, uint16_t inner)
{
    for (uint64_t left = m->state->in_play; left != 0; left &= left - 1) {
        const uint16_t i = lowest_bit(left);
        struct holding *g = holding_of(m, client, i);
        g->is_outer = g->held && i != inner && !(is_any_job(m, i) && is_any_job(m, inner));
    }
}

void holding_acquired(struct m *m, uint16_t client, uint16_t resource, int64_t token, ns first_sent, uint64_t rests_on)
{
    struct holding *g = holding_of(m, client, resource);
    put_in_play(m, resource);
    if (g->believed)
        note_belief(m, client, resource, g, false);
    g->token = token;
    g->held = 1;
    g->ever = 1;
    g->grant = g->given != 0 ? g->given : m->grants[resource]; /* a namesake is told of the grant that stands */
    g->given = g->handed = g->in_doubt = 0;
    m->clients[client].lost &= ~(UINT64_C(1) << resource);
    g->lost = g->draining = g->again = 0;
    g->undrained = 0;
    g->rests_on = rests_on;
    g->order = ++m->state->next_order;
    mark_outer_grants(m, client, resource);
    if (is_any_job(m, resource))
        m->clients[client].last_job = (uint16_t)(resource + 1);
    deadline_from(m, resource, g, first_sent);
    watch_belief(m, client, resource, g);
}

void holding_renewed(struct m *m, uint16_t client, uint16_t resource, ns first_sent, uint64_t rests_on)
{
    struct holding *g = holding_of(m, client, resource);
    g->rests_on = rests_on;
    deadline_from(m, resource, g, first_sent);
    watch_belief(m, client, resource, g);
}

void holding_end(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    timer_stop(m, &g->belief_timer);
    g->held = g->again = 0;
    note_belief(m, client, resource, g, false);
}

void holding_lose(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    timer_stop(m, &g->belief_timer);
    g->lost = 1;
    note_belief(m, client, resource, g, false);
}

uint16_t holding_latest(const struct m *m, uint16_t client)
{
    uint16_t latest = NONE16;
    if (in_section(m, client))
        return NONE16;
    for (uint16_t i = 0; i < m->p->n_locks + m->p->n_jobs; i++) {
        const struct holding *g = holding_of(m, client, i);
        if (g->held && (latest == NONE16 || g->order > holding_of(m, client, latest)->order))
            latest = i;
    }
    return latest;
}

/* The thread itself, if it ever got the lock; else the thread of its process that got it last. */
uint16_t holding_owner(const struct m *m, uint16_t client, uint16_t resource)
{
    uint16_t owner = NONE16;
    uint32_t order = 0;
    if (resource >= RESOURCES_MAX || !(m->state->in_play >> resource & 1))
        return NONE16;
    if (holding_of(m, client, resource)->ever)
        return client;
    for (uint16_t i = 0; i < m->p->n_clients; i++) {
        const struct holding *g = holding_of(m, i, resource);
        if (client_process(m, i) != client_process(m, client) || !g->ever || g->order < order)
            continue;
        owner = i;
        order = g->order;
    }
    return owner;
}

void holding_given(struct m *m, uint16_t client, uint16_t resource)
{
    put_in_play(m, resource);
    if (m->inv.n_data > 0) /* else nothing can be written, and a count would only tell equal states apart */
        holding_of(m, client, resource)->given = ++m->grants[resource];
}
