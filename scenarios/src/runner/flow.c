/* SPDX-License-Identifier: MIT
 *
 * flow.c - static analysis of a case: what kinds of value each variable and column can hold, and how long its timers
 * are.
 *
 * The result is a `struct flow` (model/plan/flow.h), with which a search merges states. The method is flow-insensitive
 * abstract interpretation. A *sort* is an abstract value: a set of flags such as "duration" or "clock reading". Each
 * expression is evaluated on sorts, until no variable or column gains a flag. The order of steps is ignored.
 *
 *     reading + duration    is a reading
 *     reading - reading     is a duration
 *     reading < reading     depends only on their distance, so states that differ by a shift in time can merge
 *     reading < duration    depends on the time itself, so the flow becomes `absolute`
 *
 * The analysis must be conservative. Any use that is not plainly harmless sets `absolute` or clears `opaque`. A search
 * then merges fewer states, and is still right.
 *
 * The section "times" estimates from the case's constants how long its work and recovery can take. A *date* there is a
 * constant that stands for a reading of the wall clock, which starts at 12h, and not for a duration.
 */
#include "scenarios/src/runner/flow.h"

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/queries/scan.h"
#include "scenarios/src/runner/result.h"

enum {
    SORT_TIMES = SORT_DURATION | SORT_READING,
    SORT_TIME_OF_DAY = 2 * SORT_DATE, /* a constant of a program that may be meant as a reading of a wall clock */
    SORT_UPTIME = 4 * SORT_DATE       /* a reading of a clock other than the wall clock */
};
#define INT_SMALL 1000000                       /* no sum of such numbers is taken for a value of `unique` */
#define TIME_LONGEST (NS_PER_S * 3600 * 24 * 8) /* a run with a few such times still fits into simulated time */

struct sorter {
    const struct model_plan *p;
    struct flow *flow;
    uint8_t *vars, *columns, *captures, *curves, *counts;
    uint8_t stored;                     /* the union of the sorts in all registers, messages and saved variables */
    bool grew, has_unique, has_reading; /* `grew`: this pass has added a flag, so another pass is needed */
    bool date_is_duration;              /* some SORT_DATE is used as a duration */
    ns time_of_day;                     /* the greatest SORT_TIME_OF_DAY; 0: there is none */
    ns least_limit, greatest_limit;     /* of the constants with CONST_IS_LIMIT; 0: there is none */
    bool meets_wall, time_of_day_is_duration; /* such a constant is compared with a wall clock; is used as a duration */
    /* The context of the current expression. If `expects` is set, its constants do not count as timers. */
    bool expects;
    uint32_t first_var;
    uint16_t table;
    const struct statement_plan *statement;
};

/* Raises *longest to the magnitude of `time`, up to TIME_LONGEST. NS_NEVER is ignored. */
static void note_time(ns *longest, ns time)
{
    time = time < 0 ? -(time + 1) : time;
    if (time != NS_NEVER && time > *longest)
        *longest = time < TIME_LONGEST ? time : TIME_LONGEST;
}

static void add(struct sorter *x, uint8_t *place, uint8_t sort)
{
    x->grew |= (sort & ~*place) != 0;
    *place |= sort;
    x->flow->absolute |= (*place & SORT_TIMES) == SORT_TIMES;
}

static uint8_t read_from(struct sorter *x, uint8_t *place)
{
    add(x, place, SORT_READ);
    return *place & (uint8_t)~SORT_READ;
}

/* Notes a use that depends on the exact value, and not only on a reading's age or on the equality of `unique`
 * values. */
static void use_exact_value(struct sorter *x, uint8_t sort)
{
    x->flow->absolute |= (sort & SORT_READING) != 0;
    x->flow->opaque &= !(sort & SORT_UNIQUE);
    x->time_of_day_is_duration |= (sort & SORT_TIME_OF_DAY) != 0;
}

static void use_order(struct sorter *x, uint8_t sort)
{
    x->flow->orders_uniques |= (sort & SORT_UNIQUE) != 0;
    use_exact_value(x, sort & SORT_UNIQUE);
}

static uint8_t *column_of(const struct sorter *x, uint32_t table, uint32_t column)
{
    ASSERT(table < x->p->n_tables && column < x->p->tables[table].columns);
    return &x->columns[x->p->tables[table].first_column + column];
}

/* Each `my.` variable has one sort for all processes. It is kept in the last process's entry. */
static uint8_t *shared_of(const struct sorter *x, uint32_t which)
{
    return &x->vars[x->p->n_vars - x->p->n_shared + which];
}

static uint8_t *cell_column(const struct sorter *x, uint32_t cell)
{
    const struct table_plan *t = x->p->tables;
    while (cell >= t->first_cell + (uint32_t)t->rows * t->columns)
        t++;
    return &x->columns[t->first_column + (cell - t->first_cell) % t->columns];
}

static uint8_t of_constant(struct sorter *x, uint32_t tag, int64_t v)
{
    note_time(&x->flow->longest, tag == TAG_NS && !x->expects ? v : 0);
    x->flow->opaque &= tag != TAG_INT || v < INT_SMALL;
    return tag == TAG_NS ? SORT_DURATION : 0;
}

static uint8_t of_literal(struct sorter *x, uint32_t tag, int64_t v)
{
    if (tag != TAG_NS || v < WALL_START || x->expects)
        return of_constant(x, tag, v);
    note_time(&x->time_of_day, v);
    return SORT_DURATION | SORT_TIME_OF_DAY;
}

static uint8_t of_limit(struct sorter *x, ns v)
{
    x->least_limit = x->greatest_limit == 0 || v < x->least_limit ? v : x->least_limit;
    note_time(&x->greatest_limit, v);
    return SORT_DURATION;
}

static uint8_t of_operand(struct sorter *x, const struct expr_op *op)
{
    x->has_unique |= op->code == EX_UNIQUE;
    x->has_reading |= op->code == EX_CLOCK || op->code == EX_NOW;
    switch (op->code) {
    case EX_CONST: return op->arg == CONST_IS_LIMIT ? of_limit(x, op->imm) : of_literal(x, op->tag, op->imm);
    case EX_VAR: return read_from(x, &x->vars[x->first_var + op->arg]);
    case EX_SHARED: return read_from(x, shared_of(x, op->arg));
    case EX_VISIBLE: return read_from(x, shared_of(x, x->p->visible[op->arg].variable));
    case EX_CLOCK: return SORT_READING | SORT_CLOCKED | (op->arg == CLOCK_WALL ? 0 : SORT_UPTIME);
    case EX_NOW: return SORT_READING | SORT_CLOCKED;
    case EX_UNIQUE: return SORT_UNIQUE;
    case EX_RANDOM: /* a search varies a draw, as it varies what a clock reads */
        return of_constant(x, TAG_NS, x->p->sim->ranges[op->arg].most) | SORT_CLOCKED;
    case EX_REGISTER: return x->stored;
    case EX_CELL: return read_from(x, cell_column(x, op->arg));
    case EX_COLUMN: return read_from(x, column_of(x, x->table, op->arg));
    case EX_CAPTURE: return x->statement == NULL ? 0 : x->captures[x->statement->captures.first + op->arg];
    case EX_VAR_TOKEN: /* these are neither times nor values of `unique` */
    case EX_VAR_VERSION:
    case EX_ME:
    case EX_MARK:
    case EX_LOCK_TOKEN:
    case EX_HOLDS:
    case EX_BELIEVES:
    case EX_JOB:
    case EX_FACT:
    case EX_REPLICA:
    case EX_IS_UP: return 0;
    default: x->flow->has_unlisted = true; return 0;
    }
}

static uint8_t of_sum(struct sorter *x, uint16_t code, uint8_t a, uint8_t b)
{
    uint8_t clocked = (a | b) & SORT_CLOCKED;
    x->flow->scales |= code == EX_ADD && a & b & SORT_CLOCKED;
    if (!(a & SORT_TIMES) || !(b & SORT_TIMES))
        return clocked;
    if (!(b & SORT_READING))
        return clocked | (a & SORT_TIMES);
    /* Reading + reading, and duration - reading, depend on the absolute time. */
    x->flow->absolute |= (code == EX_ADD) == ((a & SORT_READING) != 0);
    return clocked | (code == EX_ADD ? SORT_READING : SORT_DURATION);
}

static bool is_wall_reading(uint8_t sort) { return (sort & (SORT_TIMES | SORT_UPTIME)) == SORT_READING; }

/* `wall >= 12h0m5s` names a time of day, and so does `wall - 12h >= 5s`. Every other use may be that of a timer.
 * Returns what the result has of SORT_TIME_OF_DAY. */
static uint8_t follow_time_of_day(struct sorter *x, uint16_t code, uint8_t a, uint8_t b)
{
    if (!((a | b) & SORT_TIME_OF_DAY))
        return 0;
    const bool one_wall = !(a & b & SORT_TIME_OF_DAY) && !(a & b & SORT_READING) &&
                          (is_wall_reading(a) || is_wall_reading(b));
    if (one_wall && code == EX_SUB && is_wall_reading(a) && b & SORT_TIME_OF_DAY)
        return SORT_TIME_OF_DAY;
    const bool compares = one_wall && code >= EX_EQ && code <= EX_GE;
    x->meets_wall |= compares;
    x->time_of_day_is_duration |= !compares;
    return 0;
}

static uint8_t of_operator(struct sorter *x, const struct expr_op *op, uint8_t a, uint8_t b)
{
    uint8_t both = a | b;
    if (op->code == EX_ENTRY) { /* the variable has the sorts of all its entries */
        use_exact_value(x, b);
        return a;
    }
    x->date_is_duration |= both & SORT_DATE && !(op->code >= EX_EQ && op->code <= EX_GE && both & SORT_READING);
    const uint8_t kept = follow_time_of_day(x, op->code, a, b) | (both & SORT_UPTIME);
    if (op->code != EX_EQ && op->code != EX_NE)
        use_order(x, both);
    if (op->code == EX_ADD || op->code == EX_SUB)
        return of_sum(x, op->code, a, b) | kept;
    if (op->code != EX_MUL && op->code != EX_DIV && op->code != EX_REMAINDER) {
        x->flow->absolute |= (both & SORT_TIMES) == SORT_TIMES;
        return op->code == EX_MIN || op->code == EX_MAX ? both : 0;
    }
    bool gives_time = op->code == EX_MUL ? both & SORT_TIMES : a & SORT_TIMES && !(b & SORT_TIMES);
    use_exact_value(x, both);
    x->flow->scales |= (both & SORT_CLOCKED) != 0;
    x->flow->opaque &= gives_time || (op->code != EX_MUL && !(a & SORT_TIMES)) || !x->has_unique;
    /* A product of two clocked values, or a division by a clocked value, is not linear (MARGIN_CURVE). */
    x->curves[op - x->p->exprs] |= b & SORT_CLOCKED && (op->code != EX_MUL || a & SORT_CLOCKED);
    return (both & SORT_CLOCKED) | (gives_time ? SORT_DURATION : 0);
}

static uint8_t sort_of(struct sorter *x, uint32_t expr)
{
    uint8_t stack[EXPR_STACK + 1] = {0};
    uint16_t scanned[SCANS_MAX] = {0};
    uint32_t n = 0, depth = 0;
    if (expr == NONE32)
        return 0;
    for (const struct expr_op *op = &x->p->exprs[expr]; op->code != EX_END; op++) {
        ASSERT(n <= EXPR_STACK);
        if (is_operand(op)) {
            stack[n++] = of_operand(x, op);
        } else if (op->code == EX_SCAN) {
            ASSERT(depth < SCANS_MAX);
            scanned[depth++] = op->arg;
            stack[n++] = 0;
        } else if (op->code == EX_SCAN_COLUMN) {
            stack[n++] = read_from(x, column_of(x, scanned[op->imm], op->arg));
        } else if (op->code == EX_COUNT || op->code == EX_VALUE) {
            ASSERT(n > 0);
            stack[n - 1] = op->code == EX_COUNT || op->arg == 1 ? 0 : stack[n - 1];
        } else if (is_unary(op)) {
            ASSERT(n > 0);
            use_exact_value(x, stack[n - 1]);
            if (op->code == EX_CELL_AT)
                stack[n - 1] = read_from(x, column_of(x, op->arg, (uint32_t)op->imm));
        } else {
            ASSERT(n > 1);
            n--;
            depth -= op->code == EX_SCAN_END;
            stack[n - 1] = op->code == EX_SCAN_END ? 0 : of_operator(x, op, stack[n - 1], stack[n]);
        }
    }
    return stack[0];
}

/* --- steps and tables --------------------------------------------------------------------------------- */

static void sort_statement(struct sorter *x, const struct instr *k)
{
    const struct statement_plan *s = x->statement = &x->p->statements[k->statement];
    x->table = k->table;
    for (uint32_t i = s->captures.first; i < s->captures.first + s->captures.n; i++)
        add(x, &x->captures[i], sort_of(x, x->p->captures[i]));
    for (const struct set_plan *set = &x->p->sets[s->sets.first];
         s->sets.n > 0 && set < &x->p->sets[s->sets.first + s->sets.n]; set++)
        add(x, column_of(x, k->table, set->column), sort_of(x, set->expr));
    (void)sort_of(x, s->where);
    use_exact_value(x, sort_of(x, s->key));
    if (s->by != NONE16)
        use_order(x, read_from(x, column_of(x, k->table, s->by)));
    uint8_t value = sort_of(x, s->value);
    use_exact_value(x, value & SORT_READING);
    if (s->value != NONE32 && k->var != NONE16)
        add(x, &x->vars[x->first_var + k->var], value);
    x->statement = NULL;
}

/* For a step that reads a row into variables: sorts flow from columns to variables, and SORT_READ flows back. */
static void sort_row(struct sorter *x, const struct instr *k)
{
    for (uint32_t i = 0; i < x->p->tables[k->table].columns; i++) {
        uint8_t *var = &x->vars[x->first_var + k->var + 1 + i], *column = column_of(x, k->table, i);
        add(x, var, *column & (uint8_t)~SORT_READ);
        add(x, column, *var & SORT_READ);
    }
}

/* Whether the expression may advance a counter: it does arithmetic, has a variable, and reads no clock. */
static bool may_count(const struct expr_op *op)
{
    bool sum = false, variable = false;
    for (; op->code != EX_END && op->code != EX_CLOCK; op++) {
        sum |= op->code == EX_ADD || op->code == EX_SUB || op->code == EX_MUL || op->code == EX_DIV;
        variable |= op->code == EX_VAR || op->code == EX_SHARED;
    }
    return sum && variable && op->code == EX_END;
}

/* A value in a message or on a node's disk is treated as one in a store. */
static void sort_node_step(struct sorter *x, const struct instr *k)
{
    const struct var_span set = step_sets(x->p, k);
    for (uint32_t i = 0; k->op == OP_SEND && i < x->p->sends[instr_send(k)].n; i++)
        add(x, &x->stored, sort_of(x, x->p->sends[instr_send(k)].field[i].expr));
    for (uint32_t i = k->expr; k->op == OP_SAVE && x->p->exprs[i].code != EX_END; i++)
        add(x, &x->stored, read_from(x, shared_of(x, x->p->exprs[i].arg)));
    for (uint32_t i = MESSAGE_FIRST_FIELD; op_of(k)->var == VAR_MESSAGE && i < set.n; i++)
        add(x, &x->vars[x->first_var + set.first + i], x->stored);
    use_exact_value(x, x->stored & SORT_READING);
}

/* Unless the step only assigns its expression, the exact values of all its inputs may matter. */
static void sort_computation(struct sorter *x, const struct instr *k, uint8_t sort)
{
    const struct var_span set = step_sets(x->p, k);
    if (set.n == 0)
        return;
    uint8_t *place = set.shared ? shared_of(x, set.first) : &x->vars[x->first_var + set.first];
    for (uint32_t i = 0; i < (step_sets_entries(k) ? set.n : 1); i++)
        add(x, place + i, sort);
    if (step_is(k, ASSIGNS) || op_of(k)->var == VAR_ENTRY)
        x->counts[k - x->p->code] = may_count(&x->p->exprs[k->expr]);
    else if (op_of(k)->var != VAR_ENTRIES)
        use_exact_value(x, sort | read_from(x, place));
}

/* For a deadline, which its step compares with a clock reading. */
static void sort_due(struct sorter *x, uint8_t sort)
{
    x->flow->absolute |= (sort & SORT_DURATION) != 0;
    x->time_of_day_is_duration |= (sort & SORT_TIME_OF_DAY) != 0;
}

static void sort_step(struct sorter *x, const struct instr *k)
{
    uint8_t sort = sort_of(x, k->expr);
    if (step_has_due(k))
        sort_due(x, sort_of(x, instr_due_expr(k)));
    else
        use_exact_value(x, sort_of(x, k->any_expr) | sort_of(x, k->name_expr));
    if (k->flags & WRITE_TOKEN_EXPR && step_is(k, ON_REGISTER))
        use_order(x, sort_of(x, k->any_expr));
    if (step_is(k, OF_NODE))
        sort_node_step(x, k);
    if (k->statement != NONE32)
        sort_statement(x, k);
    if (step_gives_row(x->p, k))
        sort_row(x, k);
    if (step_is_all(k, ON_REGISTER | READS_DATA) && k->var != NONE16)
        add(x, &x->vars[x->first_var + k->var], x->stored);
    if (step_is(k, COMPUTES)) {
        sort_computation(x, k, sort);
    } else if (step_writes_register(k)) {
        add(x, &x->stored, sort);
        use_exact_value(x, sort & SORT_READING);
    } else {
        x->date_is_duration |= (sort & SORT_DATE) != 0;
        use_exact_value(x, sort);
    }
}

static void sort_table(struct sorter *x, uint16_t table)
{
    const struct table_plan *t = &x->p->tables[table];
    x->table = table;
    (void)sort_of(x, t->alive);
    if (t->expiry != 0) { /* as if a `where` compared it with `now` */
        x->has_reading = true;
        x->flow->absolute |= (read_from(x, column_of(x, table, t->expiry - 1U)) & SORT_DURATION) != 0;
    }
    for (uint32_t i = 0; i < t->columns; i++) {
        uint8_t sort = column_has_meaning(t, i) ? read_from(x, column_of(x, table, i)) : 0;
        use_exact_value(x, i == t->until ? 0 : i == t->owner ? sort & SORT_READING : sort);
        x->flow->absolute |= i == t->until && sort & SORT_DURATION;
    }
}

static void sort_all(struct sorter *x, const struct compiled *c)
{
    const struct model_plan *p = x->p;
    do {
        x->grew = x->date_is_duration = x->time_of_day_is_duration = false;
        for (uint32_t i = 0; i < p->n_clients; i++) {
            uint32_t end = p->clients[i].keeps_for == NONE16 ? program_end(p, i) : 0;
            x->first_var = p->clients[i].first_var;
            for (uint32_t pc = p->clients[i].code; pc < end; pc++)
                sort_step(x, &p->code[pc]);
        }
        for (uint32_t i = 0; i < p->n_tables; i++)
            sort_table(x, (uint16_t)i);
        for (uint32_t i = 0; i < p->n_own_lines; i++)
            (void)sort_of(x, p->own_lines[i].expr);
        for (uint32_t i = 0; i < p->n_sometimes; i++)
            (void)sort_of(x, p->sometimes[i].expr);
        for (uint32_t i = 0; i < c->n_expectations; i++) {
            x->expects = c->expectations[i].reads.bits == 0;
            (void)sort_of(x, c->expectations[i].expr);
        }
        x->expects = false;
    } while (x->grew);
}

/* In a column that gets readings, a time that a row has from the start is a reading too: `expires 0s` is long ago. */
static void sort_first_values(struct sorter *x)
{
    for (uint32_t i = 0; i < x->p->n_cells; i++) {
        const struct cell_plan *cell = &x->p->cells[i];
        uint8_t *column = cell_column(x, i);
        if (cell->tag != TAG_NS)
            (void)of_constant(x, cell->tag, cell->v);
        else if (!(*column & SORT_READING))
            add(x, column, cell->v >= WALL_START ? SORT_DURATION | SORT_DATE : SORT_DURATION);
    }
    x->grew = true;
}

/* The initial reading of the wall clock that is furthest behind. */
static ns first_reading(const struct sim_plan *plan)
{
    ns start = WALL_START;
    for (const struct machine_plan *m = plan->machines; m < plan->machines + plan->n_machines; m++)
        start = WALL_START + m->wall_offset < start ? WALL_START + m->wall_offset : start;
    return start;
}

/* A time in a row is a date if its column gets readings, or if it is only compared with them. */
static void note_times_of_rows(const struct sorter *x)
{
    const ns start = first_reading(x->p->sim);
    for (uint32_t i = 0; i < x->p->n_cells; i++) {
        const struct cell_plan *cell = &x->p->cells[i];
        if (cell->tag != TAG_NS)
            continue;
        note_time(&x->flow->greatest, cell->v);
        if (!(*cell_column(x, i) & SORT_READING) && (cell->v < WALL_START || x->date_is_duration))
            note_time(&x->flow->longest, cell->v);
        else if (cell->v > start && *cell_column(x, i) & SORT_READ)
            note_time(&x->flow->last_date, cell->v - start);
    }
}

static bool names_a_time(const struct pattern *p)
{
    bool names = p->at >= 0;
    for (uint32_t i = 0; i < p->n_fields; i++)
        names |= p->tag[i] == TAG_NS || (p->tag[i] == TAG_INT && p->value[i] >= INT_SMALL);
    return names;
}

static bool rules_name_a_time(const struct model_plan *p)
{
    bool names = false;
    for (const struct own_line *l = p->own_lines; l != NULL && l < p->own_lines + p->n_own_lines; l++) {
        names |= l->when == OWN_AFTER && names_a_time(&l->after);
        for (uint32_t i = l->facts.first; i < l->facts.first + l->facts.n; i++)
            names |= p->facts[i].kind == FACT_EVENT && names_a_time(&p->facts[i].pattern);
    }
    return names;
}

/* --- times ---------------------------------------------------------------------------------------------- */

static ns time_of_step(const struct model_plan *p, const struct instr *k)
{
    ns time = step_has_range(k) ? p->sim->ranges[instr_range(k) - 1].most : 0;
    note_time(&time, k->duration);
    note_time(&time, k->within);
    note_time(&time, (k->statement != NONE32 || k->reg != NONE16 || k->store != NONE16) && p->served == NULL
                         ? REQUEST_TIMEOUT_NS
                         : 0);
    return time < TIME_LONGEST ? time : TIME_LONGEST;
}

/* Returns 0 if the keepalive does not matter, because the `idle` timeout ends a silent client first. */
static ns keepalive_of(const struct model_plan *p, uint32_t server)
{
    return p->n_opens > 0 || p->servers[server].idle == NS_NEVER ? p->servers[server].keepalive : 0;
}

/* Whether a client may act in the belief that its connection still holds something. If not, a fault that outlasts the
 * keepalive does no more than one that never ends. */
static bool works_while_connected(const struct model_plan *p)
{
    bool works = p->n_opens > 0;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        works |= k->flags & STEP_IN_TRANSACTION && (step_is(k, ACTS_AS_HOLDER | HAS_LENGTH) ||
                                                    (k->statement != NONE32 && p->statements[k->statement].outside));
    return works;
}

/* Only a session or a transaction outlasts a request. */
static bool may_keep_connection(const struct model_plan *p, uint32_t server)
{
    bool may = p->n_opens > 0 || p->sessions_per_server > 0 || p->n_replicas > 0;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        may |= k->statement != NONE32 && (step_joins_transaction(p, k) || p->statements[k->statement].all) &&
               (k->table == NONE16 || p->tables[k->table].server == server);
    return may;
}

static ns longest_of_services(const struct model_plan *p, ns keepalives_below)
{
    ns longest = NS_PER_S;
    for (uint16_t i = 0; i < (uint16_t)p->n_services; i++)
        note_time(&longest, request_timeout(p, i));
    for (const struct lock_plan *l = p->locks; l != NULL && l < p->locks + p->n_locks; l++) {
        note_time(&longest, l->ttl + l->service_margin + l->lock_delay);
        note_time(&longest, l->retry);
    }
    for (uint32_t i = 0; i < p->n_queues; i++)
        note_time(&longest, p->queues[i].lease);
    for (uint32_t i = 0; i < p->n_opens; i++) {
        note_time(&longest, p->opens[i].ttl);
        note_time(&longest, p->opens[i].trust < 3 * p->opens[i].ttl ? p->opens[i].trust : 0); /* else it means never */
    }
    for (uint32_t i = 0; i < p->n_servers && p->n_connections > 0; i++) {
        if (works_while_connected(p) && keepalive_of(p, i) < keepalives_below)
            note_time(&longest, keepalive_of(p, i));
        note_time(&longest, p->servers[i].idle);
        note_time(&longest, p->servers[i].lock_wait);
    }
    for (uint32_t i = 0; i < p->n_replica_sets; i++) {
        const struct replica_set *set = &p->replica_sets[i];
        note_time(&longest, set->lag + set->fallback);
        note_time(&longest, set->needs_within);
        note_time(&longest, set->dns);
    }
    return longest;
}

static ns add_rounds(ns sum, ns time, int64_t rounds)
{
    return time > (TIME_LONGEST - sum) / rounds ? TIME_LONGEST : sum + time * rounds;
}

/* Returns how long a program takes for all its steps, since it may need them all to have an effect. `computed` is
 * the length assumed for a wait that an expression gives. *patience is raised to the program's own waiting time,
 * which leaves out requests whose timeout ends the program, and steps of protocols that run only once. */
static ns time_of_program(const struct model_plan *p, uint32_t client, const int64_t *rounds, ns computed, ns *patience)
{
    ns all = 0, waited = 0;
    for (uint32_t pc = p->clients[client].code, end = program_end(p, client); pc < end; pc++) {
        const struct instr *k = &p->code[pc];
        bool waits = step_is(k, HAS_LENGTH) || step_awaits_round(k);
        ns time = waits && k->expr != NONE32 ? computed : time_of_step(p, k);
        all = add_rounds(all, time, rounds[pc]);
        if ((waits || step_survives_timeout(p, client, k)) && (k->origin == 0 || rounds[pc] > 1))
            waited = add_rounds(waited, time, rounds[pc]);
    }
    note_time(patience, waited);
    return all;
}

/* Fills in the times of the flow. Only keepalives shorter than `keepalives_below` count towards `longest`. */
static void add_times(const struct model_plan *p, const int64_t *rounds, ns keepalives_below, struct flow *flow)
{
    ns longest = longest_of_services(p, keepalives_below), program = 0;
    note_time(&longest, flow->longest);
    flow->reaction = longest;
    for (const struct instr *step = p->code; step < p->code + p->n_code; step++) {
        note_time(&longest, time_of_step(p, step));
        note_time(&flow->reaction, step->op == OP_WORK && step->for_lock != NONE16 ? 0 : time_of_step(p, step));
    }
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (p->clients[i].keeps_for == NONE16)
            note_time(&program, time_of_program(p, i, rounds, flow->longest, &flow->patience));
    for (uint32_t i = 0; i < p->sim->n_ranges; i++)
        note_time(&longest, p->sim->ranges[i].most);
    flow->longest = longest;
    note_time(&flow->greatest, longest);
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        note_time(&longest, p->own_lines[i].within);
    for (uint32_t i = 0; i < INVARIANTS; i++)
        note_time(&longest, p->stated[i]);
    flow->recovery = flow->last_date + program + 3 * longest;
    ns longest_in_use = longest;
    for (uint32_t i = 0; i < p->n_servers && p->n_connections > 0; i++) {
        note_time(&flow->greatest, p->servers[i].keepalive);
        note_time(&longest, keepalive_of(p, i));
        note_time(&longest_in_use, may_keep_connection(p, i) ? keepalive_of(p, i) : 0);
    }
    flow->settle = flow->last_date + program + 3 * longest_in_use;
    flow->ripe = flow->last_date + program + 3 * longest;
}

/* If the longest timer is a keepalive of at least 8 times any other timer, this also notes the times without it. */
static void find_times(const struct model_plan *p, const int64_t *rounds, struct flow *flow)
{
    const ns far = 8;
    struct flow near = *flow;
    add_times(p, rounds, NS_NEVER, flow);
    add_times(p, rounds, flow->longest, &near);
    if (near.longest > flow->longest / far)
        return;
    flow->far_keepalive = flow->longest;
    flow->near_longest = near.longest;
    flow->near_recovery = near.recovery;
}

/* A time of day is a date, and not a timer. But the digests and the keys of saved searches depend on `greatest` and
 * `ripe`, so these two count it as a timer. */
static void find_times_with_dates(const struct sorter *x, const int64_t *rounds, bool is_frozen, struct flow *flow)
{
    struct flow dated = *flow;
    note_time(&flow->longest, x->time_of_day);
    find_times(x->p, rounds, flow);
    if (is_frozen || !x->meets_wall || x->time_of_day_is_duration)
        return;
    note_time(&dated.last_date, x->time_of_day - first_reading(x->p->sim));
    find_times(x->p, rounds, &dated);
    dated.greatest = flow->greatest;
    dated.ripe = flow->ripe;
    dated.settle = flow->settle;
    *flow = dated;
}

/* A protocol's limit is a timer like any other, unless it is far beyond all that the case does and waits for. Even then
 * a run can reach it, so `ripe` counts it: the shortcuts that end a quiet run rely on that. */
static void find_times_with_limits(const struct sorter *x, const int64_t *rounds, bool is_frozen)
{
    const ns far = 8;
    struct flow near = *x->flow;
    note_time(&x->flow->longest, x->greatest_limit);
    find_times_with_dates(x, rounds, is_frozen, x->flow);
    if (is_frozen || x->greatest_limit == 0)
        return;
    find_times_with_dates(x, rounds, is_frozen, &near);
    if (near.settle > x->least_limit / far)
        return;
    near.far_limit = x->greatest_limit;
    near.greatest = x->flow->greatest;
    near.ripe = x->flow->ripe;
    *x->flow = near;
}

/* Whether threads can affect each other only by changing data. Replicas, keepers (threads that renew a lease),
 * sessions and connections interact without such a change. So do two threads whose events a rule relates. */
static bool loops_are_apart(const struct model_plan *p)
{
    bool apart = !p->has_node_steps && p->n_replicas == 0 && p->n_opens == 0 && p->n_connections == 0;
    for (uint32_t i = 0; i < p->n_clients; i++)
        apart &= p->clients[i].keeps_for == NONE16;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        apart &= p->own_lines[i].when != OWN_AFTER;
    return apart;
}

static bool readings_are_local(const struct sorter *x, uint32_t n_captures)
{
    bool local = x->p->sim->clocks_are_read == 1U << CLOCK_MONOTONIC && !x->flow->absolute;
    for (uint32_t i = 0; i < n_captures; i++)
        local &= !(x->captures[i] & SORT_READING);
    for (uint32_t i = 0; i < x->p->n_columns; i++)
        local &= !(x->columns[i] & SORT_READING);
    for (uint32_t i = 0; i < x->p->n_visible; i++) /* a line may compare the readings of two nodes */
        local &= !(*shared_of(x, x->p->visible[i].variable) & SORT_READING);
    for (uint32_t pc = 0; pc < x->p->n_code; pc++) /* a script takes the variables to its server */
        local &= !(x->p->code[pc].flags & STEP_IN_SCRIPT);
    return local;
}

static struct flow *find_flow(struct arena *arena, const struct compiled *c, bool is_frozen)
{
    const struct model_plan *p = &c->model;
    uint32_t n_captures = 0;
    bool has_unlisted = false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        struct ids captures = k->statement == NONE32 ? (struct ids){0, 0} : p->statements[k->statement].captures;
        n_captures = captures.first + captures.n > n_captures ? captures.first + captures.n : n_captures;
        has_unlisted |= k->op >= FIRST_UNLISTED_OP;
    }
    struct sorter x = {.p = p,
                       .flow = arena_alloc(arena, sizeof *x.flow),
                       .vars = arena_alloc(arena, p->n_vars + 1),
                       .columns = arena_alloc(arena, p->n_columns + 1),
                       .captures = arena_alloc(arena, n_captures + 1),
                       .curves = arena_alloc(arena, p->n_exprs + 1),
                       .counts = arena_alloc(arena, p->n_code + 1)};
    const int64_t *rounds = flow_find_rounds(arena, p);
    if (arena->failed)
        return NULL;
    *x.flow = (struct flow){.vars = x.vars,
                            .columns = x.columns,
                            .captures = x.captures,
                            .curves = x.curves,
                            .counts = x.counts,
                            .has_unlisted = has_unlisted,
                            .opaque = true};
    sort_all(&x, c);
    sort_first_values(&x);
    sort_all(&x, c);
    /* Copies the sorts of the `my.` variables from the last process to all others. */
    for (uint32_t i = 0; i < p->sim->n_processes * p->n_shared; i++)
        x.vars[p->n_vars - 1 - i] = *shared_of(&x, p->n_shared - 1 - i % p->n_shared);
    x.flow->absolute |= plan_is_opaque(p) || rules_name_a_time(p) || (x.has_reading && p->row_locks);
    x.flow->opaque &= flow_allows(x.flow, SHORTCUT_UNIQUES) && x.has_unique && !rules_name_a_time(p);
    x.flow->local = flow_allows(x.flow, SHORTCUT_LOCAL) && readings_are_local(&x, n_captures);
    x.flow->apart = loops_are_apart(p);
    note_times_of_rows(&x);
    find_times_with_limits(&x, rounds, is_frozen);
    flow_find_live(arena, p, x.flow);
    x.flow->is_service = find_services(arena, p);
    return arena->failed ? NULL : x.flow;
}

struct flow *flow_new(struct arena *arena, const struct compiled *c) { return find_flow(arena, c, false); }

struct flow *flow_new_frozen(struct arena *arena, const struct compiled *c) { return find_flow(arena, c, true); }
