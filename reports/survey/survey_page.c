/* SPDX-License-Identifier: MIT
 *
 * survey_page.c - the overview of many files as a page. A cell opens the details of its file, without a script.
 *
 * The page of `coverage` opens on the gallery (survey_gallery.c), and the link "#table" shows the tables in its place.
 * The pages of `check` and for the teacher have only the tables.
 *
 * The page for students shows what a lesson's fix achieves. Only that for the teacher shows the fix, and links to it.
 *
 * The tables come from overview_make() (survey_part.h). Each cell is a button for the HTML popover "file-N", which
 * add_details() writes. For `coverage`, a file's row also has a bar of its tested and untested outcomes. survey.h
 * defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "reports/coverage/design_report.h"
#include "reports/embedded.h"
#include "reports/page/timeline_svg.h"
#include "reports/survey/survey_part.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"

/* The widths that columns need. add_table() passes their sum to survey.css as a font size, and with less room the
 * cells of a row wrap. */
#define NAME_PIXELS 100
#define LESSON_PIXELS 72
#define ANSWER_PIXELS 240

#define FIND_WORDS "Find a file or a failure"

struct overview_page {
    struct text *t;
    const struct survey *s;
    bool for_teacher;
};

static bool is_fix(const struct survey_file *f, const struct survey_design *d) { return f->fix.n > 0 && d > f->design; }

/* The link to the report of a file, or of its fix. */
static struct text report_of(const struct overview_page *p, const struct survey_file *f, bool of_fix)
{
    return PHRASE("[?../]designs/{}", p->for_teacher && !of_fix, f->page);
}

static void add_list(struct text *t, const char *class, struct text lines)
{
    const bool any = lines.n > 0;
    SAY(t, "[?<ul[ class=\"{}\"]>\n]", any, class);
    checked_items_html(t, NULL, lines);
    SAY(t, "[?</ul>\n]", any);
}

/* --- a table ---------------------------------------------------------------------------------------------------- */

static bool has_bars(const struct overview_table *table) { return table->counts_outcomes && !table->is_class; }

static struct text head_of(const struct overview_table *table, uint32_t column)
{
    return has_bars(table) && column == 0 ? PHRASE("an outcome that does harm") : overview_head(table, column);
}

static void add_cell(const struct overview_page *p, const struct overview_table *table, uint32_t column,
                     const struct overview_cell *cell)
{
    const enum finding_kind kind = standing_looks[cell->standing].drawn_as;
    SAY(p->t, "<td class=\"{}\" data-column=\"{:html}\">", cell_looks[kind].class, head_of(table, column));
    if (cell->file == NULL) {
        SAY(p->t, "<span>{:html}</span></td>", overview_words(cell));
        return;
    }
    SAY(p->t, "<button popovertarget=\"file-{}\">", cell->file - p->s->file + 1);
    if (has_bars(table) && overview_shows_harm(cell))
        SAY(p->t, "<span class=\"harm-outcome\"><code>{:html}</code> {:html}</span> ", &cell->file->harm_step,
            &cell->file->harm_outcome);
    SAY(p->t, "[?<span aria-hidden=\"true\">{}</span> ]<b>{:html}</b>", kind != CELL_ABSENT, cell_looks[kind].sign,
        overview_words(cell));
    if (!table->is_class) {
        const struct survey_design *d = cell->design;
        SAY(p->t, "[ <small>{:html}</small>]", has_bars(table) ? overview_coverage_note(cell) : overview_note(cell));
        if (d != NULL)
            SAY(p->t, "[ <small>in the design '{:html}'</small>]", &d->name);
        if (d != NULL && p->for_teacher && is_fix(cell->file, d))
            SAY(p->t, " <small><code>{:html}</code></small>", &cell->file->fix);
    }
    text_add(p->t, "</button></td>");
}

static void add_file_name(const struct overview_page *p, const struct survey_file *f)
{
    const bool titled = survey_is_known_by_title(p->s, f);
    SAY(p->t, "[?<a href=\"{:link}\">]{:html}[?</a>][ <small>{:html}</small>]", f->n > 0, report_of(p, f, false),
        titled ? &f->title : &f->label, f->n > 0, titled ? &f->label : &f->title);
}

static void add_row(const struct overview_page *p, const struct overview_table *table, const struct overview_row *row)
{
    text_add(p->t, "<tr><th scope=\"row\">");
    if (table->is_class) {
        SAY(p->t, "{:html}[ <small class=\"tested\">{} outcomes tested</small>]", row->file->student,
            overview_tested(row, true));
    } else {
        add_file_name(p, row->file);
    }
    text_add(p->t, "</th>");
    if (has_bars(table))
        SAY(p->t, "<td data-column=\"" TESTED "\">{}</td>",
            outcome_bar(row->file->outcomes, overview_tested(row, false)));
    for (uint32_t column = 0; column < table->n_columns; column++)
        if (column < row->n)
            add_cell(p, table, column, &row->cell[column]);
        else
            text_add(p->t, "<td></td>");
    text_add(p->t, "</tr>\n");
}

static void add_table(const struct overview_page *p, const struct overview_table *table)
{
    if (table->n_rows == 0)
        return;
    SAY(p->t, "<p class=\"answer\">{:html}</p>\n", overview_summary(table));
    SAY(p->t, "<div class=\"overview [?students|files][? covered]\" style=\"font-size:{}px;--columns:{}\"><table>\n",
        table->is_class, has_bars(table),
        NAME_PIXELS + (has_bars(table) ? ANSWER_PIXELS : 0U) +
            table->n_columns * (table->is_class ? LESSON_PIXELS : ANSWER_PIXELS),
        table->n_columns);
    html_thead_begin(p->t, table->is_class ? "student" : "file");
    if (has_bars(table))
        html_column(p->t, PHRASE(TESTED));
    for (uint32_t column = 0; column < table->n_columns; column++)
        html_column(p->t, head_of(table, column));
    html_thead_end(p->t);
    text_add(p->t, "<tbody>\n");
    for (uint32_t i = 0; i < table->n_rows; i++)
        add_row(p, table, &table->row[i]);
    text_add(p->t, "</tbody></table></div>\n");
    add_list(p->t, "notes", overview_remarks(table));
}

/* --- the details ------------------------------------------------------------------------------------------------ */

/* The headline of a fix could give the answer away, so only the teacher's page has it. */
static void add_design(const struct overview_page *p, const struct survey_file *f, const struct survey_design *d)
{
    const bool is_open = p->for_teacher || !is_fix(f, d);
    SAY(p->t, "[<h3>{:html}</h3>\n][?<p>{:html}</p>\n]", survey_design_title(f, d), is_open, &d->headline);
    SAY(p->t, "[?<p><a href=\"{:link}\">The report of the fix</a></p>\n]", is_open && is_fix(f, d),
        report_of(p, f, true));
    text_add(p->t, "<div class=\"faults\"><table>\n");
    for (uint32_t row = 0; row < ROWS; row++)
        SAY(p->t, "[<tr><th scope=\"row\">{:html}</th><td class=\"{}\">{:html}</td></tr>\n]", row_title(row),
            cell_looks[d->kind[row]].class, &d->words[row]);
    text_add(p->t, "</table></div>\n");
    add_list(p->t, "notes", PHRASE("{}", &d->footnotes));
}

static void add_details(const struct overview_page *p, uint32_t i)
{
    const struct survey_file *f = &p->s->file[i];
    SAY(p->t, "<div class=\"details\" id=\"file-{}\" popover><button popovertarget=\"file-{}\">Close</button>\n", i + 1,
        i + 1);
    SAY(p->t, "<h2>{:html}</h2>\n[?<p><a href=\"{:link}\">Its report, with the runs</a></p>\n]", &f->label, f->n > 0,
        report_of(p, f, false));
    add_list(p->t, NULL, survey_file_facts(f));
    for (const struct survey_design *d = f->design; d < f->design + f->n; d++)
        add_design(p, f, d);
    text_add(p->t, "</div>\n");
}

/* --- the page --------------------------------------------------------------------------------------------------- */

static void add_tables(const struct overview_page *p, const struct overview *v)
{
    text_add(p->t, "<p class=\"place hint\">Click a cell to see what each kind of fault does.</p>\n");
    add_table(p, &v->students);
    SAY(p->t, "[?<h2>Other files</h2>\n]", v->students.n_rows > 0 && v->files.n_rows > 0);
    add_table(p, &v->files);
}

static void add_check(const struct overview_page *p, const struct overview *v)
{
    const char *title = v->students.n_rows > 0 ? "Which solutions are safe?" : "Which designs are safe?";
    survey_begin_page(p->t, title);
    SAY(p->t, "<p class=\"place\">Fencepost</p>\n<h1>{}</h1>\n", title);
    add_tables(p, v);
}

static struct text lcov_link(const struct overview_page *p)
{
    for (const struct see_also *see = p->s->o->link; see < p->s->o->link + p->s->o->n_links; see++)
        if (strcmp(see->link, LCOV_DESIGNS) == 0)
            return PHRASE("<a href=\"[?../]{}\" title=\"{:html}\">lcov</a>", p->for_teacher, see->link, see->words);
    return PHRASE("");
}

/* `beside` and `before` are HTML, for the place beside the heading and before the totals. */
static void begin_coverage(const struct overview_page *p, struct text beside, struct text before)
{
    const char *title = "What do the tests cover?";
    const struct outcome_counts sum = overview_totals(p->s);
    survey_begin_page_with(p->t, title,
                           PHRASE("<style>\n{}</style>\n[?{}]", (const char *)embedded_gallery_css, !p->for_teacher,
                                  (const char *)timeline_styles));
    SAY(p->t, "<header class=\"top\">\n<h1>{}</h1>\n<div class=\"views\">{}{}</div>\n", title, beside, lcov_link(p));
    SAY(p->t, "<p>{}<b>The tests reach {} of {#outcome|outcomes}</b> (the ways in which a line can end).</p>\n", before,
        sum.tested, sum.all);
    SAY(p->t, "{}</header>\n", outcome_bar(sum, outcome_bar_legend(sum)));
}

/* The table is in the same file, so that a teacher need only hand out index.html and designs/. */
static void add_coverage(const struct overview_page *p, const struct overview *v)
{
    struct text summary = {0};
    if (v->students.n_rows > 0)
        SAY(&summary, "{} [?Other files: ]", overview_summary(&v->students), v->files.n_rows > 0);
    if (v->files.n_rows > 0)
        SAY(&summary, "{} ", overview_summary(&v->files));
    begin_coverage(p,
                   PHRASE("<input class=\"with-gallery\" type=\"search\" placeholder=\"{}\" "
                          "aria-label=\"{}\" hidden><a class=\"with-gallery\" href=\"#table\">Table</a>"
                          "<a class=\"with-table\" href=\"#gallery\">Gallery</a>",
                          FIND_WORDS, FIND_WORDS),
                   PHRASE("<span class=\"with-gallery\">{:html}</span>", summary));
    survey_gallery(p->t, p->s, v);
    text_add(p->t, "<div class=\"with-table\" id=\"table\">\n");
    add_tables(p, v);
    SAY(p->t, "</div>\n<script>\n{}</script>\n", (const char *)embedded_gallery_js);
}

static void add_answers(const struct overview_page *p, const struct overview *v)
{
    begin_coverage(p, PHRASE("<span>For the teacher, with the fixes</span>"), PHRASE(""));
    add_tables(p, v);
}

static void add_overview(const struct overview_page *p, const struct overview *v)
{
    if (p->for_teacher)
        add_answers(p, v);
    else if (p->s->ends_only)
        add_coverage(p, v);
    else
        add_check(p, v);
    add_list(p->t, "notes", overview_legend(v, p->s));
    for (uint32_t i = 0; i < p->s->n; i++)
        add_details(p, i);
}

static void add_page(struct text *t, const struct survey *s, bool for_teacher)
{
    struct overview v;
    if (overview_make(&v, s))
        add_overview(&(struct overview_page){t, s, for_teacher}, &v);
    else
        t->failed = true;
    overview_free(&v);
}

void survey_html(struct text *t, const struct survey *s) { add_page(t, s, false); }

int survey_write_answers(const struct survey *s)
{
    bool has_key = false;
    for (uint32_t i = 0; i < s->n; i++)
        has_key |= s->file[i].fix.n > 0;
    if (!has_key)
        return STATUS_GOOD;
    struct text t = {0};
    add_page(&t, s, true);
    survey_end_page(&t);
    int status = front_write(s->o->output, "answers/index.html", &t);
    text_free(&t);
    return status;
}
