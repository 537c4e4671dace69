/* SPDX-License-Identifier: MIT
 *
 * shortcut.h - the table of the searches' shortcuts: what each leaves out, and when that is sound.
 *
 * A wrong shortcut gives a false SAFE, so these rules hold for each:
 *
 *  1. Its code lists the steps, clauses and declarations to which it applies, and leaves all others alone. For a new
 *     step see FIRST_UNLISTED_OP in model/plan/ops.h.
 *  2. It asks shortcut_is_on(), also in reference runs, unless its row says why it has no switch. Tests switch it off
 *     with build/without, and fuzz/tests/generated/ compares the searches with and without it. Users have no such
 *     option.
 *  3. Without it, some realistic design would be UNDECIDED, or would take 1.5 times the CPU time.
 *     `make bench-check PART=shortcuts` measures that.
 *
 * A *sweep* is the search over all lengths of one fault that begins at one point (fuzz/exhaust/sweep.h).
 */
#ifndef FENCEPOST_SIM_SHORTCUT_H
#define FENCEPOST_SIM_SHORTCUT_H

#include "sim/base/base.h"

/* X(name, word, has_switch). The comment above a row says what is left out, when that is sound, and where. */
// clang-format off
#define SHORTCUT_TABLE(X) \
    /* --- runs that stand for others --- */ \
    /* The lengths of a fault between two that were played. Sound if both runs decided each comparison alike, and all \
     * times are compared through sim/gauge.h (fuzz/exhaust/sweep.h). No switch: a minute has 6 * 10^10 lengths. \
     * fuzz/tests/grid_test.c compares it with plain runs instead */ \
    X(SHORTCUT_INTERPOLATION, "interpolation", false) \
    /* The other orders of nodes that are alike. Sound if the case is the same with their names swapped, and nothing \
     * orders the names (scenarios/src/analysis/symmetry.h) */ \
    X(SHORTCUT_SYMMETRY, "symmetry", true) \
    /* The sweeps that met no tie, when the search is repeated with another order of the nodes. Sound if the run \
     * without faults has no tie either (fuzz/exhaust/ties.h) */ \
    X(SHORTCUT_TIES, "ties", true) \
    /* Another order of two events that coincide for only one length of a fault. Sound because the lengths on either \
     * side give both orders (meets_by_chance() in fuzz/exhaust/sweep.c) */ \
    X(SHORTCUT_COINCIDENCE, "coincidence", true) \
    /* The cuts that begin while no message travels on their links. Each acts like a shorter cut that begins right \
     * before the next message. Sound if only messages notice a cut \
     * (cuts_can_wait() in fuzz/exhaust/explore_walk.c) */ \
    X(SHORTCUT_CUTS, "cuts", true) \
    /* The delays of a slow server that begin before its next event. The server answers only in its own events. \
     * Sound if no other fault follows (slows_too_early() in fuzz/exhaust/explore_walk.c) */ \
    X(SHORTCUT_SLOW, "slow", true) \
    /* A link that holds its messages for ever. Sound if the search also has that link drop them for ever, and the \
     * file has no fault that could heal it (explore_stand_in() in fuzz/exhaust/explore.c) */ \
    X(SHORTCUT_STAND_IN, "stand-in", true) \
    /* --- states that were visited before --- */ \
    /* The rest of a run whose state was visited. Sound if the state's digest has all that the future depends on \
     * (model/digest.c, fuzz/exhaust/sweep_merge.c) */ \
    X(SHORTCUT_MERGE, "merge", true) \
    /* In that digest, the time of day. Sound if programs and rules use only the distances between clock readings \
     * (`absolute` in model/plan/flow.h) */ \
    X(SHORTCUT_RELATIVE, "relative", true) \
    /* In that digest, how far a suspension has put a monotonic clock behind. Sound if programs read no other clock, \
     * and no reading leaves its process (`local` in model/plan/flow.h) */ \
    X(SHORTCUT_LOCAL, "local", true) \
    /* In that digest, the values of `unique`. Sound if they are only compared for equality (`opaque` in \
     * model/plan/flow.h) */ \
    X(SHORTCUT_UNIQUES, "uniques", true) \
    /* In that digest, the dead variables. Sound if no step or handler can read them before they are set again \
     * (scenarios/src/runner/live.c) */ \
    X(SHORTCUT_LIVE, "live", true) \
    /* --- parts of one run --- */ \
    /* The idle rounds of a loop. Sound while only times and counters change, evenly, and no comparison of them has \
     * another outcome (scenarios/src/runner/idle.h). The switch acts only on runs with an end: the others would never \
     * finish */ \
    X(SHORTCUT_FORWARD, "forward", true) \
    /* The rest of a run in which each loop alone is idle. Sound if threads affect each other only by changing data. \
     * Later faults begin only around the moments that fuzz/exhaust/idle_rounds.h finds */ \
    X(SHORTCUT_LOOPS, "loops", true) \
    /* The rest of a run in which nothing has changed for twice as long as all its timers need. Sound if no timer is \
     * longer than the file's constants say (has_gone_quiet() in scenarios/src/runner/idle.c). No switch: a run \
     * without an end would never finish */ \
    X(SHORTCUT_QUIET, "quiet", false) \
    /* The rest of a run in which only retries are left, and a state comes again. Sound because the run is \
     * deterministic (state_repeats() in sim/state.c). No switch: plain replays end in this way too, so their \
     * digests would change */ \
    X(SHORTCUT_REPEAT, "repeat", false) \
    /* The rest of a run once its work is done. Sound if no step that a program can still reach changes data, whatever \
     * fails (model/queries/quiescence.c) */ \
    X(SHORTCUT_SPENT, "spent", true) \
    /* The rest of a run whose leader only repeats itself. Sound if only wrong data counts as harm, no fault follows, \
     * and a lease that has been kept for the file's longest timer is kept for ever (model/queries/steady.h) */ \
    X(SHORTCUT_STEADY, "steady", true) \
    /* The faults that begin after the first period of such a leader. Sound if the run without faults comes back to \
     * the same state, apart from versions that no program reads (fuzz/exhaust/first_rounds.h) */ \
    X(SHORTCUT_FIRST_ROUNDS, "first-rounds", true) \
    /* The file's rules after an event that changed nothing that they read. Sound if each change of a server calls \
     * services_change(), which fuzz/tests/shortcut_test.c checks (model/queries/own_rule.c) */ \
    X(SHORTCUT_UNCHANGED, "unchanged", true) \
    /* --- whole searches --- */ \
    /* The search of a design that differs from another only in some safeguards. Sound if no run of the other asked \
     * for those (would_find_the_same() in fuzz/check/prove/table.c) */ \
    X(SHORTCUT_KIN, "kin", true) \
    /* The search of a design that an earlier command of `make coverage` has decided. Sound for the same file and the \
     * same program (fuzz/check/prove/saved_cells.h) */ \
    X(SHORTCUT_PROOFS, "proofs", true) \
    /* --- approximations. They can miss harm, so an answer that rests on one says so --- */ \
    /* The exact moments of idle polls, and the faults in later rounds of an endless loop. The answer is no proof,   \
     * unless the file ignores `exact-polls` or `every-round` (fuzz/check/prove/second_search.h) */ \
    X(SHORTCUT_POLLS, "polls", true) \
    /* In any loop, the faults that begin or end in a situation that was tried in another round. The answer is NO HARM \
     * FOUND, which no line of the file changes (fuzz/exhaust/reduction.h) */ \
    X(SHORTCUT_REDUCED, "reduced", true) \
    /* The lengths of a fault between the file's other timers and a keepalive of hours. The answer calls them not \
     * tried (fuzz/check/prove/keepalive.h) */ \
    X(SHORTCUT_KEEPALIVE, "keepalive", true)
// clang-format on

enum shortcut {
#define X(name, word, has_switch) name,
    SHORTCUT_TABLE(X)
#undef X
        SHORTCUTS,
    /* The samples of `check` are not a shortcut, but tests switch them off in the same way. They can find what a
     * shortcut has lost, and so hide the loss. */
    SWITCH_SAMPLES = SHORTCUTS
};

/* A bit for each enum shortcut. Only tests set it, and before they compile a case. */
extern uint64_t shortcuts_off;

static inline bool shortcut_is_on(enum shortcut shortcut) { return !(shortcuts_off >> shortcut & 1); }

#endif
