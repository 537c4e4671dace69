/* SPDX-License-Identifier: MIT
 *
 * verify.h - for tests: a run is the same each time.
 */
#ifndef FENCEPOST_SCENARIOS_TESTS_VERIFY_H
#define FENCEPOST_SCENARIOS_TESTS_VERIFY_H

#include "scenarios/src/runner/run.h"

/* Plays the case twice, and once more from a snapshot taken in mid-run, and compares trace digests,
 * state digests at the end, counts of records and events, verdicts, violations, misses and what stayed
 * undecided. NULL: they agree; else what differs. */
const char *run_verify(const struct compiled *c);

#endif
