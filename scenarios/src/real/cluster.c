/* SPDX-License-Identifier: MIT
 *
 * cluster.c - turns `server db runs etcd members 3` into servers, by a script of scenarios/src/real/clusters.
 *
 * Each member runs that script, behind assignments of `cluster`, `group`, `number` and the options. An option's hyphens
 * become underscores, and a duration is in milliseconds. The script's lines that begin with "#: " say:
 *
 *     option NAME DEFAULT        a number, a duration or a text that the user may give. With `whole` behind it,
 *                                a duration is in whole seconds. Several words are a choice, whose first is the default
 *     members OPTION "SUFFIX"    so many servers, called CLUSTER + SUFFIX + 1 and so on. The first group has the data
 *     env NAME "SUFFIX"          for all programs: the last group's names, each with the suffix, between commas
 *     postgres OPTION            before any run, the folder $data is made as for `runs postgres`, with this schema.
 *                                Then the script runs with `group` set to "setup", and makes the members' folders of it
 *     ready TIME                 when the nodes start
 *     primary "TEXT" [term]      a log line with this text makes a primary. With `term`, its term follows the text
 *     standby "TEXT"             and one with this text ends that. There may be two such lines
 *     failover                   with `group` set to "failover", the script makes another replica the primary
 */
#include "scenarios/src/embedded.h"
#include "scenarios/src/real/real_part.h"

#include <stdio.h>
#include <string.h>

enum { OPTIONS_MAX = 16, TEXT_MAX = 8192 };

struct builder {
    struct cursor *user, script; /* on the user's `server` line, and on the script's "#: " lines */
    struct real_cluster *cluster;
    const struct embedded_file *file;
    const char *name[OPTIONS_MAX + 1];
    /* By option: its default in the script, and its value. */
    const struct token *declared[OPTIONS_MAX], *value[OPTIONS_MAX];
    uint32_t n_options, last_group; /* `last_group`: the set of nodes of the latest `members` line */
};

struct buffer {
    char text[TEXT_MAX];
    size_t n;
};

static void add(struct buffer *b, const char *text) { b->n = append_text(b->text, sizeof b->text, b->n, text); }

static void add_number(struct buffer *b, int64_t number)
{
    char digits[24];
    (void)snprintf(digits, sizeof digits, "%lld", (long long)number);
    add(b, digits);
}

static const char *keep(struct builder *x, const struct buffer *b)
{
    if (b->n >= sizeof b->text)
        cursor_fail(x->user, x->user->first, "these options are too long");
    return arena_text(&x->user->plan->arena, b->text, strlen(b->text));
}

static void add_assignment(struct buffer *b, const char *name, const struct token *value)
{
    for (; *name != '\0'; name++)
        add(b, *name == '-' ? "_" : (char[]){*name, '\0'});
    add(b, "='");
    if (value->kind == T_NUMBER || value->kind == T_DURATION)
        add_number(b, value->kind == T_DURATION ? value->value / NS_PER_MS : value->value);
    for (const char *at = value->text; (value->kind == T_STRING || value->kind == T_WORD) && *at != '\0'; at++)
        add(b, *at == '\'' ? "'\\''" : (char[]){*at, '\0'});
    add(b, "' ");
}

static const char *command_for(struct builder *x, const char *group, int64_t number)
{
    struct buffer command = {0};
    add_assignment(&command, "cluster", &(struct token){.kind = T_WORD, .text = x->cluster->name});
    add_assignment(&command, "group", &(struct token){.kind = T_WORD, .text = group});
    add_assignment(&command, "number", &(struct token){.kind = T_NUMBER, .value = number});
    for (uint32_t i = 0; i < x->n_options; i++)
        add_assignment(&command, x->name[i], x->value[i]);
    add(&command, "\n");
    add(&command, x->file->text);
    return keep(x, &command);
}

static void add_member(struct builder *x, const char *group, const char *suffix, int64_t number)
{
    struct buffer name = {0};
    add(&name, x->cluster->name);
    add(&name, suffix);
    add_number(&name, number);
    x->last_group |= real_add_node(
        x->user, x->user->first + 1,
        (struct real_node){keep(x, &name), command_for(x, group, number), .is_server = true, .is_member = true});
}

static void read_members(struct builder *x)
{
    uint32_t option = cursor_choice(&x->script, "option", x->name);
    const char *suffix = cursor_token(&x->script, T_STRING, "a suffix")->text;
    const struct token *count = x->value[option];
    if (count->value < 1 || count->value > 9)
        cursor_fail(x->user, count, "expected from 1 to 9 %s", x->name[option]);
    x->last_group = 0;
    for (int64_t number = 1; number <= count->value && !x->user->failed; number++)
        add_member(x, x->name[option], suffix, number);
    x->cluster->replicas = x->cluster->replicas == 0 ? x->last_group : x->cluster->replicas;
}

static void read_variable(struct builder *x)
{
    struct real_plan *p = x->user->plan;
    struct buffer variable = {0};
    add(&variable, cursor_token(&x->script, T_WORD, "a name")->text);
    const char *suffix = cursor_token(&x->script, T_STRING, "a suffix")->text;
    for (uint32_t rest = x->last_group; rest != 0; rest &= rest - 1) {
        add(&variable, rest == x->last_group ? "=" : ",");
        add(&variable, p->node[lowest_bit(rest)].name);
        add(&variable, suffix);
    }
    if (cursor_has_room(x->user, p->n_variables, REAL_LIST_MAX, "`env` lines"))
        p->variable[p->n_variables++] = keep(x, &variable);
}

static void read_postgres(struct builder *x)
{
    struct real_plan *p = x->user->plan;
    const char *schema = x->value[cursor_choice(&x->script, "option", x->name)]->text;
    const char *setup = real_postgres_setup(&p->arena, schema, command_for(x, "setup", 0));
    p->node[lowest_bit(x->cluster->replicas)].setup = setup;
    real_preset_address(p, &(struct real_node){.name = x->cluster->name, .command = "", .setup = setup});
}

static void read_declaration(struct builder *x)
{
    enum { MEMBERS, ENV, READY, PRIMARY, STANDBY, FAILOVER, POSTGRES };
    static const char *const words[] = {"members", "env", "ready", "primary", "standby", "failover", "postgres", NULL};
    struct cursor *c = &x->script;
    uint32_t word = cursor_choice(c, "word", words);
    if (word == MEMBERS) {
        read_members(x);
    } else if (word == ENV) {
        read_variable(x);
    } else if (word == FAILOVER) {
        x->cluster->failover = command_for(x, "failover", 0);
        x->cluster->can_fail_over = (x->cluster->replicas & (x->cluster->replicas - 1)) != 0;
    } else if (word == POSTGRES) {
        read_postgres(x);
    } else if (word == READY) {
        ns ready = cursor_duration(c);
        c->plan->nodes_start = ready > c->plan->nodes_start ? ready : c->plan->nodes_start;
    } else if (word == STANDBY) {
        x->cluster->standby[1] = cursor_token(c, T_STRING, "a text")->text;
        if (x->cluster->standby[0] == NULL)
            x->cluster->standby[0] = x->cluster->standby[1];
    } else if (word == PRIMARY) {
        x->cluster->primary = cursor_token(c, T_STRING, "a text")->text;
        x->cluster->has_terms |= cursor_takes(c, "term");
    }
}

static void read_value(struct cursor *c, const struct token *declared)
{
    static const char *const kinds[TOKEN_KINDS] = {
        [T_NUMBER] = "a number", [T_DURATION] = "a duration such as 5s", [T_STRING] = "a text in quotes"};
    if (declared->kind == T_WORD) {
        const char *choices[OPTIONS_MAX + 1] = {0};
        for (uint32_t i = 0; i < OPTIONS_MAX && declared[i].kind != T_END; i++)
            choices[i] = declared[i].text;
        (void)cursor_choice(c, "setting", choices);
        return;
    }
    const struct token *value = cursor_token(c, declared->kind, kinds[declared->kind]);
    const bool is_whole = declared[1].kind != T_END;
    if (is_whole && (value->value < NS_PER_S || value->value % NS_PER_S != 0))
        cursor_fail(c, value, "expected whole seconds, and at least 1s");
}

static void read_user_options(struct builder *x)
{
    for (uint32_t given = 0; x->user->at->kind != T_END;) {
        uint32_t i = cursor_choice(x->user, "cluster option", x->name);
        if (given >> i & 1)
            cursor_fail(x->user, x->user->at - 1, "this option is given twice");
        given |= 1U << i;
        const struct token *value = x->user->at;
        read_value(x->user, x->declared[i]);
        x->value[i] = x->user->failed ? x->value[i] : value;
    }
}

/* A script declares its options first. The user's options are read at the first other declaration. */
static void read_script(struct builder *x)
{
    struct buffer declarations = {0};
    struct cursor *c = &x->script;
    for (const char *at = x->file->text; (at = strstr(at, "\n#: ")) != NULL;)
        for (at += strlen("\n#:"), add(&declarations, "\n"); *++at != '\n';)
            add(&declarations, (char[]){*at, '\0'});
    source_read(&c->source, &c->plan->arena, declarations.text, declarations.n, c->diags);
    for (uint32_t i = 0; i < c->source.lines.n && !c->plan->arena.failed && !x->user->failed; i++) {
        c->first = c->at = &c->source.tokens.row[c->source.lines.row[i].first];
        if (cursor_takes(c, "option")) {
            ASSERT(x->n_options < OPTIONS_MAX);
            x->name[x->n_options] = cursor_token(c, T_WORD, "a name")->text;
            x->declared[x->n_options] = c->at;
            x->value[x->n_options++] = c->at;
            continue;
        }
        read_user_options(x);
        read_declaration(x);
    }
}

void real_read_cluster(struct cursor *c, const char *name, uint32_t kind)
{
    struct real_plan *p = c->plan;
    if (!cursor_has_room(c, p->n_clusters, REAL_CLUSTERS_MAX, "clusters"))
        return;
    struct builder x = {.user = c, .script = {.plan = p, .diags = c->diags}, .file = &cluster_files[kind]};
    x.cluster = &p->cluster[p->n_clusters++];
    *x.cluster = (struct real_cluster){.name = name};
    read_script(&x);
}
