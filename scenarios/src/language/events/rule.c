/* SPDX-License-Identifier: MIT
 *
 * rule.c - compiles the file's own rules (invariants), and also `sometimes` and `at end` lines outside a rule.
 *
 *     rule paid "every order is charged"
 *       after w1 writes db within 5s: expect effect "charge"
 *
 * Each indented line becomes a `struct own_line`: when to check, and an expression. A *fact* is an operand of that
 * expression which asks about the run's events, such as `effect "charge"`. Each event has one bit within its line.
 * syntax/rule_names.c has numbered the rules before, and model/queries/own_rule.h evaluates them in a run.
 */
#include <string.h>

#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/print.h"

/* --- facts -------------------------------------------------------------------------------------- */

bool fact_is_next(struct compile *c)
{
    const struct token *t = c->t;
    if (c->events.own_line == NULL || c->expr.scans > 0 || c->expr.in_where)
        return false;
    if (t->kind == T_DURATION)
        return t[1].kind == T_WORD && !word_among(t[1].text, "and or never");
    return at_word(c, "effect") || pattern_is_next(c);
}

/* Takes `effect "NAME"`, as a pattern that matches this side effect of any node. */
static struct pattern take_effect_event(struct compile *c)
{
    const struct token *at = ++c->t;
    const char *name = take_text(c);
    check_effect(c, at, name, at_word(c, "at") ? DIAG_ERROR : DIAG_WARNING);
    return (struct pattern){.at = -1,
                            .actor = NONE16,
                            .object = NONE16,
                            .verb = V_EFFECTS,
                            .n_fields = 1,
                            .which = {EFFECTS_VALUE},
                            .tag = {TAG_TEXT},
                            .value = {name_of(c, name)}};
}

static struct pattern take_rule_event(struct compile *c)
{
    struct expectation e = {0};
    if (at_word(c, "effect"))
        return take_effect_event(c);
    if (c->t->kind == T_DURATION)
        complain(c, c->t, "a rule is about every run, so its events have no time; remove it");
    else
        take_pattern(c, &e);
    return e.pattern;
}

/* Refuses the key at c->t if each step with this side effect has a literal for its key, and none has this one. */
static void check_effect_key(struct compile *c, const char *effect)
{
    const struct token *other = NULL;
    for (const struct token *t = NULL; (t = next_effect_step(c, t)) != NULL;) {
        if (t[1].kind == T_STRING && strcmp(t[1].text, effect) != 0)
            continue;
        const bool is_literal = token_is(&t[2], "key") && (t[3].kind == T_STRING || t[3].kind == T_NUMBER) &&
                                (t[4].kind == T_END || token_is(&t[4], "for"));
        if (!is_literal || (t[3].kind == c->t->kind && strcmp(t[3].text, c->t->text) == 0))
            return;
        other = &t[3];
    }
    if (other != NULL && (c->t->kind == T_STRING || c->t->kind == T_NUMBER))
        complain(c, c->t, "no step has \"%.60s\" with this key; did you mean %s%.60s%s?", effect,
                 other->kind == T_STRING ? "\"" : "", other->text, other->kind == T_STRING ? "\"" : "");
}

/* Takes `with key 7` or `with key "ann"`. */
static void take_effect_key(struct compile *c, struct pattern *effect)
{
    need_word(c, "key");
    const bool is_text = c->t->kind == T_STRING;
    if (!c->bad && !is_text && peek_literal(c) == NULL)
        complain_expected(c, "a number or a text, as in effect \"mail\" once with key 7");
    check_effect_key(c, name_text(c, (name_id)effect->value[0]));
    effect->n_fields = 2;
    effect->which[1] = EFFECTS_KEY;
    effect->tag[1] = is_text ? TAG_TEXT : TAG_INT;
    effect->value[1] = is_text ? name_of(c, take_text(c)) : (int64_t)take_count(c, 0, INT64_MAX, "a key");
}

static uint32_t events_in_line(const struct compile *c)
{
    uint32_t events = 0;
    for (uint32_t i = c->events.own_line->facts.first; i < c->facts.n; i++)
        events += c->facts.row[i].kind == FACT_EVENT;
    return events;
}

uint16_t take_fact(struct compile *c)
{
    const struct token *from = c->t;
    struct fact f = {.kind = FACT_EVENT};
    if (at_word(c, "no")) {
        struct expectation e = {0};
        take_no_leader(c, &e);
        f.kind = FACT_NO_LEADER;
        f.among = e.ids;
    } else {
        f.pattern = take_rule_event(c);
    }
    if (!c->bad && token_is(from, "effect") && (at_word(c, "once") || at_word(c, "at") || peek_literal(c) != NULL)) {
        f.kind = FACT_EFFECTS;
        f.times = take_times(c);
        if (take_word(c, "with"))
            take_effect_key(c, &f.pattern);
    }
    if (!c->bad && token_is(from, "effect") && (at_word(c, "key") || at_word(c, "with")))
        complain(c, c->t, "the key follows the number of times, as in effect \"mail\" once with key 7");
    if ((f.kind == FACT_EVENT && events_in_line(c) == LINE_FACTS_MAX) || c->facts.n == NONE16)
        complain(c, from, "a line of a rule can name at most %d events, and a file %d", LINE_FACTS_MAX, NONE16);
    if (c->bad)
        return 0;
    f.bit = f.kind == FACT_EVENT ? UINT32_C(1) << events_in_line(c) : 0;
    f.text = tokens_text(c->arena, from, c->t);
    *LIST_ADD(c->arena, &c->facts) = f;
    c->events.own_line->facts.n++;
    return (uint16_t)(c->facts.n - 1);
}

/* --- lines -------------------------------------------------------------------------------------- */

bool at_even_during(const struct compile *c)
{
    return at_word(c, "even") && token_is(&c->t[1], "during") && token_is(&c->t[2], "faults");
}

void refuse_even_during(struct compile *c)
{
    if (at_even_during(c))
        complain(c, c->t,
                 "these words belong in a line below a 'rule': 'always within D even during faults: expect ...'");
}

static void take_when(struct compile *c, struct own_line *l)
{
    static const char *const words[] = {"always", "after", "every", "at end", "sometimes"};
    if (take_word(c, "always")) {
        l->when = OWN_ALWAYS;
    } else if (take_word(c, "after")) {
        l->when = OWN_AFTER;
        l->after = take_rule_event(c);
        if (c->t->kind == T_ORDINAL)
            complain(c, c->t, "a rule is judged after each such event; remove the number");
    } else if (take_word(c, "sometimes")) {
        l->when = OWN_SOMETIMES;
    } else if (take_word(c, "every")) {
        l->when = OWN_EVERY;
        l->within = take_duration(c, 1);
    } else if (at_word(c, "at") && token_is(&c->t[1], "end")) {
        l->when = OWN_END;
        c->t += 2;
    } else if (c->t->kind == T_WORD && !word_reserved(c->t->text)) {
        complain_unknown(c, c->t, "line of a rule", words, 5);
    } else {
        complain(c, c->t, "a line of a rule begins with 'always', 'after EVENT', 'every D' or 'at end'");
    }
    if ((l->when == OWN_ALWAYS || l->when == OWN_AFTER) && take_word(c, "within"))
        l->within = take_duration(c, 1);
    l->is_hard = l->when == OWN_ALWAYS && l->within > 0 && c->t->kind == T_WORD && !at_word(c, "expect");
    if (l->is_hard) {
        if (nearest_word(c->t->text, strlen(c->t->text), (const char *[]){"even"}, 1) == NULL && !at_word(c, "even"))
            complain_expected(c, "':' or 'even during faults:'");
        need_word(c, "even");
        need_word(c, "during");
        need_word(c, "faults");
    }
    refuse_even_during(c);
    need_symbol(c, T_COLON);
}

/* Chooses the name that a violation is about: the first node or service in the condition, else the first process. */
static name_id first_actor(struct compile *c, const struct token *t)
{
    for (; t->kind != T_END; t++) {
        uint32_t symbol = t->kind == T_WORD ? symbol_find(c, t->text) : NONE32;
        if (symbol != NONE32 && symbol_at(c, symbol)->kinds & (SYM_NODE | SYM_SERVICE))
            return symbol_at(c, symbol)->name;
        uint16_t job = token_is(t, "job") && t[1].kind == T_STRING ? job_find(c, name_of(c, t[1].text)) : NONE16;
        if (job != NONE16)
            return c->queues.row[c->jobs.row[job].queue].name;
    }
    return c->processes.n > 0 ? c->processes.row[0].name : name_of(c, "net");
}

static void take_own_line(struct compile *c)
{
    struct own_line *l = c->events.own_line;
    take_when(c, l);
    need_word(c, "expect");
    const struct token *from = c->t;
    l->expr = take_expected(c, l->when == OWN_ALWAYS && l->within == 0, &l->reads);
    refuse_even_during(c);
    if (l->when == OWN_SOMETIMES && c->events.sometimes.n == SOMETIMES_MAX)
        complain(c, from, "a case can have at most %d 'sometimes' lines; each round of a 'for' counts", SOMETIMES_MAX);
    statement_end(c);
    if (c->bad || c->arena->failed)
        return;
    if (c->own_lines.n > 0) {
        const struct own_line *last = &c->own_lines.row[c->own_lines.n - 1];
        l->first_window = last->first_window + own_line_windows(last);
    }
    l->about = first_actor(c, from);
    l->text = tokens_text(c->arena, from, c->t);
    if (l->when == OWN_SOMETIMES)
        *LIST_ADD(c->arena, &c->events.sometimes) = *l;
    else
        *LIST_ADD(c->arena, &c->own_lines) = *l;
    if (l->when == OWN_EVERY)
        c->events.every = line_start(c->s, c->line);
}

static void take_line_below(struct compile *c, void *rule)
{
    struct own_line l = {.rule = *(uint32_t *)rule, .facts = {c->facts.n, 0}, .line = c->line->number};
    c->events.own_line = &l;
    c->expr.in_expectation = true;
    take_line(c, take_own_line);
    c->expr.in_expectation = false;
    c->events.own_line = NULL;
}

void compile_rule(struct compile *c)
{
    uint32_t rule = find_rule(c->s, &c->t[1]);
    ASSERT(rule >= INVARIANTS && rule < RULES);
    c->out->model.own_rule_name[rule - INVARIANTS] = name_of(c, c->t[1].text);
    c->t += 3;
    statements_below(c, c->line, take_line_below, &rule);
}

void compile_requirement(struct compile *c)
{
    uint32_t rule = find_rule(c->s, &(struct token){.kind = T_WORD, .text = END_RULE});
    if (rule == NONE32) { /* the file has too many rules, which tree_add_end_rule() has reported */
        c->bad = true;
        return;
    }
    c->out->model.own_rule_name[rule - INVARIANTS] = name_of(c, END_RULE);
    c->events.has_above = true;
    c->events.above = EXPECT_END;
    take_line_below(c, &rule);
}

void compile_sometimes(struct compile *c) { take_line_below(c, &(uint32_t){NONE32}); }

void finish_rules(struct compile *c)
{
    struct model_plan *p = &c->out->model;
    if (c->events.every != NULL && c->until == 0)
        diag_add(c->diags, token_place(c->events.every),
                 "'every' never ends; end the run with a line such as 'until 5m'");
    p->own_rules = c->s->rules;
    p->n_own_rules = c->s->n_rules;
    p->hidden_rules = c->s->hidden_rules | c->out->ignored_rules;
    p->own_lines = c->own_lines.row;
    p->n_own_lines = c->own_lines.n;
    p->facts = c->facts.row;
    p->sometimes = c->events.sometimes.row;
    p->n_sometimes = c->events.sometimes.n;
    p->visible = c->events.visible.row;
    p->n_visible = c->events.visible.n;
}
