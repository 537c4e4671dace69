/* SPDX-License-Identifier: MIT
 *
 * poll_period.h - which sleeps are short enough to count as polls: see model/clients/idle_polls.h.
 */
#ifndef FENCEPOST_MODEL_POLL_PERIOD_H
#define FENCEPOST_MODEL_POLL_PERIOD_H

#include "model/plan/flow.h"

static inline ns longest_poll_period(const struct flow *flow) { return flow->longest / 8; }
static inline bool is_poll_period(const struct flow *flow, ns period)
{
    return period > 0 && period <= longest_poll_period(flow);
}

/* The rounds in such a time that make an exact search long. Timers of hours, such as a TCP keepalive, add few: a search
 * merges their rounds, or leaves those lengths of a fault out. */
static inline int64_t costly_rounds(ns time, ns period)
{
    return (time < 120 * NS_PER_S ? time : 120 * NS_PER_S) / period;
}

#endif
