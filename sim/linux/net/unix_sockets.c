/* SPDX-License-Identifier: MIT
 *
 * unix_sockets.c - keeps the unix sockets of programs inside the run. An abstract name becomes a path there, which
 * only its own node finds.
 */
#include "sim/linux/net/net_part.h"

#if ENGINE_IS_BUILT

static struct abstract_name {
    struct abstract_name *next;
    uint32_t node, size;
    struct sockaddr_un name, path;
} * names;

static enum next use_abstract_name(struct thread *t, struct sockaddr_un name, uint32_t size, bool binds)
{
    static uint32_t count;
    if (size == sizeof name.sun_family && binds) /* the kernel is to choose a name */
        size += 1 + (uint32_t)snprintf(name.sun_path + 1, sizeof name.sun_path - 1, "%05x", (unsigned)count);
    struct abstract_name *a = names;
    while (a != NULL && (a->node != t->node->index || a->size != size || memcmp(&a->name, &name, size) != 0))
        a = a->next;
    if (a == NULL && !binds)
        return answer(t, -ECONNREFUSED);
    if (a == NULL) {
        a = engine_alloc(sizeof *a);
        *a = (struct abstract_name){names, t->node->index, size, name, network_path("abstract", ++count)};
        names = a;
    }
    if (binds && !network_path_is_bound(&a->path))
        (void)unlink(a->path.sun_path);
    (void)INJECT(t, t->call.number, t->call.arg[0], scratch(t, 0, &a->path, sizeof a->path), sizeof a->path);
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
        return use_abstract_name(t, a.local, size, binds);
    union address in_run = a;
    const int error = socket_path_resolve(t, &in_run.local, binds);
    if (error == 0) {
        engine.nodes_share = true;
        if (strcmp(in_run.local.sun_path, path) != 0)
            (void)INJECT(t, t->call.number, t->call.arg[0], scratch(t, 0, &in_run, sizeof in_run), sizeof in_run.local);
        return GOES_ON;
    }
    if (error != -EXDEV)
        return answer(t, error);
    if (strstr(path, "/nscd/") == NULL && strstr(path, "/uuidd/") == NULL && strstr(path, "/systemd/journal/") == NULL)
        engine_note(t->node, "was refused the unix socket %s, which lies outside the run's folder", path);
    return answer(t, binds ? -EACCES : -ENOENT);
}

/* For getsockname and getpeername. */
enum next unix_tell_address(struct thread *t)
{
    struct sockaddr_un path = {0};
    if (names == NULL)
        return GOES_ON;
    (void)SOCKET_CALL(t, t->call.number, t->call.arg[0], scratch(t, 0, &path, sizeof path),
                      scratch(t, 1, &(int){sizeof path}, sizeof(int)));
    memcpy(&path, t->node->shared->scratch[0], sizeof path);
    for (const struct abstract_name *a = names; a != NULL; a = a->next)
        if (strcmp(a->path.sun_path, path.sun_path) == 0) {
            poke_sized(t, t->call.arg[1], t->call.arg[2], &a->name, a->size);
            return answer(t, 0);
        }
    (void)run_call(t, t->call);
    return GOES_ON;
}

#endif
