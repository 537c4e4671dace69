/* SPDX-License-Identifier: MIT
 *
 * timers.c - alarm, setitimer, POSIX timers and timerfd, in virtual time.
 *
 * A timerfd is really a named pipe, into which the engine writes the number of expirations.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sys/time.h>
#include <time.h>

enum timer_kind { TIMER_ALARM, TIMER_POSIX, TIMER_FILE };

static struct timer {
    struct timer *next;
    struct node *node;
    const struct process *process;
    enum timer_kind kind;
    uint64_t id; /* TIMER_FILE: the pipe's inode */
    uint32_t number;
    int clock;
    ns due, interval;
    struct signal_event { /* how struct sigevent begins */
        uint64_t value;
        int signal, notify, thread;
    } event;
    bool is_absolute, has_fired /* since it was set */;
} * timers;

static struct timer *timer_new(const struct thread *t, enum timer_kind kind, int clock)
{
    static uint32_t count;
    struct timer *timer = engine_alloc(sizeof *timer);
    *timer = (struct timer){timers, t->node, t->process, kind, 0, ++count, clock, NS_NEVER, .event.signal = SIGALRM};
    timers = timer;
    return timer;
}

static struct timer *timer_find(const struct thread *t, enum timer_kind kind, uint64_t id)
{
    struct timer *timer = timers;
    while (timer != NULL &&
           (timer->kind != kind || timer->id != id || (kind != TIMER_FILE && timer->process != t->process)))
        timer = timer->next;
    return timer;
}

static void timer_free(struct timer *timer)
{
    struct timer **link = &timers;
    while (*link != timer)
        link = &(*link)->next;
    *link = timer->next;
    free(timer);
}

/* An alarm outlasts execve, and a timerfd lives as long as its descriptor. */
void timers_forget(const struct process *p, bool at_exec)
{
    for (struct timer *timer = timers, *next; timer != NULL; timer = next) {
        next = timer->next;
        if (timer->process == p && (timer->kind == TIMER_POSIX || (timer->kind == TIMER_ALARM && !at_exec)))
            timer_free(timer);
    }
}

/* --- firing -------------------------------------------------------------------------------------------------- */

static void pipe_path(const struct timer *timer, char path[PATH_BYTES])
{
    (void)snprintf(path, PATH_BYTES, "%s/net/timer%u", engine.folder, (unsigned)timer->number);
}

/* -1: the program has closed it. */
static int open_to_write(const struct timer *timer)
{
    char path[PATH_BYTES];
    pipe_path(timer, path);
    return open(path, O_WRONLY | O_NONBLOCK | O_CLOEXEC);
}

/* Adds to the count in the pipe; 0 empties it. False: the program has closed it. */
static bool count_expirations(const struct timer *timer, uint64_t count)
{
    char path[PATH_BYTES];
    uint64_t unread = 0;
    pipe_path(timer, path);
    int in = open_to_write(timer);
    if (in < 0)
        return false;
    int out = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    unread = read(out, &unread, sizeof unread) > 0 ? unread + count : count;
    engine_need(count == 0 || write(in, &unread, sizeof unread) > 0, "fire a timer");
    (void)close(in);
    (void)close(out);
    return true;
}

static void send_signal(const struct timer *timer)
{
    siginfo_t info = {.si_signo = timer->event.signal, .si_code = SI_TIMER};
    memcpy(&info.si_value, &timer->event.value, sizeof info.si_value);
    if (timer->event.notify == SIGEV_THREAD_ID)
        (void)syscall(SYS_rt_tgsigqueueinfo, timer->process->pid, real_id(timer->node, timer->event.thread),
                      info.si_signo, &info);
    else if (timer->event.notify != SIGEV_NONE)
        (void)syscall(SYS_rt_sigqueueinfo, timer->process->pid, info.si_signo, &info);
    threads_may_have_signal(timer->node, timer->process);
}

bool timers_fire(struct node *n)
{
    bool has_fired = false;
    for (struct timer *timer = timers, *next; timer != NULL; timer = next) {
        next = timer->next;
        if (timer->node != n || timer->due > engine.now)
            continue;
        int64_t count = timer->interval == 0 ? 1 : 1 + (engine.now - timer->due) / timer->interval;
        timer->due = timer->interval == 0 ? NS_NEVER : timer->due + count * timer->interval;
        has_fired = timer->has_fired = true;
        node_changed(n);
        if (timer->kind != TIMER_FILE)
            send_signal(timer);
        else if (!count_expirations(timer, (uint64_t)count))
            timer_free(timer);
    }
    return has_fired;
}

void timers_follow_step(const struct node *n, ns amount)
{
    for (struct timer *timer = timers; timer != NULL; timer = timer->next)
        if (timer->node == n && timer->is_absolute && is_wall_clock(timer->clock) && timer->due != NS_NEVER &&
            timer->due > engine.now)
            timer->due -= amount;
}

ns timers_next(void)
{
    ns next = NS_NEVER;
    for (const struct timer *timer = timers; timer != NULL; timer = timer->next)
        next = is_paused(timer->node) ? next : earlier(next, timer->due);
    return next;
}

/* --- setting ------------------------------------------------------------------------------------------------- */

static ns time_left(const struct timer *timer) { return timer->due == NS_NEVER ? 0 : timer->due - engine.now; }

/* A setting is an interval and then a value: a struct itimerspec, or a struct itimerval for an alarm. */
static enum next tell_setting(struct thread *t, const struct timer *timer, uint64_t setting)
{
    if (timer != NULL && setting != 0) {
        poke_time(t, setting, timer->interval, timer->kind == TIMER_ALARM ? NS_PER_US : 1);
        poke_time(t, setting + 16, time_left(timer), timer->kind == TIMER_ALARM ? NS_PER_US : 1);
    }
    return answer(t, timer == NULL ? -EINVAL : 0);
}

/* Computing takes no time, so a timer on the processor's time never fires. */
static enum next set_timer(struct thread *t, struct timer *timer, bool is_absolute, uint64_t setting, uint64_t old)
{
    if (timer == NULL)
        return answer(t, -EINVAL);
    ns unit = timer->kind == TIMER_ALARM ? NS_PER_US : 1, value = peek_time(t, setting + 16, unit);
    ns interval = peek_time(t, setting, unit);
    (void)tell_setting(t, timer, old);
    timer->interval = interval;
    timer->is_absolute = is_absolute;
    timer->due = is_absolute ? deadline_at(t->node, timer->clock, value) : engine.now + value;
    if (value == 0 || is_processor_clock(timer->clock))
        timer->due = NS_NEVER;
    if (timer->kind == TIMER_FILE && timer->has_fired)
        (void)count_expirations(timer, 0);
    timer->has_fired = false;
    return GOES_ON;
}

static struct timer *interval_timer(const struct thread *t, uint64_t which)
{
    struct timer *timer = timer_find(t, TIMER_ALARM, which);
    if (timer == NULL)
        timer = timer_new(t, TIMER_ALARM, which == ITIMER_REAL ? CLOCK_MONOTONIC : CLOCK_PROCESS_CPUTIME_ID);
    timer->id = which;
    return timer;
}

enum next call_alarm(struct thread *t)
{
    struct timer *timer = interval_timer(t, ITIMER_REAL);
    ns left = time_left(timer), length = (uint32_t)t->call.arg[0] * NS_PER_S;
    timer->interval = 0;
    timer->due = length == 0 ? NS_NEVER : engine.now + length;
    return answer(t, (left + NS_PER_S - 1) / NS_PER_S);
}

enum next call_setitimer(struct thread *t)
{
    return set_timer(t, interval_timer(t, (uint32_t)t->call.arg[0]), false, t->call.arg[1], t->call.arg[2]);
}

enum next call_getitimer(struct thread *t)
{
    return tell_setting(t, interval_timer(t, (uint32_t)t->call.arg[0]), t->call.arg[1]);
}

enum next call_timer_create(struct thread *t)
{
    struct timer *timer = timer_new(t, TIMER_POSIX, (int)t->call.arg[0]);
    timer->id = timer->event.value = timer->number;
    (void)peek(t, t->call.arg[1], &timer->event, sizeof timer->event);
    return answer(t, poke(t, t->call.arg[2], &timer->number, sizeof timer->number) ? 0 : -EFAULT);
}

static struct timer *posix_timer(const struct thread *t)
{
    return timer_find(t, TIMER_POSIX, (uint32_t)t->call.arg[0]);
}

enum next call_timer_settime(struct thread *t)
{
    return set_timer(t, posix_timer(t), t->call.arg[1] & TIMER_ABSTIME, t->call.arg[2], t->call.arg[3]);
}

enum next call_timer_gettime(struct thread *t) { return tell_setting(t, posix_timer(t), t->call.arg[1]); }

enum next call_timer_delete(struct thread *t)
{
    struct timer *timer = posix_timer(t);
    if (timer == NULL)
        return answer(t, -EINVAL);
    timer_free(timer);
    return answer(t, 0);
}

/* The engine is not told of a close. It looks each time that the number of timers may have doubled. */
static void free_closed_timers(void)
{
    enum { FEW = 16 };
    static uint32_t calls_left = FEW;
    if (--calls_left > 0)
        return;
    calls_left = FEW;
    for (struct timer **link = &timers, *timer; (timer = *link) != NULL;) {
        const int fd = timer->kind == TIMER_FILE ? open_to_write(timer) : -1;
        if (timer->kind == TIMER_FILE && fd < 0) {
            *link = timer->next;
            free(timer);
            continue;
        }
        (void)close(fd);
        calls_left++;
        link = &timer->next;
    }
}

enum next call_timerfd_create(struct thread *t)
{
    char path[PATH_BYTES] = {0};
    struct stat st = {0};
    free_closed_timers();
    struct timer *timer = timer_new(t, TIMER_FILE, (int)t->call.arg[0]);
    pipe_path(timer, path);
    engine_need(mkfifo(path, 0600) == 0 && stat(path, &st) == 0, "make a timer");
    timer->id = st.st_ino;
    (void)INJECT(t, SYS_openat, (uint64_t)AT_FDCWD, scratch(t, 0, path, sizeof path),
                 O_RDWR | (t->call.arg[1] & (O_NONBLOCK | O_CLOEXEC)));
    return GOES_ON;
}

static struct timer *file_timer(const struct thread *t)
{
    struct stat st;
    return descriptor_stat(t, t->call.arg[0], &st) ? timer_find(t, TIMER_FILE, st.st_ino) : NULL;
}

enum next call_timerfd_settime(struct thread *t)
{
    enum { CANCEL_ON_SET = 2 };
    if (t->call.arg[1] & CANCEL_ON_SET)
        engine_note_lack(t->node, "the timer flag TFD_TIMER_CANCEL_ON_SET (accepted)");
    return set_timer(t, file_timer(t), t->call.arg[1] & TIMER_ABSTIME, t->call.arg[2], t->call.arg[3]);
}

enum next call_timerfd_gettime(struct thread *t) { return tell_setting(t, file_timer(t), t->call.arg[1]); }

#endif
