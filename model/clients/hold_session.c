/* SPDX-License-Identifier: MIT
 *
 * hold_session.c - a custom lock (custom_lock.h) that is tied to a session by `hold while SESSION`, as in etcd or
 * ZooKeeper.
 *
 * The grant ends when the server ends the session. The holder believes that it has the lock for as long as it trusts
 * the session (model/tables/session.h). The session may be over before a slow client reaches `hold`. That client then
 * believes that it has the lock, but the rules see no grant.
 *
 * A `counted` lock is re-entrant: only the first `acquire` and the last `release` run the protocol, and show in the
 * trace.
 */
#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/queries/query.h"
#include "model/tables/session.h"
#include "model/world/gate_note.h"
#include "model/world/holding.h"

void act_hold_while(struct m *m, uint16_t client, const struct instr *k)
{
    const struct session_handle *h = handle_of(m, client, instr_open(k));
    ASSERT(m->sections[client].section == SECTION_ACQUIRE);
    if (h->number == 0 ||
        (gate_acts(m, GATE_LEASE_CHECK) &&
         !time_before(m->s, client_clock(m, client, lease_clock(m->p, m->p->opens[h->plan].lock)), h->deadline)))
        section_failed(m, client, ERR_REFUSED);
    else
        section_holds(m, client, k, 0, 0);
}

void hold_grant_while(struct m *m, uint16_t client, const struct instr *k, int64_t token)
{
    const struct session_handle *h = handle_of(m, client, instr_open(k));
    ns left = session_time_left(m, h->number);
    ASSERT(h->number != 0);
    hold_of(m, client, k->lock)->session = h->number;
    holding_of(m, client, k->lock)->deadline = h->deadline;
    if (left == 0)
        return;
    hold_grant(m, client, k->lock, token, left, client_instr(m, client)->line);
    holding_given(m, client, k->lock);
}

void hold_trusted(struct m *m, uint16_t keeper, const struct session_handle *h)
{
    uint16_t client = principal(m, keeper), lock = session_lock(m, client, h->plan, h->number);
    if (lock == NONE16)
        return;
    struct holding *g = holding_of(m, client, lock);
    struct value f[V_RENEWED_FIELDS] = {[RENEWED_TOKEN] = shown_token(m, lock, g->token)};
    ASSERT(g->held && keeper != client);
    record(m, client_process(m, client), client_name(m, keeper), V_RENEWED, m->p->locks[lock].name, f, V_RENEWED_FIELDS,
           0);
    g->deadline = h->deadline;
    gate_clock_got(m, client, keeper, lock);
    holding_renewed(m, client, lock, 0, 0);
    keeper_watch(m, client, lock);
}

void hold_distrusted(struct m *m, uint16_t client, const struct session_handle *h)
{
    uint16_t lock = m->p->opens[h->plan].lock;
    ASSERT(lock != NONE16);
    if (m->sections[client].section == SECTION_ACQUIRE && m->sections[client].lock == lock)
        section_failed(m, client, ERR_REFUSED);
    else if (session_lock(m, client, h->plan, h->number) != lock)
        return;
    else if (holding_of(m, client, lock)->keeps)
        keeper_lost(m, client, lock, ERR_LEASE_LOST);
    else
        holding_lose(m, client, lock);
}

void hold_kept(struct m *m, uint16_t client, uint16_t lock)
{
    for (uint32_t i = 0; i < m->p->n_opens; i++) {
        struct session_handle *h = handle_of(m, client, (uint16_t)i);
        if (session_lock(m, client, h->plan, h->number) == lock)
            handle_keep(m, client, h);
    }
}

/* --- `counted` --------------------------------------------------------------------------------------- */

/* The session under which the thread holds a counted lock. NULL: none, or its count has gone with the connection. */
static struct session_handle *counting(const struct m *m, uint16_t client, uint16_t lock)
{
    for (uint16_t i = 0; i < m->p->n_opens; i++) {
        struct session_handle *h = handle_of(m, client, i);
        if (m->p->opens[i].traits & OPEN_COUNTED && session_lock(m, client, h->plan, h->number) == lock)
            return m->p->opens[h->plan].ttl > 0 || session_time_left(m, h->number) != 0 ? h : NULL;
    }
    return NULL;
}

uint32_t query_times_held(struct sim *s, uint16_t client, uint16_t lock)
{
    const struct m *m = m_of(s);
    const uint16_t owner = holding_owner(m, client, lock);
    if (owner == NONE16 || !holding_of(m, owner, lock)->held)
        return 0;
    uint32_t n = 1U + holding_of(m, owner, lock)->again;
    for (uint16_t i = 0; i < m->p->n_opens; i++) {
        const struct session_handle *h = handle_of(m, owner, i);
        if (m->p->opens[i].traits & OPEN_COUNTED && session_lock(m, owner, h->plan, h->number) == lock)
            n += (uint32_t)h->again;
    }
    return n;
}

bool hold_counts_up(struct m *m, uint16_t client, const struct instr *k)
{
    struct session_handle *h = counting(m, client, k->lock);
    if (h == NULL || !holding_covers(m, client, k) || !holding_valid(m, client, k->lock))
        return false;
    h->again++;
    acquire_done(m, client, k->lock, holding_of(m, client, k->lock)->token);
    return true;
}

bool hold_counts_down(struct m *m, uint16_t client, const struct instr *k, uint16_t owner)
{
    struct session_handle *h = counting(m, owner, k->lock);
    if (h == NULL || !time_before(m->s, 0, h->again))
        return false;
    h->again--;
    holding_of(m, owner, k->lock)->draining = 0;
    client_next(m, client);
    return true;
}
