/* SPDX-License-Identifier: MIT
 *
 * conflict.h - the two events that each kind of picture labels before all else.
 */
#ifndef FENCEPOST_REPORTS_CONFLICT_H
#define FENCEPOST_REPORTS_CONFLICT_H

#include "reports/page/timeline.h"

/* The violation that the overview picture marks. NULL: at most a warning or an `always` line is violated. */
const struct violation *most_serious_failure(const struct run *r);
/* The failure of the headline if it has two events, or else the first that has. NULL: none has. */
const struct violation *conflict_of(const struct run *r);
/* "write, token 1". The lane names the actor. */
struct text conflict_label(const struct timeline *t, uint32_t record);

#endif
