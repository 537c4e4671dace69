/* SPDX-License-Identifier: MIT
 *
 * explain_text.c - an explanation on a screen: the verdict, the events that led to it, and what would have stopped it.
 * The details follow under their headings.
 */
#include "reports/explain/explain.h"

#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"

static void add_event(struct text *t, const struct told *row, size_t width)
{
    if (row->rounds > 0) {
        text_repeat(t, ' ', width + 2);
        SAY(t, ROUNDS_LEFT_OUT "\n", row->rounds);
    }
    line_time(t, row->at, width);
    SAY(t, "  {}", &row->event);
    if (row->words.n > 0) {
        text_style(t, STYLE_DIM);
        SAY(t, "   <- {}", &row->words);
        text_style(t, STYLE_PLAIN);
    }
    text_char(t, '\n');
    if (row->source.n > 0) {
        text_repeat(t, ' ', width + 4);
        SAY(t, "{}\n", &row->source);
    }
}

static void add_bold(struct text *t, struct text words)
{
    text_style(t, STYLE_BOLD);
    SAY(t, "{}", words);
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
}

static void add_part(struct text *t, const struct telling *k, enum told_part part, bool details)
{
    size_t width = 0, n = 0;
    for (uint32_t i = 0; i < k->n; i++)
        width = line_wider(width, k->row[i].at);
    for (uint32_t i = 0; i < k->n; i++) {
        const struct told *row = &k->row[i];
        if (row->part != part || row->is_detail != details)
            continue;
        if (n++ == 0 && details)
            add_bold(t, PHRASE("\n{}", telling_heading(k, part)));
        else if (n == 1 && part != TOLD_RULE)
            text_char(t, '\n');
        if (row->kind == TOLD_EVENT)
            add_event(t, row, width + 2);
        else
            SAY(t, "[?  ][?  ]{}[? \\[{}\\]]\n[  " PASTED "{}\n]", details || part == TOLD_RULE, row->kind == TOLD_TRY,
                &row->words, k->o->commands && row->number > 0, row->number, &row->source);
    }
}

void explain_safeguards_text(struct text *t, const struct telling *k) { add_part(t, k, TOLD_GATES, false); }

void explain_text(struct text *t, const struct telling *k)
{
    add_bold(t, PHRASE(VERDICT "{}", &k->verdict));
    add_part(t, k, TOLD_RULE, false);
    SAY(t, "[\n{}\n]", &k->cause);
    for (enum told_part part = TOLD_REPLICAS; part < (k->gives_fix ? TOLD_GATES : TOLD_PARTS); part++)
        add_part(t, k, part, false);
    SAY(t, "[?\nIn short: {}\n]", !k->is_brief, &k->story);
    for (enum told_part part = TOLD_RULE; !k->is_brief && part < TOLD_PARTS; part++)
        add_part(t, k, part, true);
    if (k->o->commands && k->n_commands > 0)
        add_bold(t, PHRASE("\n" COMMANDS_HEADING));
    for (uint32_t i = 0; k->o->commands && i < k->n; i++)
        SAY(t, "[?  \\[{}\\] " PASTED "{}\n]", k->row[i].number > 0, k->row[i].number, &k->row[i].command);
    t->failed |= k->failed;
}
