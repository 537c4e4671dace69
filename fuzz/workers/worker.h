/* SPDX-License-Identifier: MIT
 *
 * worker.h - a process forked from this one, which begins with all that it knows and tells through a pipe what came of
 * its share.
 *
 * It can tell as much as it likes: who has forked it hears until the end, and only then waits for it.
 */
#ifndef FENCEPOST_FUZZ_WORKER_H
#define FENCEPOST_FUZZ_WORKER_H

#include <sys/types.h>

#include "scenarios/src/text_buffer.h"

struct worker {
    pid_t pid; /* 0: this process is it */
    int fd;    /* where it tells, or is heard */
};

/* False: it could not be started, errno says why. Else both go on from here. */
bool worker_fork(struct worker *out);

/* For itself, which then ends by _exit(). False: nobody hears. */
bool worker_tell(const struct worker *w, const void *from, size_t n);

/* For who has forked it. Adds the next of what it tells; waits if there is none yet. False: that was all.
 * If the pipe cannot be read, `told` fails. */
bool worker_hear(const struct worker *w, struct text *told);
/* Waits for its end, and returns its status as waitpid() does. To be called once for each. */
int worker_end(const struct worker *w);
void worker_kill(const struct worker *w); /* in place of worker_end() */

#define POOL_MAX 64

/* The workers that run now, for whoever hears several at once. It begins as zeros. */
struct pool {
    uint32_t n;
    struct pooled {
        void *task; /* the caller's; no two have the same */
        struct worker worker;
        struct text told;
    } row[POOL_MAX];
};

void pool_add(struct pool *pool, void *task, struct worker w);
/* Waits for at most a tenth of a second, and returns one that has told more. NULL: none has. *ended: that was all. */
struct pooled *pool_hear(struct pool *pool, bool *ended);
void pool_remove(struct pool *pool, const void *task); /* if it is there. What it has told is freed */

#endif
