/* SPDX-License-Identifier: MIT
 *
 * design_part.h - what design.c and design_fix.c share: insertions into the text of a file.
 */
#ifndef FENCEPOST_LANGUAGE_DESIGN_PART_H
#define FENCEPOST_LANGUAGE_DESIGN_PART_H

#include "scenarios/src/language/rewrite/design.h"
#include "scenarios/src/language/syntax/print.h"

struct rewrite {
    const struct scenario *s; /* not expanded */
    struct arena arena;
    LIST(struct text_edit) edits; /* in any order; at one place they stay in theirs */
};

void rewrite_at(struct rewrite *w, uint32_t line, uint32_t column, uint32_t length, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
/* If it is a `param` line, it gets the value of --set. */
void rewrite_setting(struct rewrite *w, const struct line *line);
/* If it is a `use` line, it becomes a comment above a copy of its protocols. */
void rewrite_use(struct rewrite *w, const struct line *line);
/* The new text. It frees the rest. */
char *rewrite_end(struct rewrite *w, size_t *length);
/* The same as edits, which the caller frees in any case. False: no memory. */
bool rewrite_edits(struct rewrite *w, struct text_edits *out);

/* The index behind the line, or behind the protocol that it begins. */
uint32_t next_user_line(const struct scenario *s, uint32_t i);
/* The first word of the line's step. In a block of one line, that is behind the colon. */
const struct token *line_step(const struct scenario *s, const struct line *line);
/* Whether it is a question, or an expectation that is no requirement. s may be expanded. */
bool line_describes_run(const struct scenario *s, const struct line *line);

#endif
