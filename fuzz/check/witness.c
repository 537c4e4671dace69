/* SPDX-License-Identifier: MIT
 *
 * witness.c - the vacuity check: "no harm" means little if no run contains the danger. Such a design gets a gap
 * (check.h).
 *
 * For each *granter* (a lock or queue) that two workers use, we need a *witness*: a run in which a holder is stopped or
 * cut off for ever right after its grant, and another worker takes over. It also counts if another worker is still
 * asking after the lease, because that grant never expires. The `may` lines do not limit these faults. A leader gets
 * the same test, in case the `may` lines never make it lose its lead.
 *
 * A design is also undecided if:
 *
 *  - it can promote a standby, but never does so after an acknowledged write;
 *  - a number, or a side effect without a key, grows for ever, and the file has no rule of its own;
 *  - it has no lock, job, rule or data with a final value;
 *  - a run ends before one of its rules is decided;
 *  - some step first runs so long after `until` that no fault reaches it, or that some line is no longer judged.
 */
#include <stdio.h>

#include "fuzz/check/cell_search.h"
#include "fuzz/safeguards/trial.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "scenarios/src/analysis/dropped.h"

#define GRANTS_TRIED 16

struct grant {
    ns at, lease;
    uint16_t resource, holder;
};

/* Lists the first grant of each resource in the fault-free run, and only a few for each granter. */
static uint32_t find_grants(struct run *r, ns last_start, struct grant grants[GRANTS_TRIED], uint64_t wanted)
{
    const struct model_plan *p = &r->model;
    uint32_t n = 0;
    run_begin(r, &(struct run_options){0});
    while (run_step(r) && sim_now(r->sim) < last_start)
        for (uint16_t i = 0; i < (uint16_t)n_resources(p); i++) {
            uint32_t earlier = 0;
            for (const struct grant *g = grants; g < grants + n; g++)
                earlier += g->resource == i ? GRANTS_TRIED : granter_of(p, g->resource) == granter_of(p, i);
            if (earlier >= GRANTS_TRIED / 4 || !(wanted & granter_bit(granter_of(p, i))))
                continue;
            for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes && n < GRANTS_TRIED; process++)
                if (is_worker(p, process) && worker_has(r->sim, p, i, process))
                    grants[n++] = (struct grant){sim_now(r->sim) + 1, lease_of(p, r->sim, i), i, process};
        }
    return n;
}

static bool is_taken_over(struct run *r, const struct grant *g, struct step step)
{
    const struct model_plan *p = &r->model;
    begin_with_fault(r, &step);
    while (run_step(r)) {
        ns next = sim_next_at(r->sim) < p->sim->horizon ? sim_next_at(r->sim) : p->sim->horizon;
        for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes && sim_now(r->sim) >= g->at; i++) {
            bool asks = (granters_asked(p, r->sim, i) & granter_bit(granter_of(p, g->resource))) != 0;
            if (i != g->holder && is_worker(p, i) && asks && next - g->at > g->lease + NS_PER_S / 4)
                return true;
        }
        if (sim_now(r->sim) >= g->at && is_replaced(r->sim, p, g->resource, g->holder))
            return true;
    }
    return false;
}

/* Returns the granter_bit() of each wanted granter that has a witness. */
static uint64_t takeovers(struct space *sp, uint64_t wanted)
{
    static const enum fault_kind kinds[] = {FAULT_PAUSE, FAULT_CRASH, FAULT_CUT};
    struct grant grants[GRANTS_TRIED];
    struct run *r = space_run(sp, (struct replay_reads){.what = FOR_STATES, .idling = IDLE_SKIPPED});
    uint32_t ids = sp->ids_used;
    uint64_t seen = 0;
    if (r == NULL)
        return 0;
    for (uint32_t i = 0, n = find_grants(r, sp->last_start, grants, wanted); i < 3 * n; i++) {
        const struct grant *g = &grants[i / 3];
        uint64_t bit = granter_bit(granter_of(&sp->c.model, g->resource));
        const struct step step = {(uint64_t)g->at, endless_fault(sp, kinds[i % 3], g->holder, false), STEP_DATED, 0};
        seen |= !(seen & bit) && step.fault != NONE32 && is_taken_over(r, g, step) ? bit : 0;
        sp->ids_used = ids;
    }
    run_free(r);
    return seen;
}

static void set_gap(struct check_cell *cell, enum gap gap, const char *name)
{
    cell->design.gap = gap;
    (void)snprintf(cell->design.gap_name, sizeof cell->design.gap_name, "%.*s", (int)sizeof cell->design.gap_name - 1,
                   name);
}

static bool has_rule_of_its_own(const struct compiled *c) { return c->model.n_own_rules > 0 || c->n_expectations > 0; }

/* Sets the gaps that need no run with faults. Returns the granters that need a witness. */
static uint64_t find_plain_gap(const struct compiled *c, struct check_cell *cell)
{
    const struct model_plan *p = &c->model;
    uint64_t asked = 0, shared = 0;
    struct subject subject;
    for (uint32_t i = 0; i < c->sim.n_processes; i++) {
        shared |= asked & granters_asked(p, NULL, i);
        asked |= granters_asked(p, NULL, i);
    }
    if (asked != 0 && shared == 0)
        set_gap(cell, GAP_ONE_WORKER, c->sim.names->text[granter_name(p, lowest_bit(asked))]);
    for (uint32_t i = 0; i < result_subjects(c->judge); i++) {
        result_subject(c->judge, i, &subject);
        if (subject.unwatched)
            set_gap(cell, GAP_UNWATCHED, subject.text);
    }
    if (has_rule_of_its_own(c))
        return shared;
    if (asked == 0 && p->n_replicas == 0 && plan_states(p) == 0 && !result_scope(c->judge)->has_peers &&
        !result_scope(c->judge)->has_places)
        set_gap(cell, GAP_NOTHING_JUDGED, "");
    for (uint32_t i = 0; i < result_subjects(c->judge); i++) {
        result_subject(c->judge, i, &subject);
        if (subject.grows && !(subject.is_effect && p->leadership != 0))
            set_gap(cell, GAP_ENDLESS, subject.text);
    }
    return shared;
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

/* Returns a tied line whose deadline no run can miss, because it is judged only up to the file's end; or 0. */
static uint32_t line_with_long_deadline(const struct model_plan *p, const struct tied_lines *tied)
{
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (line_is_tied(tied, p->own_lines[i].line) && p->own_lines[i].within >= p->sim->horizon)
            return p->own_lines[i].line;
    return 0;
}

/* Faults reach most steps that first run after `until` (timing.c). But they are of no use if a line of the file is no
 * longer judged by then. */
static void find_step_out_of_reach(const struct space *written, bool has_tied_lines, struct check_cell *cell)
{
    const struct new_step last = last_new_step(written, NS_MAX - 1);
    if (last.line == 0 || (!has_tied_lines && last.at < last_fault_start(written)))
        return;
    cell->design.gap = GAP_AFTER_UNTIL;
    cell->design.late_line = last.line;
    cell->design.late_at = last.at;
}

void witness_work_out(const struct design *d, struct space *written, const struct arrival *arrivals, uint32_t n,
                      struct check_cell *cell)
{
    const struct model_plan *p = &written->c.model;
    const uint64_t leadership = p->leadership != 0 && written->said ? granter_bit(p->leadership - 1U) : 0;
    uint64_t missing = find_plain_gap(&written->c, cell) | leadership;
    uint32_t unpromoted = NONE32;
    bool has_tied_lines = false;
    find_full_mailbox(written->whole, cell);
    for (uint32_t i = 0; i <= n && cell->design.gap == GAP_NONE && (i == 0 || missing != 0); i++) {
        struct timed t;
        if (timed_open(&t, d, written, i == 0 ? &(struct arrival){0} : &arrivals[i - 1]) == SPACE_OK) {
            missing &= ~takeovers(t.sp, missing);
            if (i == 0)
                cell->design.long_deadline = line_with_long_deadline(p, &t.lines.leeway.tied_lines);
            has_tied_lines |= t.lines.leeway.tied_lines.n > 0;
            unpromoted = i == 0 ? failover_unseen(t.sp) : unpromoted;
            cell->search.asked |= trial_asked(d->bare, t.sp);
        }
        timed_close(&t, written);
    }
    cell->design.replaces_leader = (leadership & ~missing) != 0;
    missing &= ~leadership;
    if (cell->design.gap == GAP_NONE && missing != 0)
        set_gap(cell, GAP_NO_TAKEOVER, p->sim->names->text[granter_name(p, lowest_bit(missing))]);
    else if (unpromoted != NONE32)
        set_gap(cell, GAP_NO_FAILOVER, p->sim->names->text[p->replica_sets[unpromoted].name]);
    if (cell->design.gap == GAP_NONE)
        find_step_out_of_reach(written, has_tied_lines, cell);
}
