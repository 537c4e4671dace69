/* SPDX-License-Identifier: MIT
 *
 * unjudged.h - finds the writes and side effects that no requirement judges. They make a design only "SAFE, if".
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_UNJUDGED_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_UNJUDGED_H

#include "fuzz/check/base/design.h"

/* Fills a->unjudged, for a design without harm. The answer must have its requirements and its `reached`. */
void find_unjudged_changes(const struct design *d, struct answer *a);

#endif
