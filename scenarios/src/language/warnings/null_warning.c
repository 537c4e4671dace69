/* SPDX-License-Identifier: MIT
 *
 * null_warning.c - finds a `where` that takes a row with `none`, though the same SQL would not take it with NULL.
 *
 * `none` is a value, so `owner != me` and `not until < now` are true of it. In SQL both are NULL.
 */
#include "scenarios/src/language/declarations/declarations.h"
#include "scenarios/src/language/passes/passes.h"

/* A column of a table. table NONE16: there is none. */
struct column_ref {
    uint16_t table, column;
};
static const struct column_ref no_column = {NONE16, 0};

/* A walk through the ops of one expression. */
struct walk {
    uint16_t table;
    uint16_t scanned[SCANS_MAX];
    uint32_t scans;
};

static bool is_none(const struct expr_op *op) { return op->code == EX_CONST && op->tag == TAG_NONE; }

static struct column_ref walk_to(struct walk *w, const struct expr_op *op)
{
    if (op->code == EX_SCAN)
        w->scanned[w->scans++] = op->arg;
    w->scans -= op->code == EX_SCAN_END;
    switch (op->code) {
    case EX_COLUMN: return (struct column_ref){w->table, op->arg};
    case EX_SCAN_COLUMN: return (struct column_ref){w->scanned[op->imm], op->arg};
    case EX_CELL_AT: return (struct column_ref){op->arg, (uint16_t)op->imm};
    default: return no_column;
    }
}

/* Whether the step makes a row without the column, or sets it to `none`. */
static bool step_leaves_none(const struct compile *c, const struct instr *step, struct column_ref ref)
{
    if (step->table != ref.table || (step->op != OP_INSERT && step->op != OP_UPDATE))
        return false;
    struct ids sets = c->statements.row[step->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++) {
        const struct expr_op *value = &c->exprs.row[c->sets.row[i].expr];
        if (c->sets.row[i].column == ref.column)
            return is_none(value) && value[1].code == EX_END;
    }
    return step->op == OP_INSERT;
}

static bool can_be_none(const struct compile *c, struct column_ref ref)
{
    const struct table_plan *t = &c->tables.row[ref.table];
    bool can = false;
    for (uint16_t row = t->first_row; row < t->first_row + t->rows; row++)
        can = can || (c->rows.row[row].listed && c->cells.row[cell_of(c, row, ref.column)].tag == TAG_NONE);
    for (uint32_t i = 0; i < c->code.n; i++)
        can = can || step_leaves_none(c, &c->code.row[i], ref);
    return can;
}

static bool is_equality(const struct expr_op *op) { return op->code == EX_EQ || op->code == EX_NE; }

static bool tests_for_none(const struct expr_op *first, uint16_t table, struct column_ref ref)
{
    struct walk w = {.table = table};
    for (const struct expr_op *op = first; op->code != EX_END; op++) {
        struct column_ref here = walk_to(&w, op);
        if (here.table != ref.table || here.column != ref.column)
            continue;
        const struct expr_op *start = op->code == EX_CELL_AT ? op - 1 : op;
        if ((is_none(&op[1]) && is_equality(&op[2])) || (start > first && is_none(start - 1) && is_equality(&op[1])))
            return true;
    }
    return false;
}

/* Whether the op pushes a value. Only the ops that can occur in a statement are listed. */
static bool pushes(const struct expr_op *op)
{
    return op->code == EX_CONST || op->code == EX_COLUMN || op->code == EX_CAPTURE || op->code == EX_NOW ||
           op->code == EX_SCAN || op->code == EX_SCAN_COLUMN;
}

/* Returns a column that can be `none` and reaches a `!=` or `not`, unless the expression also tests it for `none`. For
 * each value, the stack holds a column that would make it NULL in SQL. If expr is not itself a `where` (in_where), only
 * the conditions of its subqueries count. */
static struct column_ref negated_column(const struct compile *c, uint32_t expr, uint16_t table, bool in_where)
{
    struct column_ref stack[EXPR_STACK + 1] = {{0}};
    struct walk w = {.table = table};
    uint32_t n = 0;
    for (const struct expr_op *op = &c->exprs.row[expr]; op->code != EX_END; op++) {
        struct column_ref ref = walk_to(&w, op);
        if (ref.table != NONE16 && (!can_be_none(c, ref) || tests_for_none(&c->exprs.row[expr], table, ref)))
            ref = no_column;
        if (pushes(op)) {
            ASSERT(n <= EXPR_STACK);
            stack[n++] = ref;
            continue;
        }
        bool has_two = !is_unary(op);
        ASSERT(n > has_two);
        n -= has_two;
        if (op->code == EX_CELL_AT)
            stack[n - 1] = ref;
        else if (has_two && op->code != EX_SCAN_END && stack[n - 1].table == NONE16)
            stack[n - 1] = stack[n];
        if ((op->code == EX_NE || op->code == EX_NOT) && stack[n - 1].table != NONE16 && (in_where || w.scans > 0))
            return stack[n - 1];
    }
    return no_column;
}

static struct column_ref negated_in_statement(const struct compile *c, const struct instr *step)
{
    const struct statement_plan *s = &c->statements.row[step->statement];
    struct column_ref ref = s->where == NONE32 ? no_column : negated_column(c, s->where, step->table, true);
    if (ref.table == NONE16 && s->value != NONE32)
        ref = negated_column(c, s->value, step->table, false);
    for (uint32_t i = s->sets.first; i < s->sets.first + s->sets.n && ref.table == NONE16; i++)
        ref = negated_column(c, c->sets.row[i].expr, step->table, false);
    return ref;
}

void warn_of_null(struct compile *c, const struct instr *step)
{
    struct column_ref ref = step->statement == NONE32 || step->origin != 0 ? no_column : negated_in_statement(c, step);
    if (ref.table == NONE16 || c->s->checks_protocol)
        return;
    const char *name = name_text(c, column_at(c, ref.table, ref.column)->name);
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, source_line(&c->s->src, step->line))),
              "column '%.40s' can be none, and in SQL neither '!=' nor 'not' matches NULL; say what you mean with "
              "'%.40s = none or ...' or '%.40s != none and ...'",
              name, name, name);
}
