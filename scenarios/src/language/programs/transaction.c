/* SPDX-License-Identifier: MIT
 *
 * transaction.c - `transaction`, `rollback`, and what a statement says about locked rows.
 *
 * A block is OP_BEGIN, its steps and OP_COMMIT. All of them have the flag STEP_IN_TRANSACTION.
 *
 * The transaction *covers* the statements on tables of its own server. Inside the block, these can handle only
 * `refused`: any other error undoes the transaction, and goes to the handlers of the whole block. `rollback` is a jump
 * past OP_COMMIT. programs_part.h defines the other words.
 */
#include "scenarios/src/language/programs/programs_part.h"

/* A statement of the block's own server. */
static bool is_covered(const struct compile *c, const struct instr *i)
{
    return step_is(i, ON_ROW) && !c->statements.row[i->statement].outside;
}

/* Whether a protocol's step stands in a transaction of the user. It then has its own connection, and may use another
 * server. A protocol's own transaction may not. */
static bool is_of_other_service(const struct compile *c, const struct instr *i)
{
    const struct instr *begin = &c->code.row[c->code.n - 1];
    while (begin->op != OP_BEGIN)
        begin--;
    return i->origin != 0 && begin->origin == 0;
}

/* The store or queue that a step changes or reads; NONE16: none. */
static uint16_t other_service(const struct compile *c, const struct instr *i)
{
    if (i->reg < c->registers.n)
        return c->stores.row[c->registers.row[i->reg].store].service;
    return i->queue < c->queues.n ? c->queues.row[i->queue].service : NONE16;
}

void join_transaction(struct compile *c, struct instr *i)
{
    const struct token *at = line_start(c->s, c->line);
    if (c->body.script != 0) {
        join_script(c, i);
        return;
    }
    i->flags |= STEP_IN_TRANSACTION;
    if (c->bad || c->arena->failed || c->body.transaction_server == NONE16)
        return;
    const struct server_plan *server = &c->servers.row[c->body.transaction_server];
    const char *name = name_text(c, server->name);
    uint16_t other = other_service(c, i);
    bool elsewhere = step_is(i, ON_ROW) && c->tables.row[i->table].server != c->body.transaction_server;
    if (elsewhere && is_of_other_service(c, i))
        c->statements.row[i->statement].outside = 1;
    else if (elsewhere)
        complain(c, at, "a transaction cannot span two databases: table '%.40s' is not at %.40s",
                 name_text(c, c->tables.row[i->table].name), name);
    else if (step_is(i, ON_ROW) && c->statements.row[i->statement].waits)
        complain(c, at, "'wait for' cannot stand in a transaction; put it before the block");
    else if (step_is(i, ON_ROW) && i->replica != 0)
        complain(c, at,
                 "a transaction stays on one replica; remove the number, and put 'connect %.40s' before the block",
                 name_text(c, c->replicas.row[i->replica - 1].name));
    else if (i->op == OP_HOLD)
        complain(c, at, "'hold' would leave the transaction before its commit; put it below the block");
    else if (other < c->services.n &&
             c->processes.row[c->threads.row[c->services.row[other].thread].process].machine == server->machine)
        complain(c, at, "a transaction covers only the tables at %.40s; use a table, or move this out of the block",
                 name);
}

/* c->body.handled is the code that the `on` line at `word` stands beside. */
void check_inner_handler(struct compile *c, const struct token *word)
{
    check_script_handler(c, word);
    for (uint32_t i = c->body.handled.first; i < c->body.handled.first + c->body.handled.n; i++)
        if (step_is(&c->code.row[i], CAN_FAIL | ON_REPLICA | OF_NODE) && !is_covered(c, &c->code.row[i]))
            return;
    if (c->body.handled.n > 0)
        complain(c, word,
                 "'%s' undoes the whole transaction; put 'on %s' beside the 'transaction' line, below its block",
                 word->text, word->text);
}

void warn_of_inner_failure(struct compile *c, const struct token *word)
{
    check_script_handler(c, word);
    if (c->checks == NULL || word->origin != 0 || c->body.script != 0)
        return;
    for (uint32_t i = c->body.handled.first; i < c->body.handled.first + c->body.handled.n; i++)
        if (is_covered(c, &c->code.row[i]))
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(word),
                      "a deadlock or timeout undoes the transaction and skips this line; write 'on refused' here, and "
                      "put 'on failure' beside the 'transaction' line, below its block");
}

static struct ids only_refused(const struct compile *c, struct ids handlers)
{
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        if (c->handlers.row[i].error == ERR_REFUSED)
            return (struct ids){i, 1};
    return (struct ids){0, 0};
}

/* Patches the finished block. OP_BEGIN and OP_COMMIT are sent to the first table that it uses. A rollback is not a
 * success, so its jump also skips `on ok`. */
static void finish_block(struct compile *c, uint32_t begin, uint16_t server)
{
    uint16_t table = c->services.row[c->servers.row[server].service].table;
    for (uint32_t at = c->code.n - 1; at > begin; at--) {
        struct instr *i = &c->code.row[at];
        if (step_is_jump(i, JUMP_ROLLBACK))
            i->jump = c->code.n + ok_follows(c, *c->body.block);
        if (!is_covered(c, i))
            continue;
        table = i->table;
        i->handlers = only_refused(c, i->handlers);
    }
    c->code.row[begin].table = c->code.row[c->code.n - 1].table = table;
}

void name_transaction_events(struct compile *c)
{
    static const char *const why[UNDOS] = {[UNDO_ROLLBACK] = "rollback",   [UNDO_DISCONNECT] = "disconnect",
                                           [UNDO_KEEPALIVE] = "keepalive", [UNDO_CRASH] = "crash",
                                           [UNDO_IDLE] = "idle",           [UNDO_DEADLOCK] = "deadlock",
                                           [UNDO_LOCK_WAIT] = "lock-wait", [UNDO_NOWAIT] = "nowait",
                                           [UNDO_CHANGED] = "changed"};
    struct model_plan *m = &c->out->model;
    name_messages(c, MESSAGES_OF_TRANSACTIONS);
    for (uint32_t i = 0; i < UNDOS; i++)
        m->why_undone[i] = name_of(c, why[i]);
}

void step_transaction(struct compile *c)
{
    static const char *const words[] = {"repeatable"};
    const struct line *line = c->line;
    uint32_t begin = c->code.n;
    if (c->body.in_transaction && (c->body.script != 0 || at_word(c, "script"))) {
        complain(c, c->t, "a %s cannot stand inside a %s; remove this line, or end that block first", c->t->text,
                 c->body.script != 0 ? "script" : "transaction");
        return;
    }
    if (c->body.in_transaction) {
        complain(c, c->t, "a transaction cannot stand inside another; remove this line, or end the other first");
        return;
    }
    if (at_word(c, "script")) {
        step_script(c);
        return;
    }
    c->t++;
    uint16_t server = take_server(c);
    bool repeatable = take_word(c, "repeatable");
    if (!repeatable && c->t->kind == T_WORD)
        complain_unknown(c, c->t, "option of a transaction", words, 1);
    check_one_kind_of_block(c, line_start(c->s, line), server, false);
    name_transaction_events(c);
    c->body.in_transaction = true;
    c->body.transaction_server = server;
    emit(c, OP_BEGIN)->begin_mode = repeatable ? BEGIN_REPEATABLE : BEGIN_PLAIN;
    compile_body(c);
    c->line = line;
    emit(c, OP_COMMIT);
    c->body.in_transaction = false;
    if (server != NONE16 && !c->arena->failed)
        finish_block(c, begin, server);
}

void step_rollback(struct compile *c)
{
    if (c->body.script != 0)
        complain(c, c->t, "a script undoes nothing; check with 'require' before its first change");
    if (!c->body.in_transaction)
        complain(c, c->t, "'rollback' must stand inside a 'transaction'");
    emit(c, OP_JUMP)->jump_mode = JUMP_ROLLBACK;
    c->t++;
}

bool take_locking(struct compile *c, struct instr *i)
{
    if (at_word(c, "skip") || at_word(c, "nowait"))
        complain(c, c->t, "'%s' must come right after 'for update', in a 'read'", c->t->text);
    if (i->op != OP_GET || c->sql.plan.waits || instr_locked_mode(i) != LOCKED_DEFAULT || !take_word(c, "for"))
        return false;
    if (!c->body.in_transaction && c->checks != NULL && !c->s->checks_protocol)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(c->t - 1),
                  "'for update' keeps no lock outside a transaction; put this step in a 'transaction' block");
    need_word(c, "update");
    i->locked_mode = LOCKED_WAIT;
    if (take_word(c, "skip")) {
        i->locked_mode = LOCKED_SKIP;
        need_word(c, "locked");
    } else if (take_word(c, "nowait")) {
        i->locked_mode = LOCKED_NOWAIT;
    }
    return true;
}

/* --- the plan ------------------------------------------------------------------------------------------ */

static bool reads_other_rows(const struct compile *c, uint32_t expr)
{
    for (; expr != NONE32 && c->exprs.row[expr].code != EX_END; expr++) {
        uint16_t code = c->exprs.row[expr].code;
        if (code == EX_SCAN || code == EX_CELL || code == EX_CELL_AT)
            return true;
    }
    return false;
}

/* Whether the statement searches a whole table for one row, as `update first` does. */
static bool takes_first(const struct compile *c, const struct instr *i)
{
    const struct statement_plan *s = step_is(i, ON_ROW) ? &c->statements.row[i->statement] : NULL;
    return s != NULL && i->op != OP_INSERT && i->row == NONE16 && i->job_var == NONE16 && s->key == NONE32 && !s->all &&
           !s->upsert && !s->script;
}

/* Works out whether a run needs row locks and snapshots, and how many transactions it must have room for. */
void plan_transactions(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    bool all = false;
    for (uint32_t k = 0; k < c->code.n; k++) {
        const struct instr *i = &c->code.row[k];
        m->row_locks |= i->op == OP_BEGIN || reads_for_update(i);
        m->snapshots |= i->op == OP_BEGIN && instr_begin_mode(i) == BEGIN_REPEATABLE;
        m->snapshots |= step_is(i, ON_ROW) && instr_locked_mode(i) == LOCKED_WAIT && takes_first(c, i);
        all = all || (step_is(i, ON_ROW) && c->statements.row[i->statement].all && !(i->flags & STEP_IN_SCRIPT));
    }
    m->snapshots |= all;
    if (m->row_locks || all)
        m->n_transactions = 2 * c->clients.n + 4; /* a dead client's transaction stays until the keepalive ends it */
    if (!m->row_locks)
        return;
    for (struct instr *i = c->code.row; i < LIST_END(&c->code); i++)
        if (i->op != OP_GET && takes_first(c, i))
            i->locked_mode = LOCKED_SKIP;
    for (uint32_t i = 0; i < c->statements.n; i++)
        m->snapshots |= reads_other_rows(c, c->statements.row[i].where);
    for (uint32_t i = 0; i < c->sets.n; i++)
        m->snapshots |= reads_other_rows(c, c->sets.row[i].expr);
    m->n_connections += m->n_transactions;
}
