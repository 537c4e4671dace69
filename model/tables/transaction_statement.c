/* SPDX-License-Identifier: MIT
 *
 * transaction_statement.c - runs a statement that stands in a transaction, or that meets a locked row.
 */
#include "model/tables/session.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

#include <string.h>

/* --- snapshots and views ------------------------------------------------------------------------------- */

/* The cells, then one value for each row. */
static struct cell_value *snapshot_of(const struct m *m, uint16_t call)
{
    ASSERT(m->p->snapshots);
    return line_place(m, call) + 1;
}

void snapshot_take(struct m *m, uint16_t call)
{
    struct cell_value *to = snapshot_of(m, call);
    for (uint32_t i = 0; i < m->p->n_cells; i++)
        *to++ = (struct cell_value){m->cells[i].v, m->cells[i].version, m->cells[i].tag, 0};
    for (uint32_t i = 0; i < m->p->n_rows; i++)
        *to++ = (struct cell_value){.version = m->rows[i].exists};
}

static void show_old_row(struct m *view, uint16_t snapshot, uint32_t row)
{
    const struct model_plan *p = view->p;
    const struct cell_value *old = snapshot_of(view, snapshot);
    view->rows[row].exists = (uint8_t)old[p->n_cells + row].version;
    for (uint32_t i = cell_at(p, row, 0); i < cell_at(p, row, p->tables[p->rows[row].table].columns); i++)
        view->cells[i] = (struct cell_state){old[i].v, old[i].version, old[i].tag, 0};
}

static void show_change(struct m *view, uint16_t entry)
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

static bool is_repeatable(const struct m *m, const struct transaction *x)
{
    return x != NULL && call_step(m, x->begin)->mode == BEGIN_REPEATABLE;
}

bool row_in_transaction(const struct m *m, uint32_t row)
{
    bool known = false;
    for (const struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->phase != TRANSACTION_FREE)
            known |= x->locks & row_bit(row) ||
                     (is_repeatable(m, x) && snapshot_of(m, x->begin)[m->p->n_cells + row].version);
    return known;
}

/* A statement that has waited sees that row as it is now, and the others as they were. awaited: NONE32 if none. */
static struct m view_for(const struct m *m, uint16_t call, uint32_t awaited)
{
    const struct transaction *x = transaction_of_call(m, call);
    struct m view = *m;
    view.rows = memcpy(m->view_rows, m->rows, m->p->n_rows * sizeof *m->rows);
    view.cells = memcpy(m->view_cells, m->cells, m->p->n_cells * sizeof *m->cells);
    view.fixed_now = x == NULL ? NULL : &x->began;
    for (uint32_t row = 0; row < m->p->n_rows && m->p->snapshots; row++) {
        if (is_repeatable(m, x))
            show_old_row(&view, x->begin, row);
        else if (awaited != NONE32 && row != awaited)
            show_old_row(&view, call, row);
    }
    for (uint32_t i = 0; x != NULL && i < x->changes; i++)
        show_change(&view, x->log[i]);
    return view;
}

static bool changed_since(const struct table *t, uint16_t snapshot, uint32_t row)
{
    const struct cell_value *old = snapshot_of(t->m, snapshot);
    bool exists = t->m->rows[row].exists;
    for (uint32_t i = first_cell(t, row); exists && i < first_cell(t, row) + t->plan->columns; i++)
        if (old[i].version != t->m->cells[i].version)
            return true;
    return old[t->m->p->n_cells + row].version != exists;
}

/* --- statements: `t` is the table as it is committed, `seen` as the statement sees it ---------------------- */

/* Fills the view. *found is 1 + the row that the statement needs, or 0. False: the run is over. */
static bool find_row(const struct table *t, struct table *seen, uint16_t call, uint32_t *found)
{
    const struct call *k = &t->m->calls[call];
    uint32_t awaited = k->flags & CALL_BLOCKED ? (uint32_t)line_place(t->m, call)->v : NONE32;
    *seen->m = view_for(t->m, call, awaited);
    if (k->kind == REQ_INSERT || k->flags & CALL_CHECKED) {
        *found = 1 + (k->kind == REQ_INSERT ? k->reg : (uint32_t)k->arg[ARG_FOUND]);
        return true;
    }
    if (awaited != NONE32) {
        bool fits;
        if (!table_takes(seen, call, awaited, &fits))
            return false;
        *found = fits ? awaited + 1 : 0;
        if (fits || k->reg != NONE16)
            return true;
        *seen->m = view_for(t->m, call, NONE32);
    }
    return table_find(seen, call, found);
}

/* The answer overwrites what the call carries, so the log takes a copy. */
static void log_change(struct table *seen, struct transaction *x, uint32_t row)
{
    struct m *m = seen->m;
    struct call *k = &m->calls[x->call];
    struct value of = row_name(seen, row);
    uint16_t entry = call_new(m, k->client, k->service, (enum request)k->kind, k->line);
    ASSERT(x->changes < CHANGES_MAX);
    if (entry == NONE16)
        return;
    struct call *copy = &m->calls[entry];
    *copy = *k;
    copy->waiting = copy->serving = 0;
    copy->timer = NONE32;
    copy->answer = ANS_OK;
    copy->flags = CALL_PINNED | CALL_LOGGED;
    copy->arg[ARG_FOUND] = row;
    memcpy(captured(m, entry), captured(m, x->call), (m->carry - transaction_carry(m->p)) * sizeof *m->carried);
    x->log[x->changes++] = entry;
    record(m, seen->process, seen->plan->name, V_STAGES, client_name(m, k->client), &of, 1, k->line);
    if (k->kind != REQ_ERASE) /* a delete answers with the row as it was */
        show_change(m, entry);
    struct value token = column_before(seen, row, seen->plan->token);
    k->reply[REPLY_GRANT] = token.tag == TAG_INT || token.tag == TAG_NS ? token.v : -1;
    table_carry_back(seen, row, x->call);
    call_answer(m, x->call, ANS_OK);
}

static void run_on_row(struct table *t, struct table *seen, uint16_t call, uint32_t row)
{
    struct call *k = &t->m->calls[call];
    struct transaction *x = transaction_of_call(t->m, call);
    ASSERT(!row_is_busy(t->m, call, row));
    k->reply[REPLY_CHANGE] = x != NULL && row_lock(t, x, row) ? CHANGE_GRANT : CHANGE_NONE;
    if (k->kind == REQ_GET)
        table_answer_row(seen, call, row);
    else if (x != NULL && x->changes == CHANGES_MAX)
        table_broken(t, call, FAIL_CHANGES);
    else if (!table_prepare(seen, call, row))
        return;
    else if (x != NULL)
        log_change(seen, x, row);
    else if (table_change(t, call, row))
        call_answer(t->m, call, ANS_OK);
}

static void meet_lock(struct table *t, uint16_t call, uint32_t row)
{
    if (call_step(t->m, call)->mode == LOCKED_NOWAIT) {
        transaction_conflict(t->m, call, UNDO_NOWAIT);
        return;
    }
    if (t->m->p->snapshots)
        snapshot_take(t->m, call);
    row_line_join(t, call, row);
}

bool statement_serve(struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    const struct transaction *x = transaction_of_call(t->m, call);
    bool plain_read = k->kind == REQ_GET && call_step(t->m, call)->mode == LOCKED_DEFAULT;
    struct m view;
    struct table seen = *t;
    uint32_t found;
    seen.m = &view;
    if (plain_read && x != NULL) {
        view = view_for(t->m, call, NONE32);
        table_read(&seen, call);
    }
    if (plain_read)
        return x != NULL;
    if (!table_take_number(t, call) || !find_row(t, &seen, call, &found))
        return true;
    if (found != 0 && row_is_busy(t->m, call, found - 1)) {
        meet_lock(t, call, found - 1);
        return true;
    }
    if (x == NULL && !(k->flags & CALL_BLOCKED))
        return false;
    if (found == 0 || view.rows[found - 1].exists == (k->kind == REQ_INSERT) ||
        (k->kind == REQ_INSERT && session_is_gone(t->m, call)))
        table_refuse(&seen, call);
    else if (is_repeatable(t->m, x) && changed_since(t, x->begin, found - 1))
        transaction_conflict(t->m, call, UNDO_CHANGED);
    else
        run_on_row(t, &seen, call, found - 1);
    if (!sim_interrupted(t->m->s))
        row_line_leave(t->m, call);
    return true;
}
