/* SPDX-License-Identifier: MIT
 *
 * layout_replicas.c - the processes, threads and services of replicas, by the rules of model/plan/replica_plan.h.
 *
 * The replica db.1 gets up to three processes:
 *
 *     db.1.programs   the programs that run on the replica, if there are any
 *     db.1            the database: the replica's own thread, an apply thread, and one for each store and table
 *     db.1.power      its power switch, on a separate machine, if the case uses `power-off`
 *
 * A thread joins the process that was added last, and services are found by their offset from the replica's own. So the
 * order of the calls here matters.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/passes/passes.h"

static uint32_t symbol_of(struct compile *c, name_id name) { return symbol_find(c, name_text(c, name)); }

/* Declares a name such as db.1.WORD. Returns its symbol, or NONE32. */
static uint32_t declare_inner(struct compile *c, uint16_t replica, const char *word, uint16_t kind)
{
    char text[NAME_BYTES_MAX * 2];
    const struct replica_plan *r = &c->replicas.row[replica];
    (void)snprintf(text, sizeof text, "%s.%s", name_text(c, r->name), word);
    return declare_replica_name(c, c->replica_lines.row[r->set].name, text, kind, replica);
}

static uint16_t machine_of(const struct compile *c, uint16_t replica)
{
    return c->servers.row[c->replicas.row[replica].server].machine;
}

/* Makes `name` stand for the latest process. */
static void name_process(struct compile *c, uint32_t name)
{
    if (name == NONE32 || c->arena->failed)
        return;
    symbol_at(c, name)->service_process = (uint16_t)(c->processes.n - 1);
    symbol_at(c, name)->service_machine = c->processes.row[c->processes.n - 1].machine;
}

static bool has_program(const struct compile *c, uint32_t symbol)
{
    for (uint32_t i = 0; i < c->runners.n; i++)
        if (c->runners.row[i].symbol == symbol)
            return true;
    return false;
}

void layout_replica_programs(struct compile *c)
{
    for (uint32_t i = 0; i < c->replicas.n && !c->arena->failed; i++) {
        struct replica_plan *r = &c->replicas.row[i];
        uint32_t owner = symbol_of(c, r->name);
        uint32_t name = has_program(c, owner) ? declare_inner(c, (uint16_t)i, REPLICA_PROGRAMS, SYM_PART) : NONE32;
        if (name == NONE32)
            continue;
        r->programs = process_add(c, symbol_at(c, name)->name, machine_of(c, (uint16_t)i));
        symbol_at(c, owner)->program = r->programs;
        name_process(c, name);
        node_threads(c, owner);
    }
}

/* --- the database --------------------------------------------------------------------------------------- */

/* Adds the replica's copy of a store or table, if that is at this server. Its thread cannot be paused alone: `pause
 * orders.1` means the whole database. */
static void layout_data(struct compile *c, name_id name, enum actor_kind kind, struct service_plan plan,
                        uint16_t *first_service)
{
    char text[NAME_BYTES_MAX * 2];
    const struct replica_plan *r = &c->replicas.row[plan.replica - 1];
    const struct replica_set *set = &c->replica_sets.row[r->set];
    if (replicas_of(c, name_text(c, name)) != set)
        return;
    (void)snprintf(text, sizeof text, "%s.%u", name_text(c, name), (unsigned)(plan.replica - set->first));
    uint16_t service = service_thread_add(c, name_of(c, text), kind, plan);
    if (c->arena->failed)
        return;
    c->threads.row[c->threads.n - 1].alone = r->name;
    name_process(c, symbol_find(c, text));
    if (kind == ACTOR_TABLE && c->servers.row[r->server].service == NONE16)
        c->servers.row[r->server].service = service;
    if (plan.replica - 1 == set->first) {
        *first_service = service;
        name_process(c, symbol_of(c, name));
    }
}

static void layout_database(struct compile *c, uint16_t replica)
{
    char text[NAME_BYTES_MAX * 2];
    struct replica_plan *r = &c->replicas.row[replica];
    uint16_t mark = (uint16_t)(replica + 1);
    uint32_t apply = declare_inner(c, replica, REPLICA_APPLY, SYM_THREAD);
    if (apply == NONE32)
        return;
    service_process_add(c, r->name, machine_of(c, replica));
    name_process(c, symbol_of(c, r->name));
    (void)snprintf(text, sizeof text, "%s." REPLICA_DATABASE, name_text(c, r->name));
    name_process(c, symbol_find(c, text));
    r->service = service_thread_add(c, r->name, ACTOR_REPLICA, (struct service_plan){.replica = mark});
    symbol_at(c, apply)->thread = thread_add(c, symbol_at(c, apply)->name, 0,
                                             (struct actor){ACTOR_REPLICA, NONE16, r->service, 0});
    for (uint32_t i = 0; i < c->stores.n; i++)
        layout_data(c, c->stores.row[i].name, ACTOR_STORE, (struct service_plan){.store = (uint16_t)i, .replica = mark},
                    &c->stores.row[i].service);
    for (uint32_t i = 0; i < c->tables.n; i++)
        layout_data(c, c->tables.row[i].name, ACTOR_TABLE, (struct service_plan){.table = (uint16_t)i, .replica = mark},
                    &c->tables.row[i].service);
    c->replica_sets.row[r->set].services = (uint16_t)(c->services.n - r->service);
}

static void layout_switch(struct compile *c, uint16_t replica)
{
    uint32_t index = declare_inner(c, replica, REPLICA_POWER, SYM_PART);
    if (index == NONE32)
        return;
    name_id name = symbol_at(c, index)->name;
    service_process_add(c, name, machine_add(c, name));
    name_process(c, index);
    c->replicas.row[replica].power = service_thread_add(c, name, ACTOR_POWER,
                                                        (struct service_plan){.replica = (uint16_t)(replica + 1)});
}

void layout_replicas(struct compile *c)
{
    for (uint32_t i = 0; i < c->replicas.n && !c->arena->failed; i++)
        layout_database(c, (uint16_t)i);
    for (uint32_t i = 0; i < c->replicas.n && c->powers_off && !c->arena->failed; i++)
        layout_switch(c, (uint16_t)i);
}

/* --- the plan ---------------------------------------------------------------------------------------------- */

/* Warns of a replicated server without data. The data was probably meant to be there: as it is, faults on the server
 * hit nothing, and every rule holds. */
static void warn_of_empty_server(struct compile *c, const struct token *server)
{
    const struct table_plan *other = NULL;
    size_t n = strlen(server->text);
    for (uint32_t i = 0; i < c->tables.n && other == NULL; i++) {
        const char *name = name_text(c, c->tables.row[i].name);
        if (strncmp(name, server->text, n) != 0 || name[n] != '.')
            other = &c->tables.row[i];
    }
    if (other != NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(server),
                  "nothing is kept on the replicas of '%.60s': '%.60s' is at '%.60s'; give the server that name",
                  server->text, name_text(c, other->name), name_text(c, c->servers.row[other->server].name));
    else if (c->locks.n + c->queues.n > 0)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(server),
                  "nothing is kept on the replicas of '%.60s': a built-in lock or queue is not there; use a protocol "
                  "such as redis-nx or skip-locked",
                  server->text);
}

void finish_replicas(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    if (c->replicas.n == 0)
        return;
    for (uint32_t i = 0; i < c->replica_sets.n && c->checks != NULL; i++)
        if (c->replica_sets.row[i].services == 1)
            warn_of_empty_server(c, c->replica_lines.row[i].name);
    m->n_replica_sets = c->replica_sets.n;
    m->replica_sets = c->replica_sets.row;
    m->n_replicas = c->replicas.n;
    m->replicas = c->replicas.row;
    m->log = c->limit[LIMIT_LOG] != 0 ? (uint32_t)c->limit[LIMIT_LOG] : LOG_DEFAULT;
    m->terms = c->limit[LIMIT_TERMS] != 0 ? (uint32_t)c->limit[LIMIT_TERMS] : TERMS_DEFAULT;
}

void name_replica_events(struct compile *c)
{
    if (c->replicas.n == 0)
        return;
    name_messages(c, MESSAGES_OF_REPLICAS);
    name_of(c, error_table[ERR_READ_ONLY].name);
    c->out->model.role_name[0] = name_of(c, "standby");
    c->out->model.role_name[1] = name_of(c, "primary");
}
