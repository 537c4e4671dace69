/* SPDX-License-Identifier: MIT
 *
 * solution.h - the text of a student's solution: which lesson it is, and which lines take no part in the grade.
 *
 * For the coverage exercise a student adds faults, tests and cases to the file that is graded. And a lesson's lines for
 * searches may change between releases. Both are found in the text, before it is parsed, so that a mistake in such a
 * line costs no mark.
 */
#ifndef FENCEPOST_REPORTS_SOLUTION_H
#define FENCEPOST_REPORTS_SOLUTION_H

#include "reports/options/front.h"

/* The index in `lessons` of the one with this text's title, or else with this file's name. NONE32: there is none.
 * path NULL: only the title counts. */
uint32_t solution_lesson(const char *text, size_t n, const char *path);

/* Overwrites with blanks, so that all lines keep their numbers:
 *
 *   - `test` lines, and the cases that the lesson lacks, with the lines and marks that name them;
 *   - the faults that the lesson lacks, unless one of its own is missing: then a fault was changed, not added;
 *   - `source`, `may`, `at most` and `ignore` lines.
 *
 * *added_fault is the line of the first such fault, or 0. False: no memory. */
bool solution_strip(char *text, size_t n, uint32_t lesson, uint32_t *added_fault);

/* Adds the `ignore` lines of a lesson, which may matter to its verdicts. */
void solution_add_ignores(struct text *t, const struct scenario *lesson);

/* Adds what stands in a stripped solution in the place of the stripped lesson's line to change, with the lines that
 * continue it. All other lines of the two must be the same. */
void solution_add_answer(struct text *t, const struct scenario *lesson, const struct scenario *solution);

/* A lesson to which a student has added faults. */
struct added_faults {
    struct scenario *without; /* the file without them, to be freed; NULL: it is no such file */
    uint32_t line;            /* of the first */
};
int added_faults_find(struct added_faults *a, const struct loaded *l, const struct options *o);
bool added_faults_has(const struct added_faults *a, uint32_t line);
/* Whether the case of this run would be as expected without them. */
bool added_faults_explain(const struct added_faults *a, const struct run *r, int *status);

#endif
