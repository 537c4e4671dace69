/* SPDX-License-Identifier: MIT
 *
 * table_part.h - the server side of a table, for the files that serve statements. table.h has the basic terms.
 *
 *     table_check() finds the row -> table_prepare() computes its new values -> table_change() stores them
 *
 * The server evaluates a statement's expressions. The parts that only the client knows, such as its variables, are
 * evaluated at sending, and travel with the call as *captures* (EX_CAPTURE, captured()). The new row travels back in
 * carried_row().
 *
 * "The run is over" below means that the scenario has an error, such as a division by zero. The function has then
 * failed the run, and the caller only has to return.
 */
#ifndef FENCEPOST_MODEL_TABLE_PART_H
#define FENCEPOST_MODEL_TABLE_PART_H

#include "model/queries/expr.h"
#include "model/tables/table.h"
#include "model/world/backup.h"

struct table {
    struct m *m;
    const struct table_plan *plan;
    uint16_t table, service, thread, process;
};

static inline struct table table_of(struct m *m, uint16_t service)
{
    struct table t;
    t.m = m;
    t.service = service;
    t.table = m->p->services[service].table;
    t.plan = &m->p->tables[t.table];
    t.thread = m->p->services[service].thread;
    t.process = service_process(m, service);
    return t;
}

static inline const struct instr *instr_of(const struct table *t, const struct call *k)
{
    return &t->m->p->code[k->arg[ARG_INSTR]];
}

static inline const struct statement_plan *statement_of(const struct table *t, const struct call *k)
{
    return &t->m->p->statements[instr_of(t, k)->statement];
}

static inline ns server_wall(const struct table *t) { return thread_clock(t->m->s, t->thread, CLOCK_WALL); }

static inline uint32_t first_cell(const struct table *t, uint32_t row) { return cell_at(t->m->p, row, 0); }

static inline struct value row_token(const struct m *m, uint32_t row)
{
    return m->rows[row].granted ? row_grant(m, row) : value_none();
}

static inline struct value column_before(const struct table *t, uint32_t row, uint16_t column)
{
    if (column == NONE16 || !t->m->rows[row].exists)
        return value_none();
    const struct cell_state *cell = &t->m->cells[first_cell(t, row) + column];
    return (struct value){cell->v, cell->tag};
}

static inline struct value row_name(const struct table *t, uint32_t row) { return value_name(t->m->p->rows[row].name); }

/* --- table_find.c --- */

bool table_evaluate(const struct table *t, uint16_t call, uint32_t row, uint32_t expr, struct value *out,
                    enum model_failure *failure);
/* The statement is an error of the scenario: this ends the run, and returns false. */
bool table_broken(const struct table *t, uint16_t call, enum model_failure failure);
/* Sets *yes if the row exists (for an insert: does not) and matches the WHERE. Returns false and sets *failure if the
 * WHERE cannot be evaluated. */
bool table_would_take(const struct table *t, uint16_t call, uint32_t row, bool *yes, enum model_failure *failure);
/* As table_would_take(), but an error also ends the run. */
bool table_takes(const struct table *t, uint16_t call, uint32_t row, bool *yes);
/* Whether the WHERE of an insert holds, be the row there or not. False: the run is over. */
bool table_admits(const struct table *t, uint16_t call, bool *yes);
/* The row that a statement is about: 1 + its index; 0: none matches. False: the run is over. */
bool table_find(const struct table *t, uint16_t call, uint32_t *found);
/* The order in which `first` takes rows. */
bool table_comes_before(const struct table *t, uint16_t call, uint32_t row, uint32_t other);
/* Evaluates the expression of a read that asks for a value and not for a row. False: the run is over. */
bool table_value(const struct table *t, uint16_t call, struct value *out);
/* Puts the row as the statement leaves it into carried_row(). The versions that it is based on stay there. */
bool table_work_out(const struct table *t, uint16_t call, uint32_t row, enum model_failure *failure);
/* 1 + the row that a statement would change now; 0: no row, or it cannot be worked out. */
uint32_t table_early_row(const struct table *t, uint16_t call);

/* --- table_change.c --- */

/* Updates, inserts or deletes the row, and answers the call. */
void table_duplicated(struct m *m, uint16_t call); /* `duplicate clears` */
void table_apply(struct table *t, uint16_t call, uint32_t row);
/* The two halves of table_apply(), without the answer. A transaction defers the second to its commit. Both return false
 * if they did not complete. */
bool table_prepare(struct table *t, uint16_t call, uint32_t row);
bool table_change(struct table *t, uint16_t call, uint32_t row);
/* Whether the row that the call was going to change has gone, or the session of the row that it inserts. */
bool table_row_is_gone(const struct table *t, uint16_t call, uint32_t row);
/* `as queue locked`: the sender of the call gets the job (CHANGE_GRANT), or gives it back (CHANGE_END). */
void table_change_holder(struct table *t, const struct call *k, uint32_t row, enum change change);
void table_set_lease(struct table *t, uint32_t row, struct value until);
void table_refuse(struct table *t, uint16_t call);
/* Puts the row into the answer of the call. */
void table_carry_back(struct table *t, uint32_t row, uint16_t call);
void table_clear_cells(struct table *t, uint32_t row);

/* --- table_key.c --- */

/* Fills in `next`, and the row of `insert TABLE/[next]`. False: the run is over. */
bool table_take_number(const struct table *t, uint16_t call);
void table_return_number(const struct table *t, uint16_t call); /* the statement is refused */
void table_forget_number(const struct table *t, uint16_t call); /* the statement needs a new number */

/* --- transaction_statement.c --- */

void table_forget_row(const struct table *t, uint16_t call); /* before the statement goes on to another row */

/* --- time_until.c --- */

/* In how long a condition will have this value if no row changes: 0 if it has it now, or NS_NEVER. */
ns time_until(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted);

/* --- table_watch.c --- */

bool watch_holds_back(struct table *t, uint16_t call); /* false: it is to be answered now */
void watch_timer(struct m *m, uint32_t slot, const struct timer *timer);
bool watch_blocks(const struct m *m, uint16_t call); /* it is `blocking`, and held back for a client that waits */
void watch_blocked_timer(struct m *m, uint32_t slot, const struct timer *timer);
void watches_crashed(struct m *m, uint16_t service);

/* --- table_expiry.c --- */

void expiry_update(const struct table *t);                  /* its rows, or their locks, may have changed */
void expiry_forget(const struct table *t, bool loses_rows); /* before each write, and when the table loses its data */
void expiry_timer(struct m *m, const struct timer *timer);

/* --- session.c --- */

/* Deletes a row that has expired or lost its session. The trace names `who` as the cause. has_lapsed: the lease is over
 * already, so no `lapses` is recorded. */
void table_drop_row(struct table *t, uint32_t row, name_id who, bool has_lapsed);

/* --- table_alive.c --- */

/* The end of the grant that this call makes; none: it has no end yet. */
struct value alive_until(const struct table *t, uint16_t call);
void alive_update(struct table *t);

/* --- table.c --- */

/* Turns an `insert ... or update` into an insert or an update, unless that was decided on arrival. */
void upsert_choose(const struct table *t, uint16_t call, enum request kind);
/* Finds the statement's row. The row of an insert must not exist; any other must exist and match. Returns false if the
 * call was refused, or the run is over. */
bool table_check(struct table *t, uint16_t call, uint32_t *row);
void table_run(struct table *t, uint16_t call); /* a statement that no row lock concerns; answers it */
void table_read(struct table *t, uint16_t call);
void table_answer_row(struct table *t, uint16_t call, uint32_t row);

/* --- table_data.c: see struct service --- */

void table_crashed(struct m *m, uint16_t service, enum losing losing);
void table_close_connections(struct m *m, uint16_t service);
struct lapse table_lapsed(struct m *m, uint16_t service, int64_t subject);
void table_data(const struct copy *c);

#endif
