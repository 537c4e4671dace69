/* SPDX-License-Identifier: MIT
 *
 * stall.c - see stall.h.
 */
#include "scenarios/src/analysis/stall.h"

#include "model/clients/served.h"
#include "scenarios/src/runner/judgement.h"

/* There is no stall if nothing is served, or if `from` is -1, which means that the failure involved no wait. */
static struct stall between(const struct run *r, ns from, ns to)
{
    return (struct stall){from, r->model.served != NULL && from >= 0 ? to : 0};
}

static bool begins_stall(const struct record *e, name_id lock)
{
    return (e->verb == V_GRANTS && e->actor == lock) || e->verb == V_CRASHES || e->verb == V_RESTARTS ||
           e->verb == V_RESUMES || e->verb == V_HEALS;
}

struct stall stall_of_violation(const struct run *r, const struct violation *v)
{
    uint32_t n;
    const struct record *trace = sim_trace(r->sim, &n);
    /* The numbers from INVARIANTS on are the scenario's own rules, which record when their wait began. */
    if (v->invariant >= INVARIANTS)
        return between(r, r->evidence[v->invariant - INVARIANTS].breach.since, v->at);
    if (v->invariant == INV_PROGRESS)
        return between(r, trace[v->record - 1].at, v->at);
    /* Of the other rules, only those that judge the run's result can show a stall: RESULT_STUCK means that a worker
     * still asks in vain. That stall begins at the last grant of the lock, or crash, restart, resume or heal. */
    if (!(RULES_OF_RESULTS >> v->invariant & 1) || run_of_result(r)->result.kind != RESULT_STUCK)
        return (struct stall){0};
    while (n > 0 && !begins_stall(&trace[n - 1], run_of_result(r)->result.about))
        n--;
    return between(r, n > 0 ? trace[n - 1].at : 0, v->at);
}

struct stall stall_of_miss(const struct run *r, const struct miss *m)
{
    /* m->from is -1 without `within`. A missing event was then awaited from time 0. A forbidden event that came
     * (MISS_EVENT) is no stall. */
    return between(r, m->why == MISS_NO_EVENT && m->from < 0 ? 0 : m->from, m->why == MISS_EVENT ? 0 : m->at);
}

struct stall stall_of_run(const struct run *r)
{
    return between(r, 0, served_unanswered(m_of(r->sim)) != NULL ? r->end_ns : 0);
}
