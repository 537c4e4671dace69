/* SPDX-License-Identifier: MIT
 *
 * still_due.h - tells the user that an `at end` line is false only because the run ended before a loop's next round.
 *
 * A `repeat every` loop need not keep a run going. So a run can end before a poller sees the work that waits for it.
 */
#ifndef FENCEPOST_REPORTS_STILL_DUE_H
#define FENCEPOST_REPORTS_STILL_DUE_H

#include "reports/text/text.h"
#include "scenarios/src/runner/run.h"

/* A sentence with the `until` line that helps. It is empty unless a replay with that line meets all `at end` lines. */
struct text still_due_text(const struct run *r);

#endif
