/* SPDX-License-Identifier: MIT
 *
 * survey_bar.c - a stacked bar of the outcomes that are tested, untested, and untested with harm. survey.css styles it.
 */
#include "reports/survey/survey_part.h"
#include "reports/text/template.h"

enum part { PART_TESTED, PART_UNTESTED, PART_HARMFUL, PARTS };

static const struct {
    const char *class, *words;
} parts[PARTS] = {[PART_TESTED] = {"tested", "tested"},
                  [PART_UNTESTED] = {"untested", "untested"},
                  [PART_HARMFUL] = {"harmful", "untested, with harm"}};

static uint32_t size_of(struct outcome_counts n, enum part part)
{
    switch (part) {
    case PART_TESTED: return n.tested;
    case PART_HARMFUL: return n.untested_harm;
    default: return n.all - n.tested - n.untested_harm;
    }
}

struct text outcome_bar(struct outcome_counts n, struct text caption)
{
    struct text bar = {0};
    for (enum part part = 0; part < PARTS; part++)
        SAY(&bar, "[?<i class=\"{}\" style=\"flex:{}\"></i>]", size_of(n, part) > 0, parts[part].class,
            size_of(n, part));
    return PHRASE("[<div class=\"outcome-bar\"><div>{}</div>{}</div>]", bar, caption);
}

struct text outcome_bar_legend(struct outcome_counts n)
{
    struct text legend = {0};
    for (enum part part = 0; part < PARTS; part++)
        SAY(&legend, "[?<span class=\"{}\">{} {}</span> ]", size_of(n, part) > 0, parts[part].class, size_of(n, part),
            parts[part].words);
    return legend;
}
