/* SPDX-License-Identifier: MIT
 *
 * holding.h - a client's own view of a lock or job that it holds. holding.c has the details.
 *
 * There is one *holding* (struct holding in state.h) for each thread and each lock, job or row. It can disagree with
 * the service: a client learns of a grant only with the answer, and may believe in a lease that has expired. A lease
 * counts from `first_sent`, the client's clock before the request. `rests_on` has the votes of a quorum.
 */
#ifndef FENCEPOST_MODEL_HOLDING_H
#define FENCEPOST_MODEL_HOLDING_H

#include "model/world/state.h"

void holding_given(struct m *m, uint16_t client, uint16_t resource); /* a service grants it; the client hears later */
void holding_acquired(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns first_sent, uint64_t rests_on);
void holding_renewed(struct m *m, uint16_t client, uint16_t lock, ns first_sent, uint64_t rests_on);
void holding_end(struct m *m, uint16_t client, uint16_t lock);         /* a release was sent */
void holding_lose(struct m *m, uint16_t client, uint16_t lock);        /* the client learns that its lease is over */
bool holding_valid(const struct m *m, uint16_t client, uint16_t lock); /* the node's own check, now */
void holding_belief_over(struct m *m, uint16_t client, uint16_t lock); /* T_BELIEF */
uint16_t holding_latest(const struct m *m,
                        uint16_t client); /* the thread's latest lock or job that has not ended, or NONE16 */
uint16_t holding_owner(const struct m *m, uint16_t client,
                       uint16_t lock); /* `for LOCK`: which thread of the process holds it */

/* A permit or a shared grant. Its holders have no order, so none of them is earlier or later than another. */
static inline bool holding_is_one_of_many(const struct m *m, uint16_t client, uint16_t resource)
{
    return is_lock(m->p, resource) && (m->p->locks[resource].permits > 1 || holding_of(m, client, resource)->shared);
}

/* Whether this `acquire` asks again for a lock that the thread holds. A shared grant covers no exclusive one. */
static inline bool holding_covers(const struct m *m, uint16_t client, const struct instr *k)
{
    const struct holding *g = holding_of(m, client, k->lock);
    return g->held && !g->lost && (!g->shared || k->flags & STEP_SHARED);
}

#endif
