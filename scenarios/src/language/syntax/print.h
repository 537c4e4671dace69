/* SPDX-License-Identifier: MIT
 *
 * print.h - writing lines of a scenario into a text that grows.
 */
#ifndef FENCEPOST_LANGUAGE_PRINT_H
#define FENCEPOST_LANGUAGE_PRINT_H

#include "scenarios/src/language/syntax/tree.h"
#include "scenarios/src/text_buffer.h"

void out_token(struct text *o, const struct token *t);
/* Evenly spaced, as the canonical form has them. */
void out_tokens(struct text *o, const struct token *from, const struct token *to);
void out_line(struct text *o, const struct source *src, const struct line *line);
/* What out_line() puts before the tokens, and behind them. */
void out_line_begin(struct text *o, const struct line *line);
void out_line_end(struct text *o, const struct line *line);
/* The lines of these indices, without a blank line before the first. Returns how many lines that made. */
uint32_t out_lines(struct text *o, const struct source *src, uint32_t first, uint32_t end);

/* The value that --set gives to this `param` line. NULL: none. */
const struct token *line_setting(const struct scenario *s, const struct line *line);
void out_setting(struct text *o, const struct token *value);

/* Tokens from..to in canonical form, in the arena. */
const char *tokens_text(struct arena *a, const struct token *from, const struct token *to);

#endif
