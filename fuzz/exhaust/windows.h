/* SPDX-License-Identifier: MIT
 *
 * windows.h - uses a sweep (sweep.h) to describe how a run depends on the size or start of one fault.
 *
 * A *border* lies between two neighbouring values whose runs have different outcomes. A *window* is an interval of
 * values that all break one rule, as in "a crash of 1ms to 498ms is enough".
 */
#ifndef FENCEPOST_FUZZ_WINDOWS_H
#define FENCEPOST_FUZZ_WINDOWS_H

#include "fuzz/exhaust/sweep.h"

#define BORDERS_MAX 16

/* The values on both sides of each border at which the outcome of a run changes (query_outcome()): the lowest
 * BORDERS_MAX of them that a short sweep finds. Returns how many. It uses the sweeper, and counts its events there. */
uint32_t sweep_borders(struct sweeper *w, struct sweep s, ns *values);

/* Values that all break the same rule. */
struct size_window {
    ns least, most;
    bool exact; /* the window is maximal. False: the sweep ended before it could tell */
};

/* The window of step i's size, or of its start, around the value that it has. If that value does not break the rule,
 * it is some other window. least > most: none was found. work: the most, see sweeper_work(). False: no memory. */
bool schedule_window(struct player *p, const struct schedule *schedule, uint32_t i, bool by_start, struct culprit c,
                     uint64_t work, struct size_window *out);

/* The roundest value in the middle half of a window: `old`, if that is one of them. */
ns window_middle(struct size_window w, ns old);

#endif
