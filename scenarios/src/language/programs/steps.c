/* SPDX-License-Identifier: MIT
 *
 * steps.c - the steps of a program, one function a word.
 *
 * Each takes its words first and emits its instruction last, so that a problem emits nothing half-made.
 */
#include <string.h>

#include "scenarios/src/language/programs/programs_part.h"
#include "scenarios/src/language/syntax/words.h"

/* --- parts that several steps have ------------------------------------------------------------------- */

static uint16_t take_lock(struct compile *c)
{
    uint32_t index = take_path(c, SYM_LOCK, "lock");
    return index == NONE32 ? NONE16 : symbol_at(c, index)->lock;
}

/* A lock that some program acquires. */
static uint16_t take_own_lock(struct compile *c)
{
    const struct token *at = c->t;
    uint16_t lock = take_lock(c);
    if (!c->bad && lock < c->acquired.n && !c->acquired.row[lock] && strchr(at->text, '/') == NULL)
        complain(c, at, "no program acquires '%.60s'", at->text);
    return lock;
}

static void complain_held(struct compile *c, const struct variable *v, const char *what)
{
    const char *name = c->t->text;
    if (v->type == TYPE_BATCH)
        complain(c, c->t, "'%.40s' is a batch: take its jobs one by one, as in for job in %.40s:", name, name);
    else if (v->type == TYPE_ROW)
        complain(c, c->t, "'%.40s' is a row of a table, not %s; change it with 'update'", name, what);
    else
        complain(c, c->t, "'%.40s' is %s, not %s", name, kind_name(v->type), what);
}

/* Behind `for`: a job or row that a variable holds, or a lock. A row has no issuer of tokens: `writes` go without. */
static void take_acts_for(struct compile *c, struct instr *i, bool writes)
{
    const struct token *at = c->t;
    if (at_word(c, "none") && !step_is(i, ACTS_AS_HOLDER))
        complain(c, at, "'fence' needs a token; name a lock or job here");
    i->for_none = take_word(c, "none");
    if (i->for_none)
        return;
    i->for_var = take_held(c, 1u << TYPE_JOB | 1u << TYPE_ROW, "a job");
    if (i->for_var == NONE16 && c->locks.n == 0 && c->queues.n + c->tables.n > 0)
        complain_no_variable(c);
    else if (i->for_var == NONE16)
        i->for_lock = take_own_lock(c);
    else if (!c->bad && writes && c->body.vars.row[i->for_var].type == TYPE_ROW)
        complain(c, at, "a row is not a token; name the column that holds one, as in token %.40s.epoch", at->text);
}

bool take_lock_of_write(struct compile *c, struct instr *i)
{
    if (i->for_none || !take_word(c, "for"))
        return false;
    if (step_has_for(i) && (at_word(c, "none") || step_is(i, ON_ROW)))
        complain(c, c->t - 1, "'for' appears twice; remove one");
    else if (step_is(i, WRITES_DATA) && take_word(c, "none"))
        i->for_none = true;
    else if (step_is(i, ON_ROW))
        i->for_lock = take_own_lock(c);
    else
        take_acts_for(c, i, true);
    return true;
}

/* `token EXPR` and `for LOCK`, in any order; false: neither is next. */
static bool take_authority(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    if (take_word(c, "token")) {
        struct expr e = take_expr(c);
        bool of_row = e.type == TYPE_NS && !e.constant && c->tables.n > 0; /* a token column may hold a time */
        if (!c->bad && e.type != TYPE_INT && e.type != TYPE_ANY && !of_row)
            complain(c, at + 1, "a token must be a number");
        if (e.constant && e.value < 0)
            complain(c, at + 1, "a token cannot be negative");
        i->token_expr = e.first;
        i->flags |= WRITE_TOKEN_EXPR;
    } else if (!take_lock_of_write(c, i)) {
        return false;
    }
    if ((i->for_lock != NONE16 || i->for_var != NONE16) && i->token_expr != NONE32)
        complain(c, at, "use either 'token' or 'for', not both");
    return true;
}

uint16_t take_variable(struct compile *c)
{
    if (shared_is_next(c))
        complain(c, c->t, "only 'let' sets a 'my.' variable; use a plain name here, then copy it");
    const struct token *t = take_name(c, "the name of a variable");
    uint32_t index = c->bad ? NONE32 : variable_find(c, t->text);
    return index == NONE32 ? NONE16 : (uint16_t)index;
}

uint16_t take_held(struct compile *c, uint32_t types, const char *what)
{
    uint32_t index = c->bad || c->t->kind != T_WORD ? NONE32 : variable_find(c, c->t->text);
    if (index == NONE32)
        return NONE16;
    const struct variable *v = &c->body.vars.row[index];
    variable_used(c, index);
    if (!(types >> v->type & 1))
        complain_held(c, v, what);
    else if (!v->set)
        complain(c, c->t, "variable '%.40s' has no value yet here", c->t->text);
    c->t++;
    return (uint16_t)index;
}

void complain_no_variable(struct compile *c)
{
    static const char expected[] = "a variable that holds a job, as in claim jobs as job";
    uint32_t n = 0, room = diags_full(c->diags) ? 0 : c->body.vars.n;
    const char **words = arena_alloc(c->arena, (room + 1) * sizeof *words);
    for (uint32_t i = 0; words != NULL && i < room; i++)
        if (c->body.vars.row[i].type == TYPE_JOB && c->body.vars.row[i].name[0] != '\0')
            words[n++] = c->body.vars.row[i].name;
    if (n > 0 && c->t->kind == T_WORD)
        complain_unknown(c, c->t, "job", words, n);
    else if (c->t->kind == T_WORD && c->out->model.named_errors >> ERR_SIGTERM & 1)
        complain(c, c->t,
                 "this thread has no job '%.40s'; only the thread that claims a job can end it, so write the 'on "
                 "sigterm' there",
                 c->t->text);
    else
        complain_expected(c, expected);
}

void no_option(struct compile *c, const char *const *words, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        if (at_word(c, words[i]))
            complain(c, c->t, "'%s' appears twice; remove one", words[i]);
    if (c->t->kind == T_WORD && n > 0)
        complain_unknown(c, c->t, "word here", words, n);
    else
        complain_expected(c, "the end of the line");
}

/* A duration: a constant goes into the instruction, anything else is worked out when the step runs. */
void take_time(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    c->expr.may_draw = true;
    struct expr e = take_expr(c);
    c->expr.may_draw = false;
    if (c->bad)
        return;
    if (e.type != TYPE_NS && e.type != TYPE_ANY)
        complain(c, at, "expected a duration, as in 10s, found '%.40s'", at->text);
    else if (e.constant && e.value < 0)
        complain(c, at, "a duration cannot be less than 0s");
    else if (e.constant)
        i->duration = e.value;
    else
        i->expr = e.first;
    if (take_symbol(c, T_DOTS))
        take_range_end(c, at, i);
}

/* --- locks ------------------------------------------------------------------------------------------------ */

bool take_waiting(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    bool again = i->acquire_mode != ACQUIRE_BLOCK && (at_word(c, "try") || at_word(c, "within"));
    if (again) {
        complain(c, at, "use either 'try' or 'within', not both");
    } else if (take_word(c, "try")) {
        i->acquire_mode = ACQUIRE_TRY;
    } else if (take_word(c, "within")) {
        i->acquire_mode = ACQUIRE_WITHIN;
        i->duration = take_duration(c, 1);
    } else if (i->var == NONE16 && take_word(c, "as")) {
        i->var = take_variable(c);
    } else {
        return false;
    }
    return true;
}

static void step_acquire(struct compile *c)
{
    static const char *const words[] = {"try", "within", "as", "shared"};
    struct instr i = instr_none(OP_ACQUIRE);
    c->t++;
    i.lock = take_lock(c);
    while (!c->bad && c->t->kind != T_END)
        if (!(i.flags & STEP_SHARED) && take_word(c, "shared"))
            i.flags |= STEP_SHARED;
        else if (!take_waiting(c, &i))
            no_option(c, words, 4);
    if (!c->bad && i.flags & STEP_SHARED && !c->locks.row[i.lock].shares)
        complain(c, c->t - 1, "this lock has no shared grants; remove 'readers off' from its line");
    if (!c->bad && i.var < c->body.vars.n)
        c->body.vars.row[i.var].lock = i.lock;
    emit_instr(c, i);
}

/* keep, check, release, force-release: a lock, or for the first two a job that a variable holds. */
static void step_lock(struct compile *c)
{
    struct instr i = instr_none(op_of_word(c->t->text));
    c->t++;
    if (i.op == OP_KEEP && session_is_next(c)) {
        emit_session_step(c, OP_KEEP_SESSION);
        return;
    }
    if (i.op == OP_KEEP && c->body.section != SECTION_NONE && (c->t->kind == T_END || at_word(c, "within"))) {
        step_keep_itself(c);
        return;
    }
    bool job = i.op == OP_KEEP || i.op == OP_CHECK;
    if (job)
        i.job_var = take_held(c, 1u << TYPE_JOB, "a job");
    if (job && i.job_var == NONE16 && c->locks.n == 0 && c->queues.n > 0)
        complain_no_variable(c);
    if (i.job_var == NONE16)
        i.lock = i.op == OP_FORCE_RELEASE ? take_lock(c) : take_own_lock(c);
    check_custom_step(c, c->t - 1, &i);
    emit_instr(c, i);
}

/* --- stores ------------------------------------------------------------------------------------------------- */

/* A table's row or a store's register: what the word at c->t names decides. */
static bool row_is_next(struct compile *c)
{
    uint32_t index = c->t->kind == T_WORD ? symbol_find(c, c->t->text) : NONE32;
    bool known = index != NONE32 && symbol_at(c, index)->kinds & (SYM_STORE | SYM_TABLE);
    if (!known && c->tables.n > 0 && c->t->kind == T_WORD)
        symbol_unknown(c, c->t, c->t->text, SYM_STORE | SYM_TABLE, "store or table");
    return table_at(c, c->t) != NONE16;
}

static void step_read(struct compile *c)
{
    struct instr i = instr_none(OP_READ);
    c->t++;
    if (first_is_next(c, c->t) || all_is_next(c, c->t) || row_variable_is_next(c) || row_is_next(c)) {
        step_get(c);
        return;
    }
    take_step_register(c, &i);
    if (take_word(c, "as"))
        i.var = take_variable(c);
    else if (!c->bad)
        i.var = hidden_variable(c);
    emit_instr(c, i);
}

/* `name` is the word that names the store. */
static void need_conditional_write(struct compile *c, const struct token *name, const struct token *at,
                                   const char *step)
{
    uint32_t index = c->bad ? NONE32 : symbol_find(c, name->text);
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_STORE &&
        c->stores.row[symbol_at(c, index)->store].unconditional)
        complain(c, at,
                 "'%s' needs a conditional write, but store '%.40s' says 'no conditional writes'; remove one of the "
                 "two, or keep this data in another store",
                 step, name->text);
}

static void step_write(struct compile *c)
{
    static const char *const words[] = {"if", "token", "for"};
    struct instr i = instr_none(OP_WRITE);
    const struct token *store = ++c->t;
    if (table_at(c, c->t) != NONE16)
        complain(c, c->t, "'%.40s' is a table; change its rows with 'update'", c->t->text);
    take_step_register(c, &i);
    if (!c->bad && c->t->kind == T_END)
        complain_expected(c, "the value to write");
    i.expr = c->bad ? NONE32 : take_expr(c).first;
    while (!c->bad && c->t->kind != T_END) {
        if (take_word(c, "if")) {
            const struct token *at = c->t - 1;
            need_word(c, "unchanged");
            need_conditional_write(c, store, at, "if unchanged");
            i.flags |= WRITE_IF_UNCHANGED;
        } else if (!take_authority(c, &i)) {
            no_option(c, words, 3);
        }
    }
    emit_instr(c, i);
}

static void take_authorities(struct compile *c, struct instr *i)
{
    static const char *const words[] = {"token", "for"};
    while (!c->bad && c->t->kind != T_END)
        if (!take_authority(c, i))
            no_option(c, words, 2);
}

static void step_delete(struct compile *c)
{
    struct instr i = instr_none(OP_DELETE);
    c->t++;
    if (first_is_next(c, c->t) || all_is_next(c, c->t) || row_variable_is_next(c) || row_is_next(c)) {
        step_erase(c);
        return;
    }
    take_step_register(c, &i);
    take_authorities(c, &i);
    emit_instr(c, i);
}

/* The lock of the nearest `acquire` above; NONE16: there is none, or a `claim` is nearer. */
static uint16_t lock_above(const struct compile *c)
{
    for (uint32_t i = c->code.n; i > c->body.program->code; i--)
        if (step_is(&c->code.row[i - 1], ASKS_FOR_GRANT))
            return c->code.row[i - 1].lock;
    return NONE16;
}

static void step_fence(struct compile *c)
{
    struct instr i = instr_none(OP_FENCE);
    const struct token *at = c->t++;
    uint32_t store = take_store_on(c, &i.replica);
    i.store = store == NONE32 ? NONE16 : symbol_at(c, store)->store;
    need_conditional_write(c, at + 1, at, "fence");
    take_authorities(c, &i);
    if (i.token_expr == NONE32 && i.for_var == NONE16)
        need_token(c, at, i.for_lock != NONE16 ? i.for_lock : lock_above(c));
    emit_instr(c, i);
}

static void step_require(struct compile *c)
{
    struct instr i = instr_none(OP_REQUIRE);
    const struct token *at = ++c->t;
    uint32_t start = c->code.n;
    c->expr.hidden_reads.n = 0;
    c->expr.in_require = true;
    struct expr e = take_expr(c);
    c->expr.in_require = false;
    if (!c->bad && e.type != TYPE_BOOL && e.type != TYPE_ANY)
        complain(c, at, "'require' needs a comparison");
    i.expr = e.first;
    emit_instr(c, i);
    for (uint32_t k = start; k + 1 < c->code.n; k++)
        c->code.row[k].jump = c->code.n; /* a read that fails fails the whole step: this is behind it */
}

/* --- the rest -------------------------------------------------------------------------------------------------- */

/* The variable of the job or row that a key is taken from; NONE16: none. Without that job there is no effect. */
static uint16_t job_of_key(const struct compile *c, const struct expr_op *key)
{
    for (uint16_t var = 0; var < c->body.vars.n && (key->code == EX_VAR || key->code == EX_VAR_TOKEN); var++) {
        const struct variable *v = &c->body.vars.row[var];
        bool row = v->type == TYPE_ROW && v->table < c->tables.n;
        uint32_t last = var + (row ? c->tables.row[v->table].columns : 0u);
        if ((row || v->type == TYPE_JOB) && key->arg >= var && key->arg <= last)
            return var;
    }
    return NONE16;
}

static void step_effect(struct compile *c)
{
    static const char *const words[] = {"key", "for"};
    struct instr i = instr_none(OP_EFFECT);
    c->t++;
    i.text = name_of(c, take_text(c));
    while (!c->bad && c->t->kind != T_END) {
        if (i.expr == NONE32 && take_word(c, "key"))
            i.expr = take_expr(c).first;
        else if (!step_has_for(&i) && take_word(c, "for"))
            take_acts_for(c, &i, false);
        else
            no_option(c, words, 2);
    }
    if (!c->bad && i.expr < c->exprs.n)
        i.job_var = job_of_key(c, &c->exprs.row[i.expr]);
    emit_instr(c, i);
}

static void step_ping(struct compile *c)
{
    struct instr i = instr_none(OP_PING);
    const struct token *at = ++c->t;
    if (pings_replica(c)) {
        step_ping_replica(c);
        return;
    }
    i.duration = REQUEST_TIMEOUT_NS;
    if (at->kind == T_OPEN)
        i.name_expr = take_name_expr(c);
    uint32_t index = at->kind == T_OPEN ? NONE32 : take_path(c, SYM_NODE | SYM_SERVICE, "node or service");
    if (index != NONE32) {
        const struct symbol *s = symbol_at(c, index);
        i.process = s->kinds & SYM_NODE ? s->program : s->service_process;
        if (i.process == NONE16 && lock_is_custom(c, s->lock))
            complain(c, at, "lock '%.40s' has no server of its own; ping a table that its protocol uses", at->text);
        if (!(s->kinds & SYM_NODE) && s->kinds & SYM_LOCK && c->locks.row[s->lock].kind == LOCK_QUORUM)
            complain(c, at, "'%.40s' is a quorum: ping one of its voters, as in ping %.40s.1", at->text, at->text);
    }
    if (take_word(c, "within"))
        i.duration = take_duration(c, 1);
    emit_instr(c, i);
}

static void step_work(struct compile *c)
{
    struct instr i = instr_none(OP_WORK);
    c->t++;
    take_time(c, &i);
    if (take_word(c, "for"))
        take_acts_for(c, &i, false);
    emit_instr(c, i);
}

static void step_wait(struct compile *c)
{
    struct instr i = instr_none(OP_WAIT);
    c->t++;
    if (take_word(c, "for")) {
        step_wait_for(c);
        return;
    }
    const struct token *after = c->t->kind == T_WORD ? c->t + 1 : c->t;
    if ((token_is(after, "some") || token_is(after, "no")) && after[1].kind == T_WORD)
        complain(c, c->t, "expected 'for' before a condition, as in wait for some TABLE where ...");
    if (take_word(c, "until")) {
        i.op = OP_WAIT_UNTIL;
        i.duration = take_duration(c, 0);
    } else {
        take_time(c, &i);
    }
    emit_instr(c, i);
}

static void step_stop(struct compile *c)
{
    c->t++;
    emit_instr(c, instr_none(OP_STOP));
}

static void step_exit(struct compile *c)
{
    struct instr i = instr_none(OP_EXIT);
    c->t++;
    i.duration = take_word(c, "for") ? take_duration(c, 1) : NS_NEVER;
    emit_instr(c, i);
}

/* `x = `, `my.x = ` or `x[i] = `. */
static bool is_assignment(const struct token *t)
{
    if (t->kind != T_WORD)
        return false;
    for (t++; t->kind == T_DOT && t[1].kind == T_WORD;)
        t += 2;
    if (t->kind == T_OPEN && t[-1].glued) {
        while (t->kind != T_END && t->kind != T_CLOSE)
            t++;
        if (t->kind == T_CLOSE)
            t++;
    }
    return t->kind == T_EQ;
}

static void dispatch_step(struct compile *c)
{
    static const struct dispatch rows[] = {
#define X(name, group, built, handler, syntax, sentence, example) {name, built, handler},
        STEP_WORDS(X)
#undef X
    };
    if (at_word(c, STEP_KEY_IS_NONE) || at_word(c, STEP_KEY_IS_UNKNOWN)) {
        emit_failure(c, RAISES_FAILURE + (token_is(c->t++, STEP_KEY_IS_NONE) ? FAIL_LOCK_NONE : FAIL_LOCK_KEY));
        return;
    }
    bool is_step = false;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        is_step |= token_is(c->t, rows[i].name);
    if (!is_step && is_assignment(c->t))
        complain(c, c->t, "an assignment begins with 'let', as in let x = 1 or let votes[me] = 1");
    else
        dispatch_word(c, rows, sizeof rows / sizeof *rows, "step");
}

static void dispatch_plain_step(struct compile *c)
{
    const struct line *line = c->line;
    take_with_time_limit(c, dispatch_step);
    if (c->line == line)
        statement_end(c);
}

void compile_step(struct compile *c)
{
    uint32_t start = c->code.n;
    uint32_t index = (uint32_t)(c->line - c->s->src.lines.row);
    if (block_is_next(c))
        dispatch_step(c);
    else
        take_step(c, dispatch_plain_step);
    finish_hidden_queries(c, start);
    variables_set(c, index, index + 1);
}
