/* SPDX-License-Identifier: MIT
 *
 * losses.h - how many nodes a set of faults takes away for good.
 *
 * A node is lost if it is stopped for ever, or if its disk is wiped. A link that is closed for ever loses one of its
 * ends, whichever makes the count smaller. So the lost nodes are a vertex cover of the closed links, and all others
 * stay up and reach each other. TigerBeetle's simulator tests liveness with such a core of healthy replicas.
 */
#ifndef FENCEPOST_FUZZ_LOSSES_H
#define FENCEPOST_FUZZ_LOSSES_H

#include "scenarios/src/language/scenario.h"

#define LOSS_MACHINES_MAX 64

/* The sets have a bit for each machine. */
struct losses {
    uint64_t stopped;
    uint64_t cut_from[LOSS_MACHINES_MAX];
};

static inline uint64_t machine_bit(const struct sim_plan *plan, uint32_t process)
{
    return UINT64_C(1) << plan->processes[process].machine;
}

/* A search can make a slowness so great that it stops a node. */
static inline bool fault_is_loss(const struct fault_plan *f)
{
    return f->losing == LOSING_EVERYTHING || (f->duration == NS_NEVER && fault_table[f->kind].sizes & SIZE_LENGTH);
}

/* The plan has at most LOSS_MACHINES_MAX machines. A fault that is no loss adds nothing. */
void losses_add(struct losses *all, const struct sim_plan *plan, const struct fault_plan *f);
/* The losses from the plan's first n_faults faults. A slowness is left out, because it may be slight. So is a fault
 * that does not fit `limit` (which may be NULL), or else a search could lose no node at all. */
struct losses losses_of_file(const struct sim_plan *plan, uint32_t n_faults, const struct loss_limit *limit);
bool losses_fit(const struct losses *all, const struct loss_limit *limit);
struct loss_limit loss_limit_for_all(uint32_t most);
uint32_t losses_count(const struct losses *all); /* up to 8 */

#endif
