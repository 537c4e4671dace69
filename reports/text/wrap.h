/* SPDX-License-Identifier: MIT
 *
 * wrap.h - fits the lines of an answer to a width.
 *
 * A line goes on below its indentation. If it has columns, which two blanks separate, it goes on below the last one
 * that begins within WRAP_HANG_MAX:
 *
 *       12.008s  db accepts the write of w2, and more words than
 *                there is room for
 */
#ifndef FENCEPOST_REPORTS_WRAP_H
#define FENCEPOST_REPORTS_WRAP_H

#include "reports/text/text.h"

#define WRAP_HANG_MAX 32
#define WRAP_PIPE 100

/* Marks that may stand anywhere in a line. A user's text cannot have them, because text_shown() escapes them. */
#define PASTED "\1"  /* the line is to be copied, so it never wraps */
#define VERDICT "\2" /* in a pipe it stays on one line, for grep */

/* Wraps t in place and removes the marks. With columns 0 the output is a pipe, and the width is WRAP_PIPE. With
 * SIZE_MAX nothing wraps. */
void text_wrap(struct text *t, size_t columns);

#endif
