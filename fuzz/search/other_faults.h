/* SPDX-License-Identifier: MIT
 *
 * other_faults.h - single faults that break a case beside its finding.
 *
 * A search often stops at a limit that the user knows, such as a holder that pauses for longer than its lease, and so
 * hides a bug. Each fault in this list has another rule or another cause than those before it. It may still show the
 * same bug. The list comes from a short sample, so an empty one proves nothing.
 */
#ifndef FENCEPOST_FUZZ_OTHER_FAULTS_H
#define FENCEPOST_FUZZ_OTHER_FAULTS_H

#include "fuzz/search/goal.h"
#include "fuzz/shrink/shrink.h"

/* The player has just played the fault, which is its `made`, and has found its `culprit`. False: it was not listed. */
typedef bool (*list_fault_fn)(void *context, struct player *p);

/* Calls `list` until that has listed three. `finder` has just played the finding z, in any space. False: no memory. */
bool find_other_faults(const struct target *t, const struct player *finder, const struct shrunk *z, uint64_t seed,
                       list_fault_fn list, void *context);

#endif
