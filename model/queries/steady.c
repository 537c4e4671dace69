/* SPDX-License-Identifier: MIT
 *
 * steady.c - constant propagation over the programs, with the present data as the constants. See steady.h.
 *
 * The proof is by induction: while no program has written, each read gives the present value, and with those values no
 * write can be reached. A step that is not listed here, or that uses a value that is not known, ends the proof.
 */
#include "model/queries/steady.h"

#include "model/judge/rule.h"
#include "model/program/graph.h"
#include "model/queries/abstract_eval.h"
#include "model/queries/expr.h"
#include "model/queries/quiescence_part.h"
#include "sim/interpolate.h"

enum { LEASE_SPARE_PART = 10 };

bool steady_is_possible(const struct model_plan *p)
{
    bool loops = false;
    if (p->n_locks == 0 || p->n_queues > 0 || p->n_replicas > 0 || p->has_node_steps || p->n_transactions > 0 ||
        p->has_own_protocol || p->n_code > SPENT_CODE_MAX || p->flow->absolute)
        return false;
    for (uint32_t i = 0; i < p->n_locks; i++)
        if (p->locks[i].permits > 0 || p->locks[i].shares)
            return false;
    for (uint16_t i = 0; i < (uint16_t)p->n_tables; i++)
        if (!is_for_notes(p, i))
            return false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->flags & STEP_IN_SECTION && k->origin == 0 && k->op != OP_RETURN && k->op != OP_JUMP)
            return false;
        loops |= k->origin == 0 && step_repeats_uncounted(k);
    }
    return loops;
}

bool steady_locks_are_held(struct sim *s)
{
    const struct model_plan *p = m_of(s)->p;
    const struct judge *j = &scratch_of(s)->judge;
    if (sim_faults_outstanding(s) || sim_closures(s) > 0 || sim_held_up(s, ALL_PROCESSES) || sim_drifts(s))
        return false;
    for (const struct inv_lock *l = j->m.locks; l < j->m.locks + p->n_locks; l++)
        if (judge_free(l) || l->ends_at - sim_next_at(s) <= judge_longest_lease(j) / LEASE_SPARE_PART)
            return false;
    const ns wall = thread_clock(s, 0, CLOCK_WALL);
    for (uint16_t thread = 0; thread < (uint16_t)p->sim->n_threads; thread++) {
        uint32_t faults = CONDITION_PAUSED | CONDITION_SUSPENDED | CONDITION_SLOW;
        faults |= is_worker(p, p->sim->threads[thread].process) ? 0 : CONDITION_DOWN;
        if (sim_condition(s, thread) & faults || thread_clock(s, thread, CLOCK_WALL) != wall ||
            sim_disk_is_unusable(s, p->sim->threads[thread].process))
            return false;
    }
    return true;
}

/* --- one program --------------------------------------------------------------------------------------------- */

struct analysis {
    const struct m *m;
    uint16_t client;
    bool with_failures; /* any request may fail, and the program may start again. Else it must stay in its loop */
    /* A variable counts as known only while it has the first value that the analysis gave it. */
    uint32_t assigned;
    struct value value[32];
    struct reach reach;
};

/* Returns the known variables afterwards. A time or a token may differ between the runs of one interval of a search. */
static uint32_t assign(struct analysis *a, uint32_t known, uint16_t var, struct value v)
{
    if (bit_of(var) == 0 || v.tag == TAG_NS || v.v >= UNIQUE_LEAST)
        return known & ~bit_of(var);
    if (!(a->assigned & bit_of(var)))
        a->value[var] = v;
    a->assigned |= bit_of(var);
    return a->value[var].tag == v.tag && a->value[var].v == v.v ? known | bit_of(var) : known & ~bit_of(var);
}

/* Reaches the steps that can follow this one if it succeeds. False: the program may not be idle. */
static bool follow_step(struct analysis *a, uint32_t pc)
{
    const struct instr *k = &a->m->p->code[pc];
    uint32_t known = a->reach.known[pc], next = pc + 1;
    struct value v = value_none();
    if (k->name_expr != NONE32 || k->job_var != NONE16 || k->for_var != NONE16 ||
        (k->expr != NONE32 && !expr_of_constants(a->m, k->expr, a->value, known, &v)))
        return false;
    bool idle = true;
    switch (k->op) {
    case OP_READ:
        idle = k->jump == NONE32;
        known = assign(a, known, k->var, query_register(a->m->s, k->reg));
        break;
    case OP_LET: known = assign(a, k->n_emptied == 0 ? known : 0, k->var, v); break;
    case OP_UNLESS:
        idle = v.tag == TAG_BOOL;
        next = v.v ? next : k->jump;
        break;
    case OP_JUMP:
        if (k->jump_mode == JUMP_OK && a->with_failures)
            reach(&a->reach, next, known);
        idle = k->jump_mode != JUMP_AGAIN || !may_spin(a->m->p, a->client, pc);
        next = k->jump;
        break;
    case OP_EVERY_NEXT: next = k->jump; break;
    case OP_EVERY_INIT: break;
    case OP_WORK:
    case OP_WAIT: idle = k->expr == NONE32 || (v.tag == TAG_NS && v.v >= 0 && v.v <= NS_MAX); break;
    case OP_ACQUIRE:
    case OP_KEEP:
    case OP_RELEASE:
        idle = a->with_failures;
        known = 0;
        break;
    case OP_STOP:
    case OP_END:
    case OP_EXIT: return a->with_failures;
    default: return false;
    }
    reach(&a->reach, next, known);
    return idle;
}

static bool program_is_idle(const struct m *m, uint16_t client, bool with_failures)
{
    const struct client_plan *plan = &m->p->clients[client];
    const uint32_t end = program_end(m->p, client), now = query_step(m->s, client);
    struct analysis a;
    memset(&a, 0, offsetof(struct analysis, reach));
    memset(&a.reach.state[plan->code], 0, (end - plan->code) * sizeof *a.reach.state);
    a.m = m;
    a.client = client;
    a.with_failures = with_failures;
    if (now != NONE32)
        reach(&a.reach, now, 0);
    if (with_failures) {
        reach(&a.reach, plan->code, 0);
        reach_handlers(m->p, &a.reach, plan->handlers, 0);
    }
    do {
        a.reach.grew = false;
        for (uint32_t pc = plan->code; pc < end; pc++) {
            if (a.reach.state[pc] != TO_FOLLOW)
                continue;
            a.reach.state[pc] = FOLLOWED;
            if (with_failures)
                reach_handlers(m->p, &a.reach, m->p->code[pc].handlers, 0);
            if (!follow_step(&a, pc))
                return false;
        }
    } while (a.reach.grew);
    return true;
}

/* --- all programs -------------------------------------------------------------------------------------------- */

static bool runs(const struct m *m, uint16_t client)
{
    return sim_process_up(m->s, client_process(m, client)) && query_step(m->s, client) != NONE32;
}

/* Any thread that runs may exit, and so start all threads of its process again. */
static bool process_runs(const struct m *m, uint16_t process)
{
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        if (client_process(m, i) == process && runs(m, i))
            return true;
    return false;
}

static bool is_standby(const struct m *m, uint16_t client)
{
    const struct instr *k = &m->p->code[query_step(m->s, client)];
    return k->op == OP_ACQUIRE && k->acquire_mode == ACQUIRE_BLOCK && k->name_expr == NONE32 &&
           !query_holds(m->s, k->lock, client_process(m, client));
}

static bool thread_is_idle(const struct m *m, uint16_t client)
{
    if (process_runs(m, client_process(m, client)) && !program_is_idle(m, client, true))
        return false;
    if (!runs(m, client)) /* a timer would start it again */
        return sim_thread_due(m->s, client_thread(m, client)) == NS_NEVER;
    return is_standby(m, client) || program_is_idle(m, client, false);
}

/* A former leader that has yet to learn of its loss may still release the lock. */
static bool has_one_leader(const struct m *m, uint16_t lock)
{
    uint32_t leaders = 0;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++) {
        if (!runs(m, i) || is_standby(m, i) || !query_has(m->s, i, lock))
            continue;
        if (!query_holds(m->s, lock, client_process(m, i)))
            return false;
        leaders++;
    }
    return leaders == 1;
}

bool steady_programs_are_idle(struct sim *s)
{
    const struct m *m = m_of(s);
    if (m->state->unnoticed_resets > 0) /* a request is still to fail */
        return false;
    /* A write may be on its way although its sender has given up. A lost answer comes again, with its old value. */
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (sim_flies(s, i) || m->calls[i].serving || (m->calls[i].waiting && m->calls[i].kind == REQ_READ))
            return false;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        if (m->p->clients[i].keeps_for == NONE16 && !thread_is_idle(m, i))
            return false;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_locks; i++)
        if (!has_one_leader(m, i))
            return false;
    return own_rules_are_spent(s);
}
