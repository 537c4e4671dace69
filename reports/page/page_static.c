/* SPDX-License-Identifier: MIT
 *
 * page_static.c - what a page says without scripts: verdicts in words, and every event in a table. Notes of the trace
 * are the viewer's; those that broke something stand here too.
 */
#include "reports/page/page.h"
#include "reports/text/html.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/reason.h"

#include <string.h>

void page_static_summary(struct text *t, const struct run *r, uint32_t number)
{
    uint32_t head = outcome_headline(r);
    SAY(t, "<tr><th scope=\"row\"><a href=\"#case{}\">{:html}</a></th>", number, r->c->name);
    SAY(t, "<td>{:html}</td><td>{}</td>", page_clause(r->c), outcome_verdict_words(r));
    SAY(t, "<td[? class=\"bad\"]>{}</td><td>", !r->as_expected, outcome_as_expected(r));
    if (head != NONE32)
        SAY(t, "{:html}", outcome_violation(r, head));
    SAY(t, "{:html}{:html}", outcome_always(r), reason_uncounted(r));
    text_add(t, "</td></tr>\n");
}

/* --- a case ------------------------------------------------------------------------------------------- */

static void open_ends(struct text *t, const struct outcome_file *f, const struct run *r)
{
    for (uint32_t i = 0; i < r->n_undecided; i++) {
        struct text s = {0};
        outcome_open(&s, r, &r->undecided[i]);
        SAY(t, "<li>undecided {:html}</li>\n", s);
    }
    for (uint32_t i = 0; i < r->n_misses; i++) {
        struct text s = {0};
        if (!outcome_miss_counts(r, &r->misses[i]))
            continue;
        page_miss(&s, f, r, &r->misses[i]);
        SAY(t, "<li class=\"broken\">failed expectation, {:html}</li>\n", s);
    }
    if (r->verdict == VERDICT_ERROR) {
        struct text s = {0};
        outcome_error(&s, f, r);
        SAY(t, "<li class=\"broken\">{:html}</li>\n", s);
    }
}

/* The sentences, as a list, if there is any. */
static struct text sentences(const struct outcome_file *f, const struct run *r)
{
    static const char *const role[] = {"", "not expected: ", "and then ", "warning "};
    struct text list = {0};
    for (uint32_t rank = 0; rank < r->n_violations; rank++) {
        const uint32_t i = outcome_ranked(r, rank);
        SAY(&list, "<li class=\"[?sign|broken]\">{}{:html}</li>\n", !violation_is_failure(r, i),
            role[outcome_emphasis(r, i)], outcome_violation(r, i));
    }
    struct reason reason;
    reason_make(&reason, f, r);
    SAY(&list, "[<li>{:html}</li>\n]", &reason.sentence);
    for (uint32_t i = 0; i < reason.n_notes; i++)
        SAY(&list, "<li>note: {:html}</li>\n", &reason.note[i]);
    reason_done(&list, &reason);
    open_ends(&list, f, r);
    return list;
}

static bool breaks(const struct run *r, uint32_t record)
{
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (r->violation[i].record == record && violation_is_failure(r, i))
            return true;
    return false;
}

void page_event(struct text *t, const struct run *run, const struct record *r)
{
    struct text all = event_words(run, r), actor = {0};
    text_shown(&actor, line_actor(&run->c->sim, r));
    text_char(&actor, ' ');
    /* A fault of a server's part begins with the name of the server. */
    const size_t skipped = strncmp(text_c(&all), text_c(&actor), actor.n) == 0 ? actor.n : 0;
    if (!all.failed && !actor.failed)
        html_bytes(t, all.bytes + skipped, all.n - skipped);
    text_done(t, &all);
    text_done(t, &actor);
}

static void row(struct text *t, const struct timeline *line, const struct window *w, uint32_t number, uint32_t i)
{
    const struct sim_plan *sim = &line->h.run->c->sim;
    const struct record *r = &line->h.records[w->number[i] - 1];
    bool broken = breaks(line->h.run, w->number[i]);
    if (line_is_detail(line->h.plan, r) && !broken)
        return;
    SAY(t, "<tr id=r{}-{}[? class=bad]><td>{:time}<td>{:html}<td>", number, i, broken, r->at, line_name(sim, r->actor));
    page_event(t, line->h.run, r);
    text_char(t, '\n');
}

static void events(struct text *t, const struct timeline *line, const struct window *w, uint32_t number)
{
    SAY(t, "<details[? open]><summary>Events of {:html}</summary>\n", number == 0, line->h.run->c->name);
    if (!window_is_whole(w))
        SAY(t,
            "<p>The run has {#event|events}. This page shows {}: numbers {} to {}, and those that led to the "
            "failure.</p>\n",
            w->total, w->n, w->first + 1, w->last + 1);
    if (page_has_watchers(line))
        SAY(t, "<p>{:html}</p>\n", PAGE_WATCHERS);
    if (line->n_rounds > 0)
        SAY(t, "<p>Rounds that only repeat are left out. <code>{:html} trace</code> prints them all.</p>\n",
            program_name);
    text_add(t, "<table class=\"events\"><thead><tr><th scope=\"col\">Time<th scope=\"col\">Who<th scope=\"col\">What"
                "</thead><tbody>\n");
    for (uint32_t i = 0; i < w->n; i++)
        row(t, line, w, number, i);
    text_add(t, "</tbody></table>\n</details>\n");
}

void page_static_section(struct text *t, const struct outcome_file *f, const struct timeline *line,
                         const struct window *w, uint32_t number)
{
    const struct run *r = line->h.run;
    SAY(t, "<section id=\"case{}\">\n<h2>{:html}: {}, {}</h2>\n", number, r->c->name, outcome_verdict_words(r),
        outcome_as_expected(r));
    SAY(t, "[<p>{:html}</p>\n][<ul>\n{}</ul>\n]", page_clause(r->c), sentences(f, r));
    events(t, line, w, number);
    text_add(t, "</section>\n");
}
