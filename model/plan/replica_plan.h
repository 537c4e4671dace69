/* SPDX-License-Identifier: MIT
 *
 * replica_plan.h - a server with replicas, compiled. A part of roster.h; model/replicas/ runs it.
 *
 *  1. A replica is one process, `db.1`, on a machine of its own. Its threads, in this order: `db.1` and `db.1.apply`,
 *     both ACTOR_REPLICA with the replica's service, then one for each store and table of the server: `orders.1`.
 *  2. Its services are consecutive: its own, then those stores and tables. The next replica's follow at once.
 *     table_plan.service and store_plan.service are those of the first replica.
 *  3. Each replica has a row of plan->servers, which has the server's name. table_plan.server and open_plan.server are
 *     the row of the first.
 *  4. The programs of a replica are a second process on its machine, `db.1.programs`, whose `me` is "db.1".
 *  5. If some step says `power-off`, each replica has a switch: the process `db.1.power` on a machine of its own, with
 *     one service, ACTOR_POWER.
 *  6. Behind the connections of clients there is one for each ordered pair of replicas. Behind the slots of calls there
 *     are replica_flights() more, for the messages between replicas.
 */
#ifndef FENCEPOST_MODEL_REPLICA_PLAN_H
#define FENCEPOST_MODEL_REPLICA_PLAN_H

#include "sim/base/base.h"

#define REPLICAS_MAX 9u      /* of one server */
#define ALL_REPLICAS_MAX 32u /* of a file */
#define LOG_DEFAULT 128u     /* `limit log` */
#define LOG_MAX 2048u
#define TERMS_DEFAULT 32u /* `limit terms` */
#define TERMS_MAX 1024u
#define SETTLE_NS (180 * NS_PER_S) /* with a server protocol, a run lasts so long past its last fault */

/* What follows `db.1.` in a name. `db.1.database` is the replica without its programs, as `orders.1` is. */
#define REPLICA_APPLY "apply"
#define REPLICA_PROGRAMS "programs"
#define REPLICA_POWER "power"
#define REPLICA_DATABASE "database"

/* For how many standbys a write waits: 0 for `async`, N for `sync N`, or one of these. */
enum { SYNC_QUORUM = 254, SYNC_ALL = 255 };
enum reads_mode { READS_CONFIRMED, READS_EARLY, READS_CHECKED, READS_LATE };

/* `server db replicas N` */
struct replica_set {
    name_id name;
    uint16_t first, n; /* its replicas are consecutive; the first is the primary at the start */
    uint16_t services; /* of one replica, with its own */
    uint8_t sync;
    uint8_t needs;           /* `needs N within D`; 0: none */
    uint8_t reads;           /* enum reads_mode */
    uint8_t restart_standby; /* these four are 1 or 0 */
    uint8_t sticky;
    uint8_t has_protocol;
    uint8_t diskless;
    uint8_t spare;
    ns lag, dns, needs_within;
    ns fallback; /* 0: none */
};

struct replica_plan {
    name_id name;
    uint16_t set;
    uint16_t service;  /* its own */
    uint16_t server;   /* its row of plan->servers */
    uint16_t programs; /* a process; NONE16: it has none */
    uint16_t power;    /* a service; NONE16: there is no switch */
};

/* What `ping db.2 as r` puts into the variables behind r, and what `db.2.role` asks for. */
// clang-format off
#define REPLICA_FIELD_TABLE(X) \
    X(ROLE, "role") X(SOURCE, "source") X(TERM, "term") X(POSITION, "position") X(APPLIED, "applied") X(TOKEN, "token")
// clang-format on
#define X(id, text) REPLICA_##id,
enum replica_field { REPLICA_FIELD_TABLE(X) REPLICA_FIELDS };
#undef X

/* The `mode` of a step on a replica. */
enum replica_mode {
    REPLICA_PLAIN,
    REPLICA_BY_NAME,          /* ping, connect: it names the server; `replica` is its first */
    REPLICA_LOSING_UNAPPLIED, /* promote */
    REPLICA_SET_SYNC,         /* configure: the step's `sync` is the new replica_set.sync */
    REPLICA_WITHOUT,          /* configure: `other_replica` or `expr` names the standby */
    REPLICA_WITH,
    REPLICA_FOR_CLIENTS /* connect */
};

#endif
