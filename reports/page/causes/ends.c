/* SPDX-License-Identifier: MIT
 *
 * ends.c - finds the two ends of a conflict, and has their causes collected: see causes.h.
 */
#include "reports/page/causes/causes_part.h"

#include "model/plan/internal_events.h"

static ns time_of_first_fault(const struct history *h)
{
    for (const struct record *r = h->records; r < h->records + h->n_records; r++)
        if (record_begins_fault(r))
            return r->at;
    return 0;
}

static const struct span *first_overlap(const struct timeline *t)
{
    const ns since = time_of_first_fault(&t->h);
    for (const struct span *b = t->bars; b != NULL && b < t->bars + t->n_bars; b++)
        if (b->kind == SPAN_LEADERS && b->to > b->from && b->to > since)
            return b;
    return NULL;
}

bool has_two_leaders_in_turn(const struct timeline *t)
{
    const struct span *first = NULL;
    for (const struct span *b = t->bars; b != NULL && b < t->bars + t->n_bars; b++) {
        if (b->kind == SPAN_LEADS && first != NULL && first->lane != b->lane)
            return true;
        first = b->kind == SPAN_LEADS ? b : first;
    }
    return false;
}

void add_reason_bar(struct cause_search *w, struct reason_bar bar)
{
    if (bar.lane != NONE16 && bar.from <= bar.to)
        *LIST_ADD(w->arena, &w->out->bars) = bar;
}

/* --- the ends ---------------------------------------------------------------------------------------------- */

/* The side of the node's last `lead` up to this record. Its record is 0 if there is none. */
static struct side leader_before(const struct cause_search *w, name_id node, uint32_t record)
{
    for (uint32_t i = record; i > 0; i--)
        if (step_record(w->s, i)->verb == V_TAKES_LEAD && node_at(w->s, i) == node && w->s->step_of[i - 1] != 0)
            return side_of_step(w->s, i, w->s->step_of[i - 1]);
    return (struct side){0};
}

static struct side leader_behind(const struct cause_search *w, uint32_t record)
{
    const uint32_t step = record == 0 ? 0 : w->s->step_of[record - 1];
    return step == 0 ? (struct side){0} : leader_before(w, step_node(w->s, step), record);
}

/* A leader whose lease is over can still make a stale write. Then the ends are the elections of both writers. */
static void find_sides_of_failure(struct cause_search *w)
{
    const struct violation *v = w->k->failure;
    w->last = w->x->broke_after;
    w->side[0] = w->x->side[0];
    w->side[1] = w->x->side[1];
    if (w->side[0].record != 0 || v == NULL || rule_waits(v->invariant))
        return;
    const struct side one = leader_behind(w, v->record), other = leader_behind(w, v->other);
    w->side[0] = one.record < other.record ? one : other;
    w->side[1] = one.record < other.record ? other : one;
}

static void find_sides_of_takeover(struct cause_search *w)
{
    const ns since = time_of_first_fault(&w->t->h);
    for (uint32_t i = 1, earlier = 0; i <= w->s->n_records; i++) {
        if (step_record(w->s, i)->verb != V_TAKES_LEAD)
            continue;
        if (earlier != 0 && node_at(w->s, earlier) != node_at(w->s, i) && time_of(w, i) >= since) {
            w->side[0] = leader_before(w, node_at(w->s, earlier), earlier);
            w->side[1] = leader_before(w, node_at(w->s, i), i);
            w->last = i;
            w->out->until = time_of(w, i);
            return;
        }
        earlier = i;
    }
}

static void find_sides_of_overlap(struct cause_search *w, const struct span *overlap)
{
    uint32_t record = overlap->first;
    while (record < w->s->n_records && time_of(w, record + 1) == overlap->from)
        record++;
    const struct side one = leader_before(w, w->t->h.lanes[overlap->who].name, record);
    const struct side other = leader_before(w, w->t->h.lanes[overlap->key].name, record);
    w->side[0] = one.record < other.record ? one : other;
    w->side[1] = one.record < other.record ? other : one;
    w->last = w->side[1].record;
    w->out->until = overlap->last != 0 ? overlap->to : overlap->from;
}

/* The end of the lease that a leader had at the failure; 0: it had none, or did not keep it to its end. */
static ns lease_end_of(const struct cause_search *w, const struct side *side)
{
    const name_id node = node_at(w->s, side->record);
    for (uint32_t i = side->record + 1; i <= w->s->n_records; i++) {
        const struct record *r = step_record(w->s, i);
        if (r->actor != node && node_at(w->s, i) != node)
            continue;
        if (r->verb == V_LOSES_LEAD)
            return r->at;
        if (r->verb == V_RESIGNS || r->verb == V_CRASHES || (r->verb == V_RENEWS_LEAD && i > w->last))
            break;
    }
    return 0;
}

static ns end_of_leadership(const struct cause_search *w, const struct side *side)
{
    const name_id node = node_at(w->s, side->record);
    const uint32_t last = w->x != NULL ? w->last : w->s->n_records;
    for (uint32_t i = side->record + 1; i <= last; i++) {
        const struct record *r = step_record(w->s, i);
        if (r->verb == V_FREES && r->object == node && is_of_leadership(w->s->p, r))
            return r->at;
    }
    return NS_NEVER;
}

/* The boxes of a log show a mistake of Raft or Multi-Paxos better than the last votes do. */
static bool has_logs(const struct knowledge *k)
{
    for (const struct known_row *row = k->rows.row; row < LIST_END(&k->rows); row++)
        for (const struct known *v = row->values.row; v < LIST_END(&row->values); v++)
            if (v->entries.n > 0)
                return true;
    return false;
}

static bool take_ends(struct cause_search *w)
{
    if (w->side[0].record == 0 || w->side[0].record == w->side[1].record)
        return false;
    if (step_record(w->s, w->side[0].record)->verb == V_DECIDES && has_logs(w->k))
        return false;
    for (int i = 0; i < 2; i++) {
        const struct side *side = &w->side[i];
        w->out->end[i] = (struct conflict_end){side->record, lane_of_node(w, node_at(w->s, side->record)),
                                               end_of_leadership(w, side), lease_end_of(w, side)};
    }
    return w->out->end[0].lane != NONE16 && w->out->end[1].lane != NONE16;
}

/* --- all of it --------------------------------------------------------------------------------------------- */

static ns earliest_cause(const struct cause_search *w)
{
    ns since = NS_NEVER;
    for (int i = 0; i < 2 && w->out->has_ends; i++)
        since = step_at(w->s, w->side[i].step)->began < since ? step_at(w->s, w->side[i].step)->began : since;
    for (const struct cause_message *m = w->out->messages.row; m < LIST_END(&w->out->messages); m++)
        since = w->t->all_flights[m->flight].sent < since ? w->t->all_flights[m->flight].sent : since;
    for (const struct reason_bar *b = w->out->bars.row; b < LIST_END(&w->out->bars); b++)
        since = b->from < since ? b->from : since;
    return since;
}

void causes_find(struct knowledge *k, const struct timeline *t, const struct steps *s, const struct explanation *x)
{
    struct cause_search w = {.out = &k->causes, .arena = &k->arena, .k = k, .t = t, .s = s, .x = x};
    if (s->p->native != NULL) /* the steps of a node in C cannot be seen */
        return;
    if (x != NULL)
        find_sides_of_failure(&w);
    else if (first_overlap(t) != NULL)
        find_sides_of_overlap(&w, first_overlap(t));
    else
        find_sides_of_takeover(&w);
    w.out->is_focused = w.out->has_ends = take_ends(&w);
    if (w.out->has_ends) {
        find_cause_messages(&w);
        find_decision_bars(&w);
        find_promise_bars(&w);
    } else if (x != NULL) {
        find_deadlock(&w);
        find_two_holders(&w);
    }
    if (x != NULL)
        find_prevented_steps(&w);
    w.out->since = w.out->is_focused ? earliest_cause(&w) : 0;
    const char *caption = kept_words(&w, cause_caption(&w));
    w.out->caption = caption != NULL && *caption != '\0' ? caption : NULL;
}
