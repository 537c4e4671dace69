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

/* How many rounds of a poll in this time add to the cost of an exact search. Only the first two minutes count: under a
 * timer of hours, such as a TCP keepalive, a search merges the rounds, or leaves out those lengths of a fault. */
static inline int64_t costly_rounds(ns time, ns period)
{
    return (time < 120 * NS_PER_S ? time : 120 * NS_PER_S) / period;
}

#endif
