/* SPDX-License-Identifier: MIT
 *
 * unseat.h - unseats each leader soon after it has taken the lead, for about as long as an election takes.
 *
 * The deep bugs of consensus need three or four leaders in a row, which faults at random places seldom bring about.
 *
 * So after a node takes the lead, it passes a random number of decision points, and is then isolated, crashed or
 * paused. These faults come on top of those of a mix (mix.h).
 */
#ifndef FENCEPOST_FUZZ_UNSEAT_H
#define FENCEPOST_FUZZ_UNSEAT_H

#include "fuzz/schedules/mix.h"

struct unseating {
    const struct mix *mix;
    uint64_t seed;
    uint16_t leader;      /* a process; NONE16: the last one has been unseated */
    uint32_t points_left; /* decision points that the leader passes before its fault */
    bool steps_clock;     /* the leader's wall clock jumps first */
};

bool can_unseat(const struct model_plan *p);
/* Returns a mix that unseats leaders, and has a few other faults too. */
struct mix mix_that_unseats(const struct mixer *mixer, uint64_t seed);
/* The fault at this point, or NO_STRIKE. */
struct strike unseat_draw(struct unseating *u, const struct choice_point *p);

#endif
