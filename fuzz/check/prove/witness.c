/* SPDX-License-Identifier: MIT
 *
 * witness.c - looks for a takeover of each lock and a failover of each server, and finds the other gaps: see witness.h.
 */
#include "fuzz/check/prove/witness.h"

#include <stdio.h>

#include "fuzz/check/base/holders.h"
#include "fuzz/check/base/primary_loss.h"
#include "fuzz/check/prove/timed_space.h"
#include "fuzz/safeguards/trial.h"
#include "model/granters.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "scenarios/src/analysis/dropped.h"

#define GRANTS_TRIED 16
#define GRANTS_OF_ONE_GRANTER 4
#define EXPIRY_SLACK (NS_PER_S / 4) /* a rival that still waits so long after the lease is not just about to win */

/* --- a witness for each lock and queue --------------------------------------------------------------------------- */

struct grant {
    ns at, lease;
    uint16_t resource, holder;
};

struct grants {
    uint32_t n;
    struct grant row[GRANTS_TRIED];
};

static bool needs_another_grant(const struct model_plan *p, const struct grants *known, uint16_t resource)
{
    uint32_t of_its_granter = 0;
    for (const struct grant *grant = known->row; grant < known->row + known->n; grant++) {
        if (grant->resource == resource)
            return false;
        of_its_granter += granter_of(p, grant->resource) == granter_of(p, resource);
    }
    return of_its_granter < GRANTS_OF_ONE_GRANTER;
}

/* Lists the first grant of each resource in the fault-free run. `granters` has a granter_bit() for each that counts. */
static struct grants find_grants(struct run *r, ns last_start, uint64_t granters)
{
    const struct model_plan *p = &r->model;
    struct grants grants = {0};
    run_begin(r, &(struct run_options){0});
    while (run_step(r) && sim_now(r->sim) < last_start)
        for (uint16_t resource = 0; resource < (uint16_t)n_resources(p); resource++) {
            if (!(granters & granter_bit(granter_of(p, resource))) || !needs_another_grant(p, &grants, resource))
                continue;
            for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes && grants.n < GRANTS_TRIED; process++)
                if (is_worker(p, process) && worker_has(r->sim, p, resource, process))
                    grants.row[grants.n++] = (struct grant){sim_now(r->sim) + 1, lease_of(p, r->sim, resource),
                                                            resource, process};
        }
    return grants;
}

static bool rival_waits_past_lease(const struct run *r, const struct grant *grant)
{
    const struct model_plan *p = &r->model;
    const ns next_event = sim_next_at(r->sim) < p->sim->horizon ? sim_next_at(r->sim) : p->sim->horizon;
    if (next_event - grant->at <= grant->lease + EXPIRY_SLACK)
        return false;
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++) {
        const bool asks = (granters_asked(p, r->sim, process) & granter_bit(granter_of(p, grant->resource))) != 0;
        if (asks && process != grant->holder && is_worker(p, process))
            return true;
    }
    return false;
}

/* Plays the run in which this fault hits the holder right after its grant, and never ends. */
static bool is_witness(struct space *sp, struct run *r, const struct grant *grant, enum fault_kind kind)
{
    const uint32_t ids_used = sp->ids_used;
    struct step fault = {(uint64_t)grant->at, endless_fault(sp, kind, grant->holder, false), STEP_DATED, 0};
    bool is_taken_over = false;
    if (fault.fault != NONE32) {
        begin_with_fault(r, &fault);
        while (!is_taken_over && run_step(r))
            if (sim_now(r->sim) >= grant->at)
                is_taken_over = rival_waits_past_lease(r, grant) ||
                                is_replaced(r->sim, &r->model, grant->resource, grant->holder);
    }
    sp->ids_used = ids_used;
    return is_taken_over;
}

/* Returns those of the granters that have a witness with the timing of this space. */
static uint64_t granters_with_witness(struct space *sp, uint64_t granters)
{
    static const enum fault_kind kinds[] = {FAULT_PAUSE, FAULT_CRASH, FAULT_CUT};
    struct run *r = space_run(sp, (struct replay_reads){.what = FOR_STATES, .idling = IDLE_SKIPPED});
    uint64_t seen = 0;
    if (r == NULL)
        return 0;
    const struct grants grants = find_grants(r, sp->last_start, granters);
    for (const struct grant *grant = grants.row; grant < grants.row + grants.n; grant++) {
        const uint64_t granter = granter_bit(granter_of(&sp->c.model, grant->resource));
        for (size_t i = 0; i < sizeof kinds / sizeof *kinds && !(seen & granter); i++)
            seen |= is_witness(sp, r, grant, kinds[i]) ? granter : 0;
    }
    run_free(r);
    return seen;
}

/* --- a failover for each replicated server ----------------------------------------------------------------------- */

static bool promotes_after_write(struct primary_loss *loss, enum fault_kind kind, const struct replica_set *set, ns at)
{
    uint32_t n;
    bool has_confirmed_write = false;
    if (at > loss->sp->last_start)
        return false;
    const bool was_played = primary_loss_play(loss, kind, set, at, false);
    if (!was_played)
        return false;
    const struct record *trace = sim_trace(loss->r->sim, &n);
    for (const struct record *event = trace; event < trace + n; event++) {
        has_confirmed_write |= event->verb == V_CONFIRMS && event->object != NONE16;
        if (event->verb == V_LEADS && has_confirmed_write)
            return true;
    }
    return false;
}

static bool has_failover(struct primary_loss *loss, const struct replica_set *set)
{
    bool is_seen = false;
    for (uint32_t i = 0; i < loss->n && !is_seen; i++) {
        is_seen = promotes_after_write(loss, FAULT_CRASH, set, loss->moment[i]);
        if (!is_seen)
            is_seen = promotes_after_write(loss, FAULT_CUT, set, loss->moment[i]);
    }
    return is_seen;
}

/* A server whose standby can be promoted, but never is after an acknowledged write. NONE32: there is none. */
static uint32_t server_without_failover(struct space *sp)
{
    const struct model_plan *p = &sp->c.model;
    uint32_t server = NONE32;
    if (!plan_promotes(p))
        return NONE32;
    struct primary_loss loss = primary_loss_open(sp);
    for (uint32_t set = 0; set < p->n_replica_sets && server == NONE32; set++)
        server = has_failover(&loss, &p->replica_sets[set]) ? NONE32 : set;
    run_free(loss.r);
    return server;
}

/* --- the gaps ---------------------------------------------------------------------------------------------------- */

/* It replaces an earlier gap. */
static void set_gap(struct check_cell *cell, enum gap gap, const char *name)
{
    cell->design.gap = gap;
    (void)snprintf(cell->design.gap_name, sizeof cell->design.gap_name, "%.*s", (int)sizeof cell->design.gap_name - 1,
                   name);
}

static bool has_rule_of_its_own(const struct compiled *c) { return c->model.n_own_rules > 0 || c->n_expectations > 0; }

struct granters_used {
    uint64_t by_any, by_several; /* a granter_bit() for each */
};

static struct granters_used granters_used(const struct model_plan *p)
{
    struct granters_used used = {0};
    for (uint32_t process = 0; process < p->sim->n_processes; process++) {
        used.by_several |= used.by_any & granters_asked(p, NULL, process);
        used.by_any |= granters_asked(p, NULL, process);
    }
    return used;
}

/* Sets the gaps that need no run with faults. */
static void find_plain_gap(const struct compiled *c, struct granters_used used, struct check_cell *cell)
{
    const struct model_plan *p = &c->model;
    const struct result_scope *scope = result_scope(c->judge);
    struct subject subject;
    if (used.by_any != 0 && used.by_several == 0)
        set_gap(cell, GAP_ONE_WORKER, c->sim.names->text[granter_name(p, lowest_bit(used.by_any))]);
    for (uint32_t i = 0; i < result_subjects(c->judge); i++) {
        result_subject(c->judge, i, &subject);
        if (subject.unwatched)
            set_gap(cell, GAP_UNWATCHED, subject.text);
    }
    if (has_rule_of_its_own(c))
        return;
    const bool has_built_in_rule = used.by_any != 0 || p->n_replicas > 0 || plan_states(p) != 0;
    if (!has_built_in_rule && !scope->has_peers && !scope->has_places)
        set_gap(cell, GAP_NOTHING_JUDGED, "");
    for (uint32_t i = 0; i < result_subjects(c->judge); i++) {
        result_subject(c->judge, i, &subject);
        const bool is_effect_of_leader = subject.is_effect && p->leadership != 0; /* the rules of leaders judge it */
        if (subject.grows && !is_effect_of_leader)
            set_gap(cell, GAP_ENDLESS, subject.text);
    }
}

/* The messages that were dropped might have done harm, and a real node has room for many more. */
static void find_full_mailbox(const struct compiled *c, struct check_cell *cell)
{
    if (c->model.n_sends == 0)
        return;
    struct run *r = REPLAY(CASE_COMPILED(c));
    const struct dropped dropped = r == NULL ? (struct dropped){0} : messages_dropped(r);
    if (dropped.n > 0) {
        set_gap(cell, GAP_FULL_MAILBOX, c->sim.names->text[dropped.node]);
        cell->design.dropped = dropped.n;
    }
    run_free(r);
}

/* A line of a rule is *tied* if it holds only with the file's own end, and so is judged only up to there. Returns a
 * tied line whose deadline is so long that no run can miss it by then; or 0. */
static uint32_t line_with_long_deadline(const struct model_plan *p, const struct tied_lines *tied)
{
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (line_is_tied(tied, p->own_lines[i].line) && p->own_lines[i].within >= p->sim->horizon)
            return p->own_lines[i].line;
    return 0;
}

/* Faults reach most steps that first run after `until` (timed_space.h). But they are of no use if a line of the file is
 * no longer judged by then. */
static void find_step_out_of_reach(const struct space *written, bool has_tied_lines, struct check_cell *cell)
{
    const struct new_step last = last_new_step(written, NS_MAX - 1);
    if (last.line == 0 || (!has_tied_lines && last.at < last_fault_start(written)))
        return;
    cell->design.gap = GAP_AFTER_UNTIL;
    cell->design.late_line = last.line;
    cell->design.late_at = last.at;
}

void check_vacuity(const struct design *d, struct space *written, const struct timing *timings, uint32_t n_timings,
                   struct check_cell *cell)
{
    const struct model_plan *p = &written->c.model;
    const struct granters_used used = granters_used(p);
    /* p->leadership is 1 + the lock that `lead` takes, or 0. It is added only if the file restricts the faults. */
    const uint64_t leadership = p->leadership != 0 && written->said ? granter_bit(p->leadership - 1U) : 0;
    uint64_t without_witness = used.by_several | leadership;
    uint32_t unpromoted = NONE32;
    bool has_tied_lines = false;
    ASSERT(n_timings > 0 && timing_is_written(&timings[0]));
    find_plain_gap(&written->c, used, cell);
    find_full_mailbox(written->whole, cell);

    for (uint32_t i = 0; i < n_timings && cell->design.gap == GAP_NONE; i++) {
        struct timed_space timed;
        const enum space_problem problem = timed_open(&timed, d, written, &timings[i]);
        if (problem == SPACE_OK) {
            without_witness &= ~granters_with_witness(timed.sp, without_witness);
            has_tied_lines |= timed.lines.leeway.tied_lines.n > 0;
            if (i == 0) {
                cell->design.long_deadline = line_with_long_deadline(p, &timed.lines.leeway.tied_lines);
                unpromoted = server_without_failover(timed.sp);
            }
            cell->search.asked |= trial_asked(d->bare, timed.sp);
        }
        timed_close(&timed, written);
        if (without_witness == 0)
            break;
    }

    /* A leader that is never replaced is no gap. answer/decide.c marks its requirements as not tested. */
    cell->design.replaces_leader = (leadership & ~without_witness) != 0;
    without_witness &= ~leadership;
    if (cell->design.gap == GAP_NONE && without_witness != 0)
        set_gap(cell, GAP_NO_TAKEOVER, p->sim->names->text[granter_name(p, lowest_bit(without_witness))]);
    else if (unpromoted != NONE32)
        set_gap(cell, GAP_NO_FAILOVER, p->sim->names->text[p->replica_sets[unpromoted].name]);
    if (cell->design.gap == GAP_NONE)
        find_step_out_of_reach(written, has_tied_lines, cell);
}
