/* SPDX-License-Identifier: MIT
 *
 * lease.c - see lease.h.
 */
#include "model/services/lease.h"

#include "model/world/call.h"
#include "model/world/gate_note.h"

static uint32_t set_timer(const struct grantor *g, enum timer_kind kind, enum clock_kind clock, ns deadline)
{
    return timer_set(g->m->s, &(struct timer){.thread = g->thread,
                                              .clock = (uint8_t)clock,
                                              .kind = (uint16_t)kind,
                                              .subject = g->resource,
                                              .deadline = deadline});
}

/* --- fields of records ---------------------------------------------------------------------- */

static name_id holder_node(const struct grantor *g) { return client_node(g->m, g->lease->holder); }
static struct value token_field(const struct grantor *g) { return shown_token(g->m, g->resource, g->lease->token); }
static struct value voter_field(const struct grantor *g)
{
    return g->voter == NONE16 ? value_none() : value_int(g->voter);
}

static struct value job_field(const struct grantor *g)
{
    const struct model_plan *p = g->m->p;
    return is_job(p, g->resource) ? value_text(p->jobs[g->resource - p->n_locks].name) : value_none();
}

/* --- every lease ---------------------------------------------------------------------------- */

void lease_set_expiry_timer(const struct grantor *g)
{
    ASSERT(g->lease->expiry_timer == NONE32);
    g->lease->expiry_timer = set_timer(g, T_EXPIRE, service_clock(g->m, g->resource), g->lease->until);
}

void lease_begin(const struct grantor *g, const struct call *k)
{
    struct m *m = g->m;
    struct lease *l = g->lease;
    ASSERT(l->holder != NONE16);
    enum clock_kind clock = service_clock(m, g->resource);
    ns from = counts_from_stamp(m, g->resource) ? k->arg[ARG_STAMP] : thread_clock(m->s, g->thread, clock);
    ns promised = from + lease_of(m->p, g->resource);
    if (m->asides) {
        gate_note_stamp(m, k, g->resource);
        gate_clock_gives(m, g->service, g->resource);
    }
    l->until = promised + (is_lock(m->p, g->resource) ? m->p->locks[g->resource].service_margin : 0);
    timer_stop(m, &l->expiry_timer);
    lease_set_expiry_timer(g);
    /* The timer says whose lease it was, because a crash may make the service forget that. */
    int64_t subject = l->token << 24 | (int64_t)g->resource << 16 | l->holder;
    set_lapse(m, g->service, &l->lapse_timer, subject, (int)clock, promised);
}

struct lapse lease_lapsed(struct m *m, uint16_t service, int64_t subject)
{
    struct grantor g = grantor_of(m, service, (uint16_t)(subject >> 16 & 0xff));
    struct value token = g.voter == NONE16 ? shown_token(m, g.resource, subject >> 24) : value_int(subject >> 24);
    return (struct lapse){&g.lease->lapse_timer, (uint16_t)subject, token, voter_field(&g), job_field(&g)};
}

bool lease_is_over(const struct grantor *g)
{
    return clock_passed(g->m->s, thread_machine(g->m->s, g->thread), service_clock(g->m, g->resource), g->lease->until);
}

bool lease_timer_fired(const struct grantor *g)
{
    ASSERT(g->lease->holder != NONE16);
    g->lease->expiry_timer = NONE32;
    return sim_before(g->m->s, g->thread, g->name, V_EXPIRES, holder_node(g));
}

void lease_record_expiry(const struct grantor *g)
{
    ASSERT(g->lease->holder != NONE16);
    struct value f[V_EXPIRES_FIELDS] = {[EXPIRES_TOKEN] = token_field(g),
                                        [EXPIRES_START] = value_int(g->lease->holder_start),
                                        [EXPIRES_OF] = job_field(g)};
    record(g->m, g->process, g->name, V_EXPIRES, holder_node(g), f, V_EXPIRES_FIELDS, 0);
    timer_stop(g->m, &g->lease->expiry_timer);
}

void lease_stop_timers(const struct m *m, struct lease *lease)
{
    timer_stop(m, &lease->expiry_timer);
    timer_stop(m, &lease->lapse_timer);
}

/* --- locks and votes: expiry ---------------------------------------------------------------- */

static const struct lock_plan *lock_of(const struct grantor *g)
{
    ASSERT(is_lock(g->m->p, g->resource));
    return &g->m->p->locks[g->resource];
}

static enum clock_kind delay_clock(const struct grantor *g) { return lease_clock(g->m->p, g->resource); }

/* The lapse timer keeps running: the rules still need it. */
static void forget_holder(struct lease *l)
{
    l->holder = NONE16;
    l->lapse_timer = NONE32;
}

/* Unlike a job, an expired lock has no holder, so a late renewal is refused. */
static void lock_expires(const struct grantor *g)
{
    struct lease *l = g->lease;
    struct asked_by by = by_service(g->service, l->holder);
    ns delay = lock_of(g)->lock_delay;
    lease_record_expiry(g);
    forget_holder(l);
    if (gate_lets(g->m, GATE_DRAIN_FIRST, by, conjunct_bit(C_NO_DELAY, delay > 0)))
        return;
    l->delayed = 1;
    l->delay_until = thread_clock(g->m->s, g->thread, delay_clock(g)) + delay;
    set_timer(g, T_DELAY, delay_clock(g), l->delay_until);
}

bool lock_lease_expire_if_over(const struct grantor *g)
{
    if (g->lease->holder == NONE16)
        return false;
    lease_note_clock(g);
    if (!lease_is_over(g))
        return false;
    lock_expires(g);
    return true;
}

bool lock_lease_timer(const struct grantor *g, const struct timer *t)
{
    if (t->kind == T_DELAY) {
        g->lease->delayed = 0;
        return true;
    }
    ASSERT(t->kind == T_EXPIRE);
    if (!lease_timer_fired(g))
        return false;
    lease_note_clock(g);
    lock_expires(g);
    return true;
}

/* --- locks and votes: requests -------------------------------------------------------------- */

static bool sent_by_holder(const struct grantor *g, const struct call *k)
{
    return client_process(g->m, g->lease->holder) == client_process(g->m, k->client) &&
           g->lease->holder_start == k->start;
}

bool lock_lease_is_callers(const struct grantor *g, const struct call *k)
{
    ASSERT(g->lease->holder != NONE16);
    return sent_by_holder(g, k) ||
           (same_identity(g->m, g->lease->holder, k->client) && !gate_acts(g->m, GATE_FRESH_IDENTITY));
}

/* Whether the caller may renew or release the lease. Without the safeguard release-token, anybody may. */
static bool may_touch(const struct grantor *g, const struct call *k)
{
    if (g->lease->holder == NONE16)
        return false;
    if (g->m->asides)
        gate_note_identity(g->m, k, g->lease->holder, g->lease->holder_start);
    return gate_lets(g->m, GATE_RELEASE_TOKEN, by_call(k),
                     conjunct_bit(C_CALLER_HOLDS, !lock_lease_is_callers(g, k)) |
                         conjunct_bit(C_GRANT_NAMED, g->lease->token != k->arg[ARG_TOKEN]));
}

/* The trace prints `by` only where somebody touches another's grant. */
static struct value by_field(const struct grantor *g, const struct call *k)
{
    return sent_by_holder(g, k) ? value_none() : value_name(client_node(g->m, k->client));
}

static void renew(const struct grantor *g, const struct call *k)
{
    struct value f[V_EXTENDS_FIELDS] = {[EXTENDS_TOKEN] = token_field(g),
                                        [EXTENDS_BY] = by_field(g, k),
                                        [EXTENDS_START] = value_int(g->lease->holder_start),
                                        [EXTENDS_BY_START] = value_int(k->start),
                                        [EXTENDS_TTL] = value_ns(lock_of(g)->ttl),
                                        [EXTENDS_VOTER] = voter_field(g)};
    record(g->m, g->process, g->name, V_EXTENDS, holder_node(g), f, V_EXTENDS_FIELDS, k->line);
    lease_begin(g, k);
}

static void release(const struct grantor *g, const struct call *k)
{
    struct value f[V_FREES_FIELDS] = {[FREES_TOKEN] = token_field(g),
                                      [FREES_BY] = by_field(g, k),
                                      [FREES_START] = value_int(g->lease->holder_start),
                                      [FREES_BY_START] = value_int(k->start),
                                      [FREES_VOTER] = voter_field(g)};
    record(g->m, g->process, g->name, V_FREES, holder_node(g), f, V_FREES_FIELDS, k->line);
    lease_stop_timers(g->m, g->lease);
    forget_holder(g->lease);
}

static void force(const struct grantor *g, const struct call *k)
{
    if (g->lease->holder == NONE16)
        return;
    struct value f[V_FORCES_FIELDS] = {[FORCES_TOKEN] = token_field(g),
                                       [FORCES_START] = value_int(g->lease->holder_start),
                                       [FORCES_VOTER] = voter_field(g)};
    record(g->m, g->process, g->name, V_FORCES, holder_node(g), f, V_FORCES_FIELDS, k->line);
    lease_stop_timers(g->m, g->lease);
    forget_holder(g->lease);
}

enum lease_result lock_lease_serve(const struct grantor *g, uint16_t call)
{
    const struct call *k = &g->m->calls[call];
    bool renews = k->kind == REQ_RENEW;
    ASSERT(renews || k->kind == REQ_RELEASE || k->kind == REQ_FORCE);
    if (k->kind == REQ_FORCE)
        force(g, k);
    else if (!may_touch(g, k))
        return LEASE_NOT_HOLDER;
    else if (!sim_before(g->m->s, g->thread, g->name, renews ? V_EXTENDS : V_FREES, holder_node(g)))
        return LEASE_STAYS;
    else if (renews)
        renew(g, k);
    else
        release(g, k);
    call_answer(g->m, call, ANS_OK);
    return renews ? LEASE_STAYS : LEASE_FREED;
}

/* --- locks and votes: crashes --------------------------------------------------------------- */

#define FROM_THE_RESTART (-1) /* in delay_until: the wait begins when the service restarts */

void lock_lease_crashed(const struct grantor *g, enum losing losing, bool promised)
{
    struct lease *l = g->lease;
    bool lost_disk = losing == LOSING_EVERYTHING, durable = grants_survive(g->m, g->service, losing);
    gate_note(g->m, GATE_DURABLE_GRANT, by_service(g->service, l->holder),
              conjunct_bit(lost_disk ? C_WAITED_OUT : C_ON_DISK, promised));
    l->expiry_timer = NONE32;
    if (!durable) {
        forget_holder(l);
        l->token = 0;
    }
    if (lost_disk && syncs_grants(g->m, g->service)) { /* it cannot know what it promised, so it waits a whole lease */
        l->delayed = 1;
        l->delay_until = FROM_THE_RESTART;
    }
    call_forget_served(g->m, g->service, !durable);
}

void lock_lease_restarted(struct m *m, uint16_t service)
{
    struct grantor g = grantor_of(m, service, m->p->services[service].lock);
    struct lease *l = g.lease;
    if (l->holder != NONE16)
        lease_set_expiry_timer(&g);
    if (!l->delayed)
        return;
    if (!time_before(m->s, FROM_THE_RESTART, l->delay_until))
        l->delay_until = thread_clock(m->s, g.thread, delay_clock(&g)) + lock_of(&g)->ttl + lock_of(&g)->service_margin;
    set_timer(&g, T_DELAY, delay_clock(&g), l->delay_until);
}
