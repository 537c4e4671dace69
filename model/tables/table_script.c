/* SPDX-License-Identifier: MIT
 *
 * table_script.c - runs the statements of a `script`. model/clients/step_script.c runs what stands between them.
 *
 * No fault can come between two of them, because the server asks sim_before() once, before the first.
 *
 * In a lock or queue table, a row is *granted* to the client that becomes its owner. The client hears only the script's
 * one answer, so `struct script_rows` collects the grants that it has got (`granted`) and those that it no longer has
 * (`ended`).
 */
#include "model/queries/query.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

/* On a server without replicas, each table can crash or pause by itself. An `update all` runs as a transaction
 * (transaction.h), so such a fault can leave it half done. A script cannot wait for its row locks, so a table with an
 * open transaction counts as unreachable too. */
static bool is_out_of_reach(const struct m *m, uint16_t table)
{
    uint16_t service = table_service_here(m, table);
    for (const struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->phase != TRANSACTION_FREE && x->service == service)
            return true;
    return !sim_process_up(m->s, service_process(m, service));
}

bool script_may_run(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    const struct table t = table_of(m, k->service);
    const struct instr *script = instr_of(&t, k);
    if (k->kind != REQ_GET && !sim_before(m->s, t.thread, t.plan->name, V_CHANGES, client_name(m, k->client)))
        return false;
    for (const struct instr *step = script + 1; step < &m->p->code[script->jump]; step++)
        if (step->table != NONE16 && is_out_of_reach(m, step->table)) {
            transaction_refuse(m, call, ERR_UNREACHABLE);
            return false;
        }
    return true;
}

/* The row's bit in `struct script_rows`. A plain table is neither a lock nor a queue, so its rows have no grants. */
static uint64_t grant_bit(const struct table *t, uint32_t row)
{
    return t->plan->kind == TABLE_PLAIN ? 0 : row_bit(row);
}

static void note_end(const struct table *t, uint32_t row, struct script_rows *rows)
{
    rows->granted &= ~grant_bit(t, row);
    rows->ended |= grant_bit(t, row);
}

/* Notes what the client of a single statement would conclude from this answer: see step_row.c. `handed` means that the
 * client was granted the row without asking, and learns of that when it next sees the row. */
static void note_answer(const struct table *t, const struct call *k, uint32_t row, struct script_rows *rows)
{
    int64_t change = k->kind == REQ_GET ? CHANGE_NONE : k->reply[REPLY_CHANGE];
    rows->changed |= k->kind != REQ_GET;
    if (change == CHANGE_END || change == CHANGE_FINISH || statement_gives_up(t->m->p, instr_of(t, k)))
        note_end(t, row, rows);
    else if (change == CHANGE_GRANT || holding_of(t->m, k->client, row_resource(t->m->p, row))->handed)
        rows->granted |= grant_bit(t, row);
}

/* A refused statement that names its row (k->reg) ends the grant in two cases: the client meant to give the row up, or
 * it tried to take the row and is not its holder. */
static void note_refusal(const struct table *t, const struct call *k, struct script_rows *rows)
{
    const struct instr *step = instr_of(t, k);
    if (k->reg == NONE16 || t->plan->kind == TABLE_PLAIN)
        return;
    if (statement_gives_up(t->m->p, step) ||
        (statement_claims(t->m->p, step) &&
         !query_holds(t->m->s, row_resource(t->m->p, k->reg), client_process(t->m, k->client))))
        note_end(t, k->reg, rows);
}

static uint32_t first_of(const struct table *t, uint16_t call, uint64_t rows)
{
    uint32_t first = lowest_bit(rows);
    for (; rows != 0; rows &= rows - 1)
        if (table_comes_before(t, call, lowest_bit(rows), first))
            first = lowest_bit(rows);
    return first;
}

/* The rows are chosen before the first of them changes. */
static void change_all(struct table *t, uint16_t call, struct script_rows *rows)
{
    struct call *k = &t->m->calls[call];
    uint64_t left = 0;
    for (uint32_t row = t->plan->first_row; row < (uint32_t)t->plan->first_row + t->plan->rows; row++) {
        bool takes;
        if (!table_takes(t, call, row, &takes))
            return;
        left |= takes ? row_bit(row) : 0;
    }
    if (left == 0)
        table_refuse(t, call);
    while (left != 0) {
        uint32_t row = first_of(t, call, left);
        left &= ~row_bit(row);
        if (!table_take_number(t, call) || !table_prepare(t, call, row) || !table_change(t, call, row))
            return;
        note_answer(t, k, row, rows);
        table_forget_row(t, call);
        call_answer(t->m, call, ANS_OK);
    }
}

void script_statement(struct m *m, uint16_t call, struct script_rows *rows)
{
    const struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    ASSERT(k->flags & CALL_LOGGED);
    if (statement_of(&t, k)->all) {
        change_all(&t, call, rows);
        return;
    }
    if (t.m->calls[call].kind != REQ_GET)
        expiry_forget(&t, false);
    table_run(&t, call);
    /* A read with a `value` returns that value in place of a row, so it says nothing about a grant. */
    if (k->answer == ANS_REFUSED)
        note_refusal(&t, k, rows);
    else if (k->answer != ANS_NONE && statement_of(&t, k)->value == NONE32)
        note_answer(&t, k, (uint32_t)k->reply[REPLY_ROW], rows);
}
