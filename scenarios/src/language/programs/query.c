/* SPDX-License-Identifier: MIT
 *
 * query.c - compiles subqueries and other expressions on tables. programs_part.h defines the words.
 *
 *     some TABLE [where EXPR]      no TABLE [where EXPR]      count TABLE [where EXPR]
 *     TABLE/[EXPR].COLUMN          next                       wait for EXPR          alive EXPR
 *
 * `count` becomes a *scan*: EX_SCAN, the condition, EX_SCAN_END. Both ends have their distance in `imm`. `some` and
 * `no` compare that count with 0.
 *
 * An expectation reads the table directly, and so does a statement on the same server. Any other step runs at the
 * client, and needs a *hidden query*: `if some jobs:` first sends an OP_GET, whose answer goes into a nameless
 * variable, and then tests that variable.
 */
#include "scenarios/src/language/programs/programs_part.h"

static const struct expr no_expr = {NONE32, TYPE_ANY, false, 0};

static void add_op(struct compile *c, enum expr_code code, uint16_t arg, int64_t imm)
{
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){(uint16_t)code, arg, 0, imm};
}

bool is_own_name(struct compile *c)
{
    uint32_t index = symbol_of_word(c, c->t);
    return (index != NONE32 && symbol_at(c, index)->kinds != 0) ||
           (!c->expr.in_expectation && variable_find(c, c->t->text) != NONE32) ||
           (c->sql.is_open && column_find(c, c->sql.table, c->t->text) != NONE32);
}

bool query_is_next(struct compile *c)
{
    if (!(at_word(c, "some") || at_word(c, "no") || at_word(c, "count")) || c->t[1].kind != T_WORD)
        return false;
    if (is_own_name(c))
        return table_at(c, &c->t[1]) != NONE16 && token_is(&c->t[2], "where");
    return !token_is(&c->t[2], "among") && (table_at(c, &c->t[1]) != NONE16 || token_is(&c->t[2], "where"));
}

static uint16_t machine_of(struct compile *c, uint16_t table)
{
    return symbol_at(c, symbol_find(c, name_text(c, c->tables.row[table].name)))->service_machine;
}

static uint16_t take_visible_table(struct compile *c)
{
    const struct token *at = c->t;
    uint32_t index = take_path(c, SYM_TABLE, "table");
    if (c->bad)
        return NONE16;
    uint16_t table = symbol_at(c, index)->table;
    if (c->sql.is_open && machine_of(c, table) != machine_of(c, c->sql.table))
        complain(c, at, "'%.40s' and '%.40s' are on different servers; declare both with the same 'at'", at->text,
                 name_text(c, c->tables.row[c->sql.table].name));
    return table;
}

static void take_condition(struct compile *c, uint16_t table)
{
    if (!take_word(c, "where")) {
        expr_push(c, (struct expr_op){EX_CONST, 0, TAG_BOOL, 1}, TYPE_BOOL);
        return;
    }
    const struct token *at = c->t;
    c->expr.scanned[c->expr.scans++] = table;
    struct expr e = take_inner_expr(c);
    c->expr.scans--;
    if (e.type != TYPE_BOOL && e.type != TYPE_ANY)
        complain(c, at, "'where' needs a comparison");
}

static struct expr take_query(struct compile *c)
{
    const struct token *word = c->t++;
    uint16_t table = take_visible_table(c);
    if (c->expr.scans == SCANS_MAX)
        complain(c, word, "'some', 'no' and 'count' nest at most %d deep", SCANS_MAX);
    if (c->bad)
        return no_expr;
    struct expr e = expr_push(c, (struct expr_op){EX_SCAN, table, 0, 0}, TYPE_INT);
    take_condition(c, table);
    if (c->bad || c->arena->failed)
        return no_expr;
    c->exprs.row[e.first].imm = c->exprs.n - e.first;
    add_op(c, EX_SCAN_END, table, c->exprs.row[e.first].imm);
    c->expr.stack--;
    if (token_is(word, "count"))
        return e;
    expr_push(c, (struct expr_op){EX_CONST, 0, TAG_INT, 0}, TYPE_INT);
    add_op(c, token_is(word, "some") ? EX_GT : EX_EQ, 0, 0);
    c->expr.stack--;
    e.type = TYPE_BOOL;
    return e;
}

/* --- in programs ---------------------------------------------------------------------------------------- */

static struct expr take_table_cell(struct compile *c);

/* Opens a statement whose value is the query at c->t, or in a script also a cell. The caller closes the statement. */
static struct expr take_sent_query(struct compile *c)
{
    bool in_require = c->expr.in_require;
    c->expr.in_require = false;
    bool is_cell = c->t[1].kind == T_SLASH;
    statement_start(c, table_at(c, &c->t[!is_cell]), false);
    struct expr e = is_cell ? take_table_cell(c) : take_query(c);
    c->sql.plan.value = e.first;
    add_op(c, EX_END, 0, 0);
    c->expr.in_require = in_require;
    return e;
}

/* The query's code cannot stand inside the client's expression. So it is parsed here only to be checked, and its code
 * is dropped. emit_hidden_queries() parses it again when the expression has ended. */
static struct expr take_hidden_query(struct compile *c)
{
    struct hidden_query query = {c->t, hidden_variable(c)};
    uint32_t ops = c->exprs.n, stack = c->expr.stack;
    struct expr e = take_sent_query(c);
    c->sql.is_open = false;
    c->exprs.n = ops;
    c->expr.stack = stack;
    *LIST_ADD(c->arena, &c->expr.hidden_queries) = query;
    return expr_push(c, (struct expr_op){EX_VAR, query.var, 0, 0}, (enum value_type)e.type);
}

void emit_hidden_queries(struct compile *c)
{
    const struct token *end = c->t;
    for (uint32_t k = 0; k < c->expr.hidden_queries.n && !c->bad; k++) {
        struct instr i = instr_none(OP_GET);
        c->t = c->expr.hidden_queries.row[k].at;
        c->expr.stack = 0;
        take_sent_query(c);
        i.table = c->sql.table;
        i.var = c->expr.hidden_queries.row[k].var;
        i.statement = statement_add(c);
        emit_instr(c, i);
    }
    c->expr.hidden_queries.n = 0;
    c->t = end;
}

/* A query that fails makes its whole step fail, so a handler goes on after the step. */
void finish_hidden_queries(struct compile *c, uint32_t start)
{
    for (uint32_t k = start; k + 1 < c->code.n; k++) {
        struct instr *i = &c->code.row[k];
        if (i->op == OP_GET && i->jump == NONE32 && i->var != NONE16 && i->statement < c->statements.n &&
            c->statements.row[i->statement].value != NONE32)
            i->jump = c->code.n;
    }
}

/* --- values ----------------------------------------------------------------------------------------------- */

/* Takes a column of a table that is being scanned. The innermost scan whose table has that column wins. */
static bool take_scanned_column(struct compile *c, struct expr *out)
{
    for (uint16_t depth = c->expr.scans;
         depth-- > 0 && c->t[1].kind != T_DOT && !(c->t[1].kind == T_SLASH && c->t->glued);) {
        uint16_t table = c->expr.scanned[depth];
        if (column_find(c, table, c->t->text) == NONE32)
            continue;
        uint32_t column = take_column_name(c, table);
        *out = expr_push(c, (struct expr_op){EX_SCAN_COLUMN, (uint16_t)column, 0, depth},
                         (enum value_type)column_at(c, table, column)->type);
        return true;
    }
    return false;
}

struct expr take_row_key(struct compile *c, bool inner)
{
    const struct token *at = ++c->t;
    uint32_t open = inner ? c->expr.parentheses : 0;
    if (open >= PARENTHESES_MAX)
        complain(c, at, "parentheses and brackets nest at most %u deep", PARENTHESES_MAX);
    c->expr.parentheses = open + 1;
    struct expr e = c->bad ? no_expr : inner ? take_inner_expr(c) : take_expr(c);
    c->expr.parentheses = open;
    if (e.type != TYPE_ANY && e.type != TYPE_INT && e.type != TYPE_TEXT)
        complain(c, at, "%s", model_failure_text(FAIL_ROW_KEY));
    need_symbol(c, T_CLOSE);
    return e;
}

static bool cell_is_next(struct compile *c)
{
    return table_at(c, c->t) != NONE16 && c->t[1].kind == T_SLASH &&
           (c->sql.is_open || c->body.script != 0 || (c->expr.in_expectation && c->t[2].kind == T_OPEN));
}

/* TABLE/[EXPR].COLUMN or TABLE/KEY.COLUMN */
static struct expr take_table_cell(struct compile *c)
{
    const struct token *at = c->t;
    uint16_t table = take_visible_table(c);
    refuse_replica(c, at, replica_of_row(c, at));
    uint32_t first = c->exprs.n;
    if (c->bad)
        return no_expr;
    if (at[2].kind == T_OPEN) {
        c->t = at + 2;
        take_row_key(c, true);
        c->tables.row[table].keyed = 1;
    } else {
        c->t = at;
        take_row(c);
        expr_push(c, (struct expr_op){EX_CONST, 0, TAG_TEXT, name_of(c, c->t[-1].text)}, TYPE_TEXT);
    }
    uint32_t column = c->bad ? NONE32 : take_column(c, table);
    add_op(c, EX_CELL_AT, table, column);
    return c->bad ? no_expr : (struct expr){first, column_at(c, table, column)->type, false, 0};
}

uint16_t next_capture(struct compile *c)
{
    if (c->sql.plan.next == NONE16) {
        c->sql.plan.next = (uint16_t)c->sql.leaves.n;
        *LIST_ADD(c->arena, &c->sql.leaves) = (struct expr_op){EX_CONST, 0, TAG_NONE, 0};
    }
    return c->sql.plan.next;
}

static struct expr take_next(struct compile *c)
{
    if (!c->sql.may_take_next)
        complain(c, c->t, "'next' can only be the value of a column, or the key of a new row");
    c->t++;
    return expr_push(c, (struct expr_op){EX_CAPTURE, next_capture(c), 0, 0}, TYPE_INT);
}

bool take_table_value(struct compile *c, struct expr *out)
{
    if (query_is_next(c))
        *out = c->expr.in_expectation || c->sql.is_open ? take_query(c) : take_hidden_query(c);
    else if (c->expr.scans > 0 && take_word(c, "now"))
        *out = expr_push(c, (struct expr_op){EX_NOW, c->expr.scanned[c->expr.scans - 1], 0, 0}, TYPE_NS);
    else if (cell_is_next(c))
        *out = c->expr.in_expectation || c->sql.is_open ? take_table_cell(c) : take_hidden_query(c);
    else if (take_scanned_column(c, out))
        return true;
    else if (at_word(c, "next") && !is_own_name(c))
        *out = take_next(c);
    else
        return false;
    return true;
}

/* --- conditions that a server watches ------------------------------------------------------------------------ */

static uint32_t take_watched(struct compile *c, const char *word)
{
    const struct token *at = c->t;
    struct expr e = take_expr(c);
    if (e.type != TYPE_BOOL)
        complain(c, at, "'%s' needs a comparison", word);
    return e.first;
}

/* Takes an optional `blocking`. The condition at `first` must be a single `no TABLE ...`, to name the blocking rows. */
static void take_blocking(struct compile *c, const struct token *first)
{
    if (c->bad || c->arena->failed || !take_word(c, "blocking"))
        return;
    const struct expr_op *scan = &c->exprs.row[c->sql.plan.value];
    if (!token_is(first, "no") || scan->code != EX_SCAN || scan[scan->imm + 3].code != EX_END) /* SCAN_END, 0, EQ */
        complain(c, c->t - 1, "'blocking' needs a condition of the form: no TABLE [where EXPR]");
    c->sql.plan.blocking = 1;
}

void step_wait_for(struct compile *c)
{
    struct instr i = instr_none(OP_GET);
    bool takes_row = false;
    for (const struct token *t = c->t; t->kind != T_END; t++) {
        takes_row = takes_row || token_is(t, "as");
        if (i.table == NONE16 && t[-1].kind != T_DOT)
            i.table = table_at(c, t);
    }
    if (takes_row && !take_word(c, "some"))
        complain(c, c->t, "only 'wait for some' gives a row; remove the 'as'");
    if (takes_row || (i.table == NONE16 && (take_word(c, "some") || take_word(c, "no"))))
        take_visible_table(c);
    if (i.table == NONE16)
        complain(c, c->t, "'wait for' needs a condition on a table; to sleep, leave out 'for', as in wait 5s");
    if (c->bad)
        return;
    statement_start(c, i.table, takes_row);
    c->sql.plan.waits = 1;
    c->out->model.watched = 1;
    if (!takes_row) {
        const struct token *first = c->t;
        c->sql.plan.value = take_watched(c, "wait for");
        take_blocking(c, first);
        statement_end(c);
    }
    take_rest(c, &i);
}

void compile_alive(struct compile *c)
{
    for (uint32_t i = 0; i < c->alive_lines.n; i++) {
        const struct alive_line *alive = &c->alive_lines.row[i];
        struct table_plan *table = &c->tables.row[alive->table];
        statement_begin(c, alive->line);
        c->t = alive->from;
        if (table->alive != NONE32 || table->until != NONE16)
            complain(c, c->t - 1, "the table already says when a grant ends; use one 'alive' or one 'until'");
        statement_start(c, alive->table, true);
        table->alive = take_watched(c, "alive");
        c->sql.is_open = false;
        if (c->sql.leaves.n > 0)
            complain(c, alive->from, "'alive' belongs to no node; use the owner column in place of 'me'");
        if (c->t != alive->to)
            complain(c, alive->from, "put the condition of 'alive' in parentheses");
        c->out->model.watched = 1;
    }
}
