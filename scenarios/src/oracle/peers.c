/* SPDX-License-Identifier: MIT
 *
 * peers.c - leaves the data of peers out of results. result_part.h defines the other words.
 *
 * *Peers* are nodes that coordinate by messages, pings or each other's tables, in a component without a lock, queue or
 * replicas. An election is an example. They need each other to make progress, so they cannot run serially.
 *
 * Tables at these nodes are their private state. Shared data and side effects need a requirement or a rule, and get
 * TRAIT_UNWATCHED if they have none. Only shared counters stay in the result, because an increment that a retry repeats
 * is harmful in any design.
 */
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

static uint16_t machine_of_thread(const struct model_plan *p, uint16_t thread)
{
    return p->sim->processes[p->sim->threads[thread].process].machine;
}

/* The machine of a service, if that is a node; else NONE16. */
static uint16_t node_of_service(const struct model_plan *p, uint16_t service)
{
    uint16_t machine = machine_of_thread(p, p->services[service].thread);
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        if (p->sim->processes[i].machine == machine && p->actor_of[p->sim->processes[i].first_thread].service == NONE16)
            return machine;
    return NONE16;
}

bool table_is_at_node(const struct model_plan *p, uint32_t table)
{
    return node_of_service(p, p->tables[table].service) != NONE16;
}

static bool talks_to_worker(const struct model_plan *p, const struct client_plan *c, const struct instr *k)
{
    if (step_sends_or_leads(k))
        return true;
    if (k->op == OP_PING)
        return k->name_expr != NONE32 || is_worker(p, k->process);
    uint16_t node = k->table == NONE16 ? NONE16 : node_of_service(p, p->tables[k->table].service);
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        if (is_worker(p, i) && p->sim->processes[i].machine == node)
            return node != machine_of_thread(p, c->thread);
    return false;
}

static uint64_t components_of_peers(const struct subjects *x)
{
    const struct model_plan *p = x->p;
    uint64_t talk = 0, take_turns = 0;
    for (uint32_t i = 0; i < p->n_replicas; i++)
        take_turns |= component_of(p, process_of_replica(p, i));
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const struct ids code = program_code(p, i);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            if (step_asks_for(p, &p->code[pc]) != 0 || step_claims_job(p, &p->code[pc]))
                take_turns |= component_of_client(p, i);
            if (x->of_user[pc] && talks_to_worker(p, &p->clients[i], &p->code[pc]))
                talk |= component_of_client(p, i);
        }
    }
    return talk & ~take_turns;
}

bool expr_adds(const struct model_plan *p, uint32_t expr)
{
    for (; expr != NONE32 && p->exprs[expr].code != EX_END; expr++)
        if (p->exprs[expr].code == EX_ADD || p->exprs[expr].code == EX_SUB)
            return true;
    return false;
}

/* Whether the side effect has the same key in every attempt, so that the rule effect-once checks it. */
bool effect_has_stable_key(const struct subjects *x, const struct instr *k)
{
    return step_is_keyed_effect(k) && x->p->exprs[k->expr].code != EX_ME &&
           !(x->traits[subject_of_effect(x, k->text)] & TRAIT_KEYS_VARY);
}

static bool has_step(const struct model_plan *p, uint32_t client, uint32_t pc)
{
    return p->clients[client].keeps_for == NONE16 && pc >= p->clients[client].code && pc < program_end(p, client);
}

/* Whether only nodes that can lead have this step. The rules for leaders check what such nodes do. */
static bool is_step_of_leader(const struct model_plan *p, uint32_t pc)
{
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (has_step(p, i, pc) && !process_can_lead(p, process_of_client(p, i)))
            return false;
    return true;
}

/* A computed key can be any key of its store, but `[me]` only the name of a node that has this step. */
bool step_can_write(const struct model_plan *p, uint32_t pc, uint32_t subject)
{
    const struct instr *k = &p->code[pc];
    const struct names *names = p->sim->names;
    if (subject >= p->n_registers || k->name_expr == NONE32)
        return true;
    if (p->registers[subject].lone)
        return false;
    if (p->exprs[k->name_expr].code != EX_ME || p->exprs[k->name_expr + 1].code != EX_END)
        return true;
    const char *key = names->text[p->registers[subject].name] + strlen(names->text[p->stores[k->store].name]) + 1;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const uint16_t process = process_of_client(p, i);
        const name_id me = p->identity[process] != NONE16 ? p->identity[process] : p->sim->processes[process].name;
        if (has_step(p, i, pc) && strcmp(key, names->text[me]) == 0)
            return true;
    }
    return false;
}

void leave_out_for_peers(struct result_judge *j)
{
    struct subjects *x = &j->subjects;
    const struct model_plan *p = x->p;
    uint8_t *is_counter = arena_alloc(&j->arena, x->n + 1);
    j->of_peers = is_counter == NULL ? 0 : components_of_peers(x);
    j->scope.has_peers = j->of_peers != 0;
    if (!j->scope.has_peers)
        return;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const struct instr *k = &p->code[pc];
        uint32_t cursor = 0, value, subject;
        if (!x->of_user[pc] || (k->table != NONE16 && table_is_at_node(p, k->table)))
            continue;
        while ((subject = step_target(x, k, &cursor, &value)) != NONE32) {
            if (!(x->component[subject] & j->of_peers) || !step_can_write(p, pc, subject))
                continue;
            bool stated = x->traits[k->table != NONE16 ? x->tables + k->table : subject] & TRAIT_STATED;
            is_counter[subject] |= expr_adds(p, value);
            if (!stated && !effect_has_stable_key(x, k) && !is_step_of_leader(p, pc) &&
                x->left_out[subject] != LEFT_IGNORED)
                x->traits[subject] |= TRAIT_UNWATCHED;
        }
    }
    for (uint32_t i = 0; i < x->n; i++)
        if (x->left_out[i] == LEFT_IN && x->component[i] & j->of_peers && !is_counter[i])
            x->left_out[i] = LEFT_PEERS;
}
