/* SPDX-License-Identifier: MIT
 *
 * word_classes.c - extracts the words for word_classes.h from the language's table of words.
 *
 * Each row of that table has a syntax, such as `at TIME:`. Its lower-case words are keywords, and its upper-case words
 * are placeholders. The row's name is a keyword only if it occurs in the syntax: `request timeout` is the name of a
 * default, and never appears in a file.
 */
#include "reports/cli/editors/word_classes.h"

#include "scenarios/src/embedded.h"
#include "scenarios/src/language/scenario.h"
#include "scenarios/src/language/syntax/tree.h"

#include <stdlib.h>
#include <string.h>

#define SMALL "abcdefghijklmnopqrstuvwxyz-"
#define LETTERS SMALL "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

enum { CLASS_WORDS_MAX = 1024, WORD_BYTES = 32 };

struct word_set {
    uint32_t n;
    char word[CLASS_WORDS_MAX][WORD_BYTES];
};

/* English phrases in a syntax, which are not keywords. A phrase must come before its own prefix. */
static const char *const prose[] = {"below it parameters and actions", "below it"};

static void set_add(struct word_set *set, const char *word, size_t n)
{
    ASSERT(n > 0 && n < WORD_BYTES);
    for (uint32_t i = 0; i < set->n; i++)
        if (strncmp(set->word[i], word, n) == 0 && set->word[i][n] == '\0')
            return;
    ASSERT(set->n < CLASS_WORDS_MAX);
    memcpy(set->word[set->n], word, n);
    set->word[set->n++][n] = '\0';
}

/* The length of the phrase, if the text begins with it; else 0. */
static size_t begins_with(const char *text, const char *phrase)
{
    size_t n = strlen(phrase);
    return strncmp(text, phrase, n) == 0 && strspn(text + n, LETTERS) == 0 ? n : 0;
}

static bool is_plain(const char *name) { return name[strspn(name, SMALL " ")] == '\0'; }

/* A name of several words stays in one piece, so that `leader` is a keyword only in `no leader among`. */
static void add_syntax(struct word_set *set, const struct word *w)
{
    for (const char *at = w->syntax; *at != '\0';) {
        size_t n = 0;
        for (size_t i = 0; i < sizeof prose / sizeof *prose && n == 0; i++)
            n = begins_with(at, prose[i]);
        if (n == 0) {
            n = is_plain(w->name) ? begins_with(at, w->name) : 0;
            n = n > 0 ? n : strspn(at, LETTERS);
            if (n > 0 && *at != '-' && strspn(at, SMALL " ") >= n)
                set_add(set, at, n);
        }
        at += n > 0 ? n : 1;
    }
}

/* No syntax contains the values `me`, `true`, `false` and `boottime`. So we scan a row's description and example for
 * words that the parser reserves. */
static void add_reserved(struct word_set *set, const char *text)
{
    while (*text != '\0') {
        size_t n = strspn(text, LETTERS);
        char word[WORD_BYTES] = "";
        memcpy(word, text, n < WORD_BYTES ? n : 0);
        if (word_reserved(word))
            set_add(set, word, n);
        text += n > 0 ? n : 1;
    }
}

/* The most specific class of a row's name. */
static enum word_class class_of(const struct word *w)
{
    switch (w->group) {
    case WORDS_GATES: return CLASS_SAFEGUARD;
    case WORDS_INVARIANTS: return CLASS_RULE;
    case WORDS_ERRORS: return CLASS_ERROR;
    default: break;
    }
    if (!is_plain(w->name) || begins_with(w->syntax, w->name) == 0)
        return CLASS_KEYWORD;
    /* `at TIME:` and `before EVENT:` are in the group of faults, but only say when. */
    return w->group == WORDS_FAULTS && strchr(w->syntax, ':') == NULL ? CLASS_FAULT : CLASS_STATEMENT;
}

/* An editor takes the first alternative that fits, so `at most` must come before `at`. */
static int backwards(const void *a, const void *b) { return strcmp(b, a); }

void word_class_pattern(struct text *t, enum word_class wanted)
{
    struct word_set set = {.n = 0};
    uint32_t n;
    const struct word *words = words_all(&n);
    for (const struct word *w = words; w < words + n; w++) {
        if (w->built && wanted == CLASS_KEYWORD) {
            add_syntax(&set, w);
            add_reserved(&set, w->sentence);
            add_reserved(&set, w->example);
        } else if (w->built && wanted == class_of(w)) {
            set_add(&set, w->name, strlen(w->name));
        }
    }
    for (uint32_t i = 0; wanted == CLASS_PROTOCOL && i < protocol_files_n; i++)
        set_add(&set, protocol_files[i].name, strlen(protocol_files[i].name));
    ASSERT(set.n > 0);
    qsort(set.word, set.n, sizeof *set.word, backwards);
    for (uint32_t i = 0; i < set.n; i++) {
        text_add(t, i > 0 ? "|" : "");
        for (const char *c = set.word[i]; *c != '\0'; c++) {
            text_char(t, *c);
            text_add(t, *c == ' ' ? "+" : "");
        }
    }
}
