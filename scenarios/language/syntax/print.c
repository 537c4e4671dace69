/* SPDX-License-Identifier: MIT
 *
 * print.c - the canonical form: the file's own lines, in their order, evenly spaced.
 *
 * Two spaces a depth; one space between words, none around '.', '/' and '..'; durations in their
 * simplest form; one blank line at most; comments kept. A '/' between spaces keeps them, for it may divide.
 * It walks tokens and knows no word, so there is
 * nothing in the language that it could forget.
 */
#include "scenarios/language/syntax/print.h"

#include <stdlib.h>
#include <string.h>

void out_bytes(struct out *o, const char *text, size_t n)
{
    if (o->failed)
        return;
    if (o->n + n + 1 > o->size) {
        size_t size = (o->n + n + 1) * 2;
        char *grown = realloc(o->text, size);
        if (grown == NULL) {
            o->failed = true;
            return;
        }
        o->text = grown;
        o->size = size;
    }
    memcpy(o->text + o->n, text, n);
    o->n += n;
    o->text[o->n] = '\0';
}

void out_text(struct out *o, const char *text) { out_bytes(o, text, strlen(text)); }

static void out_string(struct out *o, const char *text)
{
    out_text(o, "\"");
    for (; *text != '\0'; text++) {
        if (*text == '"' || *text == '\\')
            out_text(o, "\\");
        out_bytes(o, text, 1);
    }
    out_text(o, "\"");
}

void out_token(struct out *o, const struct token *t)
{
    char duration[48];
    if (t->kind == T_STRING) {
        out_string(o, t->text);
    } else if (t->kind == T_DURATION) {
        duration_format(t->value, duration, sizeof duration);
        out_text(o, duration);
    } else {
        out_text(o, t->text);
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

void out_tokens(struct out *o, const struct token *from, const struct token *to)
{
    for (const struct token *t = from; t < to; t++) {
        out_token(o, t);
        if (t + 1 == to)
            break;
        bool divides = (t > from && is_division(t)) || is_division(t + 1);
        if (divides || (t + 2 < to && would_be_fraction(t)) ||
            (!glues_right(t->kind) && !glues_left(t[1].kind) && !is_sign(t)))
            out_text(o, " ");
    }
}

const char *tokens_text(struct arena *a, const struct token *from, const struct token *to)
{
    struct out o = {0};
    out_tokens(&o, from, to);
    const char *text = arena_text(a, o.text == NULL ? "" : o.text, o.n);
    a->failed |= o.failed;
    free(o.text);
    return text;
}

void out_line_begin(struct out *o, const struct line *line)
{
    if (line->blank_before)
        out_text(o, "\n");
    for (uint32_t i = 0; i < line->depth; i++)
        out_text(o, "  ");
}

void out_line_end(struct out *o, const struct line *line)
{
    if (line->n > 0 && line->comment != NULL)
        out_text(o, "  ");
    if (line->comment != NULL)
        out_text(o, line->comment);
    out_text(o, "\n");
}

void out_line(struct out *o, const struct source *src, const struct line *line)
{
    const struct token *first = &src->tokens.row[line->first];
    out_line_begin(o, line);
    if (line->n > 0)
        out_tokens(o, first, first + line->n);
    out_line_end(o, line);
}

uint32_t out_lines(struct out *o, const struct source *src, uint32_t first, uint32_t end)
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

void out_setting(struct out *o, const struct token *value)
{
    struct token positive = *value;
    out_text(o, value->value < 0 ? "-" : "");
    positive.value = value->value < 0 ? -value->value : value->value;
    out_token(o, &positive);
}

char *scenario_print(const struct scenario *s, size_t *length)
{
    struct out o = {0};
    s = unexpanded(s);
    out_bytes(&o, "", 0);
    for (uint32_t i = 0; i < s->src.lines.n; i++)
        if (!s->src.lines.row[i].implied)
            out_line(&o, &s->src, &s->src.lines.row[i]);
    *length = o.n;
    if (!o.failed)
        return o.text;
    free(o.text);
    return NULL;
}

/* --- what a file means ---------------------------------------------------------------------------- */

/* The title with the lines below it, and questions for a class. */
static bool is_for_readers(const struct scenario *s, const struct line *line)
{
    const struct token *word = line_start(s, line);
    return line->depth == 0 && (token_is(word, "scenario") || token_is(word, "ask")) && !line_is_program(s, line);
}

static uint64_t hash_lines(const struct scenario *s, uint64_t h)
{
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->n == 0)
            continue;
        if (is_for_readers(s, line)) {
            i = line->end - 1;
            continue;
        }
        const struct token *word = line_start(s, line), *first = line_token(s, line, 0);
        bool described = line->depth == 0 && (token_is(word, "rule") || is_gate_word(word)) &&
                         !line_is_program(s, line);
        struct out o = {0};
        out_tokens(&o, first, first + line->n - (described && first[line->n - 1].kind == T_STRING));
        h = hash_step(hash_step(h, line->depth), o.failed ? 0 : hash_bytes(o.text, o.n));
        free(o.text);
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
