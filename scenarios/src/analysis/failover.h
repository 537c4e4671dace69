/* SPDX-License-Identifier: MIT
 *
 * failover.h - reads from a finished run how replication contributed to a violation. It looks for three things:
 *
 *     a lost write     the primary acknowledged a write, and a later primary lacks it
 *     a missed write   a replica served one node without a write of another, as when it grants a lock again
 *     two primaries    a standby was promoted while the old primary still had its role
 *
 * failover_read() fills a struct failover. The other functions answer questions about its trace.
 */
#ifndef FENCEPOST_SCENARIOS_FAILOVER_H
#define FENCEPOST_SCENARIOS_FAILOVER_H

#include "scenarios/src/history/history_run.h"

/* A replica served one of the two nodes of a rule without knowing what the other had done. */
struct missed_write {
    const struct record *served;       /* the event at which the replica served the node; NULL: no missed write */
    const struct record *done;         /* the write's `logs` record, or the event that was never logged */
    const struct replica_write *write; /* NULL: it was never logged */
    const struct record *turn;         /* the replica's promotion or rewind after the write; or NULL */
    name_id node;                      /* the node that wrote */
    /* The replica that took the write, and the replica that lacked it. */
    uint16_t on, lacker;
    bool is_grant;
};

struct two_primaries {
    const struct record *promotion; /* of the new primary; NULL: there were not two */
    const struct record *restart;   /* of the old primary, after the promotion; or NULL */
    const struct record *pause;     /* of the old one or a thread of it, which lasted past the promotion; or NULL */
    const struct record *end;       /* one of them stepped down or crashed; NULL: neither did */
    uint16_t old;
};

struct failover {
    const struct model_plan *p;
    const struct record *first, *end;
    struct replica_logs logs;
    /* The remaining fields describe the violation given to failover_read(). */
    uint32_t n_lost;                  /* acknowledged writes that were lost in the whole run */
    const struct replica_write *lost; /* the first of them, if the rule is no-lost-ack; else NULL */
    struct missed_write missed;
    struct two_primaries two;
};

/* v may be NULL. The arena owns the lists; ask it whether memory ran out. */
void failover_read(struct failover *f, const struct run *r, const struct violation *v, struct arena *arena);

static inline const struct record *failover_record(const struct failover *f, uint32_t number)
{
    return number == 0 ? NULL : f->first + number - 1;
}
static inline name_id failover_name(const struct failover *f, uint32_t replica) { return f->p->replicas[replica].name; }
static inline bool failover_is_lost(const struct failover *f, const struct replica_write *w)
{
    return w->acknowledged != 0 && write_is_lost(&f->logs, w);
}
uint16_t failover_replica_of(const struct failover *f, const struct record *r); /* where r happened, or NONE16 */

/* These look at the moment just before a record. */
bool failover_has(const struct failover *f, uint32_t replica, const struct replica_write *w, const struct record *at);
bool failover_is_primary(const struct failover *f, uint32_t replica, const struct record *at);
/* The last record of a replica with one of two verbs; NULL: there is none. */
const struct record *failover_last(const struct failover *f, uint32_t replica, uint16_t verb, uint16_t or_verb,
                                   const struct record *at);
struct two_primaries failover_rivals(const struct failover *f, uint32_t a, uint32_t b, const struct record *at);

/* Returns a replica_bit() for each standby that had the write when it was confirmed. */
uint32_t failover_copies(const struct failover *f, const struct replica_write *w);
/* Since this record the current primary lacks the write: a promotion, or a step back. NULL: it has the write. */
const struct record *failover_turn(const struct failover *f, const struct replica_write *w);
/* Its client got the answer. Unlike `acknowledged`, this is also true of steps inside a protocol. */
bool failover_was_answered(const struct failover *f, const struct replica_write *w);
/* The crash is the work of a `power-off` step. */
bool is_power_off(const struct model_plan *p, const struct record *r);

#endif
