/* SPDX-License-Identifier: MIT
 *
 * fault_sums.h - `up to` bounds each jump or pause, but a reader may take it to bound their sum.
 */
#ifndef FENCEPOST_REPORTS_FAULT_SUMS_H
#define FENCEPOST_REPORTS_FAULT_SUMS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/run.h"

/* Says where the faults of r add up to more than a `may` line of `written` allows for one. Else empty. */
struct text fault_sums_note(const struct compiled *written, const struct run *r);

#endif
