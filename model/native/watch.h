/* SPDX-License-Identifier: MIT
 *
 * watch.h - checkpoints of the whole process, so that a command outlives the code of a node.
 *
 * A checkpoint is a fork(). The child goes on as the player, and the parent stays as it is and watches it. If the
 * player ends or hangs in a callback, the watcher goes on from the checkpoint, with a heap and locks that are intact.
 * At its next checkpoint, the player ends its watcher and becomes one itself.
 *
 * The original process keeps the id that a shell knows. It only passes on signals, and ends as the last player does.
 */
#ifndef FENCEPOST_MODEL_WATCH_H
#define FENCEPOST_MODEL_WATCH_H

#include <stddef.h>
#include <stdint.h>

enum { WATCH_TEXT = 400, TICKS_A_SECOND = 100, CALLBACK_KINDS = 8 };
/* Why a player ended in a callback. A signal has its own number. */
enum {
    BY_EXIT = -1,
    BY_QUICK_EXIT = -2,
    BY_MISUSE = -3,
    BY_REPORT = -4,
    BY_LOOP = -5,
    BY_BLOCKING = -6,
    BY_RETURN = -7
};

/* In memory that these processes share. */
extern struct watched {
    volatile uint64_t call;    /* the number of the callback under way; 0: there is none */
    volatile uint64_t history; /* a hash of the callbacks up to it */
    volatile uint64_t place;   /* a hash of where it died */
    volatile uint32_t kind;    /* of that callback */
    volatile uint32_t cpu_ticks;
    struct stopwatch { /* the ticks of one callback. Real time alone would blame the node for a busy machine */
        uint64_t call;
        uint32_t kind, real, idle, first_cpu, last_cpu, used;
    } stopwatch;
    uint32_t slowest[CALLBACK_KINDS]; /* the most that a callback has used, and still returned */
    volatile int cause, signal, is_checkpoint_due;
    char text[WATCH_TEXT]; /* about the cause */
} * watched;

extern uint32_t watch_ticks_allowed; /* to one callback */
extern uint32_t watch_hung_kinds;    /* these get less, because shrinking repeats a hang many times */

/* Returns true in the new player. Returns false in the watcher, once that player has ended in a callback. */
bool watch_checkpoint(void);
/* For the child of any fork(). True: it is a worker process, which now needs a watcher of its own. */
bool watch_forked(void);
bool watch_is_debugged(void);
void *watch_shared_memory(size_t size); /* zeroed */
int64_t watch_peak_kib(void);           /* of resident memory */

#endif
