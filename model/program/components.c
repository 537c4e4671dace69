/* SPDX-License-Identifier: MIT
 *
 * components.c - see components.h. It is a union-find over the processes and the names that they share.
 */
#include "model/program/components.h"

#include "model/program/access.h"

/* The elements are the processes, then the names (from index `names` on), and last one that stands for any message. */
struct forest {
    const struct model_plan *p;
    uint32_t *parent;
    uint32_t names, any_message;
};

static uint32_t root_of(const struct forest *f, uint32_t i)
{
    while (f->parent[i] != i)
        i = f->parent[i] = f->parent[f->parent[i]];
    return i;
}

/* The lower one becomes the root, so the root of a process is the first process of its component. */
static void unite(const struct forest *f, uint32_t a, uint32_t b)
{
    a = root_of(f, a);
    b = root_of(f, b);
    f->parent[a > b ? a : b] = a > b ? b : a;
}

static void unite_by_step(const struct forest *f, uint16_t process, const struct instr *k)
{
    const struct model_plan *p = f->p;
    const uint16_t service = step_service(p, k);
    const bool is_message = k->op == OP_SEND || k->op == OP_RECEIVE;
    for (uint32_t i = 0; i < step_services(p, k); i++)
        unite(f, process, p->sim->threads[p->services[service + i].thread].process);
    for (uint32_t i = 0; is_served(p, service) && i < p->served->service[service].servers; i++)
        unite(f, process, p->served->service[service].server[i]);
    for (uint32_t i = 0; k->op == OP_PING && k->name_expr != NONE32 && p->n_replicas == 0 && i < f->names; i++)
        unite(f, process, i);
    if (k->lock != NONE16)
        unite(f, process, f->names + p->locks[k->lock].name);
    if (k->process != NONE16)
        unite(f, process, k->process);
    if (k->text != NONE16 && (is_message || step_is(k, HAS_SIDE_EFFECT)))
        unite(f, process, f->names + k->text);
    if ((k->op == OP_RECEIVE && k->text == NONE16) || (k->op == OP_SEND && k->process == NONE16))
        unite(f, process, f->any_message);
    for (uint32_t i = 0; i < p->n_replicas; i++)
        if (k->replica == i + 1 || (k->replica == 0 && step_is(k, ON_REPLICA)))
            unite(f, process, process_of_replica(p, i));
}

const uint16_t *find_components(const struct model_plan *p, struct arena *arena)
{
    const struct sim_plan *sim = p->sim;
    struct forest f = {.p = p, .names = sim->n_processes, .any_message = sim->n_processes + sim->names->n};
    uint16_t *component = arena_alloc(arena, (sim->n_processes + 1) * sizeof *component), n = 0;
    f.parent = arena_alloc(arena, (f.any_message + 1) * sizeof *f.parent);
    if (arena->failed)
        return NULL;
    for (uint32_t i = 0; i <= f.any_message; i++)
        f.parent[i] = i;
    for (uint32_t i = 0; i < sim->n_processes; i++)
        unite(&f, i, f.names + sim->machines[sim->processes[i].machine].name);
    for (uint32_t i = 0; i < p->n_replicas; i++)
        unite(&f, process_of_replica(p, i), f.names + set_of_replica(p, i)->name);
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            unite_by_step(&f, process_of_client(p, client), &p->code[pc]);
    }
    for (uint32_t i = 0; i < sim->n_processes; i++)
        component[i] = root_of(&f, i) == i ? n++ : component[root_of(&f, i)];
    return component;
}

uint64_t processes_in(const struct model_plan *p, uint64_t components)
{
    uint64_t processes = 0;
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        if (component_of(p, i) & components)
            processes |= process_bit(i);
    return processes;
}
