/* SPDX-License-Identifier: MIT
 *
 * scan.h - the part of an expression that looks through a table: `some`, `no`, `count`, and cells by key.
 */
#ifndef FENCEPOST_MODEL_SCAN_H
#define FENCEPOST_MODEL_SCAN_H

#include "model/world/state.h"

struct scan {
    uint16_t row[SCANS_MAX]; /* of each scan under way, from the outermost */
    uint8_t depth;
    bool begun; /* the expression has looked into a table: from here on a sum with none is none, as in SQL */
};

/* Runs such an op on a stack of *n values. Returns the op after which to go on; NULL: a `where` gave no yes or no. */
const struct expr_op *scan_step(const struct m *m, struct scan *scan, const struct expr_op *op, struct value *stack,
                                uint32_t *n);

struct value normal_key(const struct m *m, struct value key);
struct value row_key(const struct m *m, uint32_t row);
uint16_t row_with_key(const struct m *m, uint16_t table, struct value key); /* NONE16: no row stands for it */

#endif
