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

static inline void clients_message(struct m *m, uint16_t client, const struct message *msg)
{
    if (msg->kind == MSG_TURN)
        client_turn(m, client, msg);
    else if (m->p->n_opens > 0 && m->calls[msg->call].kind == REQ_BEAT)
        beat_answered(m, msg);
    else if (m->p->clients[client].keeps_for != NONE16)
        keeper_answer(m, client, msg->call, msg);
    else
        client_answer(m, client, msg);
}

static inline void clients_timer(struct m *m, uint16_t client, uint32_t slot, const struct timer *t)
{
    if (t->kind == T_SESSION_BEAT || t->kind == T_SESSION_WATCHDOG)
        handle_timer(m, slot, t);
    else if (m->p->clients[client].keeps_for == NONE16)
        client_timer(m, client, t);
    else
        keeper_timer(m, client, t);
}

#endif
