/* SPDX-License-Identifier: MIT
 *
 * reason_result.c - the words for what the verdict of a run does not count.
 */
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/result_words.h"

struct text reason_uncounted(const struct run *r)
{
    const struct run_finding *f = worst_finding(&r->judgement);
    if (outcome_verdict(r) != VERDICT_HOLDS || f == NULL || f->severity < SEVERITY_HALF_DONE || f->rule >= RULES)
        return reason_no_worker(r);
    if (f->severity == SEVERITY_HALF_DONE)
        return PHRASE("it leaves work half done");
    if (f->severity == SEVERITY_NOT_COMPARED)
        return PHRASE("its result was not compared");
    if (f->violation == NONE32)
        return PHRASE("it does harm: {}", run_of_result(r)->result.kind == RESULT_WRONG
                                              ? "a wrong result"
                                              : "it does not end as it should");
    return PHRASE("it does harm: {}[?. That lock protects no data, so two holders are harm]",
                  outcome_violation(r, f->violation), f->circumstances & OF_LOCK_WITHOUT_DATA);
}

void reason_note_result(struct reason *out, const struct run *r)
{
    const struct run *judged = run_of_result(r);
    const struct judgement *j = &r->judgement;
    if (r->broken_at_end & RULES_OF_RESULTS)
        return;
    const bool is_explained = j->harms & j->damage & ~(RULES_OF_RESULTS | ALWAYS_WANTED);
    if (judged->result.kind >= RESULT_HALF_DONE && (judged->result.n_deadlocked > 0 || !is_explained))
        reason_add_note(out, result_note(judged));
    if (j->severity == SEVERITY_NOT_COMPARED)
        reason_add_note(out, PHRASE("{}", WHY_NOT_COMPARED));
    if (judged->result.excused != 0)
        reason_add_note(out, PHRASE("{}", HARMED_NO_DATA));
}
