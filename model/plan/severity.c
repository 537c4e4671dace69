/* SPDX-License-Identifier: MIT
 *
 * severity.c - see severity.h.
 */
#include "model/plan/severity.h"

const char *const severity_name[SEVERITIES] = {"none",      "warning",      "broken-promise",
                                               "half-done", "not-compared", "harm"};

#define X(id, row, name, kind, usual, raised_by, excused_by, ...) {usual, raised_by, excused_by},
const struct severity_row severity_table[INVARIANTS] = {INVARIANT_TABLE(X)};
#undef X

const struct circumstance_row circumstance_table[CIRCUMSTANCES] = {
    {"lock without data",
     "No node writes or has a side effect while it holds this lock, so keeping others out is all that the lock is for. "
     "Taking, renewing or releasing a lock in a table is no such write, even if it also notes the time. "
     "`ignore rule single-holder` also accepts that such a lock violates its other rules"},
    {"semaphore", "The lock has two permits or more. It is there to limit the work, whatever the data ends as"},
    {"leaders", "The rule broke between nodes that `lead`. Leaders of different terms may overlap"},
    {"checked token", "A store compares the tokens of this lock, so a wrong token lets a late write through"},
    {"same token",
     "The lock protects data, and its term is its token. So no store can tell two leaders of one term apart, and that "
     "is harm even if the data ends as it should"},
    {"lesson", "The file is a lesson, which may be about a guarantee of a service"},
    {"language 2", "The file begins with `fencepost 2`"},
    {"required", "The case requires the rule, as in `holds and progress`"},
    {"only result",
     "The workers give the same result in every order, and this run ends with it. For example, both write `\"done\"`, "
     "or the next round of a loop replaces the stale value. To forbid such a value, write an `always` line"},
    {"clock step",
     "A search has stepped a wall clock, so the lock only expires late. It is no excuse if the case or `--find` names "
     "the rule, or if the file sets its time, steps a clock itself, or has `may skew` for that clock"},
};

enum severity severity_under(uint32_t rule, uint32_t circumstances)
{
    if (rule >= INVARIANTS)
        return SEVERITY_HARM;
    const struct severity_row *row = &severity_table[rule];
    if (row->excused_by & circumstances)
        return SEVERITY_BROKEN_PROMISE;
    return row->raised_by & circumstances ? SEVERITY_HARM : row->usual;
}

rule_set rules_usually(enum severity severity)
{
    rule_set rules = 0;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (severity_table[i].usual == severity)
            rules |= RULE_BIT(i);
    return rules;
}

rule_set rules_excused_by(enum circumstance excuse)
{
    rule_set rules = 0;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (severity_table[i].excused_by & (uint32_t)excuse)
            rules |= RULE_BIT(i);
    return rules;
}

uint32_t circumstances_of_lock(const struct roster *p, uint32_t resource)
{
    uint32_t circumstances = 0;
    if (resource >= RESOURCES_MAX)
        return 0;
    if (is_leadership(p, resource))
        return OF_LEADERSHIP;
    if (!protects_data(p, resource))
        circumstances |= OF_LOCK_WITHOUT_DATA;
    else if (!is_tokenless(p, resource) && !is_job(p, resource))
        circumstances |= WITH_SAME_TOKEN;
    if (is_semaphore(p, resource))
        circumstances |= OF_SEMAPHORE;
    if (p->usage.held_at_stores >> resource & 1 && !(p->off_for_some >> GATE_STORE_TOKEN & 1))
        circumstances |= OF_CHECKED_TOKEN;
    return circumstances;
}
