/* SPDX-License-Identifier: MIT
 *
 * node_evidence.c - collects the variables of nodes that a false `expect` line has read, so that a report can show
 * their values.
 *
 * Which entry of a variable a line reads is known only during its evaluation. So the line is evaluated again, with a
 * callback before each op. A second pass tests whether the line is false only because <, <=, > or >= met the value
 * `none`. If so, the first such comparison is listed too.
 */
#include "model/queries/entries.h"
#include "model/queries/expr.h"
#include "model/queries/visible.h"
#include "scenarios/src/runner/expect.h"

struct collector {
    struct expr_tracer tracer;
    struct m *m;
    struct found *found;
    uint32_t n;
    uint32_t count, kept; /* in a `count ... where`: the count's index in `found`, and how much of `found` is final */
    uint32_t none_op;     /* the first ordering comparison that met `none`; 0: no comparison did */
};

static void add(struct collector *x, const struct expr_op *op, struct value index, struct value v)
{
    const struct expr_op *ops = x->m->p->exprs;
    for (const struct found *f = x->found; f < x->found + x->n && found_is_variable(op); f++)
        if (found_is_variable(&ops[f->op]) && ops[f->op].arg == op->arg && f->index.v == index.v &&
            value_is_word(f->index) == value_is_word(index))
            return;
    if (x->n < FOUND_MAX)
        x->found[x->n++] = (struct found){.op = (uint32_t)(op - ops), .value = v, .index = index};
}

static struct value value_of(const struct var_state *var) { return (struct value){var->v, var->tag}; }

/* Notes what the op is about to read. A `count ... where` keeps only the values of its first matching entry. */
static void collect(struct expr_tracer *self, const struct expr_op *op, struct value *stack, uint32_t n,
                    uint32_t counted)
{
    struct collector *x = (struct collector *)self;
    struct value v;
    if (op->code == EX_VISIBLE && op->imm == 0) {
        add(x, op, value_none(), value_of(visible_copy(x->m, op->arg)));
    } else if (op->code == EX_MONOTONIC) {
        add(x, op, value_none(), value_of(&x->m->visible->value[op->arg]));
    } else if (op->code == EX_ENTRY && entry_get(x->m, visible_copy(x->m, op->arg), stack[n - 1], &v)) {
        add(x, op, stack[n - 1], v);
    } else if (op->code == EX_VALUE) {
        const struct var_state *entry = &visible_copy(x->m, op[-1].arg)[counted];
        add(x, op - 1, entry_index(entry), value_of(entry));
    } else if (op->code == EX_COUNT && op->imm == 0) {
        add(x, op, value_none(), value_int(entry_count(x->m, visible_copy(x->m, op[-1].arg))));
    } else if (op->code == EX_COUNT) {
        x->count = x->n;
        add(x, op, value_none(), value_int(0));
        x->kept = x->n;
    } else if (op->code == EX_WHERE && op->imm > 0 && x->count < FOUND_MAX) {
        if (stack[n - 1].v != 0 && x->found[x->count].value.v++ == 0)
            x->kept = x->n;
        x->n = x->kept;
    }
}

/* Forces each ordering comparison to true if one side is `none`. */
static void excuse_none(struct expr_tracer *self, const struct expr_op *op, struct value *stack, uint32_t n,
                        uint32_t counted)
{
    struct collector *x = (struct collector *)self;
    (void)counted;
    if (op->code < EX_LT || op->code > EX_GE || (stack[n - 2].tag != TAG_NONE && stack[n - 1].tag != TAG_NONE))
        return;
    expr_force(op, &stack[n - 2], true);
    if (x->none_op == 0)
        x->none_op = (uint32_t)(op - x->m->p->exprs);
}

uint32_t expect_found_of_nodes(struct sim *s, uint32_t first, struct found *found, uint32_t n)
{
    struct collector x = {.tracer = {collect}, .m = m_of(s), .found = found, .n = n};
    struct gauge *gauge = sim_gauge(s, NULL);
    const bool is_true = expr_trace(x.m, first, &x.tracer);
    x.tracer.before = excuse_none;
    if (!is_true && x.n > n && expr_trace(x.m, first, &x.tracer) && x.none_op != 0) {
        if (x.n == FOUND_MAX)
            x.n--;
        add(&x, &x.m->p->exprs[x.none_op], value_none(), value_none());
    }
    sim_gauge(s, gauge);
    return x.n;
}
