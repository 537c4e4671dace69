/* SPDX-License-Identifier: MIT
 *
 * explain_switch.c - finds the last moment at which a safeguard would still have prevented the failure.
 *
 * The case is compiled with the lines of both sides of the safeguard. A run leaves out the cured side until some
 * moment, and the failing side from then on. That moment goes back through the times at which a thread came to such a
 * line, until the run holds.
 */
#include "fuzz/explain/explain_part.h"

#define SWITCH_EVENTS 2000000 /* of all runs together: a few tenths of a second */

enum side { ON_BOTH_SIDES, ONLY_FAILING, ONLY_CURED };

struct switching {
    struct omission omission; /* first, so that the plan's pointer leads here */
    uint8_t *side;            /* by instruction */
    ns on_from;
    struct switch_point last_visit; /* before on_from */
};

bool plan_has_line(const struct model_plan *p, uint32_t line)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->line == line)
            return true;
    return false;
}

static bool omits_other_side(struct omission *self, uint32_t pc, uint16_t client, ns now)
{
    struct switching *s = (struct switching *)self;
    if (now >= s->on_from)
        return s->side[pc] == ONLY_FAILING;
    if (s->side[pc] != ON_BOTH_SIDES)
        s->last_visit = (struct switch_point){now, client};
    return s->side[pc] == ONLY_CURED;
}

static struct replayed play_switched(struct explaining *e, struct run *run, struct switching *s, ns on_from)
{
    struct replayed outcome = {0};
    s->on_from = on_from;
    s->last_visit.client = NONE16;
    if (run_play(run, &(struct run_options){0}))
        replay_read_outcome(e->x, run, &outcome);
    else
        e->no_memory = true;
    return outcome;
}

static struct switch_point go_back(struct explaining *e, struct run *run, struct switching *s)
{
    const struct switch_point none = {0, NONE16};
    struct replayed original = {0};
    replay_read_outcome(e->x, e->x->run, &original);
    const struct replayed too_late = play_switched(e, run, s, original.at + 1);
    if (too_late.end != REPLAY_SAME || too_late.at != original.at) /* the sides differ in more than their steps */
        return none;
    for (uint64_t events = 0; s->last_visit.client != NONE16 && events < SWITCH_EVENTS; events += run->events) {
        const struct switch_point visit = s->last_visit;
        if (play_switched(e, run, s, visit.at).end == REPLAY_HOLDS)
            return visit;
    }
    return none;
}

struct switch_point explain_last_switch(struct explaining *e, uint32_t gate, const struct model_plan *cured)
{
    struct explanation *x = e->x;
    struct switch_point found = {0, NONE16};
    struct diags diags;
    struct compiled *c = scenario_compile_both_ways(x->c->scenario, x->case_index, x->base.without, x->base.put_back,
                                                    1U << gate, &diags);
    if (c == NULL)
        return found;
    struct switching s = {.omission = {omits_other_side}, .side = arena_alloc(&x->arena, c->model.n_code + 1)};
    c->signs |= x->signs;
    c->model.omission = &s.omission;
    c->model.ran = arena_alloc(&x->arena, ran_bytes(&c->model));
    struct run *run = x->arena.failed ? NULL : run_new_brief(c);
    e->no_memory |= run == NULL;
    if (run != NULL && c->model.n_clients == x->c->model.n_clients) {
        for (uint32_t pc = 0; pc < c->model.n_code; pc++)
            if (!plan_has_line(cured, c->model.code[pc].line))
                s.side[pc] = ONLY_FAILING;
            else if (!plan_has_line(&x->c->model, c->model.code[pc].line))
                s.side[pc] = ONLY_CURED;
        found = go_back(e, run, &s);
    }
    run_free(run);
    compiled_free(c);
    return found;
}
