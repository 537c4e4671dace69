/* SPDX-License-Identifier: MIT
 *
 * poll_round.c - see poll_round.h. A stack of slopes follows the stack of the evaluator.
 */
#include "model/queries/poll_round.h"

#include "model/plan/poll_period.h"
#include "model/program/access.h"

enum { SLOPE_UNKNOWN = 100 }; /* of a random time, and of one that grows faster than a clock */

struct slopes {
    struct expr_tracer tracer;
    struct m *m;
    uint16_t client;
    const struct statement_plan *statement; /* NULL: the client evaluates */
    int32_t slope[EXPR_STACK + 1];
};

static int32_t slope_of_operand(const struct slopes *x, const struct expr_op *op)
{
    const struct model_plan *p = x->m->p;
    if (op->code == EX_CAPTURE)
        op = &p->exprs[p->captures[x->statement->captures.first + op->arg]];
    if (op->code == EX_VAR)
        return x->m->poll_variables[p->clients[x->client].first_var + op->arg].slope;
    return op->code == EX_RANDOM ? SLOPE_UNKNOWN : op->code == EX_NOW || op->code == EX_CLOCK;
}

static bool is_known(int32_t slope) { return slope >= -1 && slope <= 1; }

static int32_t sum_of(int32_t a, int32_t b)
{
    return is_known(a) && is_known(b) && is_known(a + b) ? a + b : SLOPE_UNKNOWN;
}

static bool is_plausible(ns time) { return time > -4 * NS_MAX && time < 4 * NS_MAX; }

/* Lowers `same_for` to the time after which comparing a with b gives another result. `gain` is the slope of a - b. */
static void note_comparison(const struct slopes *x, uint16_t code, ns a, ns b, int32_t gain)
{
    struct poll_round *round = &x->m->polls[x->client];
    if (!is_known(gain) || !is_plausible(a) || !is_plausible(b)) {
        round->phase = POLL_BUSY;
        return;
    }
    ns left = gain * (b - a); /* until they are equal */
    if (code == EX_EQ || code == EX_NE)
        left += time_same(x->m->s, left, 0);
    else if ((code == EX_GT || code == EX_LE) == (gain > 0))
        left++;
    if (gain != 0 && time_before(x->m->s, 0, left))
        round->same_for = time_earlier(x->m->s, left, round->same_for);
    else
        round->sees_times = 1;
}

/* sides and slopes: the two on top of their stacks. */
static int32_t slope_of_pair(const struct slopes *x, uint16_t code, const struct value *sides, const int32_t *slopes)
{
    const int32_t a = sides[0].tag == TAG_NS ? slopes[0] : 0, b = sides[1].tag == TAG_NS ? slopes[1] : 0;
    const bool chooses = code == EX_MIN || code == EX_MAX;
    if (code == EX_ADD || code == EX_SUB)
        return sum_of(a, code == EX_ADD ? b : -b);
    if (!chooses && (code < EX_EQ || code > EX_GE)) {
        if (a != 0 || b != 0)
            x->m->polls[x->client].phase = POLL_BUSY;
        return 0;
    }
    if (sides[0].tag != TAG_NS || sides[1].tag != TAG_NS)
        return 0;
    note_comparison(x, code, sides[0].v, sides[1].v, sum_of(a, -b));
    return !chooses ? 0 : time_before(x->m->s, sides[0].v, sides[1].v) == (code == EX_MIN) ? a : b;
}

static void before_op(struct expr_tracer *self, const struct expr_op *op, struct value *stack, uint32_t n,
                      uint32_t counted)
{
    struct slopes *x = (struct slopes *)self;
    (void)counted;
    if (is_operand(op) || op->code == EX_SCAN || op->code == EX_SCAN_COLUMN)
        x->slope[n] = slope_of_operand(x, op);
    else if (op->code == EX_NEG)
        x->slope[n - 1] = -x->slope[n - 1];
    else if (!is_unary(op))
        x->slope[n - 2] = slope_of_pair(x, op->code, &stack[n - 2], &x->slope[n - 2]);
    else if (stack[n - 1].tag == TAG_NS && x->slope[n - 1] != 0)
        x->m->polls[x->client].phase = POLL_BUSY;
}

bool round_evaluate(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t expr, struct value *out,
                    enum model_failure *failure)
{
    struct slopes x = {.tracer = {before_op}, .m = m, .client = client};
    struct poll_round *round = &m->polls[client];
    ASSERT(round_is_idle(m, client));
    if (scope != NULL)
        x.statement = &m->p->statements[m->p->code[m->calls[scope->call].arg[ARG_INSTR]].statement];
    const bool good = expr_run_traced(m, scope == NULL ? client : NONE16, scope, expr, &x.tracer, out, failure);
    round->slope = (int8_t)(good && out->tag == TAG_NS ? x.slope[0] : 0);
    if (scope != NULL && expr == x.statement->value && round->slope != 0) /* no slope travels with an answer */
        round->phase = POLL_BUSY;
    return good;
}

void round_note_assignment(struct m *m, uint16_t client, const struct instr *k)
{
    if (op_of(k)->var == VAR_VALUE)
        m->poll_variables[m->p->clients[client].first_var + k->var].slope = (int32_t)m->polls[client].slope;
    struct poll_round *round = &m->polls[client];
    if (m->p->skipped->ignores_times && round->slope != 0 && step_sets(m->p, k).shared)
        round->same_for = time_earlier(m->s, round->same_for, longest_poll_period(m->p->flow));
}
