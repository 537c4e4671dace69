/* SPDX-License-Identifier: MIT
 *
 * picture_content.c - chooses the events that the overview picture draws.
 *
 * A run that fails gets its most serious failure, the events that `explain` tells of it, and nothing later. A run that
 * holds gets its requests to stores. Faults and refused writes are drawn in both. Polls, grants and successful renewals
 * get no arrow unless they are the failure, because the bars already say who has the lock. A focused picture gets only
 * the messages of causes.h, and nothing but faults from before its earliest cause.
 */
#include "reports/page/picture_part.h"

#include "model/plan/internal_events.h"
#include "reports/page/conflict.h"
#include "reports/text/line.h"
#include "reports/verdict/outcome.h"
#include "scenarios/src/analysis/responsible.h"
#include "scenarios/src/analysis/steps.h"

enum { LOSSES = 2 };

static uint32_t number_of(const struct picture *p, const struct record *r)
{
    return (uint32_t)(r - p->line.h.records) + 1;
}

/* One request can make several records, such as a row lock and then an update. They follow each other. */
static bool is_same_request(const struct history *h, uint32_t first, uint32_t later)
{
    if (first == 0 || later < first || later > h->n_records)
        return false;
    const struct record *a = history_record(h, first), *b = history_record(h, later);
    return a == b ||
           (a->at == b->at && history_lane(h, a) == history_lane(h, b) && (b->cause == a->cause || b->cause >= first));
}

bool picture_tells(const struct picture *p, uint32_t record)
{
    const uint8_t *part = p->knowledge->part;
    const struct record *r = record == 0 ? NULL : history_record(&p->line.h, record);
    if (picture_in_conflict(p, record))
        return true;
    if (r != NULL && r->at < picture_causes(p)->since && !record_begins_fault(r))
        return false;
    return part == NULL || (record != 0 && part[record] >= PART_TOLD);
}

bool picture_has_pin(const struct picture *p, enum pin_kind kind, ns at, uint16_t lane)
{
    for (uint32_t i = 0; i < p->pins.n && p->pins.row[i].kind <= PIN_EARLIER; i++)
        if (p->pins.row[i].kind == kind && p->pins.row[i].at == at && p->pins.row[i].lane == lane)
            return true;
    return false;
}

/* --- pins -------------------------------------------------------------------------------------------------- */

static void add_pin(struct picture *p, struct pin pin)
{
    if (pin.lane != NONE16 && !lane_is_of_leaders(&p->line, &p->line.h.lanes[pin.lane]))
        *LIST_ADD(&p->line.h.arena, &p->pins) = pin;
}

static void pin_record(struct picture *p, const struct record *r, enum pin_kind kind)
{
    add_pin(p, (struct pin){r->at, r, history_lane(&p->line.h, r), (uint8_t)kind, NULL});
}

/* A failure that is no event stands on the lane of what it is about, or else on the last lane. */
static uint16_t lane_of_failure(const struct picture *p, const struct record *r)
{
    const struct history *h = &p->line.h;
    uint16_t lane = r == NULL ? NONE16 : history_lane(h, r);
    if (lane == NONE16 && p->failure != NULL)
        lane = history_name(h, p->failure->resource)->lane;
    if (lane != NONE16 && lane_is_of_leaders(&p->line, &h->lanes[lane]))
        lane = p->failure == NULL ? NONE16 : history_name(h, p->failure->node)->lane;
    if (lane == NONE16 && picture_causes(p)->has_ends)
        lane = picture_causes(p)->end[1].lane;
    for (uint16_t i = (uint16_t)h->n_lanes; lane == NONE16 && i-- > 0;)
        lane = picture_hides(p, i) ? NONE16 : i;
    return lane;
}

/* A deadlock is complete when its last thread begins to wait. */
static bool pin_deadlock(struct picture *p)
{
    const struct causes *c = picture_causes(p);
    for (const struct reason_bar *b = c->bars.row; b < LIST_END(&c->bars); b++)
        if (b->kind == REASON_BLOCKED && b->from == c->until) {
            p->until = b->from;
            add_pin(p, (struct pin){b->from, NULL, b->lane, PIN_FAILURE, NULL});
            return true;
        }
    return false;
}

static void pin_failure(struct picture *p)
{
    const struct history *h = &p->line.h;
    const struct violation *v = p->knowledge->failure != NULL ? p->knowledge->failure : most_serious_failure(h->run);
    if (v == NULL && outcome_false_always(h->run) == NULL)
        return;
    p->failure = v;
    if (pin_deadlock(p))
        return;
    p->until = v != NULL ? v->at : outcome_false_always(h->run)->at;
    const struct record *r = v == NULL || v->record == 0 ? NULL : history_record(h, v->record);
    const bool is_event = r != NULL && !rule_waits(v->invariant) && v->invariant < INVARIANTS &&
                          (v == p->knowledge->failure || !(RULES_OF_RESULTS >> v->invariant & 1));
    add_pin(p,
            (struct pin){is_event ? r->at : p->until, is_event ? r : NULL, lane_of_failure(p, r), PIN_FAILURE, NULL});
    if (is_event && v->other != 0 && v->other != v->record)
        pin_record(p, history_record(h, v->other), PIN_EARLIER);
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        p->until = pin->at > p->until ? pin->at : p->until;
}

static bool has_error(const struct picture *p, const struct record *r, enum error error)
{
    return r->verb == V_REFUSES && field_name(r, REFUSES_VALUE) == p->line.h.plan->error_name[error];
}

static bool is_poll(const struct picture *p, const struct record *r)
{
    return has_error(p, r, ERR_REFUSED) && (r->tag[REFUSES_OF] == TAG_NONE || p->line.polls[number_of(p, r) - 1]);
}

/* Whether the lane has the user's data or jobs, and not the inner state of a lock. */
static bool has_data(const struct picture *p, uint16_t lane)
{
    const struct history *h = &p->line.h;
    const bool of_lock = picture_lane_is(p, lane, LANE_TABLE) &&
                         h->plan->tables[h->lanes[lane].index].kind == TABLE_PLAIN &&
                         timeline_is_protocols(&p->line, lane);
    return (picture_is_storage(p, lane) || picture_lane_is(p, lane, LANE_QUEUE)) && !of_lock && !picture_hides(p, lane);
}

/* A queue refuses each heartbeat of a zombie, so its refusals count only if the failure depends on them. */
static bool is_refusal(const struct picture *p, const struct record *r)
{
    const struct causes *c = picture_causes(p);
    const bool is_about_grants = c->bars.n > 0 && c->bars.row[0].kind == REASON_HOLD;
    if (is_about_grants && !(r->verb == V_REFUSES && has_error(p, r, ERR_STALE_TOKEN)))
        return false;
    if (picture_lane_is(p, history_lane(&p->line.h, r), LANE_QUEUE) && !picture_tells(p, number_of(p, r)))
        return false;
    return r->verb == V_REFUSES && !is_poll(p, r) && !timeline_folds(&p->line, number_of(p, r)) &&
           !line_is_detail(p->line.h.plan, r) && has_data(p, history_lane(&p->line.h, r));
}

/* How clearly an event shows a safeguard at work. 0: not at all. */
static int prevention(const struct picture *p, const struct record *r)
{
    if (is_refusal(p, r))
        return has_error(p, r, ERR_STALE_TOKEN) ? 5 : has_error(p, r, ERR_REFUSED) ? 1 : 3;
    if (r->verb == V_REPEATS)
        return 4;
    return r->verb == V_FAILED && r->object == p->line.h.plan->error_name[ERR_LEASE_LOST] ? 2 : 0;
}

/* Of the updates that match no row, the last is taken, because workers often compete for a row when they start. */
static void pin_prevention(struct picture *p)
{
    const struct history *h = &p->line.h;
    const struct record *best = NULL;
    int highest = 0;
    for (const struct record *r = h->records; r < h->records + h->n_records; r++) {
        const int its = prevention(p, r);
        best = its > highest || (its == 1 && highest == 1) ? r : best;
        highest = most(highest, its);
    }
    if (best != NULL)
        pin_record(p, best, PIN_PREVENTED);
}

/* The event names both ends in one text, so its fault says who they are. */
static void pin_reset(struct picture *p, const struct record *r)
{
    const struct history *h = &p->line.h;
    const struct sim_plan *sim = h->plan->sim;
    const struct fault_plan *f = sim->faults, *end = f + sim->n_faults;
    while (f < end && (f->kind != FAULT_RESET || f->text != r->field[RESETS_VALUE]))
        f++;
    for (uint32_t i = 0; f < end && i < f->a.n; i++)
        add_pin(p, (struct pin){r->at, r, history_name(h, sim->processes[sim->ids[f->a.first + i]].name)->lane,
                                PIN_FAULT, NULL});
}

/* If the failure is the loss of a write, other losses would distract, and the earlier pin is its acknowledgement. */
static void pin_losses(struct picture *p)
{
    const struct history *h = &p->line.h;
    uint32_t own = 0;
    while (own < p->line.n_losses && !picture_in_conflict(p, p->line.losses[own].gone) &&
           !picture_in_conflict(p, p->line.losses[own].told))
        own++;
    const bool is_failure = own < p->line.n_losses;
    for (uint32_t i = is_failure ? own : 0; i < p->line.n_losses && i < (is_failure ? own + 1 : LOSSES); i++) {
        const struct loss *l = &p->line.losses[i];
        ns told = history_record(h, l->told)->at, gone = l->gone == 0 ? told : history_record(h, l->gone)->at;
        if (!is_failure && (l->write->acknowledged != 0 || l->told_lane != l->gone_lane || gone - told >= SHORT_NS))
            add_pin(p, (struct pin){told, NULL, l->told_lane, PIN_TOLD, l});
        add_pin(p, (struct pin){gone, NULL, l->gone_lane, PIN_GONE, l});
    }
}

static bool is_noted(const struct picture *p, const struct record *r)
{
    const struct history *h = &p->line.h;
    if (is_last_lead_renewal(r, h->records + h->n_records)) /* a caption names a better cause */
        return !picture_causes(p)->is_focused || (p->failure != NULL && picture_causes(p)->caption == NULL);
    if (picture_causes(p)->is_focused && (r->verb == V_FAILED || r->verb == V_DECIDES)) /* bars say both */
        return false;
    if (picture_hides(p, history_lane(h, r)) || timeline_folds(&p->line, number_of(p, r)) ||
        !picture_tells(p, number_of(p, r)))
        return false;
    if (r->verb == V_FAILED) /* nothing else shows that a request went unanswered */
        return p->knowledge->part != NULL && h->plan->n_sends == 0 && r->object == h->plan->error_name[ERR_TIMEOUT];
    if (r->verb == V_UNDOES)
        return field_name(r, UNDOES_WHY) != h->plan->why_undone[UNDO_ROLLBACK];
    return r->verb == V_EFFECTS || r->verb == V_REPEATS || r->verb == V_DECIDES || r->verb == V_SWITCHES_OFF;
}

/* The label of a node's message says itself what befell it. */
static void pin_fault_of_message(struct picture *p, const struct record *r)
{
    const uint16_t lane = history_name(&p->line.h, r->object)->lane;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (a->flight->fault == number_of(p, r) && (flight_is_of_nodes(&p->line, a->flight) || a->words != NULL))
            return;
    if (picture_draws_fault(p, number_of(p, r), lane, r->at))
        add_pin(p, (struct pin){r->at, r, lane, PIN_FAULT, NULL});
}

static void pin_fault(struct picture *p, const struct record *r)
{
    const ns to = moves_clock(r->verb) ? NS_NEVER : r->at;
    if (picture_draws_fault(p, number_of(p, r), history_lane(&p->line.h, r), to))
        pin_record(p, r, PIN_FAULT);
}

static void pin_event(struct picture *p, const struct record *r)
{
    const struct fault_row *fault = fault_of_verb(r->verb);
    for (uint32_t i = 0; i < p->pins.n && p->pins.row[i].kind <= PIN_EARLIER; i++)
        if (p->pins.row[i].record == r)
            return;
    if (r->verb == V_RESETS)
        pin_reset(p, r);
    else if (fault != NULL && fault->hits == HITS_MESSAGE && !(fault->traits & KIND_BAR))
        pin_fault_of_message(p, r);
    else if (fault != NULL && !(fault->traits & KIND_BAR))
        pin_fault(p, r);
    else if (is_refusal(p, r) && r->at >= picture_causes(p)->since)
        pin_record(p, r, PIN_REFUSAL);
    else if (is_noted(p, r))
        pin_record(p, r, PIN_NOTE);
}

/* A write that is refused after the failure is still drawn. But random faults go on causing them for the whole run. */
static void extend_to_refused_writes(struct picture *p)
{
    const struct history *h = &p->line.h;
    for (const struct record *r = h->records; r < h->records + h->n_records && h->run->c->n_random_lines == 0; r++)
        if (r->at > p->until && is_refusal(p, r) && picture_is_storage(p, history_lane(h, r)))
            p->until = r->at;
}

/* --- arrows ------------------------------------------------------------------------------------------------ */

/* Answers and pings are left out. */
static bool matters_to_replica(const struct history *h, const struct flight *f)
{
    const struct record *sent = f->a == 0 ? NULL : history_record(h, f->a);
    return sent != NULL && (sent->verb == V_SHIPS || (history_client(h, sent) != NONE16 && sent->verb != V_RECEIVES &&
                                                      f->what != h->plan->what[WHAT_PING]));
}

static bool is_routine(const struct picture *p, const struct record *r)
{
    return r->verb == V_GRANTS || r->verb == V_QUEUES || r->verb == V_EXTENDS || is_poll(p, r);
}

static bool is_told_request(const struct picture *p, const struct flight *f)
{
    const struct history *h = &p->line.h;
    bool told = false;
    if (!has_data(p, f->to) || (picture_lane_is(p, f->to, LANE_REPLICA) && !matters_to_replica(h, f)) ||
        (h->plan->n_transactions > 0 && f->what == h->plan->what[WHAT_BEGIN]) || p->line.polls[f->b - 1])
        return false;
    for (uint32_t i = f->b; is_same_request(h, f->b, i); i++) {
        if (is_routine(p, history_record(h, i)))
            return false;
        told = told || picture_tells(p, i);
    }
    return told;
}

/* The first lost message is drawn in any case, because it may be the only sign of its fault. */
static bool has_lost_arrow(const struct picture *p)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (a->flight->fate != FATE_ARRIVES)
            return true;
    return false;
}

/* One lost or late message between two lanes stands for its retries. */
static bool repeats_fault(const struct picture *p, const struct flight *f)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (a->flight->fate == f->fate && (a->flight->fault != 0) == (f->fault != 0) && a->flight->from == f->from &&
            a->flight->to == f->to)
            return true;
    return false;
}

static bool has_later_request(const struct picture *p, const struct flight *f)
{
    const struct flight *end = p->line.all_flights + p->line.n_all_flights;
    for (const struct flight *later = f + 1; later < end && later->at <= p->until; later++)
        if (later->from == f->from && later->to == f->to)
            return true;
    return false;
}

/* Without an explanation, the last request of a node stands for all that it made. */
static bool is_request_in_focus(const struct picture *p, const struct flight *f)
{
    if (!picture_causes(p)->has_ends || flight_is_of_nodes(&p->line, f) || f->fate != FATE_ARRIVES || f->at > p->until)
        return false;
    return is_told_request(p, f) && (p->knowledge->part != NULL || !has_later_request(p, f));
}

static bool is_worth_an_arrow(const struct picture *p, const struct flight *f)
{
    if (picture_causes(p)->is_focused)
        return is_request_in_focus(p, f);
    if (flight_is_of_nodes(&p->line, f))
        return picture_tells(p, f->a) || picture_tells(p, f->fault) ||
               (f->fate != FATE_ARRIVES && picture_tells(p, f->b));
    if (f->fate != FATE_ARRIVES)
        return !repeats_fault(p, f) && (picture_tells(p, f->b) || !has_lost_arrow(p));
    return (f->fault != 0 && !repeats_fault(p, f)) || is_told_request(p, f);
}

/* A slow service has a request at once, and acts on it late. So does a table in which the request waits for a lock. */
static struct arrow arrow_of(const struct picture *p, const struct flight *f)
{
    const struct history *h = &p->line.h;
    const bool of_nodes = flight_is_of_nodes(&p->line, f);
    const bool is_request = !of_nodes && f->fate == FATE_ARRIVES && !picture_lane_is(p, f->to, LANE_CLIENT);
    struct arrow a = {
        .flight = f, .from = f->sent, .to = is_request ? history_record(h, f->b)->at : f->at, .colour_of = f->from};
    if (!of_nodes && f->fault == 0 && a.to - a.from < SHORT_NS)
        a.from = a.to;
    for (uint32_t i = f->b; is_request && is_same_request(h, f->b, i); i++) {
        const struct record *r = history_record(h, i);
        a.is_main |= picture_main_pin(p) != NULL && picture_main_pin(p)->record == r;
        a.is_earlier |= p->pins.n > 1 && p->pins.row[1].kind == PIN_EARLIER && p->pins.row[1].record == r &&
                        r->verb != V_GRANTS;
        a.is_refused |= is_refusal(p, r);
    }
    return a;
}

static const struct cause_message *cause_of(const struct picture *p, uint32_t flight)
{
    const struct causes *c = picture_causes(p);
    for (const struct cause_message *m = c->messages.row; m < LIST_END(&c->messages); m++)
        if (m->flight == flight)
            return m;
    return NULL;
}

static void find_arrows(struct picture *p)
{
    for (uint32_t i = 0, unfolded = 0; i < p->line.n_all_flights; i++) {
        const struct flight *f = &p->line.all_flights[i];
        const struct cause_message *cause = cause_of(p, i);
        if (unfolded < p->line.n_flights && p->line.flights[unfolded].b == f->b && p->line.flights[unfolded].a == f->a)
            unfolded++;
        else if (cause == NULL)
            continue;
        struct arrow a = arrow_of(p, f);
        if (cause != NULL && picture_lane_is(p, f->to, LANE_CLIENT)) {
            a.from = f->sent;
            a.to = cause->taken;
            a.colour_of = cause->serves != NONE16 ? cause->serves : f->from;
        }
        if (f->what == p->line.h.plan->error_name[ERR_UNREACHABLE] && !flight_is_of_nodes(&p->line, f))
            continue; /* it comes from a node that is down, and the lost request says the same */
        const bool is_wanted = cause != NULL || a.is_main || a.is_earlier ||
                               (a.is_refused && a.to >= picture_causes(p)->since) || is_worth_an_arrow(p, f);
        if (f->from != f->to && !picture_hides(p, f->from) && !picture_hides(p, f->to) && a.from <= p->until &&
            (a.to <= p->until || f->fault != 0 || cause != NULL) && is_wanted)
            *LIST_ADD(&p->line.h.arena, &p->arrows) = a;
    }
}

/* In a deadlock, an arrow leads from each waiting node to the holder of what it wants. */
static void add_wants(struct picture *p)
{
    const struct causes *c = picture_causes(p);
    for (const struct reason_bar *b = c->bars.row; b < LIST_END(&c->bars); b++) {
        struct flight *f = b->wants == NULL ? NULL : arena_alloc(&p->line.h.arena, sizeof *f);
        if (f == NULL)
            continue;
        *f = (struct flight){.sent = b->from, .at = b->from, .from = b->lane, .to = b->holder};
        *LIST_ADD(&p->line.h.arena, &p->arrows) = (struct arrow){f, b->from, b->from, true, .words = b->wants};
    }
}

static void mark_used_lanes(struct picture *p)
{
    const struct causes *c = picture_causes(p);
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        p->lane_y[a->flight->from] = p->lane_y[a->flight->to] = 1;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        p->lane_y[pin->lane] = 1;
    for (const struct reason_bar *b = c->bars.row; b < LIST_END(&c->bars); b++)
        p->lane_y[b->lane] = 1;
    for (int i = 0; i < 2 && c->has_ends; i++)
        p->lane_y[c->end[i].lane] = 1;
}

static bool has_arrow_stopped_by(const struct picture *p, const struct span *closed)
{
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (timeline_stops(&p->line, closed, a->flight))
            return true;
    return false;
}

/* A closed link shows by the first message that it stops between two lanes of the picture. */
static void add_first_stopped_message(struct picture *p, const struct span *closed)
{
    for (const struct flight *f = p->line.all_flights; f < p->line.all_flights + p->line.n_all_flights; f++)
        if (timeline_stops(&p->line, closed, f) && f->sent >= picture_causes(p)->since && f->at <= p->until &&
            p->lane_y[f->from] != 0 && p->lane_y[f->to] != 0) {
            *LIST_ADD(&p->line.h.arena, &p->arrows) = arrow_of(p, f);
            return;
        }
}

void picture_choose(struct picture *p)
{
    const struct history *h = &p->line.h;
    const struct causes *c = picture_causes(p);
    p->until = NS_NEVER;
    pin_failure(p);
    if (p->pins.n == 0 && h->run->verdict == VERDICT_HOLDS && h->run->judgement.severity < SEVERITY_HARM)
        pin_prevention(p);
    if (p->until == NS_NEVER && c->is_focused)
        p->until = p->pins.n > 0 && p->pins.row[0].at > c->until ? p->pins.row[0].at : c->until;
    extend_to_refused_writes(p);
    pin_losses(p);
    find_arrows(p);
    add_wants(p);
    mark_used_lanes(p);
    for (const struct span *b = p->line.bars; c->is_focused && b < p->line.bars + p->line.n_bars; b++)
        if (b->lane == NONE16 && picture_tells(p, b->first) && !has_arrow_stopped_by(p, b))
            add_first_stopped_message(p, b);
    for (const struct record *r = h->records; r < h->records + h->n_records && r->at <= p->until; r++)
        pin_event(p, r);
    mark_used_lanes(p);
}
