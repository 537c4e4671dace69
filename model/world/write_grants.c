/* SPDX-License-Identifier: MIT
 *
 * write_grants.c - see write_grants.h.
 */
#include "model/world/write_grants.h"

#include "model/world/custom_grant.h"
#include "model/world/holding.h"
#include "model/world/replica_state.h"

static bool is_released(const struct holding *g) { return !g->held && !g->handed; }

/* Sets the call's first grant: that of `resource`, or with NONE16 the thread's latest. */
static void write_under(struct m *m, struct call *k, uint16_t resource)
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

void write_add_grant(struct m *m, struct call *k, uint16_t resource, uint32_t grant, uint32_t traits)
{
    if (k->grant == 0) {
        k->under = (uint8_t)resource;
        k->grant = grant;
        k->traits |= traits & TRAITS_OF_GRANT;
    } else if (resource != k->under && grant > carried_grants(m, k)[resource].grant) {
        carried_grants(m, k)[resource] = (struct carried_grant){grant & 0x3fffffff, traits & TRAITS_OF_GRANT};
        k->traits |= WRITE_UNDER_SEVERAL;
    }
}

static void add_held_by(struct m *m, struct call *k, uint16_t client)
{
    for (uint64_t left = m->state->in_play; left != 0; left &= left - 1) {
        const uint16_t i = lowest_bit(left);
        const struct holding *g = holding_of(m, client, i);
        if (g->grant == 0 || holding_is_one_of_many(m, client, i))
            continue;
        if (!is_released(g))
            write_add_grant(m, k, i, g->grant, 0);
        else if (g->is_outer && client == k->client)
            write_add_grant(m, k, i, g->grant, WRITE_AFTER_RELEASE);
    }
}

/* A thread that acts for its node (`linked` in struct program_usage) keeps a released grant for as long as the thread
 * that took it does. */
static void add_released_by_node(struct m *m, struct call *k)
{
    const struct holding *latest = NULL;
    uint16_t resource = NONE16;
    for (uint64_t left = m->p->usage.linked[k->client]; left != 0; left &= left - 1) {
        const uint16_t i = lowest_bit(left), owner = holding_owner(m, k->client, i);
        if (owner == NONE16 || holding_is_one_of_many(m, owner, i))
            continue;
        const struct holding *g = holding_of(m, owner, i);
        if (g->is_outer && is_released(g))
            write_add_grant(m, k, i, g->grant, WRITE_AFTER_RELEASE);
        if (latest == NULL || g->order > latest->order) {
            latest = g;
            resource = i;
        }
    }
    if (latest != NULL && is_released(latest))
        write_add_grant(m, k, resource, latest->grant, WRITE_AFTER_RELEASE);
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
    add_released_by_node(m, k);
}

void write_under_step(struct m *m, struct call *k, const struct instr *step, uint16_t resource)
{
    if (!step_has_for(step))
        write_under_all(m, k, resource);
    else if (!step->for_none)
        write_under(m, k, resource);
}

void write_under_grant_of(struct m *m, struct call *k, const struct call *script, uint16_t lock)
{
    if (script->grant != 0 && script->under == lock)
        write_add_grant(m, k, lock, script->grant, script->traits);
    else if (script->traits & WRITE_UNDER_SEVERAL)
        write_add_grant(m, k, lock, carried_grants(m, script)[lock].grant, carried_grants(m, script)[lock].traits);
    if (k->grant == 0)
        write_under(m, k, lock);
}

void write_note_token(struct m *m, struct call *k, uint16_t resource)
{
    if (k->grant != 0 && k->under == resource)
        k->traits |= WRITE_WITH_ITS_TOKEN;
    else if (k->traits & WRITE_UNDER_SEVERAL && carried_grants(m, k)[resource].grant != 0)
        carried_grants(m, k)[resource].traits |= WRITE_WITH_ITS_TOKEN;
}

/* A statement that has a new grant of its own no longer belongs to those that were released. */
void write_add_grants_of(struct m *m, struct call *k, const struct call *from)
{
    const bool has_new_grant = k->grant != 0 && (k->under != from->under || k->grant != from->grant);
    const uint32_t left_out = has_new_grant ? WRITE_AFTER_RELEASE : 0;
    if (k->grant == 0)
        k->traits = from->traits;
    if (k->grant == 0 || (from->grant != 0 && !(from->traits & left_out)))
        write_add_grant(m, k, from->under, from->grant, from->traits);
    for (uint16_t i = 0; from->traits & WRITE_UNDER_SEVERAL && i < (uint16_t)m->grantable; i++) {
        const struct carried_grant other = carried_grants(m, from)[i];
        if (!(other.traits & left_out))
            write_add_grant(m, k, i, other.grant, other.traits);
    }
}

/* A search leaves a time that nothing reads out of its digest, so no verdict may rest on two times being equal. */
bool write_changes_nothing(const struct m *m, const struct call *k, struct value was, struct value is)
{
    return k->grant != 0 && was.tag != TAG_NS && value_same(m->s, m->p, was, is);
}

COLD static void record_other_grants(struct m *m, const struct call *k, name_id source)
{
    for (uint32_t i = 0; i < m->grantable; i++) {
        const struct carried_grant other = carried_grants(m, k)[i];
        if (other.grant == 0)
            continue;
        struct value f[V_OVERWRITES_FIELDS] = {[OVERWRITES_UNDER] = value_name(resource_name(m->p, i)),
                                               [OVERWRITES_GRANT] = value_int(other.grant),
                                               [OVERWRITES_TRAITS] = value_int(WRITE_UNDER_SEVERAL | other.traits)};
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
