/* SPDX-License-Identifier: MIT
 *
 * worker.c - see worker.h.
 */
#include "fuzz/workers/worker.h"
#include "scenarios/src/runner/meter.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

/* The end that is not ours is closed at once: those forked later must not keep it open. */
bool worker_fork(struct worker *out)
{
    before_io();
    int ends[2];
    if (pipe(ends) != 0)
        return false;
    pid_t pid = fork();
    int error = errno;
    (void)close(ends[pid == 0 ? 0 : 1]);
    if (pid < 0) {
        (void)close(ends[0]);
        errno = error;
        return false;
    }
    if (pid == 0) /* progress and time limits are the parent's business */
        meter.tick = NULL;
    *out = (struct worker){pid, ends[pid == 0 ? 1 : 0]};
    return true;
}

bool worker_tell(const struct worker *w, const void *from, size_t n)
{
    before_io();
    const char *at = from;
    while (n > 0) {
        ssize_t put = write(w->fd, at, n);
        if (put < 0 && errno == EINTR)
            continue;
        if (put <= 0)
            return false;
        at += put;
        n -= (size_t)put;
    }
    return true;
}

/* Without memory it is heard all the same, or it would never come to its end. */
bool worker_hear(const struct worker *w, struct text *told)
{
    before_io();
    unsigned char buffer[16384];
    ssize_t got = read(w->fd, buffer, sizeof buffer);
    if (got < 0 && errno == EINTR)
        return true;
    if (got < 0)
        told->failed = true;
    if (got > 0)
        text_bytes(told, buffer, (size_t)got);
    return got > 0;
}

int worker_end(const struct worker *w)
{
    before_io();
    int status = 0;
    (void)close(w->fd);
    while (waitpid(w->pid, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

void worker_kill(const struct worker *w)
{
    (void)kill(w->pid, SIGKILL);
    (void)worker_end(w);
}

void pool_add(struct pool *pool, void *task, struct worker w)
{
    ASSERT(pool->n < POOL_MAX);
    pool->row[pool->n++] = (struct pooled){.task = task, .worker = w};
}

struct pooled *pool_hear(struct pool *pool, bool *ended)
{
    struct pollfd from[POOL_MAX];
    const uint32_t n = pool->n;
    for (uint32_t i = 0; i < n; i++)
        from[i] = (struct pollfd){.fd = pool->row[i].worker.fd, .events = POLLIN};
    if (poll(from, n, 100) <= 0)
        return NULL;
    for (uint32_t i = 0; i < n; i++) {
        if (from[i].revents == 0)
            continue;
        *ended = !worker_hear(&pool->row[i].worker, &pool->row[i].told);
        return &pool->row[i];
    }
    return NULL;
}

void pool_remove(struct pool *pool, const void *task)
{
    for (uint32_t i = 0; i < pool->n; i++) {
        if (pool->row[i].task != task)
            continue;
        text_free(&pool->row[i].told);
        pool->row[i] = pool->row[--pool->n];
        return;
    }
}
