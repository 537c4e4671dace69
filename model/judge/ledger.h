/* SPDX-License-Identifier: MIT
 *
 * ledger.h - who holds a lock that several may hold: a semaphore, or a lock with shared grants.
 *
 * Such a lock has a short list of grants beside its latest one. A rule that hears an event sees the list as it was
 * before that event.
 *
 *     grants w1   grants w2   lapses w1   grants w3   frees w2
 *     [w1]        [w1 w2]     [(w1) w2]   [w2 w3]     [w3]
 *
 * A grant in parentheses has *lapsed*: its promised time is over. It stays in the list until the next grant.
 */
#ifndef FENCEPOST_MODEL_LEDGER_H
#define FENCEPOST_MODEL_LEDGER_H

#include "model/judge/invariant.h"

/* How many lists a state has room for. With plain locks alone it has none, which keeps their searches fast. */
uint32_t ledger_n_lists(const struct roster *p);

/* Whether the next `grants` event of this resource is a shared grant. The resource need not be a lock. */
static inline bool ledger_next_is_shared(const struct judge *j, uint16_t resource)
{
    return j->has_several && is_lock(j->p, resource) && j->m.holders[resource].next_shared;
}

/* For a reader of traces who wants these lists and no verdict: the judge needs its roster, names and memory, and then
 * hears records through ledger_hear() alone. */
void ledger_prepare(struct judge *j);
void ledger_hear(struct judge *j, const struct record *r, uint32_t number);

/* The functions below are only for locks with several holders. */

/* The grant that a `grants` makes. */
struct inv_grant ledger_granted(const struct judge *j, const struct record *r, uint32_t number);
/* A grant of the list, running or lapsed. NULL: it was released, or the lock has been granted since it lapsed. */
const struct inv_grant *ledger_find(const struct judge *j, uint16_t lock, name_id process, int64_t token);
bool ledger_lists(const struct judge *j, uint16_t lock, name_id process); /* with whichever token */
/* The grant that a process with this token claims to have. A grant that is no longer listed counts as shared, so that a
 * rule does not blame a late reader for overlapping with other readers. */
struct inv_grant ledger_claim(const struct judge *j, uint16_t lock, struct who who, int64_t token);
/* Whether a lock with shared grants forbids these two at once. A process is never its own rival. */
static inline bool grants_exclude(const struct inv_grant *a, const struct inv_grant *b)
{
    return a->holder.name != b->holder.name && !(a->shared && b->shared);
}
/* The latest running grant that leaves no room for this claim; NULL: there is room. */
const struct inv_grant *ledger_rival(const struct judge *j, uint16_t lock, const struct inv_grant *claim);
/* The same for a `grants`, which may replace an earlier grant of its process. */
const struct inv_grant *ledger_rival_of_grant(const struct judge *j, const struct record *r);

void ledger_digest(const struct judge *j, struct hasher *h);

#endif
