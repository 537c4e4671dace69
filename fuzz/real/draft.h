/* SPDX-License-Identifier: MIT
 *
 * draft.h - a schedule as a search makes and changes it, before it becomes fault lines.
 */
#ifndef FENCEPOST_FUZZ_REAL_DRAFT_H
#define FENCEPOST_FUZZ_REAL_DRAFT_H

#include "fuzz/real/points.h"

enum { DRAFT_FAULTS = 3, FINDING_REPEATS = 3, FAULT_BYTES = (REAL_NODES_MAX + 4) * REAL_NAME_BYTES };
#define RESTART (2 * NS_PER_S)
#define LONGEST_FAULT (90 * NS_PER_S)
/* Of a wall clock, as NTP makes it. A step as long as a lease breaks every lock, so that takes a `may` line. */
#define USUAL_STEP (2 * NS_PER_S)

struct draft_fault {
    const struct point *point; /* NULL: it happens at a time */
    bool is_after;
    ns at;
    enum real_action action; /* DELAY: a duplicate, which is the only late message that a search tries */
    enum real_scope scope;
    const struct real_process *process; /* SCOPE_PROCESS: one of the run without faults */
    uint32_t nodes, others;             /* a cut or a drop is between the two sets */
    ns length; /* 0: it has no end. A clock steps by so much, and a deployment has this grace period */
};

struct draft {
    struct draft_fault fault[DRAFT_FAULTS];
    uint32_t n;
};

/* Of its last fault. */
static inline struct draft draft_with_length(struct draft d, ns length)
{
    d.fault[d.n - 1].length = length;
    return d;
}

struct schedule_text {
    char text[(DRAFT_FAULTS + 1) * FAULT_BYTES];
};
struct schedule_text draft_text(const struct real_plan *plan, const struct draft *d);

struct trial *draft_play(struct pool *pool, const struct draft *d);

/* Whether a node stays down after a crash: it ends by itself, and there is another. Any other has a supervisor. */
bool stays_down(const struct trial *fault_free, uint32_t node);
/* Whether a search tries this deployment or failover. Without a `may` line, it deploys only the nodes that run on. */
bool can_be_planned(const struct trial *fault_free, enum real_action action, uint32_t node);
/* Whether faults can be tried: the run without them was whole, and ended when it should. */
bool can_be_searched(const struct trial *fault_free);

#endif
