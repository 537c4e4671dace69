/* SPDX-License-Identifier: MIT
 *
 * time_warnings.c - warns where a program mixes up durations and readings of clocks, or readings of different clocks.
 *
 * In a run they are all just numbers of nanoseconds. This is type inference, without regard to the order of the steps:
 * each variable, field of a message, key of a store and column gets all kinds of time that can flow into it. A warning
 * needs each side to have exactly one kind, so a value that is in doubt never causes one.
 */
#include <stdio.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "scenarios/src/language/programs/programs_part.h"

/* `none`, a number and `0s`, which also stands for "long ago", have no kind. */
enum time_kind {
    TIME_DURATION = 1,
    TIME_WALL = 2,
    TIME_MONOTONIC = 4,
    TIME_BOOTTIME = 8,
    TIME_FOREIGN = 16, /* a reading of `monotonic` or `boottime` that has left its node */
    TIME_UNKNOWN = 32,
    TIMES_OF_NODE = TIME_MONOTONIC | TIME_BOOTTIME,
    TIME_READINGS = TIME_WALL | TIMES_OF_NODE | TIME_FOREIGN
};

struct inference {
    struct compile *c;
    const struct model_plan *p;
    uint8_t *vars, *shared, *registers, *columns;
    uint8_t (*fields)[MESSAGE_FIELDS_MAX]; /* by send */
    bool grew, warns;
    /* The step that is being analysed. */
    uint32_t client;
    uint32_t process; /* for an expectation: the node whose clocks count as its own */
    const struct instr *k;
    uint8_t captures[CAPTURES_MAX];
};

static bool is_one_of(uint8_t kinds, uint8_t wanted) { return (kinds & (kinds - 1)) == 0 && (kinds & wanted) != 0; }

static const char *time_name(uint8_t kind)
{
    switch (kind) {
    case TIME_DURATION: return "a duration";
    case TIME_WALL: return "a time on the 'wall' clock";
    case TIME_MONOTONIC: return "a time on the 'monotonic' clock";
    case TIME_BOOTTIME: return "a time on the 'boottime' clock";
    default: return "a time on another node's 'monotonic' or 'boottime' clock";
    }
}

static void warn(const struct inference *x, const char *problem, uint8_t kind, const char *advice)
{
    const struct line *line = x->warns ? source_line(&x->c->s->src, x->k->line) : NULL;
    if (line != NULL && x->k->origin == 0)
        warn_of_misreading(x->c, line_start(x->c->s, line), "%s %s; %s", problem, time_name(kind), advice);
}

static void warn_if_mixed(const struct inference *x, uint8_t a, uint8_t b)
{
    char problem[96];
    if (a == b || !is_one_of(a, TIME_READINGS | TIME_DURATION) || !is_one_of(b, TIME_READINGS | TIME_DURATION))
        return;
    const char *advice = "read the same clock for both";
    if ((a | b) & TIME_DURATION)
        advice = "a clock does not begin at 0s, so add the duration to an earlier reading of it";
    else if ((a | b) & TIME_FOREIGN)
        advice = "each node's begins elsewhere, so pass on a duration, or use 'wall'";
    (void)snprintf(problem, sizeof problem, "this compares %s with", time_name(a));
    warn(x, problem, b, advice);
}

/* --- where times flow -------------------------------------------------------------------------------------------- */

static void add(struct inference *x, uint8_t *place, uint8_t kinds)
{
    x->grew |= (kinds & ~*place) != 0;
    *place |= kinds;
}

/* Returns the kinds of a value after it has gone to another node. A reading that is passed on twice becomes unknown: it
 * may be back at its own node, as in the answer to a request for a lease. */
static uint8_t passed_on(uint8_t kinds)
{
    uint8_t after = kinds & (uint8_t) ~(TIMES_OF_NODE | TIME_FOREIGN);
    if (kinds & TIMES_OF_NODE)
        after |= TIME_FOREIGN;
    if (kinds & TIME_FOREIGN)
        after |= TIME_UNKNOWN;
    return after;
}

static uint8_t *variable(const struct inference *x, uint32_t number, bool is_shared)
{
    if (is_shared)
        return &x->shared[process_of_client(x->p, x->client) * x->p->n_shared + number];
    return &x->vars[x->p->clients[x->client].first_var + number];
}

static uint8_t *column(const struct inference *x, uint32_t number)
{
    return &x->columns[x->p->tables[x->k->table].first_column + number];
}

/* --- expressions ------------------------------------------------------------------------------------------------- */

static uint8_t of_operand(const struct inference *x, const struct expr_op *op)
{
    switch (op->code) {
    case EX_CONST:
        if (op->tag != TAG_NS || op->imm == 0)
            return 0;
        return op->imm >= WALL_START ? TIME_UNKNOWN : TIME_DURATION; /* it may be a time of day, or "never" */
    case EX_RANDOM: return TIME_DURATION;
    case EX_CLOCK:
        if (op->arg == CLOCK_WALL)
            return TIME_WALL;
        return op->arg == CLOCK_MONOTONIC ? TIME_MONOTONIC : TIME_BOOTTIME;
    case EX_NOW:
        return op[1].code == EX_CONST && op[2].code >= EX_EQ ? TIME_UNKNOWN : TIME_WALL; /* see warn_of_early_time() */
    case EX_VAR:
    case EX_SHARED: return *variable(x, op->arg, op->code == EX_SHARED);
    case EX_VISIBLE: {
        const uint8_t kinds = x->shared[op->tag * x->p->n_shared + x->p->visible[op->arg].variable];
        return op->tag == x->process ? kinds : passed_on(kinds);
    }
    case EX_COLUMN: return *column(x, op->arg);
    case EX_CAPTURE: return x->captures[op->arg];
    default: return TIME_UNKNOWN;
    }
}

/* A side may have no kind only because nothing has flowed there yet. The result then has none either. */
static uint8_t of_sum(const struct inference *x, bool subtracts, uint8_t a, uint8_t b)
{
    if (a == 0 || b == 0)
        return 0;
    if (b == TIME_DURATION)
        return a;
    if (!subtracts)
        return a == TIME_DURATION ? b : TIME_UNKNOWN;
    if (a != TIME_DURATION)
        warn_if_mixed(x, a, b);
    return a == b && is_one_of(a, TIME_READINGS) ? TIME_DURATION : TIME_UNKNOWN;
}

static uint8_t of_operator(const struct inference *x, uint16_t code, uint8_t a, uint8_t b)
{
    switch (code) {
    case EX_ADD:
    case EX_SUB: return of_sum(x, code == EX_SUB, a, b);
    case EX_ENTRY: return a;
    case EX_MUL: return (a | b) & ~TIME_DURATION ? TIME_UNKNOWN : a | b;
    case EX_DIV: return a == 0 ? 0 : TIME_UNKNOWN;
    case EX_MIN:
    case EX_MAX: warn_if_mixed(x, a, b); return a | b;
    case EX_LT:
    case EX_LE:
    case EX_GT:
    case EX_GE: warn_if_mixed(x, a, b); return 0;
    default: return 0;
    }
}

static uint8_t kinds_of(const struct inference *x, uint32_t expr)
{
    uint8_t stack[EXPR_STACK + 1] = {0};
    uint32_t n = 0;
    for (uint32_t i = expr; expr != NONE32 && x->p->exprs[i].code != EX_END; i++) {
        const struct expr_op *op = &x->p->exprs[i];
        if (is_operand(op) || op->code == EX_SCAN || op->code == EX_SCAN_COLUMN) {
            ASSERT(n <= EXPR_STACK);
            stack[n++] = of_operand(x, op);
        } else if (!is_unary(op)) {
            ASSERT(n > 1);
            n--;
            const bool scales = op->code == EX_DIV && op[-1].code == EX_CONST && op[-1].tag == TAG_INT;
            stack[n - 1] = of_operator(x, scales ? EX_MUL : op->code, stack[n - 1], stack[n]);
        } else if (op->code != EX_VALUE) {
            ASSERT(n > 0);
            stack[n - 1] = op->code == EX_COUNT ? 0 : TIME_UNKNOWN;
        }
    }
    return stack[0];
}

/* --- steps ------------------------------------------------------------------------------------------------------- */

static void infer_send(struct inference *x)
{
    const struct instr *k = x->k;
    const uint16_t index = instr_send(k);
    const struct send_plan *send = &x->p->sends[index];
    const bool is_to_itself = k->name_expr != NONE32 ? x->p->exprs[k->name_expr].code == EX_ME
                                                     : k->process == process_of_client(x->p, x->client);
    const bool is_to_group = (k > x->p->code && k[-1].op == OP_SEND && instr_send(k - 1) == index) ||
                             (k[1].op == OP_SEND && instr_send(k + 1) == index);
    for (uint32_t i = 0; i < send->n; i++) {
        const uint8_t kinds = kinds_of(x, send->field[i].expr);
        add(x, &x->fields[index][i], is_to_itself && !is_to_group ? kinds : passed_on(kinds));
    }
}

static void infer_receive(struct inference *x)
{
    for (const struct instr *k = x->p->code; x->k->var != NONE16 && k < x->p->code + x->p->n_code; k++) {
        if (k->op != OP_SEND || (x->k->text != NONE16 && x->k->text != k->text) ||
            (k->process != NONE16 && k->process != process_of_client(x->p, x->client)))
            continue;
        const struct send_plan *send = &x->p->sends[instr_send(k)];
        for (uint32_t i = 0; i < send->n; i++)
            add(x, variable(x, (uint32_t)x->k->var + MESSAGE_FIRST_FIELD + send->field[i].number, false),
                x->fields[instr_send(k)][i]);
    }
}

/* Returns the kinds of a value that is stored at a server. With only one node, a stored reading stays its own. */
static uint8_t stored(const struct inference *x, uint8_t kinds)
{
    const bool is_alone = process_of_client(x->p, 0) == process_of_client(x->p, x->p->n_clients - 1);
    return is_alone || kinds == TIME_FOREIGN ? kinds : passed_on(kinds);
}

static bool is_used_by_another_node(const struct inference *x, uint32_t reg)
{
    for (uint32_t client = 0; client < x->p->n_clients; client++) {
        if (x->p->clients[client].keeps_for != NONE16 ||
            process_of_client(x->p, client) == process_of_client(x->p, x->client))
            continue;
        const struct ids code = program_code(x->p, client);
        for (const struct instr *k = &x->p->code[code.first]; k < x->p->code + code.first + code.n; k++)
            if (step_is(k, ON_REGISTER) && k->name_expr == NONE32 && k->reg == reg)
                return true;
    }
    return false;
}

/* A computed key may be any key of its store. */
static void infer_write(struct inference *x, uint8_t kinds)
{
    if (x->k->name_expr == NONE32) {
        add(x, &x->registers[x->k->reg], is_used_by_another_node(x, x->k->reg) ? stored(x, kinds) : kinds);
        return;
    }
    for (uint32_t i = 0; i < x->p->n_registers; i++)
        if (x->p->registers[i].store == x->k->store)
            add(x, &x->registers[i], TIME_UNKNOWN);
}

static void infer_statement(struct inference *x)
{
    const struct statement_plan *s = &x->p->statements[x->k->statement];
    for (uint32_t i = 0; i < s->captures.n && i < CAPTURES_MAX; i++)
        x->captures[i] = kinds_of(x, x->p->captures[s->captures.first + i]);
    for (uint32_t i = s->sets.first; i < s->sets.first + s->sets.n; i++)
        add(x, column(x, x->p->sets[i].column), stored(x, kinds_of(x, x->p->sets[i].expr)));
    (void)kinds_of(x, s->where);
    for (uint32_t i = 0; step_gives_row(x->p, x->k) && i < x->p->tables[x->k->table].columns; i++)
        add(x, variable(x, x->k->var + 1 + i, false), *column(x, i));
}

static void check_save(const struct inference *x)
{
    for (const struct expr_op *op = &x->p->exprs[x->k->expr]; op->code != EX_END; op++) {
        const uint8_t kinds = *variable(x, op->arg, true) & TIMES_OF_NODE;
        if (kinds != 0)
            warn(x, "this saves", kinds & TIME_BOOTTIME ? TIME_BOOTTIME : TIME_MONOTONIC,
                 "a real reboot sets that clock back, but no crash here does, so save a 'wall' time, or wait after a "
                 "restart");
    }
}

static void check_due(const struct inference *x)
{
    const uint8_t kinds = kinds_of(x, instr_due_expr(x->k));
    if (is_one_of(kinds, TIME_DURATION | TIME_WALL | TIME_MONOTONIC | TIME_FOREIGN))
        warn(x, "'until' takes a time on this node's 'boottime' clock, not", kinds,
             "write 'boottime +' and a duration");
}

static void infer_step(struct inference *x)
{
    const struct instr *k = x->k;
    const struct var_span set = step_sets(x->p, k);
    if (k->op == OP_SAVE) {
        check_save(x);
        return;
    }
    const uint8_t kinds = kinds_of(x, k->expr);
    if (step_has_due(k))
        check_due(x);
    if (step_is(k, HAS_RANGE) && is_one_of(kinds, TIME_READINGS))
        warn(x, "this step takes a duration, not", kinds, "subtract the present time from it");
    if (k->statement != NONE32)
        infer_statement(x);
    if (k->op == OP_SEND)
        infer_send(x);
    else if (k->op == OP_RECEIVE)
        infer_receive(x);
    else if (step_writes_register(k))
        infer_write(x, kinds);
    else if (set.n > 0 && step_is(k, ON_REGISTER) && k->name_expr == NONE32)
        add(x, variable(x, set.first, false), x->registers[k->reg]);
    else if (set.n > 0)
        add(x, variable(x, set.first, set.shared), step_is(k, COMPUTES) ? kinds : TIME_UNKNOWN);
}

static void infer_all(struct inference *x)
{
    for (x->client = 0; x->client < x->p->n_clients; x->client++) {
        if (x->p->clients[x->client].keeps_for != NONE16)
            continue;
        const struct ids code = program_code(x->p, x->client);
        for (x->k = &x->p->code[code.first]; x->k < x->p->code + code.first + code.n; x->k++)
            infer_step(x);
    }
}

static void check_expectation(struct inference x, uint32_t line, uint32_t expr)
{
    const struct instr place = {.line = line};
    x.k = &place;
    for (uint32_t i = expr; expr != NONE32 && x.p->exprs[i].code != EX_END; i++) {
        x.process = x.p->exprs[i].tag;
        if (x.p->exprs[i].code == EX_VISIBLE && of_operand(&x, &x.p->exprs[i]) != 0)
            (void)kinds_of(&x, expr);
    }
}

void warn_of_mixed_times(struct compile *c)
{
    const struct model_plan *p = &c->out->model;
    if (p->sim->clocks_are_read == 0)
        return;
    struct inference x = {.c = c,
                          .p = p,
                          .vars = arena_alloc(c->arena, p->n_vars + 1),
                          .shared = arena_alloc(c->arena, p->sim->n_processes * p->n_shared + 1),
                          .registers = arena_alloc(c->arena, p->n_registers + 1),
                          .columns = arena_alloc(c->arena, p->n_columns + 1),
                          .fields = arena_alloc(c->arena, (p->n_sends + 1) * sizeof *x.fields)};
    if (c->arena->failed)
        return;
    do {
        x.grew = false;
        infer_all(&x);
    } while (x.grew);
    x.warns = true;
    infer_all(&x);
    for (uint32_t i = 0; i < c->expectations.n; i++)
        check_expectation(x, c->expectations.row[i].line, c->expectations.row[i].expr);
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        check_expectation(x, p->own_lines[i].line, p->own_lines[i].expr);
}
