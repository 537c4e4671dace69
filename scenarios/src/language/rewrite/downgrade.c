/* SPDX-License-Identifier: MIT
 *
 * downgrade.c - guesses the file of language 1 that upgrade.c has rewritten, so that its saved search still opens.
 *
 * An upgrade forgets two things: where some words stood behind `without`, and whether an `at end:` line named all cases
 * already. Each guess is one choice of both. The caller knows the right one by its hash.
 */
#include "scenarios/src/language/syntax/print.h"

#include <string.h>

struct guess {
    const struct scenario *s, *written;
    uint64_t rest; /* the guess's number in mixed radix; choose() takes off one digit */
    struct text out;
};

static uint32_t choose(struct guess *g, uint32_t n)
{
    uint32_t choice = (uint32_t)(g->rest % n);
    g->rest /= n;
    return choice;
}

/* Writes the `without` clause. Its words have kept their order, and each dropped gate gets a guessed position. */
static void add_without(struct guess *g, const struct token *from, const struct token *to, uint32_t dropped)
{
    const char *names[GATES_MAX];
    uint32_t n = 0;
    while (from < to && !token_is(from, "without"))
        from++;
    for (const struct token *t = from + 1; t < to && !token_is(t, "with") && n < GATES_MAX; t++)
        names[n++] = t->text;
    for (uint32_t gate = 0; gate < GATES_MAX && n < GATES_MAX; gate++) {
        if (!(dropped >> gate & 1))
            continue;
        uint32_t behind = choose(g, n + 1), at = n - behind;
        memmove(&names[at + 1], &names[at], behind * sizeof *names);
        names[at] = scenario_gate_name(g->s, gate);
        n++;
    }
    for (uint32_t i = 0; i < n; i++) {
        text_add(&g->out, i == 0 ? " without " : " ");
        text_add(&g->out, names[i]);
    }
}

/* Writes the `with` clause without its gates. A clock, a mode or a rule's bound remains. */
static void add_with(struct guess *g, const struct token *from, const struct token *to)
{
    const char *before = " with ";
    while (from < to && !token_is(from, "with"))
        from++;
    for (const struct token *t = from + 1; t < to && !token_is(t, "without"); t++) {
        if (t->kind == T_WORD && gate_find(&g->s->own_gates, t->text) >= 0)
            continue;
        text_add(&g->out, before);
        out_token(&g->out, t);
        before = " ";
    }
}

/* Writes the beginning of a `case` line. Returns the first token that the caller must still copy. */
static const struct token *add_case(struct guess *g, uint32_t i, const struct token *first)
{
    const struct case_row *row = &g->s->cases.row[i];
    const struct token *result = &g->written->src.tokens.row[g->written->cases.row[i].result];
    if (row->without_all)
        return first;
    out_tokens(&g->out, first, first + 2);
    add_without(g, first + 2, result,
                gates_of_user(g->s) & ~row->without & ~row->with & ~(row->to_mend ? 0 : row->idle));
    add_with(g, first + 2, result);
    text_add(&g->out, result->kind == T_END ? "" : " ");
    return result;
}

static bool begins_with_all_cases(const struct scenario *s, const struct line *line)
{
    const struct token *first = line_token(s, line, 0), *start = line_start(s, line);
    uint32_t n = s->cases.n;
    if (line->depth > 0 || !token_is(start, "at") || !token_is(start + 1, "end") || start - first < (ptrdiff_t)n + 2)
        return false;
    for (uint32_t i = 0; i < n; i++)
        if (!token_is(&first[i + 1], s->cases.row[i].name))
            return false;
    return first[n + 1].kind == T_CLOSE;
}

char *scenario_downgrade(const struct scenario *s, uint32_t guess, size_t *length)
{
    struct guess g = {.s = s, .written = unexpanded(s), .rest = guess};
    const struct source *src = &g.written->src;
    uint32_t named_before = NONE32;
    for (uint32_t i = 0, next_case = 0; i < src->lines.n; i++) {
        const struct line *line = &src->lines.row[i];
        bool is_case = next_case < s->cases.n && i == g.written->cases.row[next_case].line;
        if (line->n == 0) {
            out_line(&g.out, src, line);
            continue;
        }
        const struct token *from = line_token(g.written, line, 0), *to = from + line->n;
        out_line_begin(&g.out, line);
        if (i == g.written->version) {
            text_add(&g.out, "fencepost 1");
            from = to;
        } else if (is_case) {
            from = add_case(&g, next_case++, from);
        } else if (begins_with_all_cases(g.written, line)) {
            named_before = named_before == NONE32 ? choose(&g, 2) : named_before;
            from += named_before == 1 ? 0 : s->cases.n + 2;
        }
        out_tokens(&g.out, from, to);
        out_line_end(&g.out, line);
    }
    if (g.rest == 0)
        return text_detach(&g.out, length);
    text_free(&g.out);
    return NULL;
}
