/* SPDX-License-Identifier: MIT
 *
 * sweep_steady.c - ends the runs of an interval in a steady state (steady_watch.h).
 *
 * The watch is no part of a state's digest. A run that meets a known state has the future of the run that was there
 * first, and that run was watched for the whole time.
 */
#include "fuzz/exhaust/sweep_part.h"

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
