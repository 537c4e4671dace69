/* SPDX-License-Identifier: MIT
 *
 * lost_replicas.c - excuses the steps that a replica's program could not take, because a fault stopped it or cut it
 * off. result_part.h defines the words.
 *
 * A replica's program is not a worker, so the usual reference runs let it finish. But no design can make a dead machine
 * take a step. So if no usual reference run has the result, the verdict also tries reference runs in which the lost
 * programs may stop early. A program is *lost* if query_is_cut_off() holds: it is down or paused, or does not reach
 * its servers. Any other program is a *survivor*.
 *
 * Example: the primary notes in a table that its standby has caught up. If it dies before that, the note is missing,
 * and that is excused. Three things are not excused:
 *
 *  1. An acknowledged write that is gone. The further reference runs still have such a write of a worker, and the rule
 *     no-lost-ack judges the writes of all programs.
 *  2. A step that a survivor could have taken. Reference runs have no failover, so they do not show what it would do.
 *  3. Work that the lost program has left between two of its changes. That is half done, as for any worker.
 */
#include "model/program/graph.h"
#include "scenarios/src/oracle/subjects_part.h"

uint64_t lost_replica_programs(const struct result_judge *j, struct sim *sim)
{
    const struct model_plan *plan = &j->c->model;
    if (plan->n_replicas == 0)
        return 0;
    uint64_t lost = 0;
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        const uint16_t process = process_of_client(plan, client);
        if (plan->clients[client].keeps_for != NONE16 || !is_replica_or_its_programs(plan, process))
            continue;
        const uint32_t first_step = plan->clients[client].code;
        const bool can_reach_a_change = j->subjects.roles[first_step] & STEP_CHANGE_AHEAD;
        if (can_reach_a_change && query_is_cut_off(sim, client))
            lost |= process_bit(process);
    }
    return lost & j->judged;
}

/* Whether the present start of the process, or an earlier one, has stopped between two changes of a round. */
static bool stopped_midway(struct sim *sim, uint16_t process)
{
    const struct worker_starts starts = query_starts(sim, process);
    for (uint32_t i = 0; i < starts.n_earlier && i < EARLIER_STARTS_MAX; i++)
        if (starts.earlier[i] & START_STOPPED)
            return true;
    return starts.part_way || starts.flags & START_STOPPED;
}

bool lost_program_stopped_midway(const struct result_judge *j, struct sim *sim)
{
    for (uint64_t left = lost_replica_programs(j, sim); left != 0; left &= left - 1)
        if (stopped_midway(sim, lowest_bit(left)))
            return true;
    return false;
}

/* Whether the step writes a subject in which the judged result differs from `nearest`. */
static bool writes_a_difference(const struct result_judge *j, uint32_t pc, const struct result *nearest)
{
    const struct subjects *subjects = &j->subjects;
    struct result_pair pair;
    for (struct written written = {0}; next_written(subjects, &subjects->p->code[pc], &written);)
        for (uint32_t i = 0, k = 0; result_next_pair(&j->got, nearest, &i, &k, &pair);)
            if (result_pair_differs(&pair) && subject_of_place(subjects, pair.place) == written.subject)
                return true;
    return false;
}

/* The step at which the write at `pc` takes effect, because reference runs note only such steps. In a transaction that
 * is the commit, which is before `end`. In a `script` block it is the first line, which sends the whole script to the
 * server. Any other write takes effect by itself. */
static uint32_t step_that_commits(const struct result_judge *j, uint32_t pc, uint32_t end)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t at = pc; at < end; at++)
        if (plan->code[at].op == OP_COMMIT && transaction_begin(plan, at) < pc)
            return at;
    while (pc > 0 && !(j->subjects.roles[pc] & STEP_CHANGES))
        pc--;
    return pc;
}

/* Steps have the same *kind* if they write the same subjects. Reference runs do not note each step that is taken, only
 * the kinds of those that survivors take. */
static bool reference_runs_take(const struct result_judge *j, const struct references *all, uint32_t pc)
{
    return all->kinds_of_others >> j->step_kind[pc] & 1;
}

/* True denies the excuse. If the reference runs take a step of the same kind, they already show what it does. Any other
 * step of a survivor counts, even if the survivor can no longer reach it: a needless "yes" is a false alarm, but a
 * wrong "no" hides harm. */
bool survivor_could_repair(const struct result_judge *j, struct sim *sim, const struct references *all,
                           const struct result *nearest)
{
    const struct model_plan *plan = &j->c->model;
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        if (plan->clients[client].keeps_for != NONE16 || query_is_cut_off(sim, client))
            continue;
        const uint32_t end = program_end(plan, client);
        for (uint32_t pc = plan->clients[client].code; pc < end; pc++) {
            if (writes_a_difference(j, pc, nearest) && !reference_runs_take(j, all, step_that_commits(j, pc, end)))
                return true;
        }
    }
    return false;
}
