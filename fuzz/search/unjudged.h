/* SPDX-License-Identifier: MIT
 *
 * unjudged.h - lists the *caveats* of a search that found nothing: what it has not judged.
 *
 * Examples are a deadline that lies beyond the end of the runs, and a rule that nothing in the case can break.
 * target_caveats() gives all of them. Those that concern what the user asked for go into the `not_judged` of the target
 * (goal.h), and keep the search from passing.
 */
#ifndef FENCEPOST_FUZZ_UNJUDGED_H
#define FENCEPOST_FUZZ_UNJUDGED_H

#include "fuzz/search/goal.h"

struct caveats target_caveats(struct arena *arena, const struct target *target);

/* Both add to t->not_judged. Call the second at the end of the search; it returns false if memory ran out. */
void target_note(struct target *t, enum caveat_kind kind);
bool target_list_unjudged(struct target *t);
#define QUESTION_CAVEATS (CAVEAT_BIT(CAVEAT_HALF_DONE) | CAVEAT_BIT(CAVEAT_ENDING))
void target_note_questions(struct target *t, rule_set questions);
/* For a search without a finding, which has left this list. */
enum case_standing standing_of_search(const struct caveats *not_judged);

#endif
