/* SPDX-License-Identifier: MIT
 *
 * stated.c - finds out which data the file's requirements read, and what they say about it. result_part.h defines the
 * words.
 *
 * Example: `at end: expect db/n >= 10` reads db/n, and asks for work. So the user is not asked whether a worker may
 * skip its deposit: that line decides.
 *
 * The dangerous error is to say that a requirement judges what it does not check: a wrong result is then accepted.
 *
 * There are two kinds of requirements. A `struct expectation` counts if it is `always: expect ...`. A `struct own_line`
 * is a line of a rule that the file declares. Its `when` says if it begins with `always`, `after`, `every` or `at end`,
 * and `within` is its deadline, or 0. A condition is postfix code that ends with EX_END. In it, a *fact* (EX_FACT) is a
 * part that is no comparison: an event has happened, a side effect has happened so many times, or there is no leader.
 * A *scan* (EX_SCAN to EX_SCAN_END) counts the rows of a table that meet a condition. A `struct pattern` matches events
 * by actor, verb and object.
 *
 * The first half of this file computes the read set of each requirement, and classifies the subjects by it:
 *
 *     stated     some requirement reads the subject
 *     demanded   that requirement does not hold just because nobody does anything
 *     decided    that requirement is an `at end` line which says what is right
 *     bounded    that requirement forbids the repetition that a restart causes
 *
 * What must stay true:
 *  1. TRAIT_MARKED is scratch space: a function marks what a line reads, looks at the marks, and calls clear_marks().
 *     Only mark_always_read() leaves its marks to the caller.
 *  2. A requirement judges an ending only if it reads the data that differs.
 */
#include "model/queries/own_rule.h"
#include "model/queries/scan.h"
#include "scenarios/src/oracle/result_part.h"
#include "scenarios/src/oracle/subjects_part.h"

/* `always: expect CONDITION`, and `always: expect effect NAME at most ...`. */
static bool is_always_condition(const struct expectation *expectation)
{
    return expectation->when == EXPECT_ALWAYS && expectation->what == EXPECT_EXPR;
}

static bool is_always_effect(const struct expectation *expectation)
{
    return expectation->when == EXPECT_ALWAYS && expectation->what == EXPECT_EFFECT;
}

/* A condition that cannot be evaluated is not false. */
static bool expectation_is_false(struct sim *sim, const struct expectation *expectation)
{
    struct value value;
    enum model_failure failure;
    if (!expr_eval(sim, NONE16, expectation->expr, &value, &failure))
        return false;
    return expectation->negated ? value.v != 0 : value.v == 0;
}

/* --- read sets ---------------------------------------------------------------------------------------------------- */

static bool is_row_of(const struct model_plan *plan, name_id name, name_id table)
{
    for (uint32_t row = 0; row < plan->n_rows; row++)
        if (plan->rows[row].name == name && plan->tables[plan->rows[row].table].name == table)
            return true;
    return false;
}

static bool event_is_about(const struct subjects *subjects, const struct pattern *event, uint32_t subject)
{
    const name_id owner = subject_owner(subjects, subject);
    const bool is_register = subject < subjects->columns, is_effect = subject >= subjects->effects;
    if (subject >= subjects->saved && !is_effect)
        return false;
    if (is_row_of(subjects->p, event->object, owner))
        return true;
    if (is_effect)
        return event->verb == V_EFFECTS && (event->n_fields == 0 || event->value[0] == owner);
    if (is_register && event->object == subjects->p->registers[subject].name)
        return true;
    return event->actor == owner || event->object == owner;
}

static void mark_event(struct subjects *subjects, const struct pattern *event, uint8_t trait)
{
    for (uint32_t subject = 0; subject < subjects->n; subject++)
        if (event_is_about(subjects, event, subject))
            subjects->traits[subject] |= trait;
}

static void mark_column(struct subjects *subjects, uint32_t table, uint32_t column, uint8_t trait)
{
    subjects->traits[subjects->tables + table] |= trait;
    subjects->traits[subjects->columns + subjects->p->tables[table].first_column + column] |= trait;
}

static void mark_cell(struct subjects *subjects, uint16_t cell, uint8_t trait)
{
    const uint32_t index = table_of_cell(subjects->p, cell);
    const struct table_plan *table = &subjects->p->tables[index];
    mark_column(subjects, index, (uint32_t)(cell - table->first_cell) % table->columns, trait);
}

static struct ids ops_of(const struct model_plan *plan, uint32_t expr)
{
    struct ids ops = {expr, 0};
    while (plan->exprs[expr + ops.n].code != EX_END)
        ops.n++;
    return ops;
}

/* Gives the trait to each subject that a condition, or a part of one, reads. */
static void mark_ops(struct subjects *subjects, struct ids ops, uint8_t trait)
{
    const struct model_plan *plan = subjects->p;
    uint16_t scanned_table[SCANS_MAX] = {0}, depth = 0;
    for (const struct expr_op *op = &plan->exprs[ops.first]; op < &plan->exprs[ops.first + ops.n]; op++) {
        switch (op->code) {
        case EX_REGISTER: subjects->traits[op->arg] |= trait; break;
        case EX_CELL: mark_cell(subjects, op->arg, trait); break;
        case EX_CELL_AT: mark_column(subjects, op->arg, (uint32_t)op->imm, trait); break;
        case EX_SCAN_COLUMN: /* imm is the depth of the scan whose row it reads */
            mark_column(subjects, scanned_table[op->imm], op->arg, trait);
            break;
        case EX_SCAN:
            ASSERT(depth < SCANS_MAX);
            scanned_table[depth++] = op->arg;
            subjects->traits[subjects->tables + op->arg] |= trait;
            break;
        case EX_SCAN_END: depth--; break;
        case EX_VISIBLE:
            if (plan->saves)
                subjects->traits[subjects->saved + plan->visible[op->arg].variable] |= trait;
            break;
        case EX_JOB: subjects->traits[subjects->queues + plan->jobs[op->arg].queue] |= trait; break;
        case EX_FACT:
            if (plan->facts[op->arg].kind != FACT_NO_LEADER)
                mark_event(subjects, &plan->facts[op->arg].pattern, trait);
            break;
        default: break;
        }
    }
}

static void mark_read(struct subjects *subjects, uint32_t expr, uint8_t trait)
{
    mark_ops(subjects, ops_of(subjects->p, expr), trait);
}

static void mark_line(struct subjects *subjects, const struct own_line *line, uint8_t trait)
{
    mark_read(subjects, line->expr, trait);
    if (line->when == OWN_AFTER)
        mark_event(subjects, &line->after, trait);
}

static void clear_marks(struct subjects *subjects)
{
    for (uint32_t subject = 0; subject < subjects->n; subject++)
        subjects->traits[subject] &= (uint8_t)~TRAIT_MARKED;
}

/* Turns the marks into a flag for each subject. */
static void move_marks_to(struct subjects *subjects, uint8_t *flags)
{
    for (uint32_t subject = 0; subject < subjects->n; subject++)
        flags[subject] = (subjects->traits[subject] & TRAIT_MARKED) != 0;
    clear_marks(subjects);
}

/* --- classifying the subjects ------------------------------------------------------------------------------------- */

bool mark_always_read(struct result_judge *j)
{
    const struct model_plan *plan = j->subjects.p;
    bool any = false;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        if (is_always_condition(&j->c->expectations[i])) {
            mark_read(&j->subjects, j->c->expectations[i].expr, TRAIT_MARKED);
            any = true;
        }
    }
    for (uint32_t i = 0; i < plan->n_own_lines; i++) {
        if (plan->own_lines[i].when != OWN_END) {
            mark_read(&j->subjects, plan->own_lines[i].expr, TRAIT_MARKED);
            any = true;
        }
    }
    return any;
}

void find_stated(struct result_judge *j)
{
    struct subjects *subjects = &j->subjects;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *expectation = &j->c->expectations[i];
        if (is_always_effect(expectation))
            subjects->traits[subject_of_effect(subjects, expectation->text)] |= TRAIT_STATED | TRAIT_BOUNDED;
        else if (expectation->when == EXPECT_ALWAYS)
            mark_read(subjects, expectation->expr, TRAIT_STATED);
    }
    for (uint32_t i = 0; i < subjects->p->n_own_lines; i++)
        mark_line(subjects, &subjects->p->own_lines[i], TRAIT_STATED);
    (void)mark_always_read(j);
    move_marks_to(subjects, subjects->read_midway);
}

/* An `at end` line that ends in an `or` allows several endings. What one branch reads is not judged in another. */
static bool has_alternatives(const struct model_plan *plan, const struct own_line *line)
{
    return line->when == OWN_END && plan->exprs[line->expr + ops_of(plan, line->expr).n - 1].code == EX_OR;
}

/* A line that lists such a column counts the table's rows, and so must list their number too. */
static bool has_compared_handler_column(const struct subjects *subjects, uint32_t subject)
{
    for (uint32_t column = subjects->columns; is_table_subject(subjects, subject) && column < subjects->tables;
         column++)
        if (subjects->tables + table_of_subject(subjects, column) == subject && subjects->of_handlers[column] &&
            subjects->left_out[column] == LEFT_IN)
            return true;
    return false;
}

void leave_out_stated_handler_data(struct result_judge *j)
{
    struct subjects *subjects = &j->subjects;
    const struct model_plan *plan = subjects->p;
    for (const struct own_line *line = plan->own_lines; line < plan->own_lines + plan->n_own_lines; line++)
        if (has_alternatives(plan, line))
            mark_line(subjects, line, TRAIT_MARKED);
    for (uint32_t subject = 0; subject < subjects->n; subject++) {
        const bool is_judged = (subjects->traits[subject] & (TRAIT_STATED | TRAIT_MARKED)) == TRAIT_STATED;
        if (subjects->of_handlers[subject] && is_judged && !has_compared_handler_column(subjects, subject))
            subjects->left_out[subject] = LEFT_AFTER_FAILURE;
        else
            j->has_handler_data |= subjects->of_handlers[subject];
    }
    clear_marks(subjects);
}

/* A line that is true from the start, such as `balance >= 0`, also holds if nobody does anything. So does an `after`
 * line whose event never comes. Only with a deadline is it meant to ask for work. */
static bool asks_for_work(const struct own_line *line, struct sim *at_start)
{
    if (line->when == OWN_AFTER)
        return line->within > 0;
    return line->when == OWN_EVERY || !own_line_holds(at_start, line);
}

/* Whether the condition lists values, as `state = "new" or state = "paid"` and `a + b = 200` do. */
static bool lists_values(const struct model_plan *plan, uint32_t expr)
{
    for (const struct expr_op *op = &plan->exprs[expr]; op->code != EX_END; op++) {
        const bool is_inequality = op->code >= EX_NE && op->code <= EX_GE;
        if (is_inequality || op->code == EX_NOT || op->code == EX_SCAN)
            return false;
    }
    return true;
}

/* An `at end` line says what is right if it asks for work, or lists values. `balance >= 0` only rules some out. */
static bool says_how_a_run_ends(const struct model_plan *plan, const struct own_line *line, struct sim *at_start)
{
    return line->when == OWN_END && (asks_for_work(line, at_start) || lists_values(plan, line->expr));
}

void find_demanded(struct result_judge *j, struct sim *at_start)
{
    struct subjects *subjects = &j->subjects;
    for (uint32_t i = 0; i < subjects->p->n_own_lines; i++) {
        const struct own_line *line = &subjects->p->own_lines[i];
        j->demands_work[i] = asks_for_work(line, at_start);
        if (j->demands_work[i])
            mark_read(subjects, line->expr, TRAIT_MARKED);
        j->says_ending[i] = says_how_a_run_ends(subjects->p, line, at_start);
        if (j->says_ending[i])
            mark_read(subjects, line->expr, TRAIT_DECIDED);
    }
    move_marks_to(subjects, subjects->demanded);
}

static bool reads_an_event(const struct model_plan *plan, const struct own_line *line)
{
    for (uint32_t i = line->facts.first; i < line->facts.first + line->facts.n; i++)
        if (plan->facts[i].kind == FACT_EVENT)
            return true;
    return false;
}

/* `restarted` is a run in which each worker has finished, and has then run again. */
void find_bounded(struct result_judge *j, struct sim *restarted)
{
    struct subjects *subjects = &j->subjects;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *expectation = &j->c->expectations[i];
        if (is_always_condition(expectation) && expectation_is_false(restarted, expectation))
            mark_read(subjects, expectation->expr, TRAIT_BOUNDED);
    }
    for (uint32_t i = 0; i < subjects->p->n_own_lines; i++) {
        const struct own_line *line = &subjects->p->own_lines[i];
        const bool must_hold_at_end = line->when == OWN_ALWAYS || line->when == OWN_END;
        if (must_hold_at_end && !reads_an_event(subjects->p, line) && !own_line_holds(restarted, line))
            mark_read(subjects, line->expr, TRAIT_BOUNDED);
    }
}

/* --- questions about the requirements ----------------------------------------------------------------------------- */

name_id result_expired_table_of(struct result_judge *j, uint32_t line)
{
    struct subjects *subjects = &j->subjects;
    const struct model_plan *plan = subjects->p;
    name_id table = NONE16;
    for (uint32_t i = 0; i < plan->n_own_lines; i++)
        if (plan->own_lines[i].line == line && plan->own_lines[i].when == OWN_END)
            mark_read(subjects, plan->own_lines[i].expr, TRAIT_MARKED);
    for (uint32_t i = 0; i < plan->n_tables; i++)
        if (subjects->traits[subjects->tables + i] & TRAIT_MARKED && plan->tables[i].expiry != 0)
            table = plan->tables[i].name;
    clear_marks(subjects);
    return table;
}

static bool mentions(const struct model_plan *plan, uint32_t expr, struct ids words)
{
    for (const struct expr_op *op = &plan->exprs[expr]; op->code != EX_END; op++)
        if (op->code == EX_CONST && value_is_among(&plan->roster, words, (struct value){op->imm, op->tag}))
            return true;
    return false;
}

bool requirements_mention(const struct result_judge *j, struct ids words)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t i = 0; i < j->c->n_expectations; i++)
        if (is_always_condition(&j->c->expectations[i]) && mentions(plan, j->c->expectations[i].expr, words))
            return true;
    for (uint32_t i = 0; i < plan->n_own_lines; i++)
        if (mentions(plan, plan->own_lines[i].expr, words))
            return true;
    return false;
}

/* Whether expr reads only lasting data and counts of side effects. Clocks, leases and the variables of nodes mean
 * nothing in a serial run. */
static bool reads_only_result(const struct model_plan *plan, uint32_t expr)
{
    for (const struct expr_op *op = &plan->exprs[expr]; op->code != EX_END; op++) {
        if (op->code == EX_CONST || op->code == EX_REGISTER)
            continue;
        if (op->code == EX_FACT && plan->facts[op->arg].kind == FACT_EFFECTS)
            continue;
        if (op->code == EX_CELL) {
            const struct table_plan *table = &plan->tables[table_of_cell(plan, op->arg)];
            if (table->kind == TABLE_PLAIN && table->expiry == 0)
                continue;
        }
        if (is_operand(op) || op->code == EX_SCAN || op->code == EX_CELL_AT)
            return false;
    }
    return true;
}

/* Deadlines and `at end` lines are written for the file's own timing, so they do not count. */
bool result_breaks_always_line(const struct result_judge *j, struct sim *sim)
{
    const struct model_plan *plan = j->subjects.p;
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *expectation = &j->c->expectations[i];
        if (is_always_effect(expectation) && query_effects(sim, expectation->text) > expectation->times.most)
            return true;
        const bool applies = is_always_condition(expectation) && reads_only_result(plan, expectation->expr);
        if (applies && expectation_is_false(sim, expectation))
            return true;
    }
    for (uint32_t i = 0; i < plan->n_own_lines; i++) {
        const struct own_line *line = &plan->own_lines[i];
        const bool applies = line->when == OWN_ALWAYS && line->within == 0 && reads_only_result(plan, line->expr);
        if (applies && !own_line_holds(sim, line))
            return true;
    }
    return false;
}

/* --- bounds on the count of a side effect ------------------------------------------------------------------------- */

/* A *polarity* is a set of these: what one more occurrence of a side effect can do to a condition. */
enum { MAKES_TRUE = 1, MAKES_FALSE = 2 };

static uint8_t polarity_of(bool makes_true, bool makes_false)
{
    return (uint8_t)(makes_true * MAKES_TRUE | makes_false * MAKES_FALSE);
}

static uint8_t polarity_in_fact(const struct fact *fact, name_id effect)
{
    if (fact->kind == FACT_NO_LEADER || fact->pattern.verb != V_EFFECTS)
        return 0;
    if (fact->kind == FACT_EFFECTS && fact_key(fact).tag != TAG_NONE) /* it says nothing about the other keys */
        return 0;
    const bool is_other_effect = fact->pattern.n_fields > 0 && fact->pattern.value[0] != effect;
    if (is_other_effect)
        return 0;
    if (fact->kind == FACT_EVENT)
        return MAKES_TRUE;
    return polarity_of(fact->times.least > 0, fact->times.most != NONE32);
}

/* Evaluates the postfix code over polarities. `not` swaps the two, `and` and `or` unite the sets, and any other binary
 * operator may work in both directions. */
static uint8_t polarity_in(const struct model_plan *plan, struct ids ops, name_id effect)
{
    uint8_t stack[EXPR_STACK + 1] = {0};
    uint32_t height = 0;
    for (const struct expr_op *op = &plan->exprs[ops.first]; op < &plan->exprs[ops.first + ops.n]; op++) {
        if (op->code == EX_SCAN) /* a scan has no facts, so we jump to its end */
            op += op->imm;
        if (is_operand(op) || op->code == EX_SCAN_END) {
            stack[height++] = op->code == EX_FACT ? polarity_in_fact(&plan->facts[op->arg], effect) : 0;
        } else if (op->code == EX_NOT) {
            ASSERT(height > 0);
            stack[height - 1] = polarity_of(stack[height - 1] & MAKES_FALSE, stack[height - 1] & MAKES_TRUE);
        } else if (!is_unary(op)) {
            ASSERT(height > 1);
            height--;
            stack[height - 1] |= stack[height];
            const bool is_monotonic = op->code == EX_AND || op->code == EX_OR;
            if (!is_monotonic && stack[height - 1] != 0)
                stack[height - 1] = MAKES_TRUE | MAKES_FALSE;
        }
    }
    return stack[0];
}

/* A line that allows several endings, among them that nothing happens, bounds only some of the runs. */
static bool speaks_by_branch(const struct result_judge *j, uint32_t line)
{
    return !j->demands_work[line] && has_alternatives(j->subjects.p, &j->subjects.p->own_lines[line]);
}

static uint8_t polarity_in_rules(const struct result_judge *j, name_id effect, bool with_branches)
{
    const struct model_plan *plan = j->subjects.p;
    uint8_t polarity = 0;
    for (uint32_t i = 0; i < plan->n_own_lines; i++)
        if (with_branches || !speaks_by_branch(j, i))
            polarity |= polarity_in(plan, ops_of(plan, plan->own_lines[i].expr), effect);
    return polarity;
}

static bool always_line_bounds(const struct result_judge *j, name_id effect)
{
    for (uint32_t i = 0; i < j->c->n_expectations; i++) {
        const struct expectation *expectation = &j->c->expectations[i];
        if (is_always_effect(expectation) && expectation->text == effect && expectation->times.most != NONE32)
            return true;
    }
    return false;
}

bool effect_has_upper_bound(const struct result_judge *j, name_id effect)
{
    return always_line_bounds(j, effect) || polarity_in_rules(j, effect, true) & MAKES_FALSE;
}

bool effect_has_lower_bound(const struct result_judge *j, name_id effect)
{
    return polarity_in_rules(j, effect, false) & MAKES_TRUE;
}

/* --- an ending that no reference has ------------------------------------------------------------------------------ */

static bool place_has_trait(const struct result_judge *j, struct result_place place, uint8_t trait)
{
    return j->subjects.traits[subject_of_place(&j->subjects, place)] & trait;
}

/* Whether pair->a is not the initial value of that place. */
static bool was_changed(const struct result_judge *j, const struct result_pair *pair)
{
    return result_pair_differs(&(struct result_pair){.a = pair->a, .b = result_at_start(j, pair->place)});
}

/* A subject that no node writes counts for all components. */
static bool shares_component_with_marked(const struct subjects *subjects, struct result_place place)
{
    const uint64_t component = subjects->component[subject_of_place(subjects, place)];
    for (uint32_t i = 0; i < subjects->n; i++) {
        const bool is_shared = component == 0 || subjects->component[i] == 0 || subjects->component[i] & component;
        if (is_shared && subjects->traits[i] & TRAIT_MARKED)
            return true;
    }
    return false;
}

/* Whether j->got differs from `nearest` only by missing writes, and the marked subjects include all those writes, all
 * side effects of their component, and at least one change that was made. */
static bool marks_cover_ending(const struct result_judge *j, const struct result *nearest)
{
    const struct subjects *subjects = &j->subjects;
    bool covers_a_change = false;
    for (uint32_t i = 0; i < subjects->n; i++) /* to end a job as "failed" is a change that no result shows */
        if (subjects->traits[i] & TRAIT_MARKED && subject_has_several_job_ends(subjects, i))
            covers_a_change = true;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, nearest, &i, &k, &pair);) {
        const bool is_marked = place_has_trait(j, pair.place, TRAIT_MARKED), is_changed = was_changed(j, &pair);
        const bool is_effect = pair.place.kind == PLACE_EFFECT;
        const bool may_be_missing_write = !is_changed && !is_effect && pair.place.kind != PLACE_JOB;
        if (result_pair_differs(&pair) && !(may_be_missing_write && is_marked))
            return false;
        if (is_effect && !is_marked && shares_component_with_marked(subjects, pair.place))
            return false;
        covers_a_change |= is_changed && is_marked;
    }
    return covers_a_change;
}

/* The line `balance >= 0` does not allow a receipt for a deposit that was never made. Nor does a line that only lists
 * other endings. */
bool line_relates_missing_writes(struct result_judge *j, const struct result *nearest)
{
    struct subjects *subjects = &j->subjects;
    bool covers = false;
    for (uint32_t i = 0; i < subjects->p->n_own_lines && !covers; i++) {
        if (speaks_by_branch(j, i))
            continue;
        mark_line(subjects, &subjects->p->own_lines[i], TRAIT_MARKED);
        covers = marks_cover_ending(j, nearest);
        clear_marks(subjects);
    }
    for (uint32_t i = 0; i < j->c->n_expectations && !covers; i++) {
        if (!is_always_condition(&j->c->expectations[i]))
            continue;
        mark_read(subjects, j->c->expectations[i].expr, TRAIT_MARKED);
        covers = marks_cover_ending(j, nearest);
        clear_marks(subjects);
    }
    return covers;
}

/* --- a right ending that only a fault leads to -------------------------------------------------------------------- */

/* Whether these ops read the row of this place, by its name or in a scan. */
static bool reads_row(const struct model_plan *plan, struct sim *sim, struct ids ops, struct result_place place)
{
    const struct result_place row = {PLACE_ROW, place.index, 0, place.tag, place.key};
    for (const struct expr_op *op = &plan->exprs[ops.first]; op < &plan->exprs[ops.first + ops.n]; op++) {
        const bool may_read_any_row = op->code == EX_SCAN || op->code == EX_CELL_AT;
        if (may_read_any_row && op->arg == place.index)
            return true;
        if (op->code == EX_CELL && cell_is_at(plan, sim, op->arg, row))
            return true;
    }
    return false;
}

static bool ops_decide(struct result_judge *j, struct sim *sim, struct ids ops, const struct result_pair *pair)
{
    const struct model_plan *plan = j->subjects.p;
    if (pair->place.kind == PLACE_EFFECT)
        return polarity_in(plan, ops, pair->place.index) & (pair->a.v > pair->b.v ? MAKES_FALSE : MAKES_TRUE);
    mark_ops(&j->subjects, ops, TRAIT_MARKED);
    const bool reads_subject = place_has_trait(j, pair->place, TRAIT_MARKED);
    clear_marks(&j->subjects);
    const bool is_in_a_row = pair->place.kind == PLACE_CELL || pair->place.kind == PLACE_ROW;
    return reads_subject && (!is_in_a_row || reads_row(plan, sim, ops, pair->place));
}

/* A run may pass with a false line that is excused, but such a line has decided nothing. */
static bool line_decides(struct result_judge *j, struct sim *sim, uint32_t i, const struct result_pair *pair)
{
    const struct model_plan *plan = j->subjects.p;
    const struct own_line *line = &plan->own_lines[i];
    if (!speaks_by_branch(j, i))
        return ops_decide(j, sim, ops_of(plan, line->expr), pair) && own_end_line_holds(sim, line);
    find_true_parts(j, sim, line);
    for (uint32_t part = 0; part < j->true_parts.n; part++)
        if (ops_decide(j, sim, j->true_parts.row[part], pair))
            return true;
    return false;
}

/* One more side effect needs an upper bound. Any other difference needs an `at end` line that says what is right, reads
 * the place, and is true. */
bool requirement_covers(struct result_judge *j, struct sim *sim, const struct result_pair *pair)
{
    const name_id effect = pair->place.index;
    const bool is_repeat = pair->place.kind == PLACE_EFFECT && pair->a.v > pair->b.v;
    if (is_repeat && (always_line_bounds(j, effect) || polarity_in_rules(j, effect, false) & MAKES_FALSE))
        return true;
    for (uint32_t i = 0; i < j->subjects.p->n_own_lines; i++)
        if ((is_repeat ? speaks_by_branch(j, i) : j->says_ending[i]) && line_decides(j, sim, i, pair))
            return true;
    return false;
}
