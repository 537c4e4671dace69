/* SPDX-License-Identifier: MIT
 *
 * scout.c - see scout.h.
 */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): libc chose the name */
#define _GNU_SOURCE /* F_SETPIPE_SZ */
#include "fuzz/scout.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "fuzz/interrupt.h"

#define HEAD_BYTES offsetof(struct tail, row)
#define BATCH_BYTES 16384

/* A scout that can get further ahead waits less when the shares are uneven for a while. */
static void widen(int fd)
{
#ifdef F_SETPIPE_SZ
    (void)fcntl(fd, F_SETPIPE_SZ, 1 << 20);
#else
    (void)fd;
#endif
}

void scouts_start(struct scouts *s, uint32_t shares)
{
    ASSERT(s->shares == 0 && shares <= SHARES_MAX);
    for (s->shares = 1; s->shares < shares; s->shares++) {
        struct worker *w = &s->row[s->shares].worker;
        if (!worker_fork(w)) {
            scouts_end(s);
            return;
        }
        if (w->pid == 0) {
            widen(w->fd);
            s->mine = s->shares;
            s->shares = shares;
            return;
        }
    }
}

static void send_batch(struct scout *me)
{
    if (me->told.failed || !worker_tell(&me->worker, me->told.row, me->told.n))
        _exit(1);
    me->told.n = 0;
}

void scouts_end(struct scouts *s)
{
    if (s->mine > 0) {
        send_batch(&s->row[s->mine]);
        _exit(0);
    }
    for (uint32_t i = 1; i < s->shares; i++) {
        (void)kill(s->row[i].worker.pid, SIGKILL);
        (void)worker_end(&s->row[i].worker);
        free(s->row[i].told.row);
    }
    *s = (struct scouts){0};
}

static size_t size_of(const struct tail *t)
{
    ASSERT(t->n <= SIGHTINGS_MAX);
    return HEAD_BYTES + (size_t)t->n * sizeof t->row[0];
}

void scout_tell(struct scouts *s, const struct tail *t)
{
    struct scout *me = &s->row[s->mine];
    ASSERT(s->mine > 0);
    bytes_add(&me->told, t, size_of(t));
    if (me->told.n >= BATCH_BYTES || me->told.failed)
        send_batch(me);
}

/* Waits for so many bytes. False: they will not come. */
static bool wait_for(struct scout *from, size_t n)
{
    struct bytes *told = &from->told;
    while (!from->ended && told->n - from->taken < n) {
        told->n -= from->taken;
        if (told->n > 0)
            memmove(told->row, told->row + from->taken, told->n);
        from->taken = 0;
        from->ended = interrupted() || !worker_hear(&from->worker, told) || told->failed;
    }
    return !from->ended;
}

static int compare(const struct tail *a, const struct tail *b)
{
    for (uint32_t i = 0; i < EXPLORE_FAULTS_MAX; i++)
        if (a->order[i] != b->order[i])
            return a->order[i] < b->order[i] ? -1 : 1;
    return 0;
}

/* A scout knows less about what the horizon cut, so it may have more or fewer tails than the search. */
void scout_hear(struct scouts *s, uint32_t share, struct tail *t)
{
    ASSERT(s->mine == 0 && share > 0 && share < s->shares);
    struct scout *from = &s->row[share];
    struct tail next;
    t->n = 0;
    for (int order = -1; order < 0 && wait_for(from, HEAD_BYTES); from->taken += size_of(&next)) {
        memcpy(&next, from->told.row + from->taken, HEAD_BYTES);
        order = compare(&next, t);
        if (order > 0 || !wait_for(from, size_of(&next)))
            return;
        if (order == 0)
            memcpy(t, from->told.row + from->taken, size_of(&next));
    }
}
