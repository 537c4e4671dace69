/* SPDX-License-Identifier: MIT
 *
 * passing.c - see passing.h.
 */
#include "scenarios/src/runner/passing.h"

#include "scenarios/src/runner/judgement.h"

enum standing standing_of(struct case_facts facts)
{
    if (facts.fails_anyway || (facts.has_harm && !facts.predicts_harm))
        return STANDING_FAILS;
    if (facts.has_harm)
        return STANDING_PASSES;
    if (facts.is_unjudged || (facts.has_question && !facts.predicts_harm))
        return STANDING_OPEN;
    return STANDING_PASSES;
}

static bool names_rule(const struct compiled *c, uint32_t rule)
{
    for (uint32_t i = 0; i < c->n_expected; i++)
        if (c->expected[i].rules >> rule & 1)
            return true;
    return false;
}

struct prediction prediction_of_run(const struct run *own)
{
    if (!own->c->violates || own->mended)
        return (struct prediction){0};
    return (struct prediction){.harm = own->judgement.severity == SEVERITY_HARM,
                               .half_done = names_rule(own->c, INV_WHOLE_WORK) &&
                                            run_of_result(own)->result.kind == RESULT_HALF_DONE};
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
