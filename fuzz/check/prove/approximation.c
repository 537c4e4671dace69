/* SPDX-License-Identifier: MIT
 *
 * approximation.c - finds the polls and the leaders of a design, and chooses from them: see approximation.h.
 */
#include "fuzz/check/prove/approximation.h"

#include "model/plan/poll_period.h"
#include "model/program/graph.h"
#include "model/queries/steady.h"
#include "scenarios/src/runner/flow.h"
#include "sim/base/shortcut.h"

#define MANY_POLLS 50      /* a loop with this many rounds within the longest timer polls often */
#define EVENTS_IN_ROUND 10 /* of a typical poll */

/* --- which designs poll ------------------------------------------------------------------------------------------- */

/* 0: the step is no sleep of a loop. A computed `wait` counts with its shortest constant, as in `random 1s..2s`. */
static ns period_of(const struct model_plan *p, const struct flow *flow, uint32_t pc)
{
    const struct instr *step = &p->code[pc];
    if (step->op == OP_ACQUIRE)
        return p->locks[step->lock].kind == LOCK_CUSTOM ? p->locks[step->lock].retry : 0;
    if (step_awaits_round(step))
        return step->duration;
    if (step->op != OP_WAIT || loop_around(p, pc) == NONE32)
        return 0;
    if (step->expr == NONE32)
        return step->duration;
    ns least = longest_poll_period(flow);
    for (const struct expr_op *op = &p->exprs[step->expr]; op->code != EX_END; op++)
        if (op->code == EX_CONST && op->tag == TAG_NS && op->imm > 0 && op->imm < least)
            least = op->imm;
    return least;
}

static enum polling polling_of(const struct model_plan *p)
{
    int64_t most_rounds = 0;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const ns period = period_of(p, p->flow, pc);
        if (is_poll_period(p->flow, period) && costly_rounds(p->flow->longest, period) > most_rounds)
            most_rounds = costly_rounds(p->flow->longest, period);
    }
    if (most_rounds == 0)
        return POLLING_NONE;
    return most_rounds >= MANY_POLLS ? POLLING_OFTEN : POLLING_SELDOM;
}

static bool may_skip_polls(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    for (const struct instr *step = p->code; step < p->code + p->n_code; step++)
        if (step->op == OP_ACQUIRE && instr_acquire_mode(step) == ACQUIRE_BLOCK &&
            p->locks[step->lock].kind == LOCK_QUORUM)
            return true;
    return d->polling != POLLING_NONE;
}

/* The exact search of a leader that writes in every round is likely to run out of work. One that writes only if
 * something has changed is mostly idle, so its states merge, and work_without_skipping() estimates too much. */
static enum second_time time_to_skip_rounds(const struct model_plan *p)
{
    /* Rounds can be skipped only in an endless loop, and only if no program reads a clock or the like (steady.h). */
    if (!steady_is_possible(p) || !steady_rounds_are_alike(p))
        return SECOND_NEVER;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const bool is_unconditional_write = p->code[pc].op == OP_WRITE && p->code[pc].condition == 0;
        if (is_unconditional_write && loop_around(p, pc) != NONE32)
            return SECOND_SOON;
    }
    return SECOND_OUT_OF_WORK;
}

bool design_may_reduce(const struct design *d)
{
    return CAN_REDUCE && shortcut_is_on(SHORTCUT_REDUCED) && d->o->may_reduce && !d->quick && !d->thorough;
}

/* With `ignore rule exact-polls` or `ignore rule every-round`, a file accepts that approximation, and sets its bit in
 * `confirmed`. Its answer can then be a plain SAFE, so that approximation is preferred. A search that skips rounds
 * always has `skips_polls` too. */
static struct second_search choose_approximation(const struct design *d, enum second_time for_rounds)
{
    const bool has_polls = may_skip_polls(d), has_rounds = for_rounds != SECOND_NEVER;
    const bool ignores_polls = has_polls && d->c->confirmed >> DOUBT_POLLS & 1;
    const bool ignores_rounds = has_rounds && d->c->confirmed >> DOUBT_ROUNDS & 1;
    const bool gains_much = d->polling == POLLING_OFTEN || for_rounds == SECOND_SOON;
    if (design_may_reduce(d) && !gains_much && !ignores_polls && !ignores_rounds)
        return (struct second_search){SECOND_IF_LONG, .skips_polls = has_polls, .reduces = true};
    if (!has_polls && !has_rounds)
        return (struct second_search){.when = SECOND_NEVER};
    const bool needs_rounds = !has_polls || ignores_rounds || (for_rounds == SECOND_SOON && !ignores_polls);
    return (struct second_search){gains_much ? SECOND_SOON : SECOND_OUT_OF_WORK, .skips_polls = true,
                                  .skips_rounds = has_rounds && needs_rounds};
}

void design_choose_approximation(struct design *d)
{
    struct arena arena = {0};
    if (is_second_search(d)) /* it has the fields of its original */
        return;
    d->polling = POLLING_NONE;
    d->second = (struct second_search){.when = SECOND_NEVER};
    if (d->is_brief || d->c == NULL || plan_is_opaque(&d->c->model))
        return;
    if (!shortcut_is_on(SHORTCUT_POLLS) || d->c->model.n_replicas > 0) {
        if (design_may_reduce(d))
            d->second = (struct second_search){SECOND_IF_LONG, .reduces = true};
        return;
    }
    struct model_plan p = d->c->model;
    p.flow = flow_new(&arena, d->c);
    if (p.flow != NULL) {
        d->polling = polling_of(&p);
        d->second = choose_approximation(d, time_to_skip_rounds(&p));
    }
    arena_free(&arena);
}

/* --- what the exact search would need ----------------------------------------------------------------------------- */

static uint64_t clamp(uint64_t n, uint64_t least, uint64_t most)
{
    if (n < least)
        return least;
    return n < most ? n : most;
}

/* A ratio in tenths, held between 1 and 100. The estimates are not worth more beyond that. */
static uint64_t clamp_tenths(uint64_t tenths) { return clamp(tenths, 10, 1000); }

/* If an average sleep stands for R rounds, the exact search takes 0.8 R to 1.6 R times as much work. That was measured
 * on queues and locks with R from 3 to 20, and the factor grows with R. The estimate takes 0.5 R to 1.25 R. It holds
 * only if polls make most of the events. So if the skipped rounds would make the runs N times as long, the estimate is
 * at most N cubed. */
static uint64_t work_with_all_polls(const struct check_cell *skipping)
{
    const struct skipped_polls *polls = &skipping->search.reached.polls;
    const uint64_t work = skipping->search.work + 1;
    const uint64_t rounds_per_sleep = clamp(polls->rounds / (polls->sleeps + 1), 0, 10000);
    const uint64_t factor_by_rounds = rounds_per_sleep * clamp(rounds_per_sleep, 16, 40) / 32;
    const uint64_t n_in_tenths = clamp_tenths(10 + polls->rounds * EVENTS_IN_ROUND * 10 / work);
    const uint64_t n_cubed = n_in_tenths * n_in_tenths * n_in_tenths / 1000;
    return (work + skipping->search.saved_work) * clamp(factor_by_rounds, 1, n_cubed);
}

/* With skipped rounds, the work grows with the time in which faults begin, and with their lengths. For example, faults
 * began only in the first 20s (`faults_until`) of 60s (`written_until`), and half of their lengths were tried
 * (`tried_ms` of `all_ms`). Then the exact search takes 3 * 2 times as much. */
uint64_t work_without_skipping(const struct check_cell *second)
{
    const struct skipped_rounds *skipped = &second->search.reached.rounds;
    const uint64_t lengths_in_tenths = 10 * skipped->all_ms / (skipped->tried_ms + 1);
    uint64_t starts_in_tenths = 0;
    if (skipped->faults_until > 0)
        starts_in_tenths = (uint64_t)(skipped->written_until / (skipped->faults_until / 10 + 1));
    return work_with_all_polls(second) * clamp_tenths(starts_in_tenths) / 10 * clamp_tenths(lengths_in_tenths) / 10;
}
