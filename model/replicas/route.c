/* SPDX-License-Identifier: MIT
 *
 * route.c - service discovery: chooses the replica to which a process sends its requests.
 *
 * A process looks up the server's name at its first request, and caches the result, even if that replica is no longer
 * the primary. `timeout`, `unreachable` and (unless the server is sticky) `read-only` clear the cache. A transaction,
 * or a session without a ttl, pins its thread to its replica.
 *
 * A lookup takes no time and sends no message. It asks the reachable processes that said `connect ... for clients`, in
 * the order of the file, and takes the first answer that is a reachable primary. Otherwise it gets the replica that was
 * the current primary `dns` ago. enum route_bits in model/world/replica_state.h describes a cache entry.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

static uint8_t *route(const struct m *m, uint16_t client, uint16_t set)
{
    ASSERT(set < m->p->n_replica_sets);
    return &m->replicas.routes[client_process(m, client) * m->p->n_replica_sets + set];
}

/* The first answer that leads the client to a primary. Without one, the server's name counts. */
static uint16_t look_up(const struct m *m, uint16_t client, uint16_t set)
{
    uint16_t asker = m->p->clients[client].thread;
    for (uint16_t other = 0; other < m->p->n_clients; other++) {
        uint8_t told = *route(m, other, set);
        if (!(told & ROUTE_TOLD) || !sim_reaches(m->s, asker, m->p->clients[other].thread))
            continue;
        uint16_t replica = (uint16_t)((told & ROUTE_REPLICA) - 1);
        if (m->replicas.each[replica].primary && sim_reaches(m->s, asker, replica_thread(m->p, replica)))
            return replica;
    }
    return m->replicas.sets[set].named;
}

uint16_t route_of(struct m *m, uint16_t client, uint16_t set)
{
    uint8_t *to = route(m, client, set);
    if (*to == 0)
        *to = (uint8_t)(1 + look_up(m, client, set));
    return (uint16_t)((*to & ROUTE_REPLICA) - 1);
}

void route_choose(struct m *m, uint16_t client, uint16_t set, uint16_t replica)
{
    *route(m, client, set) = replica == NONE16 ? 0 : (uint8_t)((1 + replica) | ROUTE_CHOSEN);
}

void route_tell(struct m *m, uint16_t client, uint16_t set, uint16_t replica)
{
    *route(m, client, set) = (uint8_t)((1 + replica) | ROUTE_TOLD);
}

/* Returns a service of the replica to which a transaction or session pins the thread, or NONE16. */
static uint16_t tied_to(const struct m *m, uint16_t client, uint16_t set)
{
    const struct transaction *x = transaction_of_client(m, client);
    return x != NULL && set_of_service(m->p, x->service) == set ? x->service
                                                                : session_home(m, principal(m, client), set);
}

void route_call(struct m *m, uint16_t call, uint32_t named)
{
    struct call *k = &m->calls[call];
    uint16_t set = set_of_service(m->p, k->service);
    if (set == NONE16 || call_is_about(k, ABOUT_REPLICA))
        return;
    uint16_t tie = named != 0 || k->kind == REQ_BEAT ? NONE16 : tied_to(m, k->client, set);
    uint32_t replica = named != 0      ? named - 1
                       : tie != NONE16 ? m->p->services[tie].replica - 1U
                                       : route_of(m, k->client, set);
    k->service = service_on_replica(m->p, k->service, replica);
    k->named = named != 0 || *route(m, k->client, set) & ROUTE_CHOSEN;
}

void route_failed(struct m *m, const struct call *k, enum error e)
{
    uint16_t set = set_of_service(m->p, k->service);
    if (set == NONE16)
        return;
    uint8_t *to = route(m, k->client, set);
    bool moves = e == ERR_TIMEOUT || e == ERR_UNREACHABLE || (e == ERR_READ_ONLY && !m->p->replica_sets[set].sticky);
    if (moves && *to == m->p->services[k->service].replica)
        *to = 0;
}

void route_watch_anew(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    uint16_t was = k->service;
    if (k->named || call_is_at_service(k) || sim_flies(m->s, call) || attempt_is_connected(m, k))
        return;
    route_failed(m, k, ERR_TIMEOUT);
    route_call(m, call, 0);
    if (k->service != was || (k->answer == ANS_REFUSED && set_of_service(m->p, was) != NONE16))
        k->answer = ANS_NONE;
}
