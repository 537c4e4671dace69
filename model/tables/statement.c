/* SPDX-License-Identifier: MIT
 *
 * statement.c - what the text of a statement says: see statement.h.
 */
#include "model/tables/statement.h"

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

/* `where owner = me`, with no `or` beside it. */
static bool insists_on_own(const struct model_plan *p, const struct instr *k)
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
           !statement_gives_up(p, k) && !insists_on_own(p, k);
}
