/* SPDX-License-Identifier: MIT
 *
 * search_report.c - see search_report.h: as text and as JSON.
 */
#include "reports/counts/search_report.h"
#include "reports/search/looking.h"
#include "reports/text/json.h"
#include "reports/text/template.h"

const char *search_strategy(uint32_t by) { return by == TOGETHER ? "portfolio" : arm_name[by]; }

/* After how many schedules the curve is told in a column of its own. */
static const uint64_t told[] = {10, 100, 1000, 10000, 100000};
#define TOLD (sizeof told / sizeof *told)

static void pad_u64(struct text *t, uint64_t v, int width)
{
    struct text cell = {0};
    text_u64(&cell, v);
    text_pad(t, text_c(&cell), -width);
    text_done(t, &cell);
}

static const struct growth_point *point_after(const struct growth *g, uint64_t schedules)
{
    for (uint32_t i = 0; i < g->n; i++)
        if (g->point[i].schedules == schedules)
            return &g->point[i];
    return NULL;
}

/* f1/N, to a millionth: "0.037100". Of a list that has an end it says nothing. */
static void add_unseen(struct text *t, uint32_t by, const struct growth *g)
{
    if (by == ARM_SINGLE) {
        text_pad(t, "-", -11);
        return;
    }
    struct text share = {0};
    uint64_t ppm = growth_unseen(g);
    SAY(&share, "{}.", ppm / 1000000);
    for (uint64_t digit = 100000; digit > 0; digit /= 10)
        text_char(&share, (char)('0' + ppm / digit % 10));
    text_pad(t, text_c(&share), -11);
    text_done(t, &share);
}

static void add_growth(struct text *t, uint32_t by, const struct growth *g)
{
    text_add(t, "  ");
    text_pad(t, search_strategy(by), 11);
    pad_u64(t, g->schedules, 9);
    pad_u64(t, g->states, 8);
    pad_u64(t, g->last_new, 10);
    add_unseen(t, by, g);
    for (uint32_t i = 0; i < TOLD; i++) {
        const struct growth_point *p = point_after(g, told[i]);
        if (p != NULL)
            pad_u64(t, p->states, 9);
        else
            text_pad(t, "-", -9);
    }
    text_char(t, '\n');
}

void search_row_text(struct text *t, const struct search_row *row)
{
    SAY(t,
        "{:shown}  case {:shown}\n"
        "  strategy   schedules  states  last new   new rate after 10      100     1000    10000   100000\n",
        row->file, row->case_name);
    for (uint32_t by = 0; by <= TOGETHER; by++)
        add_growth(t, by == 0 ? TOGETHER : by - 1, &row->by[by == 0 ? TOGETHER : by - 1]);
    SAY(t,
        "  The searches chose from {} (seed {}).\n"
        "  `states` counts the kinds of state seen. The last five columns count them after that many schedules.\n"
        "  `last new` is the last schedule that saw a new kind. If it is near the end, search longer.\n"
        "  `new rate` estimates the new kinds in the next schedule. It is sound only for swarm, uniform and pct.\n",
        bounds_text(row->bounds), row->seed);
}

static void json_growth(struct text *t, uint32_t by, const struct growth *g)
{
    JSON_BEGIN(t, "strategy", search_strategy(by), "schedules", g->schedules, "states", g->states);
    JSON_FIELDS(t, "last_new", g->last_new, "once", g->once);
    if (by != ARM_SINGLE)
        text_key_u64(t, "unseen_ppm", growth_unseen(g));
    json_open(t, "curve", '[');
    for (uint32_t i = 0; i < g->n; i++) {
        JSON_ARRAY(t, g->point[i].schedules, g->point[i].states);
    }
    text_add(t, "]}");
}

void search_row_json(struct text *t, const struct search_row *row)
{
    text_char(t, '{');
    JSON_FIELDS(t, "file", row->file, "case", row->case_name, "seed", row->seed, "menu", row->bounds.faults);
    JSON_FIELDS(t, "horizon_ns", row->bounds.horizon);
    json_open(t, "strategies", '[');
    for (uint32_t by = 0; by <= TOGETHER; by++)
        json_growth(t, by, &row->by[by]);
    text_add(t, "]}\n");
}
