/* SPDX-License-Identifier: MIT
 *
 * parts.h - a scenario file that breaks, without the programs and jobs that it breaks without.
 */
#ifndef FENCEPOST_FUZZ_PARTS_H
#define FENCEPOST_FUZZ_PARTS_H

#include "fuzz/schedules/player.h"

/* The scenario of a finding without the programs and jobs that it does not need; its case says `holds`. sp has the name
 * of the node in `what`. The caller frees it. NULL: every part is needed, or there is no memory. */
struct scenario *parts_leave_out(const struct scenario *s, const struct space *sp, struct culprit what);

#endif
