/* SPDX-License-Identifier: MIT
 *
 * symmetry.h - the one analysis of which nodes are alike. It reads the compiled case, so it sees the values of --set.
 *
 * Two nodes are *alike* if the case is the same with their names swapped. A search then need not try both orders of
 * them (fuzz/schedules/order.h). A wrong "alike" hides runs, and a wrong "they differ" only costs time. So nodes are
 * alike only if each use of their names is known to treat them alike.
 *
 *     a, b:                       alike
 *       send others "ping"
 *     always: expect not (a.my.leads = 1 and b.my.leads = 1)
 *
 *     if me = "b": ...            they differ, as they do with `may crash a`, or `if me < boss`
 */
#ifndef FENCEPOST_SCENARIOS_SYMMETRY_H
#define FENCEPOST_SCENARIOS_SYMMETRY_H

#include "scenarios/src/language/scenario.h"

/* For two processes. It does not look at their start times. */
bool nodes_are_alike(const struct compiled *c, uint16_t a, uint16_t b);

#endif
