/* SPDX-License-Identifier: MIT
 *
 * leader_loss.h - the part of a mix that loses one node for good, mostly the leader.
 *
 * From a random time on, some of that node's next few messages are held for as long as it takes to elect another
 * leader. Then the node stops, or loses its links to the nodes that run the same program, while its clients still reach
 * it. Faults that are drawn one by one almost never come together like that.
 *
 * mix.h defines mixes. leader_loss_draw() is a state machine that gives at most one fault for each decision point.
 */
#ifndef FENCEPOST_FUZZ_LEADER_LOSS_H
#define FENCEPOST_FUZZ_LEADER_LOSS_H

#include "fuzz/schedules/mix.h"

struct leader_loss {
    const struct player *player;
    /* The state of the random generator. */
    uint64_t h;
    ns timer;
    ns begins;         /* NS_NEVER: it is over, or the mix has none */
    uint32_t messages; /* how many more messages to the victim may be held */
    uint16_t victim;   /* a process; NONE16: not chosen yet */
    uint16_t peer;     /* the next process whose link to the victim may be cut */
    bool cuts;
};

struct leader_loss leader_loss_begin(const struct player *p, const struct mix *mix, uint64_t seed);
struct strike leader_loss_draw(struct leader_loss *f, const struct choice_point *p); /* for points from `begins` on */

#endif
