/* SPDX-License-Identifier: MIT
 *
 * steady.h - the steady state of a leader that never ends: it renews its lease, and its loop changes nothing.
 *
 *     acquire leader
 *     repeat every 10s:
 *       read kube/desired as want
 *       read cloud/size as have
 *       if have != want: write cloud/size want
 *
 * The renewals, the standby's polls and this loop have different periods, so the state never repeats, and a search
 * would try each of their orders until the run ends. But once the two values are equal, no order can change the data.
 *
 * That the data is final is proved, by constant propagation, whoever gets the lock and whichever requests fail.
 * That the lock stays with its holder is only observed for a while: see fuzz/exhaust/steady_watch.h.
 *
 * A leader may also write the same value in each round, such as its own name. Another leader would write another value,
 * so that proof holds only while the lock stays with its holder. It also shows that no step of the loop can fail.
 */
#ifndef FENCEPOST_MODEL_STEADY_H
#define FENCEPOST_MODEL_STEADY_H

#include "model/queries/query.h"

#define STEADY_CODE_MAX 4096 /* instructions */

/* Whether the functions below may be used: the plan has an endless loop, its data is in stores, and its locks come
 * from the library. */
bool steady_is_possible(const struct model_plan *p);
/* Whether no program can tell one round from another, except by a variable: none reads a clock, a version or a row,
 * and none computes with a token. */
bool steady_rounds_are_alike(const struct model_plan *p);
/* No fault lasts, the clocks agree, and at the next event each lock has a holder with a tenth of a lease to spare. */
bool steady_locks_are_held(struct sim *s);
/* No request is under way, apart from those that wait for a lock. The two proofs below need that. */
bool steady_requests_are_done(struct sim *s);
/* No program can change data, or end the run with an error. And unless a request fails, none lets go of its lock. */
bool steady_programs_are_idle(struct sim *s);

/* One round of the loops. */
enum { STEADY_WRITES_MAX = 4 };
struct steady_round {
    ns length; /* of the slowest loop, at most */
    uint32_t n_writes;
    struct steady_write {
        uint32_t pc, version; /* the step, and the present version of its key */
        uint16_t client;
    } write[STEADY_WRITES_MAX];
};
/* Each thread has ended, waits for a lock, or is in a loop that changes no variable. At most one of those loops writes,
 * and only the values that are stored. While the locks stay, no step fails, except that a store may refuse a write. */
bool steady_programs_repeat(struct sim *s, struct steady_round *round);
/* Like query_progress(), but a write of the stored value leaves it, and so does a vote that elects nobody. */
uint64_t steady_progress(struct sim *s);
uint64_t steady_variables(struct sim *s); /* a hash of the variables of the file's programs */
/* A hash of both: all by which a program could count its rounds. */
uint64_t steady_memory(struct sim *s);

#endif
