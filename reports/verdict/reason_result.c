/* SPDX-License-Identifier: MIT
 *
 * reason_result.c - the severity of a run, and notes on what its verdict does not count.
 */
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/result_words.h"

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
    if (again != NULL && again->result.n_deadlocked > 0) {
        reason_add_note(out, result_note(again));
        out->severity = SEVERITY_HARM;
    }
    run_free(again);
}

/* What is worst about a run that holds. The notes have the details of a result. */
static struct text uncounted_text(const struct run *r, const struct run_finding *f)
{
    if (f == NULL || f->severity < SEVERITY_HALF_DONE || f->rule >= RULES)
        return (struct text){0};
    if (f->severity == SEVERITY_HALF_DONE)
        return PHRASE("it leaves work half done");
    if (f->violation == NONE32)
        return PHRASE("it does harm: {}",
                      r->result.kind == RESULT_WRONG ? "a wrong result" : "it does not end as it should");
    return PHRASE("it does harm: {}[?. That lock protects no data, so two holders are harm]",
                  outcome_violation(r, f->violation), f->circumstances & OF_LOCK_WITHOUT_DATA);
}

static void note_judgement(struct reason *out, const struct run *judged)
{
    struct judgement j;
    judge_run(judged, &j);
    out->severity = j.severity;
    if (outcome_verdict(judged) == VERDICT_HOLDS)
        out->uncounted = uncounted_text(judged, worst_finding(&j));
    if (judged->broken_at_end & RULES_OF_RESULTS)
        return;
    const bool is_explained = j.harms & usual_harms() & ~(RULES_OF_RESULTS | ALWAYS_WANTED);
    if (judged->result.kind >= RESULT_HALF_DONE && (judged->result.n_deadlocked > 0 || !is_explained))
        reason_add_note(out, result_note(judged));
    if (judged->result.excused != 0)
        reason_add_note(out, PHRASE("{}", HARMED_NO_DATA));
}

/* Judging a result takes further runs. They are saved where no result can change the severity. */
void reason_note_result(struct reason *out, const struct run *r)
{
    struct judgement j;
    judge_run(r, &j);
    out->severity = j.severity;
    const rule_set certain = (usual_harms() | RULE_BIT(INV_NO_LOCK_FOREVER)) & ~rules_excused_by(WITH_ONLY_RESULT);
    if (r->verdict == VERDICT_ERROR || !(r->options & SIM_KEEP_TRACE) || j.harms & certain & ~ALWAYS_WANTED) {
        if (!(r->broken_at_end & RULES_OF_RESULTS))
            reason_note_deadlock(out, r);
        return;
    }
    struct run *again = r->judge != NULL ? NULL : run_with_result(r->c);
    if (r->judge != NULL || again != NULL)
        note_judgement(out, r->judge != NULL ? r : again);
    else
        out->failed = true;
    run_free(again);
}
