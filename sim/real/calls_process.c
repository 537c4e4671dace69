/* SPDX-License-Identifier: MIT
 *
 * calls_process.c - process ids, signals, and what a program may know of its machine.
 *
 * Programs see virtual process ids (threads.c), so these handlers translate ids in arguments and results. A signal
 * reaches only processes of the sender's node. The machine always shows one core and 8 GB, and its random bytes come
 * from the node's own generator, so that runs repeat. engine_part.h explains handlers.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sched.h>
#include <sys/prctl.h>
#include <sys/utsname.h>

/* --- ids ----------------------------------------------------------------------------------------------------- */

enum next call_getpid(struct thread *t) { return answer(t, t->process->id); }
enum next call_gettid(struct thread *t) { return answer(t, t->id); }

/* A dead process's real id may have gone to a stranger, so only living threads of the same node are found. */
static struct thread *living(const struct thread *t, int id)
{
    pid_t tid = id == 0 ? t->tid : real_id(t->node, id);
    FOR_THREADS (u, t->node)
        if (u->tid == tid)
            return u;
    return NULL;
}

static enum next answer_id(struct thread *t, int64_t result)
{
    return answer(t, result > 0 ? virtual_id((pid_t)result) : result);
}

static int64_t run_on_process(struct thread *t, struct call call)
{
    const struct thread *target = living(t, (int)call.arg[0]);
    return target == NULL ? -ESRCH : run_call(t, with_arg(call, 0, (uint64_t)target->process->pid));
}

enum next call_getppid(struct thread *t) { return answer_id(t, run_call(t, t->call)); }
enum next call_with_id(struct thread *t) { return answer_id(t, run_on_process(t, t->call)); }

enum next call_setpgid(struct thread *t)
{
    pid_t group = real_id(t->node, (int)t->call.arg[1]);
    if (group == 0 && (int)t->call.arg[1] != 0)
        return answer(t, -EPERM);
    return answer(t, run_on_process(t, with_arg(t->call, 1, (uint64_t)group)));
}

/* A server that gives up root must still reach the run's copies, which keep the owners and modes of their originals. */
enum next call_setuid(struct thread *t)
{
    (void)t;
    if (geteuid() == 0)
        engine_need(chmod(engine.workspace->root, 0711) == 0 && chmod(engine.folder, 0711) == 0,
                    "open the run's folder to another user");
    return GOES_ON;
}

/* --- signals ------------------------------------------------------------------------------------------------- */

/* The kernel would stop a process at its own pace. So it never sees SIGSTOP, and the engine stops running it. */
static void expect_signal(struct thread *target, int signal)
{
    struct process *p = target->process;
    if (signal == SIGSTOP)
        p->is_stopped = true;
    else if (signal != 0)
        target->may_have_signal = true;
    if (signal == SIGCONT)
        p->is_stopped = p->has_reported_stop = false;
}

int take_stopped_child(const struct thread *t, int id)
{
    FOR_THREADS (u, t->node) {
        struct process *p = u->process;
        if (p->parent == t->process && p->is_stopped && !p->has_reported_stop && (id <= 0 || id == p->id)) {
            p->has_reported_stop = true;
            return p->id;
        }
    }
    return 0;
}

static enum next send_signal(struct thread *t, struct call call, int signal)
{
    if (signal == SIGSTOP) {
        engine_note_lack(t->node, "SIGCHLD and waitid for a stopped process");
        threads_may_have_signal(t->node, NULL); /* so that a parent in wait4 asks again */
        (void)answer(t, 0);
        return park(t, THREAD_READY, NS_NEVER);
    }
    (void)run_call(t, call);
    if (signal == SIGKILL)
        threads_reap_killed(t->node);
    return GOES_ON;
}

/* Workers share their files, so a pid file can name another one's process. They can ask whether it lives. */
static int signal_other_worker(const struct thread *t, int id, int signal)
{
    for (uint32_t i = 0; i < engine.plan->n_nodes && real_is_worker(engine.plan, t->node->index); i++) {
        if (!real_is_worker(engine.plan, i) || !node_has_id(&engine.node[i], id))
            continue;
        if (signal == 0)
            return 0;
        engine_note_lack(t->node, "a signal to a process of another node (refused)");
        return -EPERM;
    }
    return -ESRCH;
}

/* A negative id names a group, and 0 the caller's own. No group reaches beyond the node, which has its own session. */
enum next call_kill(struct thread *t)
{
    int id = (int)t->call.arg[0], signal = (int)t->call.arg[1];
    pid_t target = id == 0 ? getpgid(t->tid) : id == INT_MIN ? 0 : real_id(t->node, abs(id));
    bool is_found = false;
    FOR_THREADS (u, t->node)
        if (target > 0 && (id > 0 ? u->process->pid == target || u->tid == target : getpgid(u->tid) == target)) {
            expect_signal(u, signal);
            is_found = true;
        }
    if (!is_found && node_has_id(t->node, id)) /* a zombie */
        return answer(t, 0);
    if (!is_found)
        return answer(t, signal_other_worker(t, id, signal));
    return send_signal(t, with_arg(t->call, 0, (uint64_t)(int64_t)(id > 0 ? target : -target)), signal);
}

static enum next signal_thread(struct thread *t, int id, uint64_t signal)
{
    struct thread *target = id > 0 ? living(t, id) : NULL;
    if (target == NULL)
        return answer(t, -ESRCH);
    expect_signal(target, (int)signal);
    return send_signal(t, (struct call){SYS_tgkill, {(uint64_t)target->process->pid, (uint64_t)target->tid, signal}},
                       (int)signal);
}

enum next call_tkill(struct thread *t) { return signal_thread(t, (int)t->call.arg[0], t->call.arg[1]); }
enum next call_tgkill(struct thread *t) { return signal_thread(t, (int)t->call.arg[1], t->call.arg[2]); }

/* --- births and deaths --------------------------------------------------------------------------------------- */

enum next call_clone(struct thread *t)
{
    const uint64_t pidfd = 0x1000, namespaces = 0x7E020000; /* CLONE_PIDFD, and the CLONE_NEW flags */
    if (t->call.arg[0] & (CLONE_UNTRACED | namespaces))
        return call_is_lacking(t, " for an untraced process or a namespace");
    return t->call.arg[0] & pidfd ? answer(t, -EINVAL) : GOES_ON;
}

/* The kernel reports the end of a main thread only after all others, so it waits to be the last. */
enum next call_exit(struct thread *t)
{
    return t->tid == t->process->pid && t->process->threads > 1 ? wait_and_repeat(t, THREAD_HELD, NS_NEVER) : GOES_ON;
}

/* The stop itself tells thread_wait() that other threads are about to end. */
enum next call_exit_group(struct thread *t)
{
    (void)t;
    return GOES_ON;
}

/* These options would hide the program from the engine, or give it the real cycle counter. */
enum next call_prctl(struct thread *t)
{
    switch ((int)t->call.arg[0]) {
    case PR_SET_DUMPABLE:
    case PR_SET_PTRACER:
    case PR_SET_TSC: return answer(t, 0);
    case PR_SET_SECCOMP: engine_note_lack(t->node, "a seccomp filter (refused)"); return answer(t, -EINVAL);
    default: return GOES_ON;
    }
}

/* --- the machine --------------------------------------------------------------------------------------------- */

enum next call_getrandom(struct thread *t)
{
    size_t size = t->call.arg[1] < 1 << 20 ? t->call.arg[1] : 1 << 20;
    poke_random(t, t->call.arg[0], size);
    return answer(t, (int64_t)size);
}

enum next call_uname(struct thread *t)
{
    struct utsname names;
    (void)uname(&names);
    (void)snprintf(names.nodename, sizeof names.nodename, "%s", name_of(t->node));
    return answer(t, poke(t, t->call.arg[0], &names, sizeof names) ? 0 : -EFAULT);
}

enum next call_sysinfo(struct thread *t)
{
    enum { UPTIME = 0, ALL_MEMORY = 4, FREE_MEMORY = 5, MEMORY_UNIT = 13, WORDS = 14 };
    const int64_t info[WORDS] = {[UPTIME] = (engine.now + clock_origin(t->node, 1)) / NS_PER_S,
                                 [ALL_MEMORY] = INT64_C(8) << 30,
                                 [FREE_MEMORY] = INT64_C(4) << 30,
                                 [MEMORY_UNIT] = 1};
    return answer(t, poke(t, t->call.arg[0], info, sizeof info) ? 0 : -EFAULT);
}

/* Go and Java run differently on two cores, so programs see one. */
enum next call_sched_getaffinity(struct thread *t)
{
    const uint64_t first_core = 1;
    return answer(t, (uint32_t)t->call.arg[1] >= 8 && poke(t, t->call.arg[2], &first_core, 8) ? 8 : -EINVAL);
}

enum next call_getcpu(struct thread *t)
{
    poke_zeros(t, t->call.arg[0], 4);
    poke_zeros(t, t->call.arg[1], 4);
    return answer(t, 0);
}

enum next call_getpriority(struct thread *t) { return answer(t, 20); /* the kernel's word for a nice value of 0 */ }

enum next call_sched_getparam(struct thread *t)
{
    poke_zeros(t, t->call.arg[1], 4);
    return answer(t, 0);
}

#endif
