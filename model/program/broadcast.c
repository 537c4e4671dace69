/* SPDX-License-Identifier: MIT
 *
 * broadcast.c - see broadcast.h.
 */
#include "model/program/broadcast.h"

/* As in `let best = peer`, where the last round that gets there wins. */
static bool picks_node(const struct instr *k, const struct expr_op *exprs, uint16_t peer)
{
    return step_is(k, ASSIGNS) && exprs[k->expr].code == EX_VAR && exprs[k->expr].arg == peer &&
           exprs[k->expr + 1].code == EX_END;
}

enum loop_order order_of_loop(const struct instr *code, const struct expr_op *exprs, uint32_t head)
{
    const uint32_t end = code[head].jump;
    uint32_t sends = 0;
    bool has_inner_loop = false;
    ASSERT(code[head].op == OP_NEXT_OTHER);
    for (uint32_t pc = head + 1; pc < end; pc++) {
        const struct instr *k = &code[pc];
        const bool leaves = k->op == OP_JUMP && (k->jump < head || k->jump >= end);
        if (leaves || picks_node(k, exprs, code[head].job_var) ||
            (k->op != OP_SEND && k->op != OP_EXPECT && !step_is(k, IS_SILENT)))
            return LOOP_IN_TURN;
        sends += k->op == OP_SEND;
        has_inner_loop |= k->op == OP_JUMP && k->jump > head && k->jump <= pc;
    }
    if (sends == 0)
        return LOOP_IN_ANY_ORDER;
    return sends == 1 && !has_inner_loop ? LOOP_BROADCASTS : LOOP_IN_TURN;
}
