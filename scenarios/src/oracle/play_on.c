/* SPDX-License-Identifier: MIT
 *
 * play_on.c - continues a copy of a run that has ended, until it is quiescent. result_part.h defines the words.
 *
 * A run can end with work missing for two reasons, and neither is taken on trust:
 *
 *   - It ended too soon. play_until_settled() lets a copy go on, and the oracle judges that copy instead.
 *   - A fault never ends, or the workers are gone. recover() removes that obstacle in a copy, as an operator would.
 *     Only if the work is then done can the run be excused (model/plan/excuse.h).
 *
 * Example: a worker takes 10 from one account, and the server of its audit log dies for good. If the worker retries, it
 * finishes the transfer once the copy has restarted that server. If it has given up, nobody does.
 *
 * What must stay true:
 *  1. The judged run is never changed, and no further fault strikes in its copy.
 *  2. A copy that meets a limit shows nothing, unless only requests have piled up: see has_only_piled_up().
 */
#include <stdlib.h>

#include "model/program/graph.h"
#include "model/queries/own_rule.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/observe_part.h"

/* Takes twice the size, so that a slightly larger snapshot needs no new buffer. */
static void make_room_for_snapshot(struct result_judge *j, size_t size)
{
    if (size <= j->snapshot_size)
        return;
    free(j->snapshot);
    j->snapshot = malloc(2 * size);
    j->snapshot_size = j->snapshot == NULL ? 0 : 2 * size;
    j->arena.failed |= j->snapshot == NULL;
}

bool copy_run(struct result_judge *j, struct sim *sim, struct observer *into)
{
    const size_t size = sim_snapshot_size(sim);
    make_room_for_snapshot(j, size);
    if (!j->arena.failed && into->r == NULL)
        (void)observer_begin(into, j, false);
    if (j->arena.failed)
        return false;
    ASSERT(into->r != NULL);
    sim_snapshot(sim, j->snapshot, size);
    sim_restore(into->r->sim, j->snapshot);
    sim_cancel_faults(into->r->sim);
    query_wake_polls(into->r->sim);
    observer_moved(into);
    return true;
}

/* --- until the result is final ---------------------------------------------------------------------------------- */

/* What a copy is played for. It ends when its result is final, or earlier if `line` comes true. */
struct goal {
    ns not_before;               /* no result counts as final before this time */
    const struct own_line *line; /* an `at end` line, or NULL */
};

struct played {
    bool reached_goal; /* false: it met a limit, or there was no memory */
    ns changed_at;     /* when its result last changed; 0: it did not */
};

static bool line_holds(const struct observer *copy, const struct own_line *line)
{
    return line != NULL && own_end_line_holds(copy->r->sim, line);
}

/* Whether time alone will still bring something: the end of a fault, or a late message. A request that a server has
 * not answered does not count, because a primary may wait for its standby for ever. */
static bool awaits_something(const struct result_judge *j, struct sim *sim)
{
    if (sim_faults_outstanding(sim))
        return true;
    return !sim_impaired_among(sim, ALL_PROCESSES, CONDITION_SLOW) && message_is_late(j, sim);
}

/* When to ask awaits_something() again: after the longest timer, at `not_before`, or at the next event, whichever is
 * last. */
static ns next_check(const struct result_judge *j, const struct observer *copy, ns not_before)
{
    const ns next_event = sim_next_at(copy->r->sim);
    ns at = observer_later(copy, j->flow->longest);
    if (not_before > at && not_before < NS_MAX)
        at = not_before;
    if (next_event > at && next_event != NS_NEVER)
        at = next_event;
    return at;
}

enum stop { STOP_AT_TIME, STOP_AT_CHANGE, STOP_LINE_HOLDS, STOP_AT_LIMIT };

/* `result` is that of the copy, both before and after. */
static enum stop play_until_change(const struct result_judge *j, struct observer *copy, struct play_limit limit,
                                   const struct own_line *line, struct result *result)
{
    const uint64_t hash_before = result->hash;
    for (;;) {
        if (line_holds(copy, line))
            return STOP_LINE_HOLDS;
        const bool time_is_up = !observer_step(copy, limit.until);
        if (copy->broken || copy->events >= limit.events)
            return STOP_AT_LIMIT;
        if (time_is_up || copy->client != NONE16)
            result_read(&j->subjects, copy->r->sim, result);
        if (result->hash != hash_before)
            return STOP_AT_CHANGE;
        if (time_is_up)
            return STOP_AT_TIME;
    }
}

/* A result is final if nothing is awaited, and it then stays the same for time_to_recover(). */
static struct played play_to_goal(struct result_judge *j, struct observer *copy, struct goal goal)
{
    struct sim *sim = copy->r->sim;
    struct result *result = &j->scratch[0];
    const uint64_t too_many_events = copy->events + SETTLE_EVENTS + 1;
    /* Read only once, because a program that restarts itself again and again moves this time on for ever. */
    const ns faults_end = query_faults_end(sim);
    const ns not_before = faults_end > goal.not_before ? faults_end : goal.not_before;
    ns changed_at = 0;
    result_read(&j->subjects, sim, result);
    for (;;) {
        const bool may_be_final = !awaits_something(j, sim) && sim_now(sim) >= not_before;
        const ns until = may_be_final ? observer_later(copy, time_to_recover(j, sim)) : next_check(j, copy, not_before);
        const struct play_limit limit = {until, too_many_events};
        const enum stop stop = play_until_change(j, copy, limit, goal.line, result);
        if (stop == STOP_AT_LIMIT)
            return (struct played){.reached_goal = false, .changed_at = changed_at};
        if (stop == STOP_LINE_HOLDS || (stop == STOP_AT_TIME && may_be_final))
            return (struct played){.reached_goal = true, .changed_at = changed_at};
        if (stop == STOP_AT_CHANGE)
            changed_at = sim_now(sim);
    }
}

/* While a server is gone for good, requests or restarts pile up until the copy meets a limit. Nothing more comes of
 * those, if the result has not changed in the second half of the copy's time. */
static bool has_only_piled_up(const struct result_judge *j, struct sim *copy, ns copied_at, ns changed_at)
{
    const bool changed_in_second_half = changed_at - copied_at >= (sim_now(copy) - copied_at) / 2;
    return may_be_held_up(j, copy) && !awaits_something(j, copy) && !changed_in_second_half;
}

/* Plays a new copy past the ends of its faults, and to this time. False: it is broken, or there is no memory. */
static bool play_copy_until(struct result_judge *j, struct sim *sim, struct observer *copy, ns time)
{
    const bool is_copied = copy_run(j, sim, copy);
    if (!is_copied)
        return false;
    for (bool goes_on = true; goes_on;) {
        const ns until = sim_faults_outstanding(copy->r->sim) ? END_OF_TIME : time;
        goes_on = observer_step(copy, until);
    }
    return !copy->broken;
}

static struct played play_copy_to_goal(struct result_judge *j, struct sim *sim, struct observer *copy, struct goal goal)
{
    const bool is_copied = copy_run(j, sim, copy);
    if (!is_copied)
        return (struct played){.reached_goal = false};
    struct played played = play_to_goal(j, copy, goal);
    if (!played.reached_goal && has_only_piled_up(j, copy->r->sim, sim_now(sim), played.changed_at))
        played.reached_goal = play_copy_until(j, sim, copy, played.changed_at);
    return played;
}

bool play_until_settled(struct result_judge *j, struct sim *sim, struct observer *into, ns *changed_at)
{
    const struct played played = play_copy_to_goal(j, sim, into, (struct goal){0});
    *changed_at = played.changed_at;
    return played.reached_goal;
}

/* --- recovery ---------------------------------------------------------------------------------------------------- */

bool worker_claims_jobs(const struct model_plan *plan, uint16_t process)
{
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        if (process_of_client(plan, client) != process)
            continue;
        const struct ids code = program_code(plan, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            if (step_claims_job(plan, &plan->code[pc]))
                return true;
    }
    return false;
}

static bool main_program_has_ended(struct sim *sim, uint16_t process)
{
    const struct model_plan *plan = sim_model_plan(sim);
    return query_step(sim, plan->actor_of[plan->sim->processes[process].first_thread].client) == NONE32;
}

/* A one-off worker stays down, because nobody would send its request again. So does a replica that another has
 * replaced, and whatever a program has switched off. */
static bool operator_would_restart(const struct result_judge *j, struct sim *sim, uint16_t process)
{
    const struct model_plan *plan = &j->c->model;
    if (sim_is_off(sim, process) || query_restarts_itself(sim, process))
        return false;
    const uint16_t replica = replica_on_machine(plan, plan->sim->processes[process].machine);
    if (replica != NONE16) {
        const bool some_primary_serves = query_writer(sim, plan->replicas[replica].set) != NONE16;
        const bool is_replaced = some_primary_serves && replica_is_primary(plan, sim, replica);
        return !is_replaced;
    }
    const bool is_one_off = is_worker(plan, process) && !j->flow->is_service[process] && j->is_worker[process];
    return !is_one_off;
}

/* Whom a remedy restarts:
 *
 *     REMEDY_END_OUTAGE       the processes that are down, if an operator would restart them
 *     REMEDY_START_CLAIMERS   those, and the workers that claim jobs and have ended
 *     REMEDY_START_PARTNERS   only the workers that may have given up because the search started another one late */
static bool remedy_restarts(const struct result_judge *j, struct sim *sim, uint16_t process, enum remedy how)
{
    if (how == REMEDY_START_PARTNERS)
        return (own_rules_too_early(sim) & process_bit(process)) != 0;
    if (!sim_process_up(sim, process))
        return operator_would_restart(j, sim, process);
    return how == REMEDY_START_CLAIMERS && worker_claims_jobs(&j->c->model, process) &&
           main_program_has_ended(sim, process);
}

/* Ends the faults, restarts what the remedy says, and plays on. `line` is as in struct goal. False: it met a limit. */
static bool play_with_remedy(struct result_judge *j, struct observer *copy, enum remedy how,
                             const struct own_line *line)
{
    ASSERT(how != REMEDY_NONE);
    struct sim *sim = copy->r->sim;
    const ns late_answers_take = sim_end_faults(sim);
    const struct goal goal = {.not_before = observer_later(copy, late_answers_take), .line = line};
    for (uint16_t process = 0; process < (uint16_t)j->c->sim.n_processes; process++) {
        if (!remedy_restarts(j, sim, process, how))
            continue;
        sim_switch_off(sim, process, NS_NEVER, 0); /* it may still be up */
        sim_restart(sim, process, 0);
    }
    observer_moved(copy);
    return play_to_goal(j, copy, goal).reached_goal;
}

bool recover(struct result_judge *j, struct observer *copy, enum remedy how)
{
    return play_with_remedy(j, copy, how, NULL);
}

/* Whether a false `at end` line comes true in a copy that goes on, with this remedy if it needs one. With REMEDY_NONE
 * nothing restarts, and the copy goes on at least as long as the search has delayed a start. If a copy meets a limit,
 * this returns true, and has_unknown_line makes the run's verdict "not compared". */
bool result_line_comes_true(struct result_judge *j, struct sim *sim, const struct own_line *line, enum remedy how)
{
    struct observer *copy = &j->later;
    struct goal goal = {.line = line};
    if (how == REMEDY_NONE)
        goal.not_before = sim_now(sim) + own_rules_last_start(sim);
    bool is_known = play_copy_to_goal(j, sim, copy, goal).reached_goal;
    if (is_known && !line_holds(copy, line) && how != REMEDY_NONE)
        is_known = play_with_remedy(j, copy, how, line);
    j->has_unknown_line |= !is_known;
    if (j->arena.failed)
        return false;
    return !is_known || line_holds(copy, line);
}
