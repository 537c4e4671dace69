/* SPDX-License-Identifier: MIT
 *
 * write_rules.h - what the rules say about a write, once its place among the others is known.
 *
 * A built-in store shows that place with `commits`. For a served one, model/clients/served_rules.c works it out.
 */
#ifndef FENCEPOST_MODEL_WRITE_RULES_H
#define FENCEPOST_MODEL_WRITE_RULES_H

#include "model/judge/rule.h"

/* no-stale-write, after a larger token of this issuer (NONE16: nobody's). builds_on: it is a compare-and-set that is
 * computed from the value that it replaces. is_shared: another thread has written its key. */
bool lower_token_is_stale(const struct judge *j, uint16_t issuer, bool builds_on, bool is_shared);
/* no-stale-write, for an `overwrites`. True: it comes after a later holder's, so it breaks the rule if it is blind. */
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
