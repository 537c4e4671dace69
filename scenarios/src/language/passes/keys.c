/* SPDX-License-Identifier: MIT
 *
 * keys.c - reserves the rows that `insert TABLE/[EXPR]` may create.
 *
 * A run can neither allocate rows nor create names, so the keys are predicted from the text: the nodes for `me`, the
 * jobs for a claimed job, and else small numbers. A table whose keys are uncertain also gets *spare rows*. A wrong
 * guess does no harm, because any other key takes a spare row (model/tables/table_key.c).
 *
 * With `limit rows N`, such a table gets N numbered rows if it needs them, and half as many spare rows. N defaults to
 * ROWS_DEFAULT, or less if locks, jobs and rows together would exceed RESOURCES_MAX.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/language/passes/passes.h"

enum { ROWS_DEFAULT = 16 };

struct forecast {
    const struct token *open[TABLES_MAX]; /* a key of this table that is not known exactly; NULL: there is none */
    bool numbered[TABLES_MAX];
    uint32_t program;
};

struct origin_search {
    const char *variable;     /* compared by address, as in variable_find() */
    const struct token *step; /* the first step that sets the variable */
};

/* The steps of each lock count as one more program, after the real ones. */
static void visit_program(struct compile *c, uint32_t program, step_visit visit, void *context)
{
    if (program >= c->programs.n) {
        visit_sections(c, (uint16_t)(program - c->programs.n), visit, context);
        return;
    }
    uint32_t line = c->programs.row[program].line;
    visit_steps(c, line, c->s->src.lines.row[line].end, visit, context);
}

/* A fault line must be able to name the row, so a key that is no word takes a spare row. */
static void add_key(struct compile *c, const struct token *at, uint16_t table, const char *key, struct forecast *f)
{
    size_t n = strspn(key, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
    if (n > 0 && n <= NAME_BYTES_MAX && key[n] == '\0' && key[0] != '-' && key[n - 1] != '-')
        row_foresee(c, at, table, key);
    else
        f->open[table] = at;
}

static void find_origin(struct compile *c, const struct token *step, void *context)
{
    struct origin_search *search = context;
    (void)c;
    for (const struct token *t = step; t->kind != T_END && search->step == NULL; t++)
        if ((token_is(t, "as") || token_is(t, "let")) && t[1].text == search->variable)
            search->step = step;
}

/* The `me` of each node that runs the program. Any node may run the steps of a protocol. */
static void add_nodes(struct compile *c, const struct token *at, uint16_t table, struct forecast *f)
{
    for (uint32_t i = 0; i < c->runners.n; i++) {
        const struct symbol *node = symbol_at(c, c->runners.row[i].symbol);
        name_id identity = node->machine < c->identity_of.n ? c->identity_of.row[node->machine] : NONE16;
        if (f->program >= c->programs.n || c->runners.row[i].program == f->program)
            add_key(c, at, table, name_text(c, identity != NONE16 ? identity : node->name), f);
    }
}

/* Adds the rows for `me`, a literal or a declared name. Returns false if t is none of these. */
static bool add_exact(struct compile *c, const struct token *t, uint16_t table, struct forecast *f)
{
    c->t = t;
    const struct token *literal = peek_literal(c);
    if (token_is(t, "me"))
        add_nodes(c, t, table, f);
    else if (literal != NULL || symbol_of_word(c, t) != NONE32)
        add_key(c, t, table, literal != NULL ? literal->text : t->text, f);
    else
        return false;
    return true;
}

/* Guesses the rows for a variable from the first step that sets it. Returns false if it is probably a number. */
static bool add_likely(struct compile *c, const struct token *t, uint16_t table, struct forecast *f)
{
    struct origin_search search = {t->text, NULL};
    uint16_t from = NONE16;
    visit_program(c, f->program, find_origin, &search);
    const struct token *step = search.step;
    if (step == NULL)
        return token_is(t, "unique");
    if (token_is(step, "let"))
        return step[2].kind == T_EQ && step[3].kind != T_NUMBER &&
               (token_is(&step[3], "unique") || add_exact(c, &step[3], table, f));
    bool found = token_is(step, "claim");
    for (uint32_t i = 0; found && i < c->jobs.n; i++)
        add_key(c, t, table, name_text(c, c->jobs.row[i].name), f);
    statement_on_row(c, step, &from);
    for (uint32_t i = 0, n = c->rows.n; i < n; i++)
        if (c->rows.row[i].table == from) {
            add_key(c, t, table, name_text(c, c->rows.row[i].key), f);
            found = true;
        }
    return found;
}

static void note_insert(struct compile *c, const struct token *step, void *context)
{
    struct forecast *f = context;
    uint16_t table = token_is(step, "insert") ? table_at(c, &step[1]) : NONE16;
    if (table == NONE16 || step[2].kind != T_SLASH || step[3].kind != T_OPEN || step[4].kind == T_END)
        return;
    const struct token *key = &step[4];
    bool alone = key[1].kind == T_CLOSE;
    c->bad = false;
    if (alone && add_exact(c, key, table, f))
        return;
    f->open[table] = key;
    if (!alone || !add_likely(c, key, table, f))
        f->numbered[table] = true;
}

static uint32_t spare_rows(uint32_t limit) { return (limit + 1) / 2; }

static uint32_t limit_that_fits(const struct compile *c, const struct forecast *f)
{
    for (uint32_t limit = ROWS_DEFAULT;; limit--) {
        uint32_t n = c->locks.n + c->jobs.n + c->rows.n;
        for (uint32_t i = 0; i < c->tables.n; i++)
            n += (f->numbered[i] ? limit : 0) + (f->open[i] != NULL ? spare_rows(limit) : 0);
        if (n <= RESOURCES_MAX || limit == 1)
            return limit;
    }
}

/* Adds n rows, named by the prefix and the numbers from `first` on that are still free. */
static void add_series(struct compile *c, const struct token *at, uint16_t table, const char *prefix, long long first,
                       uint32_t n)
{
    for (uint32_t end = c->rows.n + n; c->rows.n < end && !c->bad && !c->arena->failed; first++) {
        char key[32];
        (void)snprintf(key, sizeof key, "%s%lld", prefix, first);
        row_foresee(c, at, table, key);
    }
}

/* `[next]` goes on above the keys that the file lists. */
static long long first_number(const struct compile *c, uint16_t table)
{
    long long last = 0;
    for (uint32_t i = 0; i < c->rows.n; i++) {
        char *end;
        long long key = strtoll(name_text(c, c->rows.row[i].key), &end, 10);
        if (c->rows.row[i].table == table && c->rows.row[i].listed && *end == '\0' && key > last && key < INT32_MAX)
            last = key;
    }
    return last + 1;
}

static bool may_lock_rows(const struct compile *c)
{
    for (const struct line *line = c->s->src.lines.row; line < LIST_END(&c->s->src.lines); line++)
        for (const struct token *t = line->n > 0 ? line_start(c->s, line) : NULL; t != NULL && t->kind != T_END; t++)
            if (token_is(t, "transaction") || token_is(t, "all") || (token_is(t, "for") && token_is(&t[1], "update")))
                return true;
    return false;
}

/* The number of nodes with a program, and some more for rows that outlive a crash. */
static uint32_t crowd(const struct compile *c)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->runners.n; i++)
        n += c->runners.row[i].thread == NULL;
    return n + n / 4;
}

/* With many nodes, adds spare rows until each node can have one. These rows may lie past RESOURCES_MAX, and so may
 * those of all later tables. So only the last plain tables get them, and only without row locks or replicas. */
static void add_crowd_rows(struct compile *c, const struct forecast *f, uint32_t limit)
{
    uint32_t has = limit + spare_rows(limit), wants = crowd(c);
    if (wants <= has || c->replicas.n > 0 || may_lock_rows(c))
        return;
    for (uint32_t i = c->tables.n; i-- > 0 && c->tables.row[i].kind == TABLE_PLAIN;) {
        struct table_plan *t = &c->tables.row[i];
        for (; f->open[i] != NULL && t->crowd_rows < wants - has && c->rows.n < ROWS_MAX; t->crowd_rows++) {
            char key[32];
            (void)snprintf(key, sizeof key, "spare-more-%u", t->crowd_rows + 1U);
            row_append(c, (uint16_t)i, key, 0);
            t->spare_rows++;
            c->out->model.n_keys = c->rows.n;
        }
    }
}

void foresee_keys(struct compile *c)
{
    struct forecast f = {.program = 0};
    if (c->tables.n == 0)
        return;
    for (; f.program < c->programs.n + c->locks.n; f.program++)
        visit_program(c, f.program, note_insert, &f);
    c->bad = false;
    uint32_t stated = stated_limit(c, "rows", ROWS_LIMIT_MAX), limit = stated != 0 ? stated : limit_that_fits(c, &f);
    for (uint32_t i = 0; i < c->tables.n; i++) {
        uint16_t table = (uint16_t)i;
        if (f.open[table] == NULL)
            continue;
        add_series(c, f.open[table], table, "", first_number(c, table), f.numbered[table] ? limit : 0);
        add_series(c, f.open[table], table, "spare-", 1, spare_rows(limit));
        c->tables.row[table].spare_rows = (uint16_t)spare_rows(limit);
        c->out->model.n_keys = c->rows.n;
    }
    if (stated == 0 && !c->bad)
        add_crowd_rows(c, &f, limit);
}
