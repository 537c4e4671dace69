/* SPDX-License-Identifier: MIT
 *
 * deadlock.c - deadlock detection: looks for a cycle through one call in the wait-for graph.
 *
 * It grows the set of rows that the call waits for, directly or through other waiters, to a fixed point. There is a
 * deadlock if the call's own client holds one of them. The edges are:
 *
 *  1. A blocked statement waits for the transaction that has locked its row.
 *  2. A `wait for no ... blocking` waits for the sessions of all rows that match.
 *  3. A thread has one connection to a server. So while it waits there, it ends neither its transaction nor a session.
 *
 * Source: the PostgreSQL manual, "Deadlocks" and "Advisory Locks".
 */
#include <string.h>

#include "model/queries/query.h"
#include "model/tables/session.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"

/* A bit a row. */
struct rows {
    uint64_t locked;               /* by a transaction */
    uint64_t owned[ROWS_MAX / 64]; /* by a session */
};

static void add_matching(const struct m *m, uint16_t call, uint64_t *rows)
{
    struct matches matches = {.scan = m->p->statements[call_step(m, call)->statement].value};
    struct m looking = *m;
    struct value v;
    enum model_failure failure;
    ASSERT(m->p->exprs[matches.scan].code == EX_SCAN);
    looking.matches = &matches;
    if (expr_on_server(&looking, &(struct expr_scope){.call = call}, matches.scan, &v, &failure))
        for (uint32_t word = 0; word < ROWS_MAX / 64; word++)
            rows[word] |= matches.rows[word];
}

static void add_awaited(const struct m *m, uint16_t call, struct rows *rows)
{
    if (m->calls[call].flags & CALL_BLOCKED)
        rows->locked |= row_bit((uint32_t)line_place(m, call)->v);
    else
        add_matching(m, call, rows->owned);
}

/* Whether this call waits, while its client holds one of the rows. */
static bool holds_up(const struct m *m, uint16_t call, const struct rows *rows)
{
    if (!(m->calls[call].flags & CALL_BLOCKED) && !watch_blocks(m, call))
        return false;
    if (!service_is_here(m, m->calls[call].service))
        return false;
    const struct transaction *x = transaction_of_waiter(m, call);
    return (x != NULL && x->locks & rows->locked) || sessions_own_any(m, &m->calls[call], rows->owned);
}

bool waits_for_itself(const struct m *m, uint16_t call)
{
    struct rows awaited = {0}, before;
    add_awaited(m, call, &awaited);
    do { /* each round but the last adds a row */
        before = awaited;
        for (uint32_t i = 0; i < m->state->calls_used; i++)
            if (holds_up(m, (uint16_t)i, &awaited))
                add_awaited(m, (uint16_t)i, &awaited);
    } while (memcmp(&awaited, &before, sizeof before) != 0);
    return holds_up(m, call, &awaited);
}
