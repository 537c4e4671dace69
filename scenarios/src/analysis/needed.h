/* SPDX-License-Identifier: MIT
 *
 * needed.h - finds the safeguards (gates) that did something useful in one run.
 *
 * A gate is *needed* where it refuses or stops something, as when a store rejects a stale token. A line that the file
 * marks with a gate counts as that gate. A refused *poll* does not count: a worker that keeps asking for a taken lock,
 * or for a job in an empty queue, is refused in normal operation too.
 */
#ifndef FENCEPOST_SCENARIOS_NEEDED_H
#define FENCEPOST_SCENARIOS_NEEDED_H

#include "scenarios/src/runner/run.h"

/* The gates that refused or stopped something in this record of a run with asides, a bit each. */
uint32_t needed_at(const struct scenario *s, const struct model_plan *p, const struct record *r);

/* What the records so far say of a thread. All zero at the start of a run. */
struct poller {
    name_id table; /* the table that refused the thread's latest request, if `refused` */
    name_id locks; /* the table in which its transaction has locked a row, if `locking` */
    bool acquiring, locking, refused;
    bool of_row, met_a_lock; /* the refusal named a row; another thread had a row of that table locked */
};

/* Whether this refusal protects nobody: a thread waits for a lock, looks for work in vain, or comes to the end of a
 * loop. Give it every record of the run in order, and a poller for each client. */
bool needed_is_poll(struct poller *threads, const struct model_plan *p, const struct record *r);
bool needed_tells_of_polls(uint16_t verb); /* whether needed_is_poll() reads records of this verb */
/* A line of a protocol stands for several statements. Whether this one fits the table's refusal, which may be NULL. */
bool needed_made_refusal(const struct model_plan *p, const struct instr *k, const struct record *refusal);

#endif
