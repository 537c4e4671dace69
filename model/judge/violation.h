/* SPDX-License-Identifier: MIT
 *
 * violation.h - what the rules say about a run: which broke, and which could not be decided.
 */
#ifndef FENCEPOST_MODEL_VIOLATION_H
#define FENCEPOST_MODEL_VIOLATION_H

#include "model/plan/roster.h"

struct violation {
    ns at;
    uint32_t invariant; /* enum invariant */
    uint32_t record;    /* 1 + index of the record that broke it (sim_trace with SIM_KEEP_TRACE and SIM_NOTES) */
    uint32_t other;     /* 1 + index of the earlier record it conflicts with; 0: none */
    name_id node;       /* whoever sent the message; for a grant whoever got it */
    name_id resource;   /* store, lock ... */
};
static_assert(sizeof(struct violation) == 24, "struct violation has no padding");

/* A rule that query_end() could not decide, with the reason. It is reported, but fails nothing. */
struct undecided {
    uint32_t invariant; /* enum invariant */
    name_id resource;   /* the job, row ... that it is about, as the trace names it */
    uint16_t why;       /* enum undecided_why */
};
static_assert(sizeof(struct undecided) == 8, "struct undecided has no padding");
enum undecided_why {
    WHY_NOBODY_ASKED, /* no-lost-job: no worker asked late enough */
    WHY_HORIZON,      /* no-lost-job, progress: the run ended before it could be said */
    WHY_DOWN,         /* no-lost-job: its queue or table is down */
    WHY_KEPT,         /* no-lost-job: its lease runs, and somebody keeps it */
    WHY_FAULT,        /* no-lost-job: a fault goes on without an end */
    WHY_TOO_MUCH,     /* linearizable: it would take too long */
    WHY_NOT_DUE,      /* no-lost-job: its time has not come */
    WHY_NO_WORKER,    /* a deadline: a job waits, and no worker is left */
    WHY_OLD_TERM,     /* one-leader-per-term: see leader_of_forgotten_term() */
    WHY_NO_PRIMARY    /* no-lost-ack: the current primary lacks a write, but is down or demoted */
};

#endif
