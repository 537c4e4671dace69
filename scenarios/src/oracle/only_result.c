/* SPDX-License-Identifier: MIT
 *
 * only_result.c - excuses a broken built-in rule if the race was benign: the workers give only one result in every
 * serial order, and the run has it. result_part.h defines the words.
 *
 * Example: a and b both write "done" to a key. a pauses, and its write comes after that of b, which breaks
 * no-stale-write. But every order ends with "done", so nothing is lost. If each wrote its own name, the orders would
 * differ, and the violation would stand.
 *
 * This concerns the rules with WITH_ONLY_RESULT: no-stale-write, no-lost-update, owner-completes, final-stays-final and
 * token-order. A key or cell is *overwritten* if a stale write or a lost update has happened in it. While a fault lasts
 * or work is left, only the overwritten places must have their final values.
 *
 * A *result* is the final data of a run, as a list of places with their values. Data may be *left out* of results:
 * subjects.left_out[] is LEFT_IN if it is compared, and else the reason, such as LEFT_VARIES for a time or a token. An
 * excuse that is too wide hides harm, while one that is too narrow only gives a false alarm.
 *
 * What must stay true:
 *  1. Nothing is excused if the damage could lie in data that no result shows, or that never stops changing.
 *  2. "Only one result" takes a complete search, in which no run has broken a rule.
 *  3. Only the components in which a rule broke count for this (model/program/components.h).
 */
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/verdict_part.h"

/* --- once for each case ------------------------------------------------------------------------------------------- */

/* Whether an update of a job's row writes a computed value to its state or its data. */
static bool sets_computed_value(const struct model_plan *plan, const struct instr *update)
{
    const struct table_plan *table = &plan->tables[update->table];
    for (uint32_t column = 0; column < table->columns; column++) {
        const uint32_t expr = statement_sets(plan, update, column);
        /* A column has a meaning if it is the owner, token, end of lease or state of the job. */
        const bool is_bookkeeping = column_has_meaning(table, column) && column != table->state;
        if (expr != NONE32 && !is_bookkeeping && !expr_is_constant(plan, expr))
            return true;
    }
    return false;
}

/* Whether every attempt ends a job of this table in the same way. Only then is it enough that a result records just
 * whether the job is open. */
static bool jobs_end_alike(const struct model_plan *plan, uint32_t table)
{
    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        const struct instr *step = &plan->code[pc];
        const bool is_update_of_user = step->op == OP_UPDATE && step->table == table && !step_is_from_protocol(step);
        if (is_update_of_user && sets_computed_value(plan, step) && !statement_claims(plan, step))
            return false;
    }
    return !table_has_several_job_ends(plan, table);
}

static bool compares_settled_data(const struct result_judge *j)
{
    for (uint32_t i = 0; i < j->subjects.n; i++)
        if (j->subjects.left_out[i] == LEFT_IN && !(j->subjects.component[i] & j->endless))
            return j->scope.settles;
    return false;
}

/* A result says only that such a place has a new value, and not which. */
static bool hides_exact_values(const struct subjects *subjects, uint32_t subject)
{
    const bool is_claim_time = subject >= subjects->columns &&
                               subjects->p->columns[subject - subjects->columns].is_claim_time;
    const bool is_of_grant = subjects->left_out[subject] == LEFT_UNWRITTEN || subjects->left_out[subject] == LEFT_LEASE;
    return source_varies(subjects->source[subject]) && !is_claim_time && !is_of_grant;
}

static rule_set excusable_rules(const struct result_judge *j)
{
    const struct subjects *subjects = &j->subjects;
    if (!compares_settled_data(j))
        return 0;
    rule_set rules = rules_excused_by(WITH_ONLY_RESULT);
    for (uint32_t i = 0; i < subjects->tables; i++) /* the registers and columns */
        if (subjects->left_out[i] == LEFT_IGNORED || hides_exact_values(subjects, i))
            rules &= ~RULE_BIT(INV_TOKEN_ORDER);
    for (uint32_t i = 0; i < subjects->p->n_tables; i++)
        if (subjects->p->tables[i].kind == TABLE_QUEUE && !jobs_end_alike(subjects->p, i))
            rules &= ~(RULE_BIT(INV_OWNER_COMPLETES) | RULE_BIT(INV_FINAL_STAYS_FINAL));
    return rules;
}

static bool is_written_but_left_out(const struct subjects *subjects, uint32_t subject)
{
    if (subjects->left_out[subject] == LEFT_IN)
        return hides_exact_values(subjects, subject);
    return subjects->left_out[subject] != LEFT_UNWRITTEN;
}

static bool results_hide_cell(const struct subjects *subjects, uint32_t row, uint32_t column)
{
    const struct model_plan *plan = subjects->p;
    const struct table_plan *table = &plan->tables[plan->rows[row].table];
    const uint32_t subject = subjects->columns + table->first_column + column;
    if (is_written_but_left_out(subjects, subject))
        return true;
    if (subjects->ignored_row[row] || subjects->ignored_cell[cell_at(plan, row, column)])
        return true;
    /* A column of a lock or queue that is neither the user's data nor its owner, token, end of lease or state. */
    if (!column_is_data(&plan->roster, table, column) && !column_has_meaning(table, column))
        return true;
    return table->expiry != 0 && subjects->left_out[subject] == LEFT_IN; /* a result may lack an expired row */
}

/* left_out_data numbers its places as query_overwritten() does: first the registers, then the cells. */
void prepare_excusable_rules(struct result_judge *j)
{
    const struct model_plan *plan = j->subjects.p;
    j->scope.excusable = excusable_rules(j);
    for (uint32_t i = 0; i < plan->n_registers; i++)
        if (is_written_but_left_out(&j->subjects, i))
            *LIST_ADD(&j->arena, &j->left_out_data) = i;
    for (uint32_t row = 0; row < plan->n_rows; row++)
        for (uint32_t column = 0; column < plan->tables[plan->rows[row].table].columns; column++)
            if (results_hide_cell(&j->subjects, row, column))
                *LIST_ADD(&j->arena, &j->left_out_data) = plan->n_registers + cell_at(plan, row, column);
}

/* --- what the run has broken -------------------------------------------------------------------------------------- */

static bool is_excusable(const struct violation *violation)
{
    return violation->invariant < INVARIANTS && severity_table[violation->invariant].excused_by & WITH_ONLY_RESULT;
}

rule_set broken_excusable_rules(struct sim *sim)
{
    const struct violation *violations;
    rule_set broken = 0;
    for (uint32_t i = query_violations(sim, &violations); i-- > 0;)
        if (is_excusable(&violations[i]))
            broken |= RULE_BIT(violations[i].invariant);
    return broken;
}

/* place.index is the register of a PLACE_KEY, and else the table. A place in a table names its row by the value of its
 * key, and not by the slot that query_overwritten() needs. So it is enough that its column was overwritten in any row.
 * The other places of a table are about whole rows, so for them any column counts. */
static bool was_overwritten(const struct model_plan *plan, struct sim *sim, struct result_place place)
{
    if (place_is_in_store(place))
        return query_overwritten(sim, place.index);
    if (place.kind == PLACE_EFFECT || place.kind == PLACE_JOB || place.kind == PLACE_SAVED)
        return false;
    const struct table_plan *table = &plan->tables[place.index];
    const bool any_column = place.kind != PLACE_CELL && place.kind != PLACE_COUNT;
    for (uint32_t i = 0; i < (uint32_t)table->rows * table->columns; i++) {
        const bool is_in_place = any_column || i % table->columns == place.column;
        if (is_in_place && query_overwritten(sim, plan->n_registers + table->first_cell + i))
            return true;
    }
    return false;
}

static bool overwrote_left_out_data(const struct result_judge *j, struct sim *sim)
{
    for (uint32_t i = 0; i < j->left_out_data.n; i++)
        if (query_overwritten(sim, j->left_out_data.row[i]))
            return true;
    return false;
}

/* The components in which an excusable rule broke, or all if that is unknown. A rule records only its first violation,
 * but marks every overwritten place, so both are used. */
static uint64_t components_to_excuse(const struct result_judge *j, struct sim *sim)
{
    const struct model_plan *plan = &j->c->model;
    const struct violation *violations;
    uint64_t components = 0;
    for (uint32_t i = query_violations(sim, &violations); i-- > 0;) {
        if (!is_excusable(&violations[i]))
            continue;
        for (uint32_t process = 0; process < plan->sim->n_processes; process++)
            if (plan->sim->processes[process].name == violations[i].node)
                components |= component_of(plan, process);
    }
    for (uint32_t i = 0; i < j->got.n; i++) {
        const uint64_t of_place = component_of_place(j, j->got.entry[i].place);
        if (of_place & ~components && was_overwritten(plan, sim, j->got.entry[i].place))
            components |= of_place;
    }
    return components != 0 ? components : ALL_COMPONENTS;
}

/* --- the excuse --------------------------------------------------------------------------------------------------- */

/* The results of all orders in which each start runs as a whole. `omitted` has a bit for each start to leave out. */
static const struct references *whole_orders(struct result_judge *j, const struct start_set *starts, uint32_t omitted)
{
    struct start_set rest = {.may_be_down = starts->may_be_down};
    for (uint32_t i = 0; i < starts->n; i++)
        if (!(omitted >> i & 1))
            rest.start[rest.n++].worker = starts->start[i].worker;
    const struct references *all = references_of(j, &rest, SERIAL_WHOLE);
    if (all == NULL || all->n_whole > 0 || all->breaks_rule)
        return all;
    /* No order came to an end. A start that loops for ever must be stopped before its worker's next one. */
    for (uint32_t i = 0; i < rest.n; i++)
        rest.start[i].optional = worker_starts_again(&rest, i);
    return references_of(j, &rest, SERIAL_WHOLE);
}

/* The result that all orders have in these components. NULL: they differ, or that is not proved. */
static const struct result *only_result_in(const struct result_judge *j, const struct references *all,
                                           uint64_t components)
{
    const bool has_every_order = all != NULL && !all->incomplete[SERIAL_WHOLE] && !all->breaks_rule;
    if (!has_every_order || all->n_whole == 0 || components & j->endless)
        return NULL;
    const struct result *first = &all->list.row[0].result;
    struct result_pair pair;
    for (uint32_t other = 1; other < all->n_whole; other++)
        for (uint32_t i = 0, k = 0; result_next_pair(first, &all->list.row[other].result, &i, &k, &pair);)
            if (result_pair_differs(&pair) && component_of_place(j, pair.place) & components)
                return NULL;
    return first;
}

static bool has_only_result(const struct result_judge *j, struct sim *sim, const struct references *all,
                            bool is_finished)
{
    const uint64_t components = components_to_excuse(j, sim);
    const struct result *only = only_result_in(j, all, components);
    if (only == NULL)
        return false;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, only, &i, &k, &pair);) {
        if (!result_pair_differs(&pair) || is_accepted_repeat(j, &pair))
            continue;
        if (!(component_of_place(j, pair.place) & components))
            continue;
        if (is_finished || was_overwritten(&j->c->model, sim, pair.place))
            return false;
    }
    return true;
}

/* A bit for each start that the orders may leave out. Suppose that a's write got no answer, and b then overwrote it
 * from a stale read. The orders without a have just that result, and would excuse the lost update. So starts are left
 * out only if token-order is the only rule that broke, because then nothing was overwritten. */
static uint32_t omissible_starts(const struct start_set *starts, rule_set broken)
{
    if (broken != RULE_BIT(INV_TOKEN_ORDER))
        return 0;
    uint32_t omissible = 0;
    for (uint32_t i = 0; i < starts->n; i++)
        if (starts->start[i].optional)
            omissible |= 1U << i;
    return omissible;
}

/* Either all excusable rules that broke are excused, or none. */
rule_set excuse_broken_rules(struct result_judge *j, const struct judged_run *run, bool is_finished)
{
    const rule_set broken = broken_excusable_rules(run->sim), rules = broken & j->scope.excusable;
    if (rules == 0 || overwrote_left_out_data(j, run->sim))
        return 0;
    const uint32_t omissible = omissible_starts(&run->starts, broken);
    bool is_benign = false;
    /* Tries each subset of the omissible starts, beginning with the empty one. */
    for (uint32_t omitted = 0; omitted <= omissible && !is_benign; omitted++) {
        if (omitted & ~omissible)
            continue;
        const struct references *all = whole_orders(j, &run->starts, omitted);
        is_benign = has_only_result(j, run->sim, all, is_finished);
    }
    if (!is_benign)
        return 0;
    /* excuse() says whether this excuse covers such a defect. If so, it also notes that, for the answer to name it. */
    for (rule_set left = rules; left != 0; left &= left - 1)
        if (!excuse(j->excused, EXCUSE_ONLY_RESULT, DEFECT_UNHARMFUL, for_rule((enum invariant)lowest_bit(left))))
            return 0;
    return rules;
}

/* If there is no room for all starts, those of unrelated workers give way. If some are still left out, they might have
 * given another result, so the excuse is not proved. */
void add_excused_rules(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict)
{
    struct judged_run related = *run;
    if (run->lacks_some_starts)
        related = describe_run(j, run->sim, components_to_excuse(j, run->sim));
    const bool is_finished = verdict->kind == RESULT_RIGHT && !run->fault_lasts && !a_job_waits(j);
    const rule_set rules = excuse_broken_rules(j, &related, is_finished);
    if (related.lacks_some_starts && rules != 0) {
        verdict->kind = RESULT_NOT_COMPARED;
        verdict->unproved = rules;
    } else {
        verdict->excused = rules;
    }
}

/* --- too many workers for reference runs -------------------------------------------------------------------------- */

static bool ran_once_to_its_end(struct sim *sim, uint16_t process)
{
    const struct worker_starts state = query_starts(sim, process);
    const bool has_ended = state.flags & START_BEGUN && !state.goes_on;
    const bool has_failed = !sim_process_up(sim, process) || state.gave_up || state.flags & START_STOPPED;
    return has_ended && !has_failed && sim_start_count(sim, process) == 1;
}

static bool all_workers_ran_once(const struct result_judge *j, struct sim *sim)
{
    for (uint16_t process = 0; process < (uint16_t)j->c->sim.n_processes; process++)
        if (j->is_worker[process] && !ran_once_to_its_end(sim, process))
            return false;
    return true;
}

/* The calm result stands in for the references. A late write may be harmless if it left the calm value. A different
 * number may still be a correct sum, unless the workers did the same work as in the calm run. The rules that this
 * returns become the verdict's `unproved`: they are undecided, and not excused. */
rule_set guess_excused_rules(const struct result_judge *j, struct sim *sim)
{
    if (overwrote_left_out_data(j, sim))
        return 0;
    const rule_set broken = broken_excusable_rules(sim);
    const bool did_same_work = all_workers_ran_once(j, sim);
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, &j->calm, &i, &k, &pair);) {
        const bool is_number = pair.a.tag == TAG_INT;
        if (is_number && broken & RULE_BIT(INV_NO_LOST_UPDATE))
            return 0;
        if (!result_pair_differs(&pair))
            continue;
        if (!is_number || (did_same_work && was_overwritten(&j->c->model, sim, pair.place)))
            return 0;
    }
    return broken & j->scope.excusable;
}
