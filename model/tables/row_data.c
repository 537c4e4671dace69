/* SPDX-License-Identifier: MIT
 *
 * row_data.c - tells the user's data from the bookkeeping of a lock or job, where both are in one row. See row_data.h.
 *
 * A table declares only some columns, such as the owner and the token. For the others, a heuristic looks at all
 * statements of the plan, and classifies the values that they assign (enum value_kind). A *claim* is a statement that
 * takes the row (statement.h). For example, these columns are bookkeeping:
 *
 *     started    set to `now` by the claim
 *     attempts   increased by 1 by the claim
 *     status     set to "busy" by the claim, and to "free" by the release
 *
 * A column is data if some update of the user's fits no such pattern (only_notes_grant()), or if the claim leaves a
 * permanent mark in it (is_lasting_mark_of_claim()). Nothing here depends on a run.
 */
#include "model/tables/row_data.h"

#include "model/program/graph.h"
#include "model/tables/statement.h"

enum value_kind { VALUE_OTHER, VALUE_TIME, VALUE_COUNT, VALUE_WORKER, VALUE_NONE, VALUE_TEXT, VALUE_CONSTANT };

/* If `expr` is a single capture (a value that the client computes), returns the client's expression. Otherwise
 * `expr`. */
static uint32_t resolve_capture(const struct model_plan *p, const struct instr *k, uint32_t expr)
{
    if (p->exprs[expr].code != EX_CAPTURE || p->exprs[expr + 1].code != EX_END)
        return expr;
    return p->captures[p->statements[k->statement].captures.first + p->exprs[expr].arg];
}

/* VALUE_TIME is anything with `now`, VALUE_COUNT is `x + 1`, and VALUE_WORKER is `me`. Expressions are postfix code. */
static enum value_kind kind_of_value(const struct model_plan *p, const struct instr *k, uint32_t expr)
{
    const struct expr_op *first = &p->exprs[resolve_capture(p, k, expr)], *end = first;
    for (; end->code != EX_END; end++)
        if (end->code == EX_NOW)
            return VALUE_TIME;
    if (end - first == 1 && first->code == EX_CONST && first->tag == TAG_NONE)
        return VALUE_NONE;
    if (end - first == 1 && first->code == EX_CONST && first->tag == TAG_TEXT)
        return VALUE_TEXT;
    if (end - first == 1 && first->code == EX_CONST)
        return VALUE_CONSTANT;
    if (end - first == 1 && first->code == EX_ME)
        return VALUE_WORKER;
    if (end - first == 3 && first[1].code == EX_CONST && first[1].imm == 1 && first[2].code == EX_ADD)
        return VALUE_COUNT;
    return VALUE_OTHER;
}

/* A bit for each kind of value that a claim gives the column. */
static uint32_t kinds_in_claims(const struct model_plan *p, uint32_t table, uint32_t column)
{
    uint32_t kinds = 0;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->table == table && statement_sets(p, k, column) != NONE32 && statement_claims(p, k))
            kinds |= 1U << kind_of_value(p, k, statement_sets(p, k, column));
    return kinds;
}

/* Whether the statement sets the column to the constant that it has in the table's first row at the start. */
static bool sets_initial_value(const struct model_plan *p, const struct instr *k, uint32_t column)
{
    const struct table_plan *t = &p->tables[k->table];
    const struct expr_op *value = &p->exprs[resolve_capture(p, k, statement_sets(p, k, column))];
    const struct cell_plan *cell = &p->cells[t->first_cell + column];
    return t->rows > 0 && cell->tag == value->tag && cell->v == value->imm;
}

/* Whether the statement returns an unfinished job to its queue. The statement must not be a claim. */
static bool gives_job_back(const struct model_plan *p, const struct instr *k)
{
    const struct table_plan *t = &p->tables[k->table];
    const uint32_t state = statement_sets(p, k, t->state);
    if (t->kind != TABLE_QUEUE || statement_finishes(p, k))
        return false;
    return statement_gives_up(p, k) ||
           (expr_is_constant(p, state) &&
            !value_is_among(&p->roster, t->running, (struct value){p->exprs[state].imm, p->exprs[state].tag}));
}

/* Whether this update only keeps a note on the grant: when it began or was renewed, its version or attempt, who has it,
 * why an attempt failed, or that the row is "busy" and then "free" again. */
static bool only_notes_grant(const struct model_plan *p, const struct instr *k, uint32_t column, uint32_t in_claims)
{
    const enum value_kind kind = kind_of_value(p, k, statement_sets(p, k, column));
    const bool decides_lease = expr_reads_column(p, p->tables[k->table].alive, column);
    const bool as_in_claim = in_claims >> kind & 1;
    if (statement_claims(p, k) || gives_job_back(p, k))
        return kind != VALUE_OTHER || decides_lease;
    switch (kind) {
    case VALUE_TIME: return as_in_claim || decides_lease;
    case VALUE_COUNT: return as_in_claim;
    case VALUE_NONE: return in_claims != 0 || statement_gives_up(p, k);
    case VALUE_TEXT: return as_in_claim && statement_gives_up(p, k);
    case VALUE_CONSTANT: return in_claims != 0 && sets_initial_value(p, k, column);
    default: return false;
    }
}

static bool column_is_declared(const struct table_plan *t, uint32_t column)
{
    return column_has_meaning(t, column) || column + 1 == t->expiry;
}

/* Whether the condition tests the column in each alternative of an `or`. */
static bool always_tests(const struct model_plan *p, uint32_t expr, uint32_t column)
{
    bool stack[EXPR_STACK + 1] = {false};
    uint32_t n = 0;
    for (; expr != NONE32 && p->exprs[expr].code != EX_END; expr++) {
        if (p->exprs[expr].code == EX_SCAN)
            expr += (uint32_t)p->exprs[expr].imm;
        const struct expr_op *op = &p->exprs[expr];
        if (is_operand(op) || op->code == EX_SCAN_END) {
            stack[n++] = op->code == EX_COLUMN && op->arg == column;
        } else if (!is_unary(op)) {
            ASSERT(n > 1);
            n--;
            stack[n - 1] = op->code == EX_OR ? stack[n - 1] && stack[n] : stack[n - 1] || stack[n];
        }
    }
    return stack[0];
}

/* As in `set period 1 where period < 1`: the mark outlasts the grant, so that no later claim repeats the work. */
static bool is_lasting_mark_of_claim(const struct model_plan *p, uint32_t table, uint32_t column,
                                     bool (*tests)(const struct model_plan *p, uint32_t expr, uint32_t column))
{
    bool is_tested = false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->table != table || k->statement == NONE32)
            continue;
        if (statement_claims(p, k))
            is_tested |= tests(p, p->statements[k->statement].where, column);
        else if (k->op == OP_ERASE || (k->op == OP_UPDATE && statement_sets(p, k, column) != NONE32))
            return false;
    }
    return is_tested;
}

bool column_holds_data_beside_grant(const struct model_plan *p, uint32_t table, uint32_t column)
{
    if (p->tables[table].kind == TABLE_PLAIN || column_is_declared(&p->tables[table], column))
        return false;
    const uint32_t in_claims = kinds_in_claims(p, table, column);
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->table == table && k->op == OP_UPDATE && k->origin == 0 && statement_sets(p, k, column) != NONE32 &&
            !only_notes_grant(p, k, column, in_claims))
            return true;
    return in_claims & (1U << VALUE_CONSTANT | 1U << VALUE_TEXT | 1U << VALUE_WORKER) &&
           is_lasting_mark_of_claim(p, table, column, expr_reads_column);
}

static bool reads_only_server_clock(const struct expr_op *op)
{
    bool reads_clock = false;
    for (; op->code == EX_NOW || op->code == EX_CONST || op->code == EX_ADD; op++)
        reads_clock |= op->code == EX_NOW;
    return reads_clock && op->code == EX_END;
}

static bool is_timestamp(const struct model_plan *p, uint32_t table, uint32_t column)
{
    uint32_t first = NONE32;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        const uint32_t expr = k->op == OP_UPDATE && k->table == table ? statement_sets(p, k, column) : NONE32;
        if (first == NONE32)
            first = expr;
        else if (expr != NONE32 && !same_expr(p, first, expr))
            return false;
    }
    return first != NONE32 && reads_only_server_clock(&p->exprs[first]);
}

/* A row that is deleted and inserted again can get any value. */
static bool may_lose_rows(const struct model_plan *p, uint32_t table)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->table == table && (k->op == OP_ERASE || (k->op == OP_INSERT && instr_token_expr(k) != NONE32)))
            return true;
    return p->tables[table].expiry != 0;
}

bool column_moves_forward(const struct model_plan *p, uint32_t table, uint32_t column)
{
    uint32_t ways = may_lose_rows(p, table) ? 0 : ONLY_RAISES | ONLY_LOWERS;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_UPDATE && k->table == table && statement_sets(p, k, column) != NONE32)
            ways &= statement_direction(p, k, column);
    return ways != 0 || is_timestamp(p, table, column);
}

bool column_is_claim_time(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct table_plan *t = &p->tables[table];
    const bool has_lease = t->until != NONE16 || t->alive != NONE32;
    return t->kind == TABLE_LOCK && has_lease && !column_is_part_of_grant(p, table, column) &&
           kinds_in_claims(p, table, column) == 1U << VALUE_TIME &&
           is_lasting_mark_of_claim(p, table, column, always_tests);
}

static bool set_alike(const struct model_plan *p, const struct instr *a, const struct instr *b, uint32_t column)
{
    const uint32_t x = statement_sets(p, a, column), y = statement_sets(p, b, column);
    const enum value_kind kind = kind_of_value(p, a, x);
    if (kind != kind_of_value(p, b, y))
        return false;
    if (kind == VALUE_TEXT || kind == VALUE_CONSTANT)
        return p->exprs[resolve_capture(p, a, x)].imm == p->exprs[resolve_capture(p, b, y)].imm;
    return kind != VALUE_OTHER || a->line == b->line;
}

bool column_is_never_set_back(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct instr *first = NULL;
    bool all_alike = true, only_claims = true;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->table == table && k->op == OP_ERASE)
            return false;
        if (k->table != table || k->op != OP_UPDATE || statement_sets(p, k, column) == NONE32)
            continue;
        first = first == NULL ? k : first;
        all_alike &= set_alike(p, first, k, column);
        only_claims &= statement_claims(p, k);
    }
    return all_alike || only_claims;
}

/* Whether the value of the column decides if somebody can take the row, or take it away from its holder. */
static bool decides_grant(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct table_plan *t = &p->tables[table];
    const bool expiry_ends_lease = t->until == NONE16 && t->alive == NONE32;
    if (column == t->owner || column == t->until || (column + 1 == t->expiry && expiry_ends_lease) ||
        expr_reads_column(p, t->alive, column))
        return true;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->table != table || k->statement == NONE32)
            continue;
        const uint32_t where = p->statements[k->statement].where;
        if (expr_reads_column(p, where, column) && (expr_has_op(p, where, EX_NOW) || statement_claims(p, k)))
            return true;
    }
    return false;
}

bool column_is_part_of_grant(const struct model_plan *p, uint32_t table, uint32_t column)
{
    return column_is_declared(&p->tables[table], column) || expr_reads_column(p, p->tables[table].alive, column);
}

static bool sets_grant(const struct model_plan *p, const struct instr *k)
{
    const struct table_plan *t = &p->tables[k->table];
    const struct ids sets = p->statements[k->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++) {
        const uint32_t column = p->sets[i].column;
        const enum value_kind kind = kind_of_value(p, k, p->sets[i].expr);
        if (column == t->state) {
            if (expr_is_constant(p, p->sets[i].expr))
                return true;
        } else if (decides_grant(p, k->table, column) || (column == t->token && kind == VALUE_COUNT) ||
                   (t->kind == TABLE_PLAIN && kind == VALUE_NONE)) { /* it may clear an owner that no claim tests */
            return true;
        }
    }
    return false;
}

static bool tests_grant(const struct model_plan *p, const struct instr *k)
{
    const struct table_plan *t = &p->tables[k->table];
    for (uint32_t column = 0; column < t->columns; column++)
        if (expr_reads_column(p, p->statements[k->statement].where, column) &&
            (column == t->token || decides_grant(p, k->table, column)))
            return true;
    return false;
}

/* Whether some claim is for this row. With NONE16: for a row that is not known before the run. */
static bool some_claim_names(const struct model_plan *p, uint32_t table, uint16_t row)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->table == table && k->row == row && statement_claims(p, k))
            return true;
    return false;
}

/* For an `insert` or `delete` on a table with `as lock`. */
static bool is_about_row_of_lock(const struct model_plan *p, const struct instr *k)
{
    if (k->row != NONE16 && some_claim_names(p, k->table, k->row))
        return true;
    const bool claims_may_reach_it = some_claim_names(p, k->table, NONE16);
    if (k->op == OP_INSERT)
        return claims_may_reach_it && sets_grant(p, k);
    if (k->row != NONE16 || p->statements[k->statement].key != NONE32)
        return claims_may_reach_it || tests_grant(p, k);
    return k->job_var != NONE16 || tests_grant(p, k);
}

bool statement_serves_grant(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_UPDATE)
        return sets_grant(p, k);
    return p->tables[k->table].kind != TABLE_LOCK || is_about_row_of_lock(p, k);
}

static uint32_t data_columns_set(const struct model_plan *p, const struct instr *k)
{
    uint32_t n = 0;
    if (k->op != OP_UPDATE)
        return 0;
    const struct ids sets = p->statements[k->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++)
        n += p->columns[p->tables[k->table].first_column + p->sets[i].column].data_beside_grant;
    return n;
}

bool statement_sets_only_data(const struct model_plan *p, const struct instr *k)
{
    const uint32_t n = data_columns_set(p, k);
    return n > 0 && n == p->statements[k->statement].sets.n;
}

bool statement_only_gives_job_back(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_UPDATE && !statement_claims(p, k) && gives_job_back(p, k) && data_columns_set(p, k) == 0;
}

bool statement_writes_under_grant(const struct model_plan *p, const struct instr *k)
{
    if (p->tables[k->table].kind == TABLE_PLAIN)
        return k->op != OP_GET;
    if (k->op == OP_INSERT && p->statements[k->statement].upsert)
        k--;
    if (data_columns_set(p, k) == 0 || statement_claims(p, k))
        return false;
    return p->tables[k->table].kind == TABLE_LOCK || !statement_gives_up(p, k);
}

static bool claim_tests(const struct model_plan *p, uint32_t table, uint32_t column)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->table == table && statement_claims(p, k) &&
            expr_reads_column(p, p->statements[k->statement].where, column))
            return true;
    return false;
}

/* Whether all data that an update sets are times that belong to the grant: it sets them together with a part of the
 * grant, or a claim tests them, as with a heartbeat. */
static bool statement_only_notes_time(const struct model_plan *p, const struct instr *k)
{
    const struct ids sets = p->statements[k->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++) {
        const uint32_t column = p->sets[i].column;
        if (!column_is_data(&p->roster, &p->tables[k->table], column) || column_is_part_of_grant(p, k->table, column))
            continue;
        if (kind_of_value(p, k, p->sets[i].expr) != VALUE_TIME ||
            (statement_sets_only_data(p, k) && !claim_tests(p, k->table, column)))
            return false;
    }
    return true;
}

bool step_only_keeps_lock_row(const struct model_plan *p, const struct instr *k)
{
    if (!step_writes_rows(k) || step_is_script(p, k) || p->tables[k->table].kind != TABLE_LOCK)
        return false;
    return !statement_writes_under_grant(p, k) || statement_only_notes_time(p, k);
}
