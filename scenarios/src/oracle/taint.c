/* SPDX-License-Identifier: MIT
 *
 * taint.c - which places hold values that differ between two correct runs: times, tokens, versions, `unique`, `next`.
 *
 * It is a taint analysis that ignores the order of steps. In `let t = wall` and then `write db/seen t`, the clock
 * taints t, and t taints db/seen. A condition taints nothing: a place that is written below `if t > deadline:` is still
 * judged.
 *
 * Tainted registers and columns are left out of results (result_part.h). If the keys of a table or side effect are
 * tainted, its entries are counted without their keys. Columns that implement a lease are left out too.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/queries/scan.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

struct taint {
    struct subjects *x;
    uint8_t *subject;               /* by subject: its value is tainted; for a table or effect, its keys */
    uint8_t *var;                   /* of all programs, and then the `my.` variables */
    uint8_t field[FIELD_NAMES_MAX]; /* of messages */
    bool grew;
    /* The step that is being analysed, and the first variable of its program. */
    uint32_t first_var;
    const struct instr *k;
};

static void spread(struct taint *t, uint8_t *place, bool tainted)
{
    t->grew |= tainted && !*place;
    *place |= tainted;
}

static uint8_t *column_of(const struct taint *t, uint32_t table, uint32_t column)
{
    return &t->subject[t->x->columns + t->x->p->tables[table].first_column + column];
}

static bool is_tainted(const struct taint *t, uint32_t expr);

/* NOLINTBEGIN(misc-no-recursion): a capture has no captures of its own */
static bool operand_is_tainted(const struct taint *t, const struct expr_op *op, const uint16_t *scanned)
{
    const struct model_plan *p = t->x->p;
    const struct statement_plan *statement = t->k->statement == NONE32 ? NULL : &p->statements[t->k->statement];
    switch (op->code) {
    case EX_CLOCK:
    case EX_NOW:
    case EX_UNIQUE:
    case EX_RANDOM:
    case EX_VAR_TOKEN:
    case EX_VAR_VERSION: return true;
    case EX_VAR: return t->var[t->first_var + op->arg];
    case EX_SHARED: return t->var[p->n_vars + op->arg];
    case EX_COLUMN: return *column_of(t, t->k->table, op->arg);
    case EX_SCAN_COLUMN: return *column_of(t, scanned[op->imm], op->arg);
    case EX_CELL_AT: return *column_of(t, op->arg, (uint32_t)op->imm);
    case EX_CELL: {
        const struct table_plan *table = p->tables;
        while (op->arg >= table->first_cell + (uint32_t)table->rows * table->columns)
            table++;
        return *column_of(t, (uint32_t)(table - p->tables), (op->arg - table->first_cell) % table->columns);
    }
    case EX_CAPTURE:
        ASSERT(statement != NULL);
        return op->arg == statement->next || is_tainted(t, p->captures[statement->captures.first + op->arg]);
    default: return false;
    }
}

static bool is_tainted(const struct taint *t, uint32_t expr)
{
    uint16_t scanned[SCANS_MAX] = {0};
    uint32_t depth = 0;
    for (; expr != NONE32 && t->x->p->exprs[expr].code != EX_END; expr++) {
        const struct expr_op *op = &t->x->p->exprs[expr];
        if (op->code == EX_SCAN)
            scanned[depth++] = op->arg;
        depth -= op->code == EX_SCAN_END;
        if (depth == 0 && operand_is_tainted(t, op, scanned))
            return true;
    }
    return false;
}
/* NOLINTEND(misc-no-recursion) */

static void taint_statement(struct taint *t, const struct instr *k)
{
    const struct model_plan *p = t->x->p;
    const struct statement_plan *statement = &p->statements[k->statement];
    uint8_t *keys = &t->subject[t->x->tables + k->table];
    if (k->op == OP_INSERT)
        spread(t, keys,
               statement->key != NONE32 ? is_tainted(t, statement->key) : k->row == NONE16 && k->job_var == NONE16);
    for (uint32_t i = statement->sets.first; i < statement->sets.first + statement->sets.n; i++)
        spread(t, column_of(t, k->table, p->sets[i].column), is_tainted(t, p->sets[i].expr));
    if (k->var == NONE16)
        return;
    uint8_t *var = &t->var[t->first_var + k->var];
    spread(t, var, statement->value != NONE32 ? is_tainted(t, statement->value) : *keys);
    for (uint32_t i = 0; step_gives_row(p, k) && i < p->tables[k->table].columns; i++)
        spread(t, var + 1 + i, *column_of(t, k->table, i));
}

static void taint_registers(struct taint *t, const struct instr *k)
{
    const struct ids registers = step_registers(t->x->p, k);
    for (uint32_t reg = registers.first; reg < registers.first + registers.n; reg++)
        if (step_is(k, WRITES_DATA))
            spread(t, &t->subject[reg], is_tainted(t, k->expr));
        else if (k->var != NONE16)
            spread(t, &t->var[t->first_var + k->var], t->subject[reg]);
}

static void taint_variables(struct taint *t, const struct instr *k)
{
    const struct var_span set = step_sets(t->x->p, k);
    uint8_t *var = &t->var[(set.shared ? t->x->p->n_vars : t->first_var) + set.first];
    if (set.n == 0)
        return;
    if (step_is(k, COMPUTES))
        spread(t, var, is_tainted(t, k->expr));
    else if (op_of(k)->var == VAR_OPAQUE) /* the number of a session or a grant; a job has a name of its own */
        spread(t, var, step_is(k, IS_REQUEST) && !step_is(k, CHANGES_QUEUE));
    for (uint32_t i = 1; op_of(k)->var == VAR_STATUS && i < set.n; i++)
        spread(t, var + i, true);
    for (uint32_t i = MESSAGE_FIRST_FIELD; op_of(k)->var == VAR_MESSAGE && i < set.n; i++)
        spread(t, var + i, t->field[i - MESSAGE_FIRST_FIELD]);
}

static void taint_step(struct taint *t, const struct instr *k)
{
    t->k = k;
    if (step_is(k, ON_ROW)) {
        taint_statement(t, k);
    } else if (step_is(k, ON_REGISTER)) {
        taint_registers(t, k);
    } else if (step_is(k, HAS_SIDE_EFFECT)) {
        spread(t, &t->subject[subject_of_effect(t->x, k->text)], is_tainted(t, k->expr));
    } else if (k->op == OP_SEND) {
        const struct send_plan *send = &t->x->p->sends[k->send];
        for (uint32_t i = 0; i < send->n; i++)
            spread(t, &t->field[send->field[i].number], is_tainted(t, send->field[i].expr));
    } else {
        taint_variables(t, k);
    }
}

static void taint_all(struct taint *t)
{
    const struct model_plan *p = t->x->p;
    for (t->grew = true; t->grew;) {
        t->grew = false;
        for (uint32_t i = 0; i < p->n_clients; i++) {
            t->first_var = p->clients[i].first_var;
            const struct ids code = program_code(p, i);
            for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
                taint_step(t, &p->code[pc]);
        }
    }
}

/* --- leases in tables -------------------------------------------------------------------------------------- */

/* Whether the column is tainted, and some `where` reads both this column and `now`. */
static bool is_deadline(const struct taint *t, uint32_t table, uint32_t column)
{
    const struct model_plan *p = t->x->p;
    for (const struct instr *k = p->code; *column_of(t, table, column) && k < p->code + p->n_code; k++) {
        uint32_t where = k->statement == NONE32 || k->table != table ? NONE32 : p->statements[k->statement].where;
        if (expr_has_op(p, where, EX_NOW) && expr_reads_column(p, where, column))
            return true;
    }
    return false;
}

static bool is_me(const struct model_plan *p, const struct instr *k, uint32_t expr)
{
    const struct expr_op *op = &p->exprs[expr];
    return op->code == EX_CAPTURE && op[1].code == EX_END &&
           expr_has_op(p, p->captures[p->statements[k->statement].captures.first + op->arg], EX_ME);
}

static bool counts_up(const struct model_plan *p, uint32_t expr, uint32_t column)
{
    const struct expr_op *op = &p->exprs[expr];
    return op->code == EX_COLUMN && op->arg == column && op[1].code == EX_CONST && op[1].imm == 1 &&
           op[2].code == EX_ADD;
}

/* If statement k takes a lease, leaves out the lease's columns: the deadline, an owner that is set to `me`, and a
 * counter of grants or attempts. */
static void find_lease(struct taint *t, const struct instr *k)
{
    const struct model_plan *p = t->x->p;
    const struct table_plan *table = &p->tables[k->table];
    bool leases = table->kind != TABLE_PLAIN && statement_claims(p, k);
    for (uint32_t i = 0; i < table->columns; i++)
        leases |= statement_sets(p, k, i) != NONE32 && is_deadline(t, k->table, i);
    for (uint32_t i = 0; leases && i < table->columns; i++) {
        uint32_t expr = statement_sets(p, k, i);
        uint8_t *left_out = &t->x->left_out[t->x->columns + table->first_column + i];
        if (expr == NONE32 || p->columns[table->first_column + i].data_beside_grant)
            continue;
        if (!(is_deadline(t, k->table, i) || is_me(p, k, expr) || counts_up(p, expr, i)))
            continue;
        *left_out = *left_out == LEFT_IN ? LEFT_LEASE : *left_out;
        *column_of(t, k->table, i) |= counts_up(p, expr, i);
    }
}

/* Rows that hold nothing but a lease are a lock. */
static void leave_out_lock_rows(struct subjects *x, uint32_t table)
{
    const struct table_plan *t = &x->p->tables[table];
    uint32_t reasons = 0;
    for (uint32_t i = 0; i < t->columns; i++)
        reasons |= 1U << x->left_out[x->columns + t->first_column + i];
    if (reasons >> LEFT_LEASE & 1 && !(reasons >> LEFT_IN & 1) && x->left_out[x->tables + table] == LEFT_IN)
        x->left_out[x->tables + table] = LEFT_LEASE;
}

void leave_out_varying(struct arena *arena, struct subjects *x)
{
    const struct model_plan *p = x->p;
    struct taint t = {
        .x = x, .subject = arena_alloc(arena, x->n + 1), .var = arena_alloc(arena, p->n_vars + p->n_shared + 1)};
    if (arena->failed)
        return;
    for (uint32_t i = 0; i < p->n_tables; i++)
        if (p->tables[i].token != NONE16)
            *column_of(&t, i, p->tables[i].token) = 1;
    taint_all(&t);
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (step_writes_rows(k))
            find_lease(&t, k);
    taint_all(&t);
    for (uint32_t i = 0; i < x->n; i++)
        if (t.subject[i] && i >= x->tables)
            x->traits[i] |= TRAIT_KEYS_VARY;
        else if (t.subject[i] && x->left_out[i] == LEFT_IN &&
                 !(i >= x->columns && p->columns[i - x->columns].is_claim_time))
            x->left_out[i] = LEFT_VARIES;
    for (uint32_t i = 0; i < p->n_tables; i++)
        leave_out_lock_rows(x, i);
}
