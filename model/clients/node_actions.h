/* SPDX-License-Identifier: MIT
 *
 * node_actions.h - the interpreter's primitives that nodes in C (model/native/) use too, so that both produce the same
 * events.
 *
 * A step that others can see first calls client_before(), where a fault may strike, and stops if that returns false. It
 * then acts, and records its event with client_record().
 */
#ifndef FENCEPOST_MODEL_NODE_ACTIONS_H
#define FENCEPOST_MODEL_NODE_ACTIONS_H

#include "model/clients/client.h"

uint32_t client_record(struct m *m, uint16_t client, uint16_t verb, name_id object, const struct value *f, uint32_t n);
bool client_before(struct m *m, uint16_t client, uint16_t verb, name_id object);
void client_soon(struct m *m, uint16_t client);       /* the same step goes on in an event of its own */
void client_next(struct m *m, uint16_t client);       /* the step is done: on to the next */
void client_end(struct m *m, uint16_t client);        /* the program is over */
void client_leave_step(struct m *m, uint16_t client); /* stops its timers, and no longer waits for its call */
void client_limit_at(struct m *m, uint16_t client, enum clock_kind clock, ns deadline); /* the step ends then */
/* A new value that was made from no read. */
void client_set(struct m *m, uint16_t client, uint16_t var, struct var_state value);

/* False: a fault has stopped the thread. due: on the boottime clock, or NS_NEVER. */
bool node_leads(struct m *m, uint16_t client, const struct instr *k, int64_t term, ns due);
bool node_resigns(struct m *m, uint16_t client, const struct instr *k);

static inline struct message node_message(const struct m *m, uint16_t client, uint16_t to, name_id kind, uint16_t send)
{
    return (struct message){.from = client_thread(m, client),
                            .to = m->p->sim->processes[to].first_thread,
                            .conn = NONE16,
                            .kind = MSG_OF_NODE,
                            .buffered = 1,
                            .call = NONE16,
                            .what = kind,
                            .arg[ARG_SEND] = send};
}
/* Both return the number of the `sends` event. The first takes the fields of that event, and the second those of
 * the message. */
uint32_t node_posts(struct m *m, uint16_t client, struct message *msg, const struct value *fields);
uint32_t node_posts_values(struct m *m, uint16_t client, struct message *msg, const struct value *values);
struct received mailbox_take(struct m *m, uint16_t client, uint32_t i);

#endif
