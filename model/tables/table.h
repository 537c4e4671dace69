/* SPDX-License-Identifier: MIT
 *
 * table.h - the simulated SQL server, as the rest of the model uses it.
 *
 * A client sends each statement as a *call* (struct call in model/world/state.h). Every row that can ever exist has a
 * fixed index in the plan, and a *cell* is one column of one row. In a table with `as lock` or `as queue`, a row is
 * also a lock or a job, and filling its owner column is a *grant*. A *watch* is a pending `wait for`.
 *
 * session.h, transaction.h and connection.h declare the rest. table_part.h is for the files of this folder.
 */
#ifndef FENCEPOST_MODEL_TABLE_H
#define FENCEPOST_MODEL_TABLE_H

#include "model/tables/statement.h"
#include "model/world/service.h"

extern const struct service table_service;

void rows_ready(struct m *m);
struct value row_grant(const struct m *m, uint32_t row); /* token of its last grant; none: the table has no token */
/* What a statement did to the grant of its row (scenarios/manual/reference.md, "Tables"). */
enum change { CHANGE_NONE, CHANGE_REWRITE, CHANGE_FINISH, CHANGE_GRANT, CHANGE_END, CHANGE_EXTEND };

/* row_based.c: notes in the call which earlier reads of `row` the statement depends on. NONE16: the row is unknown
 * yet. */
void note_based(struct m *m, uint16_t client, const struct instr *k, uint16_t call, uint32_t row);

/* table_key.c */
/* As row_with_key(), but a new key gets a spare row. NONE16: the run is over. */
uint16_t row_for_key(struct m *m, uint16_t table, struct value key, uint32_t line);

/* table_script.c: the statements of a script. Each is a call with CALL_LOGGED, whose answer is not sent. */
struct script_rows {
    uint64_t granted, ended; /* a bit for each row whose grant the sender has got, or has ended */
    bool changed;
};
bool script_may_run(struct m *m, uint16_t call); /* false: it is refused, or a fault has interrupted the server */
void script_statement(struct m *m, uint16_t call, struct script_rows *rows);
void script_serve(struct m *m, uint16_t call); /* defined in model/clients/step_script.c */

/* table_expiry.c */
void expiry_begin(struct m *m, uint16_t service); /* the table starts, with rows that may expire */

/* table_replica.c: in the turn of a replica */
bool table_needs_primary(struct m *m, uint16_t call); /* whether the call needs a primary to serve it */
uint64_t table_rows_wanted(struct m *m, uint16_t call, uint64_t locked); /* the `locked` rows that block the call */
/* Ends all connections, transactions, row locks and watches. The timers of the tables must be gone. */
void tables_drop_clients(struct m *m);

/* table_watch.c */
#define REPEAT_MAX_NS (120 * NS_PER_S) /* Linux's TCP_RTO_MAX */

/* How long a thread waits before it sends its request again: exponential backoff, as in TCP. */
static inline ns repeat_after(const struct m *m, uint16_t client)
{
    ns after = REQUEST_TIMEOUT_NS << m->clients[client].backoffs;
    return after < REPEAT_MAX_NS ? after : REPEAT_MAX_NS;
}

static inline bool step_watches(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_GET && p->statements[k->statement].waits;
}
static inline bool step_blocks(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_GET && p->statements[k->statement].blocking;
}
void watch_sent(struct m *m, uint16_t call); /* its client will ask again, unless the table holds the call back */
void watches_faulted(struct m *m);           /* a fault began or ended */
void watches_clock_stepped_back(struct m *m, uint16_t machine);
void table_finish(struct m *m, uint16_t call); /* `finish`: does the call at once, and does not answer it */
void tables_changed(struct m *m);              /* after an event that may have changed rows: for watches and `alive` */

#endif
