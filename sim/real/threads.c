/* SPDX-License-Identifier: MIT
 *
 * threads.c - runs one thread until it waits, and follows its forks, signals and death.
 *
 * The kernel ends the threads of a process at its own pace. The engine waits for each such death at once, so that none
 * is seen a moment later in one run than in the next.
 *
 * thread_run() is the ptrace loop: it resumes the thread, waits for its next stop, and passes that to take_stop(),
 * until a handler parks the thread (engine_part.h). An ended thread stays in its list as THREAD_GONE until
 * threads_sweep(), so pointers to it stay valid. Any call of thread_wait() can end a thread.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sched.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

/* The kernel's internal restart errors, and the stop signal at the exit of a system call. */
enum { ERESTARTSYS = 512, ERESTARTNOHAND = 514, CALL_ENDS = SIGTRAP | 0x80 };

/* --- ids ----------------------------------------------------------------------------------------------------- */

/* Redis seeds itself from its process id, so programs see virtual ones. They lie above all real ids, so a number shows
 * which kind it is: libc keeps the real id of a thread, and passes it to tgkill. */
enum { IDS_END = FIRST_ID + IDS_PER_NODE * (REAL_NODES_MAX + 1) };
static int *counterpart; /* maps real ids to virtual ids and back; 0: none. Only the pages that are used take memory */

static int counterpart_of(int id) { return counterpart != NULL && id > 0 && id < IDS_END ? counterpart[id] : 0; }

pid_t real_id(const struct node *n, int id)
{
    if (id < FIRST_ID)
        id = counterpart_of(id);
    return id >= FIRST_ID && (uint32_t)(id - FIRST_ID) / IDS_PER_NODE == n->index ? counterpart_of(id) : 0;
}

int virtual_id(pid_t pid) { return pid < FIRST_ID && counterpart_of(pid) != 0 ? counterpart_of(pid) : 1; }

/* --- births and deaths --------------------------------------------------------------------------------------- */

struct thread *thread_new(struct node *n, struct process *p, pid_t tid)
{
    struct thread *t = engine_alloc(sizeof *t), **last = &n->threads;
    *t = (struct thread){.node = n, .process = p, .tid = tid, .state = THREAD_READY};
    t->id = (int)(FIRST_ID + IDS_PER_NODE * n->index + ++n->n_ids);
    t->deadline = t->spins_since = NS_NEVER;
    if (p == NULL) {
        t->process = engine_alloc(sizeof *p);
        *t->process = (struct process){.pid = tid, .id = t->id, .pidfd = (int)syscall(SYS_pidfd_open, (long)tid, 0L)};
        t->process->started_at = engine.now;
        clock_pass_microsecond(n);
        if (n->processes == NULL)
            n->processes = t->process;
        else
            n->last_process->next = t->process;
        n->last_process = t->process;
    }
    while (*last != NULL)
        last = &(*last)->next;
    *last = t;
    t->process->threads++;
    n->n_threads++;
    if (counterpart == NULL)
        counterpart = engine_alloc(IDS_END * sizeof *counterpart);
    ASSERT(tid < FIRST_ID);
    counterpart[tid] = t->id;
    counterpart[t->id] = tid;
    if (++engine.n_threads > THREADS_MAX)
        engine_stop(TROUBLE_UNDECIDED, n, "started too many processes or threads; a run can have %d at once",
                    THREADS_MAX);
    if (n->n_ids == IDS_PER_NODE - 1)
        engine_stop(TROUBLE_UNDECIDED, n, "started %d processes or threads, which is the limit", IDS_PER_NODE);
    return t;
}

void threads_may_have_signal(struct node *n, const struct process *p)
{
    node_changed(n);
    FOR_THREADS (t, n)
        t->may_have_signal |= p == NULL || t->process == p;
}

static void end_vfork(struct thread *t)
{
    if (t->vfork_parent != NULL && t->vfork_parent->state == THREAD_HELD)
        t->vfork_parent->state = THREAD_READY;
    t->vfork_parent = NULL;
}

static void forget(struct thread *t)
{
    struct node *n = t->node;
    t->state = THREAD_GONE;
    n->n_threads--;
    engine.n_threads--;
    t->process->threads--;
    node_changed(n);
    end_vfork(t);
    FOR_THREADS (u, n) {
        u->vfork_parent = u->vfork_parent == t ? NULL : u->vfork_parent;
        if (u->process == t->process && u->process->threads == 1 && u->state == THREAD_HELD && u->repeats)
            u->state = THREAD_READY; /* a main thread that waited to be the last */
    }
}

static void has_ended(struct thread *t, int status)
{
    struct node *n = t->node;
    forget(t);
    if (t->tid == n->first_pid)
        n->status = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    if (t->process->threads == 0) {
        (void)close(t->process->pidfd);
        t->process->pidfd = -1;
        process_has_ended(t->process);
        timers_forget(t->process, false);
        threads_may_have_signal(n, NULL); /* SIGCHLD */
        engine_count_cpu(t->process);
        if (n->is_stopping)
            node_terminate(n);
    }
    if (n->n_threads == 0)
        node_ended(n);
}

void threads_sweep(struct node *n)
{
    for (struct thread **link = &n->threads, *t; (t = *link) != NULL;) {
        if (t->state != THREAD_GONE) {
            link = &t->next;
            continue;
        }
        *link = t->next;
        free(t);
    }
}

static struct thread *find_thread(pid_t tid)
{
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        FOR_THREADS (t, &engine.node[i])
            if (t->tid == tid)
                return t;
    return NULL;
}

static bool may_end_others(const struct thread *t)
{
    switch (t->call.number) {
    case SYS_exit_group:
    case SYS_execve:
    case SYS_execveat:
    case SYS_kill:
    case SYS_tkill:
    case SYS_tgkill: return true;
    default: return t != engine.running || t->takes_signal;
    }
}

/* To wait for one thread is much cheaper than to wait for any, but the kernel reports a main thread's end only after
 * those of the others. If they are killed from outside, the next tick interrupts the first wait. */
int thread_wait(struct thread *t)
{
    for (pid_t awaited = may_end_others(t) ? -1 : t->tid;; awaited = -1) {
        int status = 0;
        engine_watch(t->node);
        pid_t tid = waitpid(awaited, &status, __WALL);
        engine_need(tid > 0 || errno == EINTR, "wait for a program");
        struct thread *other = tid == t->tid ? t : tid > 0 ? find_thread(tid) : NULL;
        if (other != NULL && other != t && WIFSTOPPED(status) && status >> 16 == PTRACE_EVENT_EXEC) {
            t->tid = tid; /* a thread that calls execve takes the place of the main thread */
            forget(other);
            other = t;
        }
        if (other != NULL && !WIFSTOPPED(status))
            has_ended(other, status);
        if (other == NULL && tid > 0 && WIFSTOPPED(status))
            engine.early_thread = tid;
        if (other == t)
            return status;
    }
}

/* A thread that was killed no longer counts as stopped, so ptrace does not find it. */
void threads_reap_killed(struct node *n)
{
    uint64_t message;
    for (uint32_t before = 0; before != n->n_threads;) {
        before = n->n_threads;
        FOR_THREADS (t, n)
            if (!try_trace(t, PTRACE_GETEVENTMSG, 0, (uintptr_t)&message))
                (void)thread_wait(t);
    }
}

/* --- running ------------------------------------------------------------------------------------------------- */

static enum next has_forked(struct thread *t, int event)
{
    uint64_t tid = 0;
    if (!try_trace(t, PTRACE_GETEVENTMSG, 0, (uintptr_t)&tid))
        return GOES_ON;
    processor_read_call(t);
    bool is_thread = t->call.number == SYS_clone && t->call.arg[0] & CLONE_THREAD;
    struct thread *child = thread_new(t->node, is_thread ? t->process : NULL, (pid_t)tid);
    if (engine.early_thread != child->tid)
        (void)thread_wait(child);
    engine.early_thread = 0;
    child->process->mapped = t->process->mapped;
    child->process->is_static = t->process->is_static;
    child->process->stops_at_close = t->process->stops_at_close;
    if (!is_thread) {
        child->process->parent = t->process;
        memcpy(child->process->title, t->process->title, sizeof t->process->title);
    }
    t->fork_result = is_thread ? 0 : child->id;
    if (event != PTRACE_EVENT_VFORK)
        return GOES_ON;
    child->vfork_parent = t;
    return park(t, THREAD_HELD, NS_NEVER);
}

static void has_executed(struct thread *t)
{
    if (t->tid == t->node->first_pid)
        t->node->has_started = true;
    process_read_title(t->process, t->process->title);
    t->process->mapped = 0;
    timers_forget(t->process, true);
    end_vfork(t);
    trace(t, PTRACE_SYSCALL, 0, 0);
    (void)thread_wait(t);
    if (t->state == THREAD_GONE)
        return;
    processor_read_call(t);
    vdso_install(t);
    t->has_changed_arguments = false;
}

/* A signal handler interrupts a parked call. The kernel then decides between EINTR and a restart. */
static void interrupt_call(struct thread *t)
{
    t->repeats = false;
    if (t->call_ends == NOT_BEGUN)
        return;
    if (t->rest != 0)
        poke_time(t, t->rest, t->call_ends > engine.now ? t->call_ends - engine.now : 0, 1);
    if (t->moved > 0)
        processor_answer(t, (int64_t)t->moved);
    else
        processor_interrupt(t, t->restarts ? ERESTARTSYS : ERESTARTNOHAND);
    t->moved = 0;
}

/* Handles a stop for a signal. Returns the signal to deliver, or 0. */
static int has_signal(struct thread *t, int signal)
{
    struct node *n = t->node;
    siginfo_t info;
    if (signal == SIGSEGV && processor_emulate_counter(t, (uint64_t)(engine.now + clock_origin(n, 1)) + ++n->ticks))
        return 0;
    if (signal == SIGTERM && n->is_stopping)
        t->process->has_had_sigterm = true;
    if (signal == SIGXFSZ)
        engine_stop(TROUBLE_UNDECIDED, n, "wrote to a file of more than %u MB; `limit megabytes N` allows more",
                    (unsigned)file_megabytes());
    if (try_trace(t, PTRACE_GETSIGINFO, 0, (uintptr_t)&info) &&
        (info.si_code == SI_USER || info.si_code == SI_TKILL || signal == SIGCHLD)) {
        info.si_pid = virtual_id(info.si_pid);
        trace(t, PTRACE_SETSIGINFO, 0, (uintptr_t)&info);
    }
    node_changed(n);
    if (t->repeats && proc_number(t, "status", "SigCgt:\t", 16) >> (signal - 1) & 1)
        interrupt_call(t);
    return signal;
}

/* A wait that is over, and whose result is known, needs no further stop. */
static void finish_wait(struct thread *t, bool is_in_vain)
{
    const bool is_futex = t->state == THREAD_WAITS_ON_FUTEX || t->is_woken;
    const bool times_out = (is_futex || is_in_vain || t->state == THREAD_SLEEPS) && t->deadline < engine.now;
    if (!t->repeats || !(t->is_woken || times_out))
        return;
    if (is_futex && !t->is_woken)
        wait_has_run_out(t);
    processor_answer(t, is_futex && !t->is_woken ? -ETIMEDOUT : 0);
    t->repeats = t->is_woken = false;
}

static enum next take_stop(struct thread *t, int status, int *signal)
{
    int event = status >> 16;
    if (event == PTRACE_EVENT_SECCOMP) {
        processor_read_call(t);
        return calls_handle(t);
    }
    if (event == PTRACE_EVENT_EXEC) {
        has_executed(t);
    } else if (event != 0) {
        return has_forked(t, event);
    } else if (WSTOPSIG(status) == CALL_ENDS && t->has_changed_arguments) {
        processor_answer(t, processor_result(t));
        t->has_changed_arguments = false;
    } else if (WSTOPSIG(status) == CALL_ENDS) {
        processor_set_result(t, t->fork_result);
        t->fork_result = 0;
    } else {
        *signal = has_signal(t, WSTOPSIG(status));
    }
    return GOES_ON;
}

void thread_run(struct thread *t)
{
    struct node *n = t->node;
    int signal = 0;
    ASSERT(t->state != THREAD_GONE && t->state != THREAD_HELD);
    const bool is_in_vain = wait_is_in_vain(t);
    finish_wait(t, is_in_vain);
    if (!t->repeats)
        node_changed(n);
    t->state = THREAD_READY;
    t->deadline = NS_NEVER;
    t->may_have_signal = false;
    vdso_show_time(n);
    /* A thread that is already in a busy wait gets a smaller budget of clock readings. */
    if (t->spins_since != NS_NEVER && n->shared->readings > READINGS / 20)
        n->shared->readings = READINGS / 20;
    if (is_in_vain && t->repeats) {
        (void)park(t, THREAD_WAITS, t->call_ends);
        return;
    }
    engine.running = t;
    for (enum next next = GOES_ON; next == GOES_ON && t->state != THREAD_GONE;) {
        if (t->put_off_signal != 0)
            (void)syscall(SYS_tgkill, t->process->pid, t->tid, t->put_off_signal);
        t->put_off_signal = 0;
        trace(t, t->fork_result != 0 || t->has_changed_arguments ? PTRACE_SYSCALL : PTRACE_CONT, 0, (uint64_t)signal);
        t->takes_signal = signal != 0;
        signal = 0;
        int status = thread_wait(t);
        if (t->state != THREAD_GONE)
            next = take_stop(t, status, &signal);
    }
    engine.running = NULL;
    if (t->state != THREAD_GONE)
        return;
    threads_reap_killed(n);
    futexes_wake_changed(n, t->process); /* the kernel has cleared the word that pthread_join waits on */
}

#endif
