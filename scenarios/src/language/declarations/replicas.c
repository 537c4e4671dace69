/* SPDX-License-Identifier: MIT
 *
 * replicas.c - declares the machines and names that `replicas N` creates.
 *
 * `server db replicas 2` makes one replica set, and the replicas db.1 and db.2, each with a machine and a server_plan.
 * `table orders at db` then adds the names orders.1 and orders.2 for its copies. passes/layout_replicas.c creates the
 * processes later.
 *
 * These lines are read before any service. The server's name then stands for its first machine, so `at db` needs no
 * special case.
 */
#include <stdio.h>

#include "scenarios/src/language/declarations/declarations.h"

/* Returns the new symbol. If the name is taken, sets c->broken and returns NONE32. */
uint32_t declare_replica_name(struct compile *c, const struct token *at, const char *text, uint16_t kind,
                              uint16_t replica)
{
    uint32_t index = symbol_make(c, text);
    if (index != NONE32 && symbol_at(c, index)->kinds != 0) {
        c->bad = false;
        complain(c, at, "the replicas need the name '%.80s', but line %u uses it; choose another name there", text,
                 symbol_at(c, index)->line[symbol_at(c, index)->line[1] != 0]);
        index = NONE32;
    }
    c->broken |= index == NONE32;
    if (index == NONE32)
        return NONE32;
    struct symbol *s = symbol_at(c, index);
    s->kinds = kind;
    s->replica = (uint16_t)(replica + 1);
    s->line[1] = at->line;
    return index;
}

static void declare_part(struct compile *c, const struct token *at, const char *text, uint16_t replica)
{
    uint32_t index = declare_replica_name(c, at, text, SYM_PART, replica);
    if (index != NONE32)
        symbol_at(c, index)->service_machine = c->servers.row[c->replicas.row[replica].server].machine;
}

static void declare_replica(struct compile *c, const struct token *name, uint32_t number)
{
    char text[NAME_BYTES_MAX * 2];
    uint16_t replica = (uint16_t)c->replicas.n, server = (uint16_t)c->servers.n;
    (void)snprintf(text, sizeof text, "%s.%u", name->text, number);
    uint32_t index = declare_replica_name(c, name, text, SYM_REPLICA, replica);
    uint16_t machine = index == NONE32 ? NONE16 : machine_add(c, symbol_at(c, index)->name);
    c->broken |= c->bad || c->arena->failed;
    if (c->broken)
        return;
    struct symbol *s = symbol_at(c, index);
    s->machine = s->service_machine = machine;
    c->identity_of.row[machine] = s->name;
    *LIST_ADD(c->arena, &c->replicas) = (struct replica_plan){.name = s->name,
                                                              .set = (uint16_t)(c->replica_sets.n - 1),
                                                              .service = NONE16,
                                                              .server = server,
                                                              .programs = NONE16,
                                                              .power = NONE16};
    server_add(c, machine)->name = name_of(c, name->text);
    (void)snprintf(text, sizeof text, "%s.%u." REPLICA_DATABASE, name->text, number);
    if (!c->arena->failed)
        declare_part(c, name, text, replica);
}

static uint16_t take_replica_count(struct compile *c)
{
    const struct token *at = c->t;
    int64_t n = take_count(c, INT64_MIN, INT64_MAX, "the number of replicas, as in replicas 3");
    if (n < 1)
        complain(c, at, "the primary counts as a replica: expected 1 to %u, as in replicas 2", REPLICAS_MAX);
    else if (n > REPLICAS_MAX)
        complain(c, at, "a server can have at most %u replicas; most failures need only 2 or 3", REPLICAS_MAX);
    else if (c->replicas.n + n > ALL_REPLICAS_MAX)
        complain(c, at, "a scenario can have at most %u replicas in all, and the lines above have %u; use fewer",
                 ALL_REPLICAS_MAX, c->replicas.n);
    return c->bad ? 0 : (uint16_t)n;
}

static void check_server_name(struct compile *c, const struct token *name, uint32_t index)
{
    const struct symbol *s = symbol_at(c, index);
    if (word_reserved(name->text))
        complain(c, name, "'%s' is a reserved word; give the server another name", name->text);
    else if (s->kinds & SYM_NODE)
        complain(c, name,
                 "'%.40s' is a node, but each replica has a machine of its own; remove it from the 'node' line, and "
                 "write a replica's program below '%.40s.1:'",
                 name->text, name->text);
    else if (s->set != 0)
        complain(c, name, "server '%.40s' is declared twice; put its options on one line", name->text);
    else if (s->kinds != 0)
        complain_declared(c, name, index, SYM_MACHINE);
}

void declare_replicas(struct compile *c)
{
    const struct token *name = &c->t[1];
    if (name->kind != T_WORD)
        return;
    for (c->t += 2; c->t->kind != T_END && !says_replicas(&c->s->src, c->t);)
        c->t++;
    uint32_t index = take_word(c, "replicas") ? symbol_make(c, name->text) : NONE32;
    if (index == NONE32)
        return;
    check_server_name(c, name, index);
    struct replica_set set = {.name = symbol_at(c, index)->name,
                              .first = (uint16_t)c->replicas.n,
                              .n = take_replica_count(c),
                              .has_protocol = c->line->of_server,
                              .lag = NS_PER_MS};
    c->broken |= c->bad;
    if (c->broken)
        return;
    *LIST_ADD(c->arena, &c->replica_sets) = set;
    *LIST_ADD(c->arena, &c->replica_lines) = (struct replica_line){c->line, name};
    for (uint32_t i = 1; i <= set.n && !c->broken; i++)
        declare_replica(c, name, i);
    c->broken |= c->arena->failed;
    if (c->broken)
        return;
    struct symbol *s = symbol_at(c, index);
    s->kinds = SYM_MACHINE;
    s->machine = c->servers.row[c->replicas.row[set.first].server].machine;
    s->set = (uint16_t)c->replica_sets.n;
    s->line[0] = name->line;
}

struct replica_set *replicas_of_line(struct compile *c)
{
    for (uint32_t i = 0; i < c->replica_lines.n; i++)
        if (c->replica_lines.row[i].line == c->line)
            return &c->replica_sets.row[i];
    return NULL;
}

/* --- what is at such a server -------------------------------------------------------------------------- */

static void check_place(struct compile *c, const struct token *at, const struct symbol *service,
                        const struct symbol *place)
{
    const char *name = name_text(c, service->name), *server = name_text(c, place->name);
    if (place->replica != 0)
        complain(c, at, "'%.40s' belongs to one replica, but every replica has all the data; write 'at %.40s'", server,
                 name_text(c, c->replica_sets.row[c->replicas.row[place->replica - 1].set].name));
    else if (place != service && (service->set != 0 || (place->set != 0 && service->kinds & (SYM_NODE | SYM_MACHINE))))
        complain(c, at, "'%.40s' is also the name of a %s; give one of them another name", name,
                 service->kinds & SYM_NODE ? "node" : "server");
    else if (place->set != 0 && service->kinds & SYM_LOCK)
        complain(c, at, "a built-in lock cannot be copied to replicas; write 'lock %.40s redis-nx host %.40s'", name,
                 server);
    else if (place->set != 0 && service->kinds & SYM_QUEUE)
        complain(c, at, "a built-in queue cannot be copied to replicas; write 'queue %.40s skip-locked database %.40s'",
                 name, server);
    else if (place->set != 0 && place == service && service->kinds & SYM_TABLE &&
             line_token(c->s, c->line, c->line->n)->origin != 0)
        complain(c, at,
                 "this protocol has no server to replicate; remove 'replicas' from '%.40s', or use a protocol such as "
                 "redis-nx or skip-locked",
                 server);
    else if (place->set != 0 && c->replica_sets.row[place->set - 1].name != place->name)
        complain(c, at, "'%.40s' is not a server; write 'at %.40s'", server,
                 name_text(c, c->replica_sets.row[place->set - 1].name));
}

void place_on_replicas(struct compile *c, const struct token *at, uint32_t service, uint32_t place)
{
    char text[NAME_BYTES_MAX * 2];
    if (c->replicas.n == 0 || c->broken)
        return;
    bool bad = c->bad;
    c->bad = false;
    check_place(c, at, symbol_at(c, service), symbol_at(c, place));
    c->broken |= c->bad;
    c->bad |= bad;
    if (c->broken || symbol_at(c, place)->set == 0 || place == service)
        return;
    const struct replica_set *set = &c->replica_sets.row[symbol_at(c, place)->set - 1];
    symbol_at(c, service)->set = symbol_at(c, place)->set;
    for (uint32_t i = 0; i < set->n && !c->broken; i++) {
        (void)snprintf(text, sizeof text, "%s.%u", name_text(c, symbol_at(c, service)->name), i + 1);
        declare_part(c, at, text, (uint16_t)(set->first + i));
    }
}
