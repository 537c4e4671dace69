/* SPDX-License-Identifier: MIT
 *
 * lock.c - lock.pml on the kernel's messages and timers. Prints the numbers of states and transitions.
 *
 * It uses the snapshots, state digest and visited set of `exhaust`, but its own depth-first loop. `exhaust` stores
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
    if (m->to != SERVER)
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
    p.plan.n_machines = p.plan.n_processes = 1; /* as in lock.pml, nobody has a clock of its own, or crashes */
    p.processes[0].threads = CLIENTS + 1;
    for (int i = 0; i <= CLIENTS; i++)
        p.threads[i].process = 0;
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

enum { SNAPSHOT_BYTES = 2048, DEPTH = 1 << 16 };

/* The states on the way here that still have waits to try. Their snapshots lie side by side. */
static struct {
    uint32_t n;
    struct {
        size_t at, end;
        ns tried;
    } row[DEPTH];
    char bytes[DEPTH * SNAPSHOT_BYTES];
} forks;

/* An answer is next, and its client chooses how long to wait. */
static bool chooses(const struct sim *s)
{
    const struct message *m = sim_next_message(s);
    return m != NULL && m->to != SERVER;
}

static void keep_fork(const struct sim *s)
{
    size_t at = forks.n == 0 ? 0 : forks.row[forks.n - 1].end;
    ASSERT(forks.n < DEPTH);
    forks.row[forks.n].at = at;
    forks.row[forks.n].end = at + sim_snapshot(s, forks.bytes + at, SNAPSHOT_BYTES);
    forks.row[forks.n++].tried = wait_rounds = 1;
}

/* False: all is tried. */
static bool go_back(struct sim *s)
{
    if (forks.n == 0)
        return false;
    sim_restore(s, forks.bytes + forks.row[forks.n - 1].at);
    wait_rounds = ++forks.row[forks.n - 1].tried;
    forks.n -= wait_rounds == LONGEST_WAIT;
    return true;
}

struct walk {
    struct sim *s;
    uint64_t digest; /* of where it is */
    bool is_there;   /* and has not looked that up yet */
};

/* Takes one transition. False: there is none for it now. */
static bool walk_on(struct walk *w, struct visited *visited)
{
    enum seen seen = w->is_there ? visited_add(visited, w->digest, 0) : SEEN_BEFORE;
    ASSERT(seen != SEEN_NO_ROOM);
    w->is_there = seen == SEEN_NEW || go_back(w->s);
    if (!w->is_there)
        return false;
    if (seen == SEEN_NEW && chooses(w->s))
        keep_fork(w->s);
    enum sim_status status = sim_step(w->s, -1);
    ASSERT(status == SIM_RAN);
    w->digest = sim_state_digest(w->s);
    visited_expect(visited, w->digest);
    return true;
}

/* Two walks take turns, so that one works while the other waits for memory. */
int main(void)
{
    struct visited visited;
    if (!visited_begin(&visited, UINT64_C(1) << 30))
        return EXIT_FAILURE;
    struct walk a = {.s = start_world(), .is_there = true}, b = {.s = start_world()};
    uint64_t transitions = 1; /* Spin counts one into the first state */

    for (a.digest = sim_state_digest(a.s); a.is_there || b.is_there;) {
        transitions += walk_on(&a, &visited);
        transitions += walk_on(&b, &visited);
    }

    printf("%" PRIu64 " states, stored\n%" PRIu64 " transitions\n", visited.n, transitions);
    visited_end(&visited);
    sim_free(a.s);
    sim_free(b.s);
    return 0;
}
