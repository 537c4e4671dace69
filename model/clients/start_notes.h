/* SPDX-License-Identifier: MIT
 *
 * start_notes.h - how far each start of a program came, for the judge of results. No step reads these notes.
 *
 * Example: a program writes `from`, and its write of `to` times out. If it then ends, that start has written, failed
 * and stopped. If it tries again and succeeds, or goes on with another change, it has not stopped.
 *
 * Only a plan with roles (step_role.h) keeps them, and only the digests of a search contain them.
 */
#ifndef FENCEPOST_MODEL_START_NOTES_H
#define FENCEPOST_MODEL_START_NOTES_H

#include "model/world/state.h"

/* The step under way has ended a round, has succeeded, or has failed. own: the step's own handler, or NULL. */
void notes_round_ends(struct m *m, uint16_t client);
void notes_step_done(struct m *m, uint16_t client);
void notes_step_failed(struct m *m, uint16_t client, enum error e, const struct handler *own,
                       const struct handler *wide);
void notes_program_ends(struct m *m, uint16_t client);
void notes_process_crashed(struct m *m, uint16_t process); /* before its threads forget where they were */
void notes_digest(const struct m *m, uint16_t client, struct hasher *h);

#endif
