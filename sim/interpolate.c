/* SPDX-License-Identifier: MIT
 *
 * interpolate.c - linear interpolation and extrapolation of snapshots, word by word. interpolate.h defines the terms.
 *
 *  1. A sample lists its queued events in the order of insertion, because their order in time may differ between runs.
 *  2. Two counters of 32 bits share a word. The word stays linear unless a counter overflows, which the caller
 *     prevents.
 *  3. The kernel keeps hashes of earlier states, to end retries that make no progress. Hashes are not linear, so they
 *     are left out of comparisons, and a computed world forgets them.
 */
#include "sim/interpolate.h"

#include "sim/choice.h"
#include "sim/lane.h"

enum {
    /* The words from SEEN_FIRST up to SEEN_END hold the hashes of point 3. */
    SEEN_FIRST = offsetof(struct world, seen_state) / 8,
    SEEN_END = offsetof(struct world, trace_n) / 8,
    BLOCK = 32,              /* words that are compared at once */
    LOW_ROUNDS_MAX = 1 << 16 /* a point that is known by half of its address is looked for in so many rounds */
};

/* Whether this word of a sample holds the kernel's hashes of earlier states. */
static bool is_seen(size_t word) { return word >= SEEN_FIRST && word < SEEN_END; }

static struct world world_of(const uint64_t *sample)
{
    struct world w;
    memcpy(&w, sample, sizeof w);
    return w;
}

size_t sim_sample_words(const struct sim *s) { return (sim_snapshot_size(s) + 7) / 8; }

void sim_sample(struct sim *s, uint64_t *out)
{
    size_t words = sim_sample_words(s);
    ASSERT(!s->in_handler);
    out[words - 1] = 0;
    sim_snapshot(s, out, 8 * words);
    memcpy((char *)out + world_queue_offset(s), event_keys_by_age(s), s->world->queue_n * sizeof(struct key));
}

void sim_restore_sample(struct sim *s, const uint64_t *sample)
{
    sim_restore(s, sample);
    queue_order(&s->queue, s->world->queue_n);
}

/* --- between two runs ------------------------------------------------------------------------------ */

static struct key next_key(const struct sim *s) { return lane_is_next(s) ? s->lane->key : s->queue.keys[0]; }

/* The horizon is like an event that comes after all others of its instant. */
static struct key next_or_horizon(const struct sim *s)
{
    struct key next = next_key(s);
    return next.at > s->world->horizon || next.at == NS_NEVER ? (struct key){s->world->horizon, UINT64_MAX} : next;
}

/* When the event with this order key is due. Returns the horizon if no such event is pending. */
static ns due_at(const struct sim *s, uint64_t order)
{
    for (uint32_t i = 0; i < s->world->queue_n; i++)
        if (s->queue.keys[i].order == order)
            return s->queue.keys[i].at;
    for (uint32_t i = 0; i < s->world->lane_n; i++)
        if (s->lane[i].key.order == order)
            return s->lane[i].key.at;
    return s->world->horizon;
}

/* By how much `first` precedes `second`. The result is negative if `second` runs first, also by a tie-break. */
static int64_t lead(struct key first, struct key second)
{
    int64_t by = second.at == NS_NEVER ? 2 * NS_MAX : second.at;
    return by - (first.at == NS_NEVER ? 2 * NS_MAX : first.at) - (second.order < first.order);
}

bool sim_same_next(const struct sim *a, const struct sim *b, int64_t margin[2])
{
    struct key of_a = next_or_horizon(a), of_b = next_or_horizon(b);
    if (of_a.order == of_b.order)
        return true;
    margin[0] = lead(of_a, (struct key){due_at(a, of_b.order), of_b.order});
    margin[1] = lead((struct key){due_at(b, of_a.order), of_a.order}, of_b);
    return false;
}

size_t sample_moves(const uint64_t *a, const uint64_t *b, size_t words, int64_t n, struct move *moves)
{
    size_t count = 0;
    ASSERT(n > 0);
    for (size_t i = 0; i < words; i++) {
        while (i % BLOCK == 0 && i + BLOCK < words && memcmp(a + i, b + i, 8 * BLOCK) == 0)
            i += BLOCK;
        int64_t way = (int64_t)(b[i] - a[i]);
        if (way == 0 || is_seen(i))
            continue;
        int64_t slope = way == n ? 1 : way / n;
        if (slope * n != way)
            return SIZE_MAX;
        moves[count++] = (struct move){i, a[i], (uint64_t)slope};
    }
    return count;
}

void sample_move(uint64_t *sample, const struct move *moves, size_t n_moves, int64_t k)
{
    for (size_t i = 0; i < n_moves; i++)
        sample[moves[i].word] = moves[i].first + moves[i].slope * (uint64_t)k;
}

bool sim_drifts(const struct sim *s)
{
    for (uint32_t i = 0; i < s->plan->n_machines; i++)
        if (s->machines[i].ppb != 0)
            return true;
    return false;
}

void sim_forget_states(struct sim *s) { world_forget_states(s->world); }

/* --- rounds ahead ------------------------------------------------------------------------------------ */

struct next_event sim_next_event(const struct sim *s)
{
    struct key next = next_key(s);
    if (lane_is_next(s))
        return (struct next_event){next.at, hash_step(EVENT_MESSAGE, s->lane->message.to), false};
    if (next.at == NS_NEVER)
        return (struct next_event){NS_NEVER, 0, false};
    const struct event *e = &s->events[key_slot(next)];
    bool rests = next.at > s->world->now && s->world->lane_n == 0 && e->type != EVENT_MESSAGE;
    uint64_t waiting = (uint64_t)s->world->queue_n << 32 | s->world->held_n;
    return (struct next_event){next.at, hash_step(hash_step(waiting, e->type), (uint64_t)e->kind << 16 | e->target),
                               rests};
}

uint16_t sim_next_process(const struct sim *s)
{
    struct key next = next_key(s);
    if (lane_is_next(s))
        return process_of(s, s->lane->message.to);
    const struct event *e = next.at == NS_NEVER ? NULL : &s->events[key_slot(next)];
    return e != NULL && (e->type == EVENT_TIMER || e->type == EVENT_MESSAGE) ? process_of(s, e->target) : NONE16;
}

struct next_threads sim_next_threads(const struct sim *s)
{
    const struct key next = next_key(s);
    if (lane_is_next(s))
        return (struct next_threads){s->lane->message.to, s->lane->message.from};
    if (sim_next_process(s) == NONE16 || key_class(next) == CLASS_BACKLOG)
        return (struct next_threads){NONE16, NONE16};
    const struct event *e = &s->events[key_slot(next)];
    return (struct next_threads){e->target, e->type == EVENT_MESSAGE ? s->messages[e->subject].from : NONE16};
}

void sim_gauge_queue(struct sim *s)
{
    struct gauge *g = s->head.gauging.gauge;
    struct key next = next_key(s);
    ASSERT(g != NULL);
    if (next.at == s->world->now)
        return;
    const struct key *keys = event_keys_by_age(s);
    gauge_difference(g, next.at, s->world->now, 1);
    for (uint32_t i = 0; i < s->world->queue_n; i++)
        gauge_difference(g, keys[i].at, next.at, keys[i].at != next.at);
    for (uint32_t i = 0; i < s->world->lane_n; i++)
        gauge_difference(g, s->lane[i].key.at, next.at, s->lane[i].key.at != next.at);
    gauge_difference(g, s->world->horizon, next.at, 0);
}

void sim_rehearse(struct sim *s, bool on)
{
    s->rehearses = on;
    s->sieve = on || s->options & SIM_POINTS ? NULL : s->offered_sieve;
}

bool rounds_are_even(const struct rounds *r)
{
    const uint64_t *a = r->sample[0], *b = r->sample[1], *c = r->sample[2];
    for (size_t i = 0; i < r->words; i++) {
        while (i % BLOCK == 0 && i + BLOCK < r->words && memcmp(a + i, b + i, 8 * BLOCK) == 0 &&
               memcmp(b + i, c + i, 8 * BLOCK) == 0)
            i += BLOCK;
        if (b[i] - a[i] != c[i] - b[i] && !is_seen(i))
            return false;
    }
    return true;
}

/* Inverts hash_step(): returns the xor of the two words from which it made `h`. */
static uint64_t hash_step_undone(uint64_t h)
{
    h ^= h >> 29 ^ h >> 58;
    return h * UINT64_C(0xF1DE83E19937733D);
}

static uint32_t count_in(const uint64_t *sample, size_t counts_at, uint32_t label)
{
    uint32_t count;
    memcpy(&count, (const char *)sample + counts_at + label * sizeof count, sizeof count);
    return count;
}

/* A point's address is a hash of its label and of an occurrence number. Each label's count starts at `first` and
 * grows by `each` per round, so the occurrence number gives the round. A full address is inverted to get that
 * number; with only the low half, the numbers are tried in turn. */
uint64_t sim_rounds_before(const struct sim *s, const struct rounds *r, uint64_t address, bool low, uint64_t most)
{
    ASSERT(r->words == sim_sample_words(s));
    size_t at = sim_snapshot_size(s) - s->world->counts_n * sizeof(uint32_t); /* the counts of labels end a snapshot */
    uint64_t undone = hash_step_undone(hash_step_undone(address));
    for (uint32_t label = 0; label < s->world->counts_n && most > 0; label++) {
        uint64_t first = count_in(r->sample[0], at, label), each = count_in(r->sample[1], at, label) - first;
        if (each == 0)
            continue;
        uint64_t hash = s->labeller->labels[label].hash, occurrence = undone ^ hash;
        if (low) {
            uint64_t last = first + each * (most < LOW_ROUNDS_MAX ? most : LOW_ROUNDS_MAX);
            occurrence = first > each ? first - each + 1 : 1;
            while (occurrence <= last && (uint32_t)occurrence_hash(hash, (uint32_t)occurrence) != (uint32_t)address)
                occurrence++;
            occurrence = occurrence <= last ? occurrence : 0;
        }
        if (occurrence > 0 && occurrence <= first && occurrence + each > first)
            most = 0;
        if (occurrence > first && occurrence <= UINT32_MAX && (occurrence - first - 1) / each < most)
            most = (occurrence - first - 1) / each;
    }
    return most;
}

void sim_fast_forward(struct sim *s, const struct rounds *r, uint64_t n, uint64_t *room)
{
    for (size_t i = 0; i < r->words; i++)
        room[i] = r->sample[0][i] + n * (r->sample[1][i] - r->sample[0][i]);
    struct world first = world_of(r->sample[0]), w = world_of(room);
    w.skipped += w.steps - first.steps;
    w.steps = first.steps;
    w.trace_n = first.trace_n;
    world_forget_states(&w);
    memcpy(room, &w, sizeof w);
    sim_restore_sample(s, room);
}

uint32_t sim_queued(const struct sim *s) { return s->world->queue_n; }

uint64_t sim_skipped(const struct sim *s) { return s->world->skipped; }

bool sim_ends_at_repeat(const struct sim *s)
{
    return s->world->pending[KEEP_RUN] == 0 && s->plan->patience == 0 && s->plan->clocks_are_read == 0;
}

static bool is_timer_of(const struct sim *s, struct key k, uint16_t thread)
{
    const struct event *e = &s->events[key_slot(k)];
    return k.at != NS_NEVER && e->type == EVENT_TIMER && e->target == thread;
}

ns sim_thread_due(const struct sim *s, uint16_t thread)
{
    ns due = NS_NEVER;
    for (const struct key *k = s->queue.keys; k < s->queue.keys + s->world->queue_n; k++)
        due = is_timer_of(s, *k, thread) && k->at < due ? k->at : due;
    return due;
}

void sim_forget_horizon(struct sim *s) { s->world->horizon = NS_NEVER; }

void sim_put_off(struct sim *s, uint16_t thread)
{
    for (struct key *k = s->queue.keys; k < s->queue.keys + s->world->queue_n; k++)
        k->at = is_timer_of(s, *k, thread) ? NS_MAX : k->at;
    queue_order(&s->queue, s->world->queue_n);
}

uint64_t sim_sequence(const struct sim *s) { return s->world->sequence; }

bool sim_waits_since(const struct sim *s, uint64_t sequence) { return sim_waits_before(s, sequence, NS_NEVER); }

bool sim_waits_before(const struct sim *s, uint64_t sequence, ns time)
{
    for (const struct key *k = s->queue.keys; k < s->queue.keys + s->world->queue_n; k++)
        if (k->at < time && (k->order >> SLOT_BITS & SEQUENCE_MAX) < sequence)
            return true;
    return false;
}
