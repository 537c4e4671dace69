/* SPDX-License-Identifier: MIT
 *
 * first_rounds.h - how long faults must begin in a run whose loops repeat for ever.
 *
 * A leader renews every 5s, and writes every 2s. Its state after 30s is the one after 20s, apart from the versions of
 * its keys, which no program reads. So a fault at 31s does what a fault at 21s does:
 *
 *     start-up | one period | the same again | ...
 *     ---- faults begin ----|
 *
 * With renewals every 3.333333333s, the timers never come back to the same distances, although the programs and the
 * data do. To stop after the first rounds is then an approximation. `check` uses it only if the exact search is too
 * long, and says so (fuzz/check/prove/second_search.h). sweep_rounds.c does the same for the ends of faults.
 */
#ifndef FENCEPOST_FUZZ_FIRST_ROUNDS_H
#define FENCEPOST_FUZZ_FIRST_ROUNDS_H

#include "scenarios/src/runner/run.h"

/* Times from which on only known rounds follow. NS_NEVER: no such time was found. */
struct first_rounds {
    ns exact;        /* the end of the first full period */
    ns approximate;  /* every loop and timer has had a full round in the steady state (steady_watch.h) */
    uint64_t events; /* that were played to find out */
};

/* Plays the run on, without faults, until `last_start` at most. It needs steady_is_possible(). */
struct first_rounds find_first_rounds(struct run *r, ns last_start);

#endif
