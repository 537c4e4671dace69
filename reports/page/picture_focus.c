/* SPDX-License-Identifier: MIT
 *
 * picture_focus.c - chooses the bars of the overview picture.
 *
 * A focused picture (causes.h) keeps the leaderships of its two ends, the faults, and what `explain` tells from the
 * earliest cause on. It gains the reason bars. In every picture, a fault gets a column of its own: if a node sends a
 * message and crashes in the same instant, the crash is drawn just after the message.
 */
#include "reports/page/picture_part.h"

bool picture_draws_fault(struct picture *p, uint32_t record, uint16_t lane, ns to)
{
    const bool is_needed = p->knowledge->part != NULL && picture_tells(p, record);
    const bool overlaps = to >= picture_causes(p)->since;
    const bool has_lane = lane == NONE16 || p->lane_y[lane] != 0;
    if (!picture_causes(p)->is_focused || (has_lane && (is_needed || overlaps)) || (is_needed && overlaps))
        return true;
    if (p->undrawn.n == 0 || p->undrawn.row[p->undrawn.n - 1] != record)
        *LIST_ADD(&p->line.h.arena, &p->undrawn) = record;
    return false;
}

/* Besides those of the ends, only a leadership matters that a crash has cut short since the earliest cause. */
static bool is_leadership_before_crash(const struct picture *p, const struct span *b)
{
    for (const struct conflict_end *end = picture_causes(p)->end; end < picture_causes(p)->end + 2; end++)
        if (end->record != 0 && end->lane == b->lane && history_record(&p->line.h, end->record)->at == b->from)
            return false;
    for (const struct span *down = p->line.bars; down < p->line.bars + p->line.n_bars; down++)
        if (down->kind == SPAN_DOWN && down->lane == b->lane && down->from == b->to)
            return b->to >= picture_causes(p)->since && b->to <= p->until && p->lane_y[b->lane] != 0;
    return false;
}

static bool is_in_focus(const struct picture *p, const struct span *b)
{
    const struct causes *c = picture_causes(p);
    if (!c->is_focused)
        return b->kind != SPAN_WAITS || c->caption == NULL;
    if (b->kind == SPAN_LEADS)
        return is_leadership_before_crash(p, b);
    const bool is_of_lock = b->kind == SPAN_HOLDS && b->to > c->since;
    const bool has_use = p->lane_y[b->lane] != 0 && b->first != 0 && picture_tells(p, b->first);
    return c->has_ends && b->kind != SPAN_WAITS && (is_of_lock || has_use);
}

static bool is_chosen(struct picture *p, const struct span *b)
{
    const bool is_area = b->lane == NONE16 || lane_is_of_leaders(&p->line, &p->line.h.lanes[b->lane]);
    if (is_area || b->kind == SPAN_MARK || b->kind == SPAN_ACTS || picture_hides(p, b->lane) || b->from > p->until)
        return false;
    return bar_is_fault(b) ? picture_draws_fault(p, b->first, b->lane, b->to) : is_in_focus(p, b);
}

/* A leader whose program ends at the failure gets a bar too: the picture stretches that last moment. */
static struct span span_of_leader(const struct picture *p, const struct conflict_end *end)
{
    const struct record *r = history_record(&p->line.h, end->record);
    return (struct span){.from = r->at,
                         .to = end->leads_until,
                         .token = field_value(r, TAKES_LEAD_TERM),
                         .first = end->record,
                         .last = NONE32,
                         .of = NONE16,
                         .lane = end->lane,
                         .who = end->lane,
                         .kind = SPAN_LEADS};
}

static struct span span_of_reason(const struct picture *p, uint32_t index)
{
    const struct reason_bar *b = &picture_causes(p)->bars.row[index];
    return (struct span){.from = b->from,
                         .to = b->to,
                         .id = index,
                         .first = b->record,
                         .last = NONE32,
                         .key = index,
                         .of = NONE16,
                         .lane = b->lane,
                         .who = b->lane,
                         .kind = SPAN_REASON};
}

/* --- a column for each fault ------------------------------------------------------------------------------- */

/* When the last arrow leaves that the node sent before it stopped; -1: none does. A quick request is drawn at its
 * arrival, which may be a moment after the fault has begun. */
static ns last_departure(struct picture *p, const struct span *fault)
{
    ns last = -1;
    for (struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++) {
        const bool was_sent_before = a->flight->a != 0 ? a->flight->a < fault->first : a->flight->sent <= fault->from;
        if (a->flight->from != fault->lane || !was_sent_before)
            continue;
        if (a->from + 2 >= fault->to)
            a->from = a->flight->sent;
        last = a->from > last ? a->from : last;
    }
    return last;
}

static bool has_event_at_start(const struct picture *p, const struct span *fault)
{
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        if (pin->lane == fault->lane && pin->at == fault->from && pin->record != NULL &&
            pin->record < history_record(&p->line.h, fault->first))
            return true;
    for (const struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++)
        if (b->lane == fault->lane && b->from == fault->from && b->first < fault->first &&
            (b->kind == SPAN_LEADS || b->kind == SPAN_VOTES ||
             (b->kind == SPAN_REASON && picture_reason(p, b)->kind != REASON_SILENCE)))
            return true;
    return false;
}

static void give_column(struct picture *p, struct span *fault)
{
    if (fault->kind == SPAN_DOWN && fault->last != 0 && fault->to - fault->from > 2)
        fault->to--; /* before what the node does when it starts */
    ns last = last_departure(p, fault);
    if (last < fault->from && has_event_at_start(p, fault))
        last = fault->from;
    if (last < fault->from || last + 1 >= fault->to)
        return;
    for (struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++)
        if (b->lane == fault->lane && b->to == fault->from &&
            (b->kind == SPAN_LEADS || b->kind == SPAN_VOTES || b->kind == SPAN_REASON))
            b->to = last + 1;
    fault->from = last + 1;
    p->until = p->until == last ? last + 1 : p->until;
}

void picture_choose_bars(struct picture *p)
{
    struct timeline *t = &p->line;
    const struct causes *c = picture_causes(p);
    struct span *chosen = arena_alloc(&t->h.arena, (t->n_bars + c->bars.n + 2) * sizeof *chosen);
    uint32_t n = 0;
    for (uint32_t i = 0; chosen != NULL && i < t->n_bars; i++)
        if (is_chosen(p, &t->bars[i]))
            chosen[n++] = t->bars[i];
    for (uint32_t i = 0; chosen != NULL && i < c->bars.n; i++)
        chosen[n++] = span_of_reason(p, i);
    for (uint32_t i = 0; chosen != NULL && c->has_ends && i < 2; i++)
        if (history_record(&t->h, c->end[i].record)->verb == V_TAKES_LEAD)
            chosen[n++] = span_of_leader(p, &c->end[i]);
    t->n_bars = n;
    if (chosen == NULL)
        return;
    t->bars = chosen;
    for (struct span *b = t->bars; b < t->bars + n; b++)
        if (b->kind == SPAN_DOWN || b->kind == SPAN_PAUSED || b->kind == SPAN_SUSPENDED)
            give_column(p, b);
    timeline_sort_bars(t);
}
