/* SPDX-License-Identifier: MIT
 *
 * replica.h - primary-standby replication, as the rest of the model sees it. replica_part.h defines the terms.
 *
 *     write -> sync -> logs -- lag --> ships --> sync -> copies --> confirms -> answer
 *                       |                        (standby)             ^
 *                       '------------------- async --------------------'
 *
 *  1. This code copies, confirms and routes. It never decides on a failover: a program or a protocol does.
 *  2. An entry of the log holds the server's whole data after a write. So a standby needs only the newest, however far
 *     behind it is, and there is no undo log. An entry goes when nothing refers to it: log.c.
 *  3. The rules hear of an entry once, when a primary first confirms it: notify_rules.c.
 *
 * Known weakness: a primary knows who copies from it, and whether a link is open, without a message.
 *
 * Sources: the PostgreSQL manual, "Log-Shipping Standby Servers"; the Redis manual, "Replication"; Ongaro and
 * Ousterhout, "In Search of an Understandable Consensus Algorithm".
 */
#ifndef FENCEPOST_MODEL_REPLICA_H
#define FENCEPOST_MODEL_REPLICA_H

#include "model/world/replica_state.h"
#include "model/world/service.h"

extern const struct service replica_service, power_service;

/* --- events, from model.c. `a` is of a replica, or of a store, table or switch of one --- */

void replica_deliver(struct m *m, const struct actor *a, const struct message *msg);
void replica_timer(struct m *m, const struct actor *a, uint32_t slot, const struct timer *t);
void replicas_faulted(struct m *m);
void replicas_settle(struct m *m); /* a thread of a server protocol starts */
/* These three return false if the process is no replica. */
bool replicas_crashed(struct m *m, uint16_t process, enum losing losing);
bool replica_back_up(struct m *m, uint16_t process, uint32_t backup);
bool replica_restore(struct m *m, uint16_t process, uint32_t backup, uint32_t line);

uint32_t log_room(const struct model_plan *p, uint32_t data_bytes); /* in bytes */
size_t replicas_scratch_bytes(const struct model_plan *p);
void replicas_prepare(struct m *m, void *scratch); /* when all else in m is ready */

/* --- for clients --- */

/* route.c */
uint16_t route_of(struct m *m, uint16_t client, uint16_t set); /* the replica; it looks the name up if it has to */
void route_choose(struct m *m, uint16_t client, uint16_t set, uint16_t replica); /* NONE16: by the name again */
void route_tell(struct m *m, uint16_t client, uint16_t set, uint16_t replica);   /* `connect ... for clients` */
/* Sends a new call for a store or table to its replica. `named` is 1 + the one that its step names, or 0. */
void route_call(struct m *m, uint16_t call, uint32_t named);
void route_failed(struct m *m, const struct call *k, enum error e);
void route_watch_anew(struct m *m, uint16_t call); /* a `wait for` is about to be sent again */

void replica_finish(struct m *m, uint16_t call); /* table_finish() */
struct value status_field(const struct m *m, const int64_t *reply, enum replica_field field);

/* --- digest.c --- */

void replicas_digest(struct m *m, void (*digest_data)(struct m *view, struct hasher *h), struct hasher *h);
/* What a digest has in place of a slot of the log: in a message, and in a timer. */
uint64_t replica_flight_name(const struct m *m, uint16_t flight);
uint64_t replica_subject_name(const struct m *m, int64_t subject);
uint64_t replicas_outline(const struct m *m); /* for the abstract state */

#endif
