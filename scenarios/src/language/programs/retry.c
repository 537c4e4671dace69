/* SPDX-License-Identifier: MIT
 *
 * retry.c - `retry [N times] every D [on ERROR, ...]: STEPS`.
 *
 *     without a limit                          with a limit
 *
 *                                                     OP_LOOP_INIT N
 *     again:  STEPS, which fail to `wait`      again: OP_LOOP_NEXT last
 *             OP_JUMP done                            STEPS, which fail to `wait`
 *     wait:   OP_EVERY_INIT                           OP_JUMP done
 *             OP_EVERY_NEXT again              wait:  OP_WAIT
 *     done:                                           OP_JUMP again
 *                                              last:  STEPS
 *                                              done:
 *
 * The last attempt is a second copy of the steps. So its error is that of a plain step: the handlers, the trace and
 * the reports need to know nothing about retries.
 */
#include "scenarios/src/language/programs/programs_part.h"

#define NESTED_RETRIES_MAX 4 /* each nested retry with a limit doubles the code */

struct retry {
    const struct line *line;
    const struct token *word, *colon;
    uint32_t limit; /* an expression; NONE32: there is no limit */
    ns wait;
    uint32_t errors;
};

static uint32_t retries_around(const struct scenario *s, const struct line *line)
{
    uint32_t n = 0;
    for (uint32_t depth = line->depth; depth > 1; depth--) {
        while (line->n == 0 || line->depth >= depth)
            line--;
        n += token_is(line_start(s, line), "retry");
    }
    return n;
}

static uint32_t take_limit(struct compile *c)
{
    const struct token *at = c->t;
    if (at->kind == T_COLON || at->kind == T_END || at_word(c, "every") || at_word(c, "on"))
        return NONE32;
    struct expr e = take_expr(c);
    if (!c->bad && e.type != TYPE_ANY && (e.type != TYPE_INT || (e.constant && e.value < 0)))
        complain(c, at, "'retry' needs a count or 'every' here, as in retry 3 times every 1s:");
    need_word(c, "times");
    return e.first;
}

static struct retry take_retry(struct compile *c)
{
    struct retry r = {.line = c->line, .word = c->t, .errors = FAILURES};
    if (retries_around(c->s, c->line) >= NESTED_RETRIES_MAX)
        complain(c, c->t, "retries nest at most %u deep; remove one", NESTED_RETRIES_MAX);
    c->t++;
    r.limit = take_limit(c);
    if (!take_word(c, "every"))
        complain(c, c->t, "a retry needs a wait between its attempts; add one here, as in every 1s");
    r.wait = take_duration(c, 1);
    if (take_word(c, "on"))
        r.errors = take_errors(c);
    r.colon = c->t;
    return r;
}

static bool uses_transaction(const struct compile *c, uint32_t start)
{
    for (uint32_t i = start; c->body.in_transaction && i < c->code.n; i++)
        if (c->code.row[i].statement < c->statements.n && !c->statements.row[c->code.row[i].statement].outside)
            return true;
    return false;
}

static void compile_attempt(struct compile *c, const struct retry *r)
{
    c->t = r->colon;
    compile_body(c);
    c->line = r->line;
}

static void check_attempt(struct compile *c, const struct retry *r, uint32_t start)
{
    if (!code_can_fail(c, start))
        complain(c, r->word, "nothing in this 'retry' can fail; to run steps again anyway, use 'repeat'");
    else if (c->body.script != 0)
        complain(c, r->word, "a script has no loops; put the 'retry' around the script");
    else if (r->errors != 1u << ERR_REFUSED && uses_transaction(c, start))
        complain(c, r->word,
                 "an error undoes the whole transaction; put the 'retry' around it, or retry only 'on refused'");
}

/* An unlimited retry waits as a polling loop does, so that a run can end when only futile attempts are left. */
static void emit_wait(struct compile *c, const struct retry *r, uint32_t again)
{
    struct instr wait = instr_none(OP_WAIT);
    if (r->limit == NONE32) {
        wait = instr_none(OP_EVERY_NEXT);
        wait.every_mode = EVERY_POLLS;
        wait.jump = again;
        wait.var = hidden_variable(c);
        emit(c, OP_EVERY_INIT)->var = wait.var;
    }
    wait.duration = r->wait;
    emit_instr(c, wait);
}

/* Returns where the next attempt begins. */
static uint32_t emit_count(struct compile *c, const struct retry *r)
{
    if (r->limit == NONE32)
        return c->code.n;
    struct instr count = instr_none(OP_LOOP_INIT);
    count.var = hidden_variable(c);
    count.expr = r->limit;
    emit_instr(c, count);
    emit(c, OP_LOOP_NEXT)->var = count.var;
    return c->code.n - 1;
}

void step_retry(struct compile *c)
{
    uint32_t problems = c->diags->total;
    struct retry r = take_retry(c);
    uint32_t again = emit_count(c, &r), start = c->code.n, condition = c->body.condition, vars = c->body.vars.n;
    compile_attempt(c, &r);
    if (c->diags->total > problems || c->arena->failed)
        return;
    check_attempt(c, &r, start);
    /* After a program-wide handler the program goes on behind a JUMP_OK, and must then pass the `on ok` too. */
    uint32_t done = emit_jump(c, OP_JUMP, NONE32);
    uint32_t failed = ok_follows(c, *c->body.block) ? emit_jump(c, OP_JUMP, NONE32) : NONE32;
    uint32_t wait = c->code.n;
    emit_wait(c, &r, again);
    handle_errors(c, r.errors, (struct ids){start, done - start}, wait);
    handle_errors(c, r.errors, (struct ids){c->code.n - 1, 1}, wait); /* the keeper of a lease may interrupt the wait */
    if (r.limit != NONE32) {
        emit_jump(c, OP_JUMP, again);
        jump_here(c, again);
        c->body.condition = condition;
        c->body.vars.n = vars; /* both copies use the same hidden variables, which later steps may read */
        compile_attempt(c, &r);
    }
    jump_here(c, done);
    if (failed < c->code.n) {
        c->code.row[done].jump_mode = JUMP_OK;
        c->code.row[failed].jump = c->code.n + 1;
    }
}
