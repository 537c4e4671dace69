/* SPDX-License-Identifier: MIT
 *
 * listed.c - says what a line must list to accept an ending, and whether one does. result_part.h defines the words.
 *
 * A line *lists* a place if a true `PLACE = CONSTANT` is among the parts that make the line true. Example:
 *
 *     at end: expect orders/1.state = "new" or (orders/1.state = "cancelled" and pay/1.state = "refunded")
 *
 * If the order is cancelled and refunded, this line lists both cells. If the order is new, it does not list the
 * payment, because that part stands in a branch that is false. `pay/1.state != "captured"` would list nothing.
 *
 * One line must list every place that the run has changed, and every place that differs from the calm run. Less would
 * accept a cancelled order whose payment is kept: that payment ends as it does without faults.
 *
 * The dangerous error is to list too much, because the run then passes. A condition that is not understood lists
 * nothing.
 */
#include "model/queries/own_rule.h"
#include "scenarios/src/oracle/subjects_part.h"
#include "scenarios/src/oracle/verdict_part.h"

/* --- the parts that make a line true ------------------------------------------------------------------------------ */

struct term {
    uint32_t first; /* its first op */
    bool is_joined; /* by `and` or `or`. Its true parts are then known */
    bool is_true;
};

static void drop_parts_from(struct result_judge *j, uint32_t first)
{
    while (j->true_parts.n > 0 && j->true_parts.row[j->true_parts.n - 1].first >= first)
        j->true_parts.n--;
}

/* The term ends before the op `end`. */
static bool evaluate(struct result_judge *j, struct sim *sim, const struct own_line *line, struct term term,
                     uint32_t end)
{
    if (term.is_joined)
        return term.is_true;
    const struct ids part = {term.first, end - term.first};
    const bool is_true = own_end_part_holds(sim, line, part);
    if (is_true)
        *LIST_ADD(&j->arena, &j->true_parts) = part;
    return is_true;
}

void find_true_parts(struct result_judge *j, struct sim *sim, const struct own_line *line)
{
    const struct expr_op *ops = j->subjects.p->exprs;
    struct term stack[EXPR_STACK + 1] = {{0}};
    uint32_t n = 0, at = line->expr;
    j->true_parts.n = 0;
    if (line->when != OWN_END)
        return;
    for (; ops[at].code != EX_END; at++) {
        const uint32_t takes = expr_operands(&ops[at]);
        ASSERT(takes <= n && n <= EXPR_STACK);
        n -= takes;
        struct term term = {.first = takes == 0 ? at : stack[n].first};
        if (ops[at].code == EX_AND || ops[at].code == EX_OR) {
            const bool left = evaluate(j, sim, line, stack[n], stack[n + 1].first);
            const bool right = evaluate(j, sim, line, stack[n + 1], at);
            term.is_joined = true;
            term.is_true = ops[at].code == EX_AND ? left && right : left || right;
        }
        if (!term.is_true) /* this also drops what stands inside a `not`, or a `where` */
            drop_parts_from(j, term.first);
        stack[n++] = term;
        if (ops[at].code == EX_SCAN) /* its condition cannot be evaluated by itself */
            at += (uint32_t)ops[at].imm;
    }
    (void)evaluate(j, sim, line, stack[0], at);
}

/* --- what one part lists ------------------------------------------------------------------------------------------ */

static bool is_constant(const struct expr_op *op, struct value value)
{
    return op->code == EX_CONST && same_in_results((struct value){op->imm, op->tag}, value);
}

/* `count TABLE`, and `count TABLE where COLUMN = VALUE`. A time or generated value is counted by `!= none`. */
static bool scan_counts(const struct expr_op *scan, struct result_place place)
{
    const struct value counted = {place.key, place.tag};
    if (scan->arg != place.index)
        return false;
    if (place.kind == PLACE_ROWS)
        return scan->imm == 2 && is_constant(&scan[1], (struct value){1, TAG_BOOL});
    if (place.kind != PLACE_COUNT || scan->imm != 4 || scan[1].code != EX_SCAN_COLUMN || scan[1].arg != place.column)
        return false;
    if (value_is_placeholder(counted))
        return is_constant(&scan[2], (struct value){0, TAG_NONE}) && scan[3].code == EX_NE;
    return is_constant(&scan[2], counted) && scan[3].code == EX_EQ;
}

bool cell_is_at(const struct model_plan *plan, struct sim *sim, uint16_t cell, struct result_place place)
{
    if ((place.kind != PLACE_CELL && place.kind != PLACE_ROW) || table_of_cell(plan, cell) != place.index)
        return false;
    const struct table_plan *table = &plan->tables[place.index];
    const uint32_t offset = (uint32_t)cell - table->first_cell;
    return (place.kind == PLACE_ROW || offset % table->columns == place.column) &&
           same_in_results(query_row_name(sim, table->first_row + offset / table->columns),
                           (struct value){place.key, place.tag});
}

static bool ops_are_place(const struct model_plan *plan, struct sim *sim, struct ids ops, struct result_place place)
{
    const struct expr_op *op = &plan->exprs[ops.first];
    if (op->code == EX_SCAN)
        return ops.n == op->imm + 1 && scan_counts(op, place);
    const bool is_of_replica = op->tag != 0;
    if (ops.n != 1 || is_of_replica)
        return false;
    if (op->code == EX_REGISTER)
        return place.kind == PLACE_KEY && op->arg == place.index;
    return op->code == EX_CELL && cell_is_at(plan, sim, op->arg, place);
}

static bool fact_lists(const struct fact *fact, struct result_place place)
{
    if (fact->kind != FACT_EFFECTS || fact->times.least != fact->times.most)
        return false;
    if (place.kind != PLACE_EFFECT || fact->pattern.value[0] != place.index)
        return false;
    const bool rules_out_every_key = fact->times.most == 0 && fact_key(fact).tag == TAG_NONE;
    return rules_out_every_key || same_in_results(fact_key(fact), (struct value){place.key, place.tag});
}

/* The part is true, so it has the right value if it names the place. */
static bool part_lists(const struct model_plan *plan, struct sim *sim, struct ids part,
                       const struct result_entry *entry)
{
    const struct expr_op *first = &plan->exprs[part.first], *last = first + part.n - 1;
    if (part.n == 1 && first->code == EX_JOB)
        return entry->place.kind == PLACE_JOB && plan->jobs[first->arg].queue == entry->place.index &&
               plan->jobs[first->arg].name == entry->place.key;
    if (part.n == 1)
        return first->code == EX_FACT && fact_lists(&plan->facts[first->arg], entry->place);
    if (last->code != (value_is_placeholder(entry->value) ? EX_NE : EX_EQ))
        return false;
    const uint32_t signs = last[-1].code == EX_NEG;
    if ((last - signs)[-1].code == EX_CONST)
        return ops_are_place(plan, sim, (struct ids){part.first, part.n - signs - 2}, entry->place);
    return first->code == EX_CONST && ops_are_place(plan, sim, (struct ids){part.first + 1, part.n - 2}, entry->place);
}

static bool true_parts_list(const struct result_judge *j, struct sim *sim, const struct result_entry *entry)
{
    for (uint32_t i = 0; i < j->true_parts.n; i++)
        if (part_lists(j->subjects.p, sim, j->true_parts.row[i], entry))
            return true;
    return false;
}

/* --- what a line must list ---------------------------------------------------------------------------------------- */

/* Whether all steps with this side effect have one and the same constant for their key. */
static bool has_only_key(const struct model_plan *plan, struct result_place place)
{
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++)
        if (step_is_effect(step, place.index) &&
            !(expr_is_constant(plan, step->expr) &&
              is_constant(&plan->exprs[step->expr], (struct value){place.key, place.tag})))
            return false;
    return true;
}

/* Whether the total of a side effect leaves open which keys it had, and those are not the ones of the calm run. */
static bool needs_keys(const struct result_judge *j, const struct result *result, name_id effect)
{
    struct result_pair pair;
    uint32_t keys = 0;
    bool differs = false, has_other_key = false;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);) {
        if (pair.place.kind == PLACE_EFFECT && pair.place.index == effect) {
            keys++;
            differs |= result_pair_differs(&pair);
            has_other_key |= pair.place.tag != TAG_NONE && pair.b.tag == TAG_NONE &&
                             !has_only_key(j->subjects.p, pair.place);
        }
    }
    if (keys == 1)
        return has_other_key;
    return differs && result_effects(result, effect) > 0;
}

/* The first cell of this row in the result. NULL: it has none. */
static const struct result_entry *first_cell(const struct result *result, struct result_place row)
{
    for (const struct result_entry *entry = result->entry; entry < result->entry + result->n; entry++) {
        const struct result_place *place = &entry->place;
        if (place->kind == PLACE_CELL && place->index == row.index && place->tag == row.tag && place->key == row.key)
            return entry;
    }
    return NULL;
}

/* How a line names this place of the result. False: it follows from other places, or is no data. */
static bool entry_to_list(const struct result_judge *j, const struct result *result, struct result_place place,
                          struct result_entry *out)
{
    const struct result_place row = {PLACE_ROW, place.index, 0, place.tag, place.key};
    const struct result_place rows = {.kind = PLACE_ROWS, .index = place.index};
    *out = (struct result_entry){place, result_value(result, place)};
    switch (place.kind) {
    case PLACE_EFFECT:
        if (!needs_keys(j, result, place.index))
            *out = (struct result_entry){{.kind = PLACE_EFFECT, .index = place.index},
                                         {result_effects(result, place.index), TAG_INT}};
        else if (place.tag == TAG_NONE) /* the total and the other keys tell how often it had no key */
            out->value = (struct value){result_effects(result, place.index), TAG_INT};
        return true;
    case PLACE_ROWS: return j->subjects.traits[subject_of_place(&j->subjects, place)] & TRAIT_KEYS_VARY;
    case PLACE_ROW:
        if (first_cell(result, row) == NULL && first_cell(&j->calm, row) == NULL &&
            first_cell(&j->at_start, row) == NULL) {
            *out = (struct result_entry){rows, result_value(result, rows)};
            return true;
        }
        return false;
    case PLACE_CELL:
        if (first_cell(result, row) == NULL && result_value(result, row).tag == TAG_NONE)
            out->place.kind = PLACE_ROW; /* it keeps the column, by which a line can say that the row is missing */
        return true;
    case PLACE_SAVED:
    case PLACE_JOB: return false;
    default: return true;
    }
}

static bool is_same_place_to_list(struct result_place a, struct result_place b)
{
    return a.kind == b.kind && a.index == b.index && (a.kind == PLACE_ROW || a.column == b.column) && a.tag == b.tag &&
           a.key == b.key;
}

static void add_to_list(struct result_judge *j, struct result_entry entry)
{
    for (uint32_t i = 0; i < j->to_list.n; i++)
        if (is_same_place_to_list(j->to_list.row[i].place, entry.place))
            return;
    *LIST_ADD(&j->arena, &j->to_list) = entry;
}

/* Rows that expire are gone when a line looks. So they count only if they differ, and no line can list them. */
static void add_differences(struct result_judge *j, const struct result *result, const struct result *other,
                            uint64_t components)
{
    struct result_pair pair;
    struct result_entry entry;
    for (uint32_t i = 0, k = 0; result_next_pair(result, other, &i, &k, &pair);) {
        if (!result_pair_differs(&pair) || !(component_of_place(j, pair.place) & components & ~j->subjects.hidden))
            continue;
        if (other == &j->at_start && (place_is_hash(pair.place) || place_expires(j->subjects.p, pair.place)))
            continue;
        if (entry_to_list(j, result, pair.place, &entry))
            add_to_list(j, entry);
    }
}

void find_places_to_list(struct result_judge *j, struct sim *sim, const struct result *result, uint64_t components)
{
    struct result_entry end;
    j->to_list.n = 0;
    for (uint32_t cursor = 0; next_new_job_end(j, sim, &cursor, &end);)
        if (component_of_place(j, end.place) & components)
            add_to_list(j, end);
    add_differences(j, result, &j->calm, components);
    add_differences(j, result, &j->at_start, components);
}

/* --- what counts leave open --------------------------------------------------------------------------------------- */

/* A queue has no PLACE_ROWS, so its fullest column tells. */
static int64_t rows_of_table(const struct result *result, uint16_t table)
{
    int64_t rows = result_value(result, (struct result_place){.kind = PLACE_ROWS, .index = table}).v, in_column = 0;
    uint16_t column = NONE16;
    for (const struct result_entry *entry = result->entry; entry < result->entry + result->n; entry++) {
        if (entry->place.kind != PLACE_COUNT || entry->place.index != table)
            continue;
        in_column = entry->value.v + (entry->place.column == column ? in_column : 0);
        column = entry->place.column;
        rows = in_column > rows ? in_column : rows;
    }
    return rows;
}

/* Whether its rows differ in two ways: by two columns, or by one column and the keys that the file lists. */
static bool rows_can_be_mixed_up(const struct model_plan *plan, const struct result *result, uint16_t table)
{
    const int64_t rows = rows_of_table(result, table);
    uint32_t ways = plan->rows[plan->tables[table].first_row].listed;
    uint16_t column = NONE16;
    for (const struct result_entry *entry = result->entry; entry < result->entry + result->n; entry++) {
        if (entry->place.kind != PLACE_COUNT || entry->place.index != table || entry->value.v == rows)
            continue;
        ways += entry->place.column != column;
        column = entry->place.column;
    }
    return ways > 1;
}

/* Whether some place refers to one of several values of this generator. */
static bool links_can_be_mixed_up(const struct subjects *subjects, const struct result *result, struct source generator)
{
    uint32_t last = NONE32, n_subjects = 0;
    int64_t n_values = 0;
    bool has_reference = false;
    for (const struct result_entry *entry = result->entry; entry < result->entry + result->n; entry++) {
        const struct result_place place = entry->place;
        const uint32_t subject = subject_of_place(subjects, place);
        const struct source source = subjects->source[subject];
        if (place_is_hash(place) || source.kind != SOURCE_GENERATED || source.detail != generator.detail)
            continue;
        n_values += place_counts(place) ? entry->value.v : 1;
        n_subjects += subject != last;
        has_reference |= !is_table_subject(subjects, subject);
        last = subject;
    }
    return generator.kind == SOURCE_GENERATED && has_reference && n_subjects > 1 && n_values > n_subjects;
}

/* A hash that the calm run has too is compared with that one (result_next_pair()). */
uint32_t subject_with_unnamed_rows(const struct result_judge *j, const struct result *result, uint64_t components)
{
    const struct subjects *subjects = &j->subjects;
    for (const struct result_entry *entry = result->entry; entry < result->entry + result->n; entry++) {
        const struct result_place place = entry->place;
        if (!place_is_hash(place) || !(component_of_place(j, place) & components) ||
            result_value(&j->calm, place).tag != TAG_NONE)
            continue;
        const uint32_t subject = subject_of_place(subjects, place);
        if (place.kind == PLACE_LINKS ? links_can_be_mixed_up(subjects, result, subjects->source[subject])
                                      : rows_can_be_mixed_up(subjects->p, result, place.index))
            return subject;
    }
    return NONE32;
}

/* --- the lines of the file ---------------------------------------------------------------------------------------- */

bool some_line_lists(struct result_judge *j, struct sim *sim, const struct result *result, struct result_place place)
{
    const struct model_plan *plan = j->subjects.p;
    struct result_entry entry;
    (void)entry_to_list(j, result, place, &entry);
    for (const struct own_line *line = plan->own_lines; line < plan->own_lines + plan->n_own_lines; line++) {
        find_true_parts(j, sim, line);
        if (true_parts_list(j, sim, &entry))
            return true;
    }
    return false;
}

static bool is_change(const struct result_judge *j, const struct result_entry *entry)
{
    struct result_place place = entry->place;
    place.column = place.kind == PLACE_ROW ? 0 : place.column;
    const struct value first = result_at_start(j, place);
    return place_counts(entry->place) ? entry->value.v != first.v : !same_in_results(entry->value, first);
}

bool listing_has_change(const struct result_judge *j)
{
    for (uint32_t i = 0; i < j->to_list.n; i++)
        if (is_change(j, &j->to_list.row[i]))
            return true;
    return false;
}

/* Most lines allow that nothing happens, because the only worker may crash at once. That does not allow a run in which
 * the workers have finished and all their work is lost. So there must be a change among the places. */
static bool lists_all(struct result_judge *j, struct sim *sim, const struct own_line *line)
{
    if (!listing_has_change(j))
        return false;
    find_true_parts(j, sim, line);
    for (const struct result_entry *entry = j->to_list.row; entry < LIST_END(&j->to_list); entry++)
        if (place_expires(j->subjects.p, entry->place) || !true_parts_list(j, sim, entry))
            return false;
    return true;
}

bool one_line_lists_all(struct result_judge *j, struct sim *sim)
{
    for (uint32_t i = 0; i < j->subjects.p->n_own_lines; i++)
        if (lists_all(j, sim, &j->subjects.p->own_lines[i]))
            return true;
    return false;
}

bool expectation_lists_all(struct result_judge *j, struct sim *sim)
{
    for (uint32_t i = 0; i < j->c->n_expectations && !j->c->violates; i++) {
        const struct expectation *e = &j->c->expectations[i];
        const bool is_condition = e->when == EXPECT_END && e->what == EXPECT_EXPR && !e->negated;
        if (is_condition && lists_all(j, sim, &(struct own_line){.when = OWN_END, .expr = e->expr}))
            return true;
    }
    return false;
}
