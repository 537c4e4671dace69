/* SPDX-License-Identifier: MIT
 *
 * design_page.c - the page of one file: the coverage of its designs, the table of `check`, and their runs.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/coverage/design_report.h"
#include "reports/embedded.h"
#include "reports/export/export.h"
#include "reports/page/timeline_svg.h"
#include "reports/site/report.h"
#include "reports/text/html.h"
#include "reports/text/template.h"
#include "reports/verdict/fault_words.h"
#include "reports/verdict/reason.h"

#define PICTURE_WIDTH 600
#define NO_RUN (-1) /* in place of a status */

struct design_page {
    const struct checked *k;
    const struct design_report *report;
    bool table_first;
    const struct text *footer;
    struct text folder, back; /* of its runs, below the output; the link from there to the page */
    struct table_links links;
    struct text picture[DESIGNS_MAX + 1], program[DESIGNS_MAX]; /* the last picture is that of the smallest fix */
};

void survey_begin_page(struct text *t, const char *title)
{
    html_head(t, title);
    text_bytes(t, (const char *)embedded_page_css, embedded_page_css_n);
    text_bytes(t, (const char *)embedded_check_css, embedded_check_css_n);
    text_bytes(t, (const char *)embedded_survey_css, embedded_survey_css_n);
    text_bytes(t, (const char *)embedded_design_css, embedded_design_css_n);
    text_add(t, "</style>\n</head>\n" SURVEY_BODY "\n<main>\n");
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

/* The cell with the fault that is best to show. */
static struct check_cell shown_fault(const struct check_cell *cell)
{
    struct check_cell shown = *cell;
    if (cell->by_line.latest[0] != '\0') {
        shown.n_lines = cell->n_timing + 1;
        memcpy(shown.line[cell->n_timing], cell->by_line.latest, sizeof cell->by_line.latest);
    }
    return shown;
}

/* What these faults do to a design that its table calls harmless. CELL_ABSENT: they do not fit it. */
static enum finding_kind outcome_of(const struct design *d, const struct check_cell *faults)
{
    struct cell_run x = design_replay(d, faults);
    enum finding_kind kind = cell_run_kind(&x);
    kind = kind < CELL_UNDECIDED && all_struck(x.r) ? kind : CELL_ABSENT;
    cell_run_free(&x);
    return kind;
}

/* The headline can name another run than the table has for that kind of fault. */
static struct check_cell pictured_fault(const struct checked *k, const struct design *d, enum row row)
{
    const struct design_verdict example = checked_verdict(k);
    const struct check_cell *cell = d == &k->design[k->shown] && row == example.row ? &example.cell : &d->cell[row];
    return row == ROW_OWN_FAULTS ? *cell : shown_fault(cell);
}

/* A design that survives gets the very fault that breaks another, if it can. NULL: it cannot. */
static const struct design *borrow(const struct checked *k, const struct design *d, enum row row, bool same_outcome,
                                   struct check_cell *faults)
{
    const struct check_cell *cell = &d->cell[row];
    bool survives = row < ROW_OWN_FAULTS && (cell->kind == CELL_SAFE || cell_is_lesser(cell->kind));
    for (const struct design *other = k->design; survives && other < k->design + k->n; other++) {
        if (other->cell[row].kind != CELL_HARM || other->cell[row].lengths.all.least > cell->lengths.bound)
            continue;
        *faults = pictured_fault(k, other, row);
        enum finding_kind kind = outcome_of(d, faults);
        if (same_outcome ? kind == cell->kind : kind != CELL_ABSENT)
            return other;
    }
    return NULL;
}

/* The fault that is drawn on the page: that of the headline, unless only another one breaks this design. */
static enum row pictured_row(const struct checked *k, const struct design *d)
{
    const enum row row = checked_verdict(k).row;
    const enum finding_kind least = design_worst(d) == CELL_HARM ? CELL_HARM : CELL_SAFE;
    return d == &k->design[k->shown] || d->cell[row].kind >= least ? row : design_worst_row(d);
}

/* It frees `heading`. */
static void draw(struct text *t, struct text heading, const struct design *d, const struct check_cell *faults,
                 const struct cell_run *x, const struct outcome_file *file, const char *link, int width)
{
    SAY(t, "<figure>\n<p><b>{:html}</b></p>\n", heading);
    for (uint32_t line = 0; line < faults->n_lines; line++)
        SAY(t, "<p><code>{:html}</code>[<br>{:html}]</p>\n", (const char *)faults->line[line],
            cell_fault_sentence(d, faults, line));
    timeline_svg(t, x->r, width);
    timeline_svg(t, x->r, SVG_NARROW);
    text_add(t, "<figcaption>");
    if (outcome_verdict(x->r) == VERDICT_HOLDS && x->r->judgement.severity >= SEVERITY_HALF_DONE) {
        SAY(t, "In this run, {:html}.", reason_uncounted(x->r));
    } else if (x->r->verdict == VERDICT_HOLDS && !x->always_false) {
        struct reason reason;
        reason_make(&reason, file, x->r);
        SAY(t, "No rule is violated.[ This run {:html}.]", &reason.sentence);
        reason_done(t, &reason);
    } else {
        timeline_caption(t, x->r);
    }
    SAY(t, " <a href=\"{:link}\">Step through it</a></figcaption>\n</figure>\n", link);
}

/* The command line that plays the cell, for the commands that its page shows. */
static struct options options_of(const struct checked *k, const struct design *d, const struct check_cell *cell)
{
    struct options o = *k->o;
    o.n_settings = d->o->n_settings < SETTINGS_MAX ? d->o->n_settings : SETTINGS_MAX;
    memcpy(o.setting, d->o->settings, o.n_settings * sizeof *o.setting);
    for (o.n_only = 0; o.n_only < cell->n_lines; o.n_only++)
        o.only[o.n_only] = cell->line[o.n_only];
    if (cell->n_lines == 0 && !cell->own_faults)
        o.only[o.n_only++] = REVISION_NONE;
    return o;
}

/* Writes the run of these faults. With a heading, it draws it into `picture` too. It frees both texts. */
static int write_run(struct design_page *p, const struct design *d, const struct check_cell *faults, struct text name,
                     struct text heading, struct text *picture, int width)
{
    const struct options o = options_of(p->k, d, faults);
    struct loaded l = *p->k->l;
    struct judged judged = {0};
    struct text t = {0}, path = PHRASE("{}/{}", &p->folder, &name), link = PHRASE("{}/{}", p->links.folder, name);
    struct cell_run x = design_replay(d, faults);
    l.file.scenario = l.scenario = x.scenario != NULL ? x.scenario : (struct scenario *)d->written;
    l.file.source = l.bytes = x.text != NULL ? x.text : l.bytes;
    l.file.n = x.text != NULL ? x.length : l.file.n;
    int status = x.r == NULL ? NO_RUN : path.failed || link.failed ? front_no_memory() : STATUS_GOOD;
    if (status == STATUS_GOOD) {
        judged_add(&judged, x.r, faults->own_faults ? faults->own_case : d->case_index);
        status = report_page(&t, &l, &o, &judged, NULL, text_c(&p->back), true);
    }
    if (status == STATUS_GOOD)
        status = front_write(o.output, text_c(&path), &t);
    if (status == STATUS_GOOD && heading.n > 0)
        draw(picture, PHRASE("{}", &heading), d, faults, &x, &l.file, text_c(&link), width);
    text_free(&t);
    text_free(&path);
    text_free(&link);
    text_free(&heading);
    cell_run_free(&x);
    return status;
}

static bool has_run(const struct design *d, enum row row, const struct check_cell *faults)
{
    return (faults->n_lines > 0 || row == ROW_NONE || row == ROW_OWN_FAULTS) && d->cell[row].kind >= CELL_TAKEOVER &&
           d->cell[row].kind != CELL_UNDECIDED;
}

/* The faults of the file's story, as lines that other designs can get too. No lines: they do no harm. */
static struct check_cell story_faults(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    struct check_cell faults = {0};
    if (d->cell[ROW_OWN_FAULTS].kind != CELL_HARM)
        return faults;
    struct design_tests tests = design_tests(d, d->cell[ROW_OWN_FAULTS].own_case);
    if (tests.n > 0 && tests.run[0].first->test == 0)
        faults = tests.run[0].faults;
    arena_free(&tests.lines.arena);
    return faults;
}

/* The design that is shown gets the file's own story, and its cure gets the same faults. NO_RUN: they do not fit it. */
static int write_story(struct design_page *p, const struct design *d, uint32_t i)
{
    const struct checked *k = p->k;
    const struct design *shown = &k->design[k->shown];
    struct check_cell faults = story_faults(k);
    const bool is_own = faults.n_lines > 0, is_cure = p->report->cure != NULL && d == p->report->cure->d;
    if (!is_own && is_cure)
        faults = pictured_fault(k, shown, checked_verdict(k).row);
    if (is_cure ? outcome_of(d, &faults) == CELL_ABSENT : d != shown || !is_own)
        return NO_RUN;
    struct text heading = PHRASE("[?The smallest fix|The design '{}'] with [?the same|the file's own] [?fault|faults]",
                                 i == DESIGNS_MAX, checked_design_title(k, i < k->n ? i : k->shown), is_cure,
                                 faults.n_lines - faults.n_timing == 1);
    return write_run(p, d, &faults, PHRASE("{}-pictured.html", i + 1), heading, &p->picture[i], PICTURE_WIDTH);
}

static int write_picture(struct design_page *p, uint32_t i)
{
    const struct checked *k = p->k;
    const struct design *d = &k->design[i];
    const int status = write_story(p, d, i);
    if (status != NO_RUN)
        return status;
    const enum row row = pictured_row(k, d);
    struct check_cell faults;
    const struct design *other = borrow(k, d, row, false, &faults);
    if (other == NULL)
        faults = pictured_fault(k, d, row);
    if (!has_run(d, row, &faults))
        return STATUS_GOOD;
    struct text heading = PHRASE("The design '{}' [when {}|with {}]", checked_design_title(k, i),
                                 fault_kinds_text(d, row, &faults), row_title(row));
    if (other != NULL && row != ROW_NONE)
        SAY(&heading, ": the fault that breaks '{}'", checked_design_title(k, (uint32_t)(other - k->design)));
    return front_worse(
        write_run(p, d, &faults, PHRASE("{}-pictured.html", i + 1), heading, &p->picture[i], PICTURE_WIDTH),
        STATUS_GOOD);
}

static int write_cell(struct design_page *p, uint32_t i, enum row row)
{
    const struct design *d = &p->k->design[i];
    struct check_cell faults;
    if (borrow(p->k, d, row, true, &faults) == NULL)
        faults = row == ROW_OWN_FAULTS ? d->cell[row] : shown_fault(&d->cell[row]);
    if (!has_run(d, row, &faults))
        return STATUS_GOOD;
    int status = write_run(p, d, &faults, cell_run_name(i, row), PHRASE(""), NULL, 0);
    p->links.rows[i] |= (uint32_t)(status == STATUS_GOOD) << row;
    return front_worse(status, STATUS_GOOD);
}

static bool is_pictured(const struct line_coverage *c, const struct reaching_run *run)
{
    for (uint32_t line = 1; line < LINES_MAX; line++)
        if (probe_run(c, PROBE_LINE, line) == run)
            return run->row != ROW_NONE || run->faults.n_lines > 0;
    return false;
}

/* Writes the runs behind the lines of a design and behind its harmful outcomes, and makes its listing. */
static int write_program(struct design_page *p, uint32_t i)
{
    const struct covered_design *covered = &p->report->design[i];
    const struct line_coverage *c = &covered->lines;
    const uint32_t n_pictures = c->n_runs + covered->outcomes.list.n;
    struct text *pictures = calloc(n_pictures + 1, sizeof *pictures);
    int status = STATUS_GOOD;
    if (pictures == NULL)
        return front_no_memory();
    for (uint32_t n = 0; n < n_pictures && status <= STATUS_GOOD; n++) {
        const struct covered_outcome *one = n < c->n_runs ? NULL : &covered->outcomes.list.row[n - c->n_runs];
        const struct check_cell *faults = one != NULL ? &one->faults : &c->run[n].faults;
        if (one != NULL ? one->does_harm : is_pictured(c, &c->run[n]))
            status = write_run(p, covered->d, faults, PHRASE("{}-reach-{}.html", i + 1, n + 1),
                               PHRASE("A run that reaches it: [{}|no fault]",
                                      fault_kinds_text(covered->d, one != NULL ? one->row : c->run[n].row, faults)),
                               &pictures[n], SVG_WIDE);
    }
    design_lines_html(&p->program[i], p->k, covered, pictures);
    for (uint32_t n = 0; n < n_pictures; n++)
        text_free(&pictures[n]);
    free(pictures);
    return front_worse(status, STATUS_GOOD);
}

/* Writes PAGE.KIND/N-NAME.ENDING for design i, and frees the text. */
static int write_for_lcov(const struct checked *k, uint32_t i, const char *page, const char *kind, const char *ending,
                          struct text *t)
{
    const struct design *d = &k->design[i];
    struct text path = {0};
    int status = STATUS_GOOD;
    text_bytes(&path, page, strlen(page) - strlen("html"));
    SAY(&path, "{}/{}-", kind, i + 1);
    covered_test(&path, scenario_case_name(d->written, d->case_index));
    text_add(&path, ending);
    if (path.failed || t->failed)
        status = front_no_memory();
    else if (t->n > 0)
        status = front_write(k->o->output, text_c(&path), t);
    text_free(&path);
    text_free(t);
    return status;
}

/* It frees both texts. */
static int write_with_words(const struct checked *k, uint32_t i, const char *page, const char *kind, struct text *info,
                            struct text words)
{
    const bool has_lines = info->n > 0;
    int status = write_for_lcov(k, i, page, kind, ".info", info);
    if (status == STATUS_GOOD && has_lines)
        return write_for_lcov(k, i, page, kind, ".txt", &words);
    text_free(&words);
    return status;
}

/* lcov numbers the branches of a line, and has no place for their names. */
static struct text untested_outcomes(const struct covered_design *c)
{
    struct text t = PHRASE("{}\n{}\n", design_headline(c), design_lines_summary(c));
    for (const struct covered_outcome *one = c->outcomes.list.row; one < LIST_END(&c->outcomes.list); one++)
        SAY(&t, "[?Not tested: line {} {}.[ That can {}.]\n]", one->tests == 0, one->at.line, outcome_text(c, one),
            outcome_harm(c, one));
    return t;
}

static int write_tracefiles(const struct design_page *p, uint32_t i, const char *page)
{
    const struct covered_design *c = &p->report->design[i];
    struct text ran = {0}, tested = {0}, harm = {0};
    design_tracefile(&ran, p->k, &c->lines);
    int status = write_with_words(p->k, i, page, "lcov", &ran, PHRASE("{}\n", design_lines_summary(c)));
    if (status != STATUS_GOOD)
        return status;
    design_tests_tracefile(&tested, p->k, c);
    status = write_with_words(p->k, i, page, "tests", &tested, untested_outcomes(c));
    if (status != STATUS_GOOD)
        return status;
    design_harm_tracefile(&harm, p->k, i);
    return write_for_lcov(p->k, i, page, "lines", ".info", &harm);
}

/* --- the page ------------------------------------------------------------------------------------------------ */

static void put_safeguards(struct text *t, const struct checked *k, uint32_t i, uint32_t except)
{
    const struct scenario *s = k->design[i].written;
    for (uint32_t gate = 0; gate < GATES_MAX; gate++)
        if ((k->with[i] & ~except) >> gate & 1)
            SAY(t, "<p>With <code>{:html}</code>: {:html}.</p>\n", scenario_gate_name(s, gate),
                scenario_gate_text(s, gate));
}

static void put_table(struct text *t, const struct design_page *p)
{
    const struct checked *k = p->k;
    SAY(t, "<p class=\"answer\"><b>{:html}</b>[ {:html}]", checked_headline(k), checked_choice(k));
    SAY(t, "[? <a href=\"#design-{}\">The lines.</a>][? <a href=\"#fix\">The fix.</a>]</p>\n", p->table_first,
        k->shown + 1, k->fix.text != NULL);
    checked_table_html(t, k, &p->links);
    text_add(t, "<p class=\"place hint\">Click a cell to see its run. Its times are lengths of the fault: \"from 1m\" "
                "means one minute or longer.</p>\n");
    checked_legend_html(t, k, true);
}

static void put_fix(struct text *t, const struct checked *k)
{
    SAY(t, "<h2 id=\"fix\">The smallest fix[? for '{:html}']</h2>\n<ul>\n", k->n > 1,
        checked_design_title(k, k->shown));
    checked_fix_lines(t, k, checked_items_html);
    text_add(t, "</ul>\n");
}

/* Whether the line begins with a filter that names the design's case, and is no fault or prediction. */
static bool is_written_for(const char *line, const struct design *d)
{
    static const char *const of_runs[] = {"at ", "before ", "after ", "may "};
    const char *name = scenario_case_name(d->written, d->case_index);
    const char *at = line + strspn(line, " \t"), *end = strchr(at, ']');
    if (*at != '[' || end == NULL)
        return false;
    for (size_t i = 0; i < sizeof of_runs / sizeof *of_runs; i++)
        if (strncmp(end + strspn(end, "] \t"), of_runs[i], strlen(of_runs[i])) == 0)
            return false;
    for (at++; at < end; at += strcspn(at, " ]") + 1)
        if (strcspn(at, " ]") == strlen(name) && strncmp(at, name, strlen(name)) == 0)
            return true;
    return false;
}

/* The steps and declarations that the cure has and the design lacks. */
static void put_added_lines(struct text *t, const struct design_report *r)
{
    const struct covered_design *before = &r->design[r->k->shown];
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        struct text code = source_code(r->k, line);
        if ((line_set_has(&r->cure->lines.all.at[PROBE_LINE], line) &&
             !line_set_has(&before->lines.all.at[PROBE_LINE], line)) ||
            (is_written_for(text_c(&code), r->cure->d) && !is_written_for(text_c(&code), before->d)))
            SAY(t, "<p>With line {}: <code>{:html}</code></p>\n", line, &code);
        text_done(t, &code);
    }
}

/* A cure can promise something else: with terms, two leaders may act at once. */
static void put_dropped_requirements(struct text *t, const struct covered_design *before,
                                     const struct covered_design *cure)
{
    for (uint32_t i = 0; i < before->grid.n; i++) {
        const struct requirement *r = &before->grid.requirement[i].r;
        bool is_kept = false;
        for (uint32_t n = 0; n < cure->grid.n; n++)
            is_kept |= cure->grid.requirement[n].r.wanted == r->wanted;
        if (!is_kept && before->grid.requirement[i].broken != 0)
            SAY(t, "<p>It no longer promises that {:html}.</p>\n", requirement_text(before->d, r));
    }
}

static void put_story(struct text *t, const struct design_page *p)
{
    const struct design_report *r = p->report;
    const uint32_t shown = p->k->shown;
    const bool file_has_cure = r->cure != NULL && r->cure != &r->fix;
    const uint32_t cure = file_has_cure ? (uint32_t)(r->cure - r->design) : DESIGNS_MAX;
    SAY(t, "<h2>[?What goes wrong[?, and what fixes it]?|A run under a fault]</h2>\n",
        design_worst(r->design[shown].d) == CELL_HARM, r->cure != NULL);
    SAY(t, "[<p class=\"answer\"><b>{:html}</b></p>\n]", design_cure(r));
    if (file_has_cure) {
        put_safeguards(t, p->k, cure, p->k->with[shown]);
        put_added_lines(t, r);
    }
    if (r->cure != NULL)
        put_dropped_requirements(t, &r->design[shown], r->cure);
    SAY(t, "<div class=\"cards\">\n{}{}</div>\n", &p->picture[shown], &p->picture[cure]);
}

static void put_requirements(struct text *t, const struct design_page *p)
{
    const struct design_report *r = p->report;
    SAY(t,
        "<h2>Which fault violates which requirement?</h2>\n[?<p class=\"answer\">{:html}</p>\n]<div class=\"cards\">\n",
        !p->table_first, checked_headline(p->k));
    design_grid_html(t, &r->design[p->k->shown], "The design");
    if (r->cure == &r->fix)
        design_grid_html(t, r->cure, "The smallest fix for");
    else if (r->cure != NULL)
        design_grid_html(t, r->cure, design_worst(r->cure->d) < CELL_HALF_DONE ? "Its fix," : "The best other design,");
    text_add(t, "</div>\n");
    if (p->k->fix.text != NULL)
        put_fix(t, p->k);
}

static void put_coverage(struct text *t, const struct design_page *p)
{
    const struct checked *k = p->k;
    const struct covered_design *c = &p->report->design[k->shown];
    SAY(t, "<section id=\"design-{}\">\n[<p class=\"headline\">{:html}</p>\n]", k->shown + 1,
        design_own_harm(p->report));
    SAY(t, "<p class=\"[?answer|headline]\">{:html}</p>\n{}", c->d->cell[ROW_OWN_FAULTS].kind == CELL_HARM,
        design_headline(c), &p->program[k->shown]);
    put_story(t, p);
    put_requirements(t, p);
    SAY(t, "</section>\n[?<h2>The other designs of this file</h2>\n]", k->n > 1);
    for (uint32_t i = 0; i < k->n; i++) {
        if (i == k->shown)
            continue;
        c = &p->report->design[i];
        SAY(t, "<section id=\"design-{}\">\n<details class=\"other\"><summary><b>{:html}</b>: {:html}</summary>\n",
            i + 1, &c->name, design_headline(c));
        put_safeguards(t, k, i, 0);
        SAY(t, "{}<div class=\"cards\">\n", &p->program[i]);
        design_grid_html(t, c, "The design");
        SAY(t, "[?{}]</div>\n</details>\n</section>\n", c != p->report->cure, &p->picture[i]);
    }
}

static void put_page(struct text *t, const struct design_page *p, const char *back)
{
    const struct checked *k = p->k;
    const char *title = scenario_title(k->l->scenario);
    survey_begin_page(t, title);
    SAY(t,
        "<div class=\"report\">\n<p class=\"place\">[<a href=\"{:link}\">All designs</a>|Fencepost] &middot; "
        "{:html}</p>\n"
        "<h1>{:html}</h1>\n",
        back, export_path(k->l->file.path), title);
    if (p->table_first) {
        put_table(t, p);
        SAY(t, "<h2>What do the tests of '{:html}' reach?</h2>\n", checked_design_title(k, k->shown));
        put_coverage(t, p);
    } else {
        put_coverage(t, p);
        text_add(t, "<h2>How long must a fault last?</h2>\n");
        put_table(t, p);
    }
    if (p->footer != NULL)
        SAY(t, "{}", p->footer);
    text_add(t, "</div>\n");
    survey_end_page(t);
}

static int write_page(struct design_page p, const char *name, const char *back)
{
    const struct checked *k = p.k;
    struct text t = {0};
    const char *slash = strrchr(name, '/');
    size_t depth = slash == NULL ? 0 : (size_t)(slash + 1 - name);
    text_bytes(&p.folder, name, strlen(name) - strlen("html"));
    text_add(&p.folder, "runs");
    p.back = PHRASE("../{}", name + depth);
    p.links.folder = text_c(&p.folder) + (p.folder.failed ? 0 : depth);
    int status = p.folder.failed || p.back.failed ? front_no_memory() : STATUS_GOOD;
    for (uint32_t n = 0; n < k->n * ROWS && status == STATUS_GOOD; n++)
        status = write_cell(&p, n / ROWS, n % ROWS);
    for (uint32_t i = 0; i < k->n && status == STATUS_GOOD; i++) {
        status = write_picture(&p, i);
        if (status == STATUS_GOOD)
            status = write_program(&p, i);
        if (status == STATUS_GOOD)
            status = write_tracefiles(&p, i, name);
    }
    if (status == STATUS_GOOD && p.report->fixed != NULL)
        status = front_worse(write_story(&p, p.report->fixed, DESIGNS_MAX), STATUS_GOOD);
    put_page(&t, &p, back);
    if (status == STATUS_GOOD)
        status = front_write(k->o->output, name, &t);
    for (uint32_t i = 0; i < k->n; i++) {
        text_free(&p.picture[i]);
        text_free(&p.program[i]);
    }
    text_free(&p.picture[DESIGNS_MAX]);
    text_free(&p.folder);
    text_free(&p.back);
    text_free(&t);
    return status;
}

int design_report_write(const struct design_report *r, const char *name, const struct text *footer)
{
    return write_page((struct design_page){.k = r->k, .report = r, .footer = footer}, name, NULL);
}

/* Whoever comes from the table of many files has seen the answer of `check` already. */
int design_report_write_row(const struct design_report *r, const char *name, const char *back)
{
    return write_page((struct design_page){.k = r->k, .report = r}, name, back);
}

int design_page_write(const struct checked *k, const char *name)
{
    struct design_report *r = design_report_new(k);
    if (r == NULL)
        return front_no_memory();
    int status = write_page((struct design_page){.k = k, .report = r, .table_first = true}, name, NULL);
    design_report_free(r);
    return status;
}
