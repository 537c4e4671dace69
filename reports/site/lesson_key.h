/* SPDX-License-Identifier: MIT
 *
 * lesson_key.h - applies the answer key of a lesson.
 *
 * A lesson x.fence has a failing case that the student must fix ("mend") by changing one marked line. The first line of
 * x.key, in the same folder, is the teacher's answer. lesson_mend() puts it in place of the marked line, plays the
 * case, and reports an error unless the case now holds.
 */
#ifndef FENCEPOST_REPORTS_LESSON_KEY_H
#define FENCEPOST_REPORTS_LESSON_KEY_H

#include "reports/options/front.h"

/* "x.fence" and "-lesson.fence" make "x-lesson.fence". */
void lesson_beside(struct text *t, const char *path, const char *ending);
/* Reads a file beside the scenario. *bytes is NULL where there is none. */
int lesson_read_beside(const char *path, const char *ending, char **bytes, size_t *n);

/* A lesson in which the marked line has been replaced. */
struct mended {
    struct loaded l;
    struct text source;
    struct text line; /* as the key has it */
    struct run *run;  /* NULL: there is no key */
};

/* l must have a case to mend. Zero m before, and call mended_free() even after an error. Returns an exit status. */
int lesson_mend(struct mended *m, const struct loaded *l, const struct options *o, const char *path);
void mended_free(struct mended *m);
/* Reads the lesson into m->l, with m->line as its line to change. False: diags says why not. */
bool lesson_with_line(struct mended *m, const struct loaded *l, const char *path, const struct options *o,
                      struct diags *diags);

#endif
