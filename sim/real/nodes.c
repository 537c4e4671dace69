/* SPDX-License-Identifier: MIT
 *
 * nodes.c - starts a node's command under ptrace, and ends its processes.
 *
 * node_start() forks. The child resets what it has inherited, asks to be traced, installs the seccomp filter, and runs
 * `sh -c COMMAND`. A crash sends SIGKILL to all of a node's processes. A deployment sends SIGTERM, and SIGKILL after a
 * grace period. This file also follows the replicas' log lines, to learn which is the primary.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/wait.h>

/* CANNOT_TRACE is an exit status of the child. */
enum { OWN_VARIABLES = 5, CANNOT_TRACE = 125 };
#define NEW_START NS_PER_S /* after the end of a node in a deployment */

uint64_t node_random(struct node *n) { return split_mix(n->random += UINT64_C(0x9E3779B97F4A7C15)); }

static void make_home(const struct node *n)
{
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "%s/home/%s", engine.folder, name_of(n));
    int home = folder_make(AT_FDCWD, path);
    (void)snprintf(path, sizeof path, "%s/%s", engine.workspace->data, name_of(n));
    int data = folder_open(AT_FDCWD, path);
    engine_need(home >= 0 && (data < 0 || folder_copy(data, home)), "make a node's folder");
    (void)close(home);
    (void)close(data);
}

void node_prepare(struct node *n, uint32_t index)
{
    n->index = index;
    n->restarts_at = NS_NEVER;
    n->command = index < engine.plan->n_nodes ? engine.plan->node[index].command : NULL;
    n->random = split_mix(index + 1);
    /* With equal clocks, the members of etcd draw equal seeds and split the vote for ever. */
    n->wall_offset = 37003 * (ns)index - engine.plan->head_start;
    make_home(n);
    vdso_make(n);
    output_open(n);
}

static void limit(int resource, rlim_t soft, rlim_t hard)
{
    struct rlimit now = {0};
    (void)syscall(SYS_prlimit64, 0L, (long)resource, NULL, &now);
    now.rlim_max = hard < now.rlim_max ? hard : now.rlim_max;
    now.rlim_cur = soft < now.rlim_max ? soft : now.rlim_max;
    (void)syscall(SYS_prlimit64, 0L, (long)resource, &now, NULL);
}

/* What a program inherits must not depend on how Fencepost was started. */
static bool leave_engine(const struct node *n, const char *folder)
{
    const rlim_t largest_file = (rlim_t)file_megabytes() << 20;
    int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
    int output = n->index == engine.plan->n_nodes ? output_for_final_command() : n->terminal;
    sigset_t none;
    if (setsid() < 0 || chdir(folder) != 0 || dup2(nothing, 0) < 0 || dup2(output, 1) < 0 || dup2(n->terminal, 2) < 0)
        return false;
    close_descriptors_but(2, 2);
    for (int number = 1; number < 32; number++)
        (void)signal(number, SIG_DFL);
    (void)sigemptyset(&none);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);
    limit(RLIMIT_CORE, 0, 0);
    limit(RLIMIT_NOFILE, 1024, 4096);
    limit(RLIMIT_FSIZE, largest_file, largest_file);
    return true;
}

[[noreturn]] static void become_node(const struct node *n, pid_t parent)
{
    const struct workspace *w = engine.workspace;
    static char own[OWN_VARIABLES][PATH_MAX + 8];
    const char *variables[OWN_VARIABLES + VARIABLES_MAX + 1] = {0};
    uint32_t n_variables = w->n_variables;
    (void)snprintf(own[0], sizeof *own, "HOME=%s/home/%s", engine.folder, name_of(n));
    (void)snprintf(own[1], sizeof *own, "TMPDIR=%s/home/%s", engine.folder, name_of(n));
    (void)snprintf(own[2], sizeof *own, "NAME=%s", name_of(n));
    (void)snprintf(own[3], sizeof *own, "ADDRESS=192.0.2.%u", (unsigned)n->index + 1);
    (void)snprintf(own[4], sizeof *own, "HERE=%s", w->here);
    memcpy(variables, w->variable, sizeof w->variable);
    for (uint32_t i = 0; i < OWN_VARIABLES; i++) {
        bool is_set = false;
        for (uint32_t k = 0; k < w->n_variables; k++)
            is_set |= strncmp(variables[k], own[i], strcspn(own[i], "=") + 1) == 0;
        if (!is_set)
            variables[n_variables++] = own[i];
    }
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent ||
        !leave_engine(n, engine.plan->servers >> n->index & 1 ? own[0] + strlen("HOME=") : engine.work))
        _exit(1);
    if (syscall(SYS_ptrace, (long)PTRACE_TRACEME, 0L, 0L, 0L) != 0 || kill(getpid(), SIGSTOP) != 0)
        _exit(CANNOT_TRACE);
    (void)prctl(PR_SET_PDEATHSIG, 0); /* from here on PTRACE_O_EXITKILL does that */
    processor_trap_counter();
    if (!calls_install_filter())
        (void)syscall(SYS_exit_group, CANNOT_TRACE);
    (void)syscall(SYS_execve, "/bin/sh", (const char *[]){"sh", "-c", n->command, NULL}, variables);
    (void)syscall(SYS_exit_group, 1);
    abort();
}

void node_start(struct node *n)
{
    const uint64_t options = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK |
                             PTRACE_O_TRACEEXEC | PTRACE_O_TRACESYSGOOD | PTRACE_O_EXITKILL;
    pid_t parent = getpid();
    ASSERT(n->command != NULL);
    n->status = 0;
    n->has_started = false;
    n->restarts_at = NS_NEVER;
    n->first_pid = fork();
    engine_need(n->first_pid >= 0, "start a program");
    if (n->first_pid == 0)
        become_node(n, parent);
    struct thread *t = thread_new(n, NULL, n->first_pid);
    const char *shown = strchr(n->command, '\n') == NULL ? n->command : "a script of the library";
    if (is_recorded(n->index))
        engine_record(REAL_STARTS, n, shown)->process = n->n_threads > 1 ? t->id : 0;
    (void)thread_wait(t);
    engine_need(try_trace(t, PTRACE_SETOPTIONS, 0, options), "trace a program");
}

static void end_role(struct node *n)
{
    if (engine.roles.primaries >> n->index & 1)
        roles_follow(&engine.roles, engine_record(REAL_DEMOTED, n, ""));
}

/* A new primary can give way to an old one that never stepped down. Then the cluster's name leads back there. */
static void forget_standbys(const struct real_cluster *cluster)
{
    if (cluster->has_terms || (engine.roles.primaries & cluster->replicas) == 0)
        return;
    for (uint32_t rest = cluster->replicas; rest != 0; rest &= rest - 1)
        if (!engine.node[lowest_bit(rest)].was_primary)
            engine.roles.rank[lowest_bit(rest)] = 0;
}

void node_follow_role(struct node *n, const char *log_line)
{
    static uint32_t promotions;
    char term[24] = "";
    const struct real_cluster *cluster = real_cluster_of(engine.plan, n->index);
    const char *found = cluster == NULL ? NULL : strstr(log_line, cluster->primary);
    if (cluster != NULL && found == NULL &&
        (strstr(log_line, cluster->standby[0]) != NULL || strstr(log_line, cluster->standby[1]) != NULL)) {
        n->was_primary = false;
        end_role(n);
        forget_standbys(cluster);
    }
    if (found == NULL || engine.roles.primaries >> n->index & 1)
        return;
    found += strlen(cluster->primary);
    if (cluster->has_terms)
        (void)snprintf(term, sizeof term, "%.*s", (int)strspn(found, "0123456789"), found);
    struct real_event *e = engine_record(REAL_PROMOTED, n, term);
    e->number = n->was_primary ? engine.roles.rank[n->index] : ++promotions;
    n->was_primary = true;
    roles_follow(&engine.roles, e);
}

/* is_forced: a deployment has killed it. */
static void record_exit(struct node *n, int status, bool is_forced)
{
    const bool is_deployed = is_forced || n->is_stopping;
    if (is_recorded(n->index)) {
        struct real_event *e = engine_record(REAL_EXITS, n, "");
        e->number = (uint32_t)status;
        e->is_forced = is_forced;
    }
    n->is_stopping = false;
    if (is_deployed)
        n->restarts_at = engine.now + NEW_START;
    else if (n->index < engine.plan->n_nodes && engine.plan->node[n->index].restart > 0)
        n->restarts_at = engine.now + engine.plan->node[n->index].restart;
}

void node_ended(struct node *n)
{
    end_role(n);
    output_flush(n);
    segments_release(n);
    if (n->is_being_killed)
        return;
    if (!n->has_started && (n->status == CANNOT_TRACE || n->status == 128 + SIGSYS))
        engine_stop(TROUBLE_MACHINE, NULL,
                    "tracing is forbidden here: the system refuses ptrace or a seccomp filter. In a container, use the "
                    "default seccomp profile or add --cap-add SYS_PTRACE. Elsewhere, set kernel.yama.ptrace_scope to 0 "
                    "or 1, and do not run Fencepost under a debugger");
    if (!n->has_started && !n->is_stopping)
        engine_stop(TROUBLE_MACHINE, n, "could not be started with /bin/sh");
    record_exit(n, n->status, false);
}

/* A supervisor signals only the main process, which stops its own children. But a wrapper such as `sh -c` dies without
 * passing the signal on. So this is called again whenever a process ends, and signals those that it leaves behind.
 * None gets the signal twice, because many programs take the second for an order to stop at once. */
void node_terminate(struct node *n)
{
    n->is_stopping = true;
    FOR_THREADS (t, n) {
        struct process *p = t->process;
        if (p->has_had_sigterm || (p->parent != NULL && p->parent->threads > 0))
            continue;
        if (p->parent != NULL && p->parent->pid == n->first_pid && n->status == 128 + SIGTERM)
            n->first_pid = p->pid;
        p->has_had_sigterm = true;
        (void)kill(p->pid, SIGTERM);
        threads_may_have_signal(n, p);
    }
}

void node_end_grace(struct node *n)
{
    node_kill(n);
    record_exit(n, 128 + SIGKILL, true);
}

void node_kill_process(struct node *n, const struct process *p)
{
    (void)kill(p->pid, SIGKILL);
    threads_reap_killed(n);
    futexes_wake_changed(n, NULL);
    network_notice_closes();
}

/* `sh -c` stays the parent of its command, so a signal for the first process alone would not do. */
void node_kill(struct node *n)
{
    n->is_being_killed = true;
    n->is_stopping = false;
    n->restarts_at = NS_NEVER;
    FOR_THREADS (t, n)
        (void)kill(t->process->pid, SIGKILL);
    threads_reap_killed(n);
    ASSERT(n->n_threads == 0);
    while (waitpid(-1, NULL, __WALL | WNOHANG) > 0)
        continue; /* orphans come to the engine */
    n->is_being_killed = false;
    network_notice_closes();
}

#endif
