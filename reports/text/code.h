/* SPDX-License-Identifier: MIT
 *
 * code.h - lines of a scenario as coloured HTML. The styles are the classes `fence-*` of page.css.
 *
 * A word gets its colour from its place, so a file's own steps look like the built-in ones, and a node may be named
 * like a keyword. The line need not be valid.
 */
#ifndef FENCEPOST_REPORTS_CODE_H
#define FENCEPOST_REPORTS_CODE_H

#include "reports/text/text.h"

/* Adds one line of n bytes, escaped and coloured, with no element around it. */
void code_html(struct text *t, const char *line, size_t n);
/* The same as a numbered row of a <pre>. A long row wraps to the right of its indentation. */
void code_html_row(struct text *t, const char *line, size_t n, uint32_t number, bool framed);

#endif
