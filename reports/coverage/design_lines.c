/* SPDX-License-Identifier: MIT
 *
 * design_lines.c - the programs of a design as HTML: what it takes to run each line, and the outcomes of each.
 */
#include <string.h>

#include "reports/coverage/design_report.h"
#include "reports/text/code.h"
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
    const struct text *pictures;
};

static size_t indent_of(struct text *code) { return strspn(text_c(code), " \t"); }

static void add_code(struct text *t, const struct listing *l, uint32_t line)
{
    struct text code = source_code(l->k, line);
    const size_t indent = indent_of(&code);
    SAY(t, "<span>{}</span><code style=\"--indent:{}\">", line, indent);
    code_html(t, text_c(&code) + indent, code.n - indent);
    text_add(t, "</code>");
    text_done(t, &code);
}

static void add_runs(struct text *t, const struct listing *l, enum probe probe, uint32_t line)
{
    const struct reaching_run *first = probe_run(l->lines, probe, line);
    struct text others = {0};
    for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS && first->row != ROW_NONE; row++) {
        const struct reaching_run *run = line_coverage_run(l->lines, row, probe, line);
        if (run == NULL || run == first)
            continue;
        SAY(&others, "<li>{:html}:", row_title(row));
        for (uint32_t i = 0; i < run->faults.n_lines; i++)
            SAY(&others, "[?,] <code>{:html}</code>", i > 0, (const char *)run->faults.line[i]);
        text_add(&others, "</li>\n");
    }
    SAY(t, "<div class=\"run\">\n{}[<p>These faults reach it too:</p>\n<ul>\n{}</ul>\n]</div>",
        &l->pictures[first - l->lines->run], others);
}

static bool goes_wrong(const struct listing *l, uint32_t line)
{
    for (const struct covered_outcome *one = l->c->outcomes.list.row; one < LIST_END(&l->c->outcomes.list); one++)
        if (one->at.line == line && one->does_harm)
            return true;
    return false;
}

static void add_outcome(struct text *t, const struct listing *l, const struct covered_outcome *one)
{
    const struct text *picture = &l->pictures[l->lines->n_runs + (uint32_t)(one - l->c->outcomes.list.row)];
    const bool opens = one->faults.n_lines > 0 || picture->n > 0;
    SAY(t, "<[?details|div] class=\"outcome [?tested|untested][? harm]\" data-outcome=\"{}\"><[?summary|div]>", opens,
        one->tests > 0, one->does_harm, one->at.line, opens);
    SAY(t, "<b>[?&#10003; tested|not tested]</b> <span>{:html}", one->tests > 0, outcome_text(l->c, one));
    if (one->does_harm)
        SAY(t, ". <strong>&#10007; That can {:html}{:html}.</strong>", outcome_harm(l->c, one),
            outcome_cause(l->c, one));
    SAY(t, "</span></[?summary|div]>", opens);
    if (opens)
        SAY(t, "<div class=\"run\">[<pre>{:html}</pre>]{}</div>", outcome_test(one, ""), picture);
    SAY(t, "</[?details|div]>\n", opens);
}

/* A branch gets a row of its own, below its line. */
static void add_probe(struct text *t, const struct listing *l, enum probe probe, uint32_t line)
{
    const enum reach reach = line_coverage_reach(l->lines, probe, line);
    const struct reaching_run *run = probe_run(l->lines, probe, line);
    const bool opens = run != NULL && l->pictures[run - l->lines->run].n > 0;
    const bool tested = line_coverage_run(l->lines, ROW_OWN_FAULTS, probe, line) != NULL;
    SAY(t, "<[?details|div] class=\"{}\" data-[?line|branch]=\"{}\"><[?summary|div] class=\"row[? wrong|[? tested]]\">",
        opens, reach_class[reach], probe == PROBE_LINE, line, opens, probe == PROBE_LINE && goes_wrong(l, line),
        tested && reach == REACH_BY_FAULT);
    if (probe == PROBE_LINE)
        add_code(t, l, line);
    else
        text_add(t, "<span></span><span></span>");
    text_add(t, "<span>");
    if (reach != REACH_WITHOUT_FAULTS || opens)
        SAY(t, "<span class=\"state\">[?its condition is ]{:html}</span>", probe != PROBE_LINE,
            probe_words(l->c, probe, line));
    if (reach == REACH_BY_FAULT)
        SAY(t, " <span class=\"tag[? tested\">&#10003; tested|\">not tested]</span>", tested);
    SAY(t, "</span></[?summary|div]>", opens);
    if (opens)
        add_runs(t, l, probe, line);
    SAY(t, "</[?details|div]>\n", opens);
}

/* The steps, the lines that they are indented under, and the lines that continue them. */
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
    for (uint32_t i = 0; i < l->c->outcomes.list.n; i++) /* a `sometimes` line is no step */
        line_set_put(&shown, l->c->outcomes.list.row[i].at.line, true);
    return shown;
}

void design_lines_html(struct text *t, const struct checked *k, const struct covered_design *c,
                       const struct text *pictures)
{
    const struct listing l = {k, c, &c->lines, pictures};
    const struct line_set shown = lines_to_show(&l);
    size_t n = 0;
    text_add(t, "<div class=\"shares\">");
    const uint32_t tested = c->outcomes.tested, untested = c->outcomes.list.n - tested;
    SAY(t, "[?<span class=\"plain\" style=\"flex:{}\"><b>{#outcome|outcomes}</b> tested</span>]", tested > 0, tested,
        tested);
    SAY(t, "[?<span class=\"faulty\" style=\"flex:{}\"><b>{#outcome|outcomes}</b> not tested</span>]", untested > 0,
        untested, untested);
    text_add(t, "</div>\n<div class=\"program\">\n");
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        if (line_set_has(&c->lines.all.at[PROBE_LINE], line)) {
            for (uint32_t probe = 0; probe < PROBES; probe++)
                if (probe == PROBE_LINE || branch_is_unreached(&c->lines, probe, line))
                    add_probe(t, &l, probe, line);
        } else if (line_set_has(&shown, line)) {
            text_add(t, "<div class=\"row\">");
            add_code(t, &l, line);
            text_add(t, "<span></span></div>\n");
        }
        for (const struct covered_outcome *one = c->outcomes.list.row; one < LIST_END(&c->outcomes.list); one++)
            if (one->at.line == line)
                add_outcome(t, &l, one);
    }
    SAY(t, "</div>\n<p class=\"answer\">{:html}[ {:html}]</p>\n<ul class=\"notes\">\n", design_lines_summary(c),
        design_exercise(c));
    SAY(t,
        "[?<li>Click an outcome or a yellow line to see a fault that leads to it. To test it, add that "
        "<code>test</code> line to the file.</li>\n]",
        untested + c->count[REACH_BY_FAULT] > 0);
    checked_items_html(t, k, idle_faults_text(k, c, true));
    checked_items_html(t, k, idle_faults_text(k, c, false));
    checked_items_html(t, k, design_limits(c));
    SAY(t, "[?<li>Only the first {} lines are shown and counted.</li>\n]</ul>\n",
        problem_source_line(k->l->file.source, k->l->file.n, LINES_MAX, &n) != NULL, LINES_MAX - 1);
}
