/* SPDX-License-Identifier: MIT
 *
 * design_lines.c - the programs of a design as HTML: what it takes to run each line, and the outcomes of each.
 *
 * Each source line becomes a <div class="step">, with a "choice" for each outcome, such as "succeeds" or "refused".
 * Choice N is the radio button "cN", and it opens the panel "pN". The panel must be a later sibling of its line,
 * because the CSS rule in design_page.c selects it in that way.
 *
 * design_page.h describes the page, and design_report.h defines the terms. The template syntax of SAY() and PHRASE() is
 * in reports/text/template.h.
 */
#include <string.h>

#include "reports/coverage/design_page.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"

static const char *const reach_class[REACHES] = {[REACH_WITHOUT_FAULTS] = "plain",
                                                 [REACH_BY_FAULT] = "faulty",
                                                 [REACH_NEVER] = "never",
                                                 [REACH_UNKNOWN] = "unknown"};

struct listing {
    const struct checked *k;
    const struct covered_design *c;
    const struct line_coverage *lines;
    struct design_page *page;
    const struct covered_outcome *worst; /* selected when the page opens; may be NULL */
};

static size_t indent_of(struct text *code) { return strspn(text_c(code), " \t"); }

/* Something to click on, and the panel that it opens. */
struct choice {
    uint32_t line;
    bool is_tested, does_harm, is_first;
    bool is_line; /* it is no outcome: its line needs a fault to run, or is to blame for the first failure */
    struct text label, panel;
};

static void add_choice(struct text *t, struct text *panels, const struct listing *l, struct choice x)
{
    const uint32_t id = ++l->page->n_choices;
    SAY(t,
        "<label class=\"[?reached|outcome] [?tested|untested][? harm]\"><input type=\"radio\" name=\"d{}\" "
        "id=\"c{}\"[? checked] ",
        x.is_line, x.is_tested, x.does_harm, l->c - l->page->report->design, id, x.is_first);
    SAY(t, "aria-label=\"line {}: {:html}, [?|not ]tested[?, does harm]\">", x.line, &x.label, x.is_tested,
        x.does_harm);
    SAY(t, "[?&#10007; |[?&#10003; ]]{:html}[? (tested)]</label>", x.does_harm, x.is_tested, &x.label,
        x.does_harm && x.is_tested);
    SAY(panels, "<div class=\"panel[? first]\" id=\"p{}\">\n{}</div>\n", x.is_first, id, x.panel);
    text_done(t, &x.label);
}

/* What the outcomes of a step do not say: that it needs a fault to run, or that it or a branch is never reached. */
static void add_reach(struct text *t, struct text *panels, const struct listing *l, uint32_t line)
{
    const struct reaching_run *run = probe_run(l->lines, PROBE_LINE, line);
    const bool is_tested = line_coverage_run(l->lines, ROW_OWN_FAULTS, PROBE_LINE, line) != NULL;
    if (run != NULL && panels->n == 0 && (run->row != ROW_NONE || run->faults.n_lines > 0))
        add_choice(t, panels, l,
                   (struct choice){line, is_tested, .is_line = true,
                                   .label = PHRASE("[?runs in a test|needs [?other timing|a fault]]", is_tested,
                                                   run->row == ROW_NONE),
                                   .panel = line_panel(l->page, l->c, line)});
    for (uint32_t probe = 0; probe < PROBES; probe++)
        if (probe == PROBE_LINE ? run == NULL : branch_is_unreached(l->lines, probe, line))
            SAY(t, "<i>{:html}</i>", probe_words(l->c, probe, line));
}

static void add_line(struct text *t, const struct listing *l, uint32_t line)
{
    const bool is_step = line_set_has(&l->lines->all.at[PROBE_LINE], line);
    struct text code = source_code(l->k, line), choices = {0}, panels = {0};
    const size_t indent = indent_of(&code);
    for (const struct covered_outcome *one = l->c->outcomes.list.row; one < LIST_END(&l->c->outcomes.list); one++)
        if (one->at.line == line)
            add_choice(&choices, &panels, l,
                       (struct choice){line, one->tests > 0, one->does_harm, one == l->worst,
                                       .label = outcome_label(l->c, one),
                                       .panel = outcome_panel(l->page, l->c, one, one == l->worst)});
    if (l->worst == &l->c->outcomes.first_failure && l->worst->at.line == line)
        add_choice(&choices, &panels, l,
                   (struct choice){line, l->worst->tests > 0, .does_harm = true, .is_first = true, .is_line = true,
                                   .label = outcome_label(l->c, l->worst),
                                   .panel = outcome_panel(l->page, l->c, l->worst, true)});
    if (is_step)
        add_reach(&choices, &panels, l, line);
    SAY(t,
        "<div class=\"step[? {}]\" data-line=\"{}\" "
        "style=\"--indent:{}\"><small>{}</small><code>{:html}</code>[<div>{}</div>]</div>\n{}",
        is_step, reach_class[line_coverage_reach(l->lines, PROBE_LINE, line)], line, indent, line,
        text_c(&code) + indent, choices, panels);
    text_done(t, &code);
}

/* A segment for each outcome: the tested ones first. */
static void add_bar(struct text *t, const struct outcome_coverage *all)
{
    static const char *const classes[] = {"tested", "tested harm", "untested", "untested harm"};
    text_add(t, "<div class=\"shares\">");
    for (uint32_t i = 0; i < sizeof classes / sizeof *classes; i++)
        for (const struct covered_outcome *one = all->list.row; one < LIST_END(&all->list); one++)
            SAY(t, "[?<i class=\"{}\"></i>]", 2U * (one->tests == 0) + one->does_harm == i, classes[i]);
    text_add(t, "</div>\n");
}

/* The steps, their enclosing lines (found by the backward pass), and their continuation lines (the forward pass). */
static struct line_set lines_to_show(const struct listing *l)
{
    const struct line_set *steps = &l->lines->all.at[PROBE_LINE];
    struct line_set shown = *steps;
    size_t below = 0;
    for (uint32_t line = LINES_MAX - 1; line > 0; line--) {
        struct text code = source_code(l->k, line);
        if (code.n > 0 && (line_set_has(steps, line) || indent_of(&code) < below)) {
            line_set_put(&shown, line, true);
            below = indent_of(&code);
        }
        text_free(&code);
    }
    size_t above = SIZE_MAX;
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        struct text code = source_code(l->k, line);
        if (code.n > 0 && indent_of(&code) > above)
            line_set_put(&shown, line, true);
        else if (code.n > 0)
            above = line_set_has(steps, line) && code.bytes[code.n - 1] != ':' ? indent_of(&code) : SIZE_MAX;
        text_free(&code);
    }
    for (uint32_t i = 0; i < l->c->outcomes.list.n; i++) /* a `sometimes` or `expect` line is no step */
        line_set_put(&shown, l->c->outcomes.list.row[i].at.line, true);
    line_set_put(&shown, l->c->outcomes.first_failure.at.line, true);
    return shown;
}

void design_lines_html(struct text *t, struct design_page *p, const struct covered_design *c)
{
    const struct checked *k = p->k;
    const struct listing l = {k, c, &c->lines, p, first_outcome(c)};
    const struct line_set shown = lines_to_show(&l);
    struct text rows = {0};
    uint32_t n_rows = 0;
    size_t n = 0;
    if (l.worst == NULL)
        SAY(&rows, "<div class=\"panel first example\">\n{}</div>\n", example_panel(p, c));
    for (uint32_t line = 1; line < LINES_MAX; line++)
        if (line_set_has(&shown, line)) {
            add_line(&rows, &l, line);
            n_rows++;
        }
    add_bar(t, &c->outcomes);
    SAY(t, "<div class=\"program\" style=\"--rows:{}\">\n{}<ul class=\"notes\">\n", n_rows, rows);
    SAY(t, "[?<li class=\"hint\">Dashed: not tested. Choose an outcome to see its hint and its run.</li>\n]",
        c->outcomes.tested < c->outcomes.list.n);
    checked_items_html(t, k, PHRASE("{}[ {}]", design_lines_summary(c), design_exercise(c)));
    checked_items_html(t, k, design_cases_left_out(k));
    checked_items_html(t, k, idle_faults_text(k, c, true));
    checked_items_html(t, k, idle_faults_text(k, c, false));
    checked_items_html(t, k, design_limits(c));
    SAY(t, "[?<li>Only the first {} lines are shown and counted.</li>\n]</ul>\n</div>\n",
        problem_source_line(k->l->file.source, k->l->file.n, LINES_MAX, &n) != NULL, LINES_MAX - 1);
}
