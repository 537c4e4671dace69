/* SPDX-License-Identifier: MIT
 *
 * range.c - compiles ranges of durations: `net delay 1ms..200ms`, `work 1s..1m`, `random 1s..2s`.
 *
 * Each range is an entry of c->ranges. The links or steps that come from one line share the entry. A `stretch` fault
 * sets a time within a range, and check_stretches() rejects one that has no range to act on.
 */
#include "model/program/summary.h"
#include "scenarios/src/language/compiler/compile.h"

/* Returns 1 + the range's index, or 0 for equal ends or after an error. `ordinal` numbers equal ranges of different
 * lines, from 1. */
static uint16_t add_range(struct compile *c, ns least, ns most, bool is_random)
{
    struct range_plan range = {least, most, c->line->number, 1, is_random};
    if (c->bad || least == most)
        return 0;
    for (uint32_t i = 0; i < c->ranges.n; i++) {
        const struct range_plan *other = &c->ranges.row[i];
        if (other->least != least || other->most != most || other->is_random != is_random)
            continue;
        if (other->line == range.line)
            return (uint16_t)(i + 1);
        range.ordinal++;
    }
    if (c->ranges.n >= RANGES_MAX) {
        complain(c, c->t - 1, "a case can have at most %u ranges", RANGES_MAX);
        return 0;
    }
    *LIST_ADD(c->arena, &c->ranges) = range;
    return (uint16_t)c->ranges.n;
}

uint16_t range_of_line(struct compile *c, ns least, ns most) { return add_range(c, least, most, false); }
uint16_t random_range_of_line(struct compile *c, ns least, ns most) { return add_range(c, least, most, true); }

bool refuse_random(struct compile *c)
{
    if (!at_word(c, "random") || peek_literal(c) != NULL)
        return false;
    complain(c, c->t, "'random' can stand only in a program's 'let', 'wait', 'work' and 'receive within'; %s",
             c->expr.may_draw ? "its own ends are fixed times, as in random 150ms..300ms"
                              : "draw it there, as in let d = random 1s..2s");
    return true;
}

void take_range_end(struct compile *c, const struct token *at, struct instr *i)
{
    ASSERT(step_is(i, HAS_RANGE));
    if (i->expr != NONE32)
        complain(c, at, "a range needs two fixed times, as in 1s..1m; this one is not known before the run");
    i->range = range_of_line(c, i->duration, take_range_most(c, at, i->duration));
}

static bool has_range(const struct compile *c, const struct fault_plan *f)
{
    for (const struct range_plan *r = c->ranges.row; r < LIST_END(&c->ranges); r++)
        if (stretch_names(f, r))
            return true;
    return false;
}

static bool has_ranged_step(const struct model_plan *p, uint16_t thread)
{
    return p->actor_of[thread].client != NONE16 && client_has_range(p, p->actor_of[thread].client);
}

void check_stretches(struct compile *c)
{
    for (const struct fault_plan *f = c->faults.row; f < LIST_END(&c->faults); f++) {
        const struct line *line = c->s->src.lines.row;
        const char *problem = NULL;
        if (f->kind == FAULT_STRETCH_ALL && !has_range(c, f))
            problem = c->out->model.n_drawers > 0
                          ? "this case has no such range, and 'stretch all' leaves 'random' alone; set one draw, as in "
                            "stretch n1 #2 to 200ms"
                          : "this case has no such range; write it as its line does, as in stretch all 1s..1m";
        if (f->kind == FAULT_STRETCH_STEP && !has_ranged_step(&c->out->model, f->thread))
            problem = "this thread has no step to stretch; give its 'work' or 'wait' a range, as in work 1s..1m";
        if (problem == NULL)
            continue;
        while (line->number != f->line)
            line++;
        const struct token *word = line_start(c->s, line);
        while (word[1].kind != T_END && !token_is(word, "stretch"))
            word++;
        diag_add(c->diags, token_place(word), "%s", problem);
    }
}
