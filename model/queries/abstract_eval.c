/* SPDX-License-Identifier: MIT
 *
 * abstract_eval.c - two abstract interpreters for postfix expressions: see abstract_eval.h.
 *
 * guess_of() computes with values. tag_of() computes with types (*tags*), to prove that an expression raises no error.
 */
#include "model/queries/abstract_eval.h"

#include "model/program/graph.h"
#include "model/queries/query.h"

/* --- values ---------------------------------------------------------------------------------------------- */

static struct guess guess_of_pair(uint16_t code, struct guess a, struct guess b)
{
    bool none = is_none(a) || is_none(b);
    bool comparable = a.is == VALUE && b.is == VALUE &&
                      (none || (value_is_word(a.value) && value_is_word(b.value)) ||
                       (a.value.tag == TAG_INT && b.value.tag == TAG_INT));
    bool same = none ? is_none(a) && is_none(b) : a.value.v == b.value.v;
    if ((code == EX_EQ || code == EX_NE) && comparable)
        return (struct guess){.is = same == (code == EX_EQ) ? YES : NO};
    if ((code >= EX_LT && code <= EX_GE && none) || (code == EX_AND && (a.is == NO || b.is == NO)))
        return (struct guess){.is = NO};
    return (struct guess){.is = code == EX_OR && a.is == NO && b.is == NO ? NO : UNKNOWN};
}

static struct guess guess_of_operand(const struct m *m, const struct expr_op *op, uint32_t row, struct nones nones)
{
    if (op->code == EX_CONST)
        return (struct guess){VALUE, {op->imm, op->tag}};
    if (op->code == EX_COLUMN)
        return (struct guess){VALUE, query_cell(m->s, cell_at(m->p, row, op->arg))};
    uint32_t known = op->code == EX_VAR ? nones.own : op->code == EX_SHARED ? nones.shared : 0;
    if (op->imm > 0) /* an indexed variable is not tracked */
        known = 0;
    return (struct guess){known & bit_of(op->arg) ? VALUE : UNKNOWN, value_none()};
}

struct guess guess_of(const struct m *m, uint32_t expr, uint32_t row, struct nones nones)
{
    struct guess stack[EXPR_STACK];
    uint32_t n = 0;
    for (const struct expr_op *op = &m->p->exprs[expr]; op->code != EX_END; op++) {
        if (op->code == EX_SCAN) {
            op += op->imm;
            ASSERT(op->code == EX_SCAN_END);
            stack[n++] = (struct guess){.is = UNKNOWN};
        } else if (is_operand(op)) {
            stack[n++] = guess_of_operand(m, op, row, nones);
        } else if (is_unary(op)) {
            ASSERT(n > 0);
            stack[n - 1].is = op->code == EX_NOT && stack[n - 1].is == YES ? NO : UNKNOWN;
        } else {
            ASSERT(n > 1);
            n--;
            stack[n - 1] = guess_of_pair(op->code, stack[n - 1], stack[n]);
        }
    }
    ASSERT(n == 1);
    return stack[0];
}

/* --- errors ---------------------------------------------------------------------------------------------- */

/* Further abstract types: any type but no error; possibly an error; a boolean or an error. */
enum { ANY_TAG = TAGS, MAY_FAIL, TRUTH_OR_FAIL };

static bool may_fail(uint32_t tag) { return tag >= MAY_FAIL; }

static uint32_t tag_of_pair(uint16_t code, uint32_t a, uint32_t b, struct guess left)
{
    const bool fails = may_fail(a) || may_fail(b);
    bool numbers = a == b && (a == TAG_INT || a == TAG_NS);
    if (code == EX_EQ || code == EX_NE)
        return fails ? TRUTH_OR_FAIL : TAG_BOOL;
    if (code >= EX_LT && code <= EX_GE)
        return !fails && (numbers || a == TAG_NONE || b == TAG_NONE) ? TAG_BOOL : TRUTH_OR_FAIL;
    if (code == EX_AND && a == TAG_BOOL && left.is == NO && b == TRUTH_OR_FAIL) /* an error on the right is ignored */
        return TAG_BOOL;
    if (code == EX_AND || code == EX_OR)
        return a == TAG_BOOL && b == TAG_BOOL ? TAG_BOOL : TRUTH_OR_FAIL;
    return (code == EX_ADD || code == EX_SUB) && numbers && a == TAG_NS ? TAG_NS : MAY_FAIL;
}

static uint32_t tag_of_operand(const struct m *m, const struct expr_op *op, uint32_t row)
{
    if (op->code == EX_CLOCK || op->code == EX_NOW || op->code == EX_RANDOM)
        return TAG_NS;
    const struct guess g = guess_of_operand(m, op, row, (struct nones){0});
    return g.is == VALUE ? (uint32_t)g.value.tag : ANY_TAG;
}

static uint32_t tag_of(const struct m *m, uint32_t expr, uint32_t row)
{
    uint32_t stack[EXPR_STACK] = {0}, n = 0;
    struct guess guess[EXPR_STACK];
    for (const struct expr_op *op = &m->p->exprs[expr]; op->code != EX_END; op++) {
        if (is_scan_op(op) || (is_unary(op) && op->code != EX_NOT))
            return MAY_FAIL;
        if (is_operand(op)) {
            guess[n] = guess_of_operand(m, op, row, (struct nones){0});
            stack[n++] = tag_of_operand(m, op, row);
        } else if (op->code == EX_NOT) {
            ASSERT(n > 0);
            stack[n - 1] = stack[n - 1] == TAG_BOOL ? TAG_BOOL : TRUTH_OR_FAIL;
            guess[n - 1].is = UNKNOWN;
        } else {
            ASSERT(n > 1);
            n--;
            stack[n - 1] = tag_of_pair(op->code, stack[n - 1], stack[n], guess[n - 1]);
            guess[n - 1] = guess_of_pair(op->code, guess[n - 1], guess[n]);
        }
    }
    return may_fail(stack[0]) ? MAY_FAIL : stack[0];
}

/* The compiler has checked a plain constant. */
static bool is_computed(const struct model_plan *p, uint32_t expr)
{
    return expr != NONE32 && (p->exprs[expr].code != EX_CONST || p->exprs[expr + 1].code != EX_END);
}

static bool statement_may_fail(const struct m *m, const struct instr *k)
{
    const struct statement_plan *s = &m->p->statements[k->statement];
    const struct table_plan *t = &m->p->tables[k->table];
    bool fails = is_computed(m->p, s->key) || s->value != NONE32;
    for (uint32_t i = 0; i < s->captures.n; i++)
        fails |= tag_of(m, m->p->captures[s->captures.first + i], 0) == MAY_FAIL;
    for (uint32_t row = t->first_row; s->where != NONE32 && row < (uint32_t)t->first_row + t->rows; row++)
        fails |= query_row_key(m->s, row).tag != TAG_NONE && tag_of(m, s->where, row) != TAG_BOOL;
    return fails;
}

/* The protocols of the library have tests of their own, so their steps do not count. */
bool may_be_an_error(const struct m *m, const struct instr *k)
{
    if ((k->origin != 0 || k->step_end != 0) && !m->p->has_own_protocol)
        return false;
    if (k->job_var != NONE16 || k->for_var != NONE16 || k->name_expr != NONE32 || k->any_expr != NONE32 ||
        (k->statement != NONE32 && statement_may_fail(m, k)))
        return true;
    if (step_is(k, ASSIGNS))
        return tag_of(m, k->expr, 0) == MAY_FAIL;
    return step_is_if(k) ? tag_of(m, k->expr, 0) != TAG_BOOL : is_computed(m->p, k->expr);
}
