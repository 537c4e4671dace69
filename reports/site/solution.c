/* SPDX-License-Identifier: MIT
 *
 * solution.c - see solution.h.
 *
 * The solution may have syntax errors, so this file compares it with the lesson as lines of tokens (struct source). An
 * argument `i` is an index into those lines, and not a line number.
 */
#include "reports/site/solution.h"

#include "fuzz/check/check.h"
#include "scenarios/src/embedded.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/tree.h"

/* --- lines of tokens ----------------------------------------------------------------------------- */

/* Lexical errors are ignored here. The parser reports them later, if their lines remain. */
static struct source tokens_of(struct arena *a, const char *text, size_t n)
{
    static struct diags diags;
    struct source s = {0};
    memset(&diags, 0, sizeof diags);
    source_read(&s, a, text, n, &diags);
    if (a->failed)
        s.lines.n = 0;
    return s;
}

static const struct token *first_token(const struct source *s, uint32_t i)
{
    static const struct token none = {.kind = T_END};
    return s->lines.row[i].n > 0 ? &s->tokens.row[s->lines.row[i].first] : &none;
}

/* The first token after the marks of an unindented line; NULL if the line is indented. */
static const struct token *statement(const struct source *s, uint32_t i)
{
    return s->lines.row[i].depth == 0 ? skip_filters(first_token(s, i)) : NULL;
}

static bool begins_with(const struct source *s, uint32_t i, const char *word)
{
    return statement(s, i) != NULL && token_is(statement(s, i), word);
}

/* --- which lesson -------------------------------------------------------------------------------- */

static const char *title_of(struct arena *a, const char *text, size_t n)
{
    struct source s = tokens_of(a, text, n);
    for (uint32_t i = 0; i < s.lines.n; i++)
        if (begins_with(&s, i, "scenario") && statement(&s, i)[1].kind == T_STRING)
            return statement(&s, i)[1].text;
    return "";
}

/* Whether the file's base name is the lesson's name, with or without ".fence". */
static bool is_called(const char *path, const char *name)
{
    const char *last = strrchr(path, '/');
    size_t n = strlen(name);
    path = last == NULL ? path : last + 1;
    return strncmp(path, name, n) == 0 && (strcmp(path + n, ".fence") == 0 || path[n] == '\0');
}

uint32_t solution_lesson(const char *text, size_t n, const char *path)
{
    struct arena a = {0};
    const char *title = title_of(&a, text, n);
    uint32_t found = NONE32;
    for (uint32_t i = 0; *title != '\0' && i < lessons_n && found == NONE32; i++)
        if (strcmp(title, title_of(&a, lessons[i].text, lessons[i].n)) == 0)
            found = i;
    for (uint32_t i = 0; path != NULL && i < lessons_n && found == NONE32; i++)
        if (is_called(path, lessons[i].name))
            found = i;
    arena_free(&a);
    return found;
}

/* --- what takes no part in the grade ------------------------------------------------------------- */

struct stripping {
    char *text;
    struct source solution, lesson;
    struct arena arena;
    struct interner added_cases;
};

static bool bounds_faults(const struct source *s, uint32_t i)
{
    return begins_with(s, i, "may") || (begins_with(s, i, "at") && token_is(statement(s, i) + 1, "most"));
}

static bool is_fault(const struct source *s, uint32_t i)
{
    bool timed = begins_with(s, i, "at") || begins_with(s, i, "before") || begins_with(s, i, "after");
    return timed && !bounds_faults(s, i) && !line_expects(statement(s, i));
}

static bool is_same_statement(const struct token *a, const struct token *b)
{
    for (; a->kind != T_END && a->kind == b->kind; a++, b++)
        if (strcmp(a->text, b->text) != 0)
            return false;
    return a->kind == b->kind;
}

/* The first line of s that is this fault; NONE32: there is none. */
static uint32_t find_fault(const struct source *s, const struct token *fault)
{
    for (uint32_t i = 0; i < s->lines.n; i++)
        if (is_fault(s, i) && is_same_statement(first_token(s, i), fault))
            return i;
    return NONE32;
}

static bool keeps_faults(const struct stripping *x)
{
    for (uint32_t i = 0; i < x->lesson.lines.n; i++)
        if (is_fault(&x->lesson, i) && find_fault(&x->solution, first_token(&x->lesson, i)) == NONE32)
            return false;
    return true;
}

/* A second copy of one of the lesson's faults counts as added too. */
static bool is_added_fault(const struct stripping *x, uint32_t i)
{
    const struct token *t = first_token(&x->solution, i);
    return is_fault(&x->solution, i) && (find_fault(&x->lesson, t) == NONE32 || find_fault(&x->solution, t) != i);
}

static const char *case_name(const struct source *s, uint32_t i)
{
    return begins_with(s, i, "case") && statement(s, i)[1].kind == T_WORD ? statement(s, i)[1].text : NULL;
}

static bool has_case(const struct source *s, const char *name)
{
    for (uint32_t i = 0; i < s->lines.n; i++)
        if (case_name(s, i) != NULL && strcmp(case_name(s, i), name) == 0)
            return true;
    return false;
}

static void find_added_cases(struct stripping *x)
{
    for (uint32_t i = 0; i < x->solution.lines.n; i++) {
        const char *name = case_name(&x->solution, i);
        if (name != NULL && !has_case(&x->lesson, name))
            (void)intern(&x->arena, &x->added_cases, name, strlen(name));
    }
}

static bool names_added_case(const struct stripping *x, const struct token *t)
{
    return t->kind == T_WORD && interner_find(&x->added_cases, t->text, strlen(t->text)) != UINT32_MAX;
}

/* Blanks the names of added cases in the marks of a line. Returns true if a mark names only added cases, so that the
 * whole line must go. */
static bool strip_marks(const struct stripping *x, uint32_t i)
{
    bool added = false, other = false;
    const struct token *t = first_token(&x->solution, i);
    for (const struct token *end = skip_filters(t); t < end; t++) {
        if (t->kind == T_CLOSE && added && !other)
            return true;
        if (t->kind == T_OPEN) {
            added = other = false;
        } else if (names_added_case(x, t)) {
            memset(x->text + x->solution.starts.row[t->line - 1] + t->column - 1, ' ', t->length);
            added = true;
        } else if (t->kind == T_WORD) {
            other = true;
        }
    }
    return false;
}

static bool is_ungraded(const struct stripping *x, uint32_t i)
{
    const struct source *s = &x->solution;
    if (token_is(first_token(s, i), "source") && first_token(s, i)[1].kind == T_STRING)
        return true;
    if (s->lines.row[i].depth == 1 && first_token(s, i)->kind == T_WORD &&
        word_among(first_token(s, i)->text, "lesson decided-by reach"))
        return true;
    if (begins_with(s, i, "case"))
        return names_added_case(x, statement(s, i) + 1);
    return begins_with(s, i, "test") || begins_with(s, i, "ignore") || bounds_faults(s, i);
}

/* Overwrites line i, and the lines indented below it, with spaces. */
static void blank(const struct stripping *x, uint32_t i)
{
    const struct source *s = &x->solution;
    uint32_t end = s->lines.row[i].end;
    size_t to = end < s->lines.n ? s->starts.row[s->lines.row[end].number - 1] : s->length;
    for (size_t at = s->starts.row[s->lines.row[i].number - 1]; at < to; at++)
        if (x->text[at] != '\n')
            x->text[at] = ' ';
}

bool solution_strip(char *text, size_t n, uint32_t lesson, uint32_t *added_fault)
{
    struct stripping x = {.text = text};
    x.solution = tokens_of(&x.arena, text, n);
    x.lesson = tokens_of(&x.arena, lessons[lesson].text, lessons[lesson].n);
    find_added_cases(&x);
    bool only_adds = keeps_faults(&x);
    *added_fault = 0;
    for (uint32_t i = 0; i < x.solution.lines.n && !x.arena.failed; i++) {
        if (strip_marks(&x, i) || is_ungraded(&x, i)) {
            blank(&x, i);
        } else if (only_adds && is_added_fault(&x, i)) {
            blank(&x, i);
            *added_fault = *added_fault == 0 ? x.solution.lines.row[i].number : *added_fault;
        }
    }
    bool good = !x.arena.failed;
    arena_free(&x.arena);
    return good;
}

/* --- lines of a scenario ------------------------------------------------------------------------- */

/* Line i, and those that are indented below it. */
static void add_statement(struct text *t, const struct scenario *s, uint32_t i)
{
    const struct line *lines = s->src.lines.row;
    for (uint32_t k = i; k < lines[i].end; k++) {
        size_t n = 0;
        const char *line = scenario_line(s, lines[k].number, &n);
        size_t indent = k == i ? lines[k].indent : 0;
        text_bytes(t, line + indent, n - indent);
        text_char(t, '\n');
    }
}

void solution_add_ignores(struct text *t, const struct scenario *lesson)
{
    lesson = unexpanded(lesson);
    for (uint32_t i = 0; i < lesson->src.lines.n; i++)
        if (begins_with(&lesson->src, i, "ignore"))
            add_statement(t, lesson, i);
}

void solution_add_answer(struct text *t, const struct scenario *lesson, const struct scenario *solution)
{
    lesson = unexpanded(lesson);
    solution = unexpanded(solution);
    uint32_t above = 0;
    for (uint32_t i = 0; i < lesson->change; i++)
        above += lesson->src.lines.row[i].n > 0;
    for (uint32_t i = 0; i < solution->src.lines.n; i++)
        if (solution->src.lines.row[i].n > 0 && above-- == 0)
            add_statement(t, solution, i);
}

/* --- faults that a student has added ------------------------------------------------------------- */

int added_faults_find(struct added_faults *a, const struct loaded *l, const struct options *o)
{
    static struct diags diags;
    *a = (struct added_faults){0};
    uint32_t lesson = lesson_case(l->scenario) < 0 ? NONE32 : solution_lesson(l->bytes, l->file.n, NULL);
    if (lesson == NONE32 || front_changes(o))
        return STATUS_GOOD;
    struct text t = {0};
    text_bytes(&t, l->bytes, l->file.n);
    bool good = !t.failed && solution_strip(t.bytes, t.n, lesson, &a->line);
    if (good && a->line != 0) {
        text_char(&t, '\n');
        solution_add_ignores(&t, l->scenario);
        a->without = scenario_parse_loosely(t.bytes, t.n, l->file.path, o->setting, o->n_settings, file_read_used,
                                            &diags);
        good = !t.failed && !diags.no_memory;
    }
    text_free(&t);
    return good ? STATUS_GOOD : front_no_memory();
}

bool added_faults_has(const struct added_faults *a, uint32_t line)
{
    return source_line(&unexpanded(a->without)->src, line) == NULL;
}

bool added_faults_explain(const struct added_faults *a, const struct run *r, int *status)
{
    bool no_memory = false;
    if (r->verdict == VERDICT_ERROR)
        return false;
    struct run *without = REPLAY(CASE_NAMED(a->without, r->c->name), .no_memory = &no_memory);
    bool as_expected = without != NULL && without->as_expected;
    if (no_memory)
        *status = front_no_memory();
    run_free(without);
    return as_expected;
}
