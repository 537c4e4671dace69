/* SPDX-License-Identifier: MIT
 *
 * request.c - the bytes of one write to a socket, as words that a person can read and a fault line can name.
 *
 * It knows Redis' RESP and PostgreSQL's frontend/backend protocol. Each write is read by itself. Bytes that begin in
 * the middle of a message, and those of any other protocol, are shown as far as they are printable. These words
 * are only for people and for fault lines. What a request has done is read from the whole stream (operations.h).
 */
#include "scenarios/src/real/real_part.h"

#include <stdio.h>
#include <string.h>

struct words {
    char *text;
    size_t n;
};

/* Anything that is not printable separates words. */
static void add_words(struct words *w, const unsigned char *bytes, size_t n)
{
    bool begins = true;
    for (size_t i = 0; i < n && w->n < REAL_TEXT_BYTES - 2; i++) {
        bool printable = bytes[i] > ' ' && bytes[i] < 0x7f;
        if (printable && begins && w->n > 0)
            w->text[w->n++] = ' ';
        if (printable)
            w->text[w->n++] = (char)bytes[i];
        begins = !printable;
    }
}

static void add_word(struct words *w, const char *word) { add_words(w, (const unsigned char *)word, strlen(word)); }

static void begin_statement(struct words *w)
{
    if (w->n > 0 && w->n < REAL_TEXT_BYTES - 2 && w->text[w->n - 1] != ';')
        w->text[w->n++] = ';';
}

/* --- Redis --------------------------------------------------------------------------------------------------- */

/* In RESP, '$' and '=' begin a string with a length, "*%~>" begin aggregates, and '_' or a length of -1 is nil.
 * Returns how many bytes were understood. */
static size_t redis_words(struct words *w, bool is_reply, const unsigned char *bytes, size_t n)
{
    size_t at = 0;
    for (const unsigned char *end; at < n && (end = memchr(bytes + at, '\n', n - at)) != NULL;) {
        const unsigned char *line = bytes + at;
        size_t length = 0;
        if (line[0] == 0 || strchr("*$+-:_,#%~>=", line[0]) == NULL)
            break;
        at = (size_t)(end - bytes) + 1;
        for (const unsigned char *digit = line + 1; is_digit(*digit) && length < n; digit++)
            length = 10 * length + (size_t)(*digit - '0');
        if (line[0] == '_' || ((line[0] == '$' || line[0] == '*') && line[1] == '-')) {
            add_word(w, "nil");
        } else if (line[0] == '$' || line[0] == '=') {
            add_words(w, bytes + at, length < n - at ? length : n - at);
            at = length + 2 < n - at ? at + length + 2 : n;
        } else if (strchr("*%~>", line[0]) == NULL) {
            add_words(w, line + 1, (size_t)(end - line) - 1);
        } else if (!is_reply) {
            begin_statement(w);
        }
    }
    return at;
}

/* --- PostgreSQL ---------------------------------------------------------------------------------------------- */

/* The first message of a connection has no type. Its second word is a version, or a request for encryption. */
static const char *postgres_opening(const unsigned char *bytes, size_t n)
{
    uint32_t major = n >= 8 && big_endian(bytes) == n ? big_endian(bytes + 4) >> 16 : 0;
    return major == 3 ? "CONNECT" : major == 1234 ? "NEGOTIATE" : NULL;
}

/* Skips one text that ends with a NUL. */
static size_t behind_text(const unsigned char *body, size_t at, size_t n)
{
    const unsigned char *end = at < n ? memchr(body + at, 0, n - at) : NULL;
    return end == NULL ? n : (size_t)(end - body) + 1;
}

/* A value in binary format does not say its type. It is taken for an integer if it has such a size and its first
 * byte does not look like text. */
static void postgres_value(struct words *w, const unsigned char *bytes, size_t n)
{
    char digits[24];
    uint64_t number = n > 0 && bytes[0] >= 0x80 ? UINT64_MAX : 0;
    if ((n != 2 && n != 4 && n != 8) || (bytes[0] >= '\t' && bytes[0] != 0xff)) {
        add_words(w, bytes, n);
        return;
    }
    for (size_t i = 0; i < n; i++)
        number = number << 8 | bytes[i];
    (void)snprintf(digits, sizeof digits, "%lld", (long long)number);
    add_word(w, digits);
}

/* A count of 16 bits, and then so many values, each behind its length. */
static void postgres_values(struct words *w, const unsigned char *body, size_t at, size_t n)
{
    uint32_t count = at + 2 <= n ? (uint32_t)body[at] << 8 | body[at + 1] : 0;
    for (at += 2; count > 0 && at + 4 <= n; count--) {
        uint32_t length = big_endian(body + at);
        at += 4;
        if (length > n - at) {
            add_word(w, "NULL");
            continue;
        }
        postgres_value(w, body + at, length);
        at += length;
    }
}

/* The types of message are Query, Parse, Bind and X for Terminate. */
static void postgres_request(struct words *w, unsigned char type, const unsigned char *body, size_t n)
{
    size_t at = type == 'Q' ? 0 : behind_text(body, 0, n);
    if (type == 'Q' || type == 'P') {
        begin_statement(w);
        add_words(w, body + at, behind_text(body, at, n) - at);
    } else if (type == 'B') {
        at = behind_text(body, at, n);
        begin_statement(w);
        add_word(w, "BIND");
        postgres_values(w, body, at + 2 <= n ? at + 2 + 2 * ((size_t)body[at] << 8 | body[at + 1]) : n, n);
    } else if (type == 'X') {
        begin_statement(w);
        add_word(w, "TERMINATE");
    }
}

/* The types of message are D (DataRow), C (CommandComplete) and E (ErrorResponse). */
static void postgres_reply(struct words *w, unsigned char type, const unsigned char *body, size_t n)
{
    if (type == 'D' || type == 'C')
        begin_statement(w);
    if (type == 'D')
        postgres_values(w, body, 0, n);
    if (type == 'C')
        add_words(w, body, n);
    for (size_t at = 0; type == 'E' && at < n; at = behind_text(body, at, n))
        if (body[at] == 'V' || body[at] == 'M') /* the severity and the message */
            add_words(w, body + at + 1, behind_text(body, at, n) - at - 1);
}

/* A message is a type byte, a length of 4 bytes that counts itself, and a body. Returns how many bytes were
 * understood. */
static size_t postgres_words(struct words *w, bool is_reply, const unsigned char *bytes, size_t n)
{
    size_t at = 0;
    if (!is_reply && postgres_opening(bytes, n) != NULL) {
        add_word(w, postgres_opening(bytes, n));
        return n;
    }
    while (at + 5 <= n && big_endian(bytes + at + 1) >= 4 && bytes[at + 1] == 0) {
        size_t length = big_endian(bytes + at + 1) - 4;
        length = length < n - at - 5 ? length : n - at - 5;
        (is_reply ? postgres_reply : postgres_request)(w, bytes[at], bytes + at + 5, length);
        at += 5 + length;
    }
    if (w->n == 0 && (at == n || n == 1))
        add_word(w, is_reply ? "OK" : "SYNC");
    return n == 1 ? n : at;
}

/* --- any protocol -------------------------------------------------------------------------------------------- */

static enum real_protocol protocol_of(const unsigned char *first_bytes, size_t n)
{
    if ((n > 3 && first_bytes[0] == '*' && is_digit(first_bytes[1])) ||
        (n == 6 && memcmp(first_bytes, "PING\r\n", n) == 0))
        return PROTOCOL_REDIS;
    return postgres_opening(first_bytes, n) != NULL ? PROTOCOL_POSTGRES : PROTOCOL_OTHER;
}

/* Text is kept whole. Of binary data only stretches of five letters or the like count, much as for strings(1). */
static void other_words(struct words *w, const unsigned char *bytes, size_t n)
{
    enum { SHORTEST = 5 };
    bool is_binary = false;
    n = n < 4 * REAL_TEXT_BYTES ? n : 4 * REAL_TEXT_BYTES;
    for (size_t i = 0; i < n; i++)
        is_binary |= bytes[i] < '\t';
    for (size_t at = 0, end; at < n; at = end + 1) {
        for (end = at; end < n && (!is_binary || is_letter(bytes[end]) || is_digit(bytes[end]) ||
                                   (bytes[end] != 0 && strchr(" _-:./", bytes[end]) != NULL));)
            end++;
        add_words(w, bytes + at, !is_binary || end - at >= SHORTEST ? end - at : 0);
    }
}

void request_describe(struct real_message *m)
{
    ASSERT(m->size > 0);
    struct words w = {.text = m->words};
    size_t understood = 0;
    if (m->protocol == PROTOCOL_UNSEEN)
        m->protocol = (uint8_t)(m->is_reply ? PROTOCOL_OTHER : protocol_of(m->bytes, m->size));
    m->is_kept = m->protocol != PROTOCOL_OTHER;
    if (m->protocol == PROTOCOL_REDIS)
        understood = redis_words(&w, m->is_reply, m->bytes, m->size);
    else if (m->protocol == PROTOCOL_POSTGRES)
        understood = postgres_words(&w, m->is_reply, m->bytes, m->size);
    ASSERT(understood <= m->size);
    other_words(&w, m->bytes + understood, m->size - understood);
    m->words[w.n] = '\0';
}
