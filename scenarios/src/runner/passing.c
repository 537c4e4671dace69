/* SPDX-License-Identifier: MIT
 *
 * passing.c - see passing.h.
 */
#include "scenarios/src/runner/passing.h"

#include "scenarios/src/runner/judgement.h"

enum case_standing standing_of(struct case_facts facts)
{
    if (facts.fails_anyway || (facts.has_harm && !facts.predicts_harm))
        return STANDING_FAILS;
    if (facts.has_harm)
        return STANDING_PASSES;
    if (facts.is_unjudged || (facts.has_question && !facts.predicts_harm))
        return STANDING_OPEN;
    return STANDING_PASSES;
}

struct prediction prediction_of_run(const struct run *own)
{
    struct prediction predicted = {0};
    if (!own->c->violates || own->mended)
        return predicted;
    for (uint32_t i = 0; i < own->c->n_expected; i++)
        predicted.named |= own->c->expected[i].rules;
    predicted.harm = own->judgement.severity == SEVERITY_HARM;
    predicted.harmless = own->judgement.severity < SEVERITY_NOT_COMPARED ? predicted.named : 0;
    predicted.half_done = predicted.named >> INV_WHOLE_WORK & 1 && run_of_result(own)->result.kind == RESULT_HALF_DONE;
    return predicted;
}

bool prediction_of_case(const struct compiled *c, struct prediction *out)
{
    *out = (struct prediction){0};
    if (!c->violates)
        return true;
    struct run *own = REPLAY(CASE_COMPILED(c), .reads.what = FOR_JUDGEMENT);
    if (own == NULL)
        return false;
    *out = prediction_of_run(own);
    run_free(own);
    return true;
}

rule_set unpredicted_harms(const struct compiled *c, struct prediction predicted)
{
    return predicted.harm ? stated_rules(c) & ~predicted.named : threshold_rules(c, THRESHOLD_HARM);
}

rule_set questions_to_ask(struct prediction predicted)
{
    if (predicted.harm)
        return 0;
    return predicted.half_done ? RULE_BIT(ASKS_ENDING) : RUN_QUESTIONS;
}

enum case_standing run_standing(const struct run *r)
{
    if (r->c->to_mend && !r->mended) /* its lines are about its mended form */
        return standing_of((struct case_facts){.fails_anyway = !r->as_expected});
    const struct prediction predicted = prediction_of_run(r);
    const rule_set harms = r->judgement.harms;
    return standing_of(
        (struct case_facts){.has_harm = harms != 0,
                            .predicts_harm = predicted.harm,
                            .fails_anyway = !r->as_expected || (harms & unpredicted_harms(r->c, predicted)) != 0,
                            .has_question = (r->judgement.questions & questions_to_ask(predicted)) != 0,
                            .is_unjudged = run_unjudged(r) != 0});
}
