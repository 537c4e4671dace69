/* SPDX-License-Identifier: MIT
 *
 * text_buffer.c - see text_buffer.h.
 */
#include "scenarios/src/text_buffer.h"

#include "sim/base/arena.h"

#include <stdlib.h>
#include <string.h>

void text_free(struct text *t)
{
    free(t->bytes);
    t->bytes = NULL;
    t->n = t->capacity = 0;
}

void text_clear(struct text *t)
{
    t->n = 0;
    t->failed = false;
}

void text_done(struct text *t, struct text *part)
{
    t->failed = t->failed || part->failed;
    text_free(part);
}

static bool reserve(struct text *t, size_t more)
{
    if (t->failed)
        return false;
    if (more <= t->capacity - t->n)
        return true;
    size_t want = t->capacity < 512 ? 512 : t->capacity;
    while (want - t->n < more && want <= SIZE_MAX / 2)
        want *= 2;
    char *bytes = want - t->n < more ? NULL : realloc(t->bytes, want);
    if (bytes == NULL) {
        t->failed = true;
        return false;
    }
    t->bytes = bytes;
    t->capacity = want;
    return true;
}

const char *text_c(struct text *t)
{
    if (!reserve(t, 1))
        return "";
    t->bytes[t->n] = '\0';
    return t->bytes;
}

void text_bytes(struct text *t, const void *bytes, size_t n)
{
    if (n == 0 || !reserve(t, n))
        return;
    memcpy(t->bytes + t->n, bytes, n);
    t->n += n;
}

void text_add(struct text *t, const char *string) { text_bytes(t, string, strlen(string)); }

void text_char(struct text *t, char c) { text_bytes(t, &c, 1); }

void text_repeat(struct text *t, char c, size_t n)
{
    while (n-- > 0)
        text_char(t, c);
}

void text_digits(struct text *t, uint64_t v, unsigned least)
{
    char d[20];
    unsigned n = 0;
    ASSERT(least <= sizeof d);
    do {
        d[sizeof d - ++n] = (char)('0' + v % 10);
        v /= 10;
    } while (v > 0 || n < least);
    text_bytes(t, d + sizeof d - n, n);
}

void text_u64(struct text *t, uint64_t v) { text_digits(t, v, 1); }

void text_hex64(struct text *t, uint64_t v)
{
    char digits[16];
    for (int i = 0; i < 16; i++)
        digits[i] = "0123456789abcdef"[v >> (60 - 4 * i) & 15];
    text_bytes(t, digits, sizeof digits);
}

char *text_detach(struct text *t, size_t *length)
{
    (void)text_c(t);
    if (t->failed)
        text_free(t);
    char *string = t->bytes;
    if (length != NULL)
        *length = t->n;
    t->bytes = NULL;
    t->n = t->capacity = 0;
    return string;
}

const char *text_to_arena(struct text *t, struct arena *a)
{
    const char *string = arena_text(a, t->n > 0 ? t->bytes : "", t->n);
    a->failed |= t->failed;
    text_free(t);
    return string;
}
