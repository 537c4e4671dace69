/* SPDX-License-Identifier: MIT
 *
 * steady_watch.h - decides that a run has reached a steady state. model/queries/steady.h proves that of the programs,
 * and this file observes the rest.
 *
 * A *watch* lasts for the longest lease or timer of the file, and until every timer from before has fired. A grant, a
 * new value, a fault or a lease that nearly runs out begins it anew. So whatever a fault has left behind in the lock's
 * protocol has had its effect. If a leader writes, the store must also have accepted each of its writes twice.
 */
#ifndef FENCEPOST_FUZZ_STEADY_WATCH_H
#define FENCEPOST_FUZZ_STEADY_WATCH_H

#include "model/queries/steady.h"

/* All zero at first. */
struct steady_watch {
    struct watched {
        bool is_on;
        ns since;
        uint64_t sequence;     /* sim_sequence() at that time */
    } locks, loops;            /* since when the locks are held, and since when the programs also repeat */
    uint64_t progress;         /* steady_progress() since then */
    struct steady_round round; /* as it was at `loops.since` */
};

enum steadiness {
    STEADY_NOT,
    STEADY_IDLE,   /* see steady_programs_are_idle() */
    STEADY_REPEATS /* see steady_programs_repeat() */
};

/* Call it after each event. a and b are the two ends of a subrange (sweep.h), or the same run. */
enum steadiness steady_watch(struct steady_watch *w, struct sim *a, struct sim *b);

#endif
