/* SPDX-License-Identifier: MIT
 *
 * step_script.c - `script`: a block of steps that the server runs atomically, as one request and in one event.
 *
 *  1. The steps are ordinary code after the script's own instruction, up to its `jump`. They only jump forward.
 *  2. The request carries the variables that they read (the *captures*). So a *late* script, whose client has stopped
 *     waiting, still has the values of the time when it was sent.
 *  3. The server borrows the client's variables to run the steps. A waiting client keeps what the script has set: it
 *     cannot look before the answer comes, and any failure clears them. After a late script, all are restored.
 *  4. Nothing is rolled back. An error that no handler in the script catches is its answer.
 *
 * model/tables/table_script.c runs the statements. A *reading* is 1 + the version of the key or cell from which a
 * variable was read, which no-lost-update needs.
 *
 * Sources: Redis, "Scripting with Lua"; etcd, "Transaction".
 */
#include "model/clients/client_part.h"
#include "model/clients/start_notes.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/queries/expr.h"
#include "model/queries/scan.h"
#include "model/tables/row_data.h"
#include "model/tables/table.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"
#include "model/world/holding.h"
#include "model/world/replica_state.h"

#include <string.h>

#include "model/world/write_grants.h"

enum { ARG_CHANGED = ARG_FOUND, REPLY_ENDED = REPLY_ROWS };

/* The `version` of a capture is (1 + its register or cell) << READING_BITS | reading. */
#define READING_BITS 18
#define READING_MAX ((UINT32_C(1) << READING_BITS) - 1)

static const struct instr *end_of(const struct model_plan *p, const struct instr *script)
{
    return &p->code[script->jump];
}

static bool sets_variable(const struct model_plan *p, const struct instr *script, uint32_t var)
{
    for (const struct instr *k = script + 1; k < end_of(p, script); k++)
        if (span_has(step_sets(p, k), (struct var_ref){var, false}))
            return true;
    return false;
}

static void empty_variables_of(struct m *m, uint16_t client, const struct instr *k)
{
    for (uint32_t i = 0; i < step_sets(m->p, k).n; i++)
        client_set(m, client, (uint16_t)(k->var + i), (struct var_state){0});
}

static const struct expr_op *capture_of(const struct model_plan *p, const struct instr *k, uint32_t i)
{
    return &p->exprs[p->captures[p->statements[k->statement].captures.first + i]];
}

/* --- sending ------------------------------------------------------------------------------------------------ */

static uint32_t reading_of(struct m *m, uint16_t client, uint16_t var)
{
    const uint32_t *based = client_based(m, client, var);
    for (uint32_t source = 0; source < n_sources(m->p) && source < UINT32_MAX >> READING_BITS; source++)
        if (based[source] != 0 && based[source] <= READING_MAX)
            return (source + 1) << READING_BITS | based[source];
    return 0;
}

/* Notes the thread's grants in the call at sending. So a late script cannot act under a newer grant of the row that the
 * thread got last. */
static void sign(struct m *m, uint16_t client, struct call *c)
{
    uint32_t order = 0;
    write_under_all(m, c, NONE16);
    c->arg[ARG_SPEAKS] = -1;
    for (uint64_t left = m->state->in_play; left != 0; left &= left - 1) {
        uint16_t resource = lowest_bit(left), owner = holding_owner(m, client, resource);
        if (!is_row(m->p, resource) || owner == NONE16 || holding_of(m, owner, resource)->order < order)
            continue;
        order = holding_of(m, owner, resource)->order;
        c->about = resource;
        c->arg[ARG_SPEAKS] = owner;
        c->arg[ARG_TOKEN] = holding_of(m, owner, resource)->epoch;
    }
}

/* A script that looks at a lock's table checks the grant itself. So the rules do not count it as work under that
 * grant. */
static void begin_act(struct m *m, uint16_t client, const struct instr *script)
{
    uint64_t held = client_rows_held(m, client);
    bool writes_data = false;
    for (const struct instr *k = script + 1; k < end_of(m->p, script); k++) {
        const struct table_plan *t = k->table == NONE16 ? NULL : &m->p->tables[k->table];
        writes_data |= t != NULL && t->kind == TABLE_PLAIN && step_writes_rows(k);
        for (uint32_t i = 0; t != NULL && t->kind != TABLE_PLAIN && i < t->rows; i++)
            held &= ~(UINT64_C(1) << row_resource(m->p, t->first_row + i));
    }
    if (writes_data)
        act_begin(m, client, client, held);
}

static bool only_gives_up(const struct model_plan *p, const struct instr *script, uint16_t table)
{
    for (const struct instr *k = script + 1; k < end_of(p, script); k++)
        if (k->table == table && step_writes_rows(k) && !statement_gives_up(p, k))
            return false;
    return true;
}

/* Returns the statement's row, or NONE16 if only the server can determine it. */
static uint16_t row_at_sending(struct m *m, uint16_t client, const struct instr *script, const struct instr *k)
{
    uint32_t key = m->p->statements[k->statement].key;
    const struct expr_op *op = key == NONE32 ? NULL : &m->p->exprs[key];
    uint16_t var = op != NULL && op->code == EX_VAR ? op->arg : k->job_var;
    if (op != NULL && op[1].code != EX_END)
        return NONE16;
    if (var != NONE16 && !sets_variable(m->p, script, var)) {
        const struct var_state *v = client_variable(m, client, var);
        return row_with_key(m, k->table, (struct value){v->v, v->tag});
    }
    return op != NULL && op->code == EX_ME ? row_with_key(m, k->table, client_identity(m, client)) : k->row;
}

/* The thread stops working under a row as soon as it sends a script that releases it, as with a single statement. */
static void give_up_rows(struct m *m, uint16_t client, const struct instr *script)
{
    for (const struct instr *k = script + 1; k < end_of(m->p, script); k++) {
        if (!step_writes_rows(k) || m->p->tables[k->table].kind == TABLE_PLAIN ||
            !only_gives_up(m->p, script, k->table))
            continue;
        uint16_t row = row_at_sending(m, client, script, k);
        if (row != NONE16)
            holding_of(m, client, row_resource(m->p, row))->held = 0;
    }
}

void act_script(struct m *m, uint16_t client, const struct instr *k)
{
    const struct table_plan *table = &m->p->tables[k->table];
    if (!client_before(m, client, op_of(k)->verb, table->name))
        return;
    uint16_t call = client_call(m, client, table->service, op_of(k)->request);
    if (call == NONE16 || !statement_captures(m, client, k, call))
        return;
    for (uint32_t i = 0; k->op != OP_GET && i < m->p->statements[k->statement].captures.n; i++)
        captured(m, call)[i].version = reading_of(m, client, capture_of(m->p, k, i)->arg);
    m->calls[call].arg[ARG_INSTR] = (int64_t)m->clients[client].pc;
    sign(m, client, &m->calls[call]);
    begin_act(m, client, k);
    give_up_rows(m, client, k);
    client_send(m, client, op_of(k)->verb, table->name, NULL, 0, REQUEST_TIMEOUT_NS);
}

/* --- on the server ------------------------------------------------------------------------------------------ */

struct script {
    struct m *m;
    const struct instr *first; /* its own instruction */
    uint16_t call, client;
    bool late; /* its client no longer waits */
    struct script_rows rows;
    uint32_t n_saved;
    struct var_state saved[SCRIPT_VARIABLES_MAX];
};

enum { NO_ERROR = ERRORS };

/* What the client has read since it gave up says nothing about this script, so a late one sees no readings. */
static void borrow_variables(struct script *x)
{
    struct m *m = x->m;
    const struct client_plan *plan = &m->p->clients[x->client];
    x->n_saved = plan->vars < SCRIPT_VARIABLES_MAX ? plan->vars : SCRIPT_VARIABLES_MAX;
    for (uint32_t i = 0; i < x->n_saved; i++)
        x->saved[i] = m->vars[plan->first_var + i];
    for (uint32_t i = 0; x->late && i < plan->vars; i++)
        m->based_at[plan->first_var + i] = 0;
    for (uint32_t i = 0; i < m->p->statements[x->first->statement].captures.n; i++) {
        const struct expr_op *op = capture_of(m->p, x->first, i);
        const struct cell_value *sent = &captured(m, x->call)[i];
        struct var_state *var = client_variable(m, x->client, op->arg);
        if (op->code == EX_VAR_TOKEN) {
            var->token = sent->tag == TAG_NONE ? -1 : sent->v;
        } else if (op->code == EX_VAR_VERSION) {
            var->version = (uint32_t)sent->v;
        } else {
            var->v = sent->v;
            var->tag = (uint8_t)sent->tag;
        }
    }
}

static void return_variables(const struct script *x)
{
    for (uint32_t i = 0; i < x->n_saved; i++)
        if (x->late || !sets_variable(x->m->p, x->first, i))
            *client_variable(x->m, x->client, (uint16_t)i) = x->saved[i];
    if (x->late)
        based_layout(x->m->p, x->m->based_at);
}

/* The reading of this source that a variable had when the script was sent; 0: none. */
static uint32_t reading_sent(const struct script *x, const struct expr_op *var, uint32_t source)
{
    const struct model_plan *p = x->m->p;
    for (uint32_t i = 0; var->code == EX_VAR && i < p->statements[x->first->statement].captures.n; i++) {
        uint32_t reading = captured(x->m, x->call)[i].version;
        if (capture_of(p, x->first, i)->arg == var->arg && reading >> READING_BITS == source + 1)
            return sets_variable(p, x->first, var->arg) ? 0 : reading & READING_MAX;
    }
    return 0;
}

/* note_based() for a late script, so that no-lost-update sees it overwrite what came after its reading. */
static void note_late_based(const struct script *x, const struct instr *k, uint16_t call, uint16_t row)
{
    const struct model_plan *p = x->m->p;
    for (uint32_t column = 0; column < p->tables[k->table].columns; column++) {
        uint32_t *oldest = &carried_row(x->m, call)[column].version;
        for (uint32_t op = statement_sets(p, k, column); op != NONE32 && p->exprs[op].code != EX_END; op++) {
            if (p->exprs[op].code != EX_CAPTURE)
                continue;
            uint32_t reading = reading_sent(x, capture_of(p, k, p->exprs[op].arg),
                                            p->n_registers + cell_at(p, row, column));
            *oldest = reading != 0 && (*oldest == 0 || reading < *oldest) ? reading : *oldest;
        }
    }
}

/* Sets *row, and returns an error or NO_ERROR. A variable's row is looked up by key, because its spare row may have
 * been reused since the sending. */
static uint32_t find_row(const struct script *x, const struct instr *k, uint16_t *row)
{
    uint32_t expr = x->m->p->statements[k->statement].key;
    struct value key;
    *row = k->row;
    if (k->job_var != NONE16) {
        const struct var_state *var = client_variable(x->m, x->client, k->job_var);
        key = (struct value){var->v, var->tag};
    } else if (expr == NONE32 || !expr_value(x->m, x->client, expr, k->line, &key)) {
        return NO_ERROR;
    }
    if (key.tag == TAG_NONE && k->op != OP_INSERT)
        return k->job_var != NONE16 ? ERR_NOT_HOLDER : ERR_REFUSED;
    *row = row_for_key(x->m, k->table, key, failing_line(x->m, x->client, k->line));
    return NO_ERROR;
}

static void speak_for_row(const struct script *x, struct call *c)
{
    const struct m *m = x->m;
    const struct call *script = &m->calls[x->call];
    uint16_t owner = holding_owner(m, x->client, c->about);
    if (x->rows.granted & row_bit(c->reg)) {
        c->arg[ARG_SPEAKS] = x->client;
        c->arg[ARG_TOKEN] = m->rows[c->reg].token;
    } else if (c->about == script->about) {
        c->arg[ARG_SPEAKS] = script->arg[ARG_SPEAKS];
        c->arg[ARG_TOKEN] = script->arg[ARG_TOKEN];
    } else if (owner != NONE16 && c->start == sim_start_count(m->s, client_process(m, x->client))) {
        c->arg[ARG_SPEAKS] = owner;
        c->arg[ARG_TOKEN] = holding_of(m, owner, c->about)->epoch;
    }
}

/* A write belongs to the grants that the script has just taken, and to those of its sending. */
static void sign_write(const struct script *x, struct call *c)
{
    for (uint64_t left = x->rows.granted; left != 0; left &= left - 1) {
        const uint16_t row = row_resource(x->m->p, lowest_bit(left));
        write_add_grant(x->m, c, row, x->m->grants[row], 0);
    }
    write_add_grants_of(x->m, c, &x->m->calls[x->call]);
}

/* Makes a temporary call for one statement of the script. Returns NONE16 if the run has failed. */
static uint16_t inner_call(const struct script *x, const struct instr *k, uint16_t row)
{
    struct m *m = x->m;
    uint16_t call = call_new(m, x->client, table_service_here(m, k->table), op_of(k)->request, k->line);
    if (call == NONE16)
        return NONE16;
    struct call *c = &m->calls[call];
    c->start = m->calls[x->call].start;
    c->flags = CALL_LOGGED;
    c->waiting = 0; /* its slot is free again for the next statement */
    c->reg = row;
    c->arg[ARG_INSTR] = k - m->p->code;
    c->arg[ARG_SPEAKS] = c->arg[ARG_TOKEN] = -1;
    if (!statement_captures(m, x->client, k, call))
        return NONE16;
    if (x->late && row != NONE16)
        note_late_based(x, m->p->statements[k->statement].upsert ? k - 1 : k, call, row);
    if (m->p->tables[k->table].kind != TABLE_PLAIN && row != NONE16) {
        c->about = row_resource(m->p, row);
        speak_for_row(x, c);
    }
    if (k->for_lock != NONE16)
        write_under_grant_of(m, c, &m->calls[x->call], k->for_lock);
    else if (!k->for_none && statement_writes_under_grant(m->p, k))
        sign_write(x, c);
    return call;
}

static void take_result(const struct script *x, const struct instr *k, uint16_t call)
{
    const int64_t *reply = x->m->calls[call].reply;
    if (x->m->p->statements[k->statement].value != NONE32)
        client_set(x->m, x->client, k->var,
                   (struct var_state){.v = reply[REPLY_VALUE], .token = -1, .tag = (uint8_t)reply[REPLY_TAG]});
    else
        statement_gives_row(x->m, x->client, k, call, (uint32_t)reply[REPLY_ROW],
                            k->op == OP_GET ? -1 : reply[REPLY_GRANT]);
}

static uint32_t run_statement(struct script *x, const struct instr *k)
{
    struct m *m = x->m;
    uint16_t row;
    uint32_t error = find_row(x, k, &row);
    uint16_t call = error == NO_ERROR && sim_fail_code(m->s) == 0 ? inner_call(x, k, row) : NONE16;
    if (call != NONE16) {
        script_statement(m, call, &x->rows);
        if (m->calls[call].answer == ANS_REFUSED)
            error = ERR_REFUSED;
        else if (m->calls[call].answer != ANS_NONE && k->var != NONE16)
            take_result(x, k, call);
    }
    if (error != NO_ERROR)
        empty_variables_of(m, x->client, k);
    else if (m->p->roles != NULL && m->p->ran != NULL)
        m->p->ran[k - m->p->code] |= RAN_DONE;
    return error;
}

/* Records a failed `require`. Without this, the trace would not show why the script ended. */
static uint32_t refuse(const struct script *x, const struct instr *k, uint32_t error)
{
    struct m *m = x->m;
    uint16_t service = m->calls[x->call].service;
    struct value f[V_REFUSES_FIELDS] = {[REFUSES_VALUE] = value_name(m->p->error_name[error])};
    data_record(m, service_process(m, service), service_name(m, service), V_REFUSES, client_name(m, x->client), f,
                V_REFUSES_FIELDS, k->line);
    return error;
}

/* Runs one step, and returns an error or NO_ERROR. *next is k + 1 on entry, and a jump changes it. */
static uint32_t run_step(struct script *x, const struct instr *k, const struct instr **next)
{
    bool yes = true;
    switch (k->op) {
    case OP_LET: (void)step_assigns(x->m, x->client, k); return NO_ERROR;
    case OP_JUMP: *next = &x->m->p->code[k->jump]; return NO_ERROR;
    case OP_UNLESS:
        if (step_truth(x->m, x->client, k, &yes))
            note_choice(x->m, x->client, k);
        ran_note_branch(x->m->p, k, yes);
        if (x->m->p->roles != NULL && !x->late)
            notes_branch_taken(x->m, x->client, k, yes);
        *next = yes ? *next : &x->m->p->code[k->jump];
        return NO_ERROR;
    case OP_REQUIRE:
        if (step_raises(k))
            return refuse(x, k, instr_raises(k) - 1U);
        return step_truth(x->m, x->client, k, &yes) && !yes ? refuse(x, k, ERR_REFUSED) : NO_ERROR;
    default: return run_statement(x, k);
    }
}

/* NULL: no handler inside the script takes the error. */
static const struct instr *inner_handler(const struct script *x, const struct instr *k, uint32_t error)
{
    const struct model_plan *p = x->m->p;
    for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++)
        if (p->handlers[i].error == error && p->handlers[i].code < x->first->jump)
            return &p->code[p->handlers[i].code];
    return NULL;
}

static uint32_t run_steps(struct script *x)
{
    struct m *m = x->m;
    for (const struct instr *k = x->first + 1; k < end_of(m->p, x->first) && sim_fail_code(m->s) == 0;) {
        const struct instr *next = k + 1;
        if (m->p->ran != NULL)
            m->p->ran[k - m->p->code] |= RAN_STEP;
        uint32_t error = step_is_omitted(m, x->client, (uint32_t)(k - m->p->code)) ? NO_ERROR : run_step(x, k, &next);
        for (uint32_t i = 0; x->late && i < step_sets(m->p, k).n; i++) /* the client's spare rows stay in use */
            client_variable(m, x->client, (uint16_t)(k->var + i))->resource = x->saved[k->var + i].resource;
        if (error != NO_ERROR)
            next = inner_handler(x, k, error);
        if (next == NULL)
            return error;
        ASSERT(next > k);
        k = next;
    }
    return NO_ERROR;
}

void script_serve(struct m *m, uint16_t call)
{
    struct call *c = &m->calls[call];
    struct script x; /* `saved` is large, and most of it stays unused */
    if (!script_may_run(m, call))
        return;
    x.m = m;
    x.first = call_step(m, call);
    x.call = call;
    x.client = c->client;
    x.late = !c->waiting;
    x.rows = (struct script_rows){0};
    c->flags |= CALL_PINNED; /* or a statement could take the slot of a late script */
    borrow_variables(&x);
    uint32_t error = run_steps(&x);
    return_variables(&x);
    c->flags &= (uint8_t)~CALL_PINNED;
    c->arg[ARG_CHANGED] = x.rows.changed;
    c->reply[REPLY_JOBS] = (int64_t)x.rows.granted;
    c->reply[REPLY_ENDED] = (int64_t)x.rows.ended;
    c->reply[REPLY_ERROR] = error == NO_ERROR ? 0 : error;
    call_answer(m, call, error == NO_ERROR ? ANS_OK : ANS_REFUSED);
}

/* --- the answer --------------------------------------------------------------------------------------------- */

/* As after a claim that was refused, effects no longer count for the job before. */
static void forget_last_job(struct m *m, uint16_t client, const struct instr *script)
{
    uint16_t *last = &m->clients[client].last_job;
    for (const struct instr *k = script + 1; *last != 0 && k < end_of(m->p, script); k++)
        if (statement_claims(m->p, k) && m->p->tables[k->table].kind == TABLE_QUEUE &&
            !holding_of(m, client, (uint16_t)(*last - 1))->held)
            *last = 0;
}

void script_failed(struct m *m, uint16_t client, const struct instr *k)
{
    for (const struct instr *step = k + 1; step < end_of(m->p, k); step++)
        empty_variables_of(m, client, step);
    forget_last_job(m, client, k);
}

static void take_grants(struct m *m, uint16_t client, const struct message *msg)
{
    for (uint64_t left = (uint64_t)msg->arg[REPLY_ENDED]; left != 0; left &= left - 1)
        holding_of(m, client, row_resource(m->p, lowest_bit(left)))->held = 0;
    for (uint64_t left = (uint64_t)msg->arg[REPLY_JOBS]; left != 0; left &= left - 1) {
        uint16_t resource = row_resource(m->p, lowest_bit(left));
        grant_arrived(m, client, resource, holding_of(m, client, resource)->epoch, m->calls[msg->call].first_sent, 0);
    }
}

void script_answered(struct m *m, uint16_t client, const struct message *msg)
{
    const struct instr *k = client_instr(m, client);
    bool fails = msg->tags == ANS_REFUSED;
    if (!fails || msg->arg[REPLY_ERROR] == ERR_REFUSED)
        take_grants(m, client, msg);
    if (m->p->roles != NULL && (!fails || m->calls[msg->call].arg[ARG_CHANGED] != 0))
        notes_step_done(m, client); /* the changes before an error are not rolled back */
    if (fails) {
        client_fail(m, client, (enum error)msg->arg[REPLY_ERROR]);
        return;
    }
    for (const struct instr *part = k + 1; part < end_of(m->p, k); part++)
        if (step_writes_rows(part) && part->row != NONE16)
            statement_succeeded(m, client, part, part->row);
    forget_last_job(m, client, k);
    client_leave_step(m, client);
    client_go_to(m, client, k->jump);
}
