/* SPDX-License-Identifier: MIT
 *
 * limits.c - a program for limits_test.sh and examples_test.sh: it misbehaves in a run, or sets the stage outside one.
 */
#include "sim/tests/real/program.h"

#include <sys/prctl.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/stat.h>

/* --- outside a run ------------------------------------------------------------------------------------------- */

/* bystander PATH: listens on a port of the loopback and on a unix socket, and tells whether anybody came. */
static void bystander(void)
{
    struct sockaddr_un path = unix_address(arguments[0]);
    struct sockaddr_in address = {0};
    struct pollfd fds[3] = {{listen_at(0), POLLIN, 0},
                            {socket(AF_UNIX, SOCK_STREAM, 0), POLLIN, 0},
                            {socket(AF_INET, SOCK_DGRAM, 0), POLLIN, 0}};
    (void)umask(0);
    CHECK(bind(fds[1].fd, (struct sockaddr *)&path, sizeof path) == 0 && listen(fds[1].fd, 1) == 0);
    CHECK(getsockname(fds[0].fd, (struct sockaddr *)&address, &(socklen_t){sizeof address}) == 0);
    CHECK(bind(fds[2].fd, (struct sockaddr *)&address, sizeof address) == 0);
    CHECK(printf("%d\n", ntohs(address.sin_port)) > 0 && fflush(stdout) == 0);
    CHECK(poll(fds, 3, 60000) == 0 || puts("reached") >= 0);
}

static void run_without(const int *calls, size_t n)
{
    struct instruction {
        uint16_t code;
        uint8_t if_true, if_false;
        uint32_t value;
    } filter[32] = {{0x20, 0, 0, 0}};
    for (size_t i = 0; i < n; i++) {
        filter[1 + 2 * i] = (struct instruction){0x15, 0, 1, (uint32_t)calls[i]};
        filter[2 + 2 * i] = (struct instruction){0x06, 0, 0, 0x50000 | EPERM};
    }
    filter[1 + 2 * n] = (struct instruction){0x06, 0, 0, 0x7fff0000};
    const struct {
        uint16_t length;
        struct instruction *filter;
    } program = {(uint16_t)(2 + 2 * n), filter};
    CHECK(prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 && prctl(PR_SET_SECCOMP, 2L, &program) == 0);
    CHECK(execvp(arguments[0], arguments) == 0);
}

/* container COMMAND...: refuses what Docker's default seccomp profile refuses, as far as an engine might want it.
 * Older profiles refuse Landlock too, so the overlay has to work alone. */
static void container(void)
{
    enum { IO_URING_SETUP = 425, PIDFD_GETFD = 438, LANDLOCK = 444 };
    static const int calls[] = {PIDFD_GETFD, IO_URING_SETUP, SYS_personality, SYS_unshare, SYS_setns,
                                SYS_mount,   SYS_kcmp,       SYS_userfaultfd, LANDLOCK};
    run_without(calls, sizeof calls / sizeof *calls);
}

static void no_ptrace(void) { run_without((int[]){SYS_ptrace}, 1); }

/* --- in a run ------------------------------------------------------------------------------------------------ */

static bool reaches(const char *path)
{
    struct sockaddr_un address = unix_address(path);
    return connect(socket(AF_UNIX, SOCK_STREAM, 0), (struct sockaddr *)&address, sizeof address) == 0;
}

/* reach_out PORT PATH PID: those of the bystander. */
static void reach_out(void)
{
    pid_t pid = number(arguments[2]);
    (void)connect_to("127.0.0.1", (uint16_t)number(arguments[0]), 0);
    CHECK(errno == ECONNREFUSED && !reaches(arguments[1]) && symlink(arguments[1], "link") == 0 && !reaches("link"));
    const struct sockaddr_in port = {AF_INET, htons((uint16_t)number(arguments[0])), {htonl(INADDR_LOOPBACK)}, {0}};
    CHECK(sendto(socket(AF_INET, SOCK_DGRAM, 0), "x", 1, 0, (const struct sockaddr *)&port, sizeof port) == 1);
    CHECK(socket(AF_INET, SOCK_RAW, IPPROTO_ICMP) < 0 && socket(AF_INET6, SOCK_STREAM, 0) < 0);
    CHECK(kill(pid, SIGTERM) < 0 && errno == ESRCH && syscall(SYS_tgkill, pid, pid, SIGTERM) < 0 && errno == ESRCH);
}

static void busy_loop(void)
{
    for (volatile uint64_t i = 1; i != 0; i++)
        continue;
}

/* It stops by itself, in case the limit does not work. */
static void fork_bomb(void)
{
    for (int i = 0; i < 10; i++)
        CHECK(fork() >= 0);
    CHECK(sleep(1) == 0);
}

static char large[100 << 20];

static void large_file(void)
{
    int fd = open("large", O_WRONLY | O_CREAT, 0600);
    CHECK(pwrite(fd, "x", 1, (off_t)number(arguments[0]) << 20) == 1);
}

static void large_request(void)
{
    const int listener = listen_at(7000);
    if (fork() == 0)
        _exit(recv(accept(listener, NULL, NULL), large, sizeof large, MSG_WAITALL) < 0);
    CHECK(write(connect_to("localhost", 7000, 0), large, sizeof large) > 0);
}

static void lacking_call(void) { CHECK(semget(IPC_PRIVATE, 1, 0600) < 0 && errno == ENOSYS); }

static void blocking_call(void) { CHECK(mkfifo("pipe", 0600) == 0 && open("pipe", O_RDONLY) >= 0); }

/* linger FILE: has a child and a segment of a size that the test knows, says so in FILE, and never ends. */
static void linger(void)
{
    CHECK(shmat(shmget(IPC_PRIVATE, 471100, 0600), NULL, 0) != NULL);
    if (fork() == 0)
        _exit(setsid() < 0 || pause() < 0);
    CHECK(sleep(1) == 0 && dprintf(open(arguments[0], O_WRONLY), "%s\n", getenv("HOME")) > 0);
    busy_loop();
}

int main(int argc, char **argv)
{
    static const struct part parts[] = {PART(bystander),    PART(container),     PART(no_ptrace),  PART(reach_out),
                                        PART(busy_loop),    PART(fork_bomb),     PART(large_file), PART(large_request),
                                        PART(lacking_call), PART(blocking_call), PART(linger),     {NULL, NULL}};
    return run_part(parts, argc, argv);
}
