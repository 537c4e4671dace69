/* SPDX-License-Identifier: MIT
 *
 * holders.c - asks a run who holds a resource, and builds faults that never end: see holders.h.
 */
#include "fuzz/check/base/holders.h"

#include <stdlib.h>

#include "fuzz/schedules/player.h"
#include "model/program/summary.h"
#include "model/queries/query.h"

#define ENDLESS_FAULT_PLACE 0 /* among the few places that a space keeps for further faults */

/* A worker has a quorum lock only if it also believes so, because a single vote is not enough. */
bool worker_has(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t process)
{
    bool voted = is_lock(p, resource) && p->locks[resource].kind == LOCK_QUORUM;
    return query_holds(s, resource, process) && (!voted || query_believes(s, resource, process));
}

bool is_replaced(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t holder)
{
    const bool is_semaphore = is_lock(p, resource) && p->locks[resource].permits > 1;
    const uint32_t places = is_semaphore ? p->locks[resource].permits : 1;
    uint32_t others = 0;
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
        others += i != holder && is_worker(p, i) && worker_has(s, p, resource, i) && !query_shares(s, resource, i);
    return others >= places;
}

/* Resources are numbered in this order: locks, jobs, rows. A row has the end of its lease in a column, as a time of the
 * wall clock, which starts at WALL_START. */
ns lease_of(const struct model_plan *p, struct sim *s, uint32_t resource)
{
    const ns longest_timer = p->flow->longest; /* of all leases, timeouts, waits and durations of the programs */
    ns lease = 0;
    if (is_lock(p, resource)) {
        const struct lock_plan *lock = &p->locks[resource];
        lease = lock->ttl > 0 && lock->ttl <= longest_timer ? lock->ttl + lock->service_margin + lock->lock_delay : 0;
    } else if (is_job(p, resource)) {
        lease = p->queues[p->jobs[resource - p->n_locks].queue].lease;
    } else {
        uint32_t row = resource - p->n_locks - p->n_jobs, column = p->tables[p->rows[row].table].until;
        struct value end = column == NONE16 ? (struct value){0} : query_cell(s, cell_at(p, row, column));
        lease = end.tag == TAG_NS && end.v > WALL_START ? end.v - WALL_START - sim_now(s) : 0;
    }
    const bool is_plausible = lease > 0 && lease <= 3 * longest_timer;
    return is_plausible ? lease : longest_timer;
}

enum fault_kind fault_of_measurement(enum row row)
{
    if (row == ROW_AFTER_CRASH || row == ROW_OUTAGE_CRASH)
        return FAULT_CRASH;
    return row == ROW_AFTER_CUT || row == ROW_OUTAGE_CUT ? FAULT_CUT : FAULT_PAUSE;
}

/* A replica's programs are a second process on its machine, so a fault of a replica hits that whole machine. A cut is
 * between the victims (f.a) and the processes of all other machines (f.b). It never cuts off a power switch, which is
 * the process that serves `power-off`. */
uint32_t endless_fault(struct space *sp, enum fault_kind kind, uint16_t victim, bool spares_workers)
{
    const struct sim_plan *plan = &sp->c.sim;
    uint16_t *list = malloc(plan->n_processes * sizeof *list), machine = plan->processes[victim].machine;
    const bool hits_whole_machine = replica_on_machine(&sp->c.model, machine) != NONE16;
    struct fault_plan f = {.kind = (uint8_t)kind,
                           .both_ways = kind == FAULT_CUT,
                           .thread = NONE16,
                           .at = -1, /* the step that injects it has the time */
                           .duration = NS_NEVER,
                           .text = NONE16};
    uint32_t n = 0;
    if (list != NULL)
        list[n++] = victim;
    for (uint32_t i = 0; list != NULL && i < plan->n_processes; i++)
        if (i != victim && hits_whole_machine && plan->processes[i].machine == machine)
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
    const bool lacks_a_side = f.a.n == 0 || (kind == FAULT_CUT && f.b.n == 0);
    return lacks_a_side ? NONE32 : space_own_new(sp, ENDLESS_FAULT_PLACE, &f);
}

void cell_add_dated(struct check_cell *cell, const struct space *sp, struct step dated)
{
    char line[CELL_LINE_BYTES];
    struct listed_fault f = {.fault = sp->faults[dated.fault]};
    f.fault.at = (ns)dated.address;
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
