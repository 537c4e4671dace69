/* SPDX-License-Identifier: MIT
 *
 * step_text.c - the text of a compiled instruction, as the user or the protocol's author wrote it.
 */
#include <stdlib.h>

#include "scenarios/language/expansion/expand.h"
#include "scenarios/language/syntax/print.h"

/* Only the expanded file knows what the words in brackets mean. There a protocol's lines have other numbers. */
static bool case_keeps(const struct compiled *c, const struct line *line)
{
    const struct scenario *s = c->scenario;
    const struct line *expanded = source_line(&s->src, line->number);
    const struct gates_off off = {c->model.off_for_some, c->model.off_for_all};
    return expanded != NULL && line_kept(s, expanded, (uint32_t)scenario_case_find(s, c->name), off);
}

/* The lines below a statement, such as its `where`. A protocol's keep their brackets. */
static void add_continuations(struct out *o, const struct compiled *c, const struct source *src,
                              const struct line *line, bool of_protocol)
{
    for (const struct line *below = line + 1; below < src->lines.row + line->end; below++) {
        const struct token *first = &src->tokens.row[below->first];
        if (below->n == 0 || (!of_protocol && !case_keeps(c, below)))
            continue;
        out_text(o, " ");
        out_tokens(o, of_protocol ? first : skip_filters(first), first + below->n);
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
    struct out o = {0};
    out_tokens(&o, from, to);
    if (to->kind == T_END)
        add_continuations(&o, c, src, line, place.line != 0);
    const char *text = arena_text(a, o.text == NULL ? "" : o.text, o.n);
    a->failed |= o.failed;
    free(o.text);
    return text;
}
