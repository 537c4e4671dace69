/* SPDX-License-Identifier: MIT
 *
 * lost_ack.c - no-lost-ack on a server with replicas. It goes by history, not by value, and breaks when
 *
 *  1. two acknowledged writes lie on different branches, so that no history has both;
 *  2. no replica has an acknowledged write any more, not even on the disk of one that is down; or
 *  3. the run ends, and the current primary lacks it.
 *
 * The last acknowledged write of a branch stands for all before it.
 *
 * In case 1, the write on the older branch is named. Case 3 is undecided if that replica is down or demoted, or if a
 * search cut the run short. A write without an answer is not judged, even if others have read it. Nor are `fence` and
 * sessions.
 *
 * model/plan/branch.h defines *branch* and *history*.
 */
#include "model/judge/rule.h"

struct inv_ack {
    uint32_t position; /* 0: the branch has none */
    uint32_t record;
    name_id node;
    uint16_t undecided; /* of branch 0: 1 + enum undecided_why, at the end */
};
static_assert(sizeof(struct inv_ack) == 12, "struct inv_ack has no padding");

size_t lost_ack_bytes(const struct roster *p) { return (size_t)p->n_replica_sets * p->terms * sizeof(struct inv_ack); }

static struct inv_ack *acks_of(const struct judge *j, uint32_t set)
{
    return (struct inv_ack *)j->own[INV_NO_LOST_ACK] + (size_t)set * j->p->terms;
}

static const struct log_point *forks_of(const struct judge *j, uint32_t set)
{
    return &j->m.forks[(size_t)set * j->p->terms];
}

/* Whether some replica's history has the entry. The replica `changing` counts with the history `to`. */
static bool is_anywhere(const struct judge *j, uint32_t set, struct log_point entry, uint32_t changing,
                        struct log_point to)
{
    for (uint32_t i = 0; i < j->p->n_replicas; i++)
        if (j->p->replicas[i].set == set && history_has(forks_of(j, set), i == changing ? to : judge_head(j, i), entry))
            return true;
    return false;
}

void lost_ack_heard(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t replica = replica_named(j->p, r->object), set = j->p->replicas[replica].set;
    struct inv_ack *acks = acks_of(j, set), ack = {record_entry(r).position, number, judge_process(j, r->actor), 0};
    struct log_point at = record_entry(r);
    name_id server = j->p->replica_sets[set].name;
    for (uint32_t branch = 0; branch < j->p->terms; branch++) {
        struct log_point other = {branch, acks[branch].position};
        if (other.position != 0 && !history_has(forks_of(j, set), at, other) &&
            !history_has(forks_of(j, set), other, at))
            violated(j, INV_NO_LOST_ACK, r, number, acks[branch].record,
                     branch < at.branch ? acks[branch].node : ack.node, server);
    }
    if (!is_anywhere(j, set, at, NONE32, at))
        violated(j, INV_NO_LOST_ACK, r, number, j->m.replicas[replica].record, ack.node, server);
    if (at.position > acks[at.branch].position)
        acks[at.branch] = ack;
}

/* A replica's log has gone back. If that starts a branch, the branch has no entry yet, so its parent is used. */
void lost_ack_dropped(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t replica = replica_named(j->p, r->actor), set = j->p->replicas[replica].set;
    struct log_point to = record_entry(r);
    if (r->verb == V_REWINDS && record_has(r, REWINDS_PARENT))
        to.branch = (uint32_t)r->field[REWINDS_PARENT];
    for (uint32_t branch = 0; branch < j->p->terms; branch++) {
        const struct inv_ack *ack = &acks_of(j, set)[branch];
        if (ack->position != 0 && !is_anywhere(j, set, (struct log_point){branch, ack->position}, replica, to))
            violated(j, INV_NO_LOST_ACK, r, number, ack->record, ack->node, j->p->replica_sets[set].name);
    }
}

void lost_ack_digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; i < j->p->n_replica_sets * j->p->terms; i++)
        if (acks_of(j, 0)[i].position != 0)
            feed(h, FEED_RULE + INV_NO_LOST_ACK, i, both(acks_of(j, 0)[i].position, acks_of(j, 0)[i].node));
}

void lost_ack_at_end(struct judge *j, ns now, bool idle)
{
    for (uint32_t set = 0; set < j->p->n_replica_sets; set++) {
        uint32_t current = judge_current(j, &j->p->replica_sets[set]);
        struct inv_ack *acks = acks_of(j, set);
        for (uint32_t branch = 0; branch < j->p->terms; branch++) {
            const struct inv_ack *ack = &acks[branch];
            if (ack->position == 0 ||
                history_has(forks_of(j, set), judge_head(j, current), (struct log_point){branch, ack->position}))
                continue;
            if (j->m.replicas[current].down || !judge_is_primary(j, current))
                acks->undecided = 1 + WHY_NO_PRIMARY;
            else if (!idle && time_before(j->gauging, now, j->p->sim->horizon))
                acks->undecided = 1 + WHY_HORIZON;
            else
                violated_at_end(j, INV_NO_LOST_ACK, now, j->m.replicas[current].led, ack->record, ack->node,
                                j->p->replica_sets[set].name);
            j->end_matters = true;
        }
    }
}

uint32_t lost_ack_undecided(const struct judge *j, uint32_t set) { return acks_of(j, set)->undecided; }
