/* SPDX-License-Identifier: MIT
 *
 * convert.h - the fault lines of a scenario file as a schedule.
 */
#ifndef FENCEPOST_FUZZ_CONVERT_H
#define FENCEPOST_FUZZ_CONVERT_H

#include "fuzz/shrink/input.h"

#define CONVERT_IDS_MAX 64 /* the processes that one fault names, or all machines of a partition */

struct converted {
    struct schedule schedule; /* whole addresses, each of a point of the file's own run */
    uint32_t left_out;        /* fault lines that are none of this space's deviations */
    uint32_t brought;         /* with exact: faults beside the menu, see space_own_new() */
    uint32_t near;            /* deviations whose size the case does not allow: they have the nearest */
    uint32_t line;            /* the first line that is left out */
    const char *why;          /* and why; NULL: none is */
};

/* The fault lines of a file's case that the space's case does not have itself, as a schedule of the space. The file is
 * one that a search wrote, or any whose actors have the same names. exact: what the menu does not
 * have just so is brought in beside it; else the nearest is taken. Plays it. False: no memory. */
bool convert_from_file(struct space *sp, const struct compiled *file, bool exact, struct converted *out);

#endif
