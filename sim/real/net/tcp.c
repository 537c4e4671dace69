/* SPDX-License-Identifier: MIT
 *
 * tcp.c - connections, with the timers of Linux 6.5 and later.
 *
 *     the client's socket --- end 0 | two queues of packets | end 1 --- the socket that the server accepts
 *
 * A packet that is sent into a cut is lost, and stays in its queue until it is retransmitted. While nothing is lost,
 * acknowledgements and keepalive probes are only computed, so they cost no step. A paused node's kernel still answers.
 *
 * Each write is one packet, and there are no sequence numbers. post() appends a packet to the receiving end's queue,
 * arrive() takes it at its time of arrival, and pass_packet() writes it into the program's unix socket (net_part.h).
 * Packets arrive only in order, so a lost packet holds up all later ones. step() also runs each end's timer, which is
 * for retransmission or for keepalive. A *cut* is a link that a fault has closed.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT
#include <netinet/tcp.h>

#define RTO_MIN (204 * NS_PER_MS) /* the retransmission timeout: 200 ms and a round trip, in ticks of 4 ms */
#define RTO_MAX (120 * NS_PER_S)
#define GIVES_UP (924600 * NS_PER_MS)        /* tcp_retries2 */
#define ORPHAN_GIVES_UP (102200 * NS_PER_MS) /* tcp_orphan_retries */
#define LOST NS_NEVER

enum { LINEAR_SYN_TIMEOUTS = 4, SEND_BUFFER_MAX = 4 << 20, FILLER_BYTES = 2000 };
enum packet_kind { PACKET_DATA, PACKET_SYN, PACKET_SYN_ACK, PACKET_FIN };
enum control { PROBE, ACK, RESET, CONTROLS }; /* packets that are neither ordered nor retransmitted */

struct packet {
    struct packet *next;
    enum packet_kind kind;
    ns sent, arrives; /* `arrives` is LOST until a lost packet is sent again */
    ns delayed_until; /* by a fault */
    struct real_event *event;
    size_t size, delivered;
    unsigned char bytes[];
};

struct end {
    struct connection *connection;
    struct end *peer;
    struct socket *socket;
    uint32_t node;
    bool is_orphan; /* the program has closed its socket */
    bool is_full;   /* see block_writes() */
    const struct real_event *latest_write;

    /* Packets for this end. Those before `coming` have arrived, and wait until the program reads. */
    struct packet *first, *coming, *last;
    size_t queued_bytes;
    ns control_arrives[CONTROLS]; /* by kind, when the next control packet arrives; NS_NEVER: none */

    ns unacknowledged_since, retransmits_at; /* the latter is NS_NEVER while nothing is lost */
    int retransmissions;
    bool lacks_only_ack; /* the packet for which the timer runs has arrived */

    ns heard_at, probed_at; /* when this end last received a packet, and last sent a keepalive probe */
    int probes;             /* of keepalive, without an answer */
};

static struct connection {
    struct connection *next;
    uint32_t flow;
    uint8_t protocol;
    bool is_healthy; /* a probe would have been answered at any time since the last step */
    struct end end[2];
} * connections;

/* NOLINTBEGIN(bugprone-macro-parentheses): it declares e */
#define FOR_ENDS(e)                                                  \
    for (struct connection *c = connections; c != NULL; c = c->next) \
        for (struct end *e = c->end; e < c->end + 2; e++)
/* NOLINTEND(bugprone-macro-parentheses) */

/* Whether this end's simulated kernel knows the connection. */
static bool exists(const struct end *e) { return e->socket->fd >= 0; }
static bool is_connecting(const struct end *e) { return e->socket->error == EINPROGRESS; }
static bool is_retransmitting(const struct end *e) { return e->retransmits_at != NS_NEVER; }
static bool can_send(const struct end *e) { return !is_cut(e->node, e->peer->node); }
static ns one_way(const struct end *e) { return latency(e->node, e->peer->node); }
static ns arrival_from(const struct end *e) { return can_send(e) ? engine.now + one_way(e) : LOST; }
static ns user_timeout(const struct end *e) { return e->socket->options.user_timeout * NS_PER_MS; }

/* --- sending ------------------------------------------------------------------------------------------------- */

/* The first retransmission of data is a tail loss probe, which does not double the timeout. */
static ns retransmission_timeout(const struct end *e)
{
    ns timeout = is_connecting(e) ? NS_PER_S : RTO_MIN;
    for (int i = is_connecting(e) ? LINEAR_SYN_TIMEOUTS : 1; i < e->retransmissions && timeout < RTO_MAX; i++)
        timeout *= 2;
    return earlier(timeout, RTO_MAX);
}

static void start_timer(struct end *e, ns sent)
{
    if (is_retransmitting(e) || !exists(e))
        return;
    e->unacknowledged_since = sent;
    e->retransmits_at = sent + retransmission_timeout(e);
}

static void stop_timer(struct end *e)
{
    e->retransmits_at = NS_NEVER;
    e->retransmissions = 0;
    e->lacks_only_ack = false;
}

static void send_control(const struct end *from, enum control kind)
{
    from->peer->control_arrives[kind] = earlier(from->peer->control_arrives[kind], arrival_from(from));
}

/* Sends a packet. After a timeout the congestion window is one packet, so new packets wait although the link may
 * work. */
static void post(struct end *from, enum packet_kind kind, const struct real_message *m, struct real_event *event,
                 ns delay)
{
    struct end *to = from->peer;
    if (to->control_arrives[RESET] != NS_NEVER)
        return;
    const size_t size = m == NULL ? 0 : m->size;
    struct packet *p = engine_alloc(sizeof *p + size);
    *p = (struct packet){.kind = kind, .sent = engine.now, .arrives = LOST, .event = event, .size = size};
    if (m != NULL)
        memcpy(p->bytes, m->bytes, size);
    p->delayed_until = engine.now + one_way(from) + delay;
    if (can_send(from) && from->retransmissions <= 1)
        p->arrives = p->delayed_until;
    if (p->arrives == LOST || delay > 0)
        start_timer(from, engine.now);
    if (to->first == NULL)
        to->first = p;
    else
        to->last->next = p;
    to->last = p;
    if (to->coming == NULL)
        to->coming = p;
    to->queued_bytes += size;
}

static void send_lost_packets(struct end *from)
{
    for (struct packet *p = from->peer->coming; p != NULL; p = p->next) {
        if (p->arrives == LOST) {
            p->sent = engine.now;
            p->arrives = arrival_from(from) > p->delayed_until ? arrival_from(from) : p->delayed_until;
        }
        if (p->arrives > engine.now + one_way(from))
            start_timer(from, engine.now);
    }
}

/* Makes poll() show the program's unix socket as unwritable: shrinks its buffer, and fills it with dummy bytes.
 * allow_writes() reads them out again. */
static void block_writes(struct thread *t, struct end *e)
{
    const uint64_t fd = t->call.arg[0];
    (void)SOCKET_CALL(t, SYS_setsockopt, fd, SOL_SOCKET, SO_SNDBUF, scratch(t, 0, &(int){1}, sizeof(int)), sizeof(int));
    (void)SOCKET_CALL(t, SYS_sendto, fd, SHARED_ADDRESS, FILLER_BYTES, MSG_DONTWAIT | MSG_NOSIGNAL, 0, 0);
    e->is_full = true;
}

static void allow_writes(struct end *e)
{
    char filler[FILLER_BYTES];
    (void)recv(e->socket->fd, filler, sizeof filler, 0);
    e->is_full = false;
    network_wake(e->node);
}

void tcp_connect(struct thread *t, struct socket *s, uint32_t to)
{
    struct connection *c = engine_alloc(sizeof *c), **last = &connections;
    struct socket *sockets[2] = {s, socket_new(SOCKET_TCP, to)};
    c->flow = network_new_flow();
    for (int i = 0; i < 2; i++) {
        c->end[i] = (struct end){.connection = c,
                                 .peer = &c->end[!i],
                                 .socket = sockets[i],
                                 .node = sockets[i]->node,
                                 .control_arrives = {NS_NEVER, NS_NEVER, NS_NEVER},
                                 .retransmits_at = NS_NEVER};
        sockets[i]->end = &c->end[i];
    }
    while (*last != NULL)
        last = &(*last)->next;
    *last = c;
    s->error = EINPROGRESS;
    block_writes(t, c->end);
    post(c->end, PACKET_SYN, NULL, NULL, 0);
}

static size_t send_buffer(const struct socket *s)
{
    return s->options.send_buffer == 0 ? SEND_BUFFER_MAX : (size_t)s->options.send_buffer;
}

/* A buffer that was made smaller than its contents takes one more byte, and is then full. */
size_t tcp_room(const struct socket *s)
{
    const size_t used = s->end->peer->queued_bytes;
    if (s->end->is_full)
        return 0;
    return used < send_buffer(s) ? send_buffer(s) - used : 1;
}

void tcp_describe(const struct socket *s, struct real_message *m)
{
    struct connection *c = s->end->connection;
    m->is_reply = s->end == &c->end[1];
    m->protocol = c->protocol;
    engine.plan->describe(m);
    c->protocol = m->protocol;
}

void tcp_send(struct thread *t, struct socket *s, const struct real_message *m, bool is_event)
{
    struct end *from = s->end, *to = from->peer;
    ns delay = 0;
    struct real_event *e = NULL;
    if (is_event) {
        e = network_record(from->node, to->node, from->connection->flow, m);
        if (e != NULL)
            e->is_awaited = m->is_reply && exists(to) && !to->socket->has_sent_fin;
        from->latest_write = e;
        delay = faults_on_message(from->node, to->node, NULL);
    }
    if (from->latest_write != NULL && m->is_kept && real_is_worker(engine.plan, from->connection->end[0].node))
        network_keep_bytes(from->latest_write, m);
    if (delay == NS_NEVER) /* TCP loses no single message, so a drop resets the connection */
        from->control_arrives[RESET] = to->control_arrives[RESET] = engine.now + one_way(from);
    else
        post(from, PACKET_DATA, m, e, delay);
    if (to->queued_bytes >= send_buffer(s))
        block_writes(t, from);
    if (from->is_full && user_timeout(from) != 0)
        engine_note_lack(t->node, "TCP_USER_TIMEOUT while the receiver's buffer is full (accepted)");
}

/* --- closing ------------------------------------------------------------------------------------------------- */

/* Discards this packet and all behind it. */
static void discard_from(struct end *e, struct packet *p)
{
    struct packet **link = &e->first;
    for (; *link != p; link = &(*link)->next)
        e->last = *link;
    *link = NULL;
    for (struct packet *next; p != NULL; p = next) {
        next = p->next;
        if (e->coming == p)
            e->coming = NULL;
        e->queued_bytes -= p->size;
        free(p);
    }
}

/* The kernel at this end knows the connection no longer. */
static void destroy(struct end *e, int error)
{
    e->socket->end = NULL;
    if (!exists(e))
        return;
    network_detach(e->socket);
    e->socket->error = error;
    stop_timer(e);
    if (error != 0 && !e->is_orphan)
        network_wake(e->node);
}

static void abort_connection(struct end *e, int error)
{
    send_control(e, RESET);
    destroy(e, error);
}

void tcp_shut_down(struct socket *s)
{
    if (s->has_sent_fin)
        return;
    s->has_sent_fin = true;
    post(s->end, PACKET_FIN, NULL, NULL, 0);
}

void tcp_closed(struct socket *s, bool has_unread_data)
{
    struct end *e = s->end;
    e->is_orphan = true;
    if (is_connecting(e) && is_retransmitting(e))
        destroy(e, 0);
    else if (has_unread_data || (s->options.linger.l_onoff && s->options.linger.l_linger == 0))
        abort_connection(e, 0);
    else
        tcp_shut_down(s);
}

void tcp_forget(uint32_t node)
{
    FOR_ENDS (e) {
        if (e->node != node)
            continue;
        destroy(e, 0);
        discard_from(e->peer, e->peer->coming);
    }
}

/* --- receiving ----------------------------------------------------------------------------------------------- */

/* Notes that a packet from the peer has reached this end. Each packet acknowledges all that its sender has received. */
static void hear(struct end *e)
{
    e->heard_at = engine.now;
    e->probes = 0;
    if (!e->lacks_only_ack)
        return;
    stop_timer(e);
    send_lost_packets(e);
}

static void acknowledge(struct end *e, const struct packet *p)
{
    struct end *sender = e->peer;
    if (!can_send(e))
        start_timer(sender, p->sent);
    if (is_retransmitting(sender)) {
        sender->lacks_only_ack = true;
        send_control(e, ACK);
    } else {
        hear(sender);
    }
}

static void join_listener(struct end *e, struct socket *listener)
{
    const struct socket *client = e->peer->socket;
    struct socket *s = e->socket;
    s->end = e;
    s->options = listener->options;
    s->own = client->peer;
    s->peer = client->own;
    if (s->node != client->node) {
        s->own.address = FIRST_ADDRESS + s->node;
        s->peer.address = FIRST_ADDRESS + client->node;
    }
    while (listener->unaccepted != NULL)
        listener = listener->unaccepted;
    listener->unaccepted = s;
    post(e, PACKET_SYN_ACK, NULL, NULL, 0);
    network_wake(e->node);
}

/* False: the listener's backlog is full. */
static bool take_syn(struct end *e)
{
    const struct socket *client = e->peer->socket;
    struct socket *listener = port_receiver(client, e->node, client->peer);
    if (listener == NULL) {
        if (!port_is_known(SOCKET_TCP, e->node, client->peer.port) && engine.now >= engine.plan->nodes_start)
            engine_note(&engine.node[client->node], "was refused at port %u of %s, where nothing has listened yet",
                        client->peer.port,
                        client->node == e->node ? "localhost" : real_node_name(engine.plan, e->node));
        return true;
    }
    const struct sockaddr_un path = network_path("socket", listener->id);
    const int fd = network_socket(SOCK_STREAM);
    if (connect(fd, (const struct sockaddr *)&path, sizeof path) != 0) {
        const bool is_full = errno == EAGAIN;
        (void)close(fd);
        return !is_full;
    }
    network_watch(e->socket, fd);
    join_listener(e, listener);
    return true;
}

/* A SYN whose answer would be lost counts as lost itself, because the program would never see its connection.
 * At a full backlog it waits for the rest of the instant, in which the program may accept. False: it waits. */
static bool arrive(struct end *e, struct packet *p)
{
    bool is_lost = engine.node[e->node].is_off;
    if (p->kind == PACKET_SYN) {
        is_lost |= !can_send(e) || !exists(e->peer) || p->arrives < engine.now;
        if (!is_lost && !take_syn(e)) {
            start_timer(e->peer, p->sent);
            return false;
        }
    }
    if (!is_lost && !exists(e))
        send_control(e, RESET);
    if (is_lost || !exists(e)) {
        p->arrives = LOST;
        start_timer(e->peer, p->sent);
        return true;
    }
    e->coming = p->next;
    if (p->event != NULL) {
        p->event->arrived = engine.run->n_events;
        p->event->arrived_at = engine.now;
    }
    if (p->kind == PACKET_SYN_ACK)
        e->socket->error = 0;
    hear(e);
    acknowledge(e, p);
    return true;
}

/* True: the program has got something. */
static bool pass_packet(struct end *e, struct packet *p)
{
    if (p->kind == PACKET_FIN) {
        e->socket->has_received_fin = true;
        (void)shutdown(e->socket->fd, SHUT_WR);
    } else if (p->kind == PACKET_DATA) {
        const ssize_t n = send(e->socket->fd, p->bytes + p->delivered, p->size - p->delivered, MSG_NOSIGNAL);
        if (n >= 0)
            p->delivered += (size_t)n;
        else if (errno == EAGAIN)
            return false;
        else
            abort_connection(e, ECONNRESET);
    }
    network_wake(e->node);
    return true;
}

static bool take_packets(struct end *e)
{
    bool has_changed = false;
    while (e->coming != NULL && e->coming->arrives <= engine.now && arrive(e, e->coming))
        has_changed = true;
    if (e->coming != NULL && e->coming->arrives == LOST && !exists(e->peer))
        discard_from(e, e->coming);
    for (struct packet *p; (p = e->first) != NULL && p != e->coming;) {
        has_changed |= exists(e) && pass_packet(e, p);
        if (exists(e) && p->delivered < p->size)
            break;
        e->first = p->next;
        e->queued_bytes -= p->size;
        free(p);
    }
    return has_changed;
}

static void take_control(struct end *e, enum control kind)
{
    e->control_arrives[kind] = NS_NEVER;
    if (engine.node[e->node].is_off)
        return;
    if (kind == PROBE)
        send_control(e, exists(e) ? ACK : RESET);
    else if (kind == ACK)
        hear(e);
    else if (is_connecting(e))
        destroy(e, ECONNREFUSED);
    else
        destroy(e, e->socket->has_received_fin ? EPIPE : ECONNRESET);
}

/* --- timers -------------------------------------------------------------------------------------------------- */

/* For data, Linux counts from the first retransmission after the tail loss probe. */
static ns counts_from(const struct end *e) { return e->unacknowledged_since + (is_connecting(e) ? 0 : 2 * RTO_MIN); }

static bool gives_up(const struct end *e)
{
    if (is_connecting(e) && e->retransmissions >= e->socket->options.syn_count + LINEAR_SYN_TIMEOUTS)
        return true;
    if (user_timeout(e) != 0)
        return engine.now >= counts_from(e) + user_timeout(e);
    if (is_connecting(e)) /* as long as its retries would take if each doubled the timeout */
        return engine.now >= counts_from(e) + ((2 << earlier(e->socket->options.syn_count, 20)) - 1) * NS_PER_S;
    return engine.now >= counts_from(e) + (e->is_orphan ? ORPHAN_GIVES_UP : GIVES_UP);
}

static void retransmit(struct end *e)
{
    if (e->lacks_only_ack)
        send_control(e, PROBE);
    else
        send_lost_packets(e);
    e->retransmissions++;
    e->retransmits_at = engine.now + retransmission_timeout(e);
    if (user_timeout(e) != 0)
        e->retransmits_at = earlier(e->retransmits_at, counts_from(e) + user_timeout(e));
}

static void probe(struct end *e)
{
    bool is_over = e->probes >= e->socket->options.keep_count;
    if (user_timeout(e) != 0)
        is_over = e->probes > 0 && engine.now >= e->heard_at + user_timeout(e);
    if (is_over) {
        abort_connection(e, ETIMEDOUT);
        return;
    }
    e->probes++;
    e->probed_at = engine.now;
    send_control(e, PROBE);
}

/* Keepalive rests while data is retransmitted. */
static ns timer_of(const struct end *e)
{
    const struct socket_options *options = &e->socket->options;
    if (is_retransmitting(e) || (e->connection->is_healthy && e->probes == 0))
        return e->retransmits_at;
    if (!options->keeps_alive || !exists(e) || is_connecting(e) || e->is_orphan)
        return NS_NEVER;
    if (e->probes > 0)
        return e->probed_at + options->keep_interval * NS_PER_S;
    return e->heard_at + options->keep_idle * NS_PER_S;
}

void tcp_restart_keepalive(const struct socket *s)
{
    if (s->end != NULL)
        s->end->heard_at = engine.now;
}

/* When a connection breaks, this accounts for the probes that were answered until then. */
static void follow_health(struct connection *c)
{
    const bool was_healthy = c->is_healthy;
    c->is_healthy = can_send(&c->end[0]) && can_send(&c->end[1]) && exists(&c->end[0]) && exists(&c->end[1]);
    for (struct end *e = c->end; e < c->end + 2 && was_healthy && !c->is_healthy; e++)
        if (e->probes == 0)
            e->heard_at = engine.now - (engine.now - e->heard_at) % (e->socket->options.keep_idle * NS_PER_S);
}

bool network_recover(void)
{
    bool was_behind = false;
    FOR_ENDS (e) {
        if (is_retransmitting(e)) {
            e->unacknowledged_since = e->retransmits_at = engine.now;
            e->retransmissions = 0;
            was_behind = true;
        } else if (exists(e) && !exists(e->peer) && !is_connecting(e) && e->control_arrives[RESET] == NS_NEVER) {
            send_control(e, PROBE);
            was_behind = true;
        }
    }
    return was_behind;
}

/* --- the main loop ------------------------------------------------------------------------------------------- */

static bool step(struct end *e)
{
    bool has_changed = take_packets(e);
    for (int kind = 0; kind < CONTROLS; kind++)
        if (e->control_arrives[kind] <= engine.now) {
            take_control(e, (enum control)kind);
            has_changed = true;
        }
    /* A full socket becomes writable again when a third of its send buffer is free. */
    if (e->is_full && exists(e) && !is_connecting(e) && e->peer->queued_bytes <= send_buffer(e->socket) / 3 * 2) {
        allow_writes(e);
        has_changed = true;
    }
    if (timer_of(e) > engine.now)
        return has_changed;
    if (!is_retransmitting(e))
        probe(e);
    else if (gives_up(e))
        destroy(e, ETIMEDOUT);
    else
        retransmit(e);
    return true;
}

static bool is_done(const struct end *e)
{
    return e->first == NULL && (!exists(e) || e->is_orphan || (e->socket->has_sent_fin && e->socket->has_received_fin));
}

bool tcp_deliver(void)
{
    bool has_changed = false;
    for (struct connection **link = &connections, *c; (c = *link) != NULL;) {
        follow_health(c);
        has_changed |= step(&c->end[1]);
        has_changed |= step(&c->end[0]);
        if (!is_done(&c->end[0]) || !is_done(&c->end[1])) {
            link = &c->next;
            continue;
        }
        destroy(&c->end[0], 0);
        destroy(&c->end[1], 0);
        *link = c->next;
        free(c);
    }
    return has_changed;
}

ns tcp_next(void)
{
    ns next = NS_NEVER;
    FOR_ENDS (e) {
        if (e->coming != NULL && e->coming->arrives > engine.now) /* else it waits at a full backlog */
            next = earlier(next, e->coming->arrives);
        for (int kind = 0; kind < CONTROLS; kind++)
            next = earlier(next, e->control_arrives[kind]);
        next = earlier(next, timer_of(e));
    }
    return next;
}

/* --- TCP_INFO ------------------------------------------------------------------------------------------------ */

static uint8_t state_of(const struct socket *s)
{
    if (s->end == NULL)
        return s->is_listening ? TCP_LISTEN : TCP_CLOSE;
    if (is_connecting(s->end))
        return TCP_SYN_SENT;
    if (s->has_received_fin)
        return s->has_sent_fin ? TCP_LAST_ACK : TCP_CLOSE_WAIT;
    if (s->has_sent_fin)
        return s->end->peer->socket->has_received_fin ? TCP_FIN_WAIT2 : TCP_FIN_WAIT1;
    return TCP_ESTABLISHED;
}

void tcp_inform(const struct socket *s, struct tcp_info *info)
{
    const struct end *e = s->end;
    info->tcpi_state = state_of(s);
    info->tcpi_snd_mss = info->tcpi_rcv_mss = SEGMENT_BYTES;
    if (e == NULL)
        return;
    info->tcpi_retransmits = (uint8_t)e->retransmissions;
    info->tcpi_probes = (uint8_t)e->probes;
    info->tcpi_unacked = is_retransmitting(e) || e->peer->coming != NULL;
    info->tcpi_rto = (uint32_t)(retransmission_timeout(e) / NS_PER_US);
    info->tcpi_rtt = (uint32_t)(2 * one_way(e) / NS_PER_US);
}

#endif
