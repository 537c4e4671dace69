/* SPDX-License-Identifier: MIT
 *
 * long_work.h - progress and time limits for the phases of a command that have none of their own.
 *
 * The searches show their progress, and look at --time and Ctrl-C between two runs. But one run can take seconds to
 * play or to judge, and so can the set-up of a search, or the replays that word an answer. All of these count their
 * events in the meter (scenarios/src/runner/meter.h), which calls long_work_tick().
 */
#ifndef FENCEPOST_REPORTS_LONG_WORK_H
#define FENCEPOST_REPORTS_LONG_WORK_H

#include "sim/base/base.h"

void long_work_tick(void);

/* From now on, the process exits with a message if it plays on for long after this time (0: never), or after Ctrl-C. */
void long_work_limit(ns time);
/* What follows must not be lost, as a finding or a folder of pages. */
void long_work_keep_going(void);
/* The exit status of that message is then 1, and not 4. */
void long_work_note_failure(void);

#endif
