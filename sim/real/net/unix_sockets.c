/* SPDX-License-Identifier: MIT
 *
 * unix_sockets.c - keeps the unix sockets of programs inside the run. An abstract name becomes a path there, which
 * only its own node finds. Programs are told the names that were given to bind.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT

struct name {
    struct sockaddr_un address;
    uint32_t size;
};

/* By the path that the kernel knows, the name that a program gave in its place. */
static struct interner kernel_paths;
static LIST(struct name) given_names;

/* Runs the thread's bind or connect on another path. */
static void use_path(struct thread *t, const struct sockaddr_un *path, struct name given, bool binds)
{
    if (INJECT(t, t->call.number, t->call.arg[0], scratch(t, 0, path, sizeof *path), sizeof *path) != 0 || !binds)
        return;
    const uint32_t i = intern(&engine.arena, &kernel_paths, path->sun_path,
                              strnlen(path->sun_path, sizeof path->sun_path));
    if (i == given_names.n)
        (void)LIST_ADD(&engine.arena, &given_names);
    engine_need(!engine.arena.failed, "get memory");
    given_names.row[i] = given;
}

static enum next use_abstract_name(struct thread *t, struct name name, bool binds)
{
    static struct interner keys; /* the node and the name in hexadecimal, because a name can have any byte */
    char key[2 * sizeof name.address + 8], *bytes = name.address.sun_path;
    if (name.size == sizeof(sa_family_t) && binds) /* the kernel is to choose a name */
        name.size += 1 + (uint32_t)snprintf(bytes + 1, sizeof name.address.sun_path - 1, "%05x", (unsigned)keys.text.n);
    size_t n = (size_t)snprintf(key, sizeof key, "%02x", (unsigned)t->node->index);
    for (size_t i = 0; i + sizeof(sa_family_t) < name.size; i++)
        n += (size_t)snprintf(key + n, sizeof key - n, "%02x", (unsigned char)bytes[i]);
    const uint32_t number = binds ? intern(&engine.arena, &keys, key, n) : interner_find(&keys, key, n);
    engine_need(!engine.arena.failed, "get memory");
    if (number == NONE32)
        return answer(t, -ECONNREFUSED);
    const struct sockaddr_un path = network_path("abstract", number);
    if (binds && !network_path_is_bound(&path))
        (void)unlink(path.sun_path);
    use_path(t, &path, name, binds);
    return GOES_ON;
}

/* The path must lie in the run's folder, also after links. Libraries try nscd, uuidd and journald unasked. */
enum next unix_use_address(struct thread *t, bool binds)
{
    const uint32_t size = (uint32_t)t->call.arg[2];
    const union address a = peek_address(t, t->call.arg[1], size);
    const char *path = a.local.sun_path;
    if (a.local.sun_family != AF_UNIX || size > sizeof a.local)
        return answer(t, -EINVAL);
    if (path[0] == '\0')
        return use_abstract_name(t, (struct name){a.local, size}, binds);
    const size_t given_size = sizeof(sa_family_t) + strlen(path) + 1;
    const struct name given = {a.local, (uint32_t)(given_size < sizeof a.local ? given_size : sizeof a.local)};
    union address in_run = a;
    const int error = socket_path_resolve(t, &in_run.local, binds);
    if (error == 0) {
        engine.nodes_share = true;
        if (strcmp(in_run.local.sun_path, path) != 0)
            use_path(t, &in_run.local, given, binds);
        return GOES_ON;
    }
    if (error != -EXDEV && error != -ECONNREFUSED)
        return answer(t, error);
    if (strstr(path, "/nscd/") == NULL && strstr(path, "/uuidd/") == NULL && strstr(path, "/systemd/journal/") == NULL)
        engine_note(t->node, "was refused the unix socket %s, which lies outside the run's folder", path);
    if (binds)
        return answer(t, -EACCES);
    return answer(t, error == -EXDEV ? -ENOENT : error);
}

/* Makes a call of getsockname or getpeername, and stores the name where the thread's own call wants it. */
static int64_t tell_name(struct thread *t, int64_t number, uint64_t fd)
{
    union address a;
    uint32_t size = sizeof a.local;
    memset(&a, 0, sizeof a);
    const int64_t result = SOCKET_CALL(t, number, fd, scratch(t, 0, &a, sizeof a), scratch(t, 1, &size, sizeof size));
    if (result != 0)
        return result;
    memcpy(&a, t->node->shared->scratch[0], sizeof a);
    memcpy(&size, t->node->shared->scratch[1], sizeof size);
    const uint32_t i = interner_find(&kernel_paths, a.local.sun_path, strlen(a.local.sun_path));
    if (i == NONE32)
        poke_sized(t, t->call.arg[1], t->call.arg[2], &a, size);
    else
        poke_sized(t, t->call.arg[1], t->call.arg[2], &given_names.row[i].address, given_names.row[i].size);
    return 0;
}

enum next unix_tell_address(struct thread *t)
{
    return given_names.n == 0 ? GOES_ON : answer(t, tell_name(t, t->call.number, t->call.arg[0]));
}

enum next unix_accept(struct thread *t)
{
    const bool translates = given_names.n > 0 && t->call.arg[1] != 0;
    const int64_t fd = run_call(t, translates ? with_arg(t->call, 1, 0) : t->call);
    if (translates && fd >= 0)
        (void)tell_name(t, SYS_getpeername, (uint64_t)fd);
    return answer(t, fd);
}

#endif
