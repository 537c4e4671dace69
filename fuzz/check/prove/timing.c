/* SPDX-License-Identifier: MIT
 *
 * timing.c - measures the turn of each worker in a run without its rivals, and moves their starts around it: see
 * timing.h.
 *
 * For example, w1 holds a lock from 0s to 4s, with a lease of 10s, and w2 asks as soon as it starts. Then the other
 * timings are `start w2 at 2s` and `start w2 at 15s`.
 */
#include "fuzz/check/prove/timing.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/check/base/holders.h"
#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/order.h"
#include "model/granters.h"
#include "model/queries/query.h"

/* --- the turn of the first worker ------------------------------------------------------------------------------ */

/* The workers whose starts can be varied. `asks` has a granter_bit() for each lock or queue that a worker uses. */
struct workers {
    const struct space *sp;
    bool lacks_memory;
    uint32_t n;
    struct worker_start {
        uint16_t process;
        uint64_t asks;
        ns begins, asks_after; /* its written start, and the time from there to its first request */
    } row[RESULT_WORKERS_MAX];
};

/* The time for which a worker holds its first grant, and the length of that lease. */
struct turn {
    ns from, to, lease;
};

static bool compete(const struct workers *all, const struct worker_start *a, const struct worker_start *b)
{
    return are_rivals(&all->sp->c.model, a->process, b->process);
}

/* If anybody asks for a lock or job, only those who do are moved. Without a run, granters_asked() answers for the whole
 * program. */
static void find_workers(struct workers *all)
{
    const struct compiled *c = &all->sp->c;
    uint64_t any = 0;
    for (uint32_t i = 0; i < c->sim.n_processes; i++)
        any |= granters_asked(&c->model, NULL, i);
    for (uint16_t i = 0; i < (uint16_t)c->sim.n_processes && all->n < RESULT_WORKERS_MAX; i++) {
        uint64_t asks = granters_asked(&c->model, NULL, i);
        if (!result_is_worker(c->judge, i) || (asks == 0 && any != 0) || keeps_stated_start(c, i))
            continue;
        all->row[all->n++] = (struct worker_start){i, asks, written_start(&c->sim, i), NS_NEVER};
    }
}

static void find_asks(struct workers *all, struct run *r)
{
    run_begin(r, &(struct run_options){0});
    while (run_step(r))
        for (struct worker_start *worker = all->row; worker < all->row + all->n; worker++)
            if (worker->asks_after == NS_NEVER && granters_asked(&all->sp->c.model, r->sim, worker->process) != 0)
                worker->asks_after = sim_now(r->sim) - worker->begins;
    for (struct worker_start *worker = all->row; worker < all->row + all->n; worker++)
        worker->asks_after = worker->asks_after == NS_NEVER || worker->asks_after < 0 ? 0 : worker->asks_after;
}

/* For a worker without locks or queues, the turn is from the first change to the last change within the longest
 * timer. */
static struct turn watch_changes(struct run *r)
{
    struct turn turn = {NS_NEVER, NS_NEVER, r->model.flow->longest};
    run_begin(r, &(struct run_options){0});
    for (uint64_t activity = query_activity(r->sim); run_step(r); activity = query_activity(r->sim)) {
        const ns now = sim_now(r->sim);
        if (query_activity(r->sim) == activity)
            continue;
        if (turn.from == NS_NEVER)
            turn.from = now;
        if (now - turn.from <= turn.lease)
            turn.to = now;
    }
    return turn;
}

/* One of the resources that the worker asks for, and holds now; NONE16: there is none. */
static uint16_t resource_held_by(struct run *r, const struct worker_start *worker)
{
    const struct model_plan *p = &r->model;
    for (uint16_t i = 0; i < (uint16_t)n_resources(p); i++)
        if (worker->asks & granter_bit(granter_of(p, i)) && worker_has(r->sim, p, i, worker->process))
            return i;
    return NONE16;
}

/* A worker that never gives its grant back has a turn of one lease. */
static struct turn watch_first_grant(struct run *r, const struct worker_start *worker)
{
    struct turn turn = {NS_NEVER, NS_NEVER, r->model.flow->longest};
    uint16_t held = NONE16;
    run_begin(r, &(struct run_options){0});
    while (run_step(r)) {
        const ns now = sim_now(r->sim);
        if (held != NONE16 && !worker_has(r->sim, &r->model, held, worker->process))
            return (struct turn){turn.from, now, turn.lease};
        if (held != NONE16)
            continue;
        held = resource_held_by(r, worker);
        if (held != NONE16) {
            const ns lease = lease_of(&r->model, r->sim, held);
            turn = (struct turn){now, now + lease, lease};
        }
    }
    return turn;
}

/* Returns the turn of `first` in a run in which it starts `delay` later, and its rivals never start. `from` is NS_NEVER
 * if it has none. */
static struct turn turn_of(struct workers *all, const struct worker_start *first, ns delay)
{
    const struct compiled *c = &all->sp->c;
    ns *begins = calloc(c->sim.n_processes, sizeof *begins);
    struct turn turn = {NS_NEVER, NS_NEVER, 0};
    all->lacks_memory |= begins == NULL;
    if (begins == NULL)
        return turn;
    if (c->sim.begins != NULL)
        memcpy(begins, c->sim.begins, c->sim.n_processes * sizeof *begins);
    for (const struct worker_start *worker = all->row; worker < all->row + all->n; worker++)
        begins[worker->process] = compete(all, first, worker) ? NS_NEVER : worker->begins;
    begins[first->process] = first->begins + delay;
    struct run *r = RUN_NEW(CASE_COMPILED(c), .faults.begins = begins,
                            .end = ENDS_AT(end_after_late_start(until_of(c), delay)),
                            .reads = {.what = FOR_STATES, .idling = IDLE_SKIPPED});
    all->lacks_memory |= r == NULL;
    if (r != NULL)
        turn = first->asks == 0 ? watch_changes(r) : watch_first_grant(r, first);
    run_free(r);
    free(begins);
    return turn;
}

/* --- the starts of its rivals ------------------------------------------------------------------------------------- */

/* When the rivals are to ask. Their starts may be rounded by up to `slack`, so that an example reads well. */
struct moment {
    ns at, slack;
};

static struct moment moment_to_ask(struct turn turn, bool is_late)
{
    if (is_late)
        return (struct moment){turn.to + turn.lease + NS_PER_S, NS_PER_S / 2};
    return (struct moment){turn.from + (turn.to - turn.from) / 2, (turn.to - turn.from) / 8};
}

/* Starts are only delayed. So if a rival cannot ask as early as this moment, `first` has to start so much later. */
static ns delay_of_first(const struct workers *all, const struct worker_start *first, struct moment moment)
{
    ns delay = 0;
    for (const struct worker_start *rival = all->row; rival < all->row + all->n; rival++)
        if (compete(all, first, rival) && rival->begins + rival->asks_after - moment.at > delay)
            delay = rival->begins + rival->asks_after - moment.at;
    return round_near(delay, moment.slack);
}

/* The timing in which the rivals ask during or after the turn of `first`. It is the written one if no start changes. */
static struct timing timing_after(struct workers *all, const struct worker_start *first, bool is_late)
{
    struct timing timing = WRITTEN_TIMING;
    struct turn turn = turn_of(all, first, 0);
    if (turn.from == NS_NEVER)
        return timing;
    const ns delay = delay_of_first(all, first, moment_to_ask(turn, is_late));
    if (delay > 0)
        turn = turn_of(all, first, delay);
    if (turn.from == NS_NEVER)
        return timing;
    const struct moment moment = moment_to_ask(turn, is_late);
    for (const struct worker_start *worker = all->row; worker < all->row + all->n; worker++) {
        ns begins = worker->begins;
        if (worker == first)
            begins += delay;
        else if (compete(all, first, worker))
            begins = round_near(moment.at - worker->asks_after, moment.slack);
        if (begins <= worker->begins)
            continue;
        timing.start[timing.n].process = worker->process;
        timing.start[timing.n++].at = begins;
        if (begins - worker->begins > timing.delay)
            timing.delay = begins - worker->begins;
    }
    return timing;
}

/* Workers that are alike are interchangeable, so only one of them has to go first: the one that `role` names. */
static bool goes_first(const struct workers *all, const struct worker_start *worker)
{
    bool has_rival = false;
    for (const struct worker_start *other = all->row; other < all->row + all->n; other++)
        has_rival |= compete(all, worker, other);
    return has_rival && all->sp->role[worker->process] == worker->process;
}

struct timing timing_with_start(const struct space *written, uint16_t process, ns at)
{
    const ns delay = at - written_start(&written->c.sim, process);
    return (struct timing){.n = 1, .start = {{process, at}}, .delay = delay > 0 ? delay : 0};
}

static bool has_usual_links(const struct model_plan *p, const struct replica_set *set, uint32_t replica)
{
    const struct sim_plan *plan = p->sim;
    const uint16_t machine = plan->processes[process_of_replica(p, replica)].machine;
    for (uint32_t other = set->first; other < (uint32_t)set->first + set->n; other++) {
        const uint16_t peer = plan->processes[process_of_replica(p, other)].machine;
        if (other != replica && (plan_link(plan, machine, peer) != &plan->link_default ||
                                 plan_link(plan, peer, machine) != &plan->link_default))
            return false;
    }
    return true;
}

/* A pair of replicas has only one link, so one timing covers both. */
uint32_t find_slow_replicas(const struct model_plan *p, struct timing out[TIMINGS_MAX])
{
    uint32_t n = 0;
    for (const struct replica_set *set = p->replica_sets; set != NULL && set < p->replica_sets + p->n_replica_sets;
         set++)
        for (uint32_t i = set->n > 2 ? 0 : 1; i < set->n && n < TIMINGS_MAX; i++)
            if (has_usual_links(p, set, set->first + i))
                out[n++] = (struct timing){.slow_replica = 1 + set->first + i};
    return n;
}

uint32_t find_other_timings(struct space *written, struct timing out[TIMINGS_MAX])
{
    struct workers all = {.sp = written};
    struct run *r = space_run(written, (struct replay_reads){.what = FOR_STATES, .idling = IDLE_SKIPPED});
    uint32_t n = 0;
    if (r == NULL)
        return NONE32;
    find_workers(&all);
    find_asks(&all, r);
    run_free(r);
    for (const struct worker_start *worker = all.row; worker < all.row + all.n; worker++)
        for (uint32_t is_late = 0; is_late < 2 && goes_first(&all, worker); is_late++) {
            const struct timing timing = timing_after(&all, worker, is_late);
            if (!timing_is_written(&timing))
                out[n++] = timing;
        }
    if (result_scope(written->c.judge)->orders_uniques && written->c.model.unique_order == UNIQUE_SCATTERED) {
        out[n++] = (struct timing){.unique_order = UNIQUE_RISING};
        out[n++] = (struct timing){.unique_order = UNIQUE_FALLING};
    }
    return all.lacks_memory ? NONE32 : n;
}
