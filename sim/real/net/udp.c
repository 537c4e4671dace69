/* SPDX-License-Identifier: MIT
 *
 * udp.c - virtual UDP.
 *
 * Datagrams wait in `in_flight`, sorted by their time of arrival, and are then written into the receiver's unix socket.
 * That is a SOCK_SEQPACKET, which keeps message boundaries; a datagram is lost if it is full. It cannot carry a
 * sender's address, so the socket's `unread` queue must have one entry for each message in it, in the same order.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT

struct datagram {
    struct datagram *next;
    ns arrives;
    struct socket *sender;
    uint32_t node; /* to which it was sent */
    struct endpoint from, to;
    /* On its way, this is ICMP's "port unreachable". In a socket, it is an empty message that wakes a poll. */
    bool is_error;
    size_t size;
    unsigned char bytes[];
};

static struct datagram_queue in_flight;

static void remove_at(struct datagram_queue *queue, struct datagram **link)
{
    struct datagram *d = *link;
    *link = d->next;
    if (queue->last_on_time == d)
        queue->last_on_time = NULL;
    free(d);
}

static void remove_first(struct datagram_queue *queue) { remove_at(queue, &queue->first); }

static void insert(struct datagram_queue *queue, const struct datagram *header, const void *bytes)
{
    struct datagram *d = engine_alloc(sizeof *d + header->size), *last = queue->last_on_time;
    *d = *header;
    memcpy(d->bytes, bytes, d->size);
    const bool overtakes = last != NULL && d->arrives < last->arrives;
    struct datagram **link = last == NULL || overtakes ? &queue->first : &last->next;
    while (*link != NULL && (*link)->arrives <= d->arrives)
        link = &(*link)->next;
    d->next = *link;
    *link = d;
    if (!overtakes && d->arrives <= engine.now + LINK_LATENCY)
        queue->last_on_time = d;
}

/* --- a socket's queue ---------------------------------------------------------------------------------------- */

static void enqueue(struct socket *s, const struct datagram *header, const void *bytes, size_t size)
{
    if (send(s->fd, bytes, size, MSG_NOSIGNAL) < 0)
        return;
    insert(&s->unread, header, "");
    network_wake(s->node);
}

void udp_enqueue(struct socket *s, struct endpoint from, const void *bytes, size_t size)
{
    enqueue(s, &(struct datagram){.from = from}, bytes, size);
}

struct endpoint udp_take_sender(struct socket *s, bool peeks)
{
    if (s->unread.first == NULL) /* after a shutdown */
        return s->peer;
    const struct endpoint from = s->unread.first->from;
    if (!peeks)
        remove_first(&s->unread);
    return from;
}

void udp_skip_errors(struct thread *t, struct socket *s)
{
    while (s->unread.first != NULL && s->unread.first->is_error) {
        (void)SOCKET_CALL(t, SYS_recvfrom, t->call.arg[0], 0, 0, MSG_DONTWAIT, 0, 0);
        remove_first(&s->unread);
    }
}

void udp_closed(struct socket *s)
{
    network_detach(s);
    port_release(s);
    while (s->unread.first != NULL)
        remove_first(&s->unread);
}

/* --- the network --------------------------------------------------------------------------------------------- */

int64_t udp_receivers(struct socket *s, struct endpoint to)
{
    if (s->own.port == 0)
        (void)port_bind(s, s->own);
    if (!is_broadcast(to.address)) {
        const uint32_t node = port_route(s, to);
        return node == NONE32 ? port_refuse(s, to) : INT64_C(1) << node;
    }
    int64_t nodes = 0;
    for (uint32_t node = 0; node < engine.n_nodes; node++)
        if (port_is_known(SOCKET_UDP, node, to.port))
            nodes |= INT64_C(1) << node;
    return s->options.broadcasts ? nodes : -EACCES;
}

void udp_send(struct socket *s, uint32_t node, struct endpoint to, const struct real_message *m)
{
    if (s->flow == 0)
        s->flow = network_new_flow();
    struct real_event *e = network_record(s->node, node, s->flow, m);
    if (e != NULL)
        e->is_datagram = true;
    struct duplicates duplicates = {0};
    const ns delay = faults_on_message(s->node, node, &duplicates);
    if (delay == NS_NEVER || is_cut(s->node, node))
        return;
    const ns arrives = engine.now + latency(s->node, node) + delay;
    struct datagram d = {.arrives = arrives, .sender = s, .node = node, .from = s->own, .to = to, .size = m->size};
    d.from.address = node == s->node ? source_address(s, to.address) : FIRST_ADDRESS + s->node;
    insert(&in_flight, &d, m->bytes);
    for (uint32_t i = 0; i < duplicates.n; i++) {
        d.arrives = arrives + duplicates.after[i];
        insert(&in_flight, &d, m->bytes);
    }
    if (node == s->node) { /* it arrives before the call returns */
        network_notice_closes();
        (void)udp_deliver();
    }
}

/* A socket is told if it is connected to that port, or has no peer and has asked with IP_RECVERR. */
static void take_error(const struct datagram *d)
{
    struct socket *s = d->sender;
    const bool is_peer = s->peer.port == d->to.port && s->peer.address == d->to.address;
    if (!(s->peer.port == 0 ? s->options.receives_errors : is_peer) || s->error != 0)
        return;
    s->error = ECONNREFUSED;
    enqueue(s, &(struct datagram){.is_error = true}, "", 0);
}

static void take_broadcast(const struct datagram *d)
{
    for (struct socket *s = NULL; (s = port_next(s, SOCKET_UDP, d->node, d->to.port)) != NULL;)
        if (s->own.address == INADDR_ANY || s->own.address == d->to.address)
            udp_enqueue(s, d->from, d->bytes, d->size);
}

static void take_unicast(const struct datagram *d)
{
    struct socket *s = port_receiver(d->sender, d->node, d->to);
    if (s != NULL) {
        udp_enqueue(s, s->peer.port == 0 ? d->from : s->peer, d->bytes, d->size);
    } else if (!engine.node[d->node].is_off && !is_cut(d->node, d->sender->node)) {
        const ns arrives = engine.now + latency(d->node, d->sender->node);
        insert(&in_flight, &(struct datagram){.arrives = arrives, .sender = d->sender, .to = d->to, .is_error = true},
               "");
    }
}

bool udp_deliver(void)
{
    const bool has_arrived = udp_next() <= engine.now;
    for (; udp_next() <= engine.now; remove_first(&in_flight)) {
        const struct datagram *d = in_flight.first;
        if (d->is_error)
            take_error(d);
        else if (is_broadcast(d->to.address))
            take_broadcast(d);
        else
            take_unicast(d);
    }
    return has_arrived;
}

ns udp_next(void) { return in_flight.first == NULL ? NS_NEVER : in_flight.first->arrives; }

void udp_forget(uint32_t node)
{
    for (struct datagram **link = &in_flight.first; *link != NULL;) {
        if ((*link)->sender->node == node)
            remove_at(&in_flight, link);
        else
            link = &(*link)->next;
    }
}

#endif
