/* SPDX-License-Identifier: MIT
 *
 * influence.c - computes a cone of influence (see influence.h) as a fixed point.
 *
 * It starts with the data that the line reads. A process that may change such data joins the cone. Then all data that
 * this process uses matters too, and the servers that it needs join. The keys of a store are tracked one by one, but a
 * table or a queue as a whole.
 */
#include "model/program/influence.h"

#include "model/program/access.h"
#include "model/program/components.h"

struct cone {
    const struct model_plan *p;
    uint64_t processes;
    bool *matters; /* by name: a key, table, queue, lock, side effect or kind of message, or all that a server has */
};

static void add_fact(struct cone *c, const struct fact *f)
{
    if (f->kind == FACT_NO_LEADER) {
        for (uint32_t i = 0; i < f->among.n; i++)
            c->processes |= process_bit(c->p->sim->ids[f->among.first + i]);
    } else if (f->pattern.verb == V_EFFECTS && f->pattern.n_fields > 0 && f->pattern.tag[0] == TAG_TEXT) {
        c->matters[f->pattern.value[0]] = true;
    } else if (f->pattern.n_members > 0) {
        for (uint32_t i = 0; i < f->pattern.n_members; i++)
            c->processes |= processes_named(c->p->sim, f->pattern.members[i]);
    } else {
        c->processes |= processes_named(c->p->sim, f->pattern.actor);
        if (f->pattern.actor != NONE16)
            c->matters[f->pattern.actor] = true;
    }
}

static name_id granter_of(const struct model_plan *p, uint32_t resource)
{
    if (is_lock(p, resource))
        return p->locks[resource].name;
    return p->sim->threads[p->services[service_of_resource(&p->roster, resource)].thread].name;
}

static void add_operand(struct cone *c, const struct expr_op *op)
{
    const struct model_plan *p = c->p;
    switch (op->code) {
    case EX_REGISTER: c->matters[p->registers[op->arg].name] = true; break;
    case EX_MARK: c->matters[p->stores[op->arg].name] = true; break;
    case EX_CELL: c->matters[p->tables[table_of_cell(p, op->arg)].name] = true; break;
    case EX_CELL_AT:
    case EX_SCAN: c->matters[p->tables[op->arg].name] = true; break;
    case EX_JOB: c->matters[p->queues[p->jobs[op->arg].queue].name] = true; break;
    case EX_LOCK_TOKEN:
    case EX_HOLDS:
    case EX_BELIEVES: c->matters[granter_of(p, op->arg)] = true; break;
    case EX_REPLICA: c->processes |= processes_in(p, component_of(p, process_of_replica(p, op->arg))); break;
    case EX_FACT: add_fact(c, &p->facts[op->arg]); break;
    case EX_VISIBLE:
    case EX_IS_UP: c->processes |= process_bit(op->tag); break;
    case EX_SHARED: c->processes = ALL_PROCESSES; break;
    default: break;
    }
}

/* Whether the step uses something that matters. With `add`, all that it uses matters from now on. */
static bool uses(struct cone *c, const struct instr *k, bool add)
{
    const struct model_plan *p = c->p;
    const name_id names[] = {k->table == NONE16 ? NONE16 : p->tables[k->table].name,
                             k->queue == NONE16 ? NONE16 : p->queues[k->queue].name,
                             k->lock == NONE16 ? NONE16 : p->locks[k->lock].name, k->text};
    const uint16_t service = step_service(p, k);
    bool any = service != NONE16 && c->matters[p->sim->threads[p->services[service].thread].name];
    for (uint32_t i = 0; i < sizeof names / sizeof *names; i++)
        if (names[i] != NONE16)
            any |= c->matters[names[i]] |= add;
    for (uint32_t i = 0; i < p->n_registers; i++)
        if (k->reg == i || (k->reg == NONE16 && k->store == p->registers[i].store))
            any |= c->matters[p->registers[i].name] |= add;
    return any;
}

/* The processes that the step depends on. Who promotes a replica, or who sends to a node, may be known only in a run.
 * Such a step depends on its whole component. */
static uint64_t needed_by(const struct model_plan *p, uint32_t client, const struct instr *k)
{
    const uint16_t service = step_service(p, k);
    uint64_t processes = 0;
    if (k->op == OP_PING || k->op == OP_NATIVE || is_served(p, service) || (k->op == OP_RECEIVE && k->text == NONE16) ||
        step_is(k, ON_REPLICA | ON_SESSION) || (service != NONE16 && set_of_service(p, service) != NONE16))
        return processes_in(p, component_of_client(p, client));
    for (uint32_t i = 0; i < step_services(p, k); i++)
        processes |= process_bit(p->sim->threads[p->services[service + i].thread].process);
    return processes;
}

static void add_program(struct cone *c, uint32_t client)
{
    const struct model_plan *p = c->p;
    const uint64_t process = process_bit(process_of_client(p, client));
    const struct ids code = program_code(p, client);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
        const struct instr *k = &p->code[pc];
        const bool only_reads = k->op == OP_RECEIVE || (step_is(k, READS_DATA) && !reads_for_update(k));
        if (k->op == OP_SWITCH_OFF || (!only_reads && uses(c, k, false)))
            c->processes |= process;
    }
    for (uint32_t pc = code.first; c->processes & process && pc < code.first + code.n; pc++) {
        (void)uses(c, &p->code[pc], true);
        c->processes |= needed_by(p, client, &p->code[pc]);
    }
}

uint64_t find_cone(const struct model_plan *p, const struct own_line *l, struct arena *arena)
{
    struct cone c = {p, 0, arena_alloc(arena, p->sim->names->n * sizeof *c.matters)};
    if (arena->failed)
        return ALL_PROCESSES;
    for (const struct expr_op *op = &p->exprs[l->expr]; op->code != EX_END; op++)
        add_operand(&c, op);
    for (uint32_t idle_rounds = 0; idle_rounds < 2;) { /* a round may add only names, and the next their writers */
        const uint64_t before = c.processes;
        for (uint32_t client = 0; client < p->n_clients; client++)
            add_program(&c, client);
        idle_rounds = c.processes == before ? idle_rounds + 1 : 0;
    }
    return c.processes == 0 || c.processes == processes_in(p, UINT64_MAX) ? ALL_PROCESSES : c.processes;
}
