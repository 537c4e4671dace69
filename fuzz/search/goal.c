/* SPDX-License-Identifier: MIT
 *
 * goal.c - see goal.h.
 */
#include "fuzz/search/goal.h"

#include <string.h>

#include "fuzz/schedules/phases.h"
#include "model/judge/linear.h"
#include "model/judge/rule.h"
#include "model/program/summary.h"
#include "scenarios/src/runner/tied_lines.h"

bool goal_add(struct goal *g, const struct model_plan *p, const char *name)
{
    const uint32_t rule = rule_named(p, name);
    if (rule != NONE32)
        g->rules |= rules_meant_by(rule);
    else if (strcmp(name, "split-brain") == 0)
        g->rules |= SPLIT_BRAIN_RULES;
    else if (strcmp(name, FIND_HARM) == 0)
        g->harm = true;
    else if (strcmp(name, FIND_TWO_LEADERS) == 0)
        g->two_leaders = true;
    else
        return false;
    g->rules |= g->two_leaders ? STRONG_RULES : 0;
    return true;
}

static bool can_break(const struct compiled *c, uint32_t rule)
{
    const struct model_plan *p = &c->model;
    switch (rule) {
    case INV_LINEARIZABLE: return linear_bytes(&p->roster, NULL, 0) > 0;
    case INV_EFFECT_ONCE: return plan_does(p, HAS_SIDE_EFFECT);
    case INV_AGREEMENT:
    case INV_ASSERTION: return stated_rules(c) >> rule & 1;
    case INV_SINGLE_PRIMARY: return p->n_replicas > 0 || p->leadership != 0;
    case INV_NO_LOST_UPDATE: return plan_does(p, READS_DATA) && plan_does(p, CHANGES_DATA);
    case INV_NO_STALE_WRITE:
    case INV_NO_ZOMBIE_WRITE: return rule_applies(&p->roster, rule) && plan_does(p, CHANGES_DATA);
    case INV_TOKEN_ORDER:
    case INV_OWNER_RELEASES:
    case INV_OWNER_EXTENDS:
    case INV_SINGLE_HOLDER:
    case INV_SINGLE_ACTOR: return n_resources(p) > 0;
    default: return rule < INVARIANTS ? rule_applies(&p->roster, rule) : stated_rules(c) >> rule & 1;
    }
}

rule_set goal_unbreakable(const struct goal *g, const struct compiled *c)
{
    rule_set rules = asks_for_split_brain(g->rules) ? g->rules & ~SPLIT_BRAIN_RULES : g->rules;
    for (uint32_t rule = 0; rule < n_rules(&c->model); rule++)
        if (can_break(c, rule))
            rules &= g->two_leaders && STRONG_RULES >> rule & 1 ? ~STRONG_RULES : ~RULE_BIT(rule);
    return rules;
}

/* The rules about whose lock a release or renewal hits need a service or table that knows the holder. */
static bool knows_holders(const struct model_plan *p)
{
    bool knows = p->n_queues > 0;
    for (uint32_t i = 0; i < p->n_locks; i++)
        knows |= !is_custom(p, i);
    for (uint32_t i = 0; i < p->n_tables; i++)
        knows |= p->tables[i].kind != TABLE_PLAIN;
    return knows;
}

rule_set bugs_to_fix(const struct scenario *s, uint32_t case_index, const struct compiled *c)
{
    rule_set rules = 0;
    for (uint32_t i = 0; i < scenario_cases(s) && !scenario_case_violates(s, case_index); i++) {
        const struct compiled *other = scenario_case_violates(s, i) ? scenario_compile(s, i, 0, 0, &(struct diags){0})
                                                                    : NULL;
        for (uint32_t k = 0; other != NULL && k < other->n_expected; k++)
            rules |= other->expected[k].rules;
        compiled_free(other);
    }
    for (uint32_t rule = 0; rule < RULES; rule++)
        if (rule >= n_rules(&c->model) || !can_break(c, rule))
            rules &= ~RULE_BIT(rule);
    return knows_holders(&c->model) ? rules : rules & ~(RULE_BIT(INV_OWNER_RELEASES) | RULE_BIT(INV_OWNER_EXTENDS));
}

/* The rules that count only where they do harm. */
struct harms {
    rule_set anywhere;
    rule_set after_overlap; /* harm that the case predicts, but that a search for split-brain asks for */
    rule_set once_strict;   /* what --strict added in earlier versions, where any `violates` excused harm */
};

static struct harms harms_of_case(const struct goal *g, const struct compiled *c)
{
    const rule_set judged = g->merges_states ? ~RULE_BIT(INV_LINEARIZABLE) : UINT64_MAX;
    const rule_set all = threshold_rules(c, THRESHOLD_HARM) & judged;
    const rule_set anywhere = g->harm ? all : unpredicted_harms(c, g->predicted) & judged;
    const bool asks_for_harmful_overlap = asks_for_split_brain(g->rules) && !(g->signs & OVERLAP_RULES);
    return (struct harms){anywhere, asks_for_harmful_overlap ? all & ~(anywhere | g->rules) : 0,
                          c->violates && !g->harm ? stated_rules(c) & ~g->predicted.named : all};
}

/* Only a judge of results knows whether a loop could go on to change data. False: no memory. */
static bool find_changing_loops(struct space *sp)
{
    struct result_judge *judge = result_judge_new(&sp->c);
    sp->loops_change = judge != NULL && result_scope(judge)->loops_change;
    const bool good = judge != NULL;
    result_judge_free(judge);
    return good;
}

/* False: no memory. */
static bool prepare(const struct goal *g, struct space *sp)
{
    if (sp->c.judge == NULL && g->rules & RULES_OF_FILE && !find_changing_loops(sp))
        return false;
    if (asks_for_split_brain(g->rules) && !(g->signs & OVERLAP_RULES) && !split_brain_excuse_overlaps(sp))
        return false;
    sp->skips_history = g->harm && g->merges_states && !(g->rules >> INV_LINEARIZABLE & 1);
    if (g->situations || g->only_rules)
        return true;
    if (!space_settle_all(sp))
        return false;
    sp->has_brief_samples = sp->brief_end.horizon > 0 && !g->harm;
    const bool asks_about_endings = questions_to_ask(g->predicted) >> ASKS_ENDING & 1;
    result_look_for_endings(sp->c.judge, asks_about_endings ? ALL_ENDINGS : NO_ENDINGS);
    return true;
}

/* Sets what the space counts, and returns what its players are to look for. */
static rule_set choose_wanted(const struct goal *g, struct space *sp, struct harms harms)
{
    const bool is_plain = g->rules == 0 && !g->harm && !g->situations;
    const rule_set watched_for_harm = harms.anywhere & OVERLAP_RULES & ~(g->signs | sp->whole->signs);
    const rule_set counted = is_plain ? threshold_rules(&sp->c, THRESHOLD_SEARCH) & ~watched_for_harm : g->rules;
    const rule_set shown = ~(RULES_OF_RESULTS & sp->c.model.hidden_rules);
    space_count_only_harm(sp, (harms.anywhere | harms.after_overlap) & ~counted);
    sp->only_after_overlap = harms.after_overlap;
    /* Released versions did not look for these as harm. */
    const rule_set unkeyed = ~counted & (RULE_BIT(INV_LINEARIZABLE) | harms_only_with_same_token(sp->whole));
    sp->keyed_if_strict = (counted | harms.once_strict) & shown & ~unkeyed;
    sp->keyed = g->harm ? sp->keyed_if_strict : counted & shown;
    return (counted | harms.anywhere | harms.after_overlap) & shown;
}

enum space_problem goal_open(const struct goal *g, const struct scenario *s, uint32_t case_index, uint32_t without,
                             uint32_t put_back, struct diags *diags, struct space **out, uint64_t *wanted)
{
    struct harms harms = {0};
    if (!g->situations && !g->only_rules) {
        const struct compiled *c = scenario_compile(s, case_index, without, put_back, diags);
        if (c == NULL)
            return diags->no_memory ? SPACE_NO_MEMORY : SPACE_PROBLEM;
        harms = harms_of_case(g, c);
        compiled_free(c);
    }
    const bool is_plain = g->rules == 0 && !g->harm && !g->situations;
    rule_set signs = g->signs | signs_among(g->rules) | (harms.anywhere & OVERLAP_RULES);
    if (is_plain || (harms.anywhere | harms.after_overlap) & RULES_OF_BAD_ENDS)
        signs |= RULES_OF_BAD_ENDS;
    enum space_problem problem = space_new(s, case_index, without, put_back, signs, diags, out);
    if (problem == SPACE_TOO_MUCH && g->faults_given)
        problem = space_new_for_replays(s, case_index, without, put_back, signs, diags, out);
    if (problem != SPACE_OK)
        return problem;
    struct space *sp = *out;
    *wanted = choose_wanted(g, sp, harms);
    sp->draws_phases = g->phases && space_has_phases(sp);
    sp->draws_starts = g->phases;
    sp->no_signs = g->merges_states ? 0 : g->predicted.harmless;
    sp->passes_over_order = sp->c.confirmed >> DOUBT_TOGETHER & 1;
    sp->settling = SETTLES_FINDINGS;
    const bool has_end = sp->c.n_random_lines == 0 || !has_end_line(&sp->c) || !(*wanted & RULES_OF_FILE) ||
                         space_end_as_seeded(sp,
                                             scenario_compile(s, case_index, without, put_back, &(struct diags){0}));
    if (has_end && prepare(g, sp))
        return SPACE_OK;
    space_free(sp);
    *out = NULL;
    return SPACE_NO_MEMORY;
}

void target_close(struct target *t)
{
    space_free(t->sp);
    scenario_free(t->stripped);
    *t = (struct target){0};
}

const struct compiled *target_as_written(const struct target *t)
{
    struct diags diags = {0};
    return scenario_compile(t->written, (uint32_t)scenario_case_find(t->written, t->name), t->without, t->put_back,
                            &diags);
}

bool target_predict(struct target *t)
{
    if (!scenario_case_violates(t->written, (uint32_t)scenario_case_find(t->written, t->name)))
        return true;
    const struct compiled *c = target_as_written(t);
    const bool good = c != NULL && prediction_of_case(c, &t->goal.predicted);
    compiled_free(c);
    return good;
}

rule_set target_questions(const struct target *t)
{
    return t->goal.situations || t->goal.only_rules ? 0 : questions_to_ask(t->goal.predicted);
}
