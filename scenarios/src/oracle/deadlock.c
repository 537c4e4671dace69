/* SPDX-License-Identifier: MIT
 *
 * deadlock.c - detects deadlocks: cycles in the wait-for graph that never dissolve. result_part.h defines the words.
 *
 * A cycle at the end of a run is no deadlock yet: a lease may expire, an `acquire` may give up, or another holder may
 * return a permit. And a thread that polls with `try` or `retry` waits at no single step. So:
 *
 *  1. Every thread that holds a lock is a *suspect* at first.
 *  2. A suspect is cleared if no other suspect holds a lock that it may ask for. This repeats to a fixed point.
 *  3. A copy of the run is played on. A suspect that makes progress is cleared, and step 2 is repeated.
 *  4. At the end, step 2 is done with the locks that each suspect really asked for. Any that remain are deadlocked.
 */
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

struct suspect {
    uint64_t may_want;     /* a bit for each lock that its program asks for */
    uint64_t holds, wants; /* locks held, and asked for during the probe; holds == 0: not a suspect */
    uint32_t step;         /* the thread's instruction when the judged run ended */
};

/* A deadlock needs two threads that each ask for at least two locks. Without them, j->suspects stays NULL. */
void deadlock_prepare(struct result_judge *j)
{
    const struct model_plan *p = &j->c->model;
    struct suspect *all = arena_alloc(&j->arena, (p->n_clients + 1) * sizeof *all);
    uint32_t n = 0;
    for (uint32_t i = 0; i < p->n_clients && all != NULL; i++) {
        for (uint32_t pc = p->clients[i].code, end = p->clients[i].keeps_for == NONE16 ? program_end(p, i) : 0;
             pc < end; pc++)
            all[i].may_want |= step_asks_for(p, &p->code[pc]);
        n += (all[i].may_want & (all[i].may_want - 1)) != 0;
    }
    j->suspects = n > 1 ? all : NULL;
}

static uint64_t locks_held(const struct result_judge *j, struct sim *s, uint32_t client)
{
    uint64_t held = 0;
    for (uint64_t left = j->suspects[client].may_want; left != 0; left &= left - 1)
        held |= (uint64_t)query_has(s, (uint16_t)client, lowest_bit(left)) << lowest_bit(left);
    return held;
}

/* Another suspect that holds one of these locks; NONE32: there is none. */
static uint32_t other_holder(const struct result_judge *j, uint32_t client, uint64_t locks)
{
    for (uint32_t i = 0; i < j->c->model.n_clients; i++)
        if (i != client && (j->suspects[i].holds & locks) != 0)
            return i;
    return NONE32;
}

/* Clears each suspect that no other suspect blocks. With has_asked, only the locks that it has asked for count; else
 * all that it may ask for. Returns a remaining suspect, or NONE32. */
static uint32_t clear_suspects(struct result_judge *j, bool has_asked)
{
    uint32_t left = NONE32;
    for (bool cleared = true; cleared;) {
        cleared = false;
        left = NONE32;
        for (uint32_t i = j->c->model.n_clients; i-- > 0;) {
            struct suspect *x = &j->suspects[i];
            if (x->holds != 0 && other_holder(j, i, has_asked ? x->wants : x->may_want & ~x->holds) == NONE32) {
                x->holds = 0;
                cleared = true;
            }
            left = x->holds != 0 ? i : left;
        }
    }
    return left;
}

bool deadlock_is_suspected(struct result_judge *j, struct sim *s)
{
    if (j->suspects == NULL || sim_outstanding_among(s, j->judged) || faults_last(j, s, true))
        return false;
    for (uint32_t i = 0; i < j->c->model.n_clients; i++) {
        struct suspect *x = &j->suspects[i];
        x->step = query_step(s, (uint16_t)i);
        x->holds = x->step == NONE32 || !client_is_among(&j->c->model, i, j->judged) ? 0 : locks_held(j, s, i);
        x->wants = 0;
    }
    return clear_suspects(j, false) != NONE32;
}

/* Whether a suspect that is now at pc has done more than wait or poll. A round of a `repeat every` without a `break` is
 * a thread's regular work, even if it only tries for a lock. */
static bool is_progress(const struct result_judge *j, const struct suspect *x, uint32_t pc)
{
    const struct model_plan *p = &j->c->model;
    if (pc == NONE32 || (pc != x->step && loop_around(p, pc) == NONE32))
        return true;
    const struct instr *k = &p->code[pc];
    return step_asks_for(p, k) == 0 && ((step_is(k, ACTS_AS_HOLDER) && !step_is(k, WRITES_DATA)) ||
                                        j->subjects.roles[pc] & STEP_CHANGES || step_is_periodic(k));
}

/* Updates the suspects after an event. Returns whether any remain. */
static bool watch_suspects(struct result_judge *j, const struct observer *o)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        struct suspect *x = &j->suspects[i];
        if (x->holds == 0)
            continue;
        if (is_progress(j, x, o->step[i]) || locks_held(j, o->r->sim, i) != x->holds)
            x->holds = 0;
        else
            x->wants |= step_asks_for(p, &p->code[o->step[i]]) & ~x->holds;
    }
    return clear_suspects(j, false) != NONE32;
}

static uint32_t waits_for(const struct result_judge *j, uint32_t client)
{
    return other_holder(j, client, j->suspects[client].wants);
}

/* Writes a cycle into v, from its lowest client on. Each suspect waits for another, so following n_clients edges from
 * any suspect ends inside a cycle. */
static void report_cycle(const struct result_judge *j, uint32_t client, struct result_verdict *v)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t i = 0; i < p->n_clients; i++)
        client = waits_for(j, client);
    uint32_t first = client;
    for (uint32_t i = waits_for(j, client); i != client; i = waits_for(j, i))
        first = i < first ? i : first;
    *v = (struct result_verdict){.got = &j->got};
    for (client = first; client != first || v->n_deadlocked == 0; client = waits_for(j, client)) {
        uint64_t locks = j->suspects[client].wants & j->suspects[waits_for(j, client)].holds;
        if (v->n_deadlocked++ < DEADLOCK_TOLD_MAX)
            v->deadlocked[v->n_deadlocked - 1] = (struct deadlocked){p->sim->threads[p->clients[client].thread].name,
                                                                     resource_name(p, lowest_bit(locks))};
    }
    v->about = v->deadlocked[0].wants;
    v->asker = p->sim->processes[process_of_client(p, first)].name;
}

enum deadlock deadlock_probe(struct result_judge *j, struct observer *o, struct result_verdict *v)
{
    ASSERT(j->suspects != NULL);
    const uint64_t end = o->events + 40 * (uint64_t)QUIET_EVENTS;
    for (uint32_t half = 0; half < 2; half++) {
        ns until = observer_later(o, half == 0 ? time_to_recover(j, o->r->sim) : j->scope.settle);
        do {
            if (!watch_suspects(j, o))
                return DEADLOCK_NONE;
        } while (o->events < end && !o->broken && observer_step(o, until));
    }
    uint32_t client = clear_suspects(j, true);
    if (client == NONE32)
        return DEADLOCK_NONE;
    if (o->events >= end || o->broken)
        return DEADLOCK_UNDECIDED;
    report_cycle(j, client, v);
    return DEADLOCK_FOUND;
}
