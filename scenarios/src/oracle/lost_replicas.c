/* SPDX-License-Identifier: MIT
 *
 * lost_replicas.c - excuses the steps that a replica's program could not take, because a fault stopped it or cut it
 * off. result_part.h defines the words.
 *
 * A replica's program is not a worker, so the usual reference runs let it finish. But no design can make a dead machine
 * take a step. So if no usual reference run has the result, verdict.c also tries reference runs in which the lost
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
#include "scenarios/src/oracle/result_part.h"

uint64_t lost_replica_programs(const struct result_judge *j, struct sim *s)
{
    const struct model_plan *p = &j->c->model;
    uint64_t lost = 0;
    for (uint16_t client = 0; p->n_replicas > 0 && client < (uint16_t)p->n_clients; client++) {
        const uint16_t process = process_of_client(p, client);
        if (p->clients[client].keeps_for == NONE16 && is_replica_or_its_programs(p, process) &&
            j->subjects.roles[p->clients[client].code] & STEP_CHANGE_AHEAD && query_is_cut_off(s, client))
            lost |= process_bit(process);
    }
    return lost & j->judged;
}

bool lost_program_stopped_midway(const struct result_judge *j, struct sim *s)
{
    bool stopped = false;
    for (uint64_t left = lost_replica_programs(j, s); left != 0; left &= left - 1) {
        const struct worker_starts w = query_starts(s, (uint16_t)lowest_bit(left));
        stopped |= w.part_way || w.flags & START_STOPPED;
        for (uint32_t i = 0; i < w.n_earlier && i < EARLIER_STARTS_MAX; i++)
            stopped |= (w.earlier[i] & START_STOPPED) != 0;
    }
    return stopped;
}

static bool writes_a_difference(const struct result_judge *j, uint32_t pc, const struct result *nearest)
{
    const struct subjects *x = &j->subjects;
    struct result_pair pair;
    uint32_t subject, value;
    for (uint32_t cursor = 0; (subject = step_target(x, &x->p->code[pc], &cursor, &value)) != NONE32;)
        for (uint32_t i = 0, k = 0; result_next_pair(&j->got, nearest, &i, &k, &pair);)
            if (result_pair_differs(&pair) && subject_of_place(x, pair.place) == subject)
                return true;
    return false;
}

/* A statement in a transaction or a script counts as the step that commits it. */
static uint32_t step_that_changes(const struct result_judge *j, uint32_t pc, uint32_t end)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t at = pc; at < end; at++)
        if (p->code[at].op == OP_COMMIT && transaction_begin(p, at) < pc)
            return at;
    while (pc > 0 && !(j->subjects.roles[pc] & STEP_CHANGES))
        pc--;
    return pc;
}

bool survivor_could_repair(const struct result_judge *j, struct sim *s, const struct references *all,
                           const struct result *nearest)
{
    const struct model_plan *p = &j->c->model;
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++) {
        if (p->clients[client].keeps_for != NONE16 || query_is_cut_off(s, client))
            continue;
        for (uint32_t pc = p->clients[client].code, end = program_end(p, client); pc < end; pc++)
            if (writes_a_difference(j, pc, nearest) &&
                !(all->kinds_of_others >> j->step_kind[step_that_changes(j, pc, end)] & 1))
                return true;
    }
    return false;
}
