/* SPDX-License-Identifier: MIT
 *
 * diagnosis.h - gives the example of a cell the name of a classic failure, such as "stale write"
 * (fuzz/explain/classic.h).
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_DIAGNOSIS_H
#define FENCEPOST_FUZZ_CHECK_HUNT_DIAGNOSIS_H

#include "fuzz/check/base/design.h"
#include "fuzz/explain/classic.h"

/* Replays the cell's example, and explains it. Its `classic` is CLASSIC_NONE if no name fits. */
struct diagnosis design_diagnose(const struct design *d, const struct check_cell *cell);

#endif
