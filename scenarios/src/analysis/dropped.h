/* SPDX-License-Identifier: MIT
 *
 * dropped.h - the messages that a run lost only because a mailbox has the default size.
 */
#ifndef FENCEPOST_FACTS_DROPPED_H
#define FENCEPOST_FACTS_DROPPED_H

#include "scenarios/src/runner/run.h"

struct dropped {
    name_id node;     /* the first whose mailbox was full */
    uint32_t n;       /* how many messages that node lost; 0: none, or the file has `limit mailbox` */
    bool after_fault; /* a fault came before the first loss */
};

struct dropped messages_dropped(const struct run *r); /* it reads the trace */

/* A value for `limit mailbox` with room for these messages too. */
uint32_t mailbox_that_fits(uint32_t capacity, uint32_t dropped);

#endif
