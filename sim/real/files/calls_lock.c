/* SPDX-License-Identifier: MIT
 *
 * calls_lock.c - file locks. The kernel keeps them, and tries each without waiting.
 *
 * A call is an event only if it changes the strongest lock that its descriptor has on any part of the file. So the nine
 * calls of a transaction in SQLite read as: read-lock, lock, downgrade, release. One that only reads ends with
 * read-release, so that a search can tell the moment from which what it has read may be out of date.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <sys/file.h>

struct lock {
    enum lock_strength strength;
    uint64_t first, last; /* bytes */
    pid_t owner;
    bool is_posix;
};

static enum lock_strength stronger(enum lock_strength a, enum lock_strength b) { return a > b ? a : b; }

/* Reads a line of /proc/PID/fdinfo such as "lock:\t1: POSIX  ADVISORY  WRITE 4711 08:01:1234 0 EOF". */
static bool read_lock(const char *line, struct lock *lock)
{
    char kind[8], mode[8], owner[16], first[24], last[24];
    if (sscanf(line, "lock: %*s %7s %*s %7s %15s %*s %23s %23s", kind, mode, owner, first, last) != 5)
        return false;
    lock->is_posix = strcmp(kind, "POSIX") == 0;
    lock->strength = strcmp(mode, "WRITE") == 0 ? EXCLUSIVE : SHARED;
    lock->owner = (pid_t)number_after(owner, "", 10);
    lock->first = number_after(first, "", 10);
    lock->last = strcmp(last, "EOF") == 0 ? UINT64_MAX : number_after(last, "", 10);
    return true;
}

/* The verb of the event for this change of locks; NULL: the call is no event. If `wanted` has an owner, only the
 * locks of that process count. */
static const char *verb_for(const struct thread *t, struct lock wanted)
{
    char info[PAGE];
    enum lock_strength before = UNLOCKED, after = wanted.strength;
    descriptor_info(t, t->call.arg[0], info);
    for (const char *line = info; (line = strstr(line, "lock:")) != NULL; line++) {
        struct lock held;
        if (!read_lock(line, &held) || (wanted.owner != 0 && held.owner != wanted.owner))
            continue;
        before = stronger(before, held.strength);
        if (held.first < wanted.first || held.last > wanted.last)
            after = stronger(after, held.strength);
    }
    if (after == before)
        return NULL;
    if (after == SHARED)
        return before == UNLOCKED ? "read-lock" : "downgrade";
    if (after == EXCLUSIVE)
        return "lock";
    return before == SHARED && !t->has_downgraded ? "read-release" : "release";
}

/* `attempt` is the non-blocking form of the thread's call. waits: the thread's own call would block. */
static enum next change_lock(struct thread *t, struct lock wanted, struct call attempt, bool waits)
{
    char path[PATH_MAX];
    const char *verb = verb_for(t, wanted);
    const bool is_watched = (verb != NULL || may_be_sqlite_lock(wanted.first)) &&
                            descriptor_path(t, (int)t->call.arg[0], path) && file_is_shared(t, without_upper(path));
    const bool is_event = is_watched && verb != NULL;
    if (!is_watched && !waits)
        return GOES_ON;
    if (is_event && file_event_announce(t, verb, without_upper(path), NULL) == STOPS)
        return STOPS;
    if (is_event)
        calls_stop_at_close(t);
    const int64_t result = run_call(t, attempt);
    if (is_event && result == 0)
        t->has_downgraded = strcmp(verb, "downgrade") == 0;
    if (is_watched && result == 0)
        data_event_lock(t, without_upper(path), wanted.strength, wanted.first);
    t->restarts = true;
    if (waits && (result == -EAGAIN || result == -EACCES))
        return wait_and_repeat(t, THREAD_WAITS_FOR_LOCK, NS_NEVER);
    return GOES_ON;
}

/* A child that closes an inherited descriptor releases nothing. */
enum next call_close(struct thread *t)
{
    return change_lock(t, (struct lock){UNLOCKED, 0, UINT64_MAX, .owner = t->process->pid}, t->call, false);
}

/* Parallel runs, and the user's own programs, would share a lock on an original. */
enum next call_flock(struct thread *t)
{
    const uint64_t operation = t->call.arg[1];
    struct lock wanted = {.last = UINT64_MAX};
    if (!(operation & LOCK_UN))
        wanted.strength = operation & LOCK_EX ? EXCLUSIVE : SHARED;
    (void)descriptor_claim(t, (int)t->call.arg[0]);
    return change_lock(t, wanted, with_arg(t->call, 1, operation | LOCK_NB), !(operation & LOCK_NB));
}

/* What the thread's call of fcntl asks for. False: the address is bad. */
static bool read_range(const struct thread *t, struct lock *wanted)
{
    const uint64_t fd = t->call.arg[0];
    struct flock range;
    struct stat st;
    if (!peek(t, t->call.arg[2], &range, sizeof range))
        return false;
    *wanted = (struct lock){.first = (uint64_t)range.l_start, .last = UINT64_MAX};
    if (range.l_type != F_UNLCK)
        wanted->strength = range.l_type == F_WRLCK ? EXCLUSIVE : SHARED;
    if (range.l_whence == SEEK_CUR)
        wanted->first += descriptor_offset(t, fd);
    if (range.l_whence == SEEK_END && descriptor_stat(t, fd, &st))
        wanted->first += (uint64_t)st.st_size;
    if (range.l_len > 0) {
        wanted->last = wanted->first + (uint64_t)range.l_len - 1;
    } else if (range.l_len < 0) {
        wanted->last = wanted->first - 1;
        wanted->first += (uint64_t)range.l_len;
    }
    return true;
}

static bool has_conflict(const struct thread *holder, uint64_t fd, struct lock wanted)
{
    char info[PAGE];
    struct lock held;
    descriptor_info(holder, fd, info);
    for (const char *line = info; (line = strstr(line, "lock:")) != NULL; line++)
        if (read_lock(line, &held) && held.is_posix && held.first <= wanted.last && wanted.first <= held.last &&
            stronger(held.strength, wanted.strength) == EXCLUSIVE)
            return true;
    return false;
}

static bool is_blocked_by(const struct thread *waiter, const struct thread *holder)
{
    struct lock wanted;
    struct stat file;
    if (waiter->process == holder->process || !read_range(waiter, &wanted) || wanted.strength == UNLOCKED ||
        !descriptor_stat(waiter, waiter->call.arg[0], &file))
        return false;
    for (int fd = -1; (fd = descriptor_find(holder, &file, fd)) >= 0;)
        if (has_conflict(holder, (uint64_t)fd, wanted))
            return true;
    return false;
}

/* The kernel never sees a thread wait, so the engine looks for the cycle, breadth first. */
static bool would_deadlock(const struct thread *t)
{
    const struct thread *waiters[THREADS_MAX + 1] = {t};
    uint32_t n = 1, reached = 1;
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        FOR_THREADS (u, &engine.node[i])
            if (u->state == THREAD_WAITS_FOR_LOCK && u->call.number == SYS_fcntl && (int)u->call.arg[1] == F_SETLKW)
                waiters[n++] = u;
    for (uint32_t i = 0; i < reached; i++) {
        if (is_blocked_by(waiters[i], t))
            return true;
        for (uint32_t k = reached; k < n; k++) {
            const struct thread *holder = waiters[k];
            if (is_blocked_by(waiters[i], holder)) {
                waiters[k] = waiters[reached];
                waiters[reached++] = holder;
            }
        }
    }
    return false;
}

static enum next lock_range(struct thread *t, uint64_t command, bool waits)
{
    struct lock wanted;
    (void)descriptor_claim(t, (int)t->call.arg[0]);
    if (!read_range(t, &wanted))
        return answer(t, -EFAULT);
    const bool begins_to_wait = waits && (!t->is_repeat || t->call_ends == NOT_BEGUN);
    if (command == F_SETLK && begins_to_wait && would_deadlock(t))
        return answer(t, -EDEADLK);
    return change_lock(t, wanted, with_arg(t->call, 1, command), waits);
}

static enum next tell_owner(struct thread *t)
{
    struct flock range;
    (void)descriptor_claim(t, (int)t->call.arg[0]);
    if (run_call(t, t->call) == 0 && peek(t, t->call.arg[2], &range, sizeof range) && range.l_type != F_UNLCK &&
        range.l_pid > 0) {
        range.l_pid = virtual_id(range.l_pid);
        (void)poke(t, t->call.arg[2], &range, sizeof range);
    }
    return GOES_ON;
}

enum next call_fcntl(struct thread *t)
{
    switch ((int)t->call.arg[1]) {
    case F_SETLK: return lock_range(t, F_SETLK, false);
    case F_SETLKW: return lock_range(t, F_SETLK, true);
    case F_OFD_SETLK: return lock_range(t, F_OFD_SETLK, false);
    case F_OFD_SETLKW: return lock_range(t, F_OFD_SETLK, true);
    case F_GETLK:
    case F_OFD_GETLK: return tell_owner(t);
    case F_SETOWN: /* the kernel would send signals to any process that the program names */
    case F_SETOWN_EX:
    case F_SETLEASE:
    case F_NOTIFY: return call_is_lacking(t, " for signal-driven I/O");
    default: return GOES_ON;
    }
}

#endif
