/* SPDX-License-Identifier: MIT
 *
 * deadlock.c - detects deadlocks: cycles in the wait-for graph that never dissolve. result_part.h defines the words.
 *
 * Example: a holds lock x and asks for y, while b holds y and asks for x. At the end of a run, that is no deadlock yet:
 * a lease may expire, an `acquire` may give up, or another holder may return a permit. And a thread that polls with
 * `try` or `retry` waits at no single step. So:
 *
 *  a. Every thread that holds a lock is a *suspect* at first.
 *  b. The graph is reduced: a suspect is cleared if no other suspect holds a lock that it may ask for.
 *  c. A copy of the run is played on. A suspect that makes progress is cleared, and the graph is reduced again.
 *  d. At the end, it is reduced with the locks that each suspect really asked for. Any that remain are deadlocked.
 *
 * Call deadlock_prepare() once, deadlock_is_suspected() for steps a and b, and deadlock_probe() for the others.
 *
 * What must stay true:
 *  1. A thread that was cleared never becomes a suspect again in the same probe.
 *  2. After a reduction, each suspect waits for another one. So if any is left, there is a cycle.
 *  3. If the probe meets a limit while a cycle is left, the answer is "undecided".
 */
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/observe_part.h"

/* For both phases together. It is large because suspects may poll fast, all through the longest lease or timeout. */
#define DEADLOCK_EVENTS (40 * (uint64_t)QUIET_EVENTS)

/* One for each client. A set of locks has one bit for each. */
struct suspect {
    uint64_t may_want; /* the locks that its program asks for */
    uint64_t holds;    /* 0: it is no suspect */
    uint64_t wants;    /* the other locks that it has asked for during the probe */
    uint32_t first_pc; /* its instruction when the judged run ended */
};

static bool has_several_bits(uint64_t bits) { return (bits & (bits - 1)) != 0; }

/* A deadlock needs two threads that each ask for at least two locks. Without them, j->suspects stays NULL. */
void deadlock_prepare(struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    struct suspect *suspects = arena_alloc(&j->arena, (plan->n_clients + 1) * sizeof *suspects);
    if (suspects == NULL)
        return;
    uint32_t with_several_locks = 0;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const struct ids code = program_code(plan, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            suspects[client].may_want |= step_asks_for(plan, &plan->code[pc]);
        with_several_locks += has_several_bits(suspects[client].may_want);
    }
    if (with_several_locks >= 2)
        j->suspects = suspects;
}

static uint64_t locks_held(const struct result_judge *j, struct sim *sim, uint32_t client)
{
    uint64_t held = 0;
    for (uint64_t left = j->suspects[client].may_want; left != 0; left &= left - 1)
        if (query_has(sim, (uint16_t)client, lowest_bit(left)))
            held |= UINT64_C(1) << lowest_bit(left);
    return held;
}

/* Another suspect that holds one of these locks; NONE32: there is none. */
static uint32_t other_holder(const struct result_judge *j, uint32_t client, uint64_t locks)
{
    for (uint32_t other = 0; other < j->c->model.n_clients; other++)
        if (other != client && (j->suspects[other].holds & locks) != 0)
            return other;
    return NONE32;
}

/* The edges of the graph: from all locks that a suspect may ask for, or only from those that it was seen to ask for. */
enum edges { EDGES_POSSIBLE, EDGES_SEEN };

/* Clears each suspect that no other suspect blocks, to a fixed point. Returns the lowest that is left, or NONE32. */
static uint32_t reduce_graph(struct result_judge *j, enum edges edges)
{
    uint32_t lowest_left = NONE32;
    for (bool has_cleared = true; has_cleared;) {
        has_cleared = false;
        lowest_left = NONE32;
        for (uint32_t client = j->c->model.n_clients; client-- > 0;) {
            struct suspect *suspect = &j->suspects[client];
            if (suspect->holds == 0)
                continue;
            const uint64_t wanted = edges == EDGES_SEEN ? suspect->wants : suspect->may_want & ~suspect->holds;
            if (other_holder(j, client, wanted) != NONE32) {
                lowest_left = client;
            } else {
                suspect->holds = 0;
                has_cleared = true;
            }
        }
    }
    return lowest_left;
}

bool deadlock_is_suspected(struct result_judge *j, struct sim *sim)
{
    /* While a fault lasts or is still to end, workers may be waiting for that, and not for each other. */
    const bool but_lost_replicas = true;
    if (j->suspects == NULL || sim_outstanding_among(sim, j->judged) || faults_last(j, sim, but_lost_replicas))
        return false;
    for (uint32_t client = 0; client < j->c->model.n_clients; client++) {
        struct suspect *suspect = &j->suspects[client];
        suspect->first_pc = query_step(sim, (uint16_t)client);
        const bool is_judged = suspect->first_pc != NONE32 && client_is_among(&j->c->model, client, j->judged);
        suspect->holds = is_judged ? locks_held(j, sim, client) : 0;
        suspect->wants = 0;
    }
    return reduce_graph(j, EDGES_POSSIBLE) != NONE32;
}

/* Whether a suspect that is now at pc has done more than wait or poll. */
static bool has_made_progress(const struct result_judge *j, const struct suspect *suspect, uint32_t pc)
{
    const struct model_plan *plan = &j->c->model;
    const bool has_ended = pc == NONE32;
    if (has_ended)
        return true;
    const bool has_moved_outside_loops = pc != suspect->first_pc && loop_around(plan, pc) == NONE32;
    if (has_moved_outside_loops)
        return true;
    const struct instr *step = &plan->code[pc];
    if (step_asks_for(plan, step) != 0)
        return false;
    /* A round of a `repeat every` without a `break` is a thread's regular work, even if it only tries for a lock. */
    if (step_is_periodic(step))
        return true;
    /* Any step that a worker takes as the holder of a lock is progress. But a write counts only if it is a change. */
    return j->subjects.roles[pc] & STEP_CHANGES || (step_is(step, ACTS_AS_HOLDER) && !step_is(step, WRITES_DATA));
}

static void update_suspects(struct result_judge *j, const struct observer *copy)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        struct suspect *suspect = &j->suspects[client];
        const uint32_t pc = copy->step[client];
        if (suspect->holds == 0)
            continue;
        if (has_made_progress(j, suspect, pc) || locks_held(j, copy->r->sim, client) != suspect->holds)
            suspect->holds = 0;
        else
            suspect->wants |= step_asks_for(plan, &plan->code[pc]) & ~suspect->holds;
    }
}

/* The suspect that this one waits for, after the last reduction. */
static uint32_t blocker_of(const struct result_judge *j, uint32_t client)
{
    const uint32_t blocker = other_holder(j, client, j->suspects[client].wants);
    ASSERT(blocker != NONE32);
    return blocker;
}

/* The lowest client of the cycle that this suspect leads to. Following n_clients edges ends inside that cycle. */
static uint32_t first_of_cycle(const struct result_judge *j, uint32_t suspect)
{
    uint32_t in_cycle = suspect;
    for (uint32_t i = 0; i < j->c->model.n_clients; i++)
        in_cycle = blocker_of(j, in_cycle);
    uint32_t lowest = in_cycle;
    for (uint32_t client = blocker_of(j, in_cycle); client != in_cycle; client = blocker_of(j, client))
        if (client < lowest)
            lowest = client;
    return lowest;
}

static void report_cycle(const struct result_judge *j, uint32_t first, struct result_verdict *verdict)
{
    const struct model_plan *plan = &j->c->model;
    *verdict = (struct result_verdict){.got = &j->got};
    uint32_t client = first;
    do {
        const uint32_t blocker = blocker_of(j, client);
        const uint16_t lock = lowest_bit(j->suspects[client].wants & j->suspects[blocker].holds);
        const name_id thread = plan->sim->threads[plan->clients[client].thread].name;
        if (verdict->n_deadlocked < DEADLOCK_TOLD_MAX)
            verdict->deadlocked[verdict->n_deadlocked] = (struct deadlocked){thread, resource_name(plan, lock)};
        verdict->n_deadlocked++;
        client = blocker;
    } while (client != first);
    verdict->about = verdict->deadlocked[0].wants;
    verdict->asker = plan->sim->processes[process_of_client(plan, first)].name;
}

enum deadlock deadlock_probe(struct result_judge *j, struct observer *copy, struct result_verdict *verdict)
{
    ASSERT(j->suspects != NULL);
    const uint64_t last_event = copy->events + DEADLOCK_EVENTS;
    for (enum phase phase = PHASE_RECOVER; phase < PHASES; phase++) {
        const struct play_limit limit = {end_of_phase(j, copy, phase), last_event};
        do {
            update_suspects(j, copy);
            const uint32_t suspect = reduce_graph(j, EDGES_POSSIBLE);
            if (suspect == NONE32)
                return DEADLOCK_NONE;
            if (copy->broken)
                break;
        } while (observer_next(copy, limit));
    }
    const uint32_t deadlocked = reduce_graph(j, EDGES_SEEN);
    if (deadlocked == NONE32)
        return DEADLOCK_NONE;
    if (copy->events >= last_event || copy->broken)
        return DEADLOCK_UNDECIDED;
    report_cycle(j, first_of_cycle(j, deadlocked), verdict);
    return DEADLOCK_FOUND;
}
