/* SPDX-License-Identifier: MIT
 *
 * step_text.c - the text of a compiled instruction, as the user or the protocol's author wrote it.
 *
 * The text comes from the unexpanded source, without prefixes such as `[today]`, `on timeout:` or `if`. Continuation
 * lines are appended if the case keeps them.
 */

#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/print.h"

/* Whether the case keeps this written line. Filters such as `[today]` are resolved only in the expanded file, so this
 * looks for the line's copy there. p is the line's protocol, or NULL. */
static bool case_keeps(const struct compiled *c, const struct protocol *p, const struct line *line)
{
    const struct scenario *s = c->scenario;
    const struct gates_off off = {.any = c->model.off_for_some, .all = c->model.off_for_all};
    for (const struct line *copy = s->src.lines.row; copy < LIST_END(&s->src.lines); copy++) {
        const struct token *start = source_start(&s->src, copy);
        struct protocol_place place = scenario_protocol_at(s, start->origin);
        bool same = p != NULL ? place.protocol == p && place.line == line->number : start->line == line->number;
        if (same && copy->n > 0 && line_kept(s, copy, (uint32_t)scenario_case_find(s, c->name), off))
            return true;
    }
    return false;
}

/* The lines below a statement, such as its `where`, or the steps of a script. */
static void add_continuations(struct text *o, const struct compiled *c, const struct protocol *p,
                              const struct source *src, const struct line *line, bool is_block)
{
    const char *joint = " ";
    for (const struct line *below = line + 1; below < src->lines.row + line->end; below++) {
        if (below->n == 0 || !case_keeps(c, p, below))
            continue;
        text_add(o, joint);
        out_tokens(o, source_start(src, below), &src->tokens.row[below->first + below->n]);
        joint = is_block && src->tokens.row[below->first + below->n - 1].kind != T_COLON ? "; " : " ";
    }
}

const char *compiled_step_text(const struct compiled *c, const struct instr *k, struct arena *a)
{
    struct protocol_place place = scenario_protocol_at(c->scenario, k->origin);
    const struct source *src = place.line != 0 ? place.protocol->src : &unexpanded(c->scenario)->src;
    const struct line *line = source_line(src, place.line != 0 ? place.line : k->line);
    if (line == NULL)
        return "";
    const struct token *from = source_start(src, line), *to = find_colon(from);
    while (to->kind == T_COLON && to[1].kind != T_END &&
           !(k->op == OP_UNLESS && token_is(from + token_is(from, "else"), "if"))) {
        from = skip_filters(to + 1);
        to = find_colon(from);
    }
    from += token_is(from, "else");
    from += token_is(from, "if") || token_is(from, "require");
    struct text o = {0};
    bool is_script = token_is(from, "script") && to->kind == T_COLON;
    out_tokens(&o, from, to + is_script);
    if (to->kind == T_END || is_script)
        add_continuations(&o, c, place.line != 0 ? place.protocol : NULL, src, line, is_script);
    return text_to_arena(&o, a);
}
