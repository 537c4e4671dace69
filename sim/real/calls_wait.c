/* SPDX-License-Identifier: MIT
 *
 * calls_wait.c - the calls that wait for descriptors, signals, children and other threads.
 *
 * The engine keeps the queues of futexes itself. The kernel tries all other waits, with a timeout of zero.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <poll.h>
#include <sys/wait.h>
#include <time.h>

/* --- futexes ------------------------------------------------------------------------------------------------- */

enum { WAIT = 0, WAKE = 1, REQUEUE = 3, CMP_REQUEUE = 4, WAKE_OP = 5, WAIT_BITSET = 9, WAKE_BITSET = 10 };
enum { PRIVATE = 128, ON_WALL_CLOCK = 256 };

static void wake(struct thread *t)
{
    t->state = THREAD_READY;
    t->is_woken = true;
}

void futexes_wake_changed(struct node *n, const struct process *p)
{
    uint32_t value;
    FOR_THREADS (t, n)
        if (t->state == THREAD_WAITS_ON_FUTEX && (t->process == p || !(t->call.arg[1] & PRIVATE)) &&
            peek(t, t->call.arg[0], &value, sizeof value) && value != (uint32_t)t->call.arg[2])
            wake(t);
}

/* The longest waiter comes first. Other processes may have the word at another address, so they go by its value. */
static int wake_waiters(const struct thread *t, uint64_t address, int most)
{
    int woken = 0;
    for (; woken < most; woken++) {
        struct thread *first = NULL;
        FOR_THREADS (u, t->node)
            if (u->state == THREAD_WAITS_ON_FUTEX && u->process == t->process && u->call.arg[0] == address &&
                (first == NULL || u->futex_order < first->futex_order))
                first = u;
        if (first == NULL)
            break;
        wake(first);
    }
    for (uint32_t i = 0; i < engine.n_nodes && !(t->call.arg[1] & PRIVATE); i++)
        futexes_wake_changed(&engine.node[i], NULL);
    return woken;
}

static enum next wait_on_futex(struct thread *t, bool is_absolute)
{
    const uint64_t *arg = t->call.arg;
    uint32_t value;
    if (!peek(t, arg[0], &value, sizeof value))
        return answer(t, -EFAULT);
    if (value != (uint32_t)arg[2])
        return answer(t, -EAGAIN);
    ns timeout = peek_timeout(t, arg[3], 1);
    int clock = arg[1] & ON_WALL_CLOCK ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    t->futex_order = t->is_repeat ? t->futex_order : ++engine.order;
    t->restarts = timeout == NS_NEVER;
    return wait_and_repeat(t, THREAD_WAITS_ON_FUTEX,
                           is_absolute && timeout != NS_NEVER ? deadline_at(t->node, clock, timeout)
                                                              : deadline_after(t, timeout));
}

bool futex_waits_for_wall_time(const struct call *call)
{
    return ((uint32_t)call->arg[1] & ~(uint32_t)PRIVATE) == (WAIT_BITSET | ON_WALL_CLOCK);
}

/* Futex users must tolerate spurious wake-ups, so the rarer operations wake all waiters. */
enum next call_futex(struct thread *t)
{
    const uint64_t *arg = t->call.arg;
    switch ((uint32_t)arg[1] & ~(uint32_t)(PRIVATE | ON_WALL_CLOCK)) {
    case WAIT: return wait_on_futex(t, false);
    case WAIT_BITSET: return wait_on_futex(t, true);
    case WAKE: return answer(t, wake_waiters(t, arg[0], (int)arg[2]));
    case WAKE_BITSET:
    case REQUEUE:
    case CMP_REQUEUE: return answer(t, wake_waiters(t, arg[0], INT_MAX));
    case WAKE_OP:
        (void)run_call(t, t->call);
        return answer(t, wake_waiters(t, arg[0], INT_MAX) + wake_waiters(t, arg[4], INT_MAX));
    default: return call_is_lacking(t, " with priority inheritance");
    }
}

/* --- descriptors and signals --------------------------------------------------------------------------------- */

/* The address of a timeout of zero, in the thread's memory. */
static uint64_t no_time(const struct thread *t) { return scratch(t, 1, (int64_t[2]){0}, 16); }

/* Ends a wait that was tried with a timeout of zero: parks the thread if it has to wait on. Node.js spins on a poll
 * while it waits for V8's threads, so a call that returns at once gives the other threads a turn. */
static enum next finish_try(struct thread *t, bool is_ready, ns timeout)
{
    ns deadline = deadline_after(t, timeout);
    if (!is_ready && timeout != 0 && deadline >= engine.now)
        return wait_and_repeat(t, THREAD_WAITS, deadline);
    if (t->state == THREAD_GONE || t->is_repeat)
        return GOES_ON;
    /* Erlang spins by writing to the pipe that it is about to poll. */
    const bool has_woken_itself = t->has_written_byte && timeout == NS_NEVER;
    if (spin(t, is_ready && !has_woken_itself ? 1 : IDLE_CALL) == STOPS)
        return STOPS;
    FOR_THREADS (u, t->node)
        if (u != t && u->state == THREAD_READY)
            return park(t, THREAD_READY, NS_NEVER);
    return GOES_ON;
}

/* The same for poll and select. An event loop waits in epoll for its timers and its thread pool at once, so that wait
 * never counts as a sleep. */
static enum next finish_poll(struct thread *t, bool is_ready, ns timeout)
{
    if (!is_ready && t->is_repeat && deadline_after(t, timeout) < engine.now)
        wait_has_run_out(t);
    return finish_try(t, is_ready, timeout);
}

static ns timeout_in_milliseconds(uint64_t arg) { return (int)arg < 0 ? NS_NEVER : (int)arg * NS_PER_MS; }

enum next call_poll(struct thread *t)
{
    return finish_poll(t, run_call(t, with_arg(t->call, 2, 0)) != 0, timeout_in_milliseconds(t->call.arg[2]));
}

enum next call_signalfd(struct thread *t)
{
    t->node->has_signalfd = true;
    return GOES_ON;
}

static bool is_plain_epoll(const struct call *call)
{
    return (call->number == SYS_epoll_wait || (call->number == SYS_epoll_pwait && call->arg[4] == 0)) &&
           (int)call->arg[2] > 0;
}

/* Most stops of an idle program are here. */
enum next call_epoll_wait(struct thread *t)
{
    const ns timeout = timeout_in_milliseconds(t->call.arg[3]);
    enum readiness known = CANNOT_TELL;
    if (is_plain_epoll(&t->call) && !t->node->has_signalfd)
        known = descriptor_poll(t, t->call.arg[0], POLLIN);
    if (known == IS_READY && t->is_repeat)
        return GOES_ON;
    if (known != NOT_READY)
        return finish_try(t, run_call(t, with_arg(t->call, 3, 0)) != 0, timeout);
    const enum next next = finish_try(t, false, timeout);
    if (!t->repeats)
        (void)answer(t, 0);
    return next;
}

/* Without a signal since the last try, no child has ended and no signalfd has become ready. */
bool wait_is_in_vain(const struct thread *t)
{
    if ((t->state != THREAD_WAITS && t->state != THREAD_WAITS_FOR_LOCK) || t->may_have_signal || t->put_off_signal != 0)
        return false;
    if (t->node->has_signalfd && t->process->threads > 1) /* another thread may have added it to the epoll */
        return false;
    if (is_plain_epoll(&t->call))
        return descriptor_poll(t, t->call.arg[0], POLLIN) == NOT_READY;
    return t->call.number == SYS_wait4 || t->call.number == SYS_waitid || t->call.number == SYS_rt_sigsuspend;
}

enum next call_ppoll(struct thread *t)
{
    return finish_poll(t, run_call(t, with_arg(t->call, 2, no_time(t))) != 0, peek_timeout(t, t->call.arg[2], 1));
}

/* The kernel empties the three sets, and the next try needs them again. */
static enum next select_in(struct thread *t, ns unit)
{
    unsigned char sets[3][512];
    const uint64_t *arg = t->call.arg;
    size_t size = ((size_t)(uint32_t)arg[0] + 63) / 64 * 8;
    size = size < sizeof *sets ? size : sizeof *sets;
    for (int i = 0; i < 3; i++)
        (void)peek(t, arg[1 + i], sets[i], size);
    ns timeout = peek_timeout(t, arg[4], unit), left = deadline_after(t, timeout) - engine.now;
    enum next next = finish_poll(t, run_call(t, with_arg(t->call, 4, no_time(t))) != 0, timeout);
    for (int i = 0; i < 3 && t->repeats; i++)
        (void)poke(t, arg[1 + i], sets[i], size);
    if (!t->repeats)
        poke_time(t, arg[4], left > 0 ? left : 0, unit);
    return next;
}

enum next call_select(struct thread *t) { return select_in(t, NS_PER_US); }
enum next call_pselect6(struct thread *t) { return select_in(t, 1); }

enum next call_rt_sigsuspend(struct thread *t)
{
    return finish_try(t, INJECT(t, SYS_ppoll, 0, 0, no_time(t), t->call.arg[0], t->call.arg[1]) != 0, NS_NEVER);
}

enum next call_rt_sigtimedwait(struct thread *t)
{
    return finish_try(t, run_call(t, with_arg(t->call, 2, no_time(t))) != -EAGAIN, peek_timeout(t, t->call.arg[2], 1));
}

/* --- children ------------------------------------------------------------------------------------------------ */

/* A negative id names a group. An unknown one stays as it is: it is no real id, so the kernel finds no such child. */
static uint64_t child_id(const struct thread *t, uint64_t id)
{
    int wanted = (int)id, real = real_id(t->node, wanted < -1 && wanted != INT_MIN ? -wanted : wanted);
    return real == 0 ? id : (uint64_t)(int64_t)(wanted < 0 ? -real : real);
}

enum next call_wait4(struct thread *t)
{
    const uint64_t *arg = t->call.arg;
    int64_t child = INJECT(t, SYS_wait4, child_id(t, arg[0]), arg[1], arg[2] | WNOHANG, 0);
    t->restarts = true;
    if (child > 0) {
        poke_zeros(t, arg[3], USAGE_BYTES);
        return answer(t, virtual_id((pid_t)child));
    }
    const int stopped = child == 0 && arg[2] & WUNTRACED ? take_stopped_child(t, (int)arg[0]) : 0;
    if (stopped != 0) {
        const int status = SIGSTOP << 8 | 0x7f;
        (void)poke(t, arg[1], &status, sizeof status);
        return answer(t, stopped);
    }
    return finish_try(t, child != 0, arg[2] & WNOHANG ? 0 : NS_NEVER);
}

enum next call_waitid(struct thread *t)
{
    const uint64_t *arg = t->call.arg;
    siginfo_t info = {0};
    uint64_t place = scratch(t, 0, &info, sizeof info);
    int64_t result = INJECT(t, SYS_waitid, arg[0], child_id(t, arg[1]), place, arg[3] | WNOHANG, 0);
    memcpy(&info, t->node->shared->scratch[0], sizeof info);
    info.si_pid = info.si_pid == 0 ? 0 : virtual_id(info.si_pid);
    (void)poke(t, arg[2], &info, sizeof info);
    poke_zeros(t, arg[4], USAGE_BYTES);
    t->restarts = true;
    return finish_try(t, result != 0 || info.si_pid != 0, arg[3] & WNOHANG ? 0 : NS_NEVER);
}

#endif
