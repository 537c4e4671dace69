/* SPDX-License-Identifier: MIT
 *
 * transaction.c - how a transaction begins, commits and is undone on its server: see transaction.h.
 *
 *     FREE --begin--> OPEN --the commit arrives--> COMMITTING --disk sync, apply the log--> FREE
 *
 * A rollback, a conflict, a lost connection or the idle timeout undoes an open transaction. Only a crash undoes a
 * committing one. To undo is to drop the log and the row locks, because the tables have not changed yet. Each call that
 * a transaction refers to is *pinned* (CALL_PINNED), so that its slot is not reused.
 */
#include "model/tables/transaction.h"

#include "model/tables/snapshot.h"
#include "model/world/call.h"

struct transaction *transaction_of_call(const struct m *m, uint16_t call)
{
    for (struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->phase != TRANSACTION_FREE && x->call == call)
            return x;
    return NULL;
}

struct transaction *transaction_of_client(const struct m *m, uint16_t client)
{
    uint16_t start = sim_start_count(m->s, client_process(m, client));
    for (struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->phase != TRANSACTION_FREE && x->client == client && x->start == start && !x->left)
            return x;
    return NULL;
}

struct transaction *transaction_of_waiter(const struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    if (!step_watches(m->p, call_step(m, call)))
        return transaction_of_call(m, call);
    struct transaction *x = transaction_of_client(m, k->client);
    return x != NULL && server_of(m->p, x->service) == server_of(m->p, k->service) ? x : NULL;
}

bool transaction_has_changed(const struct m *m, const struct transaction *x, uint32_t row)
{
    for (uint32_t i = 0; i < x->changes; i++)
        if (m->calls[x->log[i]].arg[ARG_FOUND] == row)
            return true;
    return false;
}

static uint16_t id_of(const struct m *m, const struct transaction *x) { return (uint16_t)(x - m->transactions); }

uint32_t transaction_timer(struct m *m, uint16_t service, enum timer_kind kind, int64_t subject, ns after)
{
    uint16_t thread = m->p->services[service].thread;
    ASSERT(after >= 0);
    if (after == NS_NEVER)
        return NONE32;
    return timer_set(m->s, &(struct timer){.thread = thread,
                                           .clock = CLOCK_BOOTTIME,
                                           .flags = TIMER_KEEPS,
                                           .kind = (uint16_t)kind,
                                           .subject = subject,
                                           .deadline = thread_clock(m->s, thread, CLOCK_BOOTTIME) + after});
}

static void await_statement(struct m *m, struct transaction *x)
{
    ASSERT(x->phase == TRANSACTION_OPEN && x->idle_timer == NONE32);
    ns idle = m->p->servers[server_of(m->p, x->service)].idle;
    x->idle_timer = transaction_timer(m, x->service, T_IDLE, id_of(m, x), idle);
}

static void tell(struct m *m, const struct transaction *x, uint16_t verb, struct value field)
{
    ASSERT(verb_table[verb].fields == 1);
    data_record(m, service_process(m, x->service), service_name(m, x->service), verb, client_name(m, x->client), &field,
                1, m->calls[x->begin].line);
}

/* --- the end ------------------------------------------------------------------------------------------- */

static void unpin(struct m *m, uint16_t call)
{
    ASSERT(m->calls[call].flags & CALL_PINNED);
    m->calls[call].flags &= (uint8_t)~CALL_PINNED;
}

static void finish(struct m *m, struct transaction *x)
{
    ASSERT(x->phase != TRANSACTION_FREE);
    rows_unlock(m, x);
    timer_stop(m, &x->idle_timer);
    connection_close(m, CONNECTION_TRANSACTION, id_of(m, x));
    unpin(m, x->begin);
    if (x->call != NONE16 && x->call != x->begin)
        unpin(m, x->call);
    for (uint32_t i = 0; i < x->changes; i++)
        unpin(m, x->log[i]);
    *x = (struct transaction){0};
}

void transaction_refuse(struct m *m, uint16_t call, enum error e)
{
    struct call *k = &m->calls[call];
    ASSERT(e == ERR_CONFLICT || e == ERR_UNREACHABLE || e == ERR_READ_ONLY);
    if (m->p->n_transactions > 0) {
        row_line_leave(m, call);
        snapshot_drop(m, call);
    }
    struct value f[V_REFUSES_FIELDS] = {[REFUSES_VALUE] = value_name(m->p->error_name[e]),
                                        [REFUSES_OF] = value_name(k->reg != NONE16 ? m->p->rows[k->reg].name : NONE16)};
    data_record(m, service_process(m, k->service), service_name(m, k->service), V_REFUSES, client_name(m, k->client), f,
                V_REFUSES_FIELDS, k->line);
    k->reply[REPLY_ERROR] = e;
    call_answer(m, call, ANS_REFUSED);
}

static void undo(struct m *m, struct transaction *x, enum undo why)
{
    ASSERT(x->phase != TRANSACTION_COMMITTING || why == UNDO_CRASH);
    tell(m, x, V_UNDOES, value_name(m->p->why_undone[why]));
    if (x->call != NONE16)
        row_line_leave(m, x->call);
    finish(m, x);
}

void transaction_conflict(struct m *m, uint16_t call, enum undo why)
{
    struct transaction *x = transaction_of_waiter(m, call);
    if (why == UNDO_DEADLOCK && m->p->ran != NULL)
        m->p->ran[ran_mishaps(m->p)] |= MISHAP_DEADLOCK;
    transaction_refuse(m, call, ERR_CONFLICT);
    if (x != NULL)
        undo(m, x, why);
}

void transaction_lost(struct m *m, uint16_t id, enum connection_end why)
{
    struct transaction *x = &m->transactions[id];
    ASSERT(why != END_SERVER_CRASH); /* transactions_crashed() comes first */
    undo(m, x, why == END_KEEPALIVE ? UNDO_KEEPALIVE : x->left && why != END_RESET ? UNDO_ROLLBACK : UNDO_DISCONNECT);
}

/* The sender's open transaction on the server of this call; NULL: none. */
static struct transaction *open_beside(const struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    struct transaction *x = k->waiting ? transaction_of_client(m, k->client) : NULL;
    bool there = x != NULL && server_of(m->p, x->service) == server_of(m->p, k->service);
    return there && x->phase == TRANSACTION_OPEN ? x : NULL;
}

void transaction_blocks(struct m *m, uint16_t call)
{
    struct transaction *x = open_beside(m, call);
    if (x != NULL)
        timer_stop(m, &x->idle_timer);
}

void transaction_unblocks(struct m *m, uint16_t call)
{
    struct transaction *x = open_beside(m, call);
    if (x == NULL || x->idle_timer != NONE32)
        return;
    if (x->call == NONE16 || !(m->calls[x->call].serving || m->calls[x->call].flags & CALL_BLOCKED))
        await_statement(m, x);
}

void transaction_idle(struct m *m, const struct timer *t)
{
    struct transaction *x = &m->transactions[t->subject];
    x->idle_timer = NONE32;
    undo(m, x, UNDO_IDLE);
}

void transactions_crashed(struct m *m, uint16_t service)
{
    row_lines_crashed(m, service);
    for (struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++) {
        if (x->phase == TRANSACTION_FREE || server_of(m->p, x->service) != server_of(m->p, service))
            continue;
        if (x->service == service)
            x->idle_timer = NONE32; /* the crash has cancelled the timer */
        undo(m, x, UNDO_CRASH);
    }
}

/* --- begin and commit ---------------------------------------------------------------------------------- */

/* If no slot is free, fails the run and returns NULL. */
static struct transaction *open_transaction(struct table *t, uint16_t call)
{
    struct m *m = t->m;
    struct call *k = &m->calls[call];
    struct transaction *x = m->transactions, *end = x + m->p->n_transactions;
    while (x < end && x->phase != TRANSACTION_FREE)
        x++;
    if (x == end) {
        table_broken(t, call, FAIL_TRANSACTIONS);
        return NULL;
    }
    *x = (struct transaction){.began = server_wall(t),
                              .idle_timer = NONE32,
                              .client = k->client,
                              .start = k->start,
                              .service = k->service,
                              .begin = call,
                              .call = NONE16,
                              .phase = TRANSACTION_OPEN};
    k->flags |= CALL_PINNED;
    return x;
}

static void begin(struct table *t, uint16_t call)
{
    struct m *m = t->m;
    const struct call *k = &m->calls[call];
    if (!k->waiting)
        return; /* the client has given up, so a rollback would follow at once */
    ASSERT(transaction_of_client(m, k->client) == NULL);
    struct transaction *x = open_transaction(t, call);
    if (x == NULL)
        return;
    connection_open(m, k, CONNECTION_TRANSACTION, id_of(m, x));
    await_statement(m, x);
    call_answer(m, call, ANS_OK);
}

/* Applies one logged change. `granted` has the rows that the transaction has claimed so far: its later changes to those
 * rows are made under the new grants. */
static void apply(struct m *m, struct transaction *x, uint16_t entry, uint64_t *granted)
{
    struct call *k = &m->calls[entry];
    struct table t = table_of(m, k->service);
    uint32_t row = (uint32_t)k->arg[ARG_FOUND];
    ASSERT(x->locks & row_bit(row));
    if ((*granted | x->jobs) & row_bit(row)) {
        k->arg[ARG_SPEAKS] = x->client;
        k->arg[ARG_TOKEN] = m->rows[row].token;
    }
    if (table_row_is_gone(&t, entry, row))
        return; /* the row was deleted when its session ended */
    table_change(&t, entry, row);
    if (k->reply[REPLY_CHANGE] == CHANGE_GRANT)
        *granted |= row_bit(row);
    if (k->reply[REPLY_CHANGE] == CHANGE_END || k->reply[REPLY_CHANGE] == CHANGE_FINISH) {
        *granted &= ~row_bit(row);
        x->jobs &= ~row_bit(row);
    }
}

static void commit(struct table *t, struct transaction *x)
{
    struct m *m = t->m;
    uint16_t call = x->call;
    uint64_t granted = 0;
    ASSERT(x->phase == TRANSACTION_COMMITTING || x->phase == TRANSACTION_ALONE);
    if (!sim_before(m->s, t->thread, t->plan->name, V_APPLIES, client_name(m, x->client)))
        return;
    if (x->phase == TRANSACTION_FREE) { /* a fault at this point has crashed another table of the server */
        transaction_refuse(m, call, ERR_UNREACHABLE);
        return;
    }
    tell(m, x, V_APPLIES, value_int(x->changes));
    for (uint32_t i = 0; i < x->changes; i++)
        apply(m, x, x->log[i], &granted);
    finish(m, x);
    m->calls[call].reply[REPLY_JOBS] = (int64_t)granted;
    call_answer(m, call, ANS_OK);
}

bool transaction_begin_alone(struct table *t, uint16_t call)
{
    struct transaction *x = open_transaction(t, call);
    if (x == NULL)
        return false;
    x->phase = TRANSACTION_ALONE;
    x->call = call;
    x->left = 1; /* its client is in no block */
    return true;
}

void transaction_end_alone(struct table *t, struct transaction *x)
{
    ASSERT(x->phase == TRANSACTION_ALONE);
    if (x->changes == 0)
        finish(t->m, x);
    else
        commit(t, x);
}

/* --- requests ------------------------------------------------------------------------------------------ */

/* A thread has one connection to a server, so its rollback comes before its next request. */
static void hear_rollback(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    for (struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->phase == TRANSACTION_OPEN && x->left && x->call != call && x->client == k->client &&
            x->start == k->start && server_of(m->p, x->service) == server_of(m->p, k->service))
            undo(m, x, UNDO_ROLLBACK);
}

bool transaction_arrived(struct m *m, uint16_t call)
{
    struct transaction *x = transaction_of_call(m, call);
    bool commits = x != NULL && m->calls[call].kind == REQ_COMMIT;
    hear_rollback(m, call);
    if (!step_joins_transaction(m->p, call_step(m, call))) {
        transaction_unblocks(m, call);
        return false;
    }
    if (x != NULL)
        timer_stop(m, &x->idle_timer);
    if (commits) { /* from here on, losing the client does not undo the transaction */
        x->phase = TRANSACTION_COMMITTING;
        connection_close(m, CONNECTION_TRANSACTION, id_of(m, x));
    }
    call_serve_later(m, call, commits && x->changes > 0);
    return true;
}

bool transaction_serve(struct table *t, uint16_t call)
{
    struct m *m = t->m;
    const struct call *k = &m->calls[call];
    struct transaction *x = transaction_of_call(m, call);
    if (!step_joins_transaction(m->p, call_step(m, call)))
        return statement_serve(t, call);
    if (k->kind == REQ_BEGIN)
        begin(t, call);
    else if (x == NULL)
        transaction_refuse(m, call, ERR_UNREACHABLE);
    else if (k->kind == REQ_COMMIT)
        commit(t, x);
    else if (statement_serve(t, call) && x->phase == TRANSACTION_OPEN && !(k->flags & CALL_BLOCKED))
        await_statement(m, x);
    return true;
}

/* The client is not hashed, because the call `begin` identifies it. */
void transactions_digest(const struct m *m, struct hasher *h)
{
    for (const struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++) {
        if (x->phase == TRANSACTION_FREE)
            continue;
        hash_word(h, (uint64_t)id_of(m, x) << 32 | x->changes << 16 | x->left << 8 | x->phase);
        hash_word(h, m->p->sim->clocks_are_read & 1u << CLOCK_WALL ? (uint64_t)x->began : 0);
        hash_word(h, x->locks);
        hash_word(h, x->jobs);
        hash_word(h, digest_call_name(m, x->begin));
        hash_word(h, digest_call_name(m, x->call));
        for (uint32_t i = 0; i < x->changes; i++)
            hash_word(h, digest_call_name(m, x->log[i]));
    }
}
