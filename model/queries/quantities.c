/* SPDX-License-Identifier: MIT
 *
 * quantities.c - see quantities.h. A counter may be listed here only if each comparison of it goes through sim/gauge.h.
 */
#include "model/queries/quantities.h"

#include <string.h>

#include "model/program/access.h"
#include "model/queries/visible.h"
#include "model/world/call.h"

static void clear_number(int64_t *value, uint32_t tag)
{
    if (tag == TAG_INT)
        *value = 0;
}

static void clear_variable(struct var_state *var)
{
    clear_number(&var->v, var->tag);
    var->version = 0;
}

/* The hidden variable of a `for` loop holds a number too, but that is an index. */
static bool sets_quantities(const struct instr *k)
{
    switch (op_of(k)->var) {
    case VAR_VALUE:
    case VAR_ROW:
    case VAR_MESSAGE:
    case VAR_ENTRY: return true;
    default: return k->op == OP_LOOP_NEXT;
    }
}

static void clear_variables(struct m *m)
{
    const struct model_plan *p = m->p;
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        for (const struct instr *k = &p->code[code.first]; k < &p->code[code.first + code.n]; k++) {
            const struct var_span set = step_sets(p, k);
            for (uint32_t i = 0; sets_quantities(k) && !set.shared && i < set.n; i++)
                clear_variable(&m->vars[p->clients[client].first_var + set.first + i]);
        }
    }
    for (uint32_t i = p->n_vars - p->sim->n_processes * p->n_shared; i < p->n_vars; i++) /* the `my.` variables */
        clear_variable(&m->vars[i]);
    for (uint32_t i = 0; i < n_saved(p); i++)
        clear_variable(&m->saved[i]);
    for (uint32_t i = 0; i < p->n_visible; i++)
        for (uint32_t entry = 0; entry < p->visible[i].n; entry++)
            clear_variable(&visible_copy(m, i)[entry]);
    memset(m->var_based, 0, based_layout(p, NULL) * sizeof *m->var_based);
}

/* A heartbeat gives its row a new version in each round, and may count in a column. The value of a key stays: a program
 * that changes one is not idle. */
static void clear_data(struct m *m)
{
    const struct model_plan *p = m->p;
    for (uint32_t i = 0; i < p->n_registers; i++)
        m->registers[i].version = m->registers[i].version > 0; /* a digest leaves out a key that was never written */
    for (uint32_t i = 0; i < p->n_cells; i++) {
        clear_number(&m->cells[i].v, m->cells[i].tag);
        m->cells[i].version = 0;
    }
    for (struct inv_register *r = m->inv.registers; r < m->inv.registers + p->n_registers + p->n_cells; r++)
        r->version = r->other_version = r->acked_version = 0;
    memset(m->read_version, 0, (size_t)p->n_clients * p->n_registers * sizeof *m->read_version);
    memset(m->numbers, 0, p->n_tables * sizeof *m->numbers); /* of `next` */
}

/* Copies of those counters travel in requests, answers and messages. */
static void clear_copies(struct m *m)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++) {
        struct cell_value *carried = captured(m, i);
        m->calls[i].looked = 0;
        for (struct cell_value *value = carried; value < carried + m->carry; value++) {
            clear_number(&value->v, value->tag);
            value->version = 0;
        }
    }
    for (uint32_t process = 0; m->p->n_sends > 0 && process < m->p->sim->n_processes; process++) {
        struct mailbox *box = mailbox_of(m, process);
        for (struct received *r = box->message; r < box->message + box->n; r++)
            for (uint32_t field = 0; field < m->p->sends[r->send].n; field++)
                clear_number(&r->value[field], field_tag(r->tags, field));
    }
}

uint64_t digest_without_quantities(struct sim *s)
{
    struct time_words times = {0}; /* a digest that lists its times does not hash them, even if the list has no room */
    clear_variables(m_of(s));
    clear_data(m_of(s));
    clear_copies(m_of(s));
    struct gauge *gauge = sim_gauge(s, NULL);
    const uint64_t digest = sim_search_digest(s, &times);
    sim_gauge(s, gauge);
    return digest;
}
