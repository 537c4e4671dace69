/* SPDX-License-Identifier: MIT
 *
 * description.h - a run as data. `run --json`, the last line of `trace --json`, `explain --json` and the data of a
 * page all hold these fields, and add their own. trace.schema.json lists them under "summary".
 */
#ifndef FENCEPOST_REPORTS_DESCRIPTION_H
#define FENCEPOST_REPORTS_DESCRIPTION_H

#include "reports/verdict/outcome.h"

/* Begins an object with "v", "file" and "scenario". s is NULL if the file could not be read. */
void description_begin(struct text *t, const char *path, const struct scenario *s);
/* Adds the fields of the run to an open object. */
void description_fields(struct text *t, const struct outcome_file *f, const struct run *r);
/* The same as an object of its own. */
void description_object(struct text *t, const struct outcome_file *f, const struct run *r);

#endif
