/* SPDX-License-Identifier: MIT
 *
 * budget.h - how much work and memory each search of `check` may use.
 *
 * Work is counted in simulated events, and not in time, so that the table is the same on any machine.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_BUDGET_H
#define FENCEPOST_FUZZ_CHECK_BASE_BUDGET_H

#include "sim/base/base.h"

/* Divisors of the budget: each activity gets check_options.work / SHARE_x. */
enum share {
    SHARE_ADVICE = 3,    /* an undecided design, searched again with the `may` line that its answer would advise */
    SHARE_UNDECIDED = 4, /* a design, once one of its cells plainly cannot finish */
    SHARE_FIX = 8,       /* the table of a fix */
    SHARE_STARTS = 8,    /* the start times of all workers, without faults */
    SHARE_UNSAFE = 16,   /* a design, once it is known to be unsafe */
    SHARE_LENIENT = 32,  /* the reduced search of one row, before it becomes strict (fuzz/exhaust/reduction.h) */
    SHARE_SAMPLES = 32,  /* the samples of one row */
    SHARE_BUGS = 32,     /* the search of an unsafe design for the bugs that it should fix */
    SHARE_TIES = 32,     /* the other orders of the ties of one row */
    SHARE_DETAILS = 64,  /* the lengths of one harmful cell, and as much for its lines; or the row of several faults */
    SHARE_PHASES = 64,   /* the phases of one row */
    SHARE_TRIAL = 64,    /* a cell, before it gets its samples and may be given up */
    SHARE_POLL_TIES = 256,      /* SHARE_TIES in a second search. If polls are skipped, all that wake together tie */
    SHARE_POLL_SAMPLES = 512,   /* the samples of one row in a second search */
    SHARE_TIE_SAMPLES = 256,    /* the samples of one row in which each tie goes its own way */
    SHARE_START_SAMPLES = 2048, /* the samples of one row with drawn start times */
    SHARE_SHORT_SEARCH = 16,    /* the exact search of a design, before an estimate may end it */
    SHARE_LONG_SEARCH = 4,      /* an exact search that may need so much waits for a reduced one */
    SHARE_FIRST_ROUND = 256     /* a cell in its first round of sweeps */
};

#define SMALL_SEARCH_WORK 280000          /* about a tenth of a second. Searches of a fixed size are measured by it */
#define STATE_BYTES (UINT64_C(400) << 20) /* for the visited states of one search */

/* What is left of `work` after `used`; 0 if that was more. */
static inline uint64_t work_minus(uint64_t work, uint64_t used) { return used < work ? work - used : 0; }

/* Faults up to this length come first. It outlasts the 100s for which a machine repeats the close of a connection. */
#define SHORT_FAULTS (120 * NS_PER_S)
#define DEEPER 8 /* the factor between two bounds of iterative deepening */

#endif
