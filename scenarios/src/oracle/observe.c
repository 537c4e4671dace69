/* SPDX-License-Identifier: MIT
 *
 * observe.c - a run that the judge plays event by event, to see when a program makes a change or ends a round.
 *
 * The observer compares each client's instruction before and after an event. A client that has moved to just behind its
 * step has succeeded. The findings are in `struct observer` (result_part.h) until the next event. Idle periods are
 * fast-forwarded.
 */
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

bool observer_begin(struct observer *o, struct result_judge *j, bool plain)
{
    ns *begins = arena_alloc(&j->arena, (j->c->sim.n_processes + 1) * sizeof *begins);
    o->step = arena_alloc(&j->arena, (j->c->model.n_clients + 1) * sizeof *o->step);
    o->key_hash = arena_alloc(&j->arena, (j->c->model.n_registers + 1) * sizeof *o->key_hash);
    o->keys_hash = 0;
    if (j->arena.failed)
        return false;
    o->flow = *j->flow;
    o->flow.apart = false; /* else an idle run would end at once, and its leases would not run out */
    o->roles = j->subjects.roles;
    o->asks = j->asks_of_step;
    for (uint32_t i = 0; i < j->c->sim.n_processes && plain; i++)
        begins[i] = j->is_worker[i] ? NS_NEVER : j->c->sim.begins != NULL ? j->c->sim.begins[i] : 0;
    const struct reference_run how = {&o->flow, o->roles, plain};
    o->r = RUN_NEW(CASE_COMPILED(j->c), .faults.begins = plain ? begins : NULL, .end = ENDS_NEVER,
                   .rules = JUDGED_AS_REFERENCE(&how), .reads.what = FOR_STATES);
    if (o->r != NULL)
        observer_reset(o);
    j->arena.failed |= o->r == NULL;
    return o->r != NULL;
}

void observer_reset(struct observer *o)
{
    o->r->idling = IDLE_SKIPPED;
    o->r->looks_ahead = true;
    run_begin(o->r, &(struct run_options){0});
    observer_moved(o);
}

void observer_moved(struct observer *o)
{
    o->broken = false;
    query_restored(o->r->sim);
    idle_begin(&o->r->idler);
    idle_look_later(&o->r->idler, o->r->sim);
    for (uint16_t i = 0; i < (uint16_t)o->r->model.n_clients; i++)
        o->step[i] = query_step(o->r->sim, i);
}

ns observer_later(const struct observer *o, ns by)
{
    return by < NS_MAX - 1 - sim_now(o->r->sim) ? sim_now(o->r->sim) + by : NS_MAX - 1;
}

/* Returns the locks that the successful step at pc has obtained. A script can succeed without getting its lock. */
static uint64_t served_by(const struct observer *o, uint16_t client, uint32_t pc)
{
    uint64_t served = o->asks[pc];
    for (uint64_t left = step_is_script(&o->r->model, &o->r->model.code[pc]) ? served : 0; left != 0; left &= left - 1)
        if (!query_has(o->r->sim, client, lowest_bit(left)))
            served &= ~(UINT64_C(1) << lowest_bit(left));
    return served;
}

static void look(struct observer *o)
{
    for (uint16_t i = 0; i < (uint16_t)o->r->model.n_clients; i++) {
        uint32_t before = o->step[i];
        o->step[i] = query_step(o->r->sim, i);
        if (before == NONE32 || o->step[i] == before)
            continue;
        uint32_t behind = (uint32_t)(step_parts_end(&o->r->model, &o->r->model.code[before]) - o->r->model.code);
        if (o->step[i] == behind) {
            o->served |= served_by(o, i, before);
            o->done_by = i;
            o->done = before;
        }
        if (!(o->roles[before] & (STEP_CHANGES | STEP_ENDS_ROUND)))
            continue;
        o->client = i;
        o->pc = before;
        o->succeeded = o->step[i] == (o->roles[before] & STEP_CHANGES ? behind : o->r->model.code[before].jump);
    }
}

bool observer_step(struct observer *o, ns until)
{
    struct run *r = o->r;
    o->client = o->done_by = NONE16;
    if (until < sim_now(r->sim))
        return false;
    r->lasts_until = until;
    sim_end_at(r->sim, until);
    if (sim_steps(r->sim) >= r->idler.from)
        (void)idle_look(&r->idler, &r, 1, IDLE_SKIPPED, r->awaited);
    o->events++;
    if (run_event(r)) {
        look(o);
        return true;
    }
    o->broken = r->end != END_IDLE && r->end != END_HORIZON;
    if (!o->broken && sim_now(r->sim) < until && until <= sim_next_at(r->sim))
        sim_pass_time(r->sim, until);
    return false;
}
