/* SPDX-License-Identifier: MIT
 *
 * servers.c - what Fencepost knows of Redis and PostgreSQL: where they are, how programs find them, and how the data
 * folder of `runs postgres` is made.
 *
 * That folder is made once, and each run copies it. Making it is itself a run of the engine. So the folder is the same
 * each time, and a schema can reach no real address.
 */
#include "scenarios/src/real/real_part.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Debian and Red Hat keep PostgreSQL's programs out of PATH. */
const struct real_program_folder real_program_folders[] = {
    {"initdb", "/usr/lib/postgresql/[1-9][0-9]/bin"}, {"initdb", "/usr/pgsql-[1-9][0-9]/bin"}, {NULL, NULL}};

/* HOME is the server's own folder, and workspace_part.h has the way from there to data/. Each run would copy the two
 * template databases, so they are removed. A cluster keeps template1, in which Patroni recovers from a crash. */
static const char script[] =
    "data=$HOME/../../../data/$NAME\n"
    "if [ -n \"$SCHEMA\" ]; then cat \"$SCHEMA\" >/dev/null || exit; fi\n"
    "rm -rf \"$data\" \"$data.made\"\n"
    "initdb -D \"$data\" -U app -A trust --wal-segsize=1 --no-sync --locale=C -E UTF8 >/dev/null || exit\n"
    "printf '%s\\n' fsync=off shared_buffers=4MB max_connections=40 autovacuum=off dynamic_shared_memory_type=mmap "
    "max_logical_replication_workers=0 jit=off \"listen_addresses='0.0.0.0'\" \"unix_socket_directories=''\" "
    ">>\"$data/postgresql.conf\"\n"
    "echo 'host all all 192.0.2.0/24 trust' >>\"$data/pg_hba.conf\"\n"
    "postgres -D \"$data\" 2>\"$HOME/log\" &\n"
    "sleep 1\n"
    "psql -X -q -h localhost -U app -d postgres -v ON_ERROR_STOP=1 -c 'create role postgres superuser login' "
    "-f \"${SCHEMA:-/dev/null}\" >/dev/null\n"
    "status=$?\n"
    "kill -INT $! || cat \"$HOME/log\"\n"
    "wait\n"
    "rm -rf \"$data/base/4\"\n"
    "[ $status = 0 ] || exit $status\n";

const char *real_postgres_setup(struct arena *arena, const char *schema, const char *then)
{
    if (then == NULL)
        then = "rm -rf \"$data/base/1\"";
    size_t size = sizeof script + 4 * strlen(schema) + strlen(then) + 16;
    char *command = arena_alloc(arena, size);
    if (command == NULL)
        return "";
    size_t n = append_text(command, size, 0, "SCHEMA='");
    for (; *schema != '\0'; schema++)
        n = append_text(command, size, n, *schema == '\'' ? "'\\''" : (char[]){*schema, '\0'});
    n = append_text(command, size, append_text(command, size, n, "'\n"), script);
    (void)append_text(command, size, n, then);
    return command;
}

struct real_plan *real_setup_plan(const struct real_plan *plan, uint32_t server)
{
    static struct real_rules no_rules;
    struct real_plan *setup = malloc(sizeof *setup);
    ASSERT(plan->node[server].setup != NULL);
    if (setup == NULL)
        return NULL;
    *setup = (struct real_plan){.title = "",
                                .n_nodes = 1,
                                .nodes_start = NS_PER_S,
                                .until = REAL_UNTIL,
                                .head_start = 3 * NS_PER_S, /* the script loads the schema after 2s */
                                .limits = plan->limits,
                                .describe = plan->describe,
                                .rules = &no_rules};
    setup->node[0] = (struct real_node){.name = plan->node[server].name, .command = plan->node[server].setup};
    return setup;
}

/* The first server of a kind sets the variable. `start` begins with "NAME=". */
static void preset(struct real_plan *plan, const char *start, const char *host, const char *end)
{
    char text[2 * REAL_NAME_BYTES];
    for (uint32_t i = 0; i < plan->n_presets; i++)
        if (strncmp(plan->preset[i], start, strcspn(start, "=") + 1) == 0)
            return;
    (void)snprintf(text, sizeof text, "%s%s%s", start, host, end);
    const char *variable = arena_text(&plan->arena, text, strlen(text));
    ASSERT(plan->n_presets < REAL_PRESETS_MAX);
    if (!plan->arena.failed)
        plan->preset[plan->n_presets++] = variable;
}

void real_preset_address(struct real_plan *plan, const struct real_node *node)
{
    if (strstr(node->command, "redis-server") != NULL)
        preset(plan, "REDIS_URL=redis://", node->name, ":6379");
    if (node->setup == NULL) /* only PostgreSQL has one */
        return;
    preset(plan, "DATABASE_URL=postgresql://app@", node->name, ":5432/postgres");
    preset(plan, "PGHOST=", node->name, "");
    preset(plan, "PGUSER=app", "", "");
    preset(plan, "PGDATABASE=postgres", "", "");
}
