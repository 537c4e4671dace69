/* SPDX-License-Identifier: MIT
 *
 * native_step.c - compiles `native`, the step that runs a node which the user has written in C (model/native/).
 *
 * If such code is linked in, native_linked() returns its kinds of message, variables and timeouts. They are entered
 * into the plan like a program's `send` steps, `my.` variables and `random` ranges. A case has at most one `native`
 * step, which all its C nodes share. finish_native() lists those nodes, and rejects the steps and faults that do not
 * fit.
 */
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "scenarios/src/language/programs/programs_part.h"

const struct native_code *native_of_file(const struct compile *c)
{
    return native_linked == NULL || next_step(c, c->s->src.tokens.row, "native") == NULL ? NULL : native_linked();
}

static void declare_messages(struct compile *c, struct native_plan *p)
{
    for (uint32_t i = 0; i < NATIVE_KINDS; i++) {
        const struct native_kind *kind = &p->code->kind[i];
        struct send_plan send = {0};
        if (kind->name == NULL)
            continue;
        for (; send.n < kind->n_fields; send.n++)
            send.field[send.n].name = name_of(c, kind->field[send.n].name);
        p->kind_name[i] = name_of(c, kind->name);
        p->send[i] = (uint16_t)c->sends.n;
        *LIST_ADD(c->arena, &c->sends) = send;
    }
}

/* Searches find the durations of a program by scanning its expressions. So this emits the sum of all timeouts, which is
 * never evaluated, and returns its index. A fixed timeout gets the range NONE16. */
static uint32_t declare_timeouts(struct compile *c, struct native_plan *p)
{
    const uint32_t first = c->exprs.n;
    for (uint32_t i = 0; i < p->code->n_timeouts; i++) {
        const struct native_timeout t = p->code->timeout[i];
        p->range[i] = (uint16_t)(random_range_of_line(c, t.least, t.most) - 1);
        if (p->range[i] == NONE16)
            *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_CONST, .tag = TAG_NS, .imm = t.most};
        else
            *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_RANDOM, .arg = p->range[i]};
        if (i > 0)
            *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_ADD};
    }
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_END};
    return first;
}

void step_native(struct compile *c)
{
    const struct token *at = c->t;
    struct instr i = begin_node_step(c, OP_NATIVE);
    if (native_linked == NULL)
        complain(c, at,
                 "'native' runs your own C code; build it with `cc node.c $(pkg-config --cflags --libs fencepost) "
                 "-o my-sim`, and use ./my-sim in place of fencepost");
    else if (c->out->model.native != NULL)
        complain(c, at, "a case has one 'native' step; give all its nodes one program, as in 'n1, n2, n3:'");
    else if (c->replicas.n > 0)
        complain(c, at, "a case with replicas cannot have nodes in C");
    if (take_word(c, "as"))
        i.var = take_variable(c);
    if (i.var != NONE16 && c->body.loops == 0)
        complain(c, at, "the node would end at its first fencepost_yield(); put this step below 'repeat:'");
    struct native_plan *p = arena_alloc(c->arena, sizeof *p);
    if (c->bad || p == NULL || native_linked == NULL)
        return;
    *p = (struct native_plan){.code = native_linked(), .pc = c->code.n};
    declare_messages(c, p);
    for (uint32_t v = 0; v < p->code->n_variables; v++) {
        p->shared[v] = shared_named(c, p->code->variable[v]);
        p->variable_name[v] = name_of(c, p->code->variable[v]);
    }
    i.expr = declare_timeouts(c, p);
    i.lock = (uint16_t)(c->out->model.leadership - 1);
    c->out->model.native = p;
    emit_instr(c, i);
}

static void refuse_at(struct compile *c, const struct instr *k, const char *problem)
{
    diag_add(c->diags, token_place(line_start(c->s, source_line(&c->s->src, k->line))), "%s", problem);
}

static void list_nodes(struct compile *c)
{
    const struct model_plan *m = &c->out->model;
    struct native_plan *p = m->native;
    if (p == NULL || c->arena->failed)
        return;
    const struct instr *step = &m->code[p->pc];
    c->out->sim.clocks_are_read = (1U << CLOCKS) - 1;
    for (uint16_t i = 0; i < m->n_clients; i++) {
        if (m->clients[i].keeps_for != NONE16 || p->pc < m->clients[i].code || p->pc >= program_end(m, i))
            continue;
        if (p->n_nodes == NATIVE_NODES ||
            (p->n_nodes > 0 && process_of_client(m, p->client[p->n_nodes - 1]) == process_of_client(m, i))) {
            refuse_at(c, step, "at most 64 nodes can run 'native', each in one thread");
            return;
        }
        p->client[p->n_nodes++] = i;
    }
    for (const struct instr *k = m->code; k < m->code + m->n_code; k++)
        if (k->op == OP_SEND || k->op == OP_RECEIVE || k->op == OP_DECIDE)
            refuse_at(c, k, ONLY_C_SENDS);
    if (c->out->sim.horizon == NS_NEVER)
        refuse_at(c, step, "nodes in C never end by themselves; add a line such as 'until 10s'");
}

static void need_native_victims(struct compile *c, const struct fault_plan *f)
{
    if (f->losing != KEEPING_UNSYNCED && !fault_hits(f, HITS_POINT))
        return;
    bool fits = c->out->model.native != NULL;
    for (uint32_t i = 0; i < f->a.n; i++)
        fits &= runs_native(&c->out->model, c->ids.row[f->a.first + i]);
    if (!fits)
        refuse_at(c, &(struct instr){.line = f->line},
                  "this fault is only for nodes in C; name only nodes that run 'native'");
}

static void need_programs(struct compile *c, const struct fault_plan *f)
{
    bool fits = !f->all;
    for (uint32_t process = 0; f->all && process < c->processes.n; process++)
        fits |= process_is_users_node(&c->out->model, process);
    for (uint32_t i = 0; i < f->a.n; i++)
        fits &= process_is_users_node(&c->out->model, c->ids.row[f->a.first + i]);
    if (!fits)
        refuse_at(c, &(struct instr){.line = f->line},
                  "this fault is only for a node whose program stands in this file, and not for a node in C or one of "
                  "a protocol; to restart such a node, write 'crash NAME for 1s'");
}

static void check_victims(struct compile *c, const struct fault_plan *f)
{
    if (kind_has(f->kind, KIND_IN_PROGRAM))
        need_programs(c, f);
    else
        need_native_victims(c, f);
}

void finish_native(struct compile *c)
{
    list_nodes(c);
    for (uint32_t i = 0; i < c->faults.n && !c->arena->failed; i++)
        check_victims(c, &c->faults.row[i]);
    for (uint32_t i = 0; i < c->mays.n && !c->arena->failed; i++)
        check_victims(c, &c->mays.row[i]);
}
