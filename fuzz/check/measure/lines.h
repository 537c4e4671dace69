/* SPDX-License-Identifier: MIT
 *
 * lines.h - what the table knows of each line of the programs: whether it ran, and whether a fault there does harm.
 */
#ifndef FENCEPOST_FUZZ_CHECK_MEASURE_LINES_H
#define FENCEPOST_FUZZ_CHECK_MEASURE_LINES_H

#include "fuzz/check/base/row_search.h"

/* The lines of the file that have a step of a program. */
struct line_set lines_with_steps(const struct model_plan *p);
/* Adds the lines that the runs of this search have executed so far to its cell. */
void note_lines_run(struct row_search *search);
/* After the search of a row: finds its harmful lines, or else an example of a harmless fault. */
void measure_lines(struct row_search *search);

/* Each field has a bit for each row. */
struct line_facts {
    bool is_step;
    row_set ran;     /* some schedule of that row ran it */
    row_set tried;   /* a fault of that row can strike a worker here */
    row_set harmful; /* such a fault does harm */
    row_set open;    /* it is not known whether one does */
};
/* Fills out[line] for each line below LINES_MAX. The table must have been made with check_options.lines. False: no
 * memory. */
bool design_lines(const struct design *d, struct line_facts *out);

#endif
