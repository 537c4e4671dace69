/* SPDX-License-Identifier: MIT
 *
 * server.c - declares database servers. Every machine with a table is a server, with default options unless it has a
 * line such as `server db keepalive 30s`.
 *
 * The time limits model TCP keepalive (`probe`: the first probe; `keepalive`: when the server gives up), idle
 * transactions (`idle`), and waiting for a row lock (`lock-wait`). replica_options.c parses the options for replicas.
 */
#include "scenarios/src/language/declarations/declarations.h"

#define PROBE_NS (7200 * NS_PER_S) /* Linux waits two hours, then sends nine probes */
#define PROBING_NS (75 * NS_PER_S * 9)

static uint16_t server_find(const struct compile *c, uint16_t machine)
{
    for (uint32_t i = 0; i < c->servers.n; i++)
        if (c->servers.row[i].machine == machine)
            return (uint16_t)i;
    return NONE16;
}

struct server_plan *server_add(struct compile *c, uint16_t machine)
{
    struct server_plan *server = LIST_ADD(c->arena, &c->servers);
    *server = (struct server_plan){.name = c->machines.row[machine].name,
                                   .machine = machine,
                                   .service = NONE16,
                                   .keepalive = PROBE_NS + PROBING_NS,
                                   .probe = PROBE_NS,
                                   .idle = NS_NEVER,
                                   .lock_wait = NS_NEVER};
    return server;
}

static void server_option(struct compile *c, struct server_plan *server, struct server_line *l)
{
    note_server_option(c, l);
    if (take_word(c, "keepalive"))
        server->keepalive = take_duration(c, 1);
    else if (take_word(c, "probe"))
        server->probe = take_duration(c, 1);
    else if (take_word(c, "idle"))
        server->idle = take_duration(c, 1);
    else if (take_word(c, "lock-wait"))
        server->lock_wait = take_duration(c, 1);
    else if (take_word(c, "ordered"))
        server->ordered = 1;
    else if (server_option_at(c->t) != SERVER_OPTIONS)
        take_replica_option(c, replicas_of_line(c));
    else if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "option of a server", server_option_words, SERVER_OPTIONS);
    else
        complain_expected(c, "an option of the server, such as 'keepalive' or 'replicas'");
}

/* Sets the default of `probe`: probing takes the last third of the keepalive, but no longer than on Linux. */
static void finish_probe_option(struct compile *c, const struct token *name, struct server_plan *server)
{
    ns third = server->keepalive / 3;
    if (server->probe == 0)
        server->probe = server->keepalive - (third < PROBING_NS ? third : PROBING_NS);
    else if (server->probe >= server->keepalive)
        complain(c, name, "this server gives up before its first probe; make 'probe' shorter than 'keepalive'");
}

static void take_options(struct compile *c, const struct token *name, struct server_plan *server, struct server_line *l)
{
    server->declared = 1;
    server->probe = 0;
    while (!c->bad && c->t->kind != T_END)
        server_option(c, server, l);
    finish_probe_option(c, name, server);
}

static void take_options_of_replicas(struct compile *c, const struct token *name, struct replica_set *set)
{
    struct server_line l = {0};
    struct server_plan *first = &c->servers.row[c->replicas.row[set->first].server];
    take_options(c, name, first, &l);
    check_replica_options(c, set, &l);
    if (first->ordered)
        complain(c, l.said[OPTION_ORDERED],
                 "with replicas, a read can miss a write that is not confirmed yet; remove 'ordered' or 'replicas'");
    for (uint32_t i = 1; i < set->n; i++) {
        uint16_t machine = first[i].machine;
        first[i] = *first;
        first[i].machine = machine;
    }
}

/* The services are declared first, so their `at` has made the machine. */
void declare_server(struct compile *c)
{
    c->t++;
    const struct token *name = take_name(c, "the name of the server");
    if (replicas_of_line(c) != NULL) {
        take_options_of_replicas(c, name, replicas_of_line(c));
        return;
    }
    uint32_t index = c->bad ? NONE32 : symbol_find(c, name->text);
    if (index == NONE32 && server_option_at(c->t) >= OPTION_REPLICAS && server_option_at(c->t) != SERVER_OPTIONS)
        take_replica_option(c, NULL);
    if (index != NONE32 && symbol_at(c, index)->kinds != SYM_MACHINE)
        complain_declared(c, name, index, SYM_MACHINE);
    else if (index == NONE32)
        complain(c, name, "nothing is at server '%.40s'; add 'table jobs at %.40s', or use 'node' for a program",
                 name->text, name->text);
    else if (server_find(c, symbol_at(c, index)->machine) != NONE16)
        complain(c, name, "server '%.40s' is declared twice; put its options on one line", name->text);
    if (c->bad || c->arena->failed)
        return;
    take_options(c, name, server_add(c, symbol_at(c, index)->machine), &(struct server_line){0});
}

/* A client reaches all services of an ordered server over one connection. */
static void share_connection(struct compile *c, const struct server_plan *server)
{
    uint16_t first = 0;
    for (uint32_t i = 0; i < c->services.n; i++) {
        if (c->processes.row[c->threads.row[c->services.row[i].thread].process].machine != server->machine)
            continue;
        first = first == 0 ? (uint16_t)(i + 1) : first;
        c->services.row[i].ordered = first;
    }
}

void layout_servers(struct compile *c)
{
    for (uint32_t i = 0; i < c->servers.n && !c->arena->failed; i++)
        if (c->servers.row[i].ordered)
            share_connection(c, &c->servers.row[i]);
    for (uint32_t i = 0; i < c->tables.n && !c->arena->failed; i++) {
        struct table_plan *table = &c->tables.row[i];
        if (table->service >= c->services.n)
            continue;
        uint16_t machine = c->processes.row[c->threads.row[c->services.row[table->service].thread].process].machine;
        if (machine >= c->machines.n)
            continue;
        uint16_t found = server_find(c, machine);
        struct server_plan *server = found == NONE16 ? server_add(c, machine) : &c->servers.row[found];
        table->server = server_find(c, machine);
        if (server->service == NONE16)
            server->service = table->service;
    }
}

uint16_t take_server(struct compile *c)
{
    const struct token *at = c->t;
    const struct token *end = at;
    uint32_t replica = replica_at(c, at, &end);
    if (replica != NONE32)
        complain(c, at, "name the server here; to use one replica, write 'connect %.40s' above",
                 name_text(c, symbol_at(c, replica)->name));
    uint32_t index = take_path(c, SYM_NODE | SYM_MACHINE | SYM_TABLE, "server");
    if (index == NONE32)
        return NONE16;
    uint16_t server = server_find(c, symbol_machine(c, index));
    if (server != NONE16 && c->servers.row[server].service != NONE16)
        return server;
    complain(c, at, "'%.40s' has no table; add a line such as 'table jobs at %.40s'", at->text, at->text);
    return NONE16;
}
