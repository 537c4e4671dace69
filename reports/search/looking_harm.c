/* SPDX-License-Identifier: MIT
 *
 * looking_harm.c - reports harm that a search saw although it was looking for something else.
 *
 * Without this, "nothing found" would mislead. For example:
 *
 *     Some runs do harm: no-lost-update is violated. This search does not count that; `--find harm` does.
 *
 * "Looking" means searching; looking.h declares the functions. A "phase" is the start time of a node. The text goes to
 * the collected answer (answer.h), or into JSON. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/search/finding.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/result_words.h"

static struct text broken_words(const struct space *sp, rule_set rules)
{
    const uint32_t rule = lowest_bit(rules);
    if (OVERLAP_RULES >> rule & 1)
        return PHRASE("two nodes hold one lock at once ({})", judged_rule_name(&sp->c, rule));
    if (rule < RULES)
        return PHRASE("{} is violated", judged_rule_name(&sp->c, rule));
    return PHRASE("[?a program stops with an error|an `always` line is false]", rule == RULE_ERROR);
}

static struct text uncounted_words(const struct space *sp, struct uncounted seen)
{
    if (seen.severity == SEVERITY_NOT_COMPARED)
        return PHRASE("some runs show signs of harm, and are undecided: {}", WHY_NOT_COMPARED);
    if (seen.severity == SEVERITY_HALF_DONE)
        return PHRASE("some runs leave work half done. This search does not count that; `--find whole-work` does");
    if (seen.severity == SEVERITY_NONE)
        return PHRASE("two holders of a lock would be harm here, and only `--find harm` tries all schedules for them");
    return PHRASE(seen.severity == SEVERITY_HARM
                      ? "some runs do harm: {}. This search does not count that; `--find harm` does"
                      : "in some runs, {}. To learn whether that does harm, use `--find harm`",
                  broken_words(sp, seen.rules));
}

struct text common_start_words(const struct space *sp)
{
    if (sp->broken_by_phase == 0)
        return PHRASE(
            "[?some runs fail only because a worker starts late, relative to workers that are not its rivals. "
            "The file may mean its order, so they were not counted. `--strict` shows such a run, and the line "
            "`ignore rule {}` confirms the order]",
            sp->seen & SEEN_BY_ORDER && !(sp->c.confirmed >> DOUBT_TOGETHER & 1), doubt_rule_name[DOUBT_TOGETHER]);
    return PHRASE(
        "if the nodes start at different times, {} without any added fault. So the search kept the written starts. "
        "`--strict` shows that run, and the line `ignore rule {}` confirms a common start",
        broken_words(sp, sp->broken_by_phase), doubt_rule_name[DOUBT_TOGETHER]);
}

void looking_add_seen(struct text *t, const struct target *target, const struct options *o, struct uncounted seen)
{
    struct text words = seen.rules != 0 ? uncounted_words(target->sp, seen) : (struct text){.failed = seen.no_memory};
    SAY(&words, "[[?; ]{}; `{fencepost} run` shows why]", words.n > 0,
        caveats_reasons(&target->not_judged, CAVEAT_BIT(CAVEAT_FALSE_LINE)));
    SAY(&words, "[[?; ]{}]", words.n > 0, common_start_words(target->sp));
    t->failed |= words.failed;
    if (o->format == FORMAT_JSON) {
        JSON_FIELDS(t, "severity", severity_name[seen.severity], "not_counted", words.n > 0 ? text_c(&words) : NULL);
        text_free(&words);
        return;
    }
    answer_add(ANSWER_SEEN, target->name, words);
}
