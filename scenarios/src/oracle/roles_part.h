/* SPDX-License-Identifier: MIT
 *
 * roles_part.h - the *roles* of each step (model/plan/step_role.h), which show whether a worker stopped half way.
 *
 * A *change* is a step that writes the user's data, or has a side effect: see write_counts_as_change(). A *round* is
 * one pass of a loop. The main roles say whether a change can still follow a step in this round, or at all:
 *
 *     write db/a 1     a change
 *     work 1s          a change follows in this round, so a worker that stops here has left its work half done
 *     write db/b 1     a change
 *
 * STEP_CHANGE_IN_ROUND and STEP_CHANGE_AHEAD say those two things, and a change has both. Of the other roles:
 *
 *     STEP_LAST_WRITE_WINS   a refusal of this write is no failure
 *     STEP_KEYLESS_EFFECT    a judged side effect without a key, so that its receiver cannot recognise a repeat
 *     STEP_POLLS             a wait inside a loop, during which a serial run may let another worker go on
 *     STEP_GIVES_UP_IF_...   this branch of an `if` skips the rest of the round's work, and no serial run takes it
 *
 * Both errors can hide harm, so a step should be a change exactly if it can write. With a change too many, a worker
 * that has done all its work can count as stopped half way. The reference runs may then stop early too, and accept
 * more results. With one too few, a worker counts as finished while it still has a write to make.
 *
 * A *subject* is a key, column, table, queue or side effect. A *serial run* has no faults, and its workers run one
 * after another. subjects_part.h defines the other words.
 */
#ifndef FENCEPOST_SCENARIOS_ROLES_PART_H
#define FENCEPOST_SCENARIOS_ROLES_PART_H

#include "scenarios/src/oracle/subjects_part.h"

void find_roles(struct subjects *subjects); /* fills subjects->roles. Call it again whenever more was left out */
/* For an `if` of the user's with a branch that skips all the writes left in its round: STEP_GIVES_UP_IF_TRUE or _FALSE.
 * 0: it is no such step. */
uint16_t skipping_branch(const struct subjects *subjects, uint32_t pc);

#endif
