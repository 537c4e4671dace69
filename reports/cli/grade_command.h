/* SPDX-License-Identifier: MIT
 *
 * grade_command.h - what `run --grade` lends to `check` and `coverage`, so that their overview agrees with it.
 */
#ifndef FENCEPOST_REPORTS_GRADE_COMMAND_H
#define FENCEPOST_REPORTS_GRADE_COMMAND_H

#include "reports/site/grade.h"

/* The playground has one file and no folders, and its size has a limit. So it leaves out the pages and the grader. */
#ifdef __wasi__
#define HAS_FOLDERS false
#else
#define HAS_FOLDERS true
#endif

/* Says which lesson the file is, or NULL, and grades it as grade_lesson() does. With a NULL l, it goes by the file's
 * name, and gives no grade. Returns a status. */
int grade_if_lesson(const char *path, const struct loaded *l, const char **lesson, struct graded *g);

#endif
