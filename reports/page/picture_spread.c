/* SPDX-License-Identifier: MIT
 *
 * picture_spread.c - the time axis of nodes that send messages. Each instant stands as far left as the words before
 * it allow. So the room goes to the steps that have something to say, however short they are.
 */
#include "reports/page/picture_part.h"

/* Pixels. */
enum { STEP = 2, PAUSE = 8, ARROW = 12, BAR_WORDS = 68, BRIEF_BAR_WORDS = 26 };

static void find_needs(struct picture *p, int level, struct needs *out)
{
    struct timeline *t = &p->line;
    const bool tight = level + 1 == LEVELS;
    picture_knowledge_needs(p, level, out);
    for (const struct span *b = t->bars; b < t->bars + t->n_bars; b++)
        if (bar_is_fault(b) || (b->kind == SPAN_LEADS && !tight))
            *LIST_ADD(&t->h.arena, &out->all) = (struct need){b->from, b->to, tight ? BRIEF_BAR_WORDS : BAR_WORDS};
    for (const struct flight *f = t->flights; f != NULL && f < t->flights + t->n_flights && !tight; f++)
        if (picture_has_arrow(p, f) && (p->knowledge->part == NULL || p->knowledge->part[f->a] != PART_NONE))
            *LIST_ADD(&t->h.arena, &out->all) = (struct need){f->sent, f->at, ARROW};
}

/* Sets the x of each instant, from 0 on. Returns that of the last. */
static int place(struct picture *p, const struct needs *needs)
{
    for (struct instant *one = p->instant; one < p->instant + p->n_instants; one++)
        one->x = 0;
    for (struct instant *one = p->instant; one < p->instant + p->n_instants; one++) {
        if (one > p->instant)
            one->x = most(one->x, one[-1].x + (one->at - one[-1].at < SHORT_NS ? STEP : PAUSE));
        for (const struct need *n = needs->all.row; n < LIST_END(&needs->all); n++) {
            struct instant *end = one + 1;
            while (n->from == one->at && end < p->instant + p->n_instants && end->at < n->to)
                end++;
            if (n->from == one->at && end < p->instant + p->n_instants)
                end->x = most(end->x, one->x + n->width);
        }
    }
    return p->instant[p->n_instants - 1].x;
}

/* Room to spare goes to all steps alike. */
int picture_spread(struct picture *p, int room)
{
    int total = 0;
    for (int level = 0; level < LEVELS && (level == 0 || total > room); level++) {
        struct needs needs = {0};
        find_needs(p, level, &needs);
        total = place(p, &needs);
    }
    for (uint32_t i = 1; total < room && i < p->n_instants; i++)
        p->instant[i].x += (room - total) * (int)i / (int)(p->n_instants - 1);
    return most(total, room);
}
