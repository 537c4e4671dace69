/* SPDX-License-Identifier: MIT
 *
 * row_holder.c - works out who holds a row of a lock or queue table, and on whose authority a statement changes it.
 *
 * The table only has a text in an owner column, but the rules need to know the process and its grant.
 *
 *  1. Whoever fills the owner column gets the row. But if the text is the `me` of exactly one other node, that node
 *     does.
 *  2. Two living processes with one name are two holders. A restarted process inherits a row that still has its name.
 *  3. A statement *speaks for* (acts with the authority of) the grant that its WHERE names, by token or by owner. A
 *     value names no grant if it was read from that row, if it is a name that others use too, or a token that two
 *     grants had.
 *
 * statement.h declares the functions.
 */
#include "model/queries/expr.h"
#include "model/tables/statement.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

/* row_is_due_later() evaluates a WHERE this far in the future, when every delay is over. */
#define FAR_AHEAD (100 * NS_MAX)

static const struct instr *step_of(const struct m *m, uint16_t call)
{
    ASSERT(call_is_about(&m->calls[call], ABOUT_ROW) && m->calls[call].kind != REQ_GET);
    return &m->p->code[m->calls[call].arg[ARG_INSTR]];
}

static const struct table_plan *table_of(const struct m *m, uint32_t row)
{
    return &m->p->tables[m->p->rows[row].table];
}

static struct value cell(const struct m *m, uint32_t row, uint16_t column)
{
    if (column == NONE16)
        return value_none();
    const struct cell_state *c = &m->cells[cell_at(m->p, row, column)];
    return (struct value){c->v, c->tag};
}

static bool same(const struct m *m, struct value a, struct value b) { return value_same(m->s, m->p, a, b); }

/* How many nodes with a program go by this name. *client: the first thread of the last of them. */
static uint32_t nodes_named(const struct m *m, struct value name, uint16_t *client)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < m->p->sim->n_processes; i++) {
        uint16_t first = m->p->actor_of[m->p->sim->processes[i].first_thread].client;
        if (first == NONE16 || !same(m, client_identity(m, first), name))
            continue;
        *client = first;
        n++;
    }
    return n;
}

uint16_t row_grantee(const struct m *m, uint16_t call, struct value owner)
{
    const struct instr *k = step_of(m, call);
    uint16_t sender = m->calls[call].client, named = NONE16;
    if (same(m, client_identity(m, sender), owner) || statement_sets(m->p, k, m->p->tables[k->table].owner) == NONE32)
        return sender;
    return nodes_named(m, owner, &named) == 1 ? named : sender;
}

/* Whether the sender's process writes this name into the owner column when it takes a row. */
static bool uses_owner_name(const struct m *m, uint16_t call, struct value name)
{
    const struct model_plan *p = m->p;
    const struct call *c = &m->calls[call];
    uint16_t table = step_of(m, call)->table;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        if (p->clients[i].keeps_for != NONE16 || client_process(m, (uint16_t)i) != client_process(m, c->client))
            continue;
        for (uint32_t pc = p->clients[i].code, end = program_end(p, i); pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            uint32_t expr = k->table == table ? statement_sets(p, k, p->tables[table].owner) : NONE32;
            if (expr == NONE32)
                continue;
            const struct expr_op *op = &p->exprs[expr];
            if (op->code == EX_CAPTURE)
                op = &p->exprs[p->captures[p->statements[k->statement].captures.first + op->arg]];
            /* A variable can hold any name. */
            if (op->code == EX_CONST ? same(m, (struct value){op->imm, op->tag}, name) : op->code != EX_ME)
                return true;
        }
    }
    return false;
}

bool row_taken_by_namesake(const struct m *m, uint16_t call, uint32_t row)
{
    const struct row_state *r = &m->rows[row];
    uint16_t column = table_of(m, row)->owner;
    uint32_t expr = statement_sets(m->p, step_of(m, call), column);
    if (expr == NONE32 || expr_reads_column(m->p, expr, column) || carried_row(m, call)[column].version != 0)
        return false; /* the statement only keeps the name that it found */
    return !r->held || client_process(m, row_grantee(m, call, cell(m, row, column))) != client_process(m, r->holder);
}

bool row_inherited(const struct m *m, uint16_t call, uint32_t row)
{
    const struct row_state *r = &m->rows[row];
    const struct call *c = &m->calls[call];
    if (!r->held || client_process(m, r->holder) != client_process(m, c->client) || c->start <= r->holder_start)
        return false;
    struct value owner = cell(m, row, table_of(m, row)->owner);
    return same(m, client_identity(m, c->client), owner) || uses_owner_name(m, call, owner);
}

/* Whether the WHERE has `COLUMN = X`, where X is what the column holds and was not read from this row. */
static bool names(const struct m *m, uint16_t call, uint32_t row, uint16_t column)
{
    struct value now = cell(m, row, column);
    uint32_t cursor = 0;
    while (now.tag != TAG_NONE) {
        const struct expr_op *x = statement_compares(m->p, step_of(m, call), column, &cursor);
        if (x == NULL)
            break;
        struct cell_value given = x->code == EX_CAPTURE ? captured(m, call)[x->arg]
                                                        : (struct cell_value){x->imm, 0, (uint16_t)x->tag, 0};
        if (given.version == 0 && same(m, (struct value){given.v, given.tag}, now))
            return true;
    }
    return false;
}

bool row_grant_named(const struct m *m, uint16_t call, uint32_t row)
{
    const struct table_plan *t = table_of(m, row);
    const struct row_state *r = &m->rows[row];
    const struct call *c = &m->calls[call];
    struct value owner = cell(m, row, t->owner);
    uint16_t named = NONE16;
    if (!r->held) /* the file may list a row with its owner */
        return !r->granted && (names(m, call, row, t->token) || names(m, call, row, t->owner));
    if (!r->token_reused && names(m, call, row, t->token))
        return true;
    if (!names(m, call, row, t->owner) || nodes_named(m, owner, &named) > 1)
        return false;
    /* The sender's own name is also the name of its earlier grants. */
    return !same(m, client_identity(m, c->client), owner) && !uses_owner_name(m, call, owner);
}

/* Whether a condition that leads to the step compares something with this value. */
static bool is_tested_for(const struct m *m, const struct instr *k, struct value v)
{
    while (k->condition != 0) {
        k -= k->condition;
        for (const struct expr_op *op = &m->p->exprs[k->expr]; op->code != EX_END; op++)
            if (op->code == EX_CONST && same(m, (struct value){op->imm, op->tag}, v))
                return true;
    }
    return false;
}

/* Whether the step's transaction has locked the step's row with a read that asked for this state. */
static bool is_locked_for(const struct m *m, const struct instr *k, uint16_t column, struct value state)
{
    for (const struct instr *read = k; read->flags & STEP_IN_TRANSACTION && read->op != OP_BEGIN; read--) {
        bool same_row = k->job_var != NONE16 ? read->var == k->job_var
                                             : k->row != NONE16 && read->row == k->row && read->handlers.n == 0;
        const struct expr_op *x;
        uint32_t cursor = 0;
        while (reads_for_update(read) && same_row && (x = statement_compares(m->p, read, column, &cursor)) != NULL)
            if (x->code == EX_CONST && same(m, (struct value){x->imm, x->tag}, state))
                return true;
    }
    return false;
}

bool row_state_named(const struct m *m, uint16_t call, uint32_t row)
{
    uint16_t column = table_of(m, row)->state;
    struct value state = cell(m, row, column);
    bool fresh = carried_looks(m, call)[column].version == m->cells[cell_at(m->p, row, column)].version + 1;
    return names(m, call, row, column) || (fresh && is_tested_for(m, step_of(m, call), state)) ||
           is_locked_for(m, step_of(m, call), column, state);
}

/* Adds `by` to each time that the client sent with the statement. Returns false if there is no such time. */
static bool shift_captures(const struct m *m, uint16_t call, ns by)
{
    bool any = false;
    for (uint32_t i = 0; i < m->p->statements[call_step(m, call)->statement].captures.n; i++) {
        struct cell_value *c = &captured(m, call)[i];
        any |= c->tag == TAG_NS;
        c->v = c->tag == TAG_NS ? (ns)((uint64_t)c->v + (uint64_t)by) : c->v;
    }
    return any;
}

bool row_is_due_later(struct m *m, uint16_t call, uint32_t row)
{
    const struct call *c = &m->calls[call];
    if (table_of(m, row)->kind != TABLE_QUEUE || !m->rows[row].exists || m->rows[row].held ||
        (c->kind != REQ_UPDATE && c->kind != REQ_GET) || (c->reg != NONE16 && c->reg != row))
        return false;
    uint32_t where = m->p->statements[call_step(m, call)->statement].where;
    struct expr_scope scope = {.first_cell = cell_at(m->p, row, 0), .call = call, .ahead = FAR_AHEAD};
    struct value fits;
    enum model_failure failure;
    if (where == NONE32)
        return false;
    bool timed = shift_captures(m, call, FAR_AHEAD) || expr_has_op(m->p, where, EX_NOW);
    bool later = timed && expr_on_server(m, &scope, where, &fits, &failure) && fits.tag == TAG_BOOL && fits.v != 0;
    shift_captures(m, call, -FAR_AHEAD);
    return later;
}

bool row_is_done_with(struct m *m, uint16_t call, uint32_t row)
{
    const struct table_plan *t = table_of(m, row);
    if (t->kind != TABLE_LOCK || !m->rows[row].exists)
        return false;
    const uint32_t where = m->p->statements[call_step(m, call)->statement].where;
    bool tests_progress = false;
    for (uint32_t i = 0; i < t->columns; i++)
        tests_progress |= m->p->columns[t->first_column + i].marks_progress && expr_reads_column(m->p, where, i);
    const struct expr_scope scope = {.first_cell = cell_at(m->p, row, 0), .call = call, .without_progress = 1};
    struct value fits;
    enum model_failure failure;
    return tests_progress && expr_on_server(m, &scope, where, &fits, &failure) && fits.tag == TAG_BOOL && fits.v != 0;
}
