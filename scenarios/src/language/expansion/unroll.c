/* SPDX-License-Identifier: MIT
 *
 * unroll.c - `for NAME in NAMES:` becomes its lines, once for each name.
 *
 * Each copy has NAME bound to one of the names (expand.h). If the body has `break` or `continue`, or an `on` handler
 * follows it, the copies stand inside a real loop:
 *
 *     for s in a b: BODY    -->    let _round1 = 0
 *                                  repeat 2:
 *                                    let _round1 = _round1 + 1
 *                                    if _round1 = 1: BODY with a
 *                                    if _round1 = 2: BODY with b
 *
 * A `for` that may go over a batch of claimed jobs is left to the compiler.
 */
#include "scenarios/src/language/expansion/expand.h"

/* --- lists of names --------------------------------------------------------------------------------- */

static const struct line *group_line(const struct source *src, const char *name)
{
    for (uint32_t i = 0; i < src->lines.n; i = src->lines.row[i].end) {
        const struct token *t = source_start(src, &src->lines.row[i]);
        if (token_is(t, "group") && token_is(&t[1], name) && t[2].kind == T_EQ)
            return &src->lines.row[i];
    }
    return NULL;
}

static void list_range(struct expander *x, struct scope in, const struct token *t, struct name_list *list)
{
    struct range r;
    if (t[2].kind != t->kind || !range_read(t->text, t[2].text, &r)) {
        if (t[2].kind == t->kind && range_read(t[2].text, t->text, &r))
            diag_add(x->diags, scope_place(x, in, t), "a range counts up; write %.60s..%.60s", t[2].text, t->text);
        else
            diag_add(x->diags, scope_place(x, in, t), "expected a range of at most %u names, as in w1..w9", NODES_MAX);
        return;
    }
    for (int64_t i = r.from; i <= r.to && list->names.n <= NODES_MAX && expander_count_work(x); i++)
        *LIST_ADD(x->arena, &list->names) = (struct token){
            .kind = t->kind, .text = expander_text(x, "%s%0*lld", r.stem, r.width, (long long)i), .value = i};
}

static void drop_repeated(struct name_list *list, uint32_t first)
{
    uint32_t kept = first;
    for (uint32_t i = first; i < list->names.n; i++) {
        uint32_t same = first;
        while (same < kept && strcmp(list->names.row[same].text, list->names.row[i].text) != 0)
            same++;
        if (same == kept)
            list->names.row[kept++] = list->names.row[i];
    }
    list->names.n = kept;
}

/* NOLINTBEGIN(misc-no-recursion): list_group() bounds the depth */
static void list_group(struct expander *x, struct scope in, const struct token *at, struct name_list *list)
{
    const struct line *group = group_line(x->user, at->text);
    const struct token *start = source_start(x->user, group);
    if (start != &x->user->tokens.row[group->first])
        diag_add(x->diags, token_place(at), "group '%s' depends on the case; list its names here", at->text);
    else if (in.depth > 2 * DEPTH_MAX)
        diag_add(x->diags, token_place(at), "group '%s' contains itself", at->text);
    intern(x->arena, &x->s->expanded_names, at->text, strlen(at->text));
    in = (struct scope){.src = x->user, .depth = in.depth + 1};
    for (const struct line *line = group; line < x->user->lines.row + group->end; line++) {
        const struct token *t = line == group ? start + 3 : &x->user->tokens.row[line->first];
        while (line->n > 0 && t->kind != T_END && expander_count_work(x))
            t = list_names(x, in, t, list);
    }
}

const struct token *list_names(struct expander *x, struct scope in, const struct token *t, struct name_list *list)
{
    const struct binding *b = binding_find(in, t->text);
    const struct token *at = t;
    struct token name = {.kind = t->kind, .text = t->text, .value = t->value};
    if (t->kind != T_WORD && t->kind != T_NUMBER) {
        diag_add(x->diags, scope_place(x, in, t), "expected a name, a group, or a range such as r1..r5");
    } else if (t[1].kind == T_DOTS) {
        list_range(x, in, t, list);
        t += 2;
    } else if (b != NULL) {
        for (uint32_t i = 0; i < b->value.n; i++)
            *LIST_ADD(x->arena, &list->names) = b->value.first[i];
    } else if (in.instance == NULL && group_line(x->user, t->text) != NULL) {
        const uint32_t first = list->names.n;
        list_group(x, in, t, list);
        if (expander_ok(x))
            drop_repeated(list, first);
    } else {
        for (; t[1].kind == T_DOT && t[2].kind == T_WORD; t += 2)
            name.text = expander_text(x, "%s.%s", name.text, t[2].text);
        *LIST_ADD(x->arena, &list->names) = name;
    }
    if (strlen(name.text) > NAME_BYTES_MAX)
        diag_add(x->diags, scope_place(x, in, at), "this name is longer than %u bytes", NAME_BYTES_MAX);
    if (list->names.n > NODES_MAX)
        diag_add(x->diags, scope_place(x, in, at), "a list can have at most %u names", NODES_MAX);
    return expander_ok(x) ? t + 1 : at;
}
/* NOLINTEND(misc-no-recursion) */

/* --- for -------------------------------------------------------------------------------------------- */

bool is_for_over_names(struct scope in, const struct line *line, const struct token *t)
{
    if (line->depth > 0 && is_for_over_others(in.src, t))
        return false;
    if (!token_is(t, "for") || t[1].kind != T_WORD || !token_is(&t[2], "in"))
        return token_is(t, "for") && line->depth == 0 && t[1].kind == T_WORD;
    bool one_word = t[3].kind == T_WORD && (t[4].kind == T_COLON || t[4].kind == T_END);
    bool may_be_batch = one_word && line->depth > 0 && in.instance == NULL && group_line(in.src, t[3].text) == NULL &&
                        interner_find(&in.src->words, "claim", strlen("claim")) != UINT32_MAX;
    return !may_be_batch;
}

/* `break`, `continue` and an `on` beside the block need a real loop. */
static bool needs_loop(const struct source *src, const struct line *line)
{
    const struct line *behind = src->lines.row + line->end;
    for (const struct line *below = line; below < behind; below++)
        for (const struct token *t = source_start(src, below); t->kind != T_END; t++)
            if ((token_is(t, "break") || token_is(t, "continue")) && t[1].kind == T_END)
                return true;
    return line->end < src->lines.n && behind->depth == line->depth && token_is(source_start(src, behind), "on");
}

static void put_rounds(struct expander *x, struct scope in, const struct line *line, const struct token *t,
                       struct name_list *list)
{
    uint32_t counter = in.depth > 0 && needs_loop(in.src, line) ? ++x->counters : 0;
    if (counter > 0) {
        put_line(x, in, t, expander_text(x, "let _round%u = 0", counter));
        put_line(x, in, t, expander_text(x, "repeat %u:", list->names.n));
        in = scope_below(in);
        put_line(x, in, t, expander_text(x, "let _round%u = _round%u + 1", counter, counter));
    }
    for (uint32_t i = 0; i < list->names.n && expander_count_work(x); i++) {
        struct token *name = &list->names.row[i];
        struct scope round = counter > 0 ? scope_below(in) : in;
        if (counter > 0)
            put_line(x, in, t, expander_text(x, "if _round%u = %u:", counter, i + 1));
        name->origin = origin_add(x, expander_text(x, "where %s is %s", t[1].text, name->text));
        name->text = table_of_key(x, in, t[1].text, name->text);
        bind_tokens(x, &round, t[1].text, BIND_NAME, (struct tokens){name, 1});
        copy_body(x, round, line, find_colon(t));
    }
}

/* Whether the word is probably a mistake for a list: it names a variable or param, or occurs only behind `in`. */
static bool is_mistaken_for_list(const struct source *src, const struct token *name)
{
    bool is_known = false;
    for (const struct token *t = src->tokens.row + 1; t < LIST_END(&src->tokens); t++) {
        if (!token_is(t, name->text))
            continue;
        if (token_is(t - 1, "let") || token_is(t - 1, "as") || token_is(t - 1, "param"))
            return true;
        is_known |= !token_is(t - 1, "in");
    }
    return !is_known && strpbrk(name->text, "0123456789") == NULL; /* a range such as w1..w9 may declare it */
}

static void warn_of_one_round(struct expander *x, struct scope in, const struct token *name,
                              const struct name_list *list)
{
    if (in.instance != NULL || list->names.n != 1 || name->kind != T_WORD || binding_find(in, name->text) != NULL ||
        group_line(x->user, name->text) != NULL || !is_mistaken_for_list(x->user, name))
        return;
    diag_warn(&x->s->warnings, DIAG_WARNING, token_place(name),
              "'%.40s' is no group, so this loop makes one round, with that word itself; loop over a group or a range "
              "such as 1..5, and use the entry at each index",
              list->names.row[0].text);
    for (uint32_t i = 0; i < CASES_MAX; i++)
        diag_note_misread(&x->s->warnings, i, name->line);
}

void unroll(struct expander *x, struct scope in, const struct line *line, const struct token *t)
{
    struct name_list list = {0};
    const struct token *colon = find_colon(t);
    if (!token_is(&t[2], "in") || colon->kind != T_COLON || colon == &t[3])
        diag_add(x->diags, scope_place(x, in, t), "expected 'in', names and ':', as in for s in r1..r5:");
    else if (word_reserved(t[1].text))
        diag_add(x->diags, scope_place(x, in, &t[1]), "'%s' is a reserved word; choose another name", t[1].text);
    for (const struct token *name = &t[3]; expander_ok(x) && name < colon; name += name->kind == T_COMMA)
        name = list_names(x, in, name, &list);
    if (!expander_ok(x))
        return;
    warn_of_one_round(x, in, &t[3], &list);
    put_rounds(x, in, line, t, &list);
}
