/* SPDX-License-Identifier: MIT
 *
 * net.c - messages: sent, delayed, lost, repeated, held at closed links, bounced.
 *
 *     sim_send() -> faults on this message -> queued for its arrival -> net_arrives()
 *                                                 |-- link closed, dropping: lost
 *                                                 |-- link closed, holding: held until it opens
 *                                                 |-- nobody runs there: sent back, if it asks
 *                                                 '-- handled, or held while its thread stands
 *
 *  1. Only whether the link is closed at the instant of arrival counts. If any closure drops, the
 *     message is dropped. Nothing closes the way between processes of one machine.
 *  2. On a stream (a connection and a direction, on a link that is none of datagrams) messages
 *     arrive in the order they were sent in: none before the one sent before it, and at one
 *     instant by sequence, which is the order of sending. A message held at a link keeps its
 *     sequence, so it is in its place again when it travels on; what was on its way behind it is
 *     put back to the same instant.
 *  3. The copy of a duplicate, a reordered message and a bounce are outside the order (MARK_LOOSE).
 *     A broken connection begins a new order, so what is sent then can overtake a late message.
 *  4. A message's cause is the record that sent it, or the one that told of a fault on it.
 */
#include "sim/net.h"

#include "sim/choice.h"
#include "sim/fault.h"
#include "sim/lane.h"
#include "sim/seeded.h"
#include "sim/trace.h"

#define REORDER_NS (5 * NS_PER_S) /* a reordered message without a successor comes this late */

/* --- links ------------------------------------------------------------------------------ */

static uint32_t link_slot(uint32_t from, uint32_t to, uint32_t mask)
{
    return (from * UINT32_C(0x9E3779B1) ^ to * UINT32_C(0x85EBCA77)) >> 7 & mask;
}

void net_prepare(struct sim *s)
{
    s->asks_links = s->plan->n_links > 0 || s->plan->is_seeded || s->plan->lags != NULL;
    for (uint32_t i = 0; i < s->plan->n_links; i++) {
        const struct link_plan *link = &s->plan->links[i];
        uint32_t slot = link_slot(link->from, link->to, s->links_mask);
        while (s->links[slot] > 0)
            slot = (slot + 1) & s->links_mask;
        s->links[slot] = i + 1;
    }
}

static const struct link_plan *find_link(const struct sim *s, uint16_t from, uint16_t to)
{
    uint32_t slot = link_slot(from, to, s->links_mask);
    while (s->links[slot] > 0) {
        const struct link_plan *link = &s->plan->links[s->links[slot] - 1];
        if (link->from == from && link->to == to)
            return link;
        slot = (slot + 1) & s->links_mask;
    }
    return &s->plan->link_default;
}

const struct link_plan *plan_link(const struct sim_plan *plan, uint16_t from, uint16_t to)
{
    for (uint32_t i = 0; i < plan->n_links; i++)
        if (plan->links[i].from == from && plan->links[i].to == to)
            return &plan->links[i];
    return &plan->link_default;
}

/* The ends of a message's way. */
struct way {
    uint16_t from, to; /* processes */
    uint16_t machine_from, machine_to;
    const struct link_plan *link;
};

static struct way way_of(const struct sim *s, const struct message *m)
{
    struct way way;
    way.from = process_of(s, m->from);
    way.to = process_of(s, m->to);
    way.machine_from = machine_of(s, way.from);
    way.machine_to = machine_of(s, way.to);
    bool plain = s->plan->n_links == 0 || way.machine_from == way.machine_to;
    way.link = plain ? &s->plan->link_default : find_link(s, way.machine_from, way.machine_to);
    return way;
}

bool plan_closes(const struct sim_plan *plan, const struct fault_plan *f, uint16_t from, uint16_t to)
{
    if (kind_has(f->kind, KIND_SIDES)) {
        const uint16_t *side = &plan->ids[f->a.first];
        uint16_t a = side[plan->processes[from].machine], b = side[plan->processes[to].machine];
        return a != 0 && b != 0 && a != b;
    }
    return fault_covers_link(plan, f, from, to);
}

enum gate { GATE_OPEN, GATE_HOLDS, GATE_DROPS };

static enum gate gate_of(const struct sim *s, const struct way *way)
{
    enum gate gate = GATE_OPEN;
    if (s->world->closed == 0 || way->machine_from == way->machine_to)
        return gate;
    for (uint32_t i = 0; i < s->world->closures_n && gate != GATE_DROPS; i++) {
        const struct fault_plan *f = &s->plan->faults[s->closures[i].fault];
        if (plan_closes(s->plan, f, way->from, way->to))
            gate = f->holding ? GATE_HOLDS : GATE_DROPS;
    }
    return gate;
}

/* --- records of the network ---------------------------------------------------------------- */

/* Tells what befell a message, led to by `cause`. Returns the record as a cause; the handler's own is kept. */
static uint32_t tell(struct sim *s, const struct way *way, const struct message *m, uint16_t verb, uint32_t cause,
                     ns how_long, uint32_t line)
{
    const struct process_plan *processes = s->plan->processes;
    struct value fields[3] = {value_name(processes[way->to].name), value_name(m->what), value_ns(how_long)};
    uint32_t kept = s->cause;
    if (s->tally != NULL && verb == V_LOSES)
        s->tally->lost++;
    s->cause = cause;
    uint32_t told = sim_record(s, NONE16, s->plan->net_name, verb, processes[way->from].name, fields,
                               s->plan->verbs[verb].fields, line);
    s->cause = kept;
    return told;
}

/* --- faults on messages -------------------------------------------------------------------- */

/* What will become of one message. */
struct fate {
    const struct message *message;
    const struct way *way;
    bool struck;
    ns takes; /* in place of its link's delay; -1: that delay */
    ns late;
    ns copy_after;
    uint32_t reorder; /* the fault's index, or NONE32 */
    uint32_t cause;
    uint32_t lost_line;
    bool lost;
    bool twice;
    uint8_t marks; /* that it gets on a stream */
};

void net_arm(struct sim *s, uint32_t fault)
{
    struct world *w = s->world;
    if (w->armed_n >= s->armed_max) {
        world_full(s, FULL_ARMED);
        return;
    }
    uint32_t ordinal = s->plan->faults[fault].ordinal;
    s->armed[w->armed_n] = (struct armed){fault, ordinal > 0 ? ordinal : 1};
    w->armed_n++;
}

static void fate_delay(struct sim *s, struct fate *fate, const struct fault_plan *f)
{
    ns by = f->amount;
    fate->marks |= f->overtaken ? MARK_LATE | MARK_OVERTAKEN : MARK_LATE;
    fate->late = by > NS_MAX - fate->late ? NS_MAX : fate->late + by;
    fate->cause = tell(s, fate->way, fate->message, V_DELAYS, fate->cause, by, f->line);
}

static void fate_duplicate(struct sim *s, struct fate *fate, ns after, uint32_t line)
{
    fate->twice = true;
    fate->copy_after = after;
    fate->cause = tell(s, fate->way, fate->message, V_DUPLICATES, fate->cause, after, line);
}

static void fate_reorder(struct sim *s, struct fate *fate, uint32_t fault, uint32_t line)
{
    fate->reorder = fault;
    fate->cause = tell(s, fate->way, fate->message, V_REORDERS, fate->cause, 0, line);
}

static void fate_lose(struct fate *fate, uint32_t line)
{
    fate->lost = true;
    fate->lost_line = line;
}

static void fate_strike(struct sim *s, struct strike strike, void *context)
{
    struct fate *fate = context;
    const struct fault_plan *f = &s->striking;
    fault_begins(s, strike);
    fate->struck = true;
    switch (f->kind) {
    case FAULT_STRETCH_MESSAGE: fate->takes = f->amount; break;
    case FAULT_DELAY: fate_delay(s, fate, f); break;
    case FAULT_DROP: fate_lose(fate, f->line); break;
    case FAULT_DUPLICATE: fate_duplicate(s, fate, f->amount, f->line); break;
    case FAULT_REORDER: fate_reorder(s, fate, strike.fault, f->line); break;
    default:
        ASSERT(!fault_hits(f, HITS_MESSAGE)); /* each such kind needs a case above */
        fault_later(s, strike, fate->cause);
        break;
    }
}

/* Each armed fault counts the messages of its links. */
static void strike_armed(struct sim *s, struct fate *fate)
{
    struct world *w = s->world;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->armed_n; i++) {
        struct armed armed = s->armed[i];
        const struct fault_plan *f = &s->plan->faults[armed.fault];
        const bool is_of_kind = f->what == 0 || f->what == fate->message->what + 1;
        if (f->kind == FAULT_SLOW_LINK && is_of_kind && fault_covers_link(s->plan, f, fate->way->from, fate->way->to))
            fate_delay(s, fate, f);
        if (fault_hits(f, HITS_MESSAGE) && is_of_kind && ids_hold(s->plan, f->a, fate->way->from) &&
            ids_hold(s->plan, f->b, fate->way->to))
            armed.remaining--;
        if (!time_before(s, 0, armed.remaining)) {
            fate_strike(s, (struct strike){armed.fault, 0}, fate);
        } else {
            s->armed[kept] = armed;
            kept++;
        }
    }
    w->armed_n = kept;
}

/* What the file says of a message comes before what the seed draws. */
COLD static void strike_seeded(struct sim *s, struct fate *fate)
{
    const struct link_plan *link = fate->way->link;
    struct draw d = {.kind = FAULTS, .thread = NONE16, .from = fate->way->from, .to = fate->way->to};
    const struct fault_plan *loss = seeded_message(s, d.from, d.to, link, &d.length);
    if (loss != NULL && !fate->lost) {
        d.kind = FAULT_DROP;
        fate_lose(fate, loss->line);
    } else if (d.length > range_delay(s, link) && fate->takes < 0) {
        d.kind = FAULT_STRETCH_MESSAGE;
        fate->takes = d.length;
    }
    fate->struck |= d.kind != FAULTS;
    if (s->observer != NULL && s->observer->drawn != NULL)
        s->observer->drawn(s->observer, d);
}

/* A stretch has set the whole time of its message, so no lag is added to that. */
COLD static void add_lag(struct sim *s, struct fate *fate, ns usual)
{
    const struct way *way = fate->way;
    const ns lag = s->plan->lags[fate->message->from] + s->plan->lags[fate->message->to];
    if (lag == 0 || fate->takes >= 0 || way->machine_from == way->machine_to)
        return;
    fate->takes = usual + lag;
    fate->struck = true;
    if (s->observer != NULL && s->observer->drawn != NULL)
        s->observer->drawn(s->observer, (struct draw){FAULT_STRETCH_MESSAGE, NONE16, way->from, way->to, fate->takes});
}

/* --- sending ------------------------------------------------------------------------------- */

static bool in_stream(const struct message *m, const struct link_plan *link)
{
    return m->conn != NONE16 && !link->datagram;
}

/* Queues a message; cause as given. Returns its event's slot, or NONE32. */
static ALWAYS_INLINE uint32_t queue_message(struct sim *s, const struct message *m, uint32_t cause, ns at,
                                            uint8_t marks)
{
    uint32_t message = message_new(s, m->call);
    uint32_t slot = message == NONE32 ? NONE32 : event_new(s);
    if (slot == NONE32)
        return NONE32;
    struct message *copy = &s->messages[message];
    s->events[slot] = (struct event){
        .subject = message, .cause = cause, .target = m->to, .type = EVENT_MESSAGE, .keep = KEEP_RUN, .marks = marks};
    *copy = *m;
    copy->cause = cause;
    event_push(s, slot, KEEP_RUN, at, CLASS_MESSAGE);
    return slot;
}

/* A message on this way is the successor that a reordered one waits for. */
static bool succeeds(const struct sim *s, const struct event *e, const struct way *way)
{
    if (e->type != EVENT_MESSAGE || !(e->marks & MARK_REORDERED))
        return false;
    const struct message *m = &s->messages[e->subject];
    if (process_of(s, m->from) == way->from && process_of(s, m->to) == way->to)
        return true;
    const struct fault_plan *f = &s->plan->faults[e->deadline];
    return ids_hold(s->plan, f->a, way->from) && ids_hold(s->plan, f->b, way->to);
}

/* Where the first of the reordered messages that waited for this one is queued; NONE32: there is none. */
static uint32_t first_waiting(const struct sim *s, const struct way *way)
{
    uint32_t first = NONE32;
    for (uint32_t i = 0; i < s->world->queue_n; i++)
        if (succeeds(s, &s->events[key_slot(s->queue.keys[i])], way) &&
            (first == NONE32 || key_less(s->queue.keys[i], s->queue.keys[first])))
            first = i;
    return first;
}

/* They come right behind it, in the order they were sent in. */
static void follow(struct sim *s, const struct way *way, ns at)
{
    struct world *w = s->world;
    for (uint32_t i = first_waiting(s, way); i != NONE32; i = first_waiting(s, way)) {
        uint32_t slot = key_slot(s->queue.keys[i]);
        struct event *e = &s->events[slot];
        w->pending[e->keep] -= s->queue.keys[i].at != NS_NEVER;
        queue_remove(&s->queue, &w->queue_n, i);
        e->marks = (uint8_t)(e->marks & ~MARK_REORDERED);
        w->reordered--;
        event_push(s, slot, KEEP_RUN, at, CLASS_MESSAGE);
    }
}

/* A queued message of a connection with this mark; NULL: there is none. */
static struct event *marked_on(struct sim *s, uint16_t conn, enum event_mark mark)
{
    const struct conn *c = &s->conns[conn];
    if ((c->last[0] | c->last[1]) == 0) /* nothing was sent since it began */
        return NULL;
    for (uint32_t i = 0; i < s->world->queue_n; i++) {
        struct event *e = &s->events[key_slot(s->queue.keys[i])];
        if (e->marks & mark && s->messages[e->subject].conn == conn)
            return e;
    }
    return NULL;
}

void sim_conn_break(struct sim *s, uint16_t conn)
{
    ASSERT(conn < s->plan->n_conns);
    for (struct event *e; (e = marked_on(s, conn, MARK_LATE)) != NULL;)
        e->marks &= (uint8_t) ~(MARK_LATE | MARK_OVERTAKEN);
    s->conns[conn].last[0] = s->conns[conn].last[1] = 0;
}

void sim_conn_give_up(struct sim *s, uint16_t conn)
{
    ASSERT(conn < s->plan->n_conns);
    if (marked_on(s, conn, MARK_OVERTAKEN) != NULL)
        sim_conn_break(s, conn);
}

ns sim_last_arrival(const struct sim *s, uint64_t processes)
{
    ns last = s->world->now;
    for (uint32_t i = 0; i < s->world->queue_n; i++)
        if (s->events[key_slot(s->queue.keys[i])].type == EVENT_MESSAGE && s->queue.keys[i].at > last &&
            processes & process_bit(process_of(s, s->events[key_slot(s->queue.keys[i])].target)))
            last = s->queue.keys[i].at;
    return last;
}

bool sim_held_up(const struct sim *s, uint64_t processes)
{
    for (uint32_t i = 0; i < s->world->queue_n; i++) {
        const struct event *e = &s->events[key_slot(s->queue.keys[i])];
        if (e->marks & MARK_LATE && processes & (process_bit(process_of(s, e->target)) |
                                                 process_bit(process_of(s, s->messages[e->subject].from))))
            return true;
    }
    return false;
}

static inline ns stream_arrival(struct sim *s, const struct message *m, ns at)
{
    ASSERT(m->conn < s->plan->n_conns);
    ns *last = &s->conns[m->conn].last[m->from > m->to];
    *last = time_later(s, at, *last);
    return *last;
}

static ns link_delay(struct sim *s, const struct way *way)
{
    const struct link_plan *link = way->link;
    if (s->points && link->delay_min < link->delay_max)
        choice_pass(s, CHOICE_DELAY, way->from, way->to);
    return range_delay(s, link);
}

static ns later(ns at, ns by) { return by > NS_MAX - at ? NS_MAX : at + by; }

/* A message that some fault may strike. False: it is not sent yet, because nothing sets it apart from a plain one. Such
 * a message takes the same way whoever looks on, so that the world is the same to the byte (interpolate.h). */
static bool send_struck(struct sim *s, const struct message *m, const struct way *way)
{
    struct fate fate = {.message = m, .way = way, .takes = -1, .reorder = NONE32, .cause = s->cause};
    if (s->world->armed_n > 0)
        strike_armed(s, &fate);
    if (s->plan->is_seeded)
        strike_seeded(s, &fate);
    if (s->points)
        choice_message(s, way->from, way->to, m->what, fate_strike, &fate);
    const ns usual = link_delay(s, way);
    if (RARELY(s->plan->lags != NULL))
        add_lag(s, &fate, usual);
    ns at = later(s->world->now, fate.takes < 0 ? usual : fate.takes);
    if (!fate.struck && usual == way->link->delay_min &&
        (s->plan->n_links | s->world->armed_n | s->world->reordered) == 0)
        return false;
    if (fate.lost) {
        tell(s, way, m, V_LOSES, fate.cause, NS_NEVER, fate.lost_line);
        return true;
    }
    at = later(at, fate.late);
    if (fate.reorder != NONE32) {
        uint32_t slot = queue_message(s, m, fate.cause, later(s->world->now, REORDER_NS), MARK_LOOSE | MARK_REORDERED);
        if (slot == NONE32)
            return true;
        s->events[slot].deadline = fate.reorder;
        s->world->reordered++;
    } else {
        if (in_stream(m, way->link))
            at = stream_arrival(s, m, at);
        queue_message(s, m, fate.cause, at, in_stream(m, way->link) ? fate.marks : 0);
        if (s->world->reordered > 0)
            follow(s, way, at);
    }
    if (fate.twice) {
        struct message copy = *m;
        copy.flags |= MESSAGE_DUPLICATE;
        queue_message(s, &copy, fate.cause, later(at, fate.copy_after), MARK_LOOSE);
    }
    return true;
}

APART static void send_calmly(struct sim *s, const struct message *m, const struct link_plan *link)
{
    ns at = later(s->world->now, link->delay_min);
    if (in_stream(m, link))
        at = stream_arrival(s, m, at);
    queue_message(s, m, s->cause, at, 0);
}

APART static void send_to_queue(struct sim *s, const struct message *m) { send_calmly(s, m, &s->plan->link_default); }

APART static void send_in_stream(struct sim *s, const struct message *m, ns at)
{
    if (RARELY(stream_arrival(s, m, at) > at))
        send_to_queue(s, m);
    else
        lane_push(s, m, at);
}

/* On the default link, without a fault. */
static ALWAYS_INLINE void send_plainly(struct sim *s, const struct message *m)
{
    ns at = s->world->now + s->plan->link_default.delay_min;
    if (RARELY(!lane_has_room(s) || at > NS_MAX || s->world->closed > 0))
        send_to_queue(s, m);
    else if (in_stream(m, &s->plan->link_default))
        send_in_stream(s, m, at);
    else
        lane_push(s, m, at);
}

static inline bool may_strike(const struct sim *s)
{
    return s->world->armed_n | s->world->reordered | s->points | s->plan->is_seeded | (s->plan->lags != NULL);
}

APART static void send_by_way(struct sim *s, const struct message *m)
{
    struct way way = way_of(s, m);
    if (!may_strike(s))
        send_calmly(s, m, way.link);
    else if (!send_struck(s, m, &way))
        send_plainly(s, m);
}

APART static void send_at_point(struct sim *s, const struct message *m)
{
    const struct link_plan *link = &s->plan->link_default;
    const struct process_plan *processes = s->plan->processes;
    if (link->delay_min == link->delay_max && choice_sifts(s, CHOICE_MESSAGE, 0, processes[process_of(s, m->from)].name,
                                                           processes[process_of(s, m->to)].name))
        send_plainly(s, m);
    else
        send_by_way(s, m);
}

void sim_send(struct sim *s, const struct message *m)
{
    ASSERT(m->from < s->plan->n_threads);
    ASSERT(m->to < s->plan->n_threads);
    if (RARELY(s->asks_links | s->world->armed_n | s->world->reordered))
        send_by_way(s, m);
    else if (RARELY(s->points))
        send_at_point(s, m);
    else
        send_plainly(s, m);
}

/* --- a broadcast that a fault interrupts ------------------------------------------------- */

/* The bit of its receiver, if the running thread sent it to another machine; else 0. */
static uint16_t receiver_bit(const struct sim *s, const struct message *m)
{
    const uint16_t to = process_of(s, m->to);
    if (m->from != s->current.target || to >= BROADCAST_PROCESSES ||
        machine_of(s, to) == machine_of(s, process_of(s, m->from)))
        return 0;
    return (uint16_t)(1U << to);
}

/* The same, if it is one of net_just_sent(). */
static uint16_t just_sent_bit(const struct sim *s, const struct message *m, ns arrives)
{
    const uint16_t bit = m->what == s->head.sending ? receiver_bit(s, m) : 0;
    if (bit == 0)
        return 0;
    const ns more = arrives - s->world->now - range_delay(s, way_of(s, m).link);
    return more >= 0 && more <= LAG_MAX ? bit : 0;
}

uint16_t net_just_sent(const struct sim *s)
{
    uint32_t sent = 0, out_of_order = 0;
    for (uint32_t i = 0; i < s->world->lane_n; i++)
        sent |= just_sent_bit(s, &s->lane[i].message, s->lane[i].key.at);
    for (const struct key *k = s->queue.keys; k < s->queue.keys + s->world->queue_n; k++) {
        const struct event *e = &s->events[key_slot(*k)];
        if (e->type == EVENT_MESSAGE && e->marks & MARK_LOOSE)
            out_of_order |= receiver_bit(s, &s->messages[e->subject]);
        else if (e->type == EVENT_MESSAGE)
            sent |= just_sent_bit(s, &s->messages[e->subject], k->at);
    }
    return (uint16_t)(sent & ~out_of_order);
}

/* Its place in the queue; NONE32: there is none. */
static uint32_t last_sent_to(const struct sim *s, uint32_t bit)
{
    const struct key *keys = s->queue.keys;
    uint32_t last = NONE32;
    for (uint32_t i = 0; i < s->world->queue_n; i++) {
        const struct event *e = &s->events[key_slot(keys[i])];
        if (e->type == EVENT_MESSAGE && just_sent_bit(s, &s->messages[e->subject], keys[i].at) == bit &&
            (last == NONE32 || keys[i].order > keys[last].order))
            last = i;
    }
    return last;
}

void net_send_later(struct sim *s, uint16_t processes, ns by)
{
    lane_empty(s);
    for (uint32_t left = processes; left != 0; left &= left - 1) {
        const uint32_t i = last_sent_to(s, left & (0 - left));
        if (i == NONE32)
            continue;
        const struct key key = s->queue.keys[i];
        if (by == NS_NEVER) {
            event_remove(s, key_slot(key));
            continue;
        }
        s->world->pending[KEEP_RUN]--;
        queue_remove(&s->queue, &s->world->queue_n, i);
        event_push_key(s, KEEP_RUN, later(key.at, by), key.order);
    }
}

/* --- arriving ---------------------------------------------------------------------------- */

static uint32_t *held_on_stream(struct sim *s, const struct event *e, const struct way *way)
{
    const struct message *m = &s->messages[e->subject];
    if (e->marks & MARK_LOOSE || !in_stream(m, way->link))
        return NULL;
    return &s->conns[m->conn].held[m->from > m->to];
}

static void lose(struct sim *s, uint32_t slot, const struct way *way)
{
    uint32_t message = (uint32_t)s->events[slot].subject;
    tell(s, way, &s->messages[message], V_LOSES, s->messages[message].cause, NS_NEVER, 0);
    message_free(s, message);
    event_free(s, slot);
}

static void hold(struct sim *s, uint32_t slot, const struct way *way, struct key key)
{
    struct event *e = &s->events[slot];
    struct message *m = &s->messages[e->subject];
    m->cause = tell(s, way, m, V_HOLDS, m->cause, NS_NEVER, 0);
    e->cause = m->cause;
    e->marks |= MARK_AT_LINK;
    uint32_t *held = held_on_stream(s, e, way);
    if (held != NULL)
        *held += 1;
    event_hold(s, slot, key);
}

/* Makes a request its own bounce. Returns when that arrives. */
static ns turn_back(struct sim *s, struct message *m)
{
    uint16_t from = m->from;
    m->from = m->to;
    m->to = from;
    m->flags |= MESSAGE_BOUNCE;
    m->wants_answer = 0;
    return later(s->world->now, range_delay(s, way_of(s, m).link));
}

void sim_bounce(struct sim *s, const struct message *request)
{
    struct message m = *request;
    ASSERT(m.wants_answer);
    if (s->processes[process_of(s, m.to)].off)
        return;
    ns at = turn_back(s, &m);
    queue_message(s, &m, s->cause, at, MARK_LOOSE);
}

/* Nobody runs there: a request comes back, anything else is lost. */
static void bounce(struct sim *s, uint32_t slot)
{
    struct event *e = &s->events[slot];
    struct message *m = &s->messages[e->subject];
    if (!m->wants_answer || s->processes[process_of(s, m->to)].off) {
        message_free(s, (uint32_t)e->subject);
        event_free(s, slot);
        return;
    }
    ns at = turn_back(s, m);
    e->target = m->to;
    e->marks = MARK_LOOSE;
    e->asked = 0;
    event_push(s, slot, KEEP_RUN, at, CLASS_MESSAGE);
}

bool net_arrives(struct sim *s, uint32_t slot, struct key key)
{
    struct event *e = &s->events[slot];
    e->marks &= (uint8_t) ~(MARK_LATE | MARK_OVERTAKEN);
    if (e->marks & MARK_REORDERED) { /* no successor came */
        e->marks = MARK_LOOSE;
        s->world->reordered--;
    }
    if (!(e->marks & MARK_ARRIVED) && s->world->closed > 0) {
        struct way way = way_of(s, &s->messages[e->subject]);
        enum gate gate = gate_of(s, &way);
        if (gate == GATE_DROPS)
            lose(s, slot, &way);
        if (gate == GATE_HOLDS)
            hold(s, slot, &way, key);
        if (gate != GATE_OPEN)
            return false;
    }
    if (s->threads[e->target].runs || (s->messages[e->subject].buffered && s->processes[process_of(s, e->target)].up))
        return true;
    e->marks |= MARK_ARRIVED;
    if (!s->processes[process_of(s, e->target)].up && event_may_run(s, e))
        bounce(s, slot);
    else
        event_hold(s, slot, key);
    return false;
}

/* --- links open -------------------------------------------------------------------------- */

/* What is on its way behind messages that waited is put back to where those arrive. */
static ns behind_held(struct sim *s, struct event *e, ns at)
{
    if (e->type != EVENT_MESSAGE || e->marks & (MARK_LOOSE | MARK_ARRIVED))
        return at;
    struct way way = way_of(s, &s->messages[e->subject]);
    const uint32_t *held = held_on_stream(s, e, &way);
    if (held == NULL || *held == 0 || gate_of(s, &way) != GATE_OPEN)
        return at;
    return time_later(s, at, later(s->world->now, range_delay(s, way.link)));
}

static bool send_on(struct sim *s, struct key key)
{
    uint32_t slot = key_slot(key);
    struct event *e = &s->events[slot];
    if (!(e->marks & MARK_AT_LINK))
        return false;
    const struct message *m = &s->messages[e->subject];
    struct way way = way_of(s, m);
    if (gate_of(s, &way) != GATE_OPEN)
        return false;
    ns at = later(s->world->now, range_delay(s, way.link));
    e->marks = (uint8_t)(e->marks & ~MARK_AT_LINK);
    uint32_t *held = held_on_stream(s, e, &way);
    if (held != NULL) {
        *held -= 1;
        stream_arrival(s, m, at);
    }
    event_push_key(s, KEEP_RUN, at, key.order);
    return true;
}

void net_opened(struct sim *s)
{
    struct world *w = s->world;
    lane_empty(s);
    event_rekey(s, behind_held);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->held_n; i++)
        if (!send_on(s, s->held[i])) {
            s->held[kept] = s->held[i];
            kept++;
        }
    w->held_n = kept;
}

bool sim_reaches(const struct sim *s, uint16_t from, uint16_t to)
{
    struct message there = {.from = from, .to = to}, back = {.from = to, .to = from};
    struct way out = way_of(s, &there), home = way_of(s, &back);
    return s->threads[to].runs && gate_of(s, &out) == GATE_OPEN && gate_of(s, &home) == GATE_OPEN;
}

ns sim_link_delay(const struct sim *s, uint16_t from, uint16_t to)
{
    struct way way = way_of(s, &(struct message){.from = from, .to = to});
    return gate_of(s, &way) == GATE_OPEN ? range_delay(s, way.link) : NS_NEVER;
}

bool plan_links_take_time(const struct sim_plan *plan)
{
    for (uint32_t i = 0; i < plan->n_links; i++)
        if (plan->links[i].delay_min == 0)
            return false;
    return plan->link_default.delay_min > 0;
}

static uint32_t note_travel(const struct sim *s, const struct message *m, struct travel *out, uint32_t n, uint32_t max)
{
    if (n < max)
        out[n] = (struct travel){process_of(s, m->from), process_of(s, m->to)};
    return n + 1;
}

uint32_t sim_travels(const struct sim *s, struct travel *out, uint32_t max)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->world->lane_n; i++)
        n = note_travel(s, &s->lane[i].message, out, n, max);
    for (uint32_t i = 0; i < s->world->queue_n; i++) {
        const struct event *e = &s->events[key_slot(s->queue.keys[i])];
        n = e->type == EVENT_MESSAGE ? note_travel(s, &s->messages[e->subject], out, n, max) : n;
    }
    return n;
}

uint32_t sim_closures(const struct sim *s) { return s->world->closed; }

uint32_t sim_held(const struct sim *s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; s->world->closed > 0 && i < s->world->held_n; i++)
        n += (s->events[key_slot(s->held[i])].marks & MARK_AT_LINK) != 0;
    return n;
}

APART static const uint64_t *count_flights(struct sim *s)
{
    while (s->flights_words > 0)
        s->flights[--s->flights_words] = 0;
    s->flights_n = s->plan->n_calls;
    for (uint32_t i = 0; i < s->world->messages_high; i++)
        flight_begins(s, s->messages[i].call);
    for (uint32_t i = 0; i < s->world->lane_n; i++)
        flight_begins(s, s->lane[i].message.call);
    return s->flights;
}

const uint64_t *sim_flights(struct sim *s) { return s->flights_n > 0 ? s->flights : count_flights(s); }
