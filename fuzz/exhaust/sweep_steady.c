/* SPDX-License-Identifier: MIT
 *
 * sweep_steady.c - ends the runs of an interval in a steady state (steady_watch.h).
 *
 * The watch is no part of a state's digest. A run that meets a known state has the future of the run that was there
 * first, and that run was watched for the whole time.
 */
#include "fuzz/exhaust/sweep_part.h"
#include "model/queries/own_rule.h"

/* Evaluates holds() with the gauge off. Its comparisons decide nothing within a run, so they must not cause splits. */
static bool holds_at_both_ends(const struct sweeper *w, const struct subrange *p, bool (*holds)(struct sim *))
{
    bool all = true;
    for (uint32_t k = 0; k < subrange_ends(p) && all; k++) {
        struct sim *s = w->room->end[k].run->sim;
        struct gauge *gauge = sim_gauge(s, NULL);
        all = holds(s);
        sim_gauge(s, gauge);
    }
    return all;
}

bool subrange_ends_if_steady(struct sweeper *w, struct subrange *p)
{
    struct sim *a = w->run->sim, *b = w->room->end[subrange_ends(p) - 1].run->sim;
    ASSERT(w->sp->ends_when_steady && w->room->sweep->is_last);
    if (steady_watch(&p->watch, a, b) == STEADY_NOT || query_outcome(a) != query_outcome(b))
        return false;
    sim_end_at(a, sim_now(a));
    sim_end_at(b, sim_now(b));
    return true;
}

/* Where no program can change any data, the state is steady without a watch. */
bool subrange_ends_if_decided(struct sweeper *w, const struct subrange *p)
{
    struct sim *s = w->run->sim;
    if (!sim_next_event(s).rests || sim_next_at(s) > sim_horizon(s) || !holds_at_both_ends(w, p, own_rules_are_decided))
        return false;
    for (uint32_t k = 0; k < subrange_ends(p); k++)
        sim_end_at(w->room->end[k].run->sim, sim_now(w->room->end[k].run->sim));
    return true;
}
