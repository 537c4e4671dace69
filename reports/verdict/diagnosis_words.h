/* SPDX-License-Identifier: MIT
 *
 * diagnosis_words.h - the name of a failure and the textbook's fix for it (fuzz/explain/classic.h), in the words that
 * `check`, `explain`, `fuzz` and the pages share.
 */
#ifndef FENCEPOST_REPORTS_DIAGNOSIS_WORDS_H
#define FENCEPOST_REPORTS_DIAGNOSIS_WORDS_H

#include "fuzz/explain/classic.h"
#include "reports/text/text.h"
#include "scenarios/src/language/scenario.h"

/* "split-brain (takeover on a timeout)", or "lost job" if no row fits. Empty: only the name of its rule is known. */
struct text diagnosis_name(struct diagnosis d);
struct text diagnosis_with_line(struct diagnosis d); /* the same with " in line 12", if a line is to blame */
/* The name of the fix, what to do, and the example. safeguard may be NULL. */
struct text classic_fix_words(const struct classic_row *row, const char *safeguard);
/* "The textbook's fix, not tested here: ...". With `says_which`, it names the line too. Empty: no row fits, or s is a
 * lesson. */
struct text diagnosis_advice(struct diagnosis d, const struct scenario *s, const struct compiled *c, bool says_which);
/* The fields "failure", "failure_name" and "failure_line". The first is the id of the row; each may be null. */
void diagnosis_json(struct text *t, struct diagnosis d);

#endif
