/* SPDX-License-Identifier: MIT
 *
 * picture_areas.c - what lies between the lanes of the overview picture: bands and walls.
 *
 *     active    [leads                  |/////////]
 *                   - - - - - - - - -   |2 leaders       a wall, and a band
 *                   partition           |/////////
 *     standby                           [leads    ]
 *
 * A wall says that nothing gets from the lanes above it to those below. If a message that the picture shows does get
 * through, the wall is not drawn. Then the label of a lost message names the fault, or a pin, or else the footer.
 */
#include "reports/page/picture_part.h"

#include "reports/text/template.h"

enum { BAND_PADDING = 5, LABEL_PADDING = 20 };

/* --- finding them ------------------------------------------------------------------------------------------ */

static void add_band(struct picture *p, struct band band)
{
    if (band.lane[0] != band.lane[1])
        *LIST_ADD(&p->line.h.arena, &p->bands) = band;
}

static void add_leaders(struct picture *p, struct band band, int64_t leaders)
{
    const struct pin *pin = picture_main_pin(p);
    band.words = picture_shortened(p, PHRASE("{} leaders", leaders));
    band.does_harm = pin != NULL && pin->kind == PIN_FAILURE && (picture_causes(p)->has_ends || band.to >= pin->at);
    add_band(p, band);
}

static void add_overlap_of_ends(struct picture *p)
{
    const struct conflict_end *end = picture_causes(p)->end;
    const struct record *later = history_record(&p->line.h, end[1].record);
    const ns to = end[0].leads_until < end[1].leads_until ? end[0].leads_until : end[1].leads_until;
    if (later->verb == V_TAKES_LEAD && to > later->at)
        add_leaders(p, (struct band){later->at, to, {end[0].lane, end[1].lane}, NULL, false}, 2);
}

/* Two holders of one lock, or the first and the last node of a deadlock. */
static void add_holders(struct picture *p)
{
    const struct causes *c = picture_causes(p);
    struct band band = {.to = NS_NEVER, .lane = {NONE16, NONE16}, .words = "2 holders", .does_harm = true};
    for (const struct reason_bar *b = c->bars.row; b < LIST_END(&c->bars); b++) {
        if (b->kind != REASON_HOLD && b->kind != REASON_BLOCKED)
            continue;
        band.from = b->from > band.from ? b->from : band.from;
        band.lane[band.lane[0] != NONE16] = b->lane;
        band.words = b->kind == REASON_BLOCKED ? "deadlock" : band.words;
    }
    if (band.lane[1] != NONE16)
        add_band(p, band);
}

void picture_find_areas(struct picture *p)
{
    for (const struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++) {
        if (b->from > p->until)
            continue;
        const ns to = b->last == 0 && b->to == p->line.h.run->end_ns ? NS_NEVER : b->to;
        if (b->kind == SPAN_LEADERS && !picture_causes(p)->is_focused)
            add_leaders(p, (struct band){b->from, to, {b->who, (uint16_t)b->key}, NULL, false}, b->value.v);
        if (b->lane != NONE16 || !picture_draws_fault(p, b->first, NONE16, b->to))
            continue;
        struct wall *w = LIST_ADD(&p->line.h.arena, &p->walls);
        *w = (struct wall){.span = *b};
        w->span.to = to;
    }
    if (picture_causes(p)->has_ends)
        add_overlap_of_ends(p);
    add_holders(p);
}

/* --- where a wall can stand -------------------------------------------------------------------------------- */

uint32_t picture_side(const struct picture *p, const struct wall *w, uint32_t lane)
{
    return timeline_side(&p->line, &w->span, lane);
}

static bool separates(const struct picture *p, const struct wall *w, uint32_t position)
{
    const uint32_t above = picture_side(p, w, p->lanes.row[position - 1]);
    const uint32_t below = picture_side(p, w, p->lanes.row[position]);
    return above != 0 && below != 0 && above != below;
}

bool picture_has_wall_above(const struct picture *p, const struct wall *w, uint32_t position)
{
    return w->is_drawn && separates(p, w, position);
}

/* A message that the fault holds back may cross the wall, because its label says so. So may a request to a store that
 * is on neither side. */
static bool is_crossed(const struct picture *p, const struct wall *w, uint32_t position)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++) {
        const struct flight *f = a->flight;
        const bool is_meanwhile = f->at > w->span.from && a->from < w->span.to;
        const bool spans_gap = (picture_position(p, f->from) < position) != (picture_position(p, f->to) < position);
        const bool is_exempt = f->fault != 0 || (picture_is_storage(p, f->to) && picture_side(p, w, f->to) == 0);
        if (f->fate == FATE_ARRIVES && !is_exempt && is_meanwhile && spans_gap)
            return true;
    }
    return false;
}

static void tell_without_wall(struct picture *p, const struct wall *w)
{
    const bool is_focused = picture_causes(p)->is_focused;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows) && is_focused; a++)
        if (timeline_stops(&p->line, &w->span, a->flight))
            return;
    for (const uint32_t *lane = p->lanes.row; lane < LIST_END(&p->lanes) && !is_focused; lane++)
        if (picture_side(p, w, *lane) != 0) {
            const struct record *r = history_record(&p->line.h, w->span.first);
            *LIST_ADD(&p->line.h.arena, &p->pins) = (struct pin){r->at, r, (uint16_t)*lane, PIN_FAULT, NULL};
            return;
        }
    *LIST_ADD(&p->line.h.arena, &p->undrawn) = w->span.first;
}

void picture_place_walls(struct picture *p)
{
    for (struct wall *w = p->walls.row; w < LIST_END(&p->walls); w++) {
        bool has_place = false, would_lie = false;
        for (uint32_t i = 1; i < p->lanes.n; i++)
            if (separates(p, w, i)) {
                has_place = true;
                would_lie |= is_crossed(p, w, i);
            }
        w->is_drawn = has_place && !would_lie;
        if (!w->is_drawn)
            tell_without_wall(p, w);
    }
}

int picture_wall_y(const struct picture *p, uint32_t position)
{
    return (p->lane_end[p->lanes.row[position - 1]] + p->lane_y[p->lanes.row[position]] - BAR / 2) / 2 - 1;
}

/* --- drawing ----------------------------------------------------------------------------------------------- */

static const char *band_look(const struct band *b) { return b->does_harm ? "alarm" : "soft name"; }

static const char *wall_words(struct picture *p, const struct wall *w, int brevity)
{
    return picture_shortened(p, picture_fault_words(p, &w->span, brevity));
}

void picture_area_needs(struct picture *p)
{
    for (const struct band *b = p->bands.row; b < LIST_END(&p->bands); b++)
        picture_need(p, (struct interval){b->from, b->to}, picture_width(b->words, band_look(b)) + LABEL_PADDING,
                     b->does_harm || picture_causes(p)->is_focused ? ESSENTIAL : ORDINARY, WORDINGS - 1);
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls); w++)
        for (int i = p->is_small ? WORDINGS - 1 : 0; w->is_drawn && i < WORDINGS; i++)
            picture_need(p, (struct interval){w->span.from, w->span.to},
                         p->is_small ? 2 * LABEL_PADDING : picture_width(wall_words(p, w, i), "name"), IMPORTANT, i);
}

/* Empty if the band is not drawn. */
static struct box band_box(const struct picture *p, const struct band *b)
{
    const int one = p->lane_y[b->lane[0]], other = p->lane_y[b->lane[1]];
    const int left = picture_x(p, b->from), right = picture_x(p, b->to);
    if (one == 0 || other == 0 || right <= left || !picture_shows(p, b->from, b->to))
        return (struct box){0};
    return (struct box){left, least(one, other) - BAR / 2 - BAND_PADDING,
                        right + (right == p->right ? BAND_PADDING : 0), most(one, other) + BAR / 2 + BAND_PADDING,
                        BY_BAR};
}

static struct box wall_box(const struct picture *p, const struct wall *w, uint32_t position)
{
    if (!picture_has_wall_above(p, w, position) || !picture_shows(p, w->span.from, w->span.to))
        return (struct box){0};
    const int left = picture_x(p, w->span.from), y = picture_wall_y(p, position);
    return (struct box){left, y - 2, most(left + 8, picture_x(p, w->span.to)), y + 2, BY_ARROW};
}

void picture_put_areas(struct picture *p)
{
    for (const struct band *b = p->bands.row; b < LIST_END(&p->bands); b++) {
        const struct box at = band_box(p, b);
        if (at.by != 0)
            SAY(p->t, "<rect class=\"band [?alarm|soft]\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"6\"/>\n",
                b->does_harm, at.left, at.top, at.right - at.left, at.bottom - at.top);
    }
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls); w++)
        for (uint32_t i = 1; i < p->lanes.n; i++) {
            const struct box at = wall_box(p, w, i);
            if (at.by == 0)
                continue;
            picture_put(p->t, "<path class=\"wall fault\" d=\"M% %H%\"/>\n", (int[]){at.left, at.top + 2, at.right});
            picture_take(p, at);
        }
}

/* As near to the middle of the band as there is room. */
static void name_band(struct picture *p, const struct band *b)
{
    const struct box at = band_box(p, b);
    const int width = picture_width(b->words, band_look(b)), middle = (at.top + at.bottom) / 2 + 5;
    const int left = most(at.left + 2, (at.left + at.right - width) / 2);
    for (int far = 0; at.by != 0 && far < (at.bottom - at.top) / 2 - BAR; far++)
        for (int y = middle - far; y <= middle + far; y += most(1, 2 * far))
            if (picture_label(p, (struct box){left, y, at.right, y, BY_ANY | BY_LANE}, band_look(b), b->words))
                return;
}

/* Below the wall or above it, and else to its right or left. */
static bool name_wall_at(struct picture *p, struct box at, const char *words)
{
    const int y = at.top + 2, width = picture_width(words, "name"), reach = most(at.right, at.left + width + 30);
    const struct box places[] = {{at.left, 0, reach, y + 17, BY_ANY},
                                 {at.left, 0, reach, y - 7, BY_ANY},
                                 {at.right + 4, 0, at.right + width + 30, y + 5, BY_ANY},
                                 {at.left - width - 12, 0, at.left, y + 5, BY_ANY}};
    for (size_t i = 0; i < sizeof places / sizeof *places; i++)
        if (picture_label(p, places[i], "fault name", words))
            return true;
    return false;
}

static void name_wall(struct picture *p, const struct wall *w)
{
    struct box last = {0};
    for (int brevity = 0; brevity < WORDINGS; brevity++)
        for (uint32_t i = 1; i < p->lanes.n; i++) {
            const struct box at = wall_box(p, w, i);
            last = at.by != 0 ? at : last;
            if (at.by != 0 && name_wall_at(p, at, wall_words(p, w, brevity)))
                return;
        }
    if (last.by != 0)
        (void)picture_beside(p, last.left, last.top, "fault name halo", wall_words(p, w, WORDINGS - 1), false);
}

void picture_name_areas(struct picture *p)
{
    for (const struct band *b = p->bands.row; b < LIST_END(&p->bands); b++)
        name_band(p, b);
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls) && !p->is_small; w++)
        name_wall(p, w);
}
