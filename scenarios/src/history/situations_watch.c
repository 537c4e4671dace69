/* SPDX-License-Identifier: MIT
 *
 * situations_watch.c - a state machine for each thread and each request, driven by the records of a trace. See
 * situations_watch.h.
 *
 *  1. A thread is in the phase of its last record: `writes` begins a write in flight, and the answer ends it.
 *  2. A request is under way from its arrival until it causes a record at the service, or until its answer arrives.
 */
#include "scenarios/src/history/situations_watch.h"

static struct tenure *tenures_of(const struct watch *w, const struct watched_thread *t)
{
    return &w->tenures[(size_t)(t - w->threads) * n_resources(w->h.plan)];
}

struct watched_holdings watch_holdings(const struct watch *w, const struct watched_thread *t)
{
    const struct tenure *tenures = tenures_of(w, t);
    struct watched_holdings bits = {0};
    for (uint32_t i = 0; i < n_resources(w->h.plan); i++) {
        if (tenures[i].kind != TENURE_HELD)
            continue;
        bits.held |= resource_mask(i);
        if (tenures[i].overdue)
            bits.over |= resource_mask(i);
    }
    return bits;
}

/* Applies a record to the thread's tenure of a resource. */
static void tell_ledger(struct watch *w, uint32_t client, uint16_t resource, const struct record *r)
{
    if (resource == NONE16)
        return;
    struct watched_thread *t = &w->threads[client];
    struct tenure *tenure = &tenures_of(w, t)[resource];
    struct ledger_event e = {w->h.roster, r, resource, history_name(&w->h, r->object)->lane, NONE16};
    *tenure = ledger_thread_after(&e, *tenure, client_lane(&w->h, client));
    t->effect = t->effect && watch_holdings(w, t).held != 0;
}

/* The call that an arriving message belongs to; NULL: none. */
static struct watched_call *call_of(const struct watch *w, const struct record *r)
{
    struct value call = field_value(r, RECEIVES_CALL);
    return call.tag == TAG_INT && call.v < w->h.plan->calls ? &w->calls[call.v] : NULL;
}

/* --- threads ----------------------------------------------------------------------------------------- */

/* A renewal thread holds nothing itself: its program does. */
static uint32_t holder_of(const struct watch *w, uint32_t client)
{
    uint32_t program = w->h.plan->clients[client].keeps_for;
    return program == NONE16 ? client : program;
}

static void give_up(struct watch *w, struct watched_thread *t, uint64_t resources)
{
    for (uint32_t i = 0; i < n_resources(w->h.plan); i++)
        if (resources & resource_mask(i))
            tenures_of(w, t)[i].kind = TENURE_NONE;
    t->effect = t->effect && watch_holdings(w, t).held != 0;
}

static void end_thread(struct watch *w, struct watched_thread *t)
{
    give_up(w, t, UINT64_MAX);
    *t = (struct watched_thread){0};
}

static void begin_doing(struct watched_thread *t, enum situation_phase phase)
{
    t->in_line = false;
    t->stands_at = 0;
    t->doing = phase;
}

static void acquired(struct watch *w, uint32_t client, uint16_t resource, const struct record *r)
{
    struct watched_thread *t = &w->threads[client];
    begin_doing(t, DOING_IDLE);
    give_up(w, t, resource_mask(resource));
    tell_ledger(w, client, resource, r);
    w->sent &= ~resource_mask(resource);
}

/* A thread receives an answer. If it is asking for a resource, the answer may only say that it is queued. */
static void heard(struct watch *w, struct watched_thread *t)
{
    if (is_asking(t))
        return;
    give_up(w, t, t->reporting);
    t->reporting = 0;
    t->doing = DOING_IDLE;
}

static void failed(struct watch *w, uint32_t client, const struct record *r)
{
    struct watched_thread *t = &w->threads[client], *holder = &w->threads[holder_of(w, client)];
    begin_doing(t, DOING_IDLE);
    t->reporting = 0;
    if (r->object != w->h.plan->error_name[ERR_LEASE_LOST] && r->object != w->h.plan->error_name[ERR_ZOMBIE])
        return;
    struct watched_holdings has = watch_holdings(w, holder);
    /* The error names no resource. So the thread loses its expired leases, or all if none has expired. */
    give_up(w, holder, has.over != 0 ? has.over : has.held);
    holder->effect = false;
}

static void renewed(struct watch *w, uint32_t client, uint16_t resource, const struct record *r)
{
    w->threads[client].doing = DOING_IDLE;
    tell_ledger(w, holder_of(w, client), resource, r);
}

/* A lock is given up when its release is sent, but a job only when the answer comes. */
static void gives_back(struct watch *w, struct watched_thread *t, uint64_t resources, enum situation_phase phase)
{
    begin_doing(t, phase);
    t->effect = false;
    if (phase == DOING_RELEASING)
        give_up(w, t, resources);
    else
        t->reporting = resources;
}

static void does_effect(const struct watch *w, struct watched_thread *t)
{
    t->doing = DOING_IDLE;
    t->effect = t->effect || (watch_holdings(w, t).held & w->jobs) != 0;
}

static void receives(struct watch *w, struct watched_thread *t, const struct record *r)
{
    struct watched_call *c = call_of(w, r);
    if (c != NULL)
        c->phase = 0;
    if (t->doing == DOING_RELEASING) /* a candidate does not wait to hear that its votes are back */
        t->doing = DOING_IDLE;
}

static void of_thread(struct watch *w, uint32_t client, const struct record *r)
{
    struct watched_thread *t = &w->threads[client];
    uint16_t resource = history_name(&w->h, r->object)->resource;
    switch (r->verb) {
    case V_ASKS: begin_doing(t, DOING_ACQUIRING); break;
    case V_CLAIMS: begin_doing(t, DOING_CLAIMING); break;
    case V_ACQUIRES: acquired(w, client, resource, r); break;
    case V_RENEWS: t->doing = DOING_RENEWING; break;
    case V_HEARTBEATS: t->doing = DOING_HEARTBEATING; break;
    case V_RENEWED: renewed(w, client, resource, r); break;
    case V_RELEASES:
    case V_FORCE_RELEASES: gives_back(w, t, resource_mask(resource), DOING_RELEASING); break;
    case V_COMPLETES: gives_back(w, t, resource_mask(resource), DOING_COMPLETING); break;
    case V_FAILS: gives_back(w, t, resource_mask(resource), DOING_FAILING); break;
    case V_ENQUEUES:
    case V_REQUEUES: begin_doing(t, DOING_ENQUEUEING); break;
    case V_REAPS:
    case V_JUDGES: begin_doing(t, DOING_REAPING); break;
    case V_UPDATES:
    case V_INSERTS: begin_doing(t, DOING_UPDATING); break;
    case V_DELETES: begin_doing(t, w->h.names[r->object].reg != NONE16 ? DOING_WRITING : DOING_UPDATING); break;
    case V_CHECKS:
    case V_ACTS: begin_doing(t, DOING_CHECKED); break;
    case V_READS: begin_doing(t, DOING_READING); break;
    case V_WRITES:
    case V_FENCES: begin_doing(t, DOING_WRITING); break;
    case V_WORKS: begin_doing(t, DOING_WORKING); break;
    case V_EFFECTS:
    case V_REPEATS: does_effect(w, t); break;
    case V_RECEIVES: receives(w, t, r); break;
    case V_HEARS: heard(w, t); break;
    case V_GETS:
    case V_RESTS:
    case V_PINGS: t->doing = DOING_IDLE; break;
    case V_FAILED: failed(w, client, r); break;
    case V_STOPS:
    case V_ENDS: end_thread(w, t); break;
    default: break;
    }
}

/* --- services ---------------------------------------------------------------------------------------- */

/* The phase of a service that works on this request; 0: none of interest. */
static uint32_t under_way(const struct model_plan *p, uint16_t kind, name_id what)
{
    if (what == p->what[WHAT_ASK])
        return kind == LANE_VOTER ? AT_VOTING : AT_GRANTING;
    if (what == p->what[WHAT_CLAIM])
        return AT_GRANTING;
    if (what == p->what[WHAT_RENEW] || what == p->what[WHAT_HEARTBEAT])
        return AT_EXTENDING;
    if (what == p->what[WHAT_RELEASE] || what == p->what[WHAT_COMPLETE] || what == p->what[WHAT_FAIL])
        return AT_ENDING;
    if (what == p->what[WHAT_REAP] || what == p->what[WHAT_VERDICT])
        return AT_JUDGING;
    if (what == p->what[WHAT_UPDATE] || what == p->what[WHAT_INSERT] ||
        (kind == LANE_TABLE && what == p->what[WHAT_DELETE]))
        return AT_CHANGING;
    if (what == p->what[WHAT_WRITE] || what == p->what[WHAT_DELETE] || what == p->what[WHAT_FENCE])
        return AT_COMMITTING;
    return 0;
}

/* A duplicate that comes after the answer is answered at once. */
static void arrives(struct watch *w, uint16_t lane, const struct record *r)
{
    struct watched_call *c = call_of(w, r);
    if (c == NULL || (r->cause > 0 && r->cause <= c->over && c->lane == lane))
        return;
    *c = (struct watched_call){under_way(w->h.plan, w->h.lanes[lane].kind, field_name(r, RECEIVES_WHAT)), w->h.number,
                               0, lane};
}

/* What a service's record means for a thread, whether or not the thread learns of it. */
static void affects(struct watch *w, uint32_t client, uint16_t resource, const struct record *r)
{
    struct watched_thread *t = &w->threads[client];
    bool named = client_lane(&w->h, client) == history_name(&w->h, r->object)->lane;
    if ((r->verb == V_QUEUES || r->verb == V_CALLS) && named && is_asking(t)) {
        t->in_line = r->verb == V_QUEUES;
        t->stands_at = t->in_line ? (uint16_t)(history_lane(&w->h, r) + 1) : 0;
    }
    tell_ledger(w, client, resource, r);
}

static void of_service(struct watch *w, uint16_t lane, const struct record *r)
{
    uint16_t resource = history_resource(&w->h, r);
    for (struct watched_call *c = w->calls; c < w->calls + w->h.plan->calls; c++)
        if (c->phase != 0 && c->lane == lane && c->arrived == r->cause) {
            c->phase = 0;
            c->over = w->h.number;
        }
    if (r->verb == V_GRANTS && !history_is_quorum(&w->h, resource))
        w->sent |= resource_mask(resource);
    for (uint32_t i = 0; i < w->h.plan->n_clients; i++)
        affects(w, i, resource, r);
}

/* --- the walk ---------------------------------------------------------------------------------------- */

static void crashed(struct watch *w, uint16_t lane)
{
    for (uint32_t i = 0; i < w->h.plan->n_clients; i++) {
        if (client_lane(&w->h, i) == lane)
            end_thread(w, &w->threads[i]);
        if (w->threads[i].stands_at == lane + 1)
            w->threads[i].stands_at = 0;
    }
    for (uint32_t i = 0; i < w->h.plan->calls; i++)
        if (w->calls[i].lane == lane)
            w->calls[i] = (struct watched_call){0};
}

bool watch_start(struct watch *w, const struct run *r)
{
    const struct model_plan *p = &r->c->model;
    history_start(&w->h, r);
    w->threads = arena_alloc(&w->h.arena, p->n_clients * sizeof *w->threads);
    w->tenures = arena_alloc(&w->h.arena, sizeof *w->tenures * p->n_clients * n_resources(p));
    w->calls = arena_alloc(&w->h.arena, p->calls * sizeof *w->calls);
    w->jobs = w->sent = 0;
    for (uint32_t i = 0; i < n_resources(p); i++)
        if (is_job(p, i) || is_queue_row(p, i))
            w->jobs |= resource_mask(i);
    return !w->h.arena.failed;
}

bool watch_step(struct watch *w)
{
    if (!history_step(&w->h))
        return false;
    const struct record *r = history_record(&w->h, w->h.number);
    uint16_t lane = history_lane(&w->h, r), client = history_client(&w->h, r);
    if (r->verb == V_CRASHES)
        crashed(w, lane);
    if (r->verb < V_RECEIVES || lane == NONE16 || (verb_table[r->verb].flags & VERB_ASIDE))
        return true;
    if (client != NONE16)
        of_thread(w, client, r);
    else if (r->verb == V_RECEIVES)
        arrives(w, lane, r);
    else
        of_service(w, lane, r);
    return true;
}
