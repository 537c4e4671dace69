/* SPDX-License-Identifier: MIT
 *
 * looking_harm.c - harm that a search does not count, and has to name all the same: see looking.h.
 *
 * A search notes the severity of each run that it plays. That is not always enough. Its runs may lack the result that
 * would excuse a rule, or the time to settle. And they do not watch for two holders, which would slow them down.
 * In these cases, a short search for harm follows.
 */
#include "reports/cli/finding.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/result_words.h"

#define SECOND_SHARE 64          /* the second search gets this part of the first one's events, */
#define SECOND_STEPS_LEAST 50000 /* and at least so many */
#define SWEEP_WORK_LEAST 1000000 /* the same after `exhaust`, which should come to the end of a small design */

static bool goes_on(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    (void)context, (void)bound, (void)thousandths, (void)steps;
    return !looking_stopped() && !finding_is_late();
}

/* These three return false if memory ran out. */
static bool try_suspect(struct harm_search *h)
{
    struct player *p = player_new(h->target.sp, h->target.wanted);
    const bool good = p != NULL && player_play(p, h->suspect);
    h->found = good && p->found;
    if (h->found)
        h->finding = (struct discovery){.schedule = p->made, .culprit = p->culprit, .at = p->found_at};
    player_free(p);
    return good;
}

static bool try_all(struct harm_search *h, const struct options *o)
{
    const struct explore_options how = {.faults = h->faults,
                                        .wanted = h->target.wanted,
                                        .memory = o->look.memory,
                                        .work = h->work,
                                        .glances = true,
                                        .tick = goes_on};
    struct explored x;
    explore(h->target.sp, &how, &x);
    h->found = x.found;
    h->is_complete = x.end == EXPLORE_COMPLETE;
    h->finding = (struct discovery){.schedule = x.schedule, .culprit = x.culprit, .at = x.at};
    return x.end != EXPLORE_NO_MEMORY;
}

static bool try_samples(struct harm_search *h, const struct options *o)
{
    const struct search_options how = {.seed = o->look.seed,
                                       .schedules = h->schedules,
                                       .memory = o->look.memory,
                                       .arms = PORTFOLIO,
                                       .workers = 1,
                                       .wanted = h->target.wanted,
                                       .narrow = true};
    struct search *s = search_new(h->target.sp, &how);
    if (s == NULL)
        return false;
    enum round_end end = ROUND_MORE;
    while (end == ROUND_MORE && s->steps < h->steps && goes_on(NULL, 0, 0, 0))
        end = search_round(s);
    h->found = end == ROUND_FOUND;
    h->finding = s->finding;
    h->played = s->played;
    search_free(s);
    return end != ROUND_NO_MEMORY;
}

int search_for_harm(struct harm_search *h, const struct target *first, const struct options *o)
{
    struct options how = *o;
    how.look.find = how.look.signs = 0;
    how.look.harm = true;
    how.look.phases = first->sp->draws_phases;
    how.look.merges_states |= !(h->rules >> INV_LINEARIZABLE & 1) || first->wanted >> INV_LINEARIZABLE & 1;
    const int status = target_open(&h->target, first->l, (uint32_t)scenario_case_find(first->l->scenario, first->name),
                                   &how);
    if (status != STATUS_GOOD)
        return status;
    h->target.wanted &= h->rules;
    bool good = try_suspect(h);
    if (good && !h->found && h->work > 0)
        good = try_all(h, o);
    if (good && !h->found && h->schedules > 0)
        good = try_samples(h, o);
    return good ? STATUS_GOOD : front_no_memory();
}

/* --- a search without a finding -------------------------------------------------------------------------------- */

static struct text broken_words(const struct space *sp, rule_set rules)
{
    const uint32_t rule = lowest_bit(rules);
    if (OVERLAP_RULES >> rule & 1)
        return PHRASE("two nodes hold one lock at once ({})", judged_rule_name(&sp->c, rule));
    if (rule < RULES)
        return PHRASE("{} is broken", judged_rule_name(&sp->c, rule));
    return PHRASE("[?a program stops with an error|an `always` line is false]", rule == RULE_ERROR);
}

/* The rules that may only seem to do harm in the runs of this space. */
static rule_set uncertain_rules(const struct space *sp)
{
    const rule_set judged_at_end = RULES_OF_FILE | RULES_OF_WAITING | RULE_BIT(INV_NO_LOST_JOB) |
                                   RULE_BIT(INV_NO_LOST_ACK);
    return rules_excused_by(WITH_ONLY_RESULT) | (space_cuts_runs(sp) ? judged_at_end : 0);
}

/* No search judges a line that is about the file's own run, so --strict plays that run. Empty: all are true. */
static struct text false_line_words(const struct target *target)
{
    struct run *r = run_case(target->sp->whole, NULL);
    struct text words = {.failed = r == NULL};
    if (r != NULL && r->n_misses > 0)
        SAY(&words, "line {} is false in the file's own run; `{fencepost} run` shows why",
            r->c->expectations[r->misses[0].expectation].line);
    run_free(r);
    return words;
}

struct uncounted looking_seen(const struct target *target, const struct options *o, uint32_t faults, uint64_t steps)
{
    const struct space *sp = target->sp;
    if (o->look.reaches)
        return (struct uncounted){SEVERITY_NONE, {0}};
    if (target->goal.strict && !front_changes(o) && target->stripped == NULL) {
        const struct uncounted line = {SEVERITY_NONE, false_line_words(target)};
        if (line.words.n > 0 || line.words.failed) {
            looking_leave_status(STATUS_FAILED);
            return line;
        }
    }
    if (target->goal.strict && looking_left_unjudged(target))
        looking_leave_status(STATUS_UNDONE);
    const rule_set uncounted = threshold_rules(&sp->c, THRESHOLD_HARM) & ~target->wanted & ~sp->c.model.hidden_rules;
    const rule_set unwatched = o->look.find == 0 || target->is_resumed ? uncounted : 0;
    const rule_set suspected = sp->seen & uncounted;
    rule_set harms = suspected & ~uncertain_rules(sp), others = sp->seen;
    struct harm_search h = {.rules = suspected | unwatched};
    struct uncounted seen = {SEVERITY_NONE, {0}};
    if (faults == NONE32) {
        h.schedules = UINT64_MAX;
        h.steps = SECOND_STEPS_LEAST + steps / SECOND_SHARE;
    } else {
        h.faults = faults;
        h.work = SWEEP_WORK_LEAST + steps / SECOND_SHARE;
    }
    if (harms == 0 && (h.rules != 0 || target->is_resumed) && sp->calm_steps > 0 && !looking_stopped()) {
        seen.words.failed = search_for_harm(&h, target, o) != STATUS_GOOD;
        harms = h.found ? culprit_bit(h.finding.culprit) : 0;
        others |= h.target.sp != NULL ? h.target.sp->seen : 0;
        target_close(&h.target);
    }
    if (harms != 0) {
        seen.severity = SEVERITY_HARM;
        SAY(&seen.words, "harm: in some runs, {}. This search does not count that; `--find harm` does",
            broken_words(sp, harms));
    } else if (others & SEEN_NOT_COMPARED) {
        seen.severity = SEVERITY_NOT_COMPARED;
        SAY(&seen.words, "not compared: some runs break a rule or repeat work; {}", WHY_NOT_COMPARED);
        if (target->goal.harm || target->goal.strict)
            looking_leave_status(STATUS_UNDONE);
    } else if (others & WHOLE_WORK_WANTED & ~target->wanted) {
        seen.severity = SEVERITY_HALF_DONE;
        SAY(&seen.words, "some runs leave work half done. This search does not count that; `--find whole-work` does");
    } else if (suspected != 0 && !h.is_complete) {
        seen.severity = SEVERITY_BROKEN_PROMISE;
        SAY(&seen.words, "in some runs, {}. To learn whether that does harm, use `--find harm`",
            broken_words(sp, suspected));
    } else if (unwatched != 0 && faults != NONE32 && !h.is_complete) {
        SAY(&seen.words,
            "two holders of a lock would be harm here, and only `--find harm` tries all schedules for them");
    }
    return seen;
}

struct text common_start_words(const struct space *sp)
{
    if (sp->broken_by_phase == 0)
        return (struct text){0};
    return PHRASE(
        "if the nodes start at different times, {} without any added fault. So the search kept the written starts. "
        "`--strict` shows that run, and the line `ignore rule {}` confirms a common start",
        broken_words(sp, sp->broken_by_phase), doubt_rule_name[DOUBT_TOGETHER]);
}

void looking_add_seen(struct text *t, const struct target *target, const struct options *o, struct uncounted seen)
{
    SAY(&seen.words, "[[?; ]{}]", seen.words.n > 0, common_start_words(target->sp));
    t->failed |= seen.words.failed;
    if (o->format == FORMAT_JSON) {
        JSON_FIELDS(t, "severity", severity_name[seen.severity], "not_counted",
                    seen.words.n > 0 ? text_c(&seen.words) : NULL);
        text_free(&seen.words);
        return;
    }
    SAY(t, "[case {:shown}: {}\n]", target->name, &seen.words);
    answer_add(ANSWER_SEEN, target->name, seen.words);
}
