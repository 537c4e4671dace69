/* SPDX-License-Identifier: MIT
 *
 * table_key.c - maps keys that are computed at run time to rows, and implements the sequence `next`.
 *
 * Every row is in the plan. A key that could not be foreseen borrows a spare row, until nothing refers to that.
 *
 *  - Rows are set aside for the nodes, the jobs or the first 16 numbers that a table's inserts can name. Any other key
 *    takes one of 8 spare rows. `limit rows N` gives N numbered rows and half as many spare ones.
 *  - With 20 nodes or more, each node gets a spare row too, up to 512 rows in all. That needs a file without
 *    transactions, `all` and replicas, and a table that has no `as` and stands below all tables with `as`.
 *  - `next` counts from 1 for a whole server, unless the table says `own next`. As a key, it begins above the keys
 *    that the file lists. `restore` and `losing everything` set it back.
 *  - A key that is `none` makes the statement fail with `refused`. In an `insert` it is an error.
 */
#include "model/queries/expr.h"
#include "model/queries/scan.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

#include <string.h>

/* --- spare rows --------------------------------------------------------------------------------------- */

static bool is_in_a_call(const struct m *m, uint32_t row)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++) {
        const struct call *k = &m->calls[i];
        if (call_is_free(m, i) || k->service == NONE16 || m->p->services[k->service].table != m->p->rows[row].table)
            continue;
        if (k->reg == row || (k->answer != ANS_NONE && k->reply[REPLY_ROW] == row) ||
            (k->flags & CALL_CHECKED && k->arg[ARG_FOUND] == row))
            return true;
    }
    return false;
}

static bool is_known_to(const struct m *m, uint16_t client, uint16_t resource)
{
    const struct client_plan *plan = &m->p->clients[client];
    bool known = holding_of(m, client, resource)->held || m->clients[client].last_job == resource + 1;
    for (uint32_t i = 0; i < plan->vars; i++)
        known = known || m->vars[plan->first_var + i].resource == resource + 1;
    return known && m->clients[client].stage != STAGE_ENDED;
}

static bool is_in_use(const struct m *m, uint32_t row)
{
    const struct row_state *r = &m->rows[row];
    bool used = r->exists || r->lapse_timer != NONE32 || r->lost_timer != NONE32 ||
                (is_queue_row(m->p, row_resource(m->p, row)) && m->inv.jobs[m->p->n_jobs + row].phase == INV_OPEN);
    for (uint32_t i = 0; i < m->p->sim->n_backups; i++)
        used = used || (m->backup_states[i].services > 0 && backup_open(m_of(m->s), i).rows[row].exists);
    for (uint32_t i = 0; i < m->p->n_clients && !used; i++)
        used = is_known_to(m, (uint16_t)i, row_resource(m->p, row));
    if (m->p->n_replicas > 0)
        used = used || m_of(m->s)->rows[row].lapse_timer != NONE32 || row_is_on_a_replica(m, row);
    return used || is_in_a_call(m, row) || row_in_transaction(m, row);
}

/* Prepares a spare row for a new key, so that the rules do not compare it with its earlier contents. */
static void forget_row(struct m *m, uint32_t row)
{
    uint16_t resource = row_resource(m->p, row);
    ASSERT(is_spare_row(m->p, row) && !m->rows[row].exists);
    services_change(m);
    m->rows[row].tokens_below = m->rows[row].granted = 0;
    for (uint32_t i = 0; i < m->p->n_replicas; i++) {
        struct row_state *copy = &replica_view(m, i)->rows[row];
        copy->tokens_below = copy->granted = 0;
    }
    row_aside(m, V_REUSES, row, (struct value[]){[REUSES_ROW] = value_int(row)}, V_REUSES_FIELDS);
    for (uint32_t i = 0; i < m->p->n_clients; i++)
        holding_of(m, (uint16_t)i, resource)->ever = 0;
    for (uint32_t column = 0; column < m->p->tables[m->p->rows[row].table].columns; column++) {
        uint32_t cell = cell_at(m->p, row, column);
        for (uint32_t var = 0; var < m->p->n_vars; var++)
            based_of(m, var)[m->p->n_registers + cell] = 0;
    }
}

/* Prefers a row that was never used, because that makes the trace easier to read. */
static uint16_t free_row_among(const struct m *m, uint32_t first, uint32_t end)
{
    for (uint32_t row = first; row < end; row++)
        if (m->keys[row].tag == TAG_NONE)
            return (uint16_t)row;
    for (uint32_t row = first; row < end; row++)
        if (!is_in_use(m, row))
            return (uint16_t)row;
    return NONE16;
}

static uint16_t free_spare_row(const struct m *m, const struct table_plan *t)
{
    uint32_t end = (uint32_t)t->first_row + t->rows;
    uint16_t row = free_row_among(m, end - t->spare_rows, end - t->crowd_rows);
    return row != NONE16 ? row : free_row_among(m, end - t->crowd_rows, end);
}

uint16_t row_for_key(struct m *m, uint16_t table, struct value key, uint32_t line)
{
    const struct table_plan *t = &m->p->tables[table];
    bool valid = value_is_word(key) || key.tag == TAG_INT;
    uint16_t row = row_with_key(m, table, key);
    if (row != NONE16)
        return row;
    row = valid ? free_spare_row(m, t) : NONE16;
    if (row == NONE16) {
        keep_bad_values(m, (struct bad_values){.value = {key}});
        sim_fail(m->s, !valid ? FAIL_ROW_KEY : t->spare_rows > 0 ? FAIL_ROWS : FAIL_NO_ROW, line);
        return NONE16;
    }
    forget_row(m, row);
    m->keys[row] = normal_key(m, key);
    return row;
}

/* --- next ---------------------------------------------------------------------------------------------- */

/* Each table keeps the last number that it was given, so that a crash or a restore can hit one table alone. */
static int64_t last_number(const struct table *t)
{
    int64_t last = t->m->numbers[t->table];
    for (uint32_t i = 0; i < t->m->p->n_tables && !t->plan->own_next; i++)
        if (t->m->p->tables[i].server == t->plan->server && !t->m->p->tables[i].own_next && t->m->numbers[i] > last)
            last = t->m->numbers[i];
    return last;
}

static int64_t above_listed_keys(const struct table *t, int64_t number)
{
    for (uint32_t row = t->plan->first_row; row < (uint32_t)t->plan->first_row + t->plan->rows; row++) {
        struct value key = t->m->p->rows[row].listed ? normal_key(t->m, row_key(t->m, row)) : value_none();
        if (key.tag == TAG_INT && !time_before(t->m->s, key.v, number))
            number = key.v + 1;
    }
    return number;
}

bool table_take_number(const struct table *t, uint16_t call)
{
    struct call *k = &t->m->calls[call];
    uint16_t next = statement_of(t, k)->next;
    if (next == NONE16 || captured(t->m, call)[next].tag != TAG_NONE)
        return true;
    ASSERT(next < t->m->p->captures_max);
    bool is_key = k->kind == REQ_INSERT && k->reg == NONE16;
    int64_t number = is_key ? above_listed_keys(t, last_number(t) + 1) : last_number(t) + 1;
    t->m->numbers[t->table] = number;
    captured(t->m, call)[next] = (struct cell_value){.v = number, .tag = TAG_INT};
    if (is_key)
        k->reg = row_for_key(t->m, t->table, value_int(number), failing_line(t->m, k->client, k->line));
    return !is_key || k->reg != NONE16;
}

/* An update that finds no row evaluates nothing, so it gives its number back. A refused insert leaves a gap. */
void table_return_number(const struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    uint16_t next = k->kind == REQ_UPDATE ? statement_of(t, k)->next : NONE16;
    const struct cell_value *taken = next == NONE16 ? NULL : &captured(t->m, call)[next];
    if (taken == NULL || taken->tag == TAG_NONE || taken->v != t->m->numbers[t->table])
        return;
    t->m->numbers[t->table]--;
    table_forget_number(t, call);
}

void table_forget_number(const struct table *t, uint16_t call)
{
    uint16_t next = statement_of(t, &t->m->calls[call])->next;
    if (next != NONE16)
        captured(t->m, call)[next] = (struct cell_value){0};
}
