/* SPDX-License-Identifier: MIT
 *
 * sections.c - compiles the *sections* of a custom lock: its blocks `to acquire:`, `to renew:` and `to release:`. The
 * first two succeed by a `hold` step, such as `hold for 30s token t`. programs_part.h has the conventions.
 *
 * A section is a subroutine. Each program that uses the lock gets its own copy of all three, behind its own code:
 *
 *  1. Every section ends with an OP_RETURN whose `jump` is the section's start. An omitted section has only that.
 *  2. All these instructions have the flag STEP_IN_SECTION.
 *  3. The three sections share their variables, which follow the program's. Neither side can name the other's.
 */
#include "scenarios/src/language/programs/programs_part.h"

/* --- steps ------------------------------------------------------------------------------------------ */

static void take_hold_token(struct compile *c, struct instr *i)
{
    if (take_word(c, "token")) {
        const struct token *at = c->t;
        struct expr e = take_expr(c);
        if (e.type != TYPE_INT && e.type != TYPE_ANY && (e.type != TYPE_NS || e.constant))
            complain(c, at, "a token must be a number");
        i->token_expr = e.first;
    } else if (!c->bad && c->body.section == SECTION_ACQUIRE && !c->locks.row[i->lock].tokenless) {
        complain_expected(c, "'token', because another 'hold' of this lock has one");
    }
}

/* Takes `[counted [by server]] [permits N]`, which make the lock re-entrant or a semaphore. Permits have no order, so
 * they cannot have fencing tokens. */
static void take_kind(struct compile *c, const struct instr *i)
{
    struct lock_plan *lock = &c->locks.row[i->lock];
    if (i->expr != NONE32 && take_word(c, "counted")) {
        lock->counted = take_word(c, "by") ? COUNTED_BY_SERVER : COUNTED_BY_CLIENT;
        if (lock->counted == COUNTED_BY_SERVER)
            need_word(c, "server");
    }
    if (!take_word(c, "permits"))
        return;
    const struct token *at = c->t;
    int64_t n = take_count(c, INT64_MIN, INT64_MAX, "a number of permits");
    if (n < 1 || n > NODES_MAX)
        complain(c, at, "a semaphore needs 1 to %u permits, as in permits 3", NODES_MAX);
    else if (!lock->tokenless)
        complain(c, at - 1, "a permit cannot fence the other holders; remove 'token' from each 'hold' of this lock");
    lock->permits = (uint16_t)n;
}

void step_hold(struct compile *c)
{
    struct instr i = instr_none(OP_HOLD);
    if (c->body.section != SECTION_ACQUIRE && c->body.section != SECTION_RENEW) {
        complain(c, c->t, "'hold' belongs below 'to acquire:' or 'to renew:' of a custom lock");
        return;
    }
    i.lock = c->body.section_lock;
    bool own_line = token_is(line_start(c->s, c->line), "hold");
    if (own_line && block_next(c, c->body.block) < c->body.block->end)
        complain(c, c->t, "'hold' ends 'to %s', so the steps below it never run; put it last",
                 section_words[c->body.section]);
    c->t++;
    if (take_word(c, "while")) {
        if (c->locks.row[i.lock].renews || c->custom[i.lock].timed)
            complain(c, c->t - 1, "the beats of its session renew this lock; remove 'to renew:' and 'hold for'");
        i.open = take_session(c);
        if (!c->bad && take_word(c, "counted"))
            c->opens.row[instr_open(&i)].traits |= OPEN_COUNTED;
        take_kind(c, &i);
        take_hold_token(c, &i);
        emit_instr(c, i);
        return;
    }
    need_word(c, "for");
    if (c->bad)
        return;
    const struct token *at = c->t;
    struct expr e = take_expr(c);
    if ((e.type != TYPE_NS && e.type != TYPE_ANY) || (e.constant && e.value <= 0))
        complain(c, at, "'hold for' needs a duration above 0s, with a unit, as in 10s");
    i.expr = e.first;
    if (take_word(c, "trust"))
        i.duration = take_duration(c, 1);
    else
        i.holds_anyway = take_word(c, "anyway");
    if (i.duration > 0 && at_word(c, "anyway"))
        complain(c, c->t, "a 'hold' with 'trust' never fails; remove 'anyway'");
    c->locks.row[i.lock].holds_late |= i.duration > 0 || instr_holds_anyway(&i);
    take_kind(c, &i);
    take_hold_token(c, &i);
    emit_instr(c, i);
}

/* A bare `keep` in `to acquire:` makes the lock renew itself. It sets properties of the lock, and emits nothing. */
void step_keep_itself(struct compile *c)
{
    struct lock_plan *lock = &c->locks.row[c->body.section_lock];
    const struct line *section = line_at(c, c->custom[c->body.section_lock].section[SECTION_ACQUIRE]);
    const struct token *at = c->t - 1;
    if (c->body.section != SECTION_ACQUIRE || at != line_start(c->s, c->line) || c->line->depth != section->depth + 1)
        complain(c, at, "this 'keep' counts for every attempt; put it on its own line, directly below 'to acquire:'");
    else if (!lock->renews)
        complain(c, at, "'keep' cannot renew this lock, because it has no 'to renew:'");
    lock->keeps_itself = 1;
    if (!take_word(c, "within"))
        return;
    lock->round = take_duration(c, 1);
    if (!take_word(c, "then"))
        return;
    need_word(c, "release");
    lock->releases_first = 1;
    uint32_t release = c->custom[c->body.section_lock].section[SECTION_RELEASE];
    if (!c->bad && (release == 0 || block_says(c, line_at(c, release), "close")))
        complain(c, at, "'then release' needs a 'to release:' that the keeper can run, so one without 'close'");
}

void check_custom_step(struct compile *c, const struct token *at, const struct instr *i)
{
    if (c->body.section != SECTION_NONE && i->lock != NONE16)
        complain(c, at, "the steps of a custom lock cannot use a lock");
    if (!lock_is_custom(c, i->lock) || i->lock + 1 == c->out->model.leadership)
        return;
    if (i->op == OP_FORCE_RELEASE)
        complain(c, at, "no service can free '%.40s'; change the rows that its protocol uses", at->text);
    if (i->op == OP_KEEP && !c->locks.row[i->lock].renews && c->custom[i->lock].timed)
        complain(c, at, "'keep' cannot renew '%.40s', because its protocol has no 'to renew:'", at->text);
}

static void check_inner_step(struct compile *c, const struct token *step, void *context)
{
    (void)context;
    c->bad = false;
    if (token_is(step, "acquire") || token_is(step, "claim") || token_is(step, "stop"))
        complain(c, step, "the steps of a custom lock cannot use '%s'", step->text);
}

/* --- the sections ----------------------------------------------------------------------------------- */

static void compile_section(struct compile *c, const struct line *line)
{
    struct block none = {0, 0};
    bool holds = block_says(c, line, "hold");
    statement_begin(c, line);
    if (c->body.section != SECTION_RELEASE && !holds)
        complain(c, c->t, "'to %s' can never succeed; end it with a step such as 'hold for 30s'",
                 section_words[c->body.section]);
    c->t += 2;
    c->body.block = &none;
    compile_body(c);
    c->body.block = NULL;
}

/* The variables that the length of a `hold for` is computed from. */
struct hold_sources {
    bool *known;
    LIST(uint16_t) vars;
};

/* Adds the variables that the expression reads to s. Returns whether it reads the clock `monotonic`. */
static bool add_sources(struct compile *c, struct hold_sources *s, uint32_t expr)
{
    bool reads = false;
    for (const struct expr_op *op = &c->exprs.row[expr]; op->code != EX_END; op++) {
        reads = reads || (op->code == EX_CLOCK && op->arg == CLOCK_MONOTONIC);
        if (op->code != EX_VAR || op->arg >= c->body.vars.n || s->known[op->arg])
            continue;
        s->known[op->arg] = true;
        *LIST_ADD(c->arena, &s->vars) = op->arg;
    }
    return reads;
}

/* Sets STEP_TIMES_HOLD on each `let` whose reading of `monotonic` flows into the length of a `hold for`. */
static void mark_hold_times(struct compile *c, uint32_t code)
{
    struct hold_sources s = {.known = arena_alloc(c->arena, c->body.vars.n + 1)};
    if (c->diags->total > 0 || c->arena->failed)
        return;
    for (uint32_t i = code; i < c->code.n; i++)
        if (c->code.row[i].op == OP_HOLD && c->code.row[i].expr != NONE32)
            (void)add_sources(c, &s, c->code.row[i].expr);
    for (uint32_t v = 0; v < s.vars.n; v++)
        for (struct instr *k = &c->code.row[code]; k < LIST_END(&c->code); k++)
            if (k->op == OP_LET && k->var == s.vars.row[v] && add_sources(c, &s, k->expr))
                k->flags |= STEP_TIMES_HOLD;
}

/* Declares `shared`, the first variable of the sections. Each `acquire` sets it: see model/clients/custom_lock.c. */
static void add_shared_variable(struct compile *c)
{
    uint32_t word = interner_find(&c->s->src.words, "shared", strlen("shared"));
    *LIST_ADD(c->arena, &c->body.vars) = (struct variable){
        .name = word == UINT32_MAX ? "" : c->s->src.words.text.row[word], .type = TYPE_BOOL, .set = 1, .table = NONE16};
}

static void compile_sections(struct compile *c, uint16_t lock)
{
    const struct custom_lock *custom = &c->custom[lock];
    const struct line *line = line_at(c, custom->line);
    struct program inner = {.line = custom->line, .code = c->code.n}, *outer = c->body.program;
    c->body.program = &inner;
    c->body.section_lock = lock;
    c->body.section = SECTION_ACQUIRE;
    c->body.first_variable = c->body.vars.n;
    if (c->locks.row[lock].shares)
        add_shared_variable(c);
    visit_sections(c, lock, check_inner_step, NULL);
    for (uint32_t i = SECTION_ACQUIRE; i < SECTIONS; i++)
        if (custom->section[i] != 0)
            find_variables(c, line_at(c, custom->section[i]));
    variables_set(c, custom->line + 1, line->end); /* an earlier attempt may have set any of them */
    for (; c->body.section < SECTIONS; c->body.section++) {
        struct instr end = instr_none(OP_RETURN);
        end.jump = c->code.n;
        c->body.condition = 0;
        if (custom->section[c->body.section] != 0)
            compile_section(c, line_at(c, custom->section[c->body.section]));
        end.lock = lock;
        end.section = c->body.section;
        end.var = (uint16_t)c->body.first_variable;
        end.n_vars = (uint16_t)(c->body.vars.n - c->body.first_variable);
        c->line = line;
        emit_instr(c, end);
    }
    for (uint32_t i = inner.code; i < c->code.n; i++)
        c->code.row[i].flags |= STEP_IN_SECTION;
    mark_hold_times(c, inner.code);
    c->body.section = SECTION_NONE;
    c->body.first_variable = 0;
    c->body.program = outer;
}

void compile_custom_locks(struct compile *c)
{
    uint64_t used = 0;
    for (uint32_t i = c->body.program->code; i < c->code.n; i++)
        if (lock_is_custom(c, c->code.row[i].lock) && c->code.row[i].lock + 1 != c->out->model.leadership)
            used |= UINT64_C(1) << c->code.row[i].lock;
    for (uint16_t lock = 0; lock < c->locks.n && !c->arena->failed; lock++)
        if (used >> lock & 1)
            compile_sections(c, lock);
}

/* Returns the `patience` of struct sim_plan, or 0 without custom locks. It must also be long enough to wait out the
 * lease of a built-in lock or a job. */
ns patience_of_run(const struct compile *c)
{
    ns patience = c->patience;
    for (uint32_t i = 0; i < c->code.n && patience > 0; i++) {
        const struct instr *k = &c->code.row[i];
        const struct lock_plan *lock = k->op == OP_ACQUIRE ? &c->locks.row[k->lock] : NULL;
        ns lease = lock != NULL        ? lock->ttl + lock->service_margin + lock->lock_delay
                   : k->op == OP_CLAIM ? c->queues.row[k->queue].lease
                                       : 0;
        ns wait = LEASES_OF_PATIENCE * (lease + REQUEST_TIMEOUT_NS);
        patience = wait > patience ? wait : patience;
    }
    return patience;
}
