/* SPDX-License-Identifier: MIT
 *
 * markdown.c - see markdown.h.
 */
#include "reports/text/markdown.h"

#include <string.h>

/* Adds a code span whose delimiters are longer than any run of backticks in the code. */
static void add_span(struct text *t, const char *code, size_t n)
{
    size_t longest = 0;
    for (size_t i = 0, run = 0; i < n; i++) {
        run = code[i] == '`' ? run + 1 : 0;
        longest = run > longest ? run : longest;
    }
    text_repeat(t, '`', longest + 1);
    text_repeat(t, ' ', longest > 0);
    text_bytes(t, code, n);
    text_repeat(t, ' ', longest > 0);
    text_repeat(t, '`', longest + 1);
}

void markdown_code(struct text *t, struct text code)
{
    if (code.n > 0)
        add_span(t, code.bytes, code.n);
    text_done(t, &code);
}

/* A word goes on to its closing quote or backtick, and leaves out the punctuation behind it. A bar ends it, because
 * a bar ends a table's cell even within a code span. */
static size_t word_length(const char *word)
{
    size_t n = 0;
    for (; strchr(" \n|", word[n]) == NULL; n++) {
        size_t inner = word[n] == '"'   ? strcspn(word + n + 1, "\"\n|")
                       : word[n] == '`' ? strcspn(word + n + 1, "`\n|")
                                        : 0;
        n += inner > 0 && word[n + 1 + inner] == word[n] ? inner + 1 : 0;
    }
    while (n > 0 && strchr(".,:;", word[n - 1]) != NULL)
        n--;
    return n;
}

/* Whether GitHub could read the word as markup. A colon counts because it can begin a URL or an emoji. */
static bool is_special(const char *word, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (strchr("\\`\"_[]<>#&~$@:", word[i]) != NULL || strncmp(word + i, "www.", 4) == 0)
            return true;
    return false;
}

void markdown_words(struct text *t, struct text words)
{
    for (const char *c = text_c(&words); *c != '\0';) {
        size_t n = word_length(c), plain = n > 0 ? n : 1;
        if (n > 2 && c[0] == '`' && strchr(c + 1, '`') == c + n - 1)
            add_span(t, c + 1, n - 2);
        else if (is_special(c, n))
            add_span(t, c, n);
        else
            for (size_t i = 0; i < plain; i++) {
                text_add(t, c[i] == '*' || c[i] == '|' ? "\\" : "");
                text_char(t, c[i]);
            }
        c += plain;
    }
    text_done(t, &words);
}
