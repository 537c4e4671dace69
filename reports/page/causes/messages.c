/* SPDX-License-Identifier: MIT
 *
 * messages.c - the messages that the two ends of a conflict acted on, and those that they missed: see causes.h.
 *
 * The search is breadth-first. It takes the messages that each end acted on, then those that their senders acted on,
 * and so on. A level is taken whole or not at all, so that the two sides of the picture can be compared.
 */
#include "reports/page/causes/causes_part.h"

#include "reports/text/template.h"

enum { MESSAGES_MAX = 12, LEVELS_MAX = 4, MISSED_MAX = 3 };

/* --- messages ---------------------------------------------------------------------------------------------- */

static bool has_flight(const struct causes *c, uint32_t flight)
{
    for (const struct cause_message *m = c->messages.row; m < LIST_END(&c->messages); m++)
        if (m->flight == flight)
            return true;
    return false;
}

static void add_flight(struct cause_search *w, uint32_t flight, ns taken, uint16_t serves)
{
    if (!has_flight(w->out, flight) && w->t->all_flights[flight].from != w->t->all_flights[flight].to)
        *LIST_ADD(w->arena, &w->out->messages) = (struct cause_message){flight, taken, serves};
}

/* Adds the message that a step took. Of a duplicated message, that is the last copy that had arrived. */
static void add_taken(struct cause_search *w, uint32_t receive, uint16_t serves)
{
    const uint32_t receipt = receipt_of(w->s, receive), sent = receipt == 0 ? 0 : slice_sending_of(w->s, receipt);
    for (uint32_t i = w->t->n_all_flights; sent != 0 && i-- > 0;) {
        const struct flight *f = &w->t->all_flights[i];
        if (f->a == sent && f->fate == FATE_ARRIVES && f->at <= time_of(w, receipt) && !has_flight(w->out, i)) {
            add_flight(w, i, time_of(w, receipt), serves);
            return;
        }
    }
}

/* Adds a ping, and its answer if it got one. */
static void add_ping(struct cause_search *w, uint32_t ping, uint16_t serves)
{
    const struct executed *step = step_at(w->s, ping);
    const uint16_t lane = lane_of_node(w, step_node(w->s, ping));
    uint16_t peer = NONE16;
    for (uint32_t i = 0; i < w->t->n_all_flights; i++) {
        const struct flight *f = &w->t->all_flights[i];
        const bool is_ping = f->from == lane && f->a != 0 && w->s->step_of[f->a - 1] == ping;
        const bool is_answer = f->from == peer && f->to == lane && f->sent >= step->began && f->at <= step->ended &&
                               f->what != w->s->p->error_name[ERR_UNREACHABLE] && !flight_is_of_nodes(w->t, f);
        peer = is_ping ? f->to : peer;
        if (is_ping || is_answer)
            add_flight(w, i, f->at, serves);
    }
}

static void add_heard(struct cause_search *w, uint32_t hearing, uint16_t serves)
{
    if (hearing != 0 && step_at(w->s, hearing)->k->op == OP_PING)
        add_ping(w, hearing, serves);
    else
        add_taken(w, hearing, serves);
}

/* The `receive` or `ping` that a step reacts to. 0: there is none, or the thread has slept or sent the same since. */
static uint32_t trigger_of(const struct steps *s, uint32_t step)
{
    const uint32_t hearing = hearing_before(s, step);
    for (uint32_t i = step_at(s, step)->before; hearing != 0 && i > hearing; i = step_at(s, i)->before) {
        const bool is_earlier_round = step_at(s, i)->k == step_at(s, step)->k &&
                                      step_at(s, i)->began != step_at(s, step)->began;
        const bool sleeps = step_is(step_at(s, i)->k, SLEEPS) &&
                            step_at(s, i)->ended - step_at(s, i)->began >= SHORT_NS;
        if (is_earlier_round || sleeps)
            return 0;
    }
    return hearing;
}

static void add_votes(struct cause_search *w, const struct side *side, uint16_t serves)
{
    for (const struct vote *vote = side->vote; vote < side->vote + side->n_votes; vote++)
        add_heard(w, vote->step, serves);
}

/* A reply is stale because its receiver has asked again since. This adds that newer request. */
static void add_newer_request(struct cause_search *w, int which, const struct vote *vote)
{
    const uint32_t request = vote->sent == 0 ? 0 : message_before(w->s, w->s->step_of[vote->sent - 1]);
    for (uint32_t i = w->t->n_all_flights; request != 0 && i-- > 0;) {
        const struct flight *f = &w->t->all_flights[i];
        const bool is_same_kind = f->what == field_name(step_record(w->s, request), SENDS_KIND);
        if (f->a > request && f->a < step_at(w->s, vote->step)->end && is_same_kind &&
            f->from == w->out->end[which].lane && f->to == lane_of_node(w, vote->voter)) {
            add_flight(w, i, f->at, f->from);
            w->stale_reply = vote->sent;
            return;
        }
    }
}

static void add_reasons_of_sender(struct cause_search *w, struct cause_message m)
{
    const struct flight *f = &w->t->all_flights[m.flight];
    const uint32_t step = flight_is_of_nodes(w->t, f) ? w->s->step_of[f->a - 1] : 0;
    const uint32_t trigger = step == 0 ? 0 : trigger_of(w->s, step);
    if (trigger == 0)
        return;
    const struct side counted = side_of_step(w->s, f->a, step);
    add_votes(w, &counted, m.serves);
    if (counted.n_votes == 0 && !step_at(w->s, trigger)->failed)
        add_heard(w, trigger, m.serves);
}

static void add_earlier_levels(struct cause_search *w)
{
    struct causes *c = w->out;
    for (uint32_t level = 1, first = 0; level < LEVELS_MAX && first < c->messages.n; level++) {
        const uint32_t end = c->messages.n;
        for (uint32_t i = first; i < end; i++)
            add_reasons_of_sender(w, c->messages.row[i]);
        if (c->messages.n > MESSAGES_MAX && c->messages.n > end) {
            c->messages.n = end;
            c->has_more_messages = true;
        }
        first = end;
    }
}

static bool has_part_of_broadcast(const struct cause_search *w, const struct flight *f)
{
    for (const struct cause_message *m = w->out->messages.row; m < LIST_END(&w->out->messages); m++) {
        const struct flight *known = &w->t->all_flights[m->flight];
        if (known->from == f->from && known->what == f->what && known->sent == f->sent)
            return true;
    }
    return false;
}

/* Adds a message that the decisive step is about, such as one of the two votes of a node. */
static void add_evidence(struct cause_search *w, uint32_t sent)
{
    for (uint32_t i = 0; i < w->t->n_all_flights; i++) {
        const struct flight *f = &w->t->all_flights[i];
        const bool serves_an_end = f->to == w->out->end[0].lane || f->to == w->out->end[1].lane;
        if (f->a == sent && flight_is_of_nodes(w->t, f) && f->at <= time_of(w, w->last) && !has_part_of_broadcast(w, f))
            add_flight(w, i, f->at, serves_an_end ? f->to : f->from);
    }
}

/* --- silence ----------------------------------------------------------------------------------------------- */

static uint32_t last_receipt_of(const struct cause_search *w, name_id node, uint32_t before)
{
    for (uint32_t i = before; i > 0; i--) {
        const struct record *r = step_record(w->s, i);
        if (r->verb == V_RESTARTS && r->actor == node)
            return 0;
        if (r->verb == V_RECEIVED && node_at(w->s, i) == node)
            return i;
    }
    return 0;
}

/* Adds the first few messages that would have ended a silence, and the node's own requests that were lost or late.
 * Returns how many. */
static uint32_t add_missed(struct cause_search *w, uint16_t lane, struct interval silence, name_id awaited)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < w->t->n_all_flights && n < MISSED_MAX; i++) {
        const struct flight *f = &w->t->all_flights[i];
        const bool is_hit = f->fate != FATE_ARRIVES || f->fault != 0;
        const bool is_awaited = f->to == lane && (awaited == NONE16 || f->what == awaited);
        const bool is_meanwhile = f->at >= silence.from - SHORT_NS && f->sent < silence.to;
        if (is_hit && is_meanwhile && flight_is_of_nodes(w->t, f) && (is_awaited || f->from == lane)) {
            add_flight(w, i, f->at, NONE16);
            n++;
        }
    }
    return n;
}

/* If the node has had no message, its own requests show whom it was waiting for. */
static void add_unanswered(struct cause_search *w, uint32_t wait, uint16_t lane)
{
    const uint32_t hearing = hearing_before(w->s, wait);
    for (uint32_t i = 0; i < w->t->n_all_flights; i++) {
        const struct flight *f = &w->t->all_flights[i];
        const uint32_t step = flight_is_of_nodes(w->t, f) ? w->s->step_of[f->a - 1] : 0;
        const bool is_own = step > hearing && step < wait && step_at(w->s, step)->client == step_at(w->s, wait)->client;
        if (is_own && f->sent >= step_at(w->s, wait)->began - SHORT_NS && w->out->messages.n < MESSAGES_MAX)
            add_flight(w, i, f->at, lane);
    }
}

static void add_silence_bar(struct cause_search *w, uint16_t lane, struct interval silence, struct text what)
{
    const char *longest = kept_words(w, PHRASE("{} for {:duration}", what, silence.to - silence.from));
    const char *shorter = kept_words(w, PHRASE("waits {:duration}", silence.to - silence.from));
    if (silence.to > silence.from)
        add_reason_bar(
            w, (struct reason_bar){
                   silence.from, silence.to, {longest, shorter, "waits"}, .lane = lane, .kind = REASON_SILENCE});
}

/* `last` has failed. Several failures in a row, such as three missed heartbeats, are one silence. */
static void add_timeout(struct cause_search *w, uint32_t last, bool has_votes)
{
    const struct steps *s = w->s;
    const struct executed *wait = step_at(s, last);
    const name_id node = step_node(s, last);
    const uint16_t lane = lane_of_node(w, node);
    uint32_t first = last, heard = hearing_before(s, last);
    for (; heard != 0 && step_at(s, heard)->failed && !has_votes; heard = hearing_before(s, heard))
        first = heard;
    for (uint32_t i = last, n = 0; i >= first && n < MISSED_MAX; i = hearing_before(s, i), n++)
        if (step_at(s, i)->k->op == OP_PING)
            add_ping(w, i, lane);
    const struct interval silence = {step_at(s, first)->began, wait->ended};
    const uint32_t receipt = last_receipt_of(w, node, wait->end);
    const name_id awaited = wait->k->op == OP_RECEIVE && step_at(s, first)->k == wait->k ? wait->k->text : NONE16;
    if (heard != 0 && !step_at(s, heard)->failed)
        add_heard(w, heard, NONE16);
    if (add_missed(w, lane, silence, awaited) == 0 && wait->k->op == OP_RECEIVE)
        add_unanswered(w, last, lane);
    const bool hears_others = receipt != 0 && time_of(w, receipt) > silence.from;
    if (wait->k->op == OP_PING)
        add_silence_bar(w, lane, silence, PHRASE("gets no answer"));
    else if (hears_others)
        add_silence_bar(w, lane, silence, PHRASE("gets no [{:name}|answer]", s->p->sim, awaited));
    else
        add_silence_bar(w, lane, silence, PHRASE("hears nothing[? more]", has_votes));
}

/* One thread may note the time of each heartbeat, while another watches the clock. Returns whether it found that. */
static bool add_silence_of_node(struct cause_search *w, const struct side *side, uint16_t lane)
{
    const uint32_t receipt = last_receipt_of(w, node_at(w->s, side->record), side->record);
    const struct interval silence = {receipt == 0 ? 0 : time_of(w, receipt), time_of(w, side->record)};
    if (receipt != 0)
        add_taken(w, w->s->step_of[receipt - 1], NONE16);
    if (silence.to - silence.from < SHORT_NS || (add_missed(w, lane, silence, NONE16) == 0 && receipt == 0))
        return false;
    add_silence_bar(w, lane, silence, PHRASE("hears nothing"));
    return true;
}

static void add_reasons_of_end(struct cause_search *w, int which)
{
    const struct side *side = &w->side[which];
    const uint16_t lane = w->out->end[which].lane;
    const uint32_t hearing = hearing_before(w->s, side->step);
    add_votes(w, side, lane);
    if (hearing == 0) {
        w->timed_out[which] = add_silence_of_node(w, side, lane);
    } else if (step_at(w->s, hearing)->failed) {
        w->timed_out[which] = true;
        add_timeout(w, hearing, side->n_votes > 0);
    } else if (side->n_votes == 0) {
        add_heard(w, hearing, lane);
    }
}

/* --- faults ------------------------------------------------------------------------------------------------ */

static void add_messages_of_faults(struct cause_search *w)
{
    for (const struct fault_fact *fault = w->x->fault; fault < w->x->fault + w->x->n_faults; fault++) {
        const bool is_needed = fault->need == NEED_NEEDED || fault->need == NEED_EITHER;
        for (uint32_t i = 0; is_needed && fault->record != 0 && i < w->t->n_all_flights; i++) {
            const struct flight *f = &w->t->all_flights[i];
            if (f->fault == fault->record || (f->b == fault->record && f->fate != FATE_ARRIVES))
                add_flight(w, i, f->at, NONE16);
        }
    }
}

void find_cause_messages(struct cause_search *w)
{
    for (int i = 0; i < 2; i++)
        add_reasons_of_end(w, i);
    if (w->x == NULL) {
        add_earlier_levels(w);
        return;
    }
    const struct decisive *d = &w->x->decisive;
    for (uint32_t i = 0; i < d->own.n; i++)
        add_taken(w, w->s->step_of[d->own.receipt[i] - 1], lane_of_node(w, node_at(w->s, d->own.record)));
    add_evidence(w, d->message);
    if (d->kind == DECISIVE_LOST || d->kind == DECISIVE_BOTH) { /* these answers need their requests */
        add_evidence(w, d->earlier);
        add_evidence(w, d->record);
    }
    add_earlier_levels(w);
    add_evidence(w, d->earlier);
    add_evidence(w, d->record);
    add_messages_of_faults(w);
    for (int i = 0; i < 2 && w->x->diagnosis.classic == CLASSIC_STALE_REPLY; i++)
        for (const struct vote *vote = w->side[i].vote; vote < w->side[i].vote + w->side[i].n_votes; vote++)
            add_newer_request(w, i, vote);
}
