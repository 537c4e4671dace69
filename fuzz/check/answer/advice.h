/* SPDX-License-Identifier: MIT
 *
 * advice.h - tests a piece of advice before an undecided answer gives it.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_ADVICE_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_ADVICE_H

#include "fuzz/check/base/design.h"

/* Whether the design is decided, with a third of the budget, if this is its only `may` line. For example, a design with
 * too many runs may be decided with "may pause". */
bool design_is_decided_with(const struct design *whole, const char *may_line);

#endif
