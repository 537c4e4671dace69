/* SPDX-License-Identifier: MIT
 *
 * ranking.h - orders the requirements of an answer, so that the report leads with the most important failure.
 *
 * For example, a mail that is sent twice comes before the stale write that led to it, because users see the mail.
 * Between two failures of one priority, the one with the more ordinary fault comes first. Nothing here changes a
 * verdict.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_RANKING_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_RANKING_H

#include "fuzz/check/base/design.h"

/* The most important requirement in this state; NULL: there is none. */
const struct requirement *answer_first(const struct answer *a, enum requirement_state state);
/* The next less important requirement that is broken; NULL: there is none. */
const struct requirement *answer_next_broken(const struct answer *a, const struct requirement *after);

/* A case that should hold, beside one that violates a rule, has that rule as a *bug to fix*. */
/* What is known of one of the bugs to fix: broken, holds or undecided. */
enum requirement_state answer_of_bug(const struct answer *a, uint32_t rule);
rule_set answer_bugs_left(const struct answer *a); /* those that are known to be broken */
/* For one of those: whether the faults that show the bug in the file, or one of their kind, still break the rule. */
bool answer_has_same_bug(const struct design *d, uint32_t rule);
/* Marks r as broken, and keeps the more ordinary example. Returns true if r was not broken before. */
bool requirement_break(struct requirement *r, enum row row, const struct check_cell *example);

#endif
