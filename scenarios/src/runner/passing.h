/* SPDX-License-Identifier: MIT
 *
 * passing.h - the one rule for the exit status of `run`, `fuzz`, `exhaust`, `--merge`, libFuzzer and `check`.
 *
 *     fails    1   there is harm that the case does not predict, or something else that the command is to fail on
 *     open     4   a question is open, something was not judged, or a search did not finish
 *     passes   0   neither
 *
 * A *question* is something that only the user can decide, such as whether work may stay half done.
 *
 * A case *predicts harm* if it says `violates`, and its own run does harm. Such a case shows a failure on purpose, so
 * its harm passes, and it is asked no questions. A case that predicts only a harmless overlap excuses nothing.
 */
#ifndef FENCEPOST_SCENARIOS_PASSING_H
#define FENCEPOST_SCENARIOS_PASSING_H

#include "scenarios/src/runner/run.h"

/* The order is from best to worst. */
enum case_standing { STANDING_PASSES, STANDING_OPEN, STANDING_FAILS };
static inline enum case_standing worse_standing(enum case_standing a, enum case_standing b) { return a > b ? a : b; }

/* What a command has learnt about one case. */
struct case_facts {
    bool has_harm;
    bool predicts_harm;
    bool fails_anyway; /* whatever the case predicts, as for a false expectation, or a violation that a search finds */
    bool has_question;
    bool is_unjudged; /* a requirement or a result was not judged, or a search did not finish */
};
enum case_standing standing_of(struct case_facts facts);

struct prediction {
    bool harm;
    bool half_done;    /* it says `violates whole-work`, and its own run does that. So that is no question */
    rule_set named;    /* the rules after `violates` */
    rule_set harmless; /* the same, if its own run was judged in full and does no harm; else none */
};
/* From the case's own run, which was replayed FOR_JUDGEMENT. */
struct prediction prediction_of_run(const struct run *own);
/* The same for a case with its own faults. It plays that run if the case says `violates`. False: no memory. */
bool prediction_of_case(const struct compiled *c, struct prediction *out);

/* The rules whose harm fails the case. A prediction never covers a line of the user's that it does not name. */
rule_set unpredicted_harms(const struct compiled *c, struct prediction predicted);
rule_set questions_to_ask(struct prediction predicted); /* of RUN_QUESTIONS */

/* For `run`. r was replayed FOR_JUDGEMENT. */
enum case_standing run_standing(const struct run *r);

#endif
