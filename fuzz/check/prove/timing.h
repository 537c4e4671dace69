/* SPDX-License-Identifier: MIT
 *
 * timing.h - other timings of a design: other moments at which the workers begin, and unequal links.
 *
 * A file shows one timing, and that may hide the danger: the rival gives up before the lease ends, or never asks while
 * the first worker is busy. So one worker of each role (fuzz/schedules/space.h) gets the lock or job first. The time
 * for which it then holds it is its *turn*, and its rivals ask
 *
 *     during   in the middle of its turn
 *     late     one lease and one second after the end of its turn
 *
 * Only starts are delayed. fuzz/schedules/order.h says who is a rival. These few timings get every fault, and
 * start_times.h tries all others without a fault.
 *
 * Equal links can hide the danger too: every standby then gets a write at the same instant. So each replica in turn
 * gets slower links to the others, unless the file has a `net` line for one of them.
 *
 * So can the one order in which `unique` gives its values. If a program orders them, they also rise, and fall.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_TIMING_H
#define FENCEPOST_FUZZ_CHECK_PROVE_TIMING_H

#include "fuzz/check/base/cell.h"

#define TIMINGS_MAX (2 * RESULT_WORKERS_MAX + 2)

/* How a timing differs from the file's own, which is called the *written* one. */
struct timing {
    uint32_t n;            /* starts that are moved */
    uint32_t slow_replica; /* 1 + the replica whose links to the others are slower; 0: none */
    uint32_t unique_order; /* enum unique_order; 0: as in the file */
    bool is_phase;         /* it moves a periodic node within its period (fuzz/schedules/phases.h) */
    struct {
        uint16_t process;
        ns at;
    } start[RESULT_WORKERS_MAX];
    ns delay; /* the most by which a start is delayed */
};
#define WRITTEN_TIMING ((struct timing){0})

static inline bool timing_is_written(const struct timing *t)
{
    return t->n == 0 && t->slow_replica == 0 && t->unique_order == 0;
}
struct timing timing_with_start(const struct space *written, uint16_t process, ns at); /* of one worker */
/* These two fill `out`, and return how many timings there are. NONE32: no memory. */
uint32_t find_other_timings(struct space *written, struct timing out[TIMINGS_MAX]);
uint32_t find_slow_replicas(const struct model_plan *p, struct timing out[TIMINGS_MAX]);

#endif
