/* SPDX-License-Identifier: MIT
 *
 * candidates.h - the work list of `check --real`: the faults to try on real programs.
 *
 * Real runs are slow, so only a sample of faults is tried. A *candidate* is a schedule (draft.h), with its row of the
 * table and a rank. The first candidates come from the points of the fault-free run (points.h), as in "pause w1 for 90s
 * before it sends SET". Each played candidate can add more. single_faults.h describes the whole search.
 */
#ifndef FENCEPOST_FUZZ_REAL_CANDIDATES_H
#define FENCEPOST_FUZZ_REAL_CANDIDATES_H

#include "fuzz/check/base/row_faults.h"
#include "fuzz/real/draft.h"

struct candidate {
    enum row row;
    struct draft draft;
    uint32_t rank;   /* within a row, the lowest is played first */
    bool is_longest; /* its last fault has the longest length, so its run suggests shorter ones */
    bool is_first;   /* it pauses a node before a declared write, and is played before all others */
    bool is_foreseen, is_played;
};

struct candidates {
    const struct trial *fault_free;
    LIST(struct candidate) list;
    uint32_t planned[ROWS];
    ns longest[ROWS];
    uint32_t mays;           /* the `may` lines that have a candidate, a bit each */
    row_set without_network; /* the rows that are left out, because no program uses the network */
    struct interner steps;   /* those that some run has had: see points_of_recovery() */
    struct arena arena;
};

/* Fills the list from the fault-free run. *all must start as zeros. Check all->arena.failed afterwards. */
void candidates_begin(struct candidates *all, const struct trial *fault_free);
/* Adds shorter faults, and second faults in the recovery from a crash. Returns whether the run showed a new step. */
bool candidates_learn(struct candidates *all, struct candidate played, const struct trial *t);

#endif
