/* SPDX-License-Identifier: MIT
 *
 * takeover.c - measures how long it takes until another worker has a lock or job whose holder is gone for ever.
 *
 * find_moments() lists the times of the fault-free run at which a worker holds a resource: right after each event, up
 * to MOMENTS_MAX for each holder and resource. For each time, one run crashes, pauses or cuts off that holder. The cell
 * gets the longest wait. A run in which nobody wants the resource afterwards does not count. Nor does
 * a time at which the holder is giving it back already: the next worker would then get a free resource.
 *
 * A *resource* is a lock, a job, or a row of a lock or queue table. A *client* is a thread that runs a program. The
 * figure changes no verdict, but repair/ reads it: for example, it rejects a fix after which nobody ever takes over.
 */
#include "fuzz/check/measure/takeover.h"

#include <stdlib.h>

#include "fuzz/check/base/holders.h"
#include "fuzz/schedules/player.h"
#include "model/granters.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "model/tables/statement.h"

#define MOMENTS_MAX 48
#define TRIALS_MAX 400

struct moment {
    ns at;
    uint16_t resource, holder;
};

struct takeover_trials {
    struct space *sp;
    struct run *r;
    struct step step;
    bool gave_up; /* in some run, the other workers waited and then stopped */
    uint32_t n;
    struct moment moment[TRIALS_MAX];
    uint32_t n_workers;
    uint16_t worker[]; /* processes */
};

static void add_moment(struct takeover_trials *t, struct moment new)
{
    uint32_t earlier = 0;
    for (const struct moment *m = t->moment; m < t->moment + t->n; m++) {
        if (m->resource != new.resource || m->holder != new.holder)
            continue;
        if (m->at == new.at)
            return;
        earlier++;
    }
    if (earlier < MOMENTS_MAX && t->n < TRIALS_MAX)
        t->moment[t->n++] = new;
}

static bool step_gives_back(const struct model_plan *p, const struct instr *k, uint16_t resource)
{
    if (is_lock(p, resource))
        return k->op == OP_RELEASE && k->lock == resource;
    return is_row(p, resource) && step_writes_rows(k) && statement_rows(p, k) == UINT64_C(1) << resource &&
           (k->op == OP_ERASE || statement_gives_up(p, k));
}

static bool is_giving_back(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t holder)
{
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++) {
        const uint32_t pc = process_of_client(p, i) == holder ? query_step(s, i) : NONE32;
        if (pc != NONE32 && step_gives_back(p, &p->code[pc], resource))
            return true;
    }
    return false;
}

static void find_moments(struct takeover_trials *t)
{
    const struct model_plan *p = &t->sp->c.model;
    run_begin(t->r, &(struct run_options){0});
    while (t->n < TRIALS_MAX && run_step(t->r))
        for (const uint16_t *process = t->worker; process < t->worker + t->n_workers; process++)
            for (uint16_t i = 0; i < (uint16_t)n_resources(p); i++)
                if (worker_has(t->r->sim, p, i, *process) && !is_giving_back(t->r->sim, p, i, *process))
                    add_moment(t, (struct moment){sim_now(t->r->sim) + 1, i, *process});
}

/* Whether another process waits now. For a lock, it must be in an `acquire` of that lock. For a job or row, any wait
 * counts. For the leadership, so does any running program of a node that can lead. */
static bool another_waits(const struct takeover_trials *t, const struct moment *m)
{
    const struct model_plan *p = &t->sp->c.model;
    for (uint16_t i = 0; i < p->n_clients; i++) {
        uint16_t process = process_of_client(p, i);
        if (is_leadership(p, m->resource) && process != m->holder && query_step(t->r->sim, i) != NONE32 &&
            process_can_lead(p, process))
            return true;
        const struct instr *k = query_waits_at(t->r->sim, i);
        if (k != NULL && process != m->holder &&
            (!is_lock(p, m->resource) || (k->op == OP_ACQUIRE && k->lock == m->resource)))
            return true;
    }
    return false;
}

/* The same, but asking the row's table (its *granter*) counts too. A statement that claims a row does not wait: it is
 * refused at once. */
static bool another_asks(const struct takeover_trials *t, const struct moment *m)
{
    const struct model_plan *p = &t->sp->c.model;
    for (const uint16_t *other = t->worker; is_row(p, m->resource) && other < t->worker + t->n_workers; other++)
        if (*other != m->holder && granters_asked(p, t->r->sim, *other) & granter_bit(granter_of(p, m->resource)))
            return true;
    return another_waits(t, m);
}

/* Returns the time to the takeover, NS_NEVER if none comes, or 0 if the run does not count. Sets *open if the run
 * ended first, so that the result is a lower bound. */
static ns play(struct takeover_trials *t, const struct moment *m, bool *open)
{
    struct run *r = t->r;
    begin_with_fault(r, &t->step);
    bool waited = false;
    *open = false;
    for (bool more = true; more;) {
        more = run_step(r);
        if (sim_now(r->sim) >= m->at && is_replaced(r->sim, &t->sp->c.model, m->resource, m->holder))
            return sim_now(r->sim) - m->at;
        waited = waited || (sim_now(r->sim) >= m->at && another_asks(t, m));
    }
    /* The run has ended without a takeover. END_IDLE means that nothing was left to happen. */
    const bool waits = another_waits(t, m), held = query_holds(r->sim, m->resource, m->holder);
    if (!waits && has_several_holders(&t->sp->c.model.roster, m->resource))
        return 0; /* the others did not need its place */
    t->gave_up |= waited && !waits && held && r->end == END_IDLE;
    /* A wait for a lock counts even without `held`: a custom lock's grant ends with its holder, though its row may
     * stay. A wait for a job or row needs `held`, because workers also wait when the job is done. */
    const bool waits_for_lock = waits && is_lock(&t->sp->c.model, m->resource);
    const bool is_held_and_may_be_wanted = held && (waits || r->end != END_IDLE);
    if (!waits_for_lock && !is_held_and_may_be_wanted)
        return 0;
    ns horizon = t->sp->c.sim.horizon;
    if (r->end == END_IDLE || (r->end == END_HORIZON && horizon == NS_NEVER))
        return NS_NEVER;
    *open = true;
    return (r->end == END_HORIZON ? horizon : sim_now(r->sim)) - m->at;
}

static void take_worst(struct takeover_trials *t, const struct moment *m, struct check_cell *cell)
{
    bool open;
    ns took = play(t, m, &open);
    if (took <= cell->takeover.took)
        return;
    *cell = (struct check_cell){.kind = CELL_TAKEOVER, .faults = 1, .takeover.took = took, .takeover.is_open = open};
    cell_add_dated(cell, t->sp, t->step);
}

void measure_takeover(struct space *sp, enum row row, struct check_cell *out)
{
    struct takeover_trials *t = calloc(1, sizeof *t + sp->c.sim.n_processes * sizeof *t->worker);
    struct run *r = space_run(sp, (struct replay_reads){.what = FOR_STATES, .idling = IDLE_SKIPPED});
    uint32_t ids = sp->ids_used;
    const enum fault_kind kind = fault_of_measurement(row);
    if (t != NULL && r != NULL) {
        t->sp = sp;
        t->r = r;
        for (uint32_t process = 0; process < sp->c.sim.n_processes; process++)
            if (is_worker(&sp->c.model, process))
                t->worker[t->n_workers++] = (uint16_t)process;
        find_moments(t);
    } else {
        *out = (struct check_cell){.kind = CELL_UNDECIDED, .why = OPEN_BY_MEMORY};
    }
    for (uint32_t i = 0; t != NULL && i < t->n && out->takeover.took != NS_NEVER; i++) {
        const struct moment *m = &t->moment[i];
        sp->ids_used = ids; /* each fault reuses the room of the last one's list of processes */
        const bool spares_workers = false;
        const uint32_t fault = endless_fault(sp, kind, m->holder, spares_workers);
        t->step = (struct step){.address = (uint64_t)m->at, .fault = fault, .at = STEP_DATED};
        if (t->step.fault != NONE32)
            take_worst(t, m, out);
    }
    const bool no_run_counted = t != NULL && t->n > 0 && out->kind == CELL_ABSENT && t->n_workers > 1;
    const bool others_gave_up = t != NULL && t->gave_up && out->takeover.took != NS_NEVER;
    if (no_run_counted || others_gave_up)
        *out = (struct check_cell){.kind = CELL_TAKEOVER, .takeover.took = 0}; /* nobody was asking by then */
    run_free(r);
    free(t);
}
