/* SPDX-License-Identifier: MIT
 *
 * draft.h - a fault schedule for real programs, in a form that a search can edit.
 *
 * A *draft* has up to three faults, each at a time or at a point (points.h). draft_text() turns it into the lines that
 * pool.h plays and the user sees, such as
 *
 *     before w1 sends "SET balance" #2: pause w1 for 90s
 */
#ifndef FENCEPOST_FUZZ_REAL_DRAFT_H
#define FENCEPOST_FUZZ_REAL_DRAFT_H

#include "fuzz/real/points.h"

enum { DRAFT_FAULTS = 3, FINDING_REPEATS = 3, FAULT_BYTES = (REAL_NODES_MAX + 4) * REAL_NAME_BYTES };
#define RESTART (2 * NS_PER_S)
#define LONGEST_FAULT (90 * NS_PER_S)
/* A jump of a wall clock, as NTP makes it. A jump as long as a lease breaks every lock, so that needs a `may` line. */
#define USUAL_STEP (2 * NS_PER_S)

struct draft_fault {
    const struct point *point; /* NULL: the fault begins at the time `at` */
    bool is_after;
    ns at;
    enum real_action action; /* DELAY: a duplicate, which is the only late message that a search tries */
    enum real_scope scope;
    const struct real_process *process; /* SCOPE_PROCESS: one of the run without faults */
    uint32_t nodes, others;             /* a bit for each node; a cut or a drop is between the two sets */
    ns length; /* 0: it has no end. A clock steps by so much, and a deployment has this grace period */
};

struct draft {
    struct draft_fault fault[DRAFT_FAULTS];
    uint32_t n;
};

/* Returns d with another length for its last fault. */
static inline struct draft draft_with_length(struct draft d, ns length)
{
    ASSERT(d.n > 0);
    d.fault[d.n - 1].length = length;
    return d;
}

struct schedule_text {
    char text[(DRAFT_FAULTS + 1) * FAULT_BYTES];
};
struct schedule_text draft_text(const struct real_plan *plan, const struct draft *d);

struct trial *draft_play(struct pool *pool, const struct draft *d);

/* Whether a node stays down after a crash. That is so for a worker that ends by itself, if there is another worker.
 * All other nodes are assumed to have a supervisor that restarts them. */
bool stays_down(const struct trial *fault_free, uint32_t node);
/* Whether a search tries this deployment or failover. Without a `may` line, it deploys only the nodes that run on. */
bool can_be_planned(const struct trial *fault_free, enum real_action action, uint32_t node);
/* Whether faults can be tried: the run without them was whole, and ended when it should. */
bool can_be_searched(const struct trial *fault_free);

#endif
