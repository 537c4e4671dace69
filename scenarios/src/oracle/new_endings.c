/* SPDX-License-Identifier: MIT
 *
 * new_endings.c - tells lost and repeated work from an ending that is merely new. It looks at a result that no
 * reference run has. result_part.h defines the other words. Begin with classify_ending(), at the end.
 *
 * Real services recover in ways that need a fault: a sweeper cancels an order, or a job goes to the dead letters. No
 * reference run ends like that, and yet the design may be right. So:
 *
 *  1. A value is *new* if no serial run has it at any time, and it is a *label* or stands in a place that those runs
 *     never change. A label is a text, or a number in a place that only gets constants.
 *  2. A component with a new value has gone *astray*. The user is asked about all its differences.
 *  3. A difference in any other component is lost work. A number that has moved too far is repeated work, in any
 *     component. Both are harm.
 *  4. A line that lists the whole ending accepts it (listed.c). One that lists a number that has moved too far makes
 *     that number a new value.
 *
 * Example: without faults, an order goes from "new" over "pending" to "confirmed", and the stock from 1 to 0.
 *
 *     "cancelled", stock 1   new: the stock differs too, but the component has gone astray
 *     "cancelled", stock 2   repeated work
 *     "pending", stock 0     lost work
 *
 * To call a value new by mistake turns harm into a question. The opposite mistake is a false alarm.
 */
#include "model/tables/statement.h"
#include "scenarios/src/oracle/subjects_part.h"
#include "scenarios/src/oracle/verdict_part.h"

#define USUAL_VALUES_MAX 32 /* for one place. Only a counter has more, and its values are never new */

/* --- the values that the serial runs pass through ----------------------------------------------------------------- */

static void add_usual_value(struct result_judge *j, struct result_entry entry)
{
    uint32_t values = 0;
    for (const struct result_entry *known = j->usual.row; known < LIST_END(&j->usual); known++) {
        if (!is_same_place(known->place, entry.place))
            continue;
        if (same_in_results(known->value, entry.value) || ++values == USUAL_VALUES_MAX)
            return;
    }
    *LIST_ADD(&j->arena, &j->usual) = entry;
}

void note_usual_values(struct result_judge *j, struct sim *sim)
{
    struct result_pair pair;
    result_read(&j->subjects, sim, &j->scratch[0]);
    for (uint32_t i = 0, k = 0; result_next_pair(&j->scratch[0], &j->at_start, &i, &k, &pair);)
        if (result_pair_differs(&pair) && !place_is_hash(pair.place))
            add_usual_value(j, (struct result_entry){pair.place, pair.a});
}

/* The orders are played once more, and only if some verdict needs their values. */
static void find_usual_values(struct result_judge *j)
{
    if (j->usual_values != VALUES_UNKNOWN)
        return;
    struct references all = {.starts = one_start_each(j)};
    const uint64_t hidden = j->subjects.hidden;
    j->subjects.hidden = 0;
    j->usual_values = VALUES_WANTED;
    enumerate_references(j, &all, SERIAL_WHOLE, FULL_BUDGET);
    j->usual_values = VALUES_KNOWN;
    j->subjects.hidden = hidden;
}

struct value result_usual_value(struct result_judge *j, struct result_place place, uint32_t number, bool *exists)
{
    find_usual_values(j);
    *exists = true;
    if (number == 0)
        return result_at_start(j, place);
    for (const struct result_entry *known = j->usual.row; known < LIST_END(&j->usual); known++)
        if (is_same_place(known->place, place) && --number == 0)
            return known->value;
    *exists = false;
    return (struct value){0};
}

/* --- new values --------------------------------------------------------------------------------------------------- */

static bool is_label(const struct result_judge *j, struct result_place place, struct value value)
{
    const struct source source = j->subjects.source[subject_of_place(&j->subjects, place)];
    if (place.kind == PLACE_COUNT) /* it counts the rows that have some value, and that value is its key */
        value = (struct value){place.key, place.tag};
    else if (place.kind != PLACE_KEY && place.kind != PLACE_CELL)
        return false;
    return value_is_word(value) ||
           (value.tag == TAG_INT && source.kind == SOURCE_NUMBER && source.detail != NUMBER_COMPUTED);
}

/* The counts of one column are one place here, unless they count a label. Otherwise each wrong amount would be new. */
static bool is_changed_by_serial_runs(const struct result_judge *j, struct result_place place)
{
    const bool is_any_count = place.kind == PLACE_COUNT && !is_label(j, place, (struct value){0});
    for (const struct result_entry *known = j->usual.row; known < LIST_END(&j->usual); known++) {
        const bool is_in_column = known->place.kind == place.kind && known->place.index == place.index &&
                                  known->place.column == place.column;
        if (is_any_count ? is_in_column : is_same_place(known->place, place))
            return true;
    }
    return false;
}

static bool is_usual(const struct result_judge *j, struct result_place place, struct value value)
{
    for (const struct result_entry *known = j->usual.row; known < LIST_END(&j->usual); known++)
        if (is_same_place(known->place, place) && same_in_results(known->value, value))
            return true;
    return same_in_results(value, result_at_start(j, place));
}

bool value_is_new(struct result_judge *j, struct result_place place, struct value value)
{
    find_usual_values(j);
    if (place_is_hash(place) || place.kind == PLACE_JOB || place.kind == PLACE_SAVED || is_usual(j, place, value))
        return false;
    return !is_changed_by_serial_runs(j, place) || (place.kind != PLACE_COUNT && is_label(j, place, value));
}

static bool is_in_whole_reference(struct reference_span span, const struct result_pair *pair)
{
    for (uint32_t i = 0; i < span.n; i++)
        if (span.row[i].whole && same_in_results(result_value(&span.row[i].result, pair->place), pair->a))
            return true;
    return false;
}

/* --- how jobs end. A result only says whether a job is open ------------------------------------------------------- */

/* The state of the job in this row, if it is finished and could have been finished otherwise. Else none. */
static struct value end_of_job(const struct result_judge *j, struct sim *sim, uint32_t row)
{
    const struct subjects *subjects = &j->subjects;
    const struct model_plan *plan = subjects->p;
    const struct table_plan *table = &plan->tables[plan->rows[row].table];
    if (!(j->tables_with_ends >> plan->rows[row].table & 1) || query_row_key(sim, row).tag == TAG_NONE)
        return (struct value){0, TAG_NONE};
    const struct value state = query_cell(sim, cell_at(plan, row, table->state));
    const bool is_ignored = subjects->ignored[subject_of_column(subjects, plan->rows[row].table, table->state)];
    return !is_ignored && value_is_among(&plan->roster, table->done, state) ? state : (struct value){0, TAG_NONE};
}

void note_job_ends_in_calm(struct result_judge *j, struct sim *sim)
{
    const struct model_plan *plan = j->subjects.p;
    j->calm_job_ends.n = 0;
    for (uint32_t table = 0; table < plan->n_tables; table++)
        if (plan->tables[table].kind == TABLE_QUEUE && table_has_several_job_ends(plan, table))
            j->tables_with_ends |= UINT64_C(1) << table;
    for (uint16_t job = 0; job < (uint16_t)plan->n_jobs; job++)
        j->dead_in_calm[job] = query_job(sim, job, JOB_DEAD, NONE16);
    for (uint32_t row = 0; row < plan->n_rows; row++)
        if (end_of_job(j, sim, row).tag != TAG_NONE)
            *LIST_ADD(&j->arena, &j->calm_job_ends) = (struct result_entry){{.index = plan->rows[row].table},
                                                                            end_of_job(j, sim, row)};
}

static bool row_has_new_end(const struct result_judge *j, struct sim *sim, uint32_t row, struct result_entry *out)
{
    const struct model_plan *plan = j->subjects.p;
    const uint16_t index = plan->rows[row].table;
    const struct table_plan *table = &plan->tables[index];
    struct value state = end_of_job(j, sim, row);
    if (state.tag == TAG_NONE)
        return false;
    for (uint32_t i = 0; i < j->calm_job_ends.n; i++)
        if (j->calm_job_ends.row[i].place.index == index && same_in_results(j->calm_job_ends.row[i].value, state))
            return false;
    state.tag = value_is_word(state) ? TAG_TEXT : state.tag;
    if (!(j->subjects.traits[j->subjects.tables + index] & TRAIT_KEYS_VARY)) {
        const struct value key = query_row_key(sim, row);
        *out = (struct result_entry){
            {PLACE_CELL, index, table->state, (uint16_t)(value_is_word(key) ? TAG_TEXT : key.tag), key.v}, state};
        return true;
    }
    *out = (struct result_entry){{PLACE_COUNT, index, table->state, (uint16_t)state.tag, state.v}, {0, TAG_INT}};
    for (uint32_t other = table->first_row; other < (uint32_t)table->first_row + table->rows; other++)
        out->value.v += same_in_results(end_of_job(j, sim, other), state);
    return true;
}

bool next_new_job_end(const struct result_judge *j, struct sim *sim, uint32_t *cursor, struct result_entry *out)
{
    const struct model_plan *plan = j->subjects.p;
    while (*cursor < plan->n_jobs) {
        const uint16_t job = (uint16_t)(*cursor)++;
        const bool is_compared = j->subjects.left_out[j->subjects.queues + plan->jobs[job].queue] == LEFT_IN;
        *out = (struct result_entry){{PLACE_JOB, plan->jobs[job].queue, 0, TAG_TEXT, plan->jobs[job].name},
                                     RESULT_DEAD_JOB};
        if (is_compared && !j->dead_in_calm[job] && query_job(sim, job, JOB_DEAD, NONE16))
            return true;
    }
    while (j->tables_with_ends != 0 && *cursor < plan->n_jobs + plan->n_rows)
        if (row_has_new_end(j, sim, (*cursor)++ - plan->n_jobs, out))
            return true;
    return false;
}

/* --- repeated work ------------------------------------------------------------------------------------------------ */

static struct value label_in(const struct result_entry *entry)
{
    return entry->place.kind == PLACE_COUNT ? (struct value){entry->place.key, entry->place.tag} : entry->value;
}

/* Whether the table has a text that no serial run has in any row of its column, as a log has after a failover. */
static bool table_has_new_text(const struct result_judge *j, const struct result *result, uint16_t table)
{
    for (const struct result_entry *entry = result->entry; entry < result->entry + result->n; entry++) {
        bool is_new = (entry->place.kind == PLACE_CELL || entry->place.kind == PLACE_COUNT) &&
                      entry->place.index == table && value_is_word(label_in(entry)) &&
                      !same_in_results(entry->value, result_at_start(j, entry->place));
        for (const struct result_entry *known = j->usual.row; is_new && known < LIST_END(&j->usual); known++)
            is_new = known->place.kind != entry->place.kind || known->place.index != table ||
                     known->place.column != entry->place.column || !same_in_results(label_in(known), label_in(entry));
        if (is_new)
            return true;
    }
    return false;
}

/* A second charge is too much under any key. A first refund is not, if no reference has one. */
static bool effect_is_too_frequent(const struct result_judge *j, const struct result *result,
                                   struct reference_span span, name_id effect)
{
    int64_t most = 0;
    for (uint32_t i = 0; i < span.n; i++)
        if (result_effects(&span.row[i].result, effect) > most)
            most = result_effects(&span.row[i].result, effect);
    return most > 0 && result_effects(result, effect) > most && !ignores_rule(j, INV_EFFECT_ONCE);
}

static bool is_repeated_work(const struct result_judge *j, const struct result *result, struct reference_span span,
                             const struct result_pair *pair)
{
    const struct result_place place = pair->place;
    if (place.kind == PLACE_EFFECT && pair->a.v > pair->b.v && effect_is_too_frequent(j, result, span, place.index))
        return true;
    if (!has_moved_too_far(j, span, &(struct result_entry){place, pair->a}) || is_label(j, place, pair->a) ||
        !is_changed_by_serial_runs(j, place))
        return false;
    return place.kind != PLACE_ROWS || !table_has_new_text(j, result, place.index);
}

/* --- the ending --------------------------------------------------------------------------------------------------- */

static void go_astray(const struct result_judge *j, struct result_place place, uint64_t *astray,
                      struct classified *found)
{
    if (*astray == 0)
        found->new_subject = subject_of_place(&j->subjects, place);
    *astray |= component_of_place(j, place);
}

struct classified classify_ending(struct result_judge *j, struct sim *sim, const struct result *result,
                                  struct reference_span span)
{
    const struct result *nearest = nearest_reference(j, result, span);
    struct classified found = {.kind = MERELY_NEW};
    struct result_pair pair;
    struct result_entry end;
    uint64_t astray = 0;
    find_usual_values(j);
    for (uint32_t i = 0, k = 0; result_next_pair(result, nearest, &i, &k, &pair);) {
        if (result_pair_differs(&pair) && place_is_of_handlers(j, pair.place))
            go_astray(j, pair.place, &astray, &found);
        if (values_match(j, &pair))
            continue;
        const bool is_repeated = is_repeated_work(j, result, span, &pair);
        found.components |= component_of_place(j, pair.place);
        if (is_repeated && !some_line_lists(j, sim, result, pair.place))
            return (struct classified){.kind = WORK_REPEATED, .blamed = pair};
        if (is_repeated || (value_is_new(j, pair.place, pair.a) && !is_in_whole_reference(span, &pair)))
            go_astray(j, pair.place, &astray, &found);
    }
    if (count_waiting_jobs(j, result) > 0)
        return (struct classified){.kind = WORK_LOST};
    for (uint32_t cursor = 0; next_new_job_end(j, sim, &cursor, &end);)
        go_astray(j, end.place, &astray, &found);
    found.is_astray = (astray & found.components) != 0;

    for (uint32_t i = 0, k = 0; found.kind == MERELY_NEW && result_next_pair(result, nearest, &i, &k, &pair);) {
        if (values_match(j, &pair))
            continue;
        found.blamed = pair;
        if (!(component_of_place(j, pair.place) & astray))
            found.kind = WORK_LOST;
    }
    if (j->subjects.p->n_own_lines + j->c->n_expectations == 0)
        return found;
    find_places_to_list(j, sim, result, found.components);
    if (!one_line_lists_all(j, sim) && !(found.kind == MERELY_NEW && expectation_lists_all(j, sim)))
        return found;
    const uint32_t unnamed = subject_with_unnamed_rows(j, result, found.components);
    found.kind = unnamed == NONE32 ? LISTED_BY_LINE : MERELY_NEW;
    found.new_subject = astray == 0 && unnamed != NONE32 ? unnamed : found.new_subject;
    return found;
}
