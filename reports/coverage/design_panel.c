/* SPDX-License-Identifier: MIT
 *
 * design_panel.c - what a coverage page shows of the chosen outcome: its hint, its run, its test line, and the fix.
 *
 * A panel reads like this:
 *
 *     Line 13 runs after the lease has ended
 *     Hint: a worker pauses.   > Show the test line   > Show the run
 *
 * Finding the fault is the student's exercise, so the test line is in a collapsed <details> ("on request").
 * design_page.h describes the page, and design_report.h defines the terms. The template syntax of SAY() and PHRASE() is
 * in reports/text/template.h.
 */
#include <string.h>

#include "reports/coverage/design_page.h"
#include "reports/text/html.h"
#include "reports/text/template.h"

/* Escapes the lines for a <pre>, and frees them. */
static struct text lines_html(struct text lines)
{
    struct text t = {0};
    for (const char *at = text_c(&lines); *at != '\0'; at += strspn(at, "\n")) {
        text_add(&t, t.n > 0 ? "\n" : "");
        html_bytes(&t, at, strcspn(at, "\n"));
        at += strcspn(at, "\n");
    }
    text_done(&t, &lines);
    return t;
}

static struct text link_to(const struct drawn_run *run)
{
    return run == NULL ? PHRASE("") : PHRASE("<a href=\"{:link}\">Step through it</a>", &run->link);
}

/* Adds the picture of a run, followed by the HTML `beside`. For the shown design it adds the fix, with a checkbox
 * that switches to a picture of the same faults with the fix. */
static void add_run_and_fix(struct text *t, struct design_page *p, const struct covered_design *c,
                            const struct check_cell *faults, struct text beside, bool is_first)
{
    const bool is_shown = c == &p->report->design[p->k->shown];
    const struct drawn_run *run = design_draw(p, c->d, faults);
    struct text link = link_to(run);
    if (run != NULL)
        SAY(t, "<div class=\"before\"><figure>{}</figure></div>\n", &run->picture);
    if (run != NULL && is_shown && is_first)
        design_draw_card(p, c->d, faults);
    run = is_shown ? design_draw_fixed(p, faults) : NULL;
    if (run != NULL)
        SAY(t, "<div class=\"after\"><figure>{}<figcaption><b>With the fix:</b> {} {}</figcaption></figure></div>\n",
            with_users_lines(p->k, run->d, PHRASE("{}", &run->picture)),
            with_users_lines(p->k, run->d, PHRASE("{}", &run->sentence)), link_to(run));
    SAY(t, "<div class=\"actions\">{}{}</div>\n", beside, link);
    SAY(t, "[?[<p class=\"others\">{:html}</p>\n]]", is_first, other_failures(c->d));
    SAY(t,
        "[?[<div class=\"fix[? unknown][? partial]\">[?<label><input type=\"checkbox\"> Show it with the "
        "fix</label>]{}</div>\n]]",
        is_shown, p->report->cure == NULL, cure_is_partial(p->report), run != NULL, fix_in_brief(p->report));
}

static struct text test_on_request(const struct check_cell *faults)
{
    return PHRASE("[<details class=\"test\"><summary>Show the test [?line|lines]</summary><pre>{}</pre></details>\n]",
                  faults->n_lines == 1, lines_html(test_lines(faults, "")));
}

static void add_run_on_request(struct text *t, struct design_page *p, const struct covered_design *c,
                               const struct check_cell *faults, bool does_harm)
{
    const struct drawn_run *run = design_draw(p, c->d, faults);
    if (run == NULL)
        return;
    text_add(t, "<details class=\"run\"><summary>Show the run</summary>\n");
    if (does_harm)
        add_run_and_fix(t, p, c, faults, PHRASE(""), false);
    else
        SAY(t, "<figure>{}<figcaption>{}</figcaption></figure>\n", &run->picture, link_to(run));
    text_add(t, "</details>\n");
}

static struct text heading(const struct checked *k, uint32_t line, struct text what)
{
    struct text code = source_code(k, line);
    struct text t = PHRASE("<header><h2>Line {} {:html}</h2> <code>{:html}</code></header>\n", line, what,
                           text_c(&code) + strspn(text_c(&code), " \t"));
    text_done(&t, &code);
    return t;
}

struct text outcome_panel(struct design_page *p, const struct covered_design *c, const struct covered_outcome *one,
                          bool is_first)
{
    const struct check_cell *faults = one->harmful_test.kind != CELL_ABSENT ? &one->harmful_test : &one->faults;
    const bool is_open = one->tests == 0 || (one->does_harm && c->outcomes.misses_harm && faults == &one->faults);
    struct text t = heading(p->k, one->at.line, outcome_text(c, one));
    if (one->row == ROWS)
        return PHRASE("{}<p>No run is known that reaches it.</p>\n", t);
    if (!one->does_harm && !is_first && !faults->own_faults && faults->n_lines == 0)
        return PHRASE("{}<p><b>Tested</b> by the run without faults. {}</p>\n", t,
                      link_to(design_draw(p, c->d, faults)));
    struct text state = is_open ? PHRASE("<p>[?Tested, but without its harm. ]<b>Hint:</b> {:html}.</p>\n{}",
                                         one->tests > 0, outcome_hint(c, one), test_on_request(faults))
                                : PHRASE("<p><b>Tested.</b>[ It happens{:html}.]</p>\n{}", outcome_cause(c, one),
                                         test_on_request(faults));
    if (is_first) {
        if (one->stated != NULL && outcome_is_of_step(c, one))
            SAY(&t, "<p class=\"bad\">&#10007; That breaks your requirement: {:html}.</p>\n",
                requirement_text(c->d, one->stated));
        add_run_and_fix(&t, p, c, faults, state, true);
        return t;
    }
    SAY(&t, "[<p class=\"bad\">&#10007; That can {:html}.</p>\n]<div class=\"actions\">{}</div>\n",
        outcome_harm(c, one), state);
    add_run_on_request(&t, p, c, faults, one->does_harm);
    return t;
}

struct text line_panel(struct design_page *p, const struct covered_design *c, uint32_t line)
{
    const struct check_cell *faults = &probe_run(&c->lines, PROBE_LINE, line)->faults;
    struct text t = PHRASE("{}<div class=\"actions\">{}</div>\n", heading(p->k, line, probe_words(c, PROBE_LINE, line)),
                           test_on_request(faults));
    add_run_on_request(&t, p, c, faults, false);
    return t;
}

struct text example_panel(struct design_page *p, const struct covered_design *c)
{
    struct check_cell faults;
    struct text t = PHRASE("<header><h2>{:html}</h2></header>\n", design_example(p->k, c, &faults));
    add_run_and_fix(&t, p, c, &faults, test_on_request(&faults), true);
    return t;
}
