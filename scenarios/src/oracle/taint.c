/* SPDX-License-Identifier: MIT
 *
 * taint.c - which places hold values that differ between two correct runs: times, tokens, `unique` and `next`.
 * result_part.h defines the words, and the *sources* that this file finds.
 *
 * It is a flow-insensitive taint analysis. In `let t = wall + 1h` and then `write db/ends t`, the source of t is "a
 * reading plus 1h", and so is that of db/ends.
 *
 * If all values of a place have one source, a result can show that it has such a value (values.c). If they have
 * several, or are computed from one, the place is left out, because two such values may mean different things: an end
 * of `now` revokes what an end of `now + 1h` grants. If the keys of a table or side effect vary, its entries are
 * counted without their keys. Columns that implement a lease are left out too.
 *
 * Too much taint leads to a needless question (uncompared.c). Too little can give a false alarm.
 *
 * What must stay true:
 *  1. A source only rises, from SOURCE_PLAIN towards SOURCE_MIXED, so the iteration reaches a fixed point.
 *  2. A condition taints nothing: a place that is written below `if t > deadline:` is still judged.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/subjects_part.h"

#define GENERATOR_UNIQUE (-1) /* the others are sequences, named by one of their tables */

static const struct source plain = {SOURCE_PLAIN, 0}, token = {SOURCE_TOKEN, 0}, mixed = {SOURCE_MIXED, 0};

struct taint {
    struct subjects *all;
    struct source *var;                   /* of all programs, and then the `my.` variables */
    struct source field[FIELD_NAMES_MAX]; /* of messages */
    uint8_t *is_counter;                  /* by subject: a column that counts the grants of a lease */
    bool *has_unmatched_copy;             /* by subject: it shares a time or token with a place of another key */
    bool grew;
    /* The step that is being analysed, and the first variable of its program. */
    const struct instr *step;
    uint32_t first_var;
};

static struct source join(struct source a, struct source b)
{
    if (a.kind == SOURCE_PLAIN || (a.kind == b.kind && a.detail == b.detail))
        return b;
    if (b.kind == SOURCE_PLAIN)
        return a;
    if (source_varies(a) || source_varies(b))
        return mixed;
    if (a.kind == SOURCE_DURATION || b.kind == SOURCE_DURATION)
        return (struct source){SOURCE_DURATION, NS_NEVER};
    return (struct source){SOURCE_NUMBER, NUMBER_COMPUTED};
}

static void spread(struct taint *t, struct source *to, struct source from)
{
    const struct source joined = join(*to, from);
    t->grew |= joined.kind != to->kind || joined.detail != to->detail;
    *to = joined;
}

/* A time that is copied from one place to another may be an old one, and a result could not tell. */
static struct source read_back(struct source stored) { return stored.kind == SOURCE_STAMP ? mixed : stored; }

static struct source *column_source(const struct taint *t, uint32_t table, uint32_t column)
{
    return &t->all->source[subject_of_column(t->all, table, column)];
}

static struct source of_column(const struct taint *t, uint32_t table, uint32_t column)
{
    const struct table_plan *plan = &t->all->p->tables[table];
    if (column == plan->token || column == plan->until || t->is_counter[subject_of_column(t->all, table, column)])
        return token;
    return read_back(*column_source(t, table, column));
}

static struct source of_cell(const struct taint *t, uint32_t cell)
{
    const struct table_plan *table = &t->all->p->tables[table_of_cell(t->all->p, cell)];
    return of_column(t, table_of_cell(t->all->p, cell), (cell - table->first_cell) % table->columns);
}

/* The tables of a server share one sequence, unless they say `own next`. */
static struct source of_next(const struct model_plan *plan, uint32_t table)
{
    uint32_t first = plan->tables[table].own_next ? table : 0;
    while (first < table && (plan->tables[first].server != plan->tables[table].server || plan->tables[first].own_next))
        first++;
    return (struct source){SOURCE_GENERATED, first};
}

static struct source of_constant(const struct expr_op *op)
{
    if (op->tag == TAG_NS)
        return (struct source){SOURCE_DURATION, op->imm};
    return op->tag == TAG_INT ? (struct source){SOURCE_NUMBER, 0} : plain;
}

static bool is_one_duration(struct source source)
{
    return source.kind == SOURCE_DURATION && source.detail != NS_NEVER;
}

static struct source of_operator(enum expr_code code, struct source a, struct source b)
{
    if (code == EX_ENTRY) /* b is the index */
        return a;
    if (code == EX_MIN || code == EX_MAX)
        return join(a, b);
    if (code == EX_ADD && b.kind == SOURCE_STAMP && is_one_duration(a))
        return (struct source){SOURCE_STAMP, (int64_t)((uint64_t)b.detail + (uint64_t)a.detail)};
    if ((code == EX_ADD || code == EX_SUB) && a.kind == SOURCE_STAMP && is_one_duration(b)) {
        const uint64_t added = code == EX_ADD ? (uint64_t)b.detail : -(uint64_t)b.detail;
        return (struct source){SOURCE_STAMP, (int64_t)((uint64_t)a.detail + added)};
    }
    if (source_varies(a) || source_varies(b))
        return mixed;
    return join(join(a, b), (struct source){SOURCE_NUMBER, NUMBER_COMPUTED});
}

/* Notes a use of the value that may depend on its order. */
static void note_order(const struct taint *t, struct source source)
{
    const bool is_unique = source.kind == SOURCE_GENERATED && source.detail == GENERATOR_UNIQUE;
    t->all->orders_uniques |= is_unique || source.kind == SOURCE_MIXED;
}

static struct source of_expr(const struct taint *t, uint32_t expr);

/* NOLINTBEGIN(misc-no-recursion): a capture has no captures of its own */
static struct source of_operand(const struct taint *t, const struct expr_op *op)
{
    const struct model_plan *plan = t->all->p;
    switch (op->code) {
    case EX_CONST: return of_constant(op);
    case EX_CLOCK:
    case EX_NOW: return (struct source){SOURCE_STAMP, 0};
    case EX_UNIQUE: return (struct source){SOURCE_GENERATED, GENERATOR_UNIQUE};
    case EX_RANDOM: return mixed;
    case EX_VAR_TOKEN:
    case EX_VAR_VERSION: return token;
    case EX_VAR: return t->var[t->first_var + op->arg];
    case EX_SHARED: return t->var[plan->n_vars + op->arg];
    case EX_COLUMN: return of_column(t, t->step->table, op->arg);
    case EX_CELL: return of_cell(t, op->arg);
    case EX_CAPTURE: /* a value that the client sends with the statement, or the server's `next` number */
        ASSERT(t->step->statement != NONE32);
        if (op->arg == plan->statements[t->step->statement].next)
            return of_next(plan, t->step->table);
        return of_expr(t, captured_expr(plan, t->step, op));
    default: return plain;
    }
}

/* A `some`, `no` or `count` is a condition, and taints nothing. */
static struct source of_expr(const struct taint *t, uint32_t expr)
{
    struct source stack[EXPR_STACK + 1] = {0};
    uint16_t scanned[SCANS_MAX] = {0};
    uint32_t n = 0, depth = 0;
    for (; expr != NONE32 && t->all->p->exprs[expr].code != EX_END; expr++) {
        const struct expr_op *op = &t->all->p->exprs[expr];
        if (op->code == EX_SCAN) {
            ASSERT(depth < SCANS_MAX);
            scanned[depth++] = op->arg;
        } else if (op->code == EX_SCAN_END) {
            ASSERT(depth > 0 && n > 0);
            depth--;
            stack[n - 1] = plain;
        } else if (op->code == EX_SCAN_COLUMN) {
            stack[n++] = of_column(t, scanned[op->imm], op->arg);
        } else if (is_operand(op)) {
            stack[n++] = of_operand(t, op);
        } else if (is_unary(op)) {
            ASSERT(n > 0);
            if (op->code == EX_CELL_AT) /* a cell of a row with a computed key */
                stack[n - 1] = of_column(t, op->arg, (uint32_t)op->imm);
            else if (op->code != EX_VALUE)
                stack[n - 1] = of_operator(op->code, stack[n - 1], plain);
        } else {
            ASSERT(n > 1);
            n--;
            if (op->code != EX_EQ && op->code != EX_NE && op->code != EX_ENTRY) {
                note_order(t, stack[n - 1]);
                note_order(t, stack[n]);
            }
            stack[n - 1] = of_operator(op->code, stack[n - 1], stack[n]);
        }
    }
    return stack[0];
}
/* NOLINTEND(misc-no-recursion) */

static struct source of_inserted_key(const struct taint *t, const struct instr *insert)
{
    const uint32_t key = t->all->p->statements[insert->statement].key;
    if (key != NONE32)
        return of_expr(t, key);
    const bool names_its_row = insert->row != NONE16 || insert->job_var != NONE16;
    return names_its_row ? plain : of_next(t->all->p, insert->table);
}

static void taint_statement(struct taint *t, const struct instr *step)
{
    const struct model_plan *plan = t->all->p;
    const struct statement_plan *statement = &plan->statements[step->statement];
    struct source *keys = &t->all->source[t->all->tables + step->table];
    if (step->op == OP_INSERT)
        spread(t, keys, of_inserted_key(t, step));
    for (uint32_t i = statement->sets.first; i < statement->sets.first + statement->sets.n; i++)
        spread(t, column_source(t, step->table, plan->sets[i].column), of_expr(t, plan->sets[i].expr));
    (void)of_expr(t, statement->where);
    if (statement->by != NONE16)
        note_order(t, of_column(t, step->table, statement->by));
    if (step->var == NONE16)
        return;

    /* The answer is one value, or the key of a row. The columns of that row are in the next variables. */
    struct source *answer = &t->var[t->first_var + step->var];
    spread(t, answer, statement->value != NONE32 ? of_expr(t, statement->value) : *keys);
    if (step_gives_row(plan, step))
        for (uint32_t i = 0; i < plan->tables[step->table].columns; i++)
            spread(t, answer + 1 + i, of_column(t, step->table, i));
}

static void taint_registers(struct taint *t, const struct instr *step)
{
    const struct ids registers = step_registers(t->all->p, step);
    for (uint32_t reg = registers.first; reg < registers.first + registers.n; reg++)
        if (step_is(step, WRITES_DATA))
            spread(t, &t->all->source[reg], of_expr(t, step->expr));
        else if (step->var != NONE16)
            spread(t, &t->var[t->first_var + step->var], read_back(t->all->source[reg]));
}

/* For any other step. It sets `set.n` variables in a row: its answer, and then the fields of that answer. */
static void taint_variables(struct taint *t, const struct instr *step)
{
    const struct var_span set = step_sets(t->all->p, step);
    if (set.n == 0)
        return;
    struct source *var = &t->var[(set.shared ? t->all->p->n_vars : t->first_var) + set.first];
    if (step_is(step, COMPUTES))
        spread(t, var, of_expr(t, step->expr));
    else if (op_of(step)->var == VAR_OPAQUE && step_is(step, IS_REQUEST) && !step_is(step, CHANGES_QUEUE))
        spread(t, var, token); /* the number of a session or a grant; a job has a name of its own */
    if (op_of(step)->var == VAR_ENTRY && set.shared && t->all->p->saves && source_varies(of_expr(t, step->name_expr)))
        spread(t, &t->all->source[t->all->saved + set.first], mixed);
    if (op_of(step)->var == VAR_STATUS) /* the fields of a replica's status, as `ping` gets them */
        for (uint32_t i = 1; i < set.n; i++)
            spread(t, var + i, mixed);
    if (op_of(step)->var == VAR_MESSAGE)
        for (uint32_t i = MESSAGE_FIRST_FIELD; i < set.n; i++)
            spread(t, var + i, t->field[i - MESSAGE_FIRST_FIELD]);
}

static void taint_step(struct taint *t, const struct instr *step)
{
    t->step = step;
    if (step_is(step, TESTS))
        (void)of_expr(t, step->expr);
    if (step->flags & WRITE_TOKEN_EXPR && step_is(step, ON_REGISTER))
        note_order(t, of_expr(t, step->any_expr));
    if (step_is(step, ON_ROW)) {
        taint_statement(t, step);
    } else if (step_is(step, ON_REGISTER)) {
        taint_registers(t, step);
    } else if (step_is(step, HAS_SIDE_EFFECT)) {
        spread(t, &t->all->source[subject_of_effect(t->all, step->text)], of_expr(t, step->expr));
    } else if (step->op == OP_SEND) {
        const struct send_plan *send = &t->all->p->sends[instr_send(step)];
        for (uint32_t i = 0; i < send->n; i++)
            spread(t, &t->field[send->field[i].number], of_expr(t, send->field[i].expr));
    } else if (step->op == OP_SAVE) {
        for (struct written written = {0}; next_written(t->all, step, &written);)
            spread(t, &t->all->source[written.subject], t->var[t->all->p->n_vars + written.subject - t->all->saved]);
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
    if (column != plan->tables[table].until && !source_varies(*column_source(t, table, column)))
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

static bool is_owner(const struct taint *t, const struct instr *step, uint32_t column)
{
    const struct source source = *column_source(t, step->table, column);
    const bool is_unique = source.kind == SOURCE_GENERATED && source.detail == GENERATOR_UNIQUE;
    return is_unique || is_me(t->all->p, step, statement_sets(t->all->p, step, column));
}

/* Leaves out the deadline, an owner that is `me` or `unique`, and a counter of grants or attempts. Such a counter is a
 * token. A deadline without either of them is only a time, such as the due date of a task. */
static void leave_out_lease_columns(struct taint *t, const struct instr *step)
{
    const struct model_plan *plan = t->all->p;
    const struct table_plan *table = &plan->tables[step->table];
    uint64_t of_lease = 0, plain_times = 0;
    for (uint32_t column = 0; column < table->columns; column++) {
        const uint32_t expr = statement_sets(plan, step, column);
        /* For example, the row of an account may hold both its lock and its balance. */
        const bool is_data_of_user = plan->columns[table->first_column + column].data_beside_grant;
        if (expr == NONE32 || is_data_of_user)
            continue;
        const bool is_counter = is_increment(plan, expr, column);
        t->is_counter[subject_of_column(t->all, step->table, column)] |= is_counter;
        if (is_counter || is_owner(t, step, column) || is_deadline(t, step->table, column))
            of_lease |= UINT64_C(1) << column;
        if (column_source(t, step->table, column)->kind == SOURCE_STAMP)
            plain_times |= UINT64_C(1) << column;
    }
    for (uint64_t left = of_lease & ~plain_times ? of_lease : 0; left != 0; left &= left - 1) {
        uint8_t *left_out = &t->all->left_out[subject_of_column(t->all, step->table, lowest_bit(left))];
        if (*left_out == LEFT_IN)
            *left_out = LEFT_LEASE;
    }
}

/* Rows that hold nothing but a lease are a lock. */
static void leave_out_lock_rows(struct subjects *subjects, uint32_t table)
{
    bool has_lease = false, has_data = false;
    for (uint32_t column = 0; column < subjects->p->tables[table].columns; column++) {
        const uint8_t left_out = subjects->left_out[subject_of_column(subjects, table, column)];
        has_lease |= left_out == LEFT_LEASE;
        has_data |= left_out == LEFT_IN && !source_varies(subjects->source[subject_of_column(subjects, table, column)]);
    }
    if (!has_lease || has_data || subjects->left_out[subjects->tables + table] != LEFT_IN)
        return;
    subjects->left_out[subjects->tables + table] = LEFT_LEASE;
    for (uint32_t column = 0; column < subjects->p->tables[table].columns; column++)
        if (subjects->left_out[subject_of_column(subjects, table, column)] == LEFT_IN)
            subjects->left_out[subject_of_column(subjects, table, column)] = LEFT_LEASE;
}

/* --- what follows for the comparison ----------------------------------------------------------------------- */

/* Whether the programs use the value that a register or column holds. */
static bool is_read_back(const struct subjects *subjects, uint32_t subject)
{
    if (is_column_subject(subjects, subject))
        return subjects->flow->columns[subject - subjects->columns] & SORT_READ;
    const bool *is_read = subjects->p->usage.is_read;
    return is_register_subject(subjects, subject) && is_read != NULL && is_read[subject];
}

/* Whether a result only has to say that the column has a new time, however that was computed. The time of a claim, such
 * as `last` in `set last now where last + 1h < now`, records that the work of a period is done. */
static bool is_claim_time(const struct subjects *subjects, uint32_t subject)
{
    return is_column_subject(subjects, subject) && subjects->p->columns[subject - subjects->columns].is_claim_time;
}

/* The variable whose value or token is written, as a number above 0; else 0. */
static uint32_t copied_variable(const struct subjects *subjects, const struct instr *step, struct written written)
{
    const struct model_plan *plan = subjects->p;
    const enum source_kind kind = subjects->source[written.subject].kind;
    const bool is_in_store = is_column_subject(subjects, written.subject) ||
                             is_register_subject(subjects, written.subject);
    if (!is_in_store || written.expr == NONE32 || (kind != SOURCE_STAMP && kind != SOURCE_TOKEN))
        return 0;
    const struct expr_op *op = &plan->exprs[written.expr];
    if (op[0].code == EX_CAPTURE && op[1].code == EX_END)
        op = &plan->exprs[captured_expr(plan, step, op)];
    return (op[0].code == EX_VAR || op[0].code == EX_VAR_TOKEN) && op[1].code == EX_END ? 1U + op->arg : 0;
}

/* The times of several keys can be equal by chance. So a computed key is only paired with the same key of another
 * store, and values.c does the same for rows. */
static bool may_be_paired(const struct subjects *subjects, const struct instr *step[2], const uint32_t subject[2])
{
    bool is_computed = false, are_registers = true;
    for (uint32_t i = 0; i < 2; i++) {
        are_registers &= is_register_subject(subjects, subject[i]);
        is_computed |= is_register_subject(subjects, subject[i]) && step[i]->name_expr != NONE32;
    }
    if (subject[0] == subject[1] || !is_computed)
        return subject[0] != subject[1];
    return are_registers && strcmp(register_key(subjects->p, subject[0]), register_key(subjects->p, subject[1])) == 0;
}

static bool is_in_many_rows(const struct subjects *subjects, uint32_t subject)
{
    return is_column_subject(subjects, subject) && subjects->p->tables[table_of_subject(subjects, subject)].rows > 1;
}

static bool names_its_place(const struct instr *step)
{
    return step->name_expr == NONE32 && (step_is(step, ON_REGISTER) || step->row != NONE16);
}

/* NONE32 for a key of a store, and for a table with one row: a value there is compared as it is. */
static uint32_t cell_among_rows(const struct subjects *subjects, const struct instr *step, uint32_t subject)
{
    if (!is_in_many_rows(subjects, subject))
        return NONE32;
    return cell_at(subjects->p, step->row, subject - subject_of_column(subjects, step->table, 0));
}

/* Fills `copy_group` for two places that steps name. Rows with the same key need no group. */
static void group_named_copies(struct subjects *subjects, const struct instr *step[2], const uint32_t subject[2])
{
    const struct row_plan *rows = subjects->p->rows;
    const uint32_t cell[] = {cell_among_rows(subjects, step[0], subject[0]),
                             cell_among_rows(subjects, step[1], subject[1])};
    uint32_t group = GROUP_OF_KEYS;
    if (cell[0] != NONE32 && cell[1] != NONE32) {
        if (rows[step[0]->row].key == rows[step[1]->row].key && subjects->copy_group[cell[0]] == 0)
            return;
        group = subjects->copy_group[cell[0]] != 0 ? subjects->copy_group[cell[0]] : 1 + cell[0];
    }
    for (uint32_t i = 0; i < 2; i++)
        if (cell[i] != NONE32 && subjects->copy_group[cell[i]] != GROUP_OF_KEYS)
            subjects->copy_group[cell[i]] = group;
}

/* The expression that computes the key of its place. NONE32: the step names that place in another way. */
static uint32_t key_of_step(const struct model_plan *plan, const struct instr *step)
{
    return step_is(step, ON_ROW) ? plan->statements[step->statement].key : step->name_expr;
}

/* A table with one row has a place for one value, whichever key that gets. */
static bool has_one_place(const struct subjects *subjects, const struct instr *step, uint32_t subject)
{
    return names_its_place(step) || (is_column_subject(subjects, subject) && !is_in_many_rows(subjects, subject));
}

/* A row with a generated key is new, so it overwrites no copy. */
static bool inserts_new_row(const struct subjects *subjects, const struct instr *step)
{
    return step->op == OP_INSERT && source_varies(subjects->source[subjects->tables + step->table]);
}

/* Whether values.c knows which two places should agree. */
static bool can_match_copies(const struct subjects *subjects, const struct instr *step[2], const uint32_t subject[2])
{
    const struct model_plan *plan = subjects->p;
    if (inserts_new_row(subjects, step[0]) || inserts_new_row(subjects, step[1]))
        return true;
    if (has_one_place(subjects, step[0], subject[0]) && has_one_place(subjects, step[1], subject[1]))
        return true;
    if (step_is(step[0], ON_ROW) != step_is(step[1], ON_ROW))
        return false;
    if (step_is(step[0], ON_ROW) && step[0]->job_var != NONE16)
        return step[0]->job_var == step[1]->job_var;
    const uint32_t key = key_of_step(plan, step[0]);
    return key != NONE32 && same_expr(plan, key, key_of_step(plan, step[1]));
}

static void pair_copies(struct taint *t, const struct instr *step[2], const uint32_t subject[2])
{
    struct subjects *subjects = t->all;
    if (!can_match_copies(subjects, step, subject)) {
        t->has_unmatched_copy[subject[0]] = t->has_unmatched_copy[subject[1]] = true;
        return;
    }
    const bool are_named = names_its_place(step[0]) && names_its_place(step[1]);
    if (!may_be_paired(subjects, step, subject) && !(are_named && step[0]->row != step[1]->row))
        return;
    if (subjects->copy_of[subject[0]] == 0)
        subjects->copy_of[subject[0]] = 1 + subject[0];
    subjects->copy_of[subject[1]] = subjects->copy_of[subject[0]];
    if (are_named)
        group_named_copies(subjects, step, subject);
}

struct loop_scan {
    const struct model_plan *plan;
    uint32_t closes;
    bool is_set;
};

static void note_set_in_loop(void *context, struct var_span read)
{
    struct loop_scan *scan = context;
    for (uint32_t pc = scan->plan->code[scan->closes].jump; pc < scan->closes; pc++)
        scan->is_set |= span_has(step_sets(scan->plan, &scan->plan->code[pc]),
                                 (struct var_ref){.number = (uint16_t)read.first, .shared = read.shared});
}

/* Whether a loop gives the same variable to one key after another. */
static bool copies_in_loop(const struct subjects *subjects, const struct instr *step, uint32_t subject,
                           uint32_t variable)
{
    const struct model_plan *plan = subjects->p;
    struct loop_scan value = {plan, loop_around(plan, (uint32_t)(step - plan->code)), false}, key = value;
    if (value.closes == NONE32 || has_one_place(subjects, step, subject) || inserts_new_row(subjects, step))
        return false;
    note_set_in_loop(&value, (struct var_span){variable - 1, 1, false});
    expr_reads(plan, key_of_step(plan, step), note_set_in_loop, &key);
    if (step_is(step, ON_ROW) && step->job_var != NONE16)
        note_set_in_loop(&key, (struct var_span){step->job_var, 1, false});
    return key.is_set && !value.is_set;
}

/* Fills `copy_of` for the places that one program gives the same time or token. */
static void find_copies(struct taint *t, struct ids code)
{
    const struct subjects *subjects = t->all;
    const struct instr *first = &subjects->p->code[code.first], *end = first + code.n;
    for (const struct instr *step = first; step < end; step++)
        for (struct written a = {0}; next_written(subjects, step, &a);) {
            const uint32_t variable = copied_variable(subjects, step, a);
            t->has_unmatched_copy[a.subject] |= variable != 0 && copies_in_loop(subjects, step, a.subject, variable);
            for (const struct instr *later = step + 1; variable != 0 && later < end; later++)
                for (struct written b = {0}; next_written(subjects, later, &b);)
                    if (copied_variable(subjects, later, b) == variable)
                        pair_copies(t, (const struct instr *[]){step, later}, (uint32_t[]){a.subject, b.subject});
        }
}

/* Keys that get the same token are data, because they can disagree. */
static bool is_fence(const struct subjects *subjects, uint32_t subject)
{
    const bool is_copy = is_register_subject(subjects, subject) && subjects->copy_of[subject] != 0;
    return is_read_back(subjects, subject) && !is_copy;
}

/* Two rows with one token may be a duplicate or the work of one grant, and a placeholder cannot tell. */
static void note_varying(struct subjects *subjects, uint32_t subject, bool has_unmatched_copy)
{
    const enum source_kind kind = subjects->source[subject].kind;
    if (is_table_subject(subjects, subject) || is_effect_subject(subjects, subject))
        subjects->traits[subject] |= TRAIT_KEYS_VARY;
    else if (subjects->left_out[subject] != LEFT_IN || is_claim_time(subjects, subject))
        return;
    else if (kind == SOURCE_TOKEN && is_fence(subjects, subject))
        subjects->left_out[subject] = LEFT_FENCE;
    else if (kind == SOURCE_MIXED || has_unmatched_copy || (kind == SOURCE_TOKEN && is_in_many_rows(subjects, subject)))
        subjects->left_out[subject] = LEFT_VARIES;
}

static void find_sources(struct taint *t)
{
    memset(t->all->source, 0, t->all->n * sizeof *t->all->source);
    memset(t->var, 0, (t->all->p->n_vars + t->all->p->n_shared) * sizeof *t->var);
    memset(t->field, 0, sizeof t->field);
    spread_to_fixed_point(t);
}

void leave_out_varying(struct arena *arena, struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    struct taint t = {.all = subjects};
    t.is_counter = arena_alloc(arena, subjects->n + 1);
    t.has_unmatched_copy = arena_alloc(arena, (subjects->n + 1) * sizeof *t.has_unmatched_copy);
    t.var = arena_alloc(arena, (plan->n_vars + plan->n_shared + 1) * sizeof *t.var);
    subjects->copy_of = arena_alloc(arena, (subjects->n + 1) * sizeof *subjects->copy_of);
    subjects->copy_group = arena_alloc(arena, (plan->n_cells + 1) * sizeof *subjects->copy_group);
    if (arena->failed)
        return;
    find_sources(&t);

    /* A lease is known by its deadline. Its counter is a token, so the analysis begins again. */
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++)
        if (step_writes_rows(step) && takes_lease(&t, step))
            leave_out_lease_columns(&t, step);
    find_sources(&t);

    for (uint32_t client = 0; client < plan->n_clients; client++)
        find_copies(&t, program_code(plan, client));

    bool has_links = false;
    for (uint32_t subject = 0; subject < subjects->n; subject++) {
        if (t.is_counter[subject])
            subjects->source[subject] = token;
        if (source_varies(subjects->source[subject]))
            note_varying(subjects, subject, t.has_unmatched_copy[subject]);
        has_links |= subjects->source[subject].kind == SOURCE_GENERATED || subjects->copy_of[subject] != 0;
    }
    subjects->orders_uniques &= subjects->flow->orders_uniques;
    if (has_links)
        subjects->links = arena_alloc(arena, result_capacity(subjects) * sizeof *subjects->links);
    for (uint32_t table = 0; table < plan->n_tables; table++)
        leave_out_lock_rows(subjects, table);
}
