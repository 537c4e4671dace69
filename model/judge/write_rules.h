/* SPDX-License-Identifier: MIT
 *
 * write_rules.h - the decisions of the rules about writes, as functions that two callers share.
 *
 * They need to know the order of the writes. A built-in store shows that order with its `commits` events. For a store
 * that the user's nodes serve, model/clients/served_rules.c infers it.
 */
#ifndef FENCEPOST_MODEL_WRITE_RULES_H
#define FENCEPOST_MODEL_WRITE_RULES_H

#include "model/judge/rule.h"

/* no-stale-write: whether a write is stale that follows a larger token of this issuer (NONE16: of no lock or job).
 * builds_on: the write is a compare-and-set, computed from the value that it replaces. is_shared: another thread has
 * written its key. */
bool lower_token_is_stale(const struct judge *j, uint16_t issuer, bool builds_on, bool is_shared);
/* no-stale-write: judges an `overwrites` event. Returns whether the write follows that of a later holder. It then
 * breaks the rule if it is blind, that is, if it does not build on the value that it replaces. */
bool grant_order_judge(struct judge *j, const struct record *r);
void grant_order_forget_latest(struct judge *j, name_id key); /* so that another pair of its writes can be judged */

/* no-lost-update, for a write in this line that has missed one of another thread. */
struct saved_count { /* see model/world/shared_count.h */
    struct who process;
    uint16_t variable, tally;
};
bool count_contains(struct saved_count is, struct saved_count was);
bool missed_write_is_lost(const struct judge *j, uint32_t line, bool contains_last_write);

/* These two return the event of a grant, or 0. */
uint32_t superseding_grant(const struct judge *j, uint16_t lock, name_id node, int64_t token); /* no-zombie-write */
uint32_t rival_of_writing_leader(const struct judge *j, name_id node);                         /* single-primary */
void leader_acts(struct judge *j, const struct record *r, uint32_t number, name_id node);

#endif
