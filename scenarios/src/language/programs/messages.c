/* SPDX-License-Identifier: MIT
 *
 * messages.c - compiles `send` and `receive`. programs_part.h has the conventions.
 *
 * In `send n2 "vote" term 3`, "vote" is the message's *kind* and `term` is a *field*. Neither is declared, so
 * find_message_fields() first scans all `send` lines and numbers the fields. `receive "vote" as m` then fills one
 * variable each for m.kind, m.from and the fields.
 *
 * A kind that is sent but never received, or the reverse, is an error. The lines of all cases count for this, so a case
 * can leave out one side of an exchange.
 */
#include "scenarios/src/language/programs/programs_part.h"

#define KINDS_NAMED 32 /* the most kinds that a "did you mean" compares */

const struct token *next_step(const struct compile *c, const struct token *t, const char *word)
{
    for (t++; t < LIST_END(&c->s->src.tokens); t++)
        if ((t[-1].kind == T_END || t[-1].kind == T_CLOSE || t[-1].kind == T_COLON) && token_is(t, word))
            return t;
    return NULL;
}

/* The bracket or parenthesis that closes this one; t itself if it opens none. */
static const struct token *end_of_brackets(const struct token *t)
{
    for (uint32_t open = 0; t->kind != T_END; t++) {
        if (t->kind == T_OPEN || t->kind == T_LPAREN)
            open++;
        else if (open > 0 && (t->kind == T_CLOSE || t->kind == T_RPAREN))
            open--;
        if (open == 0)
            break;
    }
    return t;
}

const struct token *message_kind(const struct token *step)
{
    const struct token *t = step + 1;
    if (token_is(step, "send"))
        t = end_of_brackets(t);
    if (token_is(step, "send") && t->kind != T_END)
        t++;
    return t->kind == T_STRING ? t : NULL;
}

static uint32_t field_number(const struct compile *c, const char *name)
{
    for (uint32_t i = 0; i < c->message_fields.n; i++)
        if (strcmp(c->message_fields.row[i], name) == 0)
            return i;
    return NONE32;
}

static bool is_operator_word(const struct token *t)
{
    return token_is(t, "and") || token_is(t, "or") || token_is(t, "not");
}

static bool ends_value(const struct token *t)
{
    return t->kind == T_NUMBER || t->kind == T_DURATION || t->kind == T_STRING || t->kind == T_RPAREN ||
           t->kind == T_CLOSE || t->kind == T_COMMA || (t->kind == T_WORD && !is_operator_word(t));
}

/* Fields need no separator, so a word that follows a complete value is the name of the next field. */
const struct token *next_message_field(const struct compile *c, const struct token *t)
{
    bool counts = false;
    for (; t != NULL && (t = end_of_brackets(t))->kind != T_END; t++) {
        const bool is_count = is_count_operator(c, t);
        counts |= is_count;
        if (counts && token_is(&t[1], "where"))
            t++;
        else if (!is_count && ends_value(t) && t[1].kind == T_WORD && !is_operator_word(&t[1]))
            return &t[1];
    }
    return NULL;
}

/* Variables need room for the fields before any `send` is compiled. */
void find_message_fields(struct compile *c)
{
    for (const struct token *t = c->s->src.tokens.row; t + 3 < LIST_END(&c->s->src.tokens); t++)
        c->has_served |= token_is(&t[2], "served") && token_is(&t[3], "by") &&
                         (token_is(t, "lock") || token_is(t, "store"));
    for (uint32_t i = 0; c->has_served && i < SERVED_FIELDS; i++)
        *LIST_ADD(c->arena, &c->message_fields) = served_field_word[i];
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, "send")) != NULL;)
        for (const struct token *t = message_kind(step); (t = next_message_field(c, t)) != NULL; t++)
            if (field_number(c, t->text) == NONE32 && c->message_fields.n < FIELD_NAMES_MAX)
                *LIST_ADD(c->arena, &c->message_fields) = t->text;
}

bool excuse_unpaired(struct compile *c, const struct token *at)
{
    if (has_note(c->s, NOTE_OF_STEPS))
        return true;
    if (c->s->lists_unused) /* so that found.c writes the note */
        name_declared(c, at, "step:unpaired", "step");
    return c->s->lists_unused;
}

/* Complains unless some step with this word has the kind. */
static void need_counterpart(struct compile *c, const struct token *kind, const char *word)
{
    const char *kinds[KINDS_NAMED];
    uint32_t n = 0;
    if (is_served_message(c, strcmp(word, "receive") == 0, kind->text, NULL))
        return;
    for (; c->has_served && n < SERVED_GRANT; n++)
        kinds[n] = served_kind_word[n];
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, word)) != NULL;) {
        if (message_kind(step) == NULL || strcmp(message_kind(step)->text, kind->text) == 0)
            return;
        if (n < KINDS_NAMED)
            kinds[n++] = message_kind(step)->text;
    }
    if (excuse_unpaired(c, kind))
        return;
    const char *near = n == 0 ? NULL : nearest_word(kind->text, strlen(kind->text), kinds, n);
    if (near != NULL)
        complain(c, kind, "no node %ss \"%.40s\"; did you mean \"%.40s\"?", word, kind->text, near);
    else
        complain(c, kind, "no node %ss \"%.40s\"; add a '%s' step for it", word, kind->text, word);
}

static void take_field(struct compile *c, const struct token *kind, struct send_plan *send)
{
    const struct token *name = c->t;
    uint32_t number = name->kind == T_WORD ? field_number(c, name->text) : NONE32;
    if (name->kind != T_WORD)
        complain_expected(c, "a field and its value, as in term 1");
    else if (token_is(name, "kind") || token_is(name, "from"))
        complain(c, name, "every message has '%s' already; give this field another name", name->text);
    else if (send->n == MESSAGE_FIELDS_MAX || number == NONE32)
        complain(c, name, "a message has at most %d fields, all on one line, and a scenario %d different ones",
                 MESSAGE_FIELDS_MAX, FIELD_NAMES_MAX);
    for (uint32_t i = 0; i < send->n; i++)
        if (send->field[i].number == number)
            complain(c, name, "'%.40s' appears twice; remove one", name->text);
    const bool is_reply = kind != NULL && is_served_message(c, true, kind->text, NULL);
    if (!c->bad && is_reply && !is_served_message(c, true, kind->text, name->text))
        complain(c, name,
                 "beside 'id', an \"answer\" has 'value', 'version' or 'token', a \"refusal\" has 'error', and a "
                 "\"redirect\" has 'to'");
    if (c->bad)
        return;
    c->t++;
    send->field[send->n].number = (uint16_t)number;
    send->field[send->n].name = name_of(c, name->text);
    send->field[send->n++].expr = take_expr(c).first;
    (void)take_symbol(c, T_COMMA);
    if (kind != NULL && !is_reply)
        warn_of_unread_field(c, kind, name);
}

/* Rejects a store, queue, lock or table as the recipient: only nodes have a mailbox. */
static void refuse_service(struct compile *c)
{
    static const struct {
        uint16_t kind;
        const char *noun, *step;
    } services[] = {{SYM_STORE, "store", "write"},
                    {SYM_QUEUE, "queue", "enqueue"},
                    {SYM_LOCK, "lock", "acquire"},
                    {SYM_TABLE, "table", "insert"}};
    uint32_t index = c->t->kind == T_WORD ? symbol_find(c, c->t->text) : NONE32;
    if (index == NONE32 || symbol_at(c, index)->kinds & SYM_NODE || variable_find(c, c->t->text) != NONE32)
        return;

    const struct line *declared = source_line(&c->s->src, symbol_at(c, index)->line[1]);
    uint16_t kinds = declared != NULL && declared->of_queue ? SYM_QUEUE : symbol_at(c, index)->kinds;
    for (size_t i = 0; i < sizeof services / sizeof *services; i++)
        if (kinds & services[i].kind)
            complain(c, c->t, "'%.40s' is a %s, and only nodes receive messages; use '%s', or send to a node",
                     c->t->text, services[i].noun, services[i].step);
}

struct recipients {
    LIST(uint16_t) processes;
    const struct token *group;
};

static void add_recipient(struct compile *c, uint32_t node, void *context)
{
    struct recipients *to = context;
    if (!has_program(c, symbol_at(c, node)->program))
        complain(c, to->group, "node '%.40s' of this group has no program", name_text(c, symbol_at(c, node)->name));
    *LIST_ADD(c->arena, &to->processes) = symbol_at(c, node)->program;
}

/* A message to a group is one step for each member, so a crash can come between two of them. */
void step_send(struct compile *c)
{
    const struct token *step = c->t, *kind = message_kind(step);
    struct instr i = begin_node_step(c, OP_SEND);
    struct send_plan send = {0};
    refuse_service(c);
    if (native_of_file(c) != NULL && next_step(c, c->s->src.tokens.row, "receive") == NULL)
        complain(c, step, ONLY_C_SENDS);
    if (kind == NULL && (c->t->kind != T_WORD || c->t[1].kind != T_DOT))
        complain(c, step, "a message is written as 'send NODE \"KIND\"', and a side effect as 'effect \"send mail\"'");
    struct recipients to = {.group = is_group(c, c->t) ? c->t : NULL};
    if (to.group != NULL)
        take_group(c, SYM_NODE, "node", add_recipient, &to);
    else if (symbol_find(c, "others") != NONE32 || !take_word(c, "others"))
        take_node(c, &i);
    else
        warn_of_no_others(c, step + 1);
    i.text = name_of(c, take_text(c));
    if (!c->bad && kind != NULL && !is_served_message(c, true, kind->text, NULL)) {
        const char *reply = nearest_word(kind->text, strlen(kind->text), served_kind_word + SERVED_ANSWER,
                                         SERVED_GRANT - SERVED_ANSWER);
        if (c->has_served && reply != NULL && token_is(c->t, "id"))
            complain(c, kind, "no client takes \"%.40s\"; did you mean \"%s\"?", kind->text, reply);
        need_counterpart(c, kind, "receive");
        warn_of_unreceived(c, step + 1, kind);
    }
    while (!c->bad && c->t->kind != T_END)
        take_field(c, kind, &send);
    i.send = (uint16_t)c->sends.n;
    *LIST_ADD(c->arena, &c->sends) = send;
    if (to.processes.n == 0)
        emit_instr(c, i);
    for (uint32_t k = 0; k < to.processes.n; k++) {
        i.process = to.processes.row[k];
        emit_instr(c, i);
    }
}

void step_receive(struct compile *c)
{
    struct instr i = begin_node_step(c, OP_RECEIVE);
    if (c->t->kind == T_STRING) {
        need_counterpart(c, c->t, "send");
        i.text = name_of(c, take_text(c));
    }
    while (!c->bad && c->t->kind != T_END) {
        if (!instr_has_limit(&i) && take_word(c, "within")) {
            const struct token *limit = c->t;
            i.has_limit = 1;
            take_time(c, &i);
            warn_of_equal_timeouts(c, limit, &i);
        } else if (!instr_has_limit(&i) && take_word(c, "until")) {
            i.has_limit = 1;
            take_due(c, &i);
        } else if (at_word(c, "within") || at_word(c, "until")) {
            complain(c, c->t, "a 'receive' has one time limit; keep either 'within' or 'until'");
        } else if (i.var == NONE16 && take_word(c, "as")) {
            i.var = take_variable(c);
        } else {
            complain(c, c->t,
                     "a message is taken with 'receive [\"KIND\"] [within D | until DUE] [as NAME]', and a job with "
                     "'claim'");
        }
    }
    emit_instr(c, i);
}

uint32_t take_message_field(struct compile *c, const struct token *variable)
{
    const char *names[MESSAGE_FIRST_FIELD + FIELD_NAMES_MAX] = {[MESSAGE_KIND] = "kind", [MESSAGE_FROM] = "from"};
    uint32_t n = MESSAGE_FIRST_FIELD, field = 0;
    for (uint32_t i = 0; i < c->message_fields.n; i++)
        names[n++] = c->message_fields.row[i];
    need_symbol(c, T_DOT);
    while (field < n && !take_word(c, names[field]))
        field++;
    if (field == n && c->t->kind == T_WORD)
        complain_unknown(c, c->t, "field of a message", names, n);
    else if (field == n)
        complain_expected(c, "a field of the message, such as 'from'");
    else if (field == MESSAGE_KIND && (c->t->kind == T_EQ || c->t->kind == T_NE) && c->t[1].kind == T_STRING)
        need_counterpart(c, &c->t[1], "send");
    else if (field >= MESSAGE_FIRST_FIELD)
        warn_of_missing_field(c, variable, c->t - 1);
    return field == n ? MESSAGE_KIND : field;
}
