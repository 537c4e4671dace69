/* SPDX-License-Identifier: MIT
 *
 * best_example.h - which of several runs with the same failure teaches it best.
 *
 * A standby takes over on a timeout both when the leader pauses and when the link is cut. But only the cut shows two
 * leaders that both run, and that is the picture in every textbook.
 */
#ifndef FENCEPOST_FUZZ_BEST_EXAMPLE_H
#define FENCEPOST_FUZZ_BEST_EXAMPLE_H

#include "fuzz/check/check.h"

/* In the order in which they count. Less is better. The last three are set only for nodes that send or lead. */
struct example_rank {
    uint32_t faults;
    bool is_unusual;      /* textbooks show this failure with another kind of fault */
    bool has_paused_node; /* at the failure */
    bool hears_nothing;   /* no message has arrived yet, so the run does not show what is normal */
    ns fails_at;
};

struct example_rank example_rank(const struct cell_run *x, struct diagnosis is, enum row row,
                                 const struct check_cell *faults);
bool teaches_better(struct example_rank a, struct example_rank b);

#endif
