/* SPDX-License-Identifier: MIT
 *
 * patch_words.c - see patch_words.h.
 */
#include "reports/search/patch_words.h"

#include "reports/text/template.h"
#include "scenarios/src/runner/judgement.h"

struct text rule_names_text(const struct compiled *c, rule_set rules)
{
    struct text names = {0};
    for (rule_set left = rules; left != 0; left &= left - 1)
        SAY(&names, "[?, ]{}", names.n > 0, judged_rule_name(c, lowest_bit(left)));
    return names;
}

struct text reported_failure_clause(const struct scenario *s, const struct compiled *c,
                                    const struct reported_failure *reported)
{
    const char *name = scenario_case_name(s, reported->case_index);
    if (reported->n_cases == 1)
        return PHRASE("the run of case {:shown} no longer violates {}", name, rule_names_text(c, reported->gone));
    return PHRASE("the runs of case {:shown} and {#other|others} no longer violate {}", name, reported->n_cases - 1,
                  rule_names_text(c, reported->gone));
}

struct text unpatched_sentence(enum unpatched result, const char *case_name)
{
    static const char *const words[] = {
        [UNPATCHED_NO_REPLAY] = "The failure below could not be replayed without the patch, in case {:shown}.",
        [UNPATCHED_HOLDS] = "The failure below may be new: its faults do not cause it in case {:shown}.",
        [UNPATCHED_DIFFERS] = "The failure below may be new: with its faults, case {:shown} fails in another way.",
        [UNPATCHED_FAILS] = "The failure below also happens without the patch, in case {:shown}."};
    return result == UNPATCHED_NOT_TRIED ? (struct text){0} : PHRASE(words[result], case_name);
}
