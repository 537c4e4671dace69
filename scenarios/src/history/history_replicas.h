/* SPDX-License-Identifier: MIT
 *
 * history_replicas.h - the logs of replicas, read from a trace: each write, who had it, and whether it was lost.
 *
 *     db.1   logs 2   confirms 2   crashes
 *     app                  relies-on 2                    acknowledged
 *     db.2                                    leads       lacked: the current primary does not have it
 *
 * Records are numbered from 1, and 0 means none. A replica is a row of plan->replicas, and a set of them has a bit for
 * each.
 */
#ifndef FENCEPOST_SCENARIOS_HISTORY_REPLICAS_H
#define FENCEPOST_SCENARIOS_HISTORY_REPLICAS_H

#include "model/plan/branch.h"
#include "model/plan/roster.h"
#include "sim/base/arena.h"

struct replica_write {
    struct log_point entry;
    uint32_t before;    /* 1 + the write before it in its history; 0: none */
    uint32_t count;     /* of the writes in that history, with this one */
    uint32_t logged;    /* this and the next four members are numbers of records */
    uint32_t confirmed; /* by the replica that logged it */
    uint32_t
        acknowledged;  /* its client's `relies-on`. Steps inside a protocol have none: no-lost-ack leaves them out */
    uint32_t lacked;   /* from this record on, the current primary lacks the write. The record may precede the write */
    uint32_t dropped;  /* this record removed the last copy of the write */
    uint32_t had, has; /* the replicas that ever had it on disk, and those that have it at the end */
    name_id client;    /* the thread that wrote it; NONE16: the server itself */
    name_id of;        /* its row or key; NONE16: it has several, or none */
    uint16_t by;       /* the replica that logged it */
};

struct server_log {
    LIST(struct log_point) forks; /* as in branch.h */
    uint32_t parted;              /* the record since which its current primary has only gained entries */
    uint16_t current;             /* its current primary */
};

struct replica_logs {
    const struct roster *roster;
    LIST(struct replica_write) writes;           /* in the order in which they were logged */
    struct server_log servers[ALL_REPLICAS_MAX]; /* by row of roster->replica_sets */
    struct log_point head[ALL_REPLICAS_MAX];     /* by replica: the last entry of its log */
    uint32_t primaries, down;                    /* sets of replicas */
};

/* Reads a trace one record at a time. The arena owns the lists; ask it whether memory ran out.
 * `had` and `has` are whole only after replica_logs_end(). */
void replica_logs_start(struct replica_logs *l, const struct roster *p, struct arena *arena);
void replica_logs_step(struct replica_logs *l, const struct record *r, uint32_t number, struct arena *arena);
void replica_logs_end(struct replica_logs *l);

static inline uint32_t replica_bit(uint32_t replica) { return UINT32_C(1) << replica; }
static inline const struct server_log *server_log_of(const struct replica_logs *l, uint32_t replica)
{
    return &l->servers[l->roster->replicas[replica].set];
}

/* The write that a `logs`, `confirms` or `relies-on` is about; NULL: it is none of these, or about an empty entry. */
struct replica_write *write_of_record(const struct replica_logs *l, const struct record *r);
/* 1 + the newest write that a replica has now; 0: it has none. */
uint32_t last_write_on(const struct replica_logs *l, uint32_t replica);
/* Whether a write was confirmed, and will not be back: no replica has it, or the current primary runs without it, or
 * the newest `acknowledged` write on that primary does not build on it. If the lost write is itself `acknowledged`,
 * that breaks no-lost-ack. */
bool write_is_lost(const struct replica_logs *l, const struct replica_write *w);
/* The replicas of its server that never had it. */
uint32_t write_never_on(const struct replica_logs *l, const struct replica_write *w);

#endif
