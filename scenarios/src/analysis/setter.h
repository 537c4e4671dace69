/* SPDX-License-Identifier: MIT
 *
 * setter.h - finds the assignment behind a value. When a rule or expectation of the file fails on a node's variable,
 * this gives the step (steps.h) that set the variable to the value that was read.
 */
#ifndef FENCEPOST_SCENARIOS_SETTER_H
#define FENCEPOST_SCENARIOS_SETTER_H

#include "scenarios/src/analysis/steps.h"

/* Each is 0 if there is none. */
struct setter {
    uint32_t step;   /* the step that last changed the variable to this value */
    uint32_t record; /* for a node in C, the `shows` record instead */
    uint32_t crash;  /* the record of the node's last crash since then */
};

/* `found` is what the failed line read, at the time `at`, when the trace had `records` records. */
struct setter setter_of(const struct steps *s, const struct found *found, ns at, uint32_t records);

#endif
