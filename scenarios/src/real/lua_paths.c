/* SPDX-License-Identifier: MIT
 *
 * lua_paths.c - whether the answer of a Lua script tells that it has not written.
 *
 * Redis does not say what a script has changed, so a program's "refused" is all that is known. It is believed only if
 * the text of the script bears it out. The paths through its blocks are followed, whatever their conditions are:
 *
 *     if stale then return 0 end  SET  return 1               believed: each path with a write answers 1
 *     if ok then SET end  return ok                           believed: one condition decides on all writes
 *     if ok then SET end  SET  return ok                      not believed: no path is without a write
 *     if stale then return 0 end  SET  if done then return 0 end  SET  return 1      not believed: 0 follows a write
 */
#include "scenarios/src/real/operations.h"

#include <string.h>

enum { BLOCKS_MAX = 64, ANSWERS_MAX = 64 };

/* The kinds of path that can lead to a place in the script. */
enum : uint8_t { WITHOUT_WRITE = 1, WITH_WRITE = 2 };

struct lua_token {
    const char *text;
    size_t n;
};

struct block {
    uint8_t at_start, of_ended_branches;
    bool is_function, has_else;
    bool awaits_then;           /* of an `elseif` */
    bool returns, returns_name; /* `return` is the last statement of its block */
    uint64_t answer;            /* the hash of the tokens after `return` */
};

struct script_paths {
    const char *at, *end;
    uint8_t paths;
    struct block block[BLOCKS_MAX];
    uint32_t depth, functions; /* how many blocks are open, and how many of them are functions */
    uint32_t first_writes;     /* the writes that a path without one can reach */
    struct {
        uint64_t answer;
        uint8_t paths;
        bool is_name;
    } exit[ANSWERS_MAX];
    uint32_t n_exits;
    bool is_too_large;
};

static bool token_is(struct lua_token token, const char *words)
{
    char word[REAL_NAME_BYTES] = "";
    if (token.n > 0 && token.n < sizeof word)
        memcpy(word, token.text, token.n);
    return word[0] != '\0' && real_begins_with(word, words);
}

static bool continues_with(const struct script_paths *s, const char *text)
{
    return (size_t)(s->end - s->at) >= strlen(text) && memcmp(s->at, text, strlen(text)) == 0;
}

static void skip_past(struct script_paths *s, const char *closes)
{
    while (s->at < s->end && !continues_with(s, closes))
        s->at += *s->at == '\\' && s->end - s->at > 1 && (*closes == '"' || *closes == '\'') ? 2 : 1;
    s->at += s->at < s->end ? strlen(closes) : 0;
}

/* A word, a string with its quotes, or one other character. It is empty at the end. */
static struct lua_token next_token(struct script_paths *s)
{
    while (s->at < s->end && ((unsigned char)*s->at <= ' ' || *s->at == ';' || continues_with(s, "--")))
        if (*s->at == '-')
            skip_past(s, continues_with(s, "--[[") ? "]]" : "\n");
        else
            s->at++;
    const char *begins = s->at;
    while (s->at < s->end && (is_letter(*s->at) || is_digit(*s->at) || *s->at == '_'))
        s->at++;
    if (s->at == begins && continues_with(s, "[["))
        skip_past(s, "]]");
    else if (s->at == begins && s->at < s->end && strchr("\"'", *s->at++) != NULL)
        skip_past(s, *begins == '"' ? "\"" : "'");
    return (struct lua_token){begins, (size_t)(s->at - begins)};
}

static struct lua_token without_quotes(struct lua_token token)
{
    const bool is_string = token.n >= 2 && (token.text[0] == '"' || token.text[0] == '\'');
    return is_string ? (struct lua_token){token.text + 1, token.n - 2} : (struct lua_token){token.text, 0};
}

/* Reads ahead behind `redis.call`. A command such as SETNX is itself a check if the script uses its result. */
static bool call_writes(struct script_paths *s, bool is_result_used)
{
    const char *resume = s->at;
    (void)next_token(s);
    const struct lua_token command = without_quotes(next_token(s));
    bool has_condition = token_is(command, redis_counted_writes);
    for (int depth = 1; depth > 0 && s->at < s->end;) {
        const struct lua_token token = next_token(s);
        depth += token_is(token, "(") - token_is(token, ")");
        has_condition |= token_is(without_quotes(token), "NX|XX|GT|LT");
    }
    s->at = resume;
    return !token_is(command, redis_reads) && !token_is(command, redis_messages) && !(has_condition && is_result_used);
}

static void add_exit(struct script_paths *s, uint64_t answer, bool is_name)
{
    uint32_t i = 0;
    while (i < s->n_exits && s->exit[i].answer != answer)
        i++;
    s->is_too_large |= i == ANSWERS_MAX;
    if (s->paths == 0 || i == ANSWERS_MAX)
        return;
    s->n_exits += i == s->n_exits;
    s->exit[i].answer = answer;
    s->exit[i].paths |= s->paths;
    s->exit[i].is_name = is_name;
}

static void end_branch(struct script_paths *s, struct block *b)
{
    if ((b->returns && s->functions == 0) || b == s->block)
        add_exit(s, b->answer, b->returns_name);
    else
        b->of_ended_branches |= s->paths;
    s->paths = b->at_start;
    b->returns = b->returns_name = false;
    b->answer = 0;
}

/* A loop may have no round, and a function may never be called. So both are taken like an `if` without `else`. */
static void follow_keyword(struct script_paths *s, struct lua_token token)
{
    struct block *b = &s->block[s->depth];
    if (b->awaits_then && token_is(token, "then")) {
        b->awaits_then = false;
    } else if (token_is(token, "then|do|repeat|function")) {
        s->is_too_large |= s->depth + 1 == BLOCKS_MAX;
        s->depth += !s->is_too_large;
        s->block[s->depth] = (struct block){.at_start = s->paths, .is_function = token_is(token, "function")};
        s->functions += s->block[s->depth].is_function;
    } else if (token_is(token, "else")) {
        end_branch(s, b);
        b->has_else = true;
    } else if (token_is(token, "elseif")) {
        end_branch(s, b);
        b->awaits_then = true;
    } else if (token_is(token, "end|until")) {
        end_branch(s, b);
        s->paths = b->of_ended_branches | (b->has_else ? 0 : b->at_start);
        s->functions -= b->is_function;
        s->depth--;
    } else if (token_is(token, "return")) {
        b->returns = true;
    } else if (b->returns) {
        b->returns_name |= b->answer == 0 && is_letter(token.text[0]) && !token_is(token, "nil|false|true");
        b->answer = hash_step(b->answer, hash_bytes(token.text, token.n));
    }
}

static void follow_paths(struct script_paths *s)
{
    struct lua_token before[3] = {0}; /* as in `=`, `redis` and `.` */
    for (struct lua_token token; (token = next_token(s)).n > 0 && !s->is_too_large;) {
        if (s->depth == 0 && token_is(token, "end|until|else|elseif")) /* the end of a function of a library */
            break;
        if (token_is(token, "call|pcall") && token_is(before[2], ".") &&
            call_writes(s, token_is(before[0], "=|(|return|if|elseif|not|and|or")) && s->paths != 0) {
            s->first_writes += s->paths & WITHOUT_WRITE;
            s->paths = WITH_WRITE;
        } else if (token_is(token, "error|assert")) {
            add_exit(s, hash_bytes("error", strlen("error")), false);
        }
        follow_keyword(s, token);
        memmove(before, before + 1, 2 * sizeof *before);
        before[2] = token;
    }
    end_branch(s, s->block);
}

bool lua_may_write_and_refuse(const unsigned char *text, size_t n)
{
    struct script_paths s = {.at = (const char *)text, .end = (const char *)text + n, .paths = WITHOUT_WRITE};
    follow_paths(&s);
    uint32_t after_write = 0, without_write = 0;
    for (uint32_t i = 0; i < s.n_exits; i++) {
        const bool is_after_both = s.exit[i].paths == (WITH_WRITE | WITHOUT_WRITE);
        if (is_after_both && !(s.exit[i].is_name && s.first_writes == 1))
            return true;
        after_write += (s.exit[i].paths & WITH_WRITE) != 0;
        without_write += (s.exit[i].paths & WITHOUT_WRITE) != 0;
    }
    return s.is_too_large || after_write > 1 || without_write == 0;
}
