/* SPDX-License-Identifier: MIT
 *
 * subjects.c - numbers the data and the side effects of a case, and finds the write set of each step.
 *
 * These are the *subjects* of result_part.h. They share one range of numbers, so that their properties are arrays.
 * `struct subjects` has the first number of each kind:
 *
 *     0 .. registers | columns .. | tables .. | queues .. | saved .. | effects .. | n
 *
 * Example: with the key db/total, a table `orders` with two columns, and the effect "mail", subject 0 is db/total,
 * 1 and 2 are the columns, 3 is the rows of `orders`, and 4 is "mail". An insert of both columns writes 3, 1 and 2.
 *
 * What must stay true:
 *  1. A subject begins as LEFT_IN if it holds data and a step of the user's writes it. Later analyses only leave out.
 *  2. subject_of_effect() returns n for an effect that no step has, so each array has a spare entry.
 *  3. With a computed key, a write set has every key of the store, because any of them may be written.
 *
 * A write set that is too small is the dangerous error: a subject that no step seems to write is not compared.
 */
#include <stdio.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/roles_part.h"
#include "scenarios/src/oracle/subjects_part.h"

uint32_t subject_of_effect(const struct subjects *subjects, name_id name)
{
    uint32_t i = 0;
    while (i < subjects->effect.n && subjects->effect.row[i] != name)
        i++;
    return subjects->effects + i;
}

uint32_t subject_of_place(const struct subjects *subjects, struct result_place place)
{
    switch ((enum place_kind)place.kind) {
    case PLACE_EFFECT: return subject_of_effect(subjects, place.index);
    case PLACE_KEY: return place.index;
    case PLACE_CELL:
    case PLACE_COUNT: return subject_of_column(subjects, place.index, place.column);
    case PLACE_SAVED: return subjects->saved + place.index;
    case PLACE_LINKS:
        if (place.column == LINKS_OF_KEY)
            return place.index;
        if (place.column == LINKS_OF_ROWS)
            return subjects->tables + place.index;
        return subject_of_column(subjects, place.index, place.column);
    case PLACE_JOB: {
        const bool is_job_of_table = place.column != 0; /* else `index` is a queue */
        return (is_job_of_table ? subjects->tables : subjects->queues) + place.index;
    }
    default: return subjects->tables + place.index;
    }
}

uint32_t table_of_subject(const struct subjects *subjects, uint32_t subject)
{
    if (is_column_subject(subjects, subject))
        return subjects->p->columns[subject - subjects->columns].table;
    if (is_table_subject(subjects, subject))
        return subject - subjects->tables;
    return NONE32;
}

uint32_t column_of_subject(const struct subjects *subjects, uint32_t subject)
{
    ASSERT(is_column_subject(subjects, subject));
    return subject - subject_of_column(subjects, table_of_subject(subjects, subject), 0);
}

name_id subject_owner(const struct subjects *subjects, uint32_t subject)
{
    const struct model_plan *plan = subjects->p;
    ASSERT(subject < subjects->n);
    if (is_register_subject(subjects, subject))
        return plan->stores[plan->registers[subject].store].name;
    if (is_queue_subject(subjects, subject))
        return plan->queues[subject - subjects->queues].name;
    if (is_saved_subject(subjects, subject)) /* it has none, and no store or table can have this name */
        return plan->sim->net_name;
    if (is_effect_subject(subjects, subject))
        return subjects->effect.row[subject - subjects->effects];
    return plan->tables[table_of_subject(subjects, subject)].name;
}

void subject_text(const struct subjects *subjects, uint32_t subject, char text[PLACE_TEXT_BYTES])
{
    const struct model_plan *plan = subjects->p;
    const char *const *names = plan->sim->names->text;
    const char *owner = names[subject_owner(subjects, subject)];
    if (is_register_subject(subjects, subject))
        (void)snprintf(text, PLACE_TEXT_BYTES, "%s", names[plan->registers[subject].name]);
    else if (is_column_subject(subjects, subject))
        (void)snprintf(text, PLACE_TEXT_BYTES, "%s.%s", owner, names[plan->columns[subject - subjects->columns].name]);
    else if (is_saved_subject(subjects, subject))
        (void)snprintf(text, PLACE_TEXT_BYTES, "my.%s", plan->shared_names[subject - subjects->saved]);
    else if (is_effect_subject(subjects, subject))
        (void)snprintf(text, PLACE_TEXT_BYTES, "effect \"%s\"", owner);
    else
        (void)snprintf(text, PLACE_TEXT_BYTES, "%s", owner);
}

/* --- what a step writes ----------------------------------------------------------------------------------- */

/* Whether the statement can add or remove a row, or change the state of a lock or job. */
static bool writes_table_subject(const struct model_plan *plan, const struct instr *step)
{
    if (step->op != OP_UPDATE)
        return true;
    return plan->tables[step->table].kind != TABLE_PLAIN && !statement_sets_only_data(plan, step);
}

/* step_target() for a statement. Cursor 0 stands for the table, and cursor i + 1 for column i. */
static uint32_t statement_target(const struct subjects *subjects, const struct instr *step, uint32_t *cursor,
                                 uint32_t *value)
{
    if (*cursor == 0) {
        *cursor = 1;
        if (writes_table_subject(subjects->p, step))
            return subjects->tables + step->table;
    }
    while (*cursor <= subjects->p->tables[step->table].columns) {
        const uint32_t column = *cursor - 1;
        ++*cursor;
        *value = statement_sets(subjects->p, step, column);
        if (step->op == OP_ERASE || *value != NONE32)
            return subject_of_column(subjects, step->table, column);
    }
    return NONE32;
}

uint32_t step_target(const struct subjects *subjects, const struct instr *step, uint32_t *cursor, uint32_t *value)
{
    struct ids targets = {0, 0};
    *value = NONE32;
    if (step_writes_rows(step)) {
        if (step_is_script(subjects->p, step)) /* the steps inside it count */
            return NONE32;
        return statement_target(subjects, step, cursor, value);
    }
    if (step->op == OP_SAVE) { /* its expression lists the variables */
        const struct expr_op *variable = &subjects->p->exprs[step->expr + *cursor];
        if (variable->code == EX_END)
            return NONE32;
        ++*cursor;
        return subjects->saved + variable->arg;
    }
    if (step_writes_register(step)) {
        targets = step_registers(subjects->p, step);
        *value = step->expr;
    } else if (step_is(step, HAS_SIDE_EFFECT)) {
        targets = (struct ids){subject_of_effect(subjects, step->text), 1};
    } else if (step_is(step, CHANGES_QUEUE) && step->queue != NONE16) {
        targets = (struct ids){subjects->queues + step->queue, 1};
    } else if (step_is(step, CHANGES_QUEUE)) { /* it names no queue, so it may change any */
        targets = (struct ids){subjects->queues, subjects->p->n_queues};
    }
    if (*cursor >= targets.n)
        return NONE32;
    return targets.first + (*cursor)++;
}

/* --- which subjects are compared ---------------------------------------------------------------------------- */

/* A protocol's steps are not the user's, except those on jobs that a queue step of the user's expands to. */
static bool is_user_step(const struct model_plan *plan, const struct instr *step)
{
    if (step->flags & STEP_IN_SECTION)
        return false;
    if (!step_is_from_protocol(step))
        return true;
    const bool is_in_queue_step = step->step_end != 0;
    return is_in_queue_step && (step->table == NONE16 || plan->tables[step->table].kind == TABLE_QUEUE);
}

static void find_user_steps_and_components(struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        if (plan->clients[client].background)
            continue;
        const struct ids code = program_code(plan, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            subjects->of_user[pc] = is_user_step(plan, &plan->code[pc]);
            for (struct written written = {0}; next_written(subjects, &plan->code[pc], &written);)
                subjects->component[written.subject] |= component_of_client(plan, client);
        }
    }
}

/* The rows of a queue count as open jobs, and those of a lock do not count. */
static bool holds_data(const struct subjects *subjects, uint32_t subject)
{
    const uint32_t table = table_of_subject(subjects, subject);
    if (is_saved_subject(subjects, subject)) /* the rules for leaders and decisions judge the state of a protocol */
        return subjects->component[subject] & ~components_that_lead_or_decide(subjects->p);
    if (table == NONE32)
        return true;
    if (is_table_subject(subjects, subject))
        return subjects->p->tables[table].kind != TABLE_LOCK;
    return column_is_data(&subjects->p->roster, &subjects->p->tables[table], column_of_subject(subjects, subject));
}

/* Whether the user sets this column in the row of a lock or job, although it is neither data nor part of the grant. */
bool subject_notes_grant(const struct subjects *subjects, uint32_t subject)
{
    const struct model_plan *plan = subjects->p;
    if (!is_column_subject(subjects, subject) || holds_data(subjects, subject))
        return false;
    const uint32_t table = table_of_subject(subjects, subject), column = column_of_subject(subjects, subject);
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++)
        if (step->table == table && !step_is_from_protocol(step) && statement_sets(plan, step, column) != NONE32)
            return !column_is_part_of_grant(plan, table, column);
    return false;
}

/* Whether this is the state column of a queue whose jobs can end with different values, such as "done" and "failed". */
bool subject_has_several_job_ends(const struct subjects *subjects, uint32_t subject)
{
    if (!is_column_subject(subjects, subject))
        return false;
    const uint32_t table = table_of_subject(subjects, subject);
    const bool is_job_state = column_of_subject(subjects, subject) == subjects->p->tables[table].state;
    return is_job_state && table_has_several_job_ends(subjects->p, table);
}

static void leave_in_written_data(struct subjects *subjects)
{
    memset(subjects->left_out, LEFT_UNWRITTEN, subjects->n);
    for (uint32_t pc = 0; pc < subjects->p->n_code; pc++) {
        if (!subjects->of_user[pc])
            continue;
        for (struct written written = {0}; next_written(subjects, &subjects->p->code[pc], &written);)
            if (holds_data(subjects, written.subject))
                subjects->left_out[written.subject] = LEFT_IN;
    }
}

/* `ignore` may name a subject, or the store or table that has it. */
static bool is_named_by(const struct subjects *subjects, uint32_t subject, const char *name)
{
    char text[PLACE_TEXT_BYTES];
    subject_text(subjects, subject, text);
    if (strcmp(text, name) == 0)
        return true;
    const char *owner = subjects->p->sim->names->text[subject_owner(subjects, subject)];
    return !is_effect_subject(subjects, subject) && strcmp(owner, name) == 0;
}

static void ignore(struct subjects *subjects, const char *name)
{
    const struct model_plan *plan = subjects->p;
    const char *const *names = plan->sim->names->text;
    for (uint32_t subject = 0; subject < subjects->n; subject++) {
        if (!is_named_by(subjects, subject, name))
            continue;
        subjects->ignored[subject] = true;
        if (subjects->left_out[subject] != LEFT_UNWRITTEN)
            subjects->left_out[subject] = LEFT_IGNORED;
    }
    for (uint32_t i = 0; i < plan->n_rows; i++)
        subjects->ignored_row[i] |= strcmp(names[plan->rows[i].name], name) == 0;
    for (uint32_t i = 0; i < plan->n_cells; i++)
        subjects->ignored_cell[i] |= strcmp(names[plan->cells[i].name], name) == 0;
}

static void find_saved_entries(struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++)
        for (uint32_t i = step->expr; step->op == OP_SAVE && plan->exprs[i].code != EX_END; i++)
            subjects->entries[plan->exprs[i].arg] = (uint8_t)plan->exprs[i].imm;
}

static void number_subjects(struct arena *arena, struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    subjects->columns = plan->n_registers;
    subjects->tables = subjects->columns + plan->n_columns;
    subjects->queues = subjects->tables + plan->n_tables;
    subjects->saved = subjects->queues + plan->n_queues;
    subjects->effects = subjects->saved + (plan->saves ? plan->n_shared : 0);
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++) {
        const uint32_t next_free = subjects->effects + subjects->effect.n;
        if (step_is(step, HAS_SIDE_EFFECT) && subject_of_effect(subjects, step->text) == next_free)
            *LIST_ADD(arena, &subjects->effect) = step->text;
    }
    subjects->n = subjects->effects + subjects->effect.n;
}

void subjects_find(struct arena *arena, const struct compiled *c, struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p = &c->model;
    number_subjects(arena, subjects);
    subjects->left_out = arena_alloc(arena, subjects->n + 1);
    subjects->traits = arena_alloc(arena, subjects->n + 1);
    subjects->ignored = arena_alloc(arena, subjects->n + 1);
    subjects->read_midway = arena_alloc(arena, subjects->n + 1);
    subjects->demanded = arena_alloc(arena, subjects->n + 1);
    subjects->of_handlers = arena_alloc(arena, subjects->n + 1);
    subjects->component = arena_alloc(arena, (subjects->n + 1) * sizeof *subjects->component);
    subjects->ignored_row = arena_alloc(arena, plan->n_rows + 1);
    subjects->ignored_cell = arena_alloc(arena, plan->n_cells + 1);
    subjects->roles = arena_alloc(arena, (plan->n_code + 1) * sizeof *subjects->roles);
    subjects->reached = arena_alloc(arena, plan->n_code + 1);
    subjects->after_failure = arena_alloc(arena, plan->n_code + 1);
    subjects->of_user = arena_alloc(arena, plan->n_code + 1);
    subjects->source = arena_alloc(arena, (subjects->n + 1) * sizeof *subjects->source);
    subjects->entries = arena_alloc(arena, plan->n_shared + 1);
    if (arena->failed)
        return;
    for (uint32_t table = 0; table < plan->n_tables; table++)
        subjects->keeps_expired |= (uint64_t)table_keeps_expired_rows(plan, &plan->tables[table]) << table;
    find_saved_entries(subjects);
    find_user_steps_and_components(subjects);
    leave_in_written_data(subjects);
    leave_out_varying(arena, subjects);
    for (uint32_t i = 0; i < c->n_ignored; i++)
        ignore(subjects, c->ignored[i]);
    find_after_failure(arena, subjects);
    find_roles(subjects);
}
