/* SPDX-License-Identifier: MIT
 *
 * ranking.h - orders the requirements of an answer, so that the report leads with the most important failure.
 *
 * For example, a mail that is sent twice comes before the stale write that led to it, because users see the mail.
 * Between two failures of one priority, the one with the more ordinary fault comes first. The order changes no verdict.
 *
 * A fault's kind is its *row* in the table of `check`, and a *cell* is the result of one row, with an example run.
 * A requirement's `wanted` has one bit: that of the rule whose violation breaks it.
 *
 * The first priority goes to the *bugs to fix*. If a file says `case today violates no-stale-write` and `case fenced
 * holds`, then no-stale-write is a bug that `fenced` is meant to fix. If `fenced` is not safe, its author first wants
 * to know whether that bug is still there, or only another one.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_RANKING_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_RANKING_H

#include "fuzz/check/base/design.h"

/* The most important requirement in this state; NULL: there is none. */
const struct requirement *answer_first(const struct answer *a, enum requirement_state state);
/* The next less important requirement that is broken; NULL: there is none. */
const struct requirement *answer_next_broken(const struct answer *a, const struct requirement *after);

/* What is known of one of the bugs to fix: broken if it is still there, holds if it is fixed, or undecided. */
enum requirement_state answer_of_bug(const struct answer *a, uint32_t rule);
rule_set answer_bugs_left(const struct answer *a); /* those that are known to be still there */
/* Whether such a bug still has its old cause. If the file shows it with a pause, that is so if some pause still breaks
 * the rule, or if it breaks without any fault. It is not so if now only a crash does. */
bool answer_has_same_bug(const struct design *d, uint32_t rule);

/* Marks r as broken, and keeps the more ordinary example. Returns true if r was not broken before. */
bool requirement_break(struct requirement *r, enum row row, const struct check_cell *example);

#endif
