/* SPDX-License-Identifier: MIT
 *
 * classic_facts.c - the questions about a run that several tests of classic.h ask: see classic_part.h.
 */
#include "fuzz/explain/classic_part.h"
#include "scenarios/src/runner/judgement.h"

#define SOURCE_HOPS_MAX 4 /* so many `let` steps lie between a value and its source, at most */

/* --- blame ------------------------------------------------------------------------------------------------------- */

struct blame blame_step(const struct run_facts *f, uint32_t step)
{
    if (step == 0)
        return NO_BLAME;
    if (step_at(f->s, step)->caller != 0)
        step = step_at(f->s, step)->caller;
    const struct instr *k = step_at(f->s, step)->k;
    return (struct blame){.line = step_has_line(k) ? k->line : 0, .step = step};
}

struct blame blame_if_cured(const struct run_facts *f, enum gate gate, uint32_t step)
{
    if (step == 0 || !explain_is_cured_by(f->e, gate))
        return NO_BLAME;
    struct blame blame = blame_step(f, step);
    blame.is_of_service = !(f->p->off_for_all >> gate & 1);
    return blame;
}

const struct violation *violation_of(const struct run_facts *f, uint32_t rule)
{
    const struct run *run = f->x->run;
    for (const struct violation *v = run->violation; v < run->violation + run->n_violations; v++)
        if (v->invariant == rule && f->broken >> rule & 1)
            return v;
    return NULL;
}

bool breaks_stated_rule(const struct run_facts *f)
{
    return f->x->what == EXPLAINED_ALWAYS || f->broken & (RULES_OF_FILE | RULE_BIT(INV_ASSERTION));
}

/* --- steps and records ------------------------------------------------------------------------------------------- */

uint32_t step_of_record(const struct run_facts *f, uint32_t record)
{
    return record == 0 || record > f->s->n_records ? 0 : f->s->step_of[record - 1];
}

uint32_t record_of_step(const struct run_facts *f, uint32_t step, uint16_t verb)
{
    const struct executed *executed = step_at(f->s, step);
    for (uint32_t i = executed->first + 1; i <= f->s->n_records && i <= executed->end; i++)
        if (step_of_record(f, i) == step && step_record(f->s, i)->verb == verb)
            return i;
    return 0;
}

uint32_t step_after(const struct run_facts *f, uint32_t step)
{
    for (uint32_t i = step + 1; i <= f->s->list.n; i++)
        if (step_at(f->s, i)->client == step_at(f->s, step)->client)
            return step_at(f->s, i)->before == step ? i : 0;
    return 0;
}

uint32_t crash_between(const struct run_facts *f, name_id node, uint32_t from, uint32_t to)
{
    for (uint32_t i = from + 1; i <= to; i++)
        if (step_record(f->s, i)->verb == V_CRASHES && step_record(f->s, i)->actor == node)
            return i;
    return 0;
}

bool got_no_answer(const struct run_facts *f, uint32_t step)
{
    const uint32_t failure = step_at(f->s, step)->failed ? record_of_step(f, step, V_FAILED) : 0;
    if (failure == 0)
        return false;
    const name_id error = step_record(f->s, failure)->object;
    return error == f->p->error_name[ERR_TIMEOUT] || error == f->p->error_name[ERR_UNREACHABLE];
}

bool is_users_step(const struct run_facts *f, uint32_t step)
{
    return step != 0 && step_at(f->s, step)->k->origin == 0 && step_has_line(step_at(f->s, step)->k);
}

bool has_changed_data(const struct run_facts *f, uint32_t step)
{
    const struct instr *k = step_at(f->s, step)->k;
    return f->x->changes_data[step] && (step_changes_user_data(f->p, k) || k->op == OP_ENQUEUE);
}

/* --- values ------------------------------------------------------------------------------------------------------ */

static bool uses_value_of(const struct run_facts *f, uint32_t step, uint32_t earlier)
{
    const struct var_span set = step_sets(f->p, step_at(f->s, earlier)->k);
    for (uint32_t i = 0; i < set.n && !step_at(f->s, earlier)->failed; i++)
        if (step_reads_variable(f->s, step, (struct var_span){set.first + i, 1, set.shared}))
            return true;
    return false;
}

/* Whether a later step of the same thread has replaced this step's value before `until`. */
static bool is_overwritten(const struct run_facts *f, uint32_t step, uint32_t until)
{
    const struct var_span set = step_sets(f->p, step_at(f->s, step)->k);
    for (uint32_t i = step_at(f->s, until)->before; i > step; i = step_at(f->s, i)->before)
        if (!step_at(f->s, i)->failed &&
            span_has(step_sets(f->p, step_at(f->s, i)->k), (struct var_ref){set.first, set.shared}))
            return true;
    return false;
}

uint32_t source_of_value(const struct run_facts *f, uint32_t step, instr_test fits)
{
    uint32_t user[1 + SOURCE_HOPS_MAX] = {step}, n_users = 1;
    if (fits(f->p, step_at(f->s, step)->k))
        return step;
    for (uint32_t i = step_at(f->s, step)->before; i != 0; i = step_at(f->s, i)->before) {
        bool is_used = false;
        for (uint32_t u = 0; u < n_users && !is_used; u++)
            is_used = uses_value_of(f, user[u], i) && !is_overwritten(f, i, user[u]);
        if (is_used && fits(f->p, step_at(f->s, i)->k))
            return i;
        if (is_used && step_is(step_at(f->s, i)->k, COMPUTES) && n_users <= SOURCE_HOPS_MAX)
            user[n_users++] = i;
    }
    return 0;
}

bool step_has_expr_op(const struct model_plan *p, const struct instr *k, enum expr_code code)
{
    for (uint32_t i = 0; step_expr(p, k, i) != NONE32; i++)
        if (expr_has_op(p, step_expr(p, k, i), code))
            return true;
    return false;
}

bool on_same_data(const struct instr *a, const struct instr *b)
{
    if (step_is(a, ON_ROW) && step_is(b, ON_ROW))
        return a->table == b->table;
    return step_is(a, ON_REGISTER) && step_is(b, ON_REGISTER) && a->reg == b->reg &&
           (a->reg != NONE16 || a->store == b->store);
}

static bool reads_data(const struct model_plan *p, const struct instr *k)
{
    (void)p;
    return step_is(k, READS_DATA);
}

/* `update row set ...` also uses the variable that names its row, which says nothing about the values. */
static bool sends_a_variable(const struct model_plan *p, const struct instr *k)
{
    if (k->statement == NONE32)
        return k->expr != NONE32 && !expr_is_constant(p, k->expr);
    const struct statement_plan *statement = &p->statements[k->statement];
    for (uint32_t i = statement->sets.first; i < statement->sets.first + statement->sets.n; i++)
        for (const struct expr_op *op = &p->exprs[p->sets[i].expr]; op->code != EX_END; op++)
            if (op->code == EX_CAPTURE && expr_has_op(p, p->captures[statement->captures.first + op->arg], EX_VAR))
                return true;
    return false;
}

bool is_computed_from_read(const struct run_facts *f, uint32_t write)
{
    const struct instr *k = step_at(f->s, write)->k;
    const uint32_t read = sends_a_variable(f->p, k) ? source_of_value(f, write, reads_data) : 0;
    return read != 0 && on_same_data(step_at(f->s, read)->k, k);
}

/* --- grants ------------------------------------------------------------------------------------------------------ */

static bool is_about_same(const struct model_plan *p, const struct record *grant, const struct record *r)
{
    const struct value of = record_field(p->sim, r, "of");
    return r->actor == grant->actor && of.tag == grant->tag[GRANTS_OF] &&
           (of.tag == TAG_NONE || of.v == grant->field[GRANTS_OF]);
}

bool grants_the_same(const struct record *a, const struct record *b)
{
    return a->tag[GRANTS_OF] == b->tag[GRANTS_OF] &&
           (a->tag[GRANTS_OF] == TAG_NONE ? a->actor == b->actor : a->field[GRANTS_OF] == b->field[GRANTS_OF]);
}

uint32_t grant_before(const struct run_facts *f, uint32_t step)
{
    if (step_at(f->s, step)->caller != 0)
        step = step_at(f->s, step)->caller;
    for (uint32_t i = step_at(f->s, step)->first; i > 0; i--)
        if (step_record(f->s, i)->verb == V_GRANTS && step_record(f->s, i)->object == step_node(f->s, step))
            return i;
    return 0;
}

uint32_t next_holders_grant(const struct run_facts *f, uint32_t grant, uint32_t to)
{
    for (uint32_t i = grant + 1; grant != 0 && i <= to; i++) {
        const struct record *r = step_record(f->s, i), *first = step_record(f->s, grant);
        if (r->verb == V_GRANTS && r->object != first->object && grants_the_same(r, first))
            return i;
    }
    return 0;
}

uint32_t event_of_grant(const struct run_facts *f, uint32_t grant, uint16_t verb, uint32_t to)
{
    for (uint32_t i = grant + 1; grant != 0 && i <= to; i++) {
        const struct record *r = step_record(f->s, i), *first = step_record(f->s, grant);
        if (r->verb == verb && r->object == first->object && is_about_same(f->p, first, r))
            return i;
    }
    return 0;
}

bool was_replaced(const struct run_facts *f, uint32_t record)
{
    const uint32_t step = step_of_record(f, record);
    return step != 0 && next_holders_grant(f, grant_before(f, step), record) != 0;
}
