/* SPDX-License-Identifier: MIT
 *
 * watch.c - the processes behind the checkpoints of watch.h, and the watchdog for callbacks that hang.
 *
 *     original --fork--> watcher --fork--> player
 *
 * They share `watched`. The watcher polls it once per *tick* (10ms), and kills a player whose callback takes too long.
 * If the player ends outside a callback, the command is over, and the watcher sends the status to the original by a
 * pipe.
 */
/* NOLINTBEGIN(bugprone-reserved-identifier): for MAP_ANON */
#define _DEFAULT_SOURCE
#ifdef __FreeBSD__ /* It declares that only if no standard is asked for. */
#undef _POSIX_C_SOURCE
#undef _XOPEN_SOURCE
#endif
/* NOLINTEND(bugprone-reserved-identifier) */
#include "model/native/watch.h"

#include "model/native/guard.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

enum { TICK_US = 1000000 / TICKS_A_SECOND, TICKS_FOR_REPORT = 30 * TICKS_A_SECOND, TICKS_AFTER_SIGNAL = 30 };
/* After a death, everything since the checkpoint runs again. So a death shortens the interval between checkpoints to
 * one tick, from which it grows back to this limit. */
enum { CHECKPOINT_TICKS_MOST = 32 };
enum { SHORTER_AFTER_HANG = 32, TIMES_SLOWEST = 4 };

struct last_words {
    pid_t watcher;
    int status; /* of the player */
};

static const int heard[] = {SIGCHLD, SIGINT, SIGTERM, SIGHUP};
enum { HEARD = sizeof heard / sizeof *heard };

static struct watched unshared;
struct watched *watched = &unshared;
uint32_t watch_ticks_allowed = TICKS_A_SECOND, watch_hung_kinds;

static uint32_t checkpoint_ticks = CHECKPOINT_TICKS_MOST;
static pid_t watcher;
static int to_original;
static bool is_own_fork;

static void need(bool condition)
{
    if (!condition)
        guard_give_up("cannot start the process that watches nodes in C: %s", strerror(errno));
}

void *watch_shared_memory(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANON, -1, 0);
    need(memory != MAP_FAILED);
    return memory;
}

int64_t watch_peak_kib(void)
{
    static int64_t peak; /* the kernel's count begins anew at each checkpoint */
    struct rusage usage = {0};
    (void)getrusage(RUSAGE_SELF, &usage);
#ifdef __APPLE__
    usage.ru_maxrss /= 1024;
#endif
    if (usage.ru_maxrss > peak)
        peak = usage.ru_maxrss;
    return peak;
}

static pid_t own_fork(void)
{
    is_own_fork = true;
    const pid_t child = fork();
    is_own_fork = false;
    need(child >= 0);
    return child;
}

bool watch_forked(void)
{
    if (is_own_fork || watched->call != 0)
        return false;
    if (watched != &unshared)
        (void)close(to_original);
    watched = &unshared;
    watch_hung_kinds = 0; /* a new worker has no measurements of its callbacks */
    watcher = 0;
    return true;
}

static void on_signal(int number)
{
    if (number == SIGPROF)
        watched->cpu_ticks++;
    else if (number != SIGCHLD)
        watched->signal = number;
}

/* --- the original process ---------------------------------------------------------------------------- */

[[noreturn]] static void wait_for_end(int from_watcher)
{
    struct last_words words;
    ssize_t got;
    while ((got = read(from_watcher, &words, sizeof words)) < 0 && errno == EINTR)
        while (waitpid(-1, NULL, WNOHANG) > 0) {
        }
    if (got != sizeof words)
        _exit(3);
    while (waitpid(words.watcher, NULL, 0) < 0 && errno == EINTR) {
    }
    while (waitpid(-1, NULL, WNOHANG) > 0) {
    }
    if (WIFSIGNALED(words.status)) {
        (void)signal(WTERMSIG(words.status), SIG_DFL);
        (void)raise(WTERMSIG(words.status));
    }
    _exit(WIFEXITED(words.status) ? WEXITSTATUS(words.status) : 3);
}

static void leave_original(const sigset_t *unblocked)
{
    int ends[2];
    watched = watch_shared_memory(sizeof *watched);
    need(pipe(ends) == 0);
#ifdef __linux__
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1); /* so `time` counts all watchers, and none is left to init */
#endif
    const bool is_original = own_fork() != 0;
    (void)close(ends[is_original ? 1 : 0]);
    to_original = ends[1];
    if (is_original) {
        (void)sigprocmask(SIG_SETMASK, unblocked, NULL);
        wait_for_end(ends[0]);
    }
}

/* --- the watcher ------------------------------------------------------------------------------------- */

static uint32_t larger(uint32_t a, uint32_t b) { return a > b ? a : b; }

static uint32_t ticks_allowed(uint32_t kind)
{
    const uint32_t fewer = watch_ticks_allowed / SHORTER_AFTER_HANG + TIMES_SLOWEST * watched->slowest[kind];
    return watch_hung_kinds >> kind & 1 && fewer < watch_ticks_allowed ? fewer : watch_ticks_allowed;
}

/* Returns BY_LOOP or BY_BLOCKING if the callback has exceeded its limit, and otherwise 0. Its time is the largest of
 * its CPU time, half of the time since it last used the CPU, and a twentieth of its real time. */
static int tick(struct stopwatch *w)
{
    const uint64_t call = watched->call;
    const uint32_t cpu = watched->cpu_ticks;
    if (call == 0 || call != w->call) {
        watched->slowest[w->kind] = larger(watched->slowest[w->kind], w->used);
        *w = (struct stopwatch){.call = call, .kind = watched->kind, .first_cpu = cpu};
    }
    w->real++;
    w->idle = cpu == w->last_cpu ? w->idle + 1 : 0;
    w->last_cpu = cpu;
    w->used = larger(cpu - w->first_cpu, larger(w->idle / 2, w->real / 20));
    if (w->used <= ticks_allowed(w->kind) + (watched->cause == BY_REPORT ? TICKS_FOR_REPORT : 0))
        return 0;
    return w->used == cpu - w->first_cpu ? BY_LOOP : BY_BLOCKING;
}

static bool original_is_gone(void)
{
    struct pollfd end = {.fd = to_original, .events = POLLOUT};
    return poll(&end, 1, 0) > 0 && end.revents & (POLLERR | POLLHUP);
}

/* For the kernel, `ulimit -t` begins anew with each player. */
static void enforce_cpu_limit(void)
{
    struct rlimit limit;
    const rlim_t seconds = watched->cpu_ticks / TICKS_A_SECOND;
    if (getrlimit(RLIMIT_CPU, &limit) == 0 && seconds >= limit.rlim_cur)
        watched->signal = seconds >= limit.rlim_max ? SIGKILL : SIGXCPU;
}

/* Stops the player, and returns false if it has ended instead. A SIGCONT, which `timeout` sends to the whole group,
 * cancels a stop, so the signal is repeated. */
static bool stop(pid_t player, int *status)
{
    do {
        (void)kill(player, SIGSTOP);
        (void)nanosleep(&(struct timespec){0, TICK_US * 100L}, NULL);
    } while (waitpid(player, status, WUNTRACED | WNOHANG) == 0);
    return WIFSTOPPED(*status);
}

/* Returns the status with which the player has ended. */
static int watch(pid_t player, const sigset_t *unblocked)
{
    int status = 0, passed_on = 0;
    (void)sigprocmask(SIG_SETMASK, unblocked, NULL);
    for (uint32_t ticks = 0; waitpid(player, &status, WNOHANG) == 0;) {
        if (nanosleep(&(struct timespec){0, TICK_US * 1000L}, NULL) != 0) /* SIGCHLD ends it early */
            continue;
        if (++ticks == checkpoint_ticks)
            watched->is_checkpoint_due = 1;
        enforce_cpu_limit();
        if (original_is_gone())
            watched->signal = SIGKILL;
        if (passed_on != watched->signal) {
            passed_on = watched->signal;
            (void)kill(player, passed_on);
        }
        const int hang = tick(&watched->stopwatch);
        if (hang == 0 && (passed_on == 0 || watched->stopwatch.real < TICKS_AFTER_SIGNAL))
            continue;
        if (!stop(player, &status)) /* it may be just returning from that callback */
            break;
        const bool still_hangs = watched->call == watched->stopwatch.call;
        if (still_hangs && watched->cause == 0)
            watched->cause = hang;
        (void)kill(player, still_hangs ? SIGKILL : SIGCONT);
    }
    return status;
}

static void judge_end(int status)
{
    const bool is_interrupted = watched->call != 0 && watched->signal != 0 && watched->cause == 0;
    if (watched->call == 0 || is_interrupted) {
        const struct last_words words = {getpid(), is_interrupted ? watched->signal : status};
        _exit(write(to_original, &words, sizeof words) < 0);
    }
    if (watched->cause == 0)
        watched->cause = WIFSIGNALED(status) ? WTERMSIG(status) : BY_QUICK_EXIT;
    watched->stopwatch = (struct stopwatch){0}; /* that callback has not returned */
    watcher = 0;
    checkpoint_ticks = 1;
}

static void begin_to_play(void)
{
    (void)sigaction(SIGPROF, &(struct sigaction){.sa_handler = on_signal, .sa_flags = SA_RESTART}, NULL);
    (void)setitimer(ITIMER_PROF, &(struct itimerval){{0, TICK_US}, {0, TICK_US}}, NULL);
    if (watched->signal != 0) /* the player that got it may be gone */
        (void)raise(watched->signal);
}

bool watch_checkpoint(void)
{
    struct sigaction usual[HEARD];
    sigset_t blocked, unblocked;
    (void)sigemptyset(&blocked);
    for (size_t i = 0; i < HEARD; i++)
        (void)sigaddset(&blocked, heard[i]);
    (void)sigprocmask(SIG_BLOCK, &blocked, &unblocked);
    for (size_t i = 0; i < HEARD; i++)
        if (sigaction(heard[i], NULL, &usual[i]) == 0 && (usual[i].sa_handler != SIG_IGN || heard[i] == SIGCHLD))
            (void)sigaction(heard[i], &(struct sigaction){.sa_handler = on_signal}, NULL);
    if (watched == &unshared)
        leave_original(&unblocked);
    if (watcher == getppid() && watcher != 0)
        (void)kill(watcher, SIGKILL);
    if (watched->is_checkpoint_due && checkpoint_ticks < CHECKPOINT_TICKS_MOST)
        checkpoint_ticks++;
    watcher = getpid();
    watched->call = watched->place = 0;
    watched->cause = watched->is_checkpoint_due = 0;
    watched->text[0] = '\0';
    const pid_t player = own_fork();
    if (player != 0) {
        judge_end(watch(player, &unblocked));
        (void)sigprocmask(SIG_BLOCK, &blocked, NULL);
    }
    for (size_t i = 0; i < HEARD; i++)
        (void)sigaction(heard[i], &usual[i], NULL);
    if (player == 0)
        begin_to_play();
    (void)sigprocmask(SIG_SETMASK, &unblocked, NULL);
    return player == 0;
}

/* --- debuggers --------------------------------------------------------------------------------------- */

static void read_status(long long process, char *text, size_t size)
{
    (void)snprintf(text, size, "/proc/%lld/status", process);
    FILE *f = fopen(text, "r");
    text[f == NULL ? 0 : fread(text, 1, size - 1, f)] = '\0';
    if (f != NULL)
        (void)fclose(f);
}

/* strace is a tracer too, but it can follow a fork(). */
bool watch_is_debugged(void)
{
    char status[512];
    read_status(getpid(), status, sizeof status);
    const char *tracer = strstr(status, "TracerPid:");
    read_status(tracer == NULL ? 0 : strtoll(tracer + strlen("TracerPid:"), NULL, 10), status, sizeof status);
    return strstr(status, "gdb") != NULL || strstr(status, "lldb") != NULL;
}
