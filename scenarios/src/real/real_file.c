/* SPDX-License-Identifier: MIT
 *
 * real_file.c - parses a scenario of real programs (a file with `runs`) into a `struct real_plan`.
 *
 * The lexer is that of all scenarios, but there are few kinds of line, and only one case. The first word of a line
 * selects its reader in line_kinds; real_part.h explains the cursor that the readers use. A new kind of line needs a
 * row there, a row in real_syntax, and a place in the message of read_line().
 */
#include "scenarios/src/embedded.h"
#include "scenarios/src/real/real_part.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { EVENTS_MAX = 2000000, MEGABYTES_MAX = 2000 };

const struct real_syntax real_syntax[] = {
    {"server NAME... runs redis | postgres [with \"SCHEMA\"] | \"COMMAND\"", "starts at 0s, in an empty folder"},
    {"server NAME runs sentinel | etcd [OPTION VALUE]...",
     "starts a cluster, whose options `fencepost list clusters` shows; two primaries are harm"},
    {"node NAME... runs \"COMMAND\" [restart after D]",
     "starts at 1s, in a copy of the scenario's folder; with `restart`, again whenever it has ended"},
    {"env NAME \"VALUE\"", "sets an environment variable for all programs"},
    {"writable \"FOLDER\"", "programs really write there, as for logs; all other writes go to the run's own copies"},
    {"at end: expect output \"COMMAND\" >= count prints \"TEXT\"", "harm is that this is false after the run"},
    {"line \"TEXT\" means effect | job | holding | not holding",
     "harm is an effect that happens twice, a job without an effect, or two holders; the rest of the line is the key"},
    {"line \"TEXT\" means effect at least once", "each job must have this effect, which may repeat"},
    {"line \"TEXT\" means holding [per key] [unless paused]", "each key is a lock; a paused holder does not count"},
    {"line \"TEXT\" means leading in term", "harm is that two nodes print it with the same number"},
    {"line \"TEXT\" means write [per key] [by \"STATEMENT\" | by last change]",
     "the token follows the text; harm is a write that commits after one with a larger token"},
    {"line \"TEXT\" means write token field \"NAME\" [per key field \"NAME\" ...]",
     "the same for a log with fields, such as token=7 job=42, or JSON"},
    {"line \"TEXT\" means claim ...",
     "the node has got this token, so its writes come later; it takes the options of `write`"},
    {"line \"TEXT\" means refused ...",
     "the store has refused a write with this token, unless it shows a change; it takes the options of `write`"},
    {"require rule no-zombie-write", "harm is also a write after a claim of the same key with a larger token"},
    {"line \"TEXT\" means progress", "harm is that it is never printed again, though the faults are over"},
    {"ignore rule NAME", "accepts that this rule breaks"},
    {"ignore change \"STATEMENT\"", "an old owner may make this change, such as a row of an audit log"},
    {"at TIME: FAULT, or before | after NAME sends | prints | does \"TEXT\" [#N]: FAULT",
     "stages a pause, crash, reboot, cut, partition, heal, drop, delay, `wall NAME jumps D`, `deploy NAME [within D]` "
     "or "
     "`failover CLUSTER`"},
    {"pause | crash NAME process \"TEXT\" [#N] [for D]", "hits the oldest process with that text in its command line"},
    {"may pause | crash | reboot | cut | drop | duplicate | deploy | failover | step wall [NAME...] [process] [up to "
     "D]",
     "chooses what a search tries"},
    {"until TIME", "ends the run, for programs that never end"},
    {"limit stall D | megabytes N | events N", "changes a limit of a run"},
    {NULL, NULL}};

static void need_free_name(struct cursor *c, const struct token *where, const char *name)
{
    const struct real_plan *p = c->plan;
    for (uint32_t i = 0; i < p->n_nodes + p->n_clusters; i++)
        if (strcmp(i < p->n_nodes ? p->node[i].name : p->cluster[i - p->n_nodes].name, name) == 0)
            cursor_fail(c, where, "there is already a node or server '%s'", name);
}

uint32_t real_add_node(struct cursor *c, const struct token *where, struct real_node node)
{
    struct real_plan *p = c->plan;
    need_free_name(c, where, node.name);
    if (strcmp(node.name, "localhost") == 0)
        cursor_fail(c, where, "expected a name of your own, such as w1 or db");
    if (strlen(node.name) >= REAL_NAME_BYTES)
        cursor_fail(c, where, "this name is too long for a host; the limit is %d characters", REAL_NAME_BYTES - 1);
    if (!cursor_has_room(c, p->n_nodes, REAL_NODES_MAX, "nodes and servers"))
        return 0;
    p->servers |= (uint32_t)node.is_server << p->n_nodes;
    p->node[p->n_nodes] = node;
    return 1U << p->n_nodes++;
}

/* Returns an index of cluster_files, or NONE32 for a single program. */
static uint32_t read_program(struct cursor *c, struct real_node *node)
{
    enum { REDIS, POSTGRES, SINGLE, KINDS_MAX = 16 };
    const char *servers[KINDS_MAX] = {"redis", "postgres"};
    ASSERT(SINGLE + cluster_files_n < KINDS_MAX);
    for (uint32_t i = 0; i < cluster_files_n; i++)
        servers[SINGLE + i] = cluster_files[i].name;
    if (c->at->kind == T_STRING || !node->is_server || c->at->kind == T_END) {
        const struct token *command = cursor_token(c, T_STRING, "a command in quotes, such as \"python3 worker.py\"");
        node->command = command->text;
        if (command->text[strspn(command->text, " ")] == '\0')
            cursor_fail(c, command, "this command is empty");
        return NONE32;
    }
    if (nearest_word(c->at->text, strlen(c->at->text), servers, SINGLE + cluster_files_n) == NULL)
        cursor_expected(c, "redis, postgres, a cluster of `fencepost list clusters`, or a command in quotes");
    uint32_t kind = cursor_choice(c, "server", servers);
    if (kind >= SINGLE)
        return kind - SINGLE;
    node->command = kind == REDIS ? "exec redis-server --protected-mode no" : "exec postgres -D .";
    node->is_built_in = true;
    if (kind == POSTGRES) {
        const char *schema = "";
        if (cursor_takes(c, "with"))
            schema = cursor_token(c, T_STRING, "a file of SQL in quotes, such as \"schema.sql\"")->text;
        node->setup = real_postgres_setup(&c->plan->arena, schema, NULL);
    }
    return NONE32;
}

static void read_nodes(struct cursor *c, bool is_server)
{
    struct real_node node = {.is_server = is_server};
    const struct token *first = c->at;
    if (cursor_sees(c, "runs") && first[1].kind == T_STRING)
        cursor_fail(c, first, "expected a name before 'runs', such as w1 or db");
    do {
        (void)cursor_token(c, T_WORD, c->at == first ? "a name" : "a name or 'runs'");
        if (c->at->kind == T_STRING && c->at > first)
            cursor_fail(c, c->at - 1, "expected 'runs' before the command, not '%.60s'", c->at[-1].text);
        if (c->at->kind == T_END)
            cursor_fail(c, c->at, "expected 'runs': a file has either real nodes or modelled ones");
    } while (!c->failed && !cursor_sees(c, "runs"));
    const struct token *runs = c->at;
    cursor_need(c, "runs");
    uint32_t cluster = read_program(c, &node);
    if (cluster == NONE32 && cursor_takes(c, "restart")) {
        cursor_need(c, "after");
        node.restart = cursor_duration(c);
        if (node.restart == 0)
            cursor_fail(c, c->at - 1, "expected a duration of more than 0s");
    }
    if (cluster != NONE32 && runs > first + 1)
        cursor_fail(c, first + 1, "a cluster has one name, and its members get theirs from that");
    if (cluster != NONE32) {
        need_free_name(c, first, first->text);
        real_read_cluster(c, first->text, cluster);
    }
    for (const struct token *name = first; name < runs && cluster == NONE32 && !c->failed; name++) {
        node.name = name->text;
        (void)real_add_node(c, name, node);
        real_preset_address(c->plan, &node);
    }
}

static void read_variable(struct cursor *c)
{
    const char *name = cursor_token(c, T_WORD, "the name of an environment variable")->text;
    (void)cursor_takes(c, "=");
    const char *value = cursor_token(c, T_STRING, "its value in quotes")->text;
    size_t size = strlen(name) + strlen(value) + 2;
    char *variable = arena_alloc(&c->plan->arena, size);
    if (variable == NULL || !cursor_has_room(c, c->plan->n_variables, REAL_LIST_MAX, "`env` lines"))
        return;
    (void)snprintf(variable, size, "%s=%s", name, value);
    c->plan->variable[c->plan->n_variables++] = variable;
}

static void read_writable(struct cursor *c)
{
    const struct token *path = cursor_token(c, T_STRING, "a folder in quotes, such as \"logs\"");
    if (path->text[0] == '\0')
        cursor_fail(c, path, "this path is empty; expected a folder, such as \"logs\"");
    if (path->text[0] == '~' || strpbrk(path->text, "$*") != NULL)
        cursor_fail(c, path, "no shell expands this path; write it in full, or from the scenario's folder");
    if (cursor_has_room(c, c->plan->n_writables, REAL_LIST_MAX, "`writable` lines"))
        c->plan->writable[c->plan->n_writables++] = (struct real_writable){path->text, path->line};
}

static uint32_t read_count(struct cursor *c, uint32_t most)
{
    const struct token *count = cursor_token(c, T_NUMBER, "a number");
    if (count->value < 1 || count->value > most)
        cursor_fail(c, count, "expected a number from 1 to %u", (unsigned)most);
    return (uint32_t)count->value;
}

static void read_limit(struct cursor *c)
{
    static const char *const limits[] = {"stall", "megabytes", "events", NULL};
    switch (cursor_choice(c, "limit", limits)) {
    case 0: c->plan->limits.stall = cursor_duration(c); break;
    case 1: c->plan->limits.megabytes = read_count(c, MEGABYTES_MAX); break;
    default: c->plan->limits.events = read_count(c, EVENTS_MAX); break;
    }
}

static void read_until(struct cursor *c)
{
    const struct token *time = c->at;
    c->plan->until = cursor_duration(c);
    c->plan->until_is_given = true;
    if (c->plan->until <= c->plan->nodes_start)
        cursor_fail(c, time, "nodes start at %ds, so the run must last longer than that",
                    (int)(c->plan->nodes_start / NS_PER_S));
}

static void read_version(struct cursor *c)
{
    if (!cursor_takes(c, "2"))
        cursor_expected(c, "2: `runs` is a word of language 2");
}

static void read_title(struct cursor *c) { c->plan->title = cursor_token(c, T_STRING, "a title in quotes")->text; }
static void read_remark(struct cursor *c) { (void)cursor_token(c, T_STRING, "a text in quotes"); }
static void read_node(struct cursor *c) { read_nodes(c, false); }
static void read_server(struct cursor *c) { read_nodes(c, true); }
static void read_before(struct cursor *c) { real_read_fault(c, REAL_BEFORE); }
static void read_after(struct cursor *c) { real_read_fault(c, REAL_AFTER); }

static void read_at(struct cursor *c)
{
    if (cursor_sees(c, "most"))
        cursor_fail(
            c, c->at,
            "there is no 'at most' for real programs: remove this line, and choose their faults with `may` lines");
    if (cursor_takes(c, "end"))
        real_read_check(c);
    else
        real_read_fault(c, REAL_AT);
}

static const struct line_kind {
    const char *word;
    void (*read)(struct cursor *c);
} line_kinds[] = {{"fencepost", read_version},  {"scenario", read_title},      {"source", read_remark},
                  {"lesson", read_remark},      {"server", read_server},       {"node", read_node},
                  {"env", read_variable},       {"line", real_read_meaning},   {"at", read_at},
                  {"before", read_before},      {"after", read_after},         {"may", real_read_may},
                  {"until", read_until},        {"limit", read_limit},         {"writable", read_writable},
                  {"ignore", real_read_ignore}, {"require", real_read_require}};
enum { LINE_KINDS = sizeof line_kinds / sizeof *line_kinds };

static void read_line(struct cursor *c)
{
    const char *words[LINE_KINDS + 1] = {0};
    for (uint32_t i = 0; i < LINE_KINDS; i++)
        words[i] = line_kinds[i].word;
    if (cursor_sees(c, "case"))
        cursor_fail(c, c->at, "a file with `runs` has no cases; --only plays other faults than those of the file");
    else if (c->at->kind == T_WORD && nearest_word(c->at->text, strlen(c->at->text), words, LINE_KINDS) == NULL)
        cursor_expected(c, "a line for real programs: server, node, env, writable, line, require, ignore, at, "
                           "before, after, may, until or limit");
    line_kinds[cursor_choice(c, "word", words)].read(c);
    if (c->at->kind != T_END)
        cursor_expected(c, "the end of the line");
}

/* Nodes are read first, so that other lines may name them wherever they stand. */
static void read_lines(struct cursor *c, const char *text, size_t n)
{
    source_read(&c->source, &c->plan->arena, text, n, c->diags);
    for (int pass = 0; pass < 2 && c->diags->total == 0 && !c->plan->arena.failed; pass++)
        for (uint32_t i = 0; i < c->source.lines.n; i++) {
            const struct line *line = &c->source.lines.row[i];
            if (line->n == 0)
                continue;
            c->first = c->at = &c->source.tokens.row[line->first];
            c->failed = false;
            if ((cursor_sees(c, "node") || cursor_sees(c, "server")) == (pass == 0))
                read_line(c);
        }
}

static void check_whole(struct cursor *c)
{
    const struct real_plan *p = c->plan;
    const struct token *first = c->source.tokens.row;
    while (first->kind == T_END)
        first++;
    if (strcmp(first->text, "fencepost") != 0)
        diag_add(c->diags, token_place(first), "expected 'fencepost 2' as the first line");
    if (p->servers == (1U << p->n_nodes) - 1)
        diag_add(c->diags, (struct place){0}, "there are only servers; add a line such as: node w1 runs \"./worker\"");
    real_list_promises(c->plan, c->diags);
}

static struct real_plan *finish(struct cursor *c)
{
    c->diags->no_memory |= c->plan->arena.failed;
    diag_sort(c->diags);
    if (c->diags->total == 0 && !c->diags->no_memory)
        return c->plan;
    real_plan_free(c->plan);
    return NULL;
}

/* The copy has an arena and rules of its own, and borrows all texts. NULL: no memory. */
static struct real_plan *copy_plan(const struct real_plan *plan)
{
    struct plan_with_rules {
        struct real_plan plan;
        struct real_rules rules;
    } *copy = calloc(1, sizeof *copy);
    if (copy == NULL)
        return NULL;
    copy->plan = *plan;
    copy->plan.arena = (struct arena){0};
    copy->plan.rules = &copy->rules;
    if (plan->rules != NULL)
        copy->rules = *plan->rules;
    return &copy->plan;
}

struct real_plan *real_parse(const char *text, size_t n, struct diags *diags)
{
    const struct real_plan defaults = {.title = "",
                                       .nodes_start = NS_PER_S,
                                       .until = REAL_UNTIL,
                                       .limits = {.stall = 20 * NS_PER_S, .megabytes = 64, .events = 200000},
                                       .describe = request_describe,
                                       .next_stop = real_next_stop,
                                       .program_folders = real_program_folders};
    struct cursor c = {.plan = copy_plan(&defaults), .diags = diags};
    *diags = (struct diags){.no_memory = c.plan == NULL};
    if (c.plan == NULL)
        return NULL;
    read_lines(&c, text, n);
    if (diags->total == 0 && !c.plan->arena.failed && c.plan->n_nodes == 0)
        diag_add(diags, (struct place){0}, "no node runs a program");
    else if (diags->total == 0 && !c.plan->arena.failed)
        check_whole(&c);
    return finish(&c);
}

struct real_plan *real_with_faults(const struct real_plan *plan, const char *const *lines, uint32_t n,
                                   struct diags *diags)
{
    struct cursor c = {.plan = copy_plan(plan), .diags = diags};
    size_t size = 1, length = 0;
    *diags = (struct diags){.no_memory = c.plan == NULL};
    if (c.plan == NULL)
        return NULL;
    c.plan->n_faults = 0;
    for (uint32_t i = 0; i < n; i++)
        size += strlen(lines[i]) + 1;
    char *text = arena_alloc(&c.plan->arena, size);
    for (uint32_t i = 0; i < n && text != NULL; i++)
        length = append_text(text, size, append_text(text, size, length, lines[i]), "\n");
    if (length > 0)
        read_lines(&c, text, length);
    const struct real_rules *before = plan->rules, *after = c.plan->rules;
    if (after->n_lines != before->n_lines || after->n_checks != before->n_checks || after->ignored != before->ignored ||
        after->zombie_line != before->zombie_line)
        real_list_promises(c.plan, diags);
    return finish(&c);
}

void real_plan_free(struct real_plan *plan)
{
    if (plan != NULL)
        arena_free(&plan->arena);
    free(plan);
}
