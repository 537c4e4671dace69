/* SPDX-License-Identifier: MIT
 *
 * timeline_messages.c - messages, from what tells of their end back to what sent them.
 *
 *     w1 writes ledger  <-cause-  net delays w1  <-cause-  ledger receives from w1
 *
 *  1. Each arrival, and each loss, is one message. Its cause, behind what the network tells of it, is the record that
 *     sent it; so a duplicate is two messages with one sender.
 *  2. A message that is held at a closed link is one message that arrives, is lost, or waits there still.
 *  3. A request that came back was lost where nobody runs: it is two messages, the second of them `unreachable`, which
 *     left one link's delay before it came.
 *  4. What was on its way when the run ended, and an answer to a process that is gone, no record tells of.
 */
#include "reports/page/timeline.h"

#include "model/plan/internal_events.h"
#include "reports/text/line.h"

struct messages {
    struct history *h;
    LIST(struct flight) flights;
    uint32_t *led_to; /* [record]: the first record that has it as its cause; 0: none */
    uint8_t *went_on; /* [record]: of `holds`, whether the message came any further */
};

static bool is_of_network(const struct messages *k, const struct record *r)
{
    return r->actor == k->h->run->c->sim.net_name &&
           (r->verb == V_DELAYS || r->verb == V_HOLDS || r->verb == V_DUPLICATES || r->verb == V_REORDERS);
}

/* The record that sent a message, behind what the network tells of it; 0: none. */
static uint32_t sender(const struct messages *k, uint32_t number)
{
    while (number > 0 && is_of_network(k, history_record(k->h, number))) {
        k->went_on[number - 1] = 1;
        number = history_record(k->h, number)->cause;
    }
    return number;
}

/* What it led to: the first record behind the notes of its arrival. */
static uint32_t outcome(const struct messages *k, uint32_t number)
{
    uint32_t next = number;
    for (int i = 0; i < 3 && next > 0; i++) {
        next = k->led_to[next - 1];
        if (next > 0 && !line_is_note(&k->h->run->c->sim, history_record(k->h, next)))
            return next;
    }
    return number;
}

static void add(struct messages *k, struct flight f) { *LIST_ADD(&k->h->arena, &k->flights) = f; }

static ns delay_between(const struct messages *k, uint16_t from, uint16_t to)
{
    const struct sim_plan *sim = &k->h->run->c->sim;
    uint16_t a = k->h->lanes[from].machine, b = k->h->lanes[to].machine;
    for (uint32_t i = 0; i < sim->n_links && a != b; i++)
        if (sim->links[i].from == a && sim->links[i].to == b)
            return sim->links[i].delay_min;
    return sim->link_default.delay_min;
}

static void add_bounced(struct messages *k, const struct record *r, uint32_t number, struct flight f,
                        name_id unreachable)
{
    struct flight back = f;
    ns turned = r->at - delay_between(k, f.from, f.to);
    back.what = unreachable;
    back.sent = turned < f.sent ? f.sent : turned;
    f.from = back.to;
    f.to = back.from;
    f.at = back.sent;
    f.fate = FATE_LOST;
    f.b = number;
    add(k, f);
    add(k, back);
}

/* The many messages of a protocol would hide the story. Those that are late or lost, or concern a job, are drawn. */
static bool is_routine(const struct messages *k, const struct flight *f)
{
    const struct model_plan *p = k->h->plan;
    if (f->a == 0 || f->fault != 0 || f->at - f->sent > delay_between(k, f->from, f->to))
        return false;
    const struct record *sent = history_record(k->h, f->a);
    return is_inner_line(p, sent->line) || (is_inner_event(p, sent) && line_is_detail(p, history_record(k->h, f->b)));
}

static void received(struct messages *k, const struct record *r, uint32_t number)
{
    struct flight f = {.at = r->at,
                       .b = outcome(k, number),
                       .from = history_name(k->h, field_name(r, RECEIVES_FROM))->lane,
                       .to = history_lane(k->h, r),
                       .what = field_name(r, RECEIVES_WHAT),
                       .fate = FATE_ARRIVES};
    if (f.from == NONE16 || f.to == NONE16)
        return;
    f.a = sender(k, r->cause);
    f.fault = r->cause > 0 && is_of_network(k, history_record(k->h, r->cause)) ? r->cause : 0;
    f.sent = f.a > 0 ? history_record(k->h, f.a)->at : r->at - delay_between(k, f.from, f.to);
    f.sent = f.sent < 0 ? 0 : f.sent;
    const struct model_plan *p = &k->h->run->c->model;
    if (r->tag[RECEIVES_BOUNCED] != TAG_NONE)
        add_bounced(k, r, number, f, p->error_name[ERR_UNREACHABLE]);
    else if (!is_routine(k, &f))
        add(k, f);
}

/* Lost, or held at a link that it never crossed. */
static void stopped(struct messages *k, const struct record *r, uint32_t number, enum fate fate)
{
    struct flight f = {.at = r->at,
                       .b = number,
                       .from = history_name(k->h, r->object)->lane,
                       .to = history_name(k->h, field_name(r, FIELD_TO))->lane,
                       .what = field_name(r, FIELD_WHAT),
                       .fate = (uint16_t)fate};
    if (f.from == NONE16 || f.to == NONE16)
        return;
    f.a = sender(k, r->cause);
    f.sent = f.a > 0 ? history_record(k->h, f.a)->at : r->at;
    add(k, f);
}

static void walk(struct messages *k)
{
    const struct history *h = k->h;
    for (uint32_t i = 0; i < h->n_records; i++)
        if (h->records[i].cause > 0 && k->led_to[h->records[i].cause - 1] == 0)
            k->led_to[h->records[i].cause - 1] = i + 1;
    for (uint32_t i = 0; i < h->n_records; i++) {
        if (h->records[i].verb == V_RECEIVES)
            received(k, &h->records[i], i + 1);
        else if (h->records[i].verb == V_LOSES)
            stopped(k, &h->records[i], i + 1, FATE_LOST);
    }
    for (uint32_t i = 0; i < h->n_records; i++)
        if (h->records[i].verb == V_HOLDS && !k->went_on[i])
            stopped(k, &h->records[i], i + 1, FATE_HELD);
}

void timeline_messages(struct timeline *t)
{
    struct messages k = {.h = &t->h};
    k.led_to = arena_alloc(&t->h.arena, t->h.n_records * sizeof *k.led_to);
    k.went_on = arena_alloc(&t->h.arena, t->h.n_records);
    if (!t->h.arena.failed)
        walk(&k);
    t->flights = k.flights.row;
    t->n_flights = k.flights.n;
}
