/* SPDX-License-Identifier: MIT
 *
 * slice_nodes.c - the dependences of nodes on their messages, their disks and their leading.
 *
 * Messages are the outline of a protocol. So they are nearer than the conditions and assignments between them.
 *
 * slice.h has the overview. A message leaves three records: `sends`, `receives` when it arrives at the mailbox, and
 * `received` when the program takes it. record.cause leads from the arrival through any faults back to `sends`.
 */
#include "model/program/access.h"
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/slice_part.h"

static bool is_crash_of(const struct record *r, name_id node) { return r->verb == V_CRASHES && r->actor == node; }

/* --- messages -------------------------------------------------------------------------------------------- */

/* Returns the `sends` record for an arrival or a fault of a message; else 0. The verbs below V_RECEIVES are faults. */
static uint32_t sending_behind(const struct steps *s, uint32_t record)
{
    uint32_t i = step_record(s, record)->cause;
    while (i != 0 && step_record(s, i)->verb <= V_RECEIVES)
        i = step_record(s, i)->cause;
    return i != 0 && step_record(s, i)->verb == V_SENDS ? i : 0;
}

/* Whether the record is about a message of this kind to this node. The kind NONE16 matches any. */
static bool is_for(const struct steps *s, uint32_t record, name_id node, name_id kind)
{
    uint32_t sent = sending_behind(s, record);
    return sent != 0 && step_record(s, sent)->object == node &&
           (kind == NONE16 || step_record(s, sent)->field[SENDS_KIND] == kind);
}

/* A node that starts late throws away what arrives before that. */
static ns start_of_node(const struct steps *s, uint16_t client)
{
    const uint16_t process = process_of_client(s->p, client);
    if (s->p->sim->begins == NULL)
        return 0;
    for (const struct executed *step = s->list.row; step < LIST_END(&s->list); step++)
        if (process_of_client(s->p, step->client) == process)
            return step->began < s->p->sim->begins[process] ? step->began : s->p->sim->begins[process];
    return 0;
}

/* Returns the `receives` record for a `received`, or 0. A node takes the messages of one kind in the order of
 * arrival, and a crash empties its mailbox. So the nth message taken since the crash is the nth that arrived and
 * found room. */
static uint32_t arrival_of(const struct steps *s, uint32_t received)
{
    const struct record *r = step_record(s, received);
    name_id node = record_node(s->p, r), kind = (name_id)r->field[RECEIVED_KIND];
    uint32_t i = received, taken = 0;
    for (; i > 0 && !is_crash_of(step_record(s, i), node); i--) {
        const struct record *q = step_record(s, i);
        taken += q->verb == V_RECEIVED && q->field[RECEIVED_KIND] == kind && record_node(s->p, q) == node;
    }
    const ns start = node == NONE16 ? 0 : start_of_node(s, record_thread(s->p, r));
    while (++i < received)
        if (step_record(s, i)->verb == V_RECEIVES && step_record(s, i)->at >= start &&
            step_record(s, i + 1)->verb != V_OVERFLOWS && is_for(s, i, node, kind) && --taken == 0)
            return i;
    return 0;
}

uint32_t slice_sending_of(const struct steps *s, uint32_t received)
{
    uint32_t arrival = arrival_of(s, received);
    return arrival == 0 ? 0 : sending_behind(s, arrival);
}

/* Adds the sending, and what the message met up to this event. */
static void add_way(struct slice *k, uint32_t record, uint32_t distance)
{
    for (uint32_t i = record; i != 0; i = step_record(k->s, i)->cause) {
        if (step_record(k->s, i)->verb != V_RECEIVES)
            (void)slice_add_record(k, i, LINK_CAUSE, distance);
        if (step_record(k->s, i)->verb == V_SENDS)
            return;
    }
}

void slice_follow_message(struct slice *k, struct slice_member received)
{
    add_way(k, arrival_of(k->s, received.record), received.distance);
}

/* Adds the first lost or late message that could have ended the wait. It may have been dropped before the wait
 * began. */
static void follow_timeout(struct slice *k, const struct executed *step, uint32_t distance)
{
    name_id node = node_of_client(k->s->p, step->client);
    uint32_t dropped = 0;
    for (uint32_t i = 1; i <= step->end && i <= k->end; i++) {
        const struct record *r = step_record(k->s, i);
        bool stops = r->verb == V_LOSES || r->verb == V_HOLDS || r->verb == V_DELAYS || r->verb == V_REORDERS;
        if (!(stops || r->verb == V_OVERFLOWS || r->verb == V_RECEIVES) || !is_for(k->s, i, node, step->k->text))
            continue;
        dropped = r->verb == V_RECEIVES ? 0 : i;
        if (dropped > step->first)
            break;
    }
    add_way(k, dropped, distance);
}

/* --- leading --------------------------------------------------------------------------------------------- */

static uint32_t last_change_of_lead(const struct steps *s, const struct executed *step)
{
    name_id node = node_of_client(s->p, step->client);
    for (uint32_t i = step->first; i > 0 && !is_crash_of(step_record(s, i), node); i--) {
        const struct record *r = step_record(s, i);
        if ((r->verb == V_TAKES_LEAD || r->verb == V_RESIGNS || r->verb == V_LOSES_LEAD) &&
            record_node(s->p, r) == node)
            return i;
    }
    return 0;
}

void slice_follow_node(struct slice *k, struct slice_member m)
{
    const struct executed *step = step_at(k->s, m.step);
    const bool acts = step_is(step->k, CHANGES_DATA | ON_ROW);
    if (acts)
        (void)slice_add_record(k, last_change_of_lead(k->s, step), LINK_CAUSE, m.distance + 1u);
    if (acts || step_is(step->k, AFFECTS_PEERS))
        (void)slice_add_step(k, receive_before(k->s, m.step), 0, m.distance + 1u);
    if (step->k->op == OP_RECEIVE && (step->failed || step->end >= k->end))
        follow_timeout(k, step, m.distance + SLICE_HOP);
}

/* --- the disk -------------------------------------------------------------------------------------------- */

bool slice_step_saves(const struct steps *s, uint32_t number, uint32_t variable)
{
    const struct executed *step = step_at(s, number);
    bool names = false, persists = false;
    for (uint32_t i = step->k->expr; step->k->op == OP_SAVE && s->p->exprs[i].code != EX_END; i++)
        names |= s->p->exprs[i].arg == variable;
    for (uint32_t i = step->first; names && i < step->end && i < s->n_records; i++)
        persists |= s->record[i].verb == V_PERSISTS && s->step_of[i] == number;
    return persists;
}

bool slice_crash_takes_disk(const struct steps *s, const struct record *crash)
{
    return crash->tag[CRASHES_LOSING] != TAG_NONE &&
           crash->field[CRASHES_LOSING] == s->p->sim->losing_name[LOSING_EVERYTHING];
}

/* The node's last crash that took its disk, up to this record; 0: none. */
static uint32_t last_loss_of_disk(const struct steps *s, name_id node, uint32_t i)
{
    for (; i > 0; i--) {
        const struct record *r = step_record(s, i);
        if (is_crash_of(r, node) && slice_crash_takes_disk(s, r))
            break;
    }
    return i;
}

static uint32_t next_crash(const struct steps *s, const struct executed *step)
{
    uint32_t i = step->first + 1;
    while (i < s->n_records && !is_crash_of(step_record(s, i), node_of_client(s->p, step->client)))
        i++;
    return i;
}

void slice_follow_disk(struct slice *k, const struct executed *step, uint32_t variable, uint32_t crash,
                       uint32_t distance)
{
    const struct steps *s = k->s;
    name_id node = node_of_client(s->p, step->client);
    uint32_t wiped = last_loss_of_disk(s, node, crash), lost_in = 0;
    bool has_lost = false;
    for (uint32_t i = step->acted; i > 0; i--) {
        const struct executed *earlier = step_at(s, i);
        if (earlier->first >= crash || node_of_client(s->p, earlier->client) != node)
            continue;
        if (slice_step_saves(s, i, variable)) {
            if (earlier->first >= wiped) {
                slice_add_step(k, i, 0, distance)->crash = crash;
                return;
            }
            lost_in = wiped;
        } else if (!has_lost && span_has(step_sets(s->p, earlier->k), (struct var_ref){variable, true}) &&
                   earlier->next != NULL) {
            has_lost = true;
            lost_in = lost_in != 0 ? lost_in : next_crash(s, earlier);
            slice_add_step(k, i, 0, distance)->crash = lost_in;
            (void)slice_add_record(k, lost_in, LINK_STATE, distance);
        }
    }
}
