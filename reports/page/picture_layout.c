/* SPDX-License-Identifier: MIT
 *
 * picture_layout.c - which lanes the overview picture has, in which order, and how high each is.
 *
 * Locks and queues stand above the workers, and stores below. If there is a partition, the lanes of each side stand
 * together, and the network's lane lies between the sides. The picture must fit on one screen, so a tall one loses the
 * rows of its least important variables, and then some of the space between its lanes.
 */
#include "reports/page/picture_part.h"

#include "reports/page/timeline_svg.h"
#include "reports/text/line.h"

#include <string.h>

enum { HUES = 4, WIDE_GAP = 28, TIGHT_GAP = 4 };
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
    if (lane >= h->n_lanes)
        return "network";
    if (lane_is_of_leaders(&p->line, &h->lanes[lane]))
        return LEADERS_LANE;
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
    for (uint32_t i = 0; i < lane; i++)
        before += picture_lane_is(p, i, LANE_CLIENT);
    return hues[before % HUES];
}

/* --- the order of the lanes -------------------------------------------------------------------------------- */

static const struct span *first_partition(const struct picture *p)
{
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        if (s->bar->kind == SPAN_PARTITION)
            return s->bar;
    return NULL;
}

/* Lanes are sorted by this number. */
static uint32_t place_of(const struct picture *p, uint32_t lane, const struct span *partition)
{
    const struct history *h = &p->line.h;
    if (lane == h->n_lanes)
        return partition != NULL ? 5 : 0;
    const bool is_above = h->lanes[lane].kind < LANE_CLIENT || picture_is_server(p, lane) ||
                          (picture_lane_is(p, lane, LANE_TABLE) &&
                           (h->plan->tables[h->lanes[lane].index].kind != TABLE_PLAIN ||
                            timeline_is_protocols(&p->line, lane)));
    const uint32_t side = partition == NULL ? 0 : timeline_side(&p->line, partition, lane);
    return side != 0 ? 3 * side + !is_above : is_above ? 1 : UINT32_MAX;
}

/* A failure is shown without its empty lanes, except those that make up a quorum or a side of the partition. */
static void choose_lanes(struct picture *p)
{
    struct history *h = &p->line.h;
    const struct span *partition = first_partition(p);
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        p->lane_y[picture_lane_of(p, s)] = 1;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        p->lane_y[a->flight->from] = p->lane_y[a->flight->to] = 1;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        p->lane_y[pin->lane] = 1;
    for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++)
        p->lane_y[c->lane] = 1;
    for (const struct known_row *row = p->knowledge->rows.row; row < LIST_END(&p->knowledge->rows); row++)
        p->lane_y[row->lane] |= !picture_hides(p, row->lane);
    for (uint32_t lane = 0; lane <= h->n_lanes; lane++) {
        const bool takes_part = lane < h->n_lanes && !picture_hides(p, lane) &&
                                ((picture_lane_is(p, lane, LANE_CLIENT) && p->failure == NULL) ||
                                 picture_is_server(p, lane) ||
                                 (partition != NULL && timeline_side(&p->line, partition, lane) != 0));
        if (p->lane_y[lane] == 0 && !takes_part)
            continue;
        *LIST_ADD(&h->arena, &p->lanes) = lane;
        for (uint32_t i = p->lanes.n;
             i-- > 1 && place_of(p, p->lanes.row[i - 1], partition) > place_of(p, lane, partition);) {
            p->lanes.row[i] = p->lanes.row[i - 1];
            p->lanes.row[i - 1] = lane;
        }
    }
}

/* --- heights ----------------------------------------------------------------------------------------------- */

static bool has_labels_below(const struct picture *p, uint32_t lane)
{
    for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++)
        if (c->lane == lane)
            return true;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        if (pin->lane == lane && (pin->kind > PIN_EARLIER || picture_lane_is(p, lane, LANE_CLIENT)))
            return true;
    return false;
}

static bool has_request_to(const struct picture *p, uint32_t lane)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (a->flight->to == lane && !flight_is_of_nodes(&p->line, a->flight))
            return true;
    return false;
}

static uint32_t position_of(const struct picture *p, uint32_t lane)
{
    uint32_t i = 0;
    while (i < p->lanes.n && p->lanes.row[i] != lane)
        i++;
    return i;
}

static bool is_crossed_above(const struct picture *p, uint32_t position)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if ((position_of(p, a->flight->from) < position) != (position_of(p, a->flight->to) < position))
            return true;
    return false;
}

/* How many lanes stand above the sentence. It takes the gap nearest to its pin that no arrow crosses. */
static uint32_t sentence_position(const struct picture *p)
{
    if (picture_main_pin(p) == NULL)
        return p->lanes.n;
    const uint32_t own = position_of(p, picture_main_pin(p)->lane);
    for (uint32_t far = 0;; far++) {
        if (!is_crossed_above(p, own + 1 + far) && (first_partition(p) == NULL || own + 1 + far >= p->lanes.n))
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
    return y;
}

/* Returns the height of the picture. */
static int lay_lanes(struct picture *p, int gap)
{
    const uint32_t sentence = sentence_position(p);
    int y = AXIS;
    for (uint32_t i = 0; i <= p->lanes.n; i++) {
        if (i == sentence) {
            p->sentence_y = y + (i > 0 ? TIGHT_GAP : 0);
            y = p->sentence_y + picture_put_sentence(p, 0) + TIGHT_GAP;
        }
        if (i == p->lanes.n)
            break;
        const uint32_t lane = p->lanes.row[i], above = p->lanes.row[i - (i > 0)];
        const bool are_servers = picture_is_server(p, lane) && picture_is_server(p, above);
        const int room = are_servers                                           ? TIGHT_GAP
                         : has_request_to(p, lane) || has_request_to(p, above) ? most(gap, LINE)
                                                                               : gap;
        if (i > 0)
            y = most(y + gap / 4, p->lane_y[above] + BAR / 2 + room);
        p->bottom = y = lay_lane(p, lane, y);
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

void picture_lay(struct picture *p, int width)
{
    struct history *h = &p->line.h;
    const int height = width >= SVG_WIDE ? WIDE_HEIGHT : width > SVG_NARROW ? COLUMN_HEIGHT : NARROW_HEIGHT;
    timeline_join_logs(&p->line, true);
    p->lane_y = arena_alloc(&h->arena, (h->n_lanes + 1) * sizeof *p->lane_y);
    p->row_y = arena_alloc(&h->arena, (p->knowledge->rows.n + 1) * sizeof *p->row_y);
    p->right = width - MARGIN;
    picture_choose(p);
    picture_find_segments(p);
    picture_find_captions(p);
    if (!h->arena.failed)
        choose_lanes(p);
    if (h->arena.failed)
        return;
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++) {
        const struct known_row *row = &p->knowledge->rows.row[i];
        p->row_y[i] = position_of(p, row->lane) < p->lanes.n && row->values.n > 0 &&
                      row->values.row[0].from <= p->until;
    }
    while (lay_lanes(p, 2 * TIGHT_GAP) > height && drop_variable(p))
        continue;
    lay_names(p);
    picture_lay_time(p);
    for (int gap = WIDE_GAP; lay_lanes(p, gap) > height && gap > 0;)
        gap -= 2;
}
