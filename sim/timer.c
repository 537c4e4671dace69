/* SPDX-License-Identifier: MIT
 *
 * timer.c - timers: deadlines on a named clock, kept right when that clock changes.
 *
 *  1. An event's deadline is what the model gave; when it is due in true time is only in its key,
 *     and is worked out anew whenever a clock, or what runs, changes.
 *  2. A CLOCK_RUN timer of a thread that stands still is due NS_NEVER, and its deadline is the
 *     running time that is left.
 *  3. A timer on a monotonic clock that stands still is due NS_NEVER unless it is due now.
 */
#include "sim/timer.h"

static ns due_running(struct sim *s, struct event *e, ns at)
{
    ns now = s->world->now;
    bool runs = event_may_run(s, e);
    if (runs && at == NS_NEVER)
        return e->deadline > NS_MAX - now ? NS_NEVER : now + e->deadline;
    if (runs || at == NS_NEVER)
        return at;
    e->deadline = at - now;
    return NS_NEVER;
}

/* It is due now if the clock has reached its deadline. Just at the deadline, a clock that runs says the same. */
static inline ns due_on(const struct sim *s, const struct machine *m, const struct timer *t)
{
    if (RARELY(s->head.gauging.gauge != NULL))
        gauge_difference(s->head.gauging.gauge, t->deadline, machine_read(m, (enum clock_kind)t->clock, s->world->now),
                         m->suspended > 0);
    return machine_due(m, (enum clock_kind)t->clock, t->deadline, s->world->now);
}

static ns timer_due(struct sim *s, struct event *e, ns at)
{
    if (e->type != EVENT_TIMER || e->clock == CLOCK_TRUE)
        return at;
    if (e->clock == CLOCK_RUN)
        return due_running(s, e, at);
    const struct machine *m = &s->machines[s->thread_machines[e->target]];
    ns due = due_on(s, m, &e->timer);
    return due > s->world->now ? due : s->world->now;
}

FLAT void timer_rekey(struct sim *s) { event_rekey(s, timer_due); }

ns timer_run_left(const struct sim *s, uint32_t slot)
{
    for (uint32_t i = 0; i < s->world->queue_n; i++) {
        const struct key key = s->queue.keys[i];
        if (key_slot(key) == slot)
            return key.at == NS_NEVER ? s->events[slot].deadline : key.at - s->world->now;
    }
    return 0;
}

/* Of a new timer that is not on true time. */
static ns first_due(const struct sim *s, const struct timer *t)
{
    ns now = s->world->now;
    if (t->clock < CLOCK_TRUE)
        return due_on(s, &s->machines[s->thread_machines[t->thread]], t);
    bool runs = event_thread_runs(s, t->thread, t->flags, t->process_wide);
    return !runs || t->deadline > NS_MAX - now ? NS_NEVER : now + t->deadline;
}

static inline enum event_keep timer_keep(unsigned flags)
{
    if (RARELY(flags & TIMER_RETRY))
        return KEEP_RETRY;
    return flags & TIMER_KEEPS ? KEEP_RUN : KEEP_NOT;
}

static ALWAYS_INLINE uint32_t queue_timer(struct sim *s, const struct timer *t, ns at)
{
    enum event_keep keep = timer_keep(t->flags);
    enum event_class class = !(t->flags & TIMER_OBSERVER) ? CLASS_TIMER
                             : t->flags & TIMER_URGENT    ? CLASS_FAULT
                                                          : CLASS_BACKLOG;
    uint32_t slot = event_new(s);
    if (slot == NONE32)
        return NONE32;
    event_push(s, slot, keep, at, class);
    struct event *e = &s->events[slot];
    e->timer = *t;
    e->cause = s->cause;
    e->marks = t->process_wide ? MARK_WIDE : 0;
    e->type = EVENT_TIMER;
    e->keep = (uint8_t)keep;
    e->asked = 0;
    return slot;
}

static inline bool is_up(const struct sim *s, uint16_t thread)
{
    return !RARELY(!s->threads[thread].runs) || s->processes[process_of(s, thread)].up;
}

/* Then queue_timer() calls nothing, and no registers have to be saved for it. */
static inline bool is_quick(const struct sim *s)
{
    return s->world->events_free > 0 && s->world->queue_n <= QUEUE_SHORT && s->queue.keys != s->queue.room;
}

APART static uint32_t set_slowly(struct sim *s, const struct timer *t, ns at) { return queue_timer(s, t, at); }

APART static uint32_t set_on_clock(struct sim *s, const struct timer *t)
{
    ASSERT(t->clock <= CLOCK_RUN);
    ASSERT(t->clock != CLOCK_RUN || t->deadline >= 0);
    return queue_timer(s, t, first_due(s, t));
}

uint32_t timer_set(struct sim *s, const struct timer *t)
{
    ASSERT(t->thread < s->plan->n_threads);
    ASSERT(is_up(s, t->thread) || t->flags & TIMER_OBSERVER);
    if (t->clock != CLOCK_TRUE)
        return set_on_clock(s, t);
    ns at = time_later(s, t->deadline, s->world->now);
    return RARELY(!is_quick(s) || t->flags != TIMER_KEEPS || at > NS_MAX) ? set_slowly(s, t, at)
                                                                          : queue_timer(s, t, at);
}

void timer_cancel(struct sim *s, uint32_t slot)
{
    ASSERT(slot < s->world->events_high);
    ASSERT(s->events[slot].type == EVENT_TIMER);
    event_remove(s, slot);
}

static ALWAYS_INLINE uint32_t queue_step(struct sim *s, uint16_t thread, uint16_t kind, int64_t subject, unsigned flags)
{
    struct timer t = {
        .thread = thread,
        .clock = CLOCK_TRUE,
        .flags = (uint8_t)flags,
        .kind = kind,
        .subject = subject,
        .deadline = s->world->now,
    };
    ASSERT(thread < s->plan->n_threads);
    ASSERT(!(flags & TIMER_OBSERVER));
    ASSERT(is_up(s, thread));
    return queue_timer(s, &t, t.deadline);
}

APART static uint32_t step_slowly(struct sim *s, uint16_t thread, uint16_t kind, int64_t subject, unsigned flags)
{
    return queue_step(s, thread, kind, subject, flags);
}

uint32_t sim_soon(struct sim *s, uint16_t thread, uint16_t kind, int64_t subject, unsigned flags)
{
    if (RARELY(flags != TIMER_KEEPS || !is_quick(s)))
        return step_slowly(s, thread, kind, subject, flags);
    return queue_step(s, thread, kind, subject, TIMER_KEEPS);
}
