/* SPDX-License-Identifier: MIT
 *
 * requirement_grid.h - the state of each requirement of a design under each kind of fault.
 */
#ifndef FENCEPOST_FUZZ_REQUIREMENT_GRID_H
#define FENCEPOST_FUZZ_REQUIREMENT_GRID_H

#include "fuzz/check/check.h"

struct graded_requirement {
    struct requirement r;
    uint32_t label;         /* its number on a page, which the caller gives it */
    uint32_t holds, broken; /* a bit for each row. A row in neither is undecided */
};

struct requirement_grid {
    uint32_t rows; /* that were tried. Those with several faults are there only if they break something more */
    uint32_t n;    /* those that the file ignores are left out */
    struct graded_requirement *requirement;
};

/* The design has its answer. Only one that is shown gets further searches.
 * False: no memory. `requirement` is to be freed in any case. */
bool requirement_grid_work_out(const struct design *d, bool is_shown, struct requirement_grid *out);

#endif
