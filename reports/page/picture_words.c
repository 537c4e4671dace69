/* SPDX-License-Identifier: MIT
 *
 * picture_words.c - finds room for the words of a picture.
 */
#include "reports/page/picture_part.h"

#include "reports/text/html.h"
#include "reports/text/template.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

void picture_put(struct text *t, const char *markup, const int *numbers)
{
    for (; *markup != '\0'; markup++) {
        if (*markup == '%')
            text_i64(t, *numbers++);
        else
            text_char(t, *markup);
    }
}

/* We cannot measure the reader's font, so these are the widths of a wide one, in tenths of a pixel. */
int picture_width(const char *words, const char *kind)
{
    bool bold = strstr(kind, "alarm") != NULL || strstr(kind, "fault") != NULL || strstr(kind, "name") != NULL;
    int tenths = 0;
    for (; *words != '\0'; words++)
        tenths += strchr(" ijl.,:;'/-", *words) != NULL ? 42
                  : strchr("frt\"()", *words) != NULL   ? 54
                  : strchr("mwMW=", *words) != NULL     ? 116
                  : *words >= 'A' && *words <= 'Z'      ? 92
                                                        : 81;
    return (bold ? tenths * 8 / 7 : tenths) / 10;
}

void picture_take(struct picture *p, struct box b)
{
    if (p->n_taken < BOXES)
        p->taken[p->n_taken++] = b;
}

void picture_text(struct picture *p, int x, int y, const char *kind, const char *words)
{
    text_add(&p->words, "<text class=\"");
    text_add(&p->words, kind);
    picture_put(&p->words, "\" x=\"%\" y=\"%\">", (int[]){x, y});
    html_text(&p->words, words);
    text_add(&p->words, "</text>\n");
    picture_take(p, (struct box){x - 3, y - 12, x + picture_width(words, kind) + 3, y + 5, BY_WORDS});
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
    int width = picture_width(words, kind), y = along.bottom;
    for (int x = along.left; width > 0 && x + width <= along.right; x += 3) {
        if (!is_free(p, (struct box){x - 1, y - 10, x + width + 1, y + 3, along.by}))
            continue;
        picture_text(p, x, y, kind, words);
        return true;
    }
    return false;
}

static int centred_on(const struct picture *p, struct box thing, int width)
{
    return most(p->left, least(p->right + MARGIN / 2 - width, (thing.left + thing.right - width) / 2));
}

static bool picture_beside_clear_of(struct picture *p, struct box thing, const char *kind, const char *words,
                                    unsigned by)
{
    int width = picture_width(words, kind), edge = p->right + MARGIN / 2, middle = (thing.top + thing.bottom) / 2;
    int centred = centred_on(p, thing, width);
    const int xs[] = {thing.right + 4, thing.left - 4 - width, centred, thing.right + 16, thing.left - 16 - width};
    const int ys[] = {middle - 6, middle + 15, middle + 4, thing.bottom + 13, thing.top - 5};
    for (size_t i = 0; i < sizeof xs / sizeof *xs * (sizeof ys / sizeof *ys); i++) {
        int x = xs[i / (sizeof ys / sizeof *ys)], y = ys[i % (sizeof ys / sizeof *ys)];
        y = thing.by == BY_BAR && y == middle - 6 ? middle + 4 : y; /* in line with a bar */
        if (x >= p->left - 4 && x + width <= edge && y > AXIS + 6 &&
            picture_label(p, (struct box){x, y, x + width, y, by}, kind, words))
            return true;
    }
    return false;
}

bool picture_beside(struct picture *p, struct box thing, const char *kind, const char *words, bool must)
{
    static const unsigned by[] = {BY_ANY, BY_WORDS | BY_BAR, BY_WORDS};
    for (size_t k = 0; k < (must ? 3 : 2); k++)
        if (picture_beside_clear_of(p, thing, kind, words, by[k]))
            return true;
    const int width = picture_width(words, kind), middle = (thing.top + thing.bottom) / 2;
    const int centred = least(centred_on(p, thing, width), most(0, p->right + MARGIN / 2 - width));
    for (int far = 1; must && far < p->height; far += 2) { /* above and below, by turns */
        int y = middle + (far & 2 ? -far : far);
        if (y > AXIS + 6 && y < p->height - 3 &&
            picture_label(p, (struct box){centred, y, centred + width, y, BY_WORDS}, kind, words))
            return true;
    }
    if (must)
        picture_text(p, centred, middle, kind, words);
    return must;
}

/* --- callouts ---------------------------------------------------------------------------------------------- */

/* How many pixels farther from its pin a callout would rather stand than cover such a thing. */
static const int detour[] = {[BY_WORDS] = 1000, [BY_BAR] = 50, [BY_ARROW] = 14};
enum { REACH = 90, LINE = 16, CLEARLY_NEARER = 24 };

static int clamp(int v, int low, int high) { return most(low, least(v, high)); }

static int distance(struct box b, int x, int y)
{
    return abs(x - clamp(x, b.left, b.right)) + abs(y - clamp(y, b.top, b.bottom));
}

/* A rule's name beside another ring would seem to blame that event. */
static int penalty(const struct picture *p, const struct pin *pin, struct box b, int own)
{
    int sum = b.left < p->left - MARGIN ? detour[BY_ARROW] : 0; /* among the names of the lanes */
    for (const struct box *o = p->taken; o < p->taken + p->n_taken; o++)
        sum += overlap(b, *o) ? detour[o->by] : 0;
    for (const struct pin *o = p->pins.row; o < LIST_END(&p->pins) && o->kind <= PIN_EARLIER; o++)
        if (o != pin)
            sum += (o->kind == PIN_EARLIER ? 3 : 2) *
                   most(0, own + CLEARLY_NEARER - distance(b, picture_x(p, o->at), p->lane_y[o->lane]));
    return sum;
}

/* A line that is shorter than its box stands as near to the pin as it can. */
static void put_line(struct picture *p, struct box b, int x, int y, const char *kind, const char *words)
{
    const int width = picture_width(words, kind);
    if (width > 0)
        picture_text(p, clamp(x - width / 2, b.left + 6, b.right - 4 - width), y, kind, words);
}

void picture_callout(struct picture *p, const struct pin *pin, const char *event, const char *rule, bool must)
{
    const bool both = *event != '\0' && *rule != '\0';
    const int x = picture_x(p, pin->at), y = p->lane_y[pin->lane], h = (both ? 2 : 1) * LINE + 3;
    const int w = most(picture_width(event, "name"), picture_width(rule, "name")) + 10;
    struct box best = {0};
    int lowest = must ? INT_MAX : detour[BY_WORDS];
    for (int top = least(y + REACH, p->bottom - h); top >= most(0, y - h - REACH); top -= 2)
        for (int at = x + REACH; at >= x - w - REACH; at -= 6) {
            const int left = clamp(at, 2, p->right + MARGIN - 2 - w);
            const struct box b = {left, top, left + w, top + h, BY_WORDS};
            const int own = distance(b, x, y), base = own + abs(left + w / 2 - x) / 16 + (top < y + 4 ? 10 : 0);
            const int cost = base < lowest ? base + penalty(p, pin, b, own) : base;
            best = cost < lowest ? b : best;
            lowest = least(lowest, cost);
        }
    if (best.by == 0)
        return;
    const int dx = clamp(x, best.left + 3, best.right - 3) - x, dy = clamp(y, best.top, best.bottom) - y;
    const int length = most(8, most(abs(dx), abs(dy)));
    picture_put(p->t, "<path class=\"alarm\" d=\"M% %L% %\"/>\n",
                (int[]){x + 7 * dx / length, y + 7 * dy / length, x + dx, y + dy});
    SAY(&p->words, "<g class=\"callout alarm[? guilty]\">", both);
    picture_put(&p->words, "<rect x=\"%\" y=\"%\" width=\"%\" height=\"%\" rx=\"4\"/>\n",
                (int[]){best.left, best.top, w, h});
    put_line(p, best, x, best.top + LINE - 2, "name", event);
    put_line(p, best, x, best.bottom - 5, "alarm", rule);
    text_add(&p->words, "</g>\n");
    picture_take(p, (struct box){best.left - 2, best.top - 1, best.right + 2, best.bottom + 1, BY_WORDS});
}
