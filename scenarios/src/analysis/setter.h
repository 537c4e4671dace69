/* SPDX-License-Identifier: MIT
 *
 * setter.h - where the value of a node's variable came from, which a false line has read.
 */
#ifndef FENCEPOST_SCENARIOS_SETTER_H
#define FENCEPOST_SCENARIOS_SETTER_H

#include "scenarios/src/analysis/steps.h"

/* Each is 0 if there is none. */
struct setter {
    uint32_t step;   /* that last changed the variable to this value */
    uint32_t record; /* the same for a node in C */
    uint32_t crash;  /* the record of the node's last crash since then */
};

/* The line was false at this time, after so many records. */
struct setter setter_of(const struct steps *s, const struct found *found, ns at, uint32_t records);

#endif
