/* SPDX-License-Identifier: MIT
 *
 * unjudged.h - lists the *caveats* of a search that found nothing: what it has not judged.
 *
 * Examples are a deadline that lies beyond the end of the runs, and a rule that nothing in the case can break.
 * target_caveats() gives all of them. Those that concern what the user asked for go into the `not_judged` of the target
 * (goal.h), and keep --strict from passing.
 */
#ifndef FENCEPOST_FUZZ_UNJUDGED_H
#define FENCEPOST_FUZZ_UNJUDGED_H

#include "fuzz/search/goal.h"

struct caveats target_caveats(struct arena *arena, const struct target *target);

/* Both add to t->not_judged. Call the second at the end of the search; it returns false if memory ran out. */
void target_note(struct target *t, enum caveat_kind kind);
bool target_list_unjudged(struct target *t);
/* What --strict makes of such a list. */
enum strict_result strict_answer(const struct caveats *not_judged);

#endif
