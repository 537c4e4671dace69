/* SPDX-License-Identifier: MIT
 *
 * inv_replica.c - tracks each replica's log position, its role, and whether it is down. It is part of the rules' shared
 * memory (rule.h). model/plan/branch.h explains log positions.
 *
 * V_LEADS says that a replica has become a primary, of which a server can have several at once. V_TAKES_OVER says that
 * it has become the server's one *current* primary.
 *
 * The memory begins as zeros, so it stores differences from the start: `moved` says that `head` is valid, and `flipped`
 * that the role is not the initial one, in which only the first replica is a primary. All of this follows from the
 * model's state, so a state digest leaves it out.
 */
#include "model/judge/rule.h"

struct log_point judge_head(const struct judge *j, uint32_t replica)
{
    return j->m.replicas[replica].moved ? j->m.replicas[replica].head : LOG_START;
}

bool judge_is_primary(const struct judge *j, uint32_t replica)
{
    return (set_of_replica(j->p, replica)->first == replica) != j->m.replicas[replica].flipped;
}

uint32_t judge_current(const struct judge *j, const struct replica_set *set)
{
    return (uint32_t)set->first + j->m.replicas[set->first].current;
}

static void remember_head(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t replica = replica_named(j->p, r->actor);
    struct log_point at = record_entry(r);
    ASSERT(replica != NONE16);
    /* Notes where a new branch leaves its parent. A promotion adds an entry, so its fork is one position earlier. */
    if ((r->verb == V_LEADS || r->verb == V_REWINDS) && record_has(r, LEADS_PARENT))
        j->m.forks[j->p->replicas[replica].set * j->p->terms + at.branch] = (struct log_point){
            (uint32_t)r->field[LEADS_PARENT], at.position - (r->verb == V_LEADS)};
    j->m.replicas[replica].head = at;
    j->m.replicas[replica].moved = 1;
    if (r->verb == V_DISCARDS || r->verb == V_REWINDS)
        j->m.replicas[replica].record = number;
    /* `led` is the record at which the replica's own history began. no-lost-ack cites it. */
    if (r->verb == V_LEADS || r->verb == V_REWINDS)
        j->m.replicas[replica].led = number;
}

/* To the other rules, a replicated store or table is down while the current primary is down or demoted. */
static void remember_standing(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t replica = replica_named(j->p, r->actor);
    if (replica == NONE16)
        return;
    if (r->verb == V_TAKES_OVER && j->m.replicas[replica].led == 0)
        j->m.replicas[replica].led = number;
    const struct replica_set *set = set_of_replica(j->p, replica);
    if (r->verb == V_CRASHES || r->verb == V_RESTARTS)
        j->m.replicas[replica].down = r->verb == V_CRASHES;
    else if (r->verb == V_TAKES_OVER)
        j->m.replicas[set->first].current = (uint8_t)(replica - set->first);
    else
        j->m.replicas[replica].flipped = (r->verb == V_LEADS) != (replica == set->first);
    /* A promotion counts like a fault for `quiet_from`, the time from which the rules of liveness measure a wait.
     * time_later() is a maximum whose comparison a search can see through j->gauging (sim/gauge.h). */
    if (r->verb == V_LEADS)
        j->m.state->quiet_from = time_later(j->gauging, r->at, j->m.state->quiet_from);
    uint32_t current = judge_current(j, set);
    for (uint32_t i = 0; i < set->services; i++)
        j->m.voters[j->p->replicas[set->first].service + i].down = j->m.replicas[current].down ||
                                                                   !judge_is_primary(j, current);
}

/* Forgets an enqueued job that the current primary lacks. no-lost-ack reports that loss. A `listed` row was there from
 * the start, and not enqueued, so it is kept. */
static void remember_lacking(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t job = judge_lock(j, r->object);
    (void)number;
    if (judge_phase(j, job) != INV_OPEN || j->p->rows[job - row_resource(j->p, 0)].listed)
        return;
    judge_job_moves(judge_job(j, job));
    judge_job(j, job)->phase = INV_ABSENT;
}

static_assert((int)LEADS_PARENT == (int)REWINDS_PARENT, "remember_head() reads both");

const struct rule memory_of_replicas = {
    .needs = HAS_REPLICAS,
    .hears = HEARS({V_LOGS, remember_head}, {V_COPIES, remember_head}, {V_DISCARDS, remember_head},
                   {V_LEADS, remember_head}, {V_REWINDS, remember_head}, {V_LEADS, remember_standing},
                   {V_STEPS_DOWN, remember_standing}, {V_TAKES_OVER, remember_standing}, {V_CRASHES, remember_standing},
                   {V_RESTARTS, remember_standing}, {V_LACKS, remember_lacking}),
};
