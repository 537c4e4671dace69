/* SPDX-License-Identifier: MIT
 *
 * program.h - what the small programs of the engine's tests share. They know nothing of Fencepost.
 */
#ifndef FENCEPOST_SIM_LINUX_TESTS_PROGRAM_H
#define FENCEPOST_SIM_LINUX_TESTS_PROGRAM_H

#define _GNU_SOURCE /* NOLINT: libc's name */
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define CHECK(x) check(x, __LINE__)
#define PART(name)  \
    {               \
#name, name \
    }

struct part {
    const char *name;
    void (*run)(void);
};

static char **arguments; /* behind the name of the part */
static int64_t last_time;

static inline void check(bool good, int line)
{
    if (good)
        return;
    (void)printf("line %d failed, with errno %d\n", line, errno);
    exit(1);
}

static inline int number(const char *text)
{
    int n = 0;
    for (; *text != '\0'; text++)
        n = 10 * n + (*text - '0');
    return n;
}

static inline struct sockaddr_un unix_address(const char *path)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
    return address;
}

static inline int64_t milliseconds(void)
{
    struct timespec now;
    CHECK(clock_gettime(CLOCK_MONOTONIC, &now) == 0);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static inline bool is_simulated(void) { return getpid() > 5000000; }

/* Whether exactly so many milliseconds have passed since the last call. Plain Linux may be late, but never early. */
static inline bool took(int64_t length)
{
    last_time += length;
    return is_simulated() ? milliseconds() == last_time : milliseconds() >= last_time;
}

static inline int listen_at(uint16_t port)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    address.sin_addr.s_addr = htonl(port == 0 ? INADDR_LOOPBACK : INADDR_ANY);
    CHECK(bind(fd, (struct sockaddr *)&address, sizeof address) == 0 && listen(fd, 8) == 0);
    return fd;
}

/* errno tells how it went. */
static inline int connect_to(const char *host, uint16_t port, int flags)
{
    struct addrinfo *found = NULL;
    CHECK(getaddrinfo(host, NULL, &(struct addrinfo){.ai_family = AF_INET}, &found) == 0);
    struct sockaddr_in address = *(struct sockaddr_in *)found->ai_addr;
    int fd = socket(AF_INET, SOCK_STREAM | flags, 0);
    freeaddrinfo(found);
    address.sin_port = htons(port);
    errno = 0;
    (void)connect(fd, (struct sockaddr *)&address, sizeof address);
    return fd;
}

static inline int run_part(const struct part *part, int argc, char **argv)
{
    while (argc > 1 && part->name != NULL && strcmp(part->name, argv[1]) != 0)
        part++;
    CHECK(argc > 1 && part->name != NULL);
    arguments = argv + 2;
    last_time = milliseconds();
    part->run();
    return puts("passed") < 0;
}

#endif
