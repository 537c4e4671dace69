/* SPDX-License-Identifier: MIT
 *
 * steady.c - constant propagation over the programs, with the present data as the constants. See steady.h.
 *
 * The proof is by induction: while no program has changed data, each read gives the present value, and with those
 * values no step can be reached that changes data. A step that is not listed here, or that uses a value that is not
 * known, ends the proof.
 */
#include "model/queries/steady.h"

#include "model/judge/rule.h"
#include "model/program/graph.h"
#include "model/queries/abstract_eval.h"
#include "model/queries/expr.h"
#include "model/queries/quiescence_part.h"
#include "model/world/holding.h"
#include "sim/interpolate.h"

enum { LEASE_SPARE_PART = 10 };
static_assert(STEADY_CODE_MAX <= SPENT_CODE_MAX, "struct reach has room for each step");

bool steady_is_possible(const struct model_plan *p)
{
    bool loops = false;
    if (p->n_locks == 0 || p->n_queues > 0 || p->n_replicas > 0 || p->has_node_steps || p->n_transactions > 0 ||
        p->has_own_protocol || p->n_code > STEADY_CODE_MAX || p->flow->absolute)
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

/* Whether the expression reads something that differs from round to round, even if no variable does. */
static bool reads_what_grows(const struct model_plan *p, uint32_t expr)
{
    for (const struct expr_op *op = expr == NONE32 ? NULL : &p->exprs[expr]; op != NULL && op->code != EX_END; op++)
        if (is_operand(op) && op->code != EX_CONST && op->code != EX_VAR && op->code != EX_SHARED && op->code != EX_ME)
            return true;
    return false;
}

bool steady_rounds_are_alike(const struct model_plan *p)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        const struct expr_op *token = k->flags & WRITE_TOKEN_EXPR ? &p->exprs[instr_token_expr(k)] : NULL;
        if (k->origin == 0 &&
            (step_is(k, ON_ROW) || reads_what_grows(p, k->expr) || reads_what_grows(p, k->name_expr) ||
             (token != NULL && (token[0].code != EX_VAR_TOKEN || token[1].code != EX_END))))
            return false;
    }
    return p->entries == 0 && (p->tied_rules | p->tied_lines.n) == 0;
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

enum claim {
    NEVER_WRITES, /* even if any request fails, or the program starts again */
    STAYS_IDLE,   /* it stays in its loop and does not write, unless a request fails */
    REPEATS       /* it is in its loop, no step of which can fail, and it writes only the values that are stored */
};

struct analysis {
    const struct m *m;
    uint16_t client;
    enum claim claim;
    struct steady_round *round; /* REPEATS adds to it */
    ns length;                  /* of one round, at most */
    bool comes_back;            /* to the step at which the program is now */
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

/* More than any request takes without a fault. */
static ns longest_request(const struct sim_plan *plan)
{
    ns delay = plan->link_default.delay_max;
    for (const struct link_plan *l = plan->links; l < plan->links + plan->n_links; l++)
        delay = l->delay_max > delay ? l->delay_max : delay;
    return 2 * (delay + plan->sync_ns + NS_PER_MS);
}

/* The longest time that a step takes. v is the value of its expression. */
static ns length_of(const struct sim_plan *plan, const struct instr *k, struct value v)
{
    if (step_is(k, IS_REQUEST))
        return longest_request(plan);
    if (step_has_range(k))
        return plan->ranges[instr_range(k) - 1].most;
    return step_is(k, HAS_LENGTH) && k->expr != NONE32 ? v.v : k->duration;
}

static bool loop_reads(const struct analysis *a, uint16_t reg)
{
    const struct model_plan *p = a->m->p;
    for (uint32_t pc = p->clients[a->client].code; pc < program_end(p, a->client); pc++)
        if (a->reach.state[pc] != NOT_REACHED && p->code[pc].op == OP_READ && p->code[pc].reg == reg)
            return true;
    return false;
}

static bool has_constant_token(const struct analysis *a, const struct instr *k, uint32_t known)
{
    if (!(k->flags & WRITE_TOKEN_EXPR))
        return true;
    const struct expr_op *op = &a->m->p->exprs[instr_token_expr(k)];
    return (op[0].code == EX_VAR_TOKEN && op[1].code == EX_END) ||
           expr_of_constants(a->m, a->client, instr_token_expr(k), a->value, known, &(struct value){0});
}

/* Whether the store accepts the write is left to the watch, which sees the version grow. That says nothing about the
 * step if a second step writes the same key. */
static bool repeats_a_write(struct analysis *a, uint32_t pc, struct value v)
{
    const struct instr *k = &a->m->p->code[pc];
    const struct value stored = query_register(a->m->s, k->reg);
    struct steady_round *round = a->round;
    if (v.tag != stored.tag || v.v != stored.v || !has_constant_token(a, k, a->reach.known[pc]))
        return false;
    for (const struct steady_write *w = round->write; w < round->write + round->n_writes; w++)
        if (w->client != a->client || a->m->p->code[w->pc].reg == k->reg)
            return w->client == a->client && w->pc == pc;
    if (round->n_writes == STEADY_WRITES_MAX)
        return false;
    round->write[round->n_writes++] = (struct steady_write){pc, a->m->registers[k->reg].version, a->client};
    return true;
}

/* Reaches the steps that can follow this one if it succeeds. False: the program may not be idle. */
static bool follow_step(struct analysis *a, uint32_t pc)
{
    const struct instr *k = &a->m->p->code[pc];
    uint32_t known = a->reach.known[pc], next = pc + 1;
    struct value v = value_none();
    if (k->name_expr != NONE32 || k->job_var != NONE16 || k->for_var != NONE16 ||
        (k->expr != NONE32 && !expr_of_constants(a->m, a->client, k->expr, a->value, known, &v)))
        return false;
    const bool with_failures = a->claim == NEVER_WRITES;
    bool idle = true;
    switch (k->op) {
    case OP_READ:
        idle = k->jump == NONE32;
        known = assign(a, known, k->var, query_register(a->m->s, k->reg));
        break;
    case OP_WRITE: idle = a->claim == REPEATS && repeats_a_write(a, pc, v); break;
    case OP_CHECK: idle = a->claim == REPEATS && k->lock != NONE16 && holding_valid(a->m, a->client, k->lock); break;
    case OP_LET: known = assign(a, instr_n_emptied(k) == 0 ? known : 0, k->var, v); break;
    case OP_UNLESS:
        idle = v.tag == TAG_BOOL;
        next = v.v ? next : k->jump;
        break;
    case OP_JUMP:
        if (instr_jump_mode(k) == JUMP_OK && with_failures)
            reach(&a->reach, next, known);
        idle = instr_jump_mode(k) != JUMP_AGAIN || !may_spin(a->m->p, a->client, pc);
        next = k->jump;
        break;
    case OP_EVERY_NEXT: next = k->jump; break;
    case OP_EVERY_INIT: break;
    case OP_WORK:
    case OP_WAIT: idle = k->expr == NONE32 || (v.tag == TAG_NS && v.v >= 0 && v.v <= NS_MAX); break;
    case OP_ACQUIRE:
    case OP_KEEP:
    case OP_RELEASE:
        idle = with_failures;
        known = 0;
        break;
    case OP_STOP:
    case OP_END:
    case OP_EXIT: return with_failures;
    default: return false;
    }
    if (a->claim == REPEATS && idle) {
        const ns length = length_of(a->m->p->sim, k, v);
        a->length = length < NS_MAX - a->length ? a->length + length : NS_MAX;
        a->comes_back |= next == query_step(a->m->s, a->client);
        idle = !step_is(k, IS_REQUEST) || length < (k->within > 0 ? k->within : REQUEST_TIMEOUT_NS);
    }
    reach(&a->reach, next, known);
    return idle;
}

/* Takes the present values of the variables as constants. Returns those that are known. */
static uint32_t assume_variables(struct analysis *a)
{
    const struct client_plan *plan = &a->m->p->clients[a->client];
    uint32_t known = 0;
    for (uint16_t i = 0; i < plan->vars && bit_of(i) != 0; i++) {
        const struct var_state *var = &a->m->vars[plan->first_var + i];
        if (!(a->m->p->flow->vars[plan->first_var + i] & (SORT_READING | SORT_CLOCKED)))
            known = assign(a, known, i, (struct value){var->v, var->tag});
    }
    return known;
}

/* A write `if unchanged` fails in the second round, unless each round reads its key again. */
static bool rereads_what_it_compares(const struct analysis *a)
{
    for (const struct steady_write *w = a->round->write; w < a->round->write + a->round->n_writes; w++) {
        const struct instr *k = &a->m->p->code[w->pc];
        if (w->client == a->client && k->flags & WRITE_IF_UNCHANGED && !loop_reads(a, k->reg))
            return false;
    }
    return true;
}

static bool proves(const struct m *m, uint16_t client, enum claim claim, struct steady_round *round)
{
    const bool with_failures = claim == NEVER_WRITES;
    const struct client_plan *plan = &m->p->clients[client];
    const uint32_t end = program_end(m->p, client), now = query_step(m->s, client);
    struct analysis a;
    memset(&a, 0, offsetof(struct analysis, reach));
    memset(&a.reach.state[plan->code], 0, (end - plan->code) * sizeof *a.reach.state);
    a.m = m;
    a.client = client;
    a.claim = claim;
    a.round = round;
    if (now != NONE32)
        reach(&a.reach, now, claim == REPEATS ? assume_variables(&a) : 0);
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
    if (claim != REPEATS)
        return true;
    round->length = a.length > round->length ? a.length : round->length;
    return a.comes_back && rereads_what_it_compares(&a);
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
    return k->op == OP_ACQUIRE && instr_acquire_mode(k) == ACQUIRE_BLOCK && k->name_expr == NONE32 &&
           !query_holds(m->s, k->lock, client_process(m, client));
}

static bool thread_is_steady(const struct m *m, uint16_t client, struct steady_round *round)
{
    if (round == NULL && process_runs(m, client_process(m, client)) && !proves(m, client, NEVER_WRITES, NULL))
        return false;
    if (!runs(m, client)) /* a timer would start it again */
        return sim_thread_due(m->s, client_thread(m, client)) == NS_NEVER;
    return is_standby(m, client) || proves(m, client, round == NULL ? STAYS_IDLE : REPEATS, round);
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

/* A write may be on its way although its sender has given up. A lost answer comes again, with its old value. */
bool steady_requests_are_done(struct sim *s)
{
    const struct m *m = m_of(s);
    for (uint32_t i = 0; i < m->state->calls_used; i++) {
        const struct call *c = &m->calls[i];
        if (sim_flies(s, i) || c->serving || (c->waiting && (c->kind == REQ_READ || c->kind == REQ_WRITE)))
            return false;
    }
    return true;
}

/* With `round`, the claim is REPEATS. Without, it is both of the others. */
static bool programs_are_steady(const struct m *m, struct steady_round *round)
{
    if (m->state->unnoticed_resets > 0) /* a request is still to fail */
        return false;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        if (m->p->clients[i].keeps_for == NONE16 && !thread_is_steady(m, i, round))
            return false;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_locks; i++)
        if (!has_one_leader(m, i))
            return false;
    return own_rules_are_spent(m->s);
}

bool steady_programs_are_idle(struct sim *s) { return programs_are_steady(m_of(s), NULL); }

/* A holder that checks its lease goes by its own deadline, which a margin puts before that of the service. */
static bool holders_have_time_to_spare(const struct m *m)
{
    const ns spare = judge_longest_lease(&scratch_of(m->s)->judge) / LEASE_SPARE_PART + longest_request(m->p->sim);
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        for (uint16_t lock = 0; m->p->clients[i].keeps_for == NONE16 && lock < (uint16_t)m->p->n_locks; lock++) {
            const struct holding *g = holding_of(m, i, lock);
            const ns next = thread_clock(m->s, client_thread(m, i), lease_clock(m->p, lock)) + sim_next_at(m->s) -
                            sim_now(m->s);
            if (runs(m, i) && g->held && (g->lost || g->deadline - next <= spare))
                return false;
        }
    return true;
}

bool steady_programs_repeat(struct sim *s, struct steady_round *round)
{
    const struct m *m = m_of(s);
    *round = (struct steady_round){0};
    return m->p->sim->n_triggers == 0 && holders_have_time_to_spare(m) && programs_are_steady(m, round);
}

uint64_t steady_progress(struct sim *s)
{
    const struct m *m = m_of(s);
    uint64_t sum = query_progress(s), values = 0;
    for (uint32_t i = 0; i < m->p->n_services; i++)
        sum -= m->inv.voters[i].votes;
    for (const struct register_state *r = m->registers; r < m->registers + m->p->n_registers; r++) {
        sum -= r->version;
        values = hash_step(hash_step(values, r->tag), (uint64_t)r->value);
    }
    return hash_step(values, sum);
}

uint64_t steady_variables(struct sim *s)
{
    const struct m *m = m_of(s);
    const struct model_plan *p = m->p;
    uint64_t h = query_shared(s);
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++) {
        const struct ids code = program_code(p, i);
        for (const struct instr *k = &p->code[code.first]; k < &p->code[code.first + code.n]; k++) {
            if (k->origin != 0 || k->var == NONE16 || m->is_round[p->clients[i].first_var + k->var])
                continue;
            const struct var_state *var = &m->vars[p->clients[i].first_var + k->var];
            h = hash_step(hash_step(h, var->tag), (uint64_t)var->v);
        }
    }
    return h;
}

uint64_t steady_memory(struct sim *s)
{
    return hash_step(hash_step(steady_progress(s), m_of(s)->state->counted), steady_variables(s));
}
