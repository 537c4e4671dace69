/* SPDX-License-Identifier: MIT
 *
 * picture_arrows.c - draws and labels the arrows of the overview picture.
 *
 * A request to a service is named at its own arrow. The messages of nodes come in *fans*, such as one question to three
 * voters or their three equal answers. A fan has one label: to its left for a request, and to its right for a reply. A
 * label that would touch anything is shortened, and else left out.
 */
#include "reports/page/picture_part.h"

#include "reports/text/line.h"
#include "reports/text/template.h"

#include <stdlib.h>
#include <string.h>

enum { LABEL_GAP = 8, HOP = 24 }; /* HOP: the width that a message between nodes asks for */
#define RANDOM_ID 100000000       /* a number from here on is taken for one that `unique` has drawn */

/* --- words ------------------------------------------------------------------------------------------------- */

/* A statement on the user's own table of jobs or locks is named by what it does, whatever it is in SQL. */
static struct text request_word(const struct picture *p, const struct flight *f)
{
    const struct history *h = &p->line.h;
    const struct record *r = history_record(h, f->b);
    bool to_jobs = h->lanes[f->to].kind == LANE_TABLE && h->plan->tables[h->lanes[f->to].index].kind == TABLE_QUEUE;
    r += r->verb == V_LOCKS && f->b < h->n_records;
    if (to_jobs && r->verb == V_GRANTS && timeline_protocol(&p->line, f->to) == NULL)
        return PHRASE("claim");
    if (h->lanes[f->to].kind == LANE_TABLE && timeline_protocol(&p->line, f->to) == NULL &&
        (r->verb == V_FREES || r->verb == V_EXTENDS))
        return PHRASE("[?release|renewal]", r->verb == V_FREES);
    return timeline_word(&p->line, f);
}

/* Random ids and the readings of clocks would tell the reader nothing. */
static struct text message_words(const struct picture *p, const struct record *sent, uint32_t most_fields)
{
    const struct model_plan *plan = p->line.h.plan;
    const struct send_plan *send = &plan->sends[sent->field[SENDS_SEND]];
    struct text t = PHRASE("{:shown}", line_name(plan->sim, field_name(sent, SENDS_KIND)));
    for (uint32_t i = 0, n = 0; i < send->n && n < most_fields; i++) {
        const struct value v = sent_value(sent, i);
        const bool is_random = v.tag == TAG_INT && v.v >= RANDOM_ID;
        const bool ends_in_mark = n == 0 && t.n > 0 && strchr("?!", t.bytes[t.n - 1]) != NULL;
        if (v.tag == TAG_NONE || v.tag == TAG_NS || is_random)
            continue;
        SAY(&t, "[?|,] {:name} {}", plan->sim, ends_in_mark, send->field[i].name, v);
        n++;
    }
    return t;
}

static bool is_between_nodes(const struct picture *p, const struct arrow *a)
{
    return flight_is_of_nodes(&p->line, a->flight) ||
           (a->words == NULL && picture_causes(p)->is_focused && picture_lane_is(p, a->flight->to, LANE_CLIENT));
}

/* What befell a message. A pin says that of a request that is only late. */
static struct text fate_words(const struct picture *p, const struct flight *f, int brevity)
{
    const struct record *fault = f->fault == 0 ? NULL : history_record(&p->line.h, f->fault);
    if (fault != NULL && fault->verb == V_HOLDS)
        return PHRASE("{}", fate_name[FATE_HELD]);
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls) && picture_causes(p)->is_focused; w++)
        if (!w->is_drawn && timeline_stops(&p->line, &w->span, f))
            return PHRASE("[?{}: ][?link cut|partition]", brevity < 2, fate_name[f->fate], w->span.kind == SPAN_CUT);
    if (f->fate != FATE_ARRIVES)
        return PHRASE("{}", fate_name[f->fate]);
    if (fault == NULL || !flight_is_of_nodes(&p->line, f))
        return (struct text){0};
    if (fault->verb == V_DUPLICATES)
        return PHRASE("[?duplicate|copy]", brevity < 2);
    return PHRASE("[?{:duration} ]late", brevity < 2, picture_rounded(f->at - f->sent - NS_PER_MS));
}

static const char *arrow_words(struct picture *p, const struct arrow *a, int brevity)
{
    const struct flight *f = a->flight;
    if (a->words != NULL)
        return a->words;
    struct text what = flight_is_of_nodes(&p->line, f)
                           ? message_words(p, history_record(&p->line.h, f->a), (uint32_t)(WORDINGS - 1 - brevity))
                           : request_word(p, f);
    return picture_shortened(p, PHRASE("{}[ ({})]", what, fate_words(p, f, brevity)));
}

/* --- fans -------------------------------------------------------------------------------------------------- */

static bool shows_arrow(const struct picture *p, const struct arrow *a)
{
    const ns at = a->to > p->until ? a->from : a->to;
    return picture_shows(p, at, at);
}

static bool have_same_fields(const struct picture *p, const struct flight *a, const struct flight *b)
{
    if (!flight_is_of_nodes(&p->line, a) || !flight_is_of_nodes(&p->line, b))
        return true;
    const struct record *one = history_record(&p->line.h, a->a), *other = history_record(&p->line.h, b->a);
    bool same = one->field[SENDS_SEND] == other->field[SENDS_SEND];
    for (uint32_t i = 0; same && i < p->line.h.plan->sends[one->field[SENDS_SEND]].n; i++) {
        const struct value x = sent_value(one, i), y = sent_value(other, i);
        same = x.tag == y.tag && (x.tag == TAG_NONE || x.tag == TAG_NS || x.v == y.v);
    }
    return same;
}

/* Lost messages of one sender are a fan whenever they were sent. */
static bool share_fan(const struct picture *p, const struct arrow *a, const struct arrow *b)
{
    const struct flight *f = a->flight, *g = b->flight;
    if (a == b || !is_between_nodes(p, a) || !is_between_nodes(p, b))
        return a == b;
    if (f->what != g->what || f->fate != g->fate || (f->fault != 0) != (g->fault != 0))
        return false;
    if (f->fate != FATE_ARRIVES)
        return f->from == g->from;
    const bool is_together = (f->from == g->from && llabs(a->from - b->from) < SHORT_NS) ||
                             (f->to == g->to && llabs(a->to - b->to) < SHORT_NS);
    return is_together && have_same_fields(p, f, g);
}

static bool begins_fan(const struct picture *p, const struct arrow *a)
{
    if (!shows_arrow(p, a))
        return false;
    for (const struct arrow *before = p->arrows.row; before < a && is_between_nodes(p, a); before++)
        if (share_fan(p, before, a) && shows_arrow(p, before))
            return false;
    return true;
}

static bool is_reply(const struct picture *p, const struct arrow *a)
{
    for (const struct arrow *request = p->arrows.row; request < LIST_END(&p->arrows); request++)
        if (request->flight->to == a->flight->from && request->flight->from == a->flight->to &&
            request->to <= a->from && a->from - request->to < SHORT_NS)
            return true;
    return false;
}

/* --- shapes ------------------------------------------------------------------------------------------------ */

static const char *arrow_colour(const struct picture *p, const struct arrow *a)
{
    if (a->is_main)
        return p->pins.row[0].kind == PIN_FAILURE ? "alarm" : "prevented name";
    return a->flight->fate != FATE_ARRIVES || a->flight->fault != 0 ? "fault" : picture_hue(p, a->colour_of);
}

/* The first lost message may be the only sign of its fault. */
static enum priority arrow_priority(const struct picture *p, const struct arrow *a)
{
    if (a->flight->fate == FATE_ARRIVES)
        return a->is_main || a->is_earlier || (a->flight->fault != 0 && is_between_nodes(p, a)) ? ESSENTIAL : IMPORTANT;
    for (const struct arrow *before = p->arrows.row; before < a; before++)
        if (before->flight->fate != FATE_ARRIVES && shows_arrow(p, before))
            return picture_causes(p)->is_focused ? IMPORTANT : OPTIONAL;
    return ESSENTIAL;
}

/* A lost message ends at the wall that stops it. Else it ends near its receiver, so it cannot seem to be another's. */
static int end_of_lost(const struct picture *p, const struct flight *f, int down)
{
    const uint32_t from = picture_position(p, f->from), to = picture_position(p, f->to);
    for (uint32_t i = from; i != to; i += (uint32_t)down)
        for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls); w++)
            if (w->span.from <= f->at && f->at <= w->span.to && picture_has_wall_above(p, w, i + (down > 0)))
                return picture_wall_y(p, i + (down > 0)) - down * (p->is_small ? 0 : 8);
    const int pitch = abs(p->lane_y[f->to] - p->lane_y[p->lanes.row[to - (uint32_t)down]]);
    return p->lane_y[f->to] - down * most(BAR / 2 - 2, least(BAR, pitch / 3));
}

/* From (left, top) to (right, bottom). */
static struct box line_of(const struct picture *p, const struct arrow *a)
{
    const struct flight *f = a->flight;
    struct box l = {picture_x(p, a->from), p->lane_y[f->from], picture_x(p, a->to), p->lane_y[f->to], BY_ARROW};
    const int down = l.bottom > l.top ? 1 : -1;
    for (const struct arrow *next = a + 1; next < LIST_END(&p->arrows) && next->to == a->to; next++)
        if (a->from == a->to && next->flight->from != f->from && l.left > p->left) /* they would cover each other */
            l.right = l.left -= 9;
    l.top += picture_has_bar_at(p, f->from, l.left) ? down * BAR / 2 : 0;
    l.bottom -= down * (a->is_main || a->is_refused || picture_has_bar_at(p, f->to, l.right) ? BAR / 2 + 1 : 1);
    if (f->fate != FATE_ARRIVES)
        l.bottom = end_of_lost(p, f, down);
    if (f->fate != FATE_ARRIVES && is_between_nodes(p, a))
        l.right = least(most(l.right, l.left + HOP / 2), p->right);
    if (a->to > p->until && is_between_nodes(p, a)) { /* it is still on its way */
        l.right = least(l.right, l.left + 2 * HOP);
        l.bottom = l.top + down * LINE;
    } else if (a->to > p->until) {
        l.bottom = l.top + down * LINE / 2;
    }
    return l;
}

/* The point so many parts along an arrow. */
static struct box point_on(struct box a, int part, int parts)
{
    const int x = a.left + (a.right - a.left) * part / parts, y = a.top + (a.bottom - a.top) * part / parts;
    return (struct box){x - 3, y, x + 3, y, BY_ARROW};
}

static void put_arrow(struct picture *p, const struct arrow *a)
{
    const struct box l = line_of(p, a);
    const int dx = l.right - l.left, dy = l.bottom - l.top;
    const int length = most(1, most(abs(dx), abs(dy)) + least(abs(dx), abs(dy)) / 3);
    const int back_x = 8 * dx / length, back_y = 8 * dy / length, parts = least(16, 1 + dx / 3);
    SAY(p->t, "<path class=\"message [?thick ][?thin ]{}\"", a->is_main, is_between_nodes(p, a), arrow_colour(p, a));
    picture_put(p->t, " d=\"M% %L% %", (int[]){l.left, l.top, l.right, l.bottom});
    if (a->flight->fate != FATE_ARRIVES)
        text_add(p->t, "m-4 -4l8 8m0 -8l-8 8\"/>\n");
    else
        picture_put(p->t, "m% %L% %l% %\"/>\n",
                    (int[]){-back_x - back_y / 2, -back_y + back_x / 2, l.right, l.bottom, -back_x + back_y / 2,
                            -back_y - back_x / 2});
    SAY(p->t, "<circle class=\"solid {}\" cx=\"{}\" cy=\"{}\" r=\"1.5\"/>\n", arrow_colour(p, a), l.left, l.top);
    picture_take(p, (struct box){l.right - 4, l.bottom - 4, l.right + 4, l.bottom + 4, BY_WORDS});
    for (int i = 0; i < parts; i++) {
        const struct box from = point_on(l, i, parts), to = point_on(l, i + 1, parts);
        picture_take(p, (struct box){from.left, least(from.top, to.top), to.right, most(from.top, to.top), BY_ARROW});
    }
}

void picture_put_arrows(struct picture *p)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (shows_arrow(p, a))
            put_arrow(p, a);
}

/* --- labels ------------------------------------------------------------------------------------------------ */

struct label {
    const char *look, *words;
    unsigned avoids; /* enum taker */
    bool is_right;
};

/* Beside the point that is `along` pixels below or above the arrow's tail. */
static bool label_at(struct picture *p, struct box line, int along, struct label label)
{
    const int width = picture_width(label.words, label.look), height = most(1, abs(line.bottom - line.top));
    const int gap = LABEL_GAP + (line.right - line.left) * 9 / height; /* more beside a slanted line */
    const int y = line.top + (line.bottom - line.top) * along / height + 4;
    const int x = line.left + (line.right - line.left) * along / height + (label.is_right ? gap : -gap - width);
    return x >= MARGIN && picture_label(p, (struct box){x, y, x + width, y, label.avoids}, label.look, label.words);
}

/* To the left if there is room, and as near to the head as possible. Only an essential label may cross an arrow. */
static bool name_request(struct picture *p, const struct arrow *a, const char *look)
{
    const struct box l = line_of(p, a);
    const int tries = arrow_priority(p, a) == ESSENTIAL ? 4 : 2;
    struct label label = {look, arrow_words(p, a, 0), BY_ANY, false};
    for (int i = 0; i < tries; i++) {
        label.is_right = i % 2 == 1;
        label.avoids = i < 2 ? BY_ANY : BY_WORDS | BY_BAR;
        for (int along = abs(l.bottom - l.top) - 9; along > 0; along--)
            if (label_at(p, l, along, label))
                return true;
    }
    return false;
}

/* As near to the middle of one of the fan's arrows as possible, or to the end of a lost one. */
static bool label_fan(struct picture *p, const struct arrow *first, struct label label)
{
    for (const struct arrow *a = first; a < LIST_END(&p->arrows); a++) {
        if (!share_fan(p, first, a) || !shows_arrow(p, a))
            continue;
        const struct box l = line_of(p, a);
        const int height = abs(l.bottom - l.top), best = a->flight->fate == FATE_ARRIVES ? height / 2 : height;
        for (int far = 0; far <= best; far += 2)
            if ((best + far <= height && label_at(p, l, best + far, label)) || label_at(p, l, best - far, label))
                return true;
    }
    return false;
}

/* Where arrows stand close together, there may still be room behind the tail of one, on the other side of its lane. */
static bool label_tail(struct picture *p, const struct arrow *first, const char *look, const char *words)
{
    const int width = picture_width(words, look);
    for (const struct arrow *a = first; a < LIST_END(&p->arrows); a++) {
        const struct box l = line_of(p, a);
        const int y = l.bottom > l.top ? l.top - 9 : l.top + 18, left = least(l.left - width / 2, p->right - width);
        const struct box along = {most(MARGIN, left), y, l.left + width + LABEL_GAP, y, BY_ANY | BY_LANE};
        if (share_fan(p, first, a) && shows_arrow(p, a) && y > p->top && y <= p->bottom + 4 &&
            picture_label(p, along, look, words))
            return true;
    }
    return false;
}

static bool name_fan(struct picture *p, const struct arrow *first, const char *look)
{
    const bool prefers_right = is_reply(p, first) || first->flight->fate != FATE_ARRIVES;
    for (int brevity = 0; brevity < WORDINGS; brevity++) {
        const char *words = arrow_words(p, first, brevity);
        if (label_fan(p, first, (struct label){look, words, BY_ANY | BY_LANE, prefers_right}) ||
            label_fan(p, first, (struct label){look, words, BY_ANY | BY_LANE, !prefers_right}) ||
            label_tail(p, first, look, words))
            return true;
    }
    return false;
}

void picture_name_arrows(struct picture *p, enum priority priority)
{
    for (uint32_t i = p->arrows.n; i-- > 0 && !p->is_small;) {
        const struct arrow *a = &p->arrows.row[i];
        if (!begins_fan(p, a) || arrow_priority(p, a) != priority)
            continue;
        const char *look = picture_shortened(p,
                                             PHRASE("{}[? halo]", arrow_colour(p, a), !picture_causes(p)->is_focused));
        const bool is_named = is_between_nodes(p, a) ? name_fan(p, a, look) : name_request(p, a, look);
        const struct box l = line_of(p, a);
        if (!is_named && priority == ESSENTIAL)
            (void)picture_beside(p, l.right, l.bottom, picture_shortened(p, PHRASE("{} halo", arrow_colour(p, a))),
                                 arrow_words(p, a, WORDINGS - 1), true);
    }
}

/* --- room -------------------------------------------------------------------------------------------------- */

/* From the arrow before a request, or up to the arrow after a reply. Those of the same exchange do not count. */
static struct interval room_of_fan(const struct picture *p, const struct arrow *a)
{
    const bool is_right = is_reply(p, a) || a->flight->fate != FATE_ARRIVES;
    struct interval room = is_right ? (struct interval){a->from, NS_NEVER} : (struct interval){0, a->from};
    for (const struct arrow *other = p->arrows.row; other < LIST_END(&p->arrows); other++) {
        if (is_right && other->from >= a->to + SHORT_NS && other->from < room.to && !share_fan(p, a, other))
            room.to = other->from;
        if (!is_right && other->to <= a->from - SHORT_NS && other->to > room.from)
            room.from = other->to;
    }
    return room;
}

static void fan_needs(struct picture *p, const struct arrow *a)
{
    picture_need(p, (struct interval){a->from, a->to}, p->is_small ? HOP / 2 : HOP, IMPORTANT, WORDINGS - 1);
    for (int brevity = WORDINGS - 1; brevity > 0 && !p->is_small && begins_fan(p, a); brevity--) {
        const int width = picture_width(arrow_words(p, a, brevity), "") + 2 * LABEL_GAP;
        picture_need(p, room_of_fan(p, a), width, arrow_priority(p, a), brevity);
        if (a->from == p->instant[0].at && a->flight->fate == FATE_ARRIVES && picture_causes(p)->is_focused)
            p->lead_in = most(0, least(width - (p->left - MARGIN), (p->right - p->left) / 8));
    }
}

/* The label of a request needs room since the previous arrow to that lane. */
void picture_arrow_needs(struct picture *p)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++) {
        struct interval room = {0, a->to};
        if (shows_arrow(p, a) && is_between_nodes(p, a))
            fan_needs(p, a);
        if (!shows_arrow(p, a) || is_between_nodes(p, a))
            continue;
        for (const struct arrow *before = p->arrows.row; before < a; before++)
            room.from = before->flight->to == a->flight->to ? before->to : room.from;
        const int label = p->is_small ? 0 : picture_width(arrow_words(p, a, 0), arrow_colour(p, a));
        picture_need(p, room, label + 2 * LABEL_GAP, arrow_priority(p, a), 1);
    }
}
