/* SPDX-License-Identifier: MIT
 *
 * times.c - compiles random durations (`random D..D`), and the deadlines of `receive until DUE` and `lead until DUE`.
 *
 * The ends of `random` must be constants, because they become a range of the plan (compiler/range.c). DUE is a point in
 * time on the node's `boottime` clock. Durations and points in time have the same type, so the checks here look at the
 * text to catch `let due = 2s` where `let due = boottime + 2s` was meant.
 */
#include "scenarios/src/language/programs/programs_part.h"

/* Rejects a variable in an end of the range. An end includes the arithmetic behind it, as in `random t..2 * t`, so
 * adding a variable to the draw needs parentheses. */
static void refuse_variable_end(struct compile *c)
{
    const struct token *first = c->t;
    for (bool more = true; more && !c->bad; c->t++) {
        while (c->t->kind == T_LPAREN)
            c->t++;
        if (c->t->kind == T_END)
            break;
        if (c->t->kind == T_WORD && peek_literal(c) == NULL && !(c->t->text[0] >= '0' && c->t->text[0] <= '9'))
            complain(c, c->t,
                     "the ends of 'random' are durations or params, and '%.40s' is neither; to compute with a draw, "
                     "write (random 1s..2s) + t",
                     c->t->text);
        c->t++;
        more = is_operator(c->t) || c->t->kind == T_DOTS;
    }
    c->t = first;
}

struct expr take_random(struct compile *c)
{
    const struct expr bad = {NONE32, TYPE_ANY, false, 0};
    const uint32_t stack = c->expr.stack, parentheses = c->expr.parentheses;
    refuse_in_script(c, "'random'");
    if (c->expr.scans > 0 || c->expr.in_where || c->sql.is_open)
        complain(c, c->t, "'random' cannot stand in a 'where'; draw it first, as in let d = random 1s..2s");
    if (c->bad || (!c->expr.may_draw && refuse_random(c)))
        return bad;
    const struct token *word = c->t++, *at = c->t, *dots = at;
    while (dots->kind != T_END && dots->kind != T_DOTS)
        dots++;
    if (dots->kind == T_END)
        complain(c, word, "'random' needs a range of durations, as in random 150ms..300ms");
    refuse_variable_end(c);
    const ns least = c->bad ? 0 : take_duration(c, 0);
    need_symbol(c, T_DOTS);
    const ns most = c->bad ? 0 : take_range_most(c, at, least);
    const uint16_t range = random_range_of_line(c, least, most);
    c->expr.stack = stack;
    c->expr.parentheses = parentheses;
    if (c->bad)
        return bad;
    if (range == 0)
        return expr_push(c, (struct expr_op){.code = EX_CONST, .tag = TAG_NS, .imm = least}, TYPE_NS);
    return expr_push(c, (struct expr_op){.code = EX_RANDOM, .arg = (uint16_t)(range - 1)}, TYPE_NS);
}

static bool reads_boottime(const struct compile *c)
{
    for (const struct token *t = c->s->src.tokens.row; t < LIST_END(&c->s->src.tokens); t++)
        if (token_is(t, "boottime"))
            return true;
    return false;
}

/* The variable that this `let` sets, without any `my.`. */
static const struct token *variable_of_let(const struct token *let)
{
    if (token_is(&let[1], "my") && let[2].kind == T_DOT)
        return &let[3];
    return &let[1];
}

/* A value that names no variable and no clock is a duration, such as `2s` or `random 1s..2s`. */
static bool is_plain_duration(struct compile *c, const struct token *value)
{
    const struct token *const here = c->t;
    bool has_duration = false, has_name = false;
    for (c->t = value; c->t->kind != T_END; c->t++) {
        const struct token *literal = peek_literal(c);
        if (literal != NULL)
            has_duration |= literal->kind == T_DURATION && literal->value != 0;
        else
            has_name |= c->t->kind == T_WORD && !token_is(c->t, "random");
    }
    c->t = here;
    return has_duration && !has_name;
}

/* Rejects a deadline whose variable is set to a plain duration. That time would have passed at once, and a lease or
 * timer would silently do nothing. */
static void refuse_duration_as_due(struct compile *c, const struct token *due)
{
    const bool is_shared = token_is(due, "my") && due[1].kind == T_DOT;
    const struct token *name = is_shared ? due + 2 : due;
    if (name->kind != T_WORD || name + 1 != c->t || c->body.program == NULL)
        return;
    const struct line *head = &c->s->src.lines.row[c->body.program->line];
    const struct line *last = &c->s->src.lines.row[head->end - 1];
    const struct token *end = &c->s->src.tokens.row[last->first + last->n];
    for (const struct token *let = &c->s->src.tokens.row[head->first];
         (let = next_step(c, let, "let")) != NULL && let < end;) {
        const struct token *set = variable_of_let(let);
        if (token_is(set, name->text) && (set != let + 1) == is_shared && set[1].kind == T_EQ &&
            is_plain_duration(c, set + 2))
            complain(c, set + 2,
                     "this is a duration, but 'until' in line %u needs a time on the node's clock; put 'boottime +' "
                     "before it",
                     token_place(due).line);
    }
}

void take_due(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    const struct expr due = take_expr(c);
    if (c->bad)
        return;
    if (due.constant && due.type == TYPE_NS)
        complain(c, at, "'until' takes a time on the node's clock, not a duration; write %s",
                 i->op == OP_LEAD ? "let asked = boottime before the node asks, and then lead until asked + 2s"
                                  : "'within' for a duration, or let due = boottime + 1s and then receive until due");
    else if (due.type != TYPE_NS && due.type != TYPE_ANY)
        complain(c, at, "the value after 'until' is not a time; compute it as in let due = boottime + 1s");
    else if (!reads_boottime(c))
        complain(c, at,
                 "'until' takes a time on the 'boottime' clock, which no line reads; compute it as in let due = "
                 "boottime + 1s");
    refuse_duration_as_due(c, at);
    i->due_expr = due.first;
}

void warn_of_equal_timeouts(struct compile *c, const struct token *at, const struct instr *i)
{
    uint32_t nodes = 0;
    if (c->checks == NULL || c->bad || at->origin != 0 || scenario_is_finding(c->s) || !step_has_range(i))
        return;
    for (const struct runner *r = c->runners.row; r < LIST_END(&c->runners); r++)
        nodes += &c->programs.row[r->program] == c->body.program;
    if (nodes > 1)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(at),
                  "all nodes that run this line take the same time from its range; for timeouts that differ, write "
                  "'random' before the range");
}
