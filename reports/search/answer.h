/* SPDX-License-Identifier: MIT
 *
 * answer.h - what `fuzz` and `exhaust` say of the cases for which they show no finding.
 *
 *     Nothing found. This is a sample, and no proof.
 *       case    schedules  runs in which the lock changed hands
 *       open      100,000  90%
 *       fenced    100,000  88%
 *     In case fenced, line 12 never ran.
 *     Faults lasted up to 32s. -v lists what was not tried.
 *
 * Each case adds its clauses, and what several cases say is printed once. A command has one answer, so it is kept here.
 *
 * A "finding" is a counterexample, and a "schedule" is one set of faults that was played. Call answer_add() with
 * exactly one ANSWER_VERDICT for each case: that is how the cases are counted.
 */
#ifndef FENCEPOST_REPORTS_ANSWER_H
#define FENCEPOST_REPORTS_ANSWER_H

#include "reports/text/text.h"

#define IN_CASES "\3" /* a placeholder in a verdict: it becomes " in cases a, b", unless the table says that */

enum answer_part {
    ANSWER_SEEN, /* what the reader has to know before "nothing found" */
    ANSWER_VERDICT,
    ANSWER_UNDECIDED, /* on the verdict's line */
    ANSWER_NOTE,
    ANSWER_NOT_TRIED, /* on the verdict's line too */
    ANSWER_DETAILS,   /* whole lines, for -v */
    ANSWER_NEXT,      /* whole lines */
    ANSWER_QUESTIONS  /* whole lines, which name their case. They come first */
};

/* These free their texts, which may be empty. A clause that becomes a sentence gets a capital letter, so it must not
 * begin with a name. */
void answer_add(enum answer_part part, const char *case_name, struct text clause);
void answer_add_row(const char *case_name, uint64_t schedules, const char *heading, struct text share);
struct text as_sentence(struct text clause);
void answer_faults_last(ns longest, bool some_have_bounds);
/* Declares that a finding is printed too. The table, the notes and the next steps then appear only with -v. */
void answer_follows_finding(void);
/* Appends the answer to t, and resets it. */
void answer_take(struct text *t, bool verbose);

#endif
