/* SPDX-License-Identifier: MIT
 *
 * queue.h - the event queue: 16-byte keys, sorted as far as the next events need.
 *
 * A key holds when, and in one word the class, the sequence number and the slot of the event in
 * its arena, so that comparing two keys never leaves the queue. See queue.c.
 */
#ifndef FENCEPOST_SIM_QUEUE_H
#define FENCEPOST_SIM_QUEUE_H

#include "sim/base/base.h"

enum event_class { CLASS_FAULT, CLASS_BACKLOG, CLASS_MESSAGE, CLASS_TIMER };

struct key {
    ns at;
    uint64_t order; /* class : 2 | sequence : 42 | slot : 20 */
};
static_assert(sizeof(struct key) == 16, "struct key has no padding");

#define SLOT_BITS 20
#define SLOT_MAX ((UINT32_C(1) << SLOT_BITS) - 1)
#define SEQUENCE_MAX ((UINT64_C(1) << 42) - 1)

static inline uint64_t key_order(enum event_class class, uint64_t sequence, uint32_t slot)
{
    return (uint64_t) class << 62 | sequence << SLOT_BITS | slot;
}

static inline uint32_t key_slot(struct key k) { return (uint32_t)(k.order & SLOT_MAX); }

static inline enum event_class key_class(struct key k) { return (enum event_class)(k.order >> 62); }

/* 1 if a comes before b, else 0, without a branch to mispredict: one long subtraction, whose borrow goes from the
 * orders into the times. Times are not negative. */
static inline uint32_t key_less(struct key a, struct key b)
{
    return (uint32_t)(((uint64_t)a.at - (uint64_t)b.at - (a.order < b.order)) >> 63);
}

#define QUEUE_SHORT 32 /* a queue of at most so many keys is sorted */
#define QUEUE_PIVOTS 32
#define QUEUE_ROOM(n) (2 * ((size_t)(n) + QUEUE_SHORT)) /* for a queue of up to n keys */

/* The caller keeps the number of keys, n, because that belongs in a snapshot and these pointers do not. */
struct queue {
    struct key *keys; /* all n; keys[0] is the next */
    struct key *room; /* the caller sets it, then calls queue_load() */
    struct key *edge; /* the last place for the end mark */
    uint32_t depth;   /* pivots[depth] ends the front */
    struct key *pivots[QUEUE_PIVOTS];
};

/* Fills the queue from a copy of a queue's keys. */
void queue_load(struct queue *q, const void *keys, uint32_t n);
/* Makes a queue of any n keys: after many were changed or taken out at once. */
void queue_order(struct queue *q, uint32_t n);
/* Sorts an array that has room for n + 1 keys. */
void queue_sort(struct key *keys, uint32_t n);

/* Where this slot's key is, or NONE32. Linear: cancels are rare and queues are short. */
static inline uint32_t queue_find(const struct key *keys, uint32_t n, uint32_t slot)
{
    for (uint32_t i = 0; i < n; i++)
        if (key_slot(keys[i]) == slot)
            return i;
    return NONE32;
}

/* These three are parts of queue_push() and queue_pop(). */
void queue_push_long(struct queue *q, uint32_t n, ns at, uint64_t order);
void queue_refill(struct queue *q, uint32_t n);
static inline void queue_push_front(struct queue *q, struct key k)
{
    struct key *gap = --q->keys;
    for (; gap[1].at < k.at; gap++)
        gap[0] = gap[1];
    for (; RARELY(gap[1].at == k.at) && gap[1].order < k.order; gap++)
        gap[0] = gap[1];
    *gap = k;
}

static ALWAYS_INLINE void queue_push(struct queue *q, uint32_t *n, struct key k)
{
    uint32_t before = (*n)++;
    if (RARELY(before > QUEUE_SHORT || q->keys == q->room))
        queue_push_long(q, before, k.at, k.order);
    else
        queue_push_front(q, k);
}

/* As queue_pop(), for a queue without pivots. */
static inline struct key queue_take(struct queue *q, uint32_t *n)
{
    ASSERT(*n > 0);
    --*n;
    return *q->keys++;
}

static inline struct key queue_pop(struct queue *q, uint32_t *n)
{
    struct key k = queue_take(q, n);
    if (q->depth > 0 && (q->keys == q->pivots[q->depth] || *n <= QUEUE_SHORT))
        queue_refill(q, *n);
    return k;
}

void queue_remove_long(struct queue *q, uint32_t *n, uint32_t position); /* a part of queue_remove() */
static inline void queue_remove(struct queue *q, uint32_t *n, uint32_t position)
{
    ASSERT(position < *n);
    if (q->depth > 0) {
        queue_remove_long(q, n, position);
        return;
    }
    struct key carried = queue_take(q, n);
    for (struct key *at = q->keys, *end = at + position; at < end; at++) { /* too few for memmove() to pay */
        struct key next = *at;
        *at = carried;
        carried = next;
    }
}

#endif
