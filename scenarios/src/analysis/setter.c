/* SPDX-License-Identifier: MIT
 *
 * setter.c - see setter.h.
 */
#include "scenarios/src/analysis/setter.h"

#include "model/program/components.h"
#include "scenarios/src/analysis/responsible.h"

/* What the variable, or its entry, is after a step that sets it. */
static struct value value_after(const struct steps *s, const struct executed *step, const struct visible_plan *v,
                                struct value index)
{
    struct value value, at;
    for (uint32_t i = 0; i < v->n && step_value(s, step, i, &value) && value.tag != TAG_NONE; i++)
        if (!v->is_indexed || (step_value(s, step, v->n + i, &at) && value_equal(s->p->sim->names, at, index)))
            return value;
    return (struct value){0};
}

struct setter setter_of(const struct steps *s, const struct found *found, ns at, uint32_t records)
{
    const struct expr_op *op = &s->p->exprs[found->op];
    struct setter out = {0};
    if (op->code == EX_MONOTONIC && op->imm == 1) /* the earlier value of that variable */
        op--;
    if (!found_is_variable(op))
        return out;
    const struct visible_plan *v = &s->p->visible[op->arg];
    bool had_value = found->value.tag == TAG_NONE;
    for (uint32_t i = 1; i <= s->list.n; i++) {
        const struct executed *step = step_at(s, i);
        if (step->values == NONE32 || step->ended > at || step->end > records ||
            process_of_client(s->p, step->client) != v->process ||
            !span_has(step_sets(s->p, step->k), (struct var_ref){v->variable, true}))
            continue;
        const bool has_value = value_equal(s->p->sim->names, value_after(s, step, v, found->index), found->value);
        if (has_value && !had_value)
            out.step = i;
        had_value = has_value;
    }
    for (uint32_t i = out.step == 0 ? 1 : step_at(s, out.step)->end + 1; i <= records; i++) {
        const struct record *r = step_record(s, i);
        if (r->verb == V_CRASHES && r->actor == s->p->sim->processes[v->process].name)
            out.crash = i;
        if (r->verb == V_SHOWS && process_of_client(s->p, record_thread(s->p, r)) == v->process &&
            strcmp(s->p->sim->names->text[r->object], v->name) == 0 && found->value.tag == TAG_INT &&
            r->field[SHOWS_VALUE] == found->value.v)
            out = (struct setter){.record = i};
    }
    return out;
}
