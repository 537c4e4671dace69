/* SPDX-License-Identifier: MIT
 *
 * snapshot.c - the snapshots behind the isolation levels: see snapshot.h.
 *
 * A snapshot is a full copy, stored in the array of cell_value that each call has (captured()):
 *
 *     ... | line_place() | head | one mark for each row | all cells, if the plan's `snapshots` is set
 *
 * A *mark* is enough to tell whether its row has changed since. view_open() builds temporary tables from the snapshot
 * and from the committed data, and replays the transaction's log on both.
 */
#include "model/tables/snapshot.h"

#include "model/world/call.h"

#include <string.h>

enum { ROW_THERE = 1, ROW_REPLACED = 2, ROW_PASSED = 4, ROW_MET = 8 };

/* .v is the server's wall clock; .version is 1 + the length of the transaction's log, or 0 without a snapshot. */
static struct cell_value *head_of(const struct m *m, uint16_t call) { return line_place(m, call) + 1; }

/* .v is the sum of the versions of the row's cells; .version holds the ROW_ flags. */
static struct cell_value *mark_of(const struct m *m, uint16_t call, uint32_t row)
{
    ASSERT(row < m->p->n_rows);
    return head_of(m, call) + 1 + row;
}

static struct cell_value *cells_of(const struct m *m, uint16_t call)
{
    ASSERT(m->p->snapshots);
    return head_of(m, call) + 1 + m->p->n_rows;
}

static int64_t row_version(const struct m *m, uint32_t row)
{
    int64_t sum = 0;
    for (uint32_t i = 0; m->rows[row].exists && i < m->p->tables[m->p->rows[row].table].columns; i++)
        sum += m->cells[cell_at(m->p, row, i)].version;
    return sum;
}

void snapshot_take(const struct table *t, uint16_t call)
{
    struct m *m = t->m;
    const struct transaction *x = transaction_of_call(m, call);
    struct cell_value *head = head_of(m, call);
    *head = (struct cell_value){.version = 1 + (x == NULL ? 0 : x->changes)};
    if (!step_joins_transaction(m->p, call_step(m, call)) && m->p->sim->clocks_are_read & 1u << CLOCK_WALL) {
        head->v = server_wall(t);
        head->tag = TAG_NS;
    }
    struct cell_value *out = head + 1; /* the marks, and then the cells */
    for (uint32_t row = 0; row < m->p->n_rows; row++)
        *out++ = m->rows[row].exists ? (struct cell_value){row_version(m, row), ROW_THERE, 0, 0}
                                     : (struct cell_value){0};
    const struct cell_state *end = m->cells + (m->p->snapshots ? m->p->n_cells : 0);
    for (const struct cell_state *cell = m->cells; cell < end; cell++)
        *out++ = (struct cell_value){cell->v, cell->version, cell->tag, 0};
}

void snapshot_drop(struct m *m, uint16_t call)
{
    memset(head_of(m, call), 0, (transaction_carry(m->p) - 1) * sizeof(struct cell_value));
}

bool snapshot_is_taken(const struct m *m, uint16_t call) { return head_of(m, call)->version != 0; }

uint32_t snapshot_changes(const struct m *m, uint16_t call)
{
    ASSERT(snapshot_is_taken(m, call));
    return head_of(m, call)->version - 1;
}

/* --- what has become of a row ---------------------------------------------------------------------------- */

bool snapshot_has_row(const struct m *m, uint16_t call, uint32_t row)
{
    return mark_of(m, call, row)->version & ROW_THERE;
}

bool row_is_replaced(const struct m *m, uint16_t call, uint32_t row)
{
    return mark_of(m, call, row)->version & ROW_REPLACED;
}

bool row_has_changed(const struct m *m, uint16_t call, uint32_t row)
{
    return snapshot_has_row(m, call, row) != m->rows[row].exists || row_is_replaced(m, call, row) ||
           mark_of(m, call, row)->v != row_version(m, row);
}

void row_change_seen(struct m *m, uint16_t call, uint32_t row) { mark_of(m, call, row)->v = row_version(m, row); }

static bool is_kept_with_row(const struct m *m, uint32_t call, uint32_t row)
{
    return call_is_kept(&m->calls[call]) && snapshot_has_row(m, (uint16_t)call, row);
}

void snapshots_note_insert(struct m *m, uint32_t row)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (is_kept_with_row(m, i, row))
            mark_of(m, (uint16_t)i, row)->version |= ROW_REPLACED;
}

bool row_in_transaction(const struct m *m, uint32_t row)
{
    bool known = false;
    for (const struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        known = known || x->locks & row_bit(row);
    for (uint32_t i = 0; m->p->n_transactions > 0 && i < m->state->calls_used; i++)
        known = known || is_kept_with_row(m, i, row);
    return known;
}

void row_pass(struct m *m, uint16_t call, uint32_t row) { mark_of(m, call, row)->version |= ROW_PASSED; }

bool row_is_passed(const struct m *m, uint16_t call, uint32_t row)
{
    return mark_of(m, call, row)->version & ROW_PASSED;
}

void row_meet(struct m *m, uint16_t call, uint32_t row) { mark_of(m, call, row)->version |= ROW_MET; }

bool row_was_met(const struct m *m, uint16_t call, uint32_t row) { return mark_of(m, call, row)->version & ROW_MET; }

bool row_is_outdated(const struct m *m, uint16_t call, uint32_t row)
{
    const struct transaction *x = transaction_of_call(m, call);
    return is_repeatable(m, x) && snapshot_has_row(m, x->begin, row) && row_has_changed(m, x->begin, row);
}

/* --- views ------------------------------------------------------------------------------------------------ */

void view_show_change(struct m *view, uint16_t entry)
{
    const struct call *k = &view->calls[entry];
    uint32_t row = (uint32_t)k->arg[ARG_FOUND];
    ASSERT(k->flags & CALL_LOGGED);
    view->rows[row].exists = k->kind != REQ_ERASE;
    for (uint32_t i = 0; i < view->p->tables[view->p->rows[row].table].columns; i++) {
        struct cell_state *cell = &view->cells[cell_at(view->p, row, i)];
        cell->v = carried_row(view, entry)[i].v;
        cell->tag = carried_row(view, entry)[i].tag;
        cell->version += statement_sets(view->p, call_step(view, entry), i) != NONE32;
    }
}

/* Loads the snapshot into the second half of view_rows and view_cells. The present view uses the first half. */
static void show_snapshot(struct m *view, const struct m *m, uint16_t snapshot)
{
    const struct model_plan *p = m->p;
    const struct cell_value *old = cells_of(m, snapshot);
    view->rows = memcpy(m->view_rows + p->n_rows, m->rows, p->n_rows * sizeof *m->rows);
    view->cells = m->view_cells + p->n_cells;
    for (uint32_t row = 0; row < p->n_rows; row++)
        view->rows[row].exists = snapshot_has_row(m, snapshot, row);
    for (uint32_t i = 0; i < p->n_cells; i++)
        view->cells[i] = (struct cell_state){old[i].v, old[i].version, old[i].tag, 0};
}

void view_open(struct view *v, const struct table *t, uint16_t call)
{
    const struct m *m = t->m;
    const struct transaction *x = transaction_of_call(m, call);
    uint16_t snapshot = is_repeatable(m, x) ? x->begin : call;
    uint32_t changes = x == NULL ? 0 : x->changes;
    v->old = v->present = *t;
    v->old.m = &v->old_m;
    v->present.m = &v->present_m;
    v->present_m = *m;
    v->present_m.rows = memcpy(m->view_rows, m->rows, m->p->n_rows * sizeof *m->rows);
    v->present_m.cells = memcpy(m->view_cells, m->cells, m->p->n_cells * sizeof *m->cells);
    v->present_m.fixed_now = x != NULL ? &x->began : &head_of(m, call)->v;
    for (uint32_t i = 0; i < changes; i++)
        view_show_change(&v->present_m, x->log[i]);
    v->old_m = v->present_m;
    if (!m->p->snapshots || !snapshot_is_taken(m, snapshot))
        return;
    show_snapshot(&v->old_m, m, snapshot);
    for (uint32_t i = 0; i < changes && (!snapshot_is_taken(m, call) || i < snapshot_changes(m, call)); i++)
        view_show_change(&v->old_m, x->log[i]);
    v->present_m.scanned = &v->old_m;
}
