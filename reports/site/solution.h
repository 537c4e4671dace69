/* SPDX-License-Identifier: MIT
 *
 * solution.h - prepares a student's solution for grading: finds its lesson, and blanks the lines that are not graded.
 *
 * A solution should differ from its lesson in only one line. But for the coverage exercise a student adds faults, tests
 * and cases to the same file, and a lesson's lines for searches may change between releases. Both kinds of line are
 * removed before parsing, so that a mistake in them does not lower the grade.
 *
 * A "mark" is a case filter at the start of a line, such as `[today fenced]`.
 */
#ifndef FENCEPOST_REPORTS_SOLUTION_H
#define FENCEPOST_REPORTS_SOLUTION_H

#include "reports/options/front.h"

/* Returns the index in `lessons` of the lesson with this text's title, or else with this file's name; NONE32 if
 * there is none. If path is NULL, only the title counts. */
uint32_t solution_lesson(const char *text, size_t n, const char *path);

/* Overwrites with blanks, so that all lines keep their numbers:
 *
 *   - `test` lines, and the cases that the lesson lacks, with the lines and marks that name them;
 *   - the faults that the lesson lacks, unless one of its own is missing: then a fault was changed, not added;
 *   - `source`, `lesson`, `decided-by`, `reach`, `may`, `at most` and `ignore` lines.
 *
 * *added_fault is the line of the first such fault, or 0. False: no memory. */
bool solution_strip(char *text, size_t n, uint32_t lesson, uint32_t *added_fault);

/* Adds the `ignore` lines of a lesson, which may matter to its verdicts. */
void solution_add_ignores(struct text *t, const struct scenario *lesson);

/* Appends the student's answer: the line of the solution, with its indented lines, at the position of the lesson's
 * line to change. Both files must be stripped, and equal in all other lines. */
void solution_add_answer(struct text *t, const struct scenario *lesson, const struct scenario *solution);

/* A lesson to which a student has added faults. */
struct added_faults {
    struct scenario *without; /* the file without those faults, to be freed; NULL: none were added */
    uint32_t line;            /* of the first added fault */
};
int added_faults_find(struct added_faults *a, const struct loaded *l, const struct options *o);
bool added_faults_has(const struct added_faults *a, uint32_t line);
/* Whether the case of this run would be as expected without the added faults. */
bool added_faults_explain(const struct added_faults *a, const struct run *r, int *status);

#endif
