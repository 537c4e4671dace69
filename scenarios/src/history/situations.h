/* SPDX-License-Identifier: MIT
 *
 * situations.h - which situations a run reached that was just played.
 */
#ifndef FENCEPOST_SCENARIOS_SITUATIONS_H
#define FENCEPOST_SCENARIOS_SITUATIONS_H

#include "model/judge/situation.h"
#include "scenarios/src/language/syntax/situation_names.h"
#include "scenarios/src/runner/run.h"

/* One cell that was reached, at the first record that reached it. */
struct reached {
    ns at;
    uint32_t cell;
    uint32_t record; /* 1 + its index in the trace */
};

struct situations {
    struct situation_set set;
    uint32_t n;
    struct reached row[SITUATION_CELLS]; /* in the order in which the run reached them */
};

/* The run must keep its notes (FOR_TRACE). False: no memory. */
bool situations_of_run(struct situations *out, const struct run *r);

#endif
