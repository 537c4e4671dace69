/* SPDX-License-Identifier: MIT
 *
 * example.h - turns a counterexample into the example of a cell: lines of the scenario language that the user can
 * replay.
 *
 * A sweep finds the first nanosecond at which a fault does harm, such as a pause of 9.998000001s. The *window* of that
 * fault is the interval of lengths that all break the same rule, such as 10s to 20s. The example gets a round length
 * near the start of its window.
 *
 * A *schedule* lists the steps by which a run differs from the run without faults. A step is a fault, or a choice of
 * timing such as a late start. The *culprit* of a run is the rule that it broke, and the node that broke it.
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_EXAMPLE_H
#define FENCEPOST_FUZZ_CHECK_HUNT_EXAMPLE_H

#include "fuzz/check/base/row_search.h"

/* Gives the cell the fault lines of this schedule, after the lines of its timing. It plays the schedule to get them, so
 * player->run is that run afterwards. It clears player->wanted, the set of rules that the player looks for. */
void cell_take_schedule(struct check_cell *cell, struct player *player, const struct schedule *schedule);
/* Gives the search's cell this finding as it is: its kind, its rule and its lines. */
void take_finding(struct row_search *search, const struct counterexample *run);
/* Gives the cell this finding with a round length, or else one whose final data is wrong too. It sets the window. */
void take_example(struct row_search *search, struct counterexample run);

/* Returns the window of the run's fault, and gives that fault a round length. most 0: it has no window.
 * It also drops needless timing from the run, and leaves the player looking only for the run's rule. */
struct lengths round_into_window(struct row_search *search, struct counterexample *run);
uint64_t window_work(const struct row_search *search); /* the most events that the search for a window plays */
/* The fault of a schedule, if its length can be changed by itself. Else NULL. */
struct step *sized_step(const struct space *sp, struct schedule *schedule);

#endif
