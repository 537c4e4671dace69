/* SPDX-License-Identifier: MIT
 *
 * fault.h - faults begin, end, and are triggered. See fault.c and trigger.c.
 */
#ifndef FENCEPOST_SIM_FAULT_H
#define FENCEPOST_SIM_FAULT_H

#include "sim/world.h"

/* Makes it s->striking. Only a fault on a message needs this beside fault_apply(). */
void fault_begins(struct sim *s, struct strike strike);
/* Applies a fault now. cause: the record that led to it, 0 for a dated one. */
void fault_apply(struct sim *s, struct strike strike, uint32_t cause);
/* Applies it when the handler that runs now has ended, before any other event. */
void fault_later(struct sim *s, struct strike strike, uint32_t cause);
void fault_apply_later_ones(struct sim *s);
/* The event of an end: target is what it struck, and amount is that of its strike. */
void fault_end(struct sim *s, uint32_t fault, uint16_t target, int64_t amount);

/* Works out what faults have in common, for the state digest. */
void fault_prepare(struct sim *s);

void trigger_prepare(struct sim *s);
void trigger_after(struct sim *s, const struct record *r, uint32_t cause);

/* Queues the plan's dated fault with this rank in time, if there is one. */
void fault_queue_dated(struct sim *s, uint64_t rank);
/* A dated fault or a backup has left the queue. */
void fault_dated_comes(struct sim *s, uint64_t order);

#endif
