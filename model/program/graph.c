/* SPDX-License-Identifier: MIT
 *
 * graph.c - see graph.h.
 */
#include "model/program/graph.h"

struct successors step_successors(const struct instr *code, uint32_t pc)
{
    const struct instr *k = &code[pc];
    struct successors next = {0};
    if (step_falls_through(k))
        next.to[next.n++] = pc + 1;
    if (op_of(k)->flow == FLOW_BRANCH || op_of(k)->flow == FLOW_JUMP)
        next.to[next.n++] = k->jump;
    return next;
}

uint32_t transaction_begin(const struct model_plan *p, uint32_t pc)
{
    ASSERT(p->code[pc].flags & STEP_IN_TRANSACTION);
    while (p->code[pc].op != OP_BEGIN)
        pc--;
    return pc;
}

uint32_t transaction_end(const struct model_plan *p, uint32_t pc)
{
    ASSERT(p->code[pc].flags & STEP_IN_TRANSACTION);
    while (p->code[pc].op != OP_COMMIT)
        pc++;
    return pc + 1;
}

/* With an `else`, the first branch ends with a jump over it. */
struct branches branches_of(const struct model_plan *p, const struct instr *k)
{
    ASSERT(step_is_if(k));
    const struct instr *otherwise = &p->code[k->jump], *last = otherwise - 1;
    const bool has_else = step_is_jump(last, JUMP_PLAIN) && last->jump > k->jump;
    return (struct branches){k + 1, otherwise, has_else ? &p->code[last->jump] : otherwise};
}

const struct instr *loop_count(const struct model_plan *p, uint32_t head)
{
    if (p->code[head].op != OP_LOOP_NEXT)
        return NULL;
    ASSERT(head > 0 && p->code[head - 1].op == OP_LOOP_INIT);
    return &p->code[head - 1];
}

uint32_t loop_around(const struct model_plan *p, uint32_t pc)
{
    for (uint32_t end = pc; end < p->n_code && p->code[end].op != OP_END; end++)
        if (step_closes_loop(p->code, end) && p->code[end].jump <= pc)
            return end;
    return NONE32;
}

struct worklist worklist_new(struct arena *arena, uint32_t end)
{
    struct worklist w = {.reached = arena_alloc(arena, end + 1),
                         .todo = arena_alloc(arena, (end + 1) * sizeof *w.todo)};
    w.end = arena->failed ? 0 : end;
    return w;
}

void worklist_add(struct worklist *w, uint32_t pc)
{
    if (pc >= w->end || w->reached[pc])
        return;
    w->reached[pc] = 1;
    w->todo[w->n_todo++] = pc;
}

void worklist_add_successors(struct worklist *w, const struct instr *code, uint32_t pc)
{
    const struct successors next = step_successors(code, pc);
    for (uint32_t i = next.n; i > 0; i--) /* so that the next instruction is taken first */
        worklist_add(w, next.to[i - 1]);
}

bool worklist_take(struct worklist *w, uint32_t *pc)
{
    if (w->n_todo == 0)
        return false;
    *pc = w->todo[--w->n_todo];
    return true;
}

bool program_syncs(const struct model_plan *p, uint32_t client)
{
    if (p->clients[client].keeps_for != NONE16)
        return false;
    const struct ids code = program_code(p, client);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        if (step_syncs(&p->code[pc]))
            return true;
    return false;
}
