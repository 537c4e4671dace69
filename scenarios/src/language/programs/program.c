/* SPDX-License-Identifier: MIT
 *
 * program.c - programs: blocks, loops, `if`, handlers.
 *
 * The code of a program is laid out as
 *
 *     lines ...            a step with handlers of its own:   step
 *     OP_END                                                  OP_JUMP behind
 *     program-wide handlers, each ending in OP_RESUME         handler ... OP_JUMP behind, and so on
 *                                                             behind:
 *
 * Several nodes with the same program share its code.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/programs/programs_part.h"

/* --- code ------------------------------------------------------------------------------------------ */

struct instr instr_none(enum op op)
{
    return (struct instr){.op = (uint8_t)op,
                          .lock = NONE16,
                          .for_lock = NONE16,
                          .reg = NONE16,
                          .store = NONE16,
                          .var = NONE16,
                          .process = NONE16,
                          .text = NONE16,
                          .queue = NONE16,
                          .job = NONE16,
                          .job_var = NONE16,
                          .for_var = NONE16,
                          .table = NONE16,
                          .row = NONE16,
                          .statement = NONE32,
                          .expr = NONE32,
                          .token_expr = NONE32,
                          .name_expr = NONE32,
                          .jump = NONE32};
}

void emit_instr(struct compile *c, struct instr i)
{
    static_assert(FILE_LINES_MAX < FAIL_ORIGIN, "a failure holds both its line and its origin");
    i.line = c->line->number;
    i.origin = line_token(c->s, c->line, c->line->n)->origin;
    i.condition = c->body.condition == 0 ? 0 : c->code.n + 1 - c->body.condition;
    i.flags |= c->body.after_loss ? STEP_AFTER_LOSS : 0;
    if (i.op == OP_RELEASE)
        i.never_waits = c->body.cleans_up;
    if (c->body.in_transaction)
        join_transaction(c, &i);
    *LIST_ADD(c->arena, &c->code) = i;
    if (step_is(&i, TESTS))
        c->body.condition = c->code.n;
}

struct instr *emit(struct compile *c, enum op op)
{
    emit_instr(c, instr_none(op));
    return c->code.n > 0 ? &c->code.row[c->code.n - 1] : &c->code.spare;
}

uint32_t emit_jump(struct compile *c, enum op op, uint32_t to)
{
    emit(c, op)->jump = to;
    return c->code.n - 1;
}

void jump_here(struct compile *c, uint32_t from)
{
    if (from < c->code.n)
        c->code.row[from].jump = c->code.n;
}

/* --- variables --------------------------------------------------------------------------------------- */

uint16_t hidden_variable(struct compile *c)
{
    *LIST_ADD(c->arena, &c->body.vars) = (struct variable){.name = "", .type = TYPE_ANY, .table = NONE16};
    return (uint16_t)(c->body.vars.n - 1);
}

static void variable_key(const struct compile *c, uint32_t variable, char *out, size_t size)
{
    uint32_t line = c->s->src.lines.row[c->body.program->line].number;
    snprintf(out, size, "%u:%s", line, c->body.vars.row[variable].name);
}

void variable_used(struct compile *c, uint32_t variable)
{
    char key[NAME_BYTES_MAX + 16];
    if (c->checks == NULL)
        return;
    variable_key(c, variable, key, sizeof key);
    name_used(c, key);
}

typedef void (*variable_visit)(struct compile *c, const struct token *t, struct variable_kind kind);

const char *kind_name(uint8_t type)
{
    switch (type) {
    case TYPE_GRANT: return "a grant";
    case TYPE_JOB: return "a job";
    case TYPE_SESSION: return "a session";
    case TYPE_REPLICA: return "the answer of a replica";
    case TYPE_MESSAGE: return "a message";
    case TYPE_BATCH: return "a batch";
    case TYPE_ROW: return "a row";
    case TYPE_INDEXED: return "an indexed variable";
    default: return "a value";
    }
}

/* How many variables stand behind one: of a row those of its columns, of a batch those of the queue's jobs. */
static uint32_t variables_behind(const struct compile *c, struct variable_kind kind)
{
    if (kind.type == TYPE_INDEXED)
        return c->entries - 1;
    if (kind.type == TYPE_REPLICA)
        return REPLICA_FIELDS;
    if (kind.type == TYPE_MESSAGE)
        return MESSAGE_FIRST_FIELD - 1 + c->message_fields.n;
    if (kind.table == NONE16)
        return 0;
    return kind.type == TYPE_ROW     ? c->tables.row[kind.table].columns
           : kind.type == TYPE_BATCH ? c->queues.row[kind.table].jobs
                                     : 0;
}

/* A new variable, and those that stand behind it. */
static uint32_t variable_add(struct compile *c, const char *name, struct variable_kind kind)
{
    uint32_t index = c->body.vars.n;
    *LIST_ADD(c->arena, &c->body.vars) = (struct variable){
        .name = name, .type = (uint8_t)kind.type, .reads = kind.reads, .table = kind.table, .lock = kind.table};
    for (uint32_t n = variables_behind(c, kind); n > 0; n--)
        hidden_variable(c);
    return index;
}

static void check_kind(struct compile *c, const struct token *t, const struct variable *v, struct variable_kind kind)
{
    uint8_t have = v->type < TYPE_GRANT ? TYPE_ANY : v->type, more = (uint8_t)kind.type;
    if (have != more && (have == TYPE_INDEXED || more == TYPE_INDEXED))
        complain(
            c, t,
            "'%.40s' is indexed in one line and not in another; set an entry as in let %.40s[1] = 5, or use two names",
            t->text, t->text);
    else if (have != more)
        complain(c, t, "'%.60s' is %s here but %s elsewhere; use two names", t->text, kind_name(have), kind_name(more));
    else if (have == TYPE_ROW && v->table != kind.table)
        complain(c, t, "'%.60s' is used for rows of two tables; use two names", t->text);
    else if (have == TYPE_BATCH && v->table != kind.table)
        complain(c, t, "'%.60s' is used for batches of two queues; use two names", t->text);
}

/* Finds or adds the variable. `let NAME = none` fits every kind, so the other lines decide. */
static uint32_t variable_of_kind(struct compile *c, const struct token *t, struct variable_kind kind)
{
    bool empties = t[1].kind == T_EQ && token_is(&t[2], "none") && t[3].kind == T_END;
    uint32_t known = variable_find(c, t->text);
    if (known != NONE32 && empties)
        return known;
    bool replaces = known != NONE32 && c->body.vars.row[known].empty && kind.type >= TYPE_GRANT;
    if (replaces)
        c->body.vars.row[known].name = ""; /* it has no room behind it for columns */
    if (known == NONE32 || replaces)
        known = variable_add(c, t->text, kind);
    struct variable *v = known < c->body.vars.n ? &c->body.vars.row[known] : &c->body.vars.spare;
    check_kind(c, t, v, kind);
    v->reads = (v->reads || v->empty) && kind.reads;
    v->empty = empties;
    v->sets += replaces;
    return known;
}

static void variable_declare(struct compile *c, const struct token *t, struct variable_kind kind)
{
    char key[NAME_BYTES_MAX + 16];
    uint32_t index = symbol_of_word(c, t);
    c->bad = false;
    if (word_reserved(t->text))
        complain(c, t, "'%s' is a reserved word; give the variable another name", t->text);
    else if (index != NONE32 && symbol_at(c, index)->kinds != 0 && c->body.section == SECTION_NONE &&
             !(symbol_at(c, index)->kinds == SYM_MACHINE && default_server(c, t->text) != NULL))
        complain_declared(c, t, index, 0);
    if (c->bad)
        return;
    uint32_t known = variable_of_kind(c, t, kind);
    struct variable *v = known < c->body.vars.n ? &c->body.vars.row[known] : &c->body.vars.spare;
    v->sets++;
    if (known >= c->body.vars.n || c->checks == NULL)
        return;
    variable_key(c, known, key, sizeof key);
    name_declared(c, t, key, "variable");
}

static void variable_has_value(struct compile *c, const struct token *t, struct variable_kind kind)
{
    uint32_t known = variable_find(c, t->text);
    (void)kind;
    if (known != NONE32)
        c->body.vars.row[known].set = 1;
}

static bool is_number_token(const struct compile *c, const struct token *t)
{
    uint32_t index = symbol_of_word(c, t);
    return t->kind == T_NUMBER || (index != NONE32 && c->symbols.row[index].kinds & SYM_PARAM);
}

static void kind_of_acquire(struct compile *c, const struct token *step, struct variable_kind *kind)
{
    uint32_t index = step[1].kind == T_WORD ? symbol_find(c, step[1].text) : NONE32;
    kind->type = TYPE_GRANT;
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_LOCK)
        kind->table = symbol_at(c, index)->lock;
}

static void kind_of_claim(struct compile *c, const struct token *step, struct variable_kind *kind)
{
    uint32_t index = step[1].kind == T_WORD ? symbol_find(c, step[1].text) : NONE32;
    kind->type = index != NONE32 && is_number_token(c, &step[2]) ? TYPE_BATCH : TYPE_JOB;
    if (kind->type == TYPE_BATCH && symbol_at(c, index)->kinds & SYM_QUEUE)
        kind->table = symbol_at(c, index)->queue;
}

/* Whether the row of this step says that its variable gets a plain value. `let` names that variable in its own way. */
static bool step_sets_plain_value(const struct token *step)
{
    const uint32_t op = step->kind == T_WORD ? op_of_word(step->text) : NONE32;
    return op != NONE32 && op != OP_LET && op_table[op].var == VAR_VALUE;
}

/* What `as NAME` of this step names; false: nothing. */
static bool kind_of_as(struct compile *c, const struct token *step, struct variable_kind *kind)
{
    *kind = (struct variable_kind){TYPE_ANY, false, NONE16};
    if (token_is(step, "acquire"))
        kind_of_acquire(c, step, kind);
    else if (token_is(step, "claim"))
        kind_of_claim(c, step, kind);
    else if (token_is(step, "receive"))
        kind->type = TYPE_MESSAGE;
    else if (token_is(step, "open"))
        kind->type = TYPE_SESSION;
    else if (token_is(step, "ping") || token_is(step, "demote"))
        kind->type = TYPE_REPLICA;
    else if (c->tables.n > 0 && statement_on_row(c, step, &kind->table))
        kind->type = TYPE_ROW;
    else if (token_is(step, "read"))
        kind->reads = true;
    else
        return step_sets_plain_value(step);
    return true;
}

/* `let NAME`, `for NAME in`, and `as NAME` of one step. */
static void step_variables(struct compile *c, const struct token *step, void *context)
{
    const variable_visit *visit = context;
    struct variable_kind kind;
    if (token_is(step, "let") && step[1].kind == T_WORD && opens_index(&step[2]))
        (*visit)(c, &step[1], (struct variable_kind){TYPE_INDEXED, false, NONE16});
    else if (is_for_over_others(&c->s->src, step) ||
             (token_is(step, "let") && step[1].kind == T_WORD && step[2].kind != T_DOT))
        (*visit)(c, &step[1], (struct variable_kind){TYPE_ANY, false, NONE16});
    else if (token_is(step, "for") && step[1].kind == T_WORD)
        (*visit)(c, &step[1], (struct variable_kind){TYPE_JOB, false, NONE16});
    else if (kind_of_as(c, step, &kind))
        for (const struct token *t = step + 1; t->kind != T_END; t++)
            if (token_is(t, "as") && t[1].kind == T_WORD)
                (*visit)(c, &t[1], kind);
}

void variables_set(struct compile *c, uint32_t from, uint32_t to)
{
    variable_visit visit = variable_has_value;
    visit_steps(c, from, to, step_variables, &visit);
}

void find_variables(struct compile *c, const struct line *line)
{
    variable_visit visit = variable_declare;
    visit_steps(c, (uint32_t)(line - c->s->src.lines.row), line->end, step_variables, &visit);
    if (c->body.vars.n > VARIABLES_MAX)
        diag_add(c->diags, (struct place){line->number, 1, 1, 0}, "a program has at most %u variables", VARIABLES_MAX);
}

void step_let(struct compile *c)
{
    struct instr i = instr_none(OP_LET);
    c->t++;
    const bool is_lock_key = c->t->sealed && token_is(c->t, KEY_VARIABLE);
    if (indexed_is_next(c)) {
        step_let_indexed(c);
        return;
    }
    if (shared_is_next(c)) {
        i.op = OP_SHARE;
        i.shared = take_shared(c);
    } else {
        i.var = take_variable(c);
    }
    need_symbol(c, T_EQ);
    c->expr.may_draw = true;
    struct expr e = c->bad ? (struct expr){NONE32, TYPE_ANY, false, 0} : take_expr(c);
    c->expr.may_draw = false;
    i.expr = e.first;
    if (!c->bad && i.var < c->body.vars.n) {
        struct variable *v = &c->body.vars.row[i.var];
        v->type = v->sets == 1 && !is_lock_key ? e.type : v->type;
        i.n_emptied = (uint16_t)variables_behind(c, (struct variable_kind){(enum value_type)v->type, false, v->table});
    }
    emit_instr(c, i);
}

/* --- blocks -------------------------------------------------------------------------------------------- */

/* The next line of the block that the case keeps, or the end. */
uint32_t block_next(struct compile *c, struct block *b)
{
    const struct line *lines = c->s->src.lines.row;
    while (b->at < b->end && !line_seen(c, &lines[b->at]))
        b->at = lines[b->at].n == 0 ? b->at + 1 : lines[b->at].end;
    return b->at;
}

static bool next_is(struct compile *c, struct block *b, const char *word)
{
    uint32_t i = block_next(c, b);
    return i < b->end && token_is(line_start(c->s, &c->s->src.lines.row[i]), word);
}

/* Begins the statement of the next line and passes it, with the lines that belong to it. */
static void block_take(struct compile *c, struct block *b)
{
    const struct line *line = &c->s->src.lines.row[b->at];
    b->at = line->end;
    statement_begin(c, line);
}

static void compile_lines(struct compile *c, struct block *b);

bool block_is_next(const struct compile *c)
{
    return at_word(c, "if") || at_word(c, "repeat") || at_word(c, "retry") || at_word(c, "for") ||
           at_word(c, "transaction") || at_word(c, "script");
}

/* Behind ':': one step on the same line, or the lines below. Leaves a new statement: c->t is used up. */
void compile_body(struct compile *c)
{
    const struct line *lines = c->s->src.lines.row;
    need_symbol(c, T_COLON);
    uint32_t index = (uint32_t)(c->line - lines);
    if (!c->bad && c->t->kind != T_END) {
        if (block_is_next(c) || at_word(c, "else") || at_word(c, "on"))
            complain(c, c->t, "put '%s' on a line of its own", c->t->text);
        if (!c->bad)
            compile_step(c);
        return;
    }
    struct block below = {index + 1, c->line->end}, *outer = c->body.block;
    if (!c->bad && below.at == below.end)
        complain(c, c->t, "expected steps, on this line or indented below it");
    c->body.block = &below;
    compile_lines(c, &below);
    c->body.block = outer;
}

/* --- handlers --------------------------------------------------------------------------------------------- */

enum { ON_FAILURE = ERRORS, ON_OK, OUTCOMES };

/* The `on` lines that stand together. */
struct handler_rows {
    struct handler row[OUTCOMES];
    uint32_t jump[OUTCOMES];
    uint32_t n;
};

/* NONE32: no line names it. */
static uint32_t handler_code(const struct handler_rows *h, uint32_t outcome)
{
    for (uint32_t i = 0; i < h->n; i++)
        if (h->row[i].error == outcome)
            return h->row[i].code;
    return NONE32;
}

static uint32_t take_outcome(struct compile *c)
{
    const char *words[OUTCOMES];
    uint32_t n = 0;
    for (uint32_t e = 0; e < OUTCOMES; e++) {
        words[n] = e < ERRORS ? error_table[e].name : e == ON_OK ? "ok" : "failure";
        if (take_word(c, words[n]))
            return e;
        n += case_has_error(c, e);
    }
    if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "error", words, n);
    else
        complain_expected(c, "the name of an error");
    return NONE32;
}

/* An outcome behind `on`. A search without `may` lines tries the faults whose errors the file names. */
static uint32_t take_handled(struct compile *c)
{
    const uint32_t outcome = take_outcome(c);
    if (outcome == ERR_SIGTERM || outcome == ERR_EXCEPTION)
        name_of(c, error_table[outcome].name);
    if (outcome < ERRORS)
        c->out->model.named_errors |= 1u << outcome;
    return outcome;
}

static void warn_of_idle_exception_handler(struct compile *c, const struct token *word)
{
    for (uint32_t i = c->body.handled.first; i < c->body.handled.first + c->body.handled.n && i < c->code.n; i++) {
        const struct instr *k = &c->code.row[i];
        if (step_can_throw(k) || (step_raises(k) && k->raises == 1 + ERR_EXCEPTION))
            return;
    }
    if (c->checks != NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(word),
                  "only a 'work' step throws an exception, so this handler never runs; for the errors of other steps, "
                  "write 'on failure'");
}

/* ERROR, ERROR ...; true: a lost lease is among them. */
static bool take_outcomes(struct compile *c, struct handler_rows *h, bool program_wide)
{
    bool loss = false;
    do {
        const struct token *word = c->t;
        uint32_t outcome = take_handled(c);
        if (outcome == ERR_EXCEPTION)
            warn_of_idle_exception_handler(c, word);
        if (handler_code(h, outcome) != NONE32)
            complain(c, word, "there is already an 'on %s' above", word->text);
        if (c->body.in_transaction && outcome < ERRORS && outcome != ERR_REFUSED)
            check_inner_handler(c, word);
        if (c->body.in_transaction && outcome == ON_FAILURE)
            warn_of_inner_failure(c, word);
        if (outcome == ON_OK && program_wide)
            complain(c, word, "'on ok' must follow a step or a block");
        if (!c->bad)
            h->row[h->n++] = (struct handler){outcome, c->code.n};
        loss = loss || outcome == ERR_LEASE_LOST || outcome == ERR_ZOMBIE || outcome == ON_FAILURE;
    } while (take_symbol(c, T_COMMA));
    return loss;
}

/* `on` and `else` have no instruction of their own, so coverage counts them with the first one of their block. */
static void note_head(struct compile *c, uint32_t first, uint32_t head)
{
    if (first < c->code.n && c->code.row[first].line > head)
        c->code.row[first].below_head = c->code.row[first].line - head;
}

/* One `on ERROR:` and its lines; end: how they end. */
static void compile_on(struct compile *c, struct handler_rows *h, enum op end)
{
    uint32_t first = h->n, start = c->code.n, head = c->line->number;
    c->t++;
    bool loss = take_outcomes(c, h, end == OP_RESUME);
    if (c->t->kind == T_COLON && token_is(&c->t[1], "go") && !c->bad) {
        c->t += 2;
        need_word(c, "on");
        statement_end(c);
    } else {
        uint32_t condition = c->body.condition;
        bool after_loss = c->body.after_loss;
        const bool cleans_up = c->body.cleans_up;
        c->body.after_loss = after_loss || loss;
        for (uint32_t i = first; i < h->n; i++)
            c->body.cleans_up |= h->row[i].error == ERR_SIGTERM || h->row[i].error == ERR_EXCEPTION;
        compile_body(c);
        c->body.after_loss = after_loss;
        c->body.cleans_up = cleans_up;
        c->body.condition = condition;
    }
    uint32_t jump = emit_jump(c, end, NONE32);
    note_head(c, start, head);
    for (uint32_t i = first; i < h->n; i++)
        h->jump[i] = jump;
}

/* A row for each error that is handled: by the inner handlers, or else by h. */
static struct ids handlers_add(struct compile *c, struct ids inner, const struct handler_rows *h)
{
    struct handler_rows all = {.n = 0};
    for (uint32_t i = inner.first; i < inner.first + inner.n && i < c->handlers.n; i++)
        all.row[all.n++] = c->handlers.row[i];
    for (uint32_t i = 0; i < h->n; i++)
        if (h->row[i].error < ERRORS && handler_code(&all, h->row[i].error) == NONE32)
            all.row[all.n++] = h->row[i];
    uint32_t otherwise = handler_code(h, ON_FAILURE);
    for (uint32_t e = 0; e < ERRORS && otherwise != NONE32; e++)
        if (failures_of(c) >> e & 1 && handler_code(&all, e) == NONE32)
            all.row[all.n++] = (struct handler){e, otherwise};
    struct ids ids = {c->handlers.n, all.n};
    for (uint32_t i = 0; i < all.n; i++)
        *LIST_ADD(c->arena, &c->handlers) = all.row[i];
    return ids;
}

static void cover_code(struct compile *c, uint32_t start, uint32_t end, const struct handler_rows *h)
{
    struct ids alone = handlers_add(c, (struct ids){0, 0}, h);
    for (uint32_t i = start; i < end && i < c->code.n; i++) {
        struct ids *own = &c->code.row[i].handlers;
        *own = own->n == 0 ? alone : handlers_add(c, *own, h);
    }
}

uint32_t take_errors(struct compile *c)
{
    uint32_t errors = 0;
    do {
        const struct token *word = c->t;
        uint32_t outcome = take_handled(c);
        if (outcome == ON_OK)
            complain(c, word, "'ok' is no error; to run steps again after a success, use 'repeat'");
        errors |= outcome < ERRORS ? 1u << outcome : FAILURES;
    } while (take_symbol(c, T_COMMA));
    return errors;
}

void handle_errors(struct compile *c, uint32_t errors, struct ids code, uint32_t handler)
{
    struct handler_rows h = {.n = 0};
    if ((errors & FAILURES) == FAILURES) {
        h.row[h.n++] = (struct handler){ON_FAILURE, handler};
        errors &= ~FAILURES;
    }
    for (uint32_t e = 0; e < ERRORS; e++)
        if (errors >> e & 1)
            h.row[h.n++] = (struct handler){e, handler};
    cover_code(c, code.first, code.first + code.n, &h);
}

bool code_can_fail(const struct compile *c, uint32_t start)
{
    for (uint32_t i = start; i < c->code.n; i++)
        if (step_is(&c->code.row[i], CAN_FAIL) || c->code.row[i].step_end != 0)
            return true;
    return start == c->code.n; /* the step had a problem of its own */
}

bool ok_follows(struct compile *c, struct block b)
{
    for (; next_is(c, &b, "on"); b.at = c->s->src.lines.row[b.at].end)
        for (const struct token *t = line_start(c->s, &c->s->src.lines.row[b.at]);
             t->kind == T_WORD || t->kind == T_COMMA; t++)
            if (token_is(t, "ok"))
                return true;
    return false;
}

/* The `on` lines behind a step or block whose code began at `start`. */
static void attach_handlers(struct compile *c, struct block *b, uint32_t start)
{
    struct handler_rows h = {.n = 0};
    if (!next_is(c, b, "on"))
        return;
    uint32_t end = c->code.n;
    if (!code_can_fail(c, start)) {
        block_take(c, b);
        step_on(c);
        return;
    }
    uint32_t ok = ok_follows(c, *b) ? emit_jump(c, OP_JUMP, NONE32) : NONE32;
    uint32_t over = emit_jump(c, OP_JUMP, NONE32);
    while (next_is(c, b, "on")) {
        block_take(c, b);
        c->body.handled = (struct ids){start, end - start};
        compile_on(c, &h, OP_JUMP);
    }
    jump_here(c, over);
    for (uint32_t i = 0; i < h.n; i++)
        jump_here(c, h.jump[i]);
    if (ok < c->code.n) {
        c->code.row[ok].jump_mode = JUMP_OK;
        c->code.row[ok].jump = handler_code(&h, ON_OK);
    }
    cover_code(c, start, end, &h);
}

static void compile_lines(struct compile *c, struct block *b)
{
    while (block_next(c, b) < b->end && !c->arena->failed) {
        uint32_t start = c->code.n;
        block_take(c, b);
        bool one_step = c->line->one_step;
        if (one_step && c->t->kind == T_COLON)
            compile_body(c);
        else
            compile_step(c);
        for (uint32_t i = start; one_step && i < c->code.n; i++)
            c->code.row[i].step_end = c->code.n;
        attach_handlers(c, b, start);
    }
}

void step_raise(struct compile *c)
{
    const struct token *word = ++c->t;
    uint32_t error = take_outcome(c);
    if (error >= ERRORS) {
        complain(c, word, "expected one error, as in raise refused");
    } else if (error == ERR_SIGTERM) {
        complain(c, word, "only a deployment sends SIGTERM; write a fault, as in at 5s: deploy w1");
    } else {
        name_of(c, error_table[error].name);
        emit_failure(c, (uint16_t)(1 + error));
    }
}

void step_on(struct compile *c)
{
    complain(c, c->t, "'on' must follow a step that can fail, with the same indentation, or come first in a program");
}

/* --- if, repeat ---------------------------------------------------------------------------------------------- */

void step_else(struct compile *c)
{
    complain(c, c->t, "'else' must follow an 'if' block, with the same indentation as the 'if'");
}

/* True: the branch ends with `stop`, `exit`, `break` or `continue`. */
static bool compile_branch(struct compile *c)
{
    uint32_t condition = c->body.condition;
    compile_body(c);
    c->body.condition = condition;
    const struct instr *last = c->code.n > 0 ? &c->code.row[c->code.n - 1] : &c->code.spare;
    return last->op == OP_STOP || last->op == OP_EXIT || (last->op == OP_JUMP && last->jump == NONE32);
}

/* The further `else` lines belong to this `if`. True: one of its branches stops. */
static bool compile_else_if(struct compile *c)
{
    const uint32_t condition = c->body.condition;
    step_if(c);
    return c->body.condition != condition;
}

void step_if(struct compile *c)
{
    c->t++;
    const struct token *at = c->t;
    struct expr e = take_expr(c);
    if (!c->bad && e.type != TYPE_BOOL && e.type != TYPE_ANY)
        complain(c, at, "'if' needs a comparison");
    uint32_t outer = c->body.condition, unless = emit_jump(c, OP_UNLESS, NONE32);
    if (unless < c->code.n)
        c->code.row[unless].expr = e.first;
    bool stops = compile_branch(c);
    bool otherwise = next_is(c, c->body.block, "else");
    uint32_t over = otherwise ? emit_jump(c, OP_JUMP, NONE32) : NONE32;
    jump_here(c, unless);
    if (otherwise) {
        block_take(c, c->body.block);
        c->t++;
        uint32_t head = c->line->number;
        stops = (at_word(c, "if") ? compile_else_if(c) : compile_branch(c)) || stops;
        note_head(c, over + 1, head);
        jump_here(c, over);
    }
    if (!stops) /* else it decides about the rest of the block, as a `require` does */
        c->body.condition = outer;
}

void step_leave(struct compile *c)
{
    if (c->body.loops == 0)
        complain(c, c->t, "'%s' must stand inside a 'repeat' or a 'for'", c->t->text);
    emit(c, OP_JUMP)->jump_mode = token_is(c->t, "break") ? JUMP_BREAK : JUMP_CONTINUE;
    c->t++;
}

/* Points each `break`, or each `continue`, that no inner loop has taken at the next instruction. False: none. */
static bool land_jumps(struct compile *c, uint32_t start, enum jump_mode mode)
{
    bool found = false;
    for (uint32_t i = start; i < c->code.n; i++) {
        struct instr *k = &c->code.row[i];
        if (step_is_jump(k, mode) && k->jump == NONE32) {
            k->jump = c->code.n;
            found = true;
        }
    }
    return found;
}

/* The body of a loop, and `back`, which leads to its next round at `again`. True: it has a `break`. */
static bool compile_loop(struct compile *c, struct instr back, uint32_t again)
{
    const struct line *line = c->line;
    uint32_t condition = c->body.condition;
    variables_set(c, (uint32_t)(line - c->s->src.lines.row), line->end); /* what a round sets, the next may use */
    c->body.loops++;
    compile_body(c);
    c->body.loops--;
    c->line = line;
    bool continues = land_jumps(c, again, JUMP_CONTINUE);
    back.jump = again;
    emit_instr(c, back);
    bool breaks = land_jumps(c, again, JUMP_BREAK);
    if (continues && !breaks) /* `if ...: continue` decides nothing behind the loop */
        c->body.condition = condition;
    return breaks;
}

/* Of a loop that has no count and no `break`. */
static void note_endless(struct compile *c, struct place at, bool restless)
{
    struct program *p = c->body.program;
    if (block_says(c, c->line, "stop") || (restless && block_says(c, c->line, "exit")))
        return;
    p->repeats = p->timeless ? p->repeats : at;
    p->timeless = true;
    p->restless = p->restless || restless;
}

static void repeat_every(struct compile *c)
{
    struct place at = token_place(&c->t[-2]);
    struct instr next = instr_none(OP_EVERY_NEXT);
    next.duration = take_duration(c, 1);
    next.var = hidden_variable(c);
    emit(c, OP_EVERY_INIT)->var = next.var;
    if (compile_loop(c, next, c->code.n))
        c->code.row[c->code.n - 1].every_mode = EVERY_POLLS;
    else
        note_endless(c, at, false);
}

static void repeat_for_ever(struct compile *c)
{
    struct place at = token_place(&c->t[-1]);
    struct instr back = instr_none(OP_JUMP);
    back.jump_mode = JUMP_AGAIN;
    if (!compile_loop(c, back, c->code.n) && !next_is(c, c->body.block, "on"))
        note_endless(c, at, true);
}

void step_repeat(struct compile *c)
{
    c->t++;
    if (c->t->kind == T_COLON) {
        repeat_for_ever(c);
        return;
    }
    if (take_word(c, "every")) {
        repeat_every(c);
        return;
    }
    const struct token *at = c->t;
    if (at->kind == T_WORD && at[1].kind == T_DURATION) /* no count goes on like that */
        complain_unknown(c, at, "word", (const char *const[]){"every"}, 1);
    struct expr e = take_expr(c);
    if (!c->bad && e.type != TYPE_ANY && (e.type != TYPE_INT || (e.constant && e.value < 0)))
        complain(c, at, "'repeat' needs a count, or 'every' and a duration");
    uint16_t var = hidden_variable(c);
    struct instr *init = emit(c, OP_LOOP_INIT);
    init->var = var;
    init->expr = e.first;
    uint32_t next = emit_jump(c, OP_LOOP_NEXT, NONE32);
    if (next < c->code.n)
        c->code.row[next].var = var;
    compile_loop(c, instr_none(OP_JUMP), next);
    jump_here(c, next);
}

static void for_others(struct compile *c)
{
    struct instr init = instr_none(OP_LOOP_INIT), next = begin_node_step(c, OP_NEXT_OTHER);
    next.job_var = take_variable(c);
    warn_of_no_others(c, c->t + 1);
    c->t += 2;
    init.var = next.var = hidden_variable(c);
    init.expr = c->exprs.n;
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_CONST, .tag = TAG_INT};
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_END};
    emit_instr(c, init);
    const uint32_t head = c->code.n;
    emit_instr(c, next);
    compile_loop(c, instr_none(OP_JUMP), head);
    jump_here(c, head);
}

/* for V in BATCH: */
void step_for(struct compile *c)
{
    if (is_for_over_others(&c->s->src, c->t)) {
        for_others(c);
        return;
    }
    c->t++;
    uint16_t job = take_variable(c), var = hidden_variable(c);
    need_word(c, "in");
    uint16_t batch = c->bad ? NONE16 : take_held(c, 1u << TYPE_BATCH, "a batch");
    if (!c->bad && batch == NONE16)
        complain_expected(c, "a batch, as in claim jobs 10 as batch");
    struct instr *init = emit(c, OP_FOR_INIT);
    init->var = var;
    init->job_var = batch;
    uint32_t next = emit_jump(c, OP_FOR_NEXT, NONE32);
    if (next < c->code.n) {
        c->code.row[next].var = var;
        c->code.row[next].job_var = job;
        c->code.row[next].for_var = batch;
    }
    compile_loop(c, instr_none(OP_JUMP), next);
    jump_here(c, next);
}

/* --- programs --------------------------------------------------------------------------------------------------- */

/* Passes the `on` lines that stand first, to be compiled behind the program. */
static struct block skip_program_handlers(struct compile *c, struct block *b)
{
    struct block skipped = *b;
    while (next_is(c, b, "on"))
        b->at = c->s->src.lines.row[b->at].end;
    skipped.end = b->at;
    return skipped;
}

static void compile_lines_of_program(struct compile *c, const struct line *line)
{
    struct handler_rows h = {.n = 0};
    struct block lines = {(uint32_t)(line - c->s->src.lines.row) + 1, line->end};
    struct block handlers = skip_program_handlers(c, &lines);
    c->body.block = &lines;
    compile_lines(c, &lines);
    c->line = line;
    emit(c, OP_END);
    const struct ids steps = {c->body.program->code, c->code.n - c->body.program->code};
    c->body.block = &handlers;
    c->body.condition = 0;
    while (block_next(c, &handlers) < handlers.end) {
        block_take(c, &handlers);
        c->body.handled = steps;
        compile_on(c, &h, OP_RESUME);
    }
    c->body.program->handlers = handlers_add(c, (struct ids){0, 0}, &h);
    c->body.block = NULL;
}

/* w1: stop */
static void compile_inline_program(struct compile *c)
{
    struct block none = {0, 0};
    c->body.block = &none;
    compile_body(c);
    emit(c, OP_END);
    c->body.block = NULL;
}

/* The code that ends the process and starts it again; nodes that wait equally long share it. */
static uint32_t emit_restart(struct compile *c, uint32_t first, const struct symbol *node)
{
    for (uint32_t i = first; i < c->code.n; i++)
        if (c->code.row[i].duration == node->restart)
            return i;
    c->line = source_line(&c->s->src, node->line[0]);
    struct instr *exit = emit(c, OP_EXIT);
    exit->duration = node->restart;
    exit->flags |= STEP_AFTER_LOSS;
    return c->code.n - 1;
}

/* Gives each thread the handlers of its program, and behind them its node's `restart after`. The threads of a queue or
 * a server are no code of the user's, and their protocol says what they do after an error. */
static void hand_out_handlers(struct compile *c, const struct line *line)
{
    uint32_t first = c->code.n;
    c->body.condition = 0;
    for (uint32_t i = 0; i < c->clients.n && !c->arena->failed; i++) {
        struct client_plan *client = &c->clients.row[i];
        if (&c->programs.row[c->program_of.row[i]] != c->body.program || client->keeps_for != NONE16)
            continue;
        name_id name = c->machines.row[c->processes.row[c->threads.row[client->thread].process].machine].name;
        const struct symbol *node = symbol_at(c, symbol_find(c, name_text(c, name)));
        client->handlers = c->body.program->handlers;
        if (node->restart == 0 || line->of_queue || line->of_server)
            continue;
        struct handler_rows h = {.row = {{ON_FAILURE, emit_restart(c, first, node)}}, .n = 1};
        client->handlers = handlers_add(c, client->handlers, &h);
        *LIST_ADD(c->arena, &c->handlers) = (struct handler){ERR_IN_HANDLER, h.row[0].code};
        client->handlers.n++;
    }
    c->line = line;
}

static void compile_program(struct compile *c, struct program *p)
{
    const struct line *line = &c->s->src.lines.row[p->line];
    c->body.program = p;
    c->body.vars.n = 0;
    c->body.condition = 0;
    c->line = line;
    find_variables(c, line);
    statement_begin(c, line);
    p->code = c->code.n;
    while (c->t->kind != T_COLON && c->t->kind != T_END)
        c->t++;
    bool has_lines_below = line_is_block(c->s, line) && line->end > p->line + 1;
    /* Released versions accept `a: repeat:`, so it cannot become an error. */
    if (has_lines_below && c->t->kind == T_COLON && c->t[1].kind == T_WORD && c->checks != NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(c->t + 1),
                  "this '%.40s' is ignored; put it on a line of its own, with its steps indented below it",
                  c->t[1].text);
    if (has_lines_below)
        compile_lines_of_program(c, line);
    else
        compile_inline_program(c);
    hand_out_handlers(c, line);
    compile_custom_locks(c);
    p->vars = c->body.vars.n;
    c->body.program = NULL;
}

void compile_programs(struct compile *c)
{
    uint32_t first_var = 0;
    find_entries(c);
    find_message_fields(c);
    for (uint32_t i = 0; i < c->programs.n && !c->arena->failed; i++)
        compile_program(c, &c->programs.row[i]);
    add_named_registers(c);
    finish_node_steps(c);
    for (uint32_t i = 0; i < c->clients.n && !c->arena->failed; i++) {
        struct client_plan *client = &c->clients.row[i];
        const struct program *p = &c->programs.row[c->program_of.row[i]];
        if (client->keeps_for != NONE16 && c->patience > 0) { /* it may run `to renew` */
            client->code = p->code;
            client->vars = (uint16_t)p->vars;
            client->first_var = c->clients.row[client->keeps_for].first_var;
        }
        if (client->keeps_for != NONE16)
            continue;
        client->code = p->code;
        client->vars = (uint16_t)p->vars;
        client->first_var = first_var;
        first_var += p->vars;
    }
}
