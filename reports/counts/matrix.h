/* SPDX-License-Identifier: MIT
 *
 * matrix.h - a table whose cells count cases and link to the first one. The pages about safeguards and about
 * situations are made of these.
 */
#ifndef FENCEPOST_REPORTS_MATRIX_H
#define FENCEPOST_REPORTS_MATRIX_H

#include "reports/text/text.h"

struct covered;

struct matrix_cell {
    uint32_t cases;
    uint32_t run; /* the example: the first of those cases, as an index into covered.run */
    ns at;        /* the time at which that run reached the cell */
};

void matrix_legend(struct text *t); /* what the colours mean */
/* Opens a table and writes its head. The caller writes the rows. */
void matrix_begin(struct text *t, const char *corner, const char *const *columns, uint32_t n);
void matrix_end(struct text *t);
/* A coloured <td> that shows the number of cases, or the name of the example. */
void matrix_count(struct text *t, const struct covered *c, struct matrix_cell cell);
void matrix_named(struct text *t, const struct covered *c, struct matrix_cell cell);
/* "a.fence, case fenced, 1.003s" as HTML, linked if it has a page. Empty if no case got there. The caller frees it. */
struct text matrix_example(const struct covered *c, struct matrix_cell cell);

#endif
