/* SPDX-License-Identifier: MIT
 *
 * table_replica.c - what a replica has to know of its tables.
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
    if (statement_of(&t, k)->script) /* it cannot wait halfway, and nobody knows its rows before it runs */
        return locked;
    if (k->flags & CALL_CHECKED)
        return locked & row_bit((uint32_t)k->arg[ARG_FOUND]);
    if (instr_of(&t, k)->locked_mode == LOCKED_SKIP || (k->kind == REQ_INSERT && k->reg == NONE16))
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

/* Each table of a plain server crashes by itself, and the others still have their timers. Here all are gone at once. */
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
