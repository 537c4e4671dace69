/* SPDX-License-Identifier: MIT
 *
 * calls_socket.c - makes a unix socket look like TCP. A program only ever gets unix sockets, and those reach only
 * paths in the run's folder. That is why it can reach no real address.
 */
#include "sim/linux/net/net_part.h"

#if ENGINE_IS_BUILT
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

enum { FIRST_FREE_PORT = 32768, FREE_PORTS = 28000, SOCKET_KIND = 15, BUFFER_BYTES = 212992 };

union address {
    struct sockaddr_in inet;
    struct sockaddr_un local;
    char bytes[sizeof(struct sockaddr_un) + 1];
};

static struct socket *socket_at(const struct thread *t, uint64_t fd)
{
    struct stat st;
    return descriptor_stat(t, fd, &st) ? socket_find(&st) : NULL;
}

static struct socket *new_socket_at(const struct thread *t, int64_t fd)
{
    struct stat st;
    return fd >= 0 && descriptor_stat(t, (uint64_t)fd, &st) ? socket_new(&st) : NULL;
}

static union address peek_address(const struct thread *t)
{
    union address a;
    uint32_t size = (uint32_t)t->call.arg[2];
    memset(&a, 0, sizeof a);
    (void)peek(t, t->call.arg[1], &a, size < sizeof a.local ? size : sizeof a.local);
    return a;
}

/* Stores as much as there is room for, and then the size. */
static void poke_sized(const struct thread *t, uint64_t to, uint64_t size_address, const void *from, uint32_t size)
{
    uint32_t room = 0;
    (void)peek(t, size_address, &room, sizeof room);
    room = room < size ? room : size;
    if (poke(t, to, from, room))
        (void)poke(t, size_address, &room, sizeof room);
}

static void poke_address(const struct thread *t, uint32_t address, uint16_t port)
{
    struct sockaddr_in inet = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(address)}};
    poke_sized(t, t->call.arg[1], t->call.arg[2], &inet, sizeof inet);
}

static uint16_t free_port(struct node *n) { return (uint16_t)(FIRST_FREE_PORT + n->n_ports++ % FREE_PORTS); }
static bool is_loopback(uint32_t address) { return address == INADDR_ANY || address >> 24 == 127; }

enum next call_socket(struct thread *t)
{
    int family = (int)t->call.arg[0], kind = (int)t->call.arg[1] & SOCKET_KIND;
    if (family == AF_UNIX)
        return GOES_ON;
    if (family != AF_INET || kind != SOCK_STREAM || t->call.number != SYS_socket)
        return answer(t, -EAFNOSUPPORT);
    (void)new_socket_at(t, INJECT(t, SYS_socket, AF_UNIX, t->call.arg[1], 0));
    return GOES_ON;
}

/* The path must lie in the run's folder, also after links are followed. Libraries try nscd and uuidd unasked. */
static enum next use_unix_path(struct thread *t, const union address *a, bool binds)
{
    const char *path = a->local.sun_path;
    union address in_run = *a;
    int error = -EXDEV;
    if (a->local.sun_family == AF_UNIX && path[0] != '\0')
        error = socket_path_resolve(t, &in_run.local, binds);
    if (error == 0) {
        engine.nodes_share = true;
        if (strcmp(in_run.local.sun_path, path) != 0)
            (void)INJECT(t, t->call.number, t->call.arg[0], scratch(t, 0, &in_run, sizeof in_run), sizeof in_run.local);
        return GOES_ON;
    }
    if (error != -EXDEV)
        return answer(t, error);
    if (path[0] != '\0' && strstr(path, "/nscd/") == NULL && strstr(path, "/uuidd/") == NULL)
        engine_note(t->node, "was refused the unix socket %s, which lies outside the run's folder", path);
    return answer(t, binds ? -EACCES : -ENOENT);
}

enum next call_bind(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    union address a = peek_address(t);
    if (s == NULL)
        return use_unix_path(t, &a, true);
    uint32_t address = ntohl(a.inet.sin_addr.s_addr);
    if (a.inet.sin_family != AF_INET || !(is_loopback(address) || address == FIRST_ADDRESS + t->node->index))
        return answer(t, -EADDRNOTAVAIL);
    s->address = address;
    s->port = a.inet.sin_port == 0 ? free_port(t->node) : ntohs(a.inet.sin_port);
    uint64_t size = network_path(t->node->index, s->port, &a.local);
    (void)unlink(a.local.sun_path);
    (void)INJECT(t, SYS_bind, t->call.arg[0], scratch(t, 0, &a, sizeof a), size);
    return GOES_ON;
}

static bool has_bound(uint32_t node, uint16_t port)
{
    struct sockaddr_un local;
    (void)network_path(node, port, &local);
    return access(local.sun_path, F_OK) == 0;
}

/* localhost leads to the first server with that port, unless the node listens there itself. */
static uint32_t node_at(const struct node *from, uint32_t address, uint16_t port)
{
    uint32_t cluster = address - FIRST_ADDRESS - FIRST_CLUSTER;
    if (cluster < engine.plan->n_clusters)
        return roles_current(&engine.roles, &engine.plan->cluster[cluster]);
    if (!is_loopback(address))
        return address - FIRST_ADDRESS;
    for (uint32_t i = 0; i < engine.plan->n_nodes && !has_bound(from->index, port); i++)
        if (engine.plan->servers >> i & 1 && has_bound(i, port))
            return i;
    return from->index;
}

/* A unix socket is connected at once. Filler in a small buffer keeps it unwritable until the engine has read that,
 * at the end of the handshake. So EINPROGRESS, timeouts and refusals work as in TCP. */
static enum next begin_handshake(struct thread *t, struct socket *s, uint32_t to)
{
    const uint64_t fd = t->call.arg[0];
    struct sockaddr_un hub;
    uint64_t size = network_path(0, 0, &hub);
    if (INJECT(t, SYS_connect, fd, scratch(t, 0, &hub, sizeof hub), size) != 0)
        return GOES_ON;
    (void)INJECT(t, SYS_setsockopt, fd, SOL_SOCKET, SO_SNDBUF, scratch(t, 0, &(int){1}, sizeof(int)), sizeof(int));
    (void)INJECT(t, SYS_sendto, fd, SHARED_ADDRESS, FILLER_BYTES, MSG_DONTWAIT, 0, 0);
    s->address = is_loopback(s->peer_address) ? INADDR_LOOPBACK : FIRST_ADDRESS + t->node->index;
    s->port = s->port == 0 ? free_port(t->node) : s->port;
    network_connect(s, t->node, to);
    return descriptor_blocks(t, fd) ? wait_and_repeat(t, THREAD_WAITS, NS_NEVER) : answer(t, -EINPROGRESS);
}

enum next call_connect(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    union address a = peek_address(t);
    t->restarts = true;
    if (s == NULL)
        return use_unix_path(t, &a, false);
    if (s->error == EINPROGRESS)
        return descriptor_blocks(t, t->call.arg[0]) ? wait_and_repeat(t, THREAD_WAITS, NS_NEVER) : answer(t, -EALREADY);
    if (s->peer_port != 0)
        return answer(t, s->error != 0  ? -socket_take_error(s)
                         : t->is_repeat ? 0
                         : s->is_broken ? -ECONNABORTED
                                        : -EISCONN);
    uint32_t address = ntohl(a.inet.sin_addr.s_addr), to = node_at(t->node, address, ntohs(a.inet.sin_port));
    if (a.inet.sin_family != AF_INET || a.inet.sin_port == 0)
        return answer(t, -ECONNREFUSED);
    if (to >= engine.n_nodes) {
        engine_note(t->node, "was refused the address %u.%u.%u.%u, which is outside the scenario", address >> 24,
                    address >> 16 & 255, address >> 8 & 255, address & 255);
        return answer(t, -ENETUNREACH);
    }
    s->peer_address = address;
    s->peer_port = ntohs(a.inet.sin_port);
    return begin_handshake(t, s, to);
}

static enum next accept_with(struct thread *t, uint64_t flags)
{
    const uint64_t fd = t->call.arg[0];
    struct sockaddr_un peer = {0};
    t->restarts = true;
    if (descriptor_blocks(t, fd) && !descriptor_is_ready(t, fd, POLLIN))
        return wait_and_repeat(t, THREAD_WAITS, NS_NEVER);
    const struct socket *listener = socket_at(t, fd);
    if (listener == NULL) {
        (void)run_call(t, t->call);
        return GOES_ON;
    }
    struct socket *s = new_socket_at(t, INJECT(t, SYS_accept4, fd, scratch(t, 0, &peer, sizeof peer),
                                               scratch(t, 1, &(int){sizeof peer}, sizeof(int)), flags));
    if (s == NULL)
        return GOES_ON;
    memcpy(&peer, t->node->shared->scratch[0], sizeof peer);
    s->port = listener->port;
    network_accept(s, &peer);
    poke_address(t, s->peer_address, s->peer_port);
    return GOES_ON;
}

enum next call_accept(struct thread *t) { return accept_with(t, 0); }
enum next call_accept4(struct thread *t) { return accept_with(t, t->call.arg[3]); }

enum next call_getsockname(struct thread *t)
{
    const struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return GOES_ON;
    poke_address(t, s->address, s->port);
    return answer(t, 0);
}

enum next call_getpeername(struct thread *t)
{
    const struct socket *s = socket_at(t, t->call.arg[0]);
    if (s == NULL)
        return GOES_ON;
    if (s->peer_port == 0 || s->error == EINPROGRESS || s->is_broken)
        return answer(t, -ENOTCONN);
    poke_address(t, s->peer_address, s->peer_port);
    return answer(t, 0);
}

/* --- options: they are stored and given back, because gRPC gives up if TCP_NODELAY reads differently --------- */

static struct socket_option *find_option(struct socket *s, int level, int name)
{
    struct socket_option *option = s->option;
    while (option < s->option + SOCKET_OPTIONS - 1 && option->name != 0 &&
           (option->level != level || option->name != name))
        option++;
    return option;
}

enum next call_setsockopt(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    struct socket_option option = {(int)t->call.arg[1], (int)t->call.arg[2], 0};
    if (s == NULL)
        return GOES_ON;
    if (option.level == SOL_SOCKET && option.name == SO_RCVTIMEO)
        s->read_timeout = peek_time(t, t->call.arg[3], NS_PER_US);
    (void)peek(t, t->call.arg[3], &option.value, sizeof option.value);
    *find_option(s, option.level, option.name) = option;
    return answer(t, 0);
}

enum next call_getsockopt(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    int level = (int)t->call.arg[1], name = (int)t->call.arg[2], value[PAGE / 16] = {0};
    if (s == NULL || (level == SOL_SOCKET && (name == SO_TYPE || name == SO_ACCEPTCONN)))
        return GOES_ON;
    switch (level == SOL_SOCKET ? name : 0) {
    case SO_ERROR: value[0] = socket_take_error(s); break;
    case SO_DOMAIN: value[0] = AF_INET; break;
    case SO_PROTOCOL: value[0] = IPPROTO_TCP; break;
    case SO_SNDBUF:
    case SO_RCVBUF: value[0] = BUFFER_BYTES; break;
    default: value[0] = find_option(s, level, name)->value; break;
    }
    poke_sized(t, t->call.arg[3], t->call.arg[4], value, level == IPPROTO_IP && name == IP_OPTIONS ? 0 : sizeof value);
    return answer(t, 0);
}

#endif
