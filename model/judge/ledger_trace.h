/* SPDX-License-Identifier: MIT
 *
 * ledger_trace.h - reconstructs from a trace who held each lock, job or row, for pictures and explanations.
 *
 * The rules go by what a service promised (ledger.c). This file goes by what the service knows: it may notice the end
 * of a lease late, or forget a grant. A search needs none of that, so it is no part of a state.
 *
 * A *tenure* is a period in which a resource has one state and holder. The *reader* (the caller) stores the current
 * tenures, for as many replicas as it likes, and folds the events over them: `t = ledger_after(&event, t)`. The
 * functions of the second half search a finished trace instead.
 */
#ifndef FENCEPOST_MODEL_LEDGER_TRACE_H
#define FENCEPOST_MODEL_LEDGER_TRACE_H

#include "model/judge/ledger.h"

/* --- forwards ---------------------------------------------------------------------------------------- */

enum tenure_kind { TENURE_NONE, TENURE_HELD, TENURE_WAITING, TENURE_DONE, TENURE_DEAD };

/* The state of a lock, job, row or vote. A custom lock or a quorum has a tenure for each process, because two processes
 * may hold it at once. */
struct tenure {
    struct value token;
    int64_t first_token; /* before the holder's renewals raised it */
    uint64_t votes;      /* of a quorum: the voters that it rests on */
    const struct record *since;
    enum tenure_kind kind;
    uint16_t who; /* the reader's number for the holder; NONE16: nobody */
    bool begins;  /* this event ends the tenure before, and begins this one */
    bool lapsed;  /* the lease of a job or row is over. A late heartbeat may revive it */
    bool overdue; /* the time of a lock or vote has run out, whether or not the service has noticed */
};

struct ledger_event {
    const struct roster *p;
    const struct record *r;
    uint16_t resource;
    uint16_t who, by; /* the reader's numbers for the holder that it names, and for the one who asked */
};

struct tenure ledger_after(const struct ledger_event *e, struct tenure t);
struct tenure ledger_vote_after(const struct ledger_event *e, struct tenure vote);
/* e is an election or a renewal in this term. standing: the voters whose vote is still the candidate's. */
struct tenure ledger_after_count(const struct ledger_event *e, struct tenure t, struct tenure term, uint64_t standing);
struct tenure ledger_after_lost_vote(struct tenure t, uint32_t voter);
/* The grant that one thread goes by, from its `acquires` on. e is an event of that thread or of the service.
 * process: the reader's number for the thread's process. */
struct tenure ledger_thread_after(const struct ledger_event *e, struct tenure t, uint16_t process);
/* Whether an event of the same resource and holder ends the lease that a grant promised. */
bool ledger_ends_lease(const struct ledger_event *e, const struct record *grant);

/* --- backwards. Records are numbered from 1, and 0 is none --------------------------------------------- */

/* Whether such an event changes who has a lock, a vote, a job or a row. */
bool ledger_is_transfer(uint16_t verb);
/* Whether this event changes who has this resource. */
bool ledger_transfers(const struct roster *p, uint32_t resource, const struct record *r);

struct ledger_past {
    uint32_t transfer; /* the service's previous transfer of the same lock, vote, job or row */
    uint32_t renewal;  /* the last renewal since then */
};
struct ledger_past ledger_before(const struct record *records, uint32_t number);
/* Whether the lease ran out or was taken over after this renewal, with no other in between. */
bool ledger_is_last_renewal(const struct record *records, uint32_t n, uint32_t number);
/* Who got the lock, job or row of this name last, in n records. NONE16: nobody. */
name_id ledger_last_holder(const struct record *records, uint32_t n, name_id resource);
/* Whether this process got the job or row that record `number` names, at any time before that record. */
bool ledger_was_granted(const struct record *records, uint32_t number, name_id process);

#endif
