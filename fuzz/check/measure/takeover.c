/* SPDX-License-Identifier: MIT
 *
 * takeover.c - measures how long it takes until another worker has a lock or job whose holder is gone for ever.
 *
 * find_moments() lists the times of the fault-free run at which a worker holds a resource: right after each event, up
 * to MOMENTS_MAX for each holder and resource. For each time, one run crashes, pauses or cuts off that holder. The cell
 * (check.h) gets the longest wait. A run in which nobody wants the resource afterwards does not count. Nor does
 * a time at which the holder is giving it back already: the next worker would then get a free resource.
 */
#include <stdio.h>
#include <stdlib.h>

#include "fuzz/check/cell_search.h"
#include "fuzz/schedules/player.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "model/tables/statement.h"

#define MOMENTS_MAX 48
#define TRIALS_MAX 400

struct moment {
    ns at;
    uint16_t resource, holder;
};

struct timing {
    struct space *sp;
    struct run *r;
    struct step step;
    bool gave_up; /* in some run, the other workers waited and then stopped */
    uint32_t n;
    struct moment moment[TRIALS_MAX];
    uint32_t n_workers;
    uint16_t worker[]; /* processes */
};

/* A worker has a quorum lock only if it also believes so, because a single vote is not enough. */
bool worker_has(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t process)
{
    bool voted = is_lock(p, resource) && p->locks[resource].kind == LOCK_QUORUM;
    return query_holds(s, resource, process) && (!voted || query_believes(s, resource, process));
}

/* Whether other workers fill all places of the resource. One further permit, or a shared grant, replaces nobody. */
bool is_replaced(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t holder)
{
    uint32_t others = 0,
             places = is_lock(p, resource) && p->locks[resource].permits > 1 ? p->locks[resource].permits : 1;
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
        others += i != holder && is_worker(p, i) && worker_has(s, p, resource, i) && !query_shares(s, resource, i);
    return others >= places;
}

static void add_moment(struct timing *t, struct moment new)
{
    uint32_t earlier = 0;
    for (const struct moment *m = t->moment; m < t->moment + t->n; m++)
        earlier += m->resource != new.resource || m->holder != new.holder ? 0 : m->at == new.at ? MOMENTS_MAX : 1;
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

static void find_moments(struct timing *t)
{
    const struct model_plan *p = &t->sp->c.model;
    run_begin(t->r, &(struct run_options){0});
    while (t->n < TRIALS_MAX && run_step(t->r))
        for (const uint16_t *process = t->worker; process < t->worker + t->n_workers; process++)
            for (uint16_t i = 0; i < (uint16_t)n_resources(p); i++)
                if (worker_has(t->r->sim, p, i, *process) && !is_giving_back(t->r->sim, p, i, *process))
                    add_moment(t, (struct moment){sim_now(t->r->sim) + 1, i, *process});
}

uint32_t endless_fault(struct space *sp, enum fault_kind kind, uint16_t victim, bool spares_workers)
{
    const struct sim_plan *plan = &sp->c.sim;
    uint16_t *list = malloc(plan->n_processes * sizeof *list), machine = plan->processes[victim].machine;
    bool whole = replica_on_machine(&sp->c.model, machine) != NONE16;
    struct fault_plan f = {.kind = (uint8_t)kind,
                           .both_ways = kind == FAULT_CUT,
                           .thread = NONE16,
                           .at = -1,
                           .duration = NS_NEVER,
                           .text = NONE16};
    uint32_t n = 0;
    if (list != NULL)
        list[n++] = victim;
    for (uint32_t i = 0; list != NULL && i < plan->n_processes; i++)
        if (i != victim && whole && plan->processes[i].machine == machine)
            list[n++] = (uint16_t)i;
    if (n > 0)
        f.a = space_ids(sp, list, n);
    n = 0;
    for (uint32_t i = 0; list != NULL && kind == FAULT_CUT && i < plan->n_processes; i++)
        if (plan->processes[i].machine != machine && !(spares_workers && is_worker(&sp->c.model, i)) &&
            sp->c.model.actor_of[plan->processes[i].first_thread].kind != ACTOR_POWER)
            list[n++] = (uint16_t)i;
    if (n > 0)
        f.b = space_ids(sp, list, n);
    free(list);
    return f.a.n == 0 || (kind == FAULT_CUT && f.b.n == 0) ? NONE32 : space_own_new(sp, 0, &f);
}

void cell_add_dated(struct check_cell *cell, const struct space *sp, struct step step)
{
    char line[CELL_LINE_BYTES];
    struct listed_fault f = {.fault = sp->faults[step.fault]};
    f.fault.at = (ns)step.address;
    if (fault_line_text(&sp->c.sim, &f, line, sizeof line) > 0)
        cell_add_line(cell, line);
}

static void strike(void *context, struct sim *s)
{
    const struct step *dated = context;
    sim_strike_at(s, step_strike(*dated), (ns)dated->address);
}

void begin_with_fault(struct run *r, struct step *dated)
{
    run_begin(r, &(struct run_options){.context = dated, .begun = strike});
}

static bool another_waits(const struct timing *t, const struct moment *m)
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

/* A statement that claims a row does not wait: it is refused at once. */
static bool another_asks(const struct timing *t, const struct moment *m)
{
    const struct model_plan *p = &t->sp->c.model;
    for (const uint16_t *other = t->worker; is_row(p, m->resource) && other < t->worker + t->n_workers; other++)
        if (*other != m->holder && granters_asked(p, t->r->sim, *other) & granter_bit(granter_of(p, m->resource)))
            return true;
    return another_waits(t, m);
}

/* Returns the time to the takeover, NS_NEVER if none comes, or 0 if the run does not count. Sets *open if the run
 * ended first, so that the result is a lower bound. */
static ns play(struct timing *t, const struct moment *m, bool *open)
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
    /* A custom lock's grant ends with its holder, though its row may stay. Workers wait also when a job is done. */
    bool waits = another_waits(t, m), held = query_holds(r->sim, m->resource, m->holder);
    if (!waits && has_several_holders(&t->sp->c.model.roster, m->resource))
        return 0; /* the others did not need its place */
    t->gave_up |= waited && !waits && held && r->end == END_IDLE;
    if (!(waits && is_lock(&t->sp->c.model, m->resource)) && !(held && (waits || r->end != END_IDLE)))
        return 0;
    ns horizon = t->sp->c.sim.horizon;
    if (r->end == END_IDLE || (r->end == END_HORIZON && horizon == NS_NEVER))
        return NS_NEVER;
    *open = true;
    return (r->end == END_HORIZON ? horizon : sim_now(r->sim)) - m->at;
}

static void take_worst(struct timing *t, const struct moment *m, struct check_cell *cell)
{
    bool open;
    ns took = play(t, m, &open);
    if (took <= cell->takeover.took)
        return;
    *cell = (struct check_cell){.kind = CELL_TAKEOVER, .faults = 1, .takeover.took = took, .takeover.is_open = open};
    cell_add_dated(cell, t->sp, t->step);
}

void takeover_work_out(struct space *sp, enum row row, struct check_cell *out)
{
    struct timing *t = calloc(1, sizeof *t + sp->c.sim.n_processes * sizeof *t->worker);
    struct run *r = space_run(sp, (struct replay_reads){.what = FOR_STATES, .idling = IDLE_SKIPPED});
    uint32_t ids = sp->ids_used;
    enum fault_kind kind = row == ROW_AFTER_CRASH ? FAULT_CRASH : row == ROW_AFTER_CUT ? FAULT_CUT : FAULT_PAUSE;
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
        sp->ids_used = ids;
        t->step = (struct step){(uint64_t)m->at, endless_fault(sp, kind, m->holder, false), STEP_DATED, 0};
        if (t->step.fault != NONE32)
            take_worst(t, m, out);
    }
    bool none = t != NULL && t->n > 0 && out->kind == CELL_ABSENT && t->n_workers > 1;
    if (none || (t != NULL && t->gave_up && out->takeover.took != NS_NEVER))
        *out = (struct check_cell){.kind = CELL_TAKEOVER};
    run_free(r);
    free(t);
}
