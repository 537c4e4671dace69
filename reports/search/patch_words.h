/* SPDX-License-Identifier: MIT
 *
 * patch_words.h - what `check` and `fuzz` say of the replays of fuzz/search/patch.h. The caller frees each text.
 */
#ifndef FENCEPOST_REPORTS_PATCH_WORDS_H
#define FENCEPOST_REPORTS_PATCH_WORDS_H

#include "fuzz/search/patch.h"
#include "reports/text/text.h"

struct text rule_names_text(const struct compiled *c, rule_set rules); /* "no-stale-write, effect-once" */
/* "the run of case today no longer violates no-stale-write". c is the patched case. */
struct text reported_failure_clause(const struct scenario *s, const struct compiled *c,
                                    const struct reported_failure *reported);
/* A sentence that stands above the new failure. It is empty for UNPATCHED_NOT_TRIED. */
struct text unpatched_sentence(enum unpatched result, const char *case_name);

#endif
