/* SPDX-License-Identifier: MIT
 *
 * explain_text.c - an explanation to be read on a screen: parts with headings, their sentences and, with --commands,
 * the commands that repeat them.
 */
#include "reports/explain/explain.h"

#include "reports/page/page.h"
#include "reports/text/line.h"
#include "reports/text/template.h"

#define COLUMNS_MAX 100u /* longer lines are hard to read */

/* Breaks at blanks. The later lines of an indented sentence are indented by two more. */
static void add_wrapped(struct text *t, const struct telling *k, const struct text *words, size_t indent)
{
    const size_t columns = k->columns < COLUMNS_MAX ? k->columns : COLUMNS_MAX;
    size_t column = 0; /* 0: nothing stands in this line */
    size_t begin = indent;
    for (size_t at = 0; at < words->n;) {
        size_t n = 0;
        while (at + n < words->n && words->bytes[at + n] != ' ')
            n++;
        if (columns > 0 && column > 0 && column + 1 + n > columns) {
            text_char(t, '\n');
            column = 0;
            begin = indent > 0 ? indent + 2 : 0;
        }
        text_repeat(t, ' ', column == 0 ? begin : 1);
        column += (column == 0 ? begin : 1) + n;
        text_bytes(t, words->bytes + at, n);
        for (at += n; at < words->n && words->bytes[at] == ' ';)
            at++;
    }
    text_char(t, '\n');
}

static size_t event_width(const struct telling *k)
{
    size_t width = LINE_TIME_WIDTH;
    for (uint32_t i = 0; i < k->n; i++)
        if (k->row[i].kind == TOLD_EVENT)
            width = line_wider(width, k->row[i].at);
    return width;
}

static void add_event(struct text *t, const struct told *row, size_t width)
{
    line_time(t, row->at, width);
    SAY(t, "  {}", &row->event);
    if (row->words.n > 0) {
        text_style(t, STYLE_DIM);
        SAY(t, "   <- {}", &row->words);
        text_style(t, STYLE_PLAIN);
    }
    text_char(t, '\n');
    if (row->source.n > 0) {
        text_repeat(t, ' ', width + 4);
        SAY(t, "{}\n", &row->source);
    }
}

static void add_sentence(struct text *t, const struct telling *k, const struct told *row)
{
    struct text words = PHRASE("{}[? \\[{}\\]]", &row->words, k->o->commands && row->number > 0, row->number);
    add_wrapped(t, k, &words, row->kind == TOLD_TRY ? 4 : 2);
    text_done(t, &words);
}

static void add_heading(struct text *t, const char *heading)
{
    text_char(t, '\n');
    text_style(t, STYLE_BOLD);
    text_add(t, heading);
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
}

static void add_commands(struct text *t, const struct telling *k)
{
    if (k->n_commands > 0)
        add_heading(t, COMMANDS_HEADING);
    for (uint32_t i = 0; i < k->n; i++) {
        const struct told *row = &k->row[i];
        if (row->number > 0)
            SAY(t, "  \\[{}\\] {}\n", row->number, &row->command);
    }
}

static void add_head(struct text *t, const struct telling *k)
{
    const struct run *r = k->x->run;
    text_style(t, STYLE_BOLD);
    text_shown(t, k->file->path);
    text_style(t, STYLE_PLAIN);
    struct text says = {0};
    if (k->x->signs == 0 && (r->c->violates || outcome_false_always(r) == NULL))
        page_expects(&says, r->c);
    SAY(t, ": {:shown}\ncase {:shown}[ says `{}`]: {}\n", scenario_title(k->x->scenario), r->c->name, says,
        k->x->signs != 0 ? "only its result breaks a rule, which `run` notes but does not count"
                         : outcome_as_expected(r));
}

/* A length or moment of a fault that was tried, or the sentence above a list of those. */
static bool is_of_tries(const struct telling *k, uint32_t i)
{
    return k->row[i].part == TOLD_FAULTS &&
           (k->row[i].kind == TOLD_TRY || (i + 1 < k->n && k->row[i + 1].kind == TOLD_TRY));
}

static void add_parts(struct text *t, const struct telling *k, enum told_part first, enum told_part last)
{
    size_t width = event_width(k);
    uint32_t part = TOLD_PARTS;
    for (uint32_t i = 0; i < k->n; i++) {
        const struct told *row = &k->row[i];
        if (row->part < first || row->part > last)
            continue;
        if (is_of_tries(k, i) && !k->o->verbose && !k->o->commands)
            continue;
        if (row->part != part)
            add_heading(t, telling_heading(k, (enum told_part)row->part));
        part = row->part;
        if (row->kind == TOLD_EVENT)
            add_event(t, row, width);
        else
            add_sentence(t, k, row);
    }
}

void explain_safeguards_text(struct text *t, const struct telling *k) { add_parts(t, k, TOLD_GATES, TOLD_GATES); }

void explain_text(struct text *t, const struct telling *k)
{
    if (k->cause.n > 0) {
        add_wrapped(t, k, &k->cause, 0);
        text_char(t, '\n');
    }
    add_wrapped(t, k, &k->story, 0);
    text_char(t, '\n');
    add_head(t, k);
    add_parts(t, k, TOLD_RULE, k->gives_fix ? TOLD_FAULTS : TOLD_GATES);
    if (k->o->commands)
        add_commands(t, k);
    t->failed = t->failed || k->failed;
}
