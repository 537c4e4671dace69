/* SPDX-License-Identifier: MIT
 *
 * protocol_change.c - one part of a protocol, replaced in the user's file:
 *
 *     lock leader redis-nx ttl 30s
 *       [today] to release: update keys/lock set value none
 *
 * A part is an action or a thread, and is known by the words before its colon. The new lines can use the protocol's
 * parameters, tables and variables.
 */
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/print.h"

bool is_change(const struct token *start) { return find_colon(start)->kind == T_COLON; }

static bool same_head(const struct token *a, const struct token *b)
{
    for (; a->kind == b->kind && a->kind != T_END && strcmp(a->text, b->text) == 0; a++, b++)
        if (a->kind == T_COLON)
            return true;
    return false;
}

void add_change(struct expander *x, struct instance *of, const struct line *line)
{
    const struct protocol *p = of->protocol;
    const struct token *head = source_start(x->user, line);
    LIST(const char *) heads = {0};
    for (uint32_t i = 0; i < of->changes.n; i++)
        if (same_head(head, source_start(x->user, of->changes.row[i])))
            diag_add(x->diags, token_place(head), "this part is replaced twice in one case; remove one");
    for (uint32_t i = p->body; i < p->end; i = p->src->lines.row[i].end) {
        const struct token *part = source_start(p->src, &p->src->lines.row[i]);
        if (same_head(head, part)) {
            *LIST_ADD(x->arena, &of->changes) = line; /* NOLINT(bugprone-sizeof-expression): a list of pointers */
            x->s->changes_protocol = true;
            return;
        }
        if (is_change(part) && !token_is(part, "for"))
            *LIST_ADD(x->arena, &heads) = tokens_text(x->arena, part, find_colon(part));
    }
    diag_unknown(x->diags, token_place(head), expander_text(x, "part of %s", p->name),
                 tokens_text(x->arena, head, find_colon(head)), heads.row, heads.n);
}

const struct line *changed_part(struct expander *x, struct scope *in, const struct line *line)
{
    for (uint32_t i = 0; i < in->instance->changes.n; i++) {
        const struct line *change = in->instance->changes.row[i];
        if (!same_head(source_start(x->user, change), source_start(in->src, line)))
            continue;
        in->src = x->user;
        in->replaced = line;
        return change;
    }
    return line;
}

/* Only the filters of the protocol's line apply here. Those of a replacement were used when the instance was made. */
void copy_part(struct expander *x, struct scope in, const struct line *line)
{
    if (line->n == 0 || !take_filters(x, &in, in.src, line)) {
        if (in.depth > 0)
            put_empty_line(x, in);
        return;
    }
    line = changed_part(x, &in, line);
    expand_statement(x, in, line, source_start(in.src, line));
}
