/* SPDX-License-Identifier: MIT
 *
 * lease.h - a lease at the service that grants it: how it begins, expires and ends.
 *
 * A central lock, a voter and each job of a queue have one. A table has none: its lease is a date in a column, and
 * nothing there expires by itself.
 *
 * A lease has two timers. The expiry timer belongs to the service, so a pause delays it and a crash cancels it. The
 * lapse timer belongs to the trace. It tells the rules when the promised time is over, whatever happens to the service.
 */
#ifndef FENCEPOST_MODEL_LEASE_H
#define FENCEPOST_MODEL_LEASE_H

#include "model/world/call.h"
#include "model/world/gate_note.h"
#include "model/world/service.h"

/* A service at work on one of its leases. It lives on the stack. */
struct grantor {
    struct m *m;
    struct lease *lease;
    name_id name;
    uint16_t service, thread, process, resource;
    uint16_t voter; /* from 0; NONE16 if the service is no voter */
};

static inline struct grantor grantor_of(struct m *m, uint16_t service, uint16_t resource)
{
    const struct model_plan *p = m->p;
    const struct service_plan *plan = &p->services[service];
    bool votes = p->actor_of[plan->thread].kind == ACTOR_VOTER;
    struct lease *lease = votes                  ? &m->voters[service].lease
                          : is_lock(p, resource) ? &m->locks[resource].lease
                                                 : &m->jobs[resource - p->n_locks].lease;
    return (struct grantor){m,
                            lease,
                            service_name(m, service),
                            service,
                            plan->thread,
                            service_process(m, service),
                            resource,
                            votes ? plan->voter : NONE16};
}

/* --- every lease --- */

/* Starts the time of a grant or a renewal. The caller has set the holder and the token. */
void lease_begin(const struct grantor *g, const struct call *k);
void lease_set_expiry_timer(const struct grantor *g);
/* Asks the service's clock. It counts also before the timer of the same instant has fired. */
bool lease_is_over(const struct grantor *g);
/* Tells the coverage of safe-clock that the service judges the lease now. */
static inline void lease_note_clock(const struct grantor *g)
{
    if (g->m->asides)
        gate_clock_judged(g->m, g->service, g->resource, g->lease->until);
}
/* For T_EXPIRE, whose subject is the resource. False: a fault has stopped the service just before the expiry. */
bool lease_timer_fired(const struct grantor *g);
/* What follows differs: see lock_expires() in lease.c, and expire_if_over() in queue.c. */
void lease_record_expiry(const struct grantor *g);
void lease_stop_timers(const struct m *m, struct lease *lease);
struct lapse lease_lapsed(struct m *m, uint16_t service, int64_t subject);

/* --- the lease of a central lock or of a vote --- */

/* Whether the caller counts as the holder. Any thread of the holder's process does. */
bool lock_lease_is_callers(const struct grantor *g, const struct call *k);
/* Call it before each request. True: the lease has expired just now. */
bool lock_lease_expire_if_over(const struct grantor *g);
/* Serves a renewal, a release or a forced release. On LEASE_NOT_HOLDER, the service still has to refuse the call. */
enum lease_result { LEASE_STAYS, LEASE_FREED, LEASE_NOT_HOLDER };
enum lease_result lock_lease_serve(const struct grantor *g, uint16_t call);
/* For T_EXPIRE and T_DELAY. False: as for lease_timer_fired(). */
bool lock_lease_timer(const struct grantor *g, const struct timer *t);
/* `promised`: a client could still rely on the lease. */
void lock_lease_crashed(const struct grantor *g, enum losing losing, bool promised);
void lock_lease_restarted(struct m *m, uint16_t service);

static inline bool grants_survive(const struct m *m, uint16_t service, enum losing losing)
{
    return syncs_grants(m, service) && losing != LOSING_EVERYTHING;
}
static inline bool tokens_survive(const struct m *m, enum losing losing)
{
    return gate_acts(m, GATE_MONOTONIC_TOKEN) && losing != LOSING_EVERYTHING;
}

#endif
