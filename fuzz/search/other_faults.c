/* SPDX-License-Identifier: MIT
 *
 * other_faults.c - finds the further failures that other_faults.h describes.
 *
 * sample_faults() plays single faults in a scattered order, and keeps the first for each pair of a cause and a broken
 * rule. A *cause* is a coarse class of faults: see cause_of(). list_best() then takes the candidates that show most
 * that is new, makes each as mild as it can, and hands it to the caller.
 */
#include "fuzz/search/other_faults.h"

#include <string.h>

#include "fuzz/schedules/found.h"
#include "fuzz/schedules/sample.h"
#include "fuzz/schedules/split_brain.h"
#include "fuzz/workers/interrupt.h"

enum {
    LISTED_MAX = 3,
    OFFERED_MAX = 6, /* each costs a few whole replays, also if it is not listed */
    CANDIDATES_MAX = 64,
    CAUSES = 64,
    ROLES = (CAUSES - SYMPTOMS) / 3,
    EVENTS = 600000,
    DEEP_SHARE = 32,      /* divides EVENTS if the finding needs several faults, so that single ones are unlikely */
    DEATH_EVENTS = 20000, /* the death of a node in C takes several new processes */
    FAR_ONE_IN = 32,      /* a fault seldom matters at a step of another node */
    MILDER_REPLAYS = 16
};
#define STRIDE UINT64_C(2654435761) /* a prime, so its multiples visit each pair of a point and a fault once */

struct candidate {
    struct step step;
    struct culprit culprit;
    uint32_t cause;
    uint64_t death; /* as in struct failure */
};

struct survey {
    struct player *p;
    rule_set wanted, shown_rules;
    uint64_t shown_causes, shown_deaths[LISTED_MAX + 1];
    uint32_t n, n_shown;
    struct candidate candidate[CANDIDATES_MAX];
};

/* Workers that are alike have one role. It goes by name, because a finding's space may lack some nodes. */
static uint32_t role_named(const struct space *sp, const char *name)
{
    const struct sim_plan *plan = &sp->c.sim;
    uint32_t own = 0;
    while (own + 1 < plan->n_processes && strcmp(plan->names->text[plan->processes[own].name], name) != 0)
        own++;
    return sp->role[own] != NONE16 ? sp->role[own] : own;
}

/* Returns a number below CAUSES. The causes are the network, each other symptom of a fault, and three for each
 * role: the node hangs, one of its threads hangs, or it crashes. */
static uint32_t cause_of(const struct survey *s, const struct space *sp, struct step step)
{
    const struct fault_plan *f = &sp->faults[step.fault];
    const uint32_t symptom = fault_table[f->kind].symptom, victim = offer_of(sp, step.fault)->victim;
    if (symptom == SYMPTOM_LATE || symptom == SYMPTOM_LOST || symptom == SYMPTOM_RESET)
        return SYMPTOM_CUT;
    if ((symptom != SYMPTOM_HANG && symptom != SYMPTOM_CRASH) || victim == NONE16)
        return symptom;
    const uint32_t role = role_named(s->p->sp, sp->c.sim.names->text[sp->c.sim.processes[victim].name]);
    const uint32_t way = symptom == SYMPTOM_CRASH ? 2U : f->kind == FAULT_PAUSE && f->thread != NONE16;
    return SYMPTOMS + role % ROLES * 3 + way;
}

/* Marks the rules, the cause and the death of the player's last run as shown to the user. */
static void note_shown(struct survey *s, const struct player *p)
{
    for (uint32_t i = 0; i < p->run->judgement.n; i++)
        s->shown_rules |= RULE_BIT(p->run->judgement.finding[i].rule);
    for (uint32_t i = 0; i < p->made.n && schedule_faults(p->sp, &p->made) == 1; i++)
        s->shown_causes |= UINT64_C(1) << cause_of(s, p->sp, p->made.row[i]);
    s->shown_deaths[s->n_shown++] = failure_of(p->run, p->culprit).death;
}

/* Keeps the fault if it is the first of its cause to break a rule, or if a node in C dies of it. False: no memory. */
static bool try_fault(struct survey *s, struct step step)
{
    struct player *p = s->p;
    const uint32_t cause = cause_of(s, p->sp, step);
    p->wanted = s->wanted;
    for (const struct candidate *c = s->candidate; c < s->candidate + s->n; c++)
        if (c->cause == cause && c->death == 0)
            p->wanted &= ~culprit_bit(c->culprit);
    for (; p->wanted != 0 && s->n < CANDIDATES_MAX; p->wanted &= ~culprit_bit(p->culprit)) {
        p->draws.from = &draws_nowhere;
        if (!player_play(p, &(struct schedule){1, {step}}))
            return false;
        if (!p->found)
            break;
        s->candidate[s->n++] = (struct candidate){step, p->culprit, cause, failure_of(p->run, p->culprit).death};
    }
    return true;
}

/* One in so many of these faults is tried. Later rounds of a loop are much like the first, and the point after a step
 * is much like that before the next. Pauses and crashes depend most on their exact point. */
static uint64_t rarity(const struct space *sp, const struct family *f, const struct choice_point *p)
{
    const uint64_t round = (f->at_message ? p->occurrence / 4 : p->occurrence / 2) + UINT64_C(1);
    if (f->at_message)
        return round * round;
    return round * round * (p->kind == CHOICE_AFTER ? 2U : 1U) * (sample_concerns(sp, f, p) ? 1U : FAR_ONE_IN) *
           (space_rank(sp, sp->own + f->first) == RANK_STOP ? 1U : 4U);
}

/* The budget may not cover the sample, so its order is scattered. False: no memory. */
static bool sample_faults(struct survey *s, uint64_t seed, uint64_t events)
{
    struct player *p = s->p;
    const struct space *sp = p->sp;
    p->note_points = true;
    bool good = player_play(p, NULL);
    p->note_points = false;
    player_set_sampling(p, true);
    const uint64_t pairs = p->found ? 0 : (uint64_t)p->n_points * sp->n_sampled;
    uint64_t deaths = 0;
    for (uint64_t i = 0, pair = sample_hash(seed, 0); good && i < pairs && i < events; i++) {
        pair = (pair + STRIDE) % pairs;
        const struct passed *point = &p->points[pair / sp->n_sampled];
        const uint32_t offer = (uint32_t)(pair % sp->n_sampled);
        const struct family *f = &sp->families[sp->offers[offer].family];
        const uint64_t one_in = rarity(sp, f, &point->p);
        if (sample_hash(seed, pair) % one_in != 0 || point->at > sp->last_start || kind_has(f->kind, KIND_TIMING) ||
            !space_offers(sp, &point->p, offer))
            continue;
        const uint64_t before = p->steps_with_deaths;
        const uint32_t kept = s->n;
        good = try_fault(s, (struct step){point->p.address, sp->own + offer, 0, 0});
        deaths += p->steps_with_deaths > before;
        const bool has_hung = restore_time_limit(&sp->c); /* each replay of that would take its whole time limit */
        s->n = has_hung ? kept : s->n;
        if (has_hung || must_stop() || player_events(p) + deaths * DEATH_EVENTS >= events)
            break;
    }
    player_set_sampling(p, false);
    return good;
}

/* A new failure comes first, then a rule that the user stated, then an ordinary fault. 0: it shows nothing new. */
static uint32_t priority(const struct survey *s, const struct candidate *c)
{
    bool is_new = c->death != 0 || !(culprit_bit(c->culprit) & s->shown_rules);
    for (uint32_t i = 0; i < s->n_shown && c->death != 0; i++)
        is_new &= s->shown_deaths[i] != c->death;
    if (!is_new && s->shown_causes >> c->cause & 1)
        return 0;
    const bool is_stated = culprit_bit(c->culprit) & stated_rules(&s->p->sp->c);
    return (2U * is_new + is_stated + 1) * RANKS - space_rank(s->p->sp, c->step.fault);
}

/* Shrinking may change the kind of a fault, so its result counts only if the cause stays. False: no memory. */
static bool play_mildest(const struct survey *s, const struct candidate *c)
{
    const struct shrink_options milder = {.replays = MILDER_REPLAYS, .is_late = time_is_up, .rough = true};
    struct player *p = s->p;
    struct schedule one = {1, {c->step}};
    struct shrunk z;
    p->wanted = culprit_bit(c->culprit);
    if (c->death != 0)
        return player_play(p, &one);
    /* Takes the first offer of the same family that fails too. */
    uint32_t *fault = &one.row[0].fault;
    *fault = p->sp->own + p->sp->families[offer_of(p->sp, *fault)->family].first;
    while (player_play(p, &one) && !p->found && *fault < c->step.fault && !must_stop())
        ++*fault;
    if (!shrink(p, &one, p->found ? p->culprit : c->culprit, &milder, &z))
        return false;
    return player_play(p, z.schedule.n == 1 && cause_of(s, p->sp, z.schedule.row[0]) == c->cause ? &z.schedule : &one);
}

static bool list_best(struct survey *s, list_fault_fn list, void *context)
{
    for (uint32_t i = 0; i < OFFERED_MAX && s->n > 0 && s->n_shown <= LISTED_MAX && !must_stop(); i++) {
        struct candidate *best = s->candidate;
        for (struct candidate *c = best; c < s->candidate + s->n; c++)
            best = priority(s, c) > priority(s, best) ? c : best;
        if (priority(s, best) == 0)
            break;
        if (!play_mildest(s, best))
            return false;
        if (s->p->found && s->p->made.n == 1 && list(context, s->p))
            note_shown(s, s->p);
        *best = s->candidate[--s->n];
    }
    return true;
}

bool find_other_faults(const struct target *t, const struct player *finder, const struct shrunk *z, uint64_t seed,
                       list_fault_fn list, void *context)
{
    struct survey s = {.wanted = t->wanted & ~EXCUSED_WANTED};
    if (asks_for_split_brain(t->goal.rules) && culprit_bit(z->culprit) & STRONG_RULES)
        s.wanted &= ~OVERLAP_RULES;                            /* every lease has those */
    if (z->faults > 1 && z->proved != NONE32 && z->proved > 0) /* no single fault breaks this rule */
        s.wanted &= ~culprit_bit(z->culprit);
    if (z->faults == 0 || s.wanted == 0 || t->goal.situations || must_stop() || restore_time_limit(&t->sp->c))
        return true;
    /* A new space, because the reference runs that the search has left in its own depend on the number of processes. */
    struct space *sp = NULL;
    struct goal goal = t->goal;
    struct diags diags = {0};
    goal.phases = false;
    if (goal_open(&goal, t->scenario, t->case_index, t->without, t->put_back, &diags, &sp, &(uint64_t){0}) != SPACE_OK)
        return false;
    s.p = player_new(sp, s.wanted);
    if (s.p != NULL)
        note_shown(&s, finder);
    const bool good = s.p != NULL && sample_faults(&s, seed, z->faults > 1 ? EVENTS / DEEP_SHARE : EVENTS) &&
                      list_best(&s, list, context);
    player_free(s.p);
    space_free(sp);
    return good;
}
