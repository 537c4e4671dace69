/* SPDX-License-Identifier: MIT
 *
 * workers_left.h - excuses a missed deadline if faults have left no worker to meet it, since no design could do better.
 *
 * `cone` has a bit for each process that can affect the rule (model/program/influence.h). Only a job or a lost worker
 * among those processes counts.
 */
#ifndef FENCEPOST_MODEL_WORKERS_LEFT_H
#define FENCEPOST_MODEL_WORKERS_LEFT_H

#include "model/world/state.h"

/* A job is free for the next worker, and nobody has asked for it in vain. But every program that could take it
 * over has ended or crashed for good. is_work() lists the steps that make a program count. */
bool no_worker_is_left(const struct m *m, const struct judge *j, uint64_t cone);
/* An unhandled error has ended one of those programs, although its process is up. */
bool error_ended_a_worker(const struct m *m, uint64_t cone);

/* A fault has taken a worker away, or its servers, and no other worker that reaches its servers can stand in. So no
 * design gets anything done now. any_server: a worker needs only one of the servers that it uses. */
bool workers_are_stranded(const struct m *m, bool any_server, uint64_t cone);

/* For `NODE is cut off`: one of its programs does not reach its servers. Or the node exchanges messages, and reaches no
 * majority of the nodes that do, itself included. */
bool node_is_cut_off(const struct m *m, uint16_t process);

/* A worker has died before its first change, and no worker is left that can replace it (are_of_one_kind()). */
bool request_was_never_made(const struct m *m, uint64_t cone);

/* An unhandled error has ended this thread, which was to loop for ever, and no other one goes on with its work. */
bool work_has_died(const struct m *m, uint16_t client);

#endif
