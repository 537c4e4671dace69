/* SPDX-License-Identifier: MIT
 *
 * draft.h - a schedule as a search makes and changes it, before it becomes fault lines.
 */
#ifndef FENCEPOST_FUZZ_REAL_DRAFT_H
#define FENCEPOST_FUZZ_REAL_DRAFT_H

#include "fuzz/real/points.h"

enum { DRAFT_FAULTS = 3, FINDING_REPEATS = 3, FAULT_BYTES = (REAL_NODES_MAX + 4) * REAL_NAME_BYTES };
#define LONGEST_FAULT (90 * NS_PER_S)

struct draft_fault {
    const struct point *point; /* NULL: it happens at a time */
    bool is_after;
    ns at;
    enum real_action action;
    uint32_t nodes, others; /* a cut or a drop is between the two sets */
    ns length;              /* 0: it has no end */
};

struct draft {
    struct draft_fault fault[DRAFT_FAULTS];
    uint32_t n;
};

struct schedule_text {
    char text[(DRAFT_FAULTS + 1) * FAULT_BYTES];
};
struct schedule_text draft_text(const struct real_plan *plan, const struct draft *d);

struct trial *draft_play(struct pool *pool, const struct draft *d);

/* Whether a node stays down after a crash: it ends by itself, and there is another. Any other has a supervisor. */
bool stays_down(const struct trial *fault_free, uint32_t node);
/* Whether faults can be tried: the run without them was whole, and ended when it should. */
bool can_be_searched(const struct trial *fault_free);

#endif
