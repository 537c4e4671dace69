/* SPDX-License-Identifier: MIT
 *
 * two_leaders.c - tells whether two nodes both still lead, long after the faults are over.
 *
 * Even a correct election has two leaders for a while. So a search for split-brain plays a run that ends with two
 * leaders on, for a grace period in which the old leader can hear of the new one. Whether they also work, and so do
 * harm, is the question of stale_work.c.
 *
 * No grace period begins while a fault lasts in the leaders' component.
 */
#include "scenarios/src/oracle/observe_part.h"

/* A grace period is generous, so that a slow but correct election is not blamed. */
#define GRACE_TIMERS 10             /* it lasts so many times the longest timer of the file, */
#define GRACE_LEAST (60 * NS_PER_S) /* and at least this long */
#define AHEAD_EVENTS 100000 /* two_leaders_persist() also ends after so many events, as with very fast heartbeats */

ns grace_period(ns longest_timer)
{
    if (longest_timer > NS_MAX / GRACE_TIMERS)
        return NS_MAX;
    const ns by_timers = GRACE_TIMERS * longest_timer;
    return by_timers > GRACE_LEAST ? by_timers : GRACE_LEAST;
}

/* A node leads if its own check says so, whatever the others think. */
uint64_t rival_leaders(const struct model_plan *p, struct sim *sim, uint16_t lock)
{
    uint32_t leaders = 0;
    uint64_t components = 0;
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++)
        if (query_believes(sim, lock, process)) {
            leaders++;
            components |= component_of(p, process);
        }
    return leaders > 1 ? components : 0;
}

static bool is_down_or_impaired(const struct sim *sim, uint64_t processes, uint64_t dispensable)
{
    for (uint64_t left = processes & ~dispensable; left != 0; left &= left - 1)
        if (!sim_process_up(sim, lowest_bit(left)))
            return true;
    return sim_impaired_among(sim, processes, 0);
}

/* The grace period begins after the last fault, and no earlier than the end of the run, because the new leader may have
 * just been elected. Returns whether the rivals still lead at its end. A process that stays down is a fault that never
 * ends, unless it is among `dispensable`. play() plays one event of the copy, or returns false if none is due. */
bool two_leaders_persist(const struct run *run, uint16_t lock, uint64_t dispensable, play_fn play, void *copy)
{
    const struct model_plan *p = &run->model;
    struct sim *sim = run->sim;
    const uint64_t processes = processes_in(p, rival_leaders(p, sim, lock));
    const ns grace = grace_period(p->flow->longest);
    ns grace_begins = sim_now(sim);
    for (uint32_t events = 0; events < AHEAD_EVENTS; events++) {
        const bool awaits_fault = sim_outstanding_among(sim, processes) || sim_held_up(sim, processes);
        const bool fault_never_ends = !awaits_fault && is_down_or_impaired(sim, processes, dispensable);
        if (fault_never_ends)
            return false;
        const bool grace_has_end = !awaits_fault && grace < NS_MAX - grace_begins;
        const bool has_played = play(copy, grace_has_end ? grace_begins + grace : END_OF_TIME);
        if (!has_played)
            break;
        if (rival_leaders(p, sim, lock) == 0)
            return false;
        if (awaits_fault)
            grace_begins = sim_now(sim);
    }
    return sim_fail_code(sim) == 0 && !sim_outstanding_among(sim, processes);
}
