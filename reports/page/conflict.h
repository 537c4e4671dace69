/* SPDX-License-Identifier: MIT
 *
 * conflict.h - chooses and labels the two conflicting events of a violation, for the pictures of a run.
 *
 * For a stale write they are "write, token 2" and the later "write, token 1". Every kind of picture places these labels
 * first. The events are the violation's `other` and `record`, numbered from 1.
 */
#ifndef FENCEPOST_REPORTS_CONFLICT_H
#define FENCEPOST_REPORTS_CONFLICT_H

#include "reports/page/timeline.h"

/* The violation that the overview picture marks. NULL: at most a warning or an `always` line is violated. */
const struct violation *most_serious_failure(const struct run *r);
/* A failure that has two distinct events: the one in the headline if possible, and else the first. NULL: there is
 * none. */
const struct violation *conflict_of(const struct run *r);
/* "write, token 1". The label leaves out the actor, because it is drawn in the actor's lane. */
struct text conflict_label(const struct timeline *t, uint32_t record);

#endif
