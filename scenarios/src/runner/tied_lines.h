/* SPDX-License-Identifier: MIT
 *
 * tied_lines.h - a random line makes a run outlast `until`. These lines, such as a count of rounds, keep that end.
 */
#ifndef FENCEPOST_SCENARIOS_TIED_LINES_H
#define FENCEPOST_SCENARIOS_TIED_LINES_H

#include "scenarios/src/runner/run.h"

bool may_have_tied_lines(const struct compiled *c); /* and they are not known yet */
bool has_end_line(const struct compiled *c);
void tie_line(struct tied_lines *set, uint32_t line);
bool find_tied_lines(const struct compiled *c, struct tied_lines *out); /* false: no memory */

#endif
