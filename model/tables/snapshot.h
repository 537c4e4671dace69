/* SPDX-License-Identifier: MIT
 *
 * snapshot.h - the tables as a statement sees them.
 *
 *  1. A statement finds its rows in a snapshot: its own, or that of its `repeatable` transaction.
 *  2. It changes a row as that row is now. Its `some`, `no`, `count` and cells of rows still read the snapshot.
 *  3. A call carries its snapshot, so the state digest covers it. The cells are left out if no statement needs them.
 */
#ifndef FENCEPOST_MODEL_SNAPSHOT_H
#define FENCEPOST_MODEL_SNAPSHOT_H

#include "model/tables/table_part.h"
#include "model/tables/transaction.h"

/* The tables as in the snapshot (`old`), and as committed now (`present`). Both include the changes of the statement's
 * own transaction, and are valid until the next view_open(). */
struct view {
    struct table old, present;
    struct m old_m, present_m;
};

void snapshot_take(const struct table *t, uint16_t call);
void snapshot_drop(struct m *m, uint16_t call);
bool snapshot_is_taken(const struct m *m, uint16_t call);
uint32_t snapshot_changes(const struct m *m, uint16_t call); /* how long the transaction's log was */

bool snapshot_has_row(const struct m *m, uint16_t call, uint32_t row);
bool row_has_changed(const struct m *m, uint16_t call, uint32_t row); /* by a commit since the snapshot */
void row_change_seen(struct m *m, uint16_t call, uint32_t row);       /* row_has_changed() ignores updates so far */
bool row_is_replaced(const struct m *m, uint16_t call, uint32_t row); /* its key has been inserted since */
void snapshots_note_insert(struct m *m, uint32_t row);

void row_pass(struct m *m, uint16_t call, uint32_t row); /* marks the row as done for this statement */
bool row_is_passed(const struct m *m, uint16_t call, uint32_t row);
/* marks that an upsert has found the row, and only waits for its lock */
void row_meet(struct m *m, uint16_t call, uint32_t row);
bool row_was_met(const struct m *m, uint16_t call, uint32_t row);
/* The call's transaction is `repeatable`, and its snapshot has an old version of the row. */
bool row_is_outdated(const struct m *m, uint16_t call, uint32_t row);

void view_open(struct view *v, const struct table *t, uint16_t call);
void view_show_change(struct m *view, uint16_t entry);

#endif
