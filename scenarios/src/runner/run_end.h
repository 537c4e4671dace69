/* SPDX-License-Identifier: MIT
 *
 * run_end.h - the time at which a run ends, if that is not the end of its compiled case.
 *
 * An end that comes too soon blames a design for work that had no time left, or misses later harm. One that comes too
 * late wastes time, and makes a found file hard to read. Each reason for another end has one function here.
 *
 * No other file computes such an end. A caller only decides whether its reason applies, and which end to keep.
 * A shortcut that stops a run because its rest is known (idle.h, and the sweeps of `exhaust`) chooses no end.
 */
#ifndef FENCEPOST_SCENARIOS_RUN_END_H
#define FENCEPOST_SCENARIOS_RUN_END_H

#include "scenarios/src/runner/run.h"

#define SHORTER_ENDS 4 /* a run that meets a limit is tried so often with a quarter of the extra time */

static inline ns time_sum(ns a, ns b) { return a < NS_MAX / 2 - b ? a + b : NS_MAX / 2; }
ns round_up(ns d); /* to two significant digits: 3.33s becomes 3.4s, 11.97s becomes 12s */

static inline struct until until_of(const struct compiled *c) { return (struct until){c->sim.horizon, c->lasts_until}; }
/* `until END`, or `until END exactly`. */
static inline struct until until_at(ns end, bool exactly) { return (struct until){end, exactly ? end : 0}; }

/* Later ends. */
struct until end_after_late_start(struct until own, ns delay);     /* a worker begins so much later */
struct until end_after_long_fault(struct until own, ns length);    /* the run waits for a fault of this length */
struct until end_after_next_round(const struct run *r, ns period); /* for a run that ended while a loop was due */
struct until end_beyond_window(ns horizon, ns value); /* where a fault with this start or size has shown all harm */
/* Leaves `more` time to recover, and less in each further attempt. A keepalive rounds it to minutes. */
ns end_after_recovery(ns from, ns more, uint32_t attempt, bool has_keepalive);
ns end_after_old_leader(const struct compiled *c, ns faults_end); /* to see if it stays. 0: c's end will do */
ns end_after_last_change(const struct run *r);                    /* for a run whose result was judged after its end */
ns end_after_too_short(ns end);                                   /* the next one to try for a found file */
/* `end`, or a later one if the work is not done by then and an `at end` line of c breaks even without faults. */
ns end_after_work(const struct compiled *c, struct until own, ns end, bool *no_memory);

/* Earlier ends. */
struct until end_before_limit(const struct run *r);                /* so that a deadlocked run has a result */
struct until end_of_tied_lines(const struct compiled *c);          /* see tied_lines.h */
ns end_after_violation(const struct run *r, ns at, bool is_whole); /* for a file that shows this very run */
ns end_near_violation(ns at, ns horizon);                          /* for runs with fewer faults; at most `horizon` */

#endif
