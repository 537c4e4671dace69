/* SPDX-License-Identifier: MIT
 *
 * history_faults.c - the spans of faults (paused, stopping, down, slow, cut off), and the readings of clocks. history.h
 * defines the terms.
 *
 * A fault of a process gets its end from the length in its first record, because a fault that ends during another has
 * no record of its end. Nor has a slew, which is a gradual adjustment of a clock. Each change of a machine's clocks is
 * replayed with the arithmetic of sim/clock.h and stored, so history_clock() gives exact readings.
 */
#include "scenarios/src/history/history_part.h"

/* --- clocks ------------------------------------------------------------------------------------------ */

/* Adds a copy of a machine's latest state, for the caller to change. */
static struct machine *change_clocks(struct history *h, uint16_t machine, ns at)
{
    struct clock_history *c = &h->clocks[machine];
    struct clock_state next = {at, h->number, c->states.row[c->states.n - 1].machine};
    struct clock_state *added = LIST_ADD(&h->arena, &c->states);
    *added = next;
    return &added->machine;
}

static void of_machine(struct history *h, const struct record *r)
{
    uint16_t machine = h->names[r->actor].machine;
    struct machine *m = change_clocks(h, machine, r->at);
    if (r->verb == V_JUMPS) {
        machine_step_wall(m, r->field[JUMPS_BY]);
    } else if (r->verb == V_DRIFTS) {
        machine_set_rate(m, field_value(r, DRIFTS_PPM).v * 1000 + field_value(r, DRIFTS_PPB).v, m->slew_ppb, r->at);
    } else if (r->verb == V_SLEWS) {
        ns over = r->tag[SLEWS_OVER] == TAG_NS ? r->field[SLEWS_OVER] : NS_NEVER;
        int64_t ppb = clock_slew_ppb(r->field[SLEWS_BY], over);
        machine_set_rate(m, m->drift_ppb, m->slew_ppb + ppb, r->at);
        if (over <= NS_MAX - r->at)
            *LIST_ADD(&h->arena, &h->slews) = (struct slew){r->at + over, ppb, machine};
    } else if (r->verb == V_SUSPENDS) {
        machine_suspend(m, r->at);
    } else {
        while (m->suspended > 0)
            machine_resume(m, r->at);
    }
}

static void end_slews(struct history *h, ns to)
{
    while (h->slews.n > 0) {
        struct slew *first = h->slews.row;
        for (uint32_t i = 1; i < h->slews.n; i++)
            if (h->slews.row[i].until < first->until)
                first = &h->slews.row[i];
        if (first->until > to)
            return;
        struct machine *m = change_clocks(h, first->machine, first->until);
        machine_set_rate(m, m->drift_ppb, m->slew_ppb - first->ppb, first->until);
        *first = h->slews.row[--h->slews.n];
    }
}

ns history_clock(const struct history *h, uint16_t machine, enum clock_kind clock, ns at, uint32_t number)
{
    const struct clock_state *states = h->clocks[machine].states.row;
    uint32_t low = 0, high = h->clocks[machine].states.n;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (states[middle].from <= at && states[middle].record <= number)
            low = middle;
        else
            high = middle;
    }
    return machine_read(&states[low].machine, clock, at);
}

void history_faults_start(struct history *h)
{
    const struct sim_plan *sim = h->roster->sim;
    for (uint32_t i = 0; i < sim->n_machines; i++) {
        const struct machine_plan *p = &sim->machines[i];
        struct clock_state *first = LIST_ADD(&h->arena, &h->clocks[i].states);
        machine_reset(&first->machine, sim->names->hash[p->name], p->wall_offset, p->ppb);
    }
}

/* --- processes and links ----------------------------------------------------------------------------- */

static struct span *begin(struct history *h, enum span_kind kind, uint16_t lane, struct value lasts)
{
    struct span *s = span_begin(h, kind, lane, NONE16, NONE16);
    if (lasts.tag == TAG_NS && lasts.v < s->to - s->from)
        s->to = s->from + lasts.v;
    return s;
}

/* Ends the spans whose announced end is now. */
static void end_due(struct history *h, enum span_kind kind, uint16_t lane, name_id of)
{
    FOR_OPEN (s, h, kind)
        if (s->lane == lane && s->of == of && s->to == h->now)
            span_end(h, s);
}

static void suspends_or_resumes(struct history *h, const struct record *r)
{
    const struct sim_plan *sim = h->roster->sim;
    of_machine(h, r);
    for (const struct process_plan *p = sim->processes; p < sim->processes + sim->n_processes; p++) {
        if (p->machine != h->names[r->actor].machine || h->lanes[lane_of(h, p->name)].name != p->name)
            continue;
        if (r->verb == V_SUSPENDS)
            begin(h, SPAN_SUSPENDED, lane_of(h, p->name), field_value(r, SUSPENDS_FOR));
        else
            end_due(h, SPAN_SUSPENDED, lane_of(h, p->name), NONE16);
    }
}

/* A crash ends the pauses of its process, but no suspension and no slowness. */
static void end_pauses(struct history *h, uint16_t lane, const struct record *r)
{
    FOR_OPEN (s, h, SPAN_PAUSED)
        if (s->lane == lane && s->to > r->at &&
            (s->of == NONE16 ? h->lanes[lane].process : h->names[s->of].process) == h->names[r->actor].process)
            span_end(h, s);
}

/* A fault that hits a replica and its programs at once has two records, but one span. True for the programs' record. */
static bool is_echo(const struct history *h, enum span_kind kind, const struct record *r)
{
    FOR_OPEN (s, h, kind)
        if (s->lane == history_lane(h, r) && s->of == NONE16 && s->from == r->at && is_of_programs(h, r))
            return true;
    return false;
}

static void close_links(struct history *h, enum span_kind kind, name_id links)
{
    if (span_find(h, kind, NONE16, links) == NULL)
        span_begin(h, kind, NONE16, NONE16, links);
}

void history_faults(struct history *h, const struct record *r)
{
    uint16_t lane = history_lane(h, r);
    name_id thread = lane != NONE16 && r->actor != h->lanes[lane].name ? r->actor : NONE16;
    switch (r->verb) {
    case V_PAUSES:
        if (!is_echo(h, SPAN_PAUSED, r))
            begin(h, SPAN_PAUSED, lane, field_value(r, PAUSES_FOR))->of = thread;
        break;
    case V_SUSPENDS: suspends_or_resumes(h, r); break;
    case V_RESUMES:
        if (r->start == 0) /* the actor is a machine, and not a process */
            suspends_or_resumes(h, r);
        else
            end_due(h, SPAN_PAUSED, lane, thread);
        break;
    case V_GETS_SIGTERM:
        begin(h, SPAN_STOPPING, lane, (struct value){0})->value = field_value(r, GETS_SIGTERM_WITHIN);
        break;
    case V_CRASHES:
        end_pauses(h, lane, r);
        FOR_OPEN (s, h, SPAN_STOPPING)
            if (s->lane == lane)
                span_end(h, s);
        if (!is_echo(h, SPAN_DOWN, r))
            begin(h, SPAN_DOWN, lane, field_value(r, CRASHES_FOR))->of = thread;
        break;
    case V_RESTARTS: end_due(h, SPAN_DOWN, lane, thread); break;
    case V_SLOWS: begin(h, SPAN_SLOW, lane, field_value(r, SLOWS_FOR))->value = field_value(r, SLOWS_BY); break;
    case V_RECOVERS: end_due(h, SPAN_SLOW, lane, NONE16); break;
    case V_PARTITIONS: close_links(h, SPAN_PARTITION, field_name(r, PARTITIONS_VALUE)); break;
    case V_CUTS: close_links(h, SPAN_CUT, field_name(r, CUTS_VALUE)); break;
    case V_HEALS:
        span_end(h, span_find(h, SPAN_PARTITION, NONE16, field_name(r, HEALS_VALUE)));
        span_end(h, span_find(h, SPAN_CUT, NONE16, field_name(r, HEALS_VALUE)));
        break;
    case V_JUMPS:
    case V_DRIFTS:
    case V_SLEWS: of_machine(h, r); break;
    default: break;
    }
}

/* Takes the spans whose announced end has passed off the lists. No record ends them, so their `last` stays 0. */
void history_faults_pass(struct history *h, ns to)
{
    end_slews(h, to);
    for (int kind = SPAN_PAUSED; kind <= SPAN_SLOW; kind++)
        for (struct span **link = &h->open[kind]; *link != NULL;) {
            if ((*link)->to < to)
                *link = (*link)->next_open;
            else
                link = &(*link)->next_open;
        }
}
