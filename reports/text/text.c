/* SPDX-License-Identifier: MIT
 *
 * text.c - see text.h.
 */
#include "reports/text/text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void text_pad(struct text *t, const char *string, int width)
{
    size_t length = strlen(string), want = (size_t)(width < 0 ? -width : width);
    size_t blanks = want > length ? want - length : 0;
    if (width < 0)
        text_repeat(t, ' ', blanks);
    text_add(t, string);
    if (width > 0)
        text_repeat(t, ' ', blanks);
}

/* The absolute value of v, also of the smallest. */
static uint64_t magnitude(int64_t v) { return v < 0 ? 0 - (uint64_t)v : (uint64_t)v; }

void text_i64(struct text *t, int64_t v)
{
    if (v < 0)
        text_char(t, '-');
    text_digits(t, magnitude(v), 1);
}

void text_digest(struct text *t, uint64_t digest)
{
    text_add(t, "d1:");
    text_hex64(t, digest);
}

/* The places behind the point, `rest` nanoseconds: 3, 6 or 9 of them. */
static void places(struct text *t, uint64_t rest)
{
    text_char(t, '.');
    if (rest % 1000000 == 0)
        text_digits(t, rest / 1000000, 3);
    else if (rest % 1000 == 0)
        text_digits(t, rest / 1000, 6);
    else
        text_digits(t, rest, 9);
}

void text_time(struct text *t, ns at)
{
    uint64_t v = magnitude(at);
    if (at < 0)
        text_char(t, '-');
    text_digits(t, v / (uint64_t)NS_PER_S, 1);
    places(t, v % (uint64_t)NS_PER_S);
    text_char(t, 's');
}

/* Below a second: whole milliseconds or microseconds, if it is a whole number of them. */
static bool small_duration(struct text *t, uint64_t v)
{
    if (v == 0 || v >= (uint64_t)NS_PER_S || v % (uint64_t)NS_PER_US != 0)
        return false;
    bool ms = v % (uint64_t)NS_PER_MS == 0;
    text_digits(t, v / (uint64_t)(ms ? NS_PER_MS : NS_PER_US), 1);
    text_add(t, ms ? "ms" : "us");
    return true;
}

void text_duration(struct text *t, ns d)
{
    if (d == NS_NEVER) {
        text_add(t, "ever");
        return;
    }
    uint64_t v = magnitude(d);
    if (d < 0)
        text_char(t, '-');
    if (small_duration(t, v))
        return;
    uint64_t s = v / (uint64_t)NS_PER_S, rest = v % (uint64_t)NS_PER_S;
    if (s >= 3600) {
        text_digits(t, s / 3600, 1);
        text_char(t, 'h');
    }
    if (s % 3600 >= 60) {
        text_digits(t, s % 3600 / 60, 1);
        text_char(t, 'm');
    }
    if (s % 60 == 0 && rest == 0 && s > 0)
        return;
    text_digits(t, s % 60, 1);
    if (rest > 0)
        places(t, rest);
    text_char(t, 's');
}

/* How many bytes of well-formed UTF-8 stand at s (of n), or 0. */
static size_t utf8_length(const unsigned char *s, size_t n)
{
    static const uint32_t least[5] = {0, 0, 0x80, 0x800, 0x10000};
    size_t length = s[0] < 0x80             ? 1
                    : (s[0] & 0xe0) == 0xc0 ? 2
                    : (s[0] & 0xf0) == 0xe0 ? 3
                    : (s[0] & 0xf8) == 0xf0 ? 4
                                            : 0;
    if (length == 0 || length > n)
        return 0;
    if (length == 1)
        return 1;
    uint32_t code = s[0] & (0x7fu >> length);
    for (size_t i = 1; i < length; i++) {
        if ((s[i] & 0xc0) != 0x80)
            return 0;
        code = code << 6 | (s[i] & 0x3fu);
    }
    bool bad = code < least[length] || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff);
    return bad ? 0 : length;
}

unsigned text_unseen(const char *bytes, size_t n)
{
    const unsigned char *s = (const unsigned char *)bytes;
    if (n >= 2 && s[0] == 0xd8 && s[1] == 0x9c)
        return 0x061c;
    if (n < 3 || s[0] != 0xe2 || (s[1] != 0x80 && s[1] != 0x81))
        return 0;
    unsigned code = s[1] == 0x80 ? 0x2000u + (s[2] & 0x3fu) : 0x2040u + (s[2] & 0x3fu);
    bool turns = code == 0x200e || code == 0x200f || (code >= 0x202a && code <= 0x202e);
    return turns || (code >= 0x2066 && code <= 0x2069) || code == 0x2028 || code == 0x2029 ? code : 0;
}

size_t text_character(const char *bytes, size_t n)
{
    const unsigned char *s = (const unsigned char *)bytes;
    size_t length = utf8_length(s, n);
    bool control = s[0] < ' ' || s[0] == 127 || (length == 2 && s[0] == 0xc2 && s[1] < 0xa0);
    return control || text_unseen(bytes, length) != 0 ? 0 : length;
}

static void hex_byte(struct text *t, const char *prefix, unsigned char c)
{
    static const char hex[] = "0123456789abcdef";
    text_add(t, prefix);
    text_char(t, hex[c >> 4]);
    text_char(t, hex[c & 15]);
}

void text_shown(struct text *t, const char *string)
{
    size_t n = strlen(string);
    while (n > 0) {
        size_t length = text_character(string, n);
        if (length == 0)
            hex_byte(t, "\\x", (unsigned char)*string);
        else
            text_bytes(t, string, length);
        string += length == 0 ? 1 : length;
        n -= length == 0 ? 1 : length;
    }
}

void text_quoted(struct text *t, const char *string)
{
    size_t n = strlen(string);
    text_char(t, '"');
    while (n > 0) {
        size_t length = text_character(string, n);
        if (*string == '"' || *string == '\\')
            text_char(t, '\\');
        if (*string == '\n')
            text_add(t, "\\n");
        else if (*string == '\t')
            text_add(t, "\\t");
        else if (length == 0)
            hex_byte(t, "\\x", (unsigned char)*string);
        else
            text_bytes(t, string, length);
        string += length == 0 ? 1 : length;
        n -= length == 0 ? 1 : length;
    }
    text_char(t, '"');
}

/* In $'...', all that is not ASCII as three octal digits: a shell would take what follows \xHH for more of it. */
static void shell_escaped(struct text *t, const char *word)
{
    text_add(t, "$'");
    for (; *word != '\0'; word++) {
        unsigned char c = (unsigned char)*word;
        if (c == '\'' || c == '\\')
            text_char(t, '\\');
        if (c >= ' ' && c < 127) {
            text_char(t, *word);
            continue;
        }
        const char octal[] = {'\\', (char)('0' + (c >> 6)), (char)('0' + (c >> 3 & 7)), (char)('0' + (c & 7))};
        text_bytes(t, octal, sizeof octal);
    }
    text_char(t, '\'');
}

static bool is_harmless(const char *word)
{
    for (size_t n = strlen(word), length = 0; n > 0; word += length, n -= length) {
        length = text_character(word, n);
        if (length == 0)
            return false;
    }
    return true;
}

void text_shell(struct text *t, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./=+:@%,";
    if (word[0] != '\0' && strspn(word, plain) == strlen(word)) {
        text_add(t, word);
        return;
    }
    if (!is_harmless(word)) {
        shell_escaped(t, word);
        return;
    }
    text_char(t, '\'');
    for (; *word != '\0'; word++) {
        if (*word == '\'')
            text_add(t, "'\\''");
        else
            text_char(t, *word);
    }
    text_char(t, '\'');
}

void text_grouped(struct text *t, uint64_t v)
{
    char digits[24];
    int n = snprintf(digits, sizeof digits, "%" PRIu64, v);
    for (int i = 0; i < n; i++) {
        if (i > 0 && (n - i) % 3 == 0)
            text_char(t, ',');
        text_char(t, digits[i]);
    }
}

void text_count(struct text *t, uint64_t n, const char *one, const char *many)
{
    text_u64(t, n);
    text_char(t, ' ');
    text_add(t, n == 1 ? one : many);
}

void text_json_bytes(struct text *t, const char *bytes, size_t n)
{
    text_char(t, '"');
    for (size_t i = 0; i < n;) {
        const unsigned char *s = (const unsigned char *)bytes + i;
        size_t plain = 0; /* most text needs no escape, and is copied in one piece */
        while (i + plain < n && s[plain] >= ' ' && s[plain] < 127 && s[plain] != '"' && s[plain] != '\\')
            plain++;
        size_t length = plain > 0 ? plain : utf8_length(s, n - i);
        if (length == 0)
            text_add(t, "\\ufffd");
        else if (*s == '"' || *s == '\\') {
            text_char(t, '\\');
            text_char(t, (char)*s);
        } else if (*s == '\n')
            text_add(t, "\\n");
        else if (*s < ' ' || *s == 127)
            hex_byte(t, "\\u00", *s);
        else if (s[0] == 0xc2 && s[1] < 0xa0) /* U+0080 to U+009F */
            hex_byte(t, "\\u00", s[1]);
        else
            text_bytes(t, bytes + i, length);
        i += length == 0 ? 1 : length;
    }
    text_char(t, '"');
}

void text_json(struct text *t, const char *string)
{
    if (string == NULL)
        text_add(t, "null");
    else
        text_json_bytes(t, string, strlen(string));
}

void text_comma(struct text *t)
{
    if (t->n > 0 && strchr("{[\n", t->bytes[t->n - 1]) == NULL)
        text_char(t, ',');
}

void text_key(struct text *t, const char *key)
{
    text_comma(t);
    text_json(t, key);
    text_char(t, ':');
}

void text_key_u64(struct text *t, const char *key, uint64_t v)
{
    text_key(t, key);
    text_u64(t, v);
}

void text_key_bool(struct text *t, const char *key, bool v)
{
    text_key(t, key);
    text_add(t, v ? "true" : "false");
}

void text_key_text(struct text *t, const char *key, const char *string)
{
    text_key(t, key);
    text_json(t, string);
}

char *text_copied(const char *bytes, size_t n)
{
    char *s = malloc(n + 1);
    if (s != NULL) {
        memcpy(s, bytes, n);
        s[n] = '\0';
    }
    return s;
}

void text_style(struct text *t, enum style style)
{
    static const char *const sequence[] = {"\033[0m", "\033[32m", "\033[31m", "\033[2m", "\033[1m"};
    if (t->colour)
        text_add(t, sequence[style]);
}
