/* SPDX-License-Identifier: MIT
 *
 * verdict.h - a violation as a sentence: who did what to what, when, and the earlier fact that it
 * conflicts with.
 */
#ifndef FENCEPOST_REPORTS_VERDICT_H
#define FENCEPOST_REPORTS_VERDICT_H

#include "reports/text/line.h"

/* "w1 wrote ledger with token 1 at 13.005s, after w2 with token 2 at 11.005s" */
void verdict_sentence(struct text *t, const struct run *r, const struct violation *v);
/* Its end, if it has one: "; this assumes that ..." */
void verdict_advice(struct text *t, const struct run *r, const struct violation *v);
/* The sentence from the two records themselves; b NULL: there is no second fact. */
void verdict_words(struct text *t, const struct sim_plan *plan, const struct violation *v, const struct record *a,
                   const struct record *b);

/* The short form: "ledger accepted a stale write from w1". a broke the rule. */
void verdict_result(struct text *t, const struct sim_plan *plan, const struct violation *v, const struct record *a);

/* Fills {writes} with "the write in line 9 is", {line} with 9, {lock} with its name, and {for} with "for NAME", if
 * that works. */
struct text assumed_lock_text(const struct model_plan *p, struct assumed_lock a, const char *words);
struct text left_out_text(const struct model_plan *p, struct assumed_lock a); /* for query_left_out() */

/* The name of a side effect, in quotes. */
void verdict_effect(struct text *t, const struct sim_plan *plan, const struct record *r);

#endif
