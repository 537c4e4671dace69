/* SPDX-License-Identifier: MIT
 *
 * doubts.h - the *doubts* of a design without harm: assumptions that its searches have made, and that the file has not
 * confirmed.
 *
 * Most doubts are *questions*, which make the design UNDECIDED until the file answers them. For example, a job that
 * runs twice after a crash is no harm by itself, so the answer asks whether it may. enum doubt, in
 * scenarios/src/language/scenario.h, lists them all. verdict.h says what the others lead to.
 *
 * A missed doubt is the dangerous error, because the answer is then a plain SAFE.
 *
 * A *subject* is a key, column, table, queue or side effect whose final value is compared between runs. A *place* is
 * one such value, such as one cell of a column. A *reference* is the result of a run without faults in which each
 * worker starts once. References differ if the order of the workers matters. d->judge computes them.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_DOUBTS_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_DOUBTS_H

#include "fuzz/check/base/design.h"

/* Bits DOUBT_x. The answer must have its caveats and its unjudged changes. */
uint32_t find_doubts(const struct design *d, const struct answer *a);
/* Those for work that was skipped, or came late, in runs with a right result (scenarios/src/oracle/skipped_work.c). */
uint32_t doubts_of_right_runs(const struct design *d, const struct search_reach *reached);
/* A bit for each harmless row that rests on DOUBT_POLLS or DOUBT_ROUNDS, whichever is given. */
row_set rows_with_approximation(const struct design *d, enum doubt doubt);
bool order_is_doubtful(const struct design *d, struct result_pair *out); /* two values of a place: see DOUBT_ORDER */
/* The same for different programs that take a lock. Any of them may win, so that is no doubt. */
bool order_of_rivals_matters(const struct design *d);

#endif
