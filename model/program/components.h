/* SPDX-License-Identifier: MIT
 *
 * components.h - the connected components of a system: its parts that share nothing with each other.
 *
 * Two processes are connected if one asks the other, or if they share a machine, a lock, the leadership, a server with
 * replicas, a side effect or a kind of message. A question such as "is any worker left?" is asked of one component, so
 * that an unrelated part of the file cannot change the answer.
 */
#ifndef FENCEPOST_MODEL_COMPONENTS_H
#define FENCEPOST_MODEL_COMPONENTS_H

#include "model/plan/plan.h"
#include "sim/base/arena.h"

/* By process: the number of its component, from 0. NULL: no memory. */
const uint16_t *find_components(const struct model_plan *p, struct arena *arena);

/* A set of components has a bit for each. Beyond 64, several share a bit, and so count as one. */
static inline uint64_t component_of(const struct model_plan *p, uint32_t process)
{
    return UINT64_C(1) << p->usage.component[process] % 64;
}
static inline uint64_t component_of_client(const struct model_plan *p, uint32_t client)
{
    return component_of(p, process_of_client(p, client));
}
uint64_t processes_in(const struct model_plan *p, uint64_t components);
static inline bool client_is_among(const struct model_plan *p, uint32_t client, uint64_t processes)
{
    return (processes & process_bit(process_of_client(p, client))) != 0;
}

#endif
