/* SPDX-License-Identifier: MIT
 *
 * starts.h - tries every start time of each worker in the run without faults, for `exhaust`.
 *
 * Harm can need one particular start, and no fault:
 *
 *     w1 works for 40s under a lease of 30s. Only a w2 that asks between 30s and 40s gets the lock while w1 works.
 *
 * A start is one number, as the length of a pause is, so one sweep for each worker tries all of them. Nearly any start
 * of a rival leads to some overlap, so only harm and questions count here.
 *
 * As in `check` (fuzz/check/prove/start_times.h), harm among rivals is a finding. Harm that is due to the order of the
 * workers, or to the phase of a periodic node, is none: whether the file means its order is a question about the whole
 * design, which `check` asks.
 */
#ifndef FENCEPOST_FUZZ_EXHAUST_STARTS_H
#define FENCEPOST_FUZZ_EXHAUST_STARTS_H

#include "fuzz/exhaust/explore.h"

/* Adds the sweeps to *out, the result of a search with the options o that has found nothing. It also sets the space's
 * `open_starts` and `assumed_starts`. After a finding, the space goes on to count only harm. */
void explore_starts(struct space *sp, const struct explore_options *o, struct explored *out);

#endif
