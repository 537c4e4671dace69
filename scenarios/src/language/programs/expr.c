/* SPDX-License-Identifier: MIT
 *
 * expr.c - expressions: read by precedence, folded where constant, checked where a type is known,
 * and left as postfix code.
 *
 *     or  <  and  <  not  <  = != < <= > >=  <  + -  <  * / %
 *
 * What may stand in one depends on where it stands: variables in programs; registers and locks in
 * expectations; registers in `require`, which reads them first; clocks in programs; columns in statements.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/declarations/declarations.h"
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/programs/programs_part.h"
#include "scenarios/src/language/syntax/hints.h"

static const char *const type_names[] = {"a value",     "none",    "a number", "a duration", "a text",
                                         "a condition", "a grant", "a job",    "a batch",    "a row"};

const char *type_name(uint8_t type)
{
    ASSERT(type < sizeof type_names / sizeof *type_names);
    return type_names[type];
}

/* --- code -------------------------------------------------------------------------------------------- */

static struct expr expr_none(void) { return (struct expr){NONE32, TYPE_ANY, false, 0}; }

static struct expr push(struct compile *c, struct expr_op op, enum value_type type)
{
    struct expr e = {c->exprs.n, (uint8_t)type, op.code == EX_CONST, op.imm};
    *LIST_ADD(c->arena, &c->exprs) = op;
    if (++c->expr.stack > EXPR_STACK)
        complain(c, c->t, "this expression needs more than %d values at once; split it up", EXPR_STACK);
    return e;
}

void expr_apply(struct compile *c, struct expr_op op)
{
    *LIST_ADD(c->arena, &c->exprs) = op;
    if (!is_unary(&op))
        c->expr.stack--;
}

static struct expr push_const(struct compile *c, enum tag tag, int64_t v, enum value_type type)
{
    return push(c, (struct expr_op){EX_CONST, 0, (uint32_t)tag, v}, type);
}

static struct expr push_arg(struct compile *c, enum expr_code code, uint16_t arg, enum value_type type)
{
    return push(c, (struct expr_op){(uint16_t)code, arg, 0, 0}, type);
}

/* What is the client's: within a statement it is captured when that is sent, and goes with it. */
static struct expr push_client(struct compile *c, enum expr_code code, uint16_t arg, enum value_type type)
{
    if (!c->sql.is_open)
        return push_arg(c, code, arg, type);
    if (c->sql.leaves.n >= CAPTURES_MAX)
        complain(c, c->t, "a statement takes at most %u values from its client", CAPTURES_MAX);
    *LIST_ADD(c->arena, &c->sql.leaves) = (struct expr_op){(uint16_t)code, arg, 0, 0};
    return push_arg(c, EX_CAPTURE, (uint16_t)(c->sql.leaves.n - 1), type);
}

/* --- operators ------------------------------------------------------------------------------------------ */

static bool is_number(uint8_t type) { return type == TYPE_INT || type == TYPE_NS || type == TYPE_ANY; }

static enum value_type product_type(struct compile *c, const struct token *at, enum expr_code op, uint8_t a, uint8_t b)
{
    if (op == EX_REMAINDER && (a == TYPE_NS || b == TYPE_NS))
        complain(c, at, "'%%' takes two numbers, and no duration; divide first, as in now / 1s %% 60");
    if (!is_number(a) || !is_number(b) || (b == TYPE_NS && a == (op == EX_MUL ? TYPE_NS : TYPE_INT)))
        complain(c, at, "'%s' cannot be used between %s and %s", at->text, type_names[a], type_names[b]);
    if (b == TYPE_NS)
        return op == EX_MUL ? TYPE_NS : TYPE_INT;
    return b == TYPE_INT ? (enum value_type)a : TYPE_ANY;
}

/* The operator's types; complains if they cannot work together. */
static enum value_type check_types(struct compile *c, const struct token *at, enum expr_code op, struct expr a,
                                   struct expr b)
{
    bool known = a.type != TYPE_ANY && b.type != TYPE_ANY;
    if (op == EX_AND || op == EX_OR) {
        if ((a.type != TYPE_BOOL && a.type != TYPE_ANY) || (b.type != TYPE_BOOL && b.type != TYPE_ANY))
            complain(c, at, "'%s' joins comparisons; it cannot join %s and %s", at->text, type_names[a.type],
                     type_names[b.type]);
        return TYPE_BOOL;
    }
    bool arithmetic = op == EX_ADD || op == EX_SUB || op == EX_MIN || op == EX_MAX,
         none = a.type == TYPE_NONE || b.type == TYPE_NONE;
    if (!arithmetic && none)
        return TYPE_BOOL;
    bool ordered = op != EX_EQ && op != EX_NE;
    if ((ordered && (!is_number(a.type) || !is_number(b.type))) || (known && a.type != b.type))
        complain(c, at, "'%s' cannot be used between %s and %s", at->text, type_names[a.type], type_names[b.type]);
    if (!arithmetic)
        return TYPE_BOOL;
    return a.type == TYPE_ANY ? (enum value_type)b.type : (enum value_type)a.type;
}

static bool fold(enum expr_code op, int64_t a, int64_t b, int64_t *out)
{
    switch (op) {
    case EX_EQ: *out = a == b; return true;
    case EX_NE: *out = a != b; return true;
    case EX_LT: *out = a < b; return true;
    case EX_LE: *out = a <= b; return true;
    case EX_GT: *out = a > b; return true;
    case EX_GE: *out = a >= b; return true;
    case EX_AND: *out = a && b; return true;
    case EX_OR: *out = a || b; return true;
    case EX_MIN: *out = a < b ? a : b; return true;
    case EX_MAX: *out = a < b ? b : a; return true;
    default: return expr_calculate(op, a, b, out) == 0;
    }
}

static enum tag tag_of(enum value_type type)
{
    return type == TYPE_NS ? TAG_NS : type == TYPE_BOOL ? TAG_BOOL : TAG_INT;
}

static struct expr fold_binary(struct compile *c, const struct token *at, enum expr_code op, struct expr a,
                               struct expr b, enum value_type type)
{
    int64_t value = 0;
    bool fits = fold(op, a.value, b.value, &value) && (type != TYPE_NS || (value <= NS_MAX && value >= -NS_MAX));
    if (!fits && !c->expr.is_decided)
        complain(c, at, "this number is too large");
    if (fits && op == EX_DIV && value == 0 && a.value != 0 && at->origin == 0 && at[-1].kind == T_NUMBER &&
        at[-1].origin == 0 && at[1].kind == T_NUMBER && a.value == at[-1].value)
        warn_of_misreading(c, at, "numbers are whole, so this is 0; multiply first, as in ttl * 9 / 10");
    if (c->exprs.n < a.first + 2)
        return a;
    c->exprs.n = a.first;
    c->expr.stack -= 2;
    return push_const(c, tag_of(type), value, type);
}

/* Whether the side of a comparison that has these tokens is `me`, or the sender of a message. */
static bool names_node(const struct compile *c, const struct token *first, const struct token *last)
{
    if (first == last)
        return token_is(first, "me");
    uint32_t variable = first->kind == T_WORD ? variable_find(c, first->text) : NONE32;
    return first + 2 == last && token_is(last, "from") && variable != NONE32 &&
           c->body.vars.row[variable].type == TYPE_MESSAGE;
}

/* For text_warning.c. The comparison began at `first`, and has just been read. */
static void note_comparison(struct compile *c, const struct token *first, const struct token *at, struct expr a,
                            struct expr b)
{
    if (c->bad || c->checks == NULL || at->origin != 0 || at->sealed || a.constant == b.constant)
        return;
    const struct expr constant = a.constant ? a : b;
    const struct token *written = a.constant ? first : at + 1;
    bool with_node = a.constant ? names_node(c, at + 1, c->t - 1) : names_node(c, first, at - 1);
    if (with_node && constant.type == TYPE_INT)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(written),
                  "a node's name is never equal to a number; write the name, as in me = \"n1\"");
    if (constant.type != TYPE_TEXT)
        return;
    const char *text = name_text(c, (name_id)constant.value);
    *LIST_ADD(c->checks->arena, &c->checks->comparisons) = (struct text_comparison){
        token_place(written), arena_text(c->checks->arena, text, strlen(text)), with_node};
}

/* People take `now` for the time since the start of the run. The right side has just been read. */
static void warn_of_early_time(struct compile *c, const struct token *at, struct expr a, struct expr b)
{
    if (c->bad || c->checks == NULL || at->origin != 0 || a.constant == b.constant)
        return;
    const struct expr time = a.constant ? a : b;
    const uint32_t other = a.constant ? b.first : a.first, end = a.constant ? c->exprs.n : b.first;
    if (other + 1 == end && c->exprs.row[other].code == EX_NOW && time.type == TYPE_NS && time.value < WALL_START)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(at),
                  "`now` begins at 12h, so it is already past this time; for 30s after the start, write 12h30s");
}

static struct expr binary(struct compile *c, const struct token *at, enum expr_code op, struct expr a, struct expr b)
{
    if (c->bad)
        return a;
    bool product = op == EX_MUL || op == EX_DIV || op == EX_REMAINDER;
    enum value_type type = product ? product_type(c, at, op, a.type, b.type) : check_types(c, at, op, a, b);
    if (product && op != EX_MUL && b.constant && b.value == 0 && !c->expr.is_decided)
        complain(c, at, "division by zero");
    bool plain = (a.type == TYPE_INT || a.type == TYPE_NS || a.type == TYPE_BOOL) && a.type == b.type;
    if (!c->bad && a.constant && b.constant && (plain || product))
        return fold_binary(c, at, op, a, b, type);
    expr_apply(c, (struct expr_op){.code = (uint16_t)op});
    return (struct expr){a.first, (uint8_t)type, false, 0};
}

static struct expr unary(struct compile *c, const struct token *at, enum expr_code op, struct expr a)
{
    bool fits = op == EX_NOT ? a.type == TYPE_BOOL || a.type == TYPE_ANY : is_number(a.type);
    if (!fits)
        complain(c, at, "'%s' cannot be used before %s", at->text, type_names[a.type]);
    if (c->bad || (a.constant && op == EX_NEG && c->exprs.n == 0))
        return a;
    if (a.constant) { /* the constant is the last op */
        struct expr_op *last = &c->exprs.row[c->exprs.n - 1];
        if (op == EX_NEG && last->imm == INT64_MIN) {
            complain(c, at, "this number is too large");
            return a;
        }
        last->imm = op == EX_NEG ? -last->imm : !last->imm;
        a.value = last->imm;
        return a;
    }
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){(uint16_t)op, 0, 0, 0};
    return (struct expr){a.first, a.type, false, 0};
}

/* --- registers ----------------------------------------------------------------------------------------------- */

/* A store of which only keys are touched is no register itself. */
static void complain_keys(struct compile *c, const struct token *at, uint16_t store)
{
    for (uint32_t i = 0; i < c->registers.n; i++)
        if (c->registers.row[i].store == store)
            complain(c, at, "store '%.60s' has keys; name one, as in %.130s", name_text(c, c->stores.row[store].name),
                     name_text(c, c->registers.row[i].name));
}

/* An expectation makes no register: one that no program touches is a slip. */
static uint16_t register_known(struct compile *c, const struct token *at, uint16_t store, const char *key)
{
    char text[NAME_BYTES_MAX * 2 + 2];
    register_name(c, store, key, text, sizeof text);
    name_id name = name_known(c, text);
    if (name < c->register_of.n && c->register_of.row[name] != 0)
        return (uint16_t)(c->register_of.row[name] - 1);
    if (thing_elsewhere(c, text))
        return register_get(c, store, key);
    complain_thing_elsewhere(c, at, text);
    if (key == NULL)
        complain_keys(c, at, store);
    uint32_t n = diags_full(c->diags) ? 0 : c->registers.n;
    const char **words = arena_alloc(c->arena, (n + 1) * sizeof *words);
    for (uint32_t i = 0; words != NULL && i < n; i++)
        words[i] = name_text(c, c->registers.row[i].name);
    if (!c->bad && words != NULL)
        diag_unknown(c->diags, token_place(at), "key (no program uses it)", text, words, n);
    c->bad = true;
    return 0;
}

/* STORE[/KEY] */
static uint16_t take_store_key(struct compile *c, const char **key, uint8_t *replica)
{
    uint32_t index = take_store_on(c, replica);
    *key = NULL;
    bool divides = is_operator(c->t) && c->t[1].kind != T_WORD && (c->expr.in_expectation || c->expr.in_require);
    if (!divides && take_symbol(c, T_SLASH))
        *key = take_name(c, "a key after '/'")->text;
    return index == NONE32 ? NONE16 : symbol_at(c, index)->store;
}

uint16_t take_register(struct compile *c)
{
    const struct token *at = c->t;
    uint8_t replica;
    uint16_t reg = take_register_on(c, &replica);
    refuse_replica(c, at, replica);
    return reg;
}

uint16_t take_register_on(struct compile *c, uint8_t *replica)
{
    const struct token *at = c->t;
    const char *key;
    uint16_t store = take_store_key(c, &key, replica);
    if (c->bad || store == NONE16)
        return 0;
    return c->expr.in_expectation ? register_known(c, at, store, key) : register_get(c, store, key);
}

/* `require` reads a register into a hidden variable, once. */
static uint16_t read_first(struct compile *c, uint16_t reg, uint8_t replica)
{
    for (uint32_t i = 0; i < c->expr.hidden_reads.n; i++)
        if (c->expr.hidden_reads.row[i].reg == reg && c->expr.hidden_reads.row[i].replica == replica)
            return c->expr.hidden_reads.row[i].var;
    uint16_t var = hidden_variable(c);
    struct instr *read = emit(c, OP_READ);
    read->reg = reg;
    read->var = var;
    read->replica = replica;
    *LIST_ADD(c->arena, &c->expr.hidden_reads) = (struct hidden_read){reg, var, replica};
    return var;
}

static struct expr primary_register(struct compile *c)
{
    const struct token *at = c->t;
    uint32_t index = symbol_find(c, at->text);
    uint16_t store = symbol_at(c, index)->store;
    if (!c->expr.in_expectation && !c->expr.in_require) {
        complain(c, at, "a program must read a stored value before it uses it, as in read %.30s as x", at->text);
        return expr_none();
    }
    if (c->expr.in_expectation && symbol_at(c, index)->served_by != NULL) {
        complain(c, at,
                 "only your nodes know what '%.30s' holds; let a program do 'read %.30s/KEY as v', and then 'expect v "
                 "= ...'",
                 at->text, at->text);
        return expr_none();
    }
    bool mark = at[1].kind == T_DOT && token_is(&at[2], "token");
    if (mark && c->expr.in_expectation) {
        name_used(c, at->text);
        c->t += 3;
        return push_arg(c, EX_MARK, store, TYPE_INT);
    }
    if (mark) {
        name_used(c, at->text);
        c->t++;
    }
    uint8_t replica = 0;
    uint16_t reg = mark ? register_get(c, store, NULL) : take_register_on(c, &replica);
    if (c->expr.in_expectation)
        return push(c, (struct expr_op){EX_REGISTER, reg, replica, 0}, TYPE_ANY);
    uint16_t var = read_first(c, reg, replica);
    bool token = c->t->kind == T_DOT && token_is(&c->t[1], "token");
    c->t += token ? 2 : 0;
    return push_arg(c, token ? EX_VAR_TOKEN : EX_VAR, var, token ? TYPE_INT : TYPE_ANY);
}

/* --- variables and the rest ------------------------------------------------------------------------------------ */

/* .COLUMN behind a variable that holds a row; .token, where no column is called so, is the one that counts attempts. */
static struct expr row_field(struct compile *c, uint32_t index)
{
    const struct variable *v = &c->body.vars.row[index];
    const struct table_plan *table = &c->tables.row[v->table];
    const struct token *field = &c->t[1];
    bool token = token_is(field, "token") && column_find(c, v->table, "token") == NONE32 && table->token != NONE16;
    uint32_t column = token ? table->token : take_column(c, v->table);
    if (c->bad)
        return expr_none();
    c->t += token ? 2 : 0;
    uint8_t type = column_at(c, v->table, column)->type;
    return push_client(c, EX_VAR, (uint16_t)(index + 1 + column), (enum value_type)type);
}

/* What a variable is without a field. */
static struct expr whole_variable(struct compile *c, const struct token *at, uint32_t index)
{
    const struct variable *v = &c->body.vars.row[index];
    bool named = v->type == TYPE_MESSAGE || v->type == TYPE_JOB || v->type == TYPE_ROW ||
                 v->type == TYPE_REPLICA; /* its value is its name, or key */
    if (v->type == TYPE_GRANT)
        complain(c, at, "'%.40s' is a grant, not a value; write %.40s.token for its token", at->text, at->text);
    else if (v->type == TYPE_BATCH)
        complain(c, at, "'%.40s' is a batch: take its jobs one by one, as in for job in %.40s:", at->text, at->text);
    return push_client(c, EX_VAR, (uint16_t)index,
                       named                     ? TYPE_TEXT
                       : v->type == TYPE_SESSION ? TYPE_INT
                                                 : (enum value_type)v->type);
}

static struct expr primary_variable(struct compile *c, uint32_t index)
{
    static const char *const words[] = {"token", "version"};
    const struct variable *v = &c->body.vars.row[index];
    const struct token *at = c->t++;
    variable_used(c, index);
    if (!v->set)
        complain(c, at, "variable '%.40s' has no value yet here", at->text);
    if (c->t->kind != T_DOT || v->type == TYPE_BATCH)
        return whole_variable(c, at, index);
    if (v->type == TYPE_ROW)
        return row_field(c, index);
    if (v->type == TYPE_MESSAGE)
        return push_client(c, EX_VAR, (uint16_t)(index + take_message_field(c, at)), TYPE_ANY);
    if (v->type == TYPE_REPLICA) {
        enum value_type type;
        enum replica_field which = take_replica_field(c, &type);
        return push_client(c, EX_VAR, (uint16_t)(index + 1 + which), type);
    }
    const struct token *field = ++c->t;
    bool has_token = v->reads || v->type == TYPE_GRANT || v->type == TYPE_JOB;
    bool version = token_is(field, "version") && v->reads;
    if (v->type == TYPE_GRANT && token_is(field, "token"))
        need_token(c, field, v->lock);
    if (!version && !(token_is(field, "token") && has_token))
        complain_unknown(c, field, "field", words, v->reads ? 2 : has_token ? 1 : 0);
    else
        c->t++;
    return push_client(c, version ? EX_VAR_VERSION : EX_VAR_TOKEN, (uint16_t)index, TYPE_INT);
}

/* --- tables ---------------------------------------------------------------------------------------------------- */

/* The column that the word at c->t names, within a statement; NONE32: none. A row that is inserted has no values
 * yet. */
static uint32_t column_here(struct compile *c)
{
    if (!c->sql.is_open || c->t[1].kind == T_DOT ||
        (c->t[1].kind == T_SLASH && table_at(c, c->t) != NONE16 && c->t->glued))
        return NONE32;
    uint32_t column = column_find(c, c->sql.table, c->t->text);
    if (c->sql.has_row || column == NONE32)
        return column;
    if (variable_find(c, c->t->text) == NONE32)
        complain(c, c->t, "column '%.60s' has no value yet, because the row is new", c->t->text);
    return NONE32;
}

static struct expr primary_column(struct compile *c, uint32_t column)
{
    c->t++;
    column_used(c, c->sql.table, column);
    uint8_t type = column_at(c, c->sql.table, column)->type;
    return push_arg(c, EX_COLUMN, (uint16_t)column, (enum value_type)type);
}

/* What this case does not have, though another does. */
static struct expr push_absent(struct compile *c, enum tag tag, int64_t v, enum value_type type)
{
    struct expr e = push_const(c, tag, v, type);
    e.constant = false;
    return e;
}

/* TABLE/KEY.COLUMN */
static struct expr primary_cell(struct compile *c)
{
    const struct token *at = c->t;
    uint16_t table = table_at(c, at);
    if (!c->expr.in_expectation)
        complain(c, at, "a program must read a row before it uses it, as in read %.30s/... as row", at->text);
    uint8_t replica;
    uint16_t row = take_row_on(c, &replica);
    if (!c->bad && c->t->kind != T_DOT)
        complain_expected(c, "'.' and a column");
    uint32_t column = c->bad ? NONE32 : take_column(c, table);
    if (c->bad)
        return expr_none();
    if (row == NONE16)
        return push_absent(c, TAG_NONE, 0, TYPE_NONE);
    return push(c, (struct expr_op){EX_CELL, (uint16_t)cell_of(c, row, column), replica, 0},
                (enum value_type)column_at(c, table, column)->type);
}

/* --- jobs ------------------------------------------------------------------------------------------------------ */

static bool job_is_next(const struct compile *c) { return at_word(c, "job") && c->t[1].kind == T_STRING; }

static enum job_phase take_phase(struct compile *c)
{
    static const char *const words[] = {"absent", "waiting", "running", "completed", "dead"};
    for (int p = JOB_ABSENT; p <= JOB_DEAD; p++)
        if (take_word(c, words[p]))
            return (enum job_phase)p;
    if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "state of a job", words, 5);
    else
        complain_expected(c, "the state of the job, as in completed");
    return JOB_ABSENT;
}

/* job "NAME" completed [by NODE] ... */
static struct expr primary_job(struct compile *c)
{
    c->t++;
    uint16_t job = take_job(c);
    const struct token *at = c->t;
    enum job_phase phase = c->bad ? JOB_ABSENT : take_phase(c);
    int64_t by = 0;
    if (take_word(c, "by")) {
        uint32_t node = take_path(c, SYM_NODE, "node");
        by = node == NONE32 ? 0 : 1 + symbol_at(c, node)->program;
        if (phase != JOB_RUNNING && phase != JOB_DONE)
            complain(c, at + 1, "'by' can only follow 'completed' or 'running'");
    }
    if (c->bad)
        return expr_none();
    if (job == NONE16)
        return push_absent(c, TAG_BOOL, phase == JOB_ABSENT, TYPE_BOOL);
    return push(c, (struct expr_op){EX_JOB, job, 0, by << 8 | phase}, TYPE_BOOL);
}

/* LOCK, job "NAME" or TABLE/KEY. NONE16: bad, or another case has it. */
uint16_t take_resource(struct compile *c)
{
    if (job_is_next(c)) {
        c->t++;
        uint16_t job = take_job(c);
        return job == NONE16 ? NONE16 : (uint16_t)(c->locks.n + job);
    }
    if (table_at(c, c->t) != NONE16) {
        uint16_t row = take_row(c);
        return row == NONE16 ? NONE16 : (uint16_t)(c->locks.n + c->jobs.n + row);
    }
    uint32_t lock = take_path(c, SYM_LOCK, "lock");
    return lock == NONE32 ? NONE16 : symbol_at(c, lock)->lock;
}

bool holds_is_next(struct compile *c)
{
    const struct token *t = c->t, *end = t;
    if (replica_at(c, t, &end) != NONE32)
        return token_is(end, "holds") || token_is(end, "believes");
    if (t->kind != T_WORD || !(token_is(&t[1], "holds") || token_is(&t[1], "believes")))
        return false;
    uint32_t lock = t[2].kind == T_WORD ? symbol_find(c, t[2].text) : NONE32;
    uint32_t node = symbol_find(c, t->text);
    bool is_lock = lock != NONE32 && symbol_at(c, lock)->kinds & SYM_LOCK && t[3].kind != T_DOT;
    bool is_job = token_is(&t[2], "job") && t[3].kind == T_STRING;
    return is_lock || is_job || (node != NONE32 && symbol_at(c, node)->kinds & SYM_NODE);
}

static struct expr primary_holds(struct compile *c)
{
    const struct token *at = c->t;
    uint32_t node = take_path(c, SYM_NODE | SYM_REPLICA, "node");
    if (node != NONE32 && symbol_at(c, node)->program == NONE16)
        complain(c, at, "this replica has no program, so it holds nothing; name a node");
    bool holds = !c->bad && token_is(c->t, "holds");
    c->t += !c->bad;
    if (!c->bad && !holds && table_at(c, c->t) != NONE16)
        complain(c, c->t, "'believes' does not apply to a row of a table; use 'holds'");
    uint16_t resource = take_resource(c);
    if (c->bad)
        return expr_none();
    if (resource == NONE16)
        return push_absent(c, TAG_BOOL, 0, TYPE_BOOL);
    struct expr_op op = {holds ? EX_HOLDS : EX_BELIEVES, resource, 0, symbol_at(c, node)->program};
    return push(c, op, TYPE_BOOL);
}

/* token LOCK | job "NAME" | TABLE/KEY */
static struct expr primary_last_token(struct compile *c)
{
    c->t++;
    uint16_t resource = take_resource(c);
    need_token(c, c->t - 1, resource);
    if (c->bad)
        return expr_none();
    if (resource == NONE16)
        return push_absent(c, TAG_NONE, 0, TYPE_NONE);
    bool row = resource >= c->locks.n + c->jobs.n; /* its token may be a time */
    return push_arg(c, EX_LOCK_TOKEN, resource, row ? TYPE_ANY : TYPE_INT);
}

static struct expr primary_clock(struct compile *c)
{
    enum clock_kind clock = token_is(c->t, "wall")        ? CLOCK_WALL
                            : token_is(c->t, "monotonic") ? CLOCK_MONOTONIC
                            : token_is(c->t, "boottime")
                                ? CLOCK_BOOTTIME
                                : clock_of_leases(c, c->body.section == SECTION_NONE
                                                         ? 0
                                                         : c->locks.row[c->body.section_lock].lacks);
    refuse_in_script(c, "the node's clocks (its own is 'now')");
    if (token_is(c->t, "lease-clock") && c->body.section == SECTION_NONE)
        complain(c, c->t, "only the steps of a custom lock can read 'lease-clock'; use 'monotonic' or 'boottime'");
    if (c->expr.in_expectation || (c->body.program == NULL && c->body.section == SECTION_NONE))
        complain(c, c->t, "only a node's own steps can read its '%s' clock", c->t->text);
    if (c->sql.is_open && c->sql.plan.waits)
        complain(c, c->t,
                 "the server waits for this, and cannot read the node's clock; use its own, 'now', or a fixed time "
                 "from let t = %s",
                 c->t->text);
    c->t++;
    return push_client(c, EX_CLOCK, (uint16_t)clock, TYPE_NS);
}

static struct expr primary_literal(struct compile *c, const struct token *literal)
{
    if (literal->kind == T_PPM) {
        complain_expected(c, "a value");
        return expr_none();
    }
    c->t++;
    if (literal->kind == T_STRING)
        return push_const(c, TAG_TEXT, name_of(c, literal->text), TYPE_TEXT);
    if (literal->is_limit)
        return push(c, (struct expr_op){EX_CONST, CONST_IS_LIMIT, TAG_NS, literal->value}, TYPE_NS);
    bool number = literal->kind == T_NUMBER;
    return push_const(c, number ? TAG_INT : TAG_NS, literal->value, number ? TYPE_INT : TYPE_NS);
}

/* False of a hidden variable, and of one that the expansion has made up. */
static bool is_written(const struct compile *c, const char *variable)
{
    return variable[0] != '\0' && interner_find(&c->s->src.words, variable, strlen(variable)) != UINT32_MAX;
}

static struct expr unknown_value(struct compile *c)
{
    refuse_count(c);
    if (c->t->kind == T_EQ && c->t[-1].kind == T_EQ)
        complain(c, c->t, "compare with a single '=', as in x = 1");
    if (at_word(c, "true") || at_word(c, "false"))
        complain(c, c->t,
                 "expected a value, found '%s'; use 1 for true and 0 for false, and compare them, as in if done = 1",
                 c->t->text);
    const char *words[72 + COLUMNS_MAX];
    uint32_t n = 0;
    uint16_t table = c->expr.scans > 0                  ? c->expr.scanned[c->expr.scans - 1]
                     : c->sql.is_open && c->sql.has_row ? c->sql.table
                                                        : NONE16;
    for (uint32_t k = 0; table != NONE16 && k < c->tables.row[table].columns; k++)
        words[n++] = name_text(c, column_at(c, table, k)->name);
    uint32_t most = n + 64;
    n += parameters_at(c->s, c->t->origin, words + n, most - n);
    for (uint32_t i = 0; i < c->body.vars.n && n < most; i++)
        if (is_written(c, c->body.vars.row[i].name))
            words[n++] = c->body.vars.row[i].name;
    for (uint32_t i = 0; i < c->symbols.n && n < most; i++)
        if (c->symbols.row[i].kinds & SYM_PARAM ||
            (c->symbols.row[i].kinds & SYM_STORE && (c->expr.in_expectation || c->expr.in_require)) ||
            (c->symbols.row[i].kinds & SYM_TABLE && c->expr.in_expectation))
            words[n++] = name_text(c, c->symbols.row[i].name);
    words[n++] = "none";
    if (!c->expr.in_expectation)
        words[n++] = "me";
    if (c->sql.is_open)
        words[n++] = "now";
    if (token_is(line_start(c->s, c->line), "let")) {
        words[n++] = "monotonic";
        words[n++] = "boottime";
        words[n++] = "wall";
    }
    if (c->t->kind == T_WORD)
        complain_elsewhere(c, c->t, c->t->text, SYM_PARAM | SYM_STORE | SYM_TABLE | SYM_NODE);
    for (uint32_t i = 0; i < n && c->t->kind == T_WORD; i++) {
        const size_t length = strlen(words[i]);
        if (strncmp(c->t->text, words[i], length) == 0 && c->t->text[length] == '-' && c->t->text[length + 1] >= '0' &&
            c->t->text[length + 1] <= '9')
            complain(c, c->t, "'%.60s' reads as one name; to subtract, put a space on each side of '-'", c->t->text);
    }
    bool clause = c->sql.is_open && (at_word(c, "where") || at_word(c, "set"));
    const uint32_t row = c->diags->n;
    if (c->t->kind != T_WORD || word_reserved(c->t->text) || clause) {
        complain_expected(c, "a value");
        return expr_none();
    }
    const uint32_t symbol = symbol_find(c, c->t->text);
    if (symbol != NONE32 && symbol_at(c, symbol)->kinds & SYM_LOCK) {
        complain(c, c->t, "a lock is no value; an expectation can say 'NODE holds %.40s', or compare 'token %.40s'",
                 c->t->text, c->t->text);
        return expr_none();
    }
    complain_unknown(c, c->t, "value", words, n);
    const char *near = nearest_word(c->t->text, strlen(c->t->text), words, n);
    if (row < c->diags->n && (near == NULL || word_among(near, "none me")) && c->t->text[0] > '9' &&
        c->t[1].kind != T_DOT && c->t[1].kind != T_LPAREN)
        diag_append(&c->diags->row[row], "a text needs double quotes");
    return expr_none();
}

/* A node's name is what `me` is on a node without an identity of its own. */
static struct expr primary_node(struct compile *c, uint32_t index)
{
    complain_node_variable(c);
    name_used(c, c->t->text);
    c->t++;
    struct expr e = push_const(c, TAG_NAME, symbol_at(c, index)->name, TYPE_ANY);
    e.constant = false;
    return e;
}

static struct expr primary_word(struct compile *c)
{
    struct expr of_table;
    if (c->t->is_job && row_variable_is_next(c))
        return primary_variable(c, variable_find(c, c->t->text));
    if (take_indexed_value(c, &of_table))
        return of_table;
    if (c->tables.n > 0 && take_table_value(c, &of_table))
        return of_table;
    uint32_t column = column_here(c);
    if (column != NONE32)
        return primary_column(c, column);
    if (c->bad)
        return expr_none();
    if (c->sql.is_open && take_word(c, "now"))
        return push_arg(c, EX_NOW, c->sql.table, TYPE_NS);
    if (c->body.script != 0 && take_word(c, "now"))
        return push_arg(c, EX_NOW, c->code.row[c->body.script - 1].table, TYPE_NS);
    uint32_t variable = c->expr.in_expectation ? NONE32 : variable_find(c, c->t->text);
    if (variable != NONE32)
        return primary_variable(c, variable);
    if (shared_is_next(c)) {
        refuse_in_script(c, "the node's 'my.' variables");
        return push_client(c, EX_SHARED, take_shared(c), TYPE_ANY);
    }
    if (take_word(c, "none"))
        return push_const(c, TAG_NONE, 0, TYPE_NONE);
    if (!c->expr.in_expectation && take_word(c, "me"))
        return push_client(c, EX_ME, 0, TYPE_ANY);
    if (at_word(c, "wall") || at_word(c, "monotonic") || at_word(c, "boottime"))
        return primary_clock(c);
    if (c->expr.in_expectation && at_word(c, "token"))
        return primary_last_token(c);
    if (c->expr.in_expectation && job_is_next(c))
        return primary_job(c);
    if (c->expr.in_expectation && holds_is_next(c))
        return primary_holds(c);
    struct expr of_replica;
    if (take_replica_value(c, &of_replica))
        return of_replica;
    uint32_t index = symbol_of_word(c, c->t);
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_STORE)
        return primary_register(c);
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_TABLE)
        return primary_cell(c);
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_NODE)
        return primary_node(c, index);
    if (!c->expr.in_expectation && take_word(c, "unique"))
        return push_client(c, EX_UNIQUE, 0, TYPE_ANY);
    if (at_word(c, "random"))
        return take_random(c);
    return at_word(c, "lease-clock") ? primary_clock(c) : unknown_value(c);
}

/* Keeps the word as it is written, for the errors of a run. */
static struct expr named_word(struct compile *c)
{
    const struct token *t = c->t;
    struct value_name name = {.op = c->exprs.n};
    struct expr e = primary_word(c);
    refuse_index(c, t);
    if (c->bad || e.constant || c->exprs.n == name.op)
        return e;
    if (c->exprs.row[c->exprs.n - 1].code == EX_ENTRY)
        name.op = c->exprs.n - 1;
    if (c->exprs.n != name.op + 1)
        return e;
    for (size_t n = 0; t < c->t && n < sizeof name.text; t++) {
        n = append_text(name.text, sizeof name.text, n, n == 0 || t[-1].glued ? "" : " ");
        n = append_text(name.text, sizeof name.text, n, t->text);
    }
    *LIST_ADD(c->arena, &c->value_names) = name;
    return e;
}

static struct expr parse_or(struct compile *c);

struct expr take_nested_expr(struct compile *c)
{
    if (c->expr.parentheses++ >= PARENTHESES_MAX)
        complain(c, c->t - 1, "parentheses nest at most %u deep", PARENTHESES_MAX);
    struct expr e = c->bad ? expr_none() : parse_or(c);
    c->expr.parentheses--;
    return e;
}

static struct expr parenthesis(struct compile *c)
{
    c->t++;
    struct expr e = take_nested_expr(c);
    need_symbol(c, T_RPAREN);
    return e;
}

/* min(A, B) or max(A, B) */
static struct expr extreme(struct compile *c)
{
    const struct token *at = c->t;
    c->t += 2;
    const struct expr a = take_nested_expr(c);
    if (!c->bad && !take_symbol(c, T_COMMA))
        complain(c, c->t, "'%s' takes two values, as in %s(a, b)", at->text, at->text);
    const struct expr b = take_nested_expr(c);
    need_symbol(c, T_RPAREN);
    return binary(c, at, token_is(at, "min") ? EX_MIN : EX_MAX, a, b);
}

/* A variable of a custom lock hides a param of the file, and so does a column of a protocol. But `set ttl ttl` can
 * only mean the param. */
static bool hides_param(const struct compile *c)
{
    const struct token *t = c->t;
    if (t->kind != T_WORD)
        return false;
    if (c->body.section != SECTION_NONE && variable_find(c, t->text) != NONE32)
        return true;
    if (!t->of_protocol || token_is(t - 1, t->text))
        return false;
    for (uint32_t i = 0; i < c->expr.scans; i++)
        if (column_find(c, c->expr.scanned[i], t->text) != NONE32)
            return true;
    return c->sql.is_open && c->sql.has_row && column_find(c, c->sql.table, t->text) != NONE32;
}

static struct expr parse_value(struct compile *c)
{
    const struct token *literal = hides_param(c) ? NULL : peek_literal(c);
    if (fact_is_next(c))
        return push_arg(c, EX_FACT, take_fact(c), TYPE_BOOL);
    if (c->t->kind == T_LPAREN)
        return parenthesis(c);
    if (is_min_or_max(c->t))
        return extreme(c);
    if (literal != NULL)
        return primary_literal(c, literal);
    if (c->expr.in_constant) {
        if (!refuse_random(c))
            complain_expected(c, "a number, a duration or a param");
        return expr_none();
    }
    return c->t->kind == T_WORD ? named_word(c) : unknown_value(c);
}

static struct expr parse_primary(struct compile *c)
{
    if (c->bad)
        return expr_none();
    const struct token *at = c->t;
    if (at->kind != T_MINUS)
        return parse_value(c);
    if (!at->glued)
        complain(c, at, "write a negative value with no space (-x), and a subtraction with two (a - b)");
    c->t++;
    return c->bad ? expr_none() : unary(c, at, EX_NEG, parse_value(c));
}

static struct expr parse_product(struct compile *c)
{
    struct expr e = parse_primary(c);
    while (!c->bad && (c->t->kind == T_STAR || c->t->kind == T_SLASH || c->t->kind == T_PERCENT)) {
        const struct token *op = c->t++;
        if (op->glued || op[-1].glued)
            complain(c, op, "put a space on each side of '%s'", op->text);
        enum expr_code code = op->kind == T_STAR ? EX_MUL : EX_DIV;
        if (op->kind == T_PERCENT)
            code = EX_REMAINDER;
        e = binary(c, op, code, e, parse_primary(c));
    }
    return e;
}

static struct expr parse_sum(struct compile *c)
{
    struct expr e = parse_product(c);
    while (!c->bad && (c->t->kind == T_PLUS || c->t->kind == T_MINUS)) {
        const struct token *op = c->t++;
        if (op->glued)
            complain(c, op, "put a space on each side of '%s'", op->text);
        e = binary(c, op, op->kind == T_PLUS ? EX_ADD : EX_SUB, e, parse_product(c));
    }
    return e;
}

static struct expr parse_comparison(struct compile *c)
{
    const struct token *first = c->t;
    struct expr e = parse_sum(c);
    if (c->bad || c->t->kind < T_EQ || c->t->kind > T_GE)
        return e;
    const struct token *op = c->t++;
    const struct expr right = parse_sum(c);
    if (op->kind == T_EQ || op->kind == T_NE)
        note_comparison(c, first, op, e, right);
    warn_of_early_time(c, op, e, right);
    e = binary(c, op, (enum expr_code)(EX_EQ + (op->kind - T_EQ)), e, right);
    if (!c->bad && c->t->kind >= T_EQ && c->t->kind <= T_GE)
        complain(c, c->t, "comparisons cannot be chained; %s",
                 c->expr.scans > 0 || c->expr.in_where
                     ? "to compare a count, put it in parentheses, as in (count jobs where n = 1) >= 2"
                     : "write a < b and b < c");
    return e;
}

static struct expr parse_not(struct compile *c)
{
    const struct token *at = NULL;
    bool odd = false;
    while (at_word(c, "not")) {
        at = c->t++;
        odd = !odd;
    }
    struct expr e = parse_comparison(c);
    if (at == NULL)
        return e;
    e = unary(c, at, EX_NOT, e);
    return odd ? e : unary(c, at, EX_NOT, e);
}

/* With `param n = 0`, `n != 0 and 4 / n > 2` is false, as it is with a variable. */
static struct expr parse_and(struct compile *c)
{
    const bool was_decided = c->expr.is_decided;
    struct expr e = parse_not(c), last = e;
    while (at_word(c, "and")) {
        const struct token *op = c->t++;
        c->expr.is_decided |= last.constant && last.value == 0;
        last = parse_not(c);
        e = binary(c, op, EX_AND, e, last);
    }
    c->expr.is_decided = was_decided;
    return e;
}

static struct expr parse_or(struct compile *c)
{
    const bool was_decided = c->expr.is_decided;
    struct expr e = parse_and(c), last = e;
    while (at_word(c, "or") && !is_or_update(c->t)) {
        const struct token *op = c->t++;
        c->expr.is_decided |= last.constant && last.value != 0;
        last = parse_and(c);
        e = binary(c, op, EX_OR, e, last);
    }
    c->expr.is_decided = was_decided;
    return e;
}

struct expr take_inner_expr(struct compile *c) { return parse_or(c); }

struct expr expr_push(struct compile *c, struct expr_op op, enum value_type type) { return push(c, op, type); }

struct expr take_expr(struct compile *c)
{
    c->expr.parentheses = c->expr.stack = 0;
    struct expr e = parse_or(c);
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){EX_END, 0, 0, 0};
    emit_hidden_queries(c);
    return c->bad ? expr_none() : e;
}

static struct expr constant_of(struct compile *c, struct expr (*parse)(struct compile *c))
{
    uint32_t first = c->exprs.n;
    c->expr.parentheses = c->expr.stack = 0;
    c->expr.in_constant = true;
    struct expr e = parse(c);
    c->expr.in_constant = false;
    c->exprs.n = first;
    return c->bad ? expr_none() : e;
}

struct expr take_constant(struct compile *c) { return constant_of(c, parse_sum); }

bool take_constant_condition(struct compile *c)
{
    const struct token *at = c->t;
    struct expr e = constant_of(c, parse_or);
    if (e.type != TYPE_BOOL || !e.constant)
        complain(c, at, "expected a comparison of numbers or durations, as in ttl < 20s");
    return !c->bad && e.value != 0;
}
