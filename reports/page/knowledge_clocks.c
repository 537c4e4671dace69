/* SPDX-License-Identifier: MIT
 *
 * knowledge_clocks.c - the rows of clocks: how far each is from true time.
 *
 * The wall clock's row shows jumps and drift. The monotonic clock has no right reading, so its row shows only the time
 * that it has slept through.
 *
 * The timeline stores each clock as a piecewise linear function (struct piece in timeline.h), whose drift is in parts
 * per billion. Each piece gets a label such as "5s ahead, then runs fast by 200ppm". knowledge.h defines the rows.
 */
#include "reports/page/knowledge.h"

#include "reports/text/template.h"

#include <stdlib.h>

static struct text offset_words(ns offset)
{
    ns size = llabs(offset) / NS_PER_MS * NS_PER_MS;
    return PHRASE("[?{:duration} [?ahead|behind]]", size > 0, size, offset > 0);
}

/* Frees both texts. */
static void add(struct knowledge *k, struct known_row *row, struct interval s, struct text words, struct text brief)
{
    struct known value = {.from = s.from, .to = s.to};
    value.words = text_to_arena(&words, &k->arena);
    value.brief = text_to_arena(&brief, &k->arena);
    known_add(&k->arena, row, value);
}

static void wall_row(struct knowledge *k, const struct timeline *t, struct known_row *row)
{
    const uint32_t machine = t->h.lanes[row->lane].machine;
    const struct pieces *clock = &t->clocks[machine * CLOCKS + CLOCK_WALL];
    const ns epoch = machine_read(&t->h.clocks[machine].states.row[0].machine, CLOCK_WALL, 0) -
                     t->h.plan->sim->machines[machine].wall_offset;
    for (const struct piece *p = clock->row; p < clock->row + clock->n; p++) {
        const ns offset = p->read + clock_advance(p->from - p->since, p->ppb) - epoch - p->from;
        const struct interval s = {p->from, t->h.run->end_ns};
        const char *pace = p->ppb > 0 ? "fast" : "slow";
        if (p->ppb == 0)
            add(k, row, s, offset_words(offset), offset_words(offset));
        else
            add(k, row, s,
                PHRASE("[{}, then ]runs {} by [?{}ppm|{}ppb]", offset_words(offset), pace, p->ppb % 1000 == 0,
                       (int64_t)llabs(p->ppb) / 1000, (int64_t)llabs(p->ppb)),
                PHRASE("{}", pace));
    }
}

static void monotonic_row(struct knowledge *k, const struct timeline *t, struct known_row *row)
{
    const struct pieces *clock = &t->clocks[t->h.lanes[row->lane].machine * CLOCKS + CLOCK_MONOTONIC];
    ns slept = 0;
    for (const struct piece *p = clock->row; p < clock->row + clock->n; p++) {
        const struct interval s = {p->from, t->h.run->end_ns};
        if (p > clock->row && p[-1].ppb == TIMELINE_STANDS)
            slept += p->from - p[-1].from;
        if (p->ppb == TIMELINE_STANDS)
            add(k, row, s, PHRASE("the clock stands still"), PHRASE("stands"));
        else
            add(k, row, s, offset_words(-slept), PHRASE("[?behind]", slept > 0));
    }
}

/* A machine's clocks are drawn in the first of its visible lanes. */
static bool has_clocks(const struct timeline *t, uint32_t lane)
{
    uint32_t first = 0;
    while (first < lane && (t->role[first] == SHOWN_NOT || t->h.lanes[first].machine != t->h.lanes[lane].machine))
        first++;
    return first == lane && t->role[lane] != SHOWN_NOT && t->h.lanes[lane].machine != NONE16;
}

void knowledge_clocks(struct knowledge *k, const struct timeline *t)
{
    for (uint32_t lane = 0; lane < t->h.n_lanes; lane++) {
        struct known_row wall = {.name = "wall clock", .lane = (uint16_t)lane, .is_clock = true};
        struct known_row monotonic = {.name = "monotonic", .lane = (uint16_t)lane, .is_clock = true};
        if (!has_clocks(t, lane))
            continue;
        wall_row(k, t, &wall);
        monotonic_row(k, t, &monotonic);
        if (wall.values.n > 0)
            *LIST_ADD(&k->arena, &k->rows) = wall;
        if (monotonic.values.n > 0)
            *LIST_ADD(&k->arena, &k->rows) = monotonic;
    }
}
