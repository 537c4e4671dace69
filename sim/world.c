/* SPDX-License-Identifier: MIT
 *
 * world.c - the block: laid out once, copied out, copied back.
 *
 *  1. sim_new() makes two allocations for everything: struct sim, what is constant, the block, the
 *     trace and scratch. layout() runs twice, first to measure, then to say where each part is.
 *  2. Time 0 is itself a snapshot, taken when all is set up; sim_reset() restores it. So a reset
 *     costs what a restore of a young world costs and touches no memory that was not used.
 *  3. A section's entries beyond its used length mean nothing and are never read.
 */
#include "sim/world.h"

#include <stdlib.h>
#include <string.h>

#include "sim/choice.h"
#include "sim/event.h"
#include "sim/fault.h"
#include "sim/interpolate.h"
#include "sim/lane.h"
#include "sim/net.h"
#include "sim/process.h"
#include "sim/trace.h"

void world_full(struct sim *s, enum full what)
{
    if (s->world->status != SIM_RAN)
        return;
    s->world->status = SIM_FULL;
    s->world->full = what;
}

/* --- layout ------------------------------------------------------------------------------ */

#define LINE UINT64_C(64)                                  /* of the cache */
#define SIM_AT (LINE - offsetof(struct sim, world) % LINE) /* so that the world begins where a line does */

struct room {
    char *base; /* NULL while measuring; begins where a line does */
    uint64_t size;
};

static void *take(struct room *room, uint64_t n, size_t size)
{
    void *at = room->base == NULL ? NULL : room->base + room->size;
    room->size += (n * size + 7) / 8 * 8;
    return at;
}

/* The next part begins where a line of the cache does. */
static void align(struct room *room) { room->size += (0 - room->size) % LINE; }

static char *first_line(char *block) { return block + (0 - (size_t)block) % LINE; }

static void lay_out_fixed(struct sim *s, struct room *room)
{
    const struct sim_plan *plan = s->plan;
    uint64_t begin = room->size;
    ASSERT(begin == SIM_AT + offsetof(struct sim, world));
    take(room, 1, sizeof(struct world));
    s->machines = take(room, plan->n_machines, sizeof(struct machine));
    s->processes = take(room, plan->n_processes, sizeof(struct process));
    s->threads = take(room, plan->n_threads, sizeof(struct thread));
    s->conns = take(room, plan->n_conns, sizeof(struct conn));
    s->triggers = take(room, plan->n_triggers, sizeof(struct trigger));
    if (plan->is_seeded)
        s->tally = take(room, 1,
                        sizeof *s->tally +
                            (plan->n_threads + (size_t)plan->n_processes * plan->n_processes) * sizeof(uint64_t));
    s->head.model_state = take(room, plan->model_bytes, 1);
    s->fixed = (size_t)(room->size - begin);
}

static void lay_out(struct sim *s, struct room *room)
{
    const struct sim_plan *plan = s->plan;
    lay_out_fixed(s, room);
    align(room);
    s->lane_room = take(room, 3 * (uint64_t)s->lane_size + 2, sizeof(struct laned));
    s->armed = take(room, s->armed_max, sizeof(struct armed));
    s->closures = take(room, plan->n_faults, sizeof(struct closure));
    s->flights = take(room, plan->n_calls / 64 + 1, sizeof(uint64_t));
    s->heads = take(room, s->heads_n, sizeof(uint32_t));
    s->thread_machines = take(room, plan->n_threads, sizeof(uint16_t));
    s->fault_kin = take(room, plan->n_faults, sizeof(uint64_t));
    s->dated = take(room, (uint64_t)plan->n_faults + 1, sizeof(struct key));
    s->trigger_order = take(room, (uint64_t)plan->n_triggers + 1, sizeof(struct key));
    s->links = take(room, s->links_mask + 1, sizeof(uint32_t));
    s->verbs = take(room, plan->n_verbs, sizeof(struct verb_row));
    s->head.drafts = take(room, plan->n_verbs, sizeof(struct record *));
    s->actor_word = take(room, plan->names->n + 1, sizeof(uint64_t));
    s->object_word = take(room, plan->names->n + 1, sizeof(uint64_t));
    s->struck = take(room, s->struck_max, sizeof(struct struck));
    s->head.model_scratch = take(room, s->scratch_bytes, 1);
}

/* These are large, and written before they are read. Clearing them would take longer than most runs. */
static void lay_out_uncleared(struct sim *s, struct room *room)
{
    const struct sim_plan *plan = s->plan;
    uint64_t initial = (uint64_t)(plan->n_faults + plan->n_backups + plan->n_threads) *
                       (sizeof(struct key) + sizeof(struct event));
    s->queue.room = take(room, QUEUE_ROOM(plan->limits.events), sizeof(struct key));
    align(room);
    s->events = take(room, plan->limits.events, sizeof(struct event));
    align(room);
    s->messages = take(room, plan->limits.messages, sizeof(struct message));
    s->held = take(room, plan->limits.events, sizeof(struct key));
    s->more_flights = take(room, plan->n_calls, sizeof(uint32_t));
    s->counts = take(room, s->labels_max, sizeof(uint32_t));
    s->labels = take(room, s->labels_max, sizeof(struct label));
    s->sorted = take(room, (uint64_t)plan->limits.events + 1, sizeof(struct key));
    s->initial = take(room, s->fixed + initial, 1);
    s->trace = take(room, s->trace_max, sizeof(struct record));
}

static uint32_t power_of_two(uint32_t at_least)
{
    uint32_t n = 1;
    while (n < at_least)
        n *= 2;
    return n;
}

static void size_up(struct sim *s)
{
    const struct sim_plan *plan = s->plan;
    s->name_hash = plan->names->hash;
    s->thread_plans = plan->threads;
    uint32_t labels = plan->limits.labels;
    s->heads_n = power_of_two(labels > 32768 ? 4096 : labels / 8 + 16);
    s->labels_max = 2 * labels; /* so that a table forgotten when it is half full has room for any run */
    s->links_mask = power_of_two(2 * plan->n_links + 1) - 1;
    s->lane_size = 16 + plan->n_threads;
    s->armed_max = 2 * plan->n_faults + 8;
    s->struck_max = plan->n_triggers + 64;
    if (s->model->scratch_bytes != NULL)
        s->scratch_bytes = s->model->scratch_bytes(s->head.model_plan);
    s->trace_max = s->options & SIM_KEEP_TRACE ? plan->limits.records : 1;
    if (s->options & SIM_SHORT_TRACE && s->trace_max > SHORT_TRACE)
        s->trace_max = SHORT_TRACE;
}

/* --- time 0 -------------------------------------------------------------------------------- */

static void begin_plan(struct sim *s)
{
    const struct sim_plan *plan = s->plan;
    world_forget_states(s->world);
    s->world->horizon = plan->horizon;
    s->steps_most = plan->limits.steps;
    s->time_most = NS_NEVER;
    s->world->model_used = plan->model_bytes;
    for (uint32_t i = 0; i < plan->n_machines; i++) {
        const struct machine_plan *m = &plan->machines[i];
        machine_reset(&s->machines[i], name_hash(s, m->name), m->wall_offset, m->ppb);
    }
    for (uint32_t i = 0; i < plan->n_processes; i++) {
        s->processes[i].up = 1;
        s->processes[i].starts = s->processes[i].start = 1;
    }
    for (uint32_t i = 0; i < plan->n_threads; i++)
        s->thread_machines[i] = machine_of(s, plan->threads[i].process);
    trigger_prepare(s);
}

static void begin_events(struct sim *s)
{
    for (uint32_t i = 0; i < s->plan->n_faults; i++) /* a backup comes before all else in its instant */
        if (s->plan->faults[i].kind == FAULT_RESTORE)
            event_add(s, EVENT_BACKUP, NONE16, i, s->plan->faults[i].amount);
    for (uint32_t i = 0; i < s->plan->n_faults; i++)
        if (s->plan->faults[i].at >= 0)
            s->dated[s->n_dated++] = (struct key){s->plan->faults[i].at, i};
    queue_sort(s->dated, s->n_dated);
    s->world->dated_n = s->world->queue_n;
    s->world->sequence += s->n_dated + DATED_MAX; /* the last are for sim_strike_at() */
    s->dated_below = key_order(CLASS_FAULT, s->world->sequence, 0);
    for (uint32_t rank = 0; rank < DATED_QUEUED; rank++)
        fault_queue_dated(s, rank);
    for (uint32_t i = 0; i < s->plan->n_processes; i++)
        if (s->plan->begins == NULL || s->plan->begins[i] != NS_NEVER)
            process_start_threads(s, (uint16_t)i, s->plan->begins == NULL ? 0 : s->plan->begins[i]);
    process_refresh(s);
}

struct sim *sim_new(const struct sim_plan *plan, const struct sim_model *model, const void *model_plan,
                    unsigned options)
{
    ASSERT(plan->limits.events > 0 && plan->limits.events <= SLOT_MAX);
    ASSERT(plan->model_bytes % 8 == 0 && plan->n_calls <= NONE16);
    struct sim first = {.plan = plan, .model = model, .head.model_plan = model_plan, .options = options};
    size_up(&first);
    struct room room = {NULL, SIM_AT + offsetof(struct sim, world)};
    lay_out(&first, &room);
    struct room uncleared = {NULL, 0};
    lay_out_uncleared(&first, &uncleared);
    if (room.size + uncleared.size > SIZE_MAX / 2)
        return NULL;
    char *block = malloc((size_t)(room.size + LINE));
    first.uncleared = block == NULL ? NULL : malloc((size_t)(uncleared.size + LINE));
    if (first.uncleared == NULL) {
        free(block);
        return NULL;
    }
    char *base = first_line(block);
    size_t model_end = SIM_AT + offsetof(struct sim, world) + first.fixed;
    uint32_t unused = model->unused_bytes == NULL ? 0 : model->unused_bytes(model_plan);
    ASSERT(unused <= plan->model_bytes);
    memset(base, 0, model_end - unused);
    memset(base + model_end, 0, (size_t)room.size - model_end);
    room = (struct room){base, SIM_AT + offsetof(struct sim, world)};
    struct sim *s = (struct sim *)(void *)(room.base + SIM_AT);
    *s = first;
    s->block = block;
    s->head.now = &s->world->now;
    s->head.steps = &s->world->steps;
    lay_out(s, &room);
    lay_out_uncleared(s, &(struct room){first_line(s->uncleared), 0});
    queue_load(&s->queue, s->queue.room, 0);
    s->lane_edge = s->lane_room + 2 * (size_t)s->lane_size;
    lane_load(s, s->lane_room);
    lane_limit(s);
    trace_prepare(s);
    choice_prepare(s);
    fault_prepare(s);
    net_prepare(s);
    begin_plan(s);
    begin_events(s);
    if (model->prepare != NULL)
        model->prepare(s);
    trace_ask_model(s);
    sim_snapshot(s, s->initial, sim_snapshot_size(s));
    sim_reset(s);
    return s;
}

bool sim_resize_trace(struct sim *s, uint32_t records)
{
    ASSERT(s->options & SIM_KEEP_TRACE);
    struct record *room = calloc(records, sizeof *room);
    if (room == NULL)
        return false;
    free(s->resized);
    s->trace = s->resized = room;
    s->trace_max = records;
    return true;
}

void sim_free(struct sim *s)
{
    free(s->resized);
    free(s->uncleared);
    free(s->block);
}

/* --- snapshots --------------------------------------------------------------------------- */

/* The fixed part, without what the model has not used yet: the model's bytes are its last. */
static size_t fixed_used(const struct sim *s, uint32_t model_used)
{
    return s->fixed - s->plan->model_bytes + model_used;
}

static char *model_middle(const struct sim *s) { return (char *)s->head.model_state + s->world->model_middle_at; }

static char *model_end(const struct sim *s) { return (char *)s->head.model_state + s->plan->model_bytes; }

size_t world_queue_offset(const struct sim *s)
{
    return fixed_used(s, s->world->model_used) + s->world->model_middle + s->world->model_tail;
}

size_t sim_snapshot_size(const struct sim *s)
{
    const struct world *w = s->world;
    size_t size = world_queue_offset(s) + w->queue_n * sizeof(struct key) + w->events_high * sizeof(struct event) +
                  w->messages_high * sizeof(struct message) + w->held_n * sizeof(struct key);
    return size + w->lane_n * sizeof(struct laned) + w->armed_n * sizeof(struct armed) +
           w->closures_n * sizeof(struct closure) + w->counts_n * sizeof(uint32_t);
}

static char *put(char *out, const void *from, size_t size)
{
    memcpy(out, from, size);
    return out + size;
}

size_t sim_snapshot(const struct sim *s, void *out, size_t size)
{
    const struct world *w = s->world;
    ASSERT(size >= sim_snapshot_size(s));
    char *at = put(out, w, fixed_used(s, w->model_used));
    if (w->model_middle > 0)
        at = put(at, model_middle(s), w->model_middle);
    if (w->model_tail > 0)
        at = put(at, model_end(s) - w->model_tail, w->model_tail);
    at = put(at, s->queue.keys, w->queue_n * sizeof(struct key));
    if (w->lane_n > 0)
        at = put(at, s->lane, w->lane_n * sizeof(struct laned));
    at = put(at, s->events, w->events_high * sizeof(struct event));
    if (w->messages_high > 0)
        at = put(at, s->messages, w->messages_high * sizeof(struct message));
    if (w->held_n > 0)
        at = put(at, s->held, w->held_n * sizeof(struct key));
    if (w->armed_n > 0)
        at = put(at, s->armed, w->armed_n * sizeof(struct armed));
    if (w->closures_n > 0)
        at = put(at, s->closures, w->closures_n * sizeof(struct closure));
    if (w->counts_n > 0)
        at = put(at, s->counts, w->counts_n * sizeof(uint32_t));
    return (size_t)(at - (char *)out);
}

static const char *get(const char *in, void *to, size_t size)
{
    memcpy(to, in, size);
    return in + size;
}

void sim_restore(struct sim *s, const void *snapshot)
{
    struct world *w = s->world;
    uint32_t model_used;
    memcpy(&model_used, (const char *)snapshot + offsetof(struct world, model_used), sizeof model_used);
    const char *at = get(snapshot, w, fixed_used(s, model_used));
    if (w->model_middle > 0)
        at = get(at, model_middle(s), w->model_middle);
    if (w->model_tail > 0)
        at = get(at, model_end(s) - w->model_tail, w->model_tail);
    queue_load(&s->queue, at, w->queue_n);
    at += w->queue_n * sizeof(struct key);
    lane_load(s, at);
    at += w->lane_n * sizeof(struct laned);
    at = get(at, s->events, w->events_high * sizeof(struct event));
    if (w->messages_high > 0)
        at = get(at, s->messages, w->messages_high * sizeof(struct message));
    if (w->held_n > 0)
        at = get(at, s->held, w->held_n * sizeof(struct key));
    if (w->armed_n > 0)
        at = get(at, s->armed, w->armed_n * sizeof(struct armed));
    if (w->closures_n > 0)
        at = get(at, s->closures, w->closures_n * sizeof(struct closure));
    if (w->counts_n > 0)
        get(at, s->counts, w->counts_n * sizeof(uint32_t));
    s->cause = 0;
    s->struck_n = 0;
    s->flights_n = 0;
}

void sim_sieve(struct sim *s, struct sieve *sieve) { s->offered_sieve = sieve; }

void sim_choose(struct sim *s, choose_fn choose, void *context)
{
    s->choose = choose;
    s->choose_context = context;
    s->points = choose != NULL || (s->options & SIM_POINTS) != 0;
    sim_rehearse(s, false);
}

void sim_reset(struct sim *s)
{
    sim_restore(s, s->initial);
    choice_forget(s);
    sim_choose(s, s->choose, s->choose_context);
}

void *sim_model_start(struct sim *s) { return (void *)world_at_start(s, sim_model_state(s)); }
