/* SPDX-License-Identifier: MIT
 *
 * leader_loss.c - see leader_loss.h.
 */
#include "fuzz/schedules/leader_loss.h"

#include "fuzz/schedules/sample.h"

#define HELD_AMONG 12 /* messages: a few rounds of a small cluster */

static uint32_t next_below(struct leader_loss *f, uint32_t n)
{
    f->h = sample_hash(f->h, 1);
    return sample_below(f->h, n);
}

struct leader_loss leader_loss_begin(const struct player *p, const struct mix *mix, uint64_t seed)
{
    struct leader_loss f = {.player = p, .h = seed, .timer = mix->timer, .begins = NS_NEVER, .victim = NONE16};
    if (!mix->loses_node)
        return f;
    const ns latest = mix->calm_from < p->sp->calm_end ? mix->calm_from : p->sp->calm_end / 2;
    f.begins = latest / 1000 * next_below(&f, 1000);
    if (mix->mixer->calm_from == NS_NEVER || next_below(&f, 2) == 0)
        f.messages = 1 + next_below(&f, HELD_AMONG);
    f.cuts = f.messages > 0 || next_below(&f, 3) == 0; /* a node that is down would never get them */
    return f;
}

static uint16_t choose_victim(struct leader_loss *f, const struct choice_point *p)
{
    const struct space *sp = f->player->sp;
    const uint16_t leader = query_leader(f->player->run->sim);
    if (leader != NONE16 && next_below(f, 4) != 0)
        return leader;
    if (p->actor == NONE16 || (leader == NONE16 && sp->c.model.leadership != 0 && next_below(f, 64) != 0))
        return NONE16;
    return sp->process_of[p->actor];
}

/* Delays or duplicates this message, by one to three times the timer of the mix. */
static struct strike hold(struct leader_loss *f, const struct choice_point *p)
{
    const struct space *sp = f->player->sp;
    const uint32_t kind = next_below(f, 2) == 0 ? FAULT_DELAY : FAULT_DUPLICATE;
    const struct ids span = sp->of_kind[kind][1]; /* not the frozen part, whose sizes are fixed */
    const ns length = (f->timer + f->timer / 100 * next_below(f, 200)) / sp->resolution * sp->resolution;
    for (const struct family *family = &sp->families[span.first]; family < &sp->families[span.first + span.n]; family++)
        if (sample_fits(sp, family, p, KIND_BIT(kind)))
            return (struct strike){sp->own + family->first, length < sp->offers[family->first].most ? length : 0};
    return NO_STRIKE;
}

/* Draws a permanent fault of the victim, such as a crash. With a peer, it draws a cut of their link instead. */
static struct strike lasting_fault(struct leader_loss *f, uint16_t peer)
{
    const struct space *sp = f->player->sp;
    struct strike drawn = NO_STRIKE;
    uint32_t n = 0;
    for (uint32_t i = sp->n_sampled; i-- > 0;) {
        const struct offer *o = &sp->offers[i];
        const bool hits = (o->victim == f->victim && o->peer == peer) || (o->victim == peer && o->peer == f->victim);
        if (hits && fault_is_loss(&sp->faults[sp->own + i]) && next_below(f, ++n) == 0)
            drawn.fault = sp->own + i;
    }
    return drawn;
}

static bool run_same_program(const struct model_plan *p, uint16_t one, uint16_t other)
{
    return is_worker(p, one) && is_worker(p, other) &&
           p->clients[p->actor_of[p->sim->processes[one].first_thread].client].code ==
               p->clients[p->actor_of[p->sim->processes[other].first_thread].client].code;
}

struct strike leader_loss_draw(struct leader_loss *f, const struct choice_point *p)
{
    const struct model_plan *plan = &f->player->sp->c.model;
    if (f->victim == NONE16)
        f->victim = choose_victim(f, p);
    if (f->victim == NONE16)
        return NO_STRIKE;
    if (f->messages > 0) {
        if (p->kind != CHOICE_MESSAGE || p->to != f->victim)
            return NO_STRIKE;
        f->messages--;
        return next_below(f, 2) == 0 ? hold(f, p) : NO_STRIKE;
    }
    if (class_of_point(p) != POINT_OF_STEP)
        return NO_STRIKE;
    while (f->cuts && f->peer < plan->sim->n_processes) {
        const uint16_t peer = f->peer++;
        if (peer != f->victim && run_same_program(plan, f->victim, peer))
            return lasting_fault(f, peer);
    }
    f->begins = NS_NEVER;
    return f->cuts ? NO_STRIKE : lasting_fault(f, NONE16);
}
