/* SPDX-License-Identifier: MIT
 *
 * still_due.c - see still_due.h.
 */
#include "reports/verdict/still_due.h"

#include "model/queries/query.h"
#include "reports/text/template.h"
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/run_end.h"

static bool misses_end_expectation(const struct run *r)
{
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (r->c->expectations[r->misses[i].expectation].when == EXPECT_END)
            return true;
    return false;
}

/* The step at which this client waits for its next round. NULL: it does not. */
static const struct instr *awaited_round(const struct run *r, uint16_t client)
{
    const uint32_t pc = query_step(r->sim, client);
    const bool is_up = sim_process_up(r->sim, process_of_client(&r->model, client));
    return is_up && pc != NONE32 && r->model.code[pc].op == OP_EVERY_NEXT ? &r->model.code[pc] : NULL;
}

static bool is_met_by(const struct run *r, ns end, bool *no_memory)
{
    struct run *longer = REPLAY(CASE_COMPILED(r->c), .end = ENDS_AT(until_at(end, true)), .reads.what = FOR_BRIEF_TRACE,
                                .no_memory = no_memory);
    bool is_met = longer != NULL && longer->verdict != VERDICT_ERROR && !misses_end_expectation(longer);
    for (uint32_t i = 0; is_met && i < longer->n_violations; i++)
        is_met = !(RULE_BIT(longer->violation[i].invariant) & RULES_OF_FILE & r->broken_at_end);
    run_free(longer);
    return is_met;
}

struct text still_due_text(const struct run *r)
{
    struct text t = {0}, due = {0};
    uint32_t n_due = 0;
    ns period = 0;
    if (r->end != END_IDLE || !(r->broken_at_end & RULES_OF_FILE || misses_end_expectation(r)))
        return t;
    for (uint16_t client = 0; client < (uint16_t)r->model.n_clients; client++) {
        const struct instr *round = awaited_round(r, client);
        if (round == NULL || step_is_from_protocol(round))
            continue;
        SAY(&due, "[?, ]{:name}", &r->c->sim, n_due++ > 0, r->c->sim.threads[r->model.clients[client].thread].name);
        period = round->duration > period ? round->duration : period;
    }
    const ns written = r->c->sim.horizon;
    const ns end = written != NS_NEVER ? written : end_after_too_short(time_sum(r->end_ns, period));
    if (n_due > 0 && is_met_by(r, end, &t.failed))
        SAY(&t,
            "{} [?were|was] still due when the run ended, because such a loop does not keep a run going. With `until "
            "{:duration} exactly`, the `at end` lines are true",
            &due, n_due > 1, end);
    text_free(&due);
    return t;
}
