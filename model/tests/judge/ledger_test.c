/* SPDX-License-Identifier: MIT
 *
 * ledger_test.c - locks with several holders, on records made by hand: a semaphore of two permits, and a lock with
 * shared grants. Each of four workers has one program, and w1 has a second.
 */
#include "model/tests/judging.h"
#include "sim/tests/test.h"

enum { W1, W2, W3, W4, W1_OTHER, POOL, BOOK, STORE, NAMES };
enum { WORKERS = 4, CLIENTS = 5 };

static void begin(struct world *w)
{
    static const char *const text[NAMES] = {"w1", "w2", "w3", "w4", "w1.other", "pool", "book", "store"};
    static const struct process_plan processes[WORKERS] = {{.name = W1}, {.name = W2}, {.name = W3}, {.name = W4}};
    static const struct thread_plan threads[CLIENTS] = {{.name = W1, .process = 0},
                                                        {.name = W2, .process = 1},
                                                        {.name = W3, .process = 2},
                                                        {.name = W4, .process = 3},
                                                        {.name = W1_OTHER, .process = 0}};
    static const struct lock_plan locks[] = {
        {.name = POOL, .kind = LOCK_CUSTOM, .service = NONE16, .ttl = 10 * S, .tokenless = 1, .permits = 2},
        {.name = BOOK, .kind = LOCK_CUSTOM, .service = NONE16, .ttl = 10 * S, .shares = 1}};
    static const struct store_plan store = {.name = STORE, .registers = 1, .guard = NONE16};
    static const struct register_plan lone = {.name = STORE, .lone = 1};
    static struct client_plan clients[CLIENTS];
    for (uint32_t i = 0; i < CLIENTS; i++)
        clients[i] = (struct client_plan){.thread = (uint16_t)i, .keeper = NONE16, .keeps_for = NONE16};
    struct sim_plan sim = {.n_processes = WORKERS, .processes = processes, .n_threads = CLIENTS, .threads = threads};
    world_of(w, text, NAMES, &sim,
             &(struct model_plan){.n_clients = CLIENTS,
                                  .clients = clients,
                                  .n_locks = 2,
                                  .locks = locks,
                                  .n_stores = 1,
                                  .stores = &store,
                                  .n_registers = 1,
                                  .registers = &lone,
                                  .has_custom = 1});
}

static struct value number(int lock, int64_t token) { return (struct value){token, lock == POOL ? TAG_NONE : TAG_INT}; }

static uint32_t grants(struct world *w, ns at, int lock, int node, int64_t token)
{
    return happens(w, at, lock, V_GRANTS, node, FIELDS(number(lock, token), INT(1), value_ns(10 * S)));
}

static uint32_t shares(struct world *w, ns at, int node, int64_t token)
{
    happens(w, at, BOOK, V_SHARES, node, NULL, 0);
    return grants(w, at, BOOK, node, token);
}

/* frees, lapses or extends */
static void tells(struct world *w, ns at, int lock, uint16_t verb, int node, int64_t token)
{
    if (verb == V_LAPSES)
        happens(w, at, lock, V_EXPIRES, node, FIELDS(number(lock, token), INT(1)));
    struct value f[] = {number(lock, token), NO, INT(1), INT(1), value_ns(10 * S)};
    happens(w, at, lock, verb, node, f, verb == V_LAPSES ? 1 : verb == V_FREES ? 4 : 5);
}

/* acts, rests, believes or doubts */
static uint32_t does(struct world *w, ns at, int thread, uint16_t verb, int lock, int64_t token)
{
    return happens(w, at, thread, verb, lock, FIELDS(number(lock, token), NAME(thread == W1_OTHER ? W1 : thread)));
}

static void uses(struct world *w, ns at, int node, int lock, int64_t token)
{
    does(w, at, node, V_BELIEVES, lock, token);
    does(w, at, node, V_ACTS, lock, token);
}

static void writes(struct world *w, ns at, int node, int64_t token)
{
    happens(w, at, STORE, V_COMMITS, node, FIELDS(INT(token), NO, INT(7), INT(w->n), NO, NAME(BOOK), INT(1)));
}

static uint64_t digest_of(const struct world *w)
{
    struct hasher h = {0, 0};
    invariants_digest_at(&w->j, 5 * S, &h);
    return h.h;
}

TEST("two holders of two permits break no rule, and a third does")
{
    struct world w;
    begin(&w);
    grants(&w, 1 * S, POOL, W1, 1);
    uses(&w, 1 * S, W1, POOL, 1);
    uint32_t second = grants(&w, 2 * S, POOL, W2, 2);
    uses(&w, 2 * S, W2, POOL, 2);
    CHECK(breaks_nothing(&w));
    uint32_t third = grants(&w, 3 * S, POOL, W3, 3);
    CHECK_BROKEN(&w, INV_SINGLE_GRANT, 3 * S, W3, POOL, third, second);
    does(&w, 3 * S, W3, V_BELIEVES, POOL, 3);
    CHECK(broken(&w, INV_SINGLE_ACTOR) == NULL && broken(&w, INV_SINGLE_HOLDER) == NULL);
}

TEST("a permit is free again when it is released or has lapsed, unless a renewal revives it")
{
    struct world w;
    begin(&w);
    grants(&w, 1 * S, POOL, W1, 1);
    grants(&w, 2 * S, POOL, W2, 2);
    tells(&w, 3 * S, POOL, V_FREES, W1, 1);
    grants(&w, 4 * S, POOL, W3, 3);
    tells(&w, 12 * S, POOL, V_LAPSES, W2, 2);
    grants(&w, 13 * S, POOL, W4, 4);
    tells(&w, 14 * S, POOL, V_LAPSES, W3, 3);
    tells(&w, 15 * S, POOL, V_EXTENDS, W3, 3);
    CHECK(breaks_nothing(&w));
    grants(&w, 16 * S, POOL, W1, 5);
    CHECK(breaks_only(&w, INV_SINGLE_GRANT));
}

TEST("a thread that acquires again has one permit, and two threads of a process have two")
{
    struct world w;
    begin(&w);
    grants(&w, 1 * S, POOL, W3, 1);
    for (int64_t token = 2; token < 20; token++)
        grants(&w, token * S, POOL, W2, token);
    CHECK(breaks_nothing(&w));
    begin(&w);
    grants(&w, 1 * S, POOL, W1, 1);
    grants(&w, 1 * S, POOL, W1, 2);
    grants(&w, 1 * S, POOL, W2, 3);
    CHECK(breaks_only(&w, INV_SINGLE_GRANT));
}

TEST("work under an expired permit counts, until it ends or its process crashes")
{
    for (int ending = 0; ending < 3; ending++) {
        struct world w;
        begin(&w);
        grants(&w, 1 * S, POOL, W2, 1);
        uint32_t oldest = does(&w, 1 * S, W2, V_ACTS, POOL, 1);
        grants(&w, 9 * S, POOL, W1, 2);
        does(&w, 9 * S, W1, V_ACTS, POOL, 2);
        does(&w, 9 * S, W1_OTHER, V_ACTS, POOL, 2); /* the same grant */
        tells(&w, 11 * S, POOL, V_LAPSES, W2, 1);
        if (ending == 1)
            does(&w, 11 * S, W2, V_RESTS, POOL, 1);
        if (ending == 2)
            happens(&w, 11 * S, W2, V_CRASHES, NOBODY, NULL, 0);
        grants(&w, 12 * S, POOL, W3, 3);
        CHECK(broken(&w, INV_SINGLE_GRANT) == NULL);
        uint32_t third = does(&w, 13 * S, W3, V_ACTS, POOL, 3);
        if (ending == 0)
            CHECK_BROKEN(&w, INV_SINGLE_GRANT, 13 * S, W3, POOL, third, oldest);
        else
            CHECK(breaks_nothing(&w));
    }
}

TEST("readers break no rule, in whatever order their tokens come")
{
    struct world w;
    begin(&w);
    shares(&w, 1 * S, W2, 5);
    uses(&w, 1 * S, W2, BOOK, 5);
    shares(&w, 2 * S, W3, 4);
    uses(&w, 2 * S, W3, BOOK, 4);
    shares(&w, 2 * S, W4, 9);
    writes(&w, 3 * S, W2, 5);
    happens(&w, 4 * S, W4, V_CRASHES, NOBODY, NULL, 0);
    tells(&w, 4 * S, BOOK, V_FREES, W4, 9);
    invariants_end(&w.j, 900 * S, true);
    CHECK(breaks_nothing(&w));
}

TEST("an exclusive grant overlaps no other, before it or after it")
{
    struct world w;
    begin(&w);
    uint32_t reader = shares(&w, 1 * S, W2, 1);
    shares(&w, 1 * S, W3, 2);
    tells(&w, 2 * S, BOOK, V_FREES, W3, 2);
    uint32_t writer = grants(&w, 3 * S, BOOK, W4, 3);
    CHECK_BROKEN(&w, INV_SINGLE_GRANT, 3 * S, W4, BOOK, writer, reader);
    writes(&w, 4 * S, W2, 1);
    CHECK(broken(&w, INV_NO_ZOMBIE_WRITE) != NULL);
    begin(&w);
    writer = grants(&w, 1 * S, BOOK, W4, 1);
    uses(&w, 1 * S, W4, BOOK, 1);
    reader = shares(&w, 2 * S, W2, 2);
    CHECK_BROKEN(&w, INV_SINGLE_GRANT, 2 * S, W2, BOOK, reader, writer);
    does(&w, 2 * S, W2, V_BELIEVES, BOOK, 2);
    CHECK(broken(&w, INV_SINGLE_ACTOR) != NULL && broken(&w, INV_SINGLE_HOLDER) != NULL);
}

TEST("whoever waits for a permit waits too long only while one is left")
{
    for (int64_t holders = 1; holders <= 2; holders++) {
        struct world w;
        begin(&w);
        for (int64_t i = 0; i < holders; i++)
            grants(&w, 1 * S, POOL, W2 + (int)i, 1 + i);
        happens(&w, 2 * S, W4, V_ASKS, POOL, NULL, 0);
        tells(&w, 100 * S, POOL, V_FREES, W2, 1);
        grants(&w, 101 * S, POOL, W4, 3);
        CHECK(holders == 1 ? breaks_only(&w, INV_PROGRESS) : breaks_nothing(&w));
    }
}

TEST("the digest has each running grant and its mode")
{
    struct world a, b;
    begin(&a);
    begin(&b);
    grants(&a, 1 * S, POOL, W2, 1);
    grants(&b, 1 * S, POOL, W3, 1);
    does(&a, 1 * S, W2, V_ACTS, POOL, 1);
    does(&b, 1 * S, W3, V_ACTS, POOL, 1);
    grants(&a, 2 * S, POOL, W4, 2);
    grants(&b, 2 * S, POOL, W4, 2);
    CHECK(digest_of(&a) != digest_of(&b));
    begin(&a);
    begin(&b);
    shares(&a, 1 * S, W2, 1);
    shares(&b, 1 * S, W3, 1);
    shares(&a, 2 * S, W4, 2);
    shares(&b, 2 * S, W4, 2);
    CHECK(digest_of(&a) != digest_of(&b));
}
