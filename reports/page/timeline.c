/* SPDX-License-Identifier: MIT
 *
 * timeline.c - see timeline.h. All memory comes from the history's arena.
 */
#include "reports/page/timeline.h"

#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/outcome.h"
#include "scenarios/src/runner/judgement.h"

#include <stdlib.h>
#include <string.h>

#define X(id, name) name,
const char *const bar_kind_name[SPANS_DRAWN] = {SPAN_TABLE(X)};
#undef X
const char *const lane_kind_name[LANE_KINDS] = {
    [LANE_LOCK] = "lock", [LANE_VOTER] = "voter", [LANE_QUEUE] = "queue", [LANE_CLIENT] = "client",
    [LANE_NODE] = "node", [LANE_STORE] = "store", [LANE_TABLE] = "table", [LANE_REPLICA] = "replica"};
const char *const fate_name[3] = {"arrives", "lost", "held"};

/* Joins a fault or a role to the latest bar like it, if the two touch. */
static bool join(struct timeline *t, const struct span *s)
{
    for (uint32_t i = t->n_bars; i-- > 0;) {
        struct span *b = &t->bars[i];
        if (b->kind != s->kind || b->lane != s->lane || b->of != s->of)
            continue;
        if (b->to < s->from || b->value.v != s->value.v || b->who != s->who ||
            (s->kind == SPAN_LEADERS && b->key != s->key))
            return false;
        if (s->to > b->to || (s->to == b->to && s->last != 0)) {
            b->to = s->to;
            b->last = s->last;
        }
        return true;
    }
    return false;
}

static int bar_order(const void *left, const void *right)
{
    const struct span *a = left, *b = right;
    if (a->lane != b->lane)
        return a->lane - b->lane;
    if (a->from != b->from)
        return a->from < b->from ? -1 : 1;
    if (a->to != b->to)
        return a->to < b->to ? -1 : 1;
    return a->kind != b->kind ? a->kind - b->kind : (a->id > b->id) - (a->id < b->id);
}

void timeline_sort_bars(struct timeline *t) { qsort(t->bars, t->n_bars, sizeof *t->bars, bar_order); }

static void make_bars(struct timeline *t)
{
    t->bars = arena_alloc(&t->h.arena, t->h.n_spans * sizeof *t->bars);
    if (t->bars == NULL)
        return;
    for (const struct span *s = t->h.spans; s != NULL; s = s->next) {
        if (s->kind >= SPANS_DRAWN || (s->kind >= SPAN_PAUSED && s->kind <= SPAN_SLOW && join(t, s)))
            continue;
        if ((bar_is_role(s) || s->kind == SPAN_LOG || s->kind == SPAN_LEADERS) && s->from == s->to && s->last != 0)
            continue;
        if ((bar_is_role(s) || s->kind == SPAN_LEADERS) && join(t, s))
            continue;
        bool leads = is_leadership(t->h.roster, history_name(&t->h, s->of)->resource);
        if (leads && (s->kind == SPAN_BELIEVES || s->kind == SPAN_ACTS))
            continue; /* there is no service that could disagree */
        struct span *b = &t->bars[t->n_bars++];
        *b = *s;
        if (leads && b->kind == SPAN_HOLDS) {
            b->kind = SPAN_LEADS;
            b->lane = b->who;
        }
        if (b->kind == SPAN_MARK) {
            b->to = b->from;
            b->last = b->first;
        }
    }
    timeline_sort_bars(t);
}

static void make_marks(struct timeline *t)
{
    LIST(struct mark) marks = {0};
    for (uint32_t i = 0; i < t->h.n_records; i++) {
        const struct record *r = &t->h.records[i];
        const struct name_ref *actor = &t->h.names[r->actor];
        if ((r->verb == V_JUMPS || r->verb == V_DRIFTS || r->verb == V_SLEWS) && actor->lane != NONE16)
            *LIST_ADD(&t->h.arena, &marks) = (struct mark){i + 1, actor->lane, actor->machine};
    }
    t->marks = marks.row;
    t->n_marks = marks.n;
}

/* Of two pieces that begin at one instant, the later one counts. */
static struct pieces make_pieces(struct arena *arena, const struct clock_history *c, enum clock_kind kind)
{
    struct pieces p = {arena_alloc(arena, c->states.n * sizeof *p.row), 0};
    for (uint32_t i = 0; i < c->states.n && p.row != NULL; i++) {
        const struct machine *m = &c->states.row[i].machine;
        ns now = c->states.row[i].from;
        bool stands = kind == CLOCK_MONOTONIC && m->suspended > 0;
        struct piece piece = {now, stands ? now : m->clock[kind].since, m->clock[kind].read,
                              stands ? TIMELINE_STANDS : m->ppb};
        const struct piece *last = p.n == 0 ? NULL : &p.row[p.n - 1];
        if (last != NULL && last->since == piece.since && last->read == piece.read && last->ppb == piece.ppb)
            continue;
        if (last != NULL && last->from == now)
            p.n--;
        p.row[p.n++] = piece;
    }
    return p;
}

void timeline_make(struct timeline *t, const struct run *r)
{
    *t = (struct timeline){.failed = true};
    if (!history_make(&t->h, r))
        return;
    make_bars(t);
    make_marks(t);
    timeline_losses(t);
    timeline_messages(t);
    uint32_t clocks = r->c->sim.n_machines * CLOCKS;
    t->clocks = arena_alloc(&t->h.arena, clocks * sizeof *t->clocks);
    for (uint32_t i = 0; i < clocks && t->clocks != NULL; i++)
        t->clocks[i] = make_pieces(&t->h.arena, &t->h.clocks[i / CLOCKS], (enum clock_kind)(i % CLOCKS));
    t->failed = t->h.arena.failed;
}

struct text timeline_leaders(const struct timeline *t, const struct span *b)
{
    if (b->value.v > 2)
        return PHRASE("{} nodes", b->value.v);
    return PHRASE("{:name} and {:name}", t->h.plan->sim, t->h.lanes[b->who].name, t->h.lanes[b->key].name);
}

static bool has_machine(const struct sim_plan *sim, struct ids processes, uint16_t machine)
{
    for (uint32_t i = processes.first; i < processes.first + processes.n; i++)
        if (sim->processes[sim->ids[i]].machine == machine)
            return true;
    return false;
}

uint32_t timeline_side(const struct timeline *t, const struct span *b, uint32_t lane)
{
    const struct sim_plan *sim = t->h.plan->sim;
    const uint16_t machine = t->h.lanes[lane].machine;
    for (const struct fault_plan *f = sim->faults; f < sim->faults + sim->n_faults && machine != NONE16; f++) {
        if (b->kind == SPAN_PARTITION && kind_has(f->kind, KIND_SIDES) && f->text == b->of)
            return sim->ids[f->a.first + machine];
        if (b->kind == SPAN_CUT && f->kind == FAULT_CUT && f->text == b->of)
            return has_machine(sim, f->a, machine) ? 1U : 2U * has_machine(sim, f->b, machine);
    }
    return 0;
}

bool timeline_stops(const struct timeline *t, const struct span *closed, const struct flight *f)
{
    if (f->fate == FATE_ARRIVES || f->at < closed->from || f->at > closed->to)
        return false;
    const uint32_t from = timeline_side(t, closed, f->from), to = timeline_side(t, closed, f->to);
    return from != 0 && to != 0 && from != to;
}

bool record_begins_fault(const struct record *r) { return fault_of_verb(r->verb) != NULL; }

static bool goes_wrong_at(const struct timeline *t, uint32_t lane)
{
    const struct history *h = &t->h;
    for (uint32_t i = 0; i < h->run->n_violations; i++) {
        uint32_t number = h->run->violation[i].record;
        if (violation_is_failure(h->run, i) && number > 0 && history_lane(h, &h->records[number - 1]) == lane)
            return true;
    }
    for (uint32_t i = 0; i < h->n_records; i++)
        if (history_lane(h, &h->records[i]) == lane && record_begins_fault(&h->records[i]))
            return true;
    for (const struct flight *f = t->flights; f != NULL && f < t->flights + t->n_flights; f++)
        if ((f->fate != FATE_ARRIVES || f->fault != 0) && (f->from == lane || f->to == lane))
            return true;
    return false;
}

static bool is_inner_table(const struct timeline *t, uint32_t lane)
{
    const struct history *h = &t->h;
    if (h->lanes[lane].kind != LANE_TABLE)
        return false;
    if (timeline_is_protocols(t, lane))
        return h->plan->tables[h->lanes[lane].index].kind == TABLE_PLAIN;
    for (uint32_t i = 0; h->plan->has_custom && i < h->n_records; i++)
        if (history_lane(h, &h->records[i]) == lane && !line_is_detail(h->plan, &h->records[i]))
            return false;
    return h->plan->has_custom;
}

static bool sends_any(const struct timeline *t, uint32_t lane)
{
    for (const struct flight *f = t->flights; f != NULL && f < t->flights + t->n_flights; f++)
        if (f->from == lane && t->h.lanes[f->to].kind == LANE_REPLICA)
            return true;
    return false;
}

/* The servers of one lock are shown together, so that one can count a majority. */
static bool has_peer(const struct timeline *t, uint32_t lane)
{
    for (uint32_t i = 0; i < t->h.n_lanes; i++)
        if (i != lane && t->role[i] == SHOWN_AS_SERVER && timeline_protocol(t, i) == timeline_protocol(t, lane))
            return true;
    return false;
}

static bool has_bars(const struct timeline *t, uint32_t lane)
{
    for (uint32_t i = 0; i < t->n_bars; i++)
        if (t->bars[i].lane == lane)
            return true;
    return false;
}

static bool is_ignored(const struct compiled *c, name_id place)
{
    for (uint32_t i = 0; i < c->n_ignored; i++)
        if (strcmp(c->ignored[i], line_name(&c->sim, place)) == 0)
            return true;
    return false;
}

static bool is_ignored_store(const struct compiled *c, const struct store_plan *store)
{
    bool all_keys = store->registers > 0;
    for (uint32_t i = 0; i < store->registers; i++)
        all_keys = all_keys && is_ignored(c, c->model.registers[store->first_register + i].name);
    return all_keys || is_ignored(c, store->name);
}

/* A requirement that the file states may read any store. */
static bool may_concern_failure(const struct timeline *t, uint32_t lane)
{
    const struct run *r = t->h.run;
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (violation_is_failure(r, i) &&
            (r->violation[i].invariant >= INVARIANTS || history_name(&t->h, r->violation[i].resource)->lane == lane))
            return true;
    return outcome_verdict(r) != r->verdict;
}

static bool is_left_out(const struct timeline *t, uint32_t lane)
{
    if (t->h.lanes[lane].kind == LANE_STORE && is_served(t->h.plan, t->h.lanes[lane].service))
        return !goes_wrong_at(t, lane); /* its requests go to the lanes of the nodes */
    if (t->h.lanes[lane].kind == LANE_STORE)
        return is_ignored_store(t->h.run->c, &t->h.plan->stores[t->h.lanes[lane].index]) &&
               !may_concern_failure(t, lane) && !goes_wrong_at(t, lane);
    if (lane_is_of_leaders(t, &t->h.lanes[lane]))
        return !has_bars(t, lane) && !goes_wrong_at(t, lane);
    if (timeline_is_watcher(t, lane))
        return !goes_wrong_at(t, lane) && !sends_any(t, lane);
    return is_inner_table(t, lane) && !goes_wrong_at(t, lane) &&
           !(t->role[lane] == SHOWN_AS_SERVER && has_peer(t, lane));
}

void timeline_story(struct timeline *t, const struct run *r, uint32_t least)
{
    timeline_make(t, r);
    if (t->failed)
        return;
    t->role = arena_alloc(&t->h.arena, t->h.n_lanes + 1);
    t->folded = arena_alloc(&t->h.arena, t->h.n_records + 1);
    t->polls = arena_alloc(&t->h.arena, t->h.n_records + 1);
    t->all_flights = arena_alloc(&t->h.arena, (t->n_flights + 1) * sizeof *t->all_flights);
    for (; t->all_flights != NULL && t->n_all_flights < t->n_flights; t->n_all_flights++)
        t->all_flights[t->n_all_flights] = t->flights[t->n_all_flights];
    if (!t->h.arena.failed)
        timeline_holders(t);
    if (!t->h.arena.failed) {
        timeline_sort_bars(t);
        if (t->h.plan->n_replicas > 0)
            timeline_fold_protocols(t);
        for (uint32_t i = 0; i < t->h.n_lanes; i++)
            if (is_left_out(t, i))
                t->role[i] = SHOWN_NOT;
        timeline_rounds(t, least);
        timeline_join_logs(t, false);
    }
    t->failed = t->h.arena.failed;
}

void timeline_free(struct timeline *t) { history_free(&t->h); }
