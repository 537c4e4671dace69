/* SPDX-License-Identifier: MIT
 *
 * lane.c - see lane.h.
 */
#include "sim/lane.h"

void lane_empty(struct sim *s)
{
    struct world *w = s->world;
    const struct laned *end = s->lane + w->lane_n;
    ASSERT(w->pending[KEEP_RUN] >= w->lane_n);
    w->pending[KEEP_RUN] -= w->lane_n;
    w->lane_n = 0;
    for (const struct laned *l = s->lane; l < end; l++) {
        /* The message is already counted as in flight, by lane_push(). */
        uint32_t message = message_new(s, NONE16), slot = event_new(s);
        ASSERT(message != NONE32 && slot != NONE32);
        s->messages[message] = l->message;
        s->events[slot] = (struct event){.subject = message};
        message_event(&s->events[slot], &l->message);
        event_push_key(s, KEEP_RUN, l->key.at, l->key.order | slot);
    }
    s->lane->key.at = LANE_END;
}

void lane_limit(struct sim *s)
{
    struct world *w = s->world;
    uint32_t events = s->plan->limits.events - w->events_high, messages = s->plan->limits.messages - w->messages_high;
    uint32_t slots = events < messages ? events : messages;
    w->lane_most = slots < s->lane_size ? slots : s->lane_size;
    ASSERT(w->lane_n <= w->lane_most);
}
