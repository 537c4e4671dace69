/* SPDX-License-Identifier: MIT
 *
 * program_usage.h - sums up what the programs of a plan do, for the judge and the history, which see no program.
 */
#ifndef FENCEPOST_LANGUAGE_PROGRAM_USAGE_H
#define FENCEPOST_LANGUAGE_PROGRAM_USAGE_H

#include "model/plan/plan.h"
#include "sim/base/arena.h"

/* The arena owns the lists; ask it whether memory ran out. */
struct program_usage program_usage_of(const struct model_plan *p, struct arena *arena);

#endif
