/* SPDX-License-Identifier: MIT
 *
 * unjudged.h - what a search without a finding has left out, and which part of that the user had asked for.
 */
#ifndef FENCEPOST_FUZZ_UNJUDGED_H
#define FENCEPOST_FUZZ_UNJUDGED_H

#include "fuzz/search/goal.h"
#include "scenarios/runner/caveat.h"

#define UNJUDGED \
    (1U << CAVEAT_CANNOT_BREAK | 1U << CAVEAT_NEVER_JUDGED | 1U << CAVEAT_NEVER_REACHED | 1U << CAVEAT_OLD_TERM)

struct caveats target_caveats(struct arena *arena, const struct target *target);
bool target_left_unjudged(const struct target *target);

#endif
