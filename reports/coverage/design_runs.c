/* SPDX-License-Identifier: MIT
 *
 * design_runs.c - the runs of a coverage page: it chooses their faults, writes their pages, and draws them.
 *
 * design_write_cells() writes a step-by-step page for the cells of the table of `check`. design_draw() does so for the
 * run of a panel, and caches its picture. A safe cell has no counterexample to show. So it "borrows" the fault that
 * breaks another design in the same row, and the reader sees both designs under the same fault.
 *
 * design_report.h defines the terms.
 */
#include <string.h>

#include "reports/coverage/design_page.h"
#include "reports/page/timeline_svg.h"
#include "reports/site/report.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

#define PICTURE_WIDTH 640 /* as in design.css */
#define CARD_WIDTH 220    /* as in gallery.css */

static bool all_struck(const struct run *r)
{
    struct tally tally = {0};
    bool all = tally_add(&tally, r);
    for (uint32_t i = 0; i < tally.n; i++)
        all = all && tally.row[i].fired > 0;
    tally_free(&tally);
    return all;
}

/* A copy of the cell for display. If it has a fault in `by_line.latest`, that replaces its faults; its timing lines
 * stay. */
static struct check_cell shown_fault(const struct check_cell *cell)
{
    struct check_cell shown = *cell;
    if (cell->by_line.latest[0] != '\0') {
        shown.n_lines = cell->n_timing + 1;
        memcpy(shown.line[cell->n_timing], cell->by_line.latest, sizeof cell->by_line.latest);
    }
    return shown;
}

/* Replays the faults in a design that should survive them. Returns CELL_ABSENT if the run does harm or is undecided,
 * or if some fault is never injected. */
static enum finding_kind outcome_of(const struct design *d, const struct check_cell *faults)
{
    struct cell_run x = design_replay(d, faults);
    enum finding_kind kind = cell_run_kind(&x);
    kind = kind < CELL_UNDECIDED && all_struck(x.r) ? kind : CELL_ABSENT;
    cell_run_free(&x);
    return kind;
}

/* The faults to draw for a row. The headline's counterexample is preferred, and it can differ from that of the cell. */
static struct check_cell pictured_fault(const struct checked *k, const struct design *d, enum row row)
{
    const struct design_verdict example = checked_verdict(k);
    const struct check_cell *cell = d == &k->design[k->shown] && row == example.row ? &example.cell : &d->cell[row];
    return row == ROW_OWN_FAULTS ? *cell : shown_fault(cell);
}

/* If d survives this row, finds a design that does not, copies its faults to *faults, and returns it; else NULL.
 * With same_outcome, the replay in d must give the same result as d's cell. */
static const struct design *borrow(const struct checked *k, const struct design *d, enum row row, bool same_outcome,
                                   struct check_cell *faults)
{
    const struct check_cell *cell = &d->cell[row];
    bool survives = row < ROW_OWN_FAULTS && cell_is_harmless(cell->kind);
    const enum finding_kind expected = cell->kind == CELL_SAFE ? CELL_NO_HARM_SEEN : cell->kind; /* of one run */
    for (const struct design *other = k->design; survives && other < k->design + k->n; other++) {
        if (other->cell[row].kind != CELL_HARM || other->cell[row].lengths.all.least > cell->lengths.bound)
            continue;
        *faults = pictured_fault(k, other, row);
        enum finding_kind kind = outcome_of(d, faults);
        if (same_outcome ? kind == expected : kind != CELL_ABSENT)
            return other;
    }
    return NULL;
}

/* The row to draw: that of the headline, unless this design did not try it, or only other rows break it. */
static enum row pictured_row(const struct checked *k, const struct design *d)
{
    const enum row row = checked_verdict(k).row;
    const enum finding_kind least = design_worst(d) == CELL_HARM ? CELL_HARM : CELL_NO_HARM_SEEN;
    return d == &k->design[k->shown] || d->cell[row].kind >= least ? row : design_worst_row(d);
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

static bool has_run(const struct design *d, enum row row, const struct check_cell *faults)
{
    return (faults->n_lines > 0 || row == ROW_NONE || row == ROW_OWN_FAULTS) && d->cell[row].kind >= CELL_TAKEOVER &&
           d->cell[row].kind != CELL_UNDECIDED;
}

struct text design_example(const struct checked *k, const struct covered_design *c, struct check_cell *faults)
{
    const struct design *d = c->d;
    enum row row = pictured_row(k, d);
    const struct design *other = borrow(k, d, row, false, faults);
    if (other == NULL)
        *faults = pictured_fault(k, d, row);
    if (other == NULL && design_worst(d) < CELL_HALF_DONE && c->outcomes.refusal.row != ROW_NONE) {
        *faults = c->outcomes.refusal.faults;
        row = c->outcomes.refusal.row;
    } else if (!has_run(d, row, faults)) {
        *faults = (struct check_cell){0};
        row = ROW_NONE;
    }
    struct text heading = PHRASE("A run [in which {}|with {}]", fault_kinds_text(d, row, faults), row_title(row));
    if (other != NULL && row != ROW_NONE)
        SAY(&heading, ": the fault that breaks '{}'", checked_design_title(k, (uint32_t)(other - k->design)));
    return heading;
}

/* Adds the SVG without its styles, which the page's head has once for all pictures. */
static void add_picture(struct text *t, const struct run *r, rule_set shown, int width)
{
    struct text svg = {0};
    timeline_svg_of_rule(&svg, r, shown & RULES_OF_FILE, width);
    const char *styles = strstr(text_c(&svg), timeline_styles);
    text_bytes(t, text_c(&svg), styles == NULL ? svg.n : (size_t)(styles - svg.bytes));
    text_add(t, styles == NULL ? "" : styles + strlen(timeline_styles));
    text_done(t, &svg);
}

static void add_sentence(struct text *t, const struct cell_run *x, const struct outcome_file *file)
{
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
}

/* Replays the faults and writes the run's page `name`, which it frees. If `drawn` is not NULL, it gets the link and
 * the pictures. Returns whether the page was written. */
static bool write_run(struct design_page *p, const struct design *d, const struct check_cell *faults, struct text name,
                      struct drawn_run *drawn)
{
    const struct options o = options_of(p->k, d, faults);
    struct loaded l = *p->k->l;
    struct judged judged = {0};
    struct text t = {0}, top = {0}, path = PHRASE("{}/{}", &p->folder, &name);
    struct cell_run x = design_replay(d, faults);
    l.file.scenario = l.scenario = x.scenario != NULL ? x.scenario : (struct scenario *)d->written;
    l.file.source = l.bytes = x.text != NULL ? x.text : l.bytes;
    l.file.n = x.text != NULL ? x.length : l.file.n;
    if (x.r != NULL && p->status == STATUS_GOOD) {
        judged_add(&judged, x.r, faults->own_faults ? faults->own_case : d->case_index);
        report_link(&top, text_c(&path), "");
        const char *viewer = p->k->shares_viewer ? text_c(&top) : NULL;
        p->status = path.failed || top.failed ? front_no_memory()
                                              : report_page(&t, &l, &o, &judged, NULL, text_c(&p->back), true, viewer);
        if (p->status == STATUS_GOOD)
            p->status = front_write(o.output, text_c(&path), &t);
    }
    const bool is_written = x.r != NULL && p->status == STATUS_GOOD;
    if (is_written && drawn != NULL) {
        drawn->link = PHRASE("{}/{}", p->links.folder, &name);
        add_picture(&drawn->picture, x.r, faults->rule_bit, PICTURE_WIDTH);
        add_picture(&drawn->picture, x.r, faults->rule_bit, SVG_NARROW);
        if (p->report->cure != NULL && d == p->report->cure->d)
            add_sentence(&drawn->sentence, &x, &l.file);
    }
    text_free(&t);
    text_free(&top);
    text_free(&path);
    text_free(&name);
    cell_run_free(&x);
    return is_written;
}

void design_write_cells(struct design_page *p)
{
    for (uint32_t n = 0; n < p->k->n * ROWS && p->status == STATUS_GOOD; n++) {
        const uint32_t i = n / ROWS, row = n % ROWS;
        const struct design *d = &p->k->design[i];
        struct check_cell faults;
        if (borrow(p->k, d, row, true, &faults) == NULL)
            faults = row == ROW_OWN_FAULTS ? d->cell[row] : shown_fault(&d->cell[row]);
        if (has_run(d, row, &faults) && write_run(p, d, &faults, cell_run_name(i, row), NULL))
            p->links.rows[i] |= ROW_BIT(row);
    }
}

static bool are_same_faults(const struct check_cell *a, const struct check_cell *b)
{
    bool same = a->own_faults == b->own_faults && a->own_case == b->own_case && a->n_lines == b->n_lines;
    for (uint32_t i = 0; same && i < a->n_lines; i++)
        same = strcmp(a->line[i], b->line[i]) == 0;
    return same;
}

const struct drawn_run *design_draw(struct design_page *p, const struct design *d, const struct check_cell *faults)
{
    for (const struct drawn_run *known = p->drawn.row; known < LIST_END(&p->drawn); known++)
        if (known->d == d && are_same_faults(&known->faults, faults) &&
            ((known->faults.rule_bit ^ faults->rule_bit) & RULES_OF_FILE) == 0)
            return known->link.n > 0 ? known : NULL;
    struct drawn_run *run = LIST_ADD(&p->arena, &p->drawn);
    *run = (struct drawn_run){.d = d, .faults = *faults};
    return !p->arena.failed && write_run(p, d, faults, PHRASE("run-{}.html", p->drawn.n), run) ? run : NULL;
}

void design_draw_card(struct design_page *p, const struct design *d, const struct check_cell *faults)
{
    if (p->card_picture == NULL)
        return;
    struct cell_run x = design_replay(d, faults);
    if (x.r != NULL)
        add_picture(p->card_picture, x.r, faults->rule_bit, CARD_WIDTH);
    cell_run_free(&x);
}

const struct drawn_run *design_draw_fixed(struct design_page *p, const struct check_cell *faults)
{
    const struct covered_design *cure = p->report->cure;
    struct check_cell lines = *faults;
    if (faults->own_faults) { /* turn the case's faults into lines, which another design can replay */
        struct design_tests tests = design_tests(&p->k->design[p->k->shown], faults->own_case);
        lines = tests.n > 0 && tests.run[0].first->test == 0 ? tests.run[0].faults : (struct check_cell){0};
        arena_free(&tests.lines.arena);
    }
    return cure == NULL || outcome_of(cure->d, &lines) == CELL_ABSENT ? NULL : design_draw(p, cure->d, &lines);
}
