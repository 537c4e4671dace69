/* SPDX-License-Identifier: MIT
 *
 * upgrade.c - rewrites a file of language 1 for language 2. It edits three kinds of line, and leaves all else as it is:
 *
 *     fencepost 1                        fencepost 2
 *     case a without store-token holds   case a with lease-check holds
 *     at end: expect ...                 [a] at end: expect ...
 *
 * The edits keep the file's meaning under the new defaults, which syntax/defaults.c lists. A *gate* is a safeguard.
 */
#include "scenarios/src/language/syntax/print.h"

#include <stdlib.h>

struct upgrade {
    const struct scenario *s; /* expanded: it knows what the services lack */
    struct arena *arena;
    LIST(struct text_edit) edits;
};

static void add_edit(struct upgrade *u, const struct token *at, uint32_t column, uint32_t length, const char *text)
{
    *LIST_ADD(u->arena, &u->edits) = (struct text_edit){at->line, column, length, text};
}

/* --- case lines -------------------------------------------------------------------------------------- */

/* A case line has three columns: its name, its clause, and its prediction. */
struct case_line {
    const struct token *name, *result; /* `result` begins the prediction, or is the T_END */
    uint32_t name_end, end;            /* the columns behind the name, and behind the old clause */
    const char *clause;                /* the new `without ... with ...` */
};

static void add_word(struct text *o, const char **before, const char *word)
{
    text_add(o, o->n == 0 && (*before)[0] == ' ' ? *before + 1 : *before);
    text_add(o, word);
    *before = " ";
}

/* Copies the words of the old clause ("with" or "without"), except for the gates in `dropped`. */
static void add_old_words(struct text *o, const char **before, const struct upgrade *u, const struct case_line *l,
                          const char *clause, uint32_t dropped)
{
    bool inside = false;
    for (const struct token *t = l->name + 1; t < l->result; t++) {
        int32_t gate = t->kind == T_WORD ? gate_find(&u->s->own_gates, t->text) : -1;
        if (token_is(t, "with") || token_is(t, "without"))
            inside = token_is(t, clause);
        else if (inside && (gate < 0 || !(dropped >> gate & 1)))
            add_word(o, before, t->text);
    }
}

/* Builds the clause for language 2. A gate without effect in this case stays as written, except in a lesson (to_mend),
 * where the student may add a line that needs it. */
static const char *new_clause(struct upgrade *u, const struct case_row *row, const struct case_line *l)
{
    const uint32_t idle = row->to_mend ? 0 : row->idle, of_user = gates_of_user(u->s);
    const uint32_t drains = (uint32_t)row->may_drain << GATE_DRAIN_FIRST;
    const uint32_t needed = (of_user | row->lacks | drains) & ~row->without & ~row->with & ~idle;
    struct text o = {0};
    const char *before = " without ";
    add_old_words(&o, &before, u, l, "without", row->without_all ? 0 : of_user & ~idle);
    before = " with ";
    for (uint32_t gate = 0; gate < GATES_MAX; gate++)
        if (needed >> gate & 1)
            add_word(&o, &before, scenario_gate_name(u->s, gate));
    add_old_words(&o, &before, u, l, "with", 0);
    return text_to_arena(&o, u->arena);
}

static struct case_line case_line_of(struct upgrade *u, uint32_t i)
{
    const struct scenario *written = unexpanded(u->s);
    const struct case_row *row = &written->cases.row[i];
    struct case_line l = {.name = line_token(written, &written->src.lines.row[row->line], 1),
                          .result = &written->src.tokens.row[row->result]};
    l.name_end = l.name->column + l.name->length;
    l.end = l.result[-1].column + l.result[-1].length;
    l.clause = new_clause(u, &u->s->cases.row[i], &l);
    return l;
}

/* The columns of the new `case` lines. Predictions that were aligned stay aligned. */
struct columns {
    bool aligned;
    uint32_t clause, result;
};

static struct columns columns_of(const struct case_line *lines, uint32_t n)
{
    struct columns c = {.aligned = n > 1};
    uint32_t longest = 0, gap = UINT32_MAX;
    for (const struct case_line *l = lines; l < lines + n; l++) {
        c.aligned = c.aligned && l->result->kind != T_END && l->result->column == lines->result->column;
        c.clause = l->name_end + 1 > c.clause ? l->name_end + 1 : c.clause;
        longest = strlen(l->clause) > longest ? (uint32_t)strlen(l->clause) : longest;
        gap = l->result->column - l->end < gap ? l->result->column - l->end : gap;
    }
    c.result = longest == 0 ? c.clause : c.clause + longest + gap;
    return c;
}

static void pad(struct text *o, uint32_t from, uint32_t column)
{
    do
        text_add(o, " ");
    while (from + o->n < column && !o->failed);
}

static void edit_case(struct upgrade *u, const struct case_line *l, struct columns c)
{
    struct text o = {0};
    if (l->clause[0] != '\0') {
        pad(&o, l->name_end, c.aligned ? c.clause : 0);
        text_add(&o, l->clause);
    }
    if (c.aligned)
        pad(&o, l->name_end, c.result);
    add_edit(u, l->name, l->name_end, (c.aligned ? l->result->column : l->end) - l->name_end,
             text_to_arena(&o, u->arena));
}

/* --- the file ---------------------------------------------------------------------------------------- */

static void edit_version(struct upgrade *u, const struct line *line)
{
    const struct token *number = line_token(unexpanded(u->s), line, 1);
    add_edit(u, number, number->column, number->length, "2");
}

/* The index of the last line of the title. That of the version, if there is no title, or no statement behind it. */
static uint32_t end_of_heading(const struct scenario *s)
{
    uint32_t last = s->version;
    bool in_title = false;
    for (uint32_t i = s->version + 1; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->n == 0 || line->implied)
            continue;
        if (in_title && line->depth == 0)
            return last;
        in_title |= line->depth == 0 && token_is(line_token(s, line, 0), "scenario");
        last = in_title ? i : last;
    }
    return s->version;
}

/* A file without a `case` line needs one if its case needs a safeguard. */
static void add_case_below(struct upgrade *u, const struct line *line, const struct case_line *implied)
{
    struct text o = {0};
    text_add(&o, "case today ");
    text_add(&o, implied->clause);
    text_add(&o, "\n");
    *LIST_ADD(u->arena, &u->edits) = (struct text_edit){line->number + 1, 1, 0, text_to_arena(&o, u->arena)};
}

static void name_all_cases(struct upgrade *u, const struct line *line)
{
    const struct token *first = line_token(unexpanded(u->s), line, 0);
    const char *before = "[";
    struct text o = {0};
    for (uint32_t i = 0; i < u->s->cases.n; i++)
        add_word(&o, &before, u->s->cases.row[i].name);
    text_add(&o, "] ");
    add_edit(u, first, first->column, 0, text_to_arena(&o, u->arena));
}

static bool becomes_requirement(const struct scenario *s, const struct line *written)
{
    const struct line *line = source_line(&s->src, written->number);
    return line != NULL && line_requires(s, line);
}

static void edit_lines(struct upgrade *u, const struct case_line *cases)
{
    const struct scenario *written = unexpanded(u->s);
    const struct line *lines = written->src.lines.row;
    const struct columns columns = columns_of(cases, written->cases.n);
    bool implied = lines[written->cases.row[0].line].implied;
    const uint32_t heading = end_of_heading(written);
    for (uint32_t i = 0, next_case = 0; i < written->src.lines.n; i++) {
        if (i == written->version)
            edit_version(u, &lines[i]);
        else if (!implied && next_case < written->cases.n && i == written->cases.row[next_case].line)
            edit_case(u, &cases[next_case++], columns);
        else if (lines[i].n > 0 && becomes_requirement(u->s, &lines[i]))
            name_all_cases(u, &lines[i]);
        if (i == heading && implied && cases->clause[0] != '\0')
            add_case_below(u, &lines[i], cases);
    }
}

static bool hand_over(struct upgrade *u, struct text_edits *out)
{
    *out = (struct text_edits){u->edits.row, u->edits.n, u->arena};
    return u->arena != NULL && !u->arena->failed;
}

bool scenario_upgrade(const struct scenario *s, struct text_edits *out)
{
    struct upgrade u = {.s = s, .arena = calloc(1, sizeof *u.arena)};
    struct case_line *cases = u.arena == NULL ? NULL : arena_alloc(u.arena, s->cases.n * sizeof *cases);
    ASSERT(s->language == 1 && s->cases.n > 0);
    for (uint32_t i = 0; cases != NULL && i < s->cases.n; i++)
        cases[i] = case_line_of(&u, i);
    if (cases != NULL && !u.arena->failed)
        edit_lines(&u, cases);
    return hand_over(&u, out);
}

bool protocol_file_upgrade(const char *text, size_t n, struct text_edits *out)
{
    struct upgrade u = {.arena = calloc(1, sizeof *u.arena)};
    struct source src = {0};
    struct diags unheard = {0};
    if (u.arena != NULL)
        source_read(&src, u.arena, text, n, &unheard);
    const struct token *number = src.tokens.n > 1 ? &src.tokens.row[1] : NULL;
    if (number != NULL && number->kind == T_NUMBER && number->value == 1)
        add_edit(&u, number, number->column, number->length, "2");
    return hand_over(&u, out);
}

void text_edits_free(struct text_edits *e)
{
    if (e->arena != NULL)
        arena_free(e->arena);
    free(e->arena);
    *e = (struct text_edits){0};
}
