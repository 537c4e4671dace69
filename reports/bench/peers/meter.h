/* SPDX-License-Identifier: MIT
 *
 * meter.h - measures the hold workload in the same way for every simulator. Start-up and warm-up do not count.
 */
#ifndef FENCEPOST_PEERS_METER_H
#define FENCEPOST_PEERS_METER_H

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

enum { WARM_EVENTS = 50000, TIMED_EVENTS = 400000 };

static uint64_t meter_events;
static clock_t meter_start;

/* Counts an event. False: it was the last. */
static inline bool meter_count(void)
{
    if (++meter_events == WARM_EVENTS)
        meter_start = clock();
    return meter_events < WARM_EVENTS + TIMED_EVENTS;
}

/* Prints the CPU nanoseconds per event, the number of events, and the simulated time. */
static inline void meter_print(int64_t now)
{
    double seconds = (double)(clock() - meter_start) / CLOCKS_PER_SEC;
    printf("%.2f %" PRIu64 " %" PRId64 "\n", 1e9 * seconds / (double)TIMED_EVENTS, meter_events, now);
}

#endif
