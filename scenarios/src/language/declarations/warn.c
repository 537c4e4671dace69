/* SPDX-License-Identifier: MIT
 *
 * warn.c - evaluates a protocol's `warn` lines at compile time. expansion/protocol_warn.c emits them in this form, and
 * has checked the names behind `given` and `set`:
 *
 *     given db.ttl 10s                        defines a param with the user's argument
 *     warn "the ttl is too short"             may end with `if CONDITION`
 *       set db.ttl to 20s if db.ttl < 20s     corrects the param
 *
 * They are read right after the params, so every other line sees the corrected values.
 */
#include <string.h>

#include "scenarios/src/language/declarations/declarations.h"

struct correction {
    const char *name; /* db.ttl */
    ns value;
};

struct corrections {
    LIST(struct correction) all;
};

static void take_given(struct compile *c)
{
    const struct token *name = &c->t[1];
    c->t += 2;
    struct token value = *c->t;
    value.kind = T_DURATION;
    value.value = take_duration(c, -NS_MAX);
    uint32_t index = symbol_make(c, name->text);
    if (index == NONE32)
        return;
    symbol_at(c, index)->kinds |= SYM_PARAM;
    symbol_at(c, index)->value = value;
}

static void take_correction(struct compile *c, struct corrections *made)
{
    const char *name = c->t[1].text;
    c->t += 2;
    need_word(c, "to");
    ns value = take_duration(c, -NS_MAX);
    need_word(c, "if");
    bool applies = take_constant_condition(c);
    statement_end(c);
    uint32_t index = symbol_find(c, name), i = 0;
    if (c->bad || !applies || index == NONE32 || symbol_at(c, index)->value.value == value)
        return;
    symbol_at(c, index)->value.value = value;
    while (i < made->all.n && strcmp(made->all.row[i].name, name) != 0)
        i++;
    *(i < made->all.n ? &made->all.row[i] : LIST_ADD(c->arena, &made->all)) = (struct correction){name, value};
}

static void give_warning(struct compile *c, const struct token *text, const struct corrections *made)
{
    char values[200] = "", duration[40];
    size_t n = 0;
    for (uint32_t i = 0; i < made->all.n; i++) {
        duration_format(made->all.row[i].value, duration, sizeof duration);
        n = append_text(values, sizeof values, n, i == 0 ? "; it runs with " : " ");
        n = append_text(values, sizeof values, n, strrchr(made->all.row[i].name, '.') + 1);
        n = append_text(values, sizeof values, n, " ");
        n = append_text(values, sizeof values, n, duration);
    }
    if (c->checks != NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(text), "%s%s", text->text, values);
}

/* A `warn` with `set` lines below it gives its warning only if one of them changes a value. */
static void take_warning(struct compile *c)
{
    const struct line *line = c->line, *end = c->s->src.lines.row + line->end;
    const struct token *text = line_start(c->s, line) + 1;
    struct corrections made = {0};
    bool corrects = false;
    c->t = text + 1; /* the lines below do not continue this one */
    bool applies = !take_word(c, "if") || take_constant_condition(c);
    statement_end(c);
    for (const struct line *below = line + 1; below < end && applies; below++) {
        corrects |= below->n > 0;
        if (below->n == 0 || !line_seen(c, below))
            continue;
        statement_begin(c, below);
        take_correction(c, &made);
    }
    if (applies && (!corrects || made.all.n > 0))
        give_warning(c, text, &made);
}

void declare_warnings(struct compile *c)
{
    const struct line *lines = c->s->src.lines.row;
    for (uint32_t i = 0; i < c->s->src.lines.n && !c->arena->failed; i++) {
        if (!lines[i].of_warning || !line_seen(c, &lines[i]))
            continue;
        statement_begin(c, &lines[i]);
        if (at_word(c, "given"))
            take_given(c);
        else
            take_warning(c);
    }
}
