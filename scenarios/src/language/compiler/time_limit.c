/* SPDX-License-Identifier: MIT
 *
 * time_limit.c - parses the time limit `within D` at the end of a request.
 *
 * take_with_time_limit() removes the clause from the tokens, lets the step's own parser read the rest, and then sets
 * the limit in the emitted instructions. So those parsers need not know the clause.
 *
 * A column may be called `within`, so `set a 1 within 5s` is ambiguous. After a comma, it is always a time limit.
 * Otherwise the whole file decides, and c->within_is caches the answer:
 *
 *     WITHIN_COLUMN        a column, because some line clearly uses the word as a name
 *     WITHIN_KEYWORD       else a limit, if the file has syntax that version 0.1 refused
 *     WITHIN_AS_RELEASED   else a column, as version 0.1 reads it, with a warning
 */
#include "model/plan/within.h"
#include "scenarios/src/language/compiler/compile.h"
#include "scenarios/src/language/syntax/server_words.h"

enum { WITHIN_UNKNOWN, WITHIN_KEYWORD, WITHIN_COLUMN, WITHIN_AS_RELEASED };

static bool is_among(const struct token *t, const char *const *words)
{
    while (*words != NULL && !token_is(t, *words))
        words++;
    return *words != NULL;
}

static bool says_within(const struct token *t)
{
    while (t->kind != T_END && !token_is(t, "within"))
        t++;
    return t->kind != T_END;
}

/* Whether this file parses the step's limit. `acquire`, `claim` and `ping` parse their own `within`. */
static bool is_request(const struct token *step)
{
    if (token_is(step, "wait"))
        return token_is(&step[1], "for");
    const uint32_t op = step->kind == T_WORD ? op_of_word(step->text) : NONE32;
    return op != NONE32 && op_table[op].properties & TAKES_LIMIT;
}

/* t is at a `within`. If a duration follows and ends the step, returns the token behind that duration. Returns NULL
 * otherwise, or if t stands where a column or an operand is expected. */
static const struct token *limit_end(const struct token *t)
{
    static const char *const before_column[] = {"set", "where", "and", "or", "not", NULL};
    uint8_t before = t[-1].kind;
    if ((is_among(t - 1, before_column) && !t[-1].is_job) ||
        (before > T_COMMA && before != T_CLOSE && before != T_RPAREN))
        return NULL;
    do {
        for (t++; t->kind == T_LPAREN;)
            t++;
        if (t->kind != T_WORD && t->kind != T_NUMBER && t->kind != T_DURATION)
            return NULL;
        for (t++; t->kind == T_RPAREN;)
            t++;
    } while (is_operator(t));
    return t->kind == T_END || t->kind == T_COLON || token_is(t, "as") ? t : NULL;
}

static bool line_names_column(const struct token *start, bool has_replicas)
{
    bool declares = token_is(start, "row") || token_is(start, "as");
    for (const struct token *t = start; t->kind != T_END; t++) {
        if (!token_is(t, "within") || t[-1].kind == T_SLASH ||
            (has_replicas && t - start >= 2 && token_is(t - 2, "needs")))
            continue;
        bool first_of_insert = t - start >= 4 && token_is(t - 4, "insert");
        bool no_time = (t[1].kind == T_NUMBER && !is_operator(t + 2)) || token_is(t + 1, "now") ||
                       token_is(t + 1, "me");
        if (declares || first_of_insert || no_time || limit_end(t) == NULL)
            return true;
    }
    return false;
}

/* True only of lines that version 0.1 refused. */
static bool line_has_newer_syntax(const struct line *line, const struct token *start)
{
    if (line->depth > 0 && (token_is(start, "to") || token_is(start, "transaction")) && start[1].kind == T_WORD &&
        start[2].kind == T_COLON)
        return true;
    if (start->origin != 0 ||
        (line->depth > 0 && token_is(start, "on") && (token_is(start + 1, "ok") || token_is(start + 1, "failure")) &&
         (start[2].kind == T_COLON || start[2].kind == T_COMMA)))
        return true;
    for (const struct token *t = start; t->kind != T_END; t++)
        if ((t->kind == T_SLASH && t[1].kind == T_OPEN) || (t->kind != T_DOT && t[1].kind == T_STAR))
            return true;
    return false;
}

static uint8_t meaning_in_file(const struct scenario *s)
{
    bool has_replicas = source_has_replicas(&s->src);
    uint8_t meaning = has_replicas ? WITHIN_KEYWORD : WITHIN_AS_RELEASED;
    for (const struct line *line = s->src.lines.row + 1; line < LIST_END(&s->src.lines); line++) {
        if (line->n > 0 && line_names_column(line_start(s, line), has_replicas))
            return WITHIN_COLUMN;
        if (line->n > 0 && line_has_newer_syntax(line, line_start(s, line)))
            meaning = WITHIN_KEYWORD;
    }
    return meaning;
}

static bool is_column(struct compile *c, const struct token *t)
{
    if (t[-1].kind == T_COMMA)
        return false;
    if (c->within_is == WITHIN_UNKNOWN)
        c->within_is = meaning_in_file(c->s);

    return c->within_is != WITHIN_KEYWORD;
}

static const struct token *find_limit(struct compile *c, const struct token *step)
{
    bool among_columns = token_is(step, "update") || token_is(step, "insert");
    for (const struct token *t = step + 1; t->kind != T_END; t++) {
        among_columns = among_columns && !token_is(t, "where") && !token_is(t, "as") && !token_is(t, "for");
        if (token_is(t, "within") && limit_end(t) != NULL && !(among_columns && is_column(c, t)))
            return t;
    }
    return NULL;
}

const struct token *without_time_limit(struct compile *c, const struct token *step, const struct token **limit)
{
    *limit = says_within(step) && is_request(step) ? find_limit(c, step) : NULL;
    if (*limit == NULL)
        return step;
    LIST(struct token) rest = {0};
    for (const struct token *t = step;; t++) {
        if (t == *limit || (t->kind == T_COMMA && t + 1 == *limit))
            t = limit_end(*limit);
        *LIST_ADD(c->arena, &rest) = *t;
        if (t->kind == T_END)
            return c->arena->failed ? step : rest.row;
    }
}

/* A `param` may be called `forever`. */
static ns take_limit(struct compile *c, const struct token *step, uint32_t start)
{
    if (!at_word(c, "forever") || peek_literal(c) != NULL)
        return take_duration(c, 1);
    bool connects = token_is(step, "open") && c->opens.n > 0 && c->opens.row[c->opens.n - 1].ttl == 0;
    if (!connects && (c->code.n == start || c->code.row[c->code.n - 1].statement == NONE32 || token_is(step, "wait")))
        complain(c, c->t, "only a statement on rows, or an 'open' without 'ttl', can wait forever; give a duration");
    c->t++;
    return WITHIN_FOREVER;
}

void take_with_time_limit(struct compile *c, word_handler take)
{
    const struct token *limit, *step = without_time_limit(c, c->t, &limit);
    uint32_t start = c->code.n;
    if (c->within_is == WITHIN_AS_RELEASED && c->checks != NULL &&
        (token_is(step, "update") || token_is(step, "insert")))
        for (const struct token *t = step; t->kind != T_END; t++)
            if (token_is(t, "within") && limit_end(t) != NULL)
                diag_warn(c->checks->warnings, DIAG_WARNING, token_place(t),
                          "this sets a column named 'within'; for a time limit, put a comma before it");
    c->t = step;
    take(c);
    if (limit == NULL || c->bad)
        return;
    const struct token *end = c->t;
    c->t = limit + 1;
    ns within = take_limit(c, step, start);
    if (c->t != limit_end(limit))
        complain_expected(c, "the end of the line");
    c->t = end;
    for (uint32_t i = start; i < c->code.n; i++)
        c->code.row[i].within = within;
}
