/* SPDX-License-Identifier: MIT
 *
 * queue.c - a quickheap (Navarro and Paredes) with a sorted front.
 *
 *     front, sorted | pivot | unsorted | pivot | unsorted ... | end
 *
 * It is a quicksort that goes only as far as the next events need. Most queues are short and have no pivot at all.
 * Most new events are due soon, so they pass only a few keys.
 *
 *  1. A pivot is greater than all keys before it and less than all behind it. The end mark counts as pivot 0.
 *  2. The front is empty only if the queue is. A queue of at most QUEUE_SHORT keys is all front.
 *  3. No two keys are equal, so the order of pops does not depend on the pivots. A snapshot needs only the keys.
 *  4. The keys stand side by side and drift through their room. At either edge they are moved back to the middle.
 */
#include "sim/base/queue.h"

#include <string.h>

#define PART_MIN 16  /* a part of so many keys is not worth splitting */
#define PART_MAX 256 /* the most keys that are sorted in one go */

static const struct key end_mark = {NS_NEVER, UINT64_MAX};

static void insertion_sort(struct key *first, const struct key *end)
{
    for (struct key *next = first; next < end; next++) {
        struct key k = *next, *at = next;
        for (; at > first && key_less(k, at[-1]); at--)
            at[0] = at[-1];
        *at = k;
    }
}

/* A counting sort by rough time, which leaves insertion_sort() little to do and few branches to mispredict.
 * False: too many keys have about the same time for that, and none was moved. */
static bool sort_roughly(struct key *keys, uint32_t n)
{
    struct key copy[PART_MAX];
    uint16_t place[4 * PART_MAX + 1];
    ns first = NS_NEVER, last = 0;
    ASSERT(n > 0 && n <= PART_MAX);
    for (uint32_t i = 0; i < n; i++) {
        first = keys[i].at < first ? keys[i].at : first;
        last = keys[i].at > last ? keys[i].at : last;
    }
    if (first == last)
        return false;
    uint32_t shift = 0, pairs = 0; /* of keys that share a bucket */
    while ((last - first) >> shift >= 4 * n)
        shift++;
    size_t buckets = (size_t)((last - first) >> shift) + 1;
    memset(place, 0, (buckets + 1) * sizeof *place);
    for (uint32_t i = 0; i < n; i++)
        pairs += place[((keys[i].at - first) >> shift) + 1]++;
    if (pairs > PART_MIN / 2 * n)
        return false;
    memcpy(copy, keys, n * sizeof *keys);
    for (size_t i = 1; i < buckets; i++)
        place[i] = (uint16_t)(place[i] + place[i - 1]);
    for (uint32_t i = 0; i < n; i++)
        keys[place[(copy[i].at - first) >> shift]++] = copy[i];
    return true;
}

static struct key *median(struct key *a, struct key *b, struct key *c)
{
    uint32_t ab = key_less(*a, *b), bc = key_less(*b, *c), ac = key_less(*a, *c);
    struct key *outer = ab == ac ? c : a;
    return ab == bc ? b : outer;
}

/* Returns the pivot's place. The loop moves every key, because a branch would be mispredicted half of the time. */
static struct key *partition(struct key *first, struct key *end)
{
    ptrdiff_t quarter = (end - first) / 4;
    struct key *chosen = median(first + quarter, first + 2 * quarter, first + 3 * quarter);
    struct key pivot = *chosen, *greater = first;
    *chosen = *first;
    for (struct key *at = first + 1; at < end; at++) { /* at[-1] is a gap */
        uint32_t less = key_less(*at, pivot);
        at[-1] = *greater;
        *greater = *at;
        greater += less;
    }
    end[-1] = *greater;
    *greater = pivot;
    return greater;
}

static uint32_t first_part(const struct queue *q) { return (uint32_t)(q->pivots[q->depth] - q->keys); }

static void add_pivot(struct queue *q, struct key *pivot)
{
    ASSERT(pivot > q->keys && pivot < q->pivots[q->depth]);
    if (q->depth == QUEUE_PIVOTS - 1) /* forgetting pivots only costs time */
        q->depth = 0;
    q->pivots[++q->depth] = pivot;
}

/* A long front is cheap to make and dear to push into. The longer the queue, the fewer pushes land there. */
static uint32_t front_size(uint32_t n) { return QUEUE_SHORT + n / 4 < PART_MAX ? QUEUE_SHORT + n / 4 : PART_MAX; }

static void split_down_to(struct queue *q, uint32_t size)
{
    while (first_part(q) > size)
        add_pivot(q, partition(q->keys, q->pivots[q->depth]));
}

static void sort_front(struct queue *q, uint32_t n)
{
    split_down_to(q, front_size(n));
    if (q->depth > 0 && first_part(q) > PART_MIN && !sort_roughly(q->keys, first_part(q)))
        split_down_to(q, PART_MIN);
    insertion_sort(q->keys, q->pivots[q->depth]);
}

static void mark_end(struct queue *q, uint32_t n)
{
    q->depth = 0;
    q->pivots[0] = q->keys + n;
    q->keys[n] = end_mark;
}

void queue_order(struct queue *q, uint32_t n)
{
    mark_end(q, n);
    sort_front(q, n);
}

/* The keys use only as much of the room as their number calls for, so that they stay in the cache. */
static void move_to_middle(struct queue *q, const void *keys, uint32_t n)
{
    q->keys = q->room + QUEUE_SHORT + n / 2;
    q->edge = q->room + QUEUE_ROOM(n) - 1;
    memmove(q->keys, keys, n * sizeof(struct key));
}

void queue_load(struct queue *q, const void *keys, uint32_t n)
{
    move_to_middle(q, keys, n);
    if (n <= QUEUE_SHORT)
        mark_end(q, n);
    else
        queue_order(q, n);
}

COLD static void make_room(struct queue *q, uint32_t n)
{
    const struct key *old = q->keys;
    ASSERT(q->pivots[0] == old + n);
    move_to_middle(q, old, n);
    q->keys[n] = end_mark;
    for (uint32_t i = 0; i <= q->depth; i++)
        q->pivots[i] = q->keys + (q->pivots[i] - old);
}

/* Each part behind the key's own moves up by one: its first key becomes its last. */
static void push_behind(struct queue *q, struct key k)
{
    struct key *gap = q->pivots[0]++;
    gap[1] = end_mark;
    for (struct key **pivot = &q->pivots[1]; key_less(k, **pivot); pivot++) {
        struct key *at = (*pivot)++;
        *gap = at[1];
        at[1] = at[0];
        gap = at;
    }
    *gap = k;
}

static void push_sorted(struct queue *q, uint32_t n, struct key k)
{
    queue_push_front(q, k);
    if (first_part(q) <= front_size(n) + QUEUE_SHORT)
        return;
    q->depth -= q->depth > 0; /* the front is too long: its rear joins the next part */
    add_pivot(q, q->keys + QUEUE_SHORT);
}

void queue_push_long(struct queue *q, uint32_t n, ns at, uint64_t order)
{
    struct key k = {at, order};
    if (q->keys == q->room || q->pivots[0] == q->edge)
        make_room(q, n);
    if (key_less(k, *q->pivots[q->depth]))
        push_sorted(q, n, k);
    else
        push_behind(q, k);
}

void queue_refill(struct queue *q, uint32_t n)
{
    ASSERT(q->depth > 0);
    if (n <= QUEUE_SHORT) {
        queue_order(q, n);
    } else {
        q->depth--;
        sort_front(q, n);
    }
}

void queue_remove_long(struct queue *q, uint32_t *n, uint32_t position)
{
    ASSERT(position < *n);
    const struct key *gone = q->keys + position;
    uint32_t i = q->depth;
    for (; q->pivots[i] < gone; i--)
        q->pivots[i]++;
    memmove(q->keys + 1, q->keys, position * sizeof(struct key));
    if (q->pivots[i] == gone) {
        q->keys++;
        queue_order(q, --*n);
    } else {
        queue_pop(q, n);
    }
}

/* A key that is popped stays where it is. */
void queue_sort(struct key *keys, uint32_t n)
{
    struct queue q = {.keys = keys};
    queue_order(&q, n);
    while (q.depth > 0)
        queue_pop(&q, &n);
}
