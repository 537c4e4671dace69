/* SPDX-License-Identifier: MIT
 *
 * survey_text.c - the overview of many files for a terminal, or as Markdown.
 *
 *     student  lesson 1  lesson 2
 *     ann      safe      not safe
 *     bob      safe      not submitted
 *
 * The tables come from overview_make() (survey_part.h). measure() finds the widths of the columns, and a table that is
 * too wide is printed in several parts. --verbose adds the details of each file.
 */
#include <string.h>

#include "reports/coverage/design_report.h"
#include "reports/survey/survey_part.h"
#include "reports/text/markdown.h"
#include "reports/text/template.h"

#define GAP 2
#define LABEL_WIDTH_MAX 46
#define TEXT_WIDTH_MAX 120 /* a terminal would wrap longer rows, so further lessons get another table */

struct printer {
    struct text *t;
    bool is_markdown;
    const struct overview_table *table;
    size_t label_width, width[OVERVIEW_COLUMNS_MAX];
    uint32_t from, to; /* the columns that it prints now */
};

/* In characters, so that a name with an accent keeps its row in line. */
static size_t width_of(const struct text *t)
{
    size_t n = 0;
    for (size_t i = 0; i < t->n; i++)
        n += (t->bytes[i] & 0xc0) != 0x80;
    return n;
}

/* These free `words`. */
static void widen(size_t *width, struct text words)
{
    if (width_of(&words) + GAP > *width)
        *width = width_of(&words) + GAP;
    text_free(&words);
}

static void add_words(const struct printer *p, struct text words, enum style style)
{
    if (p->is_markdown) {
        markdown_words(p->t, words);
    } else if (style == STYLE_PLAIN) {
        SAY(p->t, "{}", words);
    } else {
        text_style(p->t, style);
        SAY(p->t, "{}", words);
        text_style(p->t, STYLE_PLAIN);
    }
}

static void add_field(const struct printer *p, struct text words, enum style style, size_t width)
{
    const size_t n = width_of(&words);
    text_add(p->t, p->is_markdown ? "| " : "");
    add_words(p, words, style);
    text_repeat(p->t, ' ', p->is_markdown || n >= width ? 1 : width - n);
}

static void add_lines(const struct printer *p, const char *indent, struct text lines)
{
    for (const char *at = text_c(&lines); *at != '\0'; at += strspn(at, "\n")) {
        struct text line = {0};
        text_bytes(&line, at, strcspn(at, "\n"));
        at += strcspn(at, "\n");
        SAY(p->t, "{}[?- ]", indent, p->is_markdown);
        add_words(p, line, STYLE_PLAIN);
        text_char(p->t, '\n');
    }
    text_done(p->t, &lines);
}

/* --- a table -------------------------------------------------------------------------------------------------- */

static void end_row(const struct printer *p)
{
    while (!p->is_markdown && p->t->n > 0 && p->t->bytes[p->t->n - 1] == ' ')
        p->t->n--;
    text_add(p->t, p->is_markdown ? "|\n" : "\n");
}

static struct text label_of(const struct overview_table *table, const struct overview_row *row)
{
    return PHRASE("[?{:shown}|{:shown}]", table->is_class, row->file->student, &row->file->label);
}

static void measure(struct printer *p)
{
    const struct overview_table *table = p->table;
    widen(&p->label_width, PHRASE("student"));
    for (uint32_t column = 0; column < table->n_columns; column++)
        widen(&p->width[column], overview_head(table, column));
    for (const struct overview_row *row = table->row; row < table->row + table->n_rows; row++) {
        widen(&p->label_width, label_of(table, row));
        for (uint32_t column = 0; column < row->n; column++)
            widen(&p->width[column], overview_words(&row->cell[column]));
    }
    if (p->label_width > LABEL_WIDTH_MAX)
        p->label_width = LABEL_WIDTH_MAX;
}

/* Only `coverage` has the column "outcomes tested". It goes into the last part of the table. */
static bool shows_tested(const struct printer *p) { return p->table->counts_outcomes && p->to == p->table->n_columns; }

static void add_heads(const struct printer *p)
{
    const bool is_class = p->table->is_class;
    add_field(p, PHRASE("[?student|file]", is_class), STYLE_PLAIN, p->label_width);
    for (uint32_t column = p->from; column < p->to; column++)
        add_field(p, overview_head(p->table, column), STYLE_PLAIN, p->width[column]);
    if (shows_tested(p))
        add_field(p, PHRASE(TESTED), STYLE_PLAIN, sizeof TESTED);
    if (!is_class)
        add_field(p, PHRASE("why[?, before the fix]", p->to > 1), STYLE_PLAIN, 0);
    end_row(p);
    if (!p->is_markdown)
        return;
    for (uint32_t column = p->from; column < p->to; column++)
        text_add(p->t, "|---");
    text_add(p->t, is_class ? "|---|\n" : "|---|---|\n");
}

static enum style style_of(enum survey_standing standing)
{
    if (standing == STANDING_SAFE)
        return STYLE_GOOD;
    return standing_looks[standing].drawn_as == CELL_HARM ? STYLE_BAD : STYLE_PLAIN;
}

static void add_row(const struct printer *p, const struct overview_row *row)
{
    add_field(p, label_of(p->table, row), STYLE_PLAIN, p->label_width);
    for (uint32_t column = p->from; column < p->to; column++) {
        const struct overview_cell *cell = &row->cell[column];
        if (column < row->n)
            add_field(p, overview_words(cell), style_of(cell->standing), p->width[column]);
        else
            add_field(p, PHRASE("-"), STYLE_PLAIN, p->width[column]);
    }
    if (shows_tested(p))
        add_field(p, PHRASE("[{}|-]", overview_tested(row, p->table->is_class)), STYLE_PLAIN, sizeof TESTED);
    if (!p->table->is_class)
        add_field(p, p->table->counts_outcomes ? overview_coverage_note(row->cell) : overview_note(row->cell),
                  STYLE_PLAIN, 0);
    end_row(p);
}

static void take_next_columns(struct printer *p)
{
    size_t width = p->label_width + p->width[p->to];
    p->from = p->to++;
    while (p->to < p->table->n_columns && (p->is_markdown || width + p->width[p->to] <= TEXT_WIDTH_MAX))
        width += p->width[p->to++];
}

static void add_table(struct printer p, const struct overview_table *table)
{
    if (table->n_rows == 0)
        return;
    p.table = table;
    measure(&p);
    add_words(&p, overview_summary(table), STYLE_BOLD);
    text_add(p.t, "\n\n");
    while (p.to < table->n_columns) {
        take_next_columns(&p);
        add_heads(&p);
        for (uint32_t i = 0; i < table->n_rows; i++)
            add_row(&p, &table->row[i]);
        text_char(p.t, '\n');
    }
    struct text reasons = overview_remarks(table);
    const bool any = reasons.n > 0;
    add_lines(&p, "", reasons);
    text_add(p.t, any ? "\n" : "");
}

/* --- the details ---------------------------------------------------------------------------------------------- */

static void add_details(const struct printer *p, const struct survey_file *f)
{
    add_words(p, PHRASE("{:shown}", &f->label), STYLE_BOLD);
    text_add(p->t, p->is_markdown ? "\n\n" : "\n");
    add_lines(p, "  ", survey_file_facts(f));
    for (const struct survey_design *d = f->design; d < f->design + f->n; d++) {
        add_lines(p, "  ", PHRASE("[?[{}: ]]{}", f->fix.n > 0, survey_design_title(f, d), &d->headline));
        for (uint32_t row = 0; row < ROWS; row++)
            add_lines(p, "    ", PHRASE("[{}: {}]", row_title(row), &d->words[row]));
        add_lines(p, "    ", PHRASE("{}", &d->footnotes));
    }
    text_char(p->t, '\n');
}

void survey_text(struct text *t, const struct survey *s)
{
    const struct printer p = {.t = t, .is_markdown = s->o->format == FORMAT_MARKDOWN};
    struct overview v;
    if (overview_make(&v, s)) {
        add_table(p, &v.students);
        add_table(p, &v.files);
        const struct outcome_counts sum = overview_totals(s);
        SAY(t, "[?The tests reach {} of {#outcome|outcomes}.\n]", sum.all > 0, sum.tested, sum.all);
        for (uint32_t i = 0; s->o->verbose && i < s->n; i++)
            add_details(&p, &s->file[i]);
        add_lines(
            &p, "",
            PHRASE("{}[?`--verbose` shows what each kind of fault does.]", overview_legend(&v, s), !s->o->verbose));
    } else {
        t->failed = true;
    }
    overview_free(&v);
}
