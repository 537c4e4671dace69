/* SPDX-License-Identifier: MIT
 *
 * picture_layout.c - which lanes the overview picture has, and how high each is.
 *
 * The picture must fit on one screen, so a tall one loses the rows of its least important variables, and then some of
 * the space between its lanes.
 */
#include "reports/page/picture_part.h"

#include "reports/page/timeline_svg.h"
#include "reports/text/line.h"

#include <string.h>

enum { HUES = 4, WIDE_GAP = 28, TIGHT_GAP = 4, WALL_GAP = 2 * LINE + 4 };
enum { MESSAGE_ROOM = 150, MESSAGE_GAP = 70 }; /* between all lanes of nodes together, and between two at most */
enum { WIDE_HEIGHT = 560, COLUMN_HEIGHT = 430, NARROW_HEIGHT = 500 }; /* what a screen of 720 pixels leaves */

/* One of the servers of a lock. These stand close together. */
bool picture_is_server(const struct picture *p, uint32_t lane)
{
    return picture_lane_is(p, lane, LANE_VOTER) ||
           (picture_lane_is(p, lane, LANE_TABLE) && p->line.role[lane] == SHOWN_AS_SERVER);
}

bool picture_is_storage(const struct picture *p, uint32_t lane)
{
    return picture_lane_is(p, lane, LANE_STORE) || picture_lane_is(p, lane, LANE_REPLICA) ||
           (picture_lane_is(p, lane, LANE_TABLE) && !picture_is_server(p, lane));
}

/* People know a protocol's table by the name of its server. */
const char *picture_lane_name(const struct picture *p, uint32_t lane)
{
    const struct history *h = &p->line.h;
    bool alone = picture_lane_is(p, lane, LANE_TABLE) && h->plan->tables[h->lanes[lane].index].kind == TABLE_PLAIN &&
                 timeline_is_protocols(&p->line, lane);
    for (uint32_t i = 0; alone && i < h->n_lanes; i++)
        alone = i == lane || picture_hides(p, i) || h->lanes[i].machine != h->lanes[lane].machine;
    return line_name(h->plan->sim, alone ? h->plan->sim->machines[h->lanes[lane].machine].name : h->lanes[lane].name);
}

const char *picture_hue(const struct picture *p, uint16_t lane)
{
    static const char *const hues[HUES] = {"h0", "h1", "h2", "h3"};
    uint32_t before = 0;
    if (!picture_lane_is(p, lane, LANE_CLIENT))
        return "soft";
    const struct causes *c = picture_causes(p);
    if (c->has_ends && (lane == c->end[0].lane || lane == c->end[1].lane))
        return hues[lane != c->end[0].lane];
    if (c->has_ends)
        return "soft";
    for (uint32_t i = 0; i < lane; i++)
        before += picture_lane_is(p, i, LANE_CLIENT);
    return hues[before % HUES];
}

/* Wrong clocks and logs have rows. Other variables get one only if the messages do not tell the story: in a failure
 * without two ends, and in a program that sends none. */
static bool has_row(const struct picture *p, const struct known_row *row)
{
    const struct model_plan *plan = p->line.h.plan;
    const bool needs_variables = picture_main_pin(p) != NULL || plan->n_sends == 0 || plan->native != NULL;
    bool is_wanted = needs_variables;
    for (const struct known *v = row->values.row; v < LIST_END(&row->values); v++)
        is_wanted |= v->entries.n > 0;
    is_wanted = row->is_clock || (is_wanted && !picture_causes(p)->is_focused);
    return is_wanted && !p->is_small && row->values.n > 0 && row->values.row[0].from <= p->until;
}

/* A failure is shown without its empty lanes, except the servers of a lock, among which one counts a majority. */
static void choose_lanes(struct picture *p)
{
    const bool is_focused = picture_causes(p)->is_focused;
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        p->lane_y[s->bar->lane] = 1;
    for (const struct known_row *row = p->knowledge->rows.row; row < LIST_END(&p->knowledge->rows); row++)
        p->lane_y[row->lane] |= !is_focused && has_row(p, row) && !picture_hides(p, row->lane);
    for (uint32_t lane = 0; lane < p->line.h.n_lanes; lane++) {
        const bool is_idle_client = picture_lane_is(p, lane, LANE_CLIENT) && p->failure == NULL;
        const bool takes_part = !is_focused && !picture_hides(p, lane) &&
                                (is_idle_client || picture_is_server(p, lane));
        if (p->lane_y[lane] != 0 || takes_part)
            *LIST_ADD(&p->line.h.arena, &p->lanes) = lane;
    }
}

/* --- heights ----------------------------------------------------------------------------------------------- */

static bool has_labels_below(const struct picture *p, uint32_t lane)
{
    enum { FEW_ARROWS = 8 };
    if (lane == p->lanes.row[p->lanes.n - 1] && p->arrows.n > FEW_ARROWS && p->line.h.plan->n_sends > 0 && !p->is_small)
        return true;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        if (pin->lane == lane && !p->is_small &&
            (pin->kind > PIN_EARLIER || (picture_lane_is(p, lane, LANE_CLIENT) && !picture_causes(p)->is_focused)))
            return true;
    return false;
}

static bool has_request_to(const struct picture *p, uint32_t lane)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (a->flight->to == lane)
            return true;
    return false;
}

static bool is_crossed_above(const struct picture *p, uint32_t position)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if ((picture_position(p, a->flight->from) < position) != (picture_position(p, a->flight->to) < position))
            return true;
    return false;
}

/* How many lanes stand above the sentence. It takes the gap nearest to its pin that no arrow crosses. */
static uint32_t sentence_position(const struct picture *p)
{
    if (picture_main_pin(p) == NULL || picture_causes(p)->is_focused)
        return p->lanes.n;
    const uint32_t own = picture_position(p, picture_main_pin(p)->lane);
    for (uint32_t far = 0;; far++) {
        if (!is_crossed_above(p, own + 1 + far) && (p->walls.n + p->bands.n == 0 || own + 1 + far >= p->lanes.n))
            return own + 1 + far;
        if (far == own)
            return 0;
    }
}

/* Returns where the lane ends, with its labels and its variables. */
static int lay_lane(struct picture *p, uint32_t lane, int top)
{
    int y = top + BAR + (has_labels_below(p, lane) ? LINE : 2);
    p->lane_y[lane] = top + BAR / 2;
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
        if (p->knowledge->rows.row[i].lane == lane && p->row_y[i] != 0) {
            p->row_y[i] = y;
            y += KNOWN;
        }
    return p->lane_end[lane] = y;
}

/* The room between the bars of the lane at this position and those of the lane above. */
static int room_above(const struct picture *p, uint32_t position, int gap)
{
    const uint32_t lane = p->lanes.row[position], above = p->lanes.row[position - 1];
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls) && !p->is_small; w++)
        if (picture_has_wall_above(p, w, position))
            return most(gap, p->lane_end[above] - p->lane_y[above] - BAR / 2 + WALL_GAP);
    if (picture_is_server(p, lane) && picture_is_server(p, above))
        return least(gap, TIGHT_GAP);
    bool has_label = has_request_to(p, lane) || has_request_to(p, above);
    for (const struct band *b = p->bands.row; b < LIST_END(&p->bands); b++)
        has_label |= b->lane[0] == lane || b->lane[1] == lane;
    return has_label && !p->is_small ? most(gap, LINE) : gap;
}

/* Returns the height of the picture. */
static int lay_lanes(struct picture *p, int gap)
{
    const uint32_t sentence = sentence_position(p);
    int y = p->top;
    for (uint32_t i = 0; i <= p->lanes.n; i++) {
        if (i == sentence && !p->is_small) {
            p->sentence_y = y + (i > 0 ? TIGHT_GAP : 0) + (p->bands.n > 0 ? TIGHT_GAP : 0);
            y = p->sentence_y + picture_put_sentence(p, 0) + TIGHT_GAP;
        }
        if (i == p->lanes.n)
            break;
        if (i > 0)
            y = most(y + gap / 4, p->lane_y[p->lanes.row[i - 1]] + BAR / 2 + room_above(p, i, gap));
        p->bottom = y = lay_lane(p, p->lanes.row[i], y);
    }
    p->footer_y = y + 2;
    return p->height = p->footer_y + picture_put_footer(p, 0) + TIGHT_GAP;
}

/* A wrong clock, a log, and a value whose loss caused the failure are never dropped. */
static bool is_essential(const struct known_row *row)
{
    for (const struct known *v = row->values.row; v < LIST_END(&row->values); v++)
        if (v->decisive || v->entries.n > 0)
            return true;
    return row->is_clock;
}

/* Drops the last variable of the node that has the most, from every node. False: none can be dropped. */
static bool drop_variable(struct picture *p)
{
    const struct known_row *rows = p->knowledge->rows.row, *chosen = NULL;
    int deepest = 0;
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
        if (p->row_y[i] - p->lane_y[rows[i].lane] > deepest && !is_essential(&rows[i])) {
            deepest = p->row_y[i] - p->lane_y[rows[i].lane];
            chosen = &rows[i];
        }
    for (uint32_t i = 0; chosen != NULL && i < p->knowledge->rows.n; i++)
        if (strcmp(rows[i].name, chosen->name) == 0 && !is_essential(&rows[i]))
            p->row_y[i] = 0;
    return chosen != NULL;
}

static void lay_names(struct picture *p)
{
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
        if (p->row_y[i] != 0)
            p->left = most(p->left, MARGIN + ROW_INDENT + 8 + picture_width(p->knowledge->rows.row[i].name, ""));
    for (const uint32_t *lane = p->lanes.row; lane < LIST_END(&p->lanes); lane++)
        p->left = most(p->left, MARGIN + 12 + picture_width(picture_lane_name(p, *lane), "name"));
    p->right = most(p->right, 2 * p->left);
}

static int height_for(int width)
{
    if (width >= SVG_WIDE)
        return WIDE_HEIGHT;
    return width > SVG_NARROW ? COLUMN_HEIGHT : NARROW_HEIGHT;
}

/* Slanted arrows and their labels need more room than the vertical arrows of requests. */
static int widest_gap(const struct picture *p)
{
    bool has_messages = p->is_small || picture_causes(p)->is_focused;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        has_messages |= flight_is_of_nodes(&p->line, a->flight);
    const int share = MESSAGE_ROOM / most(1, (int)p->lanes.n - 1);
    return has_messages ? most(WIDE_GAP, least(share, MESSAGE_GAP)) / 2 * 2 : WIDE_GAP;
}

void picture_lay(struct picture *p, int width)
{
    struct history *h = &p->line.h;
    timeline_join_logs(&p->line, true);
    p->is_small = width < SVG_SMALL_BELOW;
    p->lane_y = arena_alloc(&h->arena, (h->n_lanes + 1) * sizeof *p->lane_y);
    p->lane_end = arena_alloc(&h->arena, (h->n_lanes + 1) * sizeof *p->lane_end);
    p->row_y = arena_alloc(&h->arena, (p->knowledge->rows.n + 1) * sizeof *p->row_y);
    p->right = (p->is_small ? SMALL_WIDTH : width) - MARGIN;
    p->top = p->is_small ? 2 * TIGHT_GAP : AXIS;
    if (h->arena.failed)
        return;
    picture_choose(p);
    picture_find_areas(p);
    picture_choose_bars(p);
    picture_find_segments(p);
    choose_lanes(p);
    if (h->arena.failed)
        return;
    picture_sort_lanes(p);
    picture_place_walls(p);
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++) {
        const struct known_row *row = &p->knowledge->rows.row[i];
        p->row_y[i] = picture_position(p, row->lane) < p->lanes.n && has_row(p, row);
    }
    const int height = p->is_small ? SMALL_HEIGHT : height_for(width);
    while (lay_lanes(p, 2 * TIGHT_GAP) > height && drop_variable(p))
        continue;
    lay_names(p);
    picture_lay_time(p);
    for (int gap = widest_gap(p); lay_lanes(p, gap) > height && gap > 0;)
        gap -= 2;
}
