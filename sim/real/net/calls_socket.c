/* SPDX-License-Identifier: MIT
 *
 * calls_socket.c - the calls that make, name, connect and shut down sockets.
 *
 * For a TCP, UDP or netlink socket, the program gets a unix socket, and the engine keeps the addresses in a `struct
 * socket` (net_part.h). A TCP listener is bound to a path in the run's folder, to which tcp.c connects when a SYN
 * arrives. Where socket_at() returns NULL, the socket is not virtual, and unix_sockets.c or the kernel takes the call.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT
#include <poll.h>

enum { TYPE_BITS = 15, ROUTING_PROTOCOL = 0 /* NETLINK_ROUTE */ };

static enum next make_socket(struct thread *t, enum socket_kind kind)
{
    const uint64_t type = kind == SOCKET_TCP ? SOCK_STREAM : SOCK_SEQPACKET;
    const int64_t fd = INJECT(t, SYS_socket, AF_UNIX, (t->call.arg[1] & ~(uint64_t)TYPE_BITS) | type, 0);
    if (fd < 0)
        return GOES_ON;
    struct socket *s = socket_new(kind, t->node->index);
    socket_register(s, t, (uint64_t)fd);
    if (kind == SOCKET_TCP)
        return GOES_ON;
    if (kind == SOCKET_NETLINK)
        s->own.address = (uint32_t)t->process->id;
    network_notice_closes(); /* else a loop that never waits would use up the engine's descriptors */
    network_attach(t, (uint64_t)fd, s);
    return answer(t, fd);
}

enum next call_socket(struct thread *t)
{
    const int family = (int)t->call.arg[0], type = (int)t->call.arg[1] & TYPE_BITS, protocol = (int)t->call.arg[2];
    if (family == AF_UNIX)
        return GOES_ON;
    if (t->call.number == SYS_socketpair)
        return answer(t, -EOPNOTSUPP);
    if (family == AF_INET && type == SOCK_STREAM && protocol != IPPROTO_SCTP)
        return make_socket(t, SOCKET_TCP);
    if (family == AF_INET && type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP))
        return make_socket(t, SOCKET_UDP);
    if (family == AF_NETLINK && protocol == ROUTING_PROTOCOL)
        return make_socket(t, SOCKET_NETLINK);
    if (family == AF_INET6)
        engine_note_lack(t->node, "IPv6 sockets (refused)");
    else
        engine_note_lack(t->node, "sockets other than TCP, UDP and unix sockets (refused)");
    return answer(t, -EAFNOSUPPORT);
}

static enum next wait_until_timeout(struct thread *t, const struct socket *s, bool sends, int error)
{
    const ns deadline = socket_deadline(t, s, sends);
    t->restarts = deadline == NS_NEVER;
    return deadline < engine.now ? answer(t, -error) : wait_and_repeat(t, THREAD_WAITS, deadline);
}

/* --- listening ----------------------------------------------------------------------------------------------- */

static int64_t bind_to(struct thread *t, struct socket *s, struct endpoint e)
{
    const int error = port_bind(s, e);
    if (error != 0 || s->kind != SOCKET_TCP)
        return error;
    const struct sockaddr_un path = network_path("socket", s->id);
    return SOCKET_CALL(t, SYS_bind, t->call.arg[0], scratch(t, 0, &path, sizeof path), sizeof path);
}

enum next call_bind(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return unix_use_address(t, true);
    if (s->kind == SOCKET_NETLINK)
        return answer(t, 0);
    const union address a = peek_address(t, t->call.arg[1], t->call.arg[2]);
    const struct endpoint e = endpoint_of(&a);
    if (a.inet.sin_family != AF_INET ||
        !(is_loopback(e.address) || is_broadcast(e.address) || e.address == FIRST_ADDRESS + s->node))
        return answer(t, -EADDRNOTAVAIL);
    return answer(t, bind_to(t, s, e));
}

enum next call_listen(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return GOES_ON;
    if (s->kind != SOCKET_TCP)
        return answer(t, -EOPNOTSUPP);
    if (s->own.port == 0)
        (void)bind_to(t, s, s->own);
    if (!s->is_listening && port_is_taken(s, s->own))
        return answer(t, -EADDRINUSE);
    const int64_t result = SOCKET_CALL(t, SYS_listen, t->call.arg[0], (uint32_t)t->call.arg[1]);
    s->is_listening = result == 0;
    return answer(t, result);
}

static enum next accept_with(struct thread *t, uint64_t flags)
{
    const uint64_t fd = t->call.arg[0];
    struct socket *listener = socket_at(t, fd);
    if (listener == NULL) {
        if (descriptor_blocks(t, fd) && !descriptor_is_ready(t, fd, POLLIN))
            return wait_until_timeout(t, NULL, false, EAGAIN);
        return unix_accept(t);
    }
    struct socket *s = listener->unaccepted;
    if (!listener->is_listening)
        return answer(t, -EINVAL);
    if (s == NULL)
        return descriptor_blocks(t, fd) ? wait_until_timeout(t, listener, false, EAGAIN) : answer(t, -EAGAIN);
    const int64_t accepted = INJECT(t, SYS_accept4, fd, 0, 0, flags);
    if (accepted < 0)
        return GOES_ON;
    listener->unaccepted = s->unaccepted;
    socket_register(s, t, (uint64_t)accepted);
    poke_endpoint(t, t->call.arg[1], t->call.arg[2], s, s->peer);
    return GOES_ON;
}

enum next call_accept(struct thread *t) { return accept_with(t, 0); }
enum next call_accept4(struct thread *t) { return accept_with(t, t->call.arg[3]); }

/* --- connecting ---------------------------------------------------------------------------------------------- */

/* This sends nothing, so any address will do. Programs use it to learn their own. */
static int connect_udp(struct socket *s, const union address *a)
{
    const struct endpoint to = endpoint_of(a);
    if (a->inet.sin_family == AF_UNSPEC) {
        s->peer = (struct endpoint){0};
        return 0;
    }
    if (a->inet.sin_family != AF_INET)
        return -EAFNOSUPPORT;
    if (to.address == NAME_SERVER)
        return -ENETUNREACH;
    s->peer = to;
    return s->own.port == 0 ? port_bind(s, s->own) : 0;
}

static enum next wait_for_handshake(struct thread *t, struct socket *s)
{
    const int error = s->has_told_progress ? EALREADY : EINPROGRESS;
    if (descriptor_blocks(t, t->call.arg[0]) && wait_until_timeout(t, s, true, error) == STOPS)
        return STOPS;
    s->has_told_progress = true;
    return answer(t, -error);
}

static enum next connect_again(struct thread *t, struct socket *s)
{
    if (s->error == EINPROGRESS)
        return wait_for_handshake(t, s);
    if (s->error != 0 || t->is_repeat)
        return answer(t, socket_take_error(t, s));
    if (s->end != NULL)
        return answer(t, -EISCONN);
    engine_note_lack(t->node, "a second connect on a socket whose first has failed (refused)");
    return answer(t, -ECONNABORTED);
}

enum next call_connect(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return unix_use_address(t, false);
    const union address a = peek_address(t, t->call.arg[1], t->call.arg[2]);
    if (s->kind != SOCKET_TCP)
        return answer(t, s->kind == SOCKET_UDP ? connect_udp(s, &a) : 0);
    if (s->peer.port != 0)
        return connect_again(t, s);
    const struct endpoint to = endpoint_of(&a);
    if (a.inet.sin_family != AF_INET || to.port == 0)
        return answer(t, -ECONNREFUSED);
    const uint32_t node = port_route(s, to);
    if (node == NONE32)
        return answer(t, port_refuse(s, to));
    network_attach(t, t->call.arg[0], s);
    if (s->fd < 0) /* it listens */
        return answer(t, -EISCONN);
    s->peer = to;
    s->own.address = source_address(s, to.address);
    if (s->own.port == 0)
        s->own.port = port_choose(s);
    tcp_connect(t, s, node);
    return wait_for_handshake(t, s);
}

static bool is_connected(const struct socket *s) { return s->peer.port != 0 && s->fd >= 0 && s->error != EINPROGRESS; }

/* The program's unix socket stays open for writing, because the engine takes the end of that for a close. */
enum next call_shutdown(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    const int how = (int)t->call.arg[1];
    if (s == NULL || how < SHUT_RD || how > SHUT_RDWR)
        return GOES_ON;
    if (s->is_listening) {
        s->is_listening = how == SHUT_WR;
        return GOES_ON;
    }
    if (how != SHUT_WR && s->fd >= 0)
        (void)shutdown(s->fd, SHUT_WR);
    if (how != SHUT_RD && s->end != NULL)
        tcp_shut_down(s);
    return answer(t, s->peer.port != 0 && s->fd >= 0 ? 0 : -ENOTCONN);
}

enum next call_getsockname(struct thread *t)
{
    const struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return unix_tell_address(t);
    struct endpoint own = s->own;
    if (s->peer.address != INADDR_ANY)
        own.address = source_address(s, s->peer.address);
    poke_endpoint(t, t->call.arg[1], t->call.arg[2], s, own);
    return answer(t, 0);
}

enum next call_getpeername(struct thread *t)
{
    const struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return unix_tell_address(t);
    if (!is_connected(s))
        return answer(t, -ENOTCONN);
    poke_endpoint(t, t->call.arg[1], t->call.arg[2], s, s->peer);
    return answer(t, 0);
}

#endif
