/* SPDX-License-Identifier: MIT
 *
 * digest.c - hashes the state of the replicas, so that a search recognizes a state that it has seen.
 *
 * replicas_digest() must cover all that can affect the rest of the run. It identifies an item by its position in the
 * log and not by its slot, because equal states can differ in which slot happened to be free.
 *
 * replicas_outline() is the much coarser *abstract state* that guides the fuzzer: chiefly each replica's role, and
 * whether it is level with the current primary (0), behind (1) or neither (2). replica_part.h defines the terms.
 */
#include "model/replicas/replica_part.h"
#include "model/world/call.h"

#include <string.h>

static uint64_t place_of(const struct m *m, uint32_t slot)
{
    uint64_t place = 0;
    for (const struct item *x = item_at(m, 0); x != NULL && x->slot != slot; x = item_after(m, x))
        place++;
    return place;
}

uint64_t replica_flight_name(const struct m *m, uint16_t flight)
{
    if (flight >= flight_of_answers(m, 0))
        return flight;
    return place_of(m, slot_of_flight(m, flight)) << 32 | (flight - m->p->calls - 1) % REPLICAS_MAX;
}

uint64_t replica_subject_name(const struct m *m, int64_t subject)
{
    return ((uint64_t)subject & ~UINT64_C(0xffff)) | place_of(m, (uint16_t)subject);
}

static uint64_t point_word(struct log_point at) { return (uint64_t)at.branch << 32 | at.position; }

/* Hashes a pending record. The value of `sets` is skipped, because the entry's data has it. A lease counts with its
 * remaining time, which is what the rules will be told. */
static void digest_record(const struct m *m, const struct record *r, ns logged, struct hasher *h)
{
    hash_word(h, (uint64_t)r->line << 48 | (uint64_t)r->actor << 32 | (uint64_t)r->verb << 16 | r->object);
    for (uint32_t i = r->verb == V_SETS; i < verb_table[r->verb].fields; i++) {
        bool is_lease = (r->verb == V_GRANTS && i == GRANTS_TTL) || (r->verb == V_EXTENDS && i == EXTENDS_TTL);
        ns less = is_lease ? sim_now(m->s) - logged : 0;
        hash_words(h, r->tag[i], r->tag[i] == TAG_NS ? time_word(m->s, r->field[i] - less) : (uint64_t)r->field[i]);
    }
}

static void digest_item(struct m *m, struct item *x, void (*digest_data)(struct m *view, struct hasher *h),
                        struct hasher *h)
{
    hash_words(h, point_word(x->at), (uint64_t)x->term);
    hash_words(h, x->rows, digest_call_name(m, x->call));
    hash_words(h, (uint64_t)x->owner << 48 | (uint64_t)x->client << 32 | (uint64_t)x->reg << 16 | x->heard,
               (uint64_t)x->kind << 24 | (uint64_t)(x->waits << x->hidden) << 16 | (uint64_t)x->answer << 8 |
                   x->judged);
    if (x->kind != ITEM_ENTRY)
        return;
    struct m *data = entry_view(m, x);
    struct hasher own = {0, 0};
    digest_data(data, &own);
    for (uint32_t i = 0; m->p->n_opens > 0 && i < m->p->n_rows; i++)
        hash_word(&own, data->row_sessions[i]);
    for (uint32_t i = 0; i < x->n_sessions; i++)
        hash_word(&own, entry_sessions(m, x)[i].number);
    for (uint32_t i = 0; i < x->n_records; i++)
        digest_record(m, &entry_records(m, x)[i], x->logged, &own);
    hash_word(h, own.h);
}

static void digest_replica(struct m *m, uint32_t replica, void (*digest_data)(struct m *view, struct hasher *h),
                           struct hasher *h)
{
    const struct replica_state *r = &m->replicas.each[replica];
    struct m *view = replica_view(m, replica);
    struct hasher own = {0, 0};
    hash_words(h, (uint64_t)r->token,
               place_of(m, r->head) << 32 | place_of(m, r->shipped) << 16 | place_of(m, r->shown));
    hash_word(h, (uint64_t)r->source << 48 | (uint64_t)r->without << 32 | (uint64_t)r->primary << 16 |
                     (uint64_t)r->sync << 8 | r->fell_back);
    FOR_SET(set_of_replica(m->p, replica), i)
    {
        const struct follower *f = follower_of(m, replica, i);
        hash_words(h, point_word(f->has), (uint64_t)f->contact << 1 | f->skipped);
        if (f->contact == CONTACT_FADES)
            hash_word(h, time_word_left(m->s, f->apart_until -
                                                  thread_clock(m->s, replica_thread(m->p, replica), CLOCK_BOOTTIME)));
    }
    for (uint32_t i = 0; i < m->p->sim->n_backups; i++)
        hash_word(h, place_of(m, m->replicas.backups[i * m->p->n_replicas + replica]));
    if (memcmp(view->rows, entry_data(item_in(m, r->shown)), m->replicas.data_bytes) == 0)
        return;
    digest_data(view, &own);
    for (uint32_t i = 0; m->p->n_opens > 0 && i < m->p->n_rows; i++)
        hash_word(&own, view->row_sessions[i]);
    hash_word(h, own.h);
}

void replicas_digest(struct m *m, void (*digest_data)(struct m *view, struct hasher *h), struct hasher *h)
{
    const struct model_plan *p = m->p;
    for (uint32_t i = 0; i < p->n_replica_sets; i++) {
        const struct set_state *set = &m->replicas.sets[i];
        hash_words(h, (uint64_t)set->term, (uint64_t)set->branches << 32 | (uint64_t)set->current << 16 | set->named);
        for (uint32_t k = 1; k < set->branches; k++)
            hash_word(h, point_word(m->replicas.forks[i * p->terms + k]));
    }
    for (uint32_t i = 0; i < p->n_replicas; i++)
        digest_replica(m, i, digest_data, h);
    FOR_ITEMS(m, x)
    digest_item(m, x, digest_data, h);
    for (uint32_t i = 0; i < p->sim->n_processes * p->n_replica_sets; i++)
        hash_word(h, m->replicas.routes[i]);
}

uint64_t replicas_outline(const struct m *m)
{
    uint64_t outline = 0;
    for (uint32_t i = 0; i < m->p->n_replicas; i++) {
        const struct replica_state *r = &m->replicas.each[i];
        const struct set_state *set = &m->replicas.sets[m->p->replicas[i].set];
        struct log_point has = head_of(m, i), current = head_of(m, set->current);
        uint64_t waits = 0, stands = same_point(has, current) ? 0 : history_has(forks_of(m, i), current, has) ? 1 : 2;
        FOR_ITEMS(m, x)
        waits |= x->owner == i && x->waits;
        outline = hash_step(outline, stands << 5 | waits << 4 | (uint64_t)(set->current == i) << 3 |
                                         (uint64_t)r->fell_back << 2 | (uint64_t)(r->source == set->current) << 1 |
                                         r->primary);
    }
    return outline;
}
