/* SPDX-License-Identifier: MIT
 *
 * broadcast.h - the steps that go through several nodes in the order in which the file declares them.
 *
 * A broadcast sends one message to each of its receivers, all in one instant: `send others`, `send GROUP`, or a `for`
 * loop around one `send`. A real node may take them in any order, so a search lets a fault that interrupts a broadcast
 * leave out any of the earlier receivers. Two `send` lines keep their order, because that may be the user's fix.
 */
#ifndef FENCEPOST_MODEL_BROADCAST_H
#define FENCEPOST_MODEL_BROADCAST_H

#include "model/plan/plan.h"

enum loop_order {
    LOOP_IN_ANY_ORDER, /* it only computes, and treats all nodes alike */
    LOOP_BROADCASTS,
    LOOP_IN_TURN /* it waits, writes, sends twice, ends early or picks a node. No search can change its order */
};
/* Of the `for peer in others` that begins at this OP_NEXT_OTHER. */
enum loop_order order_of_loop(const struct instr *code, const struct expr_op *exprs, uint32_t head);

/* The processes that this OP_SEND may have sent to in the same broadcast, before it sends to `to`. A bit each, for the
 * first BROADCAST_PROCESSES. */
static inline uint16_t earlier_receivers(const struct model_plan *p, const struct instr *k, uint16_t to)
{
    uint32_t earlier = 0;
    if (k->process == NONE16 && (k->name_expr == NONE32 || p->sends[instr_send(k)].is_in_loop))
        earlier = (1U << (to < BROADCAST_PROCESSES ? to : BROADCAST_PROCESSES)) - 1;
    for (const struct instr *j = k; k->process != NONE16 && j-- > p->code;) {
        if (j->op != OP_UNLESS && (j->op != OP_SEND || j->line != k->line || j->origin != k->origin))
            break;
        earlier |= j->op == OP_SEND && j->process < BROADCAST_PROCESSES && j->process != to ? 1U << j->process : 0;
    }
    return (uint16_t)earlier;
}

#endif
