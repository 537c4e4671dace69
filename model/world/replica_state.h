/* SPDX-License-Identifier: MIT
 *
 * replica_state.h - the state of replicated servers, and how the code of stores and tables runs on one replica.
 *
 *  1. Each replica has a copy of the data: what its clients can see. A *view* is a `struct m` that points to that copy.
 *  2. The model's own copy of a replicated store or table is the *mirror* of the current primary. Expectations and the
 *     file's rules read it, and no service does.
 *  3. A *turn* is the handling of one event on a view. It buffers the records of changes, and the answer. At its end
 *     they go out, or into the log: model/replicas/apply.c.
 *  4. Sessions, connections and transactions are not in the data. They belong to the replica's row of plan->servers.
 *
 * model/replicas/replica_part.h defines the other terms.
 */
#ifndef FENCEPOST_MODEL_REPLICA_STATE_H
#define FENCEPOST_MODEL_REPLICA_STATE_H

#include "model/world/state.h"

struct replica_state {
    int64_t token;
    uint32_t power_timer;
    uint16_t head;    /* slots of entries: the last on its disk, */
    uint16_t shipped; /* the last whose lag is over, */
    uint16_t shown;   /* and the last that it has applied */
    uint16_t source;  /* a replica; NONE16: it has none */
    uint16_t without; /* standbys that do not count, a bit for each replica of its server */
    uint8_t primary;
    uint8_t sync; /* as in struct replica_set */
    uint8_t fell_back;
    uint8_t applies, confirms; /* 1: a T_APPLY or a T_CONFIRM timer is pending */
    uint8_t spare[5];
};
static_assert(sizeof(struct replica_state) == 32, "struct replica_state has no padding");

/* What a source knows about one standby. */
struct follower {
    struct log_point has; /* the position that the standby acknowledged last */
    ns apart_until;       /* CONTACT_FADES: it counts for `needs` until then, on the source's boottime */
    uint32_t timer;       /* T_RESHIP */
    uint16_t contact;     /* enum in_contact */
    uint16_t skipped;     /* 1: a message was not sent, because the window was full */
};
static_assert(sizeof(struct follower) == 24, "struct follower has no padding");
enum in_contact { CONTACT_NONE, CONTACT_FADES, CONTACT_NOW };

struct set_state {
    int64_t term; /* the highest so far */
    uint32_t settle_timer;
    uint32_t branches;
    uint16_t current; /* the current primary */
    uint16_t named;   /* the replica to which the server's name resolves */
    uint32_t spare;
};
static_assert(sizeof(struct set_state) == 24, "struct set_state has no padding");

/* Where a process sends its requests to a server: 1 + the replica, or 0: it will look the name up.
 * ROUTE_CHOSEN: by `connect`. ROUTE_TOLD: by `connect ... for clients`. */
enum route_bits { ROUTE_REPLICA = 63, ROUTE_CHOSEN = 64, ROUTE_TOLD = 128 };
static_assert(ALL_REPLICAS_MAX <= ROUTE_REPLICA, "a route has room for a replica");

struct item;

struct turn {
    bool (*admits)(struct m *view, uint16_t call); /* false: the call is not to be served now */
    uint64_t locked;                               /* rows whose write waits for standbys, a bit each */
    uint64_t local;                                /* rows that were not logged, at the start of the turn */
    uint32_t first_held;
    uint16_t replica;
    uint16_t call;  /* whose answer is held back; NONE16 */
    uint8_t answer; /* enum answer */
};

static inline struct m *replica_view(const struct m *m, uint32_t replica)
{
    ASSERT(replica < m->p->n_replicas);
    return &m->replicas.views[replica];
}
void view_show(struct m *view, uint8_t *data);
struct m *entry_view(const struct m *m, struct item *entry); /* valid until the next entry_view() */
uint32_t records_held_most(const struct model_plan *p);
/* Emits a record that is filled in already. */
void record_on(struct m *m, uint32_t replica, const struct record *r);
void turn_record(struct m *view, name_id actor, uint16_t verb, name_id object, const struct value *f, uint32_t n,
                 uint32_t line);

/* record(), for stores and tables. */
static ALWAYS_INLINE void data_record(struct m *m, uint16_t process, name_id actor, uint16_t verb, name_id object,
                                      const struct value *f, uint32_t n, uint32_t line)
{
    if (RARELY(m->turn != NULL))
        turn_record(m, actor, verb, object, f, n, line);
    else
        record(m, process, actor, verb, object, f, n, line);
}

/* Whether the service runs where this code runs: on the replica whose turn it is, or else on none. */
static inline bool service_is_here(const struct m *m, uint16_t service)
{
    return m->p->services[service].replica == (m->turn == NULL ? 0 : m->turn->replica + 1);
}

/* The service of a table, here. NONE16: the table is not here. */
static inline uint16_t table_service_here(const struct m *m, uint32_t table)
{
    uint16_t service = m->p->tables[table].service, set = set_of_service(m->p, service);
    if (m->turn == NULL || set == NONE16)
        return m->turn == NULL && set == NONE16 ? service : NONE16;
    return m->p->replicas[m->turn->replica].set == set ? service_on_replica(m->p, service, m->turn->replica) : NONE16;
}

static inline bool is_on_standby(const struct m *m)
{
    return m->turn != NULL && !m->replicas.each[m->turn->replica].primary;
}

/* --- the log: model/replicas/log.c has its code --------------------------------------------------------- */

enum item_kind {
    ITEM_ENTRY,  /* the server's data after a write; then its sessions, and the records that the rules are to hear */
    ITEM_CHECK,  /* an answer that waits for the standbys by `reads checked` */
    ITEM_PARKED, /* a request that waits for a row or key whose write is not confirmed */
    ITEM_FENCE   /* a promotion that waits for fence-first */
};

struct item {
    struct log_point at;
    int64_t term;
    uint64_t rows; /* a bit for each row that the item keeps locked, or waits for */
    ns logged;     /* true time, for the records */
    uint32_t bytes;
    uint32_t timer; /* T_FALLBACK or T_FENCE */
    uint32_t ship_timer;
    uint16_t slot; /* a stable id, by which timers and messages refer to the item */
    uint16_t owner;
    uint16_t call;   /* the call that waits for the item, or NONE16 */
    uint16_t client; /* who wrote it; NONE16: nobody */
    uint16_t reg;    /* the register that the item keeps locked or waits for, or NONE16 */
    name_id of;      /* a row or key that it changes, for the trace */
    uint16_t line;
    uint16_t n_sessions, n_records;
    uint16_t heard;                    /* a bit for each replica of the server that has answered its check or fence */
    uint8_t kind;                      /* enum item_kind */
    uint8_t waits;                     /* 1: its owner has not confirmed it, or is not done with it */
    uint8_t answer;                    /* enum answer */
    uint8_t judged;                    /* 1: no-lost-ack covers this write */
    uint8_t hidden;                    /* 1: it is confirmed, and waits only to be seen, by `reads late` */
    uint8_t copying[REPLICAS_MAX + 2]; /* the number of pending T_COPY timers, by replica of the server */
};
static_assert(sizeof(struct item) == 80, "struct item has no padding");

/* Items follow it, oldest first. */
struct log {
    uint32_t bytes, n;
};

static inline struct item *item_at(const struct m *m, uint32_t offset)
{
    return offset < m->replicas.log->bytes ? (struct item *)(void *)((uint8_t *)(m->replicas.log + 1) + offset) : NULL;
}
static inline struct item *item_after(const struct m *m, const struct item *x)
{
    return item_at(m, (uint32_t)((const uint8_t *)x - (const uint8_t *)(m->replicas.log + 1)) + x->bytes);
}
#define FOR_ITEMS(m, x) for (struct item * (x) = item_at(m, 0); (x) != NULL; (x) = item_after(m, x))

static inline uint8_t *entry_data(struct item *x) { return (uint8_t *)(x + 1); }
struct item *item_in(const struct m *m, uint32_t slot);
bool row_is_on_a_replica(const struct m *m, uint32_t row); /* or in an entry */
struct value replica_field(const struct m *m, uint32_t replica, enum replica_field field);

/* Packs a write's log position into its answer, so that the client can tell the rules. The low byte is left for a
 * tag. */
static inline int64_t reply_of_entry(struct log_point at)
{
    return (int64_t)((uint64_t)at.position << 32 | (uint64_t)at.branch << 8);
}
static inline struct log_point entry_of_reply(int64_t reply)
{
    return (struct log_point){(uint32_t)reply >> 8, (uint32_t)((uint64_t)reply >> 32)};
}

#endif
