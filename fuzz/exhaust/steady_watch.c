/* SPDX-License-Identifier: MIT
 *
 * steady_watch.c - see steady_watch.h.
 */
#include "fuzz/exhaust/steady_watch.h"

#include "model/plan/flow.h"
#include "sim/gauge.h"
#include "sim/interpolate.h"

static struct watched watched_from_now(const struct sim *a, const struct sim *b)
{
    return (struct watched){true, sim_now(a) > sim_now(b) ? sim_now(a) : sim_now(b), sim_sequence(a)};
}

static bool has_lasted(struct watched w, ns least, struct sim *a, const struct sim *b)
{
    const ns earliest = sim_now(a) < sim_now(b) ? sim_now(a) : sim_now(b);
    return w.is_on && earliest - w.since >= least && !sim_waits_since(a, w.sequence);
}

/* A whole round lies between two writes of one step, so the second write has met all marks that the loop sets. */
static bool writes_are_accepted(const struct steady_round *first, const struct steady_round *now)
{
    uint32_t accepted = 0;
    for (const struct steady_write *then = first->write; then < first->write + first->n_writes; then++)
        for (const struct steady_write *w = now->write; w < now->write + now->n_writes; w++)
            accepted += w->pc == then->pc && w->client == then->client && w->version - then->version >= 2;
    return accepted == now->n_writes;
}

static enum steadiness watch_at_rest(struct steady_watch *w, struct sim *a, struct sim *b)
{
    const struct model_plan *plan = sim_model_plan(a);
    const ns longest = plan->flow->far_limit > 0 ? plan->flow->far_limit : plan->flow->longest;
    struct steady_round round;
    if (!steady_locks_are_held(a) || (b != a && !steady_locks_are_held(b))) {
        w->locks.is_on = false;
        return STEADY_NOT;
    }
    if (!w->locks.is_on || w->progress != steady_progress(a))
        *w = (struct steady_watch){.locks = watched_from_now(a, b), .progress = steady_progress(a)};
    if (!steady_requests_are_done(a)) /* both runs have taken the same decisions */
        return STEADY_NOT;
    if ((b != a && !steady_programs_repeat(b, &round)) || !steady_programs_repeat(a, &round)) {
        w->loops.is_on = false;
    } else if (!w->loops.is_on) {
        w->loops = watched_from_now(a, b);
        w->round = round;
    } else if (has_lasted(w->loops, round.length > longest ? round.length : longest, a, b) &&
               writes_are_accepted(&w->round, &round)) {
        return STEADY_REPEATS;
    }
    const bool is_idle = has_lasted(w->locks, longest, a, b) && steady_programs_are_idle(a) &&
                         (b == a || steady_programs_are_idle(b));
    return is_idle ? STEADY_IDLE : STEADY_NOT;
}

/* The gauges are off meanwhile. These comparisons decide nothing within a run, so they must not cause splits. */
enum steadiness steady_watch(struct steady_watch *w, struct sim *a, struct sim *b)
{
    if (!sim_next_event(a).rests || sim_next_at(a) > sim_horizon(a))
        return STEADY_NOT;
    struct gauge *of_a = sim_gauge(a, NULL), *of_b = sim_gauge(b, NULL);
    const enum steadiness steadiness = watch_at_rest(w, a, b);
    sim_gauge(b, of_b);
    sim_gauge(a, of_a);
    return steadiness;
}
