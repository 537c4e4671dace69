/* SPDX-License-Identifier: MIT
 *
 * twins.h - what the model needs to swap two nodes in the digest of a state.
 *
 * scenarios/src/analysis/symmetry.h finds the nodes that are alike. To swap two of them in a state, with all that
 * travels and all that is remembered of them, gives a state from which the same follows, with their names swapped. So a
 * search that has been in one need not go into the other: see fuzz/exhaust/alike.h. Nodes that can be swapped so are
 * *twins*.
 */
#ifndef FENCEPOST_MODEL_TWINS_H
#define FENCEPOST_MODEL_TWINS_H

#include "model/plan/plan.h"

/* For two nodes that are alike: whether a digest can swap all of their state. It cannot for candidates of a quorum that
 * ask again, for example, because each waits a little longer than the one declared before it. */
bool twins_can_be_swapped(const struct model_plan *p, uint16_t a, uint16_t b);

/* The client that is the thread-th of a process of clients, from 0. */
static inline uint16_t twins_client(const struct model_plan *p, uint16_t process, uint16_t thread)
{
    return p->actor_of[p->sim->processes[process].first_thread + thread].client;
}

/* A digest of what each of n processes has of its own in this state, and of nothing else: its programs, what they hold
 * and ask for. Written to own[process]. as: a renaming under which twins count as one, so that of whom they speak makes
 * no difference. */
void twins_own(struct sim *s, const struct renaming *as, const uint16_t *process, uint32_t n, uint64_t *own);

#endif
