/* SPDX-License-Identifier: MIT
 *
 * hidden_run.h - the variants of a lesson that a student does not see, and in which the student's line must work too.
 *
 * One run cannot tell a fix from a line that only suits that run, such as a constant idempotency key. So `x.hidden`
 * beside `x.fence` describes more runs, each as a change to the lesson:
 *
 *     run in which there is a second shard       the student is told these words, and nothing else
 *     -  job "shard-0"                           the next line of the lesson that is exactly this is left out
 *     +  job "shard-0" "shard-1"                 this line stands in its place
 *     at end: expect effect "deliver" 2 times    any other line is added at the end
 *
 * A variant lacks the lesson's questions, expectations and `may` lines. The `-` lines come in the lesson's order.
 */
#ifndef FENCEPOST_REPORTS_HIDDEN_RUN_H
#define FENCEPOST_REPORTS_HIDDEN_RUN_H

#include "reports/text/text.h"
#include "scenarios/src/language/scenario.h"

struct hidden_run {
    struct text hint;   /* "in which there is a second shard" */
    struct text source; /* the scenario */
    bool fits;          /* the lesson has each line that is to be left out */
};

/* The text of the .hidden file of a built-in lesson; "" if it has none. */
const char *hidden_runs_of(const char *lesson);

/* Builds the next variant from the text at *runs, and advances *runs. `answer` replaces the lesson's line to change,
 * and ends with a newline. Returns false if no variant is left. Zero h before the first call, and free it after the
 * last. */
bool hidden_run_next(struct hidden_run *h, const char **runs, const struct scenario *lesson, const char *answer);
void hidden_run_free(struct hidden_run *h);
/* The lesson with that answer, for a search: it keeps its `may` lines. */
void hidden_search_source(struct text *out, const struct scenario *lesson, const char *answer, bool has_own_faults);

#endif
