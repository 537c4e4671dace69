/* SPDX-License-Identifier: MIT
 *
 * write_lines.c - reads the token and the key of a printed line, and guesses the line of a claim that is not declared.
 *
 * Without named fields, the token follows the line's text, and the rest is the key: `saved token 7 job 42`. A named
 * *field* may stand anywhere in the line, in one of these forms: job=42, job="4 2", "job": 42, or job: 42.
 */
#include "scenarios/src/real/real_part.h"

#include <string.h>

const char *real_token_of(const char *rest, uint64_t *token)
{
    rest += strspn(rest, " =:#(['\"");
    const char *end = rest + strspn(rest, "0123456789");
    if (end == rest || strchr(" ,;:.)]}'\"", *end) == NULL || ((*end == '.' || *end == ',') && is_digit(end[1])))
        return NULL;
    for (*token = 0; rest < end; rest++)
        if (ckd_mul(token, *token, 10U) || ckd_add(token, *token, (uint64_t)(*rest - '0')))
            return NULL;
    return end + strspn(end, " ,;:.)]}'\"");
}

/* --- fields -------------------------------------------------------------------------------------------------- */

static bool is_in_word(char c) { return is_letter(c) || is_digit(c) || c == '_' || (c & 0x80) != 0; }
static bool is_quote(char c) { return c == '"' || c == '\''; }

struct field_value {
    const char *text;
    size_t n;
};

/* If a name ends here and is that of a field, where its value begins. Else NULL. */
static const char *behind_name(const char *at)
{
    if (*at == '=')
        return at + 1;
    at += is_quote(*at);
    return *at == ':' ? at + 1 + strspn(at + 1, " ") : NULL;
}

static bool begins_field(const char *at)
{
    const char *end = at;
    while (is_in_word(*end) || *end == '-' || *end == '.')
        end++;
    return end > at && behind_name(end) != NULL;
}

/* The value that begins here. Without quotes, it ends at a space or before the next field, and the signs at its end are
 * punctuation. It is empty if its end is not known: that of an object, or of several words after a colon. */
static struct field_value value_at(const char *at)
{
    size_t n = 0;
    if (is_quote(*at)) {
        while (at[1 + n] != '\0' && at[1 + n] != *at)
            n += at[1 + n] == '\\' && at[2 + n] != '\0' ? 2 : 1;
        return (struct field_value){at + 1, n};
    }
    while (strchr(" \"'", at[n]) == NULL && !(strchr(",;", at[n]) != NULL && begins_field(at + n + 1)))
        n++;
    const char *next = at + n + strspn(at + n, " ");
    const bool goes_on = at[-1] != '=' && n > 0 && is_in_word(at[n - 1]) && is_in_word(*next) && !begins_field(next);
    while (n > 0 && strchr(",;.)]}", at[n - 1]) != NULL)
        n--;
    return (struct field_value){at, goes_on || *at == '{' || *at == '[' ? 0 : n};
}

/* False: the line lacks the field, or has it with two different values. */
static bool find_field(const char *text, const char *name, struct field_value *out)
{
    *out = (struct field_value){0};
    for (const char *at = text; (at = strstr(at, name)) != NULL; at++) {
        const bool begins_name = at == text || (!is_in_word(at[-1]) && strchr("-./:=", at[-1]) == NULL);
        const char *begins = begins_name ? behind_name(at + strlen(name)) : NULL;
        if (begins == NULL)
            continue;
        const struct field_value value = value_at(begins);
        if (out->text != NULL && (value.n != out->n || memcmp(value.text, out->text, value.n) != 0))
            return false;
        *out = value;
    }
    return out->n > 0;
}

static bool read_token_field(const char *text, const char *name, uint64_t *token)
{
    struct field_value value;
    return find_field(text, name, &value) && strspn(value.text, "0123456789") == value.n &&
           real_token_of(value.text, token) != NULL;
}

bool real_read_write_line(const struct real_line *line, const char *text, const char *rest, struct real_write_line *out)
{
    out->key[0] = '\0';
    out->bad_field = line->token_field;
    if (line->token_field != NULL)
        rest = read_token_field(text, line->token_field, &out->token) ? "" : NULL;
    else
        rest = real_token_of(rest, &out->token);
    if (rest == NULL)
        return false;
    size_t n = append_text(out->key, sizeof out->key, 0, line->n_key_fields == 0 ? rest : "");
    for (uint32_t i = 0; i < line->n_key_fields; i++) {
        struct field_value value;
        char copy[REAL_TEXT_BYTES];
        out->bad_field = line->key_field[i];
        if (!find_field(text, line->key_field[i], &value))
            return false;
        (void)append_text(copy, value.n < sizeof copy ? value.n + 1 : sizeof copy, 0, value.text);
        const char *const parts[] = {i > 0 ? " " : "", line->key_field[i], "=", copy};
        for (size_t k = 0; k < sizeof parts / sizeof *parts; k++)
            n = append_text(out->key, sizeof out->key, n, parts[k]);
    }
    return !line->is_per_key || (n > 0 && n < sizeof out->key);
}

const struct real_line *real_read_token(const struct real_plan *plan, const struct real_run *run,
                                        const struct real_event *e, struct real_write_line *out)
{
    const char *rest;
    const struct real_line *line = real_line_of(plan, run, e, &rest);
    if (line == NULL || !real_has_token(line) || !real_read_write_line(line, real_text(run, e), rest, out))
        return NULL;
    if (!line->is_per_key)
        out->key[0] = '\0';
    return line;
}

size_t real_first_field_length(const char *key)
{
    for (const char *at = key; *at != '\0'; at++) {
        if (at == key || !is_in_word(at[-1]) || *at == ':' || behind_name(at) == NULL)
            continue;
        const struct field_value value = value_at(behind_name(at));
        return (size_t)(value.text + value.n - key);
    }
    return 0;
}

/* --- claims -------------------------------------------------------------------------------------------------- */

/* Returns the end of the next whole word that is one of these and no name of a field, or NULL. */
static const char *behind_verb(const char *text, const char *verbs)
{
    char word[16];
    for (size_t n; *text != '\0'; text += n + (n == 0)) {
        for (n = 0; is_in_word(text[n]);)
            n++;
        if (n == 0 || n >= sizeof word || text[n] == '=' || (is_quote(text[n]) && text[n + 1] == ':'))
            continue;
        memcpy(word, text, n);
        word[n] = '\0';
        if (real_begins_with(word, verbs))
            return text + n;
    }
    return NULL;
}

static const char claim_verbs[] = "acquired|claimed|got|took|won";

bool real_may_be_claim(const char *text) { return behind_verb(text, claim_verbs) != NULL; }

/* Any other line with that number, such as "releasing token 7" or "took 7 ms", may follow the write. A logger often
 * puts its message after the fields, but there "got" and "took" say too little. */
bool real_claims_token(const struct real_line *line, const char *text, uint64_t token)
{
    const char *name = line->token_field == NULL ? "token" : line->token_field, *rest = behind_verb(text, claim_verbs);
    uint64_t number = 0;
    if (rest == NULL)
        return false;
    if (read_token_field(text, name, &number))
        return number == token && (strstr(rest, name) != NULL || behind_verb(text, "acquired|claimed|won") != NULL);
    const char *named = behind_verb(rest, name);
    if (named != NULL && real_token_of(named, &number) != NULL)
        return number == token;
    for (; *rest != '\0'; rest += strcspn(rest, " =:"), rest += *rest != '\0') {
        const char *unit = real_token_of(rest, &number);
        if (unit != NULL && number == token && !real_begins_with(unit, "ms|s|sec|secs|second|seconds|row|rows|bytes"))
            return true;
    }
    return false;
}

bool real_repeats_fields(const struct real_line *line, const char *text, uint64_t token, const char *key)
{
    struct real_line fields = *line;
    struct real_write_line read;
    if (fields.token_field == NULL)
        fields.token_field = "token";
    return real_read_write_line(&fields, text, "", &read) && read.token == token && strcmp(read.key, key) == 0;
}

/* The lines may put it differently, as in "job=42" and "claimed job 42". So only the key's last word is looked for. */
bool real_mentions_key(const char *text, const char *key)
{
    size_t end = strlen(key), begins;
    while (end > 0 && !is_in_word(key[end - 1]))
        end--;
    for (begins = end; begins > 0 && is_in_word(key[begins - 1]);)
        begins--;
    for (const char *at = text; *at != '\0' && begins < end; at++)
        if (strncmp(at, key + begins, end - begins) == 0 && (at == text || !is_in_word(at[-1])) &&
            !is_in_word(at[end - begins]))
            return true;
    return begins == end;
}
