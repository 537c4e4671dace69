/* SPDX-License-Identifier: MIT
 *
 * unseat.h - unseats each leader soon after it has taken the lead, for about as long as an election takes.
 *
 * The deep bugs of consensus need three or four leaders in a row, which faults at random places seldom bring about.
 */
#ifndef FENCEPOST_FUZZ_UNSEAT_H
#define FENCEPOST_FUZZ_UNSEAT_H

#include "fuzz/schedules/mix.h"

struct unseating {
    const struct mix *mix;
    uint64_t seed;
    uint16_t leader;      /* a process; NONE16: the last one has been unseated */
    uint32_t points_left; /* that it passes before that */
    bool steps_clock;     /* its wall clock steps back first */
};

bool can_unseat(const struct model_plan *p);
/* A mix that does so, beside a few faults of its own. */
struct mix mix_that_unseats(const struct mixer *mixer, uint64_t seed);
/* The fault at this point, or NO_STRIKE. */
struct strike unseat_draw(struct unseating *u, const struct choice_point *p);

#endif
