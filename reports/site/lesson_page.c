/* SPDX-License-Identifier: MIT
 *
 * lesson_page.c - see lesson_page.h.
 */
#include "reports/site/lesson_page.h"

#include "reports/page/page.h"
#include "reports/page/timeline_svg.h"
#include "reports/text/code.h"
#include "reports/text/html.h"
#include "reports/text/prose.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/problem.h"
#include "reports/verdict/verdict.h"
#include "scenarios/src/files/files.h"

#include <string.h>

#define EVENTS_SHOWN 40u /* of what comes behind the first question; the page of the run has all */

/* --- parts --------------------------------------------------------------------------------------------------- */

static void begin_article(struct text *t, const struct lesson_page *x, const char *what)
{
    SAY(t, "<article>\n<h1>{:html}{}</h1>\n", x->title, what);
}

/* A section of the words between two pieces of HTML. False: there is no such section, and nothing was added. */
static bool put_section(struct text *t, const struct lesson_page *x, const char *before, const char *heading,
                        const char *after)
{
    struct text words = {0};
    prose_add(&words, x->words, x->n_words, heading);
    bool any = words.n > 0;
    if (any)
        SAY(t, "{}{}{}", before, &words, after);
    text_done(t, &words);
    return any;
}

void lesson_page_about(struct text *t, const struct lesson_page *x)
{
    put_section(t, x, "<div class=\"about\">\n", "About", "</div>\n");
}

static void put_summary(struct text *t, const struct lesson_page *x)
{
    SAY(t, "[<h2>Remember</h2>\n<p>{:html}</p>\n]", scenario_lesson(x->file->scenario));
}

void lesson_page_link(struct text *t, const char *name, const char *fragment, const char *words)
{
    SAY(t, "<a href=\"{:link}{}\">{:html}</a>", name, fragment, words);
}

static void put_source(struct text *t, const struct lesson_page *x)
{
    if (scenario_source(x->file->scenario) == NULL)
        return;
    SAY(t,
        "<p class=\"source\">Source: {:html}. We chose the times, tokens and names that the source does not "
        "give.</p>\n",
        scenario_source(x->file->scenario));
}

/* fencepost WORDS PATH */
static void put_command(struct text *t, const struct lesson_page *x, const char *words)
{
    SAY(t, "fencepost {:html} [?-- ]{:html}\n", words, x->path[0] == '-', PHRASE("{:shell}", x->path));
}

/* Whoever edits the file itself has no lesson left, and a library that is installed cannot be edited. */
static void put_copy(struct text *t, const struct lesson_page *x)
{
    char place[PLACE_BYTES];
    SAY(t, "cp [?-- ]{:html} mine.fence\n", x->path[0] == '-',
        PHRASE("{:shell}", x->students ? x->path : file_on_disk(x->path, place)));
}

/* The line of the file without its indentation. */
static const char *bare_line(const struct lesson_page *x, uint32_t number, size_t *n)
{
    const char *line = problem_source_line(x->file->source, x->file->n, number, n);
    for (; *n > 0 && *line == ' '; --*n)
        line++;
    return line == NULL ? "" : line;
}

/* --- the file -------------------------------------------------------------------------------------------------- */

/* The safeguards of the case that stays as it is, for its line is not shown. */
static void put_gates(struct text *t, const struct lesson_page *x)
{
    SAY(t, "[<p class=\"source\">Safeguards, as Fencepost names them: this system runs <code>{:html}</code>.</p>\n]",
        page_clause(x->before->c));
}

/* What exists, what each node does, and what goes wrong: not what comes of it. */
static void put_file(struct text *t, const struct lesson_page *x)
{
    const struct scenario *s = x->file->scenario;
    size_t n = 0;
    bool blank = false, any = false; /* an empty line is due, where one stands between two lines */
    text_add(t, "<pre>");
    for (uint32_t i = 1;; i++) {
        const char *line = problem_source_line(x->file->source, x->file->n, i, &n);
        if (line == NULL)
            break;
        if (!scenario_line_tells(s, i))
            continue;
        if (n > 0) {
            text_add(t, blank && any ? "\n" : "");
            code_html_row(t, line, n, i, i == scenario_change(s));
        }
        blank = n == 0;
        any = any || n > 0;
    }
    text_add(t, "</pre>\n");
    if (!scenario_line_tells(s, scenario_change(s)))
        return; /* the safeguards are the exercise */
    text_add(t, "<p class=\"source\">A line that begins with a name in brackets belongs only to that variant of "
                "the scenario. You will change the framed line later.</p>\n");
    put_gates(t, x);
}

/* --- events ------------------------------------------------------------------------------------------------------- */

static ns first_question(const struct run *r)
{
    ns at = NS_NEVER;
    for (uint32_t i = 0; i < r->c->n_asks; i++)
        at = r->c->asks[i].at < at ? r->c->asks[i].at : at;
    return at;
}

/* Those from `from` on and before `to`; at most so many. */
static void put_events(struct text *t, const struct run *r, ns from, ns to, uint32_t most)
{
    uint32_t n, shown = 0;
    const struct record *records = sim_trace(r->sim, &n);
    text_add(t, "<table class=\"events\"><thead><tr><th scope=\"col\">Time<th scope=\"col\">Event</thead><tbody>\n");
    for (uint32_t i = 0; i < n; i++) {
        if (records[i].at < from || records[i].at >= to || !event_matters(r, &records[i]))
            continue;
        if (++shown > most)
            continue;
        SAY(t, "<tr><td>{:time}<td>", records[i].at);
        struct text event = {0};
        SAY(&event, "{}", event_words(r, &records[i]));
        html_text(t, text_c(&event));
        text_done(t, &event);
        text_char(t, '\n');
    }
    text_add(t, "</tbody></table>\n");
    if (shown <= most)
        return;
    SAY(t, "<p>The timeline shows {} more.</p>\n", shown - most);
}

/* --- questions ----------------------------------------------------------------------------------- */

/* With its choices, and without the answer. A form of its own keeps it apart from the other questions of a page. */
static void put_question(struct text *t, const struct lesson_page *x, uint32_t i)
{
    const struct compiled *c = x->before->c;
    const struct ask *ask = &c->asks[i];
    text_add(t, "<li><form><fieldset><legend>");
    if (i == 0 || ask->at != ask[-1].at)
        SAY(t, "The time is {:time}. ", ask->at);
    SAY(t, "{:html}</legend>\n", line_name(&c->sim, ask->question));
    for (uint32_t k = 0; k < ask->n_choices; k++)
        SAY(t, "<label><input type=\"radio\" name=\"choice\"> {:html}</label>\n",
            line_name(&c->sim, c->choices[ask->first_choice + k].text));
    text_add(t, "</fieldset></form></li>\n");
}

static void put_questions(struct text *t, const struct lesson_page *x)
{
    text_add(t, "<ol class=\"questions\">\n");
    for (uint32_t i = 0; i < x->before->c->n_asks; i++)
        put_question(t, x, i);
    text_add(t, "</ol>\n");
}

/* --- the table of faults ------------------------------------------------------------------------- */

static void put_blank_table(struct text *t, const struct lesson_page *x)
{
    if (x->table == NULL)
        return;
    text_add(t,
             "<h2>Under which faults is it safe?</h2>\n<p>For each fault alone, at the worst moment: &#10007; breaks, "
             "! an overlap but no harm, or &#10003; safe.</p>\n");
    checked_blank_html(t, x->table);
}

/* The notes can name the steps of the fix. */
static void put_table(struct text *t, const struct lesson_page *x, const char *before, const char *after,
                      bool with_notes)
{
    if (x->table == NULL)
        return;
    text_add(t, before);
    checked_table_html(t, x->table, NULL);
    checked_legend_html(t, x->table, with_notes);
    text_add(t, after);
}

/* --- the page to read ---------------------------------------------------------------------------- */

static void put_heading(struct text *t, const struct lesson_page *x, const char *heading)
{
    SAY(t, "<h2>{}</h2>\n", heading);
    prose_add(t, x->words, x->n_words, heading);
}

static void put_predict(struct text *t, const struct lesson_page *x)
{
    put_heading(t, x, "Predict");
    put_file(t, x);
    put_questions(t, x);
    text_add(t, "<p>Answer here, on ");
    lesson_page_link(t, x->worksheet, "", "the worksheet");
    text_add(t, " or in ");
    lesson_page_link(t, x->run, "#predict=1", "the timeline");
    text_add(t, ". In class, use ");
    lesson_page_link(t, x->run, LESSON_PROJECTOR, "the projector view");
    text_add(t, ".</p>\n");
}

static void put_picture(struct text *t, const struct lesson_page *x)
{
    text_add(t, "<figure>\n");
    timeline_svg(t, x->before, SVG_WIDE);
    timeline_svg(t, x->before, SVG_NARROW);
    text_add(t, "<figcaption>");
    lesson_page_link(t, x->run, "", "Step through this run");
    text_add(t, "</figcaption>\n</figure>\n");
}

static void put_run(struct text *t, const struct lesson_page *x)
{
    struct text trace = PHRASE("trace --case {:shell}", x->before->c->name);
    text_add(t, "<h2>Run</h2>\n");
    put_picture(t, x);
    prose_add(t, x->words, x->n_words, "Run");
    if (x->students)
        SAY(t, "<p>Save <a href=\"{:link}\" download>{:html}</a>, and run this in its folder:</p>\n", x->path, x->path);
    text_add(t, "<pre>");
    put_command(t, x, "run");
    put_command(t, x, text_c(&trace));
    text_done(t, &trace);
    text_add(t, "</pre>\n");
}

static void put_change(struct text *t, const struct lesson_page *x)
{
    size_t n;
    const char *line = bare_line(x, scenario_change(x->file->scenario), &n);
    put_heading(t, x, "Change one line");
    text_add(t, "<pre>");
    code_html_row(t, line, n, scenario_change(x->file->scenario), true);
    SAY(t, "</pre>\n<p>This is line {}. Copy the file, change only this line, and check your fix:</p>\n<pre>",
        scenario_change(x->file->scenario));
    put_copy(t, x);
    text_add(t, "fencepost run --grade mine.fence\n</pre>\n");
    if (x->playground != NULL)
        SAY(t, "<p>Or <a href=\"{}\">try your fix in the playground</a>.</p>\n", x->playground);
}

static void put_reach(struct text *t, const struct lesson_page *x)
{
    struct text words = {0};
    if (scenario_reach(x->file->scenario) == NULL) {
        put_section(t, x, "<h2>Go further</h2>\n", "Reach", "");
        return;
    }
    text_add(t, "<h2>Go further</h2>\n");
    if (!put_section(t, x, "", "Reach", ""))
        SAY(t, "<p>{:html}</p>\n", scenario_reach_words(x->file->scenario));
    text_add(t, "<pre>");
    SAY(&words, "fuzz --reach {}", scenario_reach(x->file->scenario));
    put_command(t, x, text_c(&words));
    text_add(t, "</pre>\n");
    text_done(t, &words);
}

void lesson_page_read(struct text *t, const struct lesson_page *x)
{
    begin_article(t, x, "");
    lesson_page_about(t, x);
    prose_add(t, x->words, x->n_words, NULL);
    put_predict(t, x);
    text_add(t, "<details><summary>I have answered. Show the rest of the lesson.</summary>\n");
    put_run(t, x);
    put_change(t, x);
    put_blank_table(t, x);
    if (!x->students)
        put_table(t, x, "<details><summary>Reveal the table</summary>\n", "</details>\n", false);
    put_reach(t, x);
    put_source(t, x);
    text_add(t, "</details>\n</article>\n");
}

/* --- the worksheet ------------------------------------------------------------------------------- */

/* Room to write in. */
static void put_room(struct text *t, const char *label, uint32_t lines)
{
    SAY(t, "<p class=\"room\">{}</p>\n", label);
    for (uint32_t i = 0; i < lines; i++)
        text_add(t, "<div class=\"rule\"></div>\n");
}

void lesson_page_worksheet(struct text *t, const struct lesson_page *x)
{
    begin_article(t, x, " (worksheet)");
    put_room(t, "Name", 1);
    prose_add(t, x->words, x->n_words, NULL);
    text_add(t, "<h2>The scenario</h2>\n");
    prose_add(t, x->words, x->n_words, "Predict");
    put_file(t, x);
    text_add(t, "<h2 class=\"back\">What has happened so far</h2>\n");
    put_events(t, x->before, 0, first_question(x->before), UINT32_MAX);
    text_add(t, "<h2>Predict</h2>\n");
    put_questions(t, x);
    put_room(t, "Why?", 2);
    put_room(t, "Now watch the run. Where does it differ from your prediction?", 1);
    text_add(t, "<h2>Fix it</h2>\n");
    /* A `case` line is not on the sheet, because it tells the outcome. */
    bool framed = scenario_line_tells(x->file->scenario, scenario_change(x->file->scenario));
    put_room(t,
             framed ? "What should the framed line do instead? Answer in words or in code."
                    : "Which safety check is needed? Who makes it, and how?",
             2);
    put_blank_table(t, x);
    text_add(t, "</article>\n");
}

/* --- the answers --------------------------------------------------------------------------------- */

static void put_answer(struct text *t, const struct run *r, uint32_t i)
{
    uint32_t k = r == NULL || i >= r->c->n_asks ? NONE32 : run_answer(r, i);
    SAY(t, "<td>{:html}", k == NONE32 ? "" : line_name(&r->c->sim, r->c->choices[k].text));
}

static void put_answers(struct text *t, const struct lesson_page *x)
{
    const struct compiled *c = x->before->c;
    SAY(t,
        "<table><thead><tr><th scope=\"col\">Question<th scope=\"col\">Answer[?<th scope=\"col\">With the "
        "fix]</thead><tbody>\n",
        x->mended != NULL);
    for (uint32_t i = 0; i < c->n_asks; i++) {
        SAY(t, "<tr><td>{:html}", line_name(&c->sim, c->asks[i].question));
        put_answer(t, x->before, i);
        if (x->mended != NULL)
            put_answer(t, x->mended, i);
        text_char(t, '\n');
    }
    text_add(t, "</tbody></table>\n");
}

static void put_violations(struct text *t, const struct run *r)
{
    text_add(t, "<ul>\n");
    for (uint32_t i = 0; i < r->n_violations; i++) {
        if (!violation_is_failure(r, i))
            continue;
        struct text s = {0};
        verdict_sentence(&s, r, &r->violation[i]);
        SAY(t, "<li>{}: {:html}</li>\n", rule_of(&r->c->model, r->violation[i].invariant)->name, &s);
        text_done(t, &s);
    }
    text_add(t, "</ul>\n");
}

void lesson_page_answers(struct text *t, const struct lesson_page *x)
{
    begin_article(t, x, " (answers)");
    put_answers(t, x);
    put_section(t, x, "<h2>Why</h2>\n", "Why", "");
    if (x->mended != NULL) {
        size_t n;
        const char *line = bare_line(x, scenario_change(x->file->scenario), &n);
        text_add(t, "<h2>The fix</h2>\n<pre>");
        code_html_row(t, line, n, scenario_change(x->file->scenario), false);
        code_html_row(t, x->key, strlen(x->key), scenario_change(x->file->scenario), true);
        text_add(t, "</pre>\n<p>The framed line replaces the one above it. The grader also accepts other lines that "
                    "work.</p>\n");
    }
    put_table(t, x, "<h2>Under which faults is it safe?</h2>\n", "", true);
    put_section(t, x, "<h2>For the teacher</h2>\n", "For the teacher", "");
    put_summary(t, x);
    text_add(t, "<h2>Rules that were broken</h2>\n");
    put_violations(t, x->before);
    text_add(t, "<details><summary>What happened after the first question</summary>\n");
    put_events(t, x->before, first_question(x->before), NS_NEVER, EVENTS_SHOWN);
    text_add(t, "</details>\n</article>\n");
}
