/* SPDX-License-Identifier: MIT
 *
 * network.c - what TCP and UDP share: the unix sockets between programs and the engine, and the main loop's calls.
 *
 * A *hub* is a listening unix socket of the engine. network_attach() connects a program's socket to a hub, and keeps
 * the accepted end in s->fd. The engine writes arriving data to that end. It also watches all such ends in the epoll
 * set `closes`, which is how it learns that a program has closed a socket.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT
#include <sys/epoll.h>

static int stream_hub, datagram_hub, closes, prober;

struct sockaddr_un network_path(const char *kind, uint64_t number)
{
    struct sockaddr_un path = {.sun_family = AF_UNIX};
    (void)snprintf(path.sun_path, sizeof path.sun_path, "%s/net/%.1s%llx", engine.folder, kind,
                   (unsigned long long)number);
    return path;
}

/* A socket's file outlasts the socket, so this tries to connect. A listener does not notice the attempt, because
 * `prober` has another type. */
bool network_path_is_bound(const struct sockaddr_un *path)
{
    return connect(prober, (const struct sockaddr *)path, sizeof *path) == 0 || errno == EPROTOTYPE || errno == EPERM;
}

int network_socket(int type)
{
    const int fd = socket(AF_UNIX, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    engine_need(fd >= 0, "make a socket");
    return fd;
}

static int open_hub(int type)
{
    const struct sockaddr_un path = network_path("hub", (uint64_t)type);
    const int fd = network_socket(type);
    engine_need(bind(fd, (const struct sockaddr *)&path, sizeof path) == 0 && listen(fd, 8) == 0,
                "make the virtual network");
    return fd;
}

/* musl ignores that its query could not be sent, and so needs the timeout of 0. */
static void write_resolver_settings(void)
{
    const int fd = overlay_replace("/etc/resolv.conf");
    engine_need(fd >= 0 &&
                    dprintf(fd, "nameserver 192.0.2.%u\noptions attempts:1 timeout:0\n", NAME_SERVER & 255) > 0 &&
                    close(fd) == 0,
                "write the run's resolv.conf");
}

void network_open(void)
{
    stream_hub = open_hub(SOCK_STREAM);
    datagram_hub = open_hub(SOCK_SEQPACKET);
    prober = network_socket(SOCK_DGRAM);
    closes = epoll_create1(EPOLL_CLOEXEC);
    engine_need(closes >= 0, "make the virtual network");
    write_resolver_settings();
}

void network_watch(struct socket *s, int fd)
{
    s->fd = fd;
    engine_need(epoll_ctl(closes, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLRDHUP | EPOLLONESHOT, {.ptr = s}}) == 0,
                "carry a connection");
}

void network_attach(struct thread *t, uint64_t fd, struct socket *s)
{
    const bool is_stream = s->kind == SOCKET_TCP;
    const struct sockaddr_un hub = network_path("hub", is_stream ? SOCK_STREAM : SOCK_SEQPACKET);
    if (SOCKET_CALL(t, SYS_connect, fd, scratch(t, 0, &hub, sizeof hub), sizeof hub) == 0)
        network_watch(s, accept4(is_stream ? stream_hub : datagram_hub, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC));
}

void network_detach(struct socket *s)
{
    (void)epoll_ctl(closes, EPOLL_CTL_DEL, s->fd, NULL);
    (void)close(s->fd);
    s->fd = -1;
}

void network_notice_closes(void)
{
    struct epoll_event events[64];
    for (int n = 64; n == 64;) {
        n = epoll_wait(closes, events, 64, 0);
        for (int i = 0; i < n; i++) {
            struct socket *s = events[i].data.ptr;
            if (s->kind == SOCKET_TCP)
                tcp_closed(s, events[i].events & EPOLLERR);
            else
                udp_closed(s);
        }
    }
}

void network_wake(uint32_t node)
{
    node_changed(&engine.node[node]);
    FOR_THREADS (t, &engine.node[node])
        if (t->state == THREAD_SPINS)
            t->state = THREAD_READY;
}

uint32_t network_new_flow(void)
{
    static uint32_t count;
    engine.run->uses_network = true;
    return ++count;
}

struct real_event *network_record(uint32_t from, uint32_t to, uint32_t flow, const struct real_message *m)
{
    if (!is_recorded(from) || !is_recorded(to))
        return NULL;
    struct real_event *e = engine_record(REAL_SENDS, &engine.node[from], m->words);
    e->number = flow;
    e->size = (uint32_t)m->size;
    e->to = (uint8_t)to;
    e->protocol = m->protocol;
    e->is_reply = m->is_reply;
    return e;
}

void network_keep_bytes(const struct real_event *e, const struct real_message *m)
{
    struct real_run *run = engine.run;
    const struct real_piece piece = {real_number(run, e), (uint32_t)m->size};
    run->lacks_traffic |= sizeof piece + m->size > engine.traffic_room - run->n_traffic_bytes;
    if (run->lacks_traffic)
        return;
    memcpy(run->traffic + run->n_traffic_bytes, &piece, sizeof piece);
    memcpy(run->traffic + run->n_traffic_bytes + sizeof piece, m->bytes, m->size);
    run->n_traffic_bytes += (uint32_t)sizeof piece + piece.size;
}

void network_forget(const struct node *n)
{
    tcp_forget(n->index);
    udp_forget(n->index);
}

bool network_deliver(void)
{
    const bool has_changed = tcp_deliver();
    return udp_deliver() || has_changed;
}

ns network_next(void) { return earlier(tcp_next(), udp_next()); }

#endif
