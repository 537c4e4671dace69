/* SPDX-License-Identifier: MIT
 *
 * takeover.h - measures how long it takes until another worker has a lock or job whose holder is gone for ever.
 */
#ifndef FENCEPOST_FUZZ_CHECK_MEASURE_TAKEOVER_H
#define FENCEPOST_FUZZ_CHECK_MEASURE_TAKEOVER_H

#include "fuzz/check/base/cell.h"

/* Fills the cell of ROW_AFTER_CRASH, ROW_AFTER_CUT or ROW_AFTER_HANG. It stays absent if nobody holds anything.
 * `takeover.took` is the longest wait. NS_NEVER: no takeover ever comes. 0: no other worker was asking by then. */
void measure_takeover(struct space *sp, enum row row, struct check_cell *out);

#endif
