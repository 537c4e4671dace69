/* SPDX-License-Identifier: MIT
 *
 * rounds.c - loop bound analysis: how many rounds a program takes before it gives up.
 *
 * `repeat 10:` has its count. Any other loop is bounded by its induction variables: `let misses = misses + 1` with
 * `if misses >= 10` counts as 11 rounds, one more than the constant, which also covers `>`. The bounds of nested loops
 * multiply. These are estimates from the constants of a program, and only decide how long the faults of a search are.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "scenarios/src/runner/flow.h"

#define ROUNDS_MAX INT64_C(1000000000)

struct program {
    const struct model_plan *p;
    uint32_t first, handlers, end; /* instructions. Its program-wide handlers come last, and may run in any loop */
    int64_t *rounds;
};

/* Multiplies, and saturates at ROUNDS_MAX. A factor b below 1 counts as 1. */
static int64_t times(int64_t a, int64_t b) { return b <= 1 ? a : a > ROUNDS_MAX / b ? ROUNDS_MAX : a * b; }

static bool is_variable(const struct expr_op *op) { return op->code == EX_VAR || op->code == EX_SHARED; }

static bool assigns(const struct model_plan *p, const struct instr *k, const struct expr_op *variable)
{
    const struct var_span set = step_sets(p, k);
    return step_is(k, ASSIGNS) && set.first == variable->arg && set.shared == (variable->code == EX_SHARED);
}

static bool mentions(const struct model_plan *p, const struct instr *k, const struct expr_op *variable)
{
    for (uint32_t i = k->expr; i != NONE32 && p->exprs[i].code != EX_END; i++)
        if (p->exprs[i].code == variable->code && p->exprs[i].arg == variable->arg)
            return true;
    return false;
}

static int64_t greatest_number(const struct model_plan *p, const struct instr *k)
{
    int64_t most = 0;
    for (const struct expr_op *op = &p->exprs[k->expr]; op->code != EX_END; op++)
        if (op->code == EX_CONST && op->tag == TAG_INT && op->imm > most)
            most = op->imm;
    return most < ROUNDS_MAX ? most : ROUNDS_MAX;
}

/* The greatest number in the expectations that read this `my.` variable. */
static int64_t expected_limit(const struct model_plan *p, uint16_t variable)
{
    int64_t most = 0;
    for (uint32_t i = 0, first = 0; p->n_visible > 0 && i < p->n_exprs; i++) {
        if (p->exprs[i].code == EX_END)
            first = i + 1;
        if (p->exprs[i].code != EX_VISIBLE || p->visible[p->exprs[i].arg].variable != variable)
            continue;
        const int64_t number = greatest_number(p, &(struct instr){.expr = first});
        most = number > most ? number : most;
    }
    return most;
}

/* The greatest number that a variable is given or compared with. Another thread may look at a `my.` variable. */
static int64_t limit_of(const struct program *g, const struct expr_op *variable, bool *is_tested)
{
    bool shared = variable->code == EX_SHARED;
    int64_t most = shared ? expected_limit(g->p, variable->arg) : 0;
    *is_tested = most > 1;
    for (uint32_t pc = shared ? 0 : g->first; pc < (shared ? g->p->n_code : g->end); pc++) {
        const struct instr *k = &g->p->code[pc];
        bool tests = step_is(k, TESTS) && mentions(g->p, k, variable);
        int64_t number = tests || assigns(g->p, k, variable) ? greatest_number(g->p, k) : 0;
        most = number > most ? number : most;
        *is_tested |= tests;
    }
    return most;
}

/* The greatest number in the expression of a step, or behind a variable in it. */
static int64_t bound_of(const struct program *g, const struct instr *k)
{
    int64_t most = greatest_number(g->p, k);
    bool is_tested;
    for (const struct expr_op *op = &g->p->exprs[k->expr]; op->code != EX_END; op++) {
        int64_t limit = is_variable(op) ? limit_of(g, op, &is_tested) : 0;
        most = limit > most ? limit : most;
    }
    return most;
}

/* The variable of a step like `let n = n + 1`, with this operator. NULL: it is no such step. */
static const struct expr_op *stepped(const struct model_plan *p, const struct instr *k, enum expr_code by)
{
    if (!step_is(k, ASSIGNS))
        return NULL;
    const struct expr_op *op = &p->exprs[k->expr];
    if (op[1].code == EX_END || op[2].code != by)
        return NULL;
    const struct expr_op *variable = op->code == EX_CONST ? op + 1 : op, *number = op->code == EX_CONST ? op : op + 1;
    return number->code == EX_CONST && number->tag == TAG_INT && is_variable(variable) && assigns(p, k, variable)
               ? variable
               : NULL;
}

static const struct expr_op *counter_at(const struct model_plan *p, uint32_t pc)
{
    const struct expr_op *up = stepped(p, &p->code[pc], EX_ADD);
    return up != NULL ? up : stepped(p, &p->code[pc], EX_SUB);
}

static bool is_in_loop(const struct program *g, uint32_t head, uint32_t back, uint32_t pc)
{
    return (pc >= head && pc <= back) || pc >= g->handlers;
}

/* Whether some step from `head` on can go past `pc`, and land at `to` or before it. */
static bool is_bypassed(const struct model_plan *p, uint32_t head, uint32_t pc, uint32_t to)
{
    bool bypassed = false;
    for (const struct instr *k = &p->code[head]; k < &p->code[pc]; k++) {
        bypassed |= k->jump > pc && k->jump <= to;
        for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++)
            bypassed |= p->handlers[i].code > pc && p->handlers[i].code <= to;
    }
    return bypassed;
}

/* The induction variable of the loop from `head` to `back` that the step at `pc` is the first to count, or NULL. A
 * variable that each round resets, like a tally of votes, is no induction variable. */
static const struct expr_op *induction_at(const struct program *g, uint32_t head, uint32_t back, uint32_t pc)
{
    const struct expr_op *counter = is_in_loop(g, head, back, pc) ? counter_at(g->p, pc) : NULL;
    for (uint32_t before = head; counter != NULL && before < pc; before++)
        if (is_in_loop(g, head, back, before) && assigns(g->p, &g->p->code[before], counter) &&
            (counter_at(g->p, before) != NULL || !is_bypassed(g->p, head, before, pc)))
            return NULL;
    return counter;
}

static int64_t counted_rounds(const struct program *g, uint32_t head, uint32_t back)
{
    int64_t rounds = 1;
    for (uint32_t pc = head; pc < g->end; pc++) {
        const struct expr_op *counter = induction_at(g, head, back, pc);
        bool is_tested = false;
        int64_t limit = counter == NULL ? 0 : limit_of(g, counter, &is_tested);
        rounds = times(rounds, is_tested ? limit + 1 : 1);
    }
    return rounds;
}

/* The total length of a wait with backoff over all rounds, in units of its first length. An exponential backoff
 * whose variable is tested has a cap, which already counts among the program's durations. */
static int64_t backed_off(const struct program *g, const struct instr *wait, int64_t rounds)
{
    for (uint32_t pc = g->first; pc < g->end; pc++) {
        const struct expr_op *counter = counter_at(g->p, pc), *pause = stepped(g->p, &g->p->code[pc], EX_MUL);
        if (counter != NULL && mentions(g->p, wait, counter))
            return times(rounds, rounds / 2 + 1);
        bool is_capped = true;
        if (pause != NULL && mentions(g->p, wait, pause))
            (void)limit_of(g, pause, &is_capped);
        int64_t factor = is_capped ? 0 : greatest_number(g->p, &g->p->code[pc]), sum = 1;
        for (int64_t i = 0; factor > 1 && i < rounds && sum < ROUNDS_MAX; i++)
            sum = times(sum, factor);
        if (factor > 1)
            return sum;
    }
    return rounds;
}

/* For each instruction, the last jump back to it; NONE32: no loop begins there.
 * A handler's jump into the body is none. */
static void find_back_edges(const struct program *g, uint32_t *back_edge)
{
    for (uint32_t pc = g->first; pc < g->end; pc++) {
        back_edge[pc] = NONE32;
        if (step_closes_loop(g->p->code, pc) && (pc < g->handlers || g->p->code[pc].jump >= g->handlers))
            back_edge[g->p->code[pc].jump] = pc;
    }
}

/* Induction variables bound only the outermost loop without a count, so that each is a factor only once. */
static void count_loops(const struct program *g, const uint32_t *back_edge)
{
    const struct instr *code = g->p->code;
    uint32_t counters_from = g->first;
    int64_t most = 1;
    for (uint32_t head = g->first; head < g->end; head++) {
        uint32_t back = back_edge[head];
        int64_t rounds = 1;
        if (back != NONE32 && loop_count(g->p, head) != NULL) {
            rounds = bound_of(g, loop_count(g->p, head));
        } else if (back != NONE32 && head >= counters_from) {
            rounds = counted_rounds(g, head, back);
            counters_from = back + 1;
        }
        for (uint32_t pc = head; rounds > 1 && pc <= back; pc++)
            g->rounds[pc] = times(g->rounds[pc], rounds);
        if (head < g->handlers)
            most = g->rounds[head] > most ? g->rounds[head] : most;
        else
            g->rounds[head] = times(g->rounds[head], most);
        if (step_is(&code[head], SLEEPS) && code[head].expr != NONE32)
            g->rounds[head] = backed_off(g, &code[head], g->rounds[head]);
    }
}

const int64_t *flow_find_rounds(struct arena *arena, const struct model_plan *p)
{
    int64_t *rounds = arena_alloc(arena, (p->n_code + 1) * sizeof *rounds);
    uint32_t *back_edge = arena_alloc(arena, (p->n_code + 1) * sizeof *back_edge);
    for (uint32_t i = 0; !arena->failed && i < p->n_clients; i++) {
        const struct client_plan *c = &p->clients[i];
        if (c->keeps_for != NONE16)
            continue;
        struct program g = {p, c->code, program_end(p, i), program_end(p, i), rounds};
        for (uint32_t k = c->handlers.first; k < c->handlers.first + c->handlers.n; k++)
            g.handlers = p->handlers[k].code < g.handlers ? p->handlers[k].code : g.handlers;
        for (uint32_t pc = g.first; pc < g.end; pc++) /* several nodes may run this code */
            rounds[pc] = 1;
        find_back_edges(&g, back_edge);
        if (!c->background) /* a server protocol has an option for its patience, and that is a timer */
            count_loops(&g, back_edge);
    }
    return rounds;
}
