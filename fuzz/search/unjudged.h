/* SPDX-License-Identifier: MIT
 *
 * unjudged.h - what a search without a finding has left out, and which part of that the user had asked for.
 */
#ifndef FENCEPOST_FUZZ_UNJUDGED_H
#define FENCEPOST_FUZZ_UNJUDGED_H

#include "fuzz/search/goal.h"

struct caveats target_caveats(struct arena *arena, const struct target *target);

/* These add to its `not_judged`. The second is for the end of its search, and returns false if memory ran out. */
void target_note(struct target *t, enum caveat_kind kind);
bool target_list_unjudged(struct target *t);
/* What --strict makes of such a list. */
enum strict_result strict_answer(const struct caveats *not_judged);

#endif
