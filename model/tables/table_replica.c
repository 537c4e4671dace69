/* SPDX-License-Identifier: MIT
 *
 * table_replica.c - the part of replication (model/replicas/) that depends on the meaning of statements.
 *
 * It says which requests a standby must refuse, and which must wait for a row whose last write is not confirmed yet. It
 * also disconnects the clients when a replica crashes or steps down. In all functions, `m` is the replica's view
 * (model/world/replica_state.h).
 */
#include "model/tables/session.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

bool table_needs_primary(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    switch (k->kind) {
    case REQ_BEGIN: return false;
    case REQ_COMMIT: return transaction_of_call(m, call) != NULL && transaction_of_call(m, call)->changes > 0;
    case REQ_GET: return reads_for_update(call_step(m, call));
    case REQ_OPEN:
    case REQ_BEAT: return m->p->opens[k->arg[ARG_OPEN]].ttl > 0;
    case REQ_CLOSE: return session_is_logged(m, k->arg[ARG_SESSION]);
    case REQ_INSERT: return session_row_is_logged(m, call);
    default: return k->reg == NONE16 || !(rows_unlogged(m) & row_bit(k->reg));
    }
}

/* A statement that picks its rows waits for any that it might pick. */
uint64_t table_rows_wanted(struct m *m, uint16_t call, uint64_t locked)
{
    const struct call *k = &m->calls[call];
    if (locked == 0 || !call_is_about(k, ABOUT_ROW))
        return 0;
    const struct table t = table_of(m, k->service);
    if (k->kind == REQ_GET && !reads_for_update(instr_of(&t, k)))
        return 0;
    if (statement_of(&t, k)->script) /* a script cannot wait halfway, and its rows are not known in advance */
        return locked;
    if (k->flags & CALL_CHECKED)
        return locked & row_bit((uint32_t)k->arg[ARG_FOUND]);
    if (instr_locked_mode(instr_of(&t, k)) == LOCKED_SKIP || (k->kind == REQ_INSERT && k->reg == NONE16))
        return 0;
    if (k->reg != NONE16)
        return locked & row_bit(k->reg);
    uint64_t wanted = k->flags & CALL_BLOCKED ? row_bit((uint32_t)line_place(m, call)->v) : 0;
    for (uint32_t row = t.plan->first_row; row < (uint32_t)t.plan->first_row + t.plan->rows; row++) {
        enum model_failure failure;
        bool takes;
        if (locked & row_bit(row) && table_would_take(&t, call, row, &takes, &failure) && takes)
            wanted |= row_bit(row);
    }
    return locked & wanted;
}

/* Clears the ids of the timers that are cancelled already. The ordinary crash code expects one table to crash at a
 * time, but all tables of a replica lose their timers at once. */
static void forget_timers(struct m *m, uint16_t server)
{
    for (uint32_t i = 0; i < m->p->n_transactions; i++)
        if (m->transactions[i].phase != TRANSACTION_FREE && server_of(m->p, m->transactions[i].service) == server)
            m->transactions[i].idle_timer = NONE32;
    for (uint32_t i = 0; i < m->p->n_connections; i++)
        if (m->connections[i].use != CONNECTION_FREE && m->connections[i].server == server)
            m->connections[i].timer = NONE32;
}

void tables_drop_clients(struct m *m)
{
    uint16_t server = m->p->replicas[m->turn->replica].server, home = m->p->servers[server].service;
    if (home == NONE16)
        return;
    forget_timers(m, server);
    for (uint32_t i = 0; i < m->p->n_tables; i++) {
        uint16_t service = table_service_here(m, i);
        if (service == NONE16)
            continue;
        if (m->p->tables[i].expiry != 0)
            m->expiry_timers[service] = 0;
        connections_break(m, service);
        watches_crashed(m, service);
        if (m->p->n_transactions > 0)
            row_lines_crashed(m, service);
        table_close_connections(m, service);
    }
    transactions_crashed(m, home);
    sessions_crashed(m, home, LOSING_VOLATILE);
    connections_lose(m, server);
}
