/* SPDX-License-Identifier: MIT
 *
 * design.c - see design.h. It edits the user's own text, so comments, layout and line numbers stay.
 */
#include "scenarios/src/language/rewrite/design_part.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/server_words.h"

void rewrite_at(struct rewrite *w, uint32_t line, uint32_t column, uint32_t length, const char *format, ...)
{
    va_list args, again;
    va_start(args, format);
    va_copy(again, args);
    size_t size = (size_t)vsnprintf(NULL, 0, format, args) + 1;
    char *text = arena_alloc(&w->arena, size);
    if (text != NULL)
        (void)vsnprintf(text, size, format, again);
    va_end(again);
    va_end(args);
    *LIST_ADD(&w->arena, &w->edits) = (struct text_edit){line, column, length, text};
}

static bool comes_before(const struct text_edit *a, const struct text_edit *b)
{
    return a->line != b->line ? a->line < b->line : a->column < b->column;
}

/* An insertion sort: it is stable, and the edits come almost in order. */
static void sort_edits(struct text_edit *row, uint32_t n)
{
    for (uint32_t i = 1; i < n; i++) {
        struct text_edit moved = row[i];
        uint32_t k = i;
        for (; k > 0 && comes_before(&moved, &row[k - 1]); k--)
            row[k] = row[k - 1];
        row[k] = moved;
    }
}

char *rewrite_end(struct rewrite *w, size_t *length)
{
    struct text o = {.failed = w->arena.failed};
    uint32_t next = 0, n_edits = o.failed ? 0 : w->edits.n;
    sort_edits(w->edits.row, n_edits);
    for (uint32_t number = 1; number <= w->s->src.starts.n; number++) {
        size_t n, done = 0;
        const char *line = scenario_line(w->s, number, &n);
        for (; next < n_edits && w->edits.row[next].line == number; next++) {
            const struct text_edit *e = &w->edits.row[next];
            size_t at = e->column - 1 < n ? e->column - 1 : n;
            text_bytes(&o, line + done, at > done ? at - done : 0);
            text_add(&o, e->text);
            done = at + e->length > done ? at + e->length : done;
        }
        text_bytes(&o, line + done, n - done);
        text_add(&o, n > 0 || number < w->s->src.starts.n ? "\n" : "");
    }
    for (; next < n_edits; next++)
        text_add(&o, w->edits.row[next].text);
    arena_free(&w->arena);
    return text_detach(&o, length);
}

bool rewrite_edits(struct rewrite *w, struct text_edits *out)
{
    struct arena *arena = malloc(sizeof *arena);
    *out = (struct text_edits){w->edits.row, w->edits.n, arena};
    if (arena == NULL) {
        arena_free(&w->arena);
        return false;
    }
    *arena = w->arena;
    if (!arena->failed)
        sort_edits(out->row, out->n);
    return !arena->failed;
}

void rewrite_setting(struct rewrite *w, const struct line *line)
{
    const struct token *set = line_setting(w->s, line);
    if (set == NULL)
        return;
    const struct token *first = line_start(w->s, line) + 3, *last = line_token(w->s, line, line->n - 1);
    struct text o = {0};
    out_setting(&o, set);
    rewrite_at(w, line->number, first->column, last->column + last->length - first->column, "%s",
               text_to_arena(&o, &w->arena));
}

void rewrite_use(struct rewrite *w, const struct line *line)
{
    struct text o = {0};
    for (const struct protocol *p = w->s->protocols; p != NULL; p = p->next)
        if (p->used_at == line->number)
            (void)out_lines(&o, p->src, p->line, p->end);
    w->arena.failed |= o.failed;
    if (o.n > 0) {
        rewrite_at(w, line->number, 1, 0, "# in place of: ");
        rewrite_at(w, line->number, END_OF_LINE, 0, "\n%.*s", (int)o.n - 1, o.bytes);
    }
    text_free(&o);
}

uint32_t next_user_line(const struct scenario *s, uint32_t i)
{
    const struct line *line = &s->src.lines.row[i];
    return line->n > 0 && line->depth == 0 && is_protocol_line(source_start(&s->src, line)) ? line->end : i + 1;
}

const struct token *line_step(const struct scenario *s, const struct line *line)
{
    const struct token *colon = find_colon(line_start(s, line));
    return colon->kind == T_COLON && colon[1].kind != T_END ? colon + 1 : line_start(s, line);
}

/* --- other faults ---------------------------------------------------------------------------------------- */

static bool is_statement(const struct scenario *s, const struct line *line)
{
    return line->n > 0 && !line->implied && line_is_top_level(s, line) && !line_is_program(s, line);
}

static const struct token *behind_for(const struct token *t)
{
    return token_is(t, "for") && find_colon(t)->kind == T_COLON ? find_colon(t) + 1 : t;
}

bool line_describes_run(const struct scenario *s, const struct line *line)
{
    if (!is_statement(unexpanded(s), line))
        return false;
    const struct token *t = behind_for(line_start(unexpanded(s), line));
    const struct line *expanded = source_line(&s->src, line->number);
    bool requires = s->language >= 2 && expanded != NULL && line_requires(s, expanded);
    return token_is(t, "ask") || (line_expects(t) && !token_is(t, "always") && !requires);
}

/* Whether the line injects faults, or sets their seed. */
static bool strikes(const struct scenario *s, const struct line *line)
{
    const struct token *t = is_statement(s, line) ? behind_for(line_start(s, line)) : NULL;
    if (t == NULL || line_expects(t))
        return false;
    return (token_is(t, "at") && !token_is(t + 1, "most")) || token_is(t, "before") || token_is(t, "after") ||
           line_is_seeded(s, t);
}

static bool sets_the_end(const char *const *lines, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        if (strncmp(lines[i] + strspn(lines[i], " "), "until ", strlen("until ")) == 0)
            return true;
    return false;
}

/* Takes an `until` line away from this case. The other cases keep it, because they may need an end. */
static void replace_the_end(struct rewrite *w, const struct line *line, const char *case_name)
{
    const struct token *first = line_token(w->s, line, 0);
    const char *before = "[";
    for (uint32_t i = 0; case_name != NULL && i < scenario_cases(w->s); i++)
        if (strcmp(scenario_case_name(w->s, i), case_name) != 0) {
            rewrite_at(w, line->number, first->column, 0, "%s%s", before, scenario_case_name(w->s, i));
            before = " ";
        }
    rewrite_at(w, line->number, first->column, 0, "%s", before[0] == '[' ? "# " : "] ");
}

char *design_with_faults(const struct scenario *s, const char *case_name, const char *const *lines, uint32_t n,
                         size_t *length)
{
    struct rewrite w = {.s = unexpanded(s)};
    const struct line *row = w.s->src.lines.row;
    for (uint32_t i = 0; i < w.s->src.lines.n; i = next_user_line(w.s, i)) {
        if (is_statement(w.s, &row[i]) && token_is(line_start(w.s, &row[i]), "until") && sets_the_end(lines, n))
            replace_the_end(&w, &row[i], case_name);
        if (!strikes(w.s, &row[i]) && !line_describes_run(s, &row[i]))
            continue;
        for (uint32_t k = i; k == i || k < row[i].end; k++)
            if (row[k].n > 0)
                rewrite_at(&w, row[k].number, line_token(w.s, &row[k], 0)->column, 0, "# ");
    }
    for (uint32_t i = 0; i < n; i++) {
        if (case_name != NULL)
            rewrite_at(&w, NONE32, 1, 0, "[%s] ", case_name);
        rewrite_at(&w, NONE32, 1, 0, "%s\n", lines[i]);
    }
    return rewrite_end(&w, length);
}

static void add_fault_line(struct fault_lines *all, const struct scenario *s, const struct line *line,
                           const struct token *first, uint32_t test)
{
    const char *text = tokens_text(&all->arena, first, line_token(s, line, line->n));
    *LIST_ADD(&all->arena, &all->list) = (struct fault_line){line->number, first->column, test, text};
}

static void add_test(struct fault_lines *all, const struct scenario *s, const struct line *test, uint32_t number)
{
    add_fault_line(all, s, test, line_start(s, test) + 1, number);
    for (const struct line *below = test + 1; below < s->src.lines.row + test->end; below++)
        if (below->n > 0)
            add_fault_line(all, s, below, line_start(s, below), number);
}

struct fault_lines design_fault_lines(const struct scenario *s, uint32_t case_index)
{
    const struct scenario *written = unexpanded(s);
    const struct line *row = written->src.lines.row;
    const struct gates_off off = s->cases.row[case_index].off;
    struct fault_lines all = {0};
    uint32_t tests = 0;
    for (uint32_t i = 0; i < written->src.lines.n; i = next_user_line(written, i)) {
        if (!is_statement(written, &row[i]) || !line_kept(written, &row[i], case_index, off))
            continue;
        const struct token *first = line_start(written, &row[i]);
        if (strikes(written, &row[i]))
            add_fault_line(&all, written, &row[i], first, 0);
        if (token_is(first, "test") && row[i].depth == 0)
            add_test(&all, written, &row[i], ++tests);
    }
    /* Below a `for`, each round has its own test. */
    for (const struct line *line = s->src.lines.row; s != written && line < LIST_END(&s->src.lines); line++) {
        if (!is_statement(s, line) || !token_is(line_start(s, line), "test") || !line_kept(s, line, case_index, off))
            continue;
        const struct line *source = source_line(&written->src, line->number);
        if (source->depth > 0 || token_is(line_start(written, source), "for"))
            add_test(&all, s, line, ++tests);
    }
    return all;
}

/* --- what a design contains ---------------------------------------------------------------------------------- */

bool design_has_replicas(const struct scenario *s) { return source_has_replicas(&s->src); }

bool design_has_leaders(const struct scenario *s)
{
    for (const struct token *t = s->src.tokens.row + 1; t < LIST_END(&s->src.tokens); t++)
        if (token_is(t, "lead") && (t[-1].kind == T_END || t[-1].kind == T_CLOSE || t[-1].kind == T_COLON) &&
            (t[1].kind == T_END || token_is(&t[1], "term") || token_is(&t[1], "until")))
            return true;
    return false;
}

/* --- another value ------------------------------------------------------------------------------------------ */

bool design_has_param(const struct scenario *s, const char *name)
{
    s = unexpanded(s);
    for (const struct line *line = s->src.lines.row; line < LIST_END(&s->src.lines); line++)
        if (line->n > 0 && line->depth == 0 && token_is(line_start(s, line), "param") &&
            token_is(line_start(s, line) + 1, name))
            return true;
    return false;
}

static bool replace_option(struct rewrite *w, const struct line *line, const char *option, const char *value)
{
    const struct token *t = line_start(w->s, line);
    for (uint32_t skipped = 0; line->depth == 0 && skipped < 2 && t->kind != T_END; skipped++)
        t++;
    while (t->kind != T_END && !(token_is(t, option) && t[1].kind != T_END))
        t++;
    if (t->kind != T_END)
        rewrite_at(w, t[1].line, t[1].column, t[1].length, "%s", value);
    return t->kind != T_END;
}

char *design_with_option(const struct scenario *s, uint32_t case_index, struct setting option, size_t *length,
                         bool *is_set)
{
    struct rewrite w = {.s = unexpanded(s)};
    const struct token *first_end = NULL;
    bool in_service = false, stated = false;
    for (uint32_t i = 0; i < w.s->src.lines.n; i = next_user_line(w.s, i)) {
        const struct line *line = &w.s->src.lines.row[i];
        if (line->n == 0)
            continue;
        const struct token *t = line_start(w.s, line);
        bool grants = line->depth == 0 && (token_is(t, "lock") || token_is(t, "queue"));
        bool is_kept = line_kept(w.s, line, case_index, s->cases.row[case_index].off);
        if (line->depth == 0)
            in_service = is_kept && (grants || token_is(t, "server")) && !line_is_program(w.s, line);
        if (in_service && grants && first_end == NULL)
            first_end = line_token(w.s, line, line->n - 1);
        if (in_service && is_kept && line->depth <= 1 && !token_is(t, "to"))
            stated |= replace_option(&w, line, option.name, option.value);
    }
    if (!stated && first_end != NULL)
        rewrite_at(&w, first_end->line, first_end->column + first_end->length, 0, " %s %s", option.name, option.value);
    *is_set = stated || first_end != NULL;
    return rewrite_end(&w, length);
}
