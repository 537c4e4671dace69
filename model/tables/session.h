/* SPDX-License-Identifier: MIT
 *
 * session.h - sessions and their ephemeral rows, which are deleted when the session ends. A client keeps a session
 * alive with heartbeats (*beats*). session.c is the server, and model/clients/step_session.c the client.
 *
 *  1. A session with a ttl is on disk. It ends one ttl after the last beat, by the server's boottime. A server that
 *     restarts counts the ttl anew.
 *  2. A session without a ttl ends with its connection: see connection.h. Its client learns nothing of that.
 *  3. A client trusts a session for some time after it sent the last beat that was answered, by its own clock.
 *     `from answer` counts from the answer instead. `while connected` ends the trust when the server crashes.
 *  4. No two sessions of a run have the same number, even after a restore.
 *
 * Sources: leases of etcd, sessions of ZooKeeper and Consul, advisory locks of PostgreSQL.
 */
#ifndef FENCEPOST_MODEL_SESSION_H
#define FENCEPOST_MODEL_SESSION_H

#include "model/tables/connection.h"
#include "model/world/backup.h"

/* What the server knows. */
struct session {
    ns until;        /* on the server's boottime, while the timer runs */
    uint32_t number; /* 0: the slot is free */
    uint32_t timer;
    uint16_t plan; /* index into plan->opens */
    uint16_t client, start;
    uint16_t fading; /* 1: no beats come, or its client has hung up; the run waits for its end */
};
static_assert(sizeof(struct session) == 24, "struct session has no padding");

/* What a thread knows of the session in one of its variables. */
struct session_handle {
    ns deadline;     /* on the lease clock; NS_NEVER without a ttl */
    int64_t again;   /* how often it has acquired a `counted` lock that it held already */
    uint32_t number; /* 0: it has none */
    uint32_t beat_timer, watchdog_timer;
    uint16_t plan;
    uint16_t keeps;
};
static_assert(sizeof(struct session_handle) == 32, "struct session_handle has no padding");

static inline uint32_t n_sessions(const struct model_plan *p) { return p->n_servers * p->sessions_per_server; }

static inline struct session_handle *handle_of(const struct m *m, uint16_t client, uint16_t open)
{
    return &m->handles[client * m->p->n_opens + m->p->opens[open].handle];
}

/* session.c */
ns session_time_left(const struct m *m, uint32_t number); /* 0: it has ended; NS_NEVER: it has no ttl */
void sessions_look(struct m *m);                          /* call it when beats may have stopped */
void session_hang_up(struct m *m, uint32_t number);       /* the client closes the connection, if it has one */
uint16_t beat_new(struct m *m, uint16_t keeper, const struct session_handle *h, uint16_t service); /* as call_new() */
bool session_arrives(struct m *m, uint16_t call); /* false: the connection does not come about */
void session_serve(struct m *m, uint16_t call);
void session_expires(struct m *m, const struct timer *t);
void session_disconnected(struct m *m, uint16_t slot, enum connection_end why);
bool session_is_gone(struct m *m, uint16_t call);                 /* the statement says `of` a session that has ended */
void session_takes_row(struct m *m, uint16_t call, uint32_t row); /* the statement has inserted or deleted it */
/* Whether the open connection of the sender owns one of these rows, a bit each. */
bool sessions_own_any(const struct m *m, const struct call *k, const uint64_t *rows);
void sessions_break(struct m *m, uint16_t service); /* tells those who trust only `while connected` */
void sessions_crashed(struct m *m, uint16_t service, enum losing losing);
void sessions_restarted(struct m *m, uint16_t service);
void sessions_drop_rows(struct m *m, uint16_t service); /* those whose session has ended */
void sessions_data(const struct copy *c);
void sessions_digest(const struct m *m, struct hasher *h);

/* For sessions `for statements`. Their connection serves one call at a time, and ends only between two. */
const struct session *session_carrying(const struct m *m, const struct call *k); /* NULL: none does */
bool session_is_busy(const struct m *m, const struct session *s, const struct call *except);
bool session_rejects(const struct m *m, const struct call *k); /* the call's session is busy, or has ended */

/* For replicas. Only sessions with a ttl, and their rows, are in the log. */
bool session_is_logged(const struct m *m, int64_t number);
bool session_row_is_logged(struct m *m, uint16_t call); /* of an insert, also if it has no `of` */
uint64_t rows_unlogged(const struct m *m);              /* a bit a row */
/* A service of the replica at which the thread has a session without a ttl; NONE16: it has none at that server. */
uint16_t session_home(const struct m *m, uint16_t client, uint16_t set);

/* The call is a step of a lock that has opened a session without a ttl at that server. */
bool attempt_is_connected(const struct m *m, const struct call *k);

/* The lock that the thread holds while this session lasts; NONE16: none. */
uint16_t session_lock(const struct m *m, uint16_t client, uint16_t open, uint32_t number);

#endif
