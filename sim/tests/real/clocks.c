/* SPDX-License-Identifier: MIT
 *
 * clocks.c - the times and ids that a program can see: of clocks, files, locks and /proc. See clocks_test.sh.
 */
#include "sim/tests/real/program.h"

#include <pthread.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>

static int64_t nanoseconds(struct timespec time) { return time.tv_sec * 1000000000 + time.tv_nsec; }

static int64_t reading(clockid_t clock)
{
    struct timespec now;
    CHECK(clock_gettime(clock, &now) == 0);
    return nanoseconds(now);
}

static void readings(void)
{
    struct timespec by_call;
    int64_t last = 0;
    for (int i = 0; i < 500; i++) {
        CHECK(syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &by_call) == 0 && nanoseconds(by_call) > last);
        last = reading(CLOCK_MONOTONIC);
        CHECK(last > nanoseconds(by_call));
    }
    CHECK(usleep(1000) == 0 && reading(CLOCK_MONOTONIC) - last >= 1000000);
}

static void *read_one_byte(void *fd)
{
    char byte;
    CHECK(read(*(int *)fd, &byte, 1) == 1);
    return NULL;
}

/* As in Erlang, one thread spins on a pipe that it fills itself, while another has nothing to read. */
static void polling(void)
{
    int own[2], idle[2];
    pthread_t reader;
    CHECK(pipe(own) == 0 && pipe(idle) == 0 && pthread_create(&reader, NULL, read_one_byte, idle) == 0);
    for (int i = 0; i < 500; i++)
        (void)sched_yield();
    while (milliseconds() == last_time) {
        CHECK(write(own[1], "x", 1) == 1 && poll(&(struct pollfd){own[0], POLLIN, 0}, 1, -1) == 1);
        (void)read_one_byte(own);
    }
    CHECK(write(idle[1], "x", 1) == 1 && pthread_join(reader, NULL) == 0);
}

/* --- files --------------------------------------------------------------------------------------------------- */

static int watched;

/* Prints which times a step has changed. The sleep outlasts a tick of the kernel's coarse clock. */
static void show_times(const char *step, bool has_worked)
{
    static int64_t before[3], begun;
    struct stat st;
    CHECK(has_worked && fstat(watched, &st) == 0);
    const int64_t times[] = {nanoseconds(st.st_atim), nanoseconds(st.st_mtim), nanoseconds(st.st_ctim)};
    (void)printf("%s:", step);
    for (int i = 0; i < 3; i++) {
        if (times[i] == before[i])
            (void)printf(" same");
        else if (times[i] >= begun && times[i] <= reading(CLOCK_REALTIME))
            (void)printf(" now");
        else
            (void)printf(" %lld", (long long)times[i]);
        before[i] = times[i];
    }
    begun = reading(CLOCK_REALTIME);
    CHECK(puts("") >= 0);
    while (reading(CLOCK_REALTIME_COARSE) <= begun)
        (void)usleep(1000);
}
#define STEP(call) show_times(#call, (call) >= 0)

static void file_times(void)
{
    const struct timespec only_mtime[] = {{0, UTIME_OMIT}, {7, 8}}, only_atime[] = {{0, UTIME_NOW}, {0, UTIME_OMIT}};
    const struct timeval both[] = {{1, 0}, {2000000000, 0}};
    STEP(watched = open("f", O_RDWR | O_CREAT, 0600));
    STEP(write(watched, "x", 1));
    STEP(write(watched, "", 0));
    STEP(open("f", O_RDWR | O_CREAT, 0600));
    STEP(open("f", O_RDWR | O_TRUNC));
    STEP(pwrite(watched, "x", 1, 5));
    STEP(truncate("f", 2));
    STEP(chmod("f", 0644));
    STEP(utimes("f", both));
    STEP(utimensat(AT_FDCWD, "f", only_mtime, 0));
    STEP(futimens(watched, only_atime));
    STEP(link("f", "g"));
    STEP(rename("g", "h"));
    STEP(unlink("h"));
    CHECK(unlink("f") == 0);
    STEP(fchmod(watched, 0600)); /* the heartbeat of gunicorn */
    STEP(futimens(watched, NULL));
    CHECK(close(watched) == 0 && mkdir("d", 0700) == 0);
    STEP(watched = open("d", O_RDONLY));
    STEP(symlink("x", "d/l"));
    STEP(unlink("d/l"));
    CHECK(rmdir("d") == 0);
}

/* --- locks and /proc ----------------------------------------------------------------------------------------- */

static int lock_byte(int fd, short type, off_t byte)
{
    return fcntl(fd, F_SETLKW, &(struct flock){.l_type = type, .l_start = byte, .l_len = 1});
}

static pid_t owner_of(int fd, off_t byte)
{
    struct flock range = {.l_type = F_WRLCK, .l_start = byte, .l_len = 1};
    CHECK(fcntl(fd, F_GETLK, &range) == 0);
    return range.l_type == F_UNLCK ? 0 : range.l_pid;
}

/* The child takes its byte, and then waits for the one before. Its status tells whether that was a deadlock. */
static void start_waiter(int fd, off_t byte)
{
    const pid_t child = fork();
    if (child == 0)
        _exit(lock_byte(fd, F_WRLCK, byte) == 0 && lock_byte(fd, F_WRLCK, byte - 1) < 0 && errno == EDEADLK);
    while (owner_of(fd, byte) == 0)
        (void)usleep(1000);
    CHECK(owner_of(fd, byte) == child);
}

static int count_deadlocks(bool releases_first)
{
    const int fd = open("locked", O_RDWR | O_CREAT, 0600);
    CHECK(unlink("locked") == 0 && lock_byte(fd, F_WRLCK, 0) == 0);
    start_waiter(fd, 1);
    start_waiter(fd, 2);
    CHECK(!releases_first || lock_byte(fd, F_UNLCK, 0) == 0);
    int count = lock_byte(fd, F_WRLCK, 2) < 0 && errno == EDEADLK;
    CHECK(close(fd) == 0);
    for (int status; wait(&status) > 0;)
        count += WEXITSTATUS(status);
    return count;
}

static void locks(void) { CHECK(count_deadlocks(false) == 1 && count_deadlocks(true) == 0); }

static void zombie(void)
{
    char path[64], expected[64], text[64];
    siginfo_t info;
    const pid_t child = fork();
    if (child == 0)
        _exit(0);
    CHECK(waitid(P_PID, (id_t)child, &info, WEXITED | WNOWAIT) == 0);
    (void)snprintf(path, sizeof path, "/proc/%d/stat", child);
    (void)snprintf(expected, sizeof expected, "%d (clocks) Z %d %d ", child, getpid(), getpgrp());
    CHECK(read(open(path, O_RDONLY), text, sizeof text) > 0 && strncmp(text, expected, strlen(expected)) == 0);
    CHECK(kill(child, 0) == 0 && kill(child, SIGTERM) == 0);
    CHECK(wait(NULL) == child && access(path, F_OK) < 0 && errno == ENOENT);
}

/* --- steps of the wall clock --------------------------------------------------------------------------------- */

static void wait_100_seconds(const char *way)
{
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    static pthread_cond_t never = PTHREAD_COND_INITIALIZER;
    const int flags = strstr(way, "relative") == NULL ? TIMER_ABSTIME : 0;
    const struct itimerspec end = {.it_value.tv_sec = flags == 0 ? 100 : time(NULL) + 100};
    uint64_t count;
    timer_t timer;
    sigset_t all;
    if (strstr(way, "sleep") != NULL) {
        CHECK(clock_nanosleep(CLOCK_REALTIME, flags, &end.it_value, NULL) == 0);
    } else if (strstr(way, "futex") != NULL) {
        CHECK(pthread_mutex_lock(&mutex) == 0 && pthread_cond_timedwait(&never, &mutex, &end.it_value) == ETIMEDOUT);
    } else if (strstr(way, "timerfd") != NULL) {
        const int fd = timerfd_create(CLOCK_REALTIME, 0);
        CHECK(timerfd_settime(fd, flags, &end, NULL) == 0 && read(fd, &count, sizeof count) > 0);
    } else {
        CHECK(sigfillset(&all) == 0 && sigprocmask(SIG_BLOCK, &all, NULL) == 0);
        CHECK(timer_create(CLOCK_REALTIME, NULL, &timer) == 0 && timer_settime(timer, flags, &end, NULL) == 0);
        CHECK(sigwaitinfo(&all, NULL) == SIGALRM);
    }
}

static void waits(void)
{
    wait_100_seconds(arguments[0]);
    (void)printf("%s took %llds\n", arguments[0], (long long)(milliseconds() - last_time + 500) / 1000);
}

int main(int argc, char **argv)
{
    static const struct part parts[] = {
        PART(readings), PART(polling), PART(file_times), PART(locks), PART(zombie), PART(waits), {0}};
    return run_part(parts, argc, argv);
}
