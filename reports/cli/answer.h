/* SPDX-License-Identifier: MIT
 *
 * answer.h - the short answer of `fuzz` and `exhaust`: four lines for one verdict, and at most eight in all.
 * The finding of a model has two more lines for each of its faults, and a list of other faults may follow it.
 *
 * Each case adds its verdict and its limits, a few words each. What several cases say is printed once:
 *
 *     cases open, fenced: nothing found in 2,000 schedules
 *       Reached: every line ran.
 *       Left out: faults that no `may` line allows; the rule linearizable (case fenced).
 *     Next: raise --schedules.
 *
 * Nothing that was added is dropped for want of room: the lines get longer. Only beside a finding do the other cases
 * shrink to their verdicts. A command has one answer, so it is kept here.
 */
#ifndef FENCEPOST_REPORTS_ANSWER_H
#define FENCEPOST_REPORTS_ANSWER_H

#include "reports/text/text.h"

#define ANSWER_LINES 8

enum answer_part {
    ANSWER_SEEN, /* harm or half-done work that the search does not count. It comes before all verdicts */
    ANSWER_VERDICT,
    ANSWER_REACHED,
    ANSWER_LEFT_OUT,
    ANSWER_SAFEGUARD,
    ANSWER_NEXT,
    ANSWER_PARTS
};

/* It frees `words`, which may be empty. */
void answer_add(enum answer_part part, const char *case_name, struct text words);
/* A finding is printed too, and leaves one line for the answer. */
void answer_follows_finding(void);
/* Adds the answer to t, and forgets it. has_details: --verbose would say more. */
void answer_take(struct text *t, bool has_details);

/* Adds `lines` to t, and frees them. Those that exceed `room` continue the last line. Returns how many it added. */
uint32_t answer_fold(struct text *t, struct text lines, uint32_t room);

#endif
