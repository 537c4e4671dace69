/* SPDX-License-Identifier: MIT
 *
 * lesson_key.h - the files beside a lesson, and the lesson with the fix from its key.
 */
#ifndef FENCEPOST_REPORTS_LESSON_KEY_H
#define FENCEPOST_REPORTS_LESSON_KEY_H

#include "reports/options/front.h"

/* "x.fence" and "-lesson.fence" make "x-lesson.fence". */
void lesson_beside(struct text *t, const char *path, const char *ending);
/* Reads a file beside the scenario. *bytes is NULL where there is none. */
int lesson_read_beside(const char *path, const char *ending, char **bytes, size_t *n);

/* The scenario with another line in the place of the one to change. */
struct mended {
    struct loaded l;
    struct text source;
    struct text line; /* as the key has it */
    struct run *run;  /* NULL: there is no key */
};

/* l needs a case to mend. m is zero at first, and to be freed in any case. Returns a status. */
int lesson_mend(struct mended *m, const struct loaded *l, const struct options *o, const char *path);
void mended_free(struct mended *m);
/* Reads the lesson into m->l, with m->line as its line to change. False: diags says why not. */
bool lesson_with_line(struct mended *m, const struct loaded *l, const char *path, const struct options *o,
                      struct diags *diags);

#endif
