/* SPDX-License-Identifier: MIT
 *
 * unsent.h - finds the faults of a traced run that together interrupt a broadcast.
 *
 * A broadcast goes out in the order of the declarations. So a file needs two lines to say that it reached only a later
 * receiver, although that is one fault:
 *
 *     after boss sends member: crash boss
 *     at 0s: drop boss -> backup
 */
#ifndef FENCEPOST_SCENARIOS_UNSENT_H
#define FENCEPOST_SCENARIOS_UNSENT_H

#include "scenarios/src/runner/run.h"

static inline bool is_of_broadcast(const struct record *e, const struct record *send)
{
    return e->verb == V_SENDS && e->actor == send->actor && e->line == send->line;
}

/* If this event loses or delays a message only to keep it out of a broadcast: the crash or pause that interrupts that
 * broadcast. Else NULL. */
const struct record *broadcast_stop_of(const struct run *r, const struct record *e);
const struct record *broadcast_stop_after(const struct run *r, const struct record *send); /* the same for its send */
/* The first send that such a crash or pause takes back. NULL: the event is no such fault. */
const struct record *first_unsent(const struct run *r, const struct record *stop);

#endif
