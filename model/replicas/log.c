/* SPDX-License-Identifier: MIT
 *
 * log.c - allocates and garbage-collects the items of all servers: log entries, and calls that wait at a replica.
 *
 * Items vary in size, and are packed into one buffer, oldest first. Removing an item moves the later ones down. So a
 * snapshot copies only what is in use, which in a fault-free run is one entry for each server. Because items move,
 * timers and messages refer to them by slot, a stable id. replica_part.h defines the other terms.
 */
#include "model/replicas/replica_part.h"

#include <string.h>

#define RECORDS_USUAL 16U /* the buffer has room for this many records per entry, on average */

uint32_t log_room(const struct model_plan *p, uint32_t data_bytes)
{
    size_t entry = sizeof(struct item) + data_bytes +
                   (p->sessions_per_server > 0 ? p->n_clients : 0) * sizeof(struct session);
    size_t records = (size_t)p->log * RECORDS_USUAL + records_held_most(p);
    return p->n_replicas == 0 ? 0 : (uint32_t)(sizeof(struct log) + p->log * entry + records * sizeof(struct record));
}

static void log_use(struct m *m)
{
    sim_model_use_middle(m->s, m->replicas.log_at, (uint32_t)sizeof(struct log) + m->replicas.log->bytes);
}

static void log_remove(struct m *m, struct item *x)
{
    struct log *log = m->replicas.log;
    uint32_t bytes = x->bytes;
    uint8_t *next = (uint8_t *)x + bytes, *end = (uint8_t *)(log + 1) + log->bytes;
    ASSERT(x->timer == NONE32 && x->ship_timer == NONE32 && x->call == NONE16);
    memmove(x, next, (size_t)(end - next));
    log->bytes -= bytes;
    log->n--;
    log_use(m);
}

/* Whether a replica, a pending disk sync, a message in transit or a backup refers to the item. */
static bool item_is_referenced(const struct m *m, const struct item *x)
{
    FOR_SET(set_of_replica(m->p, x->owner), i)
    {
        const struct replica_state *r = &m->replicas.each[i];
        if (r->head == x->slot || r->shipped == x->slot || r->shown == x->slot ||
            x->copying[i - set_of_replica(m->p, i)->first] > 0 || sim_flies(m->s, flight_of(m, x, i)))
            return true;
        for (uint32_t k = 0; k < m->p->sim->n_backups; k++)
            if (m->replicas.backups[k * m->p->n_replicas + i] == x->slot)
                return true;
    }
    return false;
}

/* Whether a later primary may still confirm the entry as part of its history. The rules then need its records. */
static bool records_are_needed(const struct m *m, const struct item *x)
{
    for (const struct item *later = x; x->n_records > 0 && later != NULL; later = item_after(m, later))
        if (later->kind == ITEM_ENTRY && set_of_replica(m->p, later->owner) == set_of_replica(m->p, x->owner) &&
            history_has(forks_of(m, x->owner), later->at, x->at) && item_is_referenced(m, later))
            return true;
    return false;
}

static bool is_needed(const struct m *m, const struct item *x)
{
    return x->waits || item_is_referenced(m, x) || records_are_needed(m, x);
}

void log_tidy(struct m *m)
{
    uint32_t offset = 0;
    for (struct item *x = item_at(m, 0); x != NULL; x = item_at(m, offset)) {
        if (x->ship_timer != NONE32 || is_needed(m, x))
            offset += x->bytes;
        else
            log_remove(m, x);
    }
}

/* Frees an entry that only waits to be shipped, since the next entry includes its data. It takes the newest such entry,
 * so that the oldest is still shipped on time. Returns false if there is none. */
static bool make_room(struct m *m, uint16_t owner)
{
    struct item *newest = NULL;
    FOR_ITEMS(m, x)
    newest = x->owner == owner && x->ship_timer != NONE32 && !is_needed(m, x) ? x : newest;
    if (newest == NULL)
        return false;
    timer_stop(m, &newest->ship_timer);
    log_remove(m, newest);
    return true;
}

static uint16_t free_slot(const struct m *m)
{
    uint64_t used[LOG_MAX / 64] = {0};
    uint32_t word = 0;
    FOR_ITEMS(m, x)
    used[x->slot / 64] |= UINT64_C(1) << x->slot % 64;
    while (used[word] == UINT64_MAX)
        word++;
    return (uint16_t)(64 * word + lowest_bit(~used[word]));
}

struct item *log_add(struct replica *r, enum item_kind kind, size_t bytes, uint32_t line)
{
    struct m *m = r->m;
    struct log *log = m->replicas.log;
    bytes += sizeof(struct item);
    ASSERT(bytes % 8 == 0 && m->p->log <= LOG_MAX);
    while (log->n == m->p->log || sizeof *log + log->bytes + bytes > m->replicas.log_room) {
        if (!make_room(m, r->index)) {
            sim_fail(m->s, FAIL_LOG, line);
            return NULL;
        }
    }
    uint16_t slot = free_slot(m);
    log->bytes += (uint32_t)bytes;
    log->n++;
    log_use(m);
    struct item *x = item_at(m, log->bytes - (uint32_t)bytes);
    *x = (struct item){.bytes = (uint32_t)bytes,
                       .timer = NONE32,
                       .ship_timer = NONE32,
                       .slot = slot,
                       .owner = r->index,
                       .call = NONE16,
                       .client = NONE16,
                       .reg = NONE16,
                       .of = NONE16,
                       .line = (uint16_t)line,
                       .kind = (uint8_t)kind};
    return x;
}
