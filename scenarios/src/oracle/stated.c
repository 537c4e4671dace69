/* SPDX-License-Identifier: MIT
 *
 * stated.c - relates the file's requirements to the comparison of results. result_part.h defines the words.
 *
 * A saga that cancels its order ends as no run without faults does. If the file states what must be true of the order,
 * that requirement judges the run in place of the comparison. Such a result is an *other ending* (endings.c).
 *
 * The file also classifies the subjects by the requirements that read them:
 *
 *     stated     some requirement reads the subject
 *     demanded   that requirement does not hold just because nobody does anything
 *     decided    that requirement is an `at end` line which says what is right
 *     bounded    that requirement forbids the repetition that a restart causes
 *
 * TRAIT_MARKED is scratch space: a function marks what a line reads, looks at the marks, and calls clear_marks(). Only
 * mark_always_read() leaves its marks to the caller.
 */
#include "model/queries/own_rule.h"
#include "model/queries/scan.h"
#include "scenarios/src/oracle/result_part.h"

static void mark_event(struct subjects *x, const struct pattern *event, uint8_t trait)
{
    for (uint32_t i = 0; i < x->n; i++) {
        name_id owner = subject_owner(x, i);
        bool named = event->actor == owner || event->object == owner;
        if (i < x->columns)
            named |= event->object == x->p->registers[i].name;
        else if (i >= x->effects)
            named = event->verb == V_EFFECTS && (event->n_fields == 0 || event->value[0] == owner);
        for (uint32_t row = 0; row < x->p->n_rows; row++)
            named |= event->object == x->p->rows[row].name && x->p->tables[x->p->rows[row].table].name == owner;
        if (named)
            x->traits[i] |= trait;
    }
}

static void mark_column(struct subjects *x, uint32_t table, uint32_t column, uint8_t trait)
{
    x->traits[x->tables + table] |= trait;
    x->traits[x->columns + x->p->tables[table].first_column + column] |= trait;
}

static void mark_cell(struct subjects *x, uint16_t cell, uint8_t trait)
{
    uint32_t table = table_of_cell(x->p, cell);
    mark_column(x, table, (uint32_t)(cell - x->p->tables[table].first_cell) % x->p->tables[table].columns, trait);
}

/* Gives the trait to each subject that a condition reads. */
static void mark_read(struct subjects *x, uint32_t expr, uint8_t trait)
{
    const struct model_plan *p = x->p;
    uint16_t scanned[SCANS_MAX] = {0}, depth = 0;
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++) {
        switch (op->code) {
        case EX_REGISTER: x->traits[op->arg] |= trait; break;
        case EX_CELL: mark_cell(x, op->arg, trait); break;
        case EX_CELL_AT: mark_column(x, op->arg, (uint32_t)op->imm, trait); break;
        case EX_SCAN_COLUMN: mark_column(x, scanned[op->imm], op->arg, trait); break;
        case EX_SCAN:
            scanned[depth++] = op->arg;
            x->traits[x->tables + op->arg] |= trait;
            break;
        case EX_SCAN_END: depth--; break;
        case EX_JOB: x->traits[x->queues + p->jobs[op->arg].queue] |= trait; break;
        case EX_FACT:
            if (p->facts[op->arg].kind != FACT_NO_LEADER)
                mark_event(x, &p->facts[op->arg].pattern, trait);
            break;
        default: break;
        }
    }
}

static void mark_line(struct subjects *x, const struct own_line *l, uint8_t trait)
{
    mark_read(x, l->expr, trait);
    if (l->when == OWN_AFTER)
        mark_event(x, &l->after, trait);
}

static void clear_marks(struct subjects *x)
{
    for (uint32_t subject = 0; subject < x->n; subject++)
        x->traits[subject] &= (uint8_t)~TRAIT_MARKED;
}

void find_stated(struct result_judge *j)
{
    struct subjects *x = &j->subjects;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *e = &j->c->expectations[i];
        if (e->when == EXPECT_ALWAYS && e->what == EXPECT_EFFECT)
            x->traits[subject_of_effect(x, e->text)] |= TRAIT_STATED | TRAIT_BOUNDED;
        else if (e->when == EXPECT_ALWAYS)
            mark_read(x, e->expr, TRAIT_STATED);
    }
    for (uint32_t i = 0; i < x->p->n_own_lines; i++)
        mark_line(x, &x->p->own_lines[i], TRAIT_STATED);
    (void)mark_always_read(j);
    for (uint32_t subject = 0; subject < x->n; subject++)
        x->read_midway[subject] = (x->traits[subject] & TRAIT_MARKED) != 0;
    clear_marks(x);
}

bool mark_always_read(struct result_judge *j)
{
    struct subjects *x = &j->subjects;
    bool any = false;
    for (const struct expectation *e = j->c->expectations; e < j->c->expectations + j->c->n_expectations; e++)
        if (e->when == EXPECT_ALWAYS && e->what == EXPECT_EXPR) {
            mark_read(x, e->expr, TRAIT_MARKED);
            any = true;
        }
    for (uint32_t i = 0; i < x->p->n_own_lines; i++)
        if (x->p->own_lines[i].when != OWN_END) {
            mark_read(x, x->p->own_lines[i].expr, TRAIT_MARKED);
            any = true;
        }
    return any;
}

name_id result_expired_table_of(struct result_judge *j, uint32_t line)
{
    struct subjects *x = &j->subjects;
    name_id table = NONE16;
    for (uint32_t i = 0; i < x->p->n_own_lines; i++)
        if (x->p->own_lines[i].line == line && x->p->own_lines[i].when == OWN_END)
            mark_read(x, x->p->own_lines[i].expr, TRAIT_MARKED);
    for (uint32_t i = 0; i < x->p->n_tables; i++)
        if (x->traits[x->tables + i] & TRAIT_MARKED && x->p->tables[i].expiry != 0)
            table = x->p->tables[i].name;
    clear_marks(x);
    return table;
}

static bool mentions(const struct model_plan *p, uint32_t expr, struct ids words)
{
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++)
        if (op->code == EX_CONST && value_is_among(&p->roster, words, (struct value){op->imm, op->tag}))
            return true;
    return false;
}

bool requirements_mention(const struct result_judge *j, struct ids words)
{
    const struct model_plan *p = &j->c->model;
    for (const struct expectation *e = j->c->expectations; e < j->c->expectations + j->c->n_expectations; e++)
        if (e->when == EXPECT_ALWAYS && e->what == EXPECT_EXPR && mentions(p, e->expr, words))
            return true;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (mentions(p, p->own_lines[i].expr, words))
            return true;
    return false;
}

static bool reads_an_event(const struct model_plan *p, const struct own_line *l)
{
    for (uint32_t i = l->facts.first; i < l->facts.first + l->facts.n; i++)
        if (p->facts[i].kind == FACT_EVENT)
            return true;
    return false;
}

/* Whether the condition lists values, as `state = "new" or state = "paid"` and `a + b = 200` do. */
static bool names_values(const struct model_plan *p, uint32_t expr)
{
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++)
        if ((op->code >= EX_NE && op->code <= EX_GE) || op->code == EX_NOT || op->code == EX_SCAN)
            return false;
    return true;
}

/* An `at end` line says what is right if it asks for work, or lists values. `balance >= 0` only rules some out. */
static bool says_how_a_run_ends(const struct model_plan *p, const struct own_line *l, struct sim *at_start)
{
    return l->when == OWN_END && (!own_line_holds(at_start, l) || names_values(p, l->expr));
}

/* A line that is true from the start, such as `balance >= 0`, also holds if nobody does anything. So does an `after`
 * line whose event never comes. Only with a deadline is it meant to ask for work. */
void find_demanded(struct result_judge *j, struct sim *at_start)
{
    struct subjects *x = &j->subjects;
    for (uint32_t i = 0; i < x->p->n_own_lines; i++) {
        const struct own_line *l = &x->p->own_lines[i];
        if (l->when == OWN_AFTER ? l->within > 0 : l->when == OWN_EVERY || !own_line_holds(at_start, l))
            mark_read(x, l->expr, TRAIT_MARKED);
        j->says_ending[i] = says_how_a_run_ends(x->p, l, at_start);
        if (j->says_ending[i])
            mark_read(x, l->expr, TRAIT_DECIDED);
    }
    for (uint32_t subject = 0; subject < x->n; subject++)
        x->demanded[subject] = (x->traits[subject] & TRAIT_MARKED) != 0;
    clear_marks(x);
}

static bool expectation_is_false(struct sim *s, const struct expectation *e)
{
    struct value v;
    enum model_failure failure;
    return expr_eval(s, NONE16, e->expr, &v, &failure) && (v.v != 0) == (e->negated != 0);
}

void find_bounded(struct result_judge *j, struct sim *restarted)
{
    struct subjects *x = &j->subjects;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *e = &j->c->expectations[i];
        if (e->when == EXPECT_ALWAYS && e->what == EXPECT_EXPR && expectation_is_false(restarted, e))
            mark_read(x, e->expr, TRAIT_BOUNDED);
    }
    for (uint32_t i = 0; i < x->p->n_own_lines; i++) {
        const struct own_line *l = &x->p->own_lines[i];
        if ((l->when == OWN_ALWAYS || l->when == OWN_END) && !reads_an_event(x->p, l) && !own_line_holds(restarted, l))
            mark_read(x, l->expr, TRAIT_BOUNDED);
    }
}

/* Whether expr reads only lasting data and counts of side effects. Clocks, leases and the variables of nodes mean
 * nothing in a serial run. */
static bool reads_only_result(const struct subjects *x, uint32_t expr)
{
    const struct model_plan *p = x->p;
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++) {
        const struct table_plan *t = op->code == EX_CELL ? &p->tables[table_of_cell(p, op->arg)] : NULL;
        const bool is_result = op->code == EX_REGISTER || (t != NULL && t->kind == TABLE_PLAIN && t->expiry == 0) ||
                               (op->code == EX_FACT && p->facts[op->arg].kind == FACT_EFFECTS);
        if (!is_result && op->code != EX_CONST && (is_operand(op) || op->code == EX_SCAN || op->code == EX_CELL_AT))
            return false;
    }
    return true;
}

/* Deadlines and `at end` lines are written for the file's own timing, so they do not count. */
bool result_breaks_always_line(const struct result_judge *j, struct sim *s)
{
    const struct subjects *x = &j->subjects;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *e = &j->c->expectations[i];
        if (e->when != EXPECT_ALWAYS)
            continue;
        if (e->what == EXPECT_EFFECT && query_effects(s, e->text) > e->times.most)
            return true;
        if (e->what == EXPECT_EXPR && reads_only_result(x, e->expr) && expectation_is_false(s, e))
            return true;
    }
    for (uint32_t i = 0; i < x->p->n_own_lines; i++) {
        const struct own_line *l = &x->p->own_lines[i];
        if (l->when == OWN_ALWAYS && l->within == 0 && reads_only_result(x, l->expr) && !own_line_holds(s, l))
            return true;
    }
    return false;
}

/* --- bounds ----------------------------------------------------------------------------------------------------- */

/* What one more occurrence of a side effect can do to a condition. */
enum { MAKES_TRUE = 1, MAKES_FALSE = 2 };

static uint8_t influence_of_fact(const struct fact *f, name_id effect)
{
    if (f->kind == FACT_NO_LEADER || f->pattern.verb != V_EFFECTS ||
        (f->pattern.n_fields > 0 && f->pattern.value[0] != effect))
        return 0;
    if (f->kind == FACT_EVENT)
        return MAKES_TRUE;
    return (f->times.least > 0 ? MAKES_TRUE : 0) | (f->times.most != NONE32 ? MAKES_FALSE : 0);
}

/* A polarity analysis: evaluates the postfix code over sets of MAKES_TRUE and MAKES_FALSE. `not` swaps the two, `and`
 * and `or` unite the sets, and any other binary operator may work in both directions. */
static uint8_t influence_on(const struct model_plan *p, uint32_t expr, name_id effect)
{
    uint8_t stack[EXPR_STACK + 1] = {0};
    uint32_t n = 0;
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++) {
        if (op->code == EX_SCAN) /* a scan has no facts */
            op += op->imm;
        if (is_operand(op) || op->code == EX_SCAN_END) {
            stack[n++] = op->code == EX_FACT ? influence_of_fact(&p->facts[op->arg], effect) : 0;
        } else if (op->code == EX_NOT) {
            ASSERT(n > 0);
            stack[n - 1] = (stack[n - 1] & MAKES_TRUE ? MAKES_FALSE : 0) |
                           (stack[n - 1] & MAKES_FALSE ? MAKES_TRUE : 0);
        } else if (!is_unary(op)) {
            ASSERT(n > 1);
            n--;
            stack[n - 1] |= stack[n];
            if (op->code != EX_AND && op->code != EX_OR && stack[n - 1] != 0)
                stack[n - 1] = MAKES_TRUE | MAKES_FALSE;
        }
    }
    return stack[0];
}

static uint8_t influence_on_rules(const struct model_plan *p, name_id effect)
{
    uint8_t influence = 0;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        influence |= influence_on(p, p->own_lines[i].expr, effect);
    return influence;
}

bool effect_has_upper_bound(const struct result_judge *j, name_id effect)
{
    for (const struct expectation *e = j->c->expectations; e < j->c->expectations + j->c->n_expectations; e++)
        if (e->when == EXPECT_ALWAYS && e->what == EXPECT_EFFECT && e->text == effect && e->times.most != NONE32)
            return true;
    return influence_on_rules(&j->c->model, effect) & MAKES_FALSE;
}

bool effect_has_lower_bound(const struct result_judge *j, name_id effect)
{
    return influence_on_rules(&j->c->model, effect) & MAKES_TRUE;
}

/* --- other endings -------------------------------------------------------------------------------------------- */

/* Whether requirements read the places that differ from `nearest`, and at least one of them. A place that still has its
 * initial value needs no requirement: a cancelled order is never shipped. */
static bool all_changes_are_stated(const struct result_judge *j, const struct result *nearest)
{
    struct result_pair pair;
    bool any = false;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, nearest, &i, &k, &pair);) {
        if (!result_pair_differs(&pair))
            continue;
        pair.b = result_at_start(j, pair.place);
        if (j->subjects.traits[subject_of_place(&j->subjects, pair.place)] & TRAIT_STATED)
            any = true;
        else if (result_pair_differs(&pair))
            return false;
    }
    return any;
}

static bool is_marked(const struct result_judge *j, struct result_place place)
{
    return (j->subjects.traits[subject_of_place(&j->subjects, place)] & TRAIT_MARKED) != 0;
}

static bool shares_component_with_marked(const struct subjects *x, struct result_place place)
{
    const uint64_t component = x->component[subject_of_place(x, place)];
    for (uint32_t i = 0; i < x->n; i++) /* a subject that no node writes counts for all components */
        if (x->traits[i] & TRAIT_MARKED && (component == 0 || x->component[i] == 0 || x->component[i] & component))
            return true;
    return false;
}

/* Whether j->got differs from `nearest` only by missing writes, and the marked subjects include all those writes, all
 * side effects of their component, and at least one change that was made. */
static bool marks_cover_ending(const struct result_judge *j, const struct result *nearest)
{
    struct result_pair pair;
    bool any_done = false;
    for (uint32_t i = 0; i < j->subjects.n; i++) /* to end a job as "failed" is a change that no result shows */
        any_done |= j->subjects.traits[i] & TRAIT_MARKED && subject_has_several_job_ends(&j->subjects, i);
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, nearest, &i, &k, &pair);) {
        const bool differs = result_pair_differs(&pair);
        pair.b = result_at_start(j, pair.place);
        const bool is_done = result_pair_differs(&pair);
        if (differs && (is_done || pair.place.kind == PLACE_EFFECT || pair.place.kind == PLACE_JOB))
            return false;
        const bool is_related_effect = pair.place.kind == PLACE_EFFECT &&
                                       shares_component_with_marked(&j->subjects, pair.place);
        if ((differs || is_related_effect) && !is_marked(j, pair.place))
            return false;
        any_done |= is_done && is_marked(j, pair.place);
    }
    return any_done;
}

/* Without a failure handler, only writes may be missing, and one line must relate them to what was done. The line
 * `balance >= 0` does not allow a receipt for a deposit that was never made. */
static bool one_line_covers_ending(struct result_judge *j, const struct result *nearest)
{
    struct subjects *x = &j->subjects;
    bool covers = false;
    for (uint32_t i = 0; i < x->p->n_own_lines + j->c->n_expectations && !covers; i++) {
        const struct expectation *e = i < x->p->n_own_lines ? NULL : &j->c->expectations[i - x->p->n_own_lines];
        if (e == NULL)
            mark_line(x, &x->p->own_lines[i], TRAIT_MARKED);
        else if (e->when == EXPECT_ALWAYS && e->what == EXPECT_EXPR)
            mark_read(x, e->expr, TRAIT_MARKED);
        covers = marks_cover_ending(j, nearest);
        clear_marks(x);
    }
    return covers;
}

bool requirements_judge_ending(struct result_judge *j, const struct result *nearest, bool by_handler)
{
    return by_handler ? all_changes_are_stated(j, nearest) : one_line_covers_ending(j, nearest);
}

/* Whether the condition reads the row of this place, by its name or in a scan. pair->a is the place's value in s. */
static bool reads_row(const struct model_plan *p, struct sim *s, uint32_t expr, const struct result_pair *pair)
{
    const struct value key = {pair->place.key, pair->place.tag};
    const bool is_missing = pair->place.kind == PLACE_ROW ? pair->a.v == 0 : pair->a.tag == TAG_NONE;
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++) {
        if ((op->code == EX_SCAN || op->code == EX_CELL_AT) && op->arg == pair->place.index)
            return true;
        if (op->code != EX_CELL || table_of_cell(p, op->arg) != pair->place.index)
            continue;
        const struct table_plan *t = &p->tables[pair->place.index];
        const struct value read = query_row_key(s, t->first_row + (uint32_t)(op->arg - t->first_cell) / t->columns);
        if (read.tag == TAG_NONE ? is_missing : read.v == key.v && value_is_word(read) == value_is_word(key))
            return true;
    }
    return false;
}

static bool line_reads_place(struct result_judge *j, struct sim *s, const struct own_line *l,
                             const struct result_pair *pair)
{
    const struct model_plan *p = j->subjects.p;
    if (pair->place.kind == PLACE_EFFECT)
        return influence_on(p, l->expr, pair->place.index) & MAKES_TRUE;
    mark_read(&j->subjects, l->expr, TRAIT_MARKED);
    const bool reads_subject = is_marked(j, pair->place);
    clear_marks(&j->subjects);
    const bool is_in_a_row = pair->place.kind == PLACE_CELL || pair->place.kind == PLACE_ROW;
    return reads_subject && (!is_in_a_row || reads_row(p, s, l->expr, pair));
}

/* A line that is false has decided nothing, because the run passes only by an excuse. */
bool requirement_covers(struct result_judge *j, struct sim *s, const struct result_pair *pair)
{
    const struct model_plan *p = j->subjects.p;
    if (pair->place.kind == PLACE_EFFECT && pair->a.v > pair->b.v)
        return effect_has_upper_bound(j, pair->place.index);
    for (uint32_t i = 0; i < p->n_own_lines; i++) {
        const struct own_line *l = &p->own_lines[i];
        if (j->says_ending[i] && line_reads_place(j, s, l, pair) && own_end_line_holds(s, l))
            return true;
    }
    return false;
}
