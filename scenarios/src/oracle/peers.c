/* SPDX-License-Identifier: MIT
 *
 * peers.c - leaves the data of peers out of results. result_part.h defines the other words.
 *
 * *Peers* are nodes that coordinate by messages, pings or each other's tables, in a component without a lock, queue or
 * replicas. They need each other to make progress, so they have no serial runs to compare with.
 *
 * Example: three nodes elect a leader, which writes its name to db/leader. A node that runs alone gets no votes, so no
 * serial run has that write. db/leader is left out.
 *
 * What must stay true:
 *  1. Shared counters stay in the result, because an increment that a retry repeats is harmful in any design.
 *  2. Other shared data and side effects need a requirement or a rule, and get TRAIT_UNWATCHED if they have none.
 *  3. What a peer saves, or keeps in a table of its own, gets no such trait. uncompared.c decides about it.
 */
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/subjects_part.h"

/* --- who is a peer ----------------------------------------------------------------------------------------- */

static uint16_t machine_of_thread(const struct model_plan *plan, uint16_t thread)
{
    return plan->sim->processes[plan->sim->threads[thread].process].machine;
}

/* The machine of the table, if that is a node; NONE16: only servers run there. */
static uint16_t node_of_table(const struct model_plan *plan, uint32_t table)
{
    const uint16_t machine = machine_of_thread(plan, plan->services[plan->tables[table].service].thread);
    for (uint32_t i = 0; i < plan->sim->n_processes; i++) {
        const struct process_plan *process = &plan->sim->processes[i];
        if (process->machine == machine && plan->actor_of[process->first_thread].service == NONE16)
            return machine;
    }
    return NONE16;
}

uint64_t components_that_lead_or_decide(const struct model_plan *plan)
{
    uint64_t components = 0;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const struct ids code = program_code(plan, client);
        for (const struct instr *step = &plan->code[code.first]; step < &plan->code[code.first + code.n]; step++)
            if (step->op == OP_LEAD || step->op == OP_DECIDE || step->op == OP_NATIVE)
                components |= component_of_client(plan, client);
    }
    return components;
}

bool table_is_at_node(const struct model_plan *plan, uint32_t table) { return node_of_table(plan, table) != NONE16; }

static bool has_worker(const struct model_plan *plan, uint16_t machine)
{
    for (uint32_t process = 0; process < plan->sim->n_processes; process++)
        if (is_worker(plan, process) && plan->sim->processes[process].machine == machine)
            return true;
    return false;
}

static bool talks_to_worker(const struct model_plan *plan, uint32_t client, const struct instr *step)
{
    if (step_sends_or_leads(step))
        return true;
    if (step->op == OP_PING)
        return step->name_expr != NONE32 || is_worker(plan, step->process);
    if (step->table == NONE16)
        return false;
    const uint16_t node = node_of_table(plan, step->table);
    return has_worker(plan, node) && node != machine_of_thread(plan, plan->clients[client].thread);
}

static uint64_t components_of_peers(const struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    uint64_t talking = 0, with_arbiter = 0; /* an arbiter is a lock, a queue or a server with replicas */
    for (uint32_t replica = 0; replica < plan->n_replicas; replica++)
        with_arbiter |= component_of(plan, process_of_replica(plan, replica));
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const struct ids code = program_code(plan, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            const struct instr *step = &plan->code[pc];
            if (step_asks_for(plan, step) != 0 || step_claims_job(plan, step))
                with_arbiter |= component_of_client(plan, client);
            if (subjects->of_user[pc] && talks_to_worker(plan, client, step))
                talking |= component_of_client(plan, client);
        }
    }
    return talking & ~with_arbiter;
}

/* --- what peers write -------------------------------------------------------------------------------------- */

bool expr_adds(const struct model_plan *plan, uint32_t expr)
{
    return expr_has_op(plan, expr, EX_ADD) || expr_has_op(plan, expr, EX_SUB);
}

bool effect_has_stable_key(const struct subjects *subjects, const struct instr *step)
{
    if (!step_is_keyed_effect(step) || subjects->p->exprs[step->expr].code == EX_ME)
        return false;
    return !(subjects->traits[subject_of_effect(subjects, step->text)] & TRAIT_KEYS_VARY);
}

static bool program_has_step(const struct model_plan *plan, uint32_t client, uint32_t pc)
{
    const struct ids code = program_code(plan, client);
    return pc >= code.first && pc < code.first + code.n;
}

static bool only_leaders_have_step(const struct model_plan *plan, uint32_t pc)
{
    for (uint32_t client = 0; client < plan->n_clients; client++)
        if (program_has_step(plan, client, pc) && !process_can_lead(plan, process_of_client(plan, client)))
            return false;
    return true;
}

static name_id value_of_me(const struct model_plan *plan, uint16_t process)
{
    return plan->identity[process] != NONE16 ? plan->identity[process] : plan->sim->processes[process].name;
}

/* A computed key can be any key of its store, but `[me]` only the name of a node that has this step. */
bool step_can_write(const struct model_plan *plan, uint32_t pc, uint32_t subject)
{
    const struct instr *step = &plan->code[pc];
    const char *const *names = plan->sim->names->text;
    const bool has_computed_key = subject < plan->n_registers && step->name_expr != NONE32;
    if (!has_computed_key)
        return true;
    if (plan->registers[subject].lone) /* it is named by its store alone, and has no key */
        return false;
    const struct expr_op *key_expr = &plan->exprs[step->name_expr];
    const bool key_is_me = key_expr[0].code == EX_ME && key_expr[1].code == EX_END;
    if (!key_is_me)
        return true;
    const char *key = register_key(plan, subject);
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const name_id me = value_of_me(plan, process_of_client(plan, client));
        if (program_has_step(plan, client, pc) && strcmp(key, names[me]) == 0)
            return true;
    }
    return false;
}

/* Whether something else judges this write: a requirement of the file, effect-once, or the rules for leaders. */
static bool is_watched(const struct subjects *subjects, uint32_t pc, uint32_t subject)
{
    const struct instr *step = &subjects->p->code[pc];
    const uint32_t whole = step->table != NONE16 ? subjects->tables + step->table : subject;
    if (subjects->traits[whole] & TRAIT_STATED)
        return true;
    return effect_has_stable_key(subjects, step) || only_leaders_have_step(subjects->p, pc);
}

void leave_out_for_peers(struct result_judge *j)
{
    struct subjects *subjects = &j->subjects;
    const struct model_plan *plan = subjects->p;
    uint8_t *is_counter = arena_alloc(&j->arena, subjects->n + 1);
    if (is_counter == NULL)
        return;
    j->of_peers = components_of_peers(subjects);
    j->scope.has_peers = j->of_peers != 0;
    if (!j->scope.has_peers)
        return;

    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        const struct instr *step = &plan->code[pc];
        const bool is_private = step->op == OP_SAVE || (step->table != NONE16 && table_is_at_node(plan, step->table));
        if (!subjects->of_user[pc] || is_private)
            continue;
        for (struct written written = {0}; next_written(subjects, step, &written);) {
            const uint32_t subject = written.subject;
            if (!(subjects->component[subject] & j->of_peers) || !step_can_write(plan, pc, subject))
                continue;
            is_counter[subject] |= expr_adds(plan, written.expr);
            if (subjects->left_out[subject] != LEFT_IGNORED && !is_watched(subjects, pc, subject))
                subjects->traits[subject] |= TRAIT_UNWATCHED;
        }
    }

    for (uint32_t subject = 0; subject < subjects->n; subject++)
        if (subjects->left_out[subject] == LEFT_IN && subjects->component[subject] & j->of_peers &&
            !is_counter[subject])
            subjects->left_out[subject] = LEFT_PEERS;
}
