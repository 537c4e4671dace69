/* SPDX-License-Identifier: MIT
 *
 * sim.c - one event after another.
 *
 *     sim_step():  next key -> may the run go on? -> pop -> hold it, or handle it
 *                     -> put it aside if sim_before() said no -> faults it triggered
 *
 *  1. An event's slot is free again before its handler runs, so a model may set a timer in it.
 *  2. A run is alive while something queued keeps it so. When nothing but retries is left, each
 *     retry asks whether the run was in this very state before.
 *  3. A status other than SIM_RAN, SIM_IDLE, SIM_EMPTY, SIM_HORIZON and SIM_STEPS is final.
 */
#include "sim/sim.h"

#include "sim/event.h"
#include "sim/fault.h"
#include "sim/lane.h"
#include "sim/net.h"
#include "sim/process.h"
#include "sim/state.h"
#include "sim/trace.h"

/* --- handlers ------------------------------------------------------------------------------ */

/* The caller sets s->current. */
static void begin_handler(struct sim *s, uint32_t cause)
{
    s->cause = cause;
    s->before_calls = 0;
    s->interrupted = false;
    s->in_handler = true;
}

/* The event comes again when its thread runs on; never, if its process crashed. */
static void hold_interrupted(struct sim *s)
{
    struct event *e = &s->current;
    if (!s->processes[process_of(s, e->target)].up)
        return;
    uint32_t slot = event_new(s);
    if (slot == NONE32)
        return;
    if (e->type == EVENT_MESSAGE) {
        uint32_t message = message_new(s, s->delivered->call);
        if (message == NONE32)
            return;
        s->messages[message] = *s->delivered;
        e->subject = message;
        e->deadline = 0;
    }
    e->marks |= MARK_INTERRUPTED | MARK_ARRIVED;
    e->asked = (uint8_t)(s->before_calls < 255 ? s->before_calls : 255);
    s->events[slot] = *e;
    event_hold(s, slot, (struct key){s->world->now, 0});
}

static enum sim_status end_event(struct sim *s)
{
    if (s->struck_n > 0)
        fault_apply_later_ones(s);
    return (enum sim_status)s->world->status;
}

APART static enum sim_status end_struck(struct sim *s)
{
    if (s->interrupted)
        hold_interrupted(s);
    return end_event(s);
}

static inline enum sim_status end_handler(struct sim *s)
{
    s->in_handler = false;
    return RARELY(s->interrupted | s->struck_n) ? end_struck(s) : (enum sim_status)s->world->status;
}

COLD static void note_receipt(struct sim *s, const struct message *m)
{
    const struct thread_plan *threads = s->plan->threads;
    struct value call = {m->call, TAG_INT};
    if (m->call == NONE16)
        call = (struct value){0, TAG_NONE};
    struct value bounced = {m->flags & MESSAGE_BOUNCE, m->flags & MESSAGE_BOUNCE ? TAG_BOOL : TAG_NONE};
    struct value fields[4] = {value_name(threads[m->from].name), value_name(m->what), call, bounced};
    sim_record(s, threads[m->to].process, threads[m->to].name, V_RECEIVES, NONE16, fields, 4, 0);
}

static ALWAYS_INLINE enum sim_status deliver(struct sim *s, const struct message *m)
{
    s->delivered = m;
    if (RARELY(sim_makes(s, V_RECEIVES)) && s->current.asked == 0)
        note_receipt(s, m);
    s->model->deliver(s, s->delivered);
    return end_handler(s);
}

static ALWAYS_INLINE enum sim_status run_message(struct sim *s, uint32_t slot)
{
    const struct event *e = &s->events[slot];
    uint32_t message = (uint32_t)e->subject;
    s->current = *e;
    begin_handler(s, e->cause);
    s->message = s->messages[message];
    message_free(s, message);
    event_free(s, slot);
    return deliver(s, &s->message);
}

static ALWAYS_INLINE enum sim_status run_timer(struct sim *s, uint32_t slot)
{
    s->current = s->events[slot];
    begin_handler(s, s->events[slot].cause);
    event_free(s, slot);
    s->model->timer(s, slot, &s->current.timer);
    return end_handler(s);
}

static enum sim_status run_start(struct sim *s, uint32_t slot)
{
    s->current = s->events[slot];
    begin_handler(s, s->events[slot].cause);
    event_free(s, slot);
    s->model->start(s, s->current.target);
    return end_handler(s);
}

/* --- the kernel's own events ---------------------------------------------------------------- */

COLD static void run_fault(struct sim *s, uint32_t slot)
{
    struct strike strike = {(uint32_t)s->events[slot].subject, s->events[slot].deadline};
    event_free(s, slot);
    fault_apply(s, strike, 0);
}

COLD static void run_backup(struct sim *s, uint32_t slot)
{
    const struct fault_plan *f = &s->plan->faults[s->events[slot].subject];
    ASSERT(f->backup < s->plan->n_backups);
    event_free(s, slot);
    for (uint32_t i = 0; i < f->a.n; i++)
        s->model->back_up(s, s->plan->ids[f->a.first + i], f->backup);
}

COLD static void run_end(struct sim *s, uint32_t slot, struct key key)
{
    struct event *e = &s->events[slot];
    uint32_t fault = (uint32_t)e->subject;
    uint16_t target = e->target;
    uint8_t kind = s->plan->faults[fault].kind;
    if (kind_has(kind, KIND_RESTARTS) && !event_may_run(s, e)) {
        event_hold(s, slot, key); /* nothing starts on a suspended machine */
        return;
    }
    int64_t amount = e->deadline;
    s->cause = e->cause;
    event_free(s, slot);
    fault_end(s, fault, target, amount);
}

COLD static void run_release(struct sim *s, uint32_t slot)
{
    ASSERT(s->events[slot].type == EVENT_RELEASE);
    uint32_t cause = s->events[slot].cause;
    event_free(s, slot);
    event_release(s, cause);
}

APART static enum sim_status run_any(struct sim *s, uint64_t order)
{
    struct key key = {s->world->now, order};
    uint32_t slot = key_slot(key);
    const struct event *e = &s->events[slot];
    if (order < s->dated_below)
        fault_dated_comes(s, order);
    switch ((enum event_type)e->type) {
    case EVENT_MESSAGE: return net_arrives(s, slot, key) ? run_message(s, slot) : end_event(s);
    case EVENT_START:
    case EVENT_TIMER:
        if (event_may_run(s, e))
            return e->type == EVENT_TIMER ? run_timer(s, slot) : run_start(s, slot);
        event_hold(s, slot, key);
        break;
    case EVENT_FAULT: run_fault(s, slot); break;
    case EVENT_BACKUP: run_backup(s, slot); break;
    case EVENT_END: run_end(s, slot, key); break;
    case EVENT_FREE:
    case EVENT_RELEASE: run_release(s, slot); break;
    }
    return end_event(s);
}

/* Every call but the model's is a tail call, so that no registers have to be saved. */
static ALWAYS_INLINE enum sim_status run_event(struct sim *s, struct key key)
{
    struct world *w = s->world;
    uint32_t slot = key_slot(key);
    const struct event *e = &s->events[slot];
    w->steps++;
    w->now = key.at;
    w->pending[e->keep]--;
    return RARELY(e->type != EVENT_TIMER || !s->threads[e->target].runs) ? run_any(s, key.order) : run_timer(s, slot);
}

static inline bool lane_arrives(const struct sim *s)
{
    return s->world->closed == 0 && s->threads[s->lane->message.to].runs;
}

static ALWAYS_INLINE enum sim_status run_laned(struct sim *s)
{
    const struct laned *l = lane_pop(s);
    s->world->steps++;
    s->world->now = l->key.at;
    message_event(&s->current, &l->message);
    begin_handler(s, l->message.cause);
    return deliver(s, &l->message);
}

/* With so many pending, an event has left the cache when it is due. It is fetched so many events ahead. */
enum { UNCACHED = 4096, EVENT_AHEAD = 16, MESSAGE_AHEAD = 6 };

static ALWAYS_INLINE void prefetch_events(const struct sim *s)
{
    const struct event *soon = &s->events[key_slot(s->queue.keys[MESSAGE_AHEAD])];
    PREFETCH(&s->messages[soon->subject * (soon->type == EVENT_MESSAGE)]);
    PREFETCH(&s->events[key_slot(s->queue.keys[EVENT_AHEAD])]);
}

/* --- the loop --------------------------------------------------------------------------------- */

void sim_retry_succeeded(struct sim *s) { s->world->retried = 0; }

/* The next event is a retry, and the run was in this very state before, or is out of patience. */
static bool retries_in_vain(struct sim *s, struct key next)
{
    struct world *w = s->world;
    if (s->events[key_slot(next)].keep != KEEP_RETRY)
        return false;
    if (s->plan->patience > 0) {
        w->retried += time_later(s, next.at - w->now, NS_PER_MS);
        return time_before(s, s->plan->patience, w->retried);
    }
    ns now = w->now;
    w->now = next.at;
    bool repeats = state_repeats(s);
    w->now = now;
    return repeats;
}

/* Nothing that surely keeps the run alive is queued. SIM_RAN: all the same something may come of what is. */
APART static enum sim_status nothing_keeps(struct sim *s, ns until)
{
    struct world *w = s->world;
    if (w->queue_n == 0 || s->queue.keys[0].at == NS_NEVER)
        return SIM_EMPTY;
    if (s->queue.keys[0].at <= until)
        return SIM_RAN;
    return w->pending[KEEP_RETRY] == 0 || retries_in_vain(s, s->queue.keys[0]) ? SIM_IDLE : SIM_RAN;
}

APART static enum sim_status step_with_care(struct sim *s, ns until)
{
    struct world *w = s->world;
    if (w->status != SIM_RAN)
        return (enum sim_status)w->status;
    if (w->pending[KEEP_RUN] == 0) {
        enum sim_status status = nothing_keeps(s, until);
        if (status != SIM_RAN)
            return status;
    }
    if (sim_next_at(s) > w->horizon) {
        w->now = w->horizon;
        return SIM_HORIZON;
    }
    if (w->steps >= s->steps_most)
        return SIM_STEPS;
    if (lane_is_next(s)) {
        if (s->lane >= s->lane_edge)
            lane_load(s, s->lane);
        if (lane_arrives(s))
            return run_laned(s);
        lane_empty(s);
    }
    if (w->queue_n > UNCACHED)
        prefetch_events(s);
    return run_event(s, queue_pop(&s->queue, &w->queue_n));
}

static inline bool may_end(const struct sim *s, ns next)
{
    return s->world->status != SIM_RAN || s->world->steps >= s->steps_most || next > s->world->horizon;
}

enum sim_status sim_step(struct sim *s, ns until)
{
    const struct world *w = s->world;
    if (lane_is_next(s)) {
        if (RARELY(may_end(s, s->lane->key.at) || s->lane >= s->lane_edge || !lane_arrives(s)))
            return step_with_care(s, until);
        return run_laned(s);
    }
    if (RARELY(may_end(s, s->queue.keys[0].at) || w->pending[KEEP_RUN] == 0 || s->queue.depth > 0))
        return step_with_care(s, until);
    return run_event(s, queue_take(&s->queue, &s->world->queue_n));
}

ns sim_next_at(const struct sim *s) { return lane_is_next(s) ? s->lane->key.at : s->queue.keys[0].at; }

const struct message *sim_next_message(const struct sim *s)
{
    if (lane_is_next(s))
        return &s->lane->message;
    const struct event *e = s->world->queue_n == 0 ? NULL : &s->events[key_slot(s->queue.keys[0])];
    return e != NULL && e->type == EVENT_MESSAGE ? &s->messages[e->subject] : NULL;
}

void sim_pass_time(struct sim *s, ns to)
{
    ASSERT(!s->in_handler);
    ASSERT(to >= s->world->now && to <= sim_next_at(s));
    s->world->now = to;
}

void sim_end_at(struct sim *s, ns horizon)
{
    ASSERT(horizon >= s->world->now && horizon <= s->plan->horizon);
    s->world->horizon = horizon;
}

ns sim_horizon(const struct sim *s) { return s->world->horizon; }

void sim_limit_time(struct sim *s, ns most)
{
    s->time_most = most > s->world->now ? most : s->world->now;
    if (s->time_most < s->world->horizon)
        s->world->horizon = s->time_most;
}

void sim_limit_steps(struct sim *s, uint64_t steps) { s->steps_most = steps; }

bool sim_in_handler(const struct sim *s) { return s->in_handler; }

/* --- how it ended ----------------------------------------------------------------------------- */

const char *sim_full_name(const struct sim *s)
{
    static const char *const name[] = {"events", "messages", "records", "labels", "faults", "faults"};
    return s->world->status == SIM_FULL ? name[s->world->full] : "";
}

uint64_t sim_full_limit(const struct sim *s)
{
    const struct sim_limits *limits = &s->plan->limits;
    switch ((enum full)s->world->full) {
    case FULL_EVENTS: return limits->events;
    case FULL_MESSAGES: return limits->messages;
    case FULL_RECORDS: return s->trace_max;
    case FULL_LABELS: return limits->labels;
    case FULL_ARMED: return s->armed_max;
    case FULL_STRUCK: return s->struck_max;
    }
    return 0;
}

void sim_fail(struct sim *s, int32_t code, uint32_t line)
{
    struct world *w = s->world;
    if (w->status != SIM_RAN)
        return;
    w->status = SIM_FAILED;
    w->fail_code = code;
    w->fail_line = line;
}

int32_t sim_fail_code(const struct sim *s) { return s->world->fail_code; }

uint32_t sim_fail_line(const struct sim *s) { return s->world->fail_line; }

/* --- what models ask ---------------------------------------------------------------------------- */

const struct sim_plan *sim_plan(const struct sim *s) { return s->plan; }

void sim_model_use(struct sim *s, uint32_t first, uint32_t last)
{
    ASSERT(first <= s->plan->model_bytes);
    ASSERT(last <= s->plan->model_bytes - first);
    s->world->model_used = first;
    s->world->model_tail = last;
}

void sim_model_use_middle(struct sim *s, uint32_t at, uint32_t bytes)
{
    ASSERT(at <= s->plan->model_bytes && bytes <= s->plan->model_bytes - at && bytes % 8 == 0);
    s->world->model_middle_at = at;
    s->world->model_middle = bytes;
}

static_assert(offsetof(struct sim, head) == 0, "sim_head() reads the first member");

uint16_t thread_machine(const struct sim *s, uint16_t thread) { return s->thread_machines[thread]; }

ns clock_now(const struct sim *s, uint16_t machine, enum clock_kind clock)
{
    if (clock >= CLOCK_TRUE)
        return s->world->now;
    return machine_read(&s->machines[machine], clock, s->world->now);
}

bool sim_wall_has_jumped(const struct sim *s, uint16_t machine) { return s->machines[machine].has_jumped; }

ns thread_clock(const struct sim *s, uint16_t thread, enum clock_kind clock)
{
    return clock_now(s, s->thread_machines[thread], clock);
}

ns clock_due(const struct sim *s, uint16_t machine, enum clock_kind clock, ns deadline)
{
    return machine_due(&s->machines[machine], clock, deadline, s->world->now);
}

bool clock_passed(const struct sim *s, uint16_t machine, enum clock_kind clock, ns deadline)
{
    return !time_before(s, clock_now(s, machine, clock), deadline);
}
