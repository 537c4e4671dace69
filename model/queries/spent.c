/* SPDX-License-Identifier: MIT
 *
 * spent.c - whether all jobs are done and the programs only poll, so that no fault can change any data any more.
 *
 * It follows each program from its present step and from its start, and assumes more than can happen: every request may
 * fail, and every condition goes both ways. Only a statement whose `where` is false of all rows cannot succeed.
 * A protocol's heartbeats may go on: what they write is no part of any result, and no rule judges it.
 */
#include "model/judge/rule.h"
#include "model/queries/query.h"
#include "model/queries/scan.h"
#include "model/world/call.h"
#include "sim/blend.h"

#define SPENT_CODE_MAX 4096

struct guess {
    enum { UNKNOWN, NO, YES, VALUE } is;
    struct value value;
};

static struct guess guess_of_pair(uint16_t code, struct guess a, struct guess b)
{
    bool comparable = a.is == VALUE && b.is == VALUE &&
                      ((value_is_word(a.value) && value_is_word(b.value)) ||
                       (a.value.tag == TAG_INT && b.value.tag == TAG_INT));
    if ((code == EX_EQ || code == EX_NE) && comparable)
        return (struct guess){.is = (a.value.v == b.value.v) == (code == EX_EQ) ? YES : NO};
    if (code == EX_AND && (a.is == NO || b.is == NO))
        return (struct guess){.is = NO};
    return (struct guess){.is = code == EX_OR && a.is == NO && b.is == NO ? NO : UNKNOWN};
}

static bool row_may_match(const struct m *m, uint32_t where, uint32_t row)
{
    struct guess stack[EXPR_STACK] = {0};
    uint32_t n = 0;
    for (const struct expr_op *op = &m->p->exprs[where]; op->code != EX_END; op++) {
        if (op->code == EX_SCAN) {
            op += op->imm;
            ASSERT(op->code == EX_SCAN_END);
            stack[n++].is = UNKNOWN;
        } else if (op->code == EX_CELL_AT) {
            ASSERT(n > 0);
            stack[n - 1].is = UNKNOWN;
        } else if (op->code == EX_CONST || op->code == EX_COLUMN) {
            stack[n++] = (struct guess){VALUE, op->code == EX_CONST ? (struct value){op->imm, op->tag}
                                                                    : query_cell(m->s, cell_at(m->p, row, op->arg))};
        } else if (is_operand(op)) {
            stack[n++].is = UNKNOWN;
        } else if (op->code == EX_NEG || op->code == EX_NOT) {
            ASSERT(n > 0);
            stack[n - 1].is = op->code == EX_NOT && stack[n - 1].is == YES ? NO : UNKNOWN;
        } else {
            ASSERT(n > 1);
            n--;
            stack[n - 1] = guess_of_pair(op->code, stack[n - 1], stack[n]);
        }
    }
    return stack[0].is != NO;
}

static bool may_match(const struct m *m, const struct instr *k)
{
    const struct table_plan *t = &m->p->tables[k->table];
    uint32_t where = m->p->statements[k->statement].where;
    for (uint32_t row = t->first_row; row < (uint32_t)t->first_row + t->rows; row++)
        if (query_row_key(m->s, row).tag != TAG_NONE && (where == NONE32 || row_may_match(m, where, row)))
            return true;
    return false;
}

static bool writes_rows(const struct instr *k) { return k->op >= OP_UPDATE && k->op <= OP_ERASE; }

/* A table in which a protocol keeps its own notes, such as which processes are alive. */
static bool is_for_notes(const struct model_plan *p, uint16_t table)
{
    bool written = false;
    for (const struct instr *k = p->code; k < p->code + p->n_code && p->tables[table].kind == TABLE_PLAIN; k++) {
        if (writes_rows(k) && k->table == table && k->origin == 0)
            return false;
        written |= writes_rows(k) && k->table == table;
    }
    return written;
}

/* An error of the user's program is a finding too. */
static bool may_be_an_error(const struct model_plan *p, const struct instr *k)
{
    if (k->origin != 0 || k->step_end != 0 || k->expr == NONE32)
        return false;
    bool computes = false, varies = false;
    for (const struct expr_op *op = &p->exprs[k->expr]; op->code != EX_END; op++) {
        computes |= !is_operand(op) && op->code != EX_EQ && op->code != EX_NE;
        varies |= is_operand(op) && op->code != EX_CONST && op->code != EX_CLOCK;
    }
    return computes && varies;
}

enum way { WAY_NEXT = 1, WAY_JUMP = 2, WAY_CHANGES = 4 };

/* Beside its handlers. */
static uint32_t ways_of(const struct m *m, const struct instr *k)
{
    /* A worker's own thread may speak for a grant, so only its new rows are certain to be no stale writes. */
    if (writes_rows(k) && is_for_notes(m->p, k->table))
        return k->step_end == 0 || k->op == OP_INSERT ? WAY_NEXT : WAY_CHANGES;
    switch (k->op) {
    case OP_STOP:
    case OP_END:
    case OP_EXIT: return 0;
    case OP_CLAIM: return k->count > 0 ? WAY_NEXT : 0;
    case OP_UPDATE:
    case OP_ERASE:
        return may_match(m, k)                                                               ? WAY_CHANGES
               : m->p->statements[k->statement].all || m->p->statements[k->statement].upsert ? WAY_NEXT
                                                                                             : 0;
    case OP_JUMP: return k->mode == JUMP_OK ? WAY_NEXT | WAY_JUMP : WAY_JUMP;
    case OP_EVERY_NEXT: return WAY_JUMP;
    case OP_UNLESS:
    case OP_LOOP_NEXT: return WAY_NEXT | WAY_JUMP;
    case OP_READ: return k->jump == NONE32 ? WAY_NEXT : WAY_NEXT | WAY_JUMP;
    case OP_REQUIRE: return k->count == 0 ? WAY_NEXT : 0;
    case OP_GET: return reads_for_update(k) ? WAY_CHANGES : WAY_NEXT;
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

static bool reach(uint8_t *reached, uint32_t pc)
{
    bool is_new = !reached[pc];
    reached[pc] |= 1;
    return is_new;
}

static bool reach_handlers(const struct model_plan *p, uint8_t *reached, struct ids handlers)
{
    bool grew = false;
    for (uint32_t i = 0; i < handlers.n; i++)
        grew |= reach(reached, p->handlers[handlers.first + i].code);
    return grew;
}

static bool program_is_spent(const struct m *m, uint16_t client)
{
    const struct model_plan *p = m->p;
    uint8_t reached[SPENT_CODE_MAX]; /* 1: still to follow; 3: followed */
    uint32_t first = p->clients[client].code, end = program_end(p, client);
    memset(reached, 0, p->n_code);
    reached[first] = reached[m->clients[client].stage == STAGE_ENDED ? first : m->clients[client].pc] = 1;
    (void)reach_handlers(p, reached, p->clients[client].handlers);
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = first; pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            if (reached[pc] != 1)
                continue;
            uint32_t ways = ways_of(m, k);
            if (ways & WAY_CHANGES || may_be_an_error(p, k))
                return false;
            reached[pc] = 3;
            grew |= reach_handlers(p, reached, k->handlers);
            grew |= ways & WAY_NEXT && reach(reached, pc + 1);
            grew |= ways & WAY_JUMP && reach(reached, k->jump);
        }
    }
    return true;
}

/* A request that is on its way, or that a slow server has not yet served, may change something although its sender has
 * given up. So may an answer that says yes. */
static bool call_is_spent(const struct m *m, uint32_t i)
{
    const struct call *c = &m->calls[i];
    if (!sim_flies(m->s, i) && !c->serving)
        return true;
    if (c->waiting && c->answer != ANS_NONE)
        return false;
    return c->kind == REQ_CLAIM ||
           (call_is_about(c, ABOUT_ROW) && !(ways_of(m, &m->p->code[c->arg[ARG_INSTR]]) & WAY_CHANGES));
}

bool query_spent(struct sim *s)
{
    const struct m *m = m_of(s);
    const struct model_plan *p = m->p;
    if (p->n_locks > 0 || p->n_replicas > 0 || p->n_own_lines > 0 || p->n_opens > 0 || p->n_transactions > 0 ||
        p->n_code > SPENT_CODE_MAX || !sim_next_event(s).rests)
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
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++)
        if (p->clients[i].keeps_for == NONE16 && !program_is_spent(m, i))
            return false;
    return true;
}
