/* SPDX-License-Identifier: MIT
 *
 * fault_free_run.h - until its first fault, every run is the calm run. So a schedule can start from a copy of that.
 */
#ifndef FENCEPOST_FUZZ_FAULT_FREE_RUN_H
#define FENCEPOST_FUZZ_FAULT_FREE_RUN_H

#include "scenarios/src/runner/run.h"

/* Only the beginning of a long run is kept, and nothing behind skipped rounds: a schedule may strike in them. */
enum { CALM_EVENTS = 8192, CALM_POINTS = 16384, CALM_COPIES = 24 };

struct calm {
    uint32_t n_points, n_copies;
    struct calm_copy {
        void *run;               /* see run_keep() */
        uint32_t events, passed; /* before it; passed counts points */
    } copy[CALM_COPIES];
    uint64_t address[CALM_POINTS];
};

/* Plays the calm run, which has so many events, in r. NULL: no memory. */
struct calm *calm_new(struct run *r, uint64_t events);
void calm_free(struct calm *c);

/* The last copy before the first point at which this sieve asks. NULL: there is none. */
const struct calm_copy *calm_start(const struct calm *c, const struct sieve *sieve);

#endif
