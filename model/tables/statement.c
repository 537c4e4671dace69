/* SPDX-License-Identifier: MIT
 *
 * statement.c - what the text of a statement says: see statement.h.
 */
#include "model/tables/statement.h"

#include "model/program/graph.h"

uint32_t statement_sets(const struct model_plan *p, const struct instr *k, uint32_t column)
{
    if (k->statement == NONE32)
        return NONE32;
    struct ids sets = p->statements[k->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++)
        if (p->sets[i].column == column)
            return p->sets[i].expr;
    return NONE32;
}

bool where_reads(const struct model_plan *p, const struct instr *k, uint16_t column)
{
    return column != NONE16 && k->statement != NONE32 && p->statements[k->statement].where != NONE32 &&
           expr_reads_column(p, p->statements[k->statement].where, column);
}

static bool is_pair(const struct expr_op *a, const struct expr_op *b, uint32_t column)
{
    return a->code == EX_COLUMN && a->arg == column && (b->code == EX_CONST || b->code == EX_CAPTURE);
}

const struct expr_op *statement_compares(const struct model_plan *p, const struct instr *k, uint32_t column,
                                         uint32_t *cursor)
{
    ASSERT(k->statement != NONE32);
    uint32_t where = p->statements[k->statement].where;
    while (where != NONE32 && p->exprs[where + *cursor].code != EX_END) {
        const struct expr_op *op = &p->exprs[where + (*cursor)++];
        if (op->code != EX_EQ || op[1].code == EX_NOT)
            continue;
        if (is_pair(op - 2, op - 1, column))
            return op - 1;
        if (is_pair(op - 1, op - 2, column))
            return op - 2;
    }
    return NULL;
}

/* The first op of the subexpression that ends with `last`. */
static const struct expr_op *first_op(const struct expr_op *last)
{
    for (uint32_t missing = expr_operands(last); missing > 0; missing = missing - 1 + expr_operands(last))
        last--;
    return last;
}

/* Whether two ops of one statement give the same value. */
static bool same_op(const struct model_plan *p, const struct instr *k, const struct expr_op *a, const struct expr_op *b)
{
    if (a->code == EX_CAPTURE && b->code == EX_CAPTURE) {
        const uint32_t *captures = &p->captures[p->statements[k->statement].captures.first];
        return same_expr(p, captures[a->arg], captures[b->arg]) && !expr_has_op(p, captures[a->arg], EX_UNIQUE);
    }
    return a->code != EX_UNIQUE && a->code == b->code && a->arg == b->arg && a->tag == b->tag && a->imm == b->imm;
}

/* Whether the subexpression that ends with `last` is what the update sets the column to. */
static bool is_new_value(const struct model_plan *p, const struct instr *k, uint32_t column, const struct expr_op *last)
{
    const struct expr_op *value = &p->exprs[statement_sets(p, k, column)];
    for (const struct expr_op *op = first_op(last); op <= last; op++, value++)
        if (!same_op(p, k, op, value))
            return false;
    return value->code == EX_END;
}

static bool is_column(const struct expr_op *op, uint32_t column) { return op->code == EX_COLUMN && op->arg == column; }

/* statement_direction() for the part of the WHERE that ends with `last`. */
/* NOLINTNEXTLINE(misc-no-recursion): it goes as deep as the expression, whose size is limited */
static uint32_t direction_of(const struct model_plan *p, const struct instr *k, uint32_t column,
                             const struct expr_op *last)
{
    if (expr_operands(last) != 2)
        return 0;
    const struct expr_op *right = last - 1, *left = first_op(right) - 1;
    if (last->code == EX_AND)
        return direction_of(p, k, column, left) | direction_of(p, k, column, right);
    if (last->code == EX_OR)
        return direction_of(p, k, column, left) & direction_of(p, k, column, right);
    if (last->code == EX_EQ && is_column(left, column) && right->code == EX_CONST && right->tag == TAG_NONE)
        return ONLY_RAISES | ONLY_LOWERS; /* the first value */
    const bool is_less = last->code == EX_LT || last->code == EX_LE;
    if (!is_less && last->code != EX_GT && last->code != EX_GE)
        return 0;
    if (is_column(left, column) && is_new_value(p, k, column, right))
        return is_less ? ONLY_RAISES : ONLY_LOWERS;
    if (is_column(right, column) && is_new_value(p, k, column, left))
        return is_less ? ONLY_LOWERS : ONLY_RAISES;
    return 0;
}

uint32_t statement_direction(const struct model_plan *p, const struct instr *k, uint32_t column)
{
    uint32_t end = p->statements[k->statement].where;
    if (end == NONE32)
        return 0;
    while (p->exprs[end].code != EX_END)
        end++;
    const uint32_t ways = direction_of(p, k, column, &p->exprs[end - 1]);
    return ways == (ONLY_RAISES | ONLY_LOWERS) ? 0 : ways; /* `where n = none` alone compares no values */
}

static bool is_none(const struct model_plan *p, uint32_t expr)
{
    return expr_is_constant(p, expr) && p->exprs[expr].tag == TAG_NONE;
}

bool statement_finishes(const struct model_plan *p, const struct instr *k)
{
    const struct table_plan *t = &p->tables[k->table];
    uint32_t state = statement_sets(p, k, t->state);
    return expr_is_constant(p, state) && judge_is_done(p, t, (struct value){p->exprs[state].imm, p->exprs[state].tag});
}

bool statement_ends_job_as(const struct model_plan *p, const struct instr *k, int64_t *done)
{
    if (k->op != OP_UPDATE || k->origin != 0 || !statement_finishes(p, k))
        return false;
    *done = p->exprs[statement_sets(p, k, p->tables[k->table].state)].imm;
    return true;
}

bool table_has_several_job_ends(const struct model_plan *p, uint32_t table)
{
    int64_t first = 0, done;
    bool any = false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->table != table || !statement_ends_job_as(p, k, &done))
            continue;
        if (any && done != first)
            return true;
        first = done;
        any = true;
    }
    return false;
}

bool statement_gives_up(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_ERASE || is_none(p, statement_sets(p, k, p->tables[k->table].owner)) || statement_finishes(p, k);
}

bool statement_asks_for_holder(const struct model_plan *p, const struct instr *k)
{
    return where_reads(p, k, p->tables[k->table].owner) || where_reads(p, k, p->tables[k->table].token);
}

bool statement_insists_on_own(const struct model_plan *p, const struct instr *k)
{
    const struct statement_plan *statement = &p->statements[k->statement];
    uint32_t cursor = 0;
    const struct expr_op *x = statement_compares(p, k, p->tables[k->table].owner, &cursor);
    if (x == NULL || x->code != EX_CAPTURE || p->exprs[p->captures[statement->captures.first + x->arg]].code != EX_ME)
        return false;
    for (const struct expr_op *op = &p->exprs[statement->where]; op->code != EX_END; op++)
        if (op->code == EX_OR)
            return false;
    return true;
}

bool statement_claims(const struct model_plan *p, const struct instr *k)
{
    return k->table != NONE16 && statement_sets(p, k, p->tables[k->table].owner) != NONE32 &&
           !statement_gives_up(p, k) && !statement_insists_on_own(p, k);
}

uint64_t statement_rows(const struct model_plan *p, const struct instr *k)
{
    const struct table_plan *t = &p->tables[k->table];
    uint64_t rows = 0;
    for (uint32_t row = t->first_row; row < (uint32_t)t->first_row + t->rows; row++)
        if (k->row == NONE16 || k->row == row)
            rows |= UINT64_C(1) << row_resource(p, row);
    return rows;
}

static uint64_t asks_for(const struct model_plan *p, const struct instr *k)
{
    if (k->flags & STEP_IN_SECTION)
        return 0;
    if (k->op == OP_ACQUIRE)
        return UINT64_C(1) << k->lock;
    if (k->table == NONE16 || p->tables[k->table].kind != TABLE_LOCK || !statement_claims(p, k))
        return 0;
    return statement_rows(p, k);
}

uint64_t step_asks_for(const struct model_plan *p, const struct instr *k)
{
    uint64_t asks = 0;
    for (const struct instr *part = k; part < step_parts_end(p, k); part++)
        asks |= asks_for(p, part);
    return asks;
}

static bool claims_job(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_CLAIM ||
           (k->table != NONE16 && p->tables[k->table].kind == TABLE_QUEUE &&
            (statement_claims(p, k) || (reads_for_update(k) && is_locked_queue(&p->tables[k->table]))));
}

bool step_claims_job(const struct model_plan *p, const struct instr *k)
{
    bool claims = false;
    for (const struct instr *part = k; part < step_parts_end(p, k); part++)
        claims |= claims_job(p, part);
    return claims;
}
