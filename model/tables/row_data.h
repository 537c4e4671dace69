/* SPDX-License-Identifier: MIT
 *
 * row_data.h - which columns and statements of a table with `as lock` or `as queue` are about the user's data, and
 * which are about the grant. For example, the row of an account may hold both its lock and its balance.
 */
#ifndef FENCEPOST_MODEL_ROW_DATA_H
#define FENCEPOST_MODEL_ROW_DATA_H

#include "model/plan/plan.h"

/* Whether the table's declaration names it, or its `alive` condition reads it. */
bool column_is_part_of_grant(const struct model_plan *p, uint32_t table, uint32_t column);
/* The value of column_plan.data_beside_grant. It needs all programs of the plan. */
bool column_holds_data_beside_grant(const struct model_plan *p, uint32_t table, uint32_t column);
/* As in `set last now where last + 1h < now`, beside a lease of its own: only claims set this time, and it keeps the
 * next claim out even if the row is free. So it records that the work of a period is done. */
bool column_is_claim_time(const struct model_plan *p, uint32_t table, uint32_t column);
/* Whether the value moves in one direction, whoever has sent the update. Either all updates set it from the server's
 * clock in the same way, as `set seen now` does, or all keep a maximum or minimum, as `set n x where n < x` does. */
bool column_moves_forward(const struct model_plan *p, uint32_t table, uint32_t column);
/* Whether no holder undoes a change of the column: nothing deletes rows, and its updates are alike or all claims. */
bool column_is_never_set_back(const struct model_plan *p, uint32_t table, uint32_t column);
/* Whether a statement that writes rows is a step of the lock or queue: it takes, renews or gives up a grant, or adds a
 * job or sets its state. It works for a lease in a table without `as` too. */
bool statement_serves_grant(const struct model_plan *p, const struct instr *k);
/* Whether the step is an update that sets only columns with data. */
bool statement_sets_only_data(const struct model_plan *p, const struct instr *k);
/* Whether the step only takes, renews or releases a row of a lock table. That is no work under the lock, even if it
 * also notes the time. It may be any step. */
bool step_only_keeps_lock_row(const struct model_plan *p, const struct instr *k);
bool statement_only_gives_job_back(const struct model_plan *p, const struct instr *k); /* for any step */
/* Whether no-stale-write judges this statement on any table. A claim begins a grant, so it is under none. The end of a
 * job is left to the rules for jobs. */
bool statement_writes_under_grant(const struct model_plan *p, const struct instr *k);

#endif
