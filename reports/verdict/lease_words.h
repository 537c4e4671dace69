/* SPDX-License-Identifier: MIT
 *
 * lease_words.h - what a record did to a lease, where only the rest of the trace can tell.
 *
 * The trace has one verb, `extends`, for every statement that moves the end of a lease. Digests and `expect` lines
 * depend on it. Stories and pictures say `shortens` where the end moves to an earlier time.
 */
#ifndef FENCEPOST_REPORTS_LEASE_WORDS_H
#define FENCEPOST_REPORTS_LEASE_WORDS_H

#include "reports/text/line.h"

/* In both, r points into the trace of the run. */
bool lease_shortened(const struct run *run, const struct record *r);
/* As line_words(), with `shortens` where that is true. */
void lease_words(struct text *t, const struct run *run, const struct record *r);

#endif
