/* SPDX-License-Identifier: MIT
 *
 * hints.h - what to type instead of a word or character that the language does not have.
 */
#ifndef FENCEPOST_LANGUAGE_HINTS_H
#define FENCEPOST_LANGUAGE_HINTS_H

#include <stddef.h>

/* Whether the word is in a list of lower-case words separated by spaces. The word's own case does not matter. */
bool word_among(const char *word, const char *list);

/* A row of OTHER_TERMS in words.h. The last one is empty. */
struct other_term {
    const char *terms, *sentence, *example;
};
extern const struct other_term other_terms[];
const struct other_term *other_term_find(const char *word); /* NULL: none */

/* The hint for a word from another system. what: the kind of word that was expected, such as "step". NULL: none. */
const char *hint_for_word(const char *what, const char *word);

/* Writes the message for a valid UTF-8 character of that many bytes, which no token can begin with. */
void hint_for_character(const char *character, size_t length, char *out, size_t size);

static inline char lower_case(char c) { return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c); }

#endif
