/* SPDX-License-Identifier: MIT
 *
 * quiescence.c - proves that no data can change any more, whatever faults follow, so that a search can end a run early.
 *
 * Typically all jobs are done, and the workers poll an empty queue for ever. A program or a call that can change
 * nothing any more is called *spent*.
 *
 * The proof is a reachability analysis of each program, from its present step and from its start (for a restart). It
 * fails if it reaches a step that may change data, or may be an error. It must over-approximate:
 *
 *  1. Every request may fail.
 *  2. A condition goes both ways, unless abstract_eval.h decides it, as for a variable that stays `none`.
 *  3. A statement may succeed, unless its `where` is false for all its rows, or it inserts a row that exists. A
 *     transaction of such statements locks nothing, and commits nothing.
 *  4. An opcode that ways_of_step() does not list counts as a change.
 *
 * A protocol's heartbeats may go on: what they write is no part of any result, and no rule judges it.
 */
#include "model/judge/rule.h"
#include "model/program/graph.h"
#include "model/queries/abstract_eval.h"
#include "model/queries/own_rule.h"
#include "model/queries/quiescence_part.h"
#include "model/world/call.h"
#include "sim/interpolate.h"

/* The statement's row, or NONE16 if it may be any row. */
static uint16_t named_row(const struct model_plan *p, const struct instr *k)
{
    return k->job_var == NONE16 && p->statements[k->statement].key == NONE32 ? k->row : NONE16;
}

static bool may_match(const struct m *m, const struct instr *k)
{
    const struct table_plan *t = &m->p->tables[k->table];
    uint32_t where = m->p->statements[k->statement].where, named = named_row(m->p, k);
    for (uint32_t row = t->first_row; row < (uint32_t)t->first_row + t->rows; row++)
        if ((named == NONE16 || row == named) && query_row_key(m->s, row).tag != TAG_NONE &&
            (where == NONE32 || guess_of(m, where, row, (struct nones){0}).is != NO))
            return true;
    return false;
}

bool is_for_notes(const struct model_plan *p, uint16_t table)
{
    bool written = false;
    for (const struct instr *k = p->code; k < p->code + p->n_code && p->tables[table].kind == TABLE_PLAIN; k++) {
        if (step_writes_rows(k) && k->table == table && k->origin == 0)
            return false;
        written |= step_writes_rows(k) && k->table == table;
    }
    return written;
}

/* What a step may do, apart from failing: go on to the next step, jump, or change data. */
enum way { WAY_NEXT = 1, WAY_JUMP = 2, WAY_CHANGES = 4 };

static uint32_t ways_of_read(const struct m *m, const struct instr *k)
{
    bool needs_row = m->p->statements[k->statement].value == NONE32 && !m->p->statements[k->statement].waits;
    if (needs_row && !may_match(m, k) && !is_for_notes(m->p, k->table))
        return 0;
    return reads_for_update(k) ? WAY_CHANGES : WAY_NEXT;
}

/* Whether the insert is certain to be refused without any effect. Even a refused insert uses up its `next`. */
static bool insert_is_duplicate(const struct m *m, const struct instr *k)
{
    const struct statement_plan *s = &m->p->statements[k->statement];
    const uint16_t row = named_row(m->p, k);
    return row != NONE16 && !s->upsert && s->next == NONE16 && query_row_key(m->s, row).tag != TAG_NONE;
}

static uint32_t ways_of_step(const struct m *m, const struct instr *k, struct nones nones)
{
    /* A worker's own thread may speak for a grant, so only its new rows are certain to be no stale writes. */
    if (step_writes_rows(k) && is_for_notes(m->p, k->table))
        return k->step_end == 0 || k->op == OP_INSERT ? WAY_NEXT : WAY_CHANGES;
    if (step_ends_thread(k))
        return 0;
    switch (k->op) {
    case OP_CLAIM: return instr_batch(k) > 0 ? WAY_NEXT : 0;
    case OP_INSERT: return insert_is_duplicate(m, k) ? 0 : WAY_CHANGES;
    case OP_UPDATE:
    case OP_ERASE:
        if (may_match(m, k))
            return WAY_CHANGES;
        return m->p->statements[k->statement].all || m->p->statements[k->statement].upsert ? WAY_NEXT : 0;
    case OP_JUMP: return instr_jump_mode(k) == JUMP_OK ? WAY_NEXT | WAY_JUMP : WAY_JUMP;
    case OP_EVERY_NEXT: return WAY_JUMP;
    case OP_UNLESS: {
        struct guess condition = guess_of(m, k->expr, 0, nones);
        return (condition.is == NO ? 0 : WAY_NEXT) | (condition.is == YES ? 0 : WAY_JUMP);
    }
    case OP_LOOP_NEXT: return WAY_NEXT | WAY_JUMP;
    case OP_READ: return k->jump == NONE32 ? WAY_NEXT : WAY_NEXT | WAY_JUMP;
    case OP_REQUIRE: return step_raises(k) ? 0 : WAY_NEXT;
    case OP_GET: return ways_of_read(m, k);
    case OP_BEGIN: /* a protocol's transaction may begin inside the user's, which is an error */
    case OP_COMMIT: return k->origin == 0 && k->step_end == 0 ? WAY_NEXT : WAY_CHANGES;
    case OP_WORK:
    case OP_WAIT:
    case OP_WAIT_UNTIL:
    case OP_REAP:
    case OP_PING:
    case OP_LET:
    case OP_SHARE:
    case OP_LOOP_INIT:
    case OP_EVERY_INIT: return WAY_NEXT;
    default: return WAY_CHANGES;
    }
}

/* A script only jumps forward, so one pass is enough. A delayed script carries old values, so nothing is known of any
 * variable. */
static uint32_t ways_of_script(const struct m *m, const struct instr *script)
{
    const struct model_plan *p = m->p;
    const uint32_t first = (uint32_t)(script - p->code) + 1, end = script->jump;
    bool reached[SPENT_CODE_MAX + 1];
    memset(&reached[first], 0, end + 1 - first);
    reached[first] = true;
    for (uint32_t pc = first; pc < end; pc++) {
        const struct instr *k = &p->code[pc];
        if (!reached[pc])
            continue;
        const uint32_t ways = ways_of_step(m, k, (struct nones){0});
        if (ways & WAY_CHANGES || may_be_an_error(m, k))
            return WAY_CHANGES;
        reached[pc + 1] |= (ways & WAY_NEXT) != 0;
        if (ways & WAY_JUMP)
            reached[k->jump < end ? k->jump : end] = true;
        for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++)
            if (p->handlers[i].code < end)
                reached[p->handlers[i].code] = true;
    }
    return reached[end] ? WAY_JUMP : 0;
}

/* Returns the step's bits of enum way. The caller follows the error handlers. */
static uint32_t ways_of(const struct m *m, const struct instr *k, struct nones nones)
{
    return step_is_script(m->p, k) ? ways_of_script(m, k) : ways_of_step(m, k, nones);
}

static bool takes_time(const struct model_plan *p, const struct instr *k)
{
    switch (k->op) {
    case OP_WORK:
    case OP_WAIT:
        return k->expr == NONE32 ? k->duration > 0 : p->exprs[k->expr].code != EX_CONST || p->exprs[k->expr].imm > 0;
    case OP_EVERY_NEXT: return true;
    case OP_READ:
    case OP_GET:
    case OP_BEGIN:
    case OP_CLAIM:
    case OP_REAP:
    case OP_PING: return plan_links_take_time(p->sim);
    default: return step_writes_rows(k) && plan_links_take_time(p->sim);
    }
}

bool may_spin(const struct model_plan *p, uint16_t client, uint32_t closing)
{
    const uint32_t first = p->clients[client].code, end = program_end(p, client);
    struct reach r;
    memset(&r.state[first], 0, (end - first) * sizeof *r.state);
    reach(&r, p->code[closing].jump, 0);
    while (r.grew) {
        r.grew = false;
        for (uint32_t pc = first; pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            if (r.state[pc] != TO_FOLLOW)
                continue;
            r.state[pc] = FOLLOWED;
            if (takes_time(p, k) || step_ends_thread(k))
                continue;
            if (k->op != OP_JUMP || instr_jump_mode(k) == JUMP_OK)
                reach(&r, pc + 1, 0);
            if (k->jump != NONE32)
                reach(&r, k->jump, 0);
            reach_handlers(p, &r, k->handlers, 0);
            if (k->op != OP_JUMP && !step_is_if(k) && !step_is(k, ASSIGNS))
                reach_handlers(p, &r, p->clients[client].handlers, 0);
        }
    }
    return r.state[closing] != NOT_REACHED;
}

static uint32_t nones_now(const struct m *m, uint32_t first, uint32_t n)
{
    uint32_t nones = 0;
    for (uint32_t i = 0; i < n; i++)
        nones |= m->vars[first + i].tag == TAG_NONE ? bit_of(i) : 0;
    return nones;
}

static struct nones nones_after(const struct m *m, const struct instr *k, struct nones nones)
{
    bool sets_none = step_is(k, ASSIGNS) && is_none(guess_of(m, k->expr, 0, nones));
    if (step_is_script(m->p, k))
        nones.own = 0;
    else if (op_of(k)->var == VAR_SHARED)
        nones.shared &= sets_none ? UINT32_MAX : ~bit_of(instr_shared(k));
    else if (sets_none)
        nones.own |= bit_of(k->var);
    else if (k->var != NONE16)
        nones.own &= k->op == OP_LET ? ~bit_of(k->var) : 0;
    return nones;
}

/* *shared has the `my.` variables that are assumed to stay `none`. Those that this program may set are removed. */
static bool program_is_spent(const struct m *m, uint16_t client, uint32_t *shared)
{
    const struct model_plan *p = m->p;
    const struct client_plan *plan = &p->clients[client];
    struct reach r;
    uint32_t end = program_end(p, client);
    memset(&r.state[plan->code], 0, (end - plan->code) * sizeof *r.state);
    reach(&r, plan->code, 0);
    if (m->clients[client].stage != STAGE_ENDED)
        reach(&r, m->clients[client].pc, nones_now(m, plan->first_var, plan->vars));
    reach_handlers(p, &r, plan->handlers, 0);
    while (r.grew) {
        r.grew = false;
        for (uint32_t pc = plan->code; pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            if (r.state[pc] != TO_FOLLOW)
                continue;
            const struct nones before = {r.known[pc], *shared}, after = nones_after(m, k, before);
            uint32_t ways = ways_of(m, k, before);
            if (ways & WAY_CHANGES || may_be_an_error(m, k)) /* an error is a finding too */
                return false;
            if (step_is_jump(k, JUMP_AGAIN) && may_spin(p, client, pc))
                return false;
            r.state[pc] = FOLLOWED;
            *shared = after.shared;
            reach_handlers(p, &r, k->handlers, before.own & after.own);
            if (ways & WAY_NEXT)
                reach(&r, pc + 1, after.own);
            if (ways & WAY_JUMP)
                reach(&r, k->jump, before.own & after.own);
        }
    }
    return true;
}

/* Whether only a crash could start the program again. A step that restarts a process counts as a change, so the proof
 * fails if another thread can reach such a step. */
static bool has_ended(const struct m *m, uint16_t client)
{
    return m->clients[client].stage == STAGE_ENDED && sim_process_up(m->s, client_process(m, client)) &&
           m->p->sim->processes[client_process(m, client)].threads == 1 + (m->p->clients[client].keeper != NONE16) &&
           sim_thread_due(m->s, client_thread(m, client)) == NS_NEVER;
}

static bool programs_are_spent(const struct m *m, bool may_crash)
{
    uint32_t shared = UINT32_MAX, assumed = 0;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        shared &= nones_now(m, first_shared(m, i), m->p->n_shared);
    do {
        assumed = shared;
        for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
            if (m->p->clients[i].keeps_for == NONE16 && (may_crash || !has_ended(m, i)) &&
                !program_is_spent(m, i, &shared))
                return false;
    } while (shared != assumed);
    return true;
}

/* A request that is on its way, or that a slow server has not yet served, may change something although its sender has
 * given up. So may an answer that says yes, even a lost one: the server gives it again. */
static bool call_is_spent(const struct m *m, uint32_t i)
{
    const struct call *c = &m->calls[i];
    if (c->kind == REQ_CLAIM && c->answer == ANS_QUEUED && !(c->flags & (CALL_BLOCKED | CALL_PINNED)))
        return true; /* it waits for a job, and none will come */
    if (m->p->n_transactions > 0 && c->flags & (CALL_STANDS | CALL_BLOCKED))
        return false;
    if (c->flags & CALL_PINNED && c->flags & CALL_LOGGED) /* a change that is not yet committed */
        return false;
    if (c->waiting && c->answer != ANS_NONE && c->answer != ANS_REFUSED && c->kind != REQ_BEGIN)
        return false;
    if (c->kind == REQ_CLAIM || (!sim_flies(m->s, i) && !c->serving && !(c->flags & CALL_PINNED)))
        return true;
    if (c->serving && c->flags & CALL_CHECKED) /* without atomic-check, the server does not look again */
        return false;
    if (!call_is_about(c, ABOUT_ROW) && !call_is_about(c, ABOUT_TRANSACTION))
        return false;
    const struct instr *k = &m->p->code[c->arg[ARG_INSTR]];
    if (k->op == OP_BEGIN && instr_begin_mode(k) == BEGIN_REPEATABLE &&
        c->flags & CALL_PINNED) /* its snapshot may have old rows */
        return false;
    return !(ways_of(m, k, (struct nones){0}) & WAY_CHANGES);
}

static bool is_of_results(const struct model_plan *p, const struct expr_op *op)
{
    switch (op->code) {
    case EX_CELL: return !is_for_notes(p, table_of_cell(p, op->arg));
    case EX_SCAN:
    case EX_CELL_AT: return !is_for_notes(p, op->arg);
    case EX_FACT: return p->facts[op->arg].kind == FACT_EFFECTS;
    case EX_CONST:
    case EX_REGISTER:
    case EX_SCAN_COLUMN: return true;
    default: return !is_operand(op);
    }
}

static bool reads_only_results(const struct model_plan *p, const struct own_line *l)
{
    for (const struct expr_op *op = &p->exprs[l->expr]; op->code != EX_END; op++)
        if (!is_of_results(p, op))
            return false;
    return true;
}

bool own_rules_are_spent(struct sim *s)
{
    const struct model_plan *p = m_of(s)->p;
    for (const struct own_line *l = p->own_lines; l < p->own_lines + p->n_own_lines; l++)
        if (!reads_only_results(p, l) || (l->when != OWN_ALWAYS && l->when != OWN_END) || !own_line_holds(s, l))
            return false;
    return !p->reads_nodes; /* a `sometimes` line may read a node, and is not among these lines */
}

static bool data_is_final(struct sim *s, bool may_crash)
{
    const struct m *m = m_of(s);
    const struct model_plan *p = m->p;
    if (p->n_locks > 0 || p->n_replicas > 0 || p->has_node_steps || p->n_opens > 0 || p->n_code > SPENT_CODE_MAX ||
        !sim_next_event(s).rests)
        return false;
    /* A lock may be stuck, and that is harm without any change. A row that expires changes without any step. */
    for (uint32_t i = 0; i < p->n_tables; i++)
        if (p->tables[i].kind == TABLE_LOCK || p->tables[i].expiry != 0)
            return false;
    for (uint16_t i = 0; i < (uint16_t)n_resources(p); i++)
        if ((is_job(p, i) || is_queue_row(p, i)) &&
            (query_is_open(s, i) || judge_phase(&scratch_of(s)->judge, i) == INV_OPEN))
            return false;
    for (uint32_t call = 0; call < m->state->calls_used; call++)
        if (!call_is_spent(m, call))
            return false;
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
        if (!is_worker(p, i) && !sim_process_up(s, i)) /* it may come back with older data */
            return false;
    return programs_are_spent(m, may_crash);
}

bool query_data_is_final(struct sim *s) { return data_is_final(s, true); }

/* The stale write of a thread that acts for its node is reported only at the end. */
static bool may_end_early(struct sim *s, bool may_crash)
{
    return m_of(s)->p->usage.acts_for_node == NULL && data_is_final(s, may_crash);
}

bool query_spent(struct sim *s)
{
    return flow_allows(m_of(s)->p->flow, SHORTCUT_SPENT) && may_end_early(s, true) && own_rules_are_spent(s);
}
bool query_spent_after_faults(struct sim *s)
{
    return flow_allows(m_of(s)->p->flow, SHORTCUT_SPENT) && may_end_early(s, false) && own_rules_are_spent(s);
}
