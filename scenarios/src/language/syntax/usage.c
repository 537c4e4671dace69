/* SPDX-License-Identifier: MIT
 *
 * usage.c - guesses which statement a faulty line was meant to be. See usage.h.
 *
 * It splits the line's text into words itself, because the lexer may have refused the line. Colons divide the words
 * into *clauses*. The first word of the clause with the error is looked up in the tables of words.h: an error at the
 * end of `at 5s: crash` gets the usage of `crash`. A *term* is a word from other systems, with an example of how to say
 * it here (hints.h).
 */
#include "scenarios/src/language/syntax/usage.h"

#include <string.h>

#include "scenarios/src/language/syntax/bounds.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/words.h"

struct usage {
    const char *name, *syntax, *example;
};

#define ROW(name, group, built, handler, syntax, sentence, example) {name, syntax, example},
#define INNER(name, group, built, syntax, sentence, example) {name, syntax, example},
static const struct usage statements[] = {TOP_WORDS(ROW){0}};
static const struct usage steps[] = {STEP_WORDS(ROW) HEADER_WORDS(ROW){0}};
static const struct usage faults[] = {FAULT_WORDS(ROW){0}};
static const struct usage mays[] = {MAY_WORDS(ROW){0}};
static const struct usage inner_words[] = {INNER_WORDS(INNER){0}};

static struct usage find(const struct usage *rows, const char *word)
{
    while (rows->name != NULL && strcmp(rows->name, word) != 0)
        rows++;
    return *rows;
}

static struct usage find_term(const char *word)
{
    const struct other_term *term = other_term_find(word);
    return (struct usage){.example = term != NULL ? term->example : NULL};
}

/* --- the words of a line ----------------------------------------------------------------------------------------- */

enum { LINE_WORDS_MAX = 32 };
struct line_words {
    bool is_indented;
    uint32_t n;
    struct line_word {
        char text[NAME_BYTES_MAX + 1];
        size_t column;
        bool begins_clause; /* it is the first word, or follows a colon */
    } word[LINE_WORDS_MAX];
};

static bool is_in_word(char c)
{
    return (lower_case(c) >= 'a' && lower_case(c) <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
}

/* Texts and all that stands in square brackets are left out. */
static void split(const char *line, size_t n, struct line_words *out)
{
    bool begins_clause = true;
    *out = (struct line_words){.is_indented = n > 0 && (line[0] == ' ' || line[0] == '\t')};
    for (size_t i = 0; i < n && out->n < LINE_WORDS_MAX;) {
        if (line[i] == '#' && (i + 1 == n || line[i + 1] < '0' || line[i + 1] > '9'))
            return;
        if (line[i] == '"' || line[i] == '[') {
            const char *end = memchr(line + i + 1, line[i] == '"' ? '"' : ']', n - i - 1);
            i = end == NULL ? n : (size_t)(end - line) + 1;
        } else if (is_in_word(line[i])) {
            struct line_word *w = &out->word[out->n++];
            w->column = i + 1;
            w->begins_clause = begins_clause;
            begins_clause = false;
            for (size_t length = 0; i < n && is_in_word(line[i]); i++)
                if (length < NAME_BYTES_MAX)
                    w->text[length++] = lower_case(line[i]);
        } else {
            begins_clause |= line[i++] == ':';
        }
    }
}

/* --- what the line is about -------------------------------------------------------------------------------------- */

/* Looks for a fault or a term anywhere from word `from` on, also without the endings -s and -ed. This is for a clause
 * that begins with no keyword, such as `w1 pauses for 3s` or `inject latency`. */
static struct usage find_anywhere(const struct line_words *l, uint32_t from)
{
    struct usage found = {0};
    for (uint32_t i = from; i < l->n && found.example == NULL; i++) {
        struct line_word stem = l->word[i];
        const size_t length = strlen(stem.text);
        for (size_t cut = 0; cut <= 2 && cut < length && found.example == NULL; cut++) {
            if (cut > 0 && !word_among(l->word[i].text + length - cut, "s d es ed"))
                continue;
            stem.text[length - cut] = '\0';
            found = find(faults, stem.text);
            if (found.example == NULL)
                found = find_term(stem.text);
        }
    }
    return found;
}

static struct usage usage_of_clause(const struct line_words *l, uint32_t head)
{
    const char *first = l->word[0].text, *word = l->word[head].text;
    const bool has_trigger = word_among(first, "at before after test always within every");
    if (!has_trigger && (l->is_indented || (head > 0 && find(statements, first).name == NULL)))
        return find(steps, word);
    if (strcmp(word, "expect") == 0)
        return find(inner_words, word);
    if (strcmp(word, "may") == 0 && head + 1 < l->n && find(mays, l->word[head + 1].text).name != NULL)
        return find(mays, l->word[head + 1].text);
    if (strcmp(word, "may") == 0 && head + 1 < l->n && word_among(l->word[head + 1].text, "also not"))
        return find(inner_words, l->word[head + 1].text);
    if (strcmp(word, "at") == 0 && strcmp(l->word[1].text, "most") == 0)
        return find(inner_words, l->n <= 4 && strcmp(l->word[3].text, "of") != 0 ? "at most" : "lost");
    if (strcmp(word, "after") == 0 && head + 1 < l->n && strspn(l->word[head + 1].text, "0123456789") > 0)
        return find(statements, "at");
    if (strcmp(l->word[2].text, "served") == 0 && strcmp(l->word[3].text, "by") == 0)
        return find(inner_words, "served by");
    if (head == 0 && find(statements, word).name != NULL)
        return find(statements, word);
    const struct usage guess = find_anywhere(l, head);
    if (guess.example != NULL)
        return guess;
    if (head > 0 && strcmp(l->word[1].text, "end") == 0)
        return find(inner_words, "expect");
    return word_among(first, "check require") ? find_term("invariant") : find(statements, first);
}

static struct usage usage_of(const struct line_words *l, const struct diag *d)
{
    uint32_t head = 0, at = 0;
    for (uint32_t i = 0; i < l->n && l->word[i].column <= d->column; i++) {
        at = i;
        if (l->word[i].begins_clause)
            head = i;
    }
    const struct usage clause = usage_of_clause(l, head);
    const bool is_fault = find(faults, l->word[head].text).name != NULL;
    /* A term says more of what was meant than a word such as `expect` does, and the last term says most. */
    for (uint32_t i = l->n; i-- > at && !l->is_indented;) {
        const struct usage term = find_term(l->word[i].text);
        const bool is_own_option = clause.syntax != NULL && strstr(clause.syntax, l->word[i].text) != NULL;
        if (term.example != NULL && !is_own_option)
            return is_fault ? clause : term;
    }
    return d->is_about_name && at != head ? (struct usage){0} : clause;
}

static bool is_shown(const struct diags *d, uint32_t before, const char *example)
{
    for (uint32_t i = 0; i < before; i++)
        if (d->row[i].example == example || (d->row[i].example != NULL && d->row[i].line == d->row[before].line))
            return true;
    return false;
}

void usage_add(struct diags *d, const char *text, size_t length)
{
    size_t from = length >= 3 && memcmp(text, "\xEF\xBB\xBF", 3) == 0 ? 3 : 0;
    uint32_t line = 1;
    for (uint32_t i = 0; i < d->n; i++) {
        struct diag *row = &d->row[i];
        struct line_words words;
        for (; from < length && line < row->line; from++)
            if (text[from] == '\n')
                line++;
        if (line != row->line || from == length || row->origin != 0 || row->level != DIAG_ERROR)
            continue;
        const char *end = memchr(text + from, '\n', length - from);
        split(text + from, end == NULL ? length - from : (size_t)(end - text) - from, &words);
        const struct usage usage = usage_of(&words, row);
        if (!is_shown(d, i, usage.example)) {
            row->syntax = usage.syntax;
            row->example = usage.example;
        }
    }
}
