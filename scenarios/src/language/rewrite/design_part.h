/* SPDX-License-Identifier: MIT
 *
 * design_part.h - collects edits of a file's text, and applies them together.
 *
 * rewrite_at() replaces `length` bytes at a line and column, both from 1. Positions always refer to the original text,
 * so one edit does not move another. The column END_OF_LINE appends to a line, and the line NONE32 to the file.
 */
#ifndef FENCEPOST_LANGUAGE_DESIGN_PART_H
#define FENCEPOST_LANGUAGE_DESIGN_PART_H

#include "scenarios/src/language/rewrite/design.h"
#include "scenarios/src/language/syntax/print.h"

struct rewrite {
    const struct scenario *s; /* not expanded */
    struct arena arena;
    LIST(struct text_edit) edits; /* in any order; edits at one position keep their order */
};

void rewrite_at(struct rewrite *w, uint32_t line, uint32_t column, uint32_t length, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
/* If it is a `param` line, it gets the value of --set. */
void rewrite_setting(struct rewrite *w, const struct line *line);
/* If it is a `use` line, it becomes a comment above a copy of its protocols. */
void rewrite_use(struct rewrite *w, const struct line *line);
/* Applies the edits, frees w's memory, and returns the new text, malloc'd. NULL: no memory. */
char *rewrite_end(struct rewrite *w, size_t *length);
/* In place of rewrite_end(): hands over the sorted edits, which the caller always frees. False: no memory. */
bool rewrite_edits(struct rewrite *w, struct text_edits *out);

/* Returns i + 1, or the index behind the whole definition if line i begins a protocol. */
uint32_t next_user_line(const struct scenario *s, uint32_t i);
/* The first word of the line's step. In a block of one line, that is behind the colon. */
const struct token *line_step(const struct scenario *s, const struct line *line);
/* Whether the line is about one particular run: an `ask`, or an expectation that need not hold in every run. s may be
 * expanded. */
bool line_describes_run(const struct scenario *s, const struct line *line);

#endif
