/* SPDX-License-Identifier: MIT
 *
 * node_state.c - a coarse hash of the state of nodes that send messages. This *abstract state* guides the fuzzer, as
 * coverage does.
 *
 * Their steps say little, because each node nearly always waits in a `receive`. What tells a dangerous state from a
 * harmless one is in the `my.` variables: one node is a term behind, or has accepted a value that the others lack.
 *
 *  1. Of a number, only its rank among the nodes counts, so the same story in a later term passes the same states.
 *  2. The states of nodes with the same program are added up, so it does not matter which of them is behind.
 *  3. The faults, the places in the programs and the other variables are left out. They multiply the states, and a
 *     search that spread its mutations over more states took about twice as many schedules.
 */
#include "model/abstract.h"

#include "model/world/state.h"

/* 0: no node has a greater number in this variable. 1: the second greatest number. 2: any smaller one. */
static uint64_t rank_among_nodes(const struct m *m, uint32_t variable, int64_t value)
{
    const struct model_plan *p = m->p;
    const struct var_state *first = &m->vars[p->n_vars - p->sim->n_processes * p->n_shared];
    const struct var_state *greater = NULL;
    for (uint32_t process = 0; process < p->sim->n_processes; process++) {
        const struct var_state *other = &first[process * p->n_shared + variable];
        if (other->tag != TAG_INT || other->v <= value)
            continue;
        if (greater != NULL && greater->v != other->v)
            return 2;
        greater = other;
    }
    return greater != NULL;
}

static uint64_t abstract_value(const struct m *m, uint16_t client, uint32_t variable)
{
    const struct var_state *v = &m->vars[first_shared(m, client) + variable];
    switch (v->tag) {
    case TAG_INT: return rank_among_nodes(m, variable, v->v) << 1 | (v->v == 0);
    case TAG_NAME: return v->v == process_name(m, client_process(m, client));
    case TAG_TEXT:
    case TAG_BOOL: return (uint64_t)v->v;
    default: return 0;
    }
}

uint64_t abstract_nodes(const struct m *m)
{
    const struct model_plan *p = m->p;
    uint64_t sum = 0;
    for (uint16_t client = 0; client < p->n_clients; client++) {
        if (p->clients[client].keeps_for != NONE16)
            continue;
        uint64_t h = m->kin[client];
        const struct var_state *vars = &m->vars[first_shared(m, client)];
        for (uint32_t i = 0; i < p->n_shared; i++)
            h = hash_step(h, vars[i].tag == TAG_NONE ? TAG_NONE : abstract_value(m, client, i) << 8 | vars[i].tag);
        sum += hash_mix(h);
    }
    return sum;
}
