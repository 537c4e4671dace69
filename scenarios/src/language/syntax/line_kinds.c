/* SPDX-License-Identifier: MIT
 *
 * line_kinds.c - classifies lines and words from their tokens alone, before there is a symbol table.
 *
 * Few words are reserved (word_reserved()), so most keywords depend on their context. `sometimes:` begins an
 * expectation, unless the file has a node called `sometimes`: then it begins that node's program. A name that the file
 * declares wins, so that a new keyword breaks no existing file. A token is `glued` if no space follows it.
 */
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/tree.h"
#include "scenarios/src/language/syntax/words.h"

bool is_top_word(const char *text)
{
#define X(name, ...) name,
    static const char *const words[] = {TOP_WORDS(X)};
#undef X
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (strcmp(words[i], text) == 0)
            return true;
    return false;
}

bool is_header_word(const char *text)
{
    return strcmp(text, "scenario") == 0 || strcmp(text, "fencepost") == 0 || strcmp(text, "case") == 0;
}

bool line_is_block(const struct scenario *s, const struct line *line)
{
    return line_token(s, line, line->n - 1)->kind == T_COLON;
}

static bool is_node_or_group(const struct scenario *s, const struct token *word)
{
    bool declares = false;
    for (const struct line *line = s->src.lines.row; line < LIST_END(&s->src.lines); line++) {
        if (line->n == 0)
            continue;
        const struct token *t = line_start(s, line);
        if (line->depth == 0)
            declares = token_is(t, "node") || token_is(t, "group");
        for (; declares && t->kind != T_END; t++)
            if (token_is(t, word->text))
                return true;
    }
    return false;
}

/* These words came after version 0.1, so a file may have a node or a group of that name. */
static bool is_new_word_as_name(const struct scenario *s, const struct token *word)
{
    return (word_among(word->text, "server rule start ignore test sometimes seed every") || is_gate_word(word)) &&
           is_node_or_group(s, word);
}

/* Whether t begins the keywords `one of`. They could be two names only if the file declares the name `of`. */
bool says_one_of(const struct scenario *s, const struct token *t)
{
    if (!token_is(t, "one") || !token_is(t + 1, "of"))
        return false;
    for (const struct token *of = s->src.tokens.row + 1; of < LIST_END(&s->src.tokens); of++)
        if (token_is(of, "of") && of[-1].kind == T_WORD && word_among(of[-1].text, "lock store queue table server at"))
            return false;
    return !is_node_or_group(s, t + 1);
}

bool line_is_seeded(const struct scenario *s, const struct token *t)
{
    const bool is_net = token_is(t, "net");
    const bool is_fault = token_is(t, "at") || token_is(t, "before") || token_is(t, "after");
    bool says_loss = false;
    if (token_is(t, "seed") || token_is(t, "every"))
        return true;
    for (; t->kind != T_END && (is_net || is_fault); t++) {
        if (token_is(t, "expect") || (is_net && token_is(t, "delay")))
            return false;
        if (is_fault && (says_one_of(s, t) || (token_is(t, "for") && t[1].kind != T_END && t[2].kind == T_DOTS)))
            return true;
        says_loss |= token_is(t, "loss");
    }
    return is_net && says_loss;
}

bool line_is_program(const struct scenario *s, const struct line *line)
{
    if (line->depth > 0)
        return false;
    const struct token *t = line_start(s, line);
    if (t->kind != T_WORD || token_is(t, "always") || (token_is(t, "sometimes") && !is_new_word_as_name(s, t)))
        return false;
    uint8_t next = t[1].kind;
    return next == T_COLON || next == T_COMMA || next == T_DOT || next == T_DOTS ||
           (line_is_block(s, line) && (!is_top_word(t->text) || is_new_word_as_name(s, t)));
}

bool is_operator(const struct token *t)
{
    return (t->kind == T_PLUS || t->kind == T_MINUS || t->kind == T_STAR || t->kind == T_SLASH ||
            t->kind == T_PERCENT) &&
           !t->glued;
}

/* Whether the `[` at t begins an index, as in `votes[i]`, and not a computed name, as in `send[peer]`. */
bool opens_index(const struct token *t)
{
    static const char *const before_value[] = {"send",      "ping",    "promote", "demote", "attach", "configure",
                                               "power-off", "connect", "to",      "with",   "without"};
    if (t->kind != T_OPEN || t[-1].kind != T_WORD || !t[-1].glued)
        return false;
    for (size_t i = 0; i < sizeof before_value / sizeof *before_value; i++)
        if (token_is(t - 1, before_value[i]))
            return t[-2].kind == T_DOT;
    return true;
}

bool is_for_over_others(const struct source *src, const struct token *t)
{
    if (!token_is(t, "for") || t[1].kind != T_WORD || !token_is(&t[2], "in") || !token_is(&t[3], "others") ||
        t[4].kind != T_COLON)
        return false;
    for (const struct token *word = src->tokens.row + 1; word < LIST_END(&src->tokens); word++)
        if (token_is(word, "others") && !token_is(word - 1, "in") && !token_is(word - 1, "send") &&
            !token_is(word - 1, "count"))
            return false;
    return true;
}

bool is_min_or_max(const struct token *t)
{
    return (token_is(t, "min") || token_is(t, "max")) && t->glued && t[1].kind == T_LPAREN;
}

/* The words that stand where a name can stand, or end a list of names. Every other word of the language may be
 * a name too: `lock lock central` is clear enough, and a word that a later version adds breaks no old file. */
bool word_reserved(const char *text)
{
    static const char *const words[] = {
        "and",      "or",     "not",    "none",    "true",   "false",  "me",     "now",   "wall",    "monotonic",
        "boottime", "token",  "effect", "no",      "net",    "expect", "always", "end",   "at",      "before",
        "after",    "within", "for",    "holding", "losing", "up",     "to",     "by",    "over",    "as",
        "if",       "else",   "on",     "delay",   "jumps",  "drifts", "slews",  "holds", "believes"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (words[i][0] == text[0] && strcmp(words[i], text) == 0)
            return true;
    return false;
}

bool line_is_top_level(const struct scenario *s, const struct line *line)
{
    for (uint32_t depth = line->depth; depth > 0; depth--) {
        while (line->n == 0 || line->depth >= depth)
            line--;
        if (!token_is(line_start(s, line), "for"))
            return false;
    }
    return true;
}
