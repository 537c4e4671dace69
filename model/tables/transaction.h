/* SPDX-License-Identifier: MIT
 *
 * transaction.h - transactions and row locks.
 *
 *  1. The tables hold only what is committed. A transaction keeps a log of its changes, and its commit applies the
 *     whole log in one event. So rules, backups and other clients never see half of it.
 *  2. A statement runs on a view: a snapshot of the tables, with its transaction's log on top. See snapshot.h.
 *  3. Log entries, snapshots and waiting statements are calls that keep their slots, so they are in the state digest.
 *  4. A rollback has no answer, and TCP repeats it. The server hears of it as soon as the link is open.
 *  5. `update all` and `delete all` outside a block are a transaction alone. It has no connection, and commits itself.
 *
 * Source: the PostgreSQL manual, "Transaction Isolation" and "Explicit Locking".
 */
#ifndef FENCEPOST_MODEL_TRANSACTION_H
#define FENCEPOST_MODEL_TRANSACTION_H

#include "model/tables/connection.h"

#define CHANGES_MAX 64
#define DEADLOCK_CHECK_NS NS_PER_S /* PostgreSQL's deadlock_timeout */

enum transaction_phase { TRANSACTION_FREE, TRANSACTION_OPEN, TRANSACTION_COMMITTING, TRANSACTION_ALONE };

struct transaction {
    ns began;       /* on the server's wall clock */
    uint64_t locks; /* a bit a row */
    uint64_t jobs;  /* the locked rows that are its jobs, by `as queue locked` */
    uint32_t idle_timer;
    uint16_t client, start;
    uint16_t service; /* the table whose thread runs the idle timer and records the events */
    uint16_t begin;   /* the call that began it; it carries the snapshot */
    uint16_t call;    /* the latest statement, or the commit; NONE16 */
    uint16_t phase;   /* enum transaction_phase */
    uint32_t left;    /* 1: the client has left the block */
    uint32_t changes;
    uint16_t log[CHANGES_MAX];
};
static_assert(sizeof(struct transaction) == 48 + 2 * CHANGES_MAX, "struct transaction has no padding");

struct table;

static inline uint64_t row_bit(uint32_t row) { return UINT64_C(1) << row; }
static inline const struct instr *call_step(const struct m *m, uint16_t call)
{
    return &m->p->code[m->calls[call].arg[ARG_INSTR]];
}

static inline bool is_repeatable(const struct m *m, const struct transaction *x)
{
    return x != NULL && x->phase != TRANSACTION_ALONE && instr_begin_mode(call_step(m, x->begin)) == BEGIN_REPEATABLE;
}

static inline ns lock_wait(const struct m *m, const struct call *k)
{
    return m->p->servers[server_of(m->p, k->service)].lock_wait;
}

/* How many values a call needs at the end of captured(): for its place in a row's wait queue, and for a snapshot. */
static inline uint32_t transaction_carry(const struct model_plan *p)
{
    return p->n_transactions == 0 ? 0 : 2 + p->n_rows + (p->snapshots ? p->n_cells : 0);
}
/* .v is the row that the call waits for; .version counts the calls before it. */
static inline struct cell_value *line_place(const struct m *m, uint32_t call)
{
    return captured(m, call) + m->carry - transaction_carry(m->p);
}

/* --- transaction.c: begin, commit and undo, on the server --- */

struct transaction *transaction_of_call(const struct m *m, uint16_t call);     /* NULL: it has none */
struct transaction *transaction_of_client(const struct m *m, uint16_t client); /* whose block it is in, or NULL */
struct transaction *transaction_of_waiter(const struct m *m, uint16_t call);   /* also around a `blocking` wait */
bool transaction_arrived(struct m *m, uint16_t call); /* these two return false if the call is left to table.c */
bool transaction_serve(struct table *t, uint16_t call);
bool transaction_has_changed(const struct m *m, const struct transaction *x, uint32_t row);
bool transaction_begin_alone(struct table *t, uint16_t call);       /* false: the run is over */
void transaction_end_alone(struct table *t, struct transaction *x); /* if it has changed a row, this answers it */
void transaction_refuse(struct m *m, uint16_t call, enum error e);
void transaction_conflict(struct m *m, uint16_t call, enum undo why); /* also undoes the call's transaction */
void transaction_lost(struct m *m, uint16_t id, enum connection_end why);
void transaction_blocks(struct m *m, uint16_t call);   /* a `blocking` watch waits, so its client is not idle */
void transaction_unblocks(struct m *m, uint16_t call); /* the sender's `blocking` wait is over */
void transaction_idle(struct m *m, const struct timer *t);
void transactions_crashed(struct m *m, uint16_t service);
void transactions_digest(const struct m *m, struct hasher *h);
uint32_t transaction_timer(struct m *m, uint16_t service, enum timer_kind kind, int64_t subject, ns after);

/* --- snapshot.c and transaction_statement.c --- */

bool row_in_transaction(const struct m *m, uint32_t row); /* a transaction has it locked, or a snapshot has it */
bool statement_serve(struct table *t, uint16_t call);     /* false: no lock or transaction concerns it */

/* --- deadlock.c --- */

bool waits_for_itself(const struct m *m, uint16_t call); /* the call is blocked, or a `blocking` wait */

/* --- row_lock.c --- */

/* another transaction holds the row's lock, or another call has waited longer for it */
bool row_is_busy(const struct m *m, uint16_t call, uint32_t row);
bool row_is_skipped(const struct m *m, uint16_t call, uint32_t row);
bool row_is_settled(const struct m *m, uint32_t row); /* it is there, and no transaction is changing it */
bool insert_passes_lock(const struct m *m, uint16_t call, uint32_t row);    /* that is all that the call asks */
void row_lock(struct table *t, struct transaction *x, uint32_t row);        /* these two do nothing if x is NULL */
bool row_becomes_job(struct table *t, struct transaction *x, uint32_t row); /* by `as queue locked` */
void rows_unlock(struct m *m, struct transaction *x);
void row_line_join(struct table *t, uint16_t call, uint32_t row);
void row_line_leave(struct m *m, uint16_t call); /* it need not be in a line */
void row_line_timer(struct m *m, const struct timer *t);
void row_lines_crashed(struct m *m, uint16_t service);

#endif
