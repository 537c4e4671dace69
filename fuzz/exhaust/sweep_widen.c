/* SPDX-License-Identifier: MIT
 *
 * sweep_widen.c - skips the fault lengths that differ only in how often a client has retried. sweep.h and sweep_part.h
 * define the words.
 *
 * A sweep splits the range of lengths wherever the order of events changes. If a server hangs and its client retries
 * every 5s, that gives new subranges for every 5s. But after the server has answered, all those runs go on alike: their
 * states lie on one line (visited_ranges.h).
 *
 *     lengths       0s..5s    5s..10s   10s..15s   15s ............................ 1h
 *     the line      visited   visited   current    widened, up to the next timer that does not move
 *
 * So once several subranges have reached one line, we extrapolate the rest of the line and play it as one subrange.
 * Later subranges find their states visited. This is widening, as in abstract interpretation: it may play states that
 * no real length reaches. If a rule breaks or anything stays undecided there, we discard the attempt and play the
 * subranges one by one. So widening neither hides nor invents a finding.
 */
#include "fuzz/exhaust/sweep_part.h"
#include "model/queries/own_rule.h"

/* Returns how often, up to `most`, `slope` can be added to `value` before it changes sign or leaves the range of
 * times. */
static int64_t steps_with_sign(int64_t value, int64_t slope, int64_t most)
{
    if (slope == 0)
        return most;
    int64_t way = slope > 0 ? (value < 0 ? -1 : NS_MAX) - value : value - (value > 0 ? 1 : -NS_MAX);
    int64_t steps = value == 0 || way < 0 ? 0 : way / (slope > 0 ? slope : -slope);
    return steps < most ? steps : most;
}

/* Returns how many steps beyond p->most the state can be extrapolated: each moving duration must keep its sign, and
 * each time its side of now and of the next event. The runs must be at the ends of *p, and saved in p->from. */
static int64_t steps_ahead(const struct sweeper *w, const struct subrange *p)
{
    const struct sim *a = w->run->sim, *b = w->room->end[1].run->sim;
    const struct move *moves = p->from->moves.bytes;
    const int64_t steps = subrange_steps(p), now = sim_now(b), next = sim_next_at(b);
    const int64_t now_slope = (now - sim_now(a)) / steps, next_slope = (next - sim_next_at(a)) / steps;
    int64_t most = next_slope > 0 && next <= sim_horizon(b) ? (w->room->sweep->most - p->most) / p->step : 0;
    for (const struct move *m = moves; m < moves + p->from->n_moves && most > 0; m++) {
        const int64_t slope = (int64_t)m->slope, value = (int64_t)(m->first + m->slope * (uint64_t)steps);
        if (slope < -NS_MAX || slope > NS_MAX || value < -NS_MAX || value > NS_MAX)
            return 0;
        most = steps_with_sign(value, slope, most);
        most = steps_with_sign(value - now, slope - now_slope, most);
        most = steps_with_sign(value - next, slope - next_slope, most);
    }
    return most;
}

/* Loads and returns the subrange from p->most on, shortened until both ends have the same next event. */
static struct subrange load_rest_of_line(struct sweeper *w, const struct subrange *p, int64_t most_steps)
{
    struct subrange wide = *p;
    int64_t margin[2];
    wide.least = p->most;
    wide.most = wide.least + most_steps * p->step;
    wide.splits = 0;
    ends_load(w, &wide);
    while (!wide.single && !sim_same_next(w->run->sim, w->room->end[1].run->sim, margin)) {
        wide.most = wide.least + subrange_last_alike(&wide, margin[0], margin[1]) * p->step;
        ends_load(w, &wide);
    }
    return wide;
}

/* Plays the widened subrange. Its states stay in the visited set only if nothing stopped the attempt. */
static void try_line(struct sweeper *w, struct subrange wide, uint32_t depth)
{
    struct sweep_room *room = w->room;
    const uint32_t path_n = room->path_n;
    room->widening = true;
    known_begin_trial(w->known);
    if (subrange_take_off_known(w, &wide, depth) != MERGED_ALL)
        subrange_follow(w, wide, depth);
    known_end_trial(w->known, w->stop == SWEEP_GOES_ON);
    w->stop = w->stop == SWEEP_TOO_WIDE || w->stop == SWEEP_NO_ROOM ? SWEEP_GOES_ON : w->stop;
    room->widening = false;
    room->path_n = path_n;
}

void subrange_widen(struct sweeper *w, struct subrange *p, uint32_t depth)
{
    struct sweep_room *room = w->room;
    ASSERT(!p->single && !p->nonlinear && w->stop == SWEEP_GOES_ON);
    /* The deadline of a file's rule has no timer, so nothing would keep the next event from passing it. */
    if (room->widening || w->later != NULL || depth >= SWEEP_DEPTH / 2 || own_rules_wait(w->run->sim))
        return;
    ends_keep(w, p, &room->frame[depth]);
    const int64_t steps = p->nonlinear ? 0 : steps_ahead(w, p);
    if (steps == 0)
        return;
    struct subrange wide = load_rest_of_line(w, p, steps);
    if (!wide.single)
        try_line(w, wide, depth + 1);
    ends_load(w, p);
}
