/* SPDX-License-Identifier: MIT
 *
 * responsible.c - see responsible.h. "Could have" is read from the program's text: it has such a step, whether or not
 * it got there.
 */
#include "scenarios/src/analysis/responsible.h"

#include "model/judge/ledger_trace.h"
#include "model/program/access.h"
#include "model/program/components.h"
#include "model/tables/statement.h"

uint16_t doer_named(const struct model_plan *p, name_id thread)
{
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (doer_name(p, i) == thread)
            return (uint16_t)i;
    return NONE16;
}

/* --- one step ------------------------------------------------------------------------------------------ */

static bool changes_table(const struct instr *k, uint32_t table) { return step_writes_rows(k) && k->table == table; }

static bool changes_cell(const struct model_plan *p, const struct instr *k, uint32_t cell)
{
    uint32_t row = p->n_rows - 1;
    while (cell_at(p, row, 0) > cell)
        row--;
    return changes_table(k, p->rows[row].table) && (k->row == NONE16 || k->row == row);
}

static bool changes_register(const struct model_plan *p, const struct instr *k, uint32_t reg)
{
    if (!step_writes_register(k))
        return false;
    const struct ids registers = step_registers(p, k);
    return reg >= registers.first && reg < registers.first + registers.n;
}

static bool asks_service(const struct model_plan *p, const struct instr *k, name_id service)
{
    return step_is(k, WRITES_DATA | ASKS_FOR_GRANT) && step_server_name(p, k) == service;
}

static bool makes_event(const struct model_plan *p, uint32_t client, const struct instr *k, const struct pattern *event)
{
    uint16_t named = doer_named(p, event->actor);
    named = named != NONE16 ? named : doer_named(p, event->object);
    if (named != NONE16)
        return named == client;
    if (event->verb != V_EFFECTS)
        return event->actor == NONE16 || asks_service(p, k, event->actor);
    return step_is(k, HAS_SIDE_EFFECT) &&
           (event->n_fields == 0 || event->which[0] != EFFECTS_VALUE || event->value[0] == k->text);
}

static bool makes_fact(const struct model_plan *p, uint32_t client, const struct instr *k, const struct found *found)
{
    const struct fact *f = &p->facts[p->exprs[found->op].arg];
    if (f->kind == FACT_EFFECTS)
        return step_is_effect(k, (name_id)f->pattern.value[0]);
    return f->kind == FACT_EVENT && found->value.v == 0 && makes_event(p, client, k, &f->pattern);
}

static bool changes_found(const struct model_plan *p, uint32_t client, const struct instr *k, const struct found *found)
{
    const struct expr_op *op = &p->exprs[found->op];
    switch (op->code) {
    case EX_REGISTER: return changes_register(p, k, op->arg);
    case EX_CELL: return changes_cell(p, k, op->arg);
    case EX_SCAN: return changes_table(k, op->arg);
    case EX_REPLICA: return step_is(k, CHANGES_ROLE) && (k->replica == 0 || k->replica == op->arg + 1);
    case EX_VISIBLE:
    case EX_ENTRY:
        return process_of_client(p, client) == p->visible[op->arg].process &&
               span_has(step_sets(p, k), (struct var_ref){p->visible[op->arg].variable, true});
    case EX_JOB: return k->op == OP_CLAIM;
    case EX_HOLDS:
    case EX_BELIEVES: return p->sim->processes[op->imm].name == doer_name(p, client);
    case EX_FACT: return makes_fact(p, client, k, found);
    default: return false;
    }
}

static bool puts_job_back(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_UPDATE && p->tables[k->table].kind == TABLE_QUEUE && statement_gives_up(p, k) &&
           !statement_finishes(p, k);
}

/* --- a program ----------------------------------------------------------------------------------------- */

static uint32_t code_end(const struct model_plan *p, uint32_t client)
{
    return p->clients[client].keeps_for == NONE16 ? program_end(p, client) : 0;
}

static bool changes_any(const struct model_plan *p, uint32_t client, const struct instr *k, const struct found *found,
                        uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        if (changes_found(p, client, k, &found[i]))
            return true;
    return false;
}

static bool want(uint8_t *wanted, uint32_t pc)
{
    if (wanted != NULL)
        wanted[pc] = 1;
    return true;
}

bool doer_of_rule(const struct run *r, const struct violation *v, uint32_t client, uint8_t *wanted)
{
    const struct model_plan *p = &r->c->model;
    uint32_t n;
    bool any = false;
    for (uint32_t pc = p->clients[client].code; v->invariant == INV_NO_LOST_JOB && pc < code_end(p, client); pc++)
        if (puts_job_back(p, &p->code[pc]))
            any = want(wanted, pc);
    if (rule_waits(v->invariant)) /* the last holder could have given it back */
        return any || ledger_last_holder(sim_trace(r->sim, &n), v->record, v->resource) == doer_name(p, client);
    if (v->invariant < INVARIANTS)
        return false;
    const struct evidence *e = &r->evidence[v->invariant - INVARIANTS];
    for (uint32_t pc = p->clients[client].code, end = code_end(p, client); pc < end; pc++)
        if (!breaks_at_once(e->breach.line) && changes_any(p, client, &p->code[pc], e->found, e->n_found))
            any = want(wanted, pc);
    return any;
}

bool doer_of_miss(const struct run *r, const struct miss *m, uint32_t client, uint8_t *wanted)
{
    const struct model_plan *p = &r->c->model;
    const struct expectation *e = &r->c->expectations[m->expectation];
    bool any = false;
    for (uint32_t pc = p->clients[client].code, end = code_end(p, client); pc < end; pc++) {
        const struct instr *k = &p->code[pc];
        if ((m->why == MISS_FALSE && e->when != EXPECT_ALWAYS && changes_any(p, client, k, m->found, m->n_found)) ||
            (m->why == MISS_NO_EVENT && makes_event(p, client, k, &e->pattern)) ||
            (m->why == MISS_EFFECT && step_is_effect(k, e->text)))
            any = want(wanted, pc);
    }
    return any;
}

const struct record *doer_fatal_error(const struct run *r, uint32_t client)
{
    const struct instr *k = query_died_at(r->sim, (uint16_t)client);
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    bool ended = false;
    while (k != NULL && n > 0) {
        const struct record *e = &records[--n];
        if (e->actor != doer_name(&r->model, client))
            continue;
        if (e->verb == V_FAILED)
            return ended && e->line == k->line ? e : NULL;
        ended = ended || e->verb == V_ENDS;
    }
    return NULL;
}

uint32_t explain_conflict(const struct run *run, const struct violation *v)
{
    uint32_t n;
    const struct record *records = sim_trace(run->sim, &n);
    for (uint32_t i = v->record; v->invariant == INV_NO_LOST_JOB && i-- > 0;) {
        const struct record *r = &records[i];
        if (r->verb == V_ADDS && r->object == v->resource)
            break;
        if (r->verb == V_ERASES && record_field(&run->c->sim, r, "of").v == v->resource)
            return i + 1;
    }
    return v->other;
}
