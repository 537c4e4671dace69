/* SPDX-License-Identifier: MIT
 *
 * start_notes.h - notes how much of its work each *start* (incarnation) of a process has done. scenarios/src/oracle/
 * needs this to decide which results of a run are acceptable. No step reads these notes.
 *
 * Example: a program writes `from`, and its write of `to` times out. If it then ends, that start has written, failed
 * and stopped. If it tries again and succeeds, or goes on with another change, it has not stopped.
 *
 * Only a plan with roles (step_role.h) keeps them, and only the digests of a search contain them.
 */
#ifndef FENCEPOST_MODEL_START_NOTES_H
#define FENCEPOST_MODEL_START_NOTES_H

#include "model/world/state.h"

/* The current step has ended a round of a loop, has succeeded, or has failed. `own` is the step's own error handler,
 * and `wide` that of the whole program. Either may be NULL. */
void notes_round_ends(struct m *m, uint16_t client);
void notes_step_done(struct m *m, uint16_t client);
void notes_step_failed(struct m *m, uint16_t client, enum error e, const struct handler *own,
                       const struct handler *wide);
void notes_branch_taken(struct m *m, uint16_t client, const struct instr *k, bool yes); /* of the `if` k */
void notes_program_ends(struct m *m, uint16_t client);
void notes_process_crashed(struct m *m, uint16_t process); /* before its threads forget where they were */
void notes_digest(const struct m *m, uint16_t client, struct hasher *h);

#endif
