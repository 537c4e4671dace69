/* SPDX-License-Identifier: MIT
 *
 * finding_bugs.c - whether the bug that a case should fix is gone, if the search has found something else first.
 *
 * One case of a file predicts `violates R`, and another should hold. Whoever searches the second wants to know about R.
 * But a search ends at its first finding, which may be of another rule. So a short search for R alone follows.
 */
#include "reports/search/finding.h"
#include "reports/text/json.h"
#include "reports/text/template.h"

/* There is no second search if the user asked for particular rules or situations, or if the finding that is `shown`
 * already is such a bug. Then out->rules is 0. */
bool search_for_bugs(struct bug_search *out, struct harm_search *h, const struct target *t, const struct options *o,
                     struct culprit shown, const struct schedule *suspect)
{
    const uint32_t written_case = (uint32_t)scenario_case_find(t->written, t->name);
    const rule_set rules = bugs_to_fix(t->written, written_case, &t->sp->c) & t->wanted;
    *out = (struct bug_search){.rules = t->goal.rules != 0 || t->goal.situations || rules & culprit_bit(shown) ? 0
                                                                                                               : rules};
    *h = short_search(o, out->rules, suspect);
    h->by_name = !t->goal.harm;
    if (out->rules == 0 || looking_stopped())
        return true;
    const bool good = search_for_harm(h, t);
    out->found = h->found ? culprit_bit(h->finding.culprit) : 0;
    out->played = h->played;
    return good;
}

struct text bug_search_words(const struct target *t, const struct bug_search *b)
{
    struct text names = {0};
    for (rule_set left = b->found != 0 ? b->found : b->rules; left != 0; left &= left - 1)
        SAY(&names, "[?, ]{}", names.n > 0, judged_rule_name(&t->sp->c, lowest_bit(left)));
    if (b->found != 0)
        return PHRASE(VERDICT "Case {:shown} still has the bug that it should fix. To see it, add `--find {}`.\n",
                      t->name, names);
    return PHRASE(
        "[" VERDICT
        "The bug that case {:shown} should fix ({}) [?was not found in {:grouped} schedule[?s]|is undecided], "
        "but something else was found.\n]",
        t->name, names, b->played > 0, b->played, b->played > 1);
}

void bug_search_json(struct text *t, const struct target *target, const struct bug_search *b)
{
    if (b->rules == 0)
        return;
    json_open(t, "bugs_to_fix", '[');
    for (rule_set left = b->found != 0 ? b->found : b->rules; left != 0; left &= left - 1)
        JSON_OBJECT(t, "rule", judged_rule_name(&target->sp->c, lowest_bit(left)), "state",
                    b->found != 0 ? "broken" : "undecided", "schedules", b->played);
    text_char(t, ']');
}
