/* SPDX-License-Identifier: MIT
 *
 * write_grants.h - labels each write with the grants under which it was made, so that the rules can find stale writes
 * even without fencing tokens. The labels travel with the call, and no service reads them.
 *
 * A write belongs to each exclusive lock and job that its thread has taken and not released, expired or not. A released
 * grant still counts until the thread takes the next one. The writes of a thread that takes no grants carry those of
 * its node, and model/rules/grant_order.c decides which of them count.
 *
 * The first grant is stored in the call's `under` (the resource) and `grant` (its serial number, from 1). Further
 * grants go into carried_grants(), and set WRITE_UNDER_SEVERAL.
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
/* Tells the rules the grants of the write that was just recorded. `source` is the key or cell. `looked` is 1 + the
 * version that the write's conditions saw, or 0. A `blind` write replaces the value without building on it. */
void write_record_grants(struct m *m, const struct call *k, name_id source, uint32_t looked, bool blind);

#endif
