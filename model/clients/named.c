/* SPDX-License-Identifier: MIT
 *
 * named.c - resolves a name that is computed at run time: the process of `ping [row.owner]`, or the key of `write
 * db/[me] 1`.
 *
 * Both functions return NONE16 after they have failed the step or the run, so the caller only has to return.
 */
#include "model/clients/client_part.h"
#include "model/queries/expr.h"

#include <string.h>

/* Of nodes that share an identity, the first is meant. */
uint16_t named_process(struct m *m, uint16_t client, const struct instr *k)
{
    const struct sim_plan *sim = m->p->sim;
    struct value v;
    ASSERT(k->name_expr != NONE32 && k->process == NONE16);
    if (!expr_value(m, client, k->name_expr, k->line, &v))
        return NONE16;
    if (v.tag == TAG_NONE) {
        client_fail(m, client, ERR_UNREACHABLE);
        return NONE16;
    }
    uint16_t service = NONE16; /* a node comes before a service of the same name */
    for (uint16_t i = 0; i < sim->n_processes; i++) {
        if (!value_equal(sim->names, v, value_name(process_name(m, i))) &&
            !value_equal(sim->names, v, value_text(m->p->identity[i])))
            continue;
        if (m->p->actor_of[sim->processes[i].first_thread].service == NONE16)
            return i;
        service = i;
    }
    if (service == NONE16)
        client_broken(m, client, FAIL_NO_PROCESS);
    return service;
}

uint16_t named_register(struct m *m, uint16_t client, const struct instr *k)
{
    const struct names *names = m->p->sim->names;
    struct value v;
    ASSERT(k->name_expr != NONE32 && k->store < m->p->n_stores);
    if (!expr_value(m, client, k->name_expr, k->line, &v))
        return NONE16;
    const struct store_plan *store = &m->p->stores[k->store];
    size_t key_at = strlen(names->text[store->name]) + 1;
    for (uint16_t i = 0; i < store->registers && (v.tag == TAG_NAME || v.tag == TAG_TEXT); i++) {
        const struct register_plan *reg = &m->p->registers[store->first_register + i];
        if (!reg->lone && strcmp(names->text[reg->name] + key_at, names->text[v.v]) == 0)
            return (uint16_t)(store->first_register + i);
    }
    client_broken(m, client, FAIL_NO_REGISTER);
    return NONE16;
}
