/* SPDX-License-Identifier: MIT
 *
 * lines.c - see lines.h.
 */
#include "fuzz/saved/lines.h"

#include "scenarios/src/files/files.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

/* --- building --------------------------------------------------------------------------------- */

static void blank(struct text *l)
{
    if (l->n > 0 && l->bytes[l->n - 1] != '\n')
        text_char(l, ' ');
}

void lines_bytes(struct text *l, const char *bytes, size_t n)
{
    blank(l);
    text_bytes(l, bytes, n);
}

void lines_word(struct text *l, const char *word) { lines_bytes(l, word, strlen(word)); }

void lines_u64(struct text *l, uint64_t v)
{
    blank(l);
    text_u64(l, v);
}

void lines_hash(struct text *l, uint64_t v)
{
    blank(l);
    text_hex64(l, v);
}

void lines_rest(struct text *l, const char *text) { lines_word(l, text); }

void lines_line(struct text *l) { text_char(l, '\n'); }

void lines_number(struct text *l, const char *word, uint64_t v)
{
    lines_word(l, word);
    lines_u64(l, v);
    lines_line(l);
}

void lines_schedule(struct text *l, uint32_t own, const struct schedule *s)
{
    for (uint32_t i = 0; i < s->n; i++) {
        lines_hash(l, s->row[i].address);
        text_char(l, ':');
        text_u64(l, s->row[i].fault - own);
        text_char(l, ':');
        text_u64(l, s->row[i].at);
        if (s->row[i].size == 0)
            continue;
        text_char(l, ':');
        text_u64(l, (uint64_t)s->row[i].size);
    }
    lines_line(l);
}

void lines_end(struct text *l, size_t from)
{
    ASSERT(from <= l->n);
    uint64_t sum = l->failed ? 0 : hash_bytes(l->bytes + from, l->n - from);
    lines_word(l, "end");
    lines_hash(l, sum);
    lines_line(l);
}

/* --- to a file ---------------------------------------------------------------------------------- */

int lines_write(const char *path, const struct text *l)
{
    return l->failed ? ENOMEM : file_write(path, l->bytes, l->n, FILE_REPLACE);
}

/* --- reading ------------------------------------------------------------------------------------ */

struct reading reading_begin(const char *bytes, size_t n)
{
    return (struct reading){.at = bytes, .end = bytes + n, .line_end = bytes};
}

/* How long the word at `at` is. */
static size_t word_length(const char *at, const char *end)
{
    size_t n = 0;
    while (at + n < end && at[n] != ' ' && at[n] != '\n')
        n++;
    return n;
}

static bool same_word(const char *at, size_t n, const char *word)
{
    return n == strlen(word) && memcmp(at, word, n) == 0;
}

const char *reading_next(const struct reading *r) { return r->line == 0 ? r->at : r->line_end + 1; }

bool reading_next_is(const struct reading *r, const char *word)
{
    const char *at = reading_next(r);
    return !r->bad && at < r->end && same_word(at, word_length(at, r->end), word);
}

void reading_line(struct reading *r, const char *word)
{
    if (r->bad)
        return;
    const char *at = reading_next(r), *newline = at < r->end ? memchr(at, '\n', (size_t)(r->end - at)) : NULL;
    r->bad = newline == NULL || !same_word(at, word_length(at, r->end), word);
    r->line++;
    if (r->bad)
        return;
    r->line_end = newline;
    r->at = at + strlen(word);
}

bool reading_more(const struct reading *r) { return !r->bad && r->at < r->line_end; }

void reading_line_over(struct reading *r) { r->bad |= reading_more(r); }

const char *reading_word(struct reading *r, size_t *n)
{
    *n = 0;
    r->bad |= !reading_more(r) || *r->at != ' ';
    if (r->bad)
        return "";
    const char *word = r->at + 1;
    *n = word_length(word, r->line_end);
    r->at = word + *n;
    r->bad |= *n == 0;
    return word;
}

const char *reading_rest(struct reading *r, size_t *n)
{
    *n = 0;
    r->bad |= !reading_more(r) || *r->at != ' ';
    if (r->bad)
        return "";
    const char *rest = r->at + 1;
    *n = (size_t)(r->line_end - rest);
    r->at = r->line_end;
    return rest;
}

bool reading_is(struct reading *r, const char *word)
{
    struct reading before = *r;
    size_t n;
    const char *at = reading_word(r, &n);
    if (!r->bad && same_word(at, n, word))
        return true;
    *r = before;
    return false;
}

/* A number that stands there in the one form that is written. */
static bool read_u64(const char *at, size_t n, uint64_t most, uint64_t *v)
{
    *v = 0;
    for (size_t i = 0; i < n; i++) {
        if (at[i] < '0' || at[i] > '9')
            return false;
        uint64_t digit = (uint64_t)(at[i] - '0');
        if (*v > (UINT64_MAX - digit) / 10)
            return false;
        *v = *v * 10 + digit;
    }
    return n > 0 && (n == 1 || at[0] != '0') && *v <= most;
}

static bool read_hash(const char *at, size_t n, uint64_t *v)
{
    *v = 0;
    for (size_t i = 0; i < n; i++) {
        char c = at[i];
        if ((c < '0' || c > '9') && (c < 'a' || c > 'f'))
            return false;
        *v = *v << 4 | (uint64_t)(c <= '9' ? c - '0' : c - 'a' + 10);
    }
    return n == 16;
}

uint64_t reading_u64(struct reading *r, uint64_t most)
{
    uint64_t v;
    size_t n;
    const char *at = reading_word(r, &n);
    r->bad |= !read_u64(at, n, most, &v);
    return r->bad ? 0 : v;
}

uint64_t reading_number(struct reading *r, const char *word)
{
    reading_line(r, word);
    uint64_t v = reading_u64(r, UINT64_MAX);
    reading_line_over(r);
    return v;
}

uint64_t reading_hash(struct reading *r)
{
    uint64_t v;
    size_t n;
    const char *at = reading_word(r, &n);
    r->bad |= !read_hash(at, n, &v);
    return r->bad ? 0 : v;
}

/* ADDRESS:OFFER:AT[:SIZE] */
static bool read_step(const char *at, size_t n, uint32_t own, uint32_t n_offers, struct step *out)
{
    const uint64_t most[] = {n_offers - 1, UINT32_MAX, NS_MAX};
    uint64_t number[] = {0, 0, 0};
    const char *end = at + n;
    uint32_t k = 0;
    if (n <= 16 || !read_hash(at, 16, &out->address))
        return false;
    for (at += 16; at < end && *at == ':' && k < 3; k++) {
        const char *next = memchr(at + 1, ':', (size_t)(end - at) - 1);
        next = next == NULL ? end : next;
        if (!read_u64(at + 1, (size_t)(next - at) - 1, most[k], &number[k]))
            return false;
        at = next;
    }
    *out = (struct step){out->address, own + (uint32_t)number[0], (uint32_t)number[1], (ns)number[2]};
    return at == end && k == (out->size > 0 ? 3 : 2) && (!step_is_dated(out) || out->address <= NS_MAX);
}

void reading_schedule(struct reading *r, uint32_t own, uint32_t n_offers, struct schedule *out)
{
    out->n = 0;
    while (reading_more(r)) {
        struct step step = {0};
        size_t n;
        const char *at = reading_word(r, &n);
        const struct step *last = out->n > 0 ? &out->row[out->n - 1] : NULL;
        r->bad |= !read_step(at, n, own, n_offers, &step) || out->n == SCHEDULE_MAX;
        r->bad |= last != NULL &&
                  (last->address > step.address || (last->address == step.address && last->fault >= step.fault));
        if (!r->bad)
            out->row[out->n++] = step;
    }
}

void reading_end(struct reading *r, const char *from)
{
    if (r->bad)
        return;
    uint64_t sum = hash_bytes(from, (size_t)(reading_next(r) - from));
    reading_line(r, "end");
    uint64_t said = reading_hash(r);
    reading_line_over(r);
    r->bad |= said != sum;
}

bool reading_sealed(const char *bytes, size_t n)
{
    struct reading r = reading_begin(bytes, n);
    size_t tail = strlen("end 0123456789abcdef\n");
    if (n < tail || (n > tail && bytes[n - tail - 1] != '\n'))
        return false;
    r.at += n - tail;
    reading_end(&r, bytes);
    return !r.bad;
}
