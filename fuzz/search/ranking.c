/* SPDX-License-Identifier: MIT
 *
 * ranking.c - see ranking.h.
 */
#include "fuzz/search/ranking.h"

#include <stdlib.h>

#include "fuzz/schedules/split_brain.h"
#include "model/program/summary.h"

#define HARM_SCHEDULES 5000
#define HARM_EVENTS 2000000
#define EVENTS_MAX 800000 /* of each try, as sweeper_work() counts them */
#define DEEP_SHARE 8      /* a try with three faults or more gets this part of them: it finds one early, or never */

bool ordinary_calm(struct player *p, struct culprit *culprit)
{
    uint64_t wanted = p->wanted;
    p->wanted &= usual_harms();
    bool good = player_play(p, NULL);
    if (good && p->found)
        *culprit = p->culprit;
    p->wanted = wanted;
    return good;
}

#define ANY_ODDNESS (3 * RANKS - 1) /* above all that oddness() gives */

/* Scores a finding; lower is better. The score is the highest rank of its faults, plus RANKS if it is no harm. */
static uint32_t oddness(const struct space *sp, const struct schedule *s, struct culprit c)
{
    enum rank rank = RANK_STOP;
    for (uint32_t i = 0; i < s->n; i++)
        rank = space_rank(sp, s->row[i].fault) > rank ? space_rank(sp, s->row[i].fault) : rank;
    return (culprit_bit(c) & usual_harms() ? 0 : RANKS) + rank;
}

/* Harm needs data, a job, a side effect, or a rule of the file. A lock alone has none of them. */
static bool can_harm(const struct compiled *c)
{
    const struct model_plan *p = &c->model;
    return plan_does(p, HAS_SIDE_EFFECT) ||
           p->n_stores + p->n_tables + p->n_queues + p->n_own_rules + c->n_expectations > 0;
}

/* A short exhaustive search for a finding whose oddness() is at most `odd`. Returns false if memory ran out. */
static bool look_for(const struct player *p, const struct shrink_options *o, uint32_t odd, uint32_t faults,
                     struct explored *out)
{
    uint64_t offers[OFFERS_MAX / 64] = {0};
    const struct explore_options look = {.faults = faults < EXPLORE_FAULTS_MAX ? faults : EXPLORE_FAULTS_MAX,
                                         .wanted = odd < RANKS ? p->wanted & usual_harms() : p->wanted,
                                         .memory = o->memory,
                                         .work = faults > 2 ? EVENTS_MAX / DEEP_SHARE : EVENTS_MAX,
                                         .offers = offers,
                                         .tick = o->tick,
                                         .context = o->context};
    bool any = odd % RANKS == RANK_STOP;
    for (uint32_t k = 0; k < p->sp->n_offers; k++) {
        enum rank rank = space_rank(p->sp, p->sp->own + k);
        offers[k / 64] |= (uint64_t)(rank <= odd % RANKS) << k % 64;
        any |= rank == odd % RANKS || odd == ANY_ODDNESS;
    }
    *out = (struct explored){.end = EXPLORE_COMPLETE};
    if (any && look.wanted != 0 && !shrink_is_late(o))
        explore(p->sp, &look, out);
    return out->end != EXPLORE_NO_MEMORY;
}

/* Samples reach further than a short exhaustive search. False: no memory. */
static bool sample_harm(const struct player *p, uint32_t faults, const struct shrink_options *rough, struct shrunk *z,
                        struct explored *out)
{
    const struct search_options o = {.seed = 1,
                                     .schedules = HARM_SCHEDULES,
                                     .memory = rough->memory,
                                     .arms = PORTFOLIO,
                                     .workers = 1,
                                     .wanted = p->wanted & usual_harms()};
    struct search *s = search_new(p->sp, &o);
    enum round_end end = s == NULL ? ROUND_NO_MEMORY : ROUND_MORE;
    while (o.wanted != 0 && (end == ROUND_MORE || end == ROUND_FOUND) && s->steps < HARM_EVENTS && !out->found &&
           !shrink_is_late(rough)) {
        end = search_round(s);
        if (end != ROUND_FOUND)
            continue;
        uint64_t before = s->player->steps_played;
        end = shrink(s->player, &s->finding.schedule, s->finding.culprit, rough, z) ? end : ROUND_NO_MEMORY;
        s->steps += s->player->steps_played - before;
        *out = (struct explored){
            .found = z->faults <= faults, .schedule = z->schedule, .culprit = z->culprit, .at = z->at};
    }
    search_free(s);
    return end != ROUND_NO_MEMORY;
}

bool ordinary_first(struct player *p, const struct shrink_options *o, uint32_t faults, struct discovery *d)
{
    if (plan_is_opaque(&p->sp->c.model) && culprit_bit(d->culprit) & usual_harms()) /* only a sweep could better it */
        return true;
    struct shrink_options rough = *o;
    struct shrunk *z = malloc(sizeof *z);
    rough.rough = true;
    bool good = z != NULL && shrink(p, &d->schedule, d->culprit, &rough, z);
    uint32_t own = good ? oddness(p->sp, &z->schedule, z->culprit) : 0;
    uint32_t needs = good ? z->faults : 0;
    struct explored better = {.found = false};
    bool harms = can_harm(&p->sp->c);
    for (uint32_t odd = harms ? 0 : RANKS; good && odd <= own && !better.found; odd++) {
        uint32_t bound = odd < RANKS && own >= RANKS && faults > needs ? faults : needs;
        if (odd == RANKS && harms)
            good = sample_harm(p, faults > needs ? faults : needs, &rough, z, &better);
        if (better.found ||
            (odd == own && bound-- <= 1)) /* at the finding's own oddness, only fewer faults are better */
            break;
        good = good && look_for(p, o, odd, bound, &better);
    }
    if (good && better.found) {
        d->schedule = better.schedule;
        d->culprit = better.culprit;
        d->at = better.at;
    }
    free(z);
    return good;
}

bool ordinary_split_brain(struct player *p, const struct shrink_options *o, uint32_t faults, struct discovery *d)
{
    const uint64_t wanted = p->wanted;
    if (!asks_for_split_brain(wanted) || p->sp->c.model.leadership == 0 || !(culprit_bit(d->culprit) & OVERLAP_RULES))
        return true;
    p->sp->needs_harm = true;
    p->wanted = p->sp->ahead != NULL ? SPLIT_BRAIN_RULES : STRONG_RULES;
    bool good = player_play(p, &d->schedule);
    if (good && !p->found && faults > 0) {
        const struct explore_options look = {.faults = faults,
                                             .wanted = p->wanted,
                                             .memory = o->memory,
                                             .work = HARM_EVENTS,
                                             .glances = true,
                                             .tick = o->tick,
                                             .context = o->context};
        struct explored x;
        explore(p->sp, &look, &x);
        good = x.end != EXPLORE_NO_MEMORY && (!x.found || player_play(p, &x.schedule));
    }
    if (good && p->found) {
        d->schedule = p->made;
        d->culprit = p->culprit;
        d->at = p->found_at;
    }
    /* The scenario file of a finding may end at the first violation that the player looks for. */
    p->sp->needs_harm = good && p->found;
    p->wanted = p->sp->needs_harm ? culprit_bit(d->culprit) : wanted;
    return good;
}

bool stated_first(struct player *p, const struct shrink_options *o, uint32_t faults, struct discovery *d)
{
    const rule_set wanted = p->wanted, stated = wanted & stated_rules(&p->sp->c);
    if (stated == 0 || !(culprit_bit(d->culprit) & RULES_MAYBE_ASSUMED))
        return true;
    struct shrink_options rough = *o;
    struct explored better = {.found = false};
    struct shrunk *z = malloc(sizeof *z);
    rough.rough = true;
    bool good = z != NULL && shrink(p, &d->schedule, d->culprit, &rough, z);
    p->wanted = stated;
    good = good && player_play(p, &z->schedule);
    if (good && !p->found)
        good = look_for(p, o, ANY_ODDNESS, faults > 0 ? 1 : 0, &better) &&
               (better.found || sample_harm(p, faults, &rough, z, &better));
    if (good && better.found) {
        d->schedule = better.schedule;
        d->culprit = better.culprit;
        d->at = better.at;
    } else {
        p->wanted = wanted;
    }
    free(z);
    return good;
}
