/* SPDX-License-Identifier: MIT
 *
 * ignore.c - compiles `ignore PLACE` and `ignore rule NAME`.
 *
 * A *place* is a store, key, queue, table, column, row, cell, `my.` variable or side effect. It is checked here and
 * kept as text, which scenarios/src/oracle/subjects.c matches to leave it out of the comparison of results.
 *
 * NAME is a built-in rule, or the name of a *doubt*: a question that `check` leaves to the user, such as whether
 * skipped work matters. Ignoring a doubt sets its bit in `confirmed`.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/print.h"

#define PLACE_BYTES (3 * NAME_BYTES_MAX + 16)

struct places {
    LIST(const char *) name;
};

static void add_name(struct compile *c, struct places *all, name_id name)
{
    *LIST_ADD(c->arena, &all->name) = name_text(c, name);
}

static void list_places(struct compile *c, struct places *all)
{
    char text[PLACE_BYTES];
    for (uint32_t i = 0; i < c->stores.n; i++)
        add_name(c, all, c->stores.row[i].name);
    for (uint32_t i = 0; i < c->registers.n; i++)
        add_name(c, all, c->registers.row[i].name);
    for (uint32_t i = 0; i < c->queues.n; i++)
        add_name(c, all, c->queues.row[i].name);
    for (uint32_t i = 0; i < c->tables.n; i++)
        add_name(c, all, c->tables.row[i].name);
    for (uint32_t i = 0; i < c->column_plans.n; i++) {
        const struct column_plan *k = &c->column_plans.row[i];
        int n = snprintf(text, sizeof text, "%s.%s", name_text(c, c->tables.row[k->table].name), name_text(c, k->name));
        *LIST_ADD(c->arena, &all->name) = arena_text(c->arena, text, (size_t)n);
    }
    for (uint32_t i = 0; i < c->rows.n; i++)
        add_name(c, all, c->rows.row[i].name);
    for (uint32_t i = 0; i < c->cells.n; i++)
        add_name(c, all, c->cells.row[i].name);
    for (uint32_t i = 0; i < c->shared.n; i++) {
        int n = snprintf(text, sizeof text, "my.%s", c->shared.row[i]);
        *LIST_ADD(c->arena, &all->name) = arena_text(c->arena, text, (size_t)n);
    }
}

static bool is_place(const struct places *all, const char *text)
{
    for (uint32_t i = 0; i < all->name.n; i++)
        if (strcmp(all->name.row[i], text) == 0)
            return true;
    return false;
}

static bool is_effect(const struct compile *c, const char *name)
{
    const struct token *tokens = c->s->src.tokens.row;
    for (uint32_t i = 1; i < c->s->src.tokens.n; i++)
        if (token_is(&tokens[i - 1], "effect") && tokens[i].kind == T_STRING && strcmp(tokens[i].text, name) == 0)
            return true;
    return false;
}

/* Reports an unknown place. But shrinking may have removed the place from a found file. The line is then listed as
 * unused, so that it is removed too. */
static void complain_of_place(struct compile *c, const struct token *at, const char *text, const struct places *all)
{
    char key[PLACE_BYTES + 8];
    const struct token *last = c->t - 1;
    struct place whole = {at->line, at->column, last->column + last->length - at->column, at->origin};
    if (c->s->lists_unused) {
        (void)snprintf(key, sizeof key, "ignore:%s", text);
        name_declared(c, at, key, "place");
        return;
    }
    diag_unknown(c->diags, last->line == at->line ? whole : token_place(at), "place", text, all->name.row, all->name.n);
    c->bad = true;
}

static uint32_t find_doubt(const struct token *name)
{
    uint32_t doubt = 0;
    while (doubt < NAMED_DOUBTS && !token_is(name, doubt_rule_name[doubt]))
        doubt++;
    return doubt;
}

static bool is_rule(const struct compile *c, const struct token *name)
{
    return name[1].kind == T_END && (find_rule(c->s, name) < INVARIANTS || find_doubt(name) < NAMED_DOUBTS);
}

static const char *take_place(struct compile *c)
{
    const struct token *at = c->t;
    struct places all = {0};
    list_places(c, &all);
    if ((at->kind == T_STRING || (at->kind == T_WORD && at[1].kind == T_END && !is_place(&all, at->text))) &&
        is_effect(c, at->text)) {
        complain(c, at, "did you mean 'ignore effect \"%.60s\"'?", at->text);
        return NULL;
    }
    if (at->kind != T_WORD) {
        complain_expected(c, "a store, key, table, row, column or effect, as in ignore stats/tries");
        return NULL;
    }
    if (!is_place(&all, at->text) && is_rule(c, at)) {
        complain(c, at, "did you mean 'ignore rule %.60s'?", at->text);
        return NULL;
    }
    if (at[1].kind == T_WORD && is_rule(c, at + 1)) {
        complain(c, at, "did you mean 'ignore rule %.60s'?", at[1].text);
        return NULL;
    }
    if (at[1].kind == T_WORD && word_among(at->text, "store table queue key row column")) {
        complain(c, at, "leave out '%s', and write only the name", at->text);
        return NULL;
    }
    for (c->t++; (c->t->kind == T_SLASH || c->t->kind == T_DOT) && c->t[1].kind != T_END; c->t += 2)
        if (c->t[1].kind == T_OPEN) {
            complain(c, &c->t[1], "name the whole store or table here, or a column, as in ignore stats.tries");
            return NULL;
        }
    if (c->t->kind == T_WORD || c->t->kind == T_COMMA)
        complain(c, c->t, "'ignore' takes one place; write a line for each");
    const char *text = tokens_text(c->arena, at, c->t);
    if (is_place(&all, text))
        return text;
    if (!c->bad && !thing_elsewhere(c, text) && !symbol_elsewhere(c, text, SYM_STORE | SYM_TABLE | SYM_QUEUE))
        complain_of_place(c, at, text, &all);
    return NULL;
}

static const char *take_ignored_effect(struct compile *c)
{
    const struct token *at = ++c->t;
    const char *name = take_text(c);
    if (c->bad)
        return NULL;
    check_effect(c, at, name, DIAG_WARNING);
    size_t size = strlen(name) + sizeof "effect \"\"";
    char *text = arena_alloc(c->arena, size);
    if (text != NULL)
        (void)snprintf(text, size, "effect \"%s\"", name);
    return text;
}

const char *const doubt_rule_name[NAMED_DOUBTS] = {
    [DOUBT_REPEATS] = "one-request",       [DOUBT_ENDING] = "same-ending",
    [DOUBT_DEADLOCK] = "no-deadlock",      [DOUBT_ORDER] = "in-order",
    [DOUBT_SKIPPED] = "no-skipped-work",   [DOUBT_LATE] = "no-late-effect",
    [DOUBT_EXCUSED] = "no-endless-outage", [DOUBT_TOGETHER] = "any-start-time",
    [DOUBT_POLLS] = "exact-polls",         [DOUBT_ROUNDS] = "every-round",
    [DOUBT_ROLLING] = "rolling-update"};

static void take_ignored_rule(struct compile *c)
{
    enum { NAMES = (int)INVARIANTS + NAMED_DOUBTS };
    const char *names[NAMES];
    const struct token *at = ++c->t;
    uint32_t rule = find_rule(c->s, at), doubt = find_doubt(at);
    for (uint32_t i = 0; i < NAMES; i++)
        names[i] = i < INVARIANTS ? invariant_table[i].name : doubt_rule_name[i - INVARIANTS];
    if (at->kind != T_WORD)
        complain_expected(c, "the name of a built-in rule, as in ignore rule effect-once");
    else if (rule < INVARIANTS)
        c->out->ignored_rules |= RULE_BIT(rule);
    else if (rule != NONE32)
        complain(c, at, "only a built-in rule can be ignored; remove the lines of '%.60s' instead", at->text);
    else if (doubt < NAMED_DOUBTS)
        c->out->confirmed |= UINT32_C(1) << doubt;
    else
        complain_unknown(c, at, "rule", names, NAMES);
    if (!c->bad)
        c->t++;
}

/* A store or a table may be called `rule`. */
static bool ignores_rule(struct compile *c)
{
    bool is_name = symbol_find(c, "rule") != NONE32 || symbol_elsewhere(c, "rule", SYM_STORE | SYM_TABLE | SYM_QUEUE);
    return at_word(c, "rule") && (c->t[1].kind == T_WORD || !is_name);
}

void compile_ignore(struct compile *c)
{
    c->t++;
    if (ignores_rule(c)) {
        take_ignored_rule(c);
        return;
    }
    const char *place = at_word(c, "effect") ? take_ignored_effect(c) : take_place(c);
    if (place != NULL && !c->bad)
        *LIST_ADD(c->arena, &c->ignored) = place;
}
