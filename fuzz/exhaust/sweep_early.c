/* SPDX-License-Identifier: MIT
 *
 * sweep_early.c - ends the runs of an interval early if no keepalive concerns them.
 *
 * A space with a long keepalive has an end that is hours away. But that timer runs only while a client is silent.
 * All other runs get the end that they would have in a design without it.
 *
 * The *early end* is that time, space.early_end. When a subrange (sweep.h) is about to pass it, there are two cases. If
 * a keepalive is running, or a fault is outstanding or ended too recently to recover from, the subrange is marked
 * `ends_late` and plays on. Otherwise both runs end at their first rest after the early end.
 */
#include "fuzz/exhaust/sweep_part.h"
#include "model/tables/transaction.h"

static bool needs_late_end(const struct space *sp, struct sim *s)
{
    const struct m *m = m_of(s);
    for (const struct connection *c = m->connections; c < m->connections + m->p->n_connections; c++)
        if (c->use != CONNECTION_FREE && c->why == END_KEEPALIVE)
            return true;
    return sim_faults_outstanding(s) || query_faults_end(s) > sp->early_end - m->p->flow->near_recovery;
}

bool subrange_ends_early(struct sweeper *w, struct subrange *p)
{
    struct sim *a = w->run->sim, *b = w->room->end[subrange_ends(p) - 1].run->sim;
    const ns end = w->sp->early_end;
    ASSERT(end > 0 && !p->ends_late);
    if (sim_next_at(a) <= end && sim_next_at(b) <= end)
        return false;
    p->ends_late = needs_late_end(w->sp, a) || needs_late_end(w->sp, b);
    if (p->ends_late || sim_now(a) <= end || sim_now(b) <= end || !sim_next_event(a).rests ||
        !sim_next_event(b).rests || sim_next_at(a) > sim_horizon(a))
        return false;
    sim_end_at(a, sim_now(a));
    sim_end_at(b, sim_now(b));
    return true;
}
