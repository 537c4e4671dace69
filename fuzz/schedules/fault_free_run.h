/* SPDX-License-Identifier: MIT
 *
 * fault_free_run.h - snapshots of the fault-free (*calm*) run, so that a search need not replay the same prefix.
 *
 * Until its first fault, every run equals the calm run. calm_new() takes snapshots at even distances, and lists the
 * decision points in order. calm_start() then finds the last snapshot before the first point at which a schedule may
 * inject a fault. A *sieve* is the filter that selects those points.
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
        uint32_t events, passed; /* the events and the decision points before the snapshot */
    } copy[CALM_COPIES];
    uint64_t address[CALM_POINTS];
};

/* Plays the calm run, which has so many events, in r. NULL: no memory. */
struct calm *calm_new(struct run *r, uint64_t events);
void calm_free(struct calm *c);

/* The last copy before the first point at which this sieve asks. NULL: there is none. */
const struct calm_copy *calm_start(const struct calm *c, const struct sieve *sieve);

#endif
