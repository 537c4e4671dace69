/* SPDX-License-Identifier: MIT
 *
 * sql_text.c - splits SQL into statements, and tells from the text of each whether it can change data.
 *
 * It follows PostgreSQL's lexical rules for comments, quotes and dollar quotes, but parses nothing. A statement changes
 * no data only if its first word says so, it has no writing verb, and each function that it calls is known. The text
 * cannot show a write by a trigger, a rule or a function inside a view.
 */
#include "scenarios/src/real/operations.h"

#include <string.h>
#include <strings.h>

static const char quiet_verbs[] =
    "SELECT|WITH|VALUES|TABLE|SHOW|BEGIN|START|COMMIT|END|ROLLBACK|ABORT|SAVEPOINT|RELEASE|"
    "SET|RESET|DISCARD|DEALLOCATE|PREPARE|LISTEN|UNLISTEN|LOCK|DECLARE|FETCH|MOVE|CLOSE";

/* The words that may stand before "(" without calling a function that could write: keywords, types, and built-in
 * functions. A word that is missing here only makes a statement unknown. */
static const char harmless_words[] =
    "ALL|AND|ANY|ARRAY|AS|BETWEEN|BY|CASE|CAST|CONFLICT|COPY|DISTINCT|ELSE|EXCEPT|EXISTS|FILTER|FROM|GROUP|HAVING|IN|"
    "INTERSECT|IS|JOIN|LATERAL|LIKE|LIMIT|MATERIALIZED|NOT|OFFSET|ON|OR|OVER|RETURNING|ROW|SELECT|SET|SOME|THEN|UNION|"
    "USING|VALUES|WHEN|WHERE|ZONE|char|decimal|interval|numeric|timestamp|timestamptz|varchar|abs|age|array_agg|"
    "array_length|array_to_string|avg|bool_and|bool_or|cardinality|ceil|clock_timestamp|coalesce|concat|count|"
    "current_database|current_schema|current_setting|date_part|date_trunc|extract|floor|format|gen_random_uuid|"
    "generate_series|greatest|hashtext|json_agg|json_build_object|jsonb_agg|jsonb_build_object|least|left|length|lower|"
    "make_interval|max|md5|min|now|nullif|pg_advisory_lock|pg_advisory_unlock|pg_advisory_unlock_all|"
    "pg_advisory_xact_lock|pg_backend_pid|pg_is_in_recovery|pg_sleep|pg_try_advisory_lock|pg_try_advisory_xact_lock|"
    "power|random|rank|repeat|replace|round|row_number|row_to_json|set_config|statement_timestamp|string_agg|substr|"
    "substring|sum|to_char|to_json|to_jsonb|to_regclass|to_timestamp|transaction_timestamp|trim|txid_current|unnest|"
    "upper|version";

struct sql_lexer {
    const char *text;
    size_t n, at;
};

static char peek_at(const struct sql_lexer *l, size_t ahead)
{
    if (l->at + ahead >= l->n)
        return '\0';
    return l->text[l->at + ahead];
}

static bool takes(struct sql_lexer *l, const char *bytes, size_t n)
{
    if (n > l->n - l->at || memcmp(l->text + l->at, bytes, n) != 0)
        return false;
    l->at += n;
    return true;
}

static bool is_in_name(char c) { return is_letter(c) || is_digit(c) || c == '_' || (c & 0x80) != 0; }

static void skip_blanks_and_comments(struct sql_lexer *l)
{
    for (uint32_t depth = 0; l->at < l->n;) {
        if (takes(l, "/*", 2)) {
            depth++;
        } else if (depth > 0 && takes(l, "*/", 2)) {
            depth--;
        } else if (depth == 0 && takes(l, "--", 2)) {
            while (l->at < l->n && peek_at(l, 0) != '\n')
                l->at++;
        } else if (depth > 0 || (unsigned char)peek_at(l, 0) <= ' ') {
            l->at++;
        } else {
            return;
        }
    }
}

/* A doubled quote needs no care, because it reads as the end of one text and the start of the next. */
static void skip_quoted(struct sql_lexer *l, bool has_escapes)
{
    const char quote = l->text[l->at++];
    while (l->at < l->n && !takes(l, &quote, 1))
        l->at += has_escapes && peek_at(l, 0) == '\\' && l->at + 1 < l->n ? 2 : 1;
}

/* $TAG$ ... $TAG$. False: this dollar sign begins none, as in $1. */
static bool skip_dollar_quoted(struct sql_lexer *l)
{
    const char *tag = l->text + l->at;
    size_t length = 1;
    while (is_in_name(peek_at(l, length)))
        length++;
    if (peek_at(l, length++) != '$' || is_digit(peek_at(l, 1)))
        return false;
    l->at += length;
    while (l->at < l->n && !takes(l, tag, length))
        l->at++;
    return true;
}

/* Reads a name, also a qualified or quoted one, or a sign. A literal reads as "'". At the end, `word` is empty. */
static void next_word(struct sql_lexer *l, char word[REAL_NAME_BYTES])
{
    skip_blanks_and_comments(l);
    const size_t begins = l->at;
    const char first = peek_at(l, 0);
    const bool has_escapes = (first == 'E' || first == 'e') && peek_at(l, 1) == '\'';
    memset(word, 0, REAL_NAME_BYTES);
    if (first == '\'' || has_escapes) {
        l->at += has_escapes;
        do
            skip_quoted(l, has_escapes);
        while (peek_at(l, 0) == '\'');
        word[0] = '\'';
    } else if (first == '$' && skip_dollar_quoted(l)) {
        word[0] = '\'';
    } else if (is_in_name(first) || first == '"') {
        for (char c = first; is_in_name(c) || c == '"' || c == '.' || c == '$'; c = peek_at(l, 0))
            if (c == '"')
                skip_quoted(l, false);
            else
                l->at++;
        memcpy(word, l->text + begins, l->at - begins < REAL_NAME_BYTES ? l->at - begins : REAL_NAME_BYTES - 1);
    } else if (first != '\0') {
        word[0] = l->text[l->at++];
    }
}

/* Whether `name`, which stands between `before` and "(", is a function that might write. */
static bool is_unknown_call(const char *before, const char *name)
{
    if (strncasecmp(name, "pg_catalog.", strlen("pg_catalog.")) == 0)
        name += strlen("pg_catalog.");
    return (is_in_name(name[0]) || name[0] == '"') && !is_digit(name[0]) && !real_begins_with(name, harmless_words) &&
           !real_begins_with(before, "INTO|WITH|RECURSIVE");
}

static void take_first_word(struct sql_statement *s, const char *word)
{
    s->is_write = real_begins_with(word, SQL_WRITES);
    s->is_procedure = real_begins_with(word, "CALL|DO");
    s->changes_schema = real_begins_with(word, "CREATE|ALTER|DROP");
    if (s->is_procedure)
        s->change = CHANGE_TRIED;
    else if (!real_begins_with(word, quiet_verbs) && word[0] != '(')
        s->change = CHANGE_UNKNOWN;
}

static enum change greater(enum change a, enum change b) { return a > b ? a : b; }

bool sql_next_statement(const char *text, size_t n, size_t *at, struct sql_statement *out)
{
    struct sql_lexer l = {text, n, *at};
    char before[REAL_NAME_BYTES] = "", previous[REAL_NAME_BYTES] = "", word[REAL_NAME_BYTES];
    do {
        *out = (struct sql_statement){.begins = l.at};
        next_word(&l, word);
    } while (word[0] == ';');
    if (word[0] == '\0')
        return false;
    take_first_word(out, word);
    const bool is_with = real_begins_with(word, "WITH"), is_copy = real_begins_with(word, "COPY");
    for (int64_t depth = 0; word[0] != '\0' && (word[0] != ';' || depth > 0); next_word(&l, word)) {
        depth += (word[0] == '(') - (word[0] == ')');
        /* A verb after a WITH clause is the main one. "FOR UPDATE" only locks, and after AS it is a name or is
         * only prepared. A write inside a clause is unknown, because no answer counts its rows. */
        if (real_begins_with(word, SQL_WRITES) && depth == 0 && previous[0] == ')' && is_with)
            out->is_write = true;
        else if (real_begins_with(word, SQL_WRITES) && !real_begins_with(previous, "FOR|KEY|DO|AS") &&
                 previous[0] != '\0')
            out->hidden = CHANGE_UNKNOWN;
        if (is_copy && depth == 0 && real_begins_with(word, "FROM"))
            out->change = CHANGE_TRIED;
        else if (is_copy && real_begins_with(previous, "TO") && real_begins_with(word, "STDOUT"))
            out->change = CHANGE_NONE;
        if ((word[0] == '(' && is_unknown_call(before, previous)) || real_begins_with(word, "PREPARED") ||
            (real_begins_with(word, "INTO") && !real_begins_with(previous, "INSERT|MERGE")))
            out->hidden = CHANGE_UNKNOWN;
        memcpy(before, previous, sizeof before);
        memcpy(previous, word, sizeof previous);
        out->ends = l.at;
    }
    out->change = out->is_write ? CHANGE_TRIED : greater(out->change, out->hidden);
    *at = l.at;
    return true;
}
