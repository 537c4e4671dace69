/* SPDX-License-Identifier: MIT
 *
 * digest.h - the models' part of the state digest.
 */
#ifndef FENCEPOST_MODEL_DIGEST_H
#define FENCEPOST_MODEL_DIGEST_H

#include "model/world/state.h"

void digest_prepare(const struct model_plan *p, uint8_t *is_round); /* by variable: see struct m */
void model_digest(struct m *m, struct hasher *h);
/* What the kernel feeds instead of a timer's subject, a message's argument; after model_digest(). */
uint64_t digest_subject(const struct m *m, const struct timer *t);
uint64_t digest_argument(const struct m *m, const struct message *msg, int i);

#endif
