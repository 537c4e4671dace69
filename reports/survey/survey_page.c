/* SPDX-License-Identifier: MIT
 *
 * survey_page.c - the table of many files as a page. That for students shows what a lesson's fix achieves. Only that
 * for the teacher shows the fix, and links to its runs.
 */
#include <string.h>

#include "reports/survey/survey_part.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"

#define BIT(row) (UINT32_C(1) << (row))
#define COLUMNS_MAX 11   /* of faults, so that the table fits a screen of 1280 px */
#define COLUMN_PIXELS 90 /* with less room for each column, the cells of a row wrap: see survey.css */
#define RARE 4           /* a fault that fewer than one file in so many has gets no column */

struct table_page {
    struct text *t;
    bool for_teacher;
    struct group g;
    uint32_t columns; /* those of g that are drawn as columns. The others are listed below the rows that have them */
    uint32_t width;   /* in cells */
    uint32_t kinds;   /* of all cells so far, a bit each */
    bool bounded, doubtful, has_takeover, has_own_faults, has_samples, has_shortest_cut;
};

static bool has_result(const struct survey_design *d, enum row row)
{
    return d->kind[row] >= CELL_SAFE && !is_moot(d, row);
}

static uint32_t files_with(const struct group *g, enum row row)
{
    uint32_t n = 0;
    for (const struct survey_file *f = g->first; f < g->end; f++)
        n += f->n > 0 && (has_result(f->design, row) || has_result(&f->design[f->n - 1], row));
    return n;
}

/* The faults that most files have get the columns. */
static void choose_columns(struct table_page *p)
{
    uint32_t files = files_with(&p->g, ROW_NONE), n = 0;
    for (p->columns = 0; n < COLUMNS_MAX; n++) {
        uint32_t best = 0, most = 0;
        for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
            if (p->g.columns & ~p->columns & BIT(row) && files_with(&p->g, row) > most) {
                best = row;
                most = files_with(&p->g, row);
            }
        if (most == 0 || most * RARE < files)
            break;
        p->columns |= BIT(best);
    }
    p->width = 1 + n + p->g.has_takeover;
}

/* --- cells ------------------------------------------------------------------------------------------------------ */

/* The link to a design's page, without "html". Empty: that page would give a fix away. */
static struct text page_stem(const struct table_page *p, const struct survey_file *f, const struct survey_design *d)
{
    bool is_fix = f->fix.n > 0 && d > f->design;
    struct text stem = {0};
    if (p->for_teacher || !is_fix) {
        SAY(&stem, "[?../]designs/", p->for_teacher && !is_fix);
        text_bytes(&stem, f->page, strlen(f->page) - strlen("html"));
    }
    return stem;
}

static void add_result(struct table_page *p, const struct survey_file *f, const struct survey_design *d, enum row row)
{
    struct text stem = page_stem(p, f, d);
    bool linked = d->linked & BIT(row) && stem.n > 0;
    p->kinds |= BIT(d->kind[row]);
    p->has_shortest_cut |= (d->shortest_cuts & BIT(row)) != 0;
    SAY(p->t, "[?<a href=\"{:link}runs/{}\">][<b aria-hidden=\"true\">{}</b> ]{:html}[?</a>]", linked, stem,
        cell_run_name(d->index, row), cell_looks[d->kind[row]].sign, &d->words[row], linked);
}

/* Why a cell has no result; "": it has one. */
static const char *why_empty(const struct survey_design *d, enum row row)
{
    if (row_is_takeover(row))
        return d->kind[row] < CELL_TAKEOVER ? "not measured" : "";
    if (has_result(d, row))
        return "";
    if (d->kind[ROW_NONE] == CELL_HARM)
        return "not tried, as it breaks without any fault";
    if (d->kind[row] == CELL_SKIPPED)
        return "one fault is enough";
    if (d->kind[row] == CELL_NOT_TRIED)
        return "not tried";
    return row == ROW_OWN_FAULTS ? "has none" : "cannot happen";
}

/* Neighbours that are empty for the same reason become one cell. Returns the columns that it spans. */
static uint32_t add_cell(struct table_page *p, const struct survey_file *f, const struct survey_design *d, enum row row)
{
    const char *why = why_empty(d, row);
    uint32_t rows = BIT(row), span = 1;
    if (why[0] == '\0') {
        SAY(p->t, "<td class=\"{}\" data-fault=\"{:html}\">", cell_looks[d->kind[row]].class,
            row == ROW_NONE ? "no fault" : row_words[row].title);
        add_result(p, f, d, row);
        text_add(p->t, "</td>");
        return rows;
    }
    for (uint32_t next = row + 1; next <= ROW_SEVERAL; next++) {
        if (!(p->columns & BIT(next)))
            continue;
        if (strcmp(why, why_empty(d, next)) != 0)
            break;
        rows |= BIT(next);
        span++;
    }
    if (row < ROW_OWN_FAULTS)
        p->kinds |= BIT(d->kind[row]);
    SAY(p->t, "<td class=\"none\"[? colspan=\"{}\"] data-fault=\"[?{:html}|{:html}]\">{}</td>", span > 1, span,
        span > 1, rows_text(rows), row_words[row].title, why);
    return rows;
}

/* --- rows ------------------------------------------------------------------------------------------------------- */

/* The faults that have no column, and why a search did not end. */
static void add_remarks(struct table_page *p, const struct survey_file *f, const struct survey_design *d)
{
    uint32_t rest = 0, untried = 0;
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (p->g.columns & ~p->columns & BIT(row)) {
            rest |= has_result(d, row) ? BIT(row) : 0;
            untried |= d->kind[row] == CELL_NOT_TRIED && d->worst < CELL_HALF_DONE ? BIT(row) : 0;
        }
    bool open = d->why_open.n > 0;
    if (rest == 0 && untried == 0 && !open)
        return;
    SAY(p->t, "<tr class=\"remarks\"><td colspan=\"{}\">", p->width);
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (rest & BIT(row)) {
            SAY(p->t, "<span class=\"{}\" data-fault=\"{:html}\">{:html}: ", cell_looks[d->kind[row]].class,
                row_words[row].title, row_words[row].title);
            add_result(p, f, d, row);
            text_add(p->t, "</span> ");
        }
    SAY(p->t, "[<span>not tried: {:html}</span> ]", rows_text(untried));
    if (open) {
        text_add(p->t, "<ul>");
        checked_items_html(p->t, NULL, PHRASE("{}\n", &d->why_open));
        text_add(p->t, "</ul>");
    }
    text_add(p->t, "</td></tr>\n");
}

static void add_design(struct table_page *p, const struct survey_file *f, const struct survey_design *d)
{
    static const struct {
        const char *class, *words;
    } standings[STANDINGS] = {[STANDING_SURVIVES] = {"safe", "survives"},
                              [STANDING_FEWER_FAULTS] = {"safe", "no harm seen"},
                              [STANDING_HALF_DONE] = {"two", "half done"},
                              [STANDING_UNDECIDED] = {"open", "undecided"},
                              [STANDING_BREAKS] = {"harm", "breaks"}};
    enum standing standing = standing_of(&p->g, d);
    bool bounded = d->bounded && standing != STANDING_BREAKS;
    p->bounded |= bounded;
    p->doubtful |= d->doubtful;
    SAY(p->t, "<tr class=\"design\"><th scope=\"row\">[<small>{:html}</small> ]<b class=\"{}\">{}</b>[?*][? (if)]</th>",
        &d->name, standings[standing].class, standings[standing].words, bounded, d->doubtful);
    for (uint32_t row = 0, left = p->columns; left != 0; row++)
        if (left & BIT(row))
            left &= ~add_cell(p, f, d, row);
    if (p->g.has_takeover)
        add_cell(p, f, d, d->takeover_row);
    text_add(p->t, "</tr>\n");
    add_remarks(p, f, d);
}

static bool have_one_title(const struct survey_file *a, const struct survey_file *b)
{
    return a->title.n > 0 && a->title.n == b->title.n && memcmp(a->title.bytes, b->title.bytes, a->title.n) == 0;
}

/* The files of a class share a title, so the student's name comes first. */
static bool is_known_by_title(const struct group *g, const struct survey_file *f)
{
    for (const struct survey_file *other = g->first; other < g->end; other++)
        if (other != f && have_one_title(f, other))
            return false;
    return f->title.n > 0 && !f->recurs;
}

static void add_file(struct table_page *p, const struct survey_file *f)
{
    bool titled = is_known_by_title(&p->g, f);
    SAY(p->t, "<tbody>\n<tr class=\"file\"><th scope=\"rowgroup\" colspan=\"{}\">", p->width);
    SAY(p->t, "[?<a href=\"{:link}html\">]{:html}[?</a>][ <small>{:html}</small>]</th></tr>\n", f->n > 0,
        page_stem(p, f, f->design), titled ? &f->title : &f->label, f->n > 0, titled ? &f->label : &f->title);
    SAY(p->t, "[<tr class=\"remarks\"><td colspan=\"{}\">{:html}</td></tr>\n]", p->width, &f->lines);
    if (f->n == 0)
        SAY(p->t, "<tr class=\"remarks unchecked\"><td colspan=\"{}\"><b>not checked</b>[: {:html}]</td></tr>\n",
            p->width, why_not_checked(f));
    for (const struct survey_design *d = f->design; d < f->design + f->n; d++)
        add_design(p, f, d);
    if (p->for_teacher && f->fix.n > 0 && f->n == 2)
        SAY(p->t,
            "<tr class=\"remarks\"><td colspan=\"{}\"><a href=\"{:link}html\">The fix</a>: "
            "<code>{:html}</code></td></tr>\n",
            p->width, page_stem(p, f, &f->design[1]), &f->fix);
    text_add(p->t, "</tbody>\n");
}

/* --- the page --------------------------------------------------------------------------------------------------- */

static void add_table(struct table_page *p)
{
    const struct group *g = &p->g;
    choose_columns(p);
    p->has_takeover |= g->has_takeover;
    p->has_own_faults |= (g->columns & BIT(ROW_OWN_FAULTS)) != 0;
    p->has_samples |= (g->columns & BIT(ROW_SEVERAL)) != 0;
    if (g->first->group[0] != '\0')
        SAY(p->t, "<h2>[?{:html}|{:html}]</h2>\n", have_one_title(g->first, g->end - 1), &g->first->title,
            g->first->group);
    SAY(p->t, "<p class=\"answer\">{:html}</p>\n", group_summary(g));
    SAY(p->t, "<div class=\"faults many\" style=\"font-size:{}px\"><table>\n", p->width * COLUMN_PIXELS);
    html_thead_begin(p->t, "One fault, at any moment");
    for (uint32_t row = 0; row <= ROW_AFTER_CRASH; row++)
        if (p->columns & BIT(row) || (row == ROW_AFTER_CRASH && g->has_takeover))
            html_two_line_column(p->t, row_words[row].head[0], row_words[row].head[1]);
    html_thead_end(p->t);
    text_char(p->t, '\n');
    for (const struct survey_file *f = g->first; f < g->end; f++)
        add_file(p, f);
    text_add(p->t, "</table></div>\n");
}

static void add_legend(const struct table_page *p)
{
    static const char *const meaning[] = {
        [CELL_ABSENT] = "cannot happen: the design has nothing that this fault could strike.",
        [CELL_NOT_TRIED] = "not tried: no `may` line of the file asks for this fault, so it may still do harm.",
        [CELL_SAFE] =
            "safe: no single fault of this kind does harm. With \"only\", just that part of the column was tried.",
        [CELL_TWO_HOLDERS] = ("two holders, or leaders: two act as the owner at once, but no data suffers. With a "
                              "cross, the file forbids even that."),
        [CELL_HALF_DONE] = "half done: a worker stops between two changes, and nobody finishes its work.",
        [CELL_UNDECIDED] = ("undecided: the search did not finish, or the runs do not contain the danger. `fencepost "
                            "check FILE` searches longer, and says more."),
        [CELL_HARM] = "A cross names the harm. \"From 30s\" means that the fault has to last 30s or longer."};
    struct text lines = {0};
    for (uint32_t kind = CELL_HARM + 1; kind-- > 0;)
        SAY(&lines, "[?[{}\n]]", p->kinds >> kind & 1, meaning[kind]);
    SAY(&lines, "[?{}\n]", p->has_shortest_cut, (const char *)real_cut_note);
    SAY(&lines, "[?own faults: those that are written in the file, all together.\n]", p->has_own_faults);
    SAY(&lines, "[?2 or 3 faults: a sample of runs with several faults, which proves nothing if it finds no harm.\n]",
        p->has_samples);
    SAY(&lines,
        "[?longest takeover: how long another worker waits after the holder fails. It is not measured if the design "
        "has no such handover.\n]",
        p->has_takeover);
    SAY(&lines, "[?* Its `may` lines choose the faults, and how long they last. Others may break it.\n]", p->bounded);
    SAY(&lines, "[?(if) It is safe only under an assumption, which `fencepost check FILE` names.\n]", p->doubtful);
    text_add(p->t, "<ul class=\"notes\" id=\"words\">\n");
    checked_items_html(p->t, NULL, lines);
    text_add(p->t, "</ul>\n");
}

static void add_page(struct text *t, const struct survey *s, bool for_teacher)
{
    const char *title = s->has_lock ? "Which faults does each lock survive?" : "Which faults does each design survive?";
    struct table_page p = {.t = t, .for_teacher = for_teacher, .g.end = s->file};
    survey_begin_page(t, title);
    SAY(t, "<p class=\"place\">Fencepost[? &middot; for the teacher, with the fixes]</p>\n<h1>{}</h1>\n", for_teacher,
        title);
    text_add(t,
             "<p class=\"place hint\">A name opens the file's report, and a red cell its run. <a href=\"#words\">What "
             "the cells mean.</a></p>\n");
    while (p.g.end < s->file + s->n) {
        p.g = group_at(s, p.g.end);
        add_table(&p);
    }
    add_legend(&p);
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
