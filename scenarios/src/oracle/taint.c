/* SPDX-License-Identifier: MIT
 *
 * taint.c - which places hold values that differ between two correct runs: times, tokens, versions, `unique`, `next`.
 * result_part.h defines the words.
 *
 * It is a flow-insensitive taint analysis. In `let t = wall` and then `write db/seen t`, the clock taints t, and t
 * taints db/seen. operand_is_tainted() lists the sources.
 *
 * Tainted registers and columns are left out of results. If the keys of a table or side effect are tainted, its entries
 * are counted without their keys. Columns that implement a lease are left out too.
 *
 * Too much taint is the dangerous error: harm to a place that is left out shows in no result, and uncompared.c can only
 * report the write as not judged. Too little taint can give a false alarm.
 *
 * What must stay true:
 *  1. Taint is only ever added, so the iteration reaches a fixed point.
 *  2. A condition taints nothing: a place that is written below `if t > deadline:` is still judged.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/subjects_part.h"

struct taint {
    struct subjects *all;
    uint8_t *subject;               /* by subject: its value is tainted; for a table or effect, its keys */
    uint8_t *var;                   /* of all programs, and then the `my.` variables */
    uint8_t field[FIELD_NAMES_MAX]; /* of messages */
    bool grew;
    /* The step that is being analysed, and the first variable of its program. */
    const struct instr *step;
    uint32_t first_var;
};

static void spread(struct taint *t, uint8_t *to, bool tainted)
{
    t->grew |= tainted && !*to;
    *to |= tainted;
}

static uint8_t *column_taint(const struct taint *t, uint32_t table, uint32_t column)
{
    return &t->subject[subject_of_column(t->all, table, column)];
}

static bool cell_is_tainted(const struct taint *t, uint32_t cell)
{
    const struct table_plan *tables = t->all->p->tables;
    uint32_t table = 0;
    while (cell >= tables[table].first_cell + (uint32_t)tables[table].rows * tables[table].columns)
        table++;
    return *column_taint(t, table, (cell - tables[table].first_cell) % tables[table].columns);
}

static bool is_tainted(const struct taint *t, uint32_t expr);

/* NOLINTBEGIN(misc-no-recursion): a capture has no captures of its own */
static bool operand_is_tainted(const struct taint *t, const struct expr_op *op)
{
    const struct model_plan *plan = t->all->p;
    switch (op->code) {
    case EX_CLOCK:
    case EX_NOW:
    case EX_UNIQUE:
    case EX_RANDOM:
    case EX_VAR_TOKEN:
    case EX_VAR_VERSION: return true;
    case EX_VAR: return t->var[t->first_var + op->arg];
    case EX_SHARED: return t->var[plan->n_vars + op->arg];
    case EX_COLUMN: return *column_taint(t, t->step->table, op->arg);
    case EX_CELL_AT: return *column_taint(t, op->arg, (uint32_t)op->imm); /* a cell of a row with a computed key */
    case EX_CELL: return cell_is_tainted(t, op->arg);
    case EX_CAPTURE: { /* a value that the client sends with the statement, or the server's `next` number */
        ASSERT(t->step->statement != NONE32);
        const bool is_next_number = op->arg == plan->statements[t->step->statement].next;
        return is_next_number || is_tainted(t, captured_expr(plan, t->step, op));
    }
    default: return false;
    }
}

/* What stands inside a `some`, `no` or `count` is a condition, and taints nothing. */
static bool is_tainted(const struct taint *t, uint32_t expr)
{
    if (expr == NONE32)
        return false;
    uint32_t open_scans = 0;
    for (const struct expr_op *op = &t->all->p->exprs[expr]; op->code != EX_END; op++) {
        if (op->code == EX_SCAN)
            open_scans++;
        else if (op->code == EX_SCAN_END)
            open_scans--;
        else if (open_scans == 0 && operand_is_tainted(t, op))
            return true;
    }
    return false;
}
/* NOLINTEND(misc-no-recursion) */

static bool inserted_key_is_tainted(const struct taint *t, const struct instr *insert)
{
    const uint32_t key = t->all->p->statements[insert->statement].key;
    if (key != NONE32)
        return is_tainted(t, key);
    const bool names_its_row = insert->row != NONE16 || insert->job_var != NONE16;
    return !names_its_row;
}

static void taint_statement(struct taint *t, const struct instr *step)
{
    const struct model_plan *plan = t->all->p;
    const struct statement_plan *statement = &plan->statements[step->statement];
    uint8_t *keys = &t->subject[t->all->tables + step->table];
    if (step->op == OP_INSERT)
        spread(t, keys, inserted_key_is_tainted(t, step));
    for (uint32_t i = statement->sets.first; i < statement->sets.first + statement->sets.n; i++)
        spread(t, column_taint(t, step->table, plan->sets[i].column), is_tainted(t, plan->sets[i].expr));
    if (step->var == NONE16)
        return;

    /* The answer is one value, or the key of a row. The columns of that row are in the next variables. */
    uint8_t *answer = &t->var[t->first_var + step->var];
    spread(t, answer, statement->value != NONE32 ? is_tainted(t, statement->value) : *keys);
    if (step_gives_row(plan, step))
        for (uint32_t i = 0; i < plan->tables[step->table].columns; i++)
            spread(t, answer + 1 + i, *column_taint(t, step->table, i));
}

static void taint_registers(struct taint *t, const struct instr *step)
{
    const struct ids registers = step_registers(t->all->p, step);
    for (uint32_t reg = registers.first; reg < registers.first + registers.n; reg++)
        if (step_is(step, WRITES_DATA))
            spread(t, &t->subject[reg], is_tainted(t, step->expr));
        else if (step->var != NONE16)
            spread(t, &t->var[t->first_var + step->var], t->subject[reg]);
}

/* For any other step. It sets `set.n` variables in a row: its answer, and then the fields of that answer. */
static void taint_variables(struct taint *t, const struct instr *step)
{
    const struct var_span set = step_sets(t->all->p, step);
    if (set.n == 0)
        return;
    uint8_t *var = &t->var[(set.shared ? t->all->p->n_vars : t->first_var) + set.first];
    if (step_is(step, COMPUTES))
        spread(t, var, is_tainted(t, step->expr));
    else if (op_of(step)->var == VAR_OPAQUE) /* the number of a session or a grant; a job has a name of its own */
        spread(t, var, step_is(step, IS_REQUEST) && !step_is(step, CHANGES_QUEUE));
    if (op_of(step)->var == VAR_STATUS) /* the fields of a replica's status, as `ping` gets them */
        for (uint32_t i = 1; i < set.n; i++)
            spread(t, var + i, true);
    if (op_of(step)->var == VAR_MESSAGE)
        for (uint32_t i = MESSAGE_FIRST_FIELD; i < set.n; i++)
            spread(t, var + i, t->field[i - MESSAGE_FIRST_FIELD]);
}

static void taint_step(struct taint *t, const struct instr *step)
{
    t->step = step;
    if (step_is(step, ON_ROW)) {
        taint_statement(t, step);
    } else if (step_is(step, ON_REGISTER)) {
        taint_registers(t, step);
    } else if (step_is(step, HAS_SIDE_EFFECT)) {
        spread(t, &t->subject[subject_of_effect(t->all, step->text)], is_tainted(t, step->expr));
    } else if (step->op == OP_SEND) {
        const struct send_plan *send = &t->all->p->sends[instr_send(step)];
        for (uint32_t i = 0; i < send->n; i++)
            spread(t, &t->field[send->field[i].number], is_tainted(t, send->field[i].expr));
    } else {
        taint_variables(t, step);
    }
}

static void spread_to_fixed_point(struct taint *t)
{
    const struct model_plan *plan = t->all->p;
    for (t->grew = true; t->grew;) {
        t->grew = false;
        for (uint32_t client = 0; client < plan->n_clients; client++) {
            t->first_var = plan->clients[client].first_var;
            const struct ids code = program_code(plan, client);
            for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
                taint_step(t, &plan->code[pc]);
        }
    }
}

/* --- leases in tables -------------------------------------------------------------------------------------- */

/* Whether the column is tainted, and some `where` reads both this column and `now`. */
static bool is_deadline(const struct taint *t, uint32_t table, uint32_t column)
{
    const struct model_plan *plan = t->all->p;
    if (!*column_taint(t, table, column))
        return false;
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++) {
        if (step->statement == NONE32 || step->table != table)
            continue;
        const uint32_t where = plan->statements[step->statement].where;
        if (expr_has_op(plan, where, EX_NOW) && expr_reads_column(plan, where, column))
            return true;
    }
    return false;
}

static bool is_me(const struct model_plan *plan, const struct instr *step, uint32_t expr)
{
    const struct expr_op *op = &plan->exprs[expr];
    return op[0].code == EX_CAPTURE && op[1].code == EX_END && expr_has_op(plan, captured_expr(plan, step, op), EX_ME);
}

/* Whether the postfix code begins with `column + 1`. */
static bool is_increment(const struct model_plan *plan, uint32_t expr, uint32_t column)
{
    const struct expr_op *op = &plan->exprs[expr];
    if (op[0].code != EX_COLUMN || op[0].arg != column)
        return false;
    return op[1].code == EX_CONST && op[1].imm == 1 && op[2].code == EX_ADD;
}

/* Whether the statement claims a lock or job, or sets a deadline. */
static bool takes_lease(const struct taint *t, const struct instr *step)
{
    const struct model_plan *plan = t->all->p;
    const struct table_plan *table = &plan->tables[step->table];
    for (uint32_t column = 0; column < table->columns; column++)
        if (statement_sets(plan, step, column) != NONE32 && is_deadline(t, step->table, column))
            return true;
    return table->kind != TABLE_PLAIN && statement_claims(plan, step);
}

/* Leaves out the deadline, an owner that is set to `me`, and a counter of grants or attempts. Such a counter is a
 * token, so it is a further source of taint. */
static void leave_out_lease_columns(struct taint *t, const struct instr *step)
{
    const struct model_plan *plan = t->all->p;
    const struct table_plan *table = &plan->tables[step->table];
    for (uint32_t column = 0; column < table->columns; column++) {
        const uint32_t expr = statement_sets(plan, step, column);
        /* For example, the row of an account may hold both its lock and its balance. */
        const bool is_data_of_user = plan->columns[table->first_column + column].data_beside_grant;
        if (expr == NONE32 || is_data_of_user)
            continue;
        const uint32_t subject = subject_of_column(t->all, step->table, column);
        const bool is_counter = is_increment(plan, expr, column);
        const bool is_of_lease = is_counter || is_me(plan, step, expr) || is_deadline(t, step->table, column);
        if (is_of_lease && t->all->left_out[subject] == LEFT_IN)
            t->all->left_out[subject] = LEFT_LEASE;
        t->subject[subject] |= is_counter;
    }
}

/* Rows that hold nothing but a lease are a lock. */
static void leave_out_lock_rows(struct subjects *subjects, uint32_t table)
{
    bool has_lease = false, has_data = false;
    for (uint32_t column = 0; column < subjects->p->tables[table].columns; column++) {
        const uint8_t left_out = subjects->left_out[subject_of_column(subjects, table, column)];
        has_lease |= left_out == LEFT_LEASE;
        has_data |= left_out == LEFT_IN;
    }
    if (has_lease && !has_data && subjects->left_out[subjects->tables + table] == LEFT_IN)
        subjects->left_out[subjects->tables + table] = LEFT_LEASE;
}

/* --- what follows for the comparison ----------------------------------------------------------------------- */

static void note_tainted(struct subjects *subjects, uint32_t subject)
{
    const bool is_column = is_column_subject(subjects, subject);
    if (!is_column && !is_register_subject(subjects, subject)) {
        subjects->traits[subject] |= TRAIT_KEYS_VARY;
        return;
    }
    /* The time of a claim, such as `last` in `set last now where last + 1h < now`, records that the work of a period is
     * done. So it is still compared, but only by whether it has changed (RESULT_NEW_TIME). */
    const bool is_claim_time = is_column && subjects->p->columns[subject - subjects->columns].is_claim_time;
    if (subjects->left_out[subject] == LEFT_IN && !is_claim_time)
        subjects->left_out[subject] = LEFT_VARIES;
}

void leave_out_varying(struct arena *arena, struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    struct taint t = {.all = subjects};
    t.subject = arena_alloc(arena, subjects->n + 1);
    t.var = arena_alloc(arena, plan->n_vars + plan->n_shared + 1);
    if (arena->failed)
        return;
    for (uint32_t table = 0; table < plan->n_tables; table++)
        if (plan->tables[table].token != NONE16)
            *column_taint(&t, table, plan->tables[table].token) = true;
    spread_to_fixed_point(&t);

    /* A lease is known by its tainted deadline, and its counter then taints more. */
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++)
        if (step_writes_rows(step) && takes_lease(&t, step))
            leave_out_lease_columns(&t, step);
    spread_to_fixed_point(&t);

    for (uint32_t subject = 0; subject < subjects->n; subject++)
        if (t.subject[subject])
            note_tainted(subjects, subject);
    for (uint32_t table = 0; table < plan->n_tables; table++)
        leave_out_lock_rows(subjects, table);
}
