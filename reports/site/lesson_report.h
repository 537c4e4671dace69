/* SPDX-License-Identifier: MIT
 *
 * lesson_report.h - the lessons of a report: for each its pages, and a list of all in the order of a course.
 *
 * A lesson is a scenario with a case to mend. What stands beside `x.fence` belongs to it: `x.md` are its words, `x.key`
 * is the one line as it should be. Without them there is a page without words, and a sheet with fewer answers.
 */
#ifndef FENCEPOST_REPORTS_LESSON_REPORT_H
#define FENCEPOST_REPORTS_LESSON_REPORT_H

#include "reports/options/front.h"
#include "reports/text/folder.h"

#define LESSON_LIST "lessons.html" /* the list's name in the folder */

enum lesson_part { LESSON_READ, LESSON_WORKSHEET, LESSON_ANSWERS, LESSON_PARTS };

struct lesson_row {
    const char *name[LESSON_PARTS]; /* of its pages, relative to the folder; borrowed of folder_names */
    const char *run;                /* likewise, of the page of its runs */
    struct text title;
    struct text topics;                /* as HTML: what a search finds it by */
    struct text entry;                 /* in the list */
    struct text article[LESSON_PARTS]; /* written when all lessons are known */
};

struct lesson_report {
    const struct options *o;
    struct folder_names *names;
    struct lesson_row *row;
    uint32_t n, capacity;
    struct text plan, terms; /* as HTML, from the first README.md beside a lesson that has them */
    const char *terms_name;  /* NULL: there is no page of terms */
};

/* Makes the pages of a lesson, and keeps them. root and path as for folder_name(); run: the name of the page of
 * its runs. */
int lesson_report_add(struct lesson_report *x, const struct loaded *l, const char *root, const char *path,
                      const char *run);
/* Adds the name of the file that students get, without a folder. It stands beside the page `run`. */
void lesson_handout_name(struct text *t, const char *run);
/* Writes the pages of each lesson, all worksheets, the terms, the list, and for a teacher the answers. */
int lesson_report_end(struct lesson_report *x);
void lesson_report_free(struct lesson_report *x);

#endif
