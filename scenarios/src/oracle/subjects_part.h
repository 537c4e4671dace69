/* SPDX-License-Identifier: MIT
 *
 * subjects_part.h - the kinds of subjects, and the subjects that a step writes. subjects.c explains their numbers.
 *
 * A *subject* is a key, column, table, queue or side effect that results compare, unless it is *left out* (enum
 * left_out in scenarios/src/runner/result.h). LEFT_IN means that it is compared, and every other value is a reason
 * why it is not. A *grant* is the holding of a lock or job. A table is TABLE_PLAIN unless it is declared `as lock` or
 * `as queue`. An expression is postfix code in plan->exprs that ends with EX_END.
 *
 * Arrays of struct subjects that are "by instruction" are indexed by `pc`. Of an instruction:
 *
 *     of_user      the user wrote it, or a queue step of the user's that expands to it
 *     step_end     not 0 if it is part of such an expanded step, which ends there
 *     keeps_for    of its thread: not NONE16 if that thread only renews another's lease
 *     ran[pc]      not 0 if some run without faults reaches it. For an `if`, RAN_TRUE and RAN_FALSE say which way
 */
#ifndef FENCEPOST_SCENARIOS_SUBJECTS_PART_H
#define FENCEPOST_SCENARIOS_SUBJECTS_PART_H

#include "scenarios/src/oracle/result_part.h"

static inline bool is_register_subject(const struct subjects *all, uint32_t subject) { return subject < all->columns; }

static inline bool is_column_subject(const struct subjects *all, uint32_t subject)
{
    return subject >= all->columns && subject < all->tables;
}

/* It stands for which rows a table has, or which of its jobs are open. */
static inline bool is_table_subject(const struct subjects *all, uint32_t subject)
{
    return subject >= all->tables && subject < all->queues;
}

static inline bool is_queue_subject(const struct subjects *all, uint32_t subject)
{
    return subject >= all->queues && subject < all->saved;
}

/* It stands for one `my.` variable on the disks of all nodes. */
static inline bool is_saved_subject(const struct subjects *all, uint32_t subject)
{
    return subject >= all->saved && subject < all->effects;
}

static inline bool is_effect_subject(const struct subjects *all, uint32_t subject) { return subject >= all->effects; }

/* `column` counts within the table, here and in column_of_subject(). */
static inline uint32_t subject_of_column(const struct subjects *all, uint32_t table, uint32_t column)
{
    return all->columns + all->p->tables[table].first_column + column;
}

uint32_t table_of_subject(const struct subjects *subjects, uint32_t subject);  /* NONE32: it is no column or table */
uint32_t column_of_subject(const struct subjects *subjects, uint32_t subject); /* it must be a column */

/* Iterates over what a step may write: `for (struct written w = {0}; next_written(subjects, step, &w);)`. */
struct written {
    uint32_t subject;
    uint32_t expr; /* of the new value; NONE32: the step has none */
    uint32_t cursor;
};
static inline bool next_written(const struct subjects *all, const struct instr *step, struct written *written)
{
    written->subject = step_target(all, step, &written->cursor, &written->expr);
    return written->subject != NONE32;
}

/* `insert ... or update` is two instructions: this update, and then the insert. */
static inline bool is_update_of_upsert(const struct model_plan *plan, const struct instr *step)
{
    return step->op == OP_UPDATE && plan->statements[step->statement].upsert;
}

/* The client's expression that an EX_CAPTURE of this statement stands for. */
static inline uint32_t captured_expr(const struct model_plan *plan, const struct instr *step, const struct expr_op *op)
{
    return plan->captures[plan->statements[step->statement].captures.first + op->arg];
}

/* --- after_failure.c --- */

void find_after_failure(struct arena *arena, struct subjects *subjects); /* fills subjects->after_failure */
/* Fills subjects->of_handlers. ran[pc] says whether some run without faults reaches that step. */
void find_handler_data(struct arena *arena, struct subjects *subjects, const uint8_t *ran);
/* Returns a flag for each instruction: it is a side effect behind a lease check, in a branch that no run without faults
 * takes. A lease check is an `if` on a clock, below a step that gets a lock or job. `ran` is as above; if it is NULL,
 * every branch counts. */
const uint8_t *find_late_effects(struct arena *arena, const struct subjects *subjects, const uint8_t *ran);

#endif
