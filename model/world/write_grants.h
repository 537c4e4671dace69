/* SPDX-License-Identifier: MIT
 *
 * write_grants.h - the grants that a write belongs to. They travel with its call, and only the rules read them.
 *
 * They are the exclusive locks and jobs that its thread has taken and not released, expired or not. One that it has
 * released still counts until the thread takes the next. A thread that takes none carries those of its node, and
 * model/rules/grant_order.c decides which of them count.
 */
#ifndef FENCEPOST_MODEL_WRITE_GRANTS_H
#define FENCEPOST_MODEL_WRITE_GRANTS_H

#include "model/world/state.h"

/* Gives the write the grant of this resource, or (NONE16) the one that its thread got last, and then all others. */
void write_under_all(struct m *m, struct call *k, uint16_t resource);
/* The same, but a step with `for` gets only the resource that it names. */
void write_under_step(struct m *m, struct call *k, const struct instr *step, uint16_t resource);
/* `for LOCK` in a script: the grant with which the script was sent, if it has one. */
void write_under_grant_of(struct m *m, struct call *k, const struct call *script, uint16_t lock);
void write_add_grant(struct m *m, struct call *k, uint16_t resource, uint32_t grant, uint32_t traits);
/* Notes that the write carries the token of this resource, if it belongs to that. */
void write_note_token(struct m *m, struct call *k, uint16_t resource);
/* For a statement that a script or a transaction has made from another call. */
void write_add_grants_of(struct m *m, struct call *k, const struct call *from);
/* Whether a write under a grant puts there the value that is there already. */
bool write_changes_nothing(const struct m *m, const struct call *k, struct value was, struct value is);
/* Tells the rules what the write that was just recorded rested on. source: the register or cell. */
void write_record_grants(struct m *m, const struct call *k, name_id source, uint32_t looked, bool blind);

#endif
