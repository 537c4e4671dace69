/* SPDX-License-Identifier: MIT
 *
 * shortcut.h - the table of the searches' shortcuts.
 */
#ifndef FENCEPOST_SIM_SHORTCUT_H
#define FENCEPOST_SIM_SHORTCUT_H

#include "sim/base/base.h"

// clang-format off
#define SHORTCUT_TABLE(X) \
    X(SHORTCUT_SYMMETRY, "symmetry") \
    X(SHORTCUT_MERGE, "merge") \
    X(SHORTCUT_LIVE, "live") \
    X(SHORTCUT_UNIQUES, "uniques") \
    X(SHORTCUT_LOCAL, "local") \
    X(SHORTCUT_RELATIVE, "relative") \
    X(SHORTCUT_FORWARD, "forward") \
    X(SHORTCUT_LOOPS, "loops") \
    X(SHORTCUT_SPENT, "spent") \
    X(SHORTCUT_STEADY, "steady") \
    X(SHORTCUT_FIRST_ROUNDS, "first-rounds") \
    X(SHORTCUT_TIES, "ties") \
    X(SHORTCUT_CUTS, "cuts") \
    X(SHORTCUT_SLOW, "slow") \
    X(SHORTCUT_STAND_IN, "stand-in") \
    X(SHORTCUT_COINCIDENCE, "coincidence") \
    X(SHORTCUT_UNCHANGED, "unchanged") \
    X(SHORTCUT_KIN, "kin") \
    X(SHORTCUT_PROOFS, "proofs") \
    X(SHORTCUT_POLLS, "polls")
// clang-format on

enum shortcut {
#define X(name, word) name,
    SHORTCUT_TABLE(X)
#undef X
        SHORTCUTS,
    /* No shortcut, but tests switch it off in the same way: the samples of `check` can find what a shortcut has lost,
     * and so hide the loss. */
    SWITCH_SAMPLES = SHORTCUTS
};

/* A bit for each enum shortcut. Only tests set it, and before they compile a case. */
extern uint64_t shortcuts_off;

static inline bool shortcut_is_on(enum shortcut shortcut) { return !(shortcuts_off >> shortcut & 1); }

#endif
