/* SPDX-License-Identifier: MIT
 *
 * picture_order.c - the order of the lanes of the overview picture.
 *
 * Locks and queues stand above the nodes, and stores below. If there is a partition, the lanes of each side stand
 * together. Within these groups, a local search moves one lane at a time while that makes the arrows of nodes shorter.
 * So a voter that has answered two leaders ends up between them.
 */
#include "reports/page/picture_part.h"

#include <stdlib.h>

enum { MOVED_LANES_MAX = 12, MOVED_ARROWS_MAX = 200 }; /* a larger picture keeps the order of the file */
enum { COST_OF_ARROW = 10, COST_OF_CUT = 5, COST_OF_BAND = 2, COST_OF_LATER_END_ABOVE = 3 }; /* for each lane apart */

uint32_t picture_position(const struct picture *p, uint32_t lane)
{
    uint32_t i = 0;
    while (i < p->lanes.n && p->lanes.row[i] != lane)
        i++;
    return i;
}

static const struct wall *first_partition(const struct picture *p)
{
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls); w++)
        if (w->span.kind == SPAN_PARTITION)
            return w;
    return NULL;
}

/* Lanes are sorted by this number. */
static uint32_t group_of(const struct picture *p, uint32_t lane)
{
    enum { ABOVE, NODE, BELOW, PLACES };
    const struct history *h = &p->line.h;
    const bool is_lock_table = picture_lane_is(p, lane, LANE_TABLE) &&
                               (h->plan->tables[h->lanes[lane].index].kind != TABLE_PLAIN ||
                                timeline_is_protocols(&p->line, lane));
    uint32_t place = picture_is_storage(p, lane) ? BELOW : NODE;
    if (h->lanes[lane].kind < LANE_CLIENT || picture_is_server(p, lane) || is_lock_table)
        place = ABOVE;
    const uint32_t side = first_partition(p) == NULL ? 0 : picture_side(p, first_partition(p), lane);
    if (side != 0)
        return side * PLACES + place;
    return place == ABOVE ? 0 : UINT32_MAX - BELOW + place;
}

static int distance(const struct picture *p, uint32_t a, uint32_t b)
{
    return abs((int)picture_position(p, a) - (int)picture_position(p, b));
}

/* How far the two sides of a cut are from being neighbours. */
static int width_of_cut(const struct picture *p, const struct wall *w)
{
    int width = 0;
    for (uint32_t i = 0; i < p->lanes.n; i++)
        for (uint32_t k = 0; k < p->lanes.n; k++)
            if (picture_side(p, w, p->lanes.row[i]) == 1 && picture_side(p, w, p->lanes.row[k]) == 2 &&
                (width == 0 || abs((int)i - (int)k) < width))
                width = abs((int)i - (int)k);
    return width;
}

static int cost_of_order(const struct picture *p)
{
    const struct causes *c = picture_causes(p);
    int cost = 0;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (a->flight->fate == FATE_ARRIVES && picture_lane_is(p, a->flight->to, LANE_CLIENT) &&
            picture_lane_is(p, a->flight->from, LANE_CLIENT))
            cost += COST_OF_ARROW * distance(p, a->flight->from, a->flight->to);
    if (p->walls.n > 0 && p->walls.row[0].span.kind == SPAN_CUT)
        cost += COST_OF_CUT * width_of_cut(p, p->walls.row);
    if (c->has_ends) {
        cost += COST_OF_BAND * distance(p, c->end[0].lane, c->end[1].lane);
        cost += picture_position(p, c->end[0].lane) > picture_position(p, c->end[1].lane) ? COST_OF_LATER_END_ABOVE : 0;
    }
    return cost;
}

static void move_lane(struct picture *p, uint32_t from, uint32_t to)
{
    const uint32_t lane = p->lanes.row[from];
    for (; from < to; from++)
        p->lanes.row[from] = p->lanes.row[from + 1];
    for (; from > to; from--)
        p->lanes.row[from] = p->lanes.row[from - 1];
    p->lanes.row[to] = lane;
}

static void reverse_lanes(struct picture *p, uint32_t first, uint32_t last)
{
    for (; first < last; first++)
        move_lane(p, last, first);
}

/* Tries to move each lane, and to turn each stretch of lanes upside down. Returns whether the cost fell. */
static bool improve_order(struct picture *p)
{
    const int cost = cost_of_order(p);
    for (uint32_t from = 0; from < p->lanes.n; from++)
        for (uint32_t to = 0; to < p->lanes.n; to++) {
            if (from == to || group_of(p, p->lanes.row[from]) != group_of(p, p->lanes.row[to]))
                continue;
            move_lane(p, from, to);
            if (cost_of_order(p) < cost)
                return true;
            move_lane(p, to, from);
            reverse_lanes(p, from, to);
            if (cost_of_order(p) < cost)
                return true;
            reverse_lanes(p, from, to);
        }
    return false;
}

void picture_sort_lanes(struct picture *p)
{
    for (uint32_t i = 1; i < p->lanes.n; i++) {
        uint32_t to = i;
        while (to > 0 && group_of(p, p->lanes.row[to - 1]) > group_of(p, p->lanes.row[i]))
            to--;
        move_lane(p, i, to);
    }
    while (p->lanes.n <= MOVED_LANES_MAX && p->arrows.n <= MOVED_ARROWS_MAX && improve_order(p))
        continue;
}
