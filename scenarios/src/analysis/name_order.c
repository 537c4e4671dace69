/* SPDX-License-Identifier: MIT
 *
 * name_order.c - see name_order.h. This is a taint analysis: it finds the places that may hold the name of a node,
 * until no place is added. Several places may share a bit, which only makes the analysis more cautious.
 *
 * A name may be copied, compared for equality, and used as a key, an index or an address. The operators and steps that
 * do no more than that are listed here. Any other counts as ordering the nodes.
 */
#include "scenarios/src/analysis/name_order.h"

#include <string.h>

#include "model/program/access.h"
#include "model/program/broadcast.h"
#include "model/program/graph.h"
#include "model/queries/expr.h"
#include "model/tables/statement.h"
#include "scenarios/src/runner/flow.h"

enum { PLACE_WORDS = 16 };
struct places {
    uint64_t word[PLACE_WORDS];
};

struct taint {
    const struct model_plan *p;
    /* The places that may hold a name. `keys` has a bit for each table. */
    struct tainted {
        struct places variables, shared, fields, registers, columns, keys;
    } in;
    bool jobs_are_names;
    bool orders; /* the result */
    /* Where the current expression stands. */
    uint32_t first_variable, table;
    struct places captures;
};

static bool has(const struct places *set, uint32_t i) { return set->word[i / 64 % PLACE_WORDS] >> i % 64 & 1; }

static void taint_if(bool is_name, struct places *set, uint32_t i)
{
    set->word[i / 64 % PLACE_WORDS] |= (uint64_t)is_name << i % 64;
}

static bool column_has_names(const struct taint *t, uint32_t table, uint32_t column)
{
    return has(&t->in.columns, t->p->tables[table].first_column + column);
}

static uint32_t column_of_cell(const struct model_plan *p, uint32_t cell)
{
    const struct table_plan *table = &p->tables[table_of_cell(p, cell)];
    return table->first_column + (cell - table->first_cell) % table->columns;
}

/* Whether the text is the name or identity of a node, or has such a name as a part. */
static bool mentions_node(const struct model_plan *p, name_id name)
{
    const char *const *texts = p->sim->names->text;
    for (const char *part = texts[name]; *part != '\0'; part += *part != '\0') {
        const size_t n = strcspn(part, NAME_SEPARATORS);
        for (uint32_t i = 0; i < p->sim->n_processes; i++) {
            const char *node = texts[p->sim->processes[i].name];
            if (strncmp(part, node, n) == 0 && node[n] == '\0' && is_worker(p, i))
                return true;
        }
        part += n;
    }
    return node_with_name(p, value_name(name)) != NONE16;
}

static bool value_is_name(const struct model_plan *p, uint64_t tag, int64_t v)
{
    return (tag == TAG_NAME || tag == TAG_TEXT) && mentions_node(p, (name_id)v);
}

/* --- expressions -------------------------------------------------------------------------------------------------- */

/* Whether the op's result may be a name. `left` and `right` say so of its operands, and `scanned` has the tables of the
 * scans around it. */
static bool follow_op(struct taint *t, const struct expr_op *op, bool left, bool right, const uint16_t *scanned)
{
    switch (op->code) {
    case EX_ME: return true;
    case EX_CONST: return value_is_name(t->p, op->tag, op->imm);
    case EX_VAR: return has(&t->in.variables, t->first_variable + op->arg);
    case EX_SHARED: return has(&t->in.shared, op->arg);
    case EX_VISIBLE: return has(&t->in.shared, t->p->visible[op->arg].variable);
    case EX_REGISTER: return has(&t->in.registers, op->arg);
    case EX_CAPTURE: return has(&t->captures, op->arg);
    case EX_CELL: return has(&t->in.columns, column_of_cell(t->p, op->arg));
    case EX_COLUMN: return column_has_names(t, t->table, op->arg);
    case EX_SCAN_COLUMN: return column_has_names(t, scanned[op->imm], op->arg);
    case EX_CELL_AT: return column_has_names(t, op->arg, (uint32_t)op->imm);
    case EX_ENTRY: return left;
    case EX_VALUE:
        return left || op->arg == 1; /* the index of an entry */
    /* To compare a name with anything else is an error, whichever name it is. */
    case EX_LT:
    case EX_LE:
    case EX_GT:
    case EX_GE: t->orders |= left && right; return false;
    /* These compare for equality, count, or take no name at all. */
    case EX_EQ:
    case EX_NE:
    case EX_COUNT:
    case EX_WHERE:
    case EX_SCAN:
    case EX_SCAN_END:
    case EX_NOT:
    case EX_AND:
    case EX_OR:
    case EX_NEG:
    case EX_ADD:
    case EX_SUB:
    case EX_MUL:
    case EX_DIV:
    case EX_REMAINDER:
    case EX_MIN:
    case EX_MAX:
    /* These give a number, a time, a truth value or the name of a replica. */
    case EX_VAR_TOKEN:
    case EX_VAR_VERSION:
    case EX_CLOCK:
    case EX_NOW:
    case EX_RANDOM:
    case EX_UNIQUE:
    case EX_MARK:
    case EX_LOCK_TOKEN:
    case EX_HOLDS:
    case EX_BELIEVES:
    case EX_JOB:
    case EX_FACT:
    case EX_IS_UP:
    case EX_REPLICA: return false;
    case EX_MONOTONIC: t->orders |= left; return false;
    default: t->orders = true; return true;
    }
}

static bool may_be_name(struct taint *t, uint32_t expr)
{
    bool stack[EXPR_STACK + 2] = {false};
    uint16_t scanned[SCANS_MAX] = {0};
    uint32_t n = 0, depth = 0;
    for (; expr != NONE32 && t->p->exprs[expr].code != EX_END; expr++) {
        const struct expr_op *op = &t->p->exprs[expr];
        ASSERT(expr_operands(op) <= n && n <= EXPR_STACK);
        if (op->code == EX_SCAN) {
            ASSERT(depth < SCANS_MAX);
            scanned[depth++] = op->arg;
        }
        depth -= op->code == EX_SCAN_END;
        n -= expr_operands(op);
        stack[n] = follow_op(t, op, stack[n], stack[n + 1], scanned);
        n++;
    }
    return stack[0];
}

/* --- statements --------------------------------------------------------------------------------------------------- */

/* Whether it takes the first of the rows that match, or all of them in turn. */
static bool step_searches_rows(const struct model_plan *p, const struct instr *k)
{
    if (!step_is(k, ON_ROW) || k->op == OP_INSERT || step_is_script(p, k))
        return false;
    const struct statement_plan *s = &p->statements[k->statement];
    return k->row == NONE16 && k->job_var == NONE16 && s->key == NONE32 && s->value == NONE32;
}

/* Whether no two rows can have the same value in this column, because only `next` fills it. */
static bool is_sequence(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct table_plan *of = &p->tables[table];
    for (uint32_t row = of->first_row; row < (uint32_t)of->first_row + of->rows; row++)
        if (p->rows[row].listed)
            return false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (!step_writes_rows(k) || k->table != table || step_is_script(p, k))
            continue;
        const struct statement_plan *s = &p->statements[k->statement];
        const uint32_t expr = statement_sets(p, k, column);
        const bool is_next = expr != NONE32 && p->exprs[expr].code == EX_CAPTURE && p->exprs[expr].arg == s->next &&
                             p->exprs[expr + 1].code == EX_END;
        if (k->op == OP_INSERT ? !is_next : expr != NONE32)
            return false;
    }
    return true;
}

/* A search goes by its `by` column, and then by the rows' keys. */
static bool search_orders_names(const struct taint *t, const struct instr *k)
{
    const struct statement_plan *s = &t->p->statements[k->statement];
    if (s->by != NONE16 && column_has_names(t, k->table, s->by))
        return true;
    return has(&t->in.keys, k->table) && (s->by == NONE16 || !is_sequence(t->p, k->table, s->by));
}

static void follow_statement(struct taint *t, const struct instr *k)
{
    const struct statement_plan *s = &t->p->statements[k->statement];
    const struct var_span row = step_sets(t->p, k);
    const uint32_t first = t->first_variable + row.first;
    t->table = k->table;
    t->captures = (struct places){{0}};
    for (uint32_t i = 0; i < s->captures.n; i++)
        taint_if(may_be_name(t, t->p->captures[s->captures.first + i]), &t->captures, i);
    for (uint32_t i = s->sets.first; i < s->sets.first + s->sets.n; i++)
        taint_if(may_be_name(t, t->p->sets[i].expr), &t->in.columns,
                 t->p->tables[k->table].first_column + t->p->sets[i].column);
    taint_if(may_be_name(t, s->key) && k->op == OP_INSERT, &t->in.keys, k->table);
    (void)may_be_name(t, s->where);
    const bool value_is_a_name = may_be_name(t, s->value);
    if (row.n > 0)
        taint_if(step_gives_row(t->p, k) ? has(&t->in.keys, k->table) : value_is_a_name, &t->in.variables, first);
    for (uint32_t i = 1; i < row.n; i++)
        taint_if(column_has_names(t, k->table, i - 1), &t->in.variables, first + i);
    t->orders |= step_searches_rows(t->p, k) && search_orders_names(t, k);
}

/* --- steps -------------------------------------------------------------------------------------------------------- */

static void taint_results(struct taint *t, const struct instr *k, bool is_name)
{
    const struct var_span set = step_sets(t->p, k);
    for (uint32_t i = set.first; i < set.first + set.n; i++)
        if (set.shared)
            taint_if(is_name, &t->in.shared, i);
        else
            taint_if(is_name, &t->in.variables, t->first_variable + i);
}

static void follow_register(struct taint *t, const struct instr *k)
{
    const struct ids registers = step_registers(t->p, k);
    for (uint32_t i = registers.first; i < registers.first + registers.n; i++) {
        taint_if(may_be_name(t, k->expr), &t->in.registers, i);
        taint_results(t, k, has(&t->in.registers, i));
    }
}

static void follow_message(struct taint *t, const struct instr *k)
{
    const struct var_span message = step_sets(t->p, k);
    const struct send_plan *send = k->op == OP_SEND ? &t->p->sends[instr_send(k)] : NULL;
    for (uint32_t i = 0; send != NULL && i < send->n; i++)
        taint_if(may_be_name(t, send->field[i].expr), &t->in.fields, send->field[i].number);
    for (uint32_t i = 0; i < message.n; i++)
        taint_if(i < MESSAGE_FIRST_FIELD || has(&t->in.fields, i - MESSAGE_FIRST_FIELD), &t->in.variables,
                 t->first_variable + message.first + i);
}

static void follow_step(struct taint *t, const struct instr *k)
{
    for (uint32_t i = 0; step_expr(t->p, k, i) != NONE32; i++)
        (void)may_be_name(t, step_expr(t->p, k, i));
    switch (k->op) {
    case OP_LET:
    case OP_SHARE:
    case OP_SET_ENTRY: taint_results(t, k, may_be_name(t, k->expr)); break;
    case OP_NEXT_OTHER: taint_results(t, k, true); break;
    case OP_CLAIM:
    case OP_FOR_NEXT: taint_results(t, k, t->jobs_are_names); break;
    case OP_READ:
    case OP_WRITE:
    case OP_DELETE: follow_register(t, k); break;
    case OP_GET:
    case OP_UPDATE:
    case OP_INSERT:
    case OP_ERASE: follow_statement(t, k); break;
    case OP_SEND:
    case OP_RECEIVE: follow_message(t, k); break;
    /* These put no name into another place. At most they use one as an address, or compare it for equality. */
    // clang-format off
    case OP_CLEAR: case OP_REQUIRE: case OP_JUMP: case OP_UNLESS: case OP_LOOP_INIT: case OP_LOOP_NEXT:
    case OP_FOR_INIT: case OP_EVERY_INIT: case OP_EVERY_NEXT: case OP_RESUME: case OP_STOP: case OP_END: case OP_EXIT:
    case OP_WORK: case OP_WAIT: case OP_WAIT_UNTIL: case OP_EFFECT: case OP_PING: case OP_FENCE:
    case OP_ACQUIRE: case OP_KEEP: case OP_CHECK: case OP_RELEASE: case OP_FORCE_RELEASE: case OP_HOLD: case OP_RETURN:
    case OP_HEARTBEAT: case OP_COMPLETE: case OP_FAIL: case OP_ENQUEUE: case OP_REQUEUE: case OP_REAP:
    case OP_BEGIN: case OP_COMMIT: case OP_OPEN: case OP_KEEP_SESSION: case OP_CLOSE:
    case OP_PROMOTE: case OP_DEMOTE: case OP_ATTACH: case OP_CONFIGURE: case OP_POWER_OFF: case OP_CONNECT:
    case OP_DECIDE: case OP_EXPECT: case OP_LEAD: case OP_RESIGN: case OP_SAVE: case OP_SWITCH_OFF: break;
    // clang-format on
    default: t->orders = true;
    }
}

/* --- loops over the nodes ----------------------------------------------------------------------------------------- */

/* A `for peer in others`, from its OP_NEXT_OTHER up to `end`. */
struct loop {
    const struct model_plan *p;
    const struct instr *head, *end;
    const uint64_t *live; /* the variables that a later round may read, or the steps behind the loop */
};

static bool is_variable(const struct expr_op *op, struct var_span v)
{
    return op->code == (v.shared ? EX_SHARED : EX_VAR) && op->arg >= v.first && op->arg < v.first + v.n;
}

static bool is_peer(const struct loop *l, const struct expr_op *op)
{
    return op->code == EX_VAR && op->arg == l->head->job_var;
}

/* How often the step reads the variable, apart from its entry for the peer. */
static uint32_t count_reads_of_step(const struct loop *l, const struct instr *k, struct var_span v)
{
    uint32_t reads = 0;
    for (uint32_t i = 0; step_expr(l->p, k, i) != NONE32; i++)
        for (const struct expr_op *op = &l->p->exprs[step_expr(l->p, k, i)]; op->code != EX_END; op++)
            reads += is_variable(op, v) && !(is_peer(l, op + 1) && op[2].code == EX_ENTRY);
    return reads;
}

static uint32_t count_reads(const struct loop *l, struct var_span v)
{
    uint32_t reads = 0;
    for (const struct instr *k = l->head + 1; k < l->end; k++)
        reads += count_reads_of_step(l, k, v);
    return reads;
}

static uint32_t count_writes(const struct loop *l, struct var_span v)
{
    uint32_t writes = 0;
    for (const struct instr *k = l->head + 1; k < l->end; k++)
        writes += span_has(step_sets(l->p, k), (struct var_ref){v.first, v.shared});
    return writes;
}

/* As in `let n = n + votes[peer]`, or the same with `min` or `max`. */
static bool accumulates(const struct expr_op *expr, struct var_span v)
{
    const struct expr_op *op = expr + 1;
    uint32_t depth = 0; /* of the stack, above the variable */
    for (; op->code != EX_END && expr_operands(op) <= depth; op++)
        depth = depth + 1 - expr_operands(op);
    const bool commutes = op->code == EX_ADD || op->code == EX_MIN || op->code == EX_MAX;
    return is_variable(expr, v) && commutes && op[1].code == EX_END;
}

/* Whether the variable that this step sets ends with the same value in every order of the rounds. */
static bool sets_in_any_order(const struct loop *l, const struct instr *k)
{
    const struct var_span v = step_sets(l->p, k);
    if (k->op == OP_SET_ENTRY) {
        const struct expr_op *index = &l->p->exprs[k->name_expr];
        return is_peer(l, index) && index[1].code == EX_END && count_reads(l, v) == 0;
    }
    if (!step_is(k, ASSIGNS) || (!v.shared && v.first == l->head->job_var))
        return false;
    if (!v.shared && !(l->live[v.first / 64] >> v.first % 64 & 1))
        return true;
    if (count_writes(l, v) > 1)
        return false;
    if (expr_is_constant(l->p, k->expr))
        return count_reads(l, v) == 0;
    return accumulates(&l->p->exprs[k->expr], v) && count_reads(l, v) == 1;
}

static bool draws_a_value(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t i = 0; step_expr(p, k, i) != NONE32; i++)
        if (expr_has_op(p, step_expr(p, k, i), EX_UNIQUE) || expr_has_op(p, step_expr(p, k, i), EX_RANDOM))
            return true;
    return false;
}

/* Behind its loop, the variable has the last node. Several loops may use the same variable. */
static bool peer_is_read_elsewhere(const struct loop *l)
{
    const struct ids program = program_of_step(l->p, l->head);
    const struct var_span peer = step_sets(l->p, l->head);
    for (uint32_t pc = program.first; pc < program.first + program.n; pc++) {
        const struct instr *k = &l->p->code[pc];
        if (k->op == OP_NEXT_OTHER && k->job_var == peer.first)
            pc = k->jump - 1;
        else if (count_reads_of_step(l, k, peer) > 0)
            return true;
    }
    return false;
}

static bool rounds_commute(const struct loop *l)
{
    if (order_of_loop(l->p->code, l->p->exprs, (uint32_t)(l->head - l->p->code)) == LOOP_IN_TURN ||
        peer_is_read_elsewhere(l))
        return false;
    for (const struct instr *k = l->head + 1; k < l->end; k++)
        if (draws_a_value(l->p, k) || (step_sets(l->p, k).n > 0 && !sets_in_any_order(l, k)))
            return false;
    return true;
}

static bool all_loops_commute(const struct model_plan *p)
{
    struct arena arena = {0};
    struct flow flow = {0};
    bool commute = true;
    for (const struct instr *k = p->code; commute && k < p->code + p->n_code; k++) {
        if (k->op != OP_NEXT_OTHER)
            continue;
        if (flow.live == NULL)
            flow_find_live(&arena, p, &flow);
        commute = !arena.failed && rounds_commute(&(struct loop){p, k, &p->code[k->jump],
                                                                 &flow.live[(size_t)(k - p->code) * flow.live_words]});
    }
    arena_free(&arena);
    return commute;
}

/* --- the case ----------------------------------------------------------------------------------------------------- */

static void taint_first_values(struct taint *t)
{
    const struct model_plan *p = t->p;
    for (uint32_t i = 0; i < p->n_cells; i++)
        taint_if(value_is_name(p, p->cells[i].tag, p->cells[i].v), &t->in.columns, column_of_cell(p, i));
    for (uint32_t i = 0; i < p->n_rows; i++)
        taint_if(mentions_node(p, p->rows[i].key), &t->in.keys, p->rows[i].table);
    for (uint32_t i = 0; i < p->n_registers; i++)
        taint_if(value_is_name(p, p->registers[i].first_tag, p->registers[i].first), &t->in.registers, i);
    for (uint32_t i = 0; i < p->n_jobs; i++)
        t->jobs_are_names |= mentions_node(p, p->jobs[i].name);
}

static void follow_programs(struct taint *t)
{
    const struct model_plan *p = t->p;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        t->first_variable = p->clients[client].first_var;
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            follow_step(t, &p->code[pc]);
    }
}

static void follow_conditions(struct taint *t, const struct compiled *c)
{
    const struct model_plan *p = t->p;
    for (t->table = 0; t->table < p->n_tables; t->table++)
        (void)may_be_name(t, p->tables[t->table].alive);
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        (void)may_be_name(t, p->own_lines[i].expr);
    for (uint32_t i = 0; i < p->n_sometimes; i++)
        (void)may_be_name(t, p->sometimes[i].expr);
    for (uint32_t i = 0; i < c->n_expectations; i++)
        if (c->expectations[i].what == EXPECT_EXPR)
            (void)may_be_name(t, c->expectations[i].expr);
}

bool may_order_nodes(const struct compiled *c)
{
    struct taint t = {.p = &c->model};
    struct tainted before;
    taint_first_values(&t);
    do {
        before = t.in;
        follow_programs(&t);
    } while (!t.orders && memcmp(&before, &t.in, sizeof before) != 0);
    follow_conditions(&t, c);
    return t.orders || !all_loops_commute(t.p);
}
