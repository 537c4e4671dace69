/* SPDX-License-Identifier: MIT
 *
 * design_page.c - the page of one file: the answer, the table, and for each design one run and its lines.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/embedded.h"
#include "reports/export/export.h"
#include "reports/page/timeline_svg.h"
#include "reports/site/report.h"
#include "reports/survey/survey.h"
#include "reports/text/html.h"
#include "reports/text/template.h"

#define PICTURE_WIDTH 600

struct design_page {
    const struct checked *k;
    struct text folder, back; /* of its runs, below the output; the link from there to the page */
    struct table_links links;
    struct text picture[DESIGNS_MAX];
};

void survey_begin_page(struct text *t, const char *title)
{
    html_head(t, title);
    text_bytes(t, (const char *)embedded_page_css, embedded_page_css_n);
    text_bytes(t, (const char *)embedded_check_css, embedded_check_css_n);
    text_bytes(t, (const char *)embedded_survey_css, embedded_survey_css_n);
    text_add(t, "</style>\n</head>\n<body class=\"survey\">\n<main>\n");
}

void survey_end_page(struct text *t) { text_add(t, "</main>\n</body>\n</html>\n"); }

/* --- the runs ------------------------------------------------------------------------------------------------ */

static bool all_struck(const struct run *r)
{
    struct tally tally = {0};
    bool all = tally_add(&tally, r);
    for (uint32_t i = 0; i < tally.n; i++)
        all = all && tally.row[i].fired > 0;
    tally_free(&tally);
    return all;
}

/* Whether these faults strike the design, and lead to what its own cell says. */
static bool shows_the_same(const struct design *d, const struct check_cell *own, const struct check_cell *other)
{
    struct cell_run x;
    design_replay(d, other, &x);
    bool harmless = x.r != NULL && x.r->verdict != VERDICT_ERROR && x.harm == NONE32 && !x.always_false && !x.fails;
    bool same = harmless && (x.lesser != NONE32) == (own->kind == CELL_TWO_HOLDERS) && all_struck(x.r);
    cell_run_free(&x);
    return same;
}

/* Whose faults a cell shows. A design that survives gets the very fault that breaks another, if it can. */
static const struct check_cell *cell_to_play(const struct checked *k, const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    bool survives = row < ROW_OWN_FAULTS && (cell->kind == CELL_SAFE || cell->kind == CELL_TWO_HOLDERS);
    for (uint32_t i = 0; survives && i < k->n; i++) {
        const struct check_cell *other = &k->design[i].cell[row];
        if (other->kind == CELL_HARM && other->window.least <= cell->bound && shows_the_same(d, cell, other))
            return other;
    }
    bool has_run = cell->n_lines > 0 || row == ROW_NONE || row == ROW_OWN_FAULTS;
    return has_run && cell->kind >= CELL_TAKEOVER && cell->kind != CELL_UNDECIDED ? cell : NULL;
}

/* The run that is drawn on the page: the worst, or else the first fault that breaks another design. */
static enum row pictured_row(const struct checked *k, const struct design *d)
{
    enum finding_kind worst = design_worst(d);
    return design_worst_row(worst == CELL_HARM || worst == CELL_TWO_HOLDERS ? d : &k->design[k->shown]);
}

static void draw(struct design_page *p, uint32_t i, enum row row, const struct check_cell *cell, const struct run *r)
{
    const struct design *d = &p->k->design[i];
    struct text *t = &p->picture[i];
    SAY(t, "<figure>\n<h3>{:html}: {:html}</h3>\n", row == ROW_NONE ? "no fault" : row_words[row].title,
        cell_words(d, row));
    for (uint32_t line = 0; line < cell->n_lines; line++)
        SAY(t, "<p><code>{:html}</code></p>\n", (const char *)cell->line[line]);
    timeline_svg(t, r, PICTURE_WIDTH);
    timeline_svg(t, r, SVG_NARROW);
    text_add(t, "<figcaption>");
    timeline_caption(t, r);
    SAY(t, " <a href=\"{:link}/{}\">Step through it</a></figcaption>\n</figure>\n", p->links.folder,
        cell_run_name(i, row));
}

/* The command line that plays the cell, for the commands that its page shows. */
static struct options options_of(const struct checked *k, const struct design *d, const struct check_cell *cell)
{
    struct options o = *k->o;
    o.n_settings = d->o->n_settings < SETTINGS_MAX ? d->o->n_settings : SETTINGS_MAX;
    memcpy(o.setting, d->o->settings, o.n_settings * sizeof *o.setting);
    for (o.n_only = 0; o.n_only < cell->n_lines; o.n_only++)
        o.only[o.n_only] = cell->line[o.n_only];
    if (cell->n_lines == 0 && cell != &d->cell[ROW_OWN_FAULTS])
        o.only[o.n_only++] = REVISION_NONE;
    return o;
}

static int write_run(struct design_page *p, uint32_t i, enum row row, const struct check_cell *cell)
{
    const struct design *d = &p->k->design[i];
    const struct options o = options_of(p->k, d, cell);
    struct loaded l = *p->k->l;
    struct judged judged = {0};
    struct cell_run x;
    struct text t = {0}, name = PHRASE("{}/{}", &p->folder, cell_run_name(i, row));
    int status = STATUS_GOOD;
    design_replay(d, cell, &x);
    l.file.scenario = l.scenario = x.scenario != NULL ? x.scenario : (struct scenario *)d->written;
    l.file.source = l.bytes = x.text != NULL ? x.text : l.bytes;
    l.file.n = x.text != NULL ? x.length : l.file.n;
    if (x.r != NULL) {
        judged_add(&judged, x.r, row == ROW_OWN_FAULTS ? cell->own_case : d->case_index);
        status = report_page(&t, &l, &o, &judged, NULL, text_c(&p->back), true);
    }
    t.failed |= name.failed;
    if (x.r != NULL && status == STATUS_GOOD) {
        status = front_write(o.output, text_c(&name), &t);
        p->links.rows[i] |= UINT32_C(1) << row;
        if (row == pictured_row(p->k, d))
            draw(p, i, row, cell, x.r);
    }
    text_free(&t);
    text_free(&name);
    cell_run_free(&x);
    return status;
}

/* --- the page ------------------------------------------------------------------------------------------------ */

static void put_page(struct text *t, struct design_page *p, const char *back)
{
    const struct checked *k = p->k;
    const char *title = scenario_title(k->l->scenario);
    survey_begin_page(t, title);
    SAY(t,
        "<p class=\"place\">[<a href=\"{:link}\">All designs</a>|Fencepost] &middot; {:html}</p>\n<h1>{:html}</h1>\n",
        back, export_path(k->l->file.path), title);
    SAY(t, "<p class=\"answer\"><b>{:html}</b>[ {:html}][? <a href=\"#fix\">There is a fix.</a>]</p>\n",
        checked_headline(k), checked_choice(k), k->fix.text != NULL);
    checked_table_html(t, k, &p->links);
    text_add(t, "<p class=\"place hint\">Click a cell to see its run.</p>\n");
    checked_legend_html(t, k);
    if (k->fix.text != NULL) {
        SAY(t, "<h2 id=\"fix\">The smallest fix[? for the design {:html}]</h2>\n<ul>\n", k->n > 1, &k->name[k->shown]);
        checked_fix_lines(t, k, checked_items_html);
        text_add(t, "</ul>\n");
    }
    for (uint32_t i = 0; i < k->n; i++) {
        SAY(t, "<section>\n<h2>Design {:html}</h2>\n<div class=\"cards\">\n", &k->name[i]);
        design_lines_html(t, k, i);
        SAY(t, "{}</div>\n</section>\n", &p->picture[i]);
    }
    survey_end_page(t);
}

int design_page_write(const struct checked *k, const char *name, const char *back, uint32_t *linked)
{
    struct design_page p = {.k = k};
    struct text t = {0};
    const char *slash = strrchr(name, '/');
    size_t depth = slash == NULL ? 0 : (size_t)(slash + 1 - name);
    text_bytes(&p.folder, name, strlen(name) - strlen("html"));
    text_add(&p.folder, "runs");
    p.back = PHRASE("../{}", name + depth);
    p.links.folder = text_c(&p.folder) + (p.folder.failed ? 0 : depth);
    int status = p.folder.failed || p.back.failed ? front_no_memory() : STATUS_GOOD;
    for (uint32_t n = 0; n < k->n * ROWS && status == STATUS_GOOD; n++) {
        const struct check_cell *cell = cell_to_play(k, &k->design[n / ROWS], n % ROWS);
        status = cell == NULL ? status : write_run(&p, n / ROWS, n % ROWS, cell);
    }
    put_page(&t, &p, back);
    if (status == STATUS_GOOD)
        status = front_write(k->o->output, name, &t);
    if (linked != NULL)
        memcpy(linked, p.links.rows, sizeof p.links.rows);
    for (uint32_t i = 0; i < k->n; i++)
        text_free(&p.picture[i]);
    text_free(&p.folder);
    text_free(&p.back);
    text_free(&t);
    return status;
}
