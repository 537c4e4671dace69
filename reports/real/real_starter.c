/* SPDX-License-Identifier: MIT
 *
 * real_starter.c - `fencepost new real -- python3 worker.py`: a first file for a program.
 *
 * It starts nothing. It reads the script that the command names, and guesses the server and what harm is.
 *
 * The guesses are substring searches that work across languages. The first that applies gives the rule:
 *
 *     the programs look like peers of an election   line "won term" means leading in term
 *     it prints "leading" and "not leading"         line "leading" means holding
 *     it prints "claimed job=7 token=2"             means claim, means write, and require rule no-zombie-write
 *     it prints "wrote with token"                  line "wrote with token" means write
 *     it adds a number to a key or column           at end: expect output ... >= 10 * (count prints "done")
 *     otherwise                                     line "done" means effect
 *
 * A wrong guess is acceptable, because the file asks the user to check it. A list such as "a|b" holds alternatives for
 * real_shows() (real_part.h). The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/real/real_part.h"
#include "scenarios/src/files/encoding.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { SCRIPT_BYTES = 1 << 20 };

/* Reads the last word of the command that names a text file, and sets *name to it. Lines that begin with # or / are
 * dropped as comments. */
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

/* Finds the next call whose first argument is a string literal, or a Python f-string. *literal gets its text up to
 * the first placeholder or escape. Returns the position after that text, or NULL. */
static const char *find_call(const char *script, const char *call, struct text *literal)
{
    for (const char *at = script; (at = strstr(at, call)) != NULL;) {
        at += strlen(call);
        at += *at == 'f';
        if (!is_quote(*at))
            continue;
        /* Skip a leading placeholder, such as the node's name in "{me} won". */
        const char *space = at + 1 + strcspn(at + 1, " \"'`\n");
        if (*space == ' ' && strchr("{$%#", at[1]) != NULL)
            at = space;
        size_t n = strcspn(at + 1, "\"'`{$%#\\\r\n");
        if (n == 0 || at[1] == ' ')
            continue;
        text_clear(literal);
        text_bytes(literal, at + 1, n - (at[n] == ' '));
        return at + 1 + n;
    }
    return NULL;
}

/* Finds the first printed literal that contains one of the clues and none of the exceptions. If `clues` is NULL, any
 * literal will do. */
static bool find_print(const char *script, const char *clues, const char *exceptions, struct text *found)
{
    static const char *const calls[] = {"print(",          "console.log(",     "puts ",        "puts(",
                                        "rintln(",         "rintf(",           "rintln!(",     "WriteLine(",
                                        "echo ",           "log.info(",        "logger.info(", "logging.info(",
                                        "logger.warning(", "logging.warning(", "log.Info(",    "info!("};
    const char *first = NULL;
    struct text literal = {0};
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++)
        for (const char *rest = script; (rest = find_call(rest, calls[i], &literal)) != NULL;) {
            if ((first != NULL && rest > first) || real_shows(text_c(&literal), exceptions) ||
                (clues != NULL && !real_shows(text_c(&literal), clues)))
                continue;
            first = rest;
            text_clear(found);
            text_add(found, text_c(&literal));
        }
    text_done(found, &literal);
    return first != NULL;
}

/* Appends to `step` the digits after the first + in the rest of this line. */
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

static bool ends_with_token(struct text *printed)
{
    const char *word = strrchr(text_c(printed), ' ');
    return word != NULL && real_shows(word, "token|fence|epoch");
}

/* Guesses the printed text that reports finished work. A text that reports an error is never chosen. */
static bool find_effect(const char *script, struct text *printed)
{
    static const char troubles[] = "error|fail|exception|warn|cannot|could not|couldn|unable|retry|timeout|timed out|"
                                   "refused|reject|lost|usage|stale|fenced o|expired|skip";
    static const char results[] = "wrote|written|complet|finish|done|processed|committed|saved|sent|charged|paid";
    return find_print(script, strstr(script, "not lead") != NULL ? "lead" : results, troubles, printed) ||
           find_print(script, NULL, troubles, printed);
}

/* The first of these names that the script prints as a field, or NULL. */
static const char *find_field(const char *script, const char *const *names)
{
    for (; *names != NULL; names++)
        for (const char *at = script; (at = strstr(at, *names)) != NULL; at++)
            if (at > script && (at[-1] == ' ' || is_quote(at[-1])) && at[strlen(*names)] == '=')
                return *names;
    return NULL;
}

/* Leaves "claimed" of "claimed job=". */
static struct text before_fields(struct text *printed)
{
    const char *text = text_c(printed);
    struct text words = {0};
    size_t n = strcspn(text, "=");
    for (const bool has_field = text[n] == '='; has_field && n > 0 && text[n] != ' ';)
        n--;
    text_bytes(&words, text, n > 0 ? n : strlen(text));
    return words;
}

/* The lines of a program that prints its tokens, and false for any other. Only a job queue gets no-zombie-write,
 * because a store that only compares the tokens of a lease rightly accepts an old one until it has seen a newer. */
static bool add_token_rules(struct text *t, const char *script, struct text *printed)
{
    static const char *const tokens[] = {"token", "fence", "epoch", NULL};
    static const char *const jobs[] = {"job", "job_id", "task", "task_id", NULL};
    const char *token = find_field(script, tokens), *job = find_field(script, jobs);
    const bool is_queue = real_shows(script, "job|task");
    struct text claim = {0};
    const bool has_claim = find_print(script, "claimed|acquired|got ", "fail|not |error", &claim) &&
                           strcmp(text_c(&claim), text_c(printed)) != 0;
    const bool has_fields = has_claim && token != NULL && job != NULL;
    const bool has_token = has_fields || ends_with_token(printed);
    const bool declares_claim = has_fields || (has_token && has_claim && ends_with_token(&claim));
    if (has_fields) {
        struct text fields = PHRASE("token field {:quoted} per key field {:quoted}", token, job);
        SAY(t, "line {:quoted} means claim {}\n", before_fields(&claim), &fields);
        SAY(t, "line {:quoted} means write {}\n", before_fields(printed), &fields);
        text_done(t, &fields);
    } else if (has_token) {
        SAY(t, "[?line {:quoted} means claim[? per key]\n]", declares_claim, &claim, is_queue);
        SAY(t, "line {:quoted} means write[? per key|  # add `per key` if the name of a job follows the token]\n",
            printed, declares_claim && is_queue);
    }
    if (has_token && is_queue && declares_claim)
        text_add(t, "require rule no-zombie-write  # an old owner must not finish a job that was claimed again\n");
    else if (has_token && is_queue)
        text_add(t, "# An old owner must not finish a job that was claimed again. To require that, print each\n"
                    "# claim with its token and then its job, and add:\n"
                    "#   line \"claimed with token\" means claim per key\n"
                    "#   require rule no-zombie-write\n");
    text_done(t, &claim);
    return has_token;
}

static void add_rule(struct text *t, const char *script, const char *name)
{
    struct text printed = PHRASE("done"), reader = {0}, step = {0};
    if (!request_contains(script, "sqlite"))
        step = find_counter(script, &reader);
    bool is_guessed = find_effect(script, &printed);
    struct text opposite = PHRASE("not {}", &printed);
    if (is_guessed)
        SAY(t, "# What harm is. This is a guess from the text of {:shown}: check it.\n", name);
    else
        text_add(t, "# What harm is. Have your program print this text, or write another rule.\n");
    if (strstr(script, text_c(&opposite)) != NULL)
        SAY(t, "line {:quoted} means holding\nline {:quoted} means not holding\n", &printed, &opposite);
    else if (!add_token_rules(t, script, &printed))
        SAY(t,
            "[?at end: expect output {:quoted} >= {} * (count prints {:quoted})|line {:quoted} means effect  # the "
            "same "
            "line must never be printed twice]\n",
            step.n > 0, &reader, &step, &printed, &printed);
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

/* Names such as "n1", "n2" and "n3" in the script, or else those three. */
static struct text find_peers(const char *script, const char *separator)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz";
    struct text names = {0};
    for (const char *at = script; *at != '\0'; at++) {
        char name[REAL_NAME_BYTES];
        const size_t n = is_quote(*at) ? 1 + strspn(at + 1, letters) : 0;
        uint32_t count = 0;
        if (n < 2 || n + 2 > sizeof name || (at[n] != '0' && at[n] != '1'))
            continue;
        for ((void)append_text(name, n + 2, 0, at); name[n] <= '9' && strstr(script, name) != NULL; name[n]++)
            SAY(&names, "{}{}", count++ > 0 ? separator : "", (const char *)name + 1);
        if (count > 1)
            return names;
        text_clear(&names);
    }
    SAY(&names, "n1{}n2{}n3", separator, separator);
    return names;
}

static void add_peers(struct text *t, struct text *command, const char *script)
{
    static const char wins[] = "lead|won|elected|coordinator|primary";
    static const char losses[] = "not |no longer|down|lost|resign|follow";
    struct text won = PHRASE("won term"), lost = PHRASE("not leading");
    const bool has_terms = find_print(
        script, "won term|won epoch|leader in term|leader for term|leader of term|elected in term", losses, &won);
    const bool is_guessed = has_terms || find_print(script, wins, losses, &won);
    SAY(t,
        "# Nodes reach each other by name, over TCP. Each finds its own name in $NAME, and may keep files in $HOME.\n"
        "node {} runs {:quoted}\nenv PEERS {:quoted}\nuntil 30s  # peers never end by themselves\n\n"
        "# What harm is. [?This is a guess from your script: check it|Have the winner print this text, and then its "
        "term].\n",
        find_peers(script, " "), command, find_peers(script, ","), is_guessed);
    if (real_shows(text_c(&won), "term|epoch")) {
        SAY(t, "line {:quoted} means leading in term\n", &won);
    } else {
        (void)find_print(script, losses, "", &lost);
        SAY(t, "line {:quoted} means holding unless paused\nline {:quoted} means not holding\n", &won, &lost);
    }
    text_done(t, &won);
    text_done(t, &lost);
}

static const char postgres_clues[] = "postgres|psycopg|asyncpg|pg-boss|database_url|\"pg\"|'pg'";
static const char worker_clues[] = "sidekiq|celery|bullmq|pg-boss|dramatiq|rq worker|worker(";

/* Whether the programs talk to each other rather than to a database. A compiled program has no script, so the
 * command's words count too. */
static bool are_peers(struct text *command, const char *script)
{
    const bool listens = real_shows(script,
                                    "listen|create_server|createServer|start_server|ServerSocket|TCPServer|HTTPServer");
    if (mentions(command, script, "redis") || mentions(command, script, postgres_clues))
        return false;
    return (listens && real_shows(script, "peer|leader|vote|election")) ||
           (real_shows(text_c(command), "raft|paxos|bully|elect|peer") && !real_shows(text_c(command), "select|draft"));
}

static void add_clients(struct text *t, struct text *command, const char *script)
{
    const bool uses_postgres = mentions(command, script, postgres_clues);
    const bool uses_redis = request_contains(script, "redis") ||
                            (!uses_postgres && !mentions(command, script, "sqlite"));
    const bool is_worker = mentions(command, script, worker_clues);
    SAY(t,
        "# Nodes start in the folder of this file. They [?find the server as db, or as localhost|share its files].\n",
        uses_postgres || uses_redis);
    if (uses_postgres)
        SAY(t,
            "server db runs postgres[? with \"schema.sql\"|  # to create your tables first, add: with "
            "\"schema.sql\"]\n",
            exists("schema.sql"));
    if (uses_redis)
        SAY(t, "server [?cache|db] runs redis\n", uses_postgres);
    SAY(t,
        "node w1 w2 runs {:quoted}[? restart after 2s]\n[?until 1m  # for programs that never end by themselves\n]\n",
        command, is_worker,
        is_worker || real_shows(script, "while |while(|for (;;|for {|loop {|loop do|setInterval|forever"));
}

void real_starter(struct text *t, const char *const *words, uint32_t n_words, const char *output)
{
    const char *name = NULL;
    struct text command = {0}, script = read_script(words, n_words, &name);
    const char *source = text_c(&script);
    for (uint32_t i = 0; i < n_words; i++)
        SAY(&command, n_words == 1 ? "[? ]{}" : "[? ]{:shell}", i > 0, words[i]);
    const bool has_peers = are_peers(&command, source);
    if (name == NULL)
        front_complain(
            "note: the command names no script in this folder, so the server and the rule are only examples");
    SAY(t, "fencepost 2\nscenario {:quoted}\n\n", PHRASE("[?Peers that run|Two of] {}", has_peers, &command));
    SAY(t, "# Search for a fault that does harm:  fencepost check --real {:shell}\n", output == NULL ? "FILE" : output);
    if (has_peers) {
        add_peers(t, &command, source);
    } else {
        add_clients(t, &command, source);
        add_rule(t, source, name);
    }
    text_add(t, "\n# The kinds of rule:\n"
                "#   at end: expect output \"redis-cli -h db get balance\" >= 10 * (count prints \"deposited\")\n"
                "#   line \"charged\" means effect         no key is charged twice; the rest of the line is the key\n"
                "#   line \"queued\" means job             each key that is queued has its effect by the end\n"
                "#   line \"leading\" means holding        no two nodes hold at once\n"
                "#   line \"not leading\" means not holding\n"
                "#   line \"wrote with token\" means write   no write with an old token commits\n"
                "#   line \"got token\" means claim        the writes with this token come later\n"
                "#   line \"refused token\" means refused  the store has refused a write\n"
                "#   line \"tick\" means progress          it keeps being printed once the faults are over\n"
                "# `fencepost list real` has more, such as `effect at least once` and `holding per key`.\n");
    if (strstr(text_c(t), "\nuntil ") == NULL)
        text_add(t, "# If your program never ends, say when the run does:\n#   until 2m\n");
    text_done(t, &command);
    text_done(t, &script);
}
