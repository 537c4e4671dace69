/* SPDX-License-Identifier: MIT
 *
 * judge_memory.c - lays out the memory of the rules, and corrects it when a row is reused or its lease is cut short.
 *
 * The memory is one flat block, sized from the roster, that begins as zeros and holds no pointer. So a search can copy
 * it with the rest of a state. With base == NULL, judge_lay_out() only measures the block.
 */
#include "model/judge/room.h"
#include "model/judge/rule.h"

#include <string.h>

uint32_t judge_lay_out(const struct roster *p, void *base, struct invariant_memory *m)
{
    struct room room = {base, 0};
    uint32_t listed = ledger_n_lists(p);
    m->locks = take(&room, n_grantable(p), sizeof *m->locks);
    m->holders = take(&room, listed, sizeof *m->holders);
    m->grants = take(&room, listed * p->n_clients, sizeof *m->grants);
    m->voters = take(&room, p->n_services, sizeof *m->voters);
    m->registers = take(&room, p->n_registers + p->n_cells, sizeof *m->registers);
    m->jobs = take(&room, n_grantable(p) - p->n_locks, sizeof *m->jobs);
    m->askers = take(&room, p->n_clients, sizeof *m->askers);
    m->n_data = judge_data_count(p);
    m->n_grantable = n_grantable(p);
    /* A place is a key, or a data column of a row. If a thread writes under locks that other threads of its node took,
     * model/rules/grant_order.c judges each place in two ways, and needs two copies. */
    m->n_places = p->usage.acts_for_node == NULL ? m->n_data : 2 * m->n_data;
    m->writers = take(&room, m->n_places * m->n_grantable, sizeof *m->writers);
    m->writers_hash = take(&room, 1, sizeof *m->writers_hash);
    m->write_grants = take(&room, m->n_grantable, sizeof *m->write_grants);
    m->thread_writes = take(&room, p->usage.acts_for_node == NULL ? 0 : m->n_places * p->n_clients,
                            sizeof *m->thread_writes);
    m->crashed = take(&room, p->n_clients, sizeof *m->crashed);
    m->replicas = take(&room, p->n_replicas, sizeof *m->replicas);
    m->forks = take(&room, p->n_replica_sets * p->terms, sizeof *m->forks);
    m->own = take(&room, 1, invariants_own_bytes(p));
    return (uint32_t)room.used;
}

/* An `alive` condition has ended the lease, and not a clock. So a new grant must not count as too early. */
static void cut_short(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t resource = judge_lock(j, r->object);
    (void)number;
    ASSERT(is_row(j->p, resource));
    j->m.locks[resource].ends_at = r->at;
}

/* A spare row has got a new key, so the rules must not compare it with its earlier contents. */
static void forget_row(struct judge *j, const struct record *r, uint32_t number)
{
    const struct roster *p = j->p;
    uint32_t row = (uint32_t)r->field[REUSES_ROW];
    (void)number;
    ASSERT(row < p->n_rows && p->rows[row].name == r->object);
    if (row_resource(p, row) < n_grantable(p))
        memset(&j->m.locks[row_resource(p, row)], 0, sizeof *j->m.locks);
    for (uint32_t column = 0; column < p->tables[p->rows[row].table].columns; column++)
        inv_forget_writers(j, p->cells[cell_at(p, row, column)].name);
}

const struct rule memory_of_rows = {
    .needs = HAS_TABLE,
    .hears = HEARS({V_CUTS_SHORT, cut_short}, {V_REUSES, forget_row}),
};
