/* SPDX-License-Identifier: MIT
 *
 * replica_targets.c - what the names of replicas stand for in faults, `may` lines and links.
 *
 *     db         every replica                     orders      the database of every replica
 *     db.1       its database and its programs     orders.1    that database alone, and so is db.1.database
 *
 * The switch db.1.power is hit only under its own name.
 */
#include <stdio.h>

#include "scenarios/src/language/events/events.h"

/* Marks the replica's stores and tables as used, so that they are not reported as unused names. */
static void use_data(struct compile *c, uint32_t replica)
{
    const struct replica_plan *r = &c->replicas.row[replica];
    for (uint32_t i = 1; i < c->replica_sets.row[r->set].services; i++) {
        const struct service_plan *v = &c->services.row[r->service + i];
        name_used(c, name_text(c, v->store != NONE16 ? c->stores.row[v->store].name : c->tables.row[v->table].name));
    }
}

static struct ids replicas_named(const struct compile *c, const struct symbol *s)
{
    const struct replica_set *set = s->set == 0 ? NULL : &c->replica_sets.row[s->set - 1];
    return set != NULL ? (struct ids){set->first, set->n} : (struct ids){s->replica - 1u, 1};
}

bool visit_replicas(struct compile *c, uint32_t symbol, uint32_t first, bool with_programs)
{
    const struct symbol *s = symbol_at(c, symbol);
    if (s->set == 0 && s->replica == 0)
        return false;
    struct ids named = replicas_named(c, s);
    for (uint32_t i = named.first; i < named.first + named.n && !c->arena->failed; i++) {
        const struct replica_plan *r = &c->replicas.row[i];
        uint16_t process = s->kinds & SYM_PART ? s->service_process : replica_process(c, i);
        if (process == r->programs && !with_programs)
            complain(c, c->t - 1, "'%.60s' is not a service; write '%.60s'", name_text(c, s->name),
                     name_text(c, r->name));
        use_data(c, i);
        ids_add_process(c, first, process);
        if (with_programs && r->programs != NONE16 && s->kinds & (SYM_REPLICA | SYM_MACHINE))
            ids_add_process(c, first, r->programs);
    }
    return true;
}

bool each_replica_machine(struct compile *c, uint32_t symbol, machine_visit visit, void *context)
{
    const struct symbol *s = symbol_at(c, symbol);
    if (s->set == 0)
        return false;
    struct ids named = replicas_named(c, s);
    for (uint32_t i = named.first; i < named.first + named.n; i++)
        visit(c, c->servers.row[c->replicas.row[i].server].machine, context);
    return true;
}

void check_replica_verb(struct compile *c, const struct token *at, uint32_t symbol, uint32_t verb)
{
    if (c->bad || verb < V_LOGS || verb > V_WAITS_AGAIN)
        return;
    const struct symbol *s = symbol_at(c, symbol);
    if (s->set != 0 || s->kinds & SYM_PART)
        complain(c, at, "only a replica %s; name one, as in %.60s", verb_table[verb].name,
                 name_text(c, c->replicas.row[replicas_named(c, s).first].name));
}
