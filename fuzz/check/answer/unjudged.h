/* SPDX-License-Identifier: MIT
 *
 * unjudged.h - finds the writes and side effects that no requirement judges. Each is a question.
 *
 * Most changes are judged by comparing the final data with that of the runs without faults. The others are
 * *uncompared* (struct uncompared, in scenarios/src/runner/result.h). They are listed by *subject*: the key, column,
 * table, queue or side effect that they change. Each stays on the list until a requirement of the file is shown to
 * judge it. To drop one wrongly is the dangerous error, because it can give a plain SAFE.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_UNJUDGED_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_UNJUDGED_H

#include "fuzz/check/base/design.h"

/* Fills a->unjudged, for a design without harm. The answer must have its requirements and its `reached`. */
void find_unjudged_changes(const struct design *d, struct answer *a);

#endif
