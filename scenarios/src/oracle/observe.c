/* SPDX-License-Identifier: MIT
 *
 * observe.c - single-steps a run, to see when a program makes a *change* (a write or a side effect), or ends a *round*
 * (one pass through a loop).
 *
 * The observer compares each client's instruction before and after an event. Example: a client was at a `write`, which
 * is instruction 7. If it is now at 8, the write has succeeded. If it is anywhere else, the write has failed.
 * This relies on each event moving a client by at most one instruction.
 *
 * observer_step() reports in these fields of `struct observer`, which is in result_part.h:
 *
 *     client, pc      who has just left a change or the end of a round, also by an error or a crash
 *     succeeded       it has left that step the usual way. serial.c counts a failed change only if the data changed
 *     done_by, done   who has just finished any step with success. stale_work.c sees from this who still works
 *     served          the locks that were obtained. It only grows: stuck.c and stale_work.c clear it before a probe
 *
 * What must stay true:
 *  1. What an event did is in `struct observer` only until the next event.
 *  2. Whoever restores the run, or changes it from outside, calls observer_moved(). Else that would look like a step.
 *  3. The run has no end of its own. Idle periods are fast-forwarded, so its timers still expire.
 */
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/observe_part.h"

/* In a plain run, the workers wait for sim_start(), and all other processes begin as the case says. */
static ns plain_start_time(const struct result_judge *j, uint32_t process)
{
    if (j->is_worker[process])
        return NS_NEVER;
    return j->c->sim.begins != NULL ? j->c->sim.begins[process] : 0;
}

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
    if (plain)
        for (uint32_t process = 0; process < j->c->sim.n_processes; process++)
            begins[process] = plain_start_time(j, process);
    const struct reference_run how = {&o->flow, o->roles, plain ? NULL : result_lock_work(j), plain};
    o->r = RUN_NEW(CASE_COMPILED(j->c), .faults.begins = plain ? begins : NULL, .end = ENDS_NEVER,
                   .rules = JUDGED_AS_REFERENCE(&how), .reads.what = FOR_STATES);
    if (o->r == NULL) {
        j->arena.failed = true;
        return false;
    }
    observer_reset(o);
    return true;
}

void observer_reset(struct observer *o)
{
    o->r->idling = IDLE_SKIPPED;
    o->r->looks_ahead = true; /* the deadlines of the file's own rules do not count */
    run_begin(o->r, &(struct run_options){0});
    observer_moved(o);
}

void observer_moved(struct observer *o)
{
    o->broken = false;
    query_restored(o->r->sim);
    idle_begin(&o->r->idler);
    idle_look_later(&o->r->idler, o->r->sim);
    for (uint16_t client = 0; client < (uint16_t)o->r->model.n_clients; client++)
        o->step[client] = query_step(o->r->sim, client);
}

ns observer_later(const struct observer *o, ns by)
{
    const ns now = sim_now(o->r->sim);
    return by < END_OF_TIME - now ? now + by : END_OF_TIME;
}

/* Returns the locks that the successful step at pc has obtained. A script can succeed without getting its lock. */
static uint64_t locks_obtained(const struct observer *o, uint16_t client, uint32_t pc)
{
    if (!step_is_script(&o->r->model, &o->r->model.code[pc]))
        return o->asks[pc];
    uint64_t obtained = 0;
    for (uint64_t left = o->asks[pc]; left != 0; left &= left - 1)
        if (query_has(o->r->sim, client, lowest_bit(left)))
            obtained |= UINT64_C(1) << lowest_bit(left);
    return obtained;
}

/* The client has just moved from one instruction to another. If it has left a change or the end of a round, `client`,
 * `pc` and `succeeded` say so. If it has finished any step with success, `done_by` and `done` say so. */
static void note_move(struct observer *o, uint16_t client, uint32_t from, uint32_t to)
{
    const struct model_plan *plan = &o->r->model;
    const struct instr *step = &plan->code[from];
    /* The next step is at from + 1, except that a script is followed by the steps inside it. */
    const bool is_at_next_step = to == (uint32_t)(step_parts_end(plan, step) - plan->code);
    if (is_at_next_step) {
        o->served |= locks_obtained(o, client, from);
        o->done_by = client;
        o->done = from;
    }
    if (o->roles[from] & (STEP_CHANGES | STEP_ENDS_ROUND)) {
        const bool begins_next_round = to == step->jump;
        o->client = client;
        o->pc = from;
        o->succeeded = o->roles[from] & STEP_CHANGES ? is_at_next_step : begins_next_round;
    }
}

static void note_moves(struct observer *o)
{
    for (uint16_t client = 0; client < (uint16_t)o->r->model.n_clients; client++) {
        const uint32_t from = o->step[client], to = query_step(o->r->sim, client);
        o->step[client] = to;
        if (from != NONE32 && to != from)
            note_move(o, client, from, to);
    }
}

/* Plays one event. False: none is due by `until`, or the run has ended with an error or at a limit (o->broken). */
bool observer_step(struct observer *o, ns until)
{
    struct run *run = o->r;
    o->client = o->done_by = NONE16;
    if (until < sim_now(run->sim))
        return false;
    run->lasts_until = until;
    sim_end_at(run->sim, until);
    const bool is_time_to_look_for_idling = sim_steps(run->sim) >= run->idler.from;
    if (is_time_to_look_for_idling) /* this may skip rounds of polls and renewals that change nothing */
        (void)idle_look(&run->idler, &run, 1, IDLE_SKIPPED, run->awaited);
    o->events++;
    const bool has_played = run_event(run);
    if (has_played) {
        note_moves(o);
        return true;
    }
    o->broken = run->end != END_IDLE && run->end != END_HORIZON;
    if (!o->broken && sim_now(run->sim) < until && until <= sim_next_at(run->sim))
        sim_pass_time(run->sim, until);
    return false;
}
