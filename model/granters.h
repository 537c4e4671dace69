/* SPDX-License-Identifier: MIT
 *
 * granters.h - what workers compete for. A *granter* is a lock, a queue, or a table that is one of these. They are
 * numbered in that order.
 */
#ifndef FENCEPOST_MODEL_GRANTERS_H
#define FENCEPOST_MODEL_GRANTERS_H

#include "model/plan/plan.h"
#include "sim/sim.h"

uint32_t granter_of(const struct model_plan *p, uint32_t resource);
static inline uint64_t granter_bit(uint32_t granter) { return UINT64_C(1) << granter % 64; }
name_id granter_name(const struct model_plan *p, uint32_t granter);
uint64_t granters_of_step(const struct model_plan *p, const struct instr *k);
/* A granter_bit() for each granter that the worker asks in its current steps. With now == NULL: in any of its steps. */
uint64_t granters_asked(const struct model_plan *p, struct sim *now, uint32_t process);

#endif
