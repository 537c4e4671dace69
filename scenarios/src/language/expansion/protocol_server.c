/* SPDX-License-Identifier: MIT
 *
 * protocol_server.c - expands `server NAME PROTOCOL ...`. expand.h defines the words.
 *
 * `server db raft replicas 3` becomes a plain `server db` with options below it: first those of the protocol's own
 * `server` lines, which have no name, and then those among the user's arguments. In the protocol, `replicas` is bound
 * to the names db.1 to db.3, and `replica.agent:` becomes `db.1.agent, db.2.agent, db.3.agent:`.
 */
#include "scenarios/src/language/expansion/expand.h"

bool is_nameless_server(const struct token *t)
{
    return token_is(t, "server") && (t[1].kind == T_END || server_option_at(&t[1]) != SERVER_OPTIONS);
}

static void bind_replicas(struct expander *x, struct instance *of, const struct token *count)
{
    struct name_list list = {0};
    if (count->kind != T_NUMBER)
        diag_add(x->diags, token_place(count),
                 "expected a number, as in replicas 3; with a protocol it cannot be a param");
    /* The compiler reports a number that is out of range. */
    for (int64_t i = 1; (i == 1 || i <= count->value) && i <= REPLICAS_MAX && expander_ok(x); i++)
        *LIST_ADD(x->arena, &list.names) = (struct token){.kind = T_WORD,
                                                          .text = inner_name(x, of, expander_text(x, "%d", (int)i))};
    bind_tokens(x, &of->scope, "replicas", BIND_NAMES, (struct tokens){list.names.row, list.names.n});
}

const struct token *take_server_argument(struct expander *x, struct instance *of, const struct token *t)
{
    const struct token *end = server_option_end(t);
    if (token_is(t, "replicas"))
        bind_replicas(x, of, &t[1]);
    *LIST_ADD(x->arena, &of->options) = (struct tokens){t, (uint32_t)(end - t)};
    return end;
}

bool has_server_option(const struct instance *of, const char *word)
{
    for (uint32_t i = 0; i < of->options.n; i++)
        if (token_is(of->options.row[i].first, word))
            return true;
    return false;
}

void check_server_arguments(struct expander *x, const struct instance *of)
{
    if (expander_ok(x) && binding_find(of->scope, "replicas") == NULL)
        diag_add(x->diags, token_place(of->scope.site), "%s needs 'replicas', as in server %s %s replicas 3",
                 of->protocol->name, of->name->text, of->protocol->name);
}

/* Each option keeps its own line, so that an error points at it. */
void put_server(struct expander *x, const struct instance *of)
{
    const struct protocol *p = of->protocol;
    struct scope user = {.src = x->user, .filters = of->scope.filters};
    line_open(x, user, of->name);
    put_word(x, "server");
    put_token(x, *of->name);
    line_close(x);
    if (expander_ok(x))
        x->out.lines.row[x->out.lines.n - 1].of_server = 1;
    for (uint32_t i = p->body; i < p->end && expander_ok(x); i = p->src->lines.row[i].end) {
        const struct line *line = &p->src->lines.row[i];
        const struct token *t = source_start(p->src, line);
        struct scope in = scope_below(of->scope);
        if (is_nameless_server(t) && take_filters(x, &in, p->src, line)) {
            if (t[1].kind != T_END)
                copy_statement(x, in, line, &t[1]);
            else
                copy_lines(x, in, i + 1, line->end);
        }
    }
    for (uint32_t i = 0; i < of->options.n && expander_ok(x); i++) {
        struct tokens option = of->options.row[i];
        line_open(x, scope_below(user), option.first);
        put_replaced(x, user, option.first, option.first + option.n);
        line_close(x);
    }
}

bool put_server_part(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    if (!in.instance->protocol->is_server || in.depth > 0 || !token_is(start, "replica"))
        return false;
    bool named = start[1].kind == T_DOT && start[2].kind == T_WORD;
    const struct token *colon = &start[named ? 3 : 1];
    const struct binding *replicas = binding_find(in.instance->scope, "replicas");
    if (colon->kind != T_COLON || replicas == NULL)
        return false;
    line_open(x, in, start);
    for (uint32_t i = 0; i < replicas->value.n; i++) {
        if (i > 0)
            put_text(x, ",");
        put_word(x, replicas->value.first[i].text);
        if (named)
            put_text(x, expander_text(x, ".%s", start[2].text));
    }
    put_text(x, ":");
    line_close(x);
    copy_body(x, scope_below(in), line, colon);
    return true;
}
