/* SPDX-License-Identifier: MIT
 *
 * json_errors.h - with --json, the errors that go to standard error are also printed as JSON:
 *
 *     {"v":1,"file":"a.fence","status":2,"errors":[{"file":"a.fence","line":8,"column":3,"message":"..."}]}
 *
 * A command that prints an object for a wrong file adds the list to that object. Any other file gets a line like this
 * one when the command ends. A file, line or column that an error does not have is null.
 */
#ifndef FENCEPOST_REPORTS_JSON_ERRORS_H
#define FENCEPOST_REPORTS_JSON_ERRORS_H

#include "reports/text/text.h"

/* Errors are kept only after this call. */
void json_errors_begin(void);
/* The line and the column count from 1, and are 0 if there is none. */
void json_errors_keep(const char *file, uint32_t line, uint32_t column, const char *message);
/* Keeps a message without a place. The last one is printed if the command is refused and no file has an error. */
void json_errors_keep_complaint(const char *message);
/* Adds the field "errors" to an open object, if this file has errors that are not printed yet. NULL: any file. */
void json_errors_add(struct text *t, const char *file);
/* Adds a line for each file with errors that are not printed yet, and frees all errors. */
void json_errors_end(struct text *t, int status);

#endif
