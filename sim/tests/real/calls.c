/* SPDX-License-Identifier: MIT
 *
 * calls.c - a program for calls_test.sh. `calls NAME` checks what some system calls do, and prints "passed".
 * The parts before `machine` also run on plain Linux. Their steps lie a second apart, so that load changes no order.
 */
#include "sim/tests/real/program.h"

#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/utsname.h>

static volatile sig_atomic_t signals;
static void count_signal(int number) { signals += number > 0; }
static void catch_signal(int number, int flags)
{
    CHECK(sigaction(number, &(struct sigaction){.sa_handler = count_signal, .sa_flags = flags}, NULL) == 0);
}

static void clocks(void)
{
    struct timeval before, after;
    CHECK(gettimeofday(&before, NULL) == 0 && sleep(1) == 0 && took(1000));
    CHECK(syscall(SYS_gettimeofday, &after, NULL) == 0 && after.tv_sec > before.tv_sec);
    struct timespec until = {after.tv_sec + 1, after.tv_usec * 1000};
    CHECK(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &until, NULL) == 0 && took(1000));
}

static void timeouts(void)
{
    int ends[2], epoll = epoll_create1(0);
    struct epoll_event event = {.events = EPOLLIN};
    struct timeval left = {30, 0};
    fd_set set;
    CHECK(pipe(ends) == 0 && epoll_ctl(epoll, EPOLL_CTL_ADD, ends[0], &event) == 0);
    CHECK(poll(&(struct pollfd){ends[0], POLLIN, 0}, 1, 400) == 0 && took(400));
    CHECK(epoll_wait(epoll, &event, 1, 500) == 0 && took(500));
    if (fork() == 0)
        _exit(sleep(1) != 0 || write(ends[1], "x", 1) != 1);
    FD_ZERO(&set);
    FD_SET(ends[0], &set);
    CHECK(select(ends[0] + 1, &set, NULL, NULL, &left) == 1 && FD_ISSET(ends[0], &set) && took(1000));
    CHECK(left.tv_sec > 20 && left.tv_sec < 30);
}

static void timers(void)
{
    uint64_t count;
    timer_t timer;
    int fd = timerfd_create(CLOCK_MONOTONIC, 0);
    catch_signal(SIGALRM, 0);
    CHECK(alarm(1) == 0 && sleep(100) >= 90 && took(1000) && signals == 1);
    CHECK(timer_create(CLOCK_MONOTONIC, NULL, &timer) == 0);
    CHECK(timer_settime(timer, 0, &(struct itimerspec){{0, 0}, {1, 0}}, NULL) == 0);
    CHECK(pause() < 0 && errno == EINTR && took(1000) && signals == 2 && timer_delete(timer) == 0);
    CHECK(timerfd_settime(fd, 0, &(struct itimerspec){{1, 0}, {1, 0}}, NULL) == 0);
    CHECK(read(fd, &count, sizeof count) == sizeof count && count == 1 && took(1000));
    CHECK(sleep(2) == 0 && read(fd, &count, sizeof count) == sizeof count && count == 2);
}

static void children(void)
{
    int status;
    catch_signal(SIGALRM, SA_RESTART);
    pid_t parent = getpid(), child = fork();
    if (child == 0)
        _exit(sleep(2) == 0 && getppid() == parent ? 7 : 1);
    CHECK(alarm(1) == 0 && waitpid(child, &status, 0) == child && WEXITSTATUS(status) == 7);
    CHECK(took(2000) && signals == 1);
    child = fork();
    if (child == 0)
        _exit(pause());
    CHECK(sleep(1) == 0 && kill(child, SIGTERM) == 0 && wait(&status) == child && WTERMSIG(status) == SIGTERM);
    CHECK(kill(child, 0) < 0 && errno == ESRCH);
}

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static int order;

static void *take_turn(void *number)
{
    CHECK(sleep((unsigned)*(int *)number - 1) == 0 && pthread_mutex_lock(&mutex) == 0);
    order = 10 * order + *(int *)number;
    /* NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the other threads are to wait for the mutex */
    CHECK(sleep(order == 1 ? 3 : 0) == 0 && pthread_mutex_unlock(&mutex) == 0);
    return NULL;
}

static void *outlive_main_thread(void *unused)
{
    CHECK(usleep(1000) == 0 && puts("passed") >= 0);
    return unused;
}

static void threads(void)
{
    static int numbers[] = {3, 1, 2};
    pthread_t thread[3];
    pthread_cond_t never = PTHREAD_COND_INITIALIZER;
    for (int i = 0; i < 3; i++)
        CHECK(pthread_create(&thread[i], NULL, take_turn, &numbers[i]) == 0);
    for (int i = 0; i < 3; i++)
        CHECK(pthread_join(thread[i], NULL) == 0);
    CHECK(order == 123 && took(3000) && pthread_mutex_lock(&mutex) == 0);
    struct timespec until;
    CHECK(clock_gettime(CLOCK_REALTIME, &until) == 0);
    until.tv_sec++;
    while (pthread_cond_timedwait(&never, &mutex, &until) != ETIMEDOUT)
        continue;
    CHECK(took(1000) && pthread_create(&thread[0], NULL, outlive_main_thread, NULL) == 0);
    pthread_exit(NULL);
}

static void shared_memory(void)
{
    char name[40];
    (void)snprintf(name, sizeof name, "/fencepost-test-%d", (int)getpid());
    const int segment = shmget(IPC_PRIVATE, 4096, IPC_CREAT | 0600);
    sem_t *semaphore = shmat(segment, NULL, 0), *named = sem_open(name, O_CREAT | O_EXCL, 0600, 0);
    struct shmid_ds state;
    CHECK(shmctl(segment, IPC_STAT, &state) == 0 && state.shm_nattch == 1);
    CHECK(shmctl(segment, IPC_RMID, NULL) == 0 && sem_unlink(name) == 0);
    CHECK(named != SEM_FAILED && sem_init(semaphore, 1, 0) == 0);
    if (fork() == 0)
        _exit(usleep(300000) != 0 || sem_post(semaphore) != 0 || usleep(400000) != 0 || sem_post(named) != 0);
    CHECK(sem_wait(semaphore) == 0 && took(300) && sem_wait(named) == 0 && took(400));
}

static void file_locks(void)
{
    struct flock all = {.l_type = F_WRLCK};
    if (fork() == 0) {
        int fd = open("lock", O_RDWR | O_CREAT, 0600);
        _exit(flock(fd, LOCK_EX) != 0 || fcntl(fd, F_SETLK, &all) != 0 || sleep(2) != 0 || flock(fd, LOCK_UN) != 0 ||
              usleep(400000) != 0);
    }
    CHECK(sleep(1) == 0);
    int fd = open("lock", O_RDWR);
    CHECK(flock(fd, LOCK_EX) == 0 && took(2000) && fcntl(fd, F_SETLKW, &all) == 0 && took(400));
}

static char large[3 << 20], copy[sizeof large];

static void pass_large(int in, int out)
{
    size_t n = 0;
    for (size_t i = 0; i < sizeof large; i++)
        large[i] = (char)(i % 251);
    if (fork() == 0)
        _exit(writev(in, (struct iovec[]){{large, 5}, {large + 5, sizeof large - 5}}, 2) != sizeof large);
    CHECK(close(in) == 0 && usleep(100000) == 0);
    for (ssize_t got; (got = read(out, copy + n, sizeof copy - n)) > 0;)
        n += (size_t)got;
    int status;
    CHECK(n == sizeof large && memcmp(large, copy, n) == 0 && wait(&status) > 0 && status == 0);
}

static void large_writes(void)
{
    struct sockaddr_in address = {0};
    int ends[2], listener = listen_at(0);
    CHECK(getsockname(listener, (struct sockaddr *)&address, &(socklen_t){sizeof address}) == 0);
    const int client = connect_to("127.0.0.1", ntohs(address.sin_port), 0);
    pass_large(client, accept(listener, NULL, NULL));
    CHECK(pipe(ends) == 0);
    pass_large(ends[1], ends[0]);
    struct ucred peer = {0};
    CHECK(socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == 0);
    CHECK(getsockopt(ends[0], SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer}) == 0 && peer.pid == getpid());
    pass_large(ends[1], ends[0]);
}

static void stopped_child(void)
{
    int status, ends[2];
    CHECK(pipe(ends) == 0);
    struct pollfd output = {ends[0], POLLIN, 0};
    pid_t child = fork();
    if (child == 0)
        _exit(raise(SIGSTOP) != 0 || write(ends[1], "x", 1) != 1 || pause());
    CHECK(waitpid(child, &status, WUNTRACED) == child && WIFSTOPPED(status) && WSTOPSIG(status) == SIGSTOP);
    CHECK(poll(&output, 1, 200) == 0 && kill(child, SIGCONT) == 0 && poll(&output, 1, -1) == 1);
    CHECK(kill(child, SIGSTOP) == 0 && waitpid(child, &status, WUNTRACED) == child && kill(child, SIGTERM) == 0);
    CHECK(usleep(200000) == 0 && waitpid(child, &status, WNOHANG | WUNTRACED) == 0);
    CHECK(kill(child, SIGCONT) == 0 && wait(&status) == child && WTERMSIG(status) == SIGTERM);
}

/* --- what holds only in a run -------------------------------------------------------------------------------- */

static void machine(void)
{
    struct utsname names;
    CHECK(time(NULL) == 1700000001 && uname(&names) == 0 && strcmp(names.nodename, "w") == 0 && is_simulated());
    /* The run before this one has left both behind. */
    CHECK(shmget(4711, 4096, IPC_CREAT | IPC_EXCL | 0600) >= 0);
    CHECK(sem_open("/fencepost-calls-test", O_CREAT | O_EXCL, 0600, 0) != SEM_FAILED);
}

static void unsimulated(void)
{
    CHECK(tee(0, 1, 1, 0) < 0 && errno == ENOSYS && nice(1) >= 0 && ioctl(1, TIOCOUTQ, &(int){0}) < 0);
}

static void busy_wait(void)
{
    for (time_t until = time(NULL) + 100; time(NULL) < until;)
        continue;
    CHECK(milliseconds() - last_time < 101000);
}

static void randomness(void)
{
    uint64_t a = 0, b = 0;
    void *heap = malloc(9);
    CHECK(syscall(SYS_getrandom, &a, sizeof a, 0) == sizeof a && read(open("/dev/urandom", O_RDONLY), &b, 8) == 8);
    /* The first word of a line is compared between runs. */
    CHECK(a != b && printf("%llx.%llx.%llx.%llx\n", (unsigned long long)a, (unsigned long long)b,
                           (unsigned long long)__builtin_ia32_rdtsc(), (unsigned long long)(uintptr_t)heap) > 0);
    free(heap);
}

/* --- the network: the server `s` runs `echo` ----------------------------------------------------------------- */

static void echo(void)
{
    char bytes[100];
    for (int listener = listen_at(7000), fd; (fd = accept(listener, NULL, NULL)) >= 0; (void)close(fd))
        for (ssize_t n; (n = read(fd, bytes, sizeof bytes)) > 0;)
            (void)send(fd, bytes, (size_t)n, MSG_NOSIGNAL);
}

static int socket_option(int fd, int level, int name)
{
    int value = -1;
    CHECK(getsockopt(fd, level, name, &value, &(socklen_t){sizeof value}) == 0);
    return value;
}

static void tcp(void)
{
    char byte;
    struct sockaddr_in peer = {0};
    int fd = connect_to("s", 7000, SOCK_NONBLOCK);
    struct pollfd writable = {fd, POLLOUT, 0};
    CHECK(errno == EINPROGRESS && poll(&writable, 1, 0) == 0 && poll(&writable, 1, -1) == 1 && took(2));
    CHECK(socket_option(fd, SOL_SOCKET, SO_ERROR) == 0 && close(fd) == 0);
    writable.fd = connect_to("s", 7001, SOCK_NONBLOCK);
    CHECK(poll(&writable, 1, -1) == 1 && socket_option(writable.fd, SOL_SOCKET, SO_ERROR) == ECONNREFUSED);
    fd = connect_to("localhost", 7000, 0);
    CHECK(took(4) && write(fd, "x", 1) == 1 && read(fd, &byte, 1) == 1 && took(2));
    CHECK(getpeername(fd, (struct sockaddr *)&peer, &(socklen_t){sizeof peer}) == 0 && ntohs(peer.sin_port) == 7000);
    CHECK(setsockopt(fd, IPPROTO_TCP, 1, &(int){1}, sizeof(int)) == 0 && socket_option(fd, IPPROTO_TCP, 1) == 1);
    CHECK(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){30, 0}, sizeof(struct timeval)) == 0);
    CHECK(read(fd, &byte, 1) < 0 && errno == EAGAIN && took(30000));
    CHECK(shutdown(fd, SHUT_WR) == 0 && read(fd, &byte, 1) == 0);
}

/* Tells what becomes of one request, for the tests of faults. */
static void ask(void)
{
    char bytes[4];
    int fd = connect_to("s", 7000, 0);
    time_t before = time(NULL);
    last_time = milliseconds();
    CHECK(write(fd, "ping", 4) == 4);
    ssize_t n = read(fd, bytes, 4);
    CHECK(printf("%s after %lldms; the wall clock moved %llds\n",
                 n > 0    ? "answer"
                 : n == 0 ? "closed"
                          : "reset",
                 (long long)(milliseconds() - last_time), (long long)(time(NULL) - before)) > 0);
}

/* Waits for a server that has nothing to say, and then asks. */
static void listen_long(void)
{
    char byte;
    struct pollfd input = {connect_to("s", 7000, 0), POLLIN, 0};
    CHECK(puts(poll(&input, 1, 60000) == 0 ? "silence" : "closed") >= 0 && write(input.fd, "x", 1) == 1);
    CHECK(puts(read(input.fd, &byte, 1) < 0 ? strerror(errno) : "no error") >= 0);
}

int main(int argc, char **argv)
{
    static const struct part parts[] = {
        PART(clocks),        PART(busy_wait),  PART(timeouts),      PART(timers),      PART(children),    PART(threads),
        PART(shared_memory), PART(file_locks), PART(large_writes),  PART(randomness),  PART(echo),        PART(tcp),
        PART(ask),           PART(machine),    PART(stopped_child), PART(unsimulated), PART(listen_long), {NULL, NULL}};
    return run_part(parts, argc, argv);
}
