/* SPDX-License-Identifier: MIT
 *
 * reached.h - the coverage of a search: which handlers and branches ran, and which requirements were put to the test.
 *
 * All runs of a search set flags in model_plan.ran. reached_note() turns those flags into sets of lines (struct
 * search_reach in base/cell.h). answer/decide.c uses them to detect vacuous truth: a requirement whose `after` event
 * never happened is "not tested", and does not count as holding. So the dangerous error is to note something as
 * tested or run that was not.
 *
 * `ran` has a byte of RAN_ flags for each instruction, which is 0 if no run came there. Further bytes follow, at the
 * indexes that ran_trigger() and its like give (model/plan/plan.h). An *own line* is a line of a rule that the file
 * declares, such as `after A: expect B`.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_REACHED_H
#define FENCEPOST_FUZZ_CHECK_PROVE_REACHED_H

#include "fuzz/check/base/design.h"

/* Adds what the runs of this plan have reached. */
void reached_note(const struct compiled *c, struct search_reach *out);
/* Notes that this late start breaks a rule only by the order of the workers, which is an assumption and no finding. */
void note_assumed_start(struct search_reach *reached, const struct space *sp, struct step start, rule_set broken);
struct line_set branches_never_run(const struct model_plan *p, const struct search_reach *reached);
/* The line of a `work` whose handler never ran, but would catch an exception. 0: there is none, or the search has tried
 * exceptions, or the file rules them out. */
uint32_t work_never_thrown(const struct design *d, const struct line_set *never_ran);

#endif
