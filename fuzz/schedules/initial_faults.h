/* SPDX-License-Identifier: MIT
 *
 * initial_faults.h - random faults for the edge cases that ordinary sampling misses; hence the prefix edges_.
 *
 * Ordinary samples draw faults one by one at the decision points of a run (player.h). That misses two things:
 *
 *  1. Clocks that are wrong together from 0s. A margin for drift fails only if one clock is at its slowest while others
 *     are at their fastest. And a program may read its clock before the first decision point.
 *  2. Parts of a run without decision points. These get *dated* faults, which begin at a time.
 */
#ifndef FENCEPOST_FUZZ_INITIAL_FAULTS_H
#define FENCEPOST_FUZZ_INITIAL_FAULTS_H

#include "fuzz/schedules/mix.h"

/* For some seeds, *out becomes the schedule with drifts or jumps at 0s. Each counts as a fault. Returns the one to
 * play. `out` may be `s`. */
const struct schedule *edges_draw(const struct space *sp, uint64_t seed, const struct schedule *s,
                                  struct schedule *out);
/* What strikes in place of a drawn fault. Clocks that drift from 0s keep their rates, and then half of the drawn random
 * times take the lower end of their range. */
struct strike edges_adjust(const struct space *sp, const struct schedule *made, const struct choice_point *p,
                           struct strike drawn);

/* `wait`, `let` and `expect` have no decision points. Where the calm run does little else, faults need times. */
#define FEW_POINTS 16
static inline bool has_few_points(const struct space *sp, uint32_t calm_points)
{
    return calm_points < FEW_POINTS && calm_points < sp->calm_steps;
}
/* *out becomes a few faults at random times. */
void edges_draw_dated(const struct space *sp, uint64_t seed, struct schedule *out);
/* Random times miss a few waits of microseconds within a run of seconds. So for some seeds, *out becomes a few short
 * faults at the mixer's wakeups. False: not for this seed. */
bool edges_draw_short(const struct mixer *mixer, uint64_t seed, struct schedule *out);

#endif
