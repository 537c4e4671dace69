/* SPDX-License-Identifier: MIT
 *
 * design_claim.c - the edits that tie a statement on a row to what its worker has claimed or read.
 *
 * A *claim* is the step by which a program takes a lock or job. Whatever the program sends later may arrive after that
 * claim has ended, so the server has to refuse it:
 *
 *     edit_own_claim   a completion, renewal or unlock        where attempt = job.attempt
 *     edit_row_token   a write of other data                  set epoch mine.epoch ... where epoch <= mine.epoch
 *     edit_recheck     an update after a read and an `if`     where state = job.state
 *
 * Claims, columns and variables are found in the compiled program. design_reword.c has the helpers for the text.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/language/rewrite/fix_part.h"

#include <stdio.h>

#define WORDS_BYTES 512

/* --- statements -------------------------------------------------------------------------------------------------- */

static const char *column_name(const struct model_plan *p, uint32_t table, uint32_t column)
{
    return p->sim->names->text[p->columns[p->tables[table].first_column + column].name];
}

static bool tests_column(const struct model_plan *p, const struct instr *k, uint32_t column)
{
    return expr_reads_column(p, p->statements[k->statement].where, column);
}

/* The client's expression that the statement writes to the column. NULL: there is none, or the server computes it. */
static const struct expr_op *value_for(const struct model_plan *p, const struct instr *k, uint32_t column)
{
    const uint32_t set = statement_sets(p, k, column);
    if (set == NONE32 || p->exprs[set].code != EX_CAPTURE || p->exprs[set + 1].code != EX_END)
        return NULL;
    return &p->exprs[p->captures[p->statements[k->statement].captures.first + p->exprs[set].arg]];
}

static bool is_changing_statement(const struct instr *k) { return step_writes_rows(k) && k->table != NONE16; }

/* SQL's `=` is never true of NULL. */
static bool may_be_none(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct table_plan *t = &p->tables[table];
    for (uint32_t row = t->first_row; row < (uint32_t)t->first_row + t->rows; row++)
        if (p->cells[cell_at(p, row, column)].tag == TAG_NONE)
            return true;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        const uint32_t set = k->table == table ? statement_sets(p, k, column) : NONE32;
        if (expr_is_constant(p, set) && p->exprs[set].tag == TAG_NONE)
            return true;
    }
    return false;
}

/* Tells the user what the new condition is in SQL, unless the table is one of Redis. */
static void note_sql(struct fixing *f, const struct instr *k, const char *sql)
{
    struct fix_told *told = f->told;
    if (f->c->model.tables[k->table].in_memory) {
        told->compares_in_memory = true;
    } else if (strstr(told->sql, sql) == NULL) {
        const size_t n = strlen(told->sql);
        const char *joint = n == 0 ? "" : told->sql_line == k->line && sql[0] == 'W' ? " AND " : "; ";
        (void)snprintf(told->sql + n, sizeof told->sql - n, "%s%s", joint,
                       joint[0] == ' ' ? sql + strlen("WHERE ... AND ") : sql);
        told->sql_line = k->line;
    }
}

/* --- claims ------------------------------------------------------------------------------------------------------ */

struct claim {
    const struct instr *step; /* NULL: there is none */
    uint32_t owner, token;    /* the columns that it sets; NONE16: it sets none, or is no statement */
};

/* Whether the value names a worker or one attempt: `me`, `unique`, or a variable that was set to one of these. */
static bool is_identity(const struct model_plan *p, const struct instr *k, const struct expr_op *value)
{
    const uint16_t code = value == NULL || value[1].code != EX_END ? EX_END : value_behind(p, k, value)->code;
    return code == EX_ME || code == EX_UNIQUE;
}

/* A table without `as lock` or `as queue` does not say what its columns mean. There, a claim writes an identity, and
 * its token is a column that it counts up. */
static struct claim claim_of(const struct model_plan *p, const struct instr *k)
{
    struct claim claim = {NULL, NONE16, NONE16};
    if (k->op != OP_UPDATE && k->op != OP_INSERT)
        return claim;
    const struct table_plan *t = &p->tables[k->table];
    if (t->kind != TABLE_PLAIN && statement_claims(p, k))
        return (struct claim){k, t->owner, statement_sets(p, k, t->token) != NONE32 ? t->token : NONE16};
    for (uint32_t column = 0; t->kind == TABLE_PLAIN && column < t->columns; column++) {
        const uint32_t set = statement_sets(p, k, column);
        if (claim.step == NULL && is_identity(p, k, value_for(p, k, column))) {
            claim.step = k;
            claim.owner = column;
        } else if (expr_reads_column(p, set, column) && p->exprs[set + 1].code == EX_CONST &&
                   p->exprs[set + 1].tag == TAG_INT && p->exprs[set + 2].code == EX_ADD) {
            claim.token = column;
        }
    }
    return claim;
}

/* The first claim of the program that comes before step k, in the same table and row. */
static struct claim claim_of_row(const struct model_plan *p, const struct instr *k)
{
    for (const struct instr *step = &p->code[program_of_step(p, k).first]; step < k; step++) {
        const bool is_same_row = step->table == k->table &&
                                 (step->row == k->row || step->row == NONE16 || k->row == NONE16);
        if (is_same_row && step->origin == 0 && step->line != k->line && claim_of(p, step).step != NULL)
            return claim_of(p, step);
    }
    return (struct claim){NULL, NONE16, NONE16};
}

/* The last step before k that gives the program a token. */
static struct claim claim_with_token(const struct model_plan *p, const struct instr *k)
{
    const struct instr *first = &p->code[program_of_step(p, k).first];
    for (const struct instr *step = k; step-- > first;) {
        if (step->origin != 0 || step->flags & STEP_IN_SECTION)
            continue;
        if (step->op == OP_CLAIM || (step->op == OP_ACQUIRE && !p->locks[step->lock].tokenless))
            return (struct claim){step, NONE16, NONE16};
        if (step->table != k->table && claim_of(p, step).step != NULL && claim_of(p, step).token != NONE16)
            return claim_of(p, step);
    }
    return (struct claim){NULL, NONE16, NONE16};
}

static uint32_t line_of_step(const struct fixing *f, const struct instr *k)
{
    uint32_t i = 0;
    while (line_at(f, i)->number != k->line || line_at(f, i)->n == 0)
        i = next_user_line(f->w.s, i);
    return i;
}

/* The variable that the step returns. A step without `as` gets one. */
static const char *variable_of(struct fixing *f, const struct instr *k)
{
    const uint32_t i = line_of_step(f, k);
    if (named_by(f, i) != NULL)
        return named_by(f, i);
    const struct token *last = find_word(f, i, "within");
    last = last != NULL ? last : find_word(f, i, "where");
    last = clause_end(f, i, last != NULL ? last : step_at(f, i));
    if (strstr(reworded(f, last)->text, " as claimed") == NULL)
        reword(f, last, "", NULL, " as claimed");
    return "claimed";
}

/* --- a statement acts only for its own claim --------------------------------------------------------------------- */

/* Such a statement is a reaper's, and is meant for the claims of others. */
static bool is_for_expired_rows(const struct model_plan *p, const struct instr *k)
{
    const struct statement_plan *s = &p->statements[k->statement];
    for (const struct expr_op *op = s->where == NONE32 ? NULL : &p->exprs[s->where]; op != NULL && op->code != EX_END;
         op++)
        if ((op->code == EX_NOW && (op[1].code == EX_LT || op[1].code == EX_LE)) ||
            (op->code == EX_COLUMN && op->arg == p->tables[k->table].until && op[1].code != EX_END &&
             (op[2].code == EX_LT || op[2].code == EX_LE)))
            return true;
    return s->all;
}

/* Whether a reaper can take a row away from its owner, and leave the token as it is. */
static bool is_freed_with_same_token(const struct model_plan *p, struct claim claim)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_UPDATE && k->table == claim.step->table && claim_of(p, k).step == NULL &&
            statement_sets(p, k, claim.owner) != NONE32 && statement_sets(p, k, claim.token) == NONE32 &&
            (is_for_expired_rows(p, k) || claim_of_row(p, k).step == NULL))
            return true;
    return false;
}

static void compare_with_claim(struct fixing *f, uint32_t i, const struct instr *k, struct claim claim, uint32_t column)
{
    const struct model_plan *p = &f->c->model;
    const struct expr_op *value = value_for(p, claim.step, column);
    const char *name = column_name(p, k->table, column);
    const uint32_t line = line_of_step(f, claim.step);
    const struct token *written = in_clause(f, line, step_at(f, line) + 1, name);
    char words[WORDS_BYTES];
    if (tests_column(p, k, column))
        return;
    if (written != NULL && is_identity(p, claim.step, value) && value->code != EX_UNIQUE)
        (void)snprintf(words, sizeof words, "%s = %s", name, written[1].text);
    else
        (void)snprintf(words, sizeof words, "%s = %s.%s", name, variable_of(f, claim.step), name);
    add_condition(f, i, words);
    (void)snprintf(words, sizeof words, "WHERE ... AND %s = :my_%s", name, name);
    note_sql(f, k, words);
}

static bool is_update_or_delete(const struct instr *k) { return is_changing_statement(k) && k->op != OP_INSERT; }

void edit_own_claim(struct fixing *f, uint32_t i)
{
    const struct model_plan *p = &f->c->model;
    const struct instr *k = step_on_line(f, i, is_update_or_delete);
    if (k == NULL || step_is_script(p, k) || p->statements[k->statement].upsert || is_for_expired_rows(p, k))
        return;
    const struct claim claim = claim_of_row(p, k);
    if (claim.step == NULL || (claim.token != NONE16 && statement_sets(p, k, claim.token) != NONE32))
        return;
    if (claim.token != NONE16)
        compare_with_claim(f, i, k, claim, claim.token);
    if (claim.token == NONE16 || is_freed_with_same_token(p, claim))
        compare_with_claim(f, i, k, claim, claim.owner);
}

bool begins_lease(const struct fixing *f, uint32_t i)
{
    const struct model_plan *p = &f->c->model;
    const struct instr *k = step_on_line(f, i, is_changing_statement);
    return k != NULL && p->tables[k->table].until != NONE16 && claim_of(p, k).step != NULL &&
           claim_of_row(p, k).step == NULL;
}

/* --- a write gives way to a newer token -------------------------------------------------------------------------- */

static uint32_t column_named(const struct model_plan *p, uint32_t table, const char *name)
{
    for (uint32_t column = 0; column < p->tables[table].columns; column++)
        if (strcmp(column_name(p, table, column), name) == 0)
            return column;
    return NONE32;
}

static bool is_update(const struct instr *k) { return k->op == OP_UPDATE; }

void edit_row_token(struct fixing *f, uint32_t i)
{
    const struct model_plan *p = &f->c->model;
    const struct instr *k = step_on_line(f, i, is_update);
    if (k == NULL || step_is_script(p, k) || p->tables[k->table].kind != TABLE_PLAIN || k->flags & STEP_IN_SECTION)
        return;
    const struct claim claim = claim_with_token(p, k);
    if (claim.step == NULL)
        return;
    const char *name = claim.token == NONE16 ? "token" : column_name(p, claim.step->table, claim.token);
    const uint32_t column = column_named(p, k->table, name);
    if (column != NONE32 && tests_column(p, k, column))
        return;
    const bool is_set = column != NONE32 && statement_sets(p, k, column) != NONE32;
    const bool is_nullable = column == NONE32 || may_be_none(p, k->table, column);
    char token[WORDS_BYTES / 4], words[WORDS_BYTES];
    (void)snprintf(token, sizeof token, "%s.%s", variable_of(f, claim.step), name);
    (void)snprintf(words, sizeof words, " %s %s", name, token);
    if (!is_set)
        reword(f, clause_end(f, i, find_word(f, i, "set")), "", NULL, words);
    if (is_nullable)
        (void)snprintf(words, sizeof words, "(%s = none or %s <= %s)", name, name, token);
    else
        (void)snprintf(words, sizeof words, "%s <= %s", name, token);
    add_condition(f, i, words);
    if (is_nullable)
        (void)snprintf(words, sizeof words, "SET ..., %s = :my_%s WHERE ... AND (%s IS NULL OR %s <= :my_%s)", name,
                       name, name, name, name);
    else
        (void)snprintf(words, sizeof words, "SET ..., %s = :my_%s WHERE ... AND %s <= :my_%s", name, name, name, name);
    note_sql(f, k, words);
    if (column == NONE32)
        (void)snprintf(f->told->new_column, sizeof f->told->new_column, "%s.%s",
                       p->sim->names->text[p->tables[k->table].name], name);
}

/* --- an update repeats what it has read -------------------------------------------------------------------------- */

/* The last read of the statement's table. NULL: there is none, or the program has changed that table since. */
static const struct instr *read_before(const struct model_plan *p, const struct instr *k)
{
    const struct instr *first = &p->code[program_of_step(p, k).first];
    for (const struct instr *step = k; step-- > first;) {
        if (step->table != k->table || step->origin != 0)
            continue;
        if (step_writes_rows(step))
            return NULL;
        if (step->op == OP_GET && step_sets(p, step).n > 1)
            return step;
    }
    return NULL;
}

static bool decides_by(const struct model_plan *p, const struct instr *read, const struct instr *k, uint32_t column)
{
    for (const struct instr *step = read + 1; step < k; step++)
        for (uint32_t op = step_has_condition(step) ? step->expr : NONE32; op != NONE32 && p->exprs[op].code != EX_END;
             op++)
            if (p->exprs[op].code == EX_VAR && p->exprs[op].arg == step_sets(p, read).first + 1 + column)
                return true;
    return tests_column(p, read, column);
}

void edit_recheck(struct fixing *f, uint32_t i)
{
    const struct model_plan *p = &f->c->model;
    const struct instr *k = step_on_line(f, i, is_update);
    const struct instr *read = k == NULL || step_is_script(p, k) || k->flags & STEP_IN_SCRIPT ? NULL
                                                                                              : read_before(p, k);
    for (uint32_t column = 0; read != NULL && column < p->tables[k->table].columns; column++) {
        const char *name = column_name(p, k->table, column);
        char words[WORDS_BYTES];
        if (statement_sets(p, k, column) == NONE32 || tests_column(p, k, column) || !decides_by(p, read, k, column))
            continue;
        (void)snprintf(words, sizeof words, "%s = %s.%s", name, variable_of(f, read), name);
        add_condition(f, i, words);
        (void)snprintf(words, sizeof words, "WHERE ... AND %s %s :%s_as_read", name,
                       may_be_none(p, k->table, column) ? "IS NOT DISTINCT FROM" : "=", name);
        note_sql(f, k, words);
    }
}
