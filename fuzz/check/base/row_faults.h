/* SPDX-License-Identifier: MIT
 *
 * row_faults.h - the rows of the table of `fencepost check`.
 *
 * Most rows are a class of single faults, and ROW_NONE is the run without faults. Code compares rows, so their order
 * matters:
 *
 *  1. The rows before ROW_OWN_FAULTS have at most one fault, from the most ordinary to the rarest. But a file gets
 *     ROW_DEPLOY and ROW_EXCEPTION only by asking for them, so these go first where several rows do the same harm.
 *  2. The rows from ROW_AFTER_CRASH on are measurements (takeover.c, failover.c), and give no verdict.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ROW_FAULTS_H
#define FENCEPOST_FUZZ_CHECK_ROW_FAULTS_H

#include <stdint.h>

enum row {
    ROW_NONE,
    ROW_PRIMARY_DIES, /* these three hit the initial primary, or its programs */
    ROW_PRIMARY_HANGS,
    ROW_PRIMARY_CUT,
    ROW_WORKER_PAUSES,
    ROW_WORKER_CRASHES,
    /* These three hit one message. */
    ROW_LATE,
    ROW_LOST,
    ROW_TWICE,
    ROW_EFFECT_TIMEOUT,
    ROW_RESET,
    ROW_CUT,
    ROW_SERVER_HANGS,
    ROW_SERVER_RESTARTS,
    ROW_DISK_LOST,
    ROW_WORKER_CLOCK,
    ROW_SERVER_CLOCK,
    ROW_DEPLOY,
    ROW_EXCEPTION,
    ROW_FAILOVER, /* these three: only for real programs */
    ROW_PROCESS,
    ROW_REBOOT,
    ROW_OWN_FAULTS,
    ROW_SEVERAL, /* samples with two and three faults */
    ROW_AFTER_CRASH,
    ROW_AFTER_CUT,
    ROW_AFTER_HANG,
    ROW_WRITES_LOST,
    ROW_OUTAGE_CRASH,
    ROW_OUTAGE_CUT,
    ROW_OUTAGE_HANG,
    ROWS
};

typedef uint64_t row_set; /* a bit for each enum row */
#define ROW_BIT(row) ((row_set)1 << (row))
#define ALL_ROWS (ROW_BIT(ROWS) - 1)
#define SINGLE_ROWS (ROW_BIT(ROW_OWN_FAULTS) - 1) /* with at most one fault */
static_assert(ROWS < 8 * sizeof(row_set), "a row_set has a bit for each row, and one more for ALL_ROWS");

static inline bool row_is_single(enum row row) { return row < ROW_OWN_FAULTS; }     /* it has at most one fault */
static inline bool row_is_takeover(enum row row) { return row >= ROW_AFTER_CRASH; } /* or another measurement */
static inline bool row_is_of_clocks(enum row row) { return row == ROW_WORKER_CLOCK || row == ROW_SERVER_CLOCK; }
static inline bool row_is_real_only(enum row row) { return row >= ROW_FAILOVER && row <= ROW_REBOOT; }
static inline bool row_is_of_handlers(enum row row) { return row == ROW_DEPLOY || row == ROW_EXCEPTION; }
static inline bool row_needs_replicas(enum row row)
{
    return (row >= ROW_PRIMARY_DIES && row <= ROW_PRIMARY_CUT) || row >= ROW_WRITES_LOST;
}

#endif
