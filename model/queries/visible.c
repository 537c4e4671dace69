/* SPDX-License-Identifier: MIT
 *
 * visible.c - publishes a node's `my.` variables to the rules, so that they never see half of an update. See visible.h.
 *
 * A *line* is one condition of a rule or expectation. m->visible->value[] holds the last value of each `never
 * decreases`, and then the published copies. A copy reuses two members of struct var_state:
 *
 *     version    COPY_MISSING, COPY_CURRENT or COPY_BEFORE_CRASH
 *     resource   1 + the thread that has assigned to the variable since it was last published, or 0
 *
 * Until a node has published, comparisons with its variables are unknown. visible_may_hold() tries all their outcomes.
 */
#include "model/queries/visible.h"

#include "model/program/access.h"
#include "model/program/components.h"
#include "model/program/graph.h"
#include "model/queries/expr.h"
#include "model/queries/workers_left.h"

uint32_t visible_bytes(const struct model_plan *p)
{
    uint32_t values = p->n_monotonic;
    for (uint32_t i = 0; i < p->n_visible; i++)
        values += p->visible[i].n;
    if (!p->reads_nodes && values == 0)
        return 0;
    return (uint32_t)(sizeof(struct visible_state) + values * sizeof(struct var_state));
}

static void note_change(struct m *m, uint64_t bits)
{
    for (uint32_t reader = 0; reader < COPY_READERS; reader++)
        m->visible->changed[reader] |= bits;
}

uint64_t visible_take_changes(struct m *m, enum copy_reader reader)
{
    if (!m->p->reads_nodes)
        return 0;
    const uint64_t changes = m->visible->changed[reader];
    m->visible->changed[reader] = 0;
    return changes;
}

bool visible_is_ready(const struct m *m, uint32_t expr)
{
    if (m->p->n_visible == 0 || m->visible->n_published == m->p->n_visible)
        return true;
    for (const struct expr_op *op = &m->p->exprs[expr]; op->code != EX_END; op++)
        if (op->code == EX_VISIBLE && visible_copy(m, op->arg)->version == COPY_MISSING)
            return false;
    return true;
}

/* After a restart, a node counts as down until it has published again. Else its old copy would pass for a new one. */
static bool is_up(const struct m *m, uint16_t process)
{
    for (uint32_t i = 0; i < m->p->n_visible; i++)
        if (m->p->visible[i].process == process && visible_copy(m, i)->version == COPY_BEFORE_CRASH)
            return false;
    return sim_process_up(m->s, process);
}

static bool is_paused(const struct m *m, uint16_t process)
{
    const struct process_plan *p = &m->p->sim->processes[process];
    for (uint16_t thread = p->first_thread; thread < p->first_thread + p->threads; thread++)
        if (sim_condition(m->s, thread) & (CONDITION_PAUSED | CONDITION_SUSPENDED))
            return sim_process_up(m->s, process);
    return false;
}

bool visible_status(const struct m *m, const struct expr_op *op)
{
    const uint16_t process = (uint16_t)op->tag;
    switch ((enum node_status)op->imm) {
    case NODE_RUNNING: return is_up(m, process) && !is_paused(m, process);
    case NODE_PAUSED: return is_paused(m, process);
    case NODE_CUT_OFF: return node_is_cut_off(m, process);
    case NODE_UP: break;
    }
    return is_up(m, process);
}

/* --- nodes that have not yet published ---------------------------------------------------------- */

#define UNKNOWNS_MAX 10

/* A tracer that forces the n-th comparison with an unpublished variable to bit n of `results`. */
struct unknowns {
    struct expr_tracer tracer;
    const struct m *m;
    uint32_t results, n;
    bool is_unknown[EXPR_STACK + 1]; /* by place in the stack */
};

static void assume_result(struct expr_tracer *self, const struct expr_op *op, struct value *stack, uint32_t n,
                          uint32_t counted)
{
    struct unknowns *u = (struct unknowns *)self;
    (void)counted;
    if (is_operand(op) || op->code == EX_SCAN || op->code == EX_SCAN_COLUMN) {
        u->is_unknown[n] = op->code == EX_VISIBLE && visible_copy(u->m, op->arg)->version == COPY_MISSING;
        return;
    }
    if (is_unary(op))
        return;
    u->is_unknown[n - 2] |= u->is_unknown[n - 1];
    if (u->is_unknown[n - 2] && op->code >= EX_EQ && op->code <= EX_GE) {
        expr_force(op, &stack[n - 2], u->n < UNKNOWNS_MAX && u->results >> u->n & 1);
        u->is_unknown[n - 2] = false;
        u->n++;
    }
}

bool visible_may_hold(struct m *m, uint32_t expr)
{
    if (visible_is_ready(m, expr))
        return false;
    for (uint32_t results = 0;; results++) {
        struct unknowns u = {.tracer = {assume_result}, .m = m, .results = results};
        if (expr_trace(m, expr, &u.tracer) || u.n > UNKNOWNS_MAX)
            return true;
        if ((results + 1) >> u.n != 0)
            return false;
    }
}

/* --- never decreases ---------------------------------------------------------------------------- */

/* While the line holds, its last value equals the present value. So a digest only needs the checkpoints (see below). */
bool visible_never_decreases(struct m *m, const struct expr_op *op, struct value *v)
{
    struct var_state *last = &m->visible->value[op->arg];
    if (v->tag != TAG_NONE && (!value_is_number(*v) || (last->tag != TAG_NONE && last->tag != v->tag)))
        return false;
    const bool holds = last->tag == TAG_NONE || (v->tag != TAG_NONE && !time_before(m->s, v->v, last->v));
    if (holds) {
        last->v = v->v;
        last->tag = (uint8_t)v->tag;
    }
    *v = (struct value){holds, TAG_BOOL};
    return true;
}

static bool is_kept_by(const struct model_plan *p, const struct expr_op *op, uint16_t process)
{
    uint32_t service;
    switch (op->code) {
    case EX_VISIBLE: return op->tag == process;
    case EX_REPLICA: return process_of_replica(p, op->arg) == process;
    case EX_REGISTER: service = p->stores[p->registers[op->arg].store].service; break;
    case EX_MARK: service = p->stores[op->arg].service; break;
    case EX_CELL: service = p->tables[table_of_cell(p, op->arg)].service; break;
    case EX_CELL_AT:
    case EX_SCAN: service = p->tables[op->arg].service; break;
    case EX_LOCK_TOKEN: service = service_of_resource(&p->roster, op->arg); break;
    default: return false;
    }
    if (op->tag != 0)
        return process_of_replica(p, op->tag - 1) == process;
    return service < p->n_services && p->sim->threads[p->services[service].thread].process == process;
}

static bool is_monotonic_in(const struct model_plan *p, const struct expr_op *op, uint16_t process)
{
    for (int64_t back = 1; op->code == EX_MONOTONIC && back <= op->imm; back++)
        if (is_kept_by(p, op - back, process))
            return true;
    return false;
}

/* A crash may take back a value that is not yet saved. So before `never decreases` sees such a value, it keeps a
 * checkpoint to return to: `index` and `origin` hold its last value and tag, and `resource` is 1 + the process. Returns
 * false if a line already has a checkpoint for another process. */
static bool keep_checkpoints(struct m *m, uint16_t process)
{
    for (const struct expr_op *op = m->p->exprs; op < m->p->exprs + m->p->n_exprs; op++) {
        if (!is_monotonic_in(m->p, op, process))
            continue;
        struct var_state *last = &m->visible->value[op->arg];
        if (last->resource == 0)
            *last = (struct var_state){last->v, .index = last->v, .tag = last->tag, .origin = last->tag,
                                       .resource = process + 1};
        if (last->resource != process + 1)
            return false;
    }
    return true;
}

void visible_restarted(struct m *m, uint16_t process)
{
    const struct model_plan *p = m->p;
    if (visible_bytes(p) == 0)
        return;
    note_change(m, UINT64_MAX);
    for (const struct expr_op *op = p->exprs; p->n_monotonic > 0 && op < p->exprs + p->n_exprs; op++)
        if (op->tag == BETWEEN_RESTARTS && is_monotonic_in(p, op, process))
            m->visible->value[op->arg] = (struct var_state){0};
}

void visible_crashed(struct m *m, uint16_t process)
{
    for (uint32_t i = 0; i < m->p->n_visible; i++) {
        if (m->p->visible[i].process != process)
            continue;
        visible_copy(m, i)->resource = 0;
        if (visible_copy(m, i)->version == COPY_CURRENT)
            visible_copy(m, i)->version = COPY_BEFORE_CRASH;
    }
    visible_restarted(m, process); /* a server loses its data at the crash already */
}

/* --- publishing --------------------------------------------------------------------------------- */

/* Returns whether the copy has changed. */
static ALWAYS_INLINE bool copy_variable(const struct visible_plan *v, struct var_state *copy,
                                        const struct var_state *var)
{
    bool changed = false;
    for (uint32_t i = 0; i < v->n && (copy[i].tag != TAG_NONE || var[i].tag != TAG_NONE); i++) {
        const int64_t index = v->is_indexed ? var[i].index : 0;
        changed |= copy[i].v != var[i].v || copy[i].tag != var[i].tag || copy[i].index != index;
        copy[i] = (struct var_state){.v = var[i].v, .index = index, .tag = var[i].tag};
    }
    return changed;
}

/* Variables that share a bit are only published together. */
static uint64_t variable_bit(uint32_t variable) { return UINT64_C(1) << variable % 61; }

static ALWAYS_INLINE void publish(struct m *m, uint16_t client, uint64_t left_out)
{
    const uint16_t process = client_process(m, client);
    bool has_restarted = false;
    for (uint32_t i = 0; i < m->p->n_visible; i++) {
        const struct visible_plan *v = &m->p->visible[i];
        if (v->process != process || left_out & variable_bit(v->variable))
            continue;
        struct var_state *copy = visible_copy(m, i);
        const uint32_t state = copy->version;
        if (copy_variable(v, copy, &m->vars[first_shared(m, client) + v->variable]) || state == COPY_MISSING)
            note_change(m, visible_bit(i));
        if (state == COPY_MISSING)
            m->visible->n_published++;
        has_restarted |= state == COPY_BEFORE_CRASH;
        copy->version = COPY_CURRENT;
        copy->resource = 0;
        if (m->p->ran != NULL)
            m->p->ran[ran_visible(m->p, v)] |= copy->tag == TAG_NONE ? RAN_PUBLISHED : RAN_PUBLISHED | RAN_HAD_VALUE;
    }
    for (struct var_state *last = m->visible->value; last < m->visible->value + m->p->n_monotonic; last++) {
        if (last->resource != process + 1)
            continue;
        if (has_restarted) {
            last->v = last->index;
            last->tag = last->origin;
        }
        if (left_out == 0)
            last->resource = 0;
    }
    if (has_restarted)
        visible_restarted(m, process);
}

void visible_publish(struct m *m, uint16_t client) { publish(m, client, 0); }

/* No other node learns anything from such a step. A node in C publishes by itself: see model/native/step.c. */
static bool is_private(const struct instr *k)
{
    return step_is(k, IS_SILENT) || k->op == OP_SAVE || k->op == OP_EXPECT || k->op == OP_NATIVE ||
           k->op == OP_RESIGN || k->op == OP_LEAD;
}

static bool is_in_private_step(const struct m *m, uint16_t client)
{
    return m->clients[client].stage != STAGE_ENDED && is_private(client_instr(m, client));
}

/* --- two threads that set one variable ------------------------------------------------------------ */

#define LOOKAHEAD_STEPS 256 /* a loop exceeds this, and then counts as an unfinished update */

struct update {
    uint64_t variables; /* of one node, which lines read together: a variable_bit() each */
    bool awaits_save;
    uint32_t steps;
};

static struct update update_of(const struct model_plan *p, const struct visible_plan *v)
{
    struct update u = {.variables = variable_bit(v->variable)};
    for (uint64_t known = 0, read = 0; known != u.variables;) {
        known = u.variables;
        for (const struct expr_op *op = p->exprs; op < p->exprs + p->n_exprs; op++) {
            if (op->code == EX_VISIBLE && op->tag == v->process)
                read |= variable_bit(p->visible[op->arg].variable);
            u.variables |= read & known ? read : 0;
            read = op->code == EX_END ? 0 : read;
        }
    }
    return u;
}

/* Whether a thread at this step may add to the update before it publishes. */
static bool may_go_on(const struct model_plan *p, uint32_t pc, struct update *u) /* NOLINT(misc-no-recursion) */
{
    const struct instr *k = &p->code[pc];
    const struct var_span sets = step_sets(p, k);
    const struct successors next = step_successors(p->code, pc);
    u->awaits_save |= k->op == OP_SAVE;
    return is_private(k) &&
           ((sets.shared && u->variables & variable_bit(sets.first)) || step_is(k, AFFECTS_PEERS) || next.n == 0 ||
            ++u->steps > LOOKAHEAD_STEPS || may_go_on(p, next.to[0], u) || (next.n > 1 && may_go_on(p, next.to[1], u)));
}

/* The client is about to overwrite what another thread has set and not published. That is published now, unless it
 * may be half of an update, or of the node's first values. */
COLD static void before_overwrite(struct m *m, uint16_t client, const struct visible_plan *v)
{
    struct update u = update_of(m->p, v);
    bool is_partial = false;
    for (uint32_t i = 0; i < m->p->n_visible; i++) {
        const struct var_state *copy = visible_copy(m, i);
        if (m->p->visible[i].process != v->process || !(u.variables & variable_bit(m->p->visible[i].variable)))
            continue;
        if (copy->resource == 0)
            is_partial |= copy->version != COPY_CURRENT;
        else if (is_in_private_step(m, copy->resource - 1))
            is_partial |= may_go_on(m->p, m->clients[copy->resource - 1].pc, &u);
    }
    if (!is_partial && (!u.awaits_save || keep_checkpoints(m, v->process)))
        publish(m, client, ~u.variables);
    else if (m->p->ran != NULL)
        m->p->ran[ran_visible(m->p, v)] |= RAN_RACED;
}

APART static void before_assignment(struct m *m, uint16_t client, const struct instr *k)
{
    const struct var_span sets = step_sets(m->p, k);
    for (uint32_t i = 0; sets.shared && i < m->p->n_visible; i++) {
        const struct visible_plan *v = &m->p->visible[i];
        if (v->variable != sets.first || v->process != client_process(m, client))
            continue;
        const struct var_state *var = &m->vars[first_shared(m, client) + v->variable];
        const struct expr_op *op = k->op == OP_SHARE ? &m->p->exprs[k->expr] : NULL;
        if (op != NULL && op->code == EX_CONST && op[1].code == EX_END && op->tag == var->tag &&
            time_same(m->s, op->imm, var->v))
            return;
        if (visible_copy(m, i)->resource != 0 && visible_copy(m, i)->resource != client + 1)
            before_overwrite(m, client, v);
        visible_copy(m, i)->resource = client + 1;
    }
}

/* The variables that a paused thread has set, and may have to set others with: a variable_bit() each. */
static uint64_t half_updated_by(const struct m *m, uint16_t client)
{
    uint64_t variables = 0;
    for (uint32_t i = 0; i < m->p->n_visible; i++) {
        if (visible_copy(m, i)->resource != client + 1)
            continue;
        struct update u = update_of(m->p, &m->p->visible[i]);
        if (may_go_on(m->p, m->clients[client].pc, &u) || u.awaits_save)
            variables |= variable_bit(m->p->visible[i].variable);
    }
    return variables;
}

/* A thread that runs will publish at once, when its update is whole. A paused one may take long, and must not hide what
 * the others do meanwhile. */
static void publish_unless_updating(struct m *m, uint16_t client)
{
    uint64_t left_out = 0;
    for (uint16_t i = 0; i < m->p->n_clients; i++) {
        if (client_process(m, i) != client_process(m, client) || principal(m, i) != i || !is_in_private_step(m, i))
            continue;
        if (sim_thread_runs(m->s, client_thread(m, i)))
            return;
        left_out |= half_updated_by(m, i);
    }
    publish(m, client, left_out);
}

void visible_before_step(struct m *m, uint16_t client)
{
    const struct instr *k = client_instr(m, client);
    if (step_is(k, COMPUTES) && m->clients[client].stage != STAGE_ENDED) {
        if (k->op != OP_LET && m->p->sim->processes[client_process(m, client)].threads > 1)
            before_assignment(m, client, k);
        return;
    }
    if (is_in_private_step(m, client) || principal(m, client) != client)
        return;
    if (step_is(k, AFFECTS_PEERS | IS_REQUEST | HAS_SIDE_EFFECT))
        visible_publish(m, client);
    else
        publish_unless_updating(m, client);
}
