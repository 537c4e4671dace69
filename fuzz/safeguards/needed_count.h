/* SPDX-License-Identifier: MIT
 *
 * needed_count.h - counts, over random schedules, in how many runs each safeguard (gate) refused or stopped something.
 * scenarios/src/analysis/needed.h decides that for one run.
 */
#ifndef FENCEPOST_FUZZ_NEEDED_COUNT_H
#define FENCEPOST_FUZZ_NEEDED_COUNT_H

#include "fuzz/schedules/player.h"

struct needed {
    uint32_t schedules;     /* the number of schedules played */
    uint32_t in[GATES_MAX]; /* in how many of them each gate was needed */
};

/* Plays independent samples of at most so many faults: `most` of them, but no more than SAMPLES_MAX, and fewer where
 * runs are long. A search does not count by itself, because the gates' notes would slow every schedule down.
 * False: no memory. */
bool needed_count(const struct scenario *s, struct space *sp, uint64_t seed, uint32_t faults, uint64_t most,
                  struct needed *out);

#endif
