/* SPDX-License-Identifier: MIT
 *
 * responsible.h - assigns blame when a run fails because something did not happen.
 *
 * If a file expects a key to be written and it never is, no event shows the failure. An explanation then starts from
 * the threads whose programs have a step that writes the key, and from the errors that ended them. Such a thread is a
 * *doer*. It is identified by its index in model_plan.clients.
 */
#ifndef FENCEPOST_SCENARIOS_RESPONSIBLE_H
#define FENCEPOST_SCENARIOS_RESPONSIBLE_H

#include "model/plan/own_line.h"
#include "scenarios/src/runner/run.h"

static inline name_id doer_name(const struct model_plan *p, uint32_t client)
{
    return p->sim->threads[p->clients[client].thread].name;
}
/* The client whose thread has this name; NONE16: there is none. */
uint16_t doer_named(const struct model_plan *p, name_id thread);

/* Whether the line breaks in the very event that makes it false. */
static inline bool breaks_at_once(const struct own_line *l) { return l->when == OWN_ALWAYS && l->within == 0; }

/* These rules break by what never happens, and their violation names the event at which the waiting began. */
static inline bool rule_waits(uint32_t rule)
{
    return rule == INV_NO_LOST_JOB || rule == INV_NO_LOCK_FOREVER || rule == INV_PROGRESS;
}

/* Whether the rule waited for something that this client has a step for. False if it broke by what did happen.
 * wanted is NULL, or has a byte for each instruction, which is set for those steps. */
bool doer_of_rule(const struct run *r, const struct violation *v, uint32_t client, uint8_t *wanted);
/* The same for an expectation that failed. */
bool doer_of_miss(const struct run *r, const struct miss *m, uint32_t client, uint8_t *wanted);

/* The failure that nothing handled, and that ended a program. NULL: it ended in another way, or not at all. */
const struct record *doer_fatal_error(const struct run *r, uint32_t client);

/* The earlier record that a violation goes back to, as 1 + its index; 0: none. For a lost job whose row was deleted,
 * it is that delete. */
uint32_t explain_conflict(const struct run *run, const struct violation *v);

#endif
