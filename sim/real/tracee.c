/* SPDX-License-Identifier: MIT
 *
 * tracee.c - what a handler can do with a stopped thread: read and write its memory, look at its descriptors, answer
 * its call, or have it make another.
 *
 * Descriptors are examined through /proc, because a default container forbids pidfd_getfd. Where that call works, it
 * saves stops, and changes no result.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <dirent.h>
#include <poll.h>
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <sys/wait.h>

enum { FIRST_RESTART_ERROR = 512, LAST_RESTART_ERROR = 516 };

bool try_trace(const struct thread *t, int request, uint64_t address, uint64_t data)
{
    if (syscall(SYS_ptrace, (long)request, (long)t->tid, address, data) == 0)
        return true;
    const bool is_group_stop = request == PTRACE_GETSIGINFO && errno == EINVAL;
    if (errno != ESRCH && !is_group_stop)
        engine_stop(TROUBLE_MACHINE, t->node, "cannot be traced: the request %#x of ptrace failed: %s",
                    (unsigned)request, strerror(errno));
    return false;
}

void trace(const struct thread *t, int request, uint64_t address, uint64_t data)
{
    (void)try_trace(t, request, address, data);
}

/* --- memory -------------------------------------------------------------------------------------------------- */

static long move(long call, const struct thread *t, uint64_t address, const void *ours, size_t size)
{
    const uint64_t local[2] = {(uintptr_t)ours, size}, remote[2] = {address, size}; /* as struct iovec */
    long moved = address == 0 ? 0 : syscall(call, (long)t->tid, local, 1L, remote, 1L, 0L);
    if (moved < 0 && (errno == EPERM || errno == ENOSYS))
        engine_stop(TROUBLE_MACHINE, t->node,
                    "runs a program whose memory cannot be read: process_vm_readv is forbidden here, or the program's "
                    "file is not readable. In a container, add --cap-add SYS_PTRACE");
    return moved;
}

bool peek(const struct thread *t, uint64_t address, void *to, size_t size)
{
    return move(SYS_process_vm_readv, t, address, to, size) == (long)size;
}

bool poke(const struct thread *t, uint64_t address, const void *from, size_t size)
{
    return move(SYS_process_vm_writev, t, address, from, size) == (long)size;
}

void peek_text(const struct thread *t, uint64_t address, char *to, size_t size)
{
    long n = move(SYS_process_vm_readv, t, address, to, size - 1);
    to[n < 0 ? 0 : n] = '\0';
}

ns peek_time(const struct thread *t, uint64_t address, ns unit)
{
    const int64_t farthest = 4000000000; /* seconds: after any date of a run, and far from an overflow */
    int64_t time[2] = {0};
    (void)peek(t, address, time, sizeof time);
    if (time[0] < 0 || time[1] < 0 || time[1] >= NS_PER_S)
        return 0;
    return (time[0] < farthest ? time[0] : farthest) * NS_PER_S + time[1] * unit;
}

void poke_zeros(const struct thread *t, uint64_t address, size_t size)
{
    static const char zeros[USAGE_BYTES];
    ASSERT(size <= sizeof zeros);
    (void)poke(t, address, zeros, size);
}

void poke_time(const struct thread *t, uint64_t address, ns time, ns unit)
{
    (void)poke(t, address, (int64_t[]){time / NS_PER_S, time % NS_PER_S / unit}, 16);
}

void poke_random(const struct thread *t, uint64_t address, size_t size)
{
    uint64_t words[PAGE / 8];
    for (size_t done = 0, n; done < size; done += n) {
        n = size - done < sizeof words ? size - done : sizeof words;
        for (size_t i = 0; i < (n + 7) / 8; i++)
            words[i] = node_random(t->node);
        if (!poke(t, address + done, words, n))
            return;
    }
}

uint64_t scratch(const struct thread *t, int place, const void *from, size_t size)
{
    ASSERT(size <= PAGE && (place == 0 || place == 1));
    memcpy(t->node->shared->scratch[place], from, size);
    return SHARED_ADDRESS + offsetof(struct shared, scratch) + (uint64_t)place * PAGE;
}

/* --- descriptors --------------------------------------------------------------------------------------------- */

void read_page(const char *path, char text[PAGE])
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t n = fd < 0 ? 0 : read(fd, text, PAGE - 1);
    (void)close(fd);
    text[n < 0 ? 0 : n] = '\0';
}

static void read_proc(const struct thread *t, const char *file, char text[PAGE])
{
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "/proc/%d/%s", (int)t->tid, file);
    read_page(path, text);
}

const char *blocking_call(const struct thread *t)
{
    char text[PAGE];
    read_proc(t, "status", text);
    return strstr(text, "State:\tS") == NULL ? NULL : call_name((int64_t)proc_number(t, "syscall", "", 10));
}

uint64_t number_after(const char *text, const char *field, unsigned base)
{
    static const char digits[] = "0123456789abcdef";
    uint64_t number = 0;
    const char *at = strstr(text, field);
    for (at = at == NULL ? "" : at + strlen(field); *at != '\0' && memchr(digits, *at, base) != NULL; at++)
        number = number * base + (uint64_t)(strchr(digits, *at) - digits);
    return number;
}

uint64_t proc_number(const struct thread *t, const char *file, const char *field, unsigned base)
{
    char text[PAGE];
    read_proc(t, file, text);
    return number_after(text, field, base);
}

/* Writes the name of a descriptor's link in /proc, and returns the folder at which that name starts.
 * The folder of the last thread stays open, because the walk through /proc is a large part of a stop. */
static int find_link(const struct thread *t, int fd, char name[PATH_BYTES])
{
    static int folder = -1, id;
    static pid_t tid;
    if (id != t->id || tid != t->tid) {
        (void)close(folder);
        (void)snprintf(name, PATH_BYTES, "/proc/%d/fd", (int)t->tid);
        folder = open(name, O_PATH | O_CLOEXEC);
        id = t->id;
        tid = t->tid;
    }
    if (fd == AT_FDCWD)
        (void)append_text(name, PATH_BYTES, 0, "../cwd");
    else
        (void)snprintf(name, PATH_BYTES, "%d", fd);
    return folder;
}

bool descriptor_stat(const struct thread *t, uint64_t fd, struct stat *st)
{
    char name[PATH_BYTES];
    return fstatat(find_link(t, (int)fd, name), name, st, 0) == 0;
}

bool descriptor_path(const struct thread *t, int fd, char path[PATH_MAX])
{
    char name[PATH_BYTES];
    const ssize_t n = readlinkat(find_link(t, fd, name), name, path, PATH_MAX - 1);
    path[n < 0 ? 0 : n] = '\0';
    return n > 0;
}

int descriptor_find(const struct thread *t, const struct stat *file, int after)
{
    char path[64];
    struct stat st;
    int found = -1;
    (void)snprintf(path, sizeof path, "/proc/%d/fd", (int)t->tid);
    DIR *descriptors = opendir(path);
    if (descriptors == NULL)
        return -1;
    for (const struct dirent *e; found < 0 && (e = readdir(descriptors)) != NULL;) {
        const int fd = (int)number_after(e->d_name, "", 10);
        if (fd > after && fstatat(dirfd(descriptors), e->d_name, &st, 0) == 0 && is_same_file(&st, file))
            found = fd;
    }
    (void)closedir(descriptors);
    return found;
}

void descriptor_info(const struct thread *t, uint64_t fd, char text[PAGE])
{
    char file[32];
    (void)snprintf(file, sizeof file, "fdinfo/%d", (int)fd);
    read_proc(t, file, text);
}

static uint64_t descriptor_number(const struct thread *t, uint64_t fd, const char *field, unsigned base)
{
    char text[PAGE];
    descriptor_info(t, fd, text);
    return number_after(text, field, base);
}

int descriptor_copy(const struct thread *t, uint64_t fd)
{
    return t->process->pidfd < 0 ? -1 : (int)syscall(SYS_pidfd_getfd, (long)t->process->pidfd, (long)(int)fd, 0L);
}

bool descriptor_blocks(const struct thread *t, uint64_t fd)
{
    const int copy = descriptor_copy(t, fd);
    if (copy < 0)
        return !(descriptor_number(t, fd, "flags:\t", 8) & O_NONBLOCK);
    const int flags = fcntl(copy, F_GETFL);
    (void)close(copy);
    return !(flags & O_NONBLOCK);
}

enum readiness descriptor_poll(const struct thread *t, uint64_t fd, short events)
{
    struct pollfd one = {descriptor_copy(t, fd), events, 0};
    if (one.fd < 0)
        return CANNOT_TELL;
    const int n = poll(&one, 1, 0);
    (void)close(one.fd);
    if (n < 0)
        return CANNOT_TELL;
    return n == 0 ? NOT_READY : IS_READY;
}

uint64_t descriptor_offset(const struct thread *t, uint64_t fd)
{
    const int copy = descriptor_copy(t, fd);
    if (copy < 0)
        return descriptor_number(t, fd, "pos:\t", 10);
    const off_t offset = lseek(copy, 0, SEEK_CUR);
    (void)close(copy);
    return offset < 0 ? 0 : (uint64_t)offset;
}

bool descriptor_is_ready(struct thread *t, uint64_t fd, short events)
{
    const enum readiness known = events == POLLIN && t->node->has_signalfd ? CANNOT_TELL
                                                                           : descriptor_poll(t, fd, events);
    if (known != CANNOT_TELL)
        return known == IS_READY;
    struct pollfd one = {(int)fd, events, 0};
    return INJECT(t, SYS_ppoll, scratch(t, 0, &one, sizeof one), 1, scratch(t, 1, (int64_t[2]){0}, 16)) != 0;
}

/* --- calls --------------------------------------------------------------------------------------------------- */

enum next answer(struct thread *t, int64_t result)
{
    processor_answer(t, result);
    return GOES_ON;
}

#define SHORTEST_PERIOD (10 * NS_PER_MS) /* shorter waits are for locks, such as Python's */

/* Marks the thread's latest event if it lies between two waits of one length, of which the first ran out. */
static void follow_period(struct thread *t, ns began, ns deadline)
{
    const ns length = deadline - began;
    if (length < SHORTEST_PERIOD)
        return;
    if (t->latest != NULL && t->period_ends <= began && llabs(length - t->period) < NS_PER_MS)
        t->latest->is_periodic = true;
    t->latest = NULL;
    t->period = length;
    t->period_ends = deadline;
}

/* A wait as long as one that has just run out may be a poll for another thread's result. So those before it count as a
 * sleep only if this one runs out too. */
static void begin_wait(struct thread *t, ns deadline)
{
    t->wait.began = engine.now;
    t->wait.waited = t->waited;
    t->wait.slept = t->slept;
    t->waited = engine.run->n_events;
    if (t->ran_out != 0 && llabs(deadline - engine.now - t->ran_out) < NS_PER_MS)
        t->slept = 0;
}

/* Some runtimes, such as Ruby and Java, sleep by a wait that nobody ends. That shows only when it has run out. */
void wait_has_run_out(struct thread *t)
{
    if (t->call_ends - t->wait.began < SHORTEST_PERIOD)
        return;
    t->slept = t->wait.slept != 0 ? t->wait.slept : t->waited;
    t->waited = t->wait.waited;
    t->ran_out = t->call_ends - t->wait.began;
    if (t->state != THREAD_WAITS_ON_FUTEX) /* a wait on a futex was followed from its start */
        follow_period(t, t->wait.began, t->call_ends);
}

enum next park(struct thread *t, enum thread_state state, ns deadline)
{
    if (t->state == THREAD_GONE)
        return STOPS;
    if (state >= THREAD_WAITS && !t->is_repeat && t->state == THREAD_READY)
        begin_wait(t, deadline);
    if ((state == THREAD_SLEEPS || state == THREAD_WAITS_ON_FUTEX) && !t->is_repeat)
        follow_period(t, engine.now, deadline);
    if (state == THREAD_SLEEPS && t->slept == 0)
        t->slept = engine.run->n_events;
    if (state == THREAD_WAITS && engine.nodes_share)
        state = THREAD_WAITS_FOR_LOCK;
    t->state = state;
    t->deadline = deadline;
    t->seen = state == THREAD_WAITS_FOR_LOCK ? engine.changes : t->node->changes;
    return STOPS;
}

enum next wait_and_repeat(struct thread *t, enum thread_state state, ns deadline)
{
    processor_rewind(t);
    t->repeats = true;
    t->call_ends = deadline;
    t->spins_since = NS_NEVER;
    return park(t, state, deadline);
}

/* Brings the thread back to the start of its call. A signal that comes in between is sent again later. */
static void stop_again(struct thread *t)
{
    processor_rewind(t);
    while (t->state != THREAD_GONE) {
        trace(t, PTRACE_CONT, 0, 0);
        int status = thread_wait(t);
        if (t->state == THREAD_GONE || status >> 16 == PTRACE_EVENT_SECCOMP)
            return;
        t->put_off_signal = WSTOPSIG(status);
    }
}

int64_t run_call(struct thread *t, struct call call)
{
    if (t->has_run)
        stop_again(t);
    t->has_run = true;
    if (t->state != THREAD_GONE) {
        processor_set_call(t, &call);
        trace(t, PTRACE_SYSCALL, 0, 0);
        (void)thread_wait(t);
    }
    if (t->state == THREAD_GONE)
        return -ESRCH;
    int64_t result = processor_result(t);
    if (result <= -FIRST_RESTART_ERROR && result >= -LAST_RESTART_ERROR)
        result = -EINTR;
    processor_answer(t, result);
    return result;
}

#endif
