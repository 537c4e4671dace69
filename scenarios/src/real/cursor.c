/* SPDX-License-Identifier: MIT
 *
 * cursor.c - takes words, durations and names off a line of a file with `runs`.
 */
#include "scenarios/src/real/real_part.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static void skip_line(struct cursor *c)
{
    c->failed = true;
    while (c->at->kind != T_END)
        c->at++;
}

void cursor_fail(struct cursor *c, const struct token *where, const char *format, ...)
{
    char text[sizeof c->diags->row->text];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (!c->failed)
        diag_add(c->diags, token_place(where), "%s", text);
    skip_line(c);
}

void cursor_expected(struct cursor *c, const char *what)
{
    if (c->at->kind == T_END)
        cursor_fail(c, c->at, "expected %s, but the line ends here", what);
    else
        cursor_fail(c, c->at, "expected %s, not '%.60s'", what, c->at->text);
}

bool cursor_sees(const struct cursor *c, const char *word)
{
    return c->at->kind != T_STRING && c->at->kind != T_END && strcmp(c->at->text, word) == 0;
}

bool cursor_takes(struct cursor *c, const char *word)
{
    bool sees = cursor_sees(c, word);
    c->at += sees;
    return sees;
}

void cursor_need(struct cursor *c, const char *word)
{
    char quoted[40];
    (void)snprintf(quoted, sizeof quoted, "'%s'", word);
    if (!cursor_takes(c, word))
        cursor_expected(c, quoted);
}

uint32_t cursor_choice(struct cursor *c, const char *what, const char *const *words)
{
    char expected[200];
    uint32_t n = 0;
    size_t length = (size_t)snprintf(expected, sizeof expected, "a %s: ", what);
    for (; words[n] != NULL; n++) {
        if (cursor_takes(c, words[n]))
            return n;
        length = append_text(expected, sizeof expected, length, n == 0 ? "" : words[n + 1] == NULL ? " or " : ", ");
        length = append_text(expected, sizeof expected, length, words[n]);
    }
    if (c->at->kind != T_WORD)
        cursor_expected(c, expected);
    else if (!c->failed)
        diag_unknown(c->diags, token_place(c->at), what, c->at->text, words, n);
    skip_line(c);
    return 0;
}

const struct token *cursor_token(struct cursor *c, enum token_kind kind, const char *what)
{
    if (c->at->kind == kind)
        return c->at++;
    cursor_expected(c, what);
    return c->at;
}

ns cursor_duration(struct cursor *c) { return cursor_token(c, T_DURATION, "a duration such as 30s")->value; }

/* The name of a cluster stands for its replicas. 0: it is no name. */
static uint32_t find_nodes(const struct cursor *c)
{
    for (uint32_t i = 0; i < c->plan->n_nodes; i++)
        if (cursor_sees(c, c->plan->node[i].name))
            return 1U << i;
    for (uint32_t i = 0; i < c->plan->n_clusters; i++)
        if (cursor_sees(c, c->plan->cluster[i].name))
            return c->plan->cluster[i].replicas;
    return 0;
}

uint32_t cursor_node(struct cursor *c)
{
    const char *names[REAL_NODES_MAX + 1] = {0};
    for (uint32_t i = 0; i < c->plan->n_nodes; i++)
        names[i] = c->plan->node[i].name;
    return cursor_choice(c, "node or server", names);
}

/* A word that is no name ends the list if the language has it there. Otherwise it is a misspelt name. */
bool cursor_ends_list(const struct cursor *c)
{
    static const char *const words[] = {"for", "up", "by", "jumps", "holding", "losing", "within", "process", "after"};
    bool is_known = false;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        is_known |= cursor_sees(c, words[i]);
    if (c->at->kind == T_WORD && c->at[1].kind == T_STRING) /* `process "NAME"` */
        return true;
    return c->at->kind != T_WORD || (is_known && find_nodes(c) == 0);
}

uint32_t cursor_nodes(struct cursor *c)
{
    uint32_t nodes = 0;
    do {
        uint32_t named = find_nodes(c);
        c->at += named != 0;
        nodes |= named != 0 ? named : 1U << cursor_node(c);
    } while (!cursor_ends_list(c));
    return nodes;
}

const char *cursor_written(struct cursor *c, const struct token *from)
{
    if (c->at <= from)
        return "";
    const char *line = c->source.text + c->source.starts.row[from->line - 1];
    const struct token *last = c->at - 1;
    return arena_text(&c->plan->arena, line + from->column - 1, last->column + last->length - from->column);
}

bool cursor_has_room(struct cursor *c, uint32_t n, uint32_t most, const char *what)
{
    if (n >= most)
        cursor_fail(c, c->at->kind == T_END ? c->first : c->at, "too many %s; the limit is %u", what, (unsigned)most);
    return !c->failed;
}
