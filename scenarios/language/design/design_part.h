/* SPDX-License-Identifier: MIT
 *
 * design_part.h - what design.c and design_fix.c share: insertions into the text of a file.
 */
#ifndef FENCEPOST_LANGUAGE_DESIGN_PART_H
#define FENCEPOST_LANGUAGE_DESIGN_PART_H

#include "scenarios/language/design/design.h"
#include "scenarios/language/syntax/print.h"

struct rewrite {
    const struct scenario *s; /* not expanded */
    struct arena arena;
    LIST(struct text_edit) edits; /* in any order; at one place they stay in theirs */
};

#define END_OF_LINE UINT32_MAX /* as a column */

void rewrite_at(struct rewrite *w, uint32_t line, uint32_t column, uint32_t length, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
/* The new text. It frees the rest. */
char *rewrite_end(struct rewrite *w, size_t *length);

/* The index behind the line, or behind the protocol that it begins. */
uint32_t next_user_line(const struct scenario *s, uint32_t i);
/* The first word of the line's step. In a block of one line, that is behind the colon. */
const struct token *line_step(const struct scenario *s, const struct line *line);
/* Whether it is a question, or an expectation that is no requirement. s may be expanded. */
bool line_describes_run(const struct scenario *s, const struct line *line);

#endif
