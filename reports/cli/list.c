/* SPDX-License-Identifier: MIT
 *
 * list.c - see list.h. Words that this version knows but does not have are shown as that.
 */
#include "reports/cli/list.h"

#include "fuzz/schedules/split_brain.h"
#include "reports/check/checked.h"
#include "reports/counts/coverage.h"
#include "reports/options/front.h"

#include "reports/embedded.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"
#include "scenarios/src/embedded.h"
#include "scenarios/src/language/scenario.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/real/real.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "model/plan/severity.h"
#include "reports/verdict/problem.h"

static bool same(const char *a, const char *b) { return strcmp(a, b) == 0; }

/* "gates" is "gate", and more of them. */
static bool is_plural_of(const char *many, const char *one)
{
    size_t n = strlen(one);
    return n > 0 && strlen(many) == n + 1 && memcmp(many, one, n) == 0 && many[n] == 's';
}

/* "gates" and "gate" mean the same group. */
static bool names_group(const char *word, enum word_group g)
{
    return same(word, word_group_name(g)) || is_plural_of(word_group_name(g), word) ||
           same(word, word_group_title(g)) || is_plural_of(word_group_title(g), word);
}

static void group(struct text *t, enum word_group g)
{
    uint32_t n;
    size_t width = 0;
    const struct word *w = words_all(&n);
    text_style(t, STYLE_BOLD);
    text_add(t, word_group_title(g));
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
    for (uint32_t i = 0; i < n; i++)
        if (w[i].group == (uint32_t)g && strlen(w[i].name) > width)
            width = strlen(w[i].name);
    for (uint32_t i = 0; i < n; i++) {
        if (w[i].group != (uint32_t)g || (!w[i].built && g != WORDS_VERBS))
            continue;
        text_add(t, "  ");
        text_pad(t, w[i].name, (int)width);
        SAY(t, "  {}", w[i].sentence);
        text_add(t, w[i].built ? "\n" : " (a note: no fault can wait for it)\n");
    }
}

static bool group_is_empty(enum word_group g)
{
    uint32_t n;
    const struct word *w = words_all(&n);
    for (uint32_t i = 0; i < n; i++)
        if (w[i].group == (uint32_t)g)
            return false;
    return true;
}

/* What a gate does, and what happens without it, are two lines; elsewhere they are one. */
static bool gate_lines(struct text *t, const char *name)
{
    for (int i = 0; i < GATES; i++) {
        if (!same(gate_table[i].name, name))
            continue;
        problem_labelled(t, "what", gate_table[i].with);
        problem_labelled(t, "without", gate_table[i].without);
        problem_labelled(t, "default", GATES_OF_USER >> i & 1 ? "off" : "on, unless the lock or queue lacks it");
        return true;
    }
    return false;
}

static bool invariant_lines(struct text *t, const char *name)
{
    for (int i = 0; i < INVARIANTS; i++) {
        if (!same(invariant_table[i].name, name))
            continue;
        problem_labelled(t, "kind", rule_kind_title((uint32_t)i));
        problem_labelled(t, "holds when", invariant_table[i].holds_when);
        problem_labelled(t, "but", invariant_table[i].not_promised);
        return true;
    }
    return false;
}

static void one(struct text *t, const struct word *w)
{
    text_style(t, STYLE_BOLD);
    text_add(t, w->name);
    text_style(t, STYLE_PLAIN);
    SAY(t, " ({}", word_group_title((enum word_group)w->group));
    text_add(t, w->built                  ? ")\n"
                : w->group == WORDS_VERBS ? "), a note: no fault can wait for it\n"
                                          : "), not in this version yet\n");
    problem_labelled(t, "syntax", w->syntax);
    bool told = w->group == WORDS_GATES        ? gate_lines(t, w->name)
                : w->group == WORDS_INVARIANTS ? invariant_lines(t, w->name)
                                               : false;
    if (!told)
        problem_labelled(t, "what", w->sentence);
    if (word_shows_example(w))
        problem_labelled(t, "example", w->example);
}

/* What --format takes: not words of the language. */
static void formats(struct text *t)
{
    text_style(t, STYLE_BOLD);
    text_add(t, "formats");
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
    for (int i = 0; i < FORMATS; i++) {
        SAY(t, "  {:<8}  {}\n", format_table[i].name, format_table[i].sentence);
    }
}

/* What searches look for by --reach: no words of the language either. */
static void situations(struct text *t)
{
    text_style(t, STYLE_BOLD);
    text_add(t, "situations");
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
    for (uint32_t i = 0; i < SITUATION_CELLS; i++) {
        if (!situation_is(i))
            continue;
        text_add(t, "  ");
        text_pad(t, situation_name(i), 46);
        SAY(t, "{}", situation_words(i));
        SAY(t, "[ (never: {})]\n", situation_never(i));
    }
}

static void add_rules(struct text *t, rule_set rules)
{
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (rules >> i & 1)
            SAY(t, "  {:<21}{}\n", invariant_table[i].name, invariant_table[i].holds_when);
}

static void split_brain(struct text *t)
{
    text_style(t, STYLE_BOLD);
    text_add(t, "split-brain");
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
    problem_labelled(t, "what", "the system itself has chosen two leaders, primaries or holders of one lock");
    problem_labelled(t, "needs", "the step `lead`, a lock, a queue or replicas");
    problem_labelled(t, "example", "fencepost fuzz FILE");
    text_add(t, "\nIt is found when one of these rules breaks:\n");
    add_rules(t, STRONG_RULES);
    text_add(
        t, "\nAn overlap is less: an old holder goes on after its time, which every lease allows. It is a warning:\n");
    add_rules(t, OVERLAP_RULES);
    text_add(t, "\n`--find split-brain` counts an overlap only if it does harm.\n"
                "`--find single-holder --find single-actor` finds any.\n");
    text_add(t, "\n`fencepost new heartbeat` prints a file to start from, as do `election`, `paxos` and `raft`.\n");
}

static bool term_named(struct text *t, const char *word)
{
    const struct other_term *term = other_term_find(word);
    if (term == NULL)
        return false;
    SAY(t, "{:shown}: {}\n", word, term->sentence);
    problem_labelled(t, "example", term->example);
    text_char(t, '\n');
    return true;
}

static void severities(struct text *t)
{
    text_add(t, "severities (`check` and `--find harm` fail on harm alone; your own rules are always harm)\n");
    for (uint32_t i = 0; i < INVARIANTS; i++) {
        const struct severity_row *row = &severity_table[i];
        SAY(t, "  {:<21}{}", invariant_table[i].name, severity_name[row->usual]);
        for (uint32_t k = 0; k < CIRCUMSTANCES; k++)
            if ((row->raised_by | row->excused_by) >> k & 1)
                SAY(t, "; [?harm with|excused by] \"{}\"", (row->raised_by >> k & 1) != 0, circumstance_table[k].name);
        text_char(t, '\n');
    }
    for (uint32_t k = 0; k < CIRCUMSTANCES; k++)
        SAY(t, "[?\n]\"{}\": {}.\n", k == 0, circumstance_table[k].name, circumstance_table[k].meaning);
}

/* The lines of a file with `runs`. Models do not have them. */
static void real_lines(struct text *t)
{
    text_style(t, STYLE_BOLD);
    text_add(t, "real programs");
    text_style(t, STYLE_PLAIN);
    text_add(t, " (`fencepost new real -- COMMAND` writes a file, and --real plays it)\n");
    for (const struct real_syntax *s = real_syntax; s->form != NULL; s++)
        SAY(t, "  {}\n      {}\n", s->form, s->sentence);
}

static void protocols(struct text *t)
{
    text_style(t, STYLE_BOLD);
    text_add(t, "protocols");
    text_style(t, STYLE_PLAIN);
    text_add(t, " (`fencepost list NAME` prints one)\n");
    for (uint32_t i = 0; i < protocol_files_n; i++) {
        struct diags d;
        char *summary = protocol_file_text(protocol_files[i].text, protocol_files[i].n, PROTOCOL_SUMMARY, &d);
        t->failed |= d.no_memory;
        text_add(t, summary == NULL ? "" : summary);
        free(summary);
    }
}

/* People copy it, so its lines do not wrap. */
static void add_file(struct text *t, const char *text)
{
    for (size_t n; *text != '\0'; text += n) {
        n = strcspn(text, "\n");
        n += text[n] == '\n';
        text_add(t, PASTED);
        text_bytes(t, text, n);
    }
}

static bool protocol_named(struct text *t, const char *word)
{
    for (uint32_t i = 0; i < protocol_files_n; i++)
        if (same(protocol_files[i].name, word)) {
            if (strstr(protocol_files[i].text, "\n# Agrees with: ") == NULL)
                add_file(t,
                         "# No test compares this protocol with the real system. It was only read from its sources.\n");
            add_file(t, protocol_files[i].text);
            return true;
        }
    return false;
}

/* Clients and products that people know, by the protocol that comes nearest. */
static const struct {
    const char *protocol, *names;
} clients[] = {
    {"redis-nx", "redis-py ioredis jedis lettuce valkey elasticache memcached"},
    {"redlock", "redsync node-redlock redlock-py"},
    {"zookeeper", "curator kazoo zk"},
    {"etcd", "jetcd etcdctl etcd3"},
    {"client-go", "kubernetes k8s controller-runtime kubebuilder leaderelection"},
    {"advisory", "postgres postgresql pg_advisory_lock pgbouncer with_advisory_lock"},
    {"dynamodb", "dynamo aws-lock-client"},
    {"shedlock", "quartz db-scheduler"},
    {"skip-locked", "pg-boss pgboss pgmq que good_job goodjob procrastinate delayed_job hangfire"},
    {"sqs", "bullmq bull pubsub servicebus service-bus beanstalkd rabbitmq"},
    {"sidekiq", "resque rq faktory"},
    {"celery", "kombu dramatiq"},
    {"graphile", "graphile-worker"},
    {"solid-queue", "solid_queue activejob"},
    {"kafka-group", "kafkajs librdkafka sarama spring-kafka"},
    {"sentinel", "redis-sentinel"},
    {"patroni", "spilo stolon"},
    {"raft", "mongodb mongo"},
    {"semi-sync", "mysql mariadb semisync orchestrator"},
    {"pair", "keepalived pacemaker repmgr vrrp"},
    {"managed", "rds multi-az aurora cloud-sql"},
};

static bool client_named(struct text *t, const char *word)
{
    for (size_t i = 0; i < sizeof clients / sizeof *clients; i++) {
        if (!word_among(word, clients[i].names))
            continue;
        SAY(t,
            PASTED "# There is no protocol of the name {:shown}. The nearest is {}: check where your client differs.\n",
            word, clients[i].protocol);
        return protocol_named(t, clients[i].protocol);
    }
    return false;
}

/* The nearest of all names of words and groups; NULL: none is near, or no memory to look. */
static const char *nearest(const char *word)
{
    uint32_t n, k = 0;
    const struct word *w = words_all(&n);
    const char **names = malloc((n + protocol_files_n + WORD_GROUPS + 5) * sizeof *names);
    if (names == NULL)
        return NULL;
    for (uint32_t i = 0; i < n; i++)
        names[k++] = w[i].name;
    for (int g = 0; g < WORD_GROUPS; g++)
        names[k++] = word_group_title((enum word_group)g);
    for (uint32_t i = 0; i < protocol_files_n; i++)
        names[k++] = protocol_files[i].name;
    names[k++] = "protocols";
    names[k++] = "split-brain";
    names[k++] = "formats";
    names[k++] = "situations";
    const char *near = nearest_word(word, strlen(word), names, k);
    free(names);
    return near;
}

static bool is_word_part(char c) { return (c >= 'a' && c <= 'z') || c == '-'; }

static bool mentions(const char *text, const char *word)
{
    for (const char *at = strstr(text, word); at != NULL && word[0] != '\0'; at = strstr(at + 1, word))
        if ((at == text || !is_word_part(at[-1])) && !is_word_part(at[strlen(word)]))
            return true;
    return false;
}

static bool by_name(const char *word, const struct word *w) { return same(word, w->name); }
static bool by_plural(const char *word, const struct word *w) { return is_plural_of(word, w->name); }
static bool by_syntax(const char *word, const struct word *w) { return mentions(w->syntax, word); }
static bool by_sentence(const char *word, const struct word *w) { return mentions(w->sentence, word); }

static bool all_named(struct text *t, const char *word, bool (*names)(const char *word, const struct word *w))
{
    uint32_t n;
    bool found = false;
    const struct word *w = words_all(&n);
    for (uint32_t i = 0; i < n; i++) {
        if (!names(word, &w[i]))
            continue;
        if (found)
            text_char(t, '\n');
        one(t, &w[i]);
        found = true;
    }
    return found;
}

/* The text in quotes on the first line of the file that begins with `head`, and its length. */
static const char *quoted_after(const char *text, const char *head, size_t *n)
{
    const char *at = strstr(text, head);
    at = at == NULL ? "" : at + strlen(head);
    *n = strcspn(at, "\"\n");
    return at;
}

static char small_letter(char c) { return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c; }
static bool is_letter(char c) { return small_letter(c) >= 'a' && small_letter(c) <= 'z'; }

/* Whether the n bytes hold the word or its plural, in small or capital letters. A hyphen separates words. */
static bool speaks_of(const char *text, size_t n, const char *word)
{
    for (size_t at = 0; at < n && word[0] != '\0'; at++) {
        size_t k = 0;
        if (at > 0 && is_letter(text[at - 1]))
            continue;
        while (at + k < n && word[k] != '\0' && small_letter(text[at + k]) == small_letter(word[k]))
            k++;
        size_t end = at + k + (at + k < n && text[at + k] == 's');
        if (word[k] == '\0' && (end == n || !is_letter(text[end])))
            return true;
    }
    return false;
}

/* The starters that have the word in their name; with `by_text`, also in their title or lesson. */
static bool starters_named(struct text *t, const char *word, bool by_text)
{
    bool found = false;
    for (uint32_t i = 0; i < starters_n; i++) {
        size_t title_n, lesson_n;
        const char *name = starters[i].name;
        const char *title = quoted_after(starters[i].text, "\nscenario \"", &title_n);
        const char *lesson = quoted_after(starters[i].text, "\n  lesson \"", &lesson_n);
        if (!speaks_of(name, strlen(name), word) &&
            !(by_text && (speaks_of(title, title_n, word) || speaks_of(lesson, lesson_n, word))))
            continue;
        text_add(t, t->n > 0 ? "\n" : "");
        text_style(t, STYLE_BOLD);
        text_add(t, name);
        text_style(t, STYLE_PLAIN);
        SAY(t, " (a starter: `fencepost new {}` prints it)\n  ", name);
        text_bytes(t, title, title_n);
        text_add(t, "\n  ");
        text_bytes(t, lesson, lesson_n);
        text_char(t, '\n');
        found = true;
    }
    return found;
}

/* A word of the language is followed only by the starters that are named after it. */
static bool words_and_starters(struct text *t, const char *word)
{
    bool exact = all_named(t, word, by_name) || all_named(t, word, by_plural);
    bool found = exact || all_named(t, word, by_syntax) || all_named(t, word, by_sentence);
    return starters_named(t, word, !exact) || found;
}

/* Whole groups come before single words, and a word before what it may be the plural of: `tables` is `table`, as long
 * as no group is called so. */
bool list_words(struct text *t, const char *word, const char **near)
{
    bool found = false;
    const bool is_term = word != NULL && !word_among(word, "split-brain two-leaders") && term_named(t, word);
    *near = NULL;
    for (int g = 0; g < WORD_GROUPS; g++) {
        if (group_is_empty((enum word_group)g) || (word != NULL && !names_group(word, (enum word_group)g)))
            continue;
        if (found)
            text_char(t, '\n');
        group(t, (enum word_group)g);
        found = true;
    }
    if (word == NULL || same(word, "protocols")) {
        text_add(t, found ? "\n" : "");
        protocols(t);
        found = true;
    }
    if (word == NULL || same(word, "formats") || same(word, "format")) {
        text_add(t, found ? "\n" : "");
        formats(t);
        found = true;
    }
    if (word != NULL && (same(word, "situations") || same(word, "situation"))) { /* hundreds: only to who asks */
        situations(t);
        found = true;
    }
    if (word != NULL && word_among(word, "split-brain two-leaders")) {
        split_brain(t);
        found = true;
    }
    if (word != NULL && word_among(word, "harm severity severities")) {
        severities(t);
        found = true;
    }
    if (word != NULL && word_among(word, "real runs prints means output env")) {
        real_lines(t);
        found = true;
    }
    for (uint32_t i = 0; i < cluster_files_n && word != NULL && word_among(word, "cluster clusters"); i++) {
        SAY(t, "[?\n]", i > 0);
        add_file(t, cluster_files[i].text);
        found = true;
    }
    if (word == NULL || found)
        return true;
    found = protocol_named(t, word) || client_named(t, word) || words_and_starters(t, word) || is_term;
    if (!found)
        *near = nearest(word);
    return found;
}

static void topics(struct text *t)
{
    static const char *const about[WORD_GROUPS] = {[WORDS_DECLARATIONS] = "the lines that make up a scenario",
                                                   [WORDS_LOCKS] = "kinds of lock, and the steps that use them",
                                                   [WORDS_STORES] = "key-value stores, reads and writes",
                                                   [WORDS_QUEUES] = "job queues, and the steps of their workers",
                                                   [WORDS_TABLES] = "SQL tables and transactions",
                                                   [WORDS_REPLICAS] = "primaries, standbys and failover",
                                                   [WORDS_STEPS] = "what else a program can do: wait, loop, branch",
                                                   [WORDS_ERRORS] = "how a step can fail",
                                                   [WORDS_FAULTS] = "pauses, crashes, lost messages and wrong clocks",
                                                   [WORDS_MAY] = "which faults a search may inject",
                                                   [WORDS_EXPECTATIONS] = "what you expect of a run",
                                                   [WORDS_VERBS] = "the events of a trace",
                                                   [WORDS_GATES] = "protections that a case can turn on or off",
                                                   [WORDS_INVARIANTS] = "what every run is checked for",
                                                   [WORDS_DEFAULTS] = "what holds unless the file says otherwise",
                                                   [WORDS_LIMITS] = "how large a run may get"};
    static const char *const others[][2] = {{"protocols", "models of real systems, such as Redis, etcd and SQS"},
                                            {"real", "the lines of a file that runs your own programs"},
                                            {"clusters", "real servers with replicas, for such a file"},
                                            {"harm", "which broken rules count as harm"},
                                            {"formats", "what --format can write"},
                                            {"situations", "what `fuzz --reach` can look for"},
                                            {"all", "every word of the language"}};
    text_add(t, "topics\n");
    for (int g = 0; g < WORD_GROUPS; g++)
        SAY(t, "  {:<14}{}\n", word_group_title((enum word_group)g), about[g]);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        SAY(t, "  {:<14}{}\n", others[i][0], others[i][1]);
    text_add(t, "\n`fencepost list TOPIC` shows a topic's words, and `fencepost list WORD` one word.\n");
}

/* `fencepost list wait for` needs no quotes. */
static bool pair_named(struct text *t, const char *first, const char *second)
{
    char name[64];
    return snprintf(name, sizeof name, "%s %s", first, second) < (int)sizeof name &&
           (all_named(t, name, by_name) || describe_cell_word(t, name) || describe_classic(t, name));
}

int command_list(const struct options *o)
{
    struct text t = front_report(1);
    int status = STATUS_GOOD;
    const char *near;
    if (o->n_operands == 0)
        topics(&t);
    for (uint32_t i = 0; i < o->n_operands; i++) {
        if (i + 1 < o->n_operands && pair_named(&t, o->operand[i], o->operand[i + 1])) {
            i++;
            continue;
        }
        /* A cell comes first, because list_words() also finds a word such as LOST in the titles of starters. */
        if (describe_cell_word(&t, o->operand[i]) ||
            list_words(&t, same(o->operand[i], "all") ? NULL : o->operand[i], &near) ||
            describe_classic(&t, o->operand[i]))
            continue;
        if (near != NULL)
            front_complain("unknown word '%s'; did you mean '%s'?", o->operand[i], near);
        else
            front_complain("unknown word '%s'; `fencepost list` shows the topics", o->operand[i]);
        status = STATUS_WRONG;
    }
    text_wrap(&t,
              front_columns(1) > 0 ? front_columns(1) : SIZE_MAX); /* in a pipe, a word keeps its one line for grep */
    status = front_worse(status, front_put(&t));
    text_free(&t);
    return status;
}
