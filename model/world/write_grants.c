/* SPDX-License-Identifier: MIT
 *
 * write_grants.c - see write_grants.h.
 */
#include "model/world/write_grants.h"

#include "model/world/custom_grant.h"
#include "model/world/holding.h"
#include "model/world/replica_state.h"

static bool is_released(const struct holding *g) { return !g->held && !g->handed; }

void write_under(struct m *m, struct call *k, uint16_t resource)
{
    uint16_t owner = resource == NONE16 ? k->client : holding_owner(m, k->client, resource);
    uint32_t order = 0;
    if (in_section(m, k->client))
        return;
    for (uint64_t left = m->state->in_play; left != 0 && owner != NONE16; left &= left - 1) {
        uint16_t i = lowest_bit(left);
        const struct holding *g = holding_of(m, owner, i);
        if (g->grant == 0 || g->order < order || holding_is_one_of_many(m, owner, i) ||
            (resource != NONE16 && i != resource))
            continue;
        order = g->order;
        k->under = (uint8_t)i;
        k->traits = is_released(g) ? WRITE_AFTER_RELEASE : 0;
        k->grant = g->grant;
    }
}

void write_add_grant(struct m *m, struct call *k, uint16_t resource, uint32_t grant)
{
    if (k->grant == 0) {
        k->under = (uint8_t)resource;
        k->grant = grant;
    } else if (resource != k->under && grant > carried_grants(m, k)[resource]) {
        carried_grants(m, k)[resource] = grant;
        k->traits |= WRITE_UNDER_SEVERAL;
    }
}

static void add_held_by(struct m *m, struct call *k, uint16_t client)
{
    for (uint64_t left = m->state->in_play; left != 0; left &= left - 1) {
        const uint16_t i = lowest_bit(left);
        const struct holding *g = holding_of(m, client, i);
        if (g->grant != 0 && !is_released(g) && !holding_is_one_of_many(m, client, i))
            write_add_grant(m, k, i, g->grant);
    }
}

void write_under_all(struct m *m, struct call *k, uint16_t resource)
{
    write_under(m, k, resource);
    if (m->grantable > 1 && !in_section(m, k->client))
        add_held_by(m, k, k->client);
    if (m->p->usage.acts_for_node == NULL || !m->p->usage.acts_for_node[k->client] || in_section(m, k->client))
        return;
    if (k->grant == 0) /* else its node has led, or it names a grant by its token */
        k->traits |= WRITE_FOR_NODE;
    for (uint16_t other = 0; other < (uint16_t)m->p->n_clients; other++)
        if (client_process(m, other) == client_process(m, k->client))
            add_held_by(m, k, other);
}

void write_prefer_leadership(struct m *m, struct call *k)
{
    if (m->p->roster.leadership == 0 || !(k->traits & WRITE_UNDER_SEVERAL) || k->traits & WRITE_AFTER_RELEASE)
        return;
    const uint8_t leadership = (uint8_t)(m->p->roster.leadership - 1);
    uint32_t *others = carried_grants(m, k);
    if (others[leadership] == 0)
        return;
    others[k->under] = k->grant;
    k->under = leadership;
    k->grant = others[leadership];
    others[leadership] = 0;
}

void write_add_grants_of(struct m *m, struct call *k, const struct call *from)
{
    if (k->grant == 0)
        k->traits = from->traits;
    if (k->grant == 0 || (from->grant != 0 && !(from->traits & WRITE_AFTER_RELEASE)))
        write_add_grant(m, k, from->under, from->grant);
    for (uint16_t i = 0; from->traits & WRITE_UNDER_SEVERAL && i < (uint16_t)m->grantable; i++)
        write_add_grant(m, k, i, carried_grants(m, from)[i]);
}

/* A search leaves a time that nothing reads out of its digest, so no verdict may rest on two times being equal. */
bool write_changes_nothing(const struct m *m, const struct call *k, struct value was, struct value is)
{
    return k->grant != 0 && was.tag != TAG_NS && value_same(m->s, m->p, was, is);
}

COLD static void record_other_grants(struct m *m, const struct call *k, name_id source)
{
    for (uint32_t i = 0; i < m->grantable; i++) {
        if (carried_grants(m, k)[i] == 0)
            continue;
        struct value f[V_OVERWRITES_FIELDS] = {[OVERWRITES_UNDER] = value_name(resource_name(m->p, i)),
                                               [OVERWRITES_GRANT] = value_int(carried_grants(m, k)[i]),
                                               [OVERWRITES_TRAITS] = value_int(WRITE_UNDER_SEVERAL)};
        data_record(m, NONE16, client_name(m, k->client), V_OVERWRITES, source, f, V_OVERWRITES_FIELDS, k->line);
    }
}

void write_record_grants(struct m *m, const struct call *k, name_id source, uint32_t looked, bool blind)
{
    if (k->grant == 0 && looked == 0 && k->traits == 0)
        return;
    if (k->traits & WRITE_UNDER_SEVERAL)
        record_other_grants(m, k, source);
    struct value f[V_OVERWRITES_FIELDS] = {
        [OVERWRITES_START] = value_int(k->start),
        [OVERWRITES_READ] = value_token((int64_t)looked - 1),
        [OVERWRITES_UNDER] = value_name(k->grant != 0 ? resource_name(m->p, k->under) : NONE16),
        [OVERWRITES_GRANT] = value_int(k->grant),
        [OVERWRITES_BLIND] = {blind, TAG_BOOL},
        [OVERWRITES_TRAITS] = value_int(k->traits & ~WRITE_UNDER_SEVERAL)};
    data_record(m, NONE16, client_name(m, k->client), V_OVERWRITES, source, f, V_OVERWRITES_FIELDS, k->line);
}
