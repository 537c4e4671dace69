/* SPDX-License-Identifier: MIT
 *
 * replica_part.h - the private interface of primary-standby replication. Read replica.h first, for the path of a write.
 *
 * The files of this folder use these words:
 *
 *     set          the replicas of one server
 *     source       the replica from which a standby copies: a primary, or another standby
 *     entry        a log entry. It holds all of the server's data after one write
 *     item         an entry, or a call that waits at a replica. Its *slot* is its id (log.c)
 *     head         the newest entry on a replica's disk
 *     branch       a line of history that a promotion starts, like a timeline of PostgreSQL (model/plan/branch.h)
 *     to confirm   to commit an entry and answer its client, once enough standbys have it (confirm.c)
 *     to show      to apply an entry to the data that clients can read
 *     check        the round trip to the standbys by which a primary verifies its role, under `reads checked`
 *     flight       the id under which the network counts the messages in transit: see sim_flies()
 *     record       an event of the trace. The rules *hear* a record when it is emitted (notify_rules.c)
 *     register     one key of a store
 *
 * model/world/replica_state.h defines *view*, *turn* and *mirror*. A `uint64_t rows` has one bit for each row of the
 * plan. A function named *_look() examines the state after a change, and starts whatever has become due.
 */
#ifndef FENCEPOST_MODEL_REPLICA_PART_H
#define FENCEPOST_MODEL_REPLICA_PART_H

#include "model/replicas/replica.h"
#include "model/tables/session.h"

/* Pointers to the parts of one replica. The struct lives in scratch memory, so no snapshot contains it. */
struct replica {
    struct m *m;    /* the model itself */
    struct m *view; /* with the replica's data and turn */
    struct turn turn;
    struct replica_state *state;
    const struct replica_set *set;
    struct set_state *all;
    struct log_point *forks;
    uint16_t index, service, thread, process;
    name_id name;
};

static inline struct replica *replica_of(const struct m *m, uint32_t index)
{
    ASSERT(index < m->p->n_replicas);
    return &m->replicas.actors[index];
}
static inline struct m *before_turn(const struct m *m) { return &m->replicas.views[m->p->n_replicas + 1]; }

#define FOR_SET(set, i) for (uint32_t(i) = (set)->first; (i) < (uint32_t)(set)->first + (set)->n; (i)++)

static inline uint16_t bit_in_set(const struct m *m, uint32_t replica)
{
    return (uint16_t)(1U << (replica - set_of_replica(m->p, replica)->first));
}
static inline struct follower *follower_of(const struct m *m, uint32_t source, uint32_t standby)
{
    return &m->replicas.followers[source * REPLICAS_MAX + standby - set_of_replica(m->p, source)->first];
}
static inline struct log_point *forks_of(const struct m *m, uint32_t replica)
{
    return &m->replicas.forks[(size_t)m->p->replicas[replica].set * m->p->terms];
}
static inline struct log_point head_of(const struct m *m, uint32_t replica)
{
    return item_in(m, m->replicas.each[replica].head)->at;
}
static inline struct session *entry_sessions(const struct m *m, struct item *x)
{
    return (struct session *)(void *)(entry_data(x) + m->replicas.data_bytes);
}
static inline struct record *entry_records(const struct m *m, struct item *x)
{
    return (struct record *)(void *)(entry_sessions(m, x) + x->n_sessions);
}

/* The flight id of the messages about item x to or from the replica `other`. These ids follow those of the calls, with
 * REPLICAS_MAX for each slot. Then comes one for each standby's MSG_COPIED. See replica_flights(). */
static inline uint16_t flight_of(const struct m *m, const struct item *x, uint32_t other)
{
    return (uint16_t)(m->p->calls + 1 + x->slot * REPLICAS_MAX + other - set_of_replica(m->p, other)->first);
}
static inline uint16_t flight_of_answers(const struct m *m, uint32_t replica)
{
    return (uint16_t)(m->p->calls + 1 + m->p->log * REPLICAS_MAX + replica);
}
static inline uint32_t slot_of_flight(const struct m *m, uint16_t flight)
{
    return (flight - m->p->calls - 1) / REPLICAS_MAX;
}

/* --- replica.c --- */

/* replica_tell() records an event of the replica. replica_before() lets a fault strike just before such an event. If it
 * returns false, the replica was interrupted, and the caller must return. */
void replica_tell(struct replica *r, uint16_t verb, name_id object, const struct value *f, uint32_t line);
bool replica_before(struct replica *r, uint16_t verb, name_id object);
/* Sets a timer on the replica's own thread. `after` is measured on its boottime clock. */
uint32_t replica_timer_set(struct replica *r, enum timer_kind kind, int64_t subject, ns after, unsigned flags);
void replica_send(struct replica *r, uint32_t to, struct message msg); /* fills in from, to, conn and what */

/* --- log.c. A pointer to an item is good until the next log_add() or log_tidy() --- */

/* Appends an item with `bytes` of payload. If the log is full, fails the run and returns NULL. */
struct item *log_add(struct replica *r, enum item_kind kind, size_t bytes, uint32_t line);
void log_tidy(struct m *m);

/* --- data.c --- */

void rows_copy(struct m *to, const struct m *from, uint64_t rows);
uint64_t rows_of_set(const struct m *m, uint16_t set);
/* data_copy() copies a server's fence marks, its counters of `next` and the given rows. `reg` selects the registers:
 * one index, ALL_REGISTERS, or NONE16 for none. */
enum { ALL_REGISTERS = NONE16 - 1 };
void data_copy(struct m *to, const struct m *from, uint16_t set, uint64_t rows, uint16_t reg);
uint64_t rows_changed(const struct m *a, const struct m *b, uint64_t rows);
uint16_t register_changed(const struct m *a, const struct m *b); /* the first that differs, or NONE16 */
bool sessions_differ(struct replica *r, struct item *entry);
/* Appends an entry and makes it the head. It gets the old head's data, the replica's sessions with a ttl, and room for
 * `records` records. If the log is full, fails the run and returns NULL. */
struct item *entry_add(struct replica *r, uint32_t records, uint32_t line);
void entry_show(struct replica *r, uint16_t slot); /* the replica's data become those of this entry */
void mirror_primary(struct m *m, uint16_t set);

/* --- apply.c --- */

void turn_open(struct replica *r); /* begins a turn that only buffers records, and logs no data */
void turn_begin(struct replica *r);
void turn_end(struct replica *r);                                        /* logs what has changed */
void turn_flush(struct replica *r);                                      /* emits the buffered records */
void turn_drop(struct replica *r);                                       /* discards the buffered records */
bool request_is_refused(struct replica *r, uint16_t call, bool arrives); /* true: it has answered `read-only` */
bool turn_admits(struct m *view, uint16_t call);
void rows_look(struct replica *r); /* updates sessions, `alive` and watches after rows changed outside a turn */

/* --- notify_rules.c --- */

void hear_record(struct replica *r, const struct record *record, ns logged);
void hear_history(struct replica *r, struct log_point at);    /* emits the pending records up to `at` */
void hear_unconfirmed(struct replica *r, struct item *entry); /* the entry's client will get no answer */
void promise_lapses(struct replica *r, uint32_t row);

/* --- confirm.c --- */

uint32_t standbys_needed(const struct replica *r);
bool enough_in_contact(const struct replica *r);
void item_waits(struct replica *r, struct item *x);         /* x begins to wait for the standbys */
void item_stops_waiting(struct replica *r, struct item *x); /* detaches the call of x without answering it */
void confirm_look(struct replica *r);
void confirm_next(struct replica *r); /* T_CONFIRM */
void fall_back(struct replica *r, uint32_t slot);
void contact_look(struct replica *r);

/* --- copy.c --- */

void ship_later(struct replica *r, struct item *entry);
void ship_after_lag(struct replica *r, uint32_t slot);
void ship_again(struct replica *r, uint32_t standby);
void check_send(struct replica *r, const struct item *check);
void copy_message(struct replica *r, uint32_t from, const struct message *msg);
void copy_to_disk(struct replica *r, int64_t subject);
void copy_apply(struct replica *r);
void copy_greet(struct replica *r); /* tells a new source how far the standby's log goes */
void copy_look(struct replica *r);
void followers_forget(struct replica *r);

/* --- role.c --- */

void role_serve(struct replica *r, uint16_t call);
void role_refuse(struct replica *r, uint16_t call, enum error e);
void step_down(struct replica *r, uint32_t line);
/* Moves the new entry at the head to a branch of its own. False: the run is over. */
bool branch_begin(struct replica *r, struct log_point fork, uint32_t line);
void begin_to_serve(struct replica *r); /* as a primary */
void history_changed(struct replica *r);

/* --- fence.c --- */

bool fence_others(struct replica *r, uint16_t call); /* false: no other primary is left */
void fence_message(struct replica *r, uint32_t from, const struct message *msg);
void fence_time_is_up(struct replica *r, uint32_t slot);
void power_serve(struct m *m, uint16_t call);
void power_on(struct replica *r, uint32_t line);

/* --- crash.c --- */

void drop_clients(struct replica *r);
void replica_restarted(struct m *m, uint16_t service);

/* Called after an event: starts the confirmations and shipments that are due, updates the mirror, and frees items. */
void replicas_look(struct m *m);

#endif
