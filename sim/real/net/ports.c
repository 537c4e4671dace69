/* SPDX-License-Identifier: MIT
 *
 * ports.c - which node an address leads to, and which socket has a port there.
 *
 * Bound sockets are in a hash table by port. port_route() maps an address to a node; a cluster's address leads to its
 * current primary. port_receiver() then picks the socket that matches best, and spreads senders over the sockets that
 * share a port by SO_REUSEPORT. A closed TCP socket stays in the table, so that localhost still leads to a crashed
 * server.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT

enum { FIRST_FREE_PORT = 32768, FREE_PORTS = 28000, SHARERS_MAX = 64, BUCKETS = 4096 };

static struct socket *bound[BUCKETS]; /* by their port, the newest first */

struct socket *port_next(const struct socket *after, enum socket_kind kind, uint32_t node, uint16_t port)
{
    struct socket *s = after == NULL ? bound[port % BUCKETS] : after->next_bound;
    while (s != NULL && (s->own.port != port || s->node != node || s->kind != kind))
        s = s->next_bound;
    return s;
}

bool port_is_known(enum socket_kind kind, uint32_t node, uint16_t port)
{
    return port_next(NULL, kind, node, port) != NULL;
}

/* The engine has no end of a listener, and so is not told when that is closed. */
static bool is_open(const struct socket *s)
{
    if (s->kind != SOCKET_TCP)
        return true;
    const struct sockaddr_un path = network_path("socket", s->id);
    return network_path_is_bound(&path);
}

/* --- binding ------------------------------------------------------------------------------------------------- */

uint16_t port_choose(const struct socket *s)
{
    static uint32_t counts[REAL_NODES_MAX + 1][2];
    uint16_t port = 0;
    for (int i = 0; i < FREE_PORTS && (port == 0 || port_is_known(s->kind, s->node, port)); i++)
        port = (uint16_t)(FIRST_FREE_PORT + counts[s->node][s->kind == SOCKET_TCP]++ % FREE_PORTS);
    return port;
}

static bool may_share(const struct socket *s, const struct socket *owner)
{
    return (s->options.reuses_port && owner->options.reuses_port) ||
           (s->options.reuses_address && owner->options.reuses_address && !owner->is_listening);
}

bool port_is_taken(const struct socket *s, struct endpoint e)
{
    for (const struct socket *owner = NULL; (owner = port_next(owner, s->kind, s->node, e.port)) != NULL;) {
        const uint32_t address = owner->own.address;
        const bool overlaps = address == e.address || address == INADDR_ANY || e.address == INADDR_ANY;
        if (owner != s && overlaps && !may_share(s, owner) && is_open(owner))
            return true;
    }
    return false;
}

/* A closed TCP socket stays in the table only to keep its port known. A new owner of the port makes it unnecessary. */
static void release_closed(const struct socket *s, uint16_t port)
{
    for (const struct socket *owner = NULL; (owner = port_next(owner, s->kind, s->node, port)) != NULL;)
        if (!is_open(owner))
            port_release(owner);
}

int port_bind(struct socket *s, struct endpoint e)
{
    if (s->own.port != 0)
        return -EINVAL;
    network_notice_closes();
    if (e.port == 0)
        e.port = port_choose(s);
    if (port_is_taken(s, e))
        return -EADDRINUSE;
    release_closed(s, e.port);
    s->own = e;
    s->next_bound = bound[e.port % BUCKETS];
    bound[e.port % BUCKETS] = s;
    return 0;
}

void port_release(const struct socket *s)
{
    struct socket **link = &bound[s->own.port % BUCKETS];
    while (*link != NULL && *link != s)
        link = &(*link)->next_bound;
    if (*link != NULL)
        *link = s->next_bound;
}

/* --- routing ------------------------------------------------------------------------------------------------- */

/* A worker's localhost leads to the first server with that port, unless the worker has the port itself. */
uint32_t port_route(const struct socket *s, struct endpoint to)
{
    const uint32_t node = to.address - FIRST_ADDRESS, cluster = node - FIRST_CLUSTER;
    if (cluster < engine.plan->n_clusters)
        return roles_current(&engine.roles, &engine.plan->cluster[cluster]);
    if (!is_loopback(to.address))
        return node < engine.n_nodes ? node : NONE32;
    if (engine.plan->servers >> s->node & 1 || port_is_known(s->kind, s->node, to.port))
        return s->node;
    for (uint32_t i = 0; i < engine.plan->n_nodes; i++)
        if (engine.plan->servers >> i & 1 && port_is_known(s->kind, i, to.port))
            return i;
    return s->node;
}

int port_refuse(const struct socket *s, struct endpoint to)
{
    const uint32_t a = to.address;
    if (IN_MULTICAST(a))
        engine_note_lack(&engine.node[s->node], "multicast (refused)");
    else if (a != NAME_SERVER)
        engine_note(&engine.node[s->node], "was refused the address %u.%u.%u.%u, which is outside the scenario",
                    a >> 24, a >> 16 & 255, a >> 8 & 255, a & 255);
    return -ENETUNREACH;
}

/* From the worst match to the best. OTHER_ADDRESS is accepted because many servers listen only on 127.0.0.1 by
 * default, and a scenario may still call them by name. */
enum match { NO_MATCH, OTHER_ADDRESS, ANY_ADDRESS, SAME_ADDRESS, SAME_PEER };

static enum match match_of(const struct socket *s, const struct socket *sender, struct endpoint to)
{
    if (s->kind == SOCKET_TCP && (!s->is_listening || !is_open(s)))
        return NO_MATCH;
    if (s->peer.port != 0)
        return s->peer.port == sender->own.port && port_route(s, s->peer) == sender->node ? SAME_PEER : NO_MATCH;
    if (s->own.address == INADDR_ANY)
        return ANY_ADDRESS;
    if (s->own.address == (is_loopback(to.address) ? to.address : FIRST_ADDRESS + s->node))
        return SAME_ADDRESS;
    return OTHER_ADDRESS;
}

struct socket *port_receiver(const struct socket *sender, uint32_t node, struct endpoint to)
{
    struct socket *found[SHARERS_MAX];
    enum match best = OTHER_ADDRESS;
    uint32_t n = 0;
    for (struct socket *s = NULL; (s = port_next(s, sender->kind, node, to.port)) != NULL;) {
        const enum match match = match_of(s, sender, to);
        if (match > best) {
            best = match;
            n = 0;
        }
        if (match == best && n < SHARERS_MAX)
            found[n++] = s;
    }
    if (n == 0)
        return NULL;
    if (best == OTHER_ADDRESS && !is_loopback(to.address))
        engine_note_lack(&engine.node[node], "a port that is bound to localhost (reached by the machine's name too)");
    return found[found[0]->options.reuses_port ? (sender->own.port + sender->node) % n : 0];
}

#endif
