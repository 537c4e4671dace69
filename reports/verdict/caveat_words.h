/* SPDX-License-Identifier: MIT
 *
 * caveat_words.h - the caveats of an answer, in words and as JSON.
 *
 * A caveat is something that a run or search has not judged. scenarios/src/runner/caveat.h defines the kinds, and
 * caveat_table has a template (reports/text/template.h) for each. A mishap is an unusual incident that the model flags
 * during a run, such as a division by zero in an `alive` condition.
 */
#ifndef FENCEPOST_REPORTS_CAVEAT_WORDS_H
#define FENCEPOST_REPORTS_CAVEAT_WORDS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/caveat.h"

struct text caveats_subjects(const struct caveats *all, caveat_set kinds); /* "lines 3 and 4", or the names */
struct text caveats_text(const struct caveats *all, caveat_set kinds);     /* the same for each kind, with its reason */
void caveats_json(struct text *t, const char *key, const struct caveats *all);
void excuses_json(struct text *t, excuse_set set);

/* Why these bits of enum mishap leave a run undecided; empty if they do not. */
struct text mishap_text(uint32_t mishaps);
/* Says that a line was false beyond its time limit, but a fault excused it. false_for is 0 if unknown. */
struct text overdue_text(const struct model_plan *p, uint32_t line, ns false_for);

/* What the model guarantees, and real machines do not. The manual's page safe.md says more. */
#define MODEL_ASSUMPTIONS                                                                                          \
    "The model assumes that one `save` is atomic, that a message arrives at most twice, and that a crash neither " \
    "resets a clock nor loses a message that was already sent."

#endif
