/* SPDX-License-Identifier: MIT
 *
 * picture_words.c - measures the labels of a picture, and finds a free place for each.
 */
#include "reports/page/picture_part.h"

#include "reports/text/html.h"
#include "reports/text/template.h"

#include <string.h>

#define DIGITS "0123456789"

enum { LONG_NUMBER = 10, DIGITS_KEPT = 4, PARAGRAPH_LINES = 4 };

void picture_put(struct text *t, const char *markup, const int *numbers)
{
    for (; *markup != '\0'; markup++) {
        if (*markup == '%')
            text_i64(t, *numbers++);
        else
            text_char(t, *markup);
    }
}

/* To a second from 100s on, to a tenth of a second from 1s on, and else to a millisecond. */
ns picture_rounded(ns time)
{
    ns unit = time >= NS_PER_S ? SHORT_NS : NS_PER_MS;
    if (time >= 100 * NS_PER_S)
        unit = NS_PER_S;
    return time < unit / 2 || time > NS_MAX ? time : (time + unit / 2) / unit * unit;
}

/* Reads a time with a fraction, such as 12.008s or 11m45.22s. Returns its length in bytes; 0: the text is none. */
static size_t read_time(const char *text, ns *time)
{
    enum { DIGITS_MAX = 6 }; /* of hours, minutes or seconds: more could overflow */
    const char *at = text;
    *time = 0;
    for (const char *unit = "hm."; *unit != '\0'; unit++) {
        const size_t digits = strspn(at, DIGITS);
        if (digits == 0 || digits > DIGITS_MAX || (at[digits] != *unit && *unit == '.'))
            return 0;
        *time *= 60;
        if (at[digits] != *unit)
            continue;
        ns number = 0;
        while (*at != *unit)
            number = 10 * number + (*at++ - '0');
        *time += number;
        at++;
    }
    *time *= NS_PER_S;
    for (ns place = NS_PER_S / 10; *at >= '0' && *at <= '9'; place /= 10)
        *time += (*at++ - '0') * place;
    if (*at != 's' || at[-1] == '.')
        return 0;
    const bool word_goes_on = strspn(at + 1, DIGITS "abcdefghijklmnopqrstuvwxyz") > 0;
    return word_goes_on ? 0 : (size_t)(at + 1 - text);
}

/* 12s or 12.5s, where the program's other texts have 12.500s. */
static void add_time(struct text *t, ns time)
{
    struct text words = PHRASE("{:duration}", picture_rounded(time));
    const char *zeros = strchr(text_c(&words), '.') == NULL ? NULL : strstr(text_c(&words), "00s");
    text_bytes(t, text_c(&words), zeros == NULL ? words.n : words.n - strlen("00s"));
    text_add(t, zeros == NULL ? "" : "s");
    text_done(t, &words);
}

/* The numbers of `unique` are long, and their first digits tell them apart. A time in quotes is the user's text. */
const char *picture_shortened(struct picture *p, struct text words)
{
    struct text t = {0};
    bool is_quoted = false;
    for (const char *first = text_c(&words), *at = first; *at != '\0';) {
        const size_t digits = strspn(at, DIGITS), n = digits > 0 ? digits : 1;
        const bool begins_word = at == first || at[-1] == ' ' || at[-1] == '(' || at[-1] == '+' || at[-1] == '=';
        ns time = 0;
        const size_t length = digits > 0 && begins_word && !is_quoted ? read_time(at, &time) : 0;
        is_quoted ^= *at == '"' || *at == '`';
        if (length > 0) {
            add_time(&t, time);
        } else {
            text_bytes(&t, at, digits >= LONG_NUMBER ? DIGITS_KEPT : n);
            text_add(&t, digits >= LONG_NUMBER ? "..." : "");
        }
        at += length > 0 ? length : n;
    }
    text_done(&t, &words);
    return text_to_arena(&t, &p->line.h.arena);
}

/* In Arial of 15 pixels, in tenths of a pixel. A character outside ASCII gets its width from its bytes together. */
static int char_width(char c)
{
    static const struct {
        const char *chars;
        int width;
    } widths[] = {{"ijl'|", 33}, {" .,:;/!ftI[]", 42}, {"r-()\"", 50}, {"cksvxyz", 75}, {"w", 108}, {"mMW%@", 127}};
    for (size_t i = 0; i < sizeof widths / sizeof *widths; i++)
        if (strchr(widths[i].chars, c) != NULL)
            return widths[i].width;
    return (unsigned char)c >= 0x80 ? 46 : c >= 'A' && c <= 'Z' ? 103 : 84;
}

int picture_width(const char *words, const char *kind)
{
    const bool bold = strstr(kind, "alarm") != NULL || strstr(kind, "name") != NULL;
    int64_t tenths = 0;
    for (; *words != '\0'; words++)
        tenths += char_width(*words);
    return (int)((tenths * (bold ? 110 : 102) + 999) / 1000);
}

void picture_take(struct picture *p, struct box b)
{
    if (p->n_taken < BOXES)
        p->taken[p->n_taken++] = b;
}

/* We cannot measure the reader's font. With textLength, the browser fits any font to the width that we assumed. */
void picture_text(struct picture *p, int x, int y, const char *kind, const char *words)
{
    const int width = picture_width(words, kind);
    SAY(&p->words,
        "<text class=\"{}\" x=\"{}\" y=\"{}\" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\">{:html}</text>\n",
        kind, x, y, width, words);
    picture_take(p, (struct box){x - 4, y - 13, x + width + 4, y + 5, BY_WORDS});
}

static bool overlap(struct box a, struct box b)
{
    return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

static bool is_free(const struct picture *p, struct box b)
{
    if (p->n_taken == BOXES)
        return false;
    for (const struct box *o = p->taken; o < p->taken + p->n_taken; o++)
        if (o->by & b.by && overlap(b, *o))
            return false;
    return true;
}

bool picture_label(struct picture *p, struct box along, const char *kind, const char *words)
{
    const int width = picture_width(words, kind), y = along.bottom;
    for (int x = along.left; width > 0 && x + width <= least(along.right, p->right + MARGIN / 2); x += 2) {
        if (x < 2 || !is_free(p, (struct box){x - 1, y - 12, x + width + 1, y + 4, along.by}))
            continue;
        picture_text(p, x, y, kind, words);
        return true;
    }
    return false;
}

/* On the baseline y: to the right of x, to its left, or else anywhere that reaches x. */
static bool label_around(struct picture *p, int x, int y, const char *kind, const char *words, unsigned by)
{
    enum { NEAR = 7, FAR = 14 };
    const int width = picture_width(words, kind), centred = most(2, least(p->right - width, x - width / 2));
    return y > p->top + 8 && y < p->footer_y &&
           (picture_label(p, (struct box){centred, y, centred + width, y, by}, kind, words) ||
            picture_label(p, (struct box){x + NEAR, y, x + FAR + width, y, by}, kind, words) ||
            picture_label(p, (struct box){x - FAR - width, y, x + NEAR + width, y, by}, kind, words));
}

bool picture_beside(struct picture *p, int x, int y, const char *kind, const char *words, bool must)
{
    static const unsigned by[] = {BY_ANY, BY_WORDS | BY_BAR};
    const int baselines[] = {y + 5, y + BAR / 2 + 14, y - BAR / 2 - 5};
    for (size_t k = 0; k < sizeof by / sizeof *by; k++)
        for (size_t i = 0; i < sizeof baselines / sizeof *baselines; i++)
            if (label_around(p, x, baselines[i], kind, words, by[k]))
                return true;
    for (int far = 0; must && far < 4 * LINE; far += 2) /* above and below, by turns */
        if (label_around(p, x, y + 5 + (far & 2 ? -far : far), kind, words, BY_WORDS))
            return true;
    return false;
}

/* The longest beginning that fits. It ends with a whole word, unless the first word alone is too long. */
static const char *first_line(struct picture *p, const char *words, const char *kind, int room)
{
    char line[512] = "";
    size_t fits = 0, whole = 0;
    for (size_t n = 1; n < sizeof line && words[n - 1] != '\0'; n++) {
        line[n - 1] = words[n - 1];
        if (fits > 0 && picture_width(line, kind) > room)
            break;
        fits = (words[n] & 0xc0) == 0x80 ? fits : n;
        whole = words[n] == ' ' || words[n] == '\0' ? n : whole;
    }
    return arena_text(&p->line.h.arena, words, whole > 0 ? whole : fits);
}

int picture_paragraph(struct picture *p, struct box within, int x, const char *kind, const char *words)
{
    const int room = within.right - within.left;
    int lines = 0;
    while (*words != '\0' && lines < PARAGRAPH_LINES) {
        const bool is_cut = ++lines == PARAGRAPH_LINES && picture_width(words, kind) > room;
        const char *line = first_line(p, words, kind, room - (is_cut ? picture_width("...", kind) : 0));
        words += strlen(line);
        words += *words == ' ';
        line = is_cut ? picture_shortened(p, PHRASE("{}...", line)) : line;
        const int width = picture_width(line, kind);
        if (within.top != 0)
            picture_text(p, most(within.left, least(x - width / 2, within.right - width)),
                         within.top + lines * LINE - 5, kind, line);
    }
    return lines * LINE;
}
