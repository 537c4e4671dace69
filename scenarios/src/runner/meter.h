/* SPDX-License-Identifier: MIT
 *
 * meter.h - counts the events of all runs of this process, and a search's other work in events. That measures work
 * in the same way on every machine, whichever search or judge plays the runs. No run depends on it.
 */
#ifndef FENCEPOST_SCENARIOS_METER_H
#define FENCEPOST_SCENARIOS_METER_H

#include <stddef.h>
#include <stdint.h>

extern struct meter {
    uint64_t events;
    uint64_t limit;          /* UINT64_MAX: there is none */
    void (*exhausted)(void); /* called at each event past the limit; may be NULL */
    void (*tick)(void);      /* called about a hundred times a second; may be NULL */
    uint64_t next_tick;
} meter;

enum { METER_TICK_EVENTS = 1 << 15 };

static inline void meter_add(uint64_t events)
{
    meter.events += events;
    if (meter.events > meter.limit && meter.exhausted != NULL)
        meter.exhausted();
    if (meter.events >= meter.next_tick && meter.tick != NULL) {
        meter.next_tick = meter.events + METER_TICK_EVENTS;
        meter.tick();
    }
}

#endif
