/* SPDX-License-Identifier: MIT
 *
 * history_grants.c - what services say: who holds a lock, who has a vote, and what state a job is in.
 *
 *  1. A lock, job or row is in one state at a time. A lock is held until its service notices that the lease is over.
 *  2. A job's attempt goes on, lapsed, after the end of its lease. A late heartbeat may revive it.
 *  3. A quorum's leader holds the lock until one of the votes of its latest count ends. So two may hold it at once.
 *  4. The ledger says who holds a semaphore or a lock with shared grants, and in which mode.
 */
#include "scenarios/history/history_part.h"

#include "model/judge/ledger.h"

/* --- locks, jobs and rows ---------------------------------------------------------------------------- */

static bool is_any_job(const struct history *h, uint16_t resource)
{
    return is_job(h->roster, resource) || is_queue_row(h->roster, resource);
}

/* NULL: it is free, or does not exist. */
static struct span *state_of(const struct history *h, uint16_t resource)
{
    struct span *s = h->names[resource_name(h->roster, resource)].latest;
    return span_is_open(s) ? s : NULL;
}

static struct span *enter(struct history *h, uint16_t resource, enum span_kind kind, uint16_t who)
{
    const struct roster *p = h->roster;
    name_id name = resource_name(p, resource), service = name;
    if (is_job(p, resource))
        service = p->queues[p->jobs[resource - p->n_locks].queue].name;
    else if (is_row(p, resource))
        service = p->tables[p->rows[resource - row_resource(p, 0)].table].name;
    return span_replace(h, name, span_begin(h, kind, lane_of(h, service), who, name));
}

static int64_t holder_start(const struct record *r)
{
    return r->verb == V_GRANTS ? r->field[GRANTS_START] : r->field[EXTENDS_START];
}

/* A process that raises the token of a row that it holds only renews its lease. */
static void granted(struct history *h, uint16_t resource, const struct record *r)
{
    const struct span *old = state_of(h, resource);
    struct span *s = enter(h, resource, is_lock(h->roster, resource) ? SPAN_HOLDS : SPAN_ATTEMPT,
                           lane_of(h, r->object));
    bool renews = is_row(h->roster, resource) && old != NULL && span_is_grant(old) && old->who == s->who &&
                  holder_start(history_record(h, old->first)) == holder_start(r);
    s->token = field_value(r, FIELD_TOKEN);
    s->first_token = renews ? old->first_token : s->token.v;
}

static bool is_about(const struct history *h, const struct record *r, const struct span *s)
{
    return span_is_open(s) && s->who == lane_of(h, r->object) && s->token.v == field_value(r, FIELD_TOKEN).v;
}

static void lapsed(struct history *h, uint16_t resource, const struct record *r)
{
    struct span *s = state_of(h, resource);
    if (!is_about(h, r, s))
        return;
    if (s->kind == SPAN_HOLDS) {
        s->overdue = true;
    } else if (span_is_grant(s)) {
        struct span *rest = enter(h, resource, SPAN_ATTEMPT, s->who);
        rest->token = s->token;
        rest->lapsed = true;
    } else if (s->lapsed && s->from == r->at && r->verb == V_EXPIRES) {
        s->first = s->before->last = h->number; /* a reader sees this event, but not the note of the same instant */
    }
}

static void ended(struct history *h, uint16_t resource, const struct record *r)
{
    if (!is_any_job(h, resource) || r->verb == V_FORCES || r->verb == V_ERASES)
        span_end(h, state_of(h, resource));
    else if (r->verb == V_EXPIRES)
        lapsed(h, resource, r);
    else if (r->verb == V_RETURNS || r->verb == V_FREES)
        enter(h, resource, SPAN_WAITING, NONE16);
    else
        enter(h, resource, r->verb == V_DEAD_LETTERS ? SPAN_DEAD : SPAN_DONE,
              lane_of(h, r->tag[FIELD_BY] == TAG_NAME ? field_name(r, FIELD_BY) : r->object));
}

/* Without a check of the token, an extension even makes a job run that nobody had. */
static void extended(struct history *h, uint16_t resource, const struct record *r)
{
    struct span *s = state_of(h, resource);
    if (s != NULL && span_is_grant(s))
        s->overdue = false;
    else if (!is_lock(h->roster, resource))
        granted(h, resource, r);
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
        enter(h, row_resource(h->roster, row), SPAN_DONE, NONE16);
    else if (!is_among(h->roster, table->running, state))
        enter(h, row_resource(h->roster, row), SPAN_WAITING, NONE16);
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

static bool votes_stand(const struct history *h, name_id lock, uint16_t who, uint64_t votes)
{
    FOR_OPEN (s, h, SPAN_VOTES)
        if (s->of == lock && s->who == who)
            votes &= ~(UINT64_C(1) << h->roster->services[h->lanes[s->lane].service].voter);
    return votes == 0;
}

/* An election or a renewal has counted these votes. */
static void counted(struct history *h, const struct span *term, uint64_t votes)
{
    struct span *s = span_find(h, SPAN_HOLDS, term->who, term->of);
    if (s == NULL && !votes_stand(h, term->of, term->who, votes))
        return;
    if (s == NULL)
        s = span_begin(h, SPAN_HOLDS, term->lane, term->who, term->of);
    s->token = term->token;
    s->first_token = term->token.v;
    s->votes = votes;
}

static void elected(struct history *h, const struct record *r)
{
    uint16_t who = lane_of(h, r->object);
    span_end(h, span_find(h, SPAN_HOLDS, who, r->actor));
    span_end(h, span_find(h, SPAN_ELECTED, who, r->actor));
    struct span *term = span_begin(h, SPAN_ELECTED, history_lane(h, r), who, r->actor);
    term->token = field_value(r, GRANTS_TOKEN);
    counted(h, term, (uint64_t)r->field[GRANTS_VOTERS]);
}

static void renewed(struct history *h, const struct record *r)
{
    const struct span *term = span_find(h, SPAN_ELECTED, history_lane(h, r), r->object);
    if (term != NULL && r->tag[RENEWED_VOTERS] != TAG_NONE && term->token.v == field_value(r, RENEWED_TOKEN).v)
        counted(h, term, (uint64_t)r->field[RENEWED_VOTERS]);
}

static void end_vote(struct history *h, struct span *vote)
{
    if (!span_is_open(vote))
        return;
    span_end(h, vote);
    struct span *s = span_find(h, SPAN_HOLDS, vote->who, vote->of);
    if (s != NULL && s->votes >> h->roster->services[h->lanes[vote->lane].service].voter & 1)
        span_end(h, s);
}

static void of_voter(struct history *h, name_id lock, const struct record *r)
{
    struct span *vote = h->names[r->actor].latest;
    uint16_t who = lane_of(h, r->object);
    if (r->verb == V_VOTES || (r->verb == V_EXTENDS && !span_is_open(vote))) {
        if (vote != NULL && vote->who != who) /* a new vote for the same candidate stands in for the old one */
            end_vote(h, vote);
        vote = span_replace(h, r->actor, span_begin(h, SPAN_VOTES, history_lane(h, r), who, lock));
        vote->token = r->verb == V_VOTES ? field_value(r, VOTES_EPOCH) : field_value(r, EXTENDS_TOKEN);
    } else if (r->verb == V_EXTENDS || r->verb == V_LAPSES) {
        if (is_about(h, r, vote))
            vote->overdue = r->verb == V_LAPSES;
    } else {
        end_vote(h, vote);
        if (r->verb != V_EXPIRES)
            span_end(h, span_find(h, SPAN_ELECTED, who, lock));
    }
}

/* --- the records ------------------------------------------------------------------------------------- */

/* The trace does not say what a crash takes: all that the service had not saved. */
static void crashed(struct history *h, const struct record *r)
{
    const struct roster *p = h->roster;
    const struct lane *lane = &h->lanes[history_lane(h, r)];
    bool everything = field_name(r, CRASHES_LOSING) == p->sim->losing_name[LOSING_EVERYTHING];
    if (!everything && gate_on_for(p, GATE_DURABLE_GRANT, lane->kind == LANE_LOCK ? lane->index : NONE16))
        return;
    if (lane->kind == LANE_VOTER)
        end_vote(h, h->names[lane->name].latest);
    if (lane->kind == LANE_LOCK)
        span_end(h, state_of(h, lane->index));
    for (uint32_t i = 0; lane->kind == LANE_QUEUE && i < p->queues[lane->index].jobs; i++) {
        uint16_t job = job_resource(p, p->queues[lane->index].first_job + i);
        if (everything)
            span_end(h, state_of(h, job));
        else if (state_of(h, job) != NULL)
            enter(h, job, SPAN_WAITING, NONE16);
    }
}

/* An empty token field still numbers the grant. Where it is negative, only the holder tells leases apart. */
static void end_leases(struct history *h, name_id of, name_id holder, const struct record *r)
{
    FOR_OPEN (s, h, SPAN_LEASE) {
        int64_t number = history_record(h, s->first)->field[GRANTS_TOKEN];
        if (s->of == of && s->who == lane_of(h, holder) && (number < 0 || number == r->field[FIELD_TOKEN]))
            span_end(h, s);
    }
}

/* Each process holds a custom lock by its own word, so two may hold it at once. */
static void of_custom(struct history *h, const struct record *r)
{
    uint16_t who = lane_of(h, r->object);
    struct span *s = span_find(h, SPAN_HOLDS, who, r->actor);
    if (r->verb == V_EXTENDS && s != NULL)
        return;
    span_end(h, s);
    if (r->verb != V_GRANTS && r->verb != V_EXTENDS)
        return;
    s = span_begin(h, SPAN_HOLDS, history_lane(h, r), who, r->actor);
    s->token = field_value(r, FIELD_TOKEN);
    s->first_token = s->token.v;
}

/* The grant of the ledger that a span stands for; NULL: it does not run. */
static const struct inv_grant *listed_grant(const struct history *h, uint16_t lock, const struct record *first)
{
    const struct inv_grant *g = ledger_find(h->ledger, lock, first->object, record_token(first, FIELD_TOKEN));
    return g == NULL || g->lapsed ? NULL : g;
}

/* A span ends at `expires`, which a reader sees, and not at the note `lapses` of the same instant. */
static void of_several(struct history *h, uint16_t lock, const struct record *r)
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

/* A quorum's lease ends when its first vote runs out, or when its holder releases it. */
static void of_service(struct history *h, const struct record *r, bool ends_lease)
{
    uint16_t resource = history_resource(h, r);
    if (resource == NONE16)
        return;
    name_id name = resource_name(h->roster, resource);
    bool quorum = history_is_quorum(h, resource);
    if (r->verb == V_GRANTS) {
        struct span *lease = span_begin(h, SPAN_LEASE, history_lane(h, r), lane_of(h, r->object), name);
        lease->token = field_value(r, GRANTS_TOKEN);
        lease->shared = h->ledger != NULL && ledger_next_is_shared(h->ledger, resource);
    }
    if (quorum ? r->verb == V_LAPSES : ends_lease)
        end_leases(h, name, r->object, r);

    if (has_several_holders(h->roster, resource))
        of_several(h, resource, r);
    else if (is_custom(h->roster, resource))
        of_custom(h, r);
    else if (quorum && r->verb == V_GRANTS)
        elected(h, r);
    else if (quorum)
        of_voter(h, name, r);
    else if (r->verb == V_GRANTS)
        granted(h, resource, r);
    else if (r->verb == V_EXTENDS)
        extended(h, resource, r);
    else if (r->verb == V_LAPSES)
        lapsed(h, resource, r);
    else
        ended(h, resource, r);
}

void history_grants(struct history *h, const struct record *r)
{
    const struct name_ref *object = history_name(h, r->object);
    switch (r->verb) {
    case V_GRANTS:
    case V_VOTES:
    case V_EXTENDS:
    case V_REWRITES:
    case V_ERASES: of_service(h, r, false); break;
    case V_EXPIRES:
    case V_LAPSES:
    case V_FREES:
    case V_FORCES:
    case V_FINISHES:
    case V_RETURNS:
    case V_DEAD_LETTERS: of_service(h, r, true); break;
    case V_SHARES:
        if (h->ledger != NULL)
            ledger_hear(h->ledger, r, h->number);
        break;
    case V_RENEWED: renewed(h, r); break;
    case V_CRASHES: crashed(h, r); break;
    case V_REVERTS:
        if (h->lanes[history_lane(h, r)].kind == LANE_VOTER && object->latest != NULL &&
            object->latest->who != lane_of(h, field_name(r, REVERTS_TO)))
            end_vote(h, object->latest);
        break;
    case V_SETS: column_set(h, object, field_value(r, SETS_VALUE)); break;
    case V_RELEASES:
        if (history_is_quorum(h, object->resource))
            end_leases(h, r->object, r->actor, r);
        break;
    case V_ADDS:
        if (is_any_job(h, object->resource))
            enter(h, object->resource, SPAN_WAITING, NONE16);
        break;
    default: break;
    }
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
    if (ledger_has_several(p))
        start_ledger(h);
    for (uint32_t i = 0; i < p->n_jobs; i++)
        if (p->jobs[i].listed)
            enter(h, job_resource(p, i), SPAN_WAITING, NONE16);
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
