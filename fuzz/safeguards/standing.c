/* SPDX-License-Identifier: MIT
 *
 * standing.c - see standing.h.
 */
#include "fuzz/safeguards/standing.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/exhaust/explore.h"
#include "fuzz/search/search.h"

static uint32_t place_of(struct culprit c) { return c.invariant < RULES ? c.invariant : RULES; }

const char *standing_name(const struct scenario *s, uint32_t fallen)
{
    return fallen < RULES ? scenario_rule_name(s, fallen) : "always";
}

static void fall(struct standing *st, uint32_t what)
{
    ASSERT(!(st->gone & standing_bit(what)));
    st->gone |= standing_bit(what);
    st->fallen[st->n++] = what;
}

/* --- looking ------------------------------------------------------------------------------------------------ */

/* One search to its end: past what is found, for the rest. */
bool standing_sample(struct standing *st, const struct standing_options *o)
{
    const struct search_options so = {.seed = o->seed,
                                      .schedules = o->schedules,
                                      .arms = PORTFOLIO,
                                      .workers = o->workers,
                                      .wanted = standing_wanted(st, st->sp)};
    struct search *s = search_new(st->sp, &so);
    enum round_end end = s == NULL ? ROUND_NO_MEMORY : ROUND_MORE;
    struct culprit c;
    while (s != NULL && search_calm_breaks(s, &c)) {
        fall(st, place_of(c));
        search_want(s, standing_wanted(st, st->sp));
    }
    while (end == ROUND_MORE || end == ROUND_FOUND) {
        end = search_round(s);
        if (end != ROUND_FOUND)
            continue;
        fall(st, place_of(s->finding.culprit));
        search_want(s, standing_wanted(st, st->sp));
    }
    st->after = s == NULL ? 0 : s->played;
    st->masked = s != NULL && search_may_mask(s);
    search_free(s);
    return end != ROUND_NO_MEMORY && end != ROUND_BROKEN;
}

/* Again and again: what comes after the first that breaks is seen only when that one is not looked for. */
bool standing_exhaust(struct standing *st, const struct standing_options *o)
{
    struct explored *x = malloc(sizeof *x);
    bool again = true;
    while (x != NULL && again) {
        const struct explore_options eo = {.faults = o->faults,
                                           .wanted = standing_wanted(st, st->sp),
                                           .memory = o->memory,
                                           .steps = o->steps,
                                           .go_on = true};
        explore(st->sp, &eo, x);
        again = x->found;
        st->after = x->steps;
        st->masked = x->masked;
        st->complete = x->end == EXPLORE_COMPLETE;
        for (uint32_t i = 0; i <= RULES; i++)
            if (x->broke & standing_bit(i))
                fall(st, i);
        if (x->end == EXPLORE_NO_MEMORY) {
            free(x);
            return false;
        }
    }
    bool good = x != NULL;
    free(x);
    return good;
}

void standing_free(struct standing *st)
{
    player_free(st->player);
    *st = (struct standing){0};
}

/* --- once more, with the gate ----------------------------------------------------------------------------------- */

static bool same_ids(const struct space *a, struct ids x, const struct space *b, struct ids y)
{
    return x.n == y.n && memcmp(&a->ids[x.first], &b->ids[y.first], x.n * sizeof *a->ids) == 0;
}

/* Processes and threads have their places by the scenario, whatever the gates. */
static bool same_fault(const struct space *a, const struct fault_plan *x, const struct space *b,
                       const struct fault_plan *y)
{
    return x->kind == y->kind && x->losing == y->losing && x->holding == y->holding && x->overtaken == y->overtaken &&
           x->both_ways == y->both_ways && x->order == y->order && x->all == y->all && x->ordinal == y->ordinal &&
           x->thread == y->thread && x->duration == y->duration && x->amount == y->amount &&
           same_ids(a, x->a, b, y->a) && same_ids(a, x->b, b, y->b);
}

/* The step of this menu that does the same; its fault is NONE32 if there is none. A menu's sizes depend on how long the
 * calm run is, and that on the gates. */
static struct step step_here(const struct space *here, const struct space *there, struct step step)
{
    struct fault_plan wanted = step_fault(there, step);
    for (step.fault = here->own; step.fault < here->room; step.fault++) {
        wanted.sized = here->faults[step.fault].sized;
        step.size = offer_of(here, step.fault)->swept && fault_size(&wanted) != NS_NEVER ? fault_size(&wanted) : 0;
        struct fault_plan f = step_fault(here, step);
        if (same_fault(here, &f, there, &wanted))
            return step;
    }
    return (struct step){.fault = NONE32};
}

bool standing_falls(struct standing *st, const struct space *found_in, const struct schedule *s, struct culprit c)
{
    struct schedule here = {.n = 0};
    for (uint32_t i = 0; i < s->n && st->sp != NULL; i++) {
        struct step step = step_here(st->sp, found_in, s->row[i]);
        if (step.fault == NONE32)
            return false;
        (void)schedule_put(&here, step);
    }
    if (st->sp == NULL)
        return false;
    st->player->wanted = standing_bit(place_of(c));
    if (!player_play(st->player, &here) || !st->player->found)
        return false;
    fall(st, place_of(c));
    return true;
}
