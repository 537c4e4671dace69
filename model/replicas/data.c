/* SPDX-License-Identifier: MIT
 *
 * data.c - copies and compares the data of a replicated server.
 *
 * The data (rows, keys, fence marks and the counters of `next`) has the same layout in a replica, in a log entry and in
 * the mirror. Each is accessed through a `struct m` that points to it. That layout has room for all servers, so a copy
 * is limited to the tables and stores of one set. Changes are detected by version, not by value.
 *
 * An entry also stores the sessions that have a ttl. Other sessions, and their rows, are *unlogged*: they exist on one
 * replica only, and applying an entry must preserve them. replica_part.h defines the other terms.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/transaction.h"

#include <string.h>

uint64_t rows_of_set(const struct m *m, uint16_t set)
{
    uint64_t rows = 0;
    for (uint32_t i = 0; i < m->p->n_tables; i++) {
        const struct table_plan *t = &m->p->tables[i];
        if (t->rows > 0 && set_of_service(m->p, t->service) == set)
            rows |= UINT64_MAX >> (64 - t->rows) << t->first_row;
    }
    return rows;
}

/* Preserves the fields of the target in which notify_rules.c tracks a lease. */
void rows_copy(struct m *to, const struct m *from, uint64_t rows)
{
    for (; rows != 0; rows &= rows - 1) {
        uint32_t row = lowest_bit(rows), cell = cell_at(to->p, row, 0);
        const struct row_state was = to->rows[row];
        to->rows[row] = from->rows[row];
        to->rows[row].lapse_timer = was.lapse_timer;
        to->rows[row].lost_token = was.lost_token;
        to->rows[row].lost_holder = was.lost_holder;
        to->rows[row].lost_tag = was.lost_tag;
        memcpy(&to->cells[cell], &from->cells[cell], to->p->tables[to->p->rows[row].table].columns * sizeof *to->cells);
        if (to->p->n_opens > 0)
            to->row_sessions[row] = from->row_sessions[row];
    }
}

void data_copy(struct m *to, const struct m *from, uint16_t set, uint64_t rows, uint16_t reg)
{
    const struct model_plan *p = to->p;
    size_t issuers = n_issuers(p);
    rows_copy(to, from, rows & rows_of_set(to, set));
    for (uint32_t i = 0; i < p->n_tables; i++)
        if (set_of_service(p, p->tables[i].service) == set)
            to->numbers[i] = from->numbers[i];
    for (uint32_t i = 0; i < p->n_stores; i++) {
        const struct store_plan *store = &p->stores[i];
        if (set_of_service(p, store->service) != set)
            continue;
        memcpy(&to->marks[i * issuers], &from->marks[i * issuers], issuers * sizeof *to->marks);
        memcpy(&to->key_marks[store->first_register * issuers], &from->key_marks[store->first_register * issuers],
               store->registers * issuers * sizeof *to->marks);
        for (uint32_t k = store->first_register; k < (uint32_t)store->first_register + store->registers; k++)
            if (reg == ALL_REGISTERS || reg == k)
                to->registers[k] = from->registers[k];
    }
}

uint64_t rows_changed(const struct m *a, const struct m *b, uint64_t rows)
{
    uint64_t changed = 0;
    for (; rows != 0; rows &= rows - 1) {
        uint32_t row = lowest_bit(rows), first = cell_at(a->p, row, 0);
        bool differs = a->rows[row].exists != b->rows[row].exists;
        for (uint32_t i = first; i < first + a->p->tables[a->p->rows[row].table].columns; i++)
            differs = differs || a->cells[i].version != b->cells[i].version;
        changed |= differs ? row_bit(row) : 0;
    }
    return changed;
}

uint16_t register_changed(const struct m *a, const struct m *b)
{
    for (uint32_t i = 0; i < a->p->n_registers; i++)
        if (a->registers[i].version != b->registers[i].version)
            return (uint16_t)i;
    return NONE16;
}

void mirror_primary(struct m *m, uint16_t set)
{
    data_copy(m, replica_view(m, m->replicas.sets[set].current), set, UINT64_MAX, ALL_REGISTERS);
}

/* --- sessions with a ttl ------------------------------------------------------------------------------ */

static struct session *slot_at(const struct replica *r, uint32_t i)
{
    return &r->m->sessions[r->m->p->replicas[r->index].server * r->m->p->sessions_per_server + i];
}

static bool is_logged(const struct replica *r, const struct session *s)
{
    return s->number != 0 && r->m->p->opens[s->plan].ttl > 0;
}

static bool entry_has_session(const struct m *m, struct item *entry, uint32_t number)
{
    for (uint32_t i = 0; i < entry->n_sessions; i++)
        if (entry_sessions(m, entry)[i].number == number)
            return true;
    return false;
}

bool sessions_differ(struct replica *r, struct item *entry)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->m->p->sessions_per_server; i++) {
        if (is_logged(r, slot_at(r, i)) && !entry_has_session(r->m, entry, slot_at(r, i)->number))
            return true;
        n += is_logged(r, slot_at(r, i));
    }
    return n != entry->n_sessions;
}

/* Replaces the replica's logged sessions with the entry's. None has a timer, because the replica is a standby or is
 * down. If unlogged sessions take too many slots, the rest of the entry's sessions is left out. */
static void sessions_show(struct replica *r, struct item *entry)
{
    for (uint32_t i = 0, shown = 0; i < r->m->p->sessions_per_server; i++) {
        struct session *s = slot_at(r, i);
        if (s->number != 0 && !is_logged(r, s))
            continue;
        ASSERT(s->number == 0 || s->timer == NONE32);
        *s = shown < entry->n_sessions ? entry_sessions(r->m, entry)[shown++] : (struct session){0};
    }
}

/* --- entries ------------------------------------------------------------------------------------------ */

struct item *entry_add(struct replica *r, uint32_t records, uint32_t line)
{
    struct m *m = r->m;
    uint32_t sessions = 0;
    for (uint32_t i = 0; i < m->p->sessions_per_server; i++)
        sessions += is_logged(r, slot_at(r, i));
    size_t bytes = m->replicas.data_bytes + sessions * sizeof(struct session) + records * sizeof(struct record);
    struct item *entry = log_add(r, ITEM_ENTRY, bytes, line);
    if (entry == NULL)
        return NULL;
    struct item *head = item_in(m, r->state->head);
    entry->at = (struct log_point){head->at.branch, head->at.position + 1};
    entry->term = head->term;
    entry->logged = sim_now(m->s);
    memcpy(entry_data(entry), entry_data(head), m->replicas.data_bytes);
    for (uint32_t i = 0; i < m->p->sessions_per_server; i++) {
        const struct session *s = slot_at(r, i);
        if (is_logged(r, s))
            entry_sessions(m, entry)[entry->n_sessions++] = (struct session){
                .number = s->number, .timer = NONE32, .plan = s->plan, .client = s->client, .start = s->start};
    }
    entry->n_records = (uint16_t)records;
    r->state->head = r->state->shown = entry->slot;
    return entry;
}

/* A counter of `next` must not go back while its table has an unlogged row, which may carry a number from it. */
void entry_show(struct replica *r, uint16_t slot)
{
    struct item *entry = item_in(r->m, slot);
    const struct m *data = entry_view(r->m, entry);
    uint64_t own = rows_unlogged(r->view);
    int64_t numbers[RESOURCES_MAX];
    for (uint64_t left = own; left != 0; left &= left - 1)
        numbers[lowest_bit(left)] = r->view->numbers[r->m->p->rows[lowest_bit(left)].table];
    data_copy(r->view, data, r->m->p->replicas[r->index].set, ~own, ALL_REGISTERS);
    for (uint64_t left = own; left != 0; left &= left - 1) {
        int64_t *number = &r->view->numbers[r->m->p->rows[lowest_bit(left)].table];
        *number = time_later(r->m->s, *number, numbers[lowest_bit(left)]);
    }
    sessions_show(r, entry);
    r->state->shown = slot;
}
