/* SPDX-License-Identifier: MIT
 *
 * overdue.h - when an `at end` line comes true, if that is only after the file's `until`.
 *
 * A search lets each run go on until the workers have recovered, and judges `at end` lines then. So a line can hold
 * although it is still false at `until`, which a reader may take for a deadline.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_OVERDUE_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_OVERDUE_H

#include "fuzz/check/base/design.h"

void find_overdue_lines(const struct design *d, struct answer *a); /* sets `true_from` of its requirements */

#endif
