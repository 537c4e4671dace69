/* SPDX-License-Identifier: MIT
 *
 * net.h - what the kernel needs of net.c; models use sim_send() of sim.h.
 */
#ifndef FENCEPOST_SIM_NET_H
#define FENCEPOST_SIM_NET_H

#include "sim/event.h"

/* Fills the table of links. */
void net_prepare(struct sim *s);

/* A message is at the far end of its link. True: it is to be handled now; false: it was lost, held,
 * or sent back, and the event is no longer the caller's. */
bool net_arrives(struct sim *s, uint32_t slot, struct key key);

/* A closure ended: what waits at links that are open now travels on. */
void net_opened(struct sim *s);

/* A message fault waits for its message. */
void net_arm(struct sim *s, uint32_t fault);

/* The processes to which the running thread has sent a message of the current kind in this instant, if no fault has
 * touched it and it has not arrived. A bit each, for the first BROADCAST_PROCESSES. */
uint16_t net_just_sent(const struct sim *s);
/* The last such message to each of these processes leaves so much later. NS_NEVER: it is never sent. */
void net_send_later(struct sim *s, uint16_t processes, ns by);

/* range.c: how long a message takes on this link now. */
ns range_delay(const struct sim *s, const struct link_plan *link);

#endif
