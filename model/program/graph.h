/* SPDX-License-Identifier: MIT
 *
 * graph.h - the control flow of a program: successors, handlers, loops, branches and reachability.
 *
 * Programs have only structured jumps. A jump that leads back closes a loop, and an `if` skips its first branch. What
 * may follow a failure depends on the question, so an analysis adds the handlers that it cares about by itself.
 */
#ifndef FENCEPOST_MODEL_GRAPH_H
#define FENCEPOST_MODEL_GRAPH_H

#include "model/plan/plan.h"
#include "sim/base/arena.h"

/* --- successors --- */

/* The instructions that can follow one that succeeds. Behind a script come the steps inside it. */
struct successors {
    uint32_t n, to[2];
};
struct successors step_successors(const struct instr *code, uint32_t pc);

/* Whether the next instruction is among them. */
static inline bool step_falls_through(const struct instr *k)
{
    return (op_of(k)->flow == FLOW_NEXT || op_of(k)->flow == FLOW_BRANCH) && !step_raises(k);
}
static inline bool step_ends_thread(const struct instr *k) { return op_of(k)->flow == FLOW_END; }
static inline bool step_restarts_process(const struct instr *k) { return k->op == OP_EXIT && k->duration != NS_NEVER; }

/* --- blocks --- */

/* Behind the last part of an instruction. Only a script has several: its steps run on the server, as one request. */
static inline const struct instr *step_parts_end(const struct model_plan *p, const struct instr *k)
{
    return step_is_script(p, k) ? &p->code[k->jump] : k + 1;
}

/* The `transaction` block around a step: its OP_BEGIN, and the instruction behind its OP_COMMIT. */
uint32_t transaction_begin(const struct model_plan *p, uint32_t pc);
uint32_t transaction_end(const struct model_plan *p, uint32_t pc);

/* The instructions of an `if`: its first branch, then its `else`, which may be empty. */
struct branches {
    const struct instr *then, *otherwise, *end;
};
static inline bool step_is_if(const struct instr *k) { return k->op == OP_UNLESS; }
struct branches branches_of(const struct model_plan *p, const struct instr *k);

/* --- loops --- */

static inline bool step_closes_loop(const struct instr *code, uint32_t pc)
{
    return op_of(&code[pc])->flow == FLOW_JUMP && code[pc].jump <= pc;
}
/* Whether the step waits for the next round of `repeat every`, or of a `retry` without a limit. */
static inline bool step_awaits_round(const struct instr *k) { return k->op == OP_EVERY_NEXT; }
/* The same, where the loop has no `break`: its rounds are the thread's regular work. */
static inline bool step_is_periodic(const struct instr *k)
{
    return step_awaits_round(k) && instr_every_mode(k) == EVERY_PLAIN;
}
/* Whether the step closes a loop that has no count. */
static inline bool step_repeats_uncounted(const struct instr *k)
{
    return step_awaits_round(k) || step_is_jump(k, JUMP_AGAIN);
}
/* The instruction that has the count of the loop that begins at `head`; NULL: it has none. */
const struct instr *loop_count(const struct model_plan *p, uint32_t head);
/* The instruction that closes the innermost loop around this one; NONE32: it is in no loop. */
uint32_t loop_around(const struct model_plan *p, uint32_t pc);

/* --- reachability --- */

/* A search through the instructions below `end`, which takes each of them once. */
struct worklist {
    uint8_t *reached;
    uint32_t *todo;
    uint32_t end, n_todo;
};
struct worklist worklist_new(struct arena *arena, uint32_t end); /* without memory, it stays empty */
void worklist_add(struct worklist *w, uint32_t pc);              /* NONE32 is ignored */
void worklist_add_successors(struct worklist *w, const struct instr *code, uint32_t pc);
bool worklist_take(struct worklist *w, uint32_t *pc); /* false: none is left */

bool program_syncs(const struct model_plan *p, uint32_t client); /* some step of it waits for the node's disk */

/* Whether two workers run the same block of the file, as in `w1, w2:`. */
static inline bool share_program(const struct model_plan *p, uint16_t a, uint16_t b)
{
    const struct client_plan *one = &p->clients[p->actor_of[p->sim->processes[a].first_thread].client];
    const struct client_plan *other = &p->clients[p->actor_of[p->sim->processes[b].first_thread].client];
    return p->code[one->code].line == p->code[other->code].line;
}

#endif
