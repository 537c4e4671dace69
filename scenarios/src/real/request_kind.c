/* SPDX-License-Identifier: MIT
 *
 * request_kind.c - classifies requests by their words (request.c), to tell which are of the same kind.
 *
 * Ids, tokens and times differ from run to run, so requests are compared without them. The *label* of "SET order:7
 * paid" is "SET order". The *shape* of an SQL statement is a hash of its words without literals and digits. All of this
 * is heuristic; no SQL is parsed.
 */
#include "scenarios/src/real/operations.h"

#include <string.h>
#include <strings.h>

/* How much of a word is the same in every run: "order" of "order:7", "task-meta" of "task-meta-af31". */
static size_t stable_length(const char *word)
{
    size_t stable = 0, n = 0;
    for (; is_letter(word[n]) || (word[n] != '\0' && strchr("_-:./{}", word[n]) != NULL); n++)
        if (is_letter(word[n]) && !is_letter(word[n + 1]) && !is_digit(word[n + 1]))
            stable = n + 1;
    return stable;
}

void request_label(const char *words, char label[REAL_LABEL_BYTES])
{
    while (*words != '\0' && stable_length(words) < 3) {
        words += strcspn(words, " ");
        words += *words == ' ';
    }
    size_t n = stable_length(words), second = words[n] == ' ' ? stable_length(words + n + 1) : 0;
    n += second > 0 ? 1 + second : 0;
    n = n < REAL_LABEL_BYTES ? n : REAL_LABEL_BYTES - 1;
    memcpy(label, words, n);
    label[n] = '\0';
}

/* The words of an unknown protocol say little, so there the size counts too. */
uint64_t request_kind(const struct real_run *run, const struct real_event *e)
{
    char label[REAL_LABEL_BYTES];
    request_label(real_text(run, e), label);
    uint64_t size = e->protocol == PROTOCOL_OTHER ? e->size / 8 : 0;
    return hash_step(hash_text(label), size << 8 | e->kind);
}

bool real_begins_with(const char *request, const char *commands)
{
    for (size_t n; *commands != '\0'; commands += n + (commands[n] == '|')) {
        n = strcspn(commands, "|");
        if (strncasecmp(request, commands, n) == 0 && strchr(" ;", request[n]) != NULL)
            return true;
    }
    return false;
}

static bool all_begin_with(const char *pipeline, const char *commands)
{
    for (const char *at = pipeline; *at != '\0'; at += strspn(at, "; ")) {
        if (!real_begins_with(at, commands))
            return false;
        at += strcspn(at, ";");
    }
    return true;
}

bool request_is_handshake(const struct real_run *run, const struct real_event *e)
{
    if (e->protocol == PROTOCOL_OTHER)
        return real_text(run, e)[0] == '\0';
    return all_begin_with(real_text(run, e), e->protocol == PROTOCOL_REDIS
                                                 ? "HELLO|AUTH|SELECT|INFO|COMMAND|QUIT|CLIENT SETINFO|CLIENT SETNAME"
                                                 : "NEGOTIATE|CONNECT|SYNC|TERMINATE");
}

bool request_only_reads(const struct real_run *run, const struct real_event *e)
{
    return e->protocol == PROTOCOL_REDIS && all_begin_with(real_text(run, e), redis_reads);
}

/* --- SQL ----------------------------------------------------------------------------------------------------- */

static size_t name_length(const char *text)
{
    size_t n = 0;
    while (is_letter(text[n]) || is_digit(text[n]) || text[n] == '_' || text[n] == '.')
        n++;
    return n;
}

/* Reads the next name or sign that is no part of a literal, and returns the rest. At the end, `word` is empty. */
static const char *next_sql_word(const char *at, char word[REAL_NAME_BYTES])
{
    for (;;) {
        at += strspn(at, " ,");
        size_t n = name_length(at) > 0 ? name_length(at) : *at != '\0';
        memset(word, 0, REAL_NAME_BYTES);
        memcpy(word, at, n < REAL_NAME_BYTES ? n : REAL_NAME_BYTES - 1);
        if (*at == '\'' || strcmp(word, "BIND") == 0) {
            n += strcspn(at + n, *at == '\'' ? "'" : ";");
            n += at[n] != '\0';
        } else if (!is_digit(*at) && *at != ';' && !real_begins_with(word, "TRUE|FALSE|NULL")) {
            return at + n;
        }
        at += n;
    }
}

/* Generated names, such as those of savepoints, differ in their digits. */
static uint64_t add_without_digits(uint64_t hash, const char *text)
{
    for (; *text != '\0'; text++)
        hash = is_digit(*text) ? hash : hash_step(hash, (unsigned char)*text);
    return hash;
}

uint64_t sql_shape(const char *words)
{
    char word[REAL_NAME_BYTES];
    uint64_t shape = REAL_SENDS;
    for (const char *at = next_sql_word(words, word); word[0] != '\0'; at = next_sql_word(at, word))
        shape = add_without_digits(shape, word);
    return shape;
}

uint64_t request_shape(const struct real_run *run, const struct real_event *e)
{
    if (e->kind != REAL_SENDS)
        return add_without_digits(e->kind, real_text(run, e));
    return e->protocol == PROTOCOL_POSTGRES ? sql_shape(real_statement(run, e)) : request_kind(run, e);
}
