/* SPDX-License-Identifier: MIT
 *
 * grade_command.h - lets `check` and `coverage` call the grader of `run --grade`, so that their overview of students'
 * solutions gives the same grades.
 */
#ifndef FENCEPOST_REPORTS_GRADE_COMMAND_H
#define FENCEPOST_REPORTS_GRADE_COMMAND_H

#include "reports/site/grade.h"
#include "scenarios/src/embedded.h"

/* Sets *lesson to the name of the lesson that the file solves, or to NULL, and grades it as grade_lesson() does. If
 * l is NULL, only the file's name is used, and there is no grade. Returns an exit status. */
int grade_if_lesson(const char *path, const struct loaded *l, const char **lesson, struct graded *g);

#endif
