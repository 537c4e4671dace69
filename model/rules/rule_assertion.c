/* SPDX-License-Identifier: MIT
 *
 * rule_assertion.c - the condition of an `expect` step is true whenever a program comes to it.
 *
 * Only the program can read its variables. So the step evaluates the condition, and makes an event if it is false.
 *
 * The rule also breaks when the code of a node in C dies (V_DIES), as by a failed assert.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    violated(j, INV_ASSERTION, r, number, 0, judge_process(j, r->actor), NONE16);
}

const struct rule rule_assertion = {
    .hears = HEARS({V_FINDS_FALSE, check}, {V_DIES, check}),
    .result = "{node} [{died}|found the condition of an `expect` false[ in line {step_line}]]",
    .says = SAYS({V_DIES, ANY_VERB, "{actor} died at {at}[ {death}]"},
                 {ANY_VERB, ANY_VERB,
                  "{actor} expected [`{condition}`|a condition][ in line {step_line}], which was false at {at}"
                  "[: {variables}]"}),
};
