/* SPDX-License-Identifier: MIT
 *
 * lock_keys.c - predicts the keys of a lock per key, for lock_kinds.c.
 *
 * A run cannot create locks, so the values of `id` in `acquire account/[id]` must be found in the text. We follow the
 * variable back through `let`, `param` and `as`, ignoring the order of steps, to literals, the nodes that `me` can be,
 * the names of jobs, and the keys and cells of rows. Where that may miss a value, the list is marked `open`. `keys` on
 * the lock's line adds more. A value that was not predicted ends the run with an error.
 */
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/hints.h"

enum { LETS_FOLLOWED = 4 };

static void add_key(struct expander *x, struct key_list *list, const struct token *t)
{
    size_t n = strspn(t->text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_");
    for (uint32_t i = 0; i < list->keys.n; i++)
        if (strcmp(list->keys.row[i], t->text) == 0)
            return;
    if (n == 0 || t->text[n] != '\0' || t->text[0] == '-')
        diag_add(x->diags, token_place(t), "this becomes the key of a lock; use only letters, digits, '-' and '_'");
    else if (list->keys.n == LOCK_KEYS_MAX)
        diag_add(x->diags, token_place(t),
                 "a lock can have at most %u keys, and '%.40s' is one more; two or three keys show the same bugs",
                 LOCK_KEYS_MAX, t->text);
    else
        *LIST_ADD(x->arena, &list->keys) = t->text;
}

static bool is_literal(const struct token *t) { return t->kind == T_STRING || t->kind == T_NUMBER; }

static const struct token *start_of(const struct expander *x, uint32_t line)
{
    return source_start(x->user, &x->user->lines.row[line]);
}

static void add_nodes(struct expander *x, const struct line *program, struct key_list *list)
{
    struct name_list nodes = {0};
    for (const struct token *t = source_start(x->user, program); t->kind == T_WORD && expander_ok(x);) {
        t = list_names(x, (struct scope){.src = x->user}, t, &nodes);
        t += t->kind == T_COMMA;
    }
    for (uint32_t i = 0; i < nodes.names.n && expander_ok(x); i++) {
        struct token node = *source_start(x->user, program);
        node.text = arena_text(x->arena, nodes.names.row[i].text, strcspn(nodes.names.row[i].text, "."));
        add_key(x, list, &node);
    }
}

/* Adds the job names or row keys of the queue or table `owner`, both declared and inserted. If `column` is not NULL,
 * adds the literal values of that column instead. */
static void add_stored(struct expander *x, const char *owner, const char *column, struct key_list *list)
{
    const char *declared = "";
    for (uint32_t i = 0; i < x->user->lines.n && expander_count_work(x); i++) {
        const struct token *t = step_of_line(start_of(x, i));
        if (x->user->lines.row[i].depth == 0 && t->kind == T_WORD)
            declared = word_among(t->text, "table queue") ? t[1].text : "";
        bool listed = strcmp(declared, owner) == 0 && (token_is(t, "row") || token_is(t, "job"));
        bool added = (token_is(t, "insert") || token_is(t, "enqueue")) && token_is(&t[1], owner);
        if (!listed && !added)
            continue;
        bool jobs = token_is(t, "job") || token_is(t, "enqueue");
        for (const struct token *value = t + 1; value->kind != T_END; value++) {
            bool is_key = jobs ? value->kind == T_STRING : value == t + (listed ? 1 : 3) && value->kind != T_OPEN;
            if (column == NULL ? is_key : is_literal(value) && token_is(value - 1, column))
                add_key(x, list, value);
        }
    }
}

static bool sets_with_as(const struct token *step, const char *variable)
{
    for (; step->kind != T_END; step++)
        if (token_is(step, "as") && token_is(&step[1], variable))
            return true;
    return false;
}

/* NOLINTBEGIN(misc-no-recursion): at most LETS_FOLLOWED deep */
static void add_values(struct expander *x, const struct line *program, const struct token *t, uint32_t lets,
                       struct key_list *list);

/* Adds the values of each definition of the variable at t: NAME, NAME.COLUMN or my.NAME. `lets` counts the definitions
 * followed so far. */
static void add_variable(struct expander *x, const struct line *program, const struct token *t, uint32_t lets,
                         struct key_list *list)
{
    const char *field = t[1].kind == T_DOT ? t[2].text : NULL;
    bool found = false;
    for (uint32_t i = 0; i < x->user->lines.n && expander_count_work(x); i++) {
        const struct token *step = step_of_line(start_of(x, i));
        bool near = token_is(t, "my") || (x->user->lines.row + i >= program && i < program->end);
        bool defines = (token_is(step, "param") || (near && token_is(step, "let") && !step->sealed)) &&
                       token_is(&step[1], t->text);
        if (defines && (field == NULL || (step[2].kind == T_DOT && token_is(&step[3], field)))) {
            add_values(x, program, &step[field == NULL ? 3 : 5], lets + 1, list);
            found = true;
        } else if (near && step->kind == T_WORD && sets_with_as(step, t->text)) {
            add_stored(x, step[1 + token_is(&step[1], "first")].text, field, list);
            list->open = true;
        }
    }
    list->open |= !found;
}

static void add_values(struct expander *x, const struct line *program, const struct token *t, uint32_t lets,
                       struct key_list *list)
{
    if (t->kind == T_END || t[-1].kind == T_END)
        return;
    const struct token *end = t + (t->kind == T_WORD && t[1].kind == T_DOT && t[2].kind == T_WORD ? 3 : 1);
    if (lets > LETS_FOLLOWED || (end->kind != T_END && end->kind != T_CLOSE))
        list->open = true;
    else if (is_literal(t))
        add_key(x, list, t);
    else if (token_is(t, "me"))
        add_nodes(x, program, list);
    else if (!token_is(t, "none"))
        add_variable(x, program, t, lets, list);
}
/* NOLINTEND(misc-no-recursion) */

void foresee_lock_keys(struct expander *x, const struct line *program, const struct token *key, struct key_list *list)
{
    if (key->kind == T_OPEN)
        add_values(x, program, key + 1, 0, list);
    else if (key->kind == T_WORD)
        add_key(x, list, key);
    else
        diag_add(x->diags, token_place(key), "expected a key, as in %s/alice or %s/[id]", key[-2].text, key[-2].text);
}

void take_listed_keys(struct expander *x, const struct token *t, struct key_list *list)
{
    struct name_list names = {0};
    const struct token *at = t++;
    do
        t = list_names(x, (struct scope){.src = x->user}, t, &names);
    while (t->kind != T_END && expander_ok(x));
    for (uint32_t i = 0; i < names.names.n && expander_ok(x); i++) {
        struct token key = *at;
        key.text = names.names.row[i].text;
        add_key(x, list, &key);
    }
}
