/* SPDX-License-Identifier: MIT
 *
 * connection.h - when a server learns that a client is gone. Transactions and sessions end with their connection.
 *
 *  1. A process that ends closes its connections. The server hears of it if the link is open at that moment. If only
 *     a program has ended, its machine repeats the close for 100 s. A crash may have taken the machine too.
 *  2. Behind a closed link or on a suspended machine, a client is silent. The server gives up `keepalive` after the
 *     last packet. It probes an idle client, and the answer to a probe is a packet too.
 *  3. A paused process is not silent, because its kernel answers.
 *  4. While a statement waits for a row, the server does not notice that its client is gone.
 *  5. A crash of any table of a server ends all connections to that server. Those who wait there hear of it at once.
 *  6. The server hears of a reset at once, whatever the link does. world/reset.h has the client's side.
 *
 * A server has no process of its own. Its first table runs its timers.
 */
#ifndef FENCEPOST_MODEL_CONNECTION_H
#define FENCEPOST_MODEL_CONNECTION_H

#include "model/world/replica_state.h"

enum connection_use { CONNECTION_FREE, CONNECTION_TRANSACTION, CONNECTION_SESSION, CONNECTION_USES };
enum connection_end { END_CLOSED, END_KEEPALIVE, END_SERVER_CRASH, END_RESET };

struct connection {
    ns since; /* on the server's boottime: the last packet, or the end of a program that nobody has heard of */
    uint32_t timer;
    uint16_t server, client, start;
    uint16_t id;   /* which transaction or session it carries */
    uint8_t use;   /* enum connection_use */
    uint8_t phase; /* see connection.c */
    uint16_t why;  /* enum connection_end: what its timer means */
};
static_assert(sizeof(struct connection) == 24, "struct connection has no padding");

/* The server watches the sender of this call to one of its tables. If the connection dies, connection.c closes it and
 * calls the use's function in its table `lost`. Each use adds the most that it opens to plan->n_connections. */
void connection_open(struct m *m, const struct call *k, enum connection_use use, uint16_t id);
void connection_close(struct m *m, enum connection_use use, uint16_t id); /* it need not be open */

/* The server as the file knows it: the same for all its replicas. */
static inline uint16_t declared_server_of(const struct model_plan *p, uint16_t service)
{
    return p->tables[p->services[service].table].server;
}

/* A thread has one connection to a server, which carries all its sessions and statements. */
static inline bool call_is_between(const struct m *m, const struct call *k, uint16_t client, uint16_t start,
                                   uint16_t server)
{
    return k->client == client && k->start == start && k->service != NONE16 &&
           m->p->services[k->service].table != NONE16 && server_of(m->p, k->service) == server;
}

static inline uint16_t server_thread(const struct model_plan *p, uint16_t server)
{
    return p->services[p->servers[server].service].thread;
}

void connections_look(struct m *m); /* a fault began or ended, or a program ended */
/* This call has arrived at its table, or has stopped waiting there. */
void connections_used(struct m *m, const struct call *k);
void connections_break(struct m *m, uint16_t service); /* this table has crashed, and still knows who waits */
void connections_crashed(struct m *m, uint16_t process);
void connections_lose(struct m *m, uint16_t server); /* all of them */
void connections_reset(struct m *m, const struct fault_plan *f);
void connection_timer(struct m *m, const struct timer *t);
void connections_digest(const struct m *m, struct hasher *h);

#endif
