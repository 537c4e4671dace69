/* SPDX-License-Identifier: MIT
 *
 * code.c - see code.h.
 */
#include "reports/text/code.h"

#include "reports/text/html.h"
#include "reports/text/template.h"

#include <string.h>

static bool is_digit(char c) { return c >= '0' && c <= '9'; }

static bool is_in_word(char c) { return strchr(" \t\"#:,()[]", c) == NULL; }

/* A `#` begins a comment unless a digit follows: `#2` is an ordinal. */
static bool is_comment(const char *s, size_t n) { return s[0] == '#' && (n == 1 || !is_digit(s[1])); }

static size_t token_length(const char *s, size_t n, bool begins_statement)
{
    size_t i = 1;
    if (is_comment(s, n))
        return n;
    if (s[0] == '"' || (s[0] == '[' && begins_statement)) {
        while (i < n && s[i] != (s[0] == '"' ? '"' : ']'))
            i += s[i] == '\\' ? 2 : 1;
        return i < n ? i + 1 : n;
    }
    while (i < n && (s[0] == '#' || is_in_word(s[0])) && is_in_word(s[i]))
        i++;
    return i;
}

/* NULL: the token has no colour. */
static const char *token_class(const char *s, size_t n, bool begins_statement)
{
    if (is_comment(s, n))
        return "comment";
    if (s[0] == '"')
        return "string";
    if (s[0] == '#' || is_digit(s[0]))
        return "number";
    if (begins_statement && s[0] == '[')
        return "case";
    return begins_statement && is_in_word(s[0]) ? "word" : NULL;
}

void code_html(struct text *t, const char *line, size_t n)
{
    bool begins_statement = true;
    for (size_t at = 0; at < n;) {
        const char *token = line + at;
        size_t length = token_length(token, n - at, begins_statement);
        const char *name = token_class(token, length, begins_statement);
        SAY(t, "[<span class=\"fence-{}\">]", name);
        html_bytes(t, token, length);
        text_add(t, name != NULL ? "</span>" : "");
        at += length;
        /* After a case marker (`[yours] write`) or within a list (`a, b:`), the next word still begins the
         * statement. */
        bool goes_on = strchr(" [,", *token) != NULL || (at < n && line[at] == ',');
        begins_statement = *token == ':' || (begins_statement && goes_on);
    }
}

void code_html_row(struct text *t, const char *line, size_t n, uint32_t number, bool framed)
{
    uint32_t indent = 0;
    while (indent < n && line[indent] == ' ')
        indent++;
    SAY(t, "<span class=\"fence-row\" data-line=\"{}\" style=\"--indent:{}ch\">", number, indent);
    text_bytes(t, line, indent);
    text_add(t, framed ? "<mark>" : "");
    code_html(t, line + indent, n - indent);
    SAY(t, "[?</mark>]\n</span>", framed);
}
