/* SPDX-License-Identifier: MIT
 *
 * calls_memory.c - the addresses of mappings, and System V shared memory.
 *
 * Node and Ruby run differently if their heap lies elsewhere. Where address randomisation cannot be switched off, as in
 * a container, the engine chooses each address. Only the stack, the program and its loader then stay random.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sys/mman.h>
#include <sys/shm.h>

#define FIRST_MAPPING UINT64_C(0x600000000000)

/* A bump allocator that leaves a page between mappings. A size of 2^44 or more reserves nothing. */
static uint64_t choose_address(struct process *p, uint64_t size)
{
    const uint64_t huge_page = 2 << 20, unit = size >= huge_page ? huge_page : PAGE;
    uint64_t offset = (p->mapped + unit - 1) & ~(unit - 1);
    p->mapped = offset + (size >> 44 == 0 ? size : 0) + PAGE;
    return FIRST_MAPPING + offset;
}

enum next call_mmap(struct thread *t)
{
    if (t->call.arg[0] == 0 && !(t->call.arg[3] & MAP_FIXED))
        (void)run_call(t, with_arg(t->call, 0, choose_address(t->process, t->call.arg[1])));
    return GOES_ON;
}

enum next call_mremap(struct thread *t)
{
    const uint64_t *arg = t->call.arg;
    if (arg[3] == MREMAP_MAYMOVE && arg[2] > arg[1])
        (void)INJECT(t, SYS_mremap, arg[0], arg[1], arg[2], arg[3] | MREMAP_FIXED, choose_address(t->process, arg[2]));
    return GOES_ON;
}

/* Makes brk fail, so that malloc uses mmap. A static glibc cannot start without brk, and keeps it. */
enum next call_brk(struct thread *t) { return t->process->is_static ? GOES_ON : answer(t, 0); }

/* --- System V segments --------------------------------------------------------------------------------------- */

/* The engine attaches each segment and marks it for removal at once. So none outlives the run, even after kill -9. */
static struct segment {
    const struct node *node; /* NULL: it is gone */
    int key, id;
    void *attached;
} * segments;
static uint32_t n_segments, segments_room;

static void release(struct segment *s)
{
    (void)shmdt(s->attached);
    s->node = NULL;
}

void segments_release(const struct node *n)
{
    for (uint32_t i = 0; i < n_segments; i++)
        if (segments[i].node == n)
            release(&segments[i]);
}

enum next call_shmget(struct thread *t)
{
    int key = (int)t->call.arg[0], flags = (int)t->call.arg[2];
    for (uint32_t i = 0; i < n_segments && key != IPC_PRIVATE; i++)
        if (segments[i].node == t->node && segments[i].key == key)
            return answer(t, flags & IPC_CREAT && flags & IPC_EXCL ? -EEXIST : (int64_t)i + 1);
    if (key != IPC_PRIVATE && !(flags & IPC_CREAT))
        return answer(t, -ENOENT);
    int id = shmget(IPC_PRIVATE, t->call.arg[1], 0600);
    if (id < 0)
        return answer(t, -errno);
    void *attached = shmat(id, NULL, SHM_RDONLY);
    engine_need(shmctl(id, IPC_RMID, NULL) == 0 && LIST_ROOM(segments, n_segments, segments_room), "share memory");
    engine_need((intptr_t)attached != -1, "share memory");
    segments[n_segments++] = (struct segment){t->node, key, id, attached};
    return answer(t, n_segments);
}

enum next call_shm_use(struct thread *t)
{
    uint32_t i = (uint32_t)t->call.arg[0] - 1;
    if (i >= n_segments || segments[i].node != t->node)
        return answer(t, -EINVAL);
    const int64_t result = run_call(t, with_arg(t->call, 0, (uint64_t)segments[i].id));
    struct shmid_ds state;
    if (t->call.number == SYS_shmctl && (int)t->call.arg[1] == IPC_STAT && result == 0 &&
        peek(t, t->call.arg[2], &state, sizeof state)) {
        state.shm_nattch--; /* PostgreSQL would take the engine for a surviving backend, and refuse to start */
        (void)poke(t, t->call.arg[2], &state, sizeof state);
    }
    if (t->call.number == SYS_shmctl && (int)t->call.arg[1] == IPC_RMID)
        release(&segments[i]);
    return GOES_ON;
}

#endif
