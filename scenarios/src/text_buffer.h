/* SPDX-License-Identifier: MIT
 *
 * text_buffer.h - the growable buffer, for scenario text, saved searches, messages between processes, and reports.
 *
 * A buffer begins as zeros, and may hold any bytes. When memory runs out, it sets `failed` and ignores all that is
 * added later. So its owner checks once, before it uses the content, and never writes half of it.
 */
#ifndef FENCEPOST_SCENARIOS_TEXT_BUFFER_H
#define FENCEPOST_SCENARIOS_TEXT_BUFFER_H

#include "sim/base/base.h"

struct arena;

struct text {
    char *bytes; /* not NUL-terminated; see text_c() */
    size_t n, capacity;
    bool failed; /* the content is incomplete */
    bool colour; /* for reports: text_style() writes escape sequences */
};

void text_bytes(struct text *t, const void *bytes, size_t n);
void text_add(struct text *t, const char *string);
void text_char(struct text *t, char c);
void text_repeat(struct text *t, char c, size_t n);
void text_digits(struct text *t, uint64_t v, unsigned least); /* decimal, zero-padded to `least` <= 20 digits */
void text_u64(struct text *t, uint64_t v);
void text_hex64(struct text *t, uint64_t v); /* always 16 digits */

/* The content as a string, which is valid until the next change. It is "" if the buffer has failed, and this call can
 * make it fail. */
const char *text_c(struct text *t);
void text_clear(struct text *t);

/* Each of these four leaves the buffer empty, with no memory of its own. */
void text_free(struct text *t);
/* Frees a part that t was built from. If the part has failed, t fails too. */
void text_done(struct text *t, struct text *part);
/* Returns the content as a string that the caller frees, or NULL if the buffer has failed. length may be NULL. */
char *text_detach(struct text *t, size_t *length);
/* Returns the content as a string in the arena. If the buffer has failed, the arena fails too. */
const char *text_to_arena(struct text *t, struct arena *a);

#endif
