/* SPDX-License-Identifier: MIT
 *
 * failover.h - measures what a failover costs: how many acknowledged writes it loses, and how long writes fail.
 */
#ifndef FENCEPOST_FUZZ_CHECK_MEASURE_FAILOVER_H
#define FENCEPOST_FUZZ_CHECK_MEASURE_FAILOVER_H

#include "fuzz/check/base/design.h"

/* Fills the cell of ROW_WRITES_LOST, or of one of the rows of outages. The first needs the cells of single faults. */
void measure_failover(const struct design *d, struct space *sp, enum row row, struct check_cell *out);

#endif
