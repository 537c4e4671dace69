/* SPDX-License-Identifier: MIT
 *
 * reason_result.c - notes on the result of a run, which its verdict counts only if the case names it.
 */
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/result_words.h"

static bool counts_a_result(const struct run *r)
{
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (RULES_OF_RESULTS >> r->violation[i].invariant & 1)
            return true;
    return false;
}

/* A bit for each rule whose breach is harm by itself. */
static rule_set harms_of(const struct run *r)
{
    rule_set broke = 0;
    for (uint32_t i = 0; i < r->n_violations; i++) {
        uint32_t rule = r->violation[i].invariant;
        broke |= (rule_set)(rule_of(&r->model, rule)->kind == INV_HARM || RULES_EXCUSABLE >> rule & 1) << rule;
    }
    return broke;
}

/* Renewals can keep a deadlocked run going up to a limit, and then it has no result. So it is ended earlier. */
void reason_note_deadlock(struct reason *out, const struct run *r)
{
    struct compiled shorter = *r->c;
    if (r->end == END_FAILED || n_grantable(&shorter.model) < 2)
        return;
    shorter.model.sim = &shorter.sim;
    if (r->verdict == VERDICT_ERROR)
        shorter.sim.horizon = r->end_ns / 2;
    struct run *again = run_with_result(&shorter);
    out->failed |= again == NULL;
    if (again != NULL && again->result.n_deadlocked > 0)
        reason_add_note(out, result_note(again));
    run_free(again);
}

void reason_note_result(struct reason *out, const struct run *r)
{
    rule_set harms = harms_of(r);
    if (counts_a_result(r))
        return;
    if (harms & ~RULES_EXCUSABLE) {
        reason_note_deadlock(out, r);
        return;
    }
    struct run *again = r->judge != NULL ? NULL : run_with_result(r->c);
    const struct run *judged = r->judge != NULL ? r : again;
    out->failed |= judged == NULL;
    if (judged != NULL && judged->result.kind >= RESULT_HALF_DONE &&
        (judged->result.n_deadlocked > 0 || (harms & ~(RULE_BIT(INV_TOKEN_ORDER) | judged->result.excused)) == 0))
        reason_add_note(out, result_note(judged));
    if (judged != NULL && judged->result.excused != 0)
        reason_add_note(out, PHRASE("{}", HARMED_NO_DATA));
    run_free(again);
}
