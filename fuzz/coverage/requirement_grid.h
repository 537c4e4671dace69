/* SPDX-License-Identifier: MIT
 *
 * requirement_grid.h - a matrix of requirements by kinds of fault, in which each entry holds, is broken or is
 * undecided.
 *
 * The table of `check` has only the worst result of each row. This matrix can also say that pauses break one
 * requirement but keep another. fuzz/check/check.h defines design, requirement and row.
 */
#ifndef FENCEPOST_FUZZ_REQUIREMENT_GRID_H
#define FENCEPOST_FUZZ_REQUIREMENT_GRID_H

#include "fuzz/check/check.h"

struct graded_requirement {
    struct requirement r;
    uint32_t label;        /* its number on a page, which the caller gives it */
    row_set holds, broken; /* a bit for each row. A row in neither is undecided */
};

struct requirement_grid {
    /* a bit for each row that was tried. Rows of several faults count only if they break something more */
    row_set rows;
    uint32_t n; /* the number of requirements, without those that the file ignores */
    struct graded_requirement *requirement;
};

/* Call it after check_requirements(). Only with is_shown does it search further. Returns false if memory ran out.
 * Free out->requirement in either case. */
bool requirement_grid_work_out(const struct design *d, bool is_shown, struct requirement_grid *out);

#endif
