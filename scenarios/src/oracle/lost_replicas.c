/* SPDX-License-Identifier: MIT
 *
 * lost_replicas.c - excuses the steps that a replica's program could not take, because a fault stopped it or cut it
 * off. result_part.h defines the words.
 *
 * A replica's program is not a worker, so the usual reference runs let it finish. But no design can make a dead machine
 * take a step. So if no usual reference run has the result, the verdict also tries reference runs in which the lost
 * programs may stop early.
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
        const bool makes_changes = j->subjects.roles[plan->clients[client].code] & STEP_CHANGE_AHEAD;
        if (makes_changes && query_is_cut_off(sim, client))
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

/* A statement counts as the commit of its transaction, which is before `end`, or as the script above it. */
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

bool survivor_could_repair(const struct result_judge *j, struct sim *sim, const struct references *all,
                           const struct result *nearest)
{
    const struct model_plan *plan = &j->c->model;
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        if (plan->clients[client].keeps_for != NONE16 || query_is_cut_off(sim, client))
            continue;
        const uint32_t end = program_end(plan, client);
        for (uint32_t pc = plan->clients[client].code; pc < end; pc++) {
            if (!writes_a_difference(j, pc, nearest))
                continue;
            const uint8_t kind = j->step_kind[step_that_commits(j, pc, end)];
            const bool is_in_reference_runs = all->kinds_of_others >> kind & 1;
            if (!is_in_reference_runs)
                return true;
        }
    }
    return false;
}
