/* SPDX-License-Identifier: MIT
 *
 * row_lock.c - the exclusive row locks of transactions, and the FIFO queue (the *line*) of statements that wait for a
 * row.
 *
 * A lock is a bit in its transaction's `locks`. A line has no list: each waiting call has CALL_BLOCKED, and stores the
 * row and its own position in line_place(). A waiter looks for a deadlock once, after DEADLOCK_CHECK_NS, and fails
 * after the server's `lock-wait`. transaction.h declares the functions.
 *
 *  1. On each server or replica, at most one transaction has a row locked.
 *  2. The positions in a line are 0, 1, 2 ... without a gap.
 *  3. Only an insert overtakes, if its row exists and the locker has not changed it: see insert_passes_lock().
 */
#include "model/tables/snapshot.h"
#include "model/world/call.h"

static const struct transaction *locker_of(const struct m *m, uint32_t row)
{
    ASSERT(row < m->p->n_rows);
    for (const struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->locks & row_bit(row) && service_is_here(m, x->service))
            return x;
    return NULL;
}

static bool waits_for(const struct m *m, uint32_t call, uint32_t row)
{
    return m->calls[call].flags & CALL_BLOCKED && line_place(m, call)->v == row &&
           service_is_here(m, m->calls[call].service);
}

static uint16_t first_in_line(const struct m *m, uint32_t row)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (waits_for(m, i, row) && line_place(m, i)->version == 0)
            return (uint16_t)i;
    return NONE16;
}

bool row_is_busy(const struct m *m, uint16_t call, uint32_t row)
{
    const struct transaction *locker = locker_of(m, row);
    if (locker != NULL)
        return locker->call != call;
    uint16_t first = first_in_line(m, row);
    return first != NONE16 && first != call;
}

bool row_is_skipped(const struct m *m, uint16_t call, uint32_t row)
{
    return row_is_passed(m, call, row) ||
           (instr_locked_mode(call_step(m, call)) == LOCKED_SKIP && row_is_busy(m, call, row) &&
            !is_repeatable(m, transaction_of_call(m, call))); /* `repeatable` first tests if the row has changed */
}

bool row_is_settled(const struct m *m, uint32_t row)
{
    const struct transaction *locker = locker_of(m, row);
    return m->rows[row].exists && (locker == NULL || !transaction_has_changed(m, locker, row));
}

bool insert_passes_lock(const struct m *m, uint16_t call, uint32_t row)
{
    const struct call *k = &m->calls[call];
    return k->kind == REQ_INSERT && !(k->flags & CALL_CHECKED) &&
           !m->p->statements[call_step(m, call)->statement].upsert && row_is_settled(m, row);
}

/* --- locks --------------------------------------------------------------------------------------------- */

void row_lock(struct table *t, struct transaction *x, uint32_t row)
{
    struct value of = row_name(t, row);
    if (x == NULL || x->locks & row_bit(row))
        return;
    ASSERT(locker_of(t->m, row) == NULL);
    x->locks |= row_bit(row);
    data_record(t->m, t->process, t->plan->name, V_LOCKS, client_name(t->m, x->client), &of, 1,
                t->m->calls[x->call].line);
}

bool row_becomes_job(struct table *t, struct transaction *x, uint32_t row)
{
    if (x == NULL || x->phase == TRANSACTION_ALONE || x->jobs & row_bit(row))
        return false;
    ASSERT(x->locks & row_bit(row));
    if (!is_locked_queue(t->plan) || !t->m->rows[row].exists ||
        judge_is_done(t->m->p, t->plan, column_before(t, row, t->plan->state)))
        return false;
    x->jobs |= row_bit(row);
    table_change_holder(t, &t->m->calls[x->call], row, CHANGE_GRANT);
    return true;
}

static uint16_t first_to_pass(const struct m *m, uint32_t row)
{
    uint16_t first = NONE16;
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (waits_for(m, i, row) && insert_passes_lock(m, (uint16_t)i, row) &&
            (first == NONE16 || line_place(m, i)->version < line_place(m, first)->version))
            first = (uint16_t)i;
    return first;
}

/* Wakes the next waiter. It keeps its place until it has been served, so that nobody overtakes it. */
static void wake_next_waiter(struct m *m, uint32_t row)
{
    uint16_t call = locker_of(m, row) == NULL ? first_in_line(m, row) : first_to_pass(m, row);
    if (call == NONE16 || m->calls[call].serving)
        return;
    struct call *k = &m->calls[call];
    timer_stop(m, &k->wait_timer);
    k->serving++;
    sim_soon(m->s, m->p->services[k->service].thread, T_SERVE, call, TIMER_KEEPS);
}

void rows_unlock(struct m *m, struct transaction *x)
{
    ASSERT((x->jobs & ~x->locks) == 0);
    for (uint32_t row = 0; x->locks != 0; row++) {
        if (!(x->locks & row_bit(row)))
            continue;
        struct table t = table_of(m, table_service_here(m, m->p->rows[row].table));
        if (x->jobs & row_bit(row) && m->rows[row].held)
            table_change_holder(&t, &m->calls[x->begin], row, CHANGE_END);
        x->locks &= ~row_bit(row);
        wake_next_waiter(m, row);
        if (t.plan->expiry != 0)
            expiry_update(&t);
    }
}

/* --- the line ------------------------------------------------------------------------------------------ */

void row_line_join(struct table *t, uint16_t call, uint32_t row)
{
    struct m *m = t->m;
    struct call *k = &m->calls[call];
    const struct transaction *locker = locker_of(m, row);
    ASSERT(row_is_busy(m, call, row));
    row_line_leave(m, call);
    line_place(m, call)->v = row;
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        line_place(m, call)->version += waits_for(m, i, row);
    k->flags |= CALL_BLOCKED;
    uint16_t other = locker != NULL ? locker->client : m->calls[first_in_line(m, row)].client;
    struct value f[V_BLOCKS_FIELDS] = {
        [BLOCKS_OF] = row_name(t, row), [BLOCKS_BEHIND] = value_name(client_name(m, other))};
    data_record(m, t->process, t->plan->name, V_BLOCKS, client_name(m, k->client), f, V_BLOCKS_FIELDS, k->line);
    if (lock_wait(m, k) > DEADLOCK_CHECK_NS)
        k->wait_timer = transaction_timer(m, k->service, T_DEADLOCK, call, DEADLOCK_CHECK_NS);
    else
        k->wait_timer = transaction_timer(m, k->service, T_LOCK_WAIT, call, lock_wait(m, k));
    call_answer(m, call, ANS_QUEUED);
}

/* Restarts the client's request timeout. Otherwise a lost answer would leave the client waiting for ever. */
static void stop_waiting(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    ASSERT(k->flags & CALL_BLOCKED);
    k->flags &= (uint8_t)~CALL_BLOCKED;
    connections_used(m, k);
    *line_place(m, call) = (struct cell_value){0};
    if (k->answer == ANS_QUEUED) { /* a late copy of the request finds its connection closed */
        k->answer = ANS_REFUSED;
        k->reply[REPLY_ERROR] = ERR_UNREACHABLE;
    }
    if (k->waiting && k->timer == NONE32 && call_step(m, call)->within <= 0)
        client_call_timer(m, k->client, call, REQUEST_TIMEOUT_NS, TIMER_KEEPS);
}

void row_line_leave(struct m *m, uint16_t call)
{
    const struct cell_value place = *line_place(m, call);
    if (!(m->calls[call].flags & CALL_BLOCKED))
        return;
    timer_stop(m, &m->calls[call].wait_timer);
    stop_waiting(m, call);
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (waits_for(m, i, (uint32_t)place.v) && line_place(m, i)->version > place.version)
            line_place(m, i)->version--;
    wake_next_waiter(m, (uint32_t)place.v);
}

void row_lines_crashed(struct m *m, uint16_t service)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (m->calls[i].flags & CALL_BLOCKED && m->calls[i].service == service)
            stop_waiting(m, (uint16_t)i);
}

void row_line_timer(struct m *m, const struct timer *t)
{
    uint16_t call = (uint16_t)t->subject;
    struct call *k = &m->calls[call];
    ASSERT(k->flags & CALL_BLOCKED);
    k->wait_timer = NONE32;
    if (t->kind == T_LOCK_WAIT)
        transaction_conflict(m, call, UNDO_LOCK_WAIT);
    else if (waits_for_itself(m, call))
        transaction_conflict(m, call, UNDO_DEADLOCK);
    else if (lock_wait(m, k) != NS_NEVER)
        k->wait_timer = transaction_timer(m, k->service, T_LOCK_WAIT, call, lock_wait(m, k) - DEADLOCK_CHECK_NS);
}
