/* SPDX-License-Identifier: MIT
 *
 * shared_count.c - see shared_count.h.
 */
#include "model/world/shared_count.h"
#include "model/world/replica_state.h"

/* The .version of a variable that has stopped being a counter. */
#define NO_COUNT UINT16_MAX

static bool counts_in_place(const struct model_plan *p, const struct instr *k)
{
    for (const struct expr_op *op = &p->exprs[k->expr]; op->code != EX_END; op++)
        if (op->code == EX_SHARED && op->arg == instr_shared(k))
            return true;
    return false;
}

static bool is_counted_in(const struct model_plan *p, uint16_t variable)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_SHARE && instr_shared(k) == variable && counts_in_place(p, k))
            return true;
    return false;
}

static bool comes_from_a_read(const struct m *m, uint32_t var)
{
    for (uint32_t i = 0; i < n_sources(m->p); i++)
        if (based_of(m, var)[i] != 0)
            return true;
    return false;
}

uint32_t shared_count_after(const struct m *m, uint16_t client, const struct instr *k)
{
    uint32_t var = first_shared(m, client) + instr_shared(k), count = m->vars[var].version;
    if (count == NO_COUNT || !comes_from_a_read(m, var) || !is_counted_in(m->p, instr_shared(k)))
        return count;
    return counts_in_place(m->p, k) ? count + 1 : NO_COUNT;
}

/* If the expression is just a `my.` variable that some step updates in place, returns that variable. Otherwise
 * NONE16. */
static uint16_t count_in(const struct model_plan *p, const struct instr *k, uint32_t expr)
{
    const struct expr_op *op = &p->exprs[expr];
    if (op->code == EX_CAPTURE && op[1].code == EX_END)
        op = &p->exprs[p->captures[p->statements[k->statement].captures.first + op->arg]];
    return op->code == EX_SHARED && op[1].code == EX_END && is_counted_in(p, op->arg) ? op->arg : NONE16;
}

/* Statements may save different counters. To keep their tallies comparable, a tally sums all counters of the
 * process. */
void shared_count_sign(const struct m *m, struct call *c, const struct instr *k)
{
    const struct model_plan *p = m->p;
    if (p->n_shared == 0 || (k->op != OP_WRITE && k->op != OP_UPDATE))
        return;
    struct ids sets = k->op == OP_UPDATE ? p->statements[k->statement].sets : (struct ids){0, 1};
    const struct var_state *shared = &m->vars[first_shared(m, c->client)];
    uint32_t tally = 0;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++) {
        uint16_t variable = count_in(p, k, k->op == OP_UPDATE ? p->sets[i].expr : k->expr);
        if (variable != NONE16 && comes_from_a_read(m, first_shared(m, c->client) + variable))
            tally = 1;
    }
    for (uint32_t i = 0; tally != 0 && i < p->n_shared; i++)
        tally += shared[i].version; /* any NO_COUNT makes the sum too large, which gives 0 below */
    c->tally = tally < NO_COUNT ? (uint16_t)tally : 0;
}

/* A write's call knows only the line of its step. */
uint16_t shared_count_variable(const struct model_plan *p, const struct call *c, uint32_t column)
{
    if (c->kind == REQ_UPDATE) {
        const struct instr *k = &p->code[c->arg[ARG_INSTR]];
        struct ids sets = p->statements[k->statement].sets;
        for (uint32_t i = sets.first; i < sets.first + sets.n; i++)
            if (p->sets[i].column == column)
                return count_in(p, k, p->sets[i].expr);
        return NONE16;
    }
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_WRITE && k->line == c->line)
            return count_in(p, k, k->expr);
    return NONE16;
}

void shared_count_saved(struct m *m, const struct call *c, name_id place, uint32_t column)
{
    uint16_t variable = c->tally == 0 ? NONE16 : shared_count_variable(m->p, c, column);
    if (variable == NONE16)
        return;
    struct value f[V_SAVES_FIELDS] = {[SAVES_START] = value_int(c->start),
                                      [SAVES_VARIABLE] = value_int(variable),
                                      [SAVES_TALLY] = value_int(c->tally)};
    data_record(m, NONE16, client_name(m, c->client), V_SAVES, place, f, V_SAVES_FIELDS, c->line);
}
