/* SPDX-License-Identifier: MIT
 *
 * quorum.h - the messages that a node acted on: the one that it had just received, and those that it had counted.
 *
 * The language has no word for a quorum. A node *counts* a message if it then runs `let n = n + 1` or
 * `let seen[m.from] = ...`. A step has a quorum if an `if` has looked at that variable since, or if it
 * follows a loop such as `repeat 2: receive "ack"`.
 */
#ifndef FENCEPOST_SCENARIOS_QUORUM_H
#define FENCEPOST_SCENARIOS_QUORUM_H

#include "scenarios/src/analysis/steps.h"

#define QUORUM_MAX 16

struct quorum {
    uint32_t record; /* what the node did with it; 0: there is none */
    uint32_t n;
    uint32_t receipt[QUORUM_MAX], sent[QUORUM_MAX]; /* the records of each message, oldest first */
};

/* Other nodes, or the rules, can see such an event. */
static inline bool record_is_outward(const struct record *r)
{
    return r->verb == V_SENDS || r->verb == V_DECIDES || r->verb == V_TAKES_LEAD;
}

name_id node_of_client(const struct model_plan *p, uint16_t client);
/* The name of the node whose thread made this record; NONE16: no thread did. */
name_id record_node(const struct model_plan *p, const struct record *r);
name_id step_node(const struct steps *s, uint32_t step);
bool step_reads_variable(const struct steps *s, uint32_t step, struct var_span variable);

static inline bool hears_from_peer(const struct instr *k) { return k->op == OP_RECEIVE || k->op == OP_PING; }
uint32_t hearing_before(const struct steps *s, uint32_t step); /* the thread's last such step; 0: none */
uint32_t receive_before(const struct steps *s, uint32_t step); /* the thread's last `receive`; 0: none */
uint32_t receipt_of(const struct steps *s, uint32_t receive);  /* its `received` record; 0: it got no message */

struct quorum quorum_of(const struct steps *s, uint32_t record);
/* The last quorum that the thread had before this record, of messages of another kind than `other_than` has. */
struct quorum quorum_before(const struct steps *s, uint32_t record, const struct quorum *other_than);

#endif
