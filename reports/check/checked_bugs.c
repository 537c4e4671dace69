/* SPDX-License-Identifier: MIT
 *
 * checked_bugs.c - "did my patch work?": what became of the bugs that an unsafe design should fix, and whether its
 * other failure also happens without the patch. fuzz/search/patch.h has the terms, and checked.h the rest.
 */
#include "reports/check/checked.h"
#include "reports/search/patch_words.h"
#include "reports/text/template.h"

static struct patch patch_of(const struct design *d)
{
    return (struct patch){d->written, d->case_index, d->o->file, d->o->settings, d->o->n_settings, 0};
}

static bool is_still_there(const struct design *d, uint32_t rule, const struct reported_failure *reported)
{
    return answer_bugs_left(d->answer) >> rule & 1 && (reported->gone == 0 || answer_has_same_bug(d, rule));
}

static struct text bug_sentence(const struct checked *k, const struct design *d, uint32_t rule,
                                const struct reported_failure *reported)
{
    const struct answer *a = d->answer;
    const enum requirement_state state = answer_of_bug(a, rule);
    const char *name = judged_rule_name(d->c, rule);
    const bool is_one_of_many = k->n > 1, was_searched = a->bug_runs > 1 && a->bugs_searched >> rule & 1;
    struct text title = checked_design_title(k, (uint32_t)(d - k->design)), t = {0};
    if (reported->gone != 0 && state != REQUIREMENT_HOLDS && !is_still_there(d, rule, reported)) {
        SAY(&t, "The reported failure is gone: with [?'{}'|the patch], {}. ", is_one_of_many, title,
            reported_failure_clause(d->written, d->c, reported));
        if (state == REQUIREMENT_BROKEN)
            text_add(&t, "But another fault breaks the same rule.");
        else
            SAY(&t, "Other faults are undecided[? after {:grouped} schedules]; `fuzz --find {}` searches longer.",
                was_searched, a->bug_runs, name);
        return t;
    }
    SAY(&t, "The bug that [?'{}'|this case] should fix ({}) ", is_one_of_many, title, name);
    if (state == REQUIREMENT_BROKEN)
        text_add(&t, "is still there.");
    else if (state == REQUIREMENT_HOLDS)
        text_add(&t, "is gone: no single fault that the table has tried does that harm.");
    else
        SAY(&t, "is undecided[?: it was not found in {:grouped} schedules]. `fuzz --find {}` searches longer.",
            was_searched, a->bug_runs, name);
    return t;
}

static enum unpatched replay_example(const struct design *d, const struct check_cell *example, uint32_t case_index)
{
    const struct patch patch = patch_of(d);
    const char *lines[CELL_LINES];
    struct design_tests own = example->own_faults ? design_tests(d, example->own_case) : (struct design_tests){0};
    const struct check_cell *faults = own.n > 0 ? &own.run[0].faults : example;
    for (uint32_t i = 0; i < faults->n_lines; i++)
        lines[i] = faults->line[i];
    const struct new_failure failure = {lowest_bit(example->rule_bit), lines, faults->n_lines, &faults->leeway};
    const enum unpatched result = replay_without_patch(&patch, case_index, failure);
    arena_free(&own.lines.arena);
    return result;
}

/* If some bugs remain, only those are listed, because the others were not searched for. */
struct text checked_bugs(const struct checked *k, const struct design *d, const struct check_cell *example)
{
    struct text t = {0};
    if (d->answer == NULL)
        return t;
    const struct patch patch = patch_of(d);
    const rule_set remaining = answer_bugs_left(d->answer);
    uint32_t unpatched_case = NONE32;
    bool shows_old_bug = false;
    for (rule_set left = remaining != 0 ? remaining : d->answer->bugs; left != 0; left &= left - 1) {
        const uint32_t rule = lowest_bit(left);
        const struct reported_failure reported = replay_reported_failure(&patch, RULE_BIT(rule));
        SAY(&t, "{}\n", bug_sentence(k, d, rule, &reported));
        shows_old_bug |= is_still_there(d, rule, &reported);
        if (reported.gone != 0 && unpatched_case == NONE32)
            unpatched_case = reported.case_index;
    }
    const bool has_failure = example != NULL && example->kind == CELL_HARM && example->rule_bit != 0;
    if (has_failure && unpatched_case != NONE32 && !shows_old_bug)
        SAY(&t, "{}\n",
            unpatched_sentence(replay_example(d, example, unpatched_case),
                               scenario_case_name(d->written, unpatched_case)));
    return t;
}
