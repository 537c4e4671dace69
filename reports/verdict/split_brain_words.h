/* SPDX-License-Identifier: MIT
 *
 * split_brain_words.h - the split-brain of a run, in one sentence.
 */
#ifndef FENCEPOST_REPORTS_SPLIT_BRAIN_WORDS_H
#define FENCEPOST_REPORTS_SPLIT_BRAIN_WORDS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/run.h"

/* "main and spare both led from 5s to 12s, and both wrote disk/data". Empty if the run has no split-brain. The run
 * needs its trace. The caller frees the text. */
struct text split_brain_sentence(const struct run *r);
/* Whether this rule broke before the split-brain of that sentence began, so that the two are separate failures. */
bool split_brain_comes_after(const struct run *r, uint32_t rule);
/* The same for nodes that `lead`, without a word on harm. */
struct text two_leaders_clause(const struct run *r);
/* For the node that holder_with_stopped_clock() has returned. It is empty for NULL. */
struct text stopped_clock_clause(const char *holder);

#endif
