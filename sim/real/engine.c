/* SPDX-License-Identifier: MIT
 *
 * engine.c - the process that plays one run: its set-up, its main loop, its limits and its end.
 *
 * play_run() starts the servers, then the workers, and at last the final commands. Each phase uses the loop in play():
 * apply the faults that are due, deliver packets, and run each node until all its threads wait. If none of that did
 * anything, virtual time jumps to the next deadline. A real timer drives the watchdog, engine_watch(), which ends a run
 * whose virtual time no longer advances. engine_part.h defines the terms.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <grp.h>
#include <sched.h>
#include <stdarg.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>

#define SERVERS_RECOVER (5 * NS_PER_S)
#define FINAL_COMMAND_MAX (60 * NS_PER_S)
#define TICK (NS_PER_S / 4)      /* of real time */
#define PROGRESS (NS_PER_S / 10) /* of virtual time; a run that only creeps on has stalled too */

enum { NOTES_MAX = 64 };

struct engine engine;
static volatile sig_atomic_t is_told_to_stop, has_ticked;
static ns stalled; /* CPU time since virtual time last made progress */
static uint32_t n_file_events, n_file_bytes;

/* --- the end, and the limits --------------------------------------------------------------------------------- */

[[noreturn]] static void kill_all_and_exit(void)
{
    int status;
    if (engine.early_thread > 0)
        (void)kill(engine.early_thread, SIGKILL);
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        FOR_THREADS (t, &engine.node[i])
            (void)kill(t->process->pid, SIGKILL);
    for (pid_t pid; (pid = waitpid(-1, &status, __WALL)) > 0 || errno == EINTR;)
        if (pid > 0 && WIFSTOPPED(status))
            (void)kill(pid, SIGKILL); /* a new child that the engine did not know yet */
    _exit(0);
}

void engine_stop(enum real_trouble trouble, const struct node *n, const char *format, ...)
{
    char text[sizeof engine.run->problem.text];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    engine.run->problem.trouble = TROUBLE_NONE;
    real_complain(&engine.run->problem, trouble, n == NULL ? NONE32 : n->index, "%s%s%s", n == NULL ? "" : name_of(n),
                  n == NULL ? "" : " ", text);
    engine.run->end = engine.now;
    kill_all_and_exit();
}

void engine_need(bool good, const char *what)
{
    if (!good)
        engine_stop(TROUBLE_MACHINE, NULL, "cannot %s: %s", what, strerror(errno));
}

void *engine_alloc(size_t size)
{
    void *memory = calloc(1, size);
    engine_need(memory != NULL, "get memory");
    return memory;
}

static void on_signal(int number)
{
    if (number == SIGALRM)
        has_ticked = 1;
    else
        is_told_to_stop = 1;
}

/* The clock of a process can be read until its parent has waited for it. */
void engine_count_cpu(struct process *p)
{
    clockid_t clock;
    struct timespec used;
    if (clock_getcpuclockid(p->pid, &clock) != 0 || syscall(SYS_clock_gettime, (long)clock, &used) != 0)
        return;
    const ns total = used.tv_sec * NS_PER_S + used.tv_nsec;
    stalled += total - p->counted_cpu;
    p->counted_cpu = total;
}

/* A server such as RabbitMQ loads its code for a long time, and never waits meanwhile. */
static ns stall_limit(void)
{
    for (uint32_t i = 0; i < engine.plan->n_nodes; i++) {
        const struct thread *oldest = engine.node[i].threads;
        if (engine.plan->servers >> i & 1 && oldest != NULL && engine.now < oldest->process->started_at + NS_PER_S)
            return 5 * earlier(engine.plan->limits.stall, NS_NEVER / 10);
    }
    return engine.plan->limits.stall;
}

/* The limit counts CPU time, so that a busy machine changes no answer. A wait in the kernel counts by its length. */
void engine_watch(const struct node *n)
{
    if (is_told_to_stop)
        engine_stop(TROUBLE_UNDECIDED, NULL, "the run was interrupted");
    if (!has_ticked)
        return;
    has_ticked = 0;
    static struct process own; /* pid 0 stands for the engine itself */
    engine_count_cpu(&own);
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        FOR_THREADS (t, &engine.node[i])
            if (t->tid == t->process->pid)
                engine_count_cpu(t->process);
    const char *call = engine.running == NULL ? NULL : blocking_call(engine.running);
    if (call != NULL)
        stalled += TICK;
    if (stalled <= stall_limit() + TICK) /* the first tick also counts time from before the progress */
        return;
    if (call != NULL)
        engine_stop(TROUBLE_UNDECIDED, n, "is stuck in the system call %s, whose wait Fencepost does not simulate",
                    call);
    engine_stop(TROUBLE_UNDECIDED, n,
                "kept virtual time from moving for %llds of CPU time, as in a busy loop; if it only computes for "
                "long, add a line such as `limit stall 2m`",
                (long long)(stall_limit() / NS_PER_S));
}

static struct real_event *add_event(enum real_event_kind kind, const struct node *n, const char *text)
{
    struct real_run *run = engine.run;
    size_t size = strlen(text) + 1;
    struct real_event *e = &run->events[run->n_events];
    *e = (struct real_event){.at = engine.now, .text = run->n_text_bytes, .kind = (uint8_t)kind};
    e->node = (uint8_t)n->index;
    memcpy(run->texts + run->n_text_bytes, text, size);
    run->n_text_bytes += (uint32_t)size;
    run->n_events++;
    return e;
}

static void set_thread(struct real_event *e, struct thread *t)
{
    e->thread = t->id;
    e->waited = t->waited;
    e->slept = t->slept;
    t->slept = 0;
    t->ran_out = 0;
    t->latest = e;
}

struct real_event *engine_record(enum real_event_kind kind, const struct node *n, const char *text)
{
    const struct real_run *run = engine.run;
    if (run->n_events - n_file_events == engine.plan->limits.events ||
        strlen(text) >= engine.text_room - (run->n_text_bytes - n_file_bytes))
        engine_stop(TROUBLE_UNDECIDED, n,
                    "%s too much: a run has room for %u requests and lines; `limit events N` gives it more",
                    kind == REAL_PRINTS ? "printed" : "sent", (unsigned)engine.plan->limits.events);
    struct real_event *e = add_event(kind, n, text);
    if ((kind == REAL_SENDS || kind == REAL_PRINTS) && engine.running != NULL) {
        process_has_acted(engine.running->node, engine.running->process, e);
        set_thread(e, engine.running);
    }
    return e;
}

/* Most rules do not read these events, so a run goes on when their room is full. */
struct real_event *engine_record_file(struct thread *t, enum real_event_kind kind, const char *text)
{
    static const char last[] = "... more operations on files, which `limit events N` would show";
    if (engine.run->lacks_file_events)
        return NULL;
    const bool is_full = ++n_file_events == engine.plan->limits.events ||
                         strlen(text) + sizeof last >= engine.text_room - n_file_bytes;
    struct real_event *e = add_event(is_full ? REAL_FILE : kind, t->node, is_full ? last : text);
    n_file_bytes += (uint32_t)strlen(real_text(engine.run, e)) + 1;
    e->process = t->process->id;
    set_thread(e, t);
    engine.run->lacks_file_events = is_full;
    return is_full ? NULL : e;
}

void engine_note(const struct node *n, const char *format, ...)
{
    static uint64_t made[NOTES_MAX];
    static uint32_t n_made;
    char text[300];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    uint64_t note = hash_step(hash_text(text), n->index);
    for (uint32_t i = 0; i < n_made; i++)
        if (made[i] == note || n_made == NOTES_MAX)
            return;
    made[n_made++] = note;
    (void)engine_record(REAL_NOTE, n, text);
}

/* --- the main loop ------------------------------------------------------------------------------------------- */

static bool can_run(const struct thread *t)
{
    if (t->state == THREAD_HELD)
        return false;
    return t->state == THREAD_READY || t->may_have_signal || t->deadline < engine.now ||
           (t->state == THREAD_WAITS && t->seen != t->node->changes) ||
           (t->state == THREAD_WAITS_FOR_LOCK && t->seen != engine.changes);
}

/* While some threads hand work back and forth for many rounds, those that keep finding nothing ask less often. */
static bool skips_round(const struct thread *t, uint32_t round)
{
    enum { ROUNDS = 64, TRIES = 8 };
    return round > ROUNDS && round % ROUNDS != 0 && t->tries_in_vain >= TRIES && t->state != THREAD_READY &&
           !t->may_have_signal && t->deadline >= engine.now;
}

static bool run_node(struct node *n)
{
    bool has_run = false;
    uint32_t round = 0;
    if (n->restarts_at <= engine.now && !is_paused(n))
        node_start(n);
    for (bool more = !is_paused(n); more; has_run |= more, round++) {
        more = !is_paused(n) && timers_fire(n);
        FOR_THREADS (t, n) {
            if (is_suspended(t) || !can_run(t))
                continue;
            more = true;
            if (skips_round(t, round))
                continue;
            const uint64_t changes = n->changes;
            thread_run(t);
            t->tries_in_vain = n->changes == changes ? t->tries_in_vain + 1 : 0;
            if (engine.has_fault_due)
                (void)faults_apply();
        }
    }
    if (has_run) {
        threads_sweep(n);
        network_notice_closes();
    }
    return has_run;
}

/* A thread wakes 1 ns after its deadline, because Ruby spins if it wakes exactly on time. */
static ns next_deadline(void)
{
    ns next = earlier(faults_next(), earlier(network_next(), timers_next()));
    for (const struct node *n = engine.node; n < engine.node + engine.n_nodes; n++) {
        next = is_paused(n) ? next : earlier(next, n->restarts_at);
        FOR_THREADS (t, n)
            if (t->deadline != NS_NEVER && !is_suspended(t))
                next = earlier(next, t->deadline + 1);
    }
    return next;
}

/* The subset of these nodes that have threads, or are waiting to restart. */
static uint32_t running(uint32_t nodes)
{
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        nodes &= ~((uint32_t)(engine.node[i].n_threads == 0 && engine.node[i].restarts_at == NS_NEVER) << i);
    return nodes;
}

/* Plays up to a time, or until the `awaited` nodes have ended. With an empty set, only the time counts. */
static void play(ns until, uint32_t awaited)
{
    while (engine.now < until && (awaited == 0 || running(awaited) != 0 || faults_will_restart(awaited))) {
        bool has_changed = faults_apply();
        has_changed |= network_deliver();
        for (uint32_t i = 0; i < engine.n_nodes; i++)
            has_changed |= run_node(&engine.node[i]);
        if (has_changed)
            continue;
        ns next = earlier(until, next_deadline());
        ASSERT(next > engine.now);
        if (next / PROGRESS > engine.now / PROGRESS)
            stalled = 0;
        engine.now = next;
    }
}

static void start_nodes(uint32_t nodes)
{
    /* A node that has crashed before its start is not started here. */
    for (uint32_t i = 0; i < engine.plan->n_faults; i++)
        if (engine.run->injected >> i & 1 && engine.plan->fault[i].action == REAL_CRASH)
            nodes &= ~engine.plan->fault[i].nodes;
    for (uint32_t i = 0; i < engine.plan->n_nodes; i++)
        if (nodes >> i & 1)
            node_start(&engine.node[i]);
}

static bool lacks_primary(void)
{
    for (const struct real_cluster *c = engine.plan->cluster; c < engine.plan->cluster + engine.plan->n_clusters; c++)
        if (!(engine.roles.primaries >> roles_current(&engine.roles, c) & 1))
            return true;
    return false;
}

static void wait_for_primaries(void)
{
    for (ns until = engine.now + FINAL_COMMAND_MAX; engine.now < until && lacks_primary();)
        play(engine.now + NS_PER_S, 0);
}

static void play_final_commands(void)
{
    struct node *n = &engine.node[engine.plan->n_nodes];
    const bool wakes_server = faults_end_all();
    while (faults_are_under_way())
        play(engine.now + NS_PER_S, 0);
    engine.plays_finals = true;
    if (network_recover() || wakes_server)
        play(engine.now + SERVERS_RECOVER, 0);
    wait_for_primaries();
    for (uint32_t i = 0; i < engine.plan->n_finals; i++) {
        n->command = engine.plan->final[i];
        node_start(n);
        play(engine.now + FINAL_COMMAND_MAX, 1U << n->index);
        if (n->n_threads > 0) {
            real_complain(&engine.run->problem, TROUBLE_UNDECIDED, n->index,
                          "the command of `output` had not ended after 1m");
            kill_all_and_exit();
        }
        engine_record(REAL_OUTPUT, n, output_take_final())->number = i;
    }
}

static void play_workers(uint32_t workers)
{
    const struct real_plan *plan = engine.plan;
    do {
        engine.run->end = engine.now;
        engine.run->unfinished = running(workers);
        play(plan->next_stop == NULL ? plan->until : plan->next_stop(plan, engine.run), workers);
    } while (engine.now > engine.run->end);
    engine.run->unfinished = running(workers);
}

static void play_run(void)
{
    const uint32_t workers = real_workers(engine.plan);
    faults_prepare();
    start_nodes(engine.plan->servers);
    play(engine.plan->nodes_start, 0);
    if (engine.run->injected == 0)
        wait_for_primaries();
    start_nodes(workers);
    play_workers(workers);
    for (uint32_t i = 0; i < engine.plan->n_nodes; i++)
        if (workers >> i & 1)
            node_kill(&engine.node[i]);
    if (engine.plan->n_finals > 0 || faults_are_under_way())
        play_final_commands();
    engine.run->is_whole = true;
}

/* --- set-up -------------------------------------------------------------------------------------------------- */

/* A stop is several times cheaper if the engine and the program share a core. */
static void choose_core(uint32_t nth)
{
    cpu_set_t allowed, one;
    if (sched_getaffinity(0, sizeof allowed, &allowed) != 0)
        return;
    nth %= (uint32_t)CPU_COUNT(&allowed);
    for (size_t cpu = engine.workspace->first_cpu;; cpu++) {
        if (!CPU_ISSET(cpu % CPU_SETSIZE, &allowed) || nth-- > 0)
            continue;
        CPU_ZERO(&one);
        CPU_SET(cpu % CPU_SETSIZE, &one);
        (void)sched_setaffinity(0, sizeof one, &one);
        return;
    }
}

static void set_up_process(void)
{
    const struct sigaction action = {.sa_handler = on_signal};
    const struct timeval tick = {0, TICK / NS_PER_US};
    struct rlimit files;
    sigset_t none;
    (void)sigemptyset(&none);
    (void)sigaction(SIGTERM, &action, NULL);
    (void)sigaction(SIGALRM, &action, NULL);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);
    (void)setsid();
    for (int fd = 0, nothing = open("/dev/null", O_RDWR); fd < 3; fd++)
        (void)dup2(nothing, fd);
    (void)umask(022);
    (void)setitimer(ITIMER_REAL, &(struct itimerval){tick, tick}, NULL);
    if (getrlimit(RLIMIT_NOFILE, &files) == 0)
        (void)setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
    engine.chooses_addresses = personality(ADDR_NO_RANDOMIZE) < 0;
}

/* The whole engine becomes the other user, because in a container even root may not read another user's memory. */
static void become_user(const struct workspace *w, pid_t parent)
{
    if (w->changes_user && (setgroups(0, NULL) != 0 || setgid(w->group) != 0 || setuid(w->user) != 0))
        engine_stop(TROUBLE_MACHINE, NULL, "cannot run programs as another user: %s; `--user root` runs them as root",
                    strerror(errno));
    (void)prctl(PR_SET_DUMPABLE, 1);
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent)
        _exit(0);
}

static void write_hosts(void)
{
    int fd = overlay_replace("/etc/hosts");
    bool good = fd >= 0 && dprintf(fd, "127.0.0.1 localhost\n") > 0;
    for (uint32_t i = 0; i < engine.n_nodes && good; i++)
        good = dprintf(fd, "192.0.2.%u %s\n", (unsigned)i + 1, real_node_name(engine.plan, i)) > 0;
    for (uint32_t i = 0; i < engine.plan->n_clusters && good; i++)
        good = dprintf(fd, "192.0.2.%u %s\n", (unsigned)i + 1 + FIRST_CLUSTER, engine.plan->cluster[i].name) > 0;
    engine_need(good && close(fd) == 0, "write the run's hosts file");
}

/* The slot's last run has left its files here. */
static void set_up_folders(void)
{
    int folder = folder_make(AT_FDCWD, engine.folder);
    engine_need(folder_empty(folder) && mkdirat(folder, "home", 0700) == 0 && mkdirat(folder, "net", 0700) == 0 &&
                    mkdirat(folder, "links", 0700) == 0,
                "make the run's folder");
    landlock_restrict();
    overlay_prepare();
    write_hosts();
}

void engine_main(const struct workspace *w, uint32_t slot, const struct real_plan *plan)
{
    engine.workspace = w;
    engine.plan = plan;
    engine.run = &w->slot[slot].shared->run;
    engine.early_copies = &w->slot[slot].shared->early_copies;
    engine.text_room = w->slot[slot].text_room;
    engine.traffic_room = w->slot[slot].traffic_room;
    engine.n_nodes = plan->n_nodes + 1;
    (void)snprintf(engine.folder, sizeof engine.folder, "%s/%02u", w->root, (unsigned)slot % 100);
    (void)snprintf(engine.upper, sizeof engine.upper, "%s/files", engine.folder);
    set_up_process();
    calls_open_log();
    originals_prepare();
    become_user(w, w->slot[slot].engine);
    choose_core(slot);
    set_up_folders();
    calls_prepare();
    network_open();
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        node_prepare(&engine.node[i], i);
    processor_speed_up_stops();
    play_run();
    kill_all_and_exit();
}

#endif
