/* SPDX-License-Identifier: MIT
 *
 * real_doubts.c - sanity checks on a run of real programs, so that a broken set-up does not pass as harmless.
 *
 * A program that never got to its work breaks no rule. So each find_ function looks for one symptom, such as a missing
 * command or a text that nobody printed, and reports it as the verdict's problem. real_complain() keeps the first of
 * the worst problems, so the order of the checks in real_find_doubts() decides which message the user sees.
 */
#include "scenarios/src/real/real_part.h"

#include <stdio.h>
#include <string.h>

/* A node that fails after it has begun its work may have meant to. A node that fails before that is broken. */
static void find_failed_start(struct judging *j)
{
    enum { CANNOT_EXECUTE = 126, NOT_FOUND = 127 };
    uint32_t working = 0;
    bool is_faulty = false;
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        is_faulty |= e->kind == REAL_FAULT_BEGINS;
        if ((e->kind == REAL_SENDS && real_is_worker(j->plan, e->node)) || real_is_judged(j->plan, j->run, e))
            working |= 1U << e->node;
        if (e->kind != REAL_EXITS || e->number == 0)
            continue;
        bool is_missing = e->number == CANNOT_EXECUTE || e->number == NOT_FOUND;
        if (e->node == j->plan->n_nodes)
            real_complain(&j->verdict->problem, is_faulty && !is_missing ? TROUBLE_UNDECIDED : TROUBLE_PROGRAM, e->node,
                          "the command of `output` failed with status %u", (unsigned)e->number);
        else if (is_missing || (!is_faulty && !(working >> e->node & 1)))
            real_complain(&j->verdict->problem, TROUBLE_PROGRAM, e->node, "%s failed at its start, with status %u",
                          real_node_name(j->plan, e->node), (unsigned)e->number);
    }
}

/* In a pipeline or a list, a missing command does not set the exit status. Only the shell's message tells of it. */
static void find_missing_command(struct judging *j)
{
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        const char *line = e->kind == REAL_PRINTS ? real_text(j->run, e) : "";
        if (strncmp(line, "sh: ", strlen("sh: ")) == 0 && strstr(line, " not found") != NULL)
            real_complain(&j->verdict->problem, TROUBLE_PROGRAM, e->node, "a command of %s was not found",
                          e->node == j->plan->n_nodes ? "`output`" : real_node_name(j->plan, e->node));
    }
}

/* One node may give up on purpose, such as the one that does not get the lock. If all do, no work was tested. */
static void find_failure_of_all(struct judging *j)
{
    uint32_t failed = 0, workers = real_workers(j->plan);
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++)
        if (e->kind == REAL_EXITS || e->kind == REAL_STARTS)
            failed = (failed & ~(1U << e->node)) | (uint32_t)(e->kind == REAL_EXITS && e->number != 0) << e->node;
    if (workers != 0 && (failed & workers) == workers && j->verdict->problem.trouble == TROUBLE_NONE)
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, lowest_bit(workers),
                      "every node ended with an error, without any fault");
}

/* The members of a cluster talk to each other even if nobody uses it. */
static bool is_client(const struct real_plan *plan, uint32_t node)
{
    return node < plan->n_nodes && !plan->node[node].is_member;
}

static void find_idle_clusters(struct judging *j)
{
    uint32_t promoted = 0, asked = 0;
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        promoted |= (uint32_t)(e->kind == REAL_PROMOTED) << e->node;
        asked |= (uint32_t)(e->kind == REAL_SENDS && is_client(j->plan, e->node)) << e->to;
    }
    for (const struct real_cluster *c = j->plan->cluster; c < j->plan->cluster + j->plan->n_clusters; c++)
        if ((promoted & c->replicas) == 0)
            real_complain(&j->verdict->problem, TROUBLE_PROGRAM, lowest_bit(c->replicas),
                          "%s never had a primary, without any fault: no log had the text \"%s\"", c->name, c->primary);
        else if ((asked & c->replicas) == 0)
            real_complain(&j->verdict->problem, TROUBLE_PROGRAM, lowest_bit(real_workers(j->plan)),
                          "no node sent a request to %s, without any fault, so there is nothing to judge", c->name);
}

/* A text that the rules need but that nobody printed, or NULL. A node may lead to the end, and never be refused, so
 * those lines are exempt. */
static const char *unprinted_text(const struct judging *j)
{
    uint32_t meanings = 1U << MEANS_NOT_HOLDING | 1U << MEANS_REFUSED, promoted = 0;
    bool is_counted = false;
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        const char *key;
        meanings |= 1U << real_meaning_of(j->plan, j->run, e, &key);
        is_counted |= real_is_counted(j->plan, j->run, e);
        promoted |= (uint32_t)(e->kind == REAL_PROMOTED) << e->node;
    }
    for (uint32_t i = 0; i < j->plan->n_clusters; i++)
        if ((promoted & j->plan->cluster[i].replicas) == 0)
            return j->plan->cluster[i].primary;
    for (uint32_t i = 0; i < j->plan->rules->n_lines; i++)
        if (!(meanings >> j->plan->rules->line[i].meaning & 1) ||
            (j->plan->rules->line[i].meaning == MEANS_PROGRESS && !(j->printed >> i & 1)))
            return j->plan->rules->line[i].text;
    return is_counted ? NULL : real_counted_text(j->plan);
}

/* The node whose output may explain a missing text: a node that failed, or else one that printed only other things. */
static uint32_t find_suspect(const struct judging *j)
{
    uint32_t printed = 0, judged = 0;
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        if (e->kind == REAL_EXITS && e->number != 0)
            return e->node;
        printed |= (uint32_t)(e->kind == REAL_PRINTS && real_is_worker(j->plan, e->node)) << e->node;
        judged |= (uint32_t)real_is_judged(j->plan, j->run, e) << e->node;
    }
    return printed == 0 ? NONE32 : lowest_bit((printed & ~judged) != 0 ? printed & ~judged : printed);
}

uint32_t real_printing_server(const struct real_plan *plan, const struct real_run *run, const char *text)
{
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++)
        if (e->kind == REAL_PRINTS && plan->servers >> e->node & 1 && is_client(plan, e->node) &&
            strstr(real_text(run, e), text) != NULL)
            return e->node;
    return NONE32;
}

static void find_printing_server(struct judging *j, const char *text)
{
    const uint32_t server = real_printing_server(j->plan, j->run, text);
    if (server != NONE32)
        real_complain(&j->verdict->problem, TROUBLE_PROGRAM, NONE32,
                      "no node printed \"%.100s\". The server %s did, but only the lines of nodes are judged; "
                      "declare it with `node`, and end the run with a line such as `until 1m`",
                      text, real_node_name(j->plan, server));
}

void real_find_uncounted_line(struct judging *j, const char *text, enum real_trouble trouble)
{
    const struct real_line *longer = real_longer_line(j->plan, j->run, text);
    if (longer != NULL)
        real_complain(&j->verdict->problem, trouble, NONE32,
                      "each printed \"%.100s\" counted for \"%.100s\" (line %u) instead; " REAL_LONGER_ADVICE, text,
                      longer->text, (unsigned)longer->line);
    const struct real_event *indented = real_indented_line(j->plan, j->run, text);
    if (indented != NULL)
        real_complain(&j->verdict->problem, trouble, indented->node,
                      "%s printed \"%.100s\" only in an indented line; " REAL_INDENT_ADVICE,
                      real_node_name(j->plan, indented->node), text);
}

static void find_idle_run(struct judging *j)
{
    if (j->run->unfinished != 0 && !j->plan->until_is_given)
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, lowest_bit(j->run->unfinished),
                      "%s had not ended after 5m, without any fault; if it is meant to run on, add a line such as "
                      "`until 2m`",
                      real_node_name(j->plan, lowest_bit(j->run->unfinished)));
    if (j->verdict->unprinted != NULL && j->verdict->problem.trouble == TROUBLE_NONE)
        real_find_uncounted_line(j, j->verdict->unprinted, TROUBLE_PROGRAM);
    if (j->verdict->unprinted != NULL && j->verdict->problem.trouble == TROUBLE_NONE)
        find_printing_server(j, j->verdict->unprinted);
    if (j->verdict->unprinted != NULL && j->verdict->problem.trouble == TROUBLE_NONE)
        real_complain(&j->verdict->problem, TROUBLE_PROGRAM, find_suspect(j),
                      "no node printed \"%.100s\"%s, without any fault, so there is nothing to judge",
                      j->verdict->unprinted, j->run->unfinished != 0 ? " before `until`" : "");
}

/* Whether the key contains the wall time of its event, as Unix seconds or as HH:MM:SS. */
static bool has_time(const char *key, ns at)
{
    char number[24], clock[24];
    int64_t now = REAL_EPOCH + at / NS_PER_S;
    (void)snprintf(number, sizeof number, "%lld", (long long)now);
    (void)snprintf(clock, sizeof clock, "%02d:%02d:%02d", (int)(now / 3600 % 24), (int)(now / 60 % 60),
                   (int)(now % 60));
    return strstr(key, number) != NULL || strstr(key, clock) != NULL;
}

static void complain_of_write_line(struct judging *j, const struct real_line *line, const struct real_event *e,
                                   const struct real_write_line *write)
{
    const char *node = real_node_name(j->plan, e->node), *text = real_text(j->run, e), *field = write->bad_field;
    if (strlen(write->key) + 1 == sizeof write->key)
        real_complain(&j->verdict->problem, TROUBLE_PROGRAM, NONE32,
                      "line %u needs a key of at most %d bytes, but %s printed a longer one: %.100s ...",
                      (unsigned)line->line, REAL_TEXT_BYTES - 1, node, text);
    else if (field != NULL)
        real_complain(&j->verdict->problem, TROUBLE_PROGRAM, NONE32,
                      "line %u needs one %s in the field \"%.60s\", but %s printed: %.300s", (unsigned)line->line,
                      field == line->token_field ? "whole number" : "word, or one text in quotes,", field, node, text);
    else
        real_complain(
            &j->verdict->problem, TROUBLE_PROGRAM, NONE32,
            "line %u needs a token, which is a whole number, right after its text%s, but %s printed: %.200s%s",
            (unsigned)line->line, line->is_per_key && line->n_key_fields == 0 ? ", and then the key" : "", node, text,
            strpbrk(text, "={") == NULL ? "" : ". If the token is in a field, add `token field \"NAME\"`");
}

/* A logger's timestamp in the key would make every effect or lock look new. A job's own id may have a time in it. */
static void find_bad_keys(struct judging *j)
{
    struct arena arena = {0};
    struct interner jobs = {0};
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        const char *key, *node = real_node_name(j->plan, e->node);
        const struct real_line *line = real_line_of(j->plan, j->run, e, &key);
        if (line == NULL)
            continue;
        struct real_write_line write;
        if (real_has_token(line)) {
            if (!real_read_write_line(line, real_text(j->run, e), key, &write))
                complain_of_write_line(j, line, e, &write);
            key = line->n_key_fields == 0 ? write.key : "";
        }
        const char *what = line->is_per_key ? "lock" : "effect";
        if (line->meaning == MEANS_JOB)
            (void)intern(&arena, &jobs, key, strlen(key));
        if ((line->meaning == MEANS_EFFECT || line->is_per_key) && has_time(key, e->at) &&
            interner_find(&jobs, key, strlen(key)) == UINT32_MAX)
            real_complain(&j->verdict->problem, TROUBLE_PROGRAM, NONE32,
                          "the rest of a line is the key of its %s, but %s printed the time there, so no %s "
                          "could ever be seen twice; end the line with the key: %.200s",
                          what, node, what, real_text(j->run, e));
        if (line->meaning == MEANS_LEADING && real_term_of(key) < 0)
            real_complain(&j->verdict->problem, TROUBLE_PROGRAM, NONE32,
                          "line %u needs the number of a term after its text, but %s printed: %.200s",
                          (unsigned)line->line, node, real_text(j->run, e));
    }
    if (arena.failed)
        real_complain(&j->verdict->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    arena_free(&arena);
}

/* A server that had ended by itself before any fault is meant to end. */
static bool find_dead_server(struct judging *j)
{
    uint32_t faults = 0, short_lived = 0, restarted = 0, ended = 0;
    for (const struct real_event *e = j->run->events; e < j->run->events + j->run->n_events; e++) {
        const uint32_t server = j->plan->servers & 1U << e->node;
        faults += e->kind == REAL_FAULT_BEGINS;
        if (e->kind == REAL_STARTS && faults > 0) {
            restarted |= server;
            ended &= ~server;
        } else if (e->kind == REAL_EXITS && faults > 0) {
            ended |= server & restarted & ~short_lived;
        } else if (e->kind == REAL_EXITS) {
            short_lived |= server;
        }
    }
    if (ended != 0)
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, lowest_bit(ended),
                      "the server %s did not come back after its restart", real_node_name(j->plan, lowest_bit(ended)));
    return ended != 0;
}

bool real_find_doubts(struct judging *j)
{
    j->verdict->unprinted = unprinted_text(j);
    find_bad_keys(j);
    if (j->run->lacks_traffic && (j->plan->records_writes || j->plan->n_clusters > 0))
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      "the nodes and their servers sent more than a run can keep, so some writes were not seen");
    if (!j->run->is_whole)
        return false;
    const bool lacks_server = find_dead_server(j);
    find_failed_start(j);
    if (j->verdict->problem.trouble == TROUBLE_NONE)
        find_missing_command(j);
    if (j->run->injected == 0) {
        find_idle_clusters(j);
        find_idle_run(j);
        find_failure_of_all(j);
    }
    return !lacks_server && j->verdict->problem.trouble < TROUBLE_PROGRAM;
}
