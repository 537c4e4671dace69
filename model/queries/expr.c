/* SPDX-License-Identifier: MIT
 *
 * expr.c - expressions: postfix ops over 64-bit values with a tag.
 *
 * A comparison with `none` is false except `= none` and `!= none`. `+` and `-` take two numbers, two
 * durations, or a duration and a number of nanoseconds is refused; what overflows is an error of the scenario.
 *
 * Both sides of `and` and `or` are worked out. If the left side decides, an error on the right is ignored. To save
 * time, a statement then does not look through a table for the right side of an `and`.
 *
 * A variable remembers, for each register, the version of the read that its value was made from, so that a write can
 * say what it was based on (no-lost-update). Of several reads the oldest counts.
 */
#include "model/queries/expr.h"
#include "model/queries/entries.h"
#include "model/queries/own_rule.h"
#include "model/queries/poll_round.h"
#include "model/queries/query.h"
#include "model/queries/scan.h"
#include "model/queries/visible.h"
#include "model/world/draw.h"

uint16_t node_with_name(const struct model_plan *p, struct value name)
{
    for (uint16_t i = 0; value_is_word(name) && i < (uint16_t)p->sim->n_processes; i++)
        if (is_worker(p, i) && (value_equal(p->sim->names, name, value_name(p->sim->processes[i].name)) ||
                                value_equal(p->sim->names, name, value_text(p->identity[i]))))
            return i;
    return NONE16;
}

/* Nodes are ordered as the file declares them. Only nodes that lead or send messages have an order, because symmetry
 * reduction takes other nodes for each other. */
COLD static bool compare_nodes(const struct model_plan *p, uint16_t code, struct value a, struct value b, bool *yes)
{
    const uint16_t first = node_with_name(p, a), second = node_with_name(p, b);
    if (!p->has_node_steps || first == NONE16 || second == NONE16)
        return false;
    const uint16_t x = p->sim->processes[first].machine, y = p->sim->processes[second].machine;
    const bool less = code == EX_LT || code == EX_GE ? x < y : y < x;
    *yes = less == (code == EX_LT || code == EX_GT);
    return true;
}

static bool compare(const struct sim *s, uint16_t code, struct value a, struct value b, struct value *out,
                    enum model_failure *failure)
{
    bool none = a.tag == TAG_NONE || b.tag == TAG_NONE;
    bool yes;
    if (code == EX_EQ || code == EX_NE) {
        yes = value_same(s, sim_model_plan(s), a, b) == (code == EX_EQ);
    } else if (none) {
        yes = false;
    } else if (!value_is_number(a) || a.tag != b.tag) {
        if (!compare_nodes(sim_model_plan(s), code, a, b, &yes)) {
            *failure = FAIL_TYPE;
            return false;
        }
    } else {
        bool less = code == EX_LT || code == EX_GE ? time_before(s, a.v, b.v) : time_before(s, b.v, a.v);
        yes = less == (code == EX_LT || code == EX_GT);
    }
    *out = (struct value){yes, TAG_BOOL};
    return true;
}

static uint64_t magnitude(int64_t v) { return v < 0 ? 0 - (uint64_t)v : (uint64_t)v; }

int expr_calculate(enum expr_code code, int64_t a, int64_t b, int64_t *out)
{
    int64_t result;
    bool overflows;
    switch (code) {
    case EX_ADD: overflows = ckd_add(&result, a, b); break;
    case EX_SUB: overflows = ckd_sub(&result, a, b); break;
    case EX_MUL: overflows = ckd_mul(&result, a, b); break;
    default:
        ASSERT(code == EX_DIV || code == EX_REMAINDER);
        if (b == 0)
            return FAIL_DIVISION;
        overflows = a == INT64_MIN && b == -1;
        result = overflows ? 0 : code == EX_DIV ? a / b : a % b;
    }
    if (overflows)
        return FAIL_OVERFLOW;
    *out = result;
    return 0;
}

/* TAG_NONE: the operator does not take these two. */
static uint64_t result_tag(uint16_t code, struct value a, struct value b)
{
    if (!value_is_number(a) || !value_is_number(b))
        return TAG_NONE;
    if (code == EX_ADD || code == EX_SUB)
        return a.tag == b.tag ? a.tag : TAG_NONE;
    if (code == EX_REMAINDER)
        return a.tag == TAG_INT && b.tag == TAG_INT ? TAG_INT : TAG_NONE;
    if (b.tag == TAG_INT)
        return a.tag;
    if (code == EX_MUL)
        return a.tag == TAG_INT ? TAG_NS : TAG_NONE;
    return a.tag == TAG_NS ? TAG_INT : TAG_NONE;
}

static bool arithmetic(uint16_t code, struct value a, struct value b, struct value *out, enum model_failure *failure)
{
    uint64_t tag = result_tag(code, a, b);
    int failed = tag == TAG_NONE ? FAIL_TYPE : expr_calculate((enum expr_code)code, a.v, b.v, &out->v);
    if (failed)
        *failure = (enum model_failure)failed;
    else
        out->tag = tag;
    return !failed;
}

static bool is_arithmetic(uint16_t code)
{
    return code == EX_ADD || code == EX_SUB || code == EX_MUL || code == EX_DIV || code == EX_REMAINDER;
}

#define PARTS_MAX 10 /* a search follows each remainder of a division by a number up to this */

/* A product or a quotient is no longer linear in what it was made of. */
COLD static void note_product(const struct m *m, const struct expr_op *op, struct value a, struct value b)
{
    uint32_t at = (uint32_t)(op - m->p->exprs);
    if (result_tag(op->code, a, b) == TAG_NONE)
        return;
    if (m->p->flow != NULL && m->p->flow->curves[at])
        gauge_note(m->s, (struct margin){0, 0, MARGIN_CURVE, at + 1});
    if (op->code == EX_MUL) { /* of two numbers that move, one must stay */
        const struct expr_op *right = op - 1;
        if (right->code != EX_CONST)
            gauge_note(m->s, (struct margin){a.tag == TAG_INT ? a.v : b.v, 1, MARGIN_QUOTIENT, at + 1});
        return;
    }
    int64_t unit = magnitude(b.v) < NS_MAX ? (int64_t)magnitude(b.v) : NS_MAX;
    bool part = a.tag == TAG_NS && b.tag == TAG_INT && unit <= PARTS_MAX;
    gauge_note(m->s, (struct margin){b.v, 1, MARGIN_QUOTIENT, at + 1});
    if (unit > 0)
        gauge_note(m->s, (struct margin){time_before(m->s, a.v, 0) ? -(a.v + (a.v == INT64_MIN)) : a.v, unit,
                                         part ? MARGIN_PART : MARGIN_QUOTIENT, at + 1});
}

static bool extreme(const struct m *m, uint16_t code, struct value a, struct value b, struct value *out,
                    enum model_failure *failure)
{
    if (!value_is_number(a) || a.tag != b.tag) {
        *failure = FAIL_TYPE;
        return false;
    }
    *out = time_before(m->s, a.v, b.v) == (code == EX_MIN) ? a : b;
    return true;
}

static bool binary(const struct m *m, const struct expr_op *op, struct value a, struct value b, struct value *out,
                   enum model_failure *failure)
{
    uint16_t code = op->code;
    if (RARELY(code >= EX_MUL)) {
        if (code == EX_MIN || code == EX_MAX)
            return extreme(m, code, a, b, out, failure);
        if (sim_head(m->s)->gauging.gauge != NULL)
            note_product(m, op, a, b);
    }
    if (is_arithmetic(code))
        return arithmetic(code, a, b, out, failure);
    if (code == EX_AND || code == EX_OR) {
        if (a.tag != TAG_BOOL || b.tag != TAG_BOOL) {
            *failure = FAIL_TYPE;
            return false;
        }
        *out = (struct value){code == EX_AND ? a.v && b.v : a.v || b.v, TAG_BOOL};
        return true;
    }
    if (RARELY(m->p->differences != NULL) && a.tag == TAG_INT && b.tag == TAG_INT)
        difference_note(&m->p->differences[op - m->p->exprs], a.v, b.v);
    struct gauge *g = sim_head(m->s)->gauging.gauge;
    uint32_t first = g == NULL ? 0 : g->n;
    bool good = compare(m->s, code, a, b, out, failure);
    for (; RARELY(g != NULL) && first < g->n && first < g->max; first++)
        g->row[first].op = (uint32_t)(op - m->p->exprs) + 1;
    return good;
}

static bool unary(uint16_t code, struct value *v, enum model_failure *failure)
{
    if (code == EX_NOT && v->tag == TAG_BOOL) {
        v->v = !v->v;
        return true;
    }
    if (code == EX_NEG && value_is_number(*v)) {
        if (v->v == INT64_MIN) {
            *failure = FAIL_OVERFLOW;
            return false;
        }
        v->v = -v->v;
        return true;
    }
    *failure = FAIL_TYPE;
    return false;
}

static bool is_entry_op(const struct expr_op *op) { return op->code >= EX_ENTRY && op->code <= EX_WHERE; }

bool expr_of_constants(const struct m *m, uint16_t client, uint32_t first_op, const struct value *values,
                       uint32_t known, struct value *out)
{
    struct value stack[EXPR_STACK];
    enum model_failure failure;
    uint32_t n = 0;
    for (const struct expr_op *op = &m->p->exprs[first_op]; op->code != EX_END; op++) {
        bool good = true;
        if (op->code == EX_CONST || (op->code == EX_VAR && op->imm == 0 && op->arg < 32 && known >> op->arg & 1)) {
            stack[n++] = op->code == EX_CONST ? (struct value){op->imm, op->tag} : values[op->arg];
        } else if (op->code == EX_ME) {
            stack[n++] = client_identity(m, client);
        } else if (is_operand(op) || is_scan_op(op) || is_entry_op(op)) {
            good = false;
        } else if (op->code == EX_NEG || op->code == EX_NOT) {
            ASSERT(n >= 1);
            good = unary(op->code, &stack[n - 1], &failure);
        } else {
            ASSERT(n >= 2);
            n--;
            good = binary(m, op, stack[n - 1], stack[n], &stack[n - 1], &failure);
        }
        if (!good)
            return false;
    }
    ASSERT(n == 1);
    *out = stack[0];
    return true;
}

static inline uint32_t variable_at(const struct m *m, uint16_t client, const struct expr_op *op)
{
    return (op->code == EX_SHARED ? first_shared(m, client) : m->p->clients[client].first_var) + op->arg;
}

static bool is_variable(const struct expr_op *op) { return op->code == EX_SHARED || op->code == EX_VAR; }

static struct value variable(const struct m *m, uint16_t client, const struct expr_op *op)
{
    const struct var_state *var = &m->vars[variable_at(m, client, op)];
    if (op->code == EX_VAR_TOKEN)
        return value_token(var->token);
    if (op->code == EX_VAR_VERSION)
        return value_int(var->version);
    return (struct value){var->v, var->tag};
}

struct value client_identity(const struct m *m, uint16_t client)
{
    uint16_t process = client_process(m, client);
    name_id identity = m->p->identity[process];
    return identity != NONE16 ? value_text(identity) : value_name(process_name(m, process));
}

static struct value server_now(const struct m *m, const struct expr_scope *scope, const struct expr_op *op)
{
    ns now = m->fixed_now != NULL
                 ? *m->fixed_now
                 : thread_clock(m->s, m->p->services[m->p->tables[op->arg].service].thread, CLOCK_WALL);
    return value_ns(now + (scope == NULL ? 0 : scope->ahead));
}

APART static struct value column_without_progress(const struct m *m, uint32_t first_cell, uint32_t column)
{
    const uint32_t cell = first_cell + column;
    if (m->p->columns[m->p->tables[table_of_cell(m->p, (uint16_t)cell)].first_column + column].marks_progress)
        return (struct value){m->p->cells[cell].v, m->p->cells[cell].tag};
    return (struct value){m->cells[cell].v, m->cells[cell].tag};
}

/* A column or a capture: only a statement on its server has them. */
static struct value of_statement(const struct m *m, const struct expr_scope *scope, const struct expr_op *op)
{
    ASSERT(scope != NULL);
    if (op->code == EX_COLUMN && scope->without_progress)
        return column_without_progress(m, scope->first_cell, op->arg);
    if (op->code == EX_COLUMN && !scope->after) {
        const struct cell_state *cell = &m->cells[scope->first_cell + op->arg];
        return (struct value){cell->v, cell->tag};
    }
    const struct cell_value *c = op->code == EX_COLUMN ? carried_row(m, scope->call) : captured(m, scope->call);
    return (struct value){c[op->arg].v, c[op->arg].tag};
}

/* Ten digits, in no order, so that it cannot serve as a fencing token. No stride shares a factor with the range.
 * Where no order is asked for, a search counts instead: its rounds then move by equal steps. */
static struct value next_unique(struct m *m)
{
    const uint64_t least = UNIQUE_LEAST, range = 9 * least;
    const uint64_t strides[UNIQUE_ORDERS] = {3437694103, 1000003, range - 1000003};
    const uint64_t stride = m->p->flow && m->p->flow->opaque ? 1 : strides[m->p->unique_order];
    m->state->uniques++;
    return value_int((int64_t)(least + m->state->uniques * stride % range));
}

APART static struct value rare_operand(struct m *m, uint16_t client, const struct expr_op *op)
{
    switch (op->code) {
    case EX_ME: return client_identity(m, client);
    case EX_CLOCK: {
        const ns reading = thread_clock(m->s, client_thread(m, client), (enum clock_kind)op->arg);
        return value_ns(RARELY(m->p->hides_lags) ? reading - reading % 1000 : reading);
    }
    case EX_UNIQUE: return next_unique(m);
    case EX_RANDOM: return value_ns(draw_next(m, client, op->arg));
    case EX_REGISTER:
    case EX_REPLICA:
    case EX_CELL:
        return op->code == EX_CELL && op->tag == 0 ? (struct value){m->cells[op->arg].v, m->cells[op->arg].tag}
                                                   : query_datum(m->s, op);
    case EX_VISIBLE: return (struct value){visible_copy(m, op->arg)->v, visible_copy(m, op->arg)->tag};
    case EX_IS_UP: return (struct value){visible_status(m, op), TAG_BOOL};
    case EX_MARK: return query_mark(m->s, op->arg);
    case EX_LOCK_TOKEN: return query_token(m->s, op->arg);
    case EX_JOB:
        return (struct value){query_job(m->s, op->arg, (enum job_phase)(op->imm & 0xff),
                                        op->imm >> 8 ? (uint16_t)((op->imm >> 8) - 1) : NONE16),
                              TAG_BOOL};
    case EX_FACT: return (struct value){own_fact(m->s, op->arg), TAG_BOOL};
    case EX_HOLDS: return (struct value){query_holds(m->s, op->arg, (uint16_t)op->imm), TAG_BOOL};
    case EX_BELIEVES: return (struct value){query_believes(m->s, op->arg, (uint16_t)op->imm), TAG_BOOL};
    default: return variable(m, client, op);
    }
}

static struct value operand(struct m *m, uint16_t client, const struct expr_scope *scope, const struct expr_op *op)
{
    if (op->code == EX_CONST)
        return (struct value){op->imm, op->tag};
    if (op->code == EX_VAR)
        return variable(m, client, op);
    if (op->code == EX_COLUMN || op->code == EX_CAPTURE)
        return of_statement(m, scope, op);
    return op->code == EX_NOW ? server_now(m, scope, op) : rare_operand(m, client, op);
}

static bool gives_none(const struct expr_op *op, struct value a, struct value b)
{
    return op->code != EX_AND && op->code != EX_OR && (a.tag == TAG_NONE || b.tag == TAG_NONE);
}

COLD void keep_bad_values(struct m *m, struct bad_values bad)
{
    bad.step = 1 + sim_steps(m->s);
    if (sim_fail_code(m->s) == 0)
        scratch_of(m->s)->bad = bad;
}

/* The last op of an operator's left side. NONE32: its right side is more than arithmetic. */
static uint32_t left_side(const struct model_plan *p, uint32_t at)
{
    for (uint32_t missing = 1; missing > 0;) {
        ASSERT(at > 1);
        const struct expr_op *op = &p->exprs[--at];
        if (is_scan_op(op) || op[1].code == EX_AND || op[1].code == EX_OR)
            return NONE32;
        if (is_operand(op))
            missing--;
        else if (!is_unary(op))
            missing++;
    }
    return at - 1;
}

COLD static void keep_sides(struct m *m, const struct expr_op *op, struct value a, struct value b)
{
    uint32_t at = (uint32_t)(op - m->p->exprs);
    keep_bad_values(m, (struct bad_values){.value = {a, b}, .op = {left_side(m->p, at), at - 1}});
}

/* A rule reads values before they are written, so there a sum with `none` is `none`, as it is in a scan. */
static const struct expr_scope of_rule = {0};

/* Before an op. Where one side decides an `and` or an `or`, it does not matter how near the other came. */
static void keep_deciding_margins(struct gauge *g, const struct expr_op *op, const struct value *stack, uint32_t *noted,
                                  uint32_t n)
{
    noted[n] = g->n;
    if ((op->code != EX_AND && op->code != EX_OR) || stack[n - 2].tag != TAG_BOOL || stack[n - 1].tag != TAG_BOOL)
        return;
    const bool left_decides = stack[n - 2].v == (op->code == EX_OR);
    const bool right_decides = stack[n - 1].v == (op->code == EX_OR);
    const uint32_t left = noted[n - 2], right = noted[n - 1];
    if (right_decides && g->prefers_right && g->n <= g->max) {
        memmove(g->row + left, g->row + right, (g->n - right) * sizeof *g->row);
        g->n -= right - left;
    } else if (left_decides) {
        g->n = right;
    } else if (right_decides && right == g->n) {
        g->n = left;
    }
}

/* An op has no result, which would have been the top of the stack. If that op lies in the right side of an `and` or
 * `or` whose left side decides, this returns the `and` or `or`, with a stack that is ready for it. Otherwise NULL. */
APART static const struct expr_op *skip_decided_side(const struct expr_op *op, struct value *stack, uint32_t *n,
                                                     struct scan *scan)
{
    uint32_t depth = *n, valid = *n - 1; /* the values from `valid` on depend on that op, or come after it */
    for (op++; op->code != EX_END; op++) {
        if (op->code == EX_SCAN) {
            op += op->imm;
            depth++;
        } else if (is_operand(op) || op->code == EX_SCAN_COLUMN) {
            depth++;
        } else if (!is_unary(op)) {
            const struct value left = depth - 2 < valid ? stack[depth - 2] : value_none();
            if ((op->code == EX_AND || op->code == EX_OR) && left.tag == TAG_BOOL && left.v == (op->code == EX_OR)) {
                stack[depth - 1] = left;
                *n = depth;
                return op;
            }
            if (op->code == EX_SCAN_END)
                scan->depth--;
            depth--;
            if (valid >= depth)
                valid = depth - 1;
        }
    }
    return NULL;
}

/* The same as scan_step(), but it skips a search of a table that cannot change the result. A polling worker would
 * otherwise repeat those of its `where` for every finished row. */
APART static const struct expr_op *scan_if_needed(const struct m *m, struct scan *scan, const struct expr_op *op,
                                                  struct value *stack, uint32_t *n)
{
    const bool begins_scan = op->code == EX_SCAN;
    bool has_false = false;
    for (uint32_t i = 0; i < *n && (begins_scan || op->code == EX_CELL_AT); i++)
        has_false |= stack[i].tag == TAG_BOOL && stack[i].v == 0;
    if (!has_false)
        return scan_step(m, scan, op, stack, n);
    struct scan skipped = *scan;
    uint32_t depth = *n + begins_scan;
    const struct expr_op *decided = skip_decided_side(begins_scan ? op + op->imm : op, stack, &depth, &skipped);
    if (decided == NULL)
        return scan_step(m, scan, op, stack, n);
    *scan = skipped;
    scan->begun = true;
    *n = depth;
    return decided - 1;
}

static const struct var_state *entries_of(const struct m *m, uint16_t client, const struct expr_op *op)
{
    if (RARELY(client == NONE16))
        return visible_copy(m, op->code == EX_ENTRY ? op->arg : op[-1].arg);
    if (op->code == EX_ENTRY)
        return &m->vars[variable_at(m, client, &(struct expr_op){.code = (uint16_t)op->tag, .arg = op->arg})];
    return &m->vars[variable_at(m, client, op - 1)];
}

/* Runs an op on an indexed variable, at a stack whose top is *top. `counted` is the entry that a `where` looks at.
 * Returns the op after which to go on; NULL: it has failed. */
static const struct expr_op *entry_step(const struct m *m, uint16_t client, const struct expr_op *op, struct value *top,
                                        uint32_t *counted, enum model_failure *failure)
{
    if (op->code == EX_ENTRY) {
        if (client == NONE16 && top->tag == TAG_NONE) { /* a rule may look before the index is set */
            top[-1] = value_none();
            return op;
        }
        *failure = FAIL_INDEX;
        return entry_get(m, entries_of(m, client, op), top[0], &top[-1]) ? op : NULL;
    }
    if (op->code == EX_VALUE) {
        const struct var_state *entry = &entries_of(m, client, op)[*counted];
        *top = op->arg == 1 ? entry_index(entry) : (struct value){entry->v, entry->tag};
        return op;
    }
    if (op->code == EX_COUNT) {
        const uint32_t n = entry_count(m, entries_of(m, client, op));
        *top = value_int(op->imm == 0 ? n : 0);
        if (op->imm > 0) /* a plain count may stand inside the `where` of another */
            *counted = 0;
        return n == 0 ? op + op->imm : op;
    }
    const struct expr_op *count = op - op->imm;
    *failure = FAIL_TYPE;
    if (top->tag != TAG_BOOL)
        return NULL;
    top[-1].v += top->v;
    if (op->imm == 0)
        return op;
    return ++*counted < entry_count(m, entries_of(m, client, count)) ? count : op;
}

static inline bool evaluate(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t first_op,
                            struct expr_tracer *tracer, struct value *out, enum model_failure *failure)
{
    struct value stack[EXPR_STACK];
    struct scan scan = {.depth = 0};
    struct gauge *gauge = sim_head(m->s)->gauging.gauge;
    uint32_t counted = 0;
    uint32_t n = 0, noted[EXPR_STACK + 1]; /* the gauge's margins before each value was worked out */
    for (const struct expr_op *op = &m->p->exprs[first_op]; op->code != EX_END; op++) {
        struct value left = value_none(), right = value_none();
        if (tracer != NULL)
            tracer->before(tracer, op, stack, n, counted);
        if (RARELY(gauge != NULL))
            keep_deciding_margins(gauge, op, stack, noted, n);
        if (is_operand(op)) {
            ASSERT(n < EXPR_STACK);
            stack[n++] = operand(m, client, scope, op);
            continue;
        }
        if (is_scan_op(op)) {
            *failure = FAIL_TYPE;
            uint32_t depth = n; /* so that n can stay in a register */
            const bool is_statement = scope != NULL && scope != &of_rule;
            const bool may_skip = is_statement && tracer == NULL && (gauge == NULL || !gauge->prefers_right);
            op = may_skip ? scan_if_needed(m, &scan, op, stack, &depth) : scan_step(m, &scan, op, stack, &depth);
            n = depth;
            if (op == NULL)
                return false;
            continue;
        }
        const bool has_sides = !is_unary(op) && !is_entry_op(op); /* which an error names */
        if (is_entry_op(op)) {
            const struct expr_op *next = entry_step(m, client, op, &stack[n - 1], &counted, failure);
            if (!is_unary(op))
                n--;
            if (next != NULL) {
                op = next;
                continue;
            }
        } else if (is_unary(op)) {
            ASSERT(n >= 1);
            *failure = FAIL_TYPE;
            if (op->code == EX_MONOTONIC ? visible_never_decreases(m, op, &stack[n - 1])
                                         : unary(op->code, &stack[n - 1], failure))
                continue;
        } else {
            ASSERT(n >= 2);
            right = stack[--n];
            left = stack[n - 1];
            if (binary(m, op, left, right, &stack[n - 1], failure))
                continue;
            if ((scan.begun || scope == &of_rule) && gives_none(op, left, right)) {
                stack[n - 1] = value_none();
                continue;
            }
        }
        uint32_t depth = n;
        const struct expr_op *decided = skip_decided_side(op, stack, &depth, &scan);
        if (decided == NULL) {
            if (has_sides)
                keep_sides(m, op, left, right);
            return false;
        }
        n = depth;
        op = decided - 1;
    }
    ASSERT(n == 1);
    *out = stack[0];
    return true;
}

APART FLAT static bool run_ops(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t first_op,
                               struct value *out, enum model_failure *failure)
{
    return evaluate(m, client, scope, first_op, NULL, out, failure);
}

void expr_force(const struct expr_op *op, struct value sides[2], bool result)
{
    sides[0] = value_int(0);
    if (op->code == EX_EQ || op->code == EX_NE)
        sides[1] = value_int(result == (op->code == EX_EQ) ? 0 : 1);
    else
        sides[1] = value_int(result == (op->code == EX_LT || op->code == EX_LE) ? 1 : -1);
}

APART bool expr_run_traced(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t first_op,
                           struct expr_tracer *tracer, struct value *out, enum model_failure *failure)
{
    return evaluate(m, client, scope, first_op, tracer, out, failure);
}

COLD bool expr_trace(struct m *m, uint32_t first_op, struct expr_tracer *tracer)
{
    struct value v;
    enum model_failure failure;
    return expr_run_traced(m, NONE16, &of_rule, first_op, tracer, &v, &failure) && v.v != 0;
}

/* Most expressions are one operand. */
static bool run(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t first_op, struct value *out,
                enum model_failure *failure)
{
    const struct expr_op *op = &m->p->exprs[first_op];
    if (op[1].code != EX_END || !is_operand(op))
        return run_ops(m, client, scope, first_op, out, failure);
    *out = operand(m, client, scope, op);
    return true;
}

bool expr_run(struct m *m, uint16_t client, uint32_t first_op, struct value *out, enum model_failure *failure)
{
    return run(m, client, NULL, first_op, out, failure);
}

FLAT bool expr_on_server(struct m *m, const struct expr_scope *scope, uint32_t first_op, struct value *out,
                         enum model_failure *failure)
{
    return run(m, NONE16, scope, first_op, out, failure);
}

bool expr_of_rule(struct m *m, uint32_t first_op, struct value *out, enum model_failure *failure)
{
    return run(m, NONE16, &of_rule, first_op, out, failure);
}

static bool is_plain(const struct expr_op *op) { return op->code == EX_CONST || is_variable(op); }

static struct value plain_value(const struct m *m, uint16_t client, const struct expr_op *op)
{
    return op->code == EX_CONST ? (struct value){op->imm, op->tag} : variable(m, client, op);
}

static bool is_binary(const struct expr_op *op)
{
    return (op->code >= EX_ADD && op->code <= EX_OR) || op->code == EX_MUL || op->code == EX_DIV ||
           (op->code >= EX_REMAINDER && op->code <= EX_ENTRY);
}

/* Most expressions of programs have only variables, constants and binary operators. This evaluates those with the top
 * of the stack in registers, and changes nothing. False: the expression is another one or an error, and needs run(). */
static bool run_plain(const struct m *m, uint16_t client, const struct expr_op *op, struct value *out)
{
    struct value below[EXPR_STACK];
    enum model_failure failure;
    uint32_t n = 0;
    if (!is_plain(op))
        return false;
    struct value top = plain_value(m, client, op);
    for (op++; op->code != EX_END; op++) {
        struct value left = top, right = top;
        if (is_plain(op) && is_binary(op + 1)) {
            right = plain_value(m, client, op++);
        } else if (is_plain(op)) {
            ASSERT(n < EXPR_STACK);
            below[n++] = top;
            top = plain_value(m, client, op);
            continue;
        } else if (is_binary(op)) {
            ASSERT(n >= 1);
            left = below[--n];
        } else if (op->code == EX_COUNT && op->imm == 0) {
            top = value_int(entry_count(m, entries_of(m, client, op)));
            continue;
        } else {
            return false;
        }
        if (RARELY(op->code == EX_ENTRY)) {
            if (!entry_get(m, entries_of(m, client, op), right, &top))
                return false;
        } else if (!binary(m, op, left, right, &top, &failure)) {
            return false;
        }
    }
    *out = top;
    return true;
}

APART FLAT static bool run_or_fail(struct m *m, uint16_t client, uint32_t expr, uint32_t line, struct value *out)
{
    enum model_failure failure;
    if (round_is_idle(m, client) ? round_evaluate(m, client, NULL, expr, out, &failure)
                                 : expr_run(m, client, expr, out, &failure))
        return true;
    sim_fail(m->s, (int32_t)failure, failing_line(m, client, line));
    return false;
}

FLAT bool expr_value(struct m *m, uint16_t client, uint32_t expr, uint32_t line, struct value *out)
{
    const struct expr_op *op = &m->p->exprs[expr];
    if (RARELY(m->skips_polls))
        return run_or_fail(m, client, expr, line, out);
    if (op[1].code == EX_END && is_plain(op)) {
        *out = plain_value(m, client, op);
        return true;
    }
    if (sim_head(m->s)->gauging.gauge == NULL && run_plain(m, client, op, out))
        return true;
    return run_or_fail(m, client, expr, line, out);
}

uint32_t expr_based(const struct m *m, uint16_t client, uint32_t expr, uint32_t source)
{
    uint32_t oldest = 0;
    for (const struct expr_op *op = &m->p->exprs[expr]; op->code != EX_END; op++) {
        if (!is_variable(op) && op->code != EX_VAR_TOKEN && op->code != EX_VAR_VERSION)
            continue;
        uint32_t var = variable_at(m, client, op);
        uint32_t based = based_of(m, var)[source];
        if (based && !(based & BASED_BY_CHOICE) && (!oldest || based < oldest))
            oldest = based;
    }
    return oldest;
}

uint32_t expr_depends(const struct m *m, uint16_t client, uint32_t expr, uint32_t source)
{
    uint32_t latest = 0;
    for (; expr != NONE32 && m->p->exprs[expr].code != EX_END; expr++) {
        const struct expr_op *op = &m->p->exprs[expr];
        bool looks = is_variable(op) || op->code == EX_VAR_VERSION;
        uint32_t based = looks ? based_of(m, variable_at(m, client, op))[source] & ~BASED_BY_CHOICE : 0;
        latest = based > latest ? based : latest;
    }
    return latest;
}

uint64_t expr_sources(const struct m *m, uint16_t client, uint32_t expr)
{
    uint64_t sources = 0;
    const uint32_t n = n_sources(m->p);
    if (m->p->clients[client].background)
        return 0;
    for (; expr != NONE32 && m->p->exprs[expr].code != EX_END; expr++) {
        const struct expr_op *op = &m->p->exprs[expr];
        if (!is_variable(op) && op->code != EX_VAR_TOKEN && op->code != EX_VAR_VERSION)
            continue;
        const uint32_t *based = based_of(m, variable_at(m, client, op));
        for (uint32_t i = 0; i < n; i++)
            sources |= (uint64_t)(based[i] != 0) << i % 64;
    }
    return sources;
}

uint64_t step_sources(const struct m *m, uint16_t client, const struct instr *k)
{
    uint64_t sources = expr_sources(m, client, k->expr);
    while (k->condition != 0) {
        k -= k->condition;
        sources |= expr_sources(m, client, k->expr);
    }
    return sources;
}

uint32_t expr_looked(const struct m *m, uint16_t client, const struct instr *k, uint32_t source)
{
    uint32_t latest = expr_depends(m, client, k->expr, source);
    while (k->condition != 0) {
        k -= k->condition;
        ASSERT(step_is(k, TESTS));
        uint32_t based = expr_depends(m, client, k->expr, source);
        latest = based > latest ? based : latest;
    }
    return latest;
}

static uint8_t op_origin(const struct m *m, uint16_t client, const struct expr_op *op)
{
    if (op->code == EX_RANDOM)
        return ORIGIN_ATTEMPT;
    if (!is_variable(op) && op->code != EX_VAR_TOKEN)
        return op->code == EX_ME || op->code == EX_CLOCK || op->code == EX_NOW || op->code == EX_UNIQUE ? ORIGIN_ATTEMPT
                                                                                                        : ORIGIN_PLAIN;
    const struct var_state *var = &m->vars[variable_at(m, client, op)];
    if (is_variable(op) || var->origin != ORIGIN_PLAIN)
        return var->origin;
    return var->resource != 0 && var->resource <= RESOURCES_MAX ? (uint8_t)var->resource : ORIGIN_ATTEMPT;
}

uint8_t expr_origin(const struct m *m, uint16_t client, uint32_t expr)
{
    const struct expr_op *op = &m->p->exprs[expr];
    if (op[1].code == EX_END)
        return op_origin(m, client, op);
    for (; op->code != EX_END; op++)
        if (op_origin(m, client, op) != ORIGIN_PLAIN)
            return ORIGIN_ATTEMPT;
    return ORIGIN_PLAIN;
}

bool expr_eval(struct sim *s, uint16_t client, uint32_t first_op, struct value *out, enum model_failure *failure)
{
    struct m m = m_open(s);
    return expr_run(&m, client, first_op, out, failure);
}
