/* SPDX-License-Identifier: MIT
 *
 * inv_end.c - what invariants say when the run is over, and what they could not decide.
 *
 * query_end() and query_undecided() stand here, and not with the other questions, since they ask the judge and no
 * model; state.h is wanted for where he sits, and for nothing else.
 */
#include "model/judge/rule.h"
#include "model/queries/own_rule.h"
#include "model/queries/query.h"
#include "model/world/state.h"

void invariants_end(struct judge *j, ns now, bool idle)
{
    if (j->m.state->over)
        return;
    static const struct record end = {.at = NS_NEVER};
    for (uint32_t i = 0; i < j->n_ending; i++)
        if (rule_table[j->ending[i]]->before_each != NULL)
            rule_table[j->ending[i]]->before_each(j, &end, 0);
    j->m.state->over = 1;
    for (uint32_t i = 0; i < j->n_ending; i++)
        rule_table[j->ending[i]]->at_end(j, now, idle);
}

uint32_t invariants_undecided(const struct judge *j, struct undecided *out, uint32_t most)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < j->n_ending; i++) {
        for (uint32_t resource = 0; resource < n_grantable(j->p) && rule_table[j->ending[i]]->undecided != NULL;
             resource++) {
            uint32_t why = rule_table[j->ending[i]]->undecided(j, (uint16_t)resource);
            if (why != 0 && n++ < most)
                out[n - 1] = (struct undecided){j->ending[i], resource_name(j->p, resource), (uint16_t)(why - 1)};
        }
        for (uint32_t set = 0; set < j->p->n_replica_sets && rule_table[j->ending[i]]->server_undecided != NULL;
             set++) {
            uint32_t why = rule_table[j->ending[i]]->server_undecided(j, set);
            if (why != 0 && n++ < most)
                out[n - 1] = (struct undecided){j->ending[i], j->p->replica_sets[set].name, (uint16_t)(why - 1)};
        }
    }
    return n;
}

void query_end(struct sim *s, bool idle)
{
    invariants_end(&scratch_of(s)->judge, sim_now(s), idle);
    own_rules_end(s);
}

void query_add_violation(struct sim *s, enum invariant rule, name_id resource)
{
    violated_at_end(&scratch_of(s)->judge, rule, sim_now(s), sim_listed(s), 0, NONE16, resource);
}

uint64_t query_overwritten(struct sim *s) { return *judge_overwritten(&scratch_of(s)->judge); }

bool query_awaits(struct sim *s)
{
    const struct judge *j = &scratch_of(s)->judge;
    bool awaits = own_rules_wait(s);
    for (uint32_t i = j->p->n_locks; i < j->p->n_locks + j->p->n_jobs; i++) /* a row is lost only by asking */
        awaits |= judge_phase(j, (uint16_t)i) == INV_OPEN;
    for (uint32_t i = 0; i < j->p->n_clients && (RULES_OF_WAITING & ~j->p->unjudged) != 0; i++)
        awaits |= j->m.askers[i].what != 0 && j->m.askers[i].what <= j->p->n_locks;
    return awaits;
}

bool query_end_matters(struct sim *s)
{
    const struct judge *j = &scratch_of(s)->judge;
    bool matters = j->end_matters || j->p->n_queues > 0 || (RULES_OF_WAITING & ~j->p->unjudged) != 0;
    for (uint32_t i = 0; i < j->p->n_own_lines; i++)
        matters |= j->p->own_lines[i].when == OWN_END;
    return matters;
}

uint64_t query_broken_with(struct sim *s, uint32_t invariant)
{
    return own_rules_broken_with(s, invariant) |
           (invariant < INVARIANTS ? scratch_of(s)->judge.m.state->together[invariant] : 0);
}

uint32_t query_undecided(struct sim *s, struct undecided *out, uint32_t most)
{
    return own_rules_undecided(s, out, invariants_undecided(&scratch_of(s)->judge, out, most), most);
}
