/* SPDX-License-Identifier: MIT
 *
 * sockets.c - finds the virtual socket behind a descriptor, and passes addresses to and from programs.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT

enum { BUCKETS = 1024 };
static struct socket *sockets[BUCKETS];

struct socket *socket_new(enum socket_kind kind, uint32_t node)
{
    static uint32_t count;
    struct socket *s = engine_alloc(sizeof *s);
    *s = (struct socket){.kind = kind, .node = node, .id = ++count, .fd = -1, .options = default_options};
    return s;
}

void socket_register(struct socket *s, const struct thread *t, uint64_t fd)
{
    struct stat st = {0};
    (void)descriptor_stat(t, fd, &st);
    s->inode = st.st_ino;
    s->next = sockets[s->inode % BUCKETS];
    sockets[s->inode % BUCKETS] = s;
}

struct socket *socket_find(const struct stat *st)
{
    struct socket *s = S_ISSOCK(st->st_mode) ? sockets[st->st_ino % BUCKETS] : NULL;
    while (s != NULL && s->inode != st->st_ino)
        s = s->next;
    return s;
}

struct socket *socket_at(const struct thread *t, uint64_t fd)
{
    struct stat st;
    return descriptor_stat(t, fd, &st) ? socket_find(&st) : NULL;
}

int socket_take_error(struct thread *t, struct socket *s)
{
    const int error = s->error;
    if (error == EINPROGRESS)
        return 0;
    s->error = 0;
    udp_skip_errors(t, s);
    return -error;
}

/* If the engine can copy the descriptor, it makes the call itself, which saves two stops. */
int64_t socket_call(struct thread *t, struct call call)
{
    const int copy = descriptor_copy(t, call.arg[0]);
    if (copy < 0)
        return run_call(t, call);
    /* The engine maps the shared pages at another address than the program does. */
    for (int i = 1; i < 6; i++)
        if (call.arg[i] - SHARED_ADDRESS < sizeof(struct shared))
            call.arg[i] += (uintptr_t)t->node->shared - SHARED_ADDRESS;
    int64_t result = syscall(call.number, (long)copy, call.arg[1], call.arg[2], call.arg[3], call.arg[4], call.arg[5]);
    if (result < 0)
        result = -errno;
    (void)close(copy);
    return result;
}

union address peek_address(const struct thread *t, uint64_t from, uint64_t size)
{
    union address a;
    memset(&a, 0, sizeof a);
    (void)peek(t, from, &a, (uint32_t)size < sizeof a.local ? (uint32_t)size : sizeof a.local);
    return a;
}

void poke_sized(const struct thread *t, uint64_t to, uint64_t size_address, const void *from, uint32_t size)
{
    uint32_t room = 0;
    if (to != 0 && peek(t, size_address, &room, sizeof room) && poke(t, to, from, room < size ? room : size))
        (void)poke(t, size_address, &size, sizeof size);
}

void poke_endpoint(const struct thread *t, uint64_t to, uint64_t size_address, const struct socket *s,
                   struct endpoint e)
{
    const struct sockaddr_in inet = {.sin_family = AF_INET, .sin_port = htons(e.port), .sin_addr = {htonl(e.address)}};
    const uint32_t netlink[3] = {AF_NETLINK, e.address, 0}; /* struct sockaddr_nl */
    if (s->kind == SOCKET_NETLINK)
        poke_sized(t, to, size_address, netlink, sizeof netlink);
    else
        poke_sized(t, to, size_address, &inet, sizeof inet);
}

#endif
