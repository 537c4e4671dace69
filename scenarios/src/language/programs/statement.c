/* SPDX-License-Identifier: MIT
 *
 * statement.c - the statements that a program sends to a table: update, insert, delete, read.
 *
 *     update ROW set COL EXPR ... [where EXPR] [by COL [down]] [as NAME]
 *     read ROW, delete ROW        with the same options
 *     insert TABLE/KEY COL EXPR ... [where EXPR] [or update set COL EXPR ... [where EXPR]] [as NAME]
 *     update all TABLE set COL EXPR ... [where EXPR]      delete all TABLE [where EXPR]
 *
 * ROW is TABLE/KEY, TABLE/[EXPR], `first TABLE`, or a variable that holds a row.
 *
 * A statement runs on the server: columns are read there, and so is `now`. What is the client's, a variable
 * or `me`, is worked out when the statement leaves, and goes with it: each such leaf is an expression of
 * its own, a capture.
 *
 * The `where` of an insert has no row to look at. It decides about a new row only; `or update` has its own.
 *
 * There is one `where`. It may go on in lines of their own that begin with `and` or `or`, so that a line
 * with a gate in brackets adds a condition:
 *
 *     update jobs/42 set state "done"
 *       where state = "running"
 *       [complete-token] and epoch = job.epoch
 */
#include "model/plan/within.h"
#include "scenarios/src/language/programs/programs_part.h"

void statement_start(struct compile *c, uint16_t table, bool has_row)
{
    c->sql.is_open = true;
    c->sql.has_row = has_row;
    c->sql.table = table;
    c->sql.leaves.n = 0;
    c->sql.plan = (struct statement_plan){
        .where = NONE32, .sets = {c->sets.n, 0}, .key = NONE32, .value = NONE32, .by = NONE16, .next = NONE16};
}

uint32_t statement_add(struct compile *c)
{
    struct statement_plan s = c->sql.plan;
    s.sets.n = c->sets.n - s.sets.first;
    s.captures = (struct ids){c->captures.n, c->sql.leaves.n};
    for (uint32_t i = 0; i < c->sql.leaves.n; i++) {
        *LIST_ADD(c->arena, &c->captures) = c->exprs.n;
        *LIST_ADD(c->arena, &c->exprs) = c->sql.leaves.row[i];
        *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){EX_END, 0, 0, 0};
    }
    c->sql.is_open = false;
    *LIST_ADD(c->arena, &c->statements) = s;
    return c->statements.n - 1;
}

/* A line that begins with `and` or `or` goes on with the `where` above it, and says the same on one line. */
static void check_lines(struct compile *c)
{
    bool where = false, either = false;
    uint32_t open = 0;
    for (const struct token *t = c->t; t->kind != T_END && !is_or_update(t); t++) {
        bool begins = t > c->t && (t->line != t[-1].line || (t->origin != 0 && t->origin != t[-1].origin)),
             joins = token_is(t, "and") || token_is(t, "or");
        if (begins && joins && !where)
            complain(c, t, "'%s' continues a 'where', but there is no 'where' above it", t->text);
        else if (begins && token_is(t, "and") && either)
            complain(c, t, "'and' binds more tightly than the 'or' above it; put the 'or' condition in parentheses");
        open += t->kind == T_LPAREN;
        open -= t->kind == T_RPAREN && open > 0;
        either = either || (where && open == 0 && token_is(t, "or"));
        where = where || token_is(t, "where");
    }
}

static uint32_t take_where(struct compile *c)
{
    const struct token *at = c->t;
    struct expr e = take_expr(c);
    if (!c->bad && e.type != TYPE_BOOL && e.type != TYPE_ANY)
        complain(c, at, "'where' needs a comparison");
    if (at_word(c, "where"))
        complain(c, c->t, "'where' appears twice; join the conditions with 'and' or 'or'");
    return e.first;
}

/* COL EXPR: one set. */
static void take_set(struct compile *c)
{
    const struct token *name = take_name(c, "a column and its new value");
    uint32_t column = c->bad ? NONE32 : column_find(c, c->sql.table, name->text);
    if (!c->bad && column == NONE32 && table_at(c, &name[-1]) != NONE16)
        complain(c, &name[-2], "put this value in parentheses, because more columns follow");
    else if (!c->bad && column == NONE32)
        complain(c, name, "'%s' is a reserved word; expected a column and its new value", name->text);
    for (uint32_t i = c->sql.plan.sets.first; i < c->sets.n && !c->bad; i++)
        if (c->sets.row[i].column == column)
            complain(c, name, "column '%.60s' appears twice; remove one", name->text);
    const struct token *value = c->t;
    if (value->kind == T_EQ)
        complain(c, value, "write columns and values without '=' and commas, as in 'set state \"done\" owner me'");
    c->sql.may_take_next = true;
    struct expr e = c->bad ? (struct expr){NONE32, TYPE_ANY, false, 0} : take_expr(c);
    c->sql.may_take_next = false;
    if (c->bad)
        return;
    column_holds(c, value, c->sql.table, column, e.type);
    *LIST_ADD(c->arena, &c->sets) = (struct set_plan){column, e.first};
}

static void take_sets(struct compile *c)
{
    do
        take_set(c);
    while (!c->bad && c->t->kind == T_WORD && !is_session_clause(c, c->t) && !at_word(c, "where") &&
           !at_word(c, "as") && !at_word(c, "for") && !is_order_down(c->t) && !is_or_update(c->t));
}

static void warn_of_bare_key(struct compile *c, const struct token *key)
{
    uint32_t var = variable_find(c, key->text);
    bool is_value = token_is(key, "next") || token_is(key, "me") || token_is(key, "unique") ||
                    (var != NONE32 && c->body.vars.row[var].set && c->body.vars.row[var].type != TYPE_ROW);
    if (is_value && c->checks != NULL && key->origin == 0)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(key),
                  "this is the one row named '%.40s'; to use the value as the key, write %.40s/[%.40s]", key->text,
                  key[-2].text, key->text);
}

/* TABLE/KEY into the instruction. */
static void take_own_row(struct compile *c, struct instr *i)
{
    i->row = take_row_on(c, &i->replica);
    i->table = c->bad ? NONE16 : c->rows.row[i->row].table;
    if (!c->bad && i->op == OP_INSERT && !c->rows.row[i->row].listed)
        warn_of_bare_key(c, c->t - 1);
}

bool row_variable_is_next(const struct compile *c)
{
    uint32_t index = c->t->kind == T_WORD && c->t[1].kind != T_SLASH ? variable_find(c, c->t->text) : NONE32;
    return index != NONE32 && c->body.vars.row[index].type == TYPE_ROW;
}

/* first TABLE, or all TABLE */
static void take_whole_table(struct compile *c, struct instr *i)
{
    const struct token *word = c->t++;
    if (i->op == OP_GET && token_is(word, "all"))
        complain(c, word, "a 'read' gives one row; write 'read first', or use 'count'");
    uint32_t index = take_path(c, SYM_TABLE, "table");
    i->table = index == NONE32 ? NONE16 : symbol_at(c, index)->table;
    if (!c->bad && c->t->kind == T_SLASH)
        complain(c, c->t, "'%s' searches a whole table; to %s one row, leave it out, as in %s %.60s/...", word->text,
                 i->op == OP_GET ? "read" : "change", c->t[-3].text, c->t[-1].text);
}

/* TABLE/[EXPR]. The client works out the key, unless it is `next`. */
static bool take_keyed_target(struct compile *c, struct instr *i)
{
    i->table = table_at(c, c->t);
    i->replica = replica_of_row(c, c->t);
    name_used(c, c->t->text);
    c->t += 3;
    bool next = at_word(c, "next") && c->t[1].kind == T_CLOSE && !is_own_name(c) && i->op == OP_INSERT;
    c->t += next ? 2 : -1;
    uint32_t key = next ? NONE32 : take_row_key(c, false).first;
    if (!c->bad && i->op != OP_INSERT)
        check_lines(c);
    if (c->bad)
        return false;
    statement_start(c, i->table, i->op != OP_INSERT);
    c->sql.plan.key = key;
    if (next)
        next_capture(c);
    else
        c->tables.row[i->table].keyed = 1;
    return true;
}

/* Takes what the statement is about, and opens the statement. */
static bool take_target(struct compile *c, struct instr *i)
{
    if (table_at(c, c->t) != NONE16 && c->t[1].kind == T_SLASH && c->t[2].kind == T_OPEN)
        return take_keyed_target(c, i);
    bool all = all_is_next(c, c->t);
    if (i->op != OP_INSERT && (all || first_is_next(c, c->t))) {
        take_whole_table(c, i);
    } else if (i->op != OP_INSERT && row_variable_is_next(c)) {
        i->job_var = take_held(c, 1u << TYPE_ROW, "a row");
        i->table = c->bad ? NONE16 : c->body.vars.row[i->job_var].table;
    } else {
        take_own_row(c, i);
    }
    if (!c->bad && i->op != OP_INSERT)
        check_lines(c);
    if (c->bad)
        return false;
    statement_start(c, i->table, i->op != OP_INSERT);
    c->sql.plan.all = all;
    if (all)
        name_transaction_events(c);
    return true;
}

static bool take_order(struct compile *c, const struct instr *i)
{
    if (c->sql.plan.by != NONE16 || !take_word(c, "by"))
        return false;
    if (i->row != NONE16 || i->job_var != NONE16 || c->sql.plan.key != NONE32 || c->sql.plan.all || c->sql.plan.upsert)
        complain(c, c->t - 1, "'by' chooses among rows, so it needs 'first', as in read first jobs by priority");
    c->sql.plan.by = (uint16_t)take_column_name(c, i->table);
    c->sql.plan.down = take_word(c, "down");
    return true;
}

static bool take_option(struct compile *c, struct instr *i)
{
    if (c->sql.plan.all && at_word(c, "as"))
        complain(c, c->t, "'as' keeps one row, but 'all' changes many; remove the 'as', or write 'first'");
    else if (c->sql.plan.where == NONE32 && take_word(c, "where"))
        c->sql.plan.where = take_where(c);
    else if (i->var == NONE16 && take_word(c, "as"))
        i->var = take_variable(c);
    else
        return (i->op == OP_GET ? take_locking(c, i) : take_lock_of_write(c, i)) ||
               (i->op != OP_INSERT && take_order(c, i));
    return true;
}

static void take_options(struct compile *c, struct instr *i)
{
    static const char *const words[] = {"as", "where", "for", "by"};
    while (!c->bad && c->t->kind != T_END)
        if (!take_option(c, i))
            no_option(c, words, i->op == OP_INSERT ? 3 : 4);
}

void take_rest(struct compile *c, struct instr *i)
{
    take_options(c, i);
    i->statement = statement_add(c);
    emit_instr(c, *i);
}

void step_update(struct compile *c)
{
    struct instr i = instr_none(OP_UPDATE);
    c->t++;
    if (!take_target(c, &i))
        return;
    take_order(c, &i);
    need_word(c, "set");
    take_sets(c);
    take_rest(c, &i);
}

/* finish ROW: an update to the first `done` state, which is not sent. */
void step_finish(struct compile *c)
{
    struct instr i = instr_none(OP_UPDATE);
    const struct token *at = ++c->t;
    if (c->body.in_transaction)
        complain(c, at - 1, "'finish' sends nothing, so it cannot be part of a transaction; use 'update'");
    else if (!row_variable_is_next(c))
        complain_expected(c, "a variable that holds a row of a table 'as queue'");
    if (c->bad || !take_target(c, &i))
        return;
    const struct table_plan *t = &c->tables.row[i.table];
    if (t->kind != TABLE_QUEUE || is_locked_queue(t) || t->done.n == 0) {
        complain(c, at, "'finish' needs a row of a table with 'as queue owner'");
    } else {
        const struct word_value *done = &c->words.row[t->done.first];
        *LIST_ADD(c->arena, &c->sets) = (struct set_plan){t->state, c->exprs.n};
        *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){EX_CONST, 0, (uint32_t)done->tag, done->v};
        *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){EX_END, 0, 0, 0};
    }
    i.within = WITHIN_UNSENT;
    i.statement = statement_add(c);
    emit_instr(c, i);
}

/* Without its `set`, the word would be taken for an unknown value. */
static void check_or_update(struct compile *c)
{
    const struct token *start = c->t;
    for (; c->t->kind != T_END; c->t++)
        if (token_is(c->t - 1, "or") && token_is(c->t, "update") && !is_or_update(c->t - 1) && !is_own_name(c) &&
            peek_literal(c) == NULL)
            complain(c, c->t + 1, "expected 'set' after 'or update', then columns and their new values");
    c->t = start;
}

/* Two statements with the same captures. The program jumps over the update, which only the server looks at. */
static void take_or_update(struct compile *c, struct instr *insert)
{
    struct instr update = instr_none(OP_UPDATE);
    struct statement_plan inserts = c->sql.plan;
    inserts.sets.n = c->sets.n - inserts.sets.first;
    inserts.upsert = c->sql.plan.upsert = 1;
    update.table = insert->table;
    update.row = insert->row;
    update.replica = insert->replica;
    c->t += 3;
    c->sql.has_row = true;
    c->sql.plan.sets.first = c->sets.n;
    c->sql.plan.next = NONE16;
    c->sql.plan.where = NONE32;
    check_lines(c);
    take_sets(c);
    take_options(c, &update);
    update.statement = statement_add(c);
    if (c->arena->failed)
        return;
    inserts.captures = c->statements.row[update.statement].captures;
    insert->statement = c->statements.n;
    insert->var = update.var;
    insert->for_lock = update.for_lock;
    insert->for_none = update.for_none;
    *LIST_ADD(c->arena, &c->statements) = inserts;
    struct instr jump = instr_none(OP_JUMP);
    jump.jump = c->code.n + 2;
    emit_instr(c, jump);
    emit_instr(c, update);
    emit_instr(c, *insert);
}

void step_insert(struct compile *c)
{
    struct instr i = instr_none(OP_INSERT);
    c->t++;
    if (!take_target(c, &i))
        return;
    check_or_update(c);
    if (at_word(c, "set"))
        complain(c, c->t, "'insert' takes no 'set'; write the columns and values right after the row");
    if (!is_session_clause(c, c->t))
        take_sets(c);
    if (is_session_clause(c, c->t))
        take_session_clause(c, &i);
    if (!c->bad && at_word(c, "where")) {
        check_lines(c);
        c->t++;
        c->sql.plan.where = take_where(c);
    }
    if (!c->bad && is_or_update(c->t))
        take_or_update(c, &i);
    else
        take_rest(c, &i);
}

/* c->t is behind `delete`. */
void step_erase(struct compile *c)
{
    struct instr i = instr_none(OP_ERASE);
    if (take_target(c, &i))
        take_rest(c, &i);
}

/* c->t is behind `read`. */
void step_get(struct compile *c)
{
    struct instr i = instr_none(OP_GET);
    if (take_target(c, &i))
        take_rest(c, &i);
}
