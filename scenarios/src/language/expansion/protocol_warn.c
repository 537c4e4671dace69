/* SPDX-License-Identifier: MIT
 *
 * protocol_warn.c - expands a protocol's `warn` lines (see expand.h). They warn of an argument, and may correct it with
 * a line such as `set ttl to 20s if ttl < 20s`.
 *
 * An argument may be a `param`, whose value only the compiler knows. So a parameter that a `set` line names becomes a
 * param of its own, such as `db.ttl`. A line `given db.ttl VALUE` gives it the user's value, and
 * declarations/warn.c does the rest.
 */
#include "scenarios/src/language/expansion/expand.h"

/* The parameter of `set PARAMETER to ...`. NULL: the line is wrong. */
static const struct parameter *corrected_by(const struct protocol *p, const struct line *line)
{
    const struct token *t = source_start(p->src, line);
    const struct parameter *row = token_is(t, "set") ? parameter_find(p, t[1].text) : NULL;
    return row != NULL && row->kind == BIND_DURATION && !row->optional ? row : NULL;
}

static bool is_corrected(const struct protocol *p, const struct parameter *row)
{
    const struct line *lines = p->src->lines.row;
    for (uint32_t i = p->body; i < p->end; i = lines[i].end)
        for (uint32_t k = i + 1; k < lines[i].end && is_warn_line(source_start(p->src, &lines[i])); k++)
            if (corrected_by(p, &lines[k]) == row)
                return true;
    return false;
}

void bind_corrected(struct expander *x, struct instance *of)
{
    const struct protocol *p = of->protocol;
    of->given = of->scope.bindings;
    for (const struct parameter *row = p->parameters.row; row < LIST_END(&p->parameters); row++)
        if (is_corrected(p, row))
            bind_word(x, &of->scope, row->name, BIND_DURATION, expander_text(x, "%s.%s", of->name->text, row->name));
}

void put_given_values(struct expander *x, const struct instance *of)
{
    const struct protocol *p = of->protocol;
    for (uint32_t i = 0; i < p->parameters.n && expander_ok(x); i++) {
        const struct binding *now = binding_find(of->scope, p->parameters.row[i].name);
        const struct binding *given = binding_find((struct scope){.bindings = of->given}, p->parameters.row[i].name);
        if (given == NULL || now == given)
            continue;
        line_open(x, of->scope, source_start(p->src, &p->src->lines.row[p->line]));
        put_word(x, "given");
        put_token(x, *now->value.first);
        put_token(x, *given->value.first);
        line_close(x);
        if (expander_ok(x))
            x->out.lines.row[x->out.lines.n - 1].of_warning = 1;
    }
}

bool put_warning(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    uint32_t first = x->out.lines.n;
    if (in.depth > 0 || !is_warn_line(start))
        return false;
    for (const struct line *below = line + 1; below < in.src->lines.row + line->end; below++)
        if (below->n > 0 && corrected_by(in.instance->protocol, below) == NULL)
            diag_add(x->diags, scope_place(x, in, source_start(in.src, below)),
                     "expected 'set' and a DURATION parameter that has a value, as in set ttl to 20s if ttl < 20s");
    copy_statement(x, in, line, start);
    if (expander_ok(x))
        x->out.lines.row[first].of_warning = 1;
    return true;
}
