/* SPDX-License-Identifier: MIT
 *
 * wrap.c - greedy word wrapping with a hanging indent. wrap.h has the rules.
 */
#include "reports/text/wrap.h"

#include <string.h>

static bool is_mark(char c) { return c == PASTED[0] || c == VERDICT[0]; }

/* Counts columns. ANSI colour sequences, marks and UTF-8 continuation bytes take none. */
static size_t width_of(const char *at, const char *end)
{
    size_t width = 0;
    for (; at < end; at++) {
        if (*at == '\033')
            at += strcspn(at, "m");
        else
            width += !is_mark(*at) && (*at & 0xc0) != 0x80;
    }
    return width;
}

static bool is_requirement(const char *code)
{
    return strncmp(code, "`at end: ", strlen("`at end: ")) == 0 || strncmp(code, "`always: ", strlen("`always: ")) == 0;
}

/* Short code in backticks counts as one word, and so does a requirement of any length, which is there to be pasted. So
 * does a remark "<- ..." up to the end of the line, if it fits. */
static const char *word_end(const char *word, size_t room)
{
    if (strncmp(word, "<- ", 3) == 0 && strcspn(word, "\n") <= room)
        return word + strcspn(word, "\n");
    word += strncmp(word, "<- ", 3) == 0 ? 3 : 0; /* no line ends with the arrow */
    const size_t code = *word == '`' ? 1 + strcspn(word + 1, "`\n") : 0;
    word += word[code] == '`' && (code < room / 2 || is_requirement(word)) ? code : 0;
    return word + strcspn(word, " \n");
}

static void wrap_line(struct text *out, const char *at, const char *end, size_t columns)
{
    for (size_t column = 0, hang = 0; at < end;) {
        size_t gap = strspn(at, " ");
        const char *word = at + gap;
        if ((column == 0 || gap > 1) && column + gap <= WRAP_HANG_MAX && column + gap < columns / 2)
            hang = column + gap;
        at = word_end(word, columns - hang);
        if (column > hang && column + gap + width_of(word, at) > columns) {
            text_char(out, '\n');
            column = 0;
            gap = hang;
        }
        text_repeat(out, ' ', gap);
        column += gap + width_of(word, at);
        for (; word < at; word++)
            text_bytes(out, word, !is_mark(*word));
    }
}

void text_wrap(struct text *t, size_t columns)
{
    struct text out = {.colour = t->colour};
    for (const char *at = text_c(t); *at != '\0';) {
        const size_t n = strcspn(at, "\n");
        const bool stays = memchr(at, PASTED[0], n) != NULL || (columns == 0 && memchr(at, VERDICT[0], n) != NULL);
        wrap_line(&out, at, at + n, stays ? SIZE_MAX : columns == 0 ? WRAP_PIPE : columns);
        text_bytes(&out, "\n", at[n] == '\n');
        at += n + (at[n] == '\n');
    }
    text_done(&out, t);
    *t = out;
}
