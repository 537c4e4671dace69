/* SPDX-License-Identifier: MIT
 *
 * caveat_words.h - the caveats of an answer, in words and as JSON.
 */
#ifndef FENCEPOST_REPORTS_CAVEAT_WORDS_H
#define FENCEPOST_REPORTS_CAVEAT_WORDS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/caveat.h"

struct text caveats_subjects(const struct caveats *all, caveat_set kinds); /* "lines 3 and 4", or the names */
struct text caveats_text(const struct caveats *all, caveat_set kinds);     /* the same for each kind, with its reason */
void caveats_json(struct text *t, const char *key, const struct caveats *all);

/* Why these mishaps leave a run undecided; empty if they do not. */
struct text mishap_text(uint32_t mishaps);
struct text overdue_text(uint32_t line, ns false_for); /* see RAN_OVERDUE. false_for 0: not known */

/* What the model guarantees, and real machines do not. The manual's page safe.md says more. */
#define MODEL_ASSUMPTIONS                                                                                          \
    "The model assumes that one `save` is atomic, that a message arrives at most twice, and that a crash neither " \
    "resets a clock nor loses a message that was already sent."

#endif
