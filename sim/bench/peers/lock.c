/* SPDX-License-Identifier: MIT
 *
 * lock.c - lock.pml on the kernel's messages and timers. Prints the numbers of states and transitions.
 *
 * It uses the snapshots, state digest and visited set of `exhaust`, but its own breadth-first loop. `exhaust` stores
 * only some of the states that it passes, so its count could not be compared with Spin's.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "fuzz/exhaust/visited.h"
#include "sim/bench/bench_phold.h"

enum { CLIENTS = 5, SERVER = CLIENTS, ROUND = CLIENTS, LEASE = 4 * ROUND, LONGEST_WAIT = 4 };
enum { RESTED, ACQUIRE, GRANTED, WORKED, WRITE, REST };

struct lock {
    ns expires;
    uint32_t holder, fresh;
};

static ns wait_rounds; /* the search chooses this for the next event */
static bool waited;    /* the event has used it */

static void set_timer(struct sim *s, uint16_t client, uint16_t kind, ns ticks)
{
    const struct timer t = {
        .thread = client, .clock = CLOCK_TRUE, .flags = TIMER_KEEPS, .kind = kind, .deadline = sim_now(s) + ticks};
    timer_set(s, &t);
}

static void post(struct sim *s, uint16_t from, uint16_t to, uint8_t kind)
{
    sim_send(s, &(struct message){.from = from, .to = to, .conn = NONE16, .call = NONE16, .kind = kind});
}

static void on_start(struct sim *s, uint16_t thread)
{
    if (thread != SERVER)
        set_timer(s, thread, RESTED, 1 + thread);
}

static void on_timer(struct sim *s, uint32_t slot, const struct timer *t)
{
    (void)slot;
    post(s, t->thread, SERVER, t->kind == RESTED ? ACQUIRE : WRITE);
}

static uint8_t answer(struct lock *lock, const struct message *m, ns now)
{
    uint32_t me = 1u << m->from;
    if (m->kind == ACQUIRE && lock->expires <= now) {
        *lock = (struct lock){now + LEASE, me, lock->fresh | me};
        return GRANTED;
    }
    if (m->kind == WRITE && lock->holder == me) {
        ASSERT(lock->fresh & me);
        *lock = (struct lock){0};
    }
    lock->fresh &= ~me;
    return REST;
}

static void on_message(struct sim *s, const struct message *m)
{
    waited = m->to != SERVER;
    if (waited)
        set_timer(s, m->to, m->kind == GRANTED ? WORKED : RESTED, wait_rounds * ROUND);
    else
        post(s, SERVER, m->from, answer(sim_model_state(s), m, sim_now(s)));
}

static void digest(struct sim *s, struct hasher *h)
{
    const struct lock *lock = sim_model_state(s);
    ns left = lock->expires - sim_now(s);
    hash_word(h, (uint64_t)(left > 0 ? left : 0) << 32 | lock->holder << 16 | lock->fresh);
}

/* We borrow the nodes of the hold workload. */
static struct sim *start_world(void)
{
    static struct phold p;
    phold_plan(&p, CLIENTS + 1, 1);
    p.plan.n_faults = p.plan.n_triggers = 0;
    p.plan.link_default.delay_min = p.plan.link_default.delay_max = ROUND;
    p.plan.model_bytes = sizeof(struct lock);
    p.model.start = on_start;
    p.model.timer = on_timer;
    p.model.deliver = on_message;
    p.model.digest = digest;
    struct sim *s = sim_new(&p.plan, &p.model, NULL, 0);
    ASSERT(s != NULL);
    sim_reset(s);
    while (sim_next_at(s) == 0)
        (void)sim_step(s, -1);
    return s;
}

/* --- the search -------------------------------------------------------------------------- */

enum { SNAPSHOT_BYTES = 2048, LEVEL_STATES = 1 << 17 };

struct level {
    uint32_t n;
    _Alignas(64) char snapshot[LEVEL_STATES][SNAPSHOT_BYTES];
};

static void visit(struct sim *s, struct visited *visited, struct level *next)
{
    enum seen seen = visited_add(visited, sim_state_digest(s), 0);
    ASSERT(seen != SEEN_NO_ROOM && next->n < LEVEL_STATES);
    if (seen == SEEN_NEW)
        sim_snapshot(s, next->snapshot[next->n++], SNAPSHOT_BYTES);
}

/* Returns the number of transitions. */
static uint64_t expand(struct sim *s, const void *snapshot, struct visited *visited, struct level *next)
{
    wait_rounds = 0;
    waited = false;
    do {
        wait_rounds++;
        sim_restore(s, snapshot);
        enum sim_status status = sim_step(s, -1);
        ASSERT(status == SIM_RAN);
        visit(s, visited, next);
    } while (waited && wait_rounds < LONGEST_WAIT);
    return (uint64_t)wait_rounds;
}

int main(void)
{
    static struct level levels[2];
    struct visited visited;
    if (!visited_begin(&visited, UINT64_C(1) << 30))
        return EXIT_FAILURE;
    struct sim *s = start_world();
    uint64_t transitions = 1; /* Spin counts one into the first state */
    visit(s, &visited, &levels[0]);
    for (int at = 0; levels[at].n > 0; at = 1 - at)
        while (levels[at].n > 0)
            transitions += expand(s, levels[at].snapshot[--levels[at].n], &visited, &levels[1 - at]);
    printf("%" PRIu64 " states, stored\n%" PRIu64 " transitions\n", visited.n, transitions);
    visited_end(&visited);
    sim_free(s);
    return 0;
}
