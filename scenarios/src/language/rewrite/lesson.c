/* SPDX-License-Identifier: MIT
 *
 * lesson.c - a file to be mended by changing one line, and what somebody made of it.
 *
 *     case happened violates no-stale-write
 *     case yours    violates no-stale-write until mended
 *
 * A file has one such case, and one line to change for it: the one that stands for that case alone, as in `[yours] ping
 * wal`, or, where none does, the case's own. What is asked and expected of the case alone is no line to change: it says
 * what is true once the case is mended. Nor is a `may` line, which says what faults the mended case survives.
 *
 * So whoever grades a file need not guess what was meant: every other line is to be as it was given. Lines are compared
 * by their tokens, in order. An added line, or one that is missing, shows as the first line that differs.
 */
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/tree.h"

/* A node may be called `every`. */
static bool names_a_moment(const struct token *t)
{
    return token_is(t, "at") || token_is(t, "before") || token_is(t, "after") || token_is(t, "within") ||
           token_is(t, "always") || (token_is(t, "every") && t[1].kind != T_COLON && t[1].kind != T_COMMA);
}

/* Behind any other colon, as in `if x > 1: expect y = 2`, the word begins a step. */
bool line_expects(const struct token *t)
{
    for (const struct token *clause = t; t->kind != T_END; t++) {
        if (t->kind != T_COLON)
            continue;
        if (token_is(&t[1], "expect"))
            return names_a_moment(skip_filters(clause));
        clause = t + 1;
    }
    return false;
}

/* --- the line to change ---------------------------------------------------------------------------------------- */

/* [NAME] and nothing else in brackets. */
static bool stands_for_it_alone(const struct scenario *s, const struct line *line)
{
    const struct token *t = line_token(s, line, 0);
    return line->n > 3 && t[0].kind == T_OPEN && t[1].kind == T_WORD && t[1].value == 1 + (int64_t)s->to_mend &&
           t[2].kind == T_CLOSE && t[3].kind != T_OPEN;
}

/* A question, one of its choices, an expectation, a fault or a test. */
static bool is_of_the_class(const struct token *t)
{
    return t->kind == T_STRING || token_is(t, "ask") || token_is(t, "may") || line_expects(t) ||
           (t->kind == T_WORD && word_among(t->text, "at before after test"));
}

static void find_change(struct scenario *s, struct diags *d)
{
    const struct line *lines = s->src.lines.row;
    s->change = s->cases.row[s->to_mend].line;
    if (s->lists_unused || s->unchecked) /* Fencepost has added lines of its own to this text */
        return;
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        if (lines[i].n == 0 || lines[i].bad || !stands_for_it_alone(s, &lines[i]))
            continue;
        const struct token *t = line_start(s, &lines[i]);
        if (is_of_the_class(t) || (i > s->change && i < lines[s->change].end))
            continue;
        if (s->change != s->cases.row[s->to_mend].line)
            diag_add(
                d, token_place(line_token(s, &lines[i], 0)),
                "only one line may be marked for '%.60s' alone (the line that students change), and that is line %u",
                s->cases.row[s->to_mend].name, lines[s->change].number);
        else
            s->change = i;
    }
}

void tree_read_lesson(struct scenario *s, struct diags *d)
{
    for (uint32_t i = 0; i < s->cases.n; i++) {
        if (!s->cases.row[i].to_mend)
            continue;
        if (s->to_mend >= 0)
            diag_add(d, token_place(line_token(s, &s->src.lines.row[s->cases.row[i].line], 0)),
                     "only one case can have 'until mended', and '%.60s' already has it",
                     s->cases.row[s->to_mend].name);
        else
            s->to_mend = (int32_t)i;
    }
    if (s->to_mend >= 0)
        find_change(s, d);
}

uint32_t scenario_change(const struct scenario *s)
{
    s = unexpanded(s);
    return s->to_mend < 0 ? 0 : s->src.lines.row[s->change].number;
}

/* --- what a student sees first ------------------------------------------------------------------------------------ */

/* Whether a top-level line is hidden, with the lines below it. Even the title may tell the outcome. */
static bool hides(const struct scenario *s, const struct line *line)
{
    const struct token *t = line_start(s, line);
    return token_is(t, "fencepost") || token_is(t, "scenario") || token_is(t, "case") || token_is(t, "ask") ||
           token_is(t, "may") || line_expects(t);
}

bool scenario_line_tells(const struct scenario *s, uint32_t number)
{
    s = unexpanded(s);
    const struct line *lines = s->src.lines.row, *top = NULL;
    for (uint32_t i = 0; i < s->src.lines.n && lines[i].number <= number; i++) {
        if (lines[i].n > 0 && lines[i].depth == 0)
            top = &lines[i];
        if (lines[i].number != number || lines[i].n == 0)
            continue;
        return top == NULL || !hides(s, top);
    }
    return true;
}

/* --- what somebody made of it ------------------------------------------------------------------------------------ */

/* The next line with tokens, from index i. */
static uint32_t next_line(const struct scenario *s, uint32_t i)
{
    while (i < s->src.lines.n && s->src.lines.row[i].n == 0)
        i++;
    return i;
}

/* A sign that is glued to what it stands before says something else: `1 -1` is two values. */
static bool same_token(const struct token *a, const struct token *b)
{
    bool sign = a->kind == T_MINUS || a->kind == T_PLUS;
    return a->kind == b->kind && strcmp(a->text, b->text) == 0 && (!sign || a->glued == b->glued);
}

/* The first n tokens of two lines. */
static bool same_tokens(const struct token *a, const struct token *b, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        if (!same_token(&a[i], &b[i]))
            return false;
    return true;
}

static bool same_line(const struct scenario *given, const struct line *a, const struct scenario *other,
                      const struct line *b)
{
    if (a->depth != b->depth || a->n != b->n)
        return false;
    /* Texts for the reader change no run. A solution stays valid when its lesson is reworded. */
    const struct token *first = line_start(given, a), *x = line_token(given, a, 0), *y = line_token(other, b, 0);
    bool prose = token_is(first, "lesson") || token_is(first, "reach") || token_is(first, "ask");
    for (uint32_t i = 0; i < a->n; i++)
        if (!same_token(&x[i], &y[i]) && !(prose && x[i].kind == T_STRING && y[i].kind == T_STRING))
            return false;
    return true;
}

/* Whether the line may stand in the place of the line to change: at its depth, and a case keeps its name. What stands
 * in brackets before it may change, too: that reaches other cases, and their runs tell it. */
static bool may_replace(const struct scenario *given, const struct line *a, const struct scenario *other,
                        const struct line *b)
{
    uint32_t n = given->change == given->cases.row[given->to_mend].line ? 2 : 0;
    return a->depth == b->depth && b->n > n && same_tokens(line_token(given, a, 0), line_token(other, b, 0), n);
}

/* One statement on several lines, such as an `if` with its one step below it. A block of several steps is more. */
static bool is_continued(const struct scenario *s, uint32_t i)
{
    const struct line *lines = s->src.lines.row;
    const uint32_t end = lines[i].end;
    if (next_line(s, i + 1) >= end)
        return false;
    while (line_token(s, &lines[i], lines[i].n - 1)->kind == T_COLON && next_line(s, i + 1) < end) {
        i = next_line(s, i + 1);
        if (next_line(s, lines[i].end) < end)
            return false;
    }
    return true;
}

struct lesson_difference lesson_compare(const struct scenario *given, const struct scenario *handed_in)
{
    struct lesson_difference out = {false, 0, 0};
    given = unexpanded(given);
    handed_in = unexpanded(handed_in);
    ASSERT(given->to_mend >= 0);
    uint32_t i = 0, k = 0;
    for (;; i++, k++) {
        i = next_line(given, i);
        k = next_line(handed_in, k);
        const struct line *a = i < given->src.lines.n ? &given->src.lines.row[i] : NULL;
        const struct line *b = k < handed_in->src.lines.n ? &handed_in->src.lines.row[k] : NULL;
        if (a == NULL && b == NULL)
            return out;
        bool same = a != NULL && b != NULL && same_line(given, a, handed_in, b);
        bool goes_on = i == given->change && a != NULL && b != NULL && !is_continued(given, i) &&
                       is_continued(handed_in, k);
        if ((!same || goes_on) && i == given->change && b != NULL && may_replace(given, a, handed_in, b)) {
            out.changed = true;
            k = goes_on ? b->end - 1 : k;
        } else if (!same) {
            out.given = a == NULL ? 0 : a->number;
            out.handed_in = b == NULL ? 0 : b->number;
            return out;
        }
    }
}

int32_t lesson_case(const struct scenario *s)
{
    bool named_so = scenario_case_find(s, "happened") >= 0;
    return scenario_to_mend(s) < 0 && named_so ? scenario_case_find(s, "yours") : scenario_to_mend(s);
}
