/* SPDX-License-Identifier: MIT
 *
 * picture_words.c - finds room for the words of a picture.
 */
#include "reports/page/picture_part.h"

#include "reports/text/html.h"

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

static bool is_free(const struct picture *p, struct box b)
{
    if (p->n_taken == BOXES)
        return false;
    for (const struct box *o = p->taken; o < p->taken + p->n_taken; o++)
        if (o->by & b.by && b.left < o->right && o->left < b.right && b.top < o->bottom && o->top < b.bottom)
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

bool picture_beside_clear_of(struct picture *p, struct box thing, const char *kind, const char *words, unsigned by)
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
