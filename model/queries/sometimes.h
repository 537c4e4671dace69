/* SPDX-License-Identifier: MIT
 *
 * sometimes.h - which `sometimes` lines a run has made true. No run can break one, so they belong to no rule.
 */
#ifndef FENCEPOST_MODEL_SOMETIMES_H
#define FENCEPOST_MODEL_SOMETIMES_H

#include "model/plan/plan.h"

struct sometimes_state {
    uint64_t reached;             /* a bit for each line */
    uint16_t seen[SOMETIMES_MAX]; /* by line: the facts that have happened */
};

void sometimes_after_event(struct sim *s);
uint64_t sometimes_reached(struct sim *s);
void sometimes_count(struct sim *s, uint64_t runs[SOMETIMES_MAX]); /* adds this run to each line that it made true */

#endif
