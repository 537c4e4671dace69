/* SPDX-License-Identifier: MIT
 *
 * classic_work.c - the tests of classic.h for work that happens too often, or not at all.
 *
 * Most of these failures break no rule at one event. They show in the run's result (scenarios/src/runner/result.h),
 * or in a requirement of the file.
 */
#include "fuzz/explain/classic_part.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"

/* Whether the step changes the place in which the result differs from that of a run without faults. */
static bool changes_wrong_place(const struct run_facts *f, const struct instr *k)
{
    const struct result_place place = f->result->differs.place;
    switch ((enum place_kind)place.kind) {
    case PLACE_EFFECT: return step_is_effect(k, place.index);
    case PLACE_KEY: return step_writes_register(k) && (k->reg == place.index || k->reg == NONE16);
    case PLACE_JOB: return k->op == OP_ENQUEUE;
    default: return step_writes_rows(k) && k->table == place.index;
    }
}

static bool has_wrong_data(const struct run_facts *f)
{
    return f->result->kind == RESULT_WRONG || breaks_stated_rule(f);
}

/* --- side effects that repeat ------------------------------------------------------------------------------------ */

struct repeat {
    uint32_t first, again; /* records; 0: no side effect is known to have happened too often */
    uint32_t count;
};

static struct repeat last_two_effects(const struct run_facts *f, name_id effect)
{
    struct repeat found = {0};
    for (uint32_t i = 1; i <= f->end; i++)
        if (step_record(f->s, i)->verb == V_EFFECTS && step_record(f->s, i)->field[EFFECTS_VALUE] == effect)
            found = (struct repeat){found.again, i, found.count + 1};
    return found.first != 0 ? found : (struct repeat){0};
}

/* A line such as `expect effect "mail" at most once` has broken, and that side effect has happened more often. */
static struct repeat repeat_against_own_rule(const struct run_facts *f, uint32_t rule)
{
    const struct own_line *line = f->x->run->evidence[rule - INVARIANTS].breach.line;
    for (uint32_t i = 0; line != NULL && i < line->facts.n; i++) {
        const struct fact *fact = &f->p->facts[line->facts.first + i];
        for (uint32_t field = 0; fact->kind == FACT_EFFECTS && field < fact->pattern.n_fields; field++) {
            if (fact->pattern.which[field] != EFFECTS_VALUE)
                continue;
            const struct repeat repeat = last_two_effects(f, (name_id)fact->pattern.value[field]);
            if (repeat.count > fact->times.most)
                return repeat;
        }
    }
    return (struct repeat){0};
}

static struct repeat repeated_effect(const struct run_facts *f)
{
    const struct violation *v = violation_of(f, INV_EFFECT_ONCE);
    const struct result_pair *differs = &f->result->differs;
    if (v != NULL && v->other != 0)
        return (struct repeat){v->other, v->record, 2};
    if (f->result->kind == RESULT_WRONG && differs->place.kind == PLACE_EFFECT && differs->b.v > 0 &&
        differs->a.v > differs->b.v)
        return last_two_effects(f, differs->place.index);
    if (f->x->what == EXPLAINED_RULE && f->x->invariant >= INVARIANTS)
        return repeat_against_own_rule(f, f->x->invariant);
    return (struct repeat){0};
}

static bool has_same_key(const struct run_facts *f, struct repeat repeat)
{
    const struct record *a = step_record(f->s, repeat.first), *b = step_record(f->s, repeat.again);
    return a->tag[EFFECTS_KEY] == b->tag[EFFECTS_KEY] &&
           (a->tag[EFFECTS_KEY] == TAG_NONE || a->field[EFFECTS_KEY] == b->field[EFFECTS_KEY]);
}

static bool differs_by_attempt(const struct model_plan *p, const struct instr *k)
{
    static const enum expr_code sources[] = {EX_UNIQUE, EX_VAR_TOKEN, EX_CLOCK, EX_ME, EX_RANDOM};
    for (size_t i = 0; i < sizeof sources / sizeof *sources && step_is(k, COMPUTES | HAS_SIDE_EFFECT); i++)
        if (step_has_expr_op(p, k, sources[i]))
            return true;
    return false;
}

struct blame blame_changing_key(const struct run_facts *f)
{
    const struct repeat repeat = repeated_effect(f);
    const uint32_t effect = step_of_record(f, repeat.again);
    if (effect == 0 || has_same_key(f, repeat))
        return NO_BLAME;
    return blame_step(f, source_of_value(f, effect, differs_by_attempt));
}

struct blame blame_duplicate_effect(const struct run_facts *f)
{
    const struct repeat repeat = repeated_effect(f);
    return repeat.again != 0 && has_same_key(f, repeat) ? blame_step(f, step_of_record(f, repeat.again)) : NO_BLAME;
}

/* --- timeouts ---------------------------------------------------------------------------------------------------- */

static bool builds_on_old_value(const struct run_facts *f, uint32_t step)
{
    const struct instr *k = step_at(f->s, step)->k;
    for (uint32_t column = 0; k->op == OP_UPDATE && column < f->p->tables[k->table].columns; column++) {
        const uint32_t value = statement_sets(f->p, k, column);
        if (value != NONE32 && expr_reads_column(f->p, value, column))
            return true;
    }
    return step_is(k, WRITES_DATA) && is_computed_from_read(f, step);
}

static bool are_for_one_job(const struct run_facts *f, uint32_t a, uint32_t b)
{
    const uint32_t first = grant_before(f, a), second = grant_before(f, b);
    const uint32_t claim = step_of_record(f, second);
    return first != 0 && claim != 0 && first != second && step_claims_job(f->p, step_at(f->s, claim)->k) &&
           grants_the_same(step_record(f->s, first), step_record(f->s, second));
}

/* Whether the thread went from one step to the other because of a timeout: of the step itself, or of its commit. */
static bool is_retry_of(const struct run_facts *f, uint32_t first, uint32_t again)
{
    if (step_at(f->s, first)->client != step_at(f->s, again)->client)
        return false;
    for (uint32_t i = step_at(f->s, again)->before; i >= first; i = step_at(f->s, i)->before)
        if ((i == first || step_at(f->s, i)->k->op == OP_COMMIT) && got_no_answer(f, i))
            return true;
    return false;
}

static bool is_in_slice(const struct run_facts *f, uint32_t step)
{
    for (const struct chain_link *link = f->x->link; link < f->x->link + f->x->n_links; link++)
        if (link->step == step)
            return true;
    return false;
}

/* A restart repeats a one-off program. In a loop, the second change may well be the next round's. */
static bool is_rerun_of(const struct run_facts *f, uint32_t first, uint32_t again)
{
    const struct executed *a = step_at(f->s, first), *b = step_at(f->s, again);
    const uint32_t loop = loop_around(f->p, (uint32_t)(b->k - f->p->code));
    if (loop != NONE32 && (step_is_periodic(&f->p->code[loop]) || step_is_jump(&f->p->code[loop], JUMP_AGAIN)))
        return false;
    return a->k == b->k && crash_between(f, step_node(f->s, again), a->first, b->first) != 0 && is_in_slice(f, again);
}

static bool make_same_change(const struct instr *a, const struct instr *b)
{
    return a->line == b->line || (on_same_data(a, b) && a->op == b->op && a->row == b->row);
}

struct blame blame_unsafe_retry(const struct run_facts *f)
{
    if (!has_wrong_data(f) || f->broken & RULE_BIT(INV_NO_LOST_UPDATE))
        return NO_BLAME;
    for (uint32_t again = 1; again <= f->s->list.n && step_at(f->s, again)->first < f->end; again++) {
        const struct instr *k = step_at(f->s, again)->k;
        if (!has_changed_data(f, again) || !builds_on_old_value(f, again))
            continue;
        if (f->result->kind == RESULT_WRONG && !changes_wrong_place(f, k))
            continue;
        for (uint32_t first = 1; first < again; first++) {
            if (!has_changed_data(f, first) || !make_same_change(step_at(f->s, first)->k, k))
                continue;
            const bool is_same_line = step_at(f->s, first)->k->line == k->line;
            if ((is_same_line && are_for_one_job(f, first, again)) || is_retry_of(f, first, again) ||
                is_rerun_of(f, first, again))
                return blame_step(f, again);
        }
    }
    return NO_BLAME;
}

/* Whether the handler of this failed step has changed other data. A handler ends with a jump. */
static bool handler_changes_other_data(const struct run_facts *f, uint32_t failed)
{
    const struct instr *k = step_at(f->s, failed)->k;
    for (uint32_t i = step_after(f, failed); i != 0; i = step_after(f, i)) {
        const struct instr *next = step_at(f->s, i)->k;
        if (op_of(next)->flow == FLOW_JUMP || op_of(next)->flow == FLOW_RETURN || next == k + 1)
            break;
        const bool is_same_effect = step_is(k, HAS_SIDE_EFFECT) && step_is_effect(next, k->text);
        const bool is_same_write = make_same_change(k, next) && k->op != OP_UPDATE;
        if (has_changed_data(f, i) && !is_same_effect && !is_same_write)
            return true;
    }
    return false;
}

struct blame blame_timeout_as_failure(const struct run_facts *f)
{
    for (uint32_t i = 1; has_wrong_data(f) && i <= f->s->list.n && step_at(f->s, i)->first < f->end; i++)
        if (has_changed_data(f, i) && got_no_answer(f, i) && handler_changes_other_data(f, i))
            return blame_step(f, i);
    return NO_BLAME;
}

/* --- missing work ------------------------------------------------------------------------------------------------ */

static bool lacks_work(const struct run_facts *f)
{
    const struct result_pair *differs = &f->result->differs;
    const bool has_too_many_effects = differs->place.kind == PLACE_EFFECT && differs->a.v > differs->b.v;
    return f->result->kind == RESULT_HALF_DONE || (f->result->kind == RESULT_WRONG && !has_too_many_effects) ||
           f->broken & RULE_BIT(INV_NO_LOST_JOB);
}

/* Whether the thread has changed nothing more with this instruction, before it came back to the step or ended. */
static bool never_follows(const struct run_facts *f, uint32_t step, const struct instr *k)
{
    for (uint32_t i = step_after(f, step); i != 0 && step_at(f->s, i)->k != step_at(f->s, step)->k;
         i = step_after(f, i))
        if (step_at(f->s, i)->k == k && f->x->changes_data[i])
            return false;
    return true;
}

/* A later change in the step's program that its thread never made, and that the result lacks. NULL: there is none. */
static const struct instr *missing_change(const struct run_facts *f, uint32_t step)
{
    const struct executed *done = step_at(f->s, step);
    const bool knows_place = f->result->kind == RESULT_HALF_DONE || f->result->kind == RESULT_WRONG;
    for (const struct instr *k = done->k + 1; k < f->p->code + program_end(f->p, done->client); k++) {
        const bool is_enqueue = k->op == OP_ENQUEUE; /* what it lacks is the work of that job */
        if (k->origin != 0 || (!is_enqueue && !step_changes_user_data(f->p, k)))
            continue;
        if ((!knows_place || is_enqueue || changes_wrong_place(f, k)) && never_follows(f, step, k))
            return k;
    }
    return NULL;
}

static bool searches_a_row(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_GET && k->row == NONE16 && k->job_var == NONE16 && p->statements[k->statement].key == NONE32;
}

/* In a plain table, a job is the row that a search has found. It is done once that search no longer finds it. */
static bool removes_found_row(const struct run_facts *f, uint32_t step)
{
    const struct instr *k = step_at(f->s, step)->k;
    if (!step_writes_rows(k) || !f->x->changes_data[step] || f->p->tables[k->table].kind != TABLE_PLAIN)
        return false;
    const uint32_t search = source_of_value(f, step, searches_a_row);
    if (search == 0 || !on_same_data(step_at(f->s, search)->k, k))
        return false;
    for (uint16_t column = 0; column < f->p->tables[k->table].columns; column++)
        if (statement_sets(f->p, k, column) != NONE32 && where_reads(f->p, step_at(f->s, search)->k, column))
            return step_at(f->s, search)->k->line < k->line &&
                   !expr_has_op(f->p, statement_sets(f->p, k, column), EX_NOW);
    return k->op == OP_ERASE;
}

struct blame blame_early_ack(const struct run_facts *f)
{
    if (!lacks_work(f) || f->faults == 0)
        return NO_BLAME;
    for (uint32_t i = 1; i <= f->s->n_records; i++) {
        const uint32_t step = step_record(f->s, i)->verb == V_FINISHES ? step_of_record(f, i) : 0;
        if (step != 0 && missing_change(f, step) != NULL)
            return blame_step(f, step);
    }
    for (uint32_t step = 1; step <= f->s->list.n; step++)
        if (removes_found_row(f, step) && missing_change(f, step) != NULL)
            return blame_step(f, step);
    return NO_BLAME;
}

static bool are_on_one_server(const struct model_plan *p, const struct instr *a, const struct instr *b)
{
    const uint16_t one = step_service(p, a), other = step_service(p, b);
    return one != NONE16 && other != NONE16 && connection_end_of(p, one) == connection_end_of(p, other);
}

struct blame blame_dual_write(const struct run_facts *f)
{
    for (uint32_t step = f->s->list.n; step > 0 && f->result->kind == RESULT_HALF_DONE; step--) {
        const struct instr *missing = has_changed_data(f, step) ? missing_change(f, step) : NULL;
        if (missing != NULL)
            return are_on_one_server(f->p, step_at(f->s, step)->k, missing) ? NO_BLAME
                                                                            : (struct blame){.line = missing->line};
    }
    return NO_BLAME;
}
