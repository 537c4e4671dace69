/* SPDX-License-Identifier: MIT
 *
 * example_end.h - chooses the `until` line of a cell's example, so that its replay shows the finding.
 *
 * A search plays each run for as long as the longest fault and the recovery take, with a line such as `until 2m`. Most
 * examples show their finding without that line, and read better so. A few need a later end, because their data becomes
 * final only then.
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_EXAMPLE_END_H
#define FENCEPOST_FUZZ_CHECK_HUNT_EXAMPLE_END_H

#include "fuzz/check/base/design.h"

/* Adds, changes or removes the `until` line among the lines of the cell's timing. */
void choose_end(const struct design *d, struct check_cell *cell);
struct check_cell without_until_line(const struct check_cell *cell);

#endif
