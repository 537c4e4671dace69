/* SPDX-License-Identifier: MIT
 *
 * transaction_statement.c - runs a statement under row locks, with PostgreSQL's rules for read committed and repeatable
 * read.
 *
 * This is needed if the statement is in a transaction, meets a locked row, or changes many rows.
 *
 *  1. The statement visits the rows that match in its snapshot (snapshot.h), in their order there, and waits for the
 *     lock of each. After a wait, statement_serve() is called again, and skips the rows that are done.
 *  2. If such a row has changed, the WHERE is evaluated again on that row alone (PostgreSQL's EvalPlanQual). The row
 *     stays locked even if it no longer matches. A `repeatable` transaction fails with a conflict instead.
 *  3. An insert looks for a duplicate in the present table, not in the snapshot. It waits only for a change, not for a
 *     bare lock. Its WHERE reads the snapshot and locks nothing, so write skew is possible.
 *
 * `t` is the committed table, and `seen` a view with the transaction's own changes. Source: the PostgreSQL manual,
 * "Transaction Isolation".
 */
#include "model/tables/session.h"
#include "model/tables/snapshot.h"
#include "model/world/call.h"

#include <string.h>

#include "model/world/write_grants.h"

enum outcome {
    SERVED,    /* it is answered, or the run is over, or a fault has interrupted it */
    WAITS,     /* in the line of a row */
    UNTOUCHED, /* no lock or transaction concerns it */
    GOES_ON    /* with its next row */
};

/* --- one row ----------------------------------------------------------------------------------------------- */

/* The answer overwrites what the call carries, so the log takes a copy. False: the run is over. */
static bool log_change(struct table *seen, struct transaction *x, uint32_t row)
{
    struct m *m = seen->m;
    const struct call *k = &m->calls[x->call];
    struct value of = row_name(seen, row);
    if (x->changes == CHANGES_MAX)
        return table_broken(seen, x->call, FAIL_CHANGES);
    uint16_t entry = table_prepare(seen, x->call, row)
                         ? call_new(m, k->client, k->service, (enum request)k->kind, k->line)
                         : NONE16;
    if (entry == NONE16)
        return false;
    struct call *copy = &m->calls[entry];
    *copy = *k;
    copy->waiting = copy->serving = 0;
    copy->timer = NONE32;
    copy->answer = ANS_OK;
    copy->flags = CALL_PINNED | CALL_LOGGED;
    copy->arg[ARG_FOUND] = row;
    memcpy(captured(m, entry), captured(m, x->call), (m->carry - transaction_carry(m->p)) * sizeof *m->carried);
    write_add_grants_of(m, copy, k);
    x->log[x->changes++] = entry;
    data_record(m, seen->process, seen->plan->name, V_STAGES, client_name(m, k->client), &of, 1, k->line);
    return true;
}

static void answer_change(struct table *seen, const struct transaction *x, uint32_t row)
{
    struct call *k = &seen->m->calls[x->call];
    if (k->kind != REQ_ERASE) /* a delete answers with the row as it was */
        view_show_change(seen->m, x->log[x->changes - 1]);
    struct value token = column_before(seen, row, seen->plan->token);
    k->reply[REPLY_GRANT] = token.tag == TAG_INT || token.tag == TAG_NS ? token.v : -1;
    table_carry_back(seen, row, x->call);
    call_answer(seen->m, x->call, ANS_OK);
}

static enum outcome run_on_row(struct table *t, struct table *seen, uint16_t call, uint32_t row)
{
    struct call *k = &t->m->calls[call];
    struct transaction *x = transaction_of_call(t->m, call);
    ASSERT(!row_is_busy(t->m, call, row));
    if (!table_take_number(t, call))
        return SERVED;
    row_lock(t, x, row);
    k->reply[REPLY_CHANGE] = row_becomes_job(t, x, row) ? CHANGE_GRANT : CHANGE_NONE;
    if (k->kind == REQ_GET) {
        table_answer_row(seen, call, row);
    } else if (x == NULL) {
        if (table_prepare(seen, call, row) && table_change(t, call, row))
            call_answer(t->m, call, ANS_OK);
    } else if (log_change(seen, x, row)) {
        if (statement_of(t, k)->all)
            return GOES_ON;
        answer_change(seen, x, row);
    }
    return SERVED;
}

static enum outcome conflict(struct table *t, uint16_t call, enum undo why)
{
    transaction_conflict(t->m, call, why);
    return SERVED;
}

static enum outcome meet_lock(struct table *t, uint16_t call, uint32_t row)
{
    if (instr_locked_mode(call_step(t->m, call)) == LOCKED_SKIP)
        return GOES_ON;
    if (instr_locked_mode(call_step(t->m, call)) == LOCKED_NOWAIT)
        return conflict(t, call, UNDO_NOWAIT);
    row_line_join(t, call, row);
    return WAITS;
}

/* The refusal tells the rules what the statement would have set, so `next` needs a value. See table_return_number(). */
static enum outcome refuse(struct table *t, struct table *seen, uint16_t call)
{
    if (table_take_number(t, call))
        table_refuse(seen, call);
    return SERVED;
}

static bool is_untouched(const struct m *m, uint16_t call)
{
    return transaction_of_call(m, call) == NULL && !(m->calls[call].flags & CALL_BLOCKED);
}

/* --- insert ------------------------------------------------------------------------------------------------ */

static enum outcome update_instead(struct table *t, struct view *v, uint16_t call, uint32_t row)
{
    bool fits;
    upsert_choose(t, call, REQ_UPDATE);
    if (!table_takes(&v->present, call, row, &fits))
        return SERVED;
    row_lock(t, transaction_of_call(t->m, call), row);
    return fits ? run_on_row(t, &v->present, call, row) : refuse(t, &v->present, call);
}

static enum outcome serve_insert(struct table *t, struct view *v, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    const struct transaction *x = transaction_of_call(t->m, call);
    if (!table_take_number(t, call))
        return SERVED;
    uint32_t row = k->reg;
    bool exists = v->present_m.rows[row].exists, admitted = true;
    if (!(k->flags & CALL_CHECKED) && !table_admits(&v->old, call, &admitted))
        return SERVED;
    if (!admitted && !statement_of(t, k)->upsert)
        return is_untouched(t->m, call) ? UNTOUCHED : refuse(t, &v->present, call);
    if (row_is_busy(t->m, call, row) && !insert_passes_lock(t->m, call, row)) {
        if (row_is_settled(t->m, row))
            row_meet(t->m, call, row);
        return meet_lock(t, call, row);
    }
    if (is_untouched(t->m, call))
        return UNTOUCHED;
    if (is_repeatable(t->m, x) && !transaction_has_changed(t->m, x, row) &&
        (exists ? row_has_changed(t->m, x->begin, row) : row_was_met(t->m, call, row)))
        return conflict(t, call, UNDO_CHANGED);
    if (exists && statement_of(t, k)->upsert && !(k->flags & CALL_CHECKED))
        return update_instead(t, v, call, row);
    if (exists || !admitted || session_is_gone(t->m, call))
        return refuse(t, &v->present, call);
    return run_on_row(t, &v->present, call, row);
}

/* --- update, delete, and read for update --------------------------------------------------------------------- */

/* *found is 1 + the row, or 0. False: the run is over. */
static bool next_row(struct view *v, uint16_t call, uint32_t *found)
{
    const struct m *m = &v->old_m;
    const struct call *k = &m->calls[call];
    if (k->flags & (CALL_BLOCKED | CALL_CHECKED)) {
        uint32_t row = (uint32_t)(k->flags & CALL_BLOCKED ? line_place(m, call)->v : k->arg[ARG_FOUND]);
        *found = row_is_passed(m, call, row) ? 0 : row + 1;
        if (*found != 0 || k->flags & CALL_CHECKED)
            return true;
    }
    return table_find(&v->old, call, found);
}

/* An update evaluates `next` before it waits, and again if the row has changed. A statement that skips locked rows
 * evaluates it only once it has its row. */
static enum outcome try_row(struct table *t, struct view *v, uint16_t call, uint32_t row)
{
    struct m *m = t->m;
    bool fits = true;
    if (instr_locked_mode(call_step(m, call)) != LOCKED_SKIP && !table_take_number(t, call))
        return SERVED;
    if (row_is_outdated(m, call, row))
        return conflict(t, call, UNDO_CHANGED);
    if (!v->present_m.rows[row].exists || row_is_replaced(m, call, row))
        return GOES_ON;
    if (row_is_busy(m, call, row))
        return meet_lock(t, call, row);
    if (is_untouched(m, call))
        return UNTOUCHED;
    if (row_has_changed(m, call, row)) {
        if (!(m->calls[call].flags & CALL_CHECKED) && !table_takes(&v->present, call, row, &fits))
            return SERVED;
        table_forget_number(t, call);
        row_change_seen(m, call, row);
        row_lock(t, transaction_of_call(m, call), row);
    }
    return fits ? run_on_row(t, &v->present, call, row) : GOES_ON;
}

void table_forget_row(const struct table *t, uint16_t call)
{
    struct call *k = &t->m->calls[call];
    table_forget_number(t, call);
    if (!statement_of(t, k)->all)
        return;
    k->arg[ARG_SPEAKS] = -1;
    k->arg[ARG_TOKEN] = 0;
    for (uint32_t i = 0; i < statement_of(t, k)->captures.n; i++)
        captured(t->m, call)[i].version = 0;
}

static enum outcome end_of_rows(struct table *t, struct view *v, uint16_t call)
{
    struct transaction *x = transaction_of_call(t->m, call);
    uint64_t changed = 0;
    for (uint32_t i = snapshot_changes(t->m, call); x != NULL && i < x->changes; i++)
        changed |= row_bit((uint32_t)t->m->calls[x->log[i]].arg[ARG_FOUND]);
    t->m->calls[call].reply[REPLY_ROWS] = (int64_t)changed;
    if (changed == 0)
        refuse(t, &v->old, call);
    if (x != NULL && x->phase == TRANSACTION_ALONE)
        transaction_end_alone(t, x);
    else if (changed != 0)
        call_answer(t->m, call, ANS_OK);
    return SERVED;
}

static enum outcome serve_rows(struct table *t, struct view *v, uint16_t call)
{
    for (uint32_t round = 0;; round++) {
        uint32_t found;
        ASSERT(round <= t->plan->rows);
        if (!next_row(v, call, &found))
            return SERVED;
        if (found == 0)
            return is_untouched(t->m, call) ? UNTOUCHED : end_of_rows(t, v, call);
        enum outcome outcome = try_row(t, v, call, found - 1);
        if (outcome != GOES_ON)
            return outcome;
        row_pass(t->m, call, found - 1);
        table_forget_row(t, call);
    }
}

/* --- a statement ------------------------------------------------------------------------------------------- */

bool statement_serve(struct table *t, uint16_t call)
{
    struct m *m = t->m;
    const struct call *k = &m->calls[call];
    const struct transaction *x = transaction_of_call(m, call);
    struct view v;
    if (is_repeatable(m, x) && !snapshot_is_taken(m, x->begin))
        snapshot_take(t, x->begin);
    if (k->kind == REQ_GET && instr_locked_mode(call_step(m, call)) == LOCKED_DEFAULT) {
        if (x == NULL)
            return false;
        view_open(&v, t, call);
        table_read(&v.old, call);
        return true;
    }
    if (!(k->flags & CALL_BLOCKED) && (x == NULL || x->phase != TRANSACTION_ALONE))
        snapshot_take(t, call);
    if (x == NULL && statement_of(t, k)->all && !transaction_begin_alone(t, call))
        return true;
    upsert_choose(t, call, REQ_INSERT);
    view_open(&v, t, call);
    enum outcome outcome = k->kind == REQ_INSERT ? serve_insert(t, &v, call) : serve_rows(t, &v, call);
    if (outcome != WAITS && !sim_interrupted(m->s)) {
        row_line_leave(m, call);
        snapshot_drop(m, call);
    }
    return outcome != UNTOUCHED;
}
