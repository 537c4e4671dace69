/* SPDX-License-Identifier: MIT
 *
 * step_transaction.c - the client's side of a `transaction` block. model/tables/transaction.h has the server's side.
 *
 * Entering the block sends REQ_BEGIN, and reaching its end sends REQ_COMMIT. Leaving it in any other way is a rollback.
 * That sends no message: the client sets the transaction's `left`, and the server notices when the link is open.
 */
#include "model/clients/client_part.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "model/tables/table.h"
#include "model/tables/transaction.h"

static name_id server_name(const struct model_plan *p, const struct instr *k)
{
    ASSERT(k->op == OP_BEGIN || k->op == OP_COMMIT);
    return p->servers[p->tables[k->table].server].name;
}

/* If the server has ended the transaction, the call belongs to none, and the server will refuse it. */
void transaction_sends(struct m *m, uint16_t client, uint16_t call)
{
    struct transaction *x = transaction_of_client(m, client);
    if (x == NULL)
        return;
    ASSERT(x->phase == TRANSACTION_OPEN && m->calls[call].kind != REQ_BEGIN);
    if (x->call != NONE16)
        m->calls[x->call].flags &= (uint8_t)~CALL_PINNED;
    x->call = call;
    m->calls[call].flags |= CALL_PINNED;
}

/* The jobs of `as queue locked` end with the block. */
static void drop_jobs(struct m *m, uint16_t client)
{
    for (uint32_t row = 0; row < m->p->n_rows; row++)
        if (is_locked_queue(&m->p->tables[m->p->rows[row].table]))
            holding_of(m, client, row_resource(m->p, row))->held = 0;
}

void act_transaction(struct m *m, uint16_t client, const struct instr *k)
{
    bool begins = k->op == OP_BEGIN;
    uint16_t verb = begins ? V_BEGINS : V_SENDS_COMMIT;
    if (begins && transaction_of_client(m, client) != NULL) {
        client_broken(m, client, FAIL_NESTED);
        return;
    }
    if (!client_before(m, client, verb, server_name(m->p, k)))
        return;
    uint16_t call = client_call(m, client, m->p->tables[k->table].service, begins ? REQ_BEGIN : REQ_COMMIT);
    if (call == NONE16)
        return;
    m->calls[call].arg[ARG_INSTR] = (int64_t)m->clients[client].pc;
    m->calls[call].arg[ARG_SPEAKS] = -1;
    transaction_sends(m, client, call);
    drop_jobs(m, client);
    client_send(m, client, verb, server_name(m->p, k), NULL, 0, REQUEST_TIMEOUT_NS);
}

/* A claim through an owner column becomes a grant only at the commit. But the side effects before the commit already
 * belong to this job. */
static void take_job(struct m *m, uint16_t client, const struct instr *k, const struct message *msg)
{
    uint16_t resource = row_resource(m->p, (uint32_t)msg->arg[REPLY_ROW]);
    ASSERT(is_queue_row(m->p, resource));
    m->clients[client].last_job = (uint16_t)(resource + 1);
    if (k->op == OP_GET && msg->arg[REPLY_CHANGE] == CHANGE_GRANT)
        grant_arrived(m, client, resource, -1, m->calls[msg->call].first_sent, 0);
}

/* Returns true if the answer has been dealt with completely. */
bool transaction_answered(struct m *m, uint16_t client, const struct message *msg)
{
    const struct instr *k = client_instr(m, client);
    struct call *c = &m->calls[msg->call];
    if (msg->tags == ANS_QUEUED) {
        if (c->flags & CALL_BLOCKED)
            timer_stop(m, &c->timer);
        return true;
    }
    if (msg->tags == ANS_REFUSED)
        return false;
    bool all = k->statement != NONE32 && m->p->statements[k->statement].all;
    if (m->p->tables[k->table].kind == TABLE_QUEUE && !all &&
        (reads_for_update(k) || (step_joins_transaction(m->p, k) && statement_claims(m->p, k))))
        take_job(m, client, k, msg);
    if (k->op != OP_BEGIN && k->op != OP_COMMIT && !all)
        return false;
    for (uint32_t row = 0; row < m->p->n_rows; row++) {
        uint16_t resource = row_resource(m->p, row);
        if (all && (uint64_t)msg->arg[REPLY_ROWS] & row_bit(row) && statement_gives_up(m->p, k))
            holding_of(m, client, resource)->held = 0;
        if ((uint64_t)msg->arg[REPLY_JOBS] & row_bit(row))
            grant_arrived(m, client, resource, holding_of(m, client, resource)->epoch, c->first_sent, 0);
    }
    client_next(m, client);
    return true;
}

/* The program is about to go on at instruction `to`. If that is outside the block, the client leaves the
 * transaction. */
void transaction_goes_to(struct m *m, uint16_t client, uint32_t to)
{
    const struct instr *k = client_instr(m, client);
    uint32_t end = transaction_end(m->p, m->clients[client].pc);
    struct transaction *x = transaction_of_client(m, client);
    if (to < end && m->p->code[to].flags & STEP_IN_TRANSACTION)
        return;
    if (k->op != OP_BEGIN && k->op != OP_COMMIT)
        client_record(m, client, V_ROLLS_BACK, server_name(m->p, &m->p->code[end - 1]), NULL, 0);
    drop_jobs(m, client);
    if (x != NULL)
        x->left = 1;
    connections_look(m);
}
