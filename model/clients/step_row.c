/* SPDX-License-Identifier: MIT
 *
 * step_row.c - what a program does with the rows of a table: update, insert, delete, read.
 *
 *  1. A statement takes along what the client has now: its variables and its name, not what they will be when it
 *     lands.
 *  2. A thread speaks for the grant that it was given last on that row, or, having none, for the latest that its
 *     process was given.
 */
#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/plan/within.h"
#include "model/program/graph.h"
#include "model/queries/expr.h"
#include "model/queries/query.h"
#include "model/queries/scan.h"
#include "model/replicas/replica.h"
#include "model/tables/row_data.h"
#include "model/tables/table.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"
#include "model/world/holding.h"
#include "model/world/shared_count.h"
#include "model/world/write_grants.h"

/* The row that the step names, by itself or by a variable. NONE16: `first`, whichever matches. */
static uint16_t statement_row(const struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t resource = k->job_var == NONE16 ? NONE16 : client_holds(m, client, k->job_var);
    return resource == NONE16 ? k->row : (uint16_t)(resource - m->p->n_locks - m->p->n_jobs);
}

static name_id statement_object(const struct m *m, const struct instr *k, uint16_t row)
{
    return row == NONE16 ? m->p->tables[k->table].name : m->p->rows[row].name;
}

/* Of `insert ... or update`, only the update can meet a row that the client has read or holds. */
static const struct instr *on_old_row(const struct model_plan *p, const struct instr *k)
{
    return p->statements[k->statement].upsert ? k - 1 : k;
}

bool statement_captures(struct m *m, uint16_t client, const struct instr *k, uint16_t call)
{
    const struct statement_plan *statement = &m->p->statements[k->statement];
    for (uint32_t i = 0; i < statement->captures.n; i++) {
        struct value v;
        if (!expr_value(m, client, m->p->captures[statement->captures.first + i], k->line, &v))
            return false;
        captured(m, call)[i] = (struct cell_value){v.v, 0, (uint16_t)v.tag, 0};
    }
    if (k->op != OP_GET)
        note_based(m, client, on_old_row(m->p, k), call, m->calls[call].reg);
    return true;
}

/* The row of `TABLE/[EXPR]`. False: the step has failed, or the run is over. */
static bool row_by_value(struct m *m, uint16_t client, const struct instr *k, uint16_t *row)
{
    struct value key;
    if (!expr_value(m, client, m->p->statements[k->statement].key, k->line, &key))
        return false;
    if (key.tag == TAG_NONE && k->op != OP_INSERT) {
        client_fail(m, client, ERR_REFUSED);
        return false;
    }
    *row = row_for_key(m, k->table, key, failing_line(m, client, k->line));
    return *row != NONE16;
}

void watch_send(struct m *m, uint16_t client)
{
    const struct instr *k = client_instr(m, client);
    ASSERT(step_watches(m->p, k));
    if (section_only_tries(m, client))
        m->calls[m->clients[client].call].flags |= CALL_TRY;
    if (!sim_flies(m->s, m->clients[client].call)) { /* else copies would pile up at a paused server */
        client_record(m, client, V_READS, m->p->tables[k->table].name, NULL, 0);
        call_send(m, m->clients[client].call);
    }
    watch_sent(m, m->clients[client].call);
    if (k->within > 0)
        client_limit(m, client, k->within);
}

static void finish_unsent(struct m *m, uint16_t client, uint16_t call, name_id object)
{
    client_record(m, client, V_UPDATES, object, NULL, 0);
    if (set_of_service(m->p, m->calls[call].service) == NONE16)
        table_finish(m, call);
    else
        replica_finish(m, call);
    client_next(m, client);
}

void act_statement(struct m *m, uint16_t client, const struct instr *k)
{
    if (RARELY(m->p->statements[k->statement].script)) {
        act_script(m, client, k);
        return;
    }
    uint16_t row = statement_row(m, client, k);
    if (m->p->statements[k->statement].key != NONE32 && !row_by_value(m, client, k, &row))
        return;
    name_id object = statement_object(m, k, row);
    if (k->job_var != NONE16 && row == NONE16) {
        client_fail(m, client, ERR_NOT_HOLDER); /* a statement that was refused left the variable empty */
        return;
    }
    if (!client_before(m, client, op_of(k)->verb, object))
        return;
    uint16_t call = client_call(m, client, m->p->tables[k->table].service, op_of(k)->request);
    if (call == NONE16)
        return;
    struct call *c = &m->calls[call];
    c->reg = row;
    if (!statement_captures(m, client, k, call))
        return;
    c->arg[ARG_INSTR] = (int64_t)m->clients[client].pc;
    c->arg[ARG_SPEAKS] = -1;
    shared_count_sign(m, c, k);
    if (step_joins_transaction(m->p, k))
        transaction_sends(m, client, call);
    if (step_has_for(k) || statement_writes_under_grant(m->p, k))
        write_under_step(m, c, k, k->for_lock);
    if (k->op != OP_GET && !k->for_none && m->p->tables[k->table].kind == TABLE_PLAIN)
        act_begin(m, client, client, client_rows_held(m, client));
    if (row != NONE16) {
        c->about = row_resource(m->p, row);
        uint16_t speaker = holding_owner(m, client, c->about);
        c->arg[ARG_SPEAKS] = speaker == NONE16 ? -1 : speaker;
        c->arg[ARG_TOKEN] = speaker == NONE16 ? -1 : holding_of(m, speaker, c->about)->epoch;
    }
    if (row != NONE16 && statement_gives_up(m->p, on_old_row(m->p, k)))
        holding_of(m, client, c->about)->held = 0; /* whatever the answer is, it works under this grant no more */
    struct value none = value_none();
    if (step_watches(m->p, k))
        watch_send(m, client);
    else if (k->within == WITHIN_UNSENT)
        finish_unsent(m, client, call, object);
    else
        client_send(m, client, op_of(k)->verb, object, &none, k->op == OP_ERASE ? 1 : 0, REQUEST_TIMEOUT_NS);
}

/* The owner, the end of the lease and whatever a claim counts up differ from attempt to attempt. */
static uint8_t column_origin(const struct model_plan *p, const struct instr *k, uint32_t row, uint16_t column)
{
    const struct table_plan *table = &p->tables[k->table];
    if (column == table->token)
        return (uint8_t)(row_resource(p, row) + 1);
    bool counted = expr_reads_column(p, statement_sets(p, k, column), column) && statement_claims(p, k);
    return column == table->owner || column == table->until || counted ? ORIGIN_ATTEMPT : ORIGIN_PLAIN;
}

/* The row, and behind it its columns, as the statement left them. */
void statement_gives_row(struct m *m, uint16_t client, const struct instr *k, uint16_t call, uint32_t row,
                         int64_t token)
{
    const struct table_plan *table = &m->p->tables[k->table];
    uint32_t cell = m->p->n_registers + table->first_cell + (row - table->first_row) * (uint32_t)table->columns;
    uint16_t resource = row_resource(m->p, row);
    client_set(m, client, k->var,
               (struct var_state){.v = row_key(m, row).v,
                                  .token = token,
                                  .tag = (uint8_t)row_key(m, row).tag,
                                  .resource = (uint16_t)(resource + 1)});
    for (uint16_t i = 0; i < table->columns; i++) {
        const struct cell_value *c = &carried_row(m, call)[i];
        uint16_t var = (uint16_t)(k->var + 1 + i);
        client_set(m, client, var,
                   (struct var_state){.v = c->v,
                                      .token = -1,
                                      .version = c->version,
                                      .tag = (uint8_t)c->tag,
                                      .origin = column_origin(m->p, on_old_row(m->p, k), row, i)});
        based_on(m, m->p->clients[client].first_var + var, cell + i, c->version);
    }
}

void statement_unanswered(struct m *m, uint16_t client, const struct instr *k)
{
    const uint16_t call = m->clients[client].call;
    for (const struct instr *part = k; call != NONE16 && part < step_parts_end(m->p, k); part++) {
        if (!statement_claims(m->p, part))
            continue;
        const uint16_t row = part == k ? m->calls[call].reg : part->row;
        struct holding *g = row == NONE16 ? NULL : holding_of(m, client, row_resource(m->p, row));
        if (g != NULL && g->grant != 0)
            g->in_doubt = 1;
    }
}

/* The thread learns that the row is its own, by a grant whose answer it has missed. Later writes belong to that grant.
 * But an old claim that arrives late can also win the row back, while the thread still works on what it read under its
 * earlier grant (the ABA problem). So the thread must have claimed the row anew. */
static void learn_of_grant(struct holding *g, bool has_claimed)
{
    if (g->given == 0 || !(has_claimed || g->in_doubt || g->grant == 0))
        return;
    g->grant = g->given;
    g->in_doubt = 0;
}

void statement_succeeded(struct m *m, uint16_t client, const struct instr *k, uint32_t row)
{
    const bool claims = statement_claims(m->p, k);
    struct holding *g = holding_of(m, client, row_resource(m->p, row));
    if (g->given != 0 && (claims || statement_insists_on_own(m->p, k)))
        learn_of_grant(g, claims);
}

static bool shows_own_name(const struct m *m, uint16_t client, const struct instr *k, uint16_t call)
{
    const uint16_t column = m->p->tables[k->table].owner;
    if (column == NONE16)
        return false;
    const struct cell_value owner = carried_row(m, call)[column];
    return value_same(m->s, m->p, (struct value){owner.v, owner.tag}, client_identity(m, client));
}

/* What the statement did to the grant of its row, as this thread sees it from now on. */
static void take_change(struct m *m, uint16_t client, const struct call *c, uint32_t row, const struct message *msg)
{
    enum change change = (enum change)msg->arg[REPLY_CHANGE];
    uint16_t resource = row_resource(m->p, row);
    struct holding *g = holding_of(m, client, resource);
    if (change == CHANGE_GRANT)
        grant_arrived(m, client, resource, msg->arg[REPLY_GRANT], c->first_sent, 0);
    else if (change == CHANGE_END || change == CHANGE_FINISH)
        g->held = 0;
    else
        statement_succeeded(m, client, client_instr(m, client), row);
}

static void value_answered(struct m *m, uint16_t client, const struct instr *k, const struct message *msg)
{
    struct value v = {msg->arg[REPLY_VALUE], (uint64_t)msg->arg[REPLY_TAG]};
    ASSERT(k->op == OP_GET);
    client_record(m, client, V_GETS, m->p->tables[k->table].name, &v, 1);
    if (k->var != NONE16)
        client_set(m, client, k->var, (struct var_state){.v = v.v, .token = -1, .tag = (uint8_t)v.tag});
    client_next(m, client);
}

void statement_answered(struct m *m, uint16_t client, uint16_t call, const struct message *msg)
{
    const struct instr *k = client_instr(m, client);
    const struct call *c = &m->calls[call];
    uint32_t row = (uint32_t)msg->arg[REPLY_ROW];
    if (msg->tags == ANS_REFUSED) {
        if (c->reg != NONE16 && statement_claims(m->p, k) && !query_holds(m->s, c->about, client_process(m, client)))
            holding_of(m, client, c->about)->held = 0;
        client_fail(m, client, (enum error)msg->arg[REPLY_ERROR]);
        return;
    }
    if (m->p->statements[k->statement].value != NONE32) {
        value_answered(m, client, k, msg);
        return;
    }
    struct holding *g = holding_of(m, client, row_resource(m->p, row));
    if (g->handed && msg->arg[REPLY_CHANGE] != CHANGE_GRANT)
        holding_acquired(m, client, row_resource(m->p, row), g->epoch, c->first_sent, 0);
    struct value none = value_none();
    if (k->op == OP_GET)
        client_record(m, client, V_GETS, m->p->rows[row].name, &none, 1);
    else
        take_change(m, client, c, row, msg);
    if (k->op == OP_GET && g->given != 0 && shows_own_name(m, client, k, call))
        learn_of_grant(g, false);
    if (k->op == OP_GET && k->step_end != 0 && k->var != NONE16 && g->held)
        m->clients[client].last_job = (uint16_t)(row_resource(m->p, row) + 1); /* a protocol picks one of its jobs */
    if (k->var != NONE16)
        statement_gives_row(m, client, k, call, row, k->op == OP_GET ? -1 : msg->arg[REPLY_GRANT]);
    client_next(m, client);
}
