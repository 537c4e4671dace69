/* SPDX-License-Identifier: MIT
 *
 * stale_warning.c - warns of a `read` whose timeout is ignored, so that later steps use an old value.
 *
 *     repeat:
 *       read db/n as x
 *       on timeout: go on      x keeps the value of the previous round,
 *       write db/m x           and this step uses it
 *
 * Two searches of the control-flow graph decide, as for reaching definitions: an earlier read of the variable must
 * reach this read, and the handler must reach a use, each without another assignment on the way.
 */
#include <string.h>

#include "model/program/graph.h"
#include "scenarios/src/language/passes/passes.h"

/* A search through the steps that can follow, for as long as a variable keeps its value. */
struct trail {
    const struct compile *c;
    uint32_t var, n_vars; /* the variable, and the variables for its columns if it holds a row */
    struct worklist steps;
};

static bool is_read(const struct instr *k) { return step_is(k, READS_DATA) && k->var != NONE16; }

/* Whether k is a test such as `if done = 1: stop`. An old value is harmless there: it would have ended the loop when it
 * was new. */
static bool is_loop_exit_test(const struct trail *t, const struct instr *k)
{
    const struct instr *last = k->op == OP_UNLESS ? &t->c->code.row[k->jump - 1] : NULL;
    return last != NULL && (last->op == OP_STOP || step_is_jump(last, JUMP_BREAK));
}

/* Marks all steps that the worklist reaches until the variable is set. It enters no handlers, so it assumes that later
 * reads succeed. */
static void trail_follow(struct trail *t)
{
    for (uint32_t pc; worklist_take(&t->steps, &pc);) {
        const struct instr *k = &t->c->code.row[pc];
        if (k->var == t->var)
            continue;
        if (is_loop_exit_test(t, k))
            worklist_add(&t->steps, k->jump);
        else
            worklist_add_successors(&t->steps, t->c->code.row, pc);
    }
}

static bool expr_uses(const struct trail *t, uint32_t expr)
{
    for (; expr != NONE32 && t->c->exprs.row[expr].code != EX_END; expr++)
        if (t->c->exprs.row[expr].code == EX_VAR && t->c->exprs.row[expr].arg - t->var < t->n_vars)
            return true;
    return false;
}

static bool step_uses(const struct trail *t, const struct instr *k)
{
    struct ids captures = k->statement == NONE32 ? (struct ids){0, 0} : t->c->statements.row[k->statement].captures;
    bool uses = expr_uses(t, k->expr);
    for (uint32_t i = captures.first; i < captures.first + captures.n; i++)
        uses = uses || expr_uses(t, t->c->captures.row[i]);
    return uses && !is_loop_exit_test(t, k);
}

/* Where `on timeout: go on` leads, or the same for any failure; NONE32: the step has no such line. */
static uint32_t ignores_timeout(const struct compile *c, const struct instr *k)
{
    for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++) {
        const struct handler *h = &c->handlers.row[i];
        if (h->error == ERR_TIMEOUT && c->code.row[h->code].op == OP_JUMP)
            return h->code;
    }
    return NONE32;
}

static bool has_earlier_reading(struct trail *t, uint32_t read)
{
    memset(t->steps.reached, 0, t->c->code.n);
    for (uint32_t pc = 0; pc < t->c->code.n; pc++)
        if (is_read(&t->c->code.row[pc]) && t->c->code.row[pc].var == t->var)
            worklist_add(&t->steps, pc + 1);
    trail_follow(t);
    return t->steps.reached[read];
}

/* Returns a step behind the handler that uses the variable's old value, or NULL. */
static const struct instr *use_after(struct trail *t, uint32_t handler)
{
    memset(t->steps.reached, 0, t->c->code.n);
    worklist_add(&t->steps, handler);
    trail_follow(t);
    for (uint32_t pc = 0; pc < t->c->code.n; pc++)
        if (t->steps.reached[pc] && step_uses(t, &t->c->code.row[pc]))
            return &t->c->code.row[pc];
    return NULL;
}

void warn_of_stale_readings(struct compile *c)
{
    struct trail t = {.c = c, .steps = worklist_new(c->arena, c->code.n)};
    for (uint32_t pc = 0; pc < c->code.n && !c->arena->failed && !c->s->checks_protocol; pc++) {
        ASSERT(c->code.row != NULL);
        const struct instr *k = &c->code.row[pc];
        uint32_t handler = is_read(k) && k->origin == 0 ? ignores_timeout(c, k) : NONE32;
        if (handler == NONE32)
            continue;
        t.var = k->var;
        t.n_vars = 1 + (k->op == OP_GET ? c->tables.row[k->table].columns : 0u);
        const struct instr *use = has_earlier_reading(&t, pc) ? use_after(&t, handler) : NULL;
        if (use != NULL)
            diag_warn(c->checks->warnings, DIAG_WARNING,
                      token_place(line_start(c->s, source_line(&c->s->src, k->line))),
                      "if this read times out, its variable keeps the reading before, and line %u uses that; set the "
                      "variable to none above the read, or put that line under 'on ok'",
                      use->line);
    }
}
