/* SPDX-License-Identifier: MIT
 *
 * witness.h - the vacuity check: "no harm" means little if no run contains the danger. Such a design gets a *gap*
 * (enum gap in base/cell.h), and is undecided.
 *
 * For each *granter* (a lock or queue) that two workers use, we need a *witness*: a run in which a holder is stopped or
 * cut off for ever right after its grant, and another worker takes over. It also counts if another worker is still
 * asking after the lease, because that grant never expires. The `may` lines do not limit these faults. A leader gets
 * the same test, in case the `may` lines never make it lose its lead.
 *
 * A design is also undecided if:
 *
 *  - it can promote a standby, but never does so after an acknowledged write;
 *  - a number, or a side effect without a key, grows for ever, and the file has no rule of its own;
 *  - it has no lock, job, rule or data with a final value;
 *  - it has locks or queues, but none that two workers use;
 *  - nodes that talk to each other share data or a side effect that no requirement is about;
 *  - a mailbox drops messages even without faults;
 *  - a run ends before one of its rules is decided;
 *  - some step first runs so long after `until` that no fault reaches it, or that some line is no longer judged.
 *
 * A missed gap is the dangerous error, because the design can then be called SAFE.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_WITNESS_H
#define FENCEPOST_FUZZ_CHECK_PROVE_WITNESS_H

#include "fuzz/check/base/design.h"
#include "fuzz/check/prove/timing.h"

/* Sets the gap in the cell of ROW_NONE. timings[0] is the written timing. */
void check_vacuity(const struct design *d, struct space *written, const struct timing *timings, uint32_t n_timings,
                   struct check_cell *cell);

#endif
