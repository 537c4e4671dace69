/* SPDX-License-Identifier: MIT
 *
 * expect.c - what must be true: expectations, and the verdict of the case.
 *
 * Behind `expect` stands an expression, a count of effects, `no leader among ...`, or a line of the
 * printed trace. The line is told from an expression by its second word, which is a verb.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/print.h"

/* --- names of effects ----------------------------------------------------------------------------------- */

#define EFFECTS_NAMED 64 /* of which the nearest is looked for */

const struct token *next_effect_step(const struct compile *c, const struct token *after)
{
    const struct token *tokens = c->s->src.tokens.row;
    for (const struct token *t = (after == NULL ? tokens : after) + 1; t < tokens + c->s->src.tokens.n; t++)
        if ((t[-1].kind == T_END || t[-1].kind == T_CLOSE || t[-1].kind == T_COLON) && token_is(t, "effect"))
            return t;
    return NULL;
}

/* Reports a name that no step has in any case: such an effect never happens. */
void check_effect(struct compile *c, const struct token *at, const char *name, enum diag_level level)
{
    const char *names[EFFECTS_NAMED] = {0};
    uint32_t n = 0;
    if (c->bad || (level != DIAG_ERROR && c->checks == NULL))
        return;
    for (const struct token *t = NULL; (t = next_effect_step(c, t)) != NULL;) {
        if (t[1].kind != T_STRING || strcmp(t[1].text, name) == 0)
            return; /* a param's may be any */
        if (n < EFFECTS_NAMED)
            names[n++] = t[1].text;
    }
    const char *near = nearest_word(name, strlen(name), names, n);
    for (uint32_t i = 0; i < n && near == NULL; i++)
        if (strstr(names[i], name) != NULL || strstr(name, names[i]) != NULL)
            near = names[i];
    char hint[96] = "";
    if (near != NULL)
        snprintf(hint, sizeof hint, "; did you mean \"%.60s\"?", near);
    else if (n > 0)
        snprintf(hint, sizeof hint, "; the file has \"%.60s\"%s", names[0], n > 1 ? ", for example" : "");
    if (level == DIAG_ERROR)
        complain(c, at, "no step has the effect \"%.60s\"%s", name, hint);
    else
        diag_warn(c->checks->warnings, level, token_place(at),
                  "no step has the effect \"%.60s\", so it can never happen%s", name, hint);
}

/* --- a line of the trace -------------------------------------------------------------------------------- */

static bool field_hidden(const char *name) { return name[0] == '.'; }

/* Whether the token can be a value: a literal, or a name that a record may show. */
static bool at_value(const struct compile *c)
{
    return c->t->kind != T_WORD || at_word(c, "true") || at_word(c, "false") || name_known(c, c->t->text) != NONE16;
}

/* The next field that may stand here, from j on: by its name, or, for one without a name, by a value. */
static uint32_t find_field(const struct compile *c, const struct verb *verb, uint32_t j)
{
    for (uint32_t k = j; k < verb->fields; k++)
        if (!field_hidden(verb->field_name[k]) && verb->field_name[k][0] != '\0' && at_word(c, verb->field_name[k]))
            return k;
    for (uint32_t k = j; k < verb->fields; k++)
        if (verb->field_name[k][0] == '\0' && at_value(c))
            return k;
    return NONE32;
}

static void field_unknown(struct compile *c, const struct verb *verb, uint32_t from)
{
    const char *words[RECORD_FIELDS];
    uint32_t n = 0;
    for (uint32_t k = from; k < verb->fields; k++)
        if (!field_hidden(verb->field_name[k]) && verb->field_name[k][0] != '\0')
            words[n++] = verb->field_name[k];
    if (c->t->kind == T_WORD && n > 0)
        complain_unknown(c, c->t, "detail", words, n);
    else
        complain_expected(c, n > 0 ? "a detail of the event, in the order that `trace` prints them"
                                   : "the end of the line");
}

/* A bare name: of a node, thread, service, register, row, message, error ... */
static struct value take_name_value(struct compile *c)
{
    char text[NAME_BYTES_MAX * 4];
    const struct token *at = c->t;
    if (take_word(c, "none"))
        return (struct value){0, TAG_NONE};
    if (take_word(c, "true"))
        return (struct value){1, TAG_BOOL};
    if (take_word(c, "false"))
        return (struct value){0, TAG_BOOL};
    take_path_text(c, text, sizeof text);
    if (!c->bad && c->t->kind == T_SLASH && table_at(c, at) != NONE16) {
        c->t = at;
        return (struct value){take_row_name(c, false), TAG_NAME};
    }
    if (!c->bad && c->t->kind == T_SLASH) {
        c->t = at;
        uint16_t reg = take_register(c);
        return (struct value){c->bad || reg >= c->registers.n ? 0 : c->registers.row[reg].name, TAG_NAME};
    }
    name_id name = name_known(c, text);
    if (name == NONE16 && !c->bad)
        symbol_unknown(c, at, text, SYM_ACTOR, "name");
    if (!c->bad)
        name_used(c, text);
    return (struct value){name, TAG_NAME};
}

static struct value take_field_value(struct compile *c)
{
    if (c->t->kind == T_PLUS || c->t->kind == T_MINUS) {
        const struct token *sign = c->t;
        if (sign[1].kind == T_NUMBER && sign->glued) {
            c->t += 2;
            return (struct value){sign->kind == T_MINUS ? -sign[1].value : sign[1].value, TAG_INT};
        }
        return (struct value){take_signed_duration(c), TAG_NS};
    }
    const struct token *literal = peek_literal(c);
    if (literal == NULL && c->t->kind == T_WORD)
        return take_name_value(c);
    if (literal == NULL) {
        complain_expected(c, "a value");
        return (struct value){0, TAG_NONE};
    }
    c->t++;
    if (literal->kind == T_STRING)
        return (struct value){name_of(c, literal->text), TAG_TEXT};
    return (struct value){literal->value, literal->kind == T_DURATION ? TAG_NS : TAG_INT};
}

static bool pattern_ends(const struct compile *c)
{
    bool goes_on = c->t->kind == T_COLON || c->t->kind == T_ORDINAL || at_word(c, "and") || at_word(c, "or") ||
                   at_word(c, "within") || at_even_during(c);
    return c->t->kind == T_END || c->t->kind == T_RPAREN || (c->events.own_line != NULL && goes_on);
}

static bool at_late_object(const struct compile *c, uint32_t verb)
{
    return word_before_object(verb) != NULL && at_word(c, word_before_object(verb));
}

/* `for app` and `on db.2` stand behind the details. */
static bool at_tail(const struct compile *c, uint32_t verb)
{
    return at_late_object(c, verb) || (c->replicas.n > 0 && at_word(c, "on"));
}

static const struct replica_plan *replica_called(const struct compile *c, int64_t name)
{
    for (uint32_t i = 0; i < c->replicas.n; i++)
        if (c->replicas.row[i].name == name)
            return &c->replicas.row[i];
    return NULL;
}

/* See struct pattern. */
static uint16_t programs_of(const struct compile *c, int64_t name)
{
    const struct replica_plan *r = replica_called(c, name);
    return r == NULL || r->programs == NONE16 ? 0 : (uint16_t)(c->processes.row[r->programs].name + 1);
}

static void take_tail(struct compile *c, struct pattern *p)
{
    if (!c->bad && p->object == NONE16 && at_late_object(c, p->verb)) {
        c->t++;
        p->object = take_object(c, p->verb);
    }
    if (c->bad || c->replicas.n == 0 || !take_word(c, "on"))
        return;
    const struct token *at = c->t;
    uint32_t symbol;
    name_id name = take_actor(c, &symbol);
    if (!c->bad && replica_called(c, name) == NULL)
        complain(c, at, "expected a replica after 'on', such as %.60s", name_text(c, c->replicas.row[0].name));
    if (!c->bad)
        p->on = (uint16_t)(symbol_at(c, symbol)->service_process + 1);
}

static void take_fields(struct compile *c, struct pattern *p)
{
    const struct verb *verb = &verb_table[p->verb];
    for (uint32_t j = 0; !c->bad && !pattern_ends(c) && !at_tail(c, p->verb);) {
        uint32_t k = find_field(c, verb, j);
        if (k == NONE32 || p->n_fields == RECORD_FIELDS) {
            field_unknown(c, verb, j);
            return;
        }
        if (verb->field_name[k][0] != '\0')
            c->t++;
        const struct token *at = c->t;
        struct value v = take_field_value(c);
        if ((p->verb == V_EFFECTS || p->verb == V_REPEATS) && k == 0 && v.tag == TAG_TEXT)
            check_effect(c, at, name_text(c, (name_id)v.v), DIAG_WARNING);
        if (v.tag == TAG_NAME && p->detail_programs == 0)
            p->detail_programs = programs_of(c, v.v);
        p->which[p->n_fields] = (uint8_t)k;
        p->tag[p->n_fields] = (uint8_t)v.tag;
        p->value[p->n_fields++] = v.v;
        j = k + 1;
    }
}

/* Whether the word at c->t begins a detail of this verb, rather than its object. */
static bool at_field_name(const struct compile *c, const struct verb *verb)
{
    for (uint32_t k = 0; k < verb->fields; k++)
        if (!field_hidden(verb->field_name[k]) && verb->field_name[k][0] != '\0' && at_word(c, verb->field_name[k]))
            return true;
    return false;
}

struct members {
    LIST(name_id) names;
};

static void add_member(struct compile *c, uint32_t symbol, void *context)
{
    struct members *all = context;
    const struct symbol *s = symbol_at(c, symbol);
    *LIST_ADD(c->arena, &all->names) = s->name;
    for (uint32_t i = 0; s->kinds & SYM_NODE && i < c->threads.n; i++)
        if (c->threads.row[i].process == s->program && c->threads.row[i].name != s->name)
            *LIST_ADD(c->arena, &all->names) = c->threads.row[i].name;
}

/* A group does what any thread of any of its members does. */
static void take_actors(struct compile *c, struct pattern *p, uint32_t *symbol)
{
    struct members all = {0};
    if (!is_group(c, c->t)) {
        p->actor = take_subject(c, symbol);
        return;
    }
    *symbol = symbol_find(c, c->t->text);
    visit_name(c, c->t++, SYM_ACTOR, "node or service", add_member, &all);
    p->actor = symbol_at(c, *symbol)->name;
    p->members = all.names.row;
    p->n_members = (uint16_t)all.names.n;
}

/* Like every verb, `leads` is an event, but it reads like a state. With a time or a deadline, the event is meant. */
static void warn_of_past_leader(struct compile *c, const struct expectation *e, const struct token *verb)
{
    const struct own_line *rule = c->events.own_line;
    const bool is_trigger = c->t->kind == T_COLON || at_word(c, "within");
    const bool has_deadline = rule != NULL ? rule->within > 0 : e->when == EXPECT_WITHIN;
    if (c->bad || c->checks == NULL || is_trigger || has_deadline || e->pattern.at >= 0)
        return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(verb),
              "'leads' means 'has begun to lead', even if that has ended; write 'NODE holds leadership' for the "
              "present, or 'takes-lead' for the event");
}

void take_pattern(struct compile *c, struct expectation *e)
{
    struct pattern *p = &e->pattern;
    uint32_t symbol;
    e->what = EXPECT_EVENT;
    p->at = c->t->kind == T_DURATION ? take_duration(c, 0) : -1;
    p->object = NONE16;
    bool note = p->at >= 0 && take_symbol(c, T_LPAREN);
    const struct token *subject = c->t;
    take_actors(c, p, &symbol);
    c->events.in_notes = p->at >= 0;
    const struct token *verb_word = c->t;
    uint32_t verb = c->bad ? NONE32 : take_verb(c);
    c->events.in_notes = false;
    check_subject(c, subject, symbol, verb);
    if (c->bad)
        return;
    p->verb = (uint16_t)verb;
    bool value = at_word(c, "true") || at_word(c, "false") || at_word(c, "none");
    if (object_is_next(c, verb) && !value && !pattern_ends(c) && !at_tail(c, verb) &&
        !at_field_name(c, &verb_table[verb]))
        p->object = take_object(c, verb);
    take_fields(c, p);
    take_tail(c, p);
    p->object_programs = programs_of(c, p->object);
    if (verb == V_TAKES_LEAD && token_is(verb_word, "leads"))
        warn_of_past_leader(c, e, verb_word);
    if (note)
        need_symbol(c, T_RPAREN);
}

/* --- the other forms --------------------------------------------------------------------------------------- */

struct times take_times(struct compile *c)
{
    static const char *const bounds[] = {"most", "least"};
    bool at_most = false, at_least = false;
    uint32_t count = 1;
    if (take_word(c, "at")) {
        at_most = take_word(c, "most");
        at_least = !at_most && take_word(c, "least");
        if (!at_most && !at_least && c->t->kind == T_WORD)
            complain_unknown(c, c->t, "word", bounds, 2);
        else if (!at_most && !at_least)
            complain_expected(c, "'most' or 'least'");
    }
    if (!take_word(c, "once")) {
        if (!c->bad && peek_literal(c) == NULL)
            complain_expected(c, "'once', or a number and 'times'");
        count = (uint32_t)take_count(c, 0, COUNT_MAX, "a number of times");
        need_word(c, "times");
    }
    return (struct times){at_most ? 0 : count, at_least ? NONE32 : count};
}

struct times take_effects(struct compile *c, name_id *effect, bool negated)
{
    need_word(c, "effect");
    const struct token *at = c->t;
    const char *name = take_text(c);
    *effect = name_of(c, name);
    bool is_bound = at_word(c, "at");
    struct times times = negated && c->t->kind == T_END ? (struct times){1, NONE32} : take_times(c);
    check_effect(c, at, name, is_bound || negated == (times.most == 0) ? DIAG_ERROR : DIAG_WARNING);
    return times;
}

static void take_effect(struct compile *c, struct expectation *e)
{
    e->what = EXPECT_EFFECT;
    e->times = take_effects(c, &e->text, e->negated);
    if (!c->bad && at_word(c, "with"))
        complain(c, c->t, "only a rule, or an 'at end' line for all cases, can name a key; put this line into a rule");
    if (e->negated && e->times.least > 0 && e->times.most == NONE32) { /* `not effect "x"` is `effect "x" 0 times` */
        e->times = (struct times){0, e->times.least - 1};
        e->negated = false;
    }
}

static void visit_leader(struct compile *c, uint32_t symbol, void *first_id)
{
    const struct symbol *s = symbol_at(c, symbol);
    if (s->kinds & (SYM_STORE | SYM_QUEUE | SYM_TABLE))
        complain(c, c->t - 1, "a %s cannot lead or vote; name a node or a voter",
                 s->kinds & SYM_STORE   ? "store"
                 : s->kinds & SYM_QUEUE ? "queue"
                                        : "table");
    else
        visit_processes(c, symbol, first_id);
}

void take_no_leader(struct compile *c, struct expectation *e)
{
    c->t++;
    e->what = EXPECT_NO_LEADER;
    need_word(c, "leader");
    need_word(c, "among");
    uint32_t first = c->ids.n;
    take_paths(c, SYM_NODE | SYM_VOTER | SYM_LOCK, "node or voter", visit_leader, &first);
    e->ids = (struct ids){first, c->ids.n - first};
}

/* Behind a path: a word that is no operator is a verb. */
bool pattern_is_next(struct compile *c)
{
    const struct token *t = c->t;
    if (query_is_next(c) || is_node_status(t) || is_node_variable(t) || is_count_of_nodes(c, t))
        return false;
    if (t->kind == T_DURATION && (t[1].kind == T_WORD || t[1].kind == T_LPAREN))
        return true;
    if (t->kind != T_WORD || token_is(t, "not") || token_is(t, "token") || token_is(t, "none") || holds_is_next(c))
        return false;
    while (t[1].kind == T_DOT && t[2].kind == T_WORD)
        t += 2;
    return t[1].kind == T_WORD && !word_among(t[1].text, "and or never");
}

static void take_condition(struct compile *c, struct expectation *e)
{
    e->what = EXPECT_EXPR;
    e->expr = take_expected(c, e->when == EXPECT_ALWAYS && !e->negated, &e->reads);
}

static void take_what(struct compile *c, struct expectation *e)
{
    if (c->t->kind == T_END)
        complain_expected(c, "a condition or an event");
    else if (at_word(c, "effect"))
        take_effect(c, e);
    else if (at_word(c, "no") && !query_is_next(c))
        take_no_leader(c, e);
    else if (at_word(c, "job") && c->t[1].kind == T_STRING)
        take_condition(c, e);
    else if (at_word(c, "job") && c->t[1].kind == T_WORD && symbol_find(c, "job") == NONE32)
        complain(c, &c->t[1], "put the job's name in double quotes, as in job \"%.60s\"", c->t[1].text);
    else if (pattern_is_next(c))
        take_pattern(c, e);
    else
        take_condition(c, e);
}

/* `after EVENT: expect`: a trigger that only notes the time. */
static uint32_t note_trigger(struct compile *c, const struct event *event)
{
    if (event == NULL)
        return NONE32;
    *LIST_ADD(c->arena, &c->triggers) = event->plan;
    *LIST_ADD(c->arena, &c->events.trigger_lines) = c->line->number;
    return c->triggers.n - 1;
}

/* `within` counts from the time of the expectation above it. */
static void check_above(struct compile *c)
{
    const struct token *at = line_start(c->s, c->line);
    static const char counts[] = "'within' counts from the expectation above it";
    if (!c->events.has_above)
        complain(c, at, "%s, but in case %.40s there is none", counts, c->out->name);
    else if (c->events.above == EXPECT_END)
        complain(c, at, "%s, but nothing happens after 'at end'", counts);
    else if (c->events.above == EXPECT_ALWAYS)
        complain(c, at, "%s, but 'always' has no time", counts);
}

/* Whether the rest of the line has `and` or `or` outside of brackets and of a `where`. */
static bool joins_conditions(const struct token *t)
{
    for (int32_t depth = 0; t->kind != T_END && !(depth == 0 && token_is(t, "where")); t++) {
        if (t->kind == T_LPAREN)
            depth++;
        else if (t->kind == T_RPAREN)
            depth--;
        else if (depth == 0 && (token_is(t, "and") || token_is(t, "or")))
            return true;
    }
    return false;
}

void compile_expectation(struct compile *c, enum expect_when when, ns time, const struct event *event)
{
    struct expectation e = {.when = when,
                            .time = time,
                            .trigger = NONE32,
                            .anchor = NONE32,
                            .expr = NONE32,
                            .text = NONE16,
                            .line = c->line->number};
    e.pattern.actor = e.pattern.object = NONE16;
    e.pattern.at = -1;
    need_word(c, "expect");
    const struct token *at = c->t;
    if (when == EXPECT_WITHIN)
        check_above(c);
    c->events.has_above = true;
    c->events.above = (uint8_t)when;
    e.negated = !line_reads_nodes(c->t) && take_word(c, "not"); /* there, `not` binds as it does in a rule */
    if (e.negated && c->checks != NULL && joins_conditions(c->t))
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(at),
                  "this 'not' covers the whole line; write 'not (A or B)' to say so, or '(not A) or B' for one part");
    c->expr.in_expectation = true;
    if (!c->bad)
        take_what(c, &e);
    c->expr.in_expectation = false;
    statement_end(c);
    if (when == EXPECT_ALWAYS && e.what == EXPECT_EFFECT && (e.negated || e.times.least > 0))
        complain(c, at, "no side effect has happened when a run begins; write 'at most' here, or use 'at end:'");
    else if (when == EXPECT_ALWAYS && e.what != EXPECT_EXPR && e.what != EXPECT_EFFECT)
        complain(c, at, "'always: expect' needs a comparison, not an event");
    if (c->bad)
        return;
    if (when == EXPECT_ALWAYS)
        e.written = tokens_text(c->arena, at, c->t);
    e.names_case = line_names_case(c->s, c->line);
    e.trigger = note_trigger(c, event);
    if (when == EXPECT_WITHIN && c->expectations.n > 0)
        e.anchor = c->expectations.n - 1;
    *LIST_ADD(c->arena, &c->expectations) = e;
}

/* --- the verdict of the case ---------------------------------------------------------------------------------- */

static uint32_t take_invariant(struct compile *c, bool sign)
{
    const char *words[RULES + 1];
    const struct token *at = c->t;
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->s->n_rules + INVARIANTS; i++) {
        bool own = i < c->s->n_rules; /* these come first, because they hide built-in rules */
        const struct invariant_word *w = own ? &c->s->rules[i] : &invariant_table[i - c->s->n_rules];
        if (take_word(c, w->name)) {
            if (sign && w->kind != INV_SIGN)
                complain(c, at, "'holds' already includes '%s'; name only warnings here", w->name);
            return own ? INVARIANTS + i : i - c->s->n_rules;
        }
        if (!sign || w->kind == INV_SIGN)
            words[n++] = w->name;
    }
    if (!sign)
        words[n++] = "split-brain";
    if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, sign ? "warning" : "rule", words, n);
    else
        complain_expected(c, sign ? "the name of a warning" : "the name of a rule");
    return 0;
}

static void take_violation(struct compile *c)
{
    struct expected_violation v = {.by = NONE16, .from = -1, .to = -1};
    const struct token *at = c->t;
    uint32_t symbol;
    v.rules = take_word(c, "split-brain") ? SPLIT_BRAIN_RULES : rules_meant_by(take_invariant(c, false));
    c->out->calls_ending_wrong |= v.rules == RULES_OF_BAD_ENDS;
    for (uint32_t i = 0; i < c->out->n_expected; i++)
        if (c->out->expected[i].rules == v.rules)
            complain(c, at, "'%s' appears twice; remove one", at->text);
    if (v.rules >> INVARIANTS != 0 && at_word(c, "by"))
        complain(c, c->t, "a rule of the file blames no node; remove 'by' and the name");
    if (take_word(c, "by"))
        v.by = take_actor(c, &symbol);
    if (take_word(c, "at"))
        take_range(c, &v.from, &v.to);
    if (!c->bad && c->out->n_expected == VIOLATIONS_MAX)
        complain(c, at, "a case can name at most %d rules", VIOLATIONS_MAX);
    if (c->bad)
        return;
    c->out->expected[c->out->n_expected++] = v;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (invariant_table[i].kind == INV_SIGN)
            c->out->signs |= v.rules & RULE_BIT(i);
}

static void take_sign(struct compile *c)
{
    const struct token *at = c->t;
    uint32_t sign = take_invariant(c, true);
    if ((c->out->signs & rules_meant_by(sign)) == rules_meant_by(sign))
        complain(c, at, "'%s' appears twice; remove one", at->text);
    c->out->signs |= rules_meant_by(sign);
    c->out->required |= rules_meant_by(sign);
}

void compile_case_line(struct compile *c)
{
    const struct case_row *row = &c->s->cases.row[c->case_index];
    if (c->s->src.lines.row[row->line].bad)
        return;
    statement_begin(c, &c->s->src.lines.row[row->line]);
    c->t = &c->s->src.tokens.row[row->result];
    c->out->violates = take_word(c, "violates");
    if (c->out->violates)
        take_violation(c);
    else if (c->t->kind != T_END)
        need_word(c, "holds");
    while (take_word(c, "and"))
        c->out->violates ? take_violation(c) : take_sign(c);
    c->out->to_mend = c->out->violates && take_word(c, "until");
    if (c->out->to_mend)
        need_word(c, "mended");
    statement_end(c);
    for (uint32_t i = 0; i < INVARIANTS && !c->out->violates && c->checks != NULL; i++)
        if (row->stated[i] != 0 && !(c->out->signs >> i & 1) && (i != INV_NO_LOCK_FOREVER || c->s->language < 2))
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(&c->s->src.tokens.row[row->result]),
                      "'with' only sets the time of this warning; to check it, write 'holds and %s'",
                      invariant_table[i].name);
}
