/* SPDX-License-Identifier: MIT
 *
 * play_on.c - continues a copy of a run that has ended, to see what would come of it. result_part.h defines the words.
 *
 * A run can end with work missing for two reasons, and neither is taken on trust:
 *
 *  1. It ended too soon. play_until_settled() lets a copy go on, and the oracle judges that copy instead.
 *  2. A fault never ends, or the workers are gone. recover() removes that obstacle in a copy, as an operator would.
 *     Only if the work is then done can the run be excused (model/plan/excuse.h).
 *
 * Example: a worker takes 10 from one account, and the server of its audit log dies for good. If the worker retries, it
 * finishes the transfer once the copy has restarted that server. If it has given up, nobody does.
 */
#include <stdlib.h>

#include "model/program/graph.h"
#include "model/queries/own_rule.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

#define SETTLE_EVENTS (10 * (uint64_t)QUIET_EVENTS)

bool copy_run(struct result_judge *j, struct sim *s, struct observer *into)
{
    const size_t size = sim_snapshot_size(s);
    if (size > j->snapshot_size) {
        free(j->snapshot);
        j->snapshot = malloc(2 * size);
        j->snapshot_size = j->snapshot == NULL ? 0 : 2 * size;
        j->arena.failed |= j->snapshot == NULL;
    }
    if (j->arena.failed || (into->r == NULL && !observer_begin(into, j, false)))
        return false;
    sim_snapshot(s, j->snapshot, size);
    sim_restore(into->r->sim, j->snapshot);
    sim_cancel_faults(into->r->sim);
    query_wake_polls(into->r->sim);
    observer_moved(into);
    return true;
}

/* --- until the result is final ---------------------------------------------------------------------------------- */

/* Whether time alone will still bring something: the end of a fault, or a late message. A request that a server has
 * not answered does not count, because a primary may wait for its standby for ever. */
static bool awaits_something(const struct result_judge *j, struct sim *s)
{
    return sim_faults_outstanding(s) ||
           (!sim_impaired_among(s, ALL_PROCESSES, CONDITION_SLOW) && message_is_late(j, s));
}

static bool line_holds(const struct observer *o, const struct own_line *line)
{
    return line != NULL && own_end_line_holds(o->r->sim, line);
}

/* When to ask again whether the run still awaits something. */
static ns next_look(const struct result_judge *j, const struct observer *o, ns least)
{
    const ns next = sim_next_at(o->r->sim), soon = observer_later(o, j->flow->longest);
    const ns at = least > soon && least < NS_MAX ? least : soon;
    return next > at && next != NS_NEVER ? next : at;
}

/* Plays until the result has not changed for the time to recover, and not before `least`. With a line, it stops as soon
 * as that is true. *changed_at gets the time of each change. False: the run met a limit first. */
static bool play_until_quiet(struct result_judge *j, struct observer *o, ns least, const struct own_line *line,
                             ns *changed_at)
{
    struct sim *s = o->r->sim;
    struct result *now = &j->scratch[0];
    const uint64_t end = o->events + SETTLE_EVENTS;
    /* Read only once, because a program that restarts itself again and again moves this time on for ever. */
    least = query_faults_end(s) > least ? query_faults_end(s) : least;
    result_read(&j->subjects, s, now);
    for (bool is_quiet = false; !is_quiet;) {
        const uint64_t hash = now->hash;
        is_quiet = !awaits_something(j, s) && sim_now(s) >= least;
        const ns until = is_quiet ? observer_later(o, time_to_recover(j, s)) : next_look(j, o, least);
        for (bool more = true; more && now->hash == hash;) {
            if (line_holds(o, line))
                return true;
            more = observer_step(o, until);
            if (o->broken || o->events > end)
                return false;
            if (!more || o->client != NONE16)
                result_read(&j->subjects, s, now);
        }
        *changed_at = now->hash != hash ? sim_now(s) : *changed_at;
        is_quiet &= now->hash == hash;
    }
    return true;
}

/* While a server is gone for good, requests or restarts pile up until the run meets a limit. Nothing more comes of
 * those, so the copy then stops at the last change of its result. */
static bool play_copy(struct result_judge *j, struct sim *s, struct observer *o, ns least, const struct own_line *line,
                      ns *changed_at)
{
    *changed_at = 0;
    if (!copy_run(j, s, o))
        return false;
    if (play_until_quiet(j, o, least, line, changed_at))
        return true;
    const bool has_piled_up = faults_last(j, o->r->sim, false) && !awaits_something(j, o->r->sim) &&
                              *changed_at - sim_now(s) < (sim_now(o->r->sim) - sim_now(s)) / 2;
    if (!has_piled_up || !copy_run(j, s, o))
        return false;
    while (sim_faults_outstanding(o->r->sim) ? observer_step(o, NS_MAX - 1) : observer_step(o, *changed_at))
        continue;
    return !o->broken;
}

bool play_until_settled(struct result_judge *j, struct sim *s, struct observer *into, ns *changed_at)
{
    return play_copy(j, s, into, 0, NULL, changed_at);
}

/* --- recovery ---------------------------------------------------------------------------------------------------- */

bool worker_claims_jobs(const struct model_plan *p, uint16_t process)
{
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        for (uint32_t pc = code.first; process_of_client(p, client) == process && pc < code.first + code.n; pc++)
            if (step_claims_job(p, &p->code[pc]))
                return true;
    }
    return false;
}

static bool has_ended(struct sim *s, uint16_t process)
{
    const struct model_plan *p = sim_model_plan(s);
    return query_step(s, p->actor_of[p->sim->processes[process].first_thread].client) == NONE32;
}

/* A one-off worker stays down, because nobody would send its request again. So does a replica that another has
 * replaced, and whatever a program has switched off. */
static bool would_be_restarted(const struct result_judge *j, struct sim *s, uint16_t process)
{
    const struct model_plan *p = &j->c->model;
    const uint16_t replica = replica_on_machine(p, p->sim->processes[process].machine);
    if (sim_is_off(s, process) || query_restarts_itself(s, process))
        return false;
    if (replica != NONE16)
        return query_writer(s, p->replicas[replica].set) == NONE16 || !replica_is_primary(p, s, replica);
    return !is_worker(p, process) || j->flow->is_service[process] || !j->is_worker[process];
}

static bool starts_again(const struct result_judge *j, struct sim *s, uint16_t process, enum remedy how)
{
    if (how == REMEDY_START_PARTNERS)
        return (own_rules_too_early(s) & process_bit(process)) != 0;
    if (!sim_process_up(s, process))
        return would_be_restarted(j, s, process);
    return how == REMEDY_START_CLAIMERS && worker_claims_jobs(&j->c->model, process) && has_ended(s, process);
}

/* Returns when the requests that a slow server has put off are answered. */
static ns apply(struct result_judge *j, struct observer *o, enum remedy how)
{
    struct sim *s = o->r->sim;
    const ns answered = observer_later(o, sim_end_faults(s));
    for (uint16_t process = 0; process < (uint16_t)j->c->sim.n_processes; process++) {
        if (!starts_again(j, s, process, how))
            continue;
        sim_switch_off(s, process, NS_NEVER, 0);
        sim_restart(s, process, 0);
    }
    observer_moved(o);
    return answered;
}

bool recover(struct result_judge *j, struct observer *o, enum remedy how)
{
    return play_until_quiet(j, o, apply(j, o, how), NULL, &(ns){0});
}

bool result_line_comes_true(struct result_judge *j, struct sim *s, const struct own_line *l, enum remedy how)
{
    struct observer *o = &j->later;
    ns changed_at;
    bool is_known = play_copy(j, s, o, how == REMEDY_NONE ? sim_now(s) + own_rules_last_start(s) : 0, l, &changed_at);
    if (is_known && !line_holds(o, l) && how != REMEDY_NONE)
        is_known = play_until_quiet(j, o, apply(j, o, how), l, &changed_at);
    j->has_unknown_line |= !is_known;
    return !j->arena.failed && (!is_known || line_holds(o, l));
}
