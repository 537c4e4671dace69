/* SPDX-License-Identifier: MIT
 *
 * probe.c - a node for the tests, in the part of C that is also C++. The scenario's my.act chooses what it does.
 * It misbehaves only after a restart, so that a search has to find that.
 */
#include <assert.h>
#include <fencepost.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#ifdef __cplusplus
#include <stdexcept>
#endif

#ifndef HAS_TERMS
#define HAS_TERMS true
#endif

enum act {
    SEGFAULT = 1,
    ASSERTS,
    LOOPS,
    EXITS,
    RECURSES,
    OVERRUNS,
    OVERFLOWS,
    BAD_NODE,
    SPINS,
    USES_GLOBAL,
    TWO_BUGS,
    DIES_AFTER_SYNC,
    DIES_IN_STOP,
    EXITS_QUICKLY,
    KILLS_ITSELF,
    BLOCKS,
    ASSERTS_LOCKED,
    FREES_TWICE,
    PRINTS_ITS_ID,
    THROWS,
    LEAKS,
    LEAKS_MUCH,
    NEEDS_MUCH,
    TALKS,
    LIVELOCKS,
    FILLS_JOURNAL,
    FILLS_DISK,
    STARVES,
    SYNCS,
    DECIDES_ANEW,
    IS_SLOW,
    LEASES,
    WRITES
};

struct node {
    int me, act, starts;
};

int sim_step(int depth); /* the library has such a name too */
int sim_step(int depth)  /* NOLINT(misc-no-recursion) */
{
    volatile char room[100] = {1};
    return depth < 0 ? 0 : sim_step(depth + 1) + room[depth % 100];
}

/* NOLINTBEGIN(clang-analyzer-*) */
static void misbehave(struct node *n)
{
    static int calls;
    static const char block[1 << 20] = "";
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    void *volatile memory = NULL;
    int *volatile nowhere = NULL;
    volatile int large = INT_MAX;
    switch (n->act) {
    case SEGFAULT: *nowhere = 1; break;
    case ASSERTS: assert(n->starts == 1); break;
    case LOOPS:
        while (large != 0) {
            free(memory);
            memory = malloc(5000);
        }
        break;
    case IS_SLOW:
        for (const clock_t begun = clock(); clock() - begun < CLOCKS_PER_SEC / 5;) {
        }
        break;
    case EXITS: exit(0);
    case RECURSES: large = sim_step(0); break;
    case OVERRUNS: large = n[1].me; break;
    case OVERFLOWS: large = large + 1; break;
    case BAD_NODE: fencepost_send(7, 0, NULL, 0); break;
    case SPINS:
        while (fencepost_wall() > 0) {
        }
        break;
    case USES_GLOBAL:
        calls++;
        fencepost_send(0, 0, &calls, sizeof calls);
        break;
    case DIES_AFTER_SYNC: fencepost_disk_sync(); abort();
    case EXITS_QUICKLY: _exit(0);
    case KILLS_ITSELF: (void)raise(SIGKILL); break;
    case BLOCKS:
    case ASSERTS_LOCKED:
        pthread_mutex_lock(&lock);
        assert(n->act != ASSERTS_LOCKED);
        pthread_mutex_lock(&lock);
        break;
    case FREES_TWICE:
        memory = malloc(8);
        free(memory);
        free(memory);
        break;
    case PRINTS_ITS_ID:
        (void)puts("hello");
        (void)fprintf(stderr, "bad record at %ld\n", (long)getpid());
        abort();
#ifdef __cplusplus
    case THROWS: throw std::runtime_error("bad log");
#endif
    case LEAKS: memory = malloc(100); break;
    case LEAKS_MUCH:
    case NEEDS_MUCH:
        large = (n->act == LEAKS_MUCH ? 4 : 130) << 20;
        memory = malloc((size_t)large);
        memset(memory, 1, (size_t)large);
        if (n->act == NEEDS_MUCH)
            free(memory);
        break;
    case TALKS: (void)puts("hello"); break;
    case LIVELOCKS: fencepost_set_timer(3, 0); break;
    case FILLS_JOURNAL: fencepost_send(0, 0, block, sizeof block); break;
    case FILLS_DISK:
        fencepost_disk_write((16 << 20) - 1, "x", 1);
        fencepost_disk_sync();
        break;
    case TWO_BUGS:
        assert(n->starts != 2);
        assert(n->starts != 3);
        break;
    default: break;
    }
}
/* NOLINTEND(clang-analyzer-*) */

static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct node *n = (struct node *)calloc(1, sizeof *n);
    n->me = me;
    n->act = (int)fencepost_get("act", 0);
    if (size > 0)
        memcpy(&n->starts, disk, sizeof n->starts);
    fencepost_log("<b>start</b> %d of %d nodes, id %llx", ++n->starts, nodes, (unsigned long long)fencepost_random());
    fencepost_disk_write(0, &n->starts, sizeof n->starts);
    if (n->act == SYNCS)
        fencepost_disk_sync_async();
    else
        fencepost_disk_sync();
    fencepost_set_timer(3, 100 * FENCEPOST_MS + 1000 * FENCEPOST_MS * me);
    fencepost_set_timer(4, 0);
    fencepost_cancel_timer(4);
    for (int i = 0; n->act == STARVES && me == 1 && i < 4; i++)
        fencepost_send(0, 0, NULL, 0);
    return n;
}

static void on_timer(void *state, int timer)
{
    struct node *n = (struct node *)state;
    assert(timer == 3);
    if (n->starts > 1)
        misbehave(n);
    if (n->act == LEASES || n->act == WRITES)
        fencepost_lead_for(HAS_TERMS ? n->me + 1 : 0, 900 * FENCEPOST_MS);
    if (n->act == DECIDES_ANEW)
        fencepost_decide(1, n->starts / 3);
    if (n->act == WRITES)
        fencepost_yield(10 + n->me);
}

/* NOLINTBEGIN(misc-unused-parameters): the header sets these signatures */
static void on_message(void *state, int from, int kind, const void *bytes, size_t size)
{
    const struct node *n = (struct node *)state;
    if (n->act != STARVES)
        return;
    if (n->me == 0)
        fencepost_disk_sync();
    fencepost_send(from, 0, NULL, 0);
}
static void on_synced(void *state) { fencepost_log("synced"); }
static void on_resumed(void *state) { fencepost_log("refused %d", (int)fencepost_get("refused", 0)); }
/* NOLINTEND(misc-unused-parameters) */

static void stop(void *state)
{
    const struct node *n = (struct node *)state;
    assert(n->act != DIES_IN_STOP || n->starts == 1);
    free(state);
}

static void tell_of_other_threads(void)
{
    struct stat threads; /* the folder has a link for each thread, and two more */
    if (stat("/proc/self/task", &threads) == 0)
        (void)fputs(threads.st_nlink > 3 ? "a fork beside another thread\n" : "a fork of the only thread\n", stderr);
}

void fencepost_setup(struct fencepost_node *node)
{
    if (getenv("PROBE_COUNTS_THREADS") != NULL)
        (void)pthread_atfork(tell_of_other_threads, NULL, NULL);
    node->start = start;
    node->stop = stop;
    node->timer = on_timer;
    node->message = on_message;
    node->synced = on_synced;
    node->resumed = on_resumed;
    node->has_terms = HAS_TERMS;
    fencepost_declare_message(0, "note");
    fencepost_declare_timeout(900 * FENCEPOST_MS, 900 * FENCEPOST_MS);
}
