/* SPDX-License-Identifier: MIT
 *
 * statement.h - classifies the statements on a table: whether they claim a row, finish a job, or give a row up.
 *
 * A table has no lock operations, so their meaning is inferred from the columns that a statement sets and from its
 * WHERE. For example, setting the owner to `me` is a *claim*, but not under `where owner = me`, which only the holder
 * passes. A *resource* is a lock, job or row, in one numbering. A *start* is one incarnation of a process.
 */
#ifndef FENCEPOST_MODEL_STATEMENT_H
#define FENCEPOST_MODEL_STATEMENT_H

#include "model/plan/plan.h"

struct m;

/* --- statement.c: from its text alone --- */

/* The expression that the statement sets a column to; NONE32: it leaves the column alone. */
uint32_t statement_sets(const struct model_plan *p, const struct instr *k, uint32_t column);
bool where_reads(const struct model_plan *p, const struct instr *k, uint16_t column); /* column may be NONE16 */
/* The next X of `COLUMN = X` in the WHERE, where X is a constant or a value of the client. NULL: there are no more.
 * *cursor is 0 at first. */
const struct expr_op *statement_compares(const struct model_plan *p, const struct instr *k, uint32_t column,
                                         uint32_t *cursor);
/* What the WHERE guarantees about the new value of a column that the update sets: `set n x where n < x` only raises it.
 * 0: nothing. */
enum { ONLY_RAISES = 1, ONLY_LOWERS = 2 };
uint32_t statement_direction(const struct model_plan *p, const struct instr *k, uint32_t column);
/* Whether the statement tries to take a row: it sets the owner, does not give the row up, and does not require `owner =
 * me`. */
bool statement_claims(const struct model_plan *p, const struct instr *k);
bool statement_finishes(const struct model_plan *p, const struct instr *k); /* it sets a job's state to done */
/* Whether the step is an update of the user's that finishes a job. If so, *done is the state that it sets. */
bool statement_ends_job_as(const struct model_plan *p, const struct instr *k, int64_t *done);
bool table_has_several_job_ends(const struct model_plan *p, uint32_t table); /* such as "done" and "failed" */
/* Whether the statement deletes the row, clears its owner or finishes its job. */
bool statement_gives_up(const struct model_plan *p, const struct instr *k);
/* Whether its WHERE has `owner = me`, with no `or` beside it. */
bool statement_insists_on_own(const struct model_plan *p, const struct instr *k);
/* Whether its WHERE reads the owner or the token of the row. */
bool statement_asks_for_holder(const struct model_plan *p, const struct instr *k);
/* The rows of a lock or queue table that the statement may touch, with one bit for each resource. */
uint64_t statement_rows(const struct model_plan *p, const struct instr *k);
/* The locks and lock rows that the step tries to take, with one bit for each resource. */
uint64_t step_asks_for(const struct model_plan *p, const struct instr *k);
bool step_claims_job(const struct model_plan *p, const struct instr *k);

/* --- row_holder.c: at the server, before the row changes --- */

/* The client that gets the row if this call grants it to the name `owner`. */
uint16_t row_grantee(const struct m *m, uint16_t call, struct value owner);
/* Whether the call takes a row that bears the name it writes: a grant, although the owner column stays the same. */
bool row_taken_by_namesake(const struct m *m, uint16_t call, uint32_t row);
/* Whether the sender is a later start of the holder, and the row still bears its name. */
bool row_inherited(const struct m *m, uint16_t call, uint32_t row);
/* Whether the WHERE names the current grant, by its token or by its owner. */
bool row_grant_named(const struct m *m, uint16_t call, uint32_t row);
/* Whether the WHERE asks for the state that the row is in, or the sender looked for that state and is up to date. */
bool row_state_named(const struct m *m, uint16_t call, uint32_t row);
/* Whether a refused statement would take this waiting job, once enough time has passed. */
bool row_is_due_later(struct m *m, uint16_t call, uint32_t row);
/* Whether a refused claim would succeed on this row of a lock, if the work had not been done yet. */
bool row_is_done_with(struct m *m, uint16_t call, uint32_t row);

#endif
