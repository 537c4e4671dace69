/* SPDX-License-Identifier: MIT
 *
 * decide.h - gives each requirement of a design its state (base/requirement.h), once the design has its table.
 *
 *     broken       the replay of some cell's example breaks it
 *     holds        no row has harm or is undecided, and some run has put the requirement to the test
 *     not broken   the same, but some search was reduced or approximate
 *     not tested   the same, but no run came to it, such as a rule about an `after` event that never happened
 *
 * The search of a row stops at its first harm, and one harm must not hide another. So an unsafe design is searched
 * again for the requirements that are still open: for the stated ones to the end, and briefly for the bugs that it
 * should fix (ranking.h), for side effects and for jobs. A design without harm gets its doubts instead (doubts.h).
 *
 * Words (fuzz/check/check.h has more):
 *
 *     table      the results of a design's searches. It has a *row* for each kind of fault, whose result is a *cell*
 *     open       still undecided
 *     reduced    a search that tries each situation of a loop only once, and so proves nothing
 *     narrowed   a copy of the design in which only some of the requirements count
 *     gap        a reason why finding no harm proves nothing, such as that no takeover happened
 *     mishap     a rare event that is noted beside a run. Some mean that a rule may have missed a violation
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_DECIDE_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_DECIDE_H

#include "fuzz/check/base/design.h"

/* Fills d->answer, after check_table(). With is_shown it searches further. Returns false if memory ran out. */
bool check_requirements(struct design *d, bool is_shown);
/* During check_table(): whether the design has a gap or a question that no further search can take away. */
bool design_stays_undecided(const struct design *d);
/* The line of a step that states this requirement, if the runs have not tested it; otherwise 0. Agreement is tested by
 * any `decide` that ran, but each `expect` has to run. */
uint32_t answer_untested_step(const struct answer *a, const struct model_plan *p, const struct requirement *r);

#endif
