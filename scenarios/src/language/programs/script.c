/* SPDX-License-Identifier: MIT
 *
 * script.c - compiles `script SERVER [within D]:`, a block that the server runs atomically as one request, like a Lua
 * script in Redis. programs_part.h defines the words.
 *
 * The block's steps are compiled as usual, with the flag STEP_IN_SCRIPT, so that analyses of the program see them. One
 * statement before them stands for the request. Its `jump` leads behind the block, and it captures the client's
 * variables that the block reads. model/clients/step_script.c runs it.
 */
#include "model/plan/within.h"
#include "scenarios/src/language/programs/programs_part.h"

void refuse_in_script(struct compile *c, const char *what)
{
    if (c->body.script != 0)
        complain(c, c->t, "a script runs on the server, which cannot see %s; use 'let' above the block", what);
}

void check_script_handler(struct compile *c, const struct token *word)
{
    if (c->body.script != 0)
        complain(c, word,
                 "inside a script there is only 'on refused'; put 'on %s' beside the 'script' line, below "
                 "its block",
                 word->text);
}

void check_one_kind_of_block(struct compile *c, const struct token *at, uint16_t server, bool script)
{
    for (uint32_t i = 0; i < c->code.n && !c->arena->failed; i++) {
        const struct instr *k = &c->code.row[i];
        bool other = script ? k->op == OP_BEGIN : k->statement != NONE32 && c->statements.row[k->statement].script;
        if (other && k->table != NONE16 && c->tables.row[k->table].server == server)
            complain(c, at,
                     "a server cannot have both scripts and transactions, and line %u has the other kind; "
                     "use the same word for both blocks",
                     k->line);
    }
}

static bool is_loop(const struct compile *c, const struct instr *i)
{
    return i->op == OP_LOOP_INIT || i->op == OP_EVERY_INIT || i->op == OP_FOR_INIT ||
           (i->op == OP_JUMP && i->jump <= c->code.n);
}

/* Marks an instruction that is being emitted inside a script, and rejects it if a server could not run it. */
void join_script(struct compile *c, struct instr *i)
{
    const struct token *at = line_start(c->s, c->line);
    i->flags |= STEP_IN_SCRIPT;
    if (c->bad || c->arena->failed || i->op == OP_EVERY_NEXT)
        return;
    const char *server = name_text(c, c->servers.row[c->body.transaction_server].name);
    bool computes = i->op == OP_LET || i->op == OP_UNLESS || i->op == OP_JUMP || i->op == OP_REQUIRE;
    if (is_loop(c, i))
        complain(c, at, "a script has no loops; use 'update all' or 'delete all', or put the loop around the block");
    else if (i->op == OP_STOP)
        complain(c, at, "a script cannot stop its node; end it with 'raise refused', and handle that below the block");
    else if (i->reg != NONE16 || i->store != NONE16)
        complain(c, at, "a script covers only the tables at %.40s; use a table, or move this out of the block", server);
    else if (step_is(i, ON_ROW) ? c->statements.row[i->statement].waits : !computes)
        complain(c, at,
                 "a script takes no time, and has only statements on rows, 'if', 'let', 'require' and 'raise'; "
                 "move this step out of the block");
    else if (i->origin != 0 && c->code.row[c->body.script - 1].origin == 0)
        complain(c, at, "a step of a protocol sends requests of its own; move it out of the script");
    else if (step_is(i, ON_ROW) && c->tables.row[i->table].server != c->body.transaction_server)
        complain(c, at, "a script runs on one server, and table '%.40s' is not at %.40s; move this out of the block",
                 name_text(c, c->tables.row[i->table].name), server);
    else if (i->replica != 0)
        complain(c, at, "a script runs on one replica; remove the number, and put 'connect %.40s' before the block",
                 name_text(c, c->replicas.row[i->replica - 1].name));
}

/* --- the statement that stands for the block ------------------------------------------------------------------ */

static void capture_variable(struct compile *c, uint16_t code, uint16_t var)
{
    for (uint32_t i = 0; i < c->sql.leaves.n; i++)
        if (c->sql.leaves.row[i].code == code && c->sql.leaves.row[i].arg == var)
            return;
    *LIST_ADD(c->arena, &c->sql.leaves) = (struct expr_op){code, var, 0, 0};
}

/* set: the variables that the script has certainly set before this expression. */
static void capture_reads(struct compile *c, uint32_t expr, const bool *set)
{
    for (; expr != NONE32 && c->exprs.row[expr].code != EX_END; expr++) {
        struct expr_op op = c->exprs.row[expr];
        if ((op.code == EX_VAR || op.code == EX_VAR_TOKEN || op.code == EX_VAR_VERSION) && !set[op.arg])
            capture_variable(c, op.code, op.arg);
    }
}

static void capture_step(struct compile *c, const struct instr *k, const bool *set)
{
    capture_reads(c, k->expr, set);
    if (!step_is(k, ON_ROW))
        return;
    const struct statement_plan *s = &c->statements.row[k->statement];
    capture_reads(c, s->key, set);
    for (uint32_t i = 0; i < s->captures.n; i++)
        capture_reads(c, c->captures.row[s->captures.first + i], set);
    if (k->job_var != NONE16 && !set[k->job_var])
        capture_variable(c, EX_VAR, k->job_var);
}

/* Captures the variables that the script may read before it sets them. Capturing more would put dead values into the
 * request, and a search would then take equal states for different ones. */
static void capture_inputs(struct compile *c, uint32_t first)
{
    bool set[SCRIPT_VARIABLES_MAX] = {false};
    uint32_t joined = 0; /* the furthest jump target so far: a step before it may be skipped */
    for (uint32_t pc = first + 1; pc < c->code.n; pc++) {
        const struct instr *k = &c->code.row[pc];
        bool is_query = step_is(k, ON_ROW) && c->statements.row[k->statement].value != NONE32;
        capture_step(c, k, set);
        if (k->var != NONE16 && (pc >= joined || is_query)) {
            uint32_t behind = 0;
            if (k->op == OP_LET)
                behind = instr_n_emptied(k);
            else if (step_is(k, ON_ROW) && !is_query)
                behind = c->tables.row[k->table].columns;
            for (uint32_t i = 0; i <= behind; i++)
                set[k->var + i] = true;
        }
        if ((k->op == OP_JUMP || k->op == OP_UNLESS) && k->jump > joined)
            joined = k->jump;
        for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++)
            joined = c->handlers.row[i].code > joined ? c->handlers.row[i].code : joined;
    }
}

/* The request goes to the first table that the script changes, or else to the first that it reads. */
static void finish_script(struct compile *c, const struct token *at, uint32_t first)
{
    struct instr *script = &c->code.row[first];
    script->jump = c->code.n;
    for (const struct instr *k = &c->code.row[c->code.n - 1]; k > script; k--) {
        if (k->within != 0)
            complain(c, at,
                     "a script is one request, so line %u cannot have a time limit of its own; write it here, "
                     "as in 'script db within 2s:'",
                     k->line);
        if (step_is(k, ON_ROW) && (k->op != OP_GET || script->op == OP_GET)) {
            script->op = k->op == OP_GET ? OP_GET : OP_UPDATE;
            script->table = k->table;
        }
    }
    if (c->body.vars.n > SCRIPT_VARIABLES_MAX)
        complain(c, at, "a program with a script has at most %u variables, with the columns of their rows; reuse some",
                 SCRIPT_VARIABLES_MAX);
    if (c->bad)
        return;
    statement_start(c, script->table, false);
    capture_inputs(c, first);
    if (c->sql.leaves.n > CAPTURES_MAX)
        complain(c, at, "a script takes at most %u values from its client; split it up", CAPTURES_MAX);
    c->sql.plan.script = 1;
    script->statement = statement_add(c);
}

static ns take_script_limit(struct compile *c)
{
    static const char *const words[] = {"within"};
    if (take_word(c, "within"))
        return peek_literal(c) == NULL && take_word(c, "forever") ? WITHIN_FOREVER : take_duration(c, 1);
    if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "option of a script", words, 1);
    return 0;
}

void step_script(struct compile *c)
{
    const struct token *at = c->t++;
    const struct line *line = c->line;
    struct instr script = instr_none(OP_GET);
    uint32_t first = c->code.n, loops = c->body.loops, problems = c->diags->total;
    uint16_t server = take_server(c);
    script.within = take_script_limit(c);
    check_one_kind_of_block(c, at, server, true);
    if (c->bad)
        return;
    script.table = c->services.row[c->servers.row[server].service].table;
    statement_start(c, script.table, false);
    script.statement = statement_add(c); /* a placeholder, which finish_script() replaces unless there is an error */
    emit_instr(c, script);
    if (c->arena->failed)
        return;
    c->body.script = first + 1;
    c->body.in_transaction = true;
    c->body.transaction_server = server;
    c->body.loops = 0; /* no `break` leads out of it */
    compile_body(c);
    c->body.loops = loops;
    c->body.in_transaction = false;
    c->body.script = 0;
    c->line = line;
    if (c->diags->total == problems && !c->arena->failed)
        finish_script(c, at, first);
}
