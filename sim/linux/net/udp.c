/* SPDX-License-Identifier: MIT
 *
 * udp.c - datagrams. The program's socket is a SOCK_SEQPACKET, which keeps their bounds, and loses them when it is
 * full. The engine keeps the sender of each unread one.
 */
#include "sim/linux/net/net_part.h"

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

static struct datagram *in_flight; /* by their arrival */

static void remove_first(struct datagram **list)
{
    struct datagram *d = *list;
    *list = d->next;
    free(d);
}

static void insert(struct datagram **list, const struct datagram *header, const void *bytes)
{
    struct datagram *d = engine_alloc(sizeof *d + header->size);
    *d = *header;
    memcpy(d->bytes, bytes, d->size);
    while (*list != NULL && (*list)->arrives <= d->arrives)
        list = &(*list)->next;
    d->next = *list;
    *list = d;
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
    if (s->unread == NULL) /* after a shutdown */
        return s->peer;
    const struct endpoint from = s->unread->from;
    if (!peeks)
        remove_first(&s->unread);
    return from;
}

void udp_skip_errors(struct thread *t, struct socket *s)
{
    while (s->unread != NULL && s->unread->is_error) {
        (void)SOCKET_CALL(t, SYS_recvfrom, t->call.arg[0], 0, 0, MSG_DONTWAIT, 0, 0);
        remove_first(&s->unread);
    }
}

void udp_closed(struct socket *s)
{
    network_detach(s);
    port_release(s);
    while (s->unread != NULL)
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

/* Only a connected socket is told. */
static void take_error(const struct datagram *d)
{
    struct socket *s = d->sender;
    if (s->peer.port != d->to.port || s->peer.address != d->to.address || s->error != 0)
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
    for (; in_flight != NULL && in_flight->arrives <= engine.now; remove_first(&in_flight)) {
        if (in_flight->is_error)
            take_error(in_flight);
        else if (is_broadcast(in_flight->to.address))
            take_broadcast(in_flight);
        else
            take_unicast(in_flight);
    }
    return has_arrived;
}

ns udp_next(void) { return in_flight == NULL ? NS_NEVER : in_flight->arrives; }

void udp_forget(uint32_t node)
{
    for (struct datagram **link = &in_flight; *link != NULL;) {
        if ((*link)->sender->node == node)
            remove_first(link);
        else
            link = &(*link)->next;
    }
}

#endif
