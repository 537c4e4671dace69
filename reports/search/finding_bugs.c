/* SPDX-License-Identifier: MIT
 *
 * finding_bugs.c - whether the bug that a case should fix is gone, if the search has found something else first.
 *
 * One case of a file predicts `violates R`, and another should hold. Whoever searches the second wants to know about R.
 * But a search ends at its first finding, which may be of another rule. So a short search for R alone follows,
 * and then the replays of fuzz/search/patch.h.
 */
#include "reports/search/finding.h"
#include "reports/search/patch_words.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "scenarios/src/language/rewrite/design.h"

static uint32_t written_case(const struct target *t) { return (uint32_t)scenario_case_find(t->written, t->name); }

/* 0 if the user has asked for particular rules or situations. */
static rule_set bugs_of(const struct target *t)
{
    if (t->goal.rules != 0 || t->goal.situations)
        return 0;
    return bugs_to_fix(t->written, written_case(t), &t->sp->c) & t->wanted;
}

static kind_set kinds_added(const struct space *sp, const struct schedule *s)
{
    kind_set kinds = 0;
    for (uint32_t i = 0; i < s->n; i++)
        kinds |= step_is_timing(sp, s->row[i]) ? 0 : KIND_BIT(sp->faults[s->row[i].fault].kind);
    return kinds;
}

/* A fault of the reported kind at another moment, or other timing alone, shows that the bug has only moved. */
static bool is_other_cause(kind_set kinds, const struct reported_failure *reported)
{
    return kinds != 0 && !(kinds & reported->kinds);
}

/* There is no second search if the finding that is `shown` already breaks such a rule. Then out->rules is 0. */
bool search_for_bugs(struct bug_search *out, struct harm_search *h, const struct target *t, const struct options *o,
                     struct culprit shown, const struct schedule *suspect)
{
    const rule_set rules = bugs_of(t);
    *out = (struct bug_search){.rules = rules & culprit_bit(shown) ? 0 : rules};
    *h = short_search(o, out->rules, suspect);
    h->by_name = !t->goal.harm;
    if (out->rules == 0 || looking_stopped())
        return true;
    const bool good = search_for_harm(h, t);
    out->found = h->found ? culprit_bit(h->finding.culprit) : 0;
    out->found_with = h->found ? kinds_added(h->target.sp, &h->finding.schedule) : 0;
    out->played = h->played;
    return good;
}

/* Adds the lines of the finding to the file's own faults, and replays them all without the patch. False: no memory. */
static bool replay_shown(struct bug_search *b, const struct patch *patch, const struct target *t,
                         struct culprit culprit, const struct finding_told *shown)
{
    struct fault_lines own = design_fault_lines(t->scenario, t->case_index);
    struct found_lines added = {0};
    bool good = shown == NULL || found_lines(shown->player, &shown->z->schedule, &added);
    const char **lines = arena_alloc(&own.arena, (own.list.n + added.n + 1) * sizeof *lines);
    struct finding file = {.claim = "holds", .lines = lines, .n_lines = added.n};
    good = good && !own.arena.failed;
    for (uint32_t i = 0; good && i < added.n; i++)
        lines[i] = added.line[i];
    if (good && shown != NULL) {
        file.without = front_without(shown->o, t->scenario);
        file.put_back = front_put_back(shown->o, t->scenario);
        good = found_choose_end(t->scenario, t->case_index, shown->player, culprit, true, &file);
    }
    struct text end = PHRASE("until {:duration}[? exactly]", file.until, file.exactly);
    struct new_failure failure = {.rule = lowest_bit(culprit_bit(culprit)), .lines = lines, .n_lines = added.n};
    good = good && !end.failed;
    for (uint32_t i = 0; good && i < own.list.n; i++)
        if (own.list.row[i].test == 0)
            lines[failure.n_lines++] = own.list.row[i].text;
    if (good && file.until > 0)
        lines[failure.n_lines++] = text_c(&end);
    if (good)
        b->unpatched = replay_without_patch(patch, b->reported.case_index, failure);
    text_free(&end);
    found_free(&added);
    arena_free(&own.arena);
    return good;
}

bool replay_for_patch(struct bug_search *b, const struct target *t, const struct options *o, struct culprit culprit,
                      const struct finding_told *shown)
{
    const rule_set bugs = bugs_of(t), broken = b->found | (bugs & culprit_bit(culprit));
    const bool tries_a_patch = front_without(o, t->written) == 0; /* --without asks what a safeguard is good for */
    if (bugs == 0 || !tries_a_patch || o->format == FORMAT_JSON || looking_stopped())
        return true;
    const struct patch patch = {t->written, written_case(t), t->l->file.path,
                                o->setting, o->n_settings,   front_put_back(o, t->written)};
    const struct reported_failure reported = replay_reported_failure(&patch, broken != 0 ? broken : bugs);
    kind_set kinds = b->found_with;
    if (b->found == 0 && shown != NULL)
        kinds = kinds_added(shown->target->sp, &shown->z->schedule);
    if (reported.gone == 0 || (broken != 0 && !is_other_cause(kinds, &reported)))
        return true;
    b->reported = reported;
    return replay_shown(b, &patch, shown != NULL ? shown->target : t, culprit, shown);
}

static struct text gone_words(const struct target *t, const struct bug_search *b)
{
    struct text words = PHRASE(VERDICT "The reported failure is gone: with the patch, {}.",
                               reported_failure_clause(t->written, &t->sp->c, &b->reported));
    if (b->found != 0)
        SAY(&words, " But another fault breaks the same rule; `--find {}` shows it.",
            rule_names_text(&t->sp->c, b->found));
    else if (b->rules == 0)
        text_add(&words, " But another fault breaks the same rule.");
    else
        SAY(&words, "[? It was not found in {:grouped} schedule[?s] either.]", b->played > 0, b->played, b->played > 1);
    SAY(&words, "\n[{}\n]", unpatched_sentence(b->unpatched, scenario_case_name(t->written, b->reported.case_index)));
    return words;
}

struct text bug_search_words(const struct target *t, const struct bug_search *b)
{
    if (b->reported.gone != 0)
        return gone_words(t, b);
    struct text names = rule_names_text(&t->sp->c, b->found != 0 ? b->found : b->rules);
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
