/* SPDX-License-Identifier: MIT
 *
 * program_usage.c - one pass over the instructions for each member of struct program_usage (model/plan/roster.h).
 */
#include "scenarios/src/language/passes/program_usage.h"

#include "model/program/components.h"
#include "scenarios/src/language/programs/lock_usage.h"

static void find_lines(const struct model_plan *p, struct arena *arena, struct program_usage *u)
{
    uint32_t n = 1;
    for (uint32_t i = 0; i < p->n_code; i++)
        n = p->code[i].line >= n ? p->code[i].line + 1 : n;
    uint8_t *lines = arena_alloc(arena, n);
    if (lines == NULL)
        return;
    for (uint32_t i = 0; i < p->n_code; i++) {
        const struct instr *k = &p->code[i];
        if (p->has_custom && k->flags & STEP_IN_SECTION)
            lines[k->line] |= LINE_INNER;
        if (k->op == OP_POWER_OFF)
            lines[k->line] |= LINE_POWER_OFF;
        if (step_writes_register(k) && k->flags & WRITE_IF_UNCHANGED)
            lines[k->line] |= LINE_IF_UNCHANGED;
        if (step_has_for(k) && step_is(k, WRITES_DATA))
            lines[k->line] |= LINE_HAS_FOR;
        const struct statement_plan *update = k->op == OP_UPDATE ? &p->statements[k->statement] : NULL;
        for (uint32_t set = 0; update != NULL && k->origin == 0 && set < update->sets.n; set++)
            if (expr_reads_column(p, update->where, p->sets[update->sets.first + set].column))
                lines[k->line] |= LINE_TESTS_OLD_VALUE;
    }
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (p->clients[i].background && p->clients[i].keeps_for == NONE16)
            lines[p->code[p->clients[i].code].line] |= LINE_SERVER_PROTOCOL;
    u->lines = lines;
    u->n_lines = n;
}

/* Whether the `where` depends on a value from the client, or on other rows. */
static bool where_has_outside_input(const struct model_plan *p, const struct statement_plan *statement)
{
    for (uint32_t op = statement->where; op != NONE32 && p->exprs[op].code != EX_END; op++) {
        uint16_t code = p->exprs[op].code;
        if (code == EX_CAPTURE || code == EX_CELL || code == EX_CELL_AT || code == EX_SCAN)
            return true;
    }
    return false;
}

static bool scans_its_table(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t op = p->statements[k->statement].where; op != NONE32 && p->exprs[op].code != EX_END; op++)
        if (p->exprs[op].code == EX_SCAN && p->exprs[op].arg == k->table)
            return k->op == OP_UPDATE;
    return false;
}

/* Lists the updates and locking reads that select a row themselves, and not through a variable that holds one. */
static void find_pickers(const struct model_plan *p, struct arena *arena, struct program_usage *u)
{
    LIST(struct picker) pickers = {0};
    for (uint32_t i = 0; i < p->n_code; i++) {
        const struct instr *k = &p->code[i];
        if ((k->op == OP_UPDATE || reads_for_update(k)) && k->job_var == NONE16 && !p->statements[k->statement].script)
            *LIST_ADD(arena, &pickers) = (struct picker){k->line, k->table, k->row,
                                                         where_has_outside_input(p, &p->statements[k->statement]),
                                                         scans_its_table(p, k)};
    }
    u->pickers = pickers.row;
    u->n_pickers = pickers.n;
}

/* Returns the service of the step's table or register, or NONE16. */
static uint16_t service_of_step(const struct model_plan *p, const struct instr *k)
{
    if (k->table != NONE16)
        return p->tables[k->table].service;
    return k->reg != NONE16 ? p->stores[p->registers[k->reg].store].service : NONE16;
}

static void find_lock_servers(const struct model_plan *p, struct arena *arena, struct program_usage *u)
{
    LIST(uint16_t) servers = {0};
    for (uint32_t i = 0; i < p->n_code; i++) {
        uint16_t service = p->code[i].flags & STEP_IN_SECTION ? service_of_step(p, &p->code[i]) : NONE16;
        uint32_t at = 0;
        while (at < servers.n && servers.row[at] != service)
            at++;
        if (service != NONE16 && at == servers.n)
            *LIST_ADD(arena, &servers) = service;
    }
    u->lock_servers = servers.row;
    u->n_lock_servers = servers.n;
}

/* Returns the longest pause of the threads that a protocol runs for this table. All their steps carry the line number
 * of the `queue` line. */
static ns longest_sweep(const struct model_plan *p, uint32_t table)
{
    uint32_t line = 0;
    ns longest = 0;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->origin != 0 && k->step_end == 0 && k->table == table)
            line = k->line;
    for (const struct instr *k = p->code; line != 0 && k < p->code + p->n_code; k++)
        if (k->line == line && (k->op == OP_EVERY_NEXT || k->op == OP_WAIT) && k->duration > longest)
            longest = k->duration;
    return longest;
}

static void find_sweeps(const struct model_plan *p, struct arena *arena, struct program_usage *u)
{
    ns *sweeps = p->n_code == 0 ? NULL : arena_alloc(arena, (p->n_tables + 1) * sizeof *sweeps);
    for (uint32_t i = 0; sweeps != NULL && i < p->n_tables; i++)
        sweeps[i] = longest_sweep(p, i);
    u->sweeps = sweeps;
}

/* A read with a computed key names its store, and may read any register of it. */
static void find_reads(const struct model_plan *p, struct arena *arena, struct program_usage *u)
{
    bool *is_read = NULL;
    for (uint32_t i = 0; i < p->n_code; i++) {
        const struct instr *k = &p->code[i];
        if (k->op != OP_READ)
            continue;
        is_read = is_read != NULL ? is_read : arena_alloc(arena, (p->n_registers + 1) * sizeof *is_read);
        for (uint32_t reg = 0; is_read != NULL && reg < p->n_registers; reg++)
            is_read[reg] = is_read[reg] || k->reg == reg || k->store == p->registers[reg].store;
    }
    u->is_read = is_read;
}

struct program_usage program_usage_of(const struct model_plan *p, struct arena *arena)
{
    struct program_usage u = {0};
    find_lines(p, arena, &u);
    find_pickers(p, arena, &u);
    find_lock_servers(p, arena, &u);
    find_sweeps(p, arena, &u);
    find_reads(p, arena, &u);
    find_lock_usage(p, arena, &u);
    u.component = find_components(p, arena);
    return u;
}
