/* SPDX-License-Identifier: MIT
 *
 * server_words.c - see server_words.h.
 */
#include "scenarios/src/language/syntax/server_words.h"

#include "scenarios/src/language/syntax/tree.h"

const char *const server_option_words[SERVER_OPTIONS] = {
    "keepalive", "probe", "idle",  "lock-wait", "ordered", "replicas", "async",  "sync",    "quorum",
    "fallback",  "needs", "reads", "lag",       "restart", "dns",      "sticky", "diskless"};

enum server_option server_option_at(const struct token *t)
{
    uint32_t option = 0;
    while (option < SERVER_OPTIONS && !token_is(t, server_option_words[option]))
        option++;
    return (enum server_option)option;
}

const struct token *server_option_end(const struct token *t)
{
    enum server_option option = server_option_at(t++);
    bool value_is_due = option != OPTION_ASYNC && option != OPTION_QUORUM && option != OPTION_STICKY &&
                        option != OPTION_ORDERED && option != OPTION_DISKLESS;
    for (; t->kind != T_END && (value_is_due || t->kind != T_WORD || token_is(t, "within")); t++)
        value_is_due = is_operator(t) || t->kind == T_LPAREN || token_is(t, "within");
    return t;
}

static bool is_param(const struct source *src, const struct token *name)
{
    for (uint32_t i = 0; name->kind == T_WORD && i < src->lines.n; i++) {
        if (src->lines.row[i].n == 0)
            continue;
        const struct token *t = skip_filters(&src->tokens.row[src->lines.row[i].first]);
        if (token_is(t, "param") && token_is(&t[1], name->text))
            return true;
    }
    return false;
}

/* A machine, a lock or a param may be called `replicas`. */
bool says_replicas(const struct source *src, const struct token *t)
{
    return token_is(t, "replicas") && !token_is(&t[-1], "at") && !token_is(&t[-1], "by") && t[-1].kind != T_EQ &&
           (t[1].kind == T_NUMBER || is_param(src, &t[1]));
}

static bool statement_has_replicas(const struct source *src, const struct line *head, const struct token *options)
{
    for (const struct line *line = head; line < src->lines.row + head->end; line++) {
        if (line->n == 0)
            continue;
        for (const struct token *t = line == head ? options : &src->tokens.row[line->first]; t->kind != T_END; t++)
            if (says_replicas(src, t))
                return true;
    }
    return false;
}

bool source_has_replicas(const struct source *src)
{
    if (interner_find(&src->words, "replicas", strlen("replicas")) == UINT32_MAX)
        return false;
    for (uint32_t i = 0; i < src->lines.n; i++) {
        const struct line *line = &src->lines.row[i];
        const struct token *t = line->n == 0 ? NULL : skip_filters(&src->tokens.row[line->first]);
        if (t == NULL || !(token_is(t, "server") || token_is(t, "store")) || t[1].kind != T_WORD ||
            src->tokens.row[line->first + line->n - 1].kind == T_COLON)
            continue;
        if (statement_has_replicas(src, line, &t[2]))
            return true;
        i = line->end > i ? line->end - 1 : i;
    }
    return false;
}
