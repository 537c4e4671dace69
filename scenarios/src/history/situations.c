/* SPDX-License-Identifier: MIT
 *
 * situations.c - see situations.h. The history is folded up to each fault, and its open spans say what the fault hit.
 */
#include "scenarios/src/history/situations.h"

#include "scenarios/src/history/situations_watch.h"

#include <stdio.h>
#include <string.h>

/* --- names ----------------------------------------------------------------------------------------- */

/* --- faults on processes ----------------------------------------------------------------------------- */

struct blow {
    const struct watch *w;
    const struct history *h;
    enum situation_kind kind;
    struct situation_set hit;
    uint32_t n_hits;
};

static void hit(struct blow *s, enum situation_phase phase)
{
    enum situation_kind kind = s->kind;
    if (kind == STRUCK_THREAD && situation_never(situation_cell(kind, phase)) != NULL)
        kind = STRUCK_PAUSE;
    if (kind == STRUCK_WIPE && situation_phase_table[phase].side == SIDE_PROGRAM)
        kind = STRUCK_CRASH;
    situation_add(&s->hit, situation_cell(kind, phase));
    s->n_hits++;
}

static void hit_holder(struct blow *s, const struct watched_thread *t)
{
    if (watch_holdings(s->w, t).held & s->w->jobs)
        hit(s, t->doing == DOING_WORKING ? DOING_JOB : DOING_HAS_JOB);
    if (watch_holdings(s->w, t).held & ~s->w->jobs)
        hit(s, t->doing == DOING_WORKING ? DOING_WORKING : DOING_HOLDING);
}

/* An idle renewal thread counts only if it is paused alone. It then has the phase of its program. */
static void hit_thread(struct blow *s, uint32_t client)
{
    const struct watched_thread *t = &s->w->threads[client];
    uint16_t program = s->h->plan->clients[client].keeps_for;
    if (program == NONE16 && span_find(s->h, SPAN_RUNS, client, NONE16) == NULL)
        return;
    if (t->doing != DOING_IDLE && t->doing != DOING_WORKING)
        hit(s, is_asking(t) && t->in_line ? DOING_IN_LINE : t->doing);
    else if (watch_holdings(s->w, t).held != 0)
        hit_holder(s, t);
    else if (program == NONE16)
        hit(s, DOING_IDLE);
    else if (s->kind == STRUCK_THREAD)
        hit_holder(s, &s->w->threads[program]);
    if (watch_holdings(s->w, t).over != 0)
        hit(s, DOING_LATE);
    if (t->effect)
        hit(s, DOING_EFFECT_DONE);
}

/* What a service has last said of a resource; NULL: nothing. */
static const struct span *state_at(const struct history *h, uint16_t lane, uint16_t resource)
{
    name_id of = resource_name(h->plan, resource);
    const struct span *state = h->names[h->lanes[lane].kind == LANE_VOTER ? h->lanes[lane].name : of].latest;
    return state != NULL && state->lane == lane && state->of == of ? state : NULL;
}

static bool lease_runs(const struct span *state)
{
    return span_is_open(state) && !state->overdue && (span_is_grant(state) || state->kind == SPAN_VOTES);
}

static bool lease_ran_out(const struct history *h, const struct span *state)
{
    return span_is_open(state) ? state->lapsed || state->overdue : history_record(h, state->last)->verb == V_EXPIRES;
}

static void hit_service(struct blow *s, uint16_t lane)
{
    const struct model_plan *p = s->h->plan;
    uint32_t before = s->n_hits;
    for (uint32_t i = 0; i < p->calls; i++)
        if (s->w->calls[i].phase != 0 && s->w->calls[i].lane == lane)
            hit(s, (enum situation_phase)s->w->calls[i].phase);
    for (uint16_t i = 0; i < n_resources(p); i++) {
        const struct span *state = state_at(s->h, lane, i);
        if (state == NULL)
            continue;
        if (lease_runs(state))
            hit(s, state->kind == SPAN_VOTES       ? AT_VOTE_RUNS
                   : s->w->jobs & resource_mask(i) ? AT_JOB_RUNS
                                                   : AT_LEASE_RUNS);
        if (lease_ran_out(s->h, state))
            hit(s, AT_OVER);
        if (s->w->sent & resource_mask(i))
            hit(s, AT_GRANT_SENT);
    }
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (s->w->threads[i].stands_at == lane + 1)
            hit(s, AT_LINE);
    FOR_OPEN (mark, s->h, SPAN_MARK)
        if (mark->lane == lane)
            hit(s, AT_MARKED);
    if (s->n_hits == before)
        hit(s, AT_REST);
}

/* The name is that of a process, or of one of its threads. */
static void strike_process(struct blow *s, enum situation_kind kind, name_id name)
{
    const struct model_plan *p = s->h->plan;
    uint16_t lane = s->h->names[name].lane;
    bool whole = s->h->lanes[lane].name == name;
    s->kind = whole ? kind : STRUCK_THREAD;
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (whole ? client_lane(s->h, i) == lane : p->sim->threads[p->clients[i].thread].alone == name)
            hit_thread(s, i);
    if (whole && s->h->lanes[lane].service != NONE16)
        hit_service(s, lane);
}

static void strike_machine(struct blow *s, name_id name)
{
    for (uint32_t i = 0; i < s->h->n_lanes; i++)
        if (s->h->lanes[i].machine == s->h->names[name].machine)
            strike_process(s, STRUCK_SUSPEND, s->h->lanes[i].name);
}

/* --- faults on messages ------------------------------------------------------------------------------ */

/* A ping and its answer have no phase. */
static void strike_message(struct blow *s, enum situation_kind kind, const struct record *r)
{
    const struct model_plan *p = s->h->plan;
    const struct {
        name_id what;
        enum situation_phase is;
    } words[] = {
        {p->what[WHAT_ASK], IS_ASK},           {p->what[WHAT_CLAIM], IS_ASK},
        {p->what[WHAT_GRANT], IS_GRANT},       {p->what[WHAT_JOB], IS_GRANT},
        {p->what[WHAT_VOTE], IS_VOTE},         {p->what[WHAT_TURN], IS_TURN},
        {p->what[WHAT_QUEUED], IS_TURN},       {p->what[WHAT_RENEW], IS_RENEWAL},
        {p->what[WHAT_HEARTBEAT], IS_RENEWAL}, {p->what[WHAT_EXTENDED], IS_EXTENSION},
        {p->what[WHAT_RELEASE], IS_REPORT},    {p->what[WHAT_COMPLETE], IS_REPORT},
        {p->what[WHAT_FAIL], IS_REPORT},       {p->what[WHAT_FREED], IS_RECEIPT},
        {p->what[WHAT_FINISHED], IS_RECEIPT},  {p->what[WHAT_RETURNED], IS_RECEIPT},
        {p->what[WHAT_WRITE], IS_WRITE},       {p->what[WHAT_FENCE], IS_WRITE},
        {p->what[WHAT_WRITTEN], IS_WRITTEN},   {p->what[WHAT_READ], IS_READ},
        {p->what[WHAT_VALUE], IS_VALUE},       {p->what[WHAT_ROW], IS_VALUE},
        {p->what[WHAT_REAP], IS_VERDICT},      {p->what[WHAT_LIST], IS_VERDICT},
        {p->what[WHAT_VERDICT], IS_VERDICT},   {p->what[WHAT_REFUSAL], IS_REFUSAL},
        {p->what[WHAT_ENQUEUE], IS_ENQUEUE},   {p->what[WHAT_REQUEUE], IS_ENQUEUE},
        {p->what[WHAT_ADDED], IS_ENQUEUE},     {p->what[WHAT_UPDATE], IS_STATEMENT},
        {p->what[WHAT_INSERT], IS_STATEMENT},  {p->what[WHAT_CHANGED], IS_CHANGED},
    };
    name_id what = field_name(r, FIELD_WHAT);
    uint16_t to = history_name(s->h, field_name(r, FIELD_TO))->lane;
    s->kind = kind;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (words[i].what == what)
            hit(s, words[i].is);
    if (what == p->what[WHAT_DELETE])
        hit(s, to != NONE16 && s->h->lanes[to].kind == LANE_TABLE ? IS_STATEMENT : IS_WRITE);
}

/* A closure that a search made up has no text, and goes by the name of the network. */
static bool blocks(const struct history *h, const struct span *closure, const struct record *r)
{
    const struct sim_plan *sim = h->plan->sim;
    uint16_t from = history_name(h, r->object)->process, to = history_name(h, field_name(r, FIELD_TO))->process;
    for (uint32_t i = 0; i < sim->n_faults && from != NONE16 && to != NONE16; i++) {
        const struct fault_plan *f = &sim->faults[i];
        if (f->kind == (closure->kind == SPAN_CUT ? FAULT_CUT : FAULT_PARTITION) &&
            (f->text == NONE16 ? sim->net_name : f->text) == closure->of)
            return plan_closes(sim, f, from, to);
    }
    return false;
}

/* A closed link on the message's way gets the blame, unless a line of the file dropped it. */
static void strike_lost(struct blow *s, const struct record *r)
{
    bool dropped = r->verb == V_LOSES && r->line > 0;
    for (int kind = SPAN_PARTITION; kind <= SPAN_CUT && !dropped; kind++)
        FOR_OPEN (closure, s->h, kind)
            if (blocks(s->h, closure, r))
                strike_message(s, kind == SPAN_CUT ? STRUCK_CUT : STRUCK_PARTITION, r);
    if (s->n_hits == 0)
        strike_message(s, STRUCK_DROP, r);
}

/* --- faults on clocks -------------------------------------------------------------------------------- */

/* A jump moves only the wall clock. The holder of a row does not time its lease. */
static void strike_clock(struct blow *s, enum situation_kind kind, const struct record *r)
{
    const struct history *h = s->h;
    const struct model_plan *p = h->plan;
    uint16_t machine = h->names[r->actor].machine;
    s->kind = kind;
    for (uint16_t i = 0; i < n_resources(p); i++) {
        for (uint32_t client = 0; client < p->n_clients && !is_row(p, i); client++)
            if ((watch_holdings(s->w, &s->w->threads[client]).held & resource_mask(i)) &&
                h->lanes[client_lane(h, client)].machine == machine)
                hit(s, r->verb != V_JUMPS || lease_clock(p, i) == CLOCK_WALL ? ON_OWN : ON_ANOTHER);
        for (uint16_t lane = 0; lane < h->n_lanes; lane++)
            if (h->lanes[lane].machine == machine && lease_runs(state_at(h, lane, i)))
                hit(s, r->verb != V_JUMPS || judging_clock(p, i) == CLOCK_WALL ? ON_GIVEN : ON_ANOTHER);
    }
    if (s->n_hits == 0)
        hit(s, ON_NOTHING);
}

/* --- a run ------------------------------------------------------------------------------------------- */

static void strike(struct blow *s, const struct record *r)
{
    name_id everything = s->h->plan->sim->losing_name[LOSING_EVERYTHING];
    switch (r->verb) {
    case V_PAUSES: strike_process(s, STRUCK_PAUSE, r->actor); break;
    case V_SLOWS: strike_process(s, STRUCK_SLOW, r->actor); break;
    case V_SUSPENDS: strike_machine(s, r->actor); break;
    case V_CRASHES:
        if (!record_is_power_off(s->h->plan, r))
            strike_process(s, field_name(r, CRASHES_LOSING) == everything ? STRUCK_WIPE : STRUCK_CRASH, r->actor);
        break;
    case V_LOSES:
    case V_HOLDS: strike_lost(s, r); break;
    case V_DELAYS: strike_message(s, STRUCK_DELAY, r); break;
    case V_DUPLICATES: strike_message(s, STRUCK_DUPLICATE, r); break;
    case V_REORDERS: strike_message(s, STRUCK_REORDER, r); break;
    case V_JUMPS: strike_clock(s, r->field[JUMPS_BY] < 0 ? STRUCK_JUMP_BACK : STRUCK_JUMP_AHEAD, r); break;
    case V_DRIFTS:
        strike_clock(s, r->field[DRIFTS_PPM] > 0 || r->field[DRIFTS_PPB] > 0 ? STRUCK_DRIFT_FAST : STRUCK_DRIFT_SLOW,
                     r);
        break;
    case V_SLEWS: strike_clock(s, STRUCK_SLEW, r); break;
    default: break;
    }
}

static void add_new(struct situations *out, const struct situation_set *cells, ns at, uint32_t number)
{
    for (uint32_t i = 0; i < SITUATION_SET_WORDS; i++) {
        uint64_t fresh = cells->word[i] & ~out->set.word[i];
        for (uint32_t b = 0; b < 64 && fresh >> b != 0; b++)
            if (fresh >> b & 1)
                out->row[out->n++] = (struct reached){at, i * 64 + b, number};
        out->set.word[i] |= fresh;
    }
}

bool situations_of_run(struct situations *out, const struct run *r)
{
    struct watch w;
    bool good = watch_start(&w, r);
    out->set = (struct situation_set){{0}};
    out->n = 0;
    for (uint32_t i = 0; i < w.h.n_records && good; i++) {
        if (w.h.records[i].verb >= V_RECEIVES) /* the verbs of faults come first */
            continue;
        while (good && w.h.number < i)
            good = watch_step(&w);
        struct blow s = {.w = &w, .h = &w.h};
        if (good)
            strike(&s, &w.h.records[i]);
        add_new(out, &s.hit, w.h.records[i].at, i + 1);
    }
    history_free(&w.h);
    return good;
}
