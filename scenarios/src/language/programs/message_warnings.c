/* SPDX-License-Identifier: MIT
 *
 * message_warnings.c - finds what a `send` or a `receive` says in vain: a field that nobody reads, a field that the
 * message never has, and a message that its recipient throws away.
 *
 * As in messages.c, the lines of all cases count, so that a case can leave out one side of an exchange.
 */
#include "scenarios/src/language/programs/programs_part.h"
#include "scenarios/src/language/syntax/hints.h"

static bool wants_warnings(const struct compile *c, const struct token *at)
{
    return c->checks != NULL && !c->bad && at->origin == 0 && !scenario_is_finding(c->s);
}

/* The variable of a `receive`. NULL: it has none. */
static const struct token *variable_of(const struct token *receive)
{
    for (const struct token *t = receive; t->kind != T_END; t++)
        if (token_is(t, "as") && t[1].kind == T_WORD)
            return &t[1];
    return NULL;
}

static bool receives_kind(const struct token *receive, const char *kind)
{
    return message_kind(receive) == NULL || strcmp(message_kind(receive)->text, kind) == 0;
}

static bool reads_field(const struct compile *c, const char *variable, const char *field)
{
    for (const struct token *t = c->s->src.tokens.row; t < LIST_END(&c->s->src.tokens); t++)
        if (token_is(t, variable) && t[1].kind == T_DOT && token_is(&t[2], field))
            return true;
    return false;
}

static bool is_field_read(const struct compile *c, const char *kind, const char *field)
{
    const char *tried = "";
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, "receive")) != NULL;) {
        const struct token *variable = variable_of(step);
        if (variable == NULL || !receives_kind(step, kind) || strcmp(variable->text, tried) == 0)
            continue;
        if (reads_field(c, variable->text, field))
            return true;
        tried = variable->text;
    }
    return false;
}

/* People write these words as if they were options of `send`. */
static const char *advice_for(const char *field)
{
    if (word_among(field, "after delay in at later"))
        return "to send later, put a 'wait' step before this one";
    if (word_among(field, "within timeout ttl"))
        return "a 'send' never waits; give the time limit to 'receive'";
    if (word_among(field, "every repeat times retry"))
        return "to send again and again, write 'repeat every 2s: send ...'";
    if (word_among(field, "to"))
        return "for more recipients, write 'send others' or 'send GROUP'";
    return NULL;
}

void warn_of_unread_field(struct compile *c, const struct token *kind, const struct token *field)
{
    if (!wants_warnings(c, field) || is_field_read(c, kind->text, field->text))
        return;
    const char *advice = advice_for(field->text);
    if (advice != NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(field),
                  "'%s' is only a field of the message here, and no node reads it; %s", field->text, advice);
    else
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(field),
                  "no node reads the field '%.40s' of \"%.40s\"; remove it, or read it as m.%.40s after "
                  "'receive ... as m'",
                  field->text, kind->text, field->text);
}

static bool is_received_as(const struct compile *c, const char *kind, const char *variable)
{
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, "receive")) != NULL;)
        if (variable_of(step) != NULL && token_is(variable_of(step), variable) && receives_kind(step, kind))
            return true;
    return false;
}

static bool sends_field(const struct compile *c, const struct token *send, const char *field)
{
    for (const struct token *t = message_kind(send); (t = next_message_field(c, t)) != NULL; t++)
        if (token_is(t, field))
            return true;
    return false;
}

/* Returns TEXT if the line at t is an `if` that requires `VARIABLE.kind = "TEXT"` before the token `end`; else NULL. */
static const char *kind_demanded(const struct token *t, const struct token *end, const char *variable)
{
    const char *kind = NULL;
    if (!token_is(t, "if") && !(token_is(t, "else") && token_is(t + 1, "if")))
        return NULL;
    for (; t->kind != T_END && t->kind != T_COLON; t++) {
        if (token_is(t, "or") || token_is(t, "not"))
            return NULL;
        const bool is_before = t->line < end->line || t->column < end->column;
        if (is_before && token_is(t, variable) && t[1].kind == T_DOT && token_is(&t[2], "kind") && t[3].kind == T_EQ &&
            t[4].kind == T_STRING)
            kind = t[4].text;
    }
    return kind;
}

/* The kind that the conditions around this line give the message; NULL: it can have any. */
static const char *kind_here(const struct compile *c, const struct token *variable)
{
    uint32_t depth = c->line->depth + 1U;
    for (const struct line *line = c->line; line->n == 0 || line->depth > 0; line--) {
        if (line->n == 0 || line->depth >= depth)
            continue;
        depth = line->depth;
        const struct token *start = line_start(c->s, line), *receive = next_step(c, start, "receive");
        if (receive != NULL && receive->line <= c->s->src.lines.row[line->end - 1].number)
            return NULL;
        const char *kind = kind_demanded(start, variable, variable->text);
        if (kind != NULL)
            return kind;
    }
    return NULL;
}

void warn_of_missing_field(struct compile *c, const struct token *variable, const struct token *field)
{
    if (!wants_warnings(c, field))
        return;
    const char *kind = kind_here(c, variable);
    if (is_served_message(c, false, kind, field->text))
        return;
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, "send")) != NULL;)
        if (sends_field(c, step, field->text) && is_received_as(c, message_kind(step)->text, variable->text) &&
            (kind == NULL || strcmp(kind, message_kind(step)->text) == 0))
            return;
    warn_of_misreading(c, field,
                       "%.40s.%.40s is always none, because no message that is received as '%.40s'%s has this field; "
                       "add it to the 'send'",
                       variable->text, field->text, variable->text,
                       kind != NULL ? ", and has the kind that is tested here," : "");
}

void warn_of_unreceived(struct compile *c, const struct token *recipient, const struct token *kind)
{
    if (!wants_warnings(c, recipient) || recipient + 1 != kind)
        return;
    const uint32_t node = symbol_find(c, recipient->text);
    if (node == NONE32 || is_group(c, recipient))
        return;
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, "receive")) != NULL;)
        if (receives_kind(step, kind->text) && node_may_run(c, node, step))
            return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(recipient),
              "'%.40s' never receives \"%.40s\", so it throws this message away; add a 'receive' step to its program",
              recipient->text, kind->text);
}

/* With several cases, one of them may well have a single node. */
void warn_of_no_others(struct compile *c, const struct token *others)
{
    if (!wants_warnings(c, others) || c->s->cases.n > 1)
        return;
    for (uint32_t i = 1; i < c->runners.n; i++)
        if (c->runners.row[i].symbol != c->runners.row[0].symbol)
            return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(others),
              "no other node has a program, so 'others' means nobody");
}
