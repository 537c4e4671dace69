/* SPDX-License-Identifier: MIT
 *
 * lane.h - a FIFO beside the event queue, for messages that take the default time.
 *
 * Such messages arrive in the order of sending, so they need no sorting and no slots. The next event is the earlier of
 * the lane's first and the queue's first. A run is the same with or without the lane: lane_empty() turns its messages
 * into ordinary events at any time. They count towards the limits of events and messages.
 */
#ifndef FENCEPOST_SIM_LANE_H
#define FENCEPOST_SIM_LANE_H

#include "sim/event.h"

/* Copies the lane's messages from `from` to the start of its buffer, and adds the end marker. */
static inline void lane_load(struct sim *s, const void *from)
{
    s->lane = s->lane_room;
    if (s->world->lane_n > 0)
        memmove(s->lane, from, s->world->lane_n * sizeof *s->lane);
    s->lane[s->world->lane_n].key.at = LANE_END;
}

static inline bool lane_has_room(const struct sim *s) { return s->world->lane_n < s->world->lane_most; }

static ALWAYS_INLINE void lane_push(struct sim *s, const struct message *m, ns at)
{
    struct world *w = s->world;
    struct laned *last = &s->lane[w->lane_n++];
    w->pending[KEEP_RUN]++;
    last[1].key.at = LANE_END;
    last->key = (struct key){at, key_order(CLASS_MESSAGE, w->sequence++, 0)};
    last->message = *m;
    last->message.cause = s->cause;
    flight_begins(s, m->call);
}

/* Compares by time, and then by order. As an unsigned number, LANE_END is later than any time. */
static inline bool laned_before(const struct laned *l, const struct key *k)
{
    return (uint64_t)l->key.at < (uint64_t)k->at + (l->key.order < k->order);
}
static inline bool lane_is_next(const struct sim *s) { return laned_before(s->lane, s->queue.keys); }

/* The returned entry stays valid until the next event. */
static ALWAYS_INLINE const struct laned *lane_pop(struct sim *s)
{
    struct world *w = s->world;
    ASSERT(w->lane_n > 0);
    w->lane_n--;
    w->pending[KEEP_RUN]--;
    flight_ends(s, s->lane->message.call);
    return s->lane++;
}

/* Moves all messages of the lane into the queue. */
void lane_empty(struct sim *s);
/* Limits the lane so that lane_empty() finds a slot for each message. Call this when more slots were given out. */
void lane_limit(struct sim *s);

#endif
