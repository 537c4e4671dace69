/* SPDX-License-Identifier: MIT
 *
 * history_run.h - the history of a simulated run: its roster and its trace, handed to the fold of history.h.
 */
#ifndef FENCEPOST_SCENARIOS_HISTORY_RUN_H
#define FENCEPOST_SCENARIOS_HISTORY_RUN_H

#include "scenarios/src/history/history.h"
#include "scenarios/src/runner/run.h"

/* As history_fold() and history_begin(). The run must outlive the history. */
bool history_make(struct history *h, const struct run *r);
bool history_start(struct history *h, const struct run *r);

/* Reads a whole run. The arena owns the lists; ask it whether memory ran out. */
void replica_logs_make(struct replica_logs *l, const struct run *r, struct arena *arena);

#endif
