/* SPDX-License-Identifier: MIT */
#include "sim/base/queue.h"

#include <string.h>

#include "sim/tests/test.h"

#define ROOM 1200

/* The naive twin: a sorted array. */
struct sorted {
    struct key keys[ROOM];
    uint32_t n;
};

static uint64_t draw(uint64_t *state)
{
    *state += UINT64_C(0x9E3779B97F4A7C15);
    uint64_t z = *state;
    z = (z ^ z >> 30) * UINT64_C(0xBF58476D1CE4E5B9);
    z = (z ^ z >> 27) * UINT64_C(0x94D049BB133111EB);
    return z ^ z >> 31;
}

static void sorted_add(struct sorted *s, struct key k)
{
    uint32_t i = s->n;
    for (; i > 0 && key_less(k, s->keys[i - 1]); i--)
        s->keys[i] = s->keys[i - 1];
    s->keys[i] = k;
    s->n++;
}

static struct key sorted_take(struct sorted *s, uint32_t position)
{
    struct key k = s->keys[position];
    s->n--;
    memmove(&s->keys[position], &s->keys[position + 1], (s->n - position) * sizeof k);
    return k;
}

static bool same(struct key a, struct key b) { return a.at == b.at && a.order == b.order; }

enum times { TIED, SPREAD, RISING, FALLING, SOME_NEVER, TIMES };

static struct key draw_key(uint64_t *random, uint32_t sequence, enum times times)
{
    uint64_t r = draw(random);
    ns spread = (ns)(r % 1000000);
    ns at[TIMES] = {spread % 5, spread, sequence, NS_MAX - sequence, r % 3 ? spread : NS_NEVER};
    return (struct key){at[times], key_order((enum event_class)(r >> 32 & 3), sequence, sequence)};
}

static struct queue empty_queue(void)
{
    static struct key room[QUEUE_ROOM(ROOM)];
    struct queue q = {.room = room};
    queue_load(&q, room, 0);
    return q;
}

/* Pops, removes, or copies the queue out and back. False: the twin disagrees. */
static bool take_or_reload(struct queue *q, uint32_t *n, struct sorted *twin, uint64_t r)
{
    static struct key copy[ROOM];
    if (r % 200 == 0) {
        memcpy(copy, q->keys, *n * sizeof *copy);
        queue_load(q, copy, *n);
        return true;
    }
    if (r % 200 > 50)
        return same(queue_pop(q, n), sorted_take(twin, 0));
    struct key k = sorted_take(twin, (uint32_t)(r >> 32) % twin->n);
    uint32_t position = queue_find(q->keys, *n, key_slot(k));
    if (position == NONE32 || !same(q->keys[position], k))
        return false;
    queue_remove(q, n, position);
    return true;
}

static bool agrees_with_twin(uint32_t most, enum times times)
{
    struct sorted twin = {.n = 0};
    struct queue q = empty_queue();
    uint32_t n = 0;
    uint64_t random = 1;
    for (uint32_t i = 0; i < 12000; i++) {
        uint64_t grows = i / (5 * most) % 2 ? 35 : 70; /* fills up, empties, in turn */
        if (n < most && (draw(&random) % 100 < grows || n == 0)) {
            struct key k = draw_key(&random, i, times);
            queue_push(&q, &n, k);
            sorted_add(&twin, k);
        } else if (!take_or_reload(&q, &n, &twin, draw(&random))) {
            return false;
        }
        if (n != twin.n || q.keys < q.room || q.keys + n >= q.room + QUEUE_ROOM(most))
            return false;
    }
    return true;
}

TEST("a queue stays in its room and agrees with a sorted array through pushes, pops, removals and copies")
{
    static const uint32_t most[] = {1, QUEUE_SHORT + 2, 150, ROOM};
    for (int i = 0; i < 4; i++)
        for (int times = 0; times < TIMES; times++)
            CHECK(agrees_with_twin(most[i], (enum times)times));
}

TEST("queue_sort sorts any number of keys")
{
    static struct key keys[ROOM + 1];
    uint64_t random = 2;
    for (uint32_t n = 0; n < ROOM; n += 1 + n / 20) {
        struct sorted twin = {.n = 0};
        for (uint32_t i = 0; i < n; i++) {
            keys[i] = draw_key(&random, i, (enum times)(n % TIMES));
            sorted_add(&twin, keys[i]);
        }
        queue_sort(keys, n);
        CHECK(memcmp(keys, twin.keys, n * sizeof *keys) == 0);
    }
}

TEST("a queue with no room for another pivot keeps its order")
{
    struct queue q = empty_queue();
    uint32_t n = 0;
    for (ns at = 0; at < ROOM; at++)
        queue_push(&q, &n, (struct key){at, 0});
    struct key *front_end = q.pivots[q.depth];
    for (q.depth = 1; q.depth < QUEUE_PIVOTS - 1; q.depth++) /* the keys are sorted, so each can be a pivot */
        q.pivots[q.depth] = q.pivots[0] - q.depth;
    q.pivots[q.depth] = front_end;
    for (ns at = 0; at < ROOM; at++)
        CHECK_EQ(queue_pop(&q, &n).at, at);
}

TEST("at one instant faults go before backlog, messages and timers, and then by sequence")
{
    struct queue q = empty_queue();
    uint32_t n = 0;
    queue_push(&q, &n, (struct key){7, key_order(CLASS_TIMER, 1, 0)});
    queue_push(&q, &n, (struct key){7, key_order(CLASS_MESSAGE, 2, 1)});
    queue_push(&q, &n, (struct key){7, key_order(CLASS_BACKLOG, 3, 2)});
    queue_push(&q, &n, (struct key){7, key_order(CLASS_FAULT, 5, 3)});
    queue_push(&q, &n, (struct key){7, key_order(CLASS_FAULT, 4, 4)});
    static const uint32_t slots[] = {4, 3, 2, 1, 0};
    for (int i = 0; i < 5; i++)
        CHECK_EQ(key_slot(queue_pop(&q, &n)), slots[i]);
}

TEST("a key keeps class, sequence and slot apart at their largest")
{
    struct key k = {0, key_order(CLASS_TIMER, SEQUENCE_MAX, SLOT_MAX)};
    CHECK_EQ(key_class(k), CLASS_TIMER);
    CHECK_EQ(key_slot(k), SLOT_MAX);
    CHECK(k.order == UINT64_MAX);
    CHECK(key_order(CLASS_BACKLOG, SEQUENCE_MAX, SLOT_MAX) < key_order(CLASS_MESSAGE, 0, 0));
}

TEST("a slot that is not queued is not found")
{
    struct key keys[1] = {{0, key_order(CLASS_TIMER, 0, 3)}};
    CHECK_EQ(queue_find(keys, 1, 4), NONE32);
}

static void pop_empty(void *q)
{
    uint32_t n = 0;
    queue_pop(q, &n);
}

TEST("popping an empty queue is a bug")
{
    struct queue q = empty_queue();
    CHECK(test_asserts(pop_empty, &q, NULL));
}
