/* SPDX-License-Identifier: MIT
 *
 * explain_switch.c - finds the last moment at which switching a safeguard on would still have prevented the failure.
 *
 * Some lines of the file exist only with the safeguard (the *cured* side), and some only without it (the *failing*
 * side). We compile the case with both. A run skips the cured side before some moment, and the failing side from then
 * on. go_back() tries each time at which a thread reached such a line, from the latest to the earliest, until the run
 * holds.
 */
#include "fuzz/explain/explain_part.h"
#include "model/program/summary.h"

#include <string.h>

#define SWITCH_EVENTS 2000000 /* of all runs together: a few tenths of a second */

enum occurrence { ON_BOTH_SIDES, ONLY_FAILING, ONLY_CURED };

/* A visit is a thread's passing the lines of the safeguard at one time, between two `receive` steps. Visits are
 * numbered from 1, and each takes only one side. */
struct switching {
    struct omission omission; /* must be first: omits_other_side() casts its pointer to this struct */
    const struct model_plan *plan;
    uint8_t *side; /* an enum occurrence for each instruction */
    struct visitor {
        uint32_t receives, visit; /* visit 0: none since its last `receive` */
        ns visited_at;
    } * thread;
    ns broke_at;
    /* The visits so far, and the first visit that takes the cured side. */
    uint32_t visits, on_from;
    struct switch_point turned_on;
};

static bool omits_other_side(struct omission *self, uint32_t pc, uint16_t client, ns now)
{
    struct switching *s = (struct switching *)self;
    struct visitor *thread = &s->thread[client];
    if (s->side[pc] != ON_BOTH_SIDES && (thread->visit == 0 || thread->visited_at != now)) {
        thread->visit = now > s->broke_at ? NONE32 : ++s->visits;
        thread->visited_at = now;
        if (thread->visit == s->on_from)
            s->turned_on = (struct switch_point){now, thread->receives, s->plan->code[pc].line, client};
    }
    if (s->side[pc] == (thread->visit >= s->on_from ? ONLY_FAILING : ONLY_CURED))
        return true;
    if (s->plan->code[pc].op == OP_RECEIVE)
        *thread = (struct visitor){.receives = thread->receives + 1};
    return false;
}

static struct replayed play_switched(struct explaining *e, struct run *run, struct switching *s, uint32_t on_from)
{
    struct replayed outcome = {0};
    s->on_from = on_from;
    s->visits = 0;
    memset(s->thread, 0, s->plan->n_clients * sizeof *s->thread);
    if (run_play(run, &(struct run_options){0}))
        replay_read_outcome(e->x, run, &outcome);
    else
        e->no_memory = true;
    return outcome;
}

static struct switch_point go_back(struct explaining *e, struct run *run, struct switching *s)
{
    const struct switch_point none = {.client = NONE16};
    struct replayed original = {0};
    replay_read_outcome(e->x, e->x->run, &original);
    s->broke_at = original.at;
    const struct replayed too_late = play_switched(e, run, s, NONE32);
    if (too_late.end != REPLAY_SAME || too_late.at != original.at) /* the sides differ in more than their steps */
        return none;
    uint64_t events = 0;
    for (uint32_t visit = s->visits; visit > 0 && events < SWITCH_EVENTS; visit--) {
        if (play_switched(e, run, s, visit).end == REPLAY_HOLDS)
            return s->turned_on;
        events += run->events;
    }
    return none;
}

struct switch_point explain_last_switch(struct explaining *e, uint32_t gate, const struct model_plan *cured)
{
    struct explanation *x = e->x;
    struct switch_point found = {.client = NONE16};
    struct diags diags;
    if (plan_is_opaque(cured)) /* the safeguard acts inside the C code */
        return found;
    const struct compiled *c = scenario_compile_both_ways(x->c->scenario, x->case_index, x->base.without,
                                                          x->base.put_back, 1U << gate, &diags);
    if (c == NULL)
        return found;
    struct switching s = {.omission = {omits_other_side}, .side = arena_alloc(&x->arena, c->model.n_code + 1)};
    s.plan = &c->model;
    s.thread = arena_alloc(&x->arena, (c->model.n_clients + 1) * sizeof *s.thread);
    struct run *run = x->arena.failed ? NULL
                                      : RUN_NEW(CASE_COMPILED(c), .faults.omission = &s.omission,
                                                .rules.signs = x->signs, .reads.what = FOR_FINDINGS);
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
