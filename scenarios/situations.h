/* SPDX-License-Identifier: MIT
 *
 * situations.h - which situations a run reached that was just played.
 */
#ifndef FENCEPOST_SCENARIOS_SITUATIONS_H
#define FENCEPOST_SCENARIOS_SITUATIONS_H

#include "model/situation.h"
#include "scenarios/run.h"

/* "pause:between-check-and-act": as a command line has it. Lasts. */
const char *situation_name(uint32_t cell);
/* The cell of that name; NONE32: there is none. */
uint32_t situation_find(const char *name);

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

/* The run must keep its notes (run_new). False: no memory. */
bool situations_of_run(struct situations *out, const struct run *r);

#endif
