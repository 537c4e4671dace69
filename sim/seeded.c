/* SPDX-License-Identifier: MIT
 *
 * seeded.c - see seeded.h.
 */
#include "sim/seeded.h"

/* Loss rates are in parts per billion. */
#define PPB 1000000000
#define VALUES_LEAST 10

/* People read these times, so they are whole milliseconds or microseconds where the range has enough of those. */
ns draw_between(uint64_t lot, ns least, ns most)
{
    ns unit = NS_PER_MS;
    while (unit > 1 && (most - least) / unit < VALUES_LEAST)
        unit /= 1000;
    return least + (ns)(split_mix(lot) % (uint64_t)((most - least) / unit + 1)) * unit;
}

/* Returns the next random number (a *lot*) of one stream. There is a counter for each thread, and then for each pair
 * of processes. The names a and b identify the stream. */
static uint64_t next_lot(struct sim *s, uint32_t counter, name_id a, name_id b)
{
    const uint64_t address = hash_step(hash_step(split_mix(s->plan->seed), s->name_hash[a]), s->name_hash[b]);
    return point_lot(s->tally->draws[counter]++, address);
}

const struct fault_plan *seeded_message(struct sim *s, uint16_t from, uint16_t to, const struct link_plan *link,
                                        ns *takes)
{
    const struct sim_plan *p = s->plan;
    const uint64_t lot = next_lot(s, p->n_threads + from * p->n_processes + to, p->processes[from].name,
                                  p->processes[to].name);
    const struct fault_plan *loss = NULL;
    s->tally->sent++;
    *takes = link->range == 0 ? -1 : draw_between(lot, link->delay_min, link->delay_max);
    /* The last line that names this link takes precedence over a line for all links. */
    for (uint32_t i = 0; i < p->n_lossy; i++)
        if (fault_covers_link(p, &p->lossy[i], from, to) && (loss == NULL || !p->lossy[i].all))
            loss = &p->lossy[i];
    if (loss == NULL || s->world->now >= loss->duration || p->processes[from].machine == p->processes[to].machine)
        return NULL;
    return (int64_t)(lot % PPB) < loss->amount ? loss : NULL;
}

ns seeded_length(struct sim *s, uint16_t thread, const struct range_plan *r)
{
    return draw_between(next_lot(s, thread, s->plan->threads[thread].alone, s->plan->net_name), r->least, r->most);
}

const struct sim_tally *sim_tally(const struct sim *s) { return s->tally; }

void sim_observe(struct sim *s, struct sim_observer *o) { s->observer = o; }
