/* SPDX-License-Identifier: MIT
 *
 * sweep_rounds.c - the approximation of first_rounds.h, for the round in which a fault ends.
 *
 * A leader pauses. Ten seconds later a standby takes over, and from then on it renews and writes as the first one did.
 * A pause of 50s differs from one of 20s only in the round in which it ends:
 *
 *     pause | takeover | one round of all loops and timers | ...                      | the longest pause
 *     ------------------ every length is tried ------------|        left out          | tried
 *
 * Lengths are left out once all this has been true for the longest timer of the file:
 *
 *  1. No data has changed, no lock has been granted, and no variable of a program has changed.
 *  2. No thread has come to a step at which it has not been since the last such change.
 *  3. Every timer from before has fired, unless even the longest fault ends sooner.
 */
#include "fuzz/exhaust/sweep_part.h"

void quiet_time_begin(struct sweeper *w)
{
    const struct sweep *s = w->room->sweep;
    struct quiet_time *q = &w->room->quiet;
    q->may_cut = w->sp->skipped_rounds != NULL && w->sp->ends_when_steady && s->is_last && s->swept != NONE32 &&
                 !s->by_start && !w->room->ahead && steady_rounds_are_alike(&w->sp->c.model);
    if (q->may_cut) {
        const struct step *step = &s->schedule->row[s->swept];
        const struct fault_plan *f = &w->sp->faults[step->fault];
        const bool is_delay = fault_hits(f, HITS_MESSAGE) || f->kind == FAULT_SLOW;
        q->may_cut = (f->sized == SIZE_LENGTH || is_delay) && !kind_has(f->kind, KIND_TIMING);
        q->fault_began = step_is_dated(step) ? (ns)step->address : NS_NEVER;
        q->since = NS_NEVER;
    }
}

static bool has_news(struct quiet_time *q, struct sim *s, uint32_t n_clients)
{
    const uint64_t memory = steady_memory(s);
    bool news = q->since == NS_NEVER || memory != q->memory;
    if (news)
        memset(q->has_run, 0, sizeof q->has_run);
    q->memory = memory;
    for (uint16_t client = 0; client < (uint16_t)n_clients; client++) {
        const uint32_t pc = query_step(s, client);
        if (pc == NONE32)
            continue;
        news |= !(q->has_run[pc / 64] >> pc % 64 & 1);
        q->has_run[pc / 64] |= UINT64_C(1) << pc % 64;
    }
    return news;
}

bool quiet_time_is_over(struct sweeper *w, const struct subrange *p)
{
    const struct model_plan *plan = &w->sp->c.model;
    struct quiet_time *q = &w->room->quiet;
    struct sim *s = w->room->end[1].run->sim;
    if (p->single || p->least == p->most)
        return false;
    q->fault_began = q->fault_began == NS_NEVER ? sim_now(s) : q->fault_began;
    if (sim_now(s) < q->fault_began)
        return false;
    if (has_news(q, s, plan->n_clients)) {
        q->since = sim_now(s);
        q->sequence = sim_sequence(s);
    }
    const bool fault_lasts = sim_now(s) - q->fault_began <= p->least; /* even the shortest one */
    if (!fault_lasts || sim_now(s) - q->since < plan->flow->longest || !sim_next_event(s).rests ||
        sim_waits_before(s, q->sequence, q->fault_began + p->most))
        return false;
    w->sp->skipped_rounds->tried_ms += (uint64_t)(p->least / NS_PER_MS);
    w->sp->skipped_rounds->all_ms += (uint64_t)(p->most / NS_PER_MS) + 1;
    q->may_cut = false;
    return true;
}
