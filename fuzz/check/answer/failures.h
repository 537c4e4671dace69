/* SPDX-License-Identifier: MIT
 *
 * failures.h - names the failures of a design (fuzz/explain/classic.h), and chooses the one that is shown first.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_FAILURES_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_FAILURES_H

#include "fuzz/check/answer/verdict.h"

/* Fills d->failures, once the table and any answer are final. Without memory, the failures stay unnamed. */
void design_name_failures(struct design *d);
/* Whether it is a mistake of this design, such as a plain DEL, and not a weakness that every lease has. */
bool failure_is_specific(const struct named_failure *f);

#endif
