/* SPDX-License-Identifier: MIT
 *
 * sweep_steady.c - ends the runs of an interval in a steady state (model/queries/steady.h).
 *
 * The runs are watched for the longest lease or timer of the file, and until every timer from before has fired. A
 * grant, a write, a fault or a lease that nearly runs out begins the watch anew. So whatever the fault has left behind
 * in the lock's protocol has had its effect.
 *
 * The watch is no part of a state's digest. A run that meets a known state has the future of the run that was there
 * first, and that run was watched for the whole time.
 */
#include "fuzz/exhaust/sweep_part.h"
#include "model/queries/own_rule.h"
#include "model/queries/steady.h"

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
    if (!sim_next_event(a).rests || sim_next_at(a) > sim_horizon(a))
        return false;
    const ns earliest = sim_now(a) < sim_now(b) ? sim_now(a) : sim_now(b), latest = sim_now(a) + sim_now(b) - earliest;
    if (!holds_at_both_ends(w, p, steady_locks_are_held)) {
        p->watch.on = false;
        return false;
    }
    if (!p->watch.on || p->watch.progress != query_progress(a))
        p->watch = (struct steady_watch){true, latest, query_progress(a), sim_sequence(a)};
    if (earliest - p->watch.since < w->sp->c.model.flow->longest || sim_waits_since(a, p->watch.sequence) ||
        !holds_at_both_ends(w, p, steady_programs_are_idle) || query_outcome(a) != query_outcome(b))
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
