/* SPDX-License-Identifier: MIT
 *
 * rule_progress.c - once faults end, a free lock is acquired and a waiting job claimed in time.
 *
 * The time counts while three things hold together: the lock is free, or the job claimable; somebody asks for it;
 * and no fault is under way, nor the service down. It is judged when the grant comes, too late, and at the end of a
 * run. A backlog is no standstill: while every worker is busy, nobody asks. Rows are left out:
 * nobody asks a table and waits.
 *
 * This breaks it: the holder of a custom lock crashes and leaves its row behind, so w2 asks for ever.
 * This does not: w2 waits for a minute because its link is cut, and gets the lock when the cut ends.
 */
#include "model/judge/rule.h"

static bool can_be_granted(const struct judge *j, uint32_t resource)
{
    bool lock = is_lock(j->p, resource);
    return judge_free(&j->m.locks[resource]) && (lock || judge_phase(j, (uint16_t)resource) == INV_OPEN);
}

/* Whether it makes sense to count at all, for whoever asks. */
static bool counts(const struct judge *j, uint32_t resource)
{
    return can_be_granted(j, resource) && !judge_is_down(j, resource);
}

static ns stated_time(const struct judge *j)
{
    return j->p->stated[INV_PROGRESS] ? j->p->stated[INV_PROGRESS] : 2 * judge_longest_lease(j);
}

static bool too_late(const struct judge *j, uint32_t resource, const struct inv_asker *a, ns now)
{
    ns since = time_later(j->gauging, time_later(j->gauging, a->since, j->m.locks[resource].free_at),
                          j->m.state->quiet_from);
    since = time_later(j->gauging, since, judge_offered_until(j, resource));
    return time_before(j->gauging, stated_time(j), now - since);
}

/* The grant comes: has somebody, whoever now gets it, asked for it too long? */
static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t resource = judge_resource(j, r), what = judge_asked(j, resource);

    if (what == 0 || !counts(j, resource))
        return;
    for (uint32_t i = 0; i < j->p->n_clients; i++) {
        const struct inv_asker *a = &j->m.askers[i];
        if (a->what == what && !judge_fault_lasts(j, i) && too_late(j, resource, a, r->at))
            violated(j, INV_PROGRESS, r, number, a->record, judge_client_node(j, i), judge_resource_name(j, r));
    }
}

/* --- the end of a run --------------------------------------------------------------------------- */

static void ends_asked(struct judge *j, uint32_t resource, uint32_t client, ns now, bool idle)
{
    const struct inv_asker *a = &j->m.askers[client];
    struct inv_lock *l = &j->m.locks[resource];
    if (idle || too_late(j, resource, a, now))
        violated_at_end(j, INV_PROGRESS, now, a->record, l->record, judge_client_node(j, client),
                        resource_name(j->p, resource));
    else
        l->unsaid = 1;
}

static void at_end(struct judge *j, ns now, bool idle)
{
    for (uint32_t i = 0; i < j->p->n_locks + j->p->n_jobs; i++) {
        if (!counts(j, i))
            continue;
        for (uint32_t k = 0; k < j->p->n_clients; k++)
            if (j->m.askers[k].what == judge_asked(j, (uint16_t)i) && !judge_fault_lasts(j, k))
                ends_asked(j, i, k, now, idle);
    }
}

static uint32_t undecided(const struct judge *j, uint16_t resource)
{
    return j->m.locks[resource].unsaid ? 1 + WHY_HORIZON : 0;
}

const struct rule rule_progress = {
    .needs = HAS_LOCK | HAS_QUEUE,
    .hears = HEARS({V_GRANTS, check}),
    .at_end = at_end,
    .undecided = undecided,
    .takes_time = true,
    .result = "{resource} had been free for too long, although a worker wanted it",
    .says = SAYS({V_GRANTS, ANY_VERB, "{did} at {at}, too late" SAY_AFTER},
                 {ANY_VERB, ANY_VERB,
                  "{resource} was free, and [{asker} asked at {at} and did not get it in time"
                  "|{node} had not got it by {at}]" SAY_AFTER}),
};
