/* SPDX-License-Identifier: MIT
 *
 * real_starter.c - `fencepost new real -- python3 worker.py`: a first file for a program.
 *
 * It starts nothing. It reads the script that the command names, and guesses the server and what harm is.
 */
#include "reports/real/real_part.h"
#include "scenarios/runner/encoding.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { SCRIPT_BYTES = 1 << 20 };

/* The script of a command, without lines that are comments. */
static struct text read_script(const char *const *words, uint32_t n_words, const char **name)
{
    struct text script = {0};
    for (uint32_t i = n_words; i-- > 0 && script.n == 0;) {
        char *bytes = NULL;
        size_t n = 0;
        int error;
        if (words[i][0] != '-' && file_read_most(words[i], SCRIPT_BYTES, &bytes, &n, &error) == FILE_OK &&
            memchr(bytes, '\0', n) == NULL)
            *name = words[i];
        for (size_t at = 0, end; *name != NULL && at < n; at = end) {
            for (end = at; end < n && bytes[end++] != '\n';)
                continue;
            if (bytes[at] != '#' && bytes[at] != '/')
                text_bytes(&script, bytes + at, end - at);
        }
        free(bytes);
    }
    return script;
}

static bool is_quote(char c) { return c == '"' || c == '\'' || c == '`'; }

/* Finds a call whose first argument is a text. Returns what follows the fixed part of that text, or NULL. */
static const char *find_call(const char *script, const char *call, struct text *literal)
{
    for (const char *at = script; (at = strstr(at, call)) != NULL;) {
        at += strlen(call);
        at += *at == 'f';
        size_t n = is_quote(*at) ? strcspn(at + 1, "\"'`{$%#\\\r\n") : 0;
        if (n == 0 || at[1] == ' ')
            continue;
        text_clear(literal);
        text_bytes(literal, at + 1, n - (at[n] == ' '));
        return at + 1 + n;
    }
    return NULL;
}

static const char *first_print(const char *script, struct text *literal)
{
    static const char *const calls[] = {"print(", "console.log(", "puts ", "puts(", "rintln(", "rintf(", "echo "};
    const char *first = NULL, *first_call = NULL;
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++) {
        const char *rest = find_call(script, calls[i], literal);
        if (rest != NULL && (first == NULL || rest < first)) {
            first = rest;
            first_call = calls[i];
        }
    }
    return first == NULL ? NULL : find_call(script, first_call, literal);
}

/* The number that is added in the rest of this line. */
static void add_step(struct text *step, const char *rest)
{
    const char *plus = rest + strcspn(rest, "+\n");
    plus += *plus == '+' ? 1 + strspn(plus + 1, " ") : 0;
    text_bytes(step, plus, strspn(plus, "0123456789"));
}

/* `r.set("balance", n + 10)` or `UPDATE account SET balance = %s", n + 10` gives "10", and a command that reads it. */
static struct text find_counter(const char *script, struct text *command)
{
    struct text step = {0}, key = {0};
    char table[64], column[64];
    for (const char *rest = script; step.n == 0 && (rest = find_call(rest, ".set(", &key)) != NULL;)
        add_step(&step, is_quote(*rest) ? rest : "");
    SAY(command, "[?redis-cli -h db get {:shell}]", step.n > 0, key);
    for (const char *at = script; step.n == 0 && *at != '\0'; at++) {
        if (!is_quote(*at) || strncasecmp(at + 1, "update ", strlen("update ")) != 0 ||
            sscanf(at + 1, "%*s %63[A-Za-z0-9_] %*[SETset] %63[A-Za-z0-9_]", table, column) != 2)
            continue;
        add_step(&step, at);
        SAY(command, "[?psql -XAt -c 'select sum({}) from {}']", step.n > 0, (const char *)column, (const char *)table);
    }
    return step;
}

static void add_rule(struct text *t, const char *script, const char *name)
{
    struct text printed = PHRASE("done"), reader = {0}, step = find_counter(script, &reader);
    bool is_guessed = first_print(script, &printed) != NULL;
    struct text opposite = PHRASE("not {}", &printed);
    if (is_guessed)
        SAY(t, "# What harm is. This is a guess from the text of {:shown}: check it.\n", name);
    else
        text_add(t, "# What harm is. Have your program print this text, or write another rule.\n");
    if (strstr(script, text_c(&opposite)) != NULL)
        SAY(t, "line {:quoted} means holding\nline {:quoted} means not holding\n", &printed, &opposite);
    else if (step.n > 0)
        SAY(t, "at end: expect output {:quoted} >= {} * (count prints {:quoted})\n", &reader, &step, &printed);
    else
        SAY(t, "line {:quoted} means effect  # the same line must never be printed twice\n", &printed);
    text_done(t, &printed);
    text_done(t, &opposite);
    text_done(t, &reader);
    text_done(t, &step);
}

static bool exists(const char *path)
{
    struct files files = {0};
    bool found = files_add(&files, path) == FILE_OK;
    files_free(&files);
    return found;
}

static bool mentions(struct text *command, const char *script, const char *clues)
{
    return real_shows(script, clues) || real_shows(text_c(command), clues);
}

void real_starter(struct text *t, const char *const *words, uint32_t n_words, const char *output)
{
    const char *name = NULL;
    struct text command = {0}, script = read_script(words, n_words, &name);
    const char *source = text_c(&script);
    for (uint32_t i = 0; i < n_words; i++)
        SAY(&command, n_words == 1 ? "[? ]{}" : "[? ]{:shell}", i > 0, words[i]);
    bool uses_postgres = mentions(&command, source, "postgres|psycopg|asyncpg|pg-boss|database_url|\"pg\"|'pg'");
    bool runs_on = mentions(&command, source, "sidekiq|celery|bullmq|pg-boss|dramatiq|rq worker|worker(");
    if (name == NULL)
        front_complain(
            "note: the command names no script in this folder, so the server and the rule are only examples");
    SAY(t, "fencepost 2\nscenario {:quoted}\n\n", PHRASE("Two of {}", &command));
    SAY(t, "# Search for a fault that does harm:  fencepost check --real {:shell}\n", output == NULL ? "FILE" : output);
    text_add(t, "# Nodes start in the folder of this file. They find the server as db, or as localhost.\n");
    if (uses_postgres)
        SAY(t, "server db runs postgres[? with \"schema.sql\"]\n", exists("schema.sql"));
    if (!uses_postgres || request_contains(source, "redis"))
        SAY(t, "server [?cache|db] runs redis\n", uses_postgres);
    SAY(t, "node w1 w2 runs {:quoted}[? restart after 2s\nuntil 1m  # workers never end by themselves]\n\n", &command,
        runs_on);
    add_rule(t, source, name);
    text_add(t, "\n# The kinds of rule:\n"
                "#   at end: expect output \"redis-cli -h db get balance\" >= 10 * (count prints \"deposited\")\n"
                "#   line \"charged\" means effect         no key is charged twice; the rest of the line is the key\n"
                "#   line \"queued\" means job             each key that is queued has its effect by the end\n"
                "#   line \"leading\" means holding        no two nodes hold at once\n"
                "#   line \"not leading\" means not holding\n"
                "# If your program never ends, say when the run does:\n"
                "#   until 2m\n");
    text_done(t, &command);
    text_done(t, &script);
}
