/* SPDX-License-Identifier: MIT
 *
 * subjects.c - the keys, columns, tables, queues and effects of a case, and which of them a step may write.
 *
 * These are the *subjects* of result_part.h. They share one range of numbers, so that their properties are arrays:
 *
 *     0 .. registers | x->columns .. | x->tables .. | x->queues .. | x->effects .. | x->n
 *
 * So table t is subject x->tables + t. subject_of_effect() returns x->n for an effect that no step has, and the arrays
 * have a spare entry for that. A subject begins as LEFT_IN if it holds data and a step of the user's writes it; later
 * analyses leave more out.
 */
#include <stdio.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

uint32_t subject_of_effect(const struct subjects *x, name_id name)
{
    uint32_t i = 0;
    while (i < x->effect.n && x->effect.row[i] != name)
        i++;
    return x->effects + i;
}

uint32_t subject_of_place(const struct subjects *x, struct result_place place)
{
    switch ((enum place_kind)place.kind) {
    case PLACE_EFFECT: return subject_of_effect(x, place.index);
    case PLACE_KEY: return place.index;
    case PLACE_CELL:
    case PLACE_COUNT: return x->columns + x->p->tables[place.index].first_column + place.column;
    case PLACE_JOB: return (place.column ? x->tables : x->queues) + place.index;
    default: return x->tables + place.index;
    }
}

name_id subject_owner(const struct subjects *x, uint32_t subject)
{
    const struct model_plan *p = x->p;
    ASSERT(subject < x->n);
    return subject < x->columns   ? p->stores[p->registers[subject].store].name
           : subject < x->tables  ? p->tables[p->columns[subject - x->columns].table].name
           : subject < x->queues  ? p->tables[subject - x->tables].name
           : subject < x->effects ? p->queues[subject - x->queues].name
                                  : x->effect.row[subject - x->effects];
}

void subject_text(const struct subjects *x, uint32_t subject, char text[PLACE_TEXT_BYTES])
{
    const char *const *names = x->p->sim->names->text, *owner = names[subject_owner(x, subject)];
    if (subject < x->columns)
        (void)snprintf(text, PLACE_TEXT_BYTES, "%s", names[x->p->registers[subject].name]);
    else if (subject < x->tables)
        (void)snprintf(text, PLACE_TEXT_BYTES, "%s.%s", owner, names[x->p->columns[subject - x->columns].name]);
    else
        (void)snprintf(text, PLACE_TEXT_BYTES, subject < x->effects ? "%s" : "effect \"%s\"", owner);
}

/* --- what a step writes ----------------------------------------------------------------------------------- */

/* step_target() for a statement. Cursor 0 stands for the table, and cursor i + 1 for column i. */
static uint32_t table_target(const struct subjects *x, const struct instr *k, uint32_t *cursor, uint32_t *value)
{
    const struct table_plan *t = &x->p->tables[k->table];
    if (*cursor == 0) {
        *cursor = 1;
        if (k->op != OP_UPDATE || (t->kind != TABLE_PLAIN && !statement_sets_only_data(x->p, k)))
            return x->tables + k->table;
    }
    for (; *cursor <= t->columns; ++*cursor) {
        uint32_t column = *cursor - 1;
        *value = statement_sets(x->p, k, column);
        if (k->op == OP_ERASE || *value != NONE32) {
            ++*cursor;
            return x->columns + t->first_column + column;
        }
    }
    return NONE32;
}

uint32_t step_target(const struct subjects *x, const struct instr *k, uint32_t *cursor, uint32_t *value)
{
    struct ids targets = {0, 0};
    *value = NONE32;
    if (step_writes_rows(k))
        return step_is_script(x->p, k) ? NONE32 : table_target(x, k, cursor, value);
    if (step_writes_register(k)) {
        targets = step_registers(x->p, k);
        *value = k->expr;
    } else if (step_is(k, HAS_SIDE_EFFECT)) {
        targets = (struct ids){subject_of_effect(x, k->text), 1};
    } else if (step_is(k, CHANGES_QUEUE)) {
        targets = k->queue == NONE16 ? (struct ids){x->queues, x->p->n_queues} : (struct ids){x->queues + k->queue, 1};
    }
    return *cursor < targets.n ? targets.first + (*cursor)++ : NONE32;
}

/* --- which subjects there are ------------------------------------------------------------------------------- */

static void find_user_steps(struct subjects *x)
{
    const struct model_plan *p = x->p;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        if (p->clients[i].keeps_for != NONE16 || p->clients[i].background)
            continue;
        for (uint32_t pc = p->clients[i].code, end = program_end(p, i); pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            bool on_jobs = k->step_end != 0 && (k->table == NONE16 || p->tables[k->table].kind == TABLE_QUEUE);
            x->of_user[pc] = !(k->flags & STEP_IN_SECTION) && (k->origin == 0 || on_jobs);
            uint32_t cursor = 0, value, subject;
            while ((subject = step_target(x, k, &cursor, &value)) != NONE32)
                x->component[subject] |= component_of_client(p, i);
        }
    }
}

/* The rows of a queue count as open jobs, and those of a lock do not count. */
static bool holds_data(const struct subjects *x, uint32_t subject)
{
    if (subject < x->columns || subject >= x->queues)
        return true;
    if (subject >= x->tables)
        return x->p->tables[subject - x->tables].kind != TABLE_LOCK;
    const struct table_plan *t = &x->p->tables[x->p->columns[subject - x->columns].table];
    return column_is_data(&x->p->roster, t, subject - x->columns - t->first_column);
}

bool subject_notes_grant(const struct subjects *x, uint32_t subject)
{
    const struct model_plan *p = x->p;
    if (subject < x->columns || subject >= x->tables || holds_data(x, subject))
        return false;
    const uint32_t table = p->columns[subject - x->columns].table;
    const uint32_t column = subject - x->columns - p->tables[table].first_column;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->table == table && k->origin == 0 && statement_sets(p, k, column) != NONE32)
            return !column_is_part_of_grant(p, table, column);
    return false;
}

bool subject_has_several_job_ends(const struct subjects *x, uint32_t subject)
{
    const struct model_plan *p = x->p;
    if (subject < x->columns || subject >= x->tables)
        return false;
    const uint32_t table = p->columns[subject - x->columns].table;
    return subject - x->columns - p->tables[table].first_column == p->tables[table].state &&
           table_has_several_job_ends(p, table);
}

static void find_written(struct subjects *x)
{
    memset(x->left_out, LEFT_UNWRITTEN, x->n);
    for (uint32_t pc = 0; pc < x->p->n_code; pc++) {
        uint32_t cursor = 0, value, subject;
        while (x->of_user[pc] && (subject = step_target(x, &x->p->code[pc], &cursor, &value)) != NONE32)
            x->left_out[subject] = holds_data(x, subject) ? LEFT_IN : LEFT_UNWRITTEN;
    }
}

static void ignore(struct subjects *x, const char *place)
{
    const struct model_plan *p = x->p;
    const char *const *names = p->sim->names->text;
    char text[PLACE_TEXT_BYTES];
    for (uint32_t i = 0; i < x->n; i++) {
        subject_text(x, i, text);
        bool named = strcmp(text, place) == 0 || (i < x->effects && strcmp(names[subject_owner(x, i)], place) == 0);
        x->ignored[i] |= named;
        if (named && x->left_out[i] != LEFT_UNWRITTEN)
            x->left_out[i] = LEFT_IGNORED;
    }
    for (uint32_t i = 0; i < p->n_rows; i++)
        x->ignored_row[i] |= strcmp(names[p->rows[i].name], place) == 0;
    for (uint32_t i = 0; i < p->n_cells; i++)
        x->ignored_cell[i] |= strcmp(names[p->cells[i].name], place) == 0;
}

void subjects_find(struct arena *arena, const struct compiled *c, struct subjects *x)
{
    const struct model_plan *p = x->p = &c->model;
    x->columns = p->n_registers;
    x->tables = x->columns + p->n_columns;
    x->queues = x->tables + p->n_tables;
    x->effects = x->queues + p->n_queues;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (step_is(k, HAS_SIDE_EFFECT) && subject_of_effect(x, k->text) == x->effects + x->effect.n)
            *LIST_ADD(arena, &x->effect) = k->text;
    x->n = x->effects + x->effect.n;
    x->left_out = arena_alloc(arena, x->n + 1);
    x->traits = arena_alloc(arena, x->n + 1);
    x->ignored = arena_alloc(arena, x->n + 1);
    x->read_midway = arena_alloc(arena, x->n + 1);
    x->demanded = arena_alloc(arena, x->n + 1);
    x->component = arena_alloc(arena, (x->n + 1) * sizeof *x->component);
    x->ignored_row = arena_alloc(arena, p->n_rows + 1);
    x->ignored_cell = arena_alloc(arena, p->n_cells + 1);
    x->roles = arena_alloc(arena, (p->n_code + 1) * sizeof *x->roles);
    x->reached = arena_alloc(arena, p->n_code + 1);
    x->after_failure = arena_alloc(arena, p->n_code + 1);
    x->compensates = arena_alloc(arena, p->n_code + 1);
    x->of_user = arena_alloc(arena, p->n_code + 1);
    if (arena->failed)
        return;
    find_user_steps(x);
    find_written(x);
    leave_out_varying(arena, x);
    for (uint32_t i = 0; i < c->n_ignored; i++)
        ignore(x, c->ignored[i]);
    find_after_failure(arena, x);
    find_roles(x);
}
