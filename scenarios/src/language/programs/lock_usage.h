/* SPDX-License-Identifier: MIT
 *
 * lock_usage.h - what the nodes do while they hold each lock, as far as the text of their programs shows.
 */
#ifndef FENCEPOST_LANGUAGE_LOCK_USAGE_H
#define FENCEPOST_LANGUAGE_LOCK_USAGE_H

#include "model/plan/plan.h"
#include "sim/base/arena.h"

/* Fills acts_for_node, linked, follows, locks_without_data and held_at_stores: see model/plan/roster.h. */
void find_lock_usage(const struct model_plan *p, struct arena *arena, struct program_usage *u);

#endif
