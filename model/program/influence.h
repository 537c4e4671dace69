/* SPDX-License-Identifier: MIT
 *
 * influence.h - the cone of influence of a line of a rule: the nodes that can change what it reads, directly or through
 * other nodes, and the servers that they need. Only a fault among these excuses the line, or gives it more time.
 */
#ifndef FENCEPOST_MODEL_INFLUENCE_H
#define FENCEPOST_MODEL_INFLUENCE_H

#include "model/plan/own_line.h"
#include "model/plan/plan.h"
#include "sim/base/arena.h"

/* Returns a process_bit() for each process in the cone. The plan's components (components.h) must be known already. */
uint64_t find_cone(const struct model_plan *p, const struct own_line *l, struct arena *arena);

#endif
