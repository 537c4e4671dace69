/* SPDX-License-Identifier: MIT
 *
 * client.h - what the rest of the model may use of clients: the threads that run programs, and their keepers.
 */
#ifndef FENCEPOST_MODEL_CLIENT_H
#define FENCEPOST_MODEL_CLIENT_H

#include "model/world/state.h"

/* Events, from model.c. */
void client_start(struct m *m, uint16_t client);
void client_step(struct m *m, uint16_t client, int64_t generation); /* T_STEP */
void client_timer(struct m *m, uint16_t client, const struct timer *t);
void client_answer(struct m *m, uint16_t client, const struct message *msg);
/* Whose request stands in line is called. */
void client_turn(struct m *m, uint16_t client, const struct message *msg);
void client_crashed(struct m *m, uint16_t client);
void keeper_timer(struct m *m, uint16_t keeper, const struct timer *t);
void keeper_answer(struct m *m, uint16_t keeper, uint16_t call, const struct message *msg);
void beat_answered(struct m *m, const struct message *msg);
void handle_timer(struct m *m, uint32_t slot, const struct timer *t);

/* For the state digest. */
void handles_digest(const struct m *m, uint16_t client, struct hasher *h);
void custom_digest(const struct m *m, uint16_t client, struct hasher *h);

#endif
