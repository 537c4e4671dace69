/* SPDX-License-Identifier: MIT
 *
 * step_flow.c - steps that need no lock and no store: work, wait, effects, conditions, variables, loops.
 */
#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/clients/idle_polls.h"
#include "model/clients/start_notes.h"
#include "model/program/access.h"
#include "model/queries/entries.h"
#include "model/queries/expr.h"
#include "model/tables/transaction.h"
#include "model/world/gate_note.h"
#include "model/world/shared_count.h"

#include <string.h>

bool step_duration(struct m *m, uint16_t client, const struct instr *k, ns *out)
{
    struct value v;
    *out = k->duration;
    if (step_has_range(k))
        *out = sim_step_length(m->s, client_thread(m, client), (uint16_t)(k->range - 1));
    if (k->expr == NONE32)
        return true;
    if (!expr_value(m, client, k->expr, k->line, &v))
        return false;
    if (v.tag != TAG_NS || time_before(m->s, v.v, 0) || time_before(m->s, NS_MAX, v.v)) {
        client_broken(m, client, FAIL_DURATION);
        return false;
    }
    *out = v.v;
    return true;
}

void act_work(struct m *m, uint16_t client, const struct instr *k)
{
    ns duration;
    if (!client_before(m, client, V_WORKS, NONE16) || !step_duration(m, client, k, &duration))
        return;
    struct value f = value_ns(duration);
    client_record(m, client, V_WORKS, NONE16, &f, 1);
    m->clients[client].stage = STAGE_WAIT;
    client_timer_set(m, client, T_WORK, CLOCK_RUN, duration, TIMER_KEEPS);
    if (RARELY(m->p->error_name[ERR_EXCEPTION] != NONE16) && step_can_throw(k)) {
        const struct fault_plan *fault = sim_take_step_fault(m->s, client_process(m, client), SYMPTOM_EXCEPTION);
        m->clients[client].throws_by = fault == NULL ? 0 : UINT64_C(1) + fault->line;
    }
}

void work_throws(struct m *m, uint16_t client)
{
    const uint32_t line = (uint32_t)(m->clients[client].throws_by - 1);
    record(m, client_process(m, client), client_name(m, client), V_THROWS, NONE16, NULL, 0, line);
    client_fail(m, client, ERR_EXCEPTION);
}

void act_wait(struct m *m, uint16_t client, const struct instr *k)
{
    ns duration;
    if (k->op == OP_WAIT_UNTIL) {
        m->clients[client].stage = STAGE_WAIT;
        client_timer_set(m, client, T_WAIT, CLOCK_TRUE, time_later(m->s, k->duration, sim_now(m->s)), TIMER_KEEPS);
        return;
    }
    if (!step_duration(m, client, k, &duration))
        return;
    m->clients[client].stage = STAGE_WAIT;
    if (RARELY(m->skips_polls) && polls_skip(m, client, duration, TIMER_KEEPS))
        return;
    client_timer_set(m, client, T_WAIT, CLOCK_MONOTONIC, client_clock(m, client, CLOCK_MONOTONIC) + duration,
                     TIMER_KEEPS);
}

/* The job that an effect is of: the one it names, or the last that its thread was given. */
static struct value effect_job(const struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t last = m->clients[client].last_job;
    uint16_t resource = k->for_var != NONE16 ? client_for(m, client, k) : last ? (uint16_t)(last - 1) : NONE16;
    if (k->for_none || resource == NONE16 || is_lock(m->p, resource))
        return value_none();
    if (is_job(m->p, resource))
        return value_text(m->p->jobs[resource - m->p->n_locks].name);
    return value_name(m->p->rows[resource - m->p->n_locks - m->p->n_jobs].name); /* two tables may have the same key */
}

/* A key that is the token of a job or row says which attempt it is, and not which effect: the next attempt has
 * another. */
static bool is_attempt(const struct m *m, uint16_t client, const struct expr_op *key)
{
    const struct model_plan *p = m->p;
    if (key[1].code != EX_END)
        return false;
    if (key->code == EX_VAR_TOKEN)
        return client_holds(m, client, key->arg) != NONE16;
    for (uint16_t var = 0; var < key->arg && key->code == EX_VAR; var++) {
        uint16_t resource = client_holds(m, client, var);
        if (resource != NONE16 && is_row(p, resource) &&
            key->arg - var - 1 == p->tables[p->rows[resource - p->n_locks - p->n_jobs].table].token)
            return true;
    }
    return false;
}

/* Returns the fault that leaves this side effect without an answer, or NULL. A program that does not handle
 * the error would only end, which a crash shows as well. */
static const struct fault_plan *stall_effect(struct m *m, uint16_t client, const struct instr *k)
{
    const struct fault_plan *fault = sim_take_step_fault(m->s, client_process(m, client), SYMPTOM_TIMEOUT);
    if (fault == NULL || !client_handles(m, client, ERR_TIMEOUT))
        return NULL;
    struct value f[V_STALLS_FIELDS] = {
        [STALLS_VALUE] = value_text(k->text), [STALLS_HAPPENS] = {fault->kind == FAULT_TIMEOUT_AFTER, TAG_BOOL}};
    record(m, client_process(m, client), client_name(m, client), V_STALLS, NONE16, f, V_STALLS_FIELDS, fault->line);
    m->clients[client].stage = STAGE_WAIT;
    m->clients[client].effect_is_lost = fault->kind == FAULT_TIMEOUT_BEFORE;
    client_limit(m, client, REQUEST_TIMEOUT_NS);
    return fault;
}

/* The sink: outside, undoable, at once. With a key and the gate it drops what it has seen. */
void act_effect(struct m *m, uint16_t client, const struct instr *k)
{
    struct value key = value_none();
    if (!client_before(m, client, V_EFFECTS, NONE16))
        return;
    if (k->expr != NONE32 && !expr_value(m, client, k->expr, k->line, &key))
        return;
    if (k->expr != NONE32 && key.tag == TAG_NONE) {
        client_broken(m, client, FAIL_KEY);
        return;
    }
    const struct fault_plan *timeout = stall_effect(m, client, k);
    if (timeout != NULL && timeout->kind == FAULT_TIMEOUT_BEFORE)
        return;
    struct value job = effect_job(m, client, k), identity = key.tag != TAG_NONE ? key : job;
    uint32_t i = 0;
    for (; i < m->p->effects && m->effects[i].name; i++)
        if (m->effects[i].name == k->text + 1 &&
            value_same(m->s, m->p, (struct value){m->effects[i].key, m->effects[i].tag}, identity))
            break;
    if (i == m->p->effects) {
        client_broken(m, client, FAIL_EFFECTS);
        return;
    }
    struct effect_state *e = &m->effects[i];
    struct value f[V_EFFECTS_FIELDS] = {
        [EFFECTS_VALUE] = value_text(k->text), [EFFECTS_KEY] = key, [EFFECTS_JOB] = job};
    if (k->expr != NONE32 && expr_origin(m, client, k->expr) != ORIGIN_PLAIN)
        f[is_attempt(m, client, &m->p->exprs[k->expr]) ? EFFECTS_ATTEMPT : EFFECTS_VARIES] = (struct value){1,
                                                                                                            TAG_BOOL};
    bool has_key = key.tag != TAG_NONE, seen = e->count > 0;
    if (has_key && !gate_lets(m, GATE_EFFECT_KEY, by_client(client, NONE16), conjunct_bit(C_KEY_NEW, seen))) {
        client_record(m, client, V_REPEATS, NONE16, f, V_REPEATS_FIELDS);
    } else {
        e->name = (uint16_t)(k->text + 1);
        e->tag = (uint16_t)identity.tag;
        e->key = identity.v;
        e->count++;
        client_record(m, client, V_EFFECTS, NONE16, f, V_EFFECTS_FIELDS);
    }
    if (timeout == NULL)
        client_next(m, client);
    else if (m->p->roles != NULL)
        notes_step_done(m, client);
}

void act_ping(struct m *m, uint16_t client, const struct instr *k)
{
    if (RARELY(m->p->n_replicas > 0) && ping_is_for_replica(m, client, k)) {
        act_on_replica(m, client, k);
        return;
    }
    uint16_t process = k->name_expr == NONE32 ? k->process : named_process(m, client, k);
    if (process == NONE16)
        return;
    name_id name = process_name(m, process);
    if (!client_before(m, client, V_PINGS, name))
        return;
    uint16_t call = client_call(m, client, NONE16, REQ_PING);
    if (call == NONE16)
        return;
    m->calls[call].arg[ARG_VALUE] = m->p->sim->processes[process].first_thread;
    client_send(m, client, V_PINGS, name, NULL, 0, k->duration);
}

bool step_truth(struct m *m, uint16_t client, const struct instr *k, bool *yes)
{
    struct value v;
    if (!expr_value(m, client, k->expr, k->line, &v))
        return false;
    if (v.tag != TAG_BOOL) {
        client_broken(m, client, FAIL_TYPE);
        return false;
    }
    *yes = v.v;
    return true;
}

void act_require(struct m *m, uint16_t client, const struct instr *k)
{
    bool yes;
    if (k->raises > RAISES_FAILURE) {
        client_broken(m, client, (enum model_failure)(k->raises - RAISES_FAILURE));
        return;
    }
    if (k->raises > 0) {
        client_fail(m, client, (enum error)(k->raises - 1));
        return;
    }
    if (!client_before(m, client, V_REQUIRES, NONE16) || !step_truth(m, client, k, &yes))
        return;
    struct value f = {yes, TAG_BOOL};
    client_record(m, client, V_REQUIRES, NONE16, &f, 1);
    if (yes)
        client_next(m, client);
    else
        client_fail(m, client, ERR_REFUSED);
}

/* --- variables, branches, loops: an event each, so that no loop runs without using up events --- */

struct var_state *client_variable(struct m *m, uint16_t client, uint16_t var)
{
    ASSERT(var < m->p->clients[client].vars);
    return &m->vars[m->p->clients[client].first_var + var];
}

uint32_t *client_based(struct m *m, uint16_t client, uint16_t var)
{
    return based_of(m, m->p->clients[client].first_var + var);
}

void client_set(struct m *m, uint16_t client, uint16_t var, struct var_state value)
{
    *client_variable(m, client, var) = value;
    if (!m->reads_nothing && !m->p->clients[client].background)
        memset(client_based(m, client, var), 0, sizeof(uint32_t) * n_sources(m->p));
}

void step_stores(struct m *m, uint16_t client, const struct instr *k, struct value v)
{
    const bool is_shared = op_of(k)->var == VAR_SHARED;
    uint32_t var = is_shared ? first_shared(m, client) + k->shared : m->p->clients[client].first_var + k->var;
    uint32_t *based = based_of(m, var), n = m->reads_nothing || m->based_at[var] == 0 ? 0 : n_sources(m->p);
    uint64_t sources = n == 0 ? 0 : step_sources(m, client, k);
    uint32_t count = is_shared ? shared_count_after(m, client, k) : 0;
    if (m->p->flow != NULL)
        m->state->counted += m->p->flow->counts[k - m->p->code];
    for (uint16_t i = 0; i < n; i++) { /* right also where the variable stands in its own expression */
        if (!(sources >> i % 64 & 1)) {
            based[i] = 0;
            continue;
        }
        uint32_t made = expr_based(m, client, k->expr, i), looked = made != 0 ? 0 : expr_looked(m, client, k, i);
        based[i] = looked != 0 ? looked | BASED_BY_CHOICE : made;
    }
    m->vars[var] = (struct var_state){
        .v = v.v, .token = -1, .version = count, .tag = (uint8_t)v.tag, .origin = expr_origin(m, client, k->expr)};
    for (uint16_t i = 1; k->op == OP_LET && i <= k->n_emptied; i++)
        client_set(m, client, (uint16_t)(k->var + i), (struct var_state){0});
    if (k->flags & STEP_TIMES_HOLD)
        m->sections[client].read = 1;
}

bool step_assigns(struct m *m, uint16_t client, const struct instr *k)
{
    struct value v;
    if (!expr_value(m, client, k->expr, k->line, &v))
        return false;
    step_stores(m, client, k, v);
    if (round_is_idle(m, client))
        round_note_assignment(m, client, k);
    return true;
}

FLAT void act_let(struct m *m, uint16_t client, const struct instr *k)
{
    if (step_assigns(m, client, k))
        client_next(m, client);
}

static uint32_t first_entry(const struct m *m, uint16_t client, const struct instr *k)
{
    const struct var_span span = step_sets(m->p, k);
    return (span.shared ? first_shared(m, client) : m->p->clients[client].first_var) + span.first;
}

/* Entries move when others are set. So the first variable remembers for all of them what they were made from. */
void act_set_entry(struct m *m, uint16_t client, const struct instr *k)
{
    const uint32_t first = first_entry(m, client, k);
    struct value index, value;
    if (!expr_value(m, client, k->name_expr, k->line, &index) || !expr_value(m, client, k->expr, k->line, &value))
        return;
    const bool varies = m->vars[first].origin != ORIGIN_PLAIN || expr_origin(m, client, k->expr) != ORIGIN_PLAIN;
    for (uint32_t source = 0; !m->reads_nothing && m->based_at[first] != 0 && source < n_sources(m->p); source++) {
        const uint32_t made = expr_based(m, client, k->expr, source);
        if (made != 0)
            based_of(m, first)[source] = made;
    }
    m->vars[first].origin = ORIGIN_PLAIN;
    const int failure = entry_set(m, &m->vars[first], index, value);
    if (failure != 0) {
        client_broken(m, client, (enum model_failure)failure);
        return;
    }
    if (varies && m->vars[first].tag != TAG_NONE)
        m->vars[first].origin = ORIGIN_ATTEMPT;
    if (m->p->flow != NULL)
        m->state->counted += m->p->flow->counts[k - m->p->code];
    client_next(m, client);
}

void act_clear(struct m *m, uint16_t client, const struct instr *k)
{
    empty_variables(m, first_entry(m, client, k), m->p->entries);
    client_next(m, client);
}

/* An `if` that skips a `let` has chosen that variable's value too: `let n = 0`, then `if x != none: let n = x`. */
void note_choice(struct m *m, uint16_t client, const struct instr *k)
{
    const struct instr *end = &m->p->code[k->jump];
    uint64_t sources = expr_sources(m, client, k->expr);
    if (end[-1].op == OP_JUMP && end[-1].jump > k->jump) /* over the `else` */
        end = &m->p->code[end[-1].jump];
    for (uint32_t i = 0; sources != 0 && i < n_sources(m->p); i++) {
        for (const struct instr *let = k + 1; sources >> i % 64 & 1 && let < end; let++) {
            if (let->op != OP_LET)
                continue;
            uint32_t *based = &client_based(m, client, let->var)[i];
            uint32_t looked = *based == 0 || *based & BASED_BY_CHOICE ? expr_depends(m, client, k->expr, i) : 0;
            if (looked != 0)
                *based = looked | BASED_BY_CHOICE;
        }
    }
}

void act_unless(struct m *m, uint16_t client, const struct instr *k)
{
    bool yes;
    if (!step_truth(m, client, k, &yes))
        return;
    if (!m->reads_nothing)
        note_choice(m, client, k);
    ran_note_branch(m->p, k, yes);
    if (yes)
        client_next(m, client);
    else
        client_go_to(m, client, k->jump);
    if (RARELY(m->p->roles != NULL))
        notes_branch_taken(m, client, k, yes);
}

#define ROUNDS_AT_ONCE_MAX 10000

static bool spins(struct m *m)
{
    struct model_state *state = m->state;
    ASSERT(state->rounds_at <= sim_now(m->s));
    state->rounds = time_before(m->s, state->rounds_at, sim_now(m->s)) ? 1 : state->rounds + 1;
    state->rounds_at = sim_now(m->s);
    return state->rounds > ROUNDS_AT_ONCE_MAX;
}

void act_jump(struct m *m, uint16_t client, const struct instr *k)
{
    if (k->flags & STEP_IN_TRANSACTION)
        transaction_goes_to(m, client, k->jump);
    if (k->jump_mode == JUMP_AGAIN && spins(m))
        client_broken(m, client, FAIL_SPIN);
    else
        client_go_to(m, client, k->jump);
}

void act_loop_init(struct m *m, uint16_t client, const struct instr *k)
{
    struct value v;
    if (!expr_value(m, client, k->expr, k->line, &v))
        return;
    if (v.tag != TAG_INT || time_before(m->s, v.v, 0)) {
        client_broken(m, client, FAIL_COUNT);
        return;
    }
    *client_variable(m, client, k->var) = (struct var_state){.v = v.v, .token = -1, .tag = TAG_INT};
    client_next(m, client);
}

void act_loop_next(struct m *m, uint16_t client, const struct instr *k)
{
    struct var_state *v = client_variable(m, client, k->var);
    m->state->counted++;
    if (!time_before(m->s, 0, v->v)) {
        client_go_to(m, client, k->jump);
        return;
    }
    v->v--;
    client_next(m, client);
}

void act_every_init(struct m *m, uint16_t client, const struct instr *k)
{
    *client_variable(m, client, k->var) = (struct var_state){
        .v = client_clock(m, client, CLOCK_MONOTONIC), .token = -1, .tag = TAG_NS};
    client_next(m, client);
}

static bool polls_to_the_end(const struct m *m, uint16_t client, const struct instr *k)
{
    const struct sim_plan *plan = m->p->sim;
    return m->p->language >= 2 && plan->horizon != NS_NEVER && k->origin == 0 &&
           client_thread(m, client) == plan->processes[client_process(m, client)].first_thread;
}

/* Rounds that a pause or a long body missed are not made up for: the next one is at the next multiple. */
void act_every_next(struct m *m, uint16_t client, const struct instr *k)
{
    struct var_state *v = client_variable(m, client, k->var);
    ns now = client_clock(m, client, CLOCK_MONOTONIC);
    ASSERT(k->duration > 0);
    m->clients[client].stage = STAGE_WAIT;
    unsigned flags = k->every_mode == EVERY_POLLS ? TIMER_RETRY : 0;
    if (m->p->endless || polls_to_the_end(m, client, k))
        flags = TIMER_KEEPS;
    if (RARELY(m->skips_polls) && polls_skip(m, client, k->duration, flags))
        return;
    if (!time_before(m->s, now, v->v)) /* else it is still to come: a loss interrupted the waiting */
        v->v += (1 + time_units(m->s, time_later(m->s, now - v->v, 1) - 1, k->duration)) * k->duration;
    client_timer_set(m, client, T_WAIT, CLOCK_MONOTONIC, v->v, flags);
}

void act_resume(struct m *m, uint16_t client, const struct instr *k)
{
    (void)k;
    m->clients[client].in_handler = 0;
    client_go_to(m, client, m->clients[client].resume_pc);
}

void act_stop(struct m *m, uint16_t client, const struct instr *k)
{
    (void)k;
    client_record(m, client, V_STOPS, NONE16, NULL, 0);
    client_end(m, client);
}

/* The monotonic clock stands still on a suspended machine, where nothing may start. */
void act_exit(struct m *m, uint16_t client, const struct instr *k)
{
    ASSERT(k->duration > 0);
    if (!client_before(m, client, V_EXITS, NONE16))
        return;
    client_record(m, client, V_EXITS, NONE16, NULL, 0);
    sim_exit(m->s, client_process(m, client), k->duration, k->line);
    if (k->duration != NS_NEVER)
        timer_set(m->s, &(struct timer){.thread = client_thread(m, principal(m, client)),
                                        .clock = CLOCK_MONOTONIC,
                                        .flags = TIMER_OBSERVER | TIMER_KEEPS,
                                        .kind = T_RESTART,
                                        .subject = k->line,
                                        .deadline = client_clock(m, client, CLOCK_MONOTONIC) + k->duration});
}
