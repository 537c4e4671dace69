/* SPDX-License-Identifier: MIT
 *
 * print.c - the canonical form: the file's own lines, in their order, evenly spaced.
 *
 * Two spaces a depth; one space between words, none around '.', '/' and '..'; durations in their
 * simplest form; one blank line at most; comments kept. A '/' between spaces keeps them, for it may divide.
 * It walks tokens and knows no word, so there is
 * nothing in the language that it could forget.
 */
#include "scenarios/src/language/syntax/print.h"

#include <string.h>

static void out_string(struct text *o, const char *text)
{
    text_add(o, "\"");
    for (; *text != '\0'; text++) {
        if (*text == '"' || *text == '\\')
            text_add(o, "\\");
        text_bytes(o, text, 1);
    }
    text_add(o, "\"");
}

void out_token(struct text *o, const struct token *t)
{
    char duration[48];
    if (t->kind == T_STRING) {
        out_string(o, t->text);
    } else if (t->kind == T_DURATION) {
        duration_format(t->value, duration, sizeof duration);
        text_add(o, duration);
    } else {
        text_add(o, t->text);
    }
}

static bool glues_left(uint8_t kind)
{
    return kind == T_COLON || kind == T_COMMA || kind == T_DOT || kind == T_DOTS || kind == T_SLASH ||
           kind == T_CLOSE || kind == T_RPAREN || kind == T_END;
}

static bool glues_right(uint8_t kind)
{
    return kind == T_DOT || kind == T_DOTS || kind == T_SLASH || kind == T_OPEN || kind == T_LPAREN;
}

static bool is_sign(const struct token *t) { return (t->kind == T_MINUS || t->kind == T_PLUS) && t->glued; }

static bool is_division(const struct token *t) { return t->kind == T_SLASH && !t->glued && !t[-1].glued; }

/* `1 .2` must not become 1.2 */
static bool would_be_fraction(const struct token *t)
{
    return t->kind == T_NUMBER && t[1].kind == T_DOT && t[2].text[0] >= '0' && t[2].text[0] <= '9';
}

void out_tokens(struct text *o, const struct token *from, const struct token *to)
{
    for (const struct token *t = from; t < to; t++) {
        out_token(o, t);
        if (t + 1 == to)
            break;
        bool divides = (t > from && is_division(t)) || is_division(t + 1);
        if (divides || (t + 2 < to && would_be_fraction(t)) ||
            (!glues_right(t->kind) && !glues_left(t[1].kind) && !is_sign(t) && !opens_index(t + 1) &&
             !is_min_or_max(t)))
            text_add(o, " ");
    }
}

const char *tokens_text(struct arena *a, const struct token *from, const struct token *to)
{
    struct text o = {0};
    out_tokens(&o, from, to);
    return text_to_arena(&o, a);
}

void out_line_begin(struct text *o, const struct line *line)
{
    if (line->blank_before)
        text_add(o, "\n");
    for (uint32_t i = 0; i < line->depth; i++)
        text_add(o, "  ");
}

void out_line_end(struct text *o, const struct line *line)
{
    if (line->n > 0 && line->comment != NULL)
        text_add(o, "  ");
    if (line->comment != NULL)
        text_add(o, line->comment);
    text_add(o, "\n");
}

void out_line(struct text *o, const struct source *src, const struct line *line)
{
    const struct token *first = &src->tokens.row[line->first];
    out_line_begin(o, line);
    if (line->n > 0)
        out_tokens(o, first, first + line->n);
    out_line_end(o, line);
}

uint32_t out_lines(struct text *o, const struct source *src, uint32_t first, uint32_t end)
{
    uint32_t n = 0;
    for (uint32_t i = first; i < end; i++) {
        struct line line = src->lines.row[i];
        line.blank_before = i > first && line.blank_before;
        n += line.blank_before ? 2 : 1;
        out_line(o, src, &line);
    }
    return n;
}

const struct token *line_setting(const struct scenario *s, const struct line *line)
{
    const struct token *t = line_start(s, line), *found = NULL;
    bool is_param = line->depth == 0 && token_is(t, "param") && t[1].kind != T_END && t[2].kind == T_EQ;
    for (uint32_t i = 0; is_param && i < s->setting_values.n; i++)
        if (strcmp(s->settings[i].name, t[1].text) == 0)
            found = &s->setting_values.row[i];
    return found;
}

void out_setting(struct text *o, const struct token *value)
{
    struct token positive = *value;
    text_add(o, value->value < 0 ? "-" : "");
    positive.value = value->value < 0 ? -value->value : value->value;
    out_token(o, &positive);
}

char *scenario_print(const struct scenario *s, size_t *length)
{
    struct text o = {0};
    s = unexpanded(s);
    for (uint32_t i = 0; i < s->src.lines.n; i++)
        if (!s->src.lines.row[i].implied)
            out_line(&o, &s->src, &s->src.lines.row[i]);
    return text_detach(&o, length);
}

/* --- what a file means ---------------------------------------------------------------------------- */

/* The title with the lines below it, and the questions and tests of a class. */
static bool is_for_readers(const struct scenario *s, const struct line *line)
{
    const struct token *word = line_start(s, line);
    return line->depth == 0 && (token_is(word, "scenario") || token_is(word, "ask") || token_is(word, "test")) &&
           !line_is_program(s, line);
}

/* Such a line changes no search. The older names of its kind are a part of hashes that saved searches hold. */
static bool only_confirms(const struct scenario *s, const struct line *line)
{
    const struct token *word = line_start(s, line);
    return line->depth == 0 && token_is(word, "ignore") && token_is(word + 1, "rule") &&
           (token_is(word + 2, "no-skipped-work") || token_is(word + 2, "no-late-effect") ||
            token_is(word + 2, "no-endless-outage") || token_is(word + 2, "exact-polls") ||
            token_is(word + 2, "every-round") || token_is(word + 2, "rolling-update"));
}

static uint64_t hash_lines(const struct scenario *s, uint64_t h)
{
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->n == 0)
            continue;
        if (is_for_readers(s, line) || only_confirms(s, line)) {
            i = line->end - 1;
            continue;
        }
        const struct token *word = line_start(s, line), *first = line_token(s, line, 0);
        bool described = line->depth == 0 && (token_is(word, "rule") || is_gate_word(word)) &&
                         !line_is_program(s, line);
        struct text o = {0};
        out_tokens(&o, first, first + line->n - (described && first[line->n - 1].kind == T_STRING));
        h = hash_step(hash_step(h, line->depth), o.failed ? 0 : hash_bytes(o.bytes, o.n));
        text_free(&o);
        if (o.failed)
            return 0;
    }
    return h | 1;
}

uint64_t scenario_meaning(const struct scenario *s)
{
    uint64_t h = hash_lines(unexpanded(s), 0);
    return h == 0 || s->written == NULL ? h : hash_lines(s, h);
}
