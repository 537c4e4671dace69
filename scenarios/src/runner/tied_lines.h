/* SPDX-License-Identifier: MIT
 *
 * tied_lines.h - finds the lines of a file that hold only up to the file's own end.
 *
 * A line with random faults can make a run go on beyond `until`. An expectation such as "at most 10 rounds" would then
 * break only because the run is longer. Such a line is *tied* to the original end, `tied_end` in the plan, and is
 * judged only up to that time.
 */
#ifndef FENCEPOST_SCENARIOS_TIED_LINES_H
#define FENCEPOST_SCENARIOS_TIED_LINES_H

#include "scenarios/src/runner/run.h"

bool may_have_tied_lines(const struct compiled *c); /* false once the tied lines are known */
bool has_end_line(const struct compiled *c);
void tie_line(struct tied_lines *set, uint32_t line);
bool find_tied_lines(const struct compiled *c, struct tied_lines *out); /* false: no memory */

#endif
