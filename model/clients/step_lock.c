/* SPDX-License-Identifier: MIT
 *
 * step_lock.c - what a program does with a lock: acquire, keep, check, release.
 */
#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/world/gate_note.h"
#include "model/world/holding.h"
#include "model/world/service.h"

static inline const struct service *service_of_lock(const struct m *m, uint16_t lock)
{
    return service_on(m, m->p->services[m->p->locks[lock].service].thread);
}

void acquired_again(struct m *m, uint16_t client, uint16_t lock)
{
    struct holding *g = holding_of(m, client, lock);
    ASSERT(g->held);
    if (g->again == UINT8_MAX) {
        client_broken(m, client, FAIL_LOCK_DEPTH);
        return;
    }
    g->again++;
    acquire_done(m, client, lock, g->token);
}

void act_acquire(struct m *m, uint16_t client, const struct instr *k)
{
    if (m->p->locks[k->lock].counted == COUNTED_BY_CLIENT && holding_covers(m, client, k) &&
        holding_valid(m, client, k->lock)) {
        acquired_again(m, client, k->lock);
        return;
    }
    if (is_custom(m->p, k->lock)) {
        custom_acquire(m, client, k);
        return;
    }
    ask_within(m, client, k);
    service_of_lock(m, k->lock)->acquire(m, client, k);
}

void grant_arrived(struct m *m, uint16_t client, uint16_t resource, int64_t token, ns first_sent, uint64_t rests_on)
{
    struct value f = shown_token(m, resource, token);
    client_record(m, client, V_ACQUIRES, resource_name(m->p, resource), &f, 1);
    if (m->p->has_custom && !in_section(m, client))
        sim_retry_succeeded(m->s);
    gate_clock_got(m, client, client, resource);
    keeper_end(m, client, resource);
    holding_acquired(m, client, resource, token, first_sent, rests_on);
    holding_of(m, client, resource)->beat = client_clock(m, client, lease_clock(m->p, resource));
}

void client_acquired(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns first_sent, uint64_t rests_on)
{
    grant_arrived(m, client, lock, token, first_sent, rests_on);
    acquire_done(m, client, lock, token);
}

void acquire_done(struct m *m, uint16_t client, uint16_t lock, int64_t token)
{
    const struct instr *k = client_instr(m, client);
    if (k->var != NONE16)
        client_set(m, client, k->var,
                   (struct var_state){.v = token, .token = token, .tag = TAG_INT, .origin = (uint8_t)(lock + 1)});
    m->clients[client].generation++; /* it may still be asking: other voters, or for the second time */
    client_next(m, client);
}

/* What `keep` and `check` speak of; NONE16: a variable without a job. */
static uint16_t named(const struct m *m, uint16_t client, const struct instr *k)
{
    return k->job_var != NONE16 ? client_holds(m, client, k->job_var) : k->lock;
}

void act_keep(struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t resource = named(m, client, k);
    if (resource == NONE16 || !holding_of(m, client, resource)->held) {
        client_fail(m, client, ERR_NOT_HOLDER);
        return;
    }
    if (keeper_begin(m, client, resource))
        client_next(m, client);
    else
        client_fail(m, client, ERR_LEASE_LOST);
}

void act_check(struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t resource = named(m, client, k);
    if (resource == NONE16) {
        client_fail(m, client, ERR_NOT_HOLDER);
        return;
    }
    if (!client_before(m, client, V_CHECKS, resource_name(m->p, resource)))
        return;
    client_record(m, client, V_CHECKS, resource_name(m->p, resource), NULL, 0);
    client_next(m, client);
}

/* --- release --- */

static bool others_act(const struct m *m, uint16_t client, uint16_t owner, uint16_t lock)
{
    for (uint16_t i = 0; i < m->p->n_clients; i++) {
        const struct client_state *c = &m->clients[i];
        if (i != client && c->acting && c->acting_owner == owner && c->acting_on >> lock & 1)
            return true;
    }
    return false;
}

bool release_waits_for_drain(const struct m *m, uint16_t client)
{
    const struct client_state *c = &m->clients[client];
    if (c->stage != STAGE_WAIT || m->p->clients[client].keeps_for != NONE16)
        return false;
    const struct instr *k = client_instr(m, client);
    if (k->op != OP_RELEASE || k->never_waits)
        return false;
    const struct holding *g = holding_of(m, holding_owner(m, client, k->lock), k->lock);
    return g->draining || (g->undrained && c->call == NONE16); /* the second: another release has overtaken it */
}

void client_drain_check(struct m *m, uint16_t process)
{
    const struct process_plan *plan = &m->p->sim->processes[process];
    for (const struct actor *a = &m->p->actor_of[plan->first_thread], *end = a + plan->threads; a < end; a++) {
        uint16_t i = a->client;
        if (i == NONE16 || !release_waits_for_drain(m, i))
            continue;
        const uint16_t lock = client_instr(m, i)->lock;
        if (others_act(m, i, holding_owner(m, i, lock), lock))
            continue;
        m->clients[i].stage = STAGE_ACT;
        client_soon(m, i);
    }
}

void release_sent(struct m *m, uint16_t client, uint16_t lock)
{
    keeper_end(m, client, lock);
    holding_end(m, client, lock);
    holding_of(m, client, lock)->draining = 0;
}

void act_release(struct m *m, uint16_t client, const struct instr *k)
{
    const struct lock_plan *plan = &m->p->locks[k->lock];
    uint16_t owner = holding_owner(m, client, k->lock);
    if (owner == NONE16) {
        client_fail(m, client, ERR_NOT_HOLDER); /* there is no grant that it could name */
        return;
    }
    struct holding *g = holding_of(m, owner, k->lock);
    if (plan->counted == COUNTED_BY_CLIENT && g->again > 0) {
        g->again--;
        client_next(m, client);
        return;
    }
    bool busy = others_act(m, client, owner, k->lock);
    if (!k->never_waits && !client_may_pass_drain(m, by_client(client, k->lock), conjunct_bit(C_DRAINED, busy))) {
        g->draining = 1;
        m->clients[client].stage = STAGE_WAIT;
        return;
    }
    if (!client_before(m, client, V_RELEASES, plan->name))
        return;
    if (k->never_waits && g->held)
        g->undrained = 1;
    if (plan->served)
        hold_free(m, owner, k->lock, k->line);
    if (plan->kind == LOCK_CUSTOM)
        custom_release(m, client, k, owner);
    else
        service_of_lock(m, k->lock)->release(m, client, k, owner);
}

void act_force_release(struct m *m, uint16_t client, const struct instr *k)
{
    if (client_before(m, client, V_FORCE_RELEASES, m->p->locks[k->lock].name))
        service_of_lock(m, k->lock)->force_release(m, client, k);
}
