/* SPDX-License-Identifier: MIT
 *
 * event.c - where events are: free, queued, held, or in the hands of a handler.
 *
 *  1. A slot is in the queue once, among the held once, or free. Free slots are given out again
 *     before new ones, so a run uses as many as were ever pending at one time.
 *  2. pending[] counts the events in queue and lane that will come (due before NS_NEVER) by what they mean
 *     for the end of the run. Held events keep no run alive.
 *  3. The held list stands in the order of the pops: by due and arrival time. Messages held at
 *     links (MARK_AT_LINK) stand there too; net.c sends them on.
 */
#include "sim/event.h"

#include "sim/lane.h"

/* The last slots may be promised to the lane. */
static uint32_t unused_slot(struct sim *s, uint32_t *high, uint32_t limit, enum full what)
{
    if (*high + s->world->lane_n >= limit) {
        world_full(s, what);
        return NONE32;
    }
    ++*high;
    lane_limit(s);
    return *high - 1;
}

bool events_grow(struct sim *s)
{
    uint32_t slot = unused_slot(s, &s->world->events_high, s->plan->limits.events, FULL_EVENTS);
    if (slot != NONE32)
        event_free(s, slot);
    return slot != NONE32;
}

bool messages_grow(struct sim *s)
{
    uint32_t slot = unused_slot(s, &s->world->messages_high, s->plan->limits.messages, FULL_MESSAGES);
    if (slot == NONE32)
        return false;
    s->messages[slot].call = NONE16;
    message_free(s, slot);
    return true;
}

void flight_count(struct sim *s, uint32_t call)
{
    uint64_t *word = &s->flights[call / 64], bit = UINT64_C(1) << call % 64;
    s->more_flights[call] = *word & bit ? s->more_flights[call] + 1 : 0;
    *word |= bit;
    if (RARELY(call / 64 >= s->flights_words))
        s->flights_words = call / 64 + 1;
}

uint32_t event_add(struct sim *s, enum event_type type, uint16_t target, int64_t subject, ns at)
{
    uint32_t slot = event_new(s);
    if (slot == NONE32)
        return NONE32;
    s->events[slot] = (struct event){
        .subject = subject,
        .cause = s->cause,
        .target = target,
        .type = (uint8_t)type,
        .keep = KEEP_RUN,
    };
    event_push(s, slot, KEEP_RUN, at, type == EVENT_START ? CLASS_TIMER : CLASS_FAULT);
    return slot;
}

void event_hold(struct sim *s, uint32_t slot, struct key key)
{
    struct world *w = s->world;
    ASSERT(w->held_n < s->plan->limits.events);
    s->held[w->held_n] = (struct key){key.at, (key.order & ~(uint64_t)SLOT_MAX) | slot};
    w->held_n++;
}

static struct due_times with_time(struct due_times due, ns at)
{
    return (struct due_times){at < due.first ? at : due.first, at > due.last ? at : due.last};
}

struct due_times sim_due_times(const struct sim *s, ns from, ns to)
{
    struct due_times due = {NS_NEVER, -1};
    for (uint32_t i = 0; i < s->world->queue_n; i++) {
        const struct key *k = &s->queue.keys[i];
        if (key_class(*k) == CLASS_TIMER || k->at < from || k->at > to)
            continue;
        uint8_t type = s->events[key_slot(*k)].type;
        if (type == EVENT_END || type == EVENT_MESSAGE)
            due = with_time(due, k->at);
    }
    for (uint32_t i = s->world->lane_n; i > 0 && s->lane[i - 1].key.at >= from; i--)
        if (s->lane[i - 1].key.at <= to)
            due = with_time(due, s->lane[i - 1].key.at);
    return due;
}

static bool machine_awake(const struct sim *s, uint16_t process)
{
    return s->machines[machine_of(s, process)].suspended == 0;
}

bool event_may_run(const struct sim *s, const struct event *e)
{
    if (e->type == EVENT_END) /* a crashed process starts again */
        return machine_awake(s, e->target);
    uint16_t process = process_of(s, e->target);
    if (e->type == EVENT_MESSAGE && !s->processes[process].up)
        return machine_awake(s, process); /* to bounce */
    return event_thread_runs(s, e->target, e->flags, e->marks & MARK_WIDE);
}

/* A buffered message is delivered during the pause. What is held in its place is the step of its receiver. */
static bool has_mail(const struct sim *s, const struct event *e)
{
    return e->type == EVENT_TIMER && s->model->has_mail != NULL && s->model->has_mail(s, &e->timer);
}

static bool other_thread_has_mail(const struct sim *s, uint16_t thread)
{
    for (uint32_t i = 0; i < s->world->held_n; i++) {
        const struct event *e = &s->events[key_slot(s->held[i])];
        if (e->target != thread && has_mail(s, e) && process_of(s, e->target) == process_of(s, thread))
            return true;
    }
    return false;
}

/* The pass of event_release() in which the event goes; 3: not now. */
static uint32_t release_rank(const struct sim *s, const struct event *e)
{
    if (e->marks & MARK_AT_LINK || !event_may_run(s, e))
        return 3;
    if (e->marks & MARK_INTERRUPTED || e->type == EVENT_END)
        return 0;
    uint8_t order = s->processes[process_of(s, e->target)].order;
    return order != RESUME_MERGED && (e->type == EVENT_MESSAGE || has_mail(s, e)) == (order == RESUME_TIMERS_FIRST) ? 2
                                                                                                                    : 1;
}

uint32_t sim_other_orders(const struct sim *s, uint16_t process)
{
    bool waits[2] = {false, false};
    uint32_t orders = 0;
    for (uint32_t i = 0; i < s->world->held_n && s->processes[process].order == RESUME_MERGED; i++) {
        const struct event *e = &s->events[key_slot(s->held[i])];
        if (release_rank(s, e) != 1 || process_of(s, e->target) != process)
            continue;
        bool message = e->type == EVENT_MESSAGE || has_mail(s, e);
        if (!message && other_thread_has_mail(s, e->target)) /* without an order, their steps alternate */
            return 1U << RESUME_TIMERS_FIRST | 1U << RESUME_MESSAGES_FIRST;
        waits[message] = true;
        orders |= (uint32_t)waits[!message] << (message ? RESUME_MESSAGES_FIRST : RESUME_TIMERS_FIRST);
    }
    return orders;
}

static void forget_orders(struct sim *s)
{
    for (uint32_t p = 0; p < s->plan->n_processes; p++)
        if (s->processes[p].runs)
            s->processes[p].order = RESUME_MERGED;
}

void event_release(struct sim *s, uint32_t cause)
{
    struct world *w = s->world;
    for (uint32_t pass = 0; pass < 3; pass++)
        for (uint32_t i = 0; i < w->held_n; i++) {
            uint32_t slot = key_slot(s->held[i]);
            struct event *e = &s->events[slot];
            if (release_rank(s, e) != pass)
                continue;
            if (e->marks & MARK_INTERRUPTED)
                e->cause = cause; /* it goes on because its process does */
            if (pass == 2 && e->type != EVENT_MESSAGE && (has_mail(s, e) || other_thread_has_mail(s, e->target))) {
                e->marks |= MARK_LOOSE; /* it also waits for the steps that the earlier passes lead to */
                event_push_key(s, e->keep, w->now, key_order(CLASS_TIMER, SEQUENCE_MAX / 2 + w->sequence++, slot));
            } else {
                event_push(s, slot, e->keep, w->now, CLASS_BACKLOG);
            }
        }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->held_n; i++)
        if (release_rank(s, &s->events[key_slot(s->held[i])]) == 3) {
            s->held[kept] = s->held[i];
            kept++;
        }
    w->held_n = kept;
    forget_orders(s);
}

static void free_event(struct sim *s, uint32_t slot)
{
    if (s->events[slot].type == EVENT_MESSAGE)
        message_free(s, (uint32_t)s->events[slot].subject);
    event_free(s, slot);
}

void event_remove(struct sim *s, uint32_t slot)
{
    struct world *w = s->world;
    uint32_t i = queue_find(s->queue.keys, w->queue_n, slot);
    if (i != NONE32) {
        if (s->queue.keys[i].at != NS_NEVER)
            w->pending[s->events[slot].keep]--;
        queue_remove(&s->queue, &w->queue_n, i);
    } else {
        i = queue_find(s->held, w->held_n, slot);
        ASSERT(i != NONE32);
        w->held_n--;
        for (; i < w->held_n; i++)
            s->held[i] = s->held[i + 1];
    }
    free_event(s, slot);
}

static uint32_t filter_keys(struct sim *s, struct key *keys, uint32_t n, event_gone_fn gone, uint32_t who)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t slot = key_slot(keys[i]);
        if (gone(s, &s->events[slot], who)) {
            free_event(s, slot);
        } else {
            keys[kept] = keys[i];
            kept++;
        }
    }
    return kept;
}

void event_requeue(struct sim *s)
{
    struct world *w = s->world;
    for (int keep = 0; keep < KEEPS; keep++)
        w->pending[keep] = keep == KEEP_RUN ? w->lane_n : 0;
    for (uint32_t i = 0; i < w->queue_n; i++)
        if (s->queue.keys[i].at != NS_NEVER)
            w->pending[s->events[key_slot(s->queue.keys[i])].keep]++;
    queue_order(&s->queue, w->queue_n);
}

const struct key *event_keys_by_age(struct sim *s)
{
    uint32_t n = s->world->queue_n;
    if (n <= QUEUE_SHORT) {
        for (uint32_t i = 0; i < n; i++) { /* what is due late tends to be old */
            struct key k = s->queue.keys[n - 1 - i], *at = &s->sorted[i];
            for (; at > s->sorted && k.order < at[-1].order; at--)
                at[0] = at[-1];
            *at = k;
        }
        return s->sorted;
    }
    for (uint32_t i = 0; i < n; i++) /* the sort goes by the first word */
        s->sorted[i] = (struct key){(ns)(s->queue.keys[i].order >> SLOT_BITS), i};
    queue_sort(s->sorted, n);
    for (uint32_t i = 0; i < n; i++)
        s->sorted[i] = s->queue.keys[s->sorted[i].order];
    return s->sorted;
}

bool event_line_up(struct sim *s)
{
    if (s->head.gauging.gauge != NULL)
        memcpy(s->queue.keys, event_keys_by_age(s), s->world->queue_n * sizeof(struct key));
    return s->head.gauging.gauge != NULL;
}

void event_filter(struct sim *s, event_gone_fn gone, uint32_t who)
{
    struct world *w = s->world;
    (void)event_line_up(s);
    w->held_n = filter_keys(s, s->held, w->held_n, gone, who);
    w->queue_n = filter_keys(s, s->queue.keys, w->queue_n, gone, who);
    event_requeue(s);
}
