/* SPDX-License-Identifier: MIT
 *
 * result_words.h - the verdict on a run's result, in words. The caller frees each text.
 *
 * The result of a run is its final data and side effects. scenarios/src/runner/result.h compares it with the results of
 * fault-free runs. A "place" is one item of a result, such as a key, a cell of a table, or the count of a side effect.
 */
#ifndef FENCEPOST_REPORTS_RESULT_WORDS_H
#define FENCEPOST_REPORTS_RESULT_WORDS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/run.h"

/* `db/balance`, `orders/7.state`, `the side effect "charge card"`. */
struct text result_place_text(const struct model_plan *p, struct result_place place);
/* `110`, `none`, `2 times`, `1 row`, `open`. */
struct text result_value_text(const struct model_plan *p, struct result_place place, struct value v);

/* What is wrong or half done: `db/balance ends as 110, not 120`. Empty for any other verdict. */
struct text result_sentence(const struct run *r);
/* The same from a verdict that is RESULT_WRONG or RESULT_HALF_DONE. */
struct text result_differences(const struct model_plan *p, const struct result_verdict *v);
/* result_sentence(), with "the result is wrong" before it. */
struct text result_note(const struct run *r);
/* For a run whose broken rules are excused by its result (EXCUSE_ONLY_RESULT). That result may still differ from the
 * one without faults, because a worker that failed may be left out. The note then gives the difference. */
bool result_is_as_without_faults(const struct run *r);
struct text result_excuse_note(const struct run *r);
/* How to state that the ending is right, if only the comparison of results objects to it. Else it is empty. */
struct text result_advice(const struct run *r);

#define WHY_NOT_COMPARED                                                                                       \
    "whether this is harm depends on how the run ends, which is judged only for up to five workers and a few " \
    "restarts, and only if no limit stops the run first"

#endif
