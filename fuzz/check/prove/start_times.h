/* SPDX-License-Identifier: MIT
 *
 * start_times.h - tries every start time of each worker, in the run without faults.
 *
 * The other timings (timing.h) are a few starts that get every fault. Harm can also need one particular start,
 * and no fault:
 *
 *     w1 works for 40s under a lease of 30s. Only a w2 that asks between 30s and 40s gets the lock while w1 works.
 *
 * A start is one number, as the length of a pause is. So one sweep for each worker tries all of them exactly, up to the
 * space's `start_bound`. What the sweep finds has one of three outcomes:
 *
 *     harm among rivals (fuzz/schedules/order.h)     the cell's finding
 *     harm that is due to the order of the workers    a question
 *     harm by the phase of a periodic node            the assumption of fuzz/schedules/phases.h
 *
 * *Rivals* are workers that ask for one lock or queue, or run the same program. Harm is *due to the order* if it stays
 * when all rivals start equally late, as when a report runs before the workers that it reads from. The *phase* of a
 * periodic node is its start within its first period.
 *
 * A worker whose sweep does not finish must get its bit in the cell's `open_starts`. Otherwise the answer would claim
 * that all its starts were tried. For the same reason, a reduced sweep (fuzz/exhaust/reduction.h) sets `is_reduced`.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_START_TIMES_H
#define FENCEPOST_FUZZ_CHECK_PROVE_START_TIMES_H

#include "fuzz/check/base/design.h"
#include "fuzz/check/prove/timing.h"

/* Returns a start that does harm, or else one that leaves work half done, or else the written timing. What it assumes
 * or leaves open is noted in the cell. */
struct timing find_harmful_start(const struct design *d, struct space *written, struct check_cell *cell);

#endif
