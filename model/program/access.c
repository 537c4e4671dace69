/* SPDX-License-Identifier: MIT
 *
 * access.c - see access.h.
 */
#include "model/program/access.h"

#include "model/program/graph.h"

/* --- variables ------------------------------------------------------------------------------------------ */

struct var_span step_sets(const struct model_plan *p, const struct instr *k)
{
    const enum var_use use = op_of(k)->var;
    if (step_sets_entries(k))
        return (struct var_span){k->var == NONE16 ? instr_shared(k) : k->var, p->entries, k->var == NONE16};
    if (use == VAR_SHARED)
        return (struct var_span){instr_shared(k), 1, true};
    if (k->var == NONE16 || use == VAR_UNUSED || use == VAR_READ)
        return (struct var_span){0, 0, false};
    struct var_span span = {k->var, 1, false};
    if (use == VAR_NEXT_ITEM)
        span.first = k->job_var;
    else if (use == VAR_MESSAGE)
        span.n = MESSAGE_FIRST_FIELD + p->n_message_fields;
    else if (use == VAR_STATUS)
        span.n += REPLICA_FIELDS;
    else if (step_gives_row(p, k))
        span.n += p->tables[k->table].columns;
    else if (k->op == OP_LET)
        span.n += instr_n_emptied(k);
    return span;
}

uint32_t step_expr(const struct model_plan *p, const struct instr *k, uint32_t i)
{
    const struct statement_plan *statement = k->statement == NONE32 ? NULL : &p->statements[k->statement];
    const uint32_t own[] = {k->expr, k->any_expr, k->name_expr, statement == NULL ? NONE32 : statement->key};
    for (uint32_t at = 0; at < sizeof own / sizeof *own; at++)
        if (own[at] != NONE32 && i-- == 0)
            return own[at];
    if (statement != NULL && i < statement->captures.n)
        return p->captures[statement->captures.first + i];
    if (k->op == OP_SEND && i < p->sends[instr_send(k)].n)
        return p->sends[instr_send(k)].field[i].expr;
    return NONE32;
}

void expr_reads(const struct model_plan *p, uint32_t expr, var_visit visit, void *context)
{
    if (expr == NONE32)
        return;
    for (const struct expr_op *op = &p->exprs[expr]; op->code != EX_END; op++)
        if (op->code == EX_VAR || op->code == EX_VAR_TOKEN || op->code == EX_VAR_VERSION || op->code == EX_SHARED)
            visit(context, (struct var_span){op->arg, op->imm > 0 ? (uint32_t)op->imm : 1, op->code == EX_SHARED});
}

static void visit_own(uint16_t var, var_visit visit, void *context)
{
    if (var != NONE16)
        visit(context, (struct var_span){var, 1, false});
}

void step_reads(const struct model_plan *p, const struct instr *k, var_visit visit, void *context)
{
    const enum var_use use = op_of(k)->var;
    for (uint32_t i = 0, expr; (expr = step_expr(p, k, i)) != NONE32; i++)
        expr_reads(p, expr, visit, context);
    if (use != VAR_NEXT_ITEM)
        visit_own(k->job_var, visit, context);
    visit_own(k->for_var, visit, context);
    if (use == VAR_READ || use == VAR_UPDATED || use == VAR_NEXT_ITEM)
        visit_own(k->var, visit, context);
    if (use == VAR_ENTRY)
        visit(context, step_sets(p, k));
}

/* --- places --------------------------------------------------------------------------------------------- */

struct ids step_registers(const struct model_plan *p, const struct instr *k)
{
    ASSERT(step_is(k, ON_REGISTER));
    if (k->name_expr == NONE32)
        return (struct ids){k->reg, 1};
    return (struct ids){p->stores[k->store].first_register, p->stores[k->store].registers};
}

uint16_t step_store(const struct model_plan *p, const struct instr *k)
{
    ASSERT(step_is(k, ON_REGISTER));
    return k->name_expr == NONE32 ? p->registers[k->reg].store : k->store;
}

name_id step_server_name(const struct model_plan *p, const struct instr *k)
{
    ASSERT(step_is(k, ON_DATA | ASKS_FOR_GRANT));
    if (step_is(k, ON_REGISTER))
        return p->stores[step_store(p, k)].name;
    if (step_is(k, ON_ROW))
        return p->tables[k->table].name;
    return k->queue != NONE16 ? p->queues[k->queue].name : resource_name(p, k->lock);
}

bool step_changes_user_data(const struct model_plan *p, const struct instr *k)
{
    if (step_writes_rows(k))
        return p->tables[k->table].kind == TABLE_PLAIN && k->origin == 0 && !step_is_script(p, k);
    return step_is(k, CHANGES_DATA);
}

uint16_t step_service(const struct model_plan *p, const struct instr *k)
{
    return k->table != NONE16   ? p->tables[k->table].service
           : k->reg != NONE16   ? p->stores[p->registers[k->reg].store].service
           : k->store != NONE16 ? p->stores[k->store].service
           : k->queue != NONE16 ? p->queues[k->queue].service
           : k->lock != NONE16  ? p->locks[k->lock].service
                                : NONE16;
}

uint32_t step_services(const struct model_plan *p, const struct instr *k)
{
    if (step_service(p, k) == NONE16)
        return 0;
    const uint16_t lock = lock_of_service(p, step_service(p, k));
    return lock != NONE16 && p->locks[lock].voters > 0 ? p->locks[lock].voters : 1;
}

struct ids program_of_step(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        if (k >= &p->code[code.first] && k < &p->code[code.first + code.n])
            return code;
    }
    return (struct ids){0};
}

const struct expr_op *value_behind(const struct model_plan *p, const struct instr *k, const struct expr_op *value)
{
    const struct instr *first = &p->code[program_of_step(p, k).first];
    while (value->code == EX_VAR && k-- > first)
        if (k->op == OP_LET && k->var == value->arg)
            return &p->exprs[k->expr];
    return value;
}
