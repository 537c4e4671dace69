/* SPDX-License-Identifier: MIT
 *
 * reduction.c - the situations and the memory of the reduced search: see reduction.h. explore_walk.c chooses its
 * starts, and sweep.c its lengths.
 */
#include "fuzz/exhaust/reduction.h"

#include "model/queries/query.h"
#include "sim/gauge.h"
#include "sim/interpolate.h"

#define PROBES 8       /* slots that a key may take */
#define TIMES_MAX 1024 /* later times of a state are not looked at */

/* Of which processes are up. */
static uint64_t hash_of_processes(struct sim *s)
{
    uint64_t h = 0;
    for (uint16_t i = 0; i < (uint16_t)sim_plan(s)->n_processes; i++)
        h = hash_step(h, sim_process_up(s, i));
    return h;
}

uint64_t situation_of(struct sim *s)
{
    const struct model_plan *p = sim_model_plan(s);
    const struct next_threads next = sim_next_threads(s);
    uint64_t h = hash_step(next.runs, next.sender);
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++)
        if (p->clients[client].thread == next.runs || p->clients[client].thread == next.sender)
            h = hash_step(h, query_step(s, client));
    return hash_mix(hash_step(h, hash_of_processes(s)));
}

/* The slot that has the key, or else a free one, or else one to overwrite. */
static struct known_key *slot_of(struct reduction *r, uint64_t key)
{
    struct known_key *slot = &r->known[hash_mix(key) % (REDUCTION_KEYS - PROBES)];
    for (uint32_t i = 1; i < PROBES && slot->key != 0 && slot->key != key; i++)
        slot++;
    return slot;
}

bool reduction_add(struct reduction *r, uint64_t key)
{
    struct known_key *slot = slot_of(r, key);
    if (slot->key == key)
        return false;
    *slot = (struct known_key){key, 0};
    return true;
}

void reduction_note_work(struct reduction *r, uint64_t key, uint64_t work)
{
    *slot_of(r, key) = (struct known_key){key, work};
}

void reduction_leave_out(struct reduction *r, uint64_t key) { r->saved_work += slot_of(r, key)->work; }

/* A digest in which each time is only past, near or far. */
static uint64_t untimed_digest(struct sim *s, ns far)
{
    struct time_word row[TIMES_MAX];
    struct time_words words = {row, 0, TIMES_MAX};
    uint64_t h = sim_search_digest(s, &words);
    for (const struct time_word *t = row; t < row + words.n && t < row + TIMES_MAX; t++) {
        ns time = t->value > t->least ? t->value : t->least;
        time = time < t->most ? time : t->most;
        h = hash_step(h, (uint64_t)(time > 0) + (time > far));
    }
    return hash_mix(h);
}

static const struct flow *flow_of(struct sim *s)
{
    const struct model_plan *p = sim_model_plan(s);
    return p->flow;
}

bool tail_has_changed(struct reduction *r, struct sim *s)
{
    const uint64_t progress = query_progress(s);
    if (r->is_in_tail && progress == r->progress)
        return false;
    r->is_in_tail = true;
    r->progress = progress;
    r->quiet_from = sim_now(s);
    return true;
}

bool tail_has_gone_quiet(struct reduction *r, struct sim *s)
{
    if (r->quiet_from == NS_NEVER || sim_now(s) - r->quiet_from < long_time(flow_of(s)) || query_awaits(s))
        return false;
    r->quiet_from = NS_NEVER;
    return true;
}

/* A key that is not known yet joins the tail, unless the run ends too soon to show what follows from it. */
static bool look_up(struct reduction *r, struct sim *s, uint64_t key)
{
    if (slot_of(r, key)->key == key)
        return true;
    if (sim_horizon(s) - sim_now(s) > flow_of(s)->longest && r->n_tail < TAIL_STATES_MAX)
        r->tail[r->n_tail++] = key;
    return false;
}

bool tail_is_known(struct reduction *r, struct sim *s)
{
    return look_up(r, s, untimed_digest(s, 2 * flow_of(s)->longest));
}

bool quiet_tail_is_known(struct reduction *r, struct sim *s, uint32_t fault)
{
    return look_up(r, s, hash_step(hash_step(hash_mix(fault + 1), r->progress), hash_of_processes(s)));
}

void tail_ends(struct reduction *r, bool is_finished)
{
    for (uint32_t i = 0; is_finished && i < r->n_tail; i++)
        (void)reduction_add(r, r->tail[i]);
    r->n_tail = 0;
    r->is_in_tail = false;
}
