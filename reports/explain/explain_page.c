/* SPDX-License-Identifier: MIT
 *
 * explain_page.c - an explanation as a section of the run page: to be read without scripts, and on paper.
 *
 * The section stands below what the viewer draws, and is hidden while a class predicts. Its data-case is the place of
 * the case on the page: the viewer shows that of the case it shows.
 */
#include "reports/explain/explain.h"

#include "reports/page/page.h"
#include "reports/text/html.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"

static bool is_shown(const struct telling *k, const struct told *row)
{
    return row->part != TOLD_GATES || !page_hides_fix(k->x->scenario);
}

static void add_commands(struct text *t, const struct telling *k)
{
    if (k->n_commands == 0)
        return;
    text_add(t, "<details><summary>" COMMANDS_HEADING "</summary>\n<ol>\n");
    for (uint32_t i = 0; i < k->n; i++)
        if (k->row[i].number != 0 && is_shown(k, &k->row[i]))
            SAY(t, "<li><code>{:html}</code></li>\n", &k->row[i].command);
    text_add(t, "</ol>\n</details>\n");
}

static void add_event(struct text *t, const struct told *row)
{
    SAY(t, "[?<tr><td><td>" ROUNDS_LEFT_OUT "<td>\n]", row->rounds > 0, row->rounds);
    SAY(t, "<tr><td>{:time}<td>{:html}[<br><code>{:html}</code>]<td>{:html}\n", row->at, &row->event, &row->source,
        &row->words);
}

/* What is open: a table of events, a list of values, or nothing. */
static const char *const opens[] = {
    [TOLD_SENTENCE] = "", [TOLD_EVENT] = "<table class=\"events\">\n", [TOLD_TRY] = "<ul>\n"};
static const char *const closes[] = {[TOLD_SENTENCE] = "", [TOLD_EVENT] = "</table>\n", [TOLD_TRY] = "</ul>\n"};

static void add_row(struct text *t, const struct told *row)
{
    if (row->kind == TOLD_EVENT) {
        add_event(t, row);
        return;
    }
    SAY(t, "<{tag}>{:html}[? \\[{}\\]][ <code>{:html}</code>]</{tag}>\n",
        NAMED("tag", row->kind == TOLD_TRY ? "li" : "p"), &row->words, row->number > 0, row->number, &row->source);
}

void explain_page(struct text *t, const struct telling *k, uint32_t number)
{
    uint32_t part = TOLD_PARTS, kind = TOLD_SENTENCE;
    SAY(t, "<section data-case=\"{}\">\n<h2>Why case {:html} fails[: {:html}]</h2>\n[<p>{:html}</p>\n]<p>{:html}</p>\n",
        number, k->x->c->name, diagnosis_with_line(told_diagnosis(k->x)), &k->cause, &k->story);
    for (uint32_t i = 0; i < k->n; i++) {
        const struct told *row = &k->row[i];
        if (!is_shown(k, row))
            continue;
        if (row->part != part || row->kind != kind)
            text_add(t, closes[kind]);
        if (row->part != part)
            SAY(t, "<h3>{:html}</h3>\n", telling_heading(k, (enum told_part)row->part));
        if (row->part != part || row->kind != kind)
            text_add(t, opens[row->kind]);
        part = row->part;
        kind = row->kind;
        add_row(t, row);
    }
    text_add(t, closes[kind]);
    add_commands(t, k);
    text_add(t, "</section>\n");
    t->failed = t->failed || k->failed;
}
