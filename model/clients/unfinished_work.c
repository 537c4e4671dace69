/* SPDX-License-Identifier: MIT
 *
 * unfinished_work.c - when a thread dies, records the work that it still had to do for its job (the event `owes`).
 *
 * For example, a worker completes its job, and crashes before it sends the email. model/judge/inv_deed.c remembers
 * this.
 *
 * A *deed* is a side effect, or a write to a store or a plain table. It is owed if every path through the program leads
 * to it, before the thread stops, loops or takes another job. It is not owed if a program that takes no such jobs has
 * the same deed, because that program may make up for it, as the relay of an outbox does.
 */
#include "model/clients/client_part.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"

static bool ends_lookahead(const struct model_plan *p, uint32_t pc)
{
    const struct instr *k = &p->code[pc];
    if (step_closes_loop(p->code, pc) || step_ends_thread(k) || op_of(k)->flow == FLOW_RETURN)
        return true;
    return k->op == OP_REQUIRE || k->op == OP_CLAIM || k->op == OP_FOR_NEXT || reads_for_update(k) ||
           statement_claims(p, k);
}

/* The first side effect that is sure to come from here on, or else the first such write. NULL: there is neither. */
static const struct instr *next_deed(const struct model_plan *p, uint32_t pc)
{
    const struct instr *write = NULL;
    for (uint32_t joined = 0; !ends_lookahead(p, pc); pc++) {
        const struct instr *k = &p->code[pc];
        bool sure = pc >= joined; /* no earlier branch can skip this step */
        if (sure && k->op == OP_EFFECT)
            return k;
        if (sure && write == NULL && step_changes_user_data(p, k) && !k->for_none)
            write = k;
        if (sure && k->op == OP_JUMP)
            pc = k->jump - 1;
        else if (op_of(k)->flow != FLOW_NEXT && k->jump > joined)
            joined = k->jump;
    }
    return write;
}

static bool claims_from(const struct model_plan *p, const struct instr *k, uint16_t job)
{
    if (is_job(p, job))
        return k->op == OP_CLAIM && k->queue == p->jobs[job - p->n_locks].queue;
    return (reads_for_update(k) || statement_claims(p, k)) && k->table == p->rows[job - row_resource(p, 0)].table;
}

static bool same_deed(const struct instr *a, const struct instr *b)
{
    if (a->op == OP_EFFECT || b->op == OP_EFFECT)
        return a->op == b->op && a->text == b->text;
    return a->table == b->table && a->reg == b->reg;
}

static bool is_done_elsewhere(const struct model_plan *p, const struct instr *deed, uint16_t job)
{
    for (uint32_t i = 0; i < p->n_clients; i++) {
        bool does = false, claims = false;
        for (uint32_t pc = p->clients[i].code, end = program_end(p, i); p->clients[i].keeps_for == NONE16 && pc < end;
             pc++) {
            does |= step_changes_user_data(p, &p->code[pc]) && same_deed(&p->code[pc], deed) &&
                    p->code[pc].line != deed->line;
            claims |= claims_from(p, &p->code[pc], job);
        }
        if (does && !claims)
            return true;
    }
    return false;
}

void note_deed_owed(struct m *m, uint16_t client)
{
    const struct client_state *c = &m->clients[client];
    bool has_happened = client_instr(m, client)->op == OP_EFFECT && c->stage == STAGE_WAIT && !c->effect_is_lost;
    const struct instr *deed = c->last_job == 0 ? NULL : next_deed(m->p, c->pc + has_happened);
    if (deed == NULL || is_done_elsewhere(m->p, deed, (uint16_t)(c->last_job - 1)))
        return;
    struct value effect = {deed->op == OP_EFFECT, TAG_BOOL};
    client_record(m, client, V_OWES, resource_name(m->p, c->last_job - 1u), &effect, 1);
}
