/* SPDX-License-Identifier: MIT
 *
 * history_grants.c - the spans of services: who holds a lock or has a vote, and what state a job is in.
 *
 * The *ledger* (model/judge/ledger_trace.h) is the state machine that says how a record changes who holds a resource. A
 * *tenure* is one of its states, such as "w1 holds with token 3". This file stores tenures as spans (history.h):
 *
 *     open span -> tenure_of() -> ledger_after(record) -> show() ends, begins or updates the span
 *
 * show_holders() chooses the variant. Most resources have one state at a time. A quorum lock has a span for each vote,
 * and a span for the holder that rests on those votes. A lock with several holders follows the list in h->ledger.
 */
#include "scenarios/src/history/history_part.h"

#include "model/judge/ledger_trace.h"

/* --- tenures as spans -------------------------------------------------------------------------------- */

static const enum span_kind job_spans[] = {[TENURE_HELD] = SPAN_ATTEMPT,
                                           [TENURE_WAITING] = SPAN_WAITING,
                                           [TENURE_DONE] = SPAN_DONE,
                                           [TENURE_DEAD] = SPAN_DEAD};

static struct tenure tenure_of(const struct history *h, const struct span *s)
{
    if (!span_is_open(s))
        return (struct tenure){.kind = TENURE_NONE, .who = NONE16};
    struct tenure t = {.token = s->token,
                       .first_token = s->first_token,
                       .votes = s->votes,
                       .since = s->first == 0 ? NULL : history_record(h, s->first),
                       .kind = TENURE_HELD,
                       .who = s->who,
                       .lapsed = s->lapsed,
                       .overdue = s->overdue};
    for (enum tenure_kind kind = TENURE_WAITING; kind <= TENURE_DEAD; kind++)
        if (job_spans[kind] == s->kind)
            t.kind = kind;
    return t;
}

static uint16_t service_lane(const struct history *h, uint16_t resource)
{
    const struct roster *p = h->roster;
    if (is_job(p, resource))
        return lane_of(h, p->queues[p->jobs[resource - p->n_locks].queue].name);
    if (is_row(p, resource))
        return lane_of(h, p->tables[p->rows[resource - row_resource(p, 0)].table].name);
    return lane_of(h, resource_name(p, resource));
}

/* Applies the new tenure t to s, the span of the previous tenure. Returns the span of t, or NULL if it has none. */
static struct span *show(struct history *h, struct span *s, struct tenure t, enum span_kind kind, uint16_t resource)
{
    if (t.begins || t.kind == TENURE_NONE)
        span_end(h, s);
    if (t.kind == TENURE_NONE)
        return NULL;
    if (t.begins)
        s = span_begin(h, kind, service_lane(h, resource), t.who, resource_name(h->roster, resource));
    ASSERT(s != NULL);
    s->token = t.token;
    s->first_token = t.first_token;
    s->votes = t.votes;
    s->lapsed = t.lapsed;
    s->overdue = t.overdue;
    return s;
}

/* --- locks, jobs and rows ---------------------------------------------------------------------------- */

/* The resource's open span. NULL: the resource is free, or does not exist. */
static struct span *state_of(const struct history *h, uint16_t resource)
{
    struct span *s = h->names[resource_name(h->roster, resource)].latest;
    return span_is_open(s) ? s : NULL;
}

static void enter(struct history *h, uint16_t resource, enum span_kind kind)
{
    name_id name = resource_name(h->roster, resource);
    span_replace(h, name, span_begin(h, kind, service_lane(h, resource), NONE16, name));
}

static void show_state(struct history *h, const struct ledger_event *e)
{
    struct span *s = state_of(h, e->resource);
    struct tenure t = ledger_after(e, tenure_of(h, s));
    s = show(h, s, t, is_lock(e->p, e->resource) ? SPAN_HOLDS : job_spans[t.kind], e->resource);
    if (s == NULL)
        return;
    if (t.begins)
        span_replace(h, resource_name(e->p, e->resource), s);
    else if (s->lapsed && s->from == h->now && e->r->verb == V_EXPIRES && s->who == e->who)
        s->first = s->before->last = h->number; /* a reader sees this event, but not the note of the same instant */
}

static bool is_among(const struct roster *p, struct ids words, struct value v)
{
    for (uint32_t i = words.first; i < words.first + words.n; i++)
        if (value_equal(p->sim->names, (struct value){p->words[i].v, p->words[i].tag}, v))
            return true;
    return false;
}

/* A row that is running with no known owner gets no span. */
static void enter_by_column(struct history *h, uint32_t row, struct value state)
{
    const struct table_plan *table = &h->roster->tables[h->roster->rows[row].table];
    if (is_among(h->roster, table->done, state))
        enter(h, row_resource(h->roster, row), SPAN_DONE);
    else if (!is_among(h->roster, table->running, state))
        enter(h, row_resource(h->roster, row), SPAN_WAITING);
}

/* A statement can take a finished job out of its final state. */
static void column_set(struct history *h, const struct name_ref *cell, struct value v)
{
    const struct table_plan *table = &h->roster->tables[h->roster->rows[cell->row].table];
    struct span *s = state_of(h, row_resource(h->roster, cell->row));
    if (cell->column != table->state || s == NULL || s->kind != SPAN_DONE || is_among(h->roster, table->done, v))
        return;
    span_end(h, s);
    enter_by_column(h, cell->row, v);
}

/* --- quorums ----------------------------------------------------------------------------------------- */

static uint32_t voter_of(const struct history *h, const struct span *vote)
{
    return h->roster->services[h->lanes[vote->lane].service].voter;
}

/* A candidate has counted its votes: updates its ELECTED and HOLDS spans from the votes that still stand. */
static void show_count(struct history *h, const struct ledger_event *e)
{
    name_id lock = resource_name(e->p, e->resource);
    struct span *term = span_find(h, SPAN_ELECTED, e->who, lock), *s = span_find(h, SPAN_HOLDS, e->who, lock);
    uint64_t standing = 0;
    FOR_OPEN (vote, h, SPAN_VOTES)
        if (vote->of == lock && vote->who == e->who)
            standing |= UINT64_C(1) << voter_of(h, vote);
    if (e->r->verb == V_GRANTS)
        term = show(h, term, ledger_after(e, tenure_of(h, term)), SPAN_ELECTED, e->resource);
    show(h, s, ledger_after_count(e, tenure_of(h, s), tenure_of(h, term), standing), SPAN_HOLDS, e->resource);
}

static void show_vote(struct history *h, const struct ledger_event *e)
{
    uint16_t lane = history_lane(h, e->r);
    struct span *vote = h->names[h->lanes[lane].name].latest;
    struct tenure t = ledger_vote_after(e, tenure_of(h, vote));
    if (span_is_open(vote) && t.who != vote->who) { /* a new vote for the same candidate stands in for the old one */
        struct span *s = span_find(h, SPAN_HOLDS, vote->who, vote->of);
        show(h, s, ledger_after_lost_vote(tenure_of(h, s), voter_of(h, vote)), SPAN_HOLDS, e->resource);
    }
    vote = show(h, vote, t, SPAN_VOTES, e->resource);
    if (t.begins)
        span_replace(h, h->lanes[lane].name, vote)->lane = lane;
    if (e->r->verb == V_FREES || e->r->verb == V_FORCES)
        span_end(h, span_find(h, SPAN_ELECTED, e->who, resource_name(e->p, e->resource)));
}

/* --- the records ------------------------------------------------------------------------------------- */

static void show_crash(struct history *h, struct ledger_event e)
{
    const struct lane *lane = &h->lanes[history_lane(h, e.r)];
    if (lane->kind == LANE_VOTER)
        show_vote(h, &e);
    if (lane->kind == LANE_LOCK)
        show_state(h, &e);
    for (uint32_t i = 0; lane->kind == LANE_QUEUE && i < e.p->queues[lane->index].jobs; i++) {
        e.resource = job_resource(e.p, e.p->queues[lane->index].first_job + i);
        show_state(h, &e);
    }
}

static void show_leases(struct history *h, const struct ledger_event *e)
{
    name_id name = resource_name(e->p, e->resource);
    if (e->r->verb == V_GRANTS) {
        struct span *lease = span_begin(h, SPAN_LEASE, history_lane(h, e->r), e->who, name);
        lease->token = field_value(e->r, GRANTS_TOKEN);
        lease->shared = h->ledger != NULL && ledger_next_is_shared(h->ledger, e->resource);
        return;
    }
    FOR_OPEN (s, h, SPAN_LEASE)
        if (s->of == name && s->who == e->who && ledger_ends_lease(e, history_record(h, s->first)))
            span_end(h, s);
}

/* The ledger's grant for the holder and token of this record. NULL: there is none, or it has lapsed. */
static const struct inv_grant *listed_grant(const struct history *h, uint16_t lock, const struct record *first)
{
    const struct inv_grant *g = ledger_find(h->ledger, lock, first->object, record_token(first, FIELD_TOKEN));
    return g == NULL || g->lapsed ? NULL : g;
}

/* For a lock with several holders: makes the HOLDS spans match the ledger's list. A span ends at `expires`, which a
 * user sees, and not at the note `lapses` of the same instant. */
static void show_list(struct history *h, uint16_t lock, const struct record *r)
{
    ledger_hear(h->ledger, r, h->number);
    const struct inv_grant *grant = listed_grant(h, lock, r);
    bool begins = grant != NULL && (r->verb == V_GRANTS || r->verb == V_EXTENDS);
    FOR_OPEN (s, h, SPAN_HOLDS) {
        if (s->of != r->actor)
            continue;
        const struct inv_grant *its = listed_grant(h, lock, history_record(h, s->first));
        if (its == NULL || (its == grant && r->verb != V_EXTENDS))
            span_end(h, s);
        else if (its == grant)
            begins = false;
    }
    if (!begins)
        return;
    struct span *s = span_begin(h, SPAN_HOLDS, history_lane(h, r), lane_of(h, r->object), r->actor);
    s->token = field_value(r, FIELD_TOKEN);
    s->first_token = s->token.v;
    s->shared = grant->shared;
}

/* Keeps a SPAN_LEADERS open while two or more nodes lead. */
static void show_leaders(struct history *h, uint16_t lock)
{
    name_id name = resource_name(h->roster, lock);
    uint16_t first[2], n = 0;
    for (uint32_t lane = 0; lane < h->n_lanes; lane++)
        if (span_find(h, SPAN_HOLDS, lane, name) != NULL && n++ < 2)
            first[n - 1] = (uint16_t)lane;
    span_end(h, h->open[SPAN_LEADERS]);
    if (n < 2)
        return;
    struct span *s = span_begin(h, SPAN_LEADERS, lane_of(h, name), first[0], name);
    s->key = first[1];
    s->value = (struct value){n, TAG_INT};
}

static void show_holders(struct history *h, struct ledger_event e)
{
    if (e.resource == NONE16)
        return;
    show_leases(h, &e);
    if (has_several_holders(e.p, e.resource)) {
        show_list(h, e.resource, e.r);
        if (is_leadership(e.p, e.resource))
            show_leaders(h, e.resource);
    } else if (is_held_at_client(e.p, e.resource)) {
        struct span *s = span_find(h, SPAN_HOLDS, e.who, e.r->actor);
        show(h, s, ledger_after(&e, tenure_of(h, s)), SPAN_HOLDS, e.resource);
    } else if (!history_is_quorum(h, e.resource)) {
        show_state(h, &e);
    } else if (e.r->verb == V_GRANTS || e.r->verb == V_RENEWED) {
        show_count(h, &e);
    } else if (e.r->verb != V_RELEASES) {
        show_vote(h, &e);
    }
}

static struct ledger_event event_of(const struct history *h, const struct record *r, uint16_t resource, name_id holder)
{
    name_id by = r->tag[FIELD_BY] == TAG_NAME ? field_name(r, FIELD_BY) : holder;
    return (struct ledger_event){h->roster, r, resource, lane_of(h, holder), lane_of(h, by)};
}

void history_grants(struct history *h, const struct record *r)
{
    const struct name_ref *object = history_name(h, r->object);
    if (r->verb == V_ADDS ||
        ((r->verb == V_RENEWED || r->verb == V_RELEASES) && history_is_quorum(h, object->resource)))
        show_holders(h, event_of(h, r, object->resource, r->actor));
    else if (ledger_is_transfer(r->verb) || r->verb == V_EXTENDS || r->verb == V_LAPSES)
        show_holders(h, event_of(h, r, history_resource(h, r), r->object));
    else if (r->verb == V_REVERTS && h->lanes[history_lane(h, r)].kind == LANE_VOTER && object->latest != NULL)
        show_holders(h, event_of(h, r, history_resource(h, r), field_name(r, REVERTS_TO)));
    else if (r->verb == V_CRASHES)
        show_crash(h, event_of(h, r, history_resource(h, r), NONE16));
    else if (r->verb == V_SETS)
        column_set(h, object, field_value(r, SETS_VALUE));
    else if (r->verb == V_SHARES && h->ledger != NULL)
        ledger_hear(h->ledger, r, h->number);
}

static void start_ledger(struct history *h)
{
    struct invariant_memory memory = {.state = arena_alloc(&h->arena, sizeof *memory.state)};
    void *bytes = arena_alloc(&h->arena, judge_lay_out(h->roster, NULL, &memory));
    struct judge_name *names = arena_alloc(&h->arena, h->roster->sim->names->n * sizeof *names);
    struct judge *j = arena_alloc(&h->arena, sizeof *j);
    if (h->arena.failed)
        return;
    judge_lay_out(h->roster, bytes, &memory);
    judge_prepare(h->roster, names);
    *j = (struct judge){.p = h->roster, .m = memory, .names = names};
    ledger_prepare(j);
    h->ledger = j;
}

void history_grants_start(struct history *h)
{
    const struct roster *p = h->roster;
    if (ledger_n_lists(p) > 0)
        start_ledger(h);
    for (uint32_t i = 0; i < p->n_jobs; i++)
        if (p->jobs[i].listed)
            enter(h, job_resource(p, i), SPAN_WAITING);
    for (uint32_t i = 0; i < p->n_rows; i++) {
        const struct table_plan *table = &p->tables[p->rows[i].table];
        if (table->kind != TABLE_QUEUE || table->state == NONE16 || !p->rows[i].listed)
            continue;
        const struct cell_plan *cell = &p->cells[cell_at(p, i, table->state)];
        enter_by_column(h, i, (struct value){cell->v, cell->tag});
    }
}

/* --- who held what ----------------------------------------------------------------------------------- */

static const struct span *next_grant(const struct history *h, name_id of, const struct span *after)
{
    const struct span *s = after == NULL ? h->spans : after->next;
    while (s != NULL && (s->of != of || !span_is_grant(s)))
        s = s->next;
    return s;
}

const struct span *history_holder_at(const struct history *h, uint16_t resource, ns at, const struct span *after)
{
    name_id of = resource_name(h->roster, resource);
    for (const struct span *s = next_grant(h, of, after); s != NULL && s->from <= at; s = next_grant(h, of, s))
        if (span_is_open(s) || at < s->to)
            return s;
    return NULL;
}
