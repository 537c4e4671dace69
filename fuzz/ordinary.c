/* SPDX-License-Identifier: MIT
 *
 * ordinary.c - see ordinary.h.
 */
#include "fuzz/ordinary.h"

#include <stdlib.h>

#define EVENTS_MAX 400000 /* of each try: about a tenth of a second */

enum {
    STOPS = 1 << FAULT_PAUSE | 1 << FAULT_CRASH,
    CLOCK_FAULTS = 1 << FAULT_WALL_JUMP | 1 << FAULT_DRIFT | 1 << FAULT_SLEW | 1 << FAULT_SUSPEND,
    ANY_FAULT = (1 << FAULTS) - 1
};

/* The best first. */
static const struct {
    uint32_t kinds;
    bool harm;
} tries[] = {{STOPS, true},
             {ANY_FAULT & ~CLOCK_FAULTS, true},
             {ANY_FAULT, true},
             {STOPS, false},
             {ANY_FAULT & ~CLOCK_FAULTS, false}};

static uint64_t harms(void)
{
    uint64_t bits = ALWAYS_WANTED;
    for (uint32_t i = 0; i < RULES; i++)
        bits |= (uint64_t)(i >= INVARIANTS || invariant_table[i].kind == INV_HARM) << i;
    return bits;
}

bool ordinary_calm(struct player *p, struct culprit *culprit)
{
    uint64_t wanted = p->wanted;
    p->wanted &= harms();
    bool good = player_play(p, NULL);
    if (good && p->found)
        *culprit = p->culprit;
    p->wanted = wanted;
    return good;
}

static bool is_harm(struct culprit c) { return c.invariant >= INVARIANTS || harms() >> c.invariant & 1; }

/* Whether a try could come up with nothing better than this finding. */
static bool is_as_good(const struct space *sp, const struct shrunk *z, uint32_t try)
{
    for (uint32_t i = 0; i < z->schedule.n; i++)
        if (!(tries[try].kinds >> sp->faults[z->schedule.row[i].fault].kind & 1))
            return false;
    return is_harm(z->culprit) || !tries[try].harm;
}

bool ordinary_first(struct player *p, const struct shrink_options *o, uint32_t faults, struct schedule *schedule,
                    struct culprit *culprit, ns *at)
{
    struct shrink_options rough = *o;
    struct shrunk *z = malloc(sizeof *z);
    rough.rough = true;
    bool good = z != NULL && shrink(p, schedule, *culprit, &rough, z);
    uint32_t tried = 0;
    bool last = false;
    for (uint32_t i = 0; good && !last && i < sizeof tries / sizeof *tries; i++) {
        uint64_t offers[OFFERS_MAX / 64] = {0};
        uint32_t bound = tries[i].harm && !is_harm(z->culprit) && faults > z->schedule.n ? faults : z->schedule.n;
        last = is_as_good(p->sp, z, i);
        if (last && bound-- <= 1) /* else look for fewer of its kind: shrinking would take fewer of any kind */
            break;
        uint32_t what = (tries[i].kinds & p->sp->kinds) << 1 | tries[i].harm;
        const struct explore_options look = {.faults = bound < EXPLORE_FAULTS_MAX ? bound : EXPLORE_FAULTS_MAX,
                                             .wanted = tries[i].harm ? p->wanted & harms() : p->wanted,
                                             .memory = o->memory,
                                             .steps = EVENTS_MAX,
                                             .offers = offers,
                                             .tick = o->tick,
                                             .context = o->context};
        if (look.wanted == 0 || what == tried)
            continue;
        tried = what;
        for (uint32_t k = 0; k < p->sp->n_offers; k++)
            offers[k / 64] |= (uint64_t)(tries[i].kinds >> p->sp->offers[k].kind & 1) << k % 64;
        explore(p->sp, &look, &z->last);
        good = z->last.end != EXPLORE_NO_MEMORY;
        if (z->last.found) {
            *schedule = z->last.schedule;
            *culprit = z->last.culprit;
            *at = z->last.at;
            break;
        }
    }
    free(z);
    return good;
}
