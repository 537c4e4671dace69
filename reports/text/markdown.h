/* SPDX-License-Identifier: MIT
 *
 * markdown.h - text for GitHub's Markdown, in which nothing that a user wrote becomes a link, a mention or a formula.
 *
 * A backslash does not stop those, but a code span does. Both functions free their text.
 */
#ifndef FENCEPOST_REPORTS_MARKDOWN_H
#define FENCEPOST_REPORTS_MARKDOWN_H

#include "reports/text/text.h"

/* Prose, also for a cell of a table. Quoted strings, and words with special characters, become code spans. */
void markdown_words(struct text *t, struct text words);
/* One code span, which can be copied from the raw text too. Not for a table. */
void markdown_code(struct text *t, struct text code);

#endif
