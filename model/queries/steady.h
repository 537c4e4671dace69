/* SPDX-License-Identifier: MIT
 *
 * steady.h - the steady state of a leader that never ends: it renews its lease, and its loop finds nothing to do.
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
 * That the lock stays with its holder is only observed for a while: see fuzz/exhaust/sweep_steady.c.
 */
#ifndef FENCEPOST_MODEL_STEADY_H
#define FENCEPOST_MODEL_STEADY_H

#include "model/queries/query.h"

/* Whether the two functions below may be used: the plan has an endless loop, its data is in stores, and its locks come
 * from the library. */
bool steady_is_possible(const struct model_plan *p);
/* No fault lasts, the clocks agree, and at the next event each lock has a holder with a tenth of a lease to spare. */
bool steady_locks_are_held(struct sim *s);
/* No program can change data, or end the run with an error. And unless a request fails, none lets go of its lock. */
bool steady_programs_are_idle(struct sim *s);

#endif
