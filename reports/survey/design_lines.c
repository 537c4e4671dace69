/* SPDX-License-Identifier: MIT
 *
 * design_lines.c - the programs of a design as HTML: what it takes to run each line, and where a fault does harm.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/survey/design_report.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"

static const struct {
    const char *class, *words;
} reach_looks[REACHES] = {[REACH_WITHOUT_FAULTS] = {"plain", "without faults"},
                          [REACH_BY_FAULT] = {"faulty", "only under a fault"},
                          [REACH_NEVER] = {"never", "never"},
                          [REACH_UNKNOWN] = {"unknown", "not reached"}};

struct listing {
    const struct checked *k;
    const struct line_coverage *lines;
    const struct text *pictures;
    struct line_facts *facts;
};

struct line_facts *line_facts_new(struct text *t, const struct design *d)
{
    struct line_facts *facts = malloc(LINES_MAX * sizeof *facts);
    if (facts != NULL && design_lines(d, facts))
        return facts;
    t->failed = true;
    free(facts);
    return NULL;
}

static struct text nouns_of(uint32_t rows)
{
    struct text t = {0};
    for (uint32_t row = 0; row < ROWS; row++)
        if (rows >> row & 1)
            SAY(&t, "[?[?, | or ]]{}", t.n > 0, rows >> row > 1, row_words[row].noun);
    return t;
}

static size_t indent_of(struct text *code) { return strspn(text_c(code), " \t"); }

static void add_code(struct text *t, const struct listing *l, uint32_t line)
{
    struct text code = source_code(l->k, line);
    const size_t indent = indent_of(&code);
    SAY(t, "<span>{}</span><code style=\"--indent:{}\">{:html}</code>", line, indent, text_c(&code) + indent);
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

/* A branch gets a row of its own, below its line. */
static void add_probe(struct text *t, const struct listing *l, enum probe probe, uint32_t line)
{
    const enum reach reach = line_coverage_reach(l->lines, probe, line);
    const struct reaching_run *run = probe_run(l->lines, probe, line);
    const bool opens = run != NULL && l->pictures[run - l->lines->run].n > 0;
    const bool tested = line_coverage_run(l->lines, ROW_OWN_FAULTS, probe, line) != NULL;
    const uint32_t harmful = probe == PROBE_LINE && run != NULL ? l->facts[line].harmful : 0;
    SAY(t, "<[?details|div] class=\"{}\" data-[?line|branch]=\"{}\"><[?summary|div] class=\"row\">", opens,
        reach_looks[reach].class, probe == PROBE_LINE, line, opens);
    if (probe == PROBE_LINE)
        add_code(t, l, line);
    else
        text_add(t, "<span></span><span></span>");
    SAY(t, "<span><span class=\"state\">[?its condition is ]{:html}</span>", probe != PROBE_LINE,
        probe_words(l->lines, probe, line));
    if (reach == REACH_BY_FAULT)
        SAY(t, " <span class=\"tag[? tested\">&#10003; tested|\">not tested] by the file</span>", tested);
    if (harmful != 0)
        SAY(t, " <span class=\"tag harm\" title=\"{}\">&#10007; {} here does harm</span>", nouns_of(harmful),
            row_words[lowest_bit(harmful)].noun);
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
    return shown;
}

void design_lines_html(struct text *t, const struct checked *k, const struct covered_design *c,
                       const struct text *pictures)
{
    const struct listing l = {k, &c->lines, pictures, line_facts_new(t, c->d)};
    const struct line_set shown = lines_to_show(&l);
    size_t n = 0;
    text_add(t, "<div class=\"shares\">");
    for (uint32_t reach = 0; reach < REACHES; reach++)
        if (c->count[reach] > 0)
            SAY(t, "<span class=\"{}\" style=\"flex:{}\"><b>{#line|lines}</b> {}</span>", reach_looks[reach].class,
                c->count[reach], c->count[reach], reach_looks[reach].words);
    text_add(t, "</div>\n<div class=\"program\">\n");
    for (uint32_t line = 1; l.facts != NULL && line < LINES_MAX; line++) {
        if (line_set_has(&c->lines.all.at[PROBE_LINE], line)) {
            for (uint32_t probe = 0; probe < PROBES; probe++)
                if (probe == PROBE_LINE || branch_is_notable(&c->lines, probe, line))
                    add_probe(t, &l, probe, line);
        } else if (line_set_has(&shown, line)) {
            text_add(t, "<div class=\"row\">");
            add_code(t, &l, line);
            text_add(t, "<span></span></div>\n");
        }
    }
    SAY(t, "</div>\n[<p class=\"answer\">{:html}</p>\n]<ul class=\"notes\">\n", design_exercise(c));
    SAY(t,
        "[?<li>Click a yellow line to see the fault that reaches it. To test it, write such a fault into a case of "
        "the file.</li>\n]",
        c->count[REACH_BY_FAULT] > 0);
    checked_items_html(t, k, design_limits(c));
    SAY(t, "[?<li>Only the first {} lines are shown and counted.</li>\n]</ul>\n",
        problem_source_line(k->l->file.source, k->l->file.n, LINES_MAX, &n) != NULL, LINES_MAX - 1);
    free(l.facts);
}
