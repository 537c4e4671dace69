/* SPDX-License-Identifier: MIT
 *
 * stuck.c - checks liveness: once the faults are over, does a worker ask for a lock, a job or a primary for ever? Such
 * a run is *stuck*. result_part.h defines the other words.
 *
 * may_be_stuck() is a cheap filter on the last state of a run. probe_future() decides: it plays a copy on for
 * time_to_recover(), and then notes who is still asking.
 *
 * Example: a crashes while it holds a lock, and b polls for that lock. If the lease expires, b gets the lock in the
 * copy. If the lock has no lease, nobody holds it at any moment of the copy, and b is stuck.
 *
 * The dangerous error is to miss a stuck run: may_be_stuck() is false, a fault seems to last, or a lock seems to be in
 * use. A time_to_recover() that is too short can give a false alarm.
 *
 * j->judged is the set of processes that this verdict is about: all, or one independent part of the system. j->asks has
 * each distinct set of locks that some step asks for. query_has() is the client's view: it was given the lock and has
 * not given it back, even if its lease is over. query_holds() is the service's view.
 *
 * What must stay true:
 *  1. Nobody is stuck on a lock while a fault lasts. A missing primary is judged even while replicas are down, because
 *     that is what a failover is for.
 *  2. Starvation does not count: it is enough that some running program gets the lock.
 *  3. A probe that meets a limit says "unknown".
 */
#include <stdlib.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/observe_part.h"

#define FUTURE_EVENTS (4 * (uint64_t)QUIET_EVENTS) /* the most that both phases of a probe may take together */

/* --- whether the faults are over ------------------------------------------------------------------------------- */

bool is_replica_or_its_programs(const struct model_plan *plan, uint32_t process)
{
    return replica_on_machine(plan, plan->sim->processes[process].machine) != NONE16;
}

/* Whether a delayed message blocks a stream, or a message will take longer than any lease, timeout or wait. */
bool message_is_late(const struct result_judge *j, struct sim *sim)
{
    return sim_held_up(sim, j->judged) || sim_last_arrival(sim, j->judged) - sim_now(sim) > j->flow->longest;
}

/* A worker that stays down does not count: the others must do without it. */
bool faults_last(const struct result_judge *j, struct sim *sim, bool but_lost_replicas)
{
    const struct model_plan *plan = &j->c->model;
    for (uint16_t process = 0; process < (uint16_t)plan->sim->n_processes; process++) {
        if (j->is_worker[process] || sim_process_up(sim, process))
            continue;
        const bool is_exempt = but_lost_replicas && is_replica_or_its_programs(plan, process);
        if (j->judged & process_bit(process) && !is_exempt)
            return true;
    }
    /* A process is paused, slow, cut off or without its disk; or a message or an answer is late. */
    return sim_impaired_among(sim, j->judged, CONDITION_SLOW) || message_is_late(j, sim) ||
           query_serving(sim, j->judged, true);
}

bool may_be_held_up(const struct result_judge *j, struct sim *sim)
{
    return faults_last(j, sim, false) || query_serving(sim, j->judged, false);
}

static bool any_fault_lasts(const struct result_judge *j, struct sim *sim) { return faults_last(j, sim, false); }

/* --- how long recovery may take -------------------------------------------------------------------------------- */

/* Whether programs may act on the wall clock of their own machine. Requests for locks and jobs carry its reading. */
static bool programs_use_wall(const struct model_plan *plan)
{
    for (uint32_t i = 0; i < plan->n_exprs; i++)
        if (plan->exprs[i].code == EX_CLOCK && plan->exprs[i].arg == CLOCK_WALL)
            return true;
    return plan_is_opaque(plan) || plan->n_locks + plan->n_queues > 0 || plan->lease_clock == CLOCK_WALL;
}

/* Whether a server may act on its wall clock: for `now`, for rows that expire, or to end a lease on a replica. */
static bool servers_use_wall(const struct model_plan *plan)
{
    for (uint32_t i = 0; i < plan->n_tables; i++)
        if (plan->n_replicas > 0 && plan->tables[i].kind != TABLE_PLAIN)
            return true;
    return plan->sim->clocks_are_read >> CLOCK_WALL & 1;
}

static uint16_t process_running_service(const struct model_plan *plan, uint32_t service)
{
    return plan->sim->threads[plan->services[service].thread].process;
}

static bool runs_a_server(const struct model_plan *plan, uint16_t machine)
{
    for (uint32_t i = 0; i < plan->n_services; i++)
        if (plan->sim->processes[process_running_service(plan, i)].machine == machine)
            return true;
    return replica_on_machine(plan, machine) != NONE16;
}

void find_wall_users(struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    const bool all_use_it = programs_use_wall(plan), servers_use_it = servers_use_wall(plan);
    for (uint16_t process = 0; process < (uint16_t)plan->sim->n_processes; process++)
        if (all_use_it || (servers_use_it && runs_a_server(plan, plan->sim->processes[process].machine)))
            j->uses_wall |= process_bit(process);
}

/* A wall clock that has jumped makes a lease in a table last that much longer, also if the clock has jumped back
 * since. A clock that nobody reads delays nothing. */
ns time_to_recover(const struct result_judge *j, struct sim *sim)
{
    ns largest_offset = 0, jump = 0;
    for (uint16_t thread = 0; thread < (uint16_t)j->c->sim.n_threads; thread++) {
        if (!(j->uses_wall & process_bit(j->c->sim.threads[thread].process)))
            continue;
        const ns offset = llabs(thread_clock(sim, thread, CLOCK_WALL) - WALL_START - sim_now(sim));
        if (sim_condition(sim, thread) & CONDITION_STEPPED && offset > largest_offset)
            largest_offset = offset;
        if (sim_wall_has_jumped(sim, thread_machine(sim, thread)))
            jump = j->longest_jump;
    }
    return j->scope.settle + largest_offset + jump;
}

/* --- servers without a primary --------------------------------------------------------------------------------- */

bool replica_is_primary(const struct model_plan *plan, struct sim *sim, uint32_t replica)
{
    const struct expr_op role = {.code = EX_REPLICA, .arg = (uint16_t)replica, .imm = REPLICA_ROLE};
    const name_id primary = plan->role_name[1]; /* the names are "standby" and "primary" */
    return query_datum(sim, &role).v == primary;
}

struct running {
    uint32_t replicas, primaries;
};

static struct running count_running(const struct model_plan *plan, struct sim *sim, uint32_t set)
{
    const uint32_t first = plan->replica_sets[set].first;
    struct running running = {0, 0};
    for (uint32_t replica = first; replica < first + plan->replica_sets[set].n; replica++) {
        if (!sim_process_up(sim, process_of_replica(plan, replica)))
            continue;
        running.replicas++;
        running.primaries += replica_is_primary(plan, sim, replica);
    }
    return running;
}

bool place_is_down(const struct result_judge *j, struct sim *sim, struct result_place place)
{
    const struct model_plan *plan = &j->c->model;
    if (place.kind == PLACE_EFFECT || place.kind == PLACE_JOB || place.kind == PLACE_SAVED)
        return false;
    const uint16_t service = place_is_in_store(place) ? plan->stores[plan->registers[place.index].store].service
                                                      : plan->tables[place.index].service;
    const uint16_t set = set_of_service(plan, service);
    if (set != NONE16)
        return count_running(plan, sim, set).primaries == 0;
    return !sim_process_up(sim, process_running_service(plan, service));
}

/* Whether a server's protocol chooses the standbys that a write waits for, as synchronous Patroni and Kafka do. It
 * promotes no other, because that one may lack acknowledged writes. */
static bool protocol_chooses_standbys(const struct model_plan *plan, uint32_t set)
{
    for (uint32_t i = 0; i < plan->n_clients; i++) {
        const uint16_t replica = replica_on_machine(plan, plan->sim->processes[process_of_client(plan, i)].machine);
        if (replica == NONE16 || plan->replicas[replica].set != set)
            continue;
        for (uint32_t pc = plan->clients[i].code; pc < program_end(plan, i); pc++)
            if (plan->code[pc].op == OP_CONFIGURE && step_is_from_protocol(&plan->code[pc]))
                return true;
    }
    return false;
}

/* Whether the server has no primary although it should. If all replicas are up, one must accept writes. If at least
 * half are up and the plan promotes, one must have the role. Waiting for standbys has a price, which `check` shows as
 * an outage: that primary may be unable to confirm writes, or no survivor may be eligible. */
static bool lacks_primary(const struct model_plan *plan, struct sim *sim, uint32_t set)
{
    const uint32_t replicas = plan->replica_sets[set].n;
    const struct running running = count_running(plan, sim, set);
    if (running.replicas == replicas)
        return query_writer(sim, set) == NONE16;
    if (running.primaries > 0)
        return false;
    const bool half_are_up = 2 * running.replicas >= replicas;
    return half_are_up && plan_promotes(plan) && !protocol_chooses_standbys(plan, set);
}

bool some_primary_is_missing(const struct result_judge *j, struct sim *sim)
{
    for (uint32_t set = 0; set < j->c->model.n_replica_sets; set++)
        if (lacks_primary(&j->c->model, sim, set))
            return true;
    return false;
}

/* --- locks that nobody gets. A set of locks has one bit for each ----------------------------------------------- */

/* Whether the program has asked for the lock, and has gone on into a loop that does not ask again. */
static bool is_past_claim(const struct result_judge *j, uint16_t client, uint32_t pc, uint16_t lock)
{
    const struct model_plan *plan = &j->c->model;
    const uint32_t loop_end = loop_around(plan, pc);
    if (loop_end == NONE32)
        return false;
    const uint32_t loop_head = plan->code[loop_end].jump;
    for (uint32_t at = loop_end; at-- > plan->clients[client].code;)
        if (j->asks_of_step[at] >> lock & 1)
            return at < loop_head;
    return false;
}

/* Whether some thread asks for the lock, and also has work of its own. */
static bool an_asker_has_work(const struct result_judge *j, uint16_t lock)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        bool asks = false, works = false;
        for (uint32_t pc = plan->clients[client].code; pc < program_end(plan, client); pc++) {
            asks |= j->asks_of_step[pc] >> lock & 1;
            works |= j->as_work[pc].kinds & (WORK_CHANGE | WORK_AS_HOLDER);
        }
        if (asks && works)
            return true;
    }
    return false;
}

/* One thread may only claim and renew rows, while another reads which rows its node has, and works on those. Then it
 * does not matter whether the first has heard of its grant. */
static bool learns_grant_from_row(const struct result_judge *j, uint32_t pc, uint16_t lock)
{
    const struct model_plan *plan = &j->c->model;
    const struct instr *step = &plan->code[pc];
    const bool reads_row = step_is_all(step, ON_ROW | READS_DATA) && !step_is(step, CHANGES_DATA) &&
                           statement_rows(plan, step) >> lock & 1;
    return reads_row && j->subjects.roles[pc] & STEP_CHANGE_AHEAD && !an_asker_has_work(j, lock);
}

/* Whether the client, which is at pc, works while the service counts it as the holder. A leader whose claim got no
 * answer does not know of its grant, but still renews the row that has its name, and works. */
static bool works_as_holder(const struct result_judge *j, struct sim *sim, uint16_t client, uint32_t pc, uint16_t lock)
{
    const struct model_plan *plan = &j->c->model;
    const struct instr *step = &plan->code[pc];
    const bool works = step_is(step, ACTS_AS_HOLDER) || j->subjects.roles[pc] & STEP_CHANGES;
    const bool renews = !works && step_writes_rows(step) && is_past_claim(j, client, pc, lock);
    return (works || renews || learns_grant_from_row(j, pc, lock)) &&
           query_holds(sim, lock, process_of_client(plan, client));
}

/* Returns those locks of `among` that a running program holds. */
static uint64_t locks_in_use(const struct result_judge *j, struct sim *sim, uint64_t among)
{
    uint64_t in_use = 0;
    for (uint16_t client = 0; client < (uint16_t)j->c->model.n_clients; client++) {
        const uint32_t pc = query_step(sim, client);
        if (pc == NONE32)
            continue;
        for (uint64_t left = among; left != 0; left &= left - 1) {
            const uint16_t lock = lowest_bit(left);
            if (query_has(sim, client, lock) || works_as_holder(j, sim, client, pc, lock))
                in_use |= UINT64_C(1) << lock;
        }
    }
    return in_use;
}

static uint64_t locks_asked_for(const struct result_judge *j)
{
    uint64_t locks = 0;
    for (uint32_t i = 0; i < j->asks.n; i++)
        locks |= j->asks.row[i];
    return locks;
}

/* Whether some step asks only for locks that are not among `granted`. */
static bool some_request_is_unmet(const struct result_judge *j, uint64_t granted)
{
    for (uint32_t i = 0; i < j->asks.n; i++)
        if ((j->asks.row[i] & granted) == 0)
            return true;
    return false;
}

/* --- the filter and the probe ---------------------------------------------------------------------------------- */

static bool some_user_program_runs(const struct result_judge *j, struct sim *sim)
{
    const struct model_plan *plan = &j->c->model;
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++)
        if (query_step(sim, client) != NONE32 && j->subjects.of_user[plan->clients[client].code])
            return true;
    return false;
}

bool may_be_stuck(const struct result_judge *j, struct sim *sim)
{
    const bool but_lost_replicas = true;
    if (!some_user_program_runs(j, sim) || faults_last(j, sim, but_lost_replicas))
        return false;
    if (some_primary_is_missing(j, sim))
        return true;
    const uint64_t in_use = locks_in_use(j, sim, locks_asked_for(j));
    return some_request_is_unmet(j, in_use) && !any_fault_lasts(j, sim);
}

/* The server that a step writes to, if it has replicas; else NONE16. */
static uint16_t replica_set_written_by(const struct model_plan *plan, const struct instr *step)
{
    if (step_writes_register(step))
        return set_of_service(plan, plan->stores[step_store(plan, step)].service);
    if (step_writes_rows(step))
        return set_of_service(plan, plan->tables[step->table].service);
    return NONE16;
}

/* The lock that the step asks for and nobody gets, or the server without a primary that it writes to; else NONE16.
 * `granted` has the locks that somebody has held during the probe. */
static name_id wanted_in_vain(const struct result_judge *j, struct sim *sim, uint32_t pc, uint64_t granted)
{
    const struct model_plan *plan = &j->c->model;
    const uint64_t locks = j->asks_of_step[pc];
    if (locks != 0 && (locks & granted) == 0 && !any_fault_lasts(j, sim))
        return resource_name(plan, lowest_bit(locks));
    const uint16_t set = replica_set_written_by(plan, &plan->code[pc]);
    if (set != NONE16 && lacks_primary(plan, sim, set))
        return plan->replica_sets[set].name;
    return NONE16;
}

/* Adds who is asking just now. The future keeps the last who asks for a job, and the first who asks in vain. */
static void note_askers(const struct result_judge *j, const struct observer *copy, uint64_t granted,
                        struct future *future)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const uint32_t pc = copy->step[client];
        if (pc == NONE32 || !j->subjects.of_user[pc] || !client_is_among(plan, client, j->judged))
            continue;
        const name_id node = plan->sim->processes[process_of_client(plan, client)].name;
        if (step_claims_job(plan, &plan->code[pc]))
            future->job_asker = node;
        if (future->what == NONE16) {
            future->what = wanted_in_vain(j, copy->r->sim, pc, granted);
            future->asker = node;
        }
    }
}

/* The answer has `what` and `asker` if somebody is stuck on a lock or primary, and `job_asker` if somebody still asks
 * for jobs. Without `for_jobs`, the probe ends as soon as nobody is stuck on a lock or primary. */
struct future probe_future(struct result_judge *j, struct observer *copy, bool for_jobs)
{
    const struct future nobody_asks = {.job_asker = NONE16, .asker = NONE16, .what = NONE16};
    const struct future unknown = {.is_unknown = true, .job_asker = NONE16, .asker = NONE16, .what = NONE16};
    struct sim *sim = copy->r->sim;
    const uint64_t too_many_events = copy->events + FUTURE_EVENTS + 1;
    const uint64_t asked = locks_asked_for(j);
    uint64_t granted = locks_in_use(j, sim, asked);
    struct future future = nobody_asks;
    copy->served = 0;
    for (enum phase phase = PHASE_RECOVER; phase < PHASES; phase++) {
        const struct play_limit limit = {end_of_phase(j, copy, phase), too_many_events};
        do {
            granted |= copy->served | locks_in_use(j, sim, asked & ~granted);
            if (!for_jobs && !some_request_is_unmet(j, granted) && !some_primary_is_missing(j, sim))
                return nobody_asks;
            if (phase == PHASE_WATCH)
                note_askers(j, copy, granted, &future);
        } while (observer_next(copy, limit));
        if (copy->broken || copy->events >= too_many_events)
            return unknown;
    }
    if (!may_be_stuck(j, sim))
        future.what = NONE16;
    return future;
}
