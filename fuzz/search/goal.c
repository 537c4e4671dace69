/* SPDX-License-Identifier: MIT
 *
 * goal.c - see goal.h.
 */
#include "fuzz/search/goal.h"

#include <string.h>

#include "fuzz/schedules/split_brain.h"

bool goal_add(struct goal *g, const struct model_plan *p, const char *name)
{
    const uint32_t rule = rule_named(p, name);
    if (rule != NONE32)
        g->rules |= RULE_BIT(rule);
    else if (strcmp(name, "split-brain") == 0)
        g->rules |= SPLIT_BRAIN_RULES;
    else if (strcmp(name, FIND_HARM) == 0)
        g->harm = true;
    else
        return false;
    return true;
}

/* `linearizable` needs the whole history of each run, so the searches of `check` leave it out. 0: see the problems. */
static rule_set harms_of_case(const struct scenario *s, uint32_t case_index, uint32_t without, uint32_t put_back,
                              struct diags *diags)
{
    struct compiled *c = scenario_compile(s, case_index, without, put_back, diags);
    const rule_set harms = c == NULL ? 0 : threshold_rules(c, THRESHOLD_HARM) & ~RULE_BIT(INV_LINEARIZABLE);
    compiled_free(c);
    return harms;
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
static bool prepare(const struct goal *g, struct space *sp, rule_set harms)
{
    sp->settling = SETTLES_FINDINGS;
    space_count_only_harm(sp, harms & ~g->rules);
    if (sp->c.judge == NULL && g->rules & RULES_OF_FILE && !find_changing_loops(sp))
        return false;
    if (asks_for_split_brain(g->rules) && !(g->signs & OVERLAP_RULES) && !split_brain_excuse_old_leaders(sp))
        return false;
    sp->c.skips_history = g->harm && !(g->rules >> INV_LINEARIZABLE & 1);
    return !g->harm || space_settle_all(sp);
}

enum space_problem goal_open(const struct goal *g, const struct scenario *s, uint32_t case_index, uint32_t without,
                             uint32_t put_back, struct diags *diags, struct space **out, uint64_t *wanted)
{
    const bool is_plain = g->rules == 0 && !g->harm && !g->situations;
    const rule_set harms = g->harm ? harms_of_case(s, case_index, without, put_back, diags) : 0;
    if (g->harm && harms == 0)
        return diags->no_memory ? SPACE_NO_MEMORY : SPACE_PROBLEM;
    rule_set signs = g->signs | signs_among(g->rules) | (harms & OVERLAP_RULES);
    if (is_plain || g->harm)
        signs |= RIGHT_RESULT_WANTED;
    const enum space_problem problem = space_new(s, case_index, without, put_back, signs, diags, out);
    if (problem != SPACE_OK)
        return problem;
    struct space *sp = *out;
    *wanted = is_plain ? threshold_rules(&sp->c, THRESHOLD_SEARCH) : g->rules | harms;
    *wanted &= ~(RULES_OF_RESULTS & sp->c.model.hidden_rules);
    if (prepare(g, sp, harms))
        return SPACE_OK;
    space_free(sp);
    *out = NULL;
    return SPACE_NO_MEMORY;
}
