/* SPDX-License-Identifier: MIT
 *
 * evidence.h - why a rule of the file broke: the values that it read, and the events that gave them these values.
 */
#ifndef FENCEPOST_SCENARIOS_EVIDENCE_H
#define FENCEPOST_SCENARIOS_EVIDENCE_H

#include "scenarios/src/runner/expect.h"

struct evidence {
    struct breach breach;
    uint32_t n_found;
    struct found found[FOUND_MAX];
};

/* Whether an event changes what this part of an expression reads, or this cell. */
bool record_changes(const struct model_plan *p, const struct found *found, const struct record *r);
bool record_changes_cell(const struct model_plan *p, uint32_t cell, const struct record *r);
/* Returns 1 + the index of the last of the first n records that changed this operand, or 0. If a failover has lost
 * that write, the result is the failover's record. */
uint32_t last_change(const struct model_plan *p, const struct found *found, const struct record *records, uint32_t n);

#endif
