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

static bool broke_only_excusable(const struct run *r)
{
    uint32_t broke = 0;
    for (uint32_t i = 0; i < r->n_violations; i++)
        broke |= (uint32_t)run_counts(r, i) << r->violation[i].invariant;
    return broke != 0 && (broke & ~RULES_EXCUSABLE) == 0;
}

void reason_note_result(struct reason *out, const struct run *r)
{
    bool holds = outcome_verdict(r) == VERDICT_HOLDS;
    if (counts_a_result(r) || !(holds || broke_only_excusable(r)))
        return;
    struct run *again = r->judge != NULL ? NULL : run_with_result(r->c);
    const struct run *judged = r->judge != NULL ? r : again;
    out->failed |= judged == NULL;
    if (judged != NULL && holds && judged->result.kind >= RESULT_HALF_DONE)
        reason_add_note(out, result_note(judged));
    else if (judged != NULL && judged->result.excused != 0)
        reason_add_note(out, PHRASE("{}", HARMED_NO_DATA));
    run_free(again);
}
