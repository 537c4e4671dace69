/* SPDX-License-Identifier: MIT
 *
 * failover.c - measures what a failover costs: how many acknowledged writes it loses, and how long writes fail.
 *
 * Each run crashes, pauses or cuts off the primary for ever, and the cell (check.h) keeps the worst run. The fault
 * begins right after a write of the fault-free run is confirmed, or at one of a few times spread over the period of the
 * health checks. Writes work again when another replica is the current primary and could confirm a write, whether or
 * not a client tries, and the `dns` delay has passed after that.
 */
#include <stdlib.h>

#include "fuzz/check/cell_search.h"
#include "fuzz/schedules/player.h"
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "scenarios/src/history/history_run.h"

#define WRITES_MAX 16 /* fault times right after a write */
#define SPREAD 8      /* fault times spread over watch_period() */

struct trial {
    struct space *sp;
    struct run *r;
    struct step step;
    /* sp->ids_used at the start. Each new fault resets it to this, to reuse the room. */
    uint32_t ids;
    uint32_t n;
    ns moment[WRITES_MAX + SPREAD];
    bool failed; /* no memory */
};

static const struct replay_reads with_trace = {.idling = IDLE_SKIPPED, .more = SIM_SHORT_TRACE};

/* The longest period at which a program looks at the primary. */
static ns watch_period(const struct model_plan *p)
{
    ns period = NS_PER_S;
    for (uint32_t i = 0; i < p->n_clients; i++)
        for (uint32_t pc = p->clients[i].code; p->clients[i].background && pc < program_end(p, i); pc++)
            if (step_awaits_round(&p->code[pc]) && p->code[pc].duration > period)
                period = p->code[pc].duration;
    return period;
}

/* Chooses the fault times. Of many writes, the first and the last WRITES_MAX / 2 are kept. */
static void find_moments(struct trial *t)
{
    uint32_t n, writes = 0;
    t->failed |= !run_play(t->r, &(struct run_options){0});
    const struct record *trace = sim_trace(t->r->sim, &n);
    for (const struct record *r = trace; r < trace + n; r++) {
        if (r->verb != V_CONFIRMS || r->object == NONE16)
            continue;
        t->moment[writes < WRITES_MAX ? writes : WRITES_MAX / 2 + writes % (WRITES_MAX / 2)] = r->at + 1;
        writes++;
    }
    t->n = writes < WRITES_MAX ? writes : WRITES_MAX;
    for (uint32_t i = 0; i < SPREAD; i++)
        t->moment[t->n++] = NS_PER_S + 10 * NS_PER_MS + watch_period(&t->sp->c.model) * i / SPREAD;
}

/* Starts a run with the fault. Returns false if the space has no room for the fault, or `at` is past the end. */
static bool begin(struct trial *t, enum fault_kind kind, const struct replica_set *set, ns at, bool spares_workers)
{
    t->sp->ids_used = t->ids;
    uint32_t fault = endless_fault(t->sp, kind, process_of_replica(&t->sp->c.model, set->first), spares_workers);
    t->step = (struct step){(uint64_t)at, fault, STEP_DATED, 0};
    if (fault != NONE32 && at < t->sp->c.sim.horizon)
        begin_with_fault(t->r, &t->step);
    return fault != NONE32 && at < t->sp->c.sim.horizon;
}

/* Whether the last run has to be played again, with a longer trace. */
static bool repeats(struct trial *t)
{
    bool outgrew = run_outgrew_trace(t->r);
    t->failed |= outgrew && !run_lengthen_trace(t->r);
    return outgrew && !t->failed;
}

static bool play(struct trial *t, enum fault_kind kind, const struct replica_set *set, ns at, bool spares_workers)
{
    do {
        if (!begin(t, kind, set, at, spares_workers))
            return false;
        while (run_step(t->r))
            continue;
    } while (repeats(t));
    return true;
}

/* --- how long writes fail ------------------------------------------------------------------------------ */

static void time_outage(struct trial *t, enum fault_kind kind, uint32_t set, ns at, struct check_cell *cell)
{
    const struct replica_set *plan = &t->sp->c.model.replica_sets[set];
    struct run *r = t->r;
    bool works = false;
    do {
        if (!begin(t, kind, plan, at, false))
            return;
        for (bool more = true; more && !works;) {
            more = run_step(r);
            uint16_t writer = query_writer(r->sim, set);
            works = sim_now(r->sim) >= at && writer != NONE16 && writer != plan->first;
        }
    } while (!works && repeats(t));
    ns horizon = t->sp->c.sim.horizon;
    bool never = !works && (r->end == END_IDLE || (r->end == END_HORIZON && horizon == NS_NEVER));
    bool open = !works && !never;
    ns took = never   ? NS_NEVER
              : works ? sim_now(r->sim) + plan->dns - at
                      : (r->end == END_HORIZON ? horizon : sim_now(r->sim)) - at;
    if (took <= cell->takeover.took)
        return;
    *cell = (struct check_cell){.kind = CELL_TAKEOVER, .faults = 1, .takeover.took = took, .takeover.is_open = open};
    cell_add_dated(cell, t->sp, t->step);
}

/* --- how many writes are lost --------------------------------------------------------------------------- */

/* If this run loses more writes than the cell says, it replaces the cell and returns true. */
static bool loses_more(const struct run *r, struct check_cell *cell)
{
    struct arena arena = {0};
    struct replica_logs logs;
    uint32_t acknowledged = 0, lost = 0;
    replica_logs_make(&logs, r, &arena);
    for (uint32_t i = 0; i < logs.writes.n && !arena.failed; i++) {
        acknowledged += logs.writes.row[i].acknowledged != 0;
        lost += logs.writes.row[i].acknowledged != 0 && write_is_lost(&logs, &logs.writes.row[i]);
    }
    arena_free(&arena);
    if (lost <= cell->writes.lost)
        return false;
    *cell = (struct check_cell){
        .kind = CELL_TAKEOVER, .faults = 1, .writes.lost = lost, .writes.acknowledged = acknowledged};
    return true;
}

static void count_losses(struct trial *t, const struct replica_set *set, ns at, struct check_cell *cell)
{
    static const enum fault_kind kinds[] = {FAULT_CRASH, FAULT_CUT, FAULT_PAUSE};
    for (uint32_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (play(t, kinds[i], set, at, true) && loses_more(t->r, cell))
            cell_add_dated(cell, t->sp, t->step);
}

/* --- whether a failover is seen at all ------------------------------------------------------------------- */

static bool promotes_after_write(struct trial *t, enum fault_kind kind, const struct replica_set *set, ns at)
{
    uint32_t n;
    bool confirmed = false;
    if (at > t->sp->last_start || !play(t, kind, set, at, false))
        return false;
    const struct record *trace = sim_trace(t->r->sim, &n);
    for (const struct record *r = trace; r < trace + n; r++) {
        confirmed |= r->verb == V_CONFIRMS && r->object != NONE16;
        if (r->verb == V_LEADS && confirmed)
            return true;
    }
    return false;
}

uint32_t failover_unseen(struct space *sp)
{
    const struct model_plan *p = &sp->c.model;
    if (!plan_promotes(p))
        return NONE32;
    struct trial t = {.sp = sp, .r = space_run(sp, with_trace), .ids = sp->ids_used};
    uint32_t unseen = NONE32;
    if (t.r != NULL)
        find_moments(&t);
    for (uint32_t set = 0; set < p->n_replica_sets && unseen == NONE32; set++) {
        unseen = set;
        for (uint32_t i = 0; i < 2 * t.n && unseen == set; i++)
            if (promotes_after_write(&t, i % 2 ? FAULT_CUT : FAULT_CRASH, &p->replica_sets[set], t.moment[i / 2]))
                unseen = NONE32;
    }
    run_free(t.r);
    return unseen;
}

static void count_found_losses(const struct design *d, struct check_cell *cell)
{
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        const struct check_cell *found = &d->cell[row];
        if (found->kind != CELL_HARM)
            continue;
        struct cell_run x = design_replay(d, found);
        for (uint32_t i = 0, more = x.r != NULL && loses_more(x.r, cell); more && i < found->n_lines; i++)
            cell_add_line(cell, found->line[i]);
        cell_run_free(&x);
    }
}

void failover_work_out(const struct design *d, struct space *sp, enum row row, struct check_cell *out)
{
    const struct model_plan *p = &sp->c.model;
    struct trial t = {.sp = sp, .r = space_run(sp, with_trace), .ids = sp->ids_used};
    enum fault_kind kind = row == ROW_OUTAGE_CRASH ? FAULT_CRASH : row == ROW_OUTAGE_CUT ? FAULT_CUT : FAULT_PAUSE;
    if (t.r == NULL) {
        *out = (struct check_cell){.kind = CELL_UNDECIDED, .why = OPEN_BY_MEMORY};
        return;
    }
    find_moments(&t);
    if (row == ROW_WRITES_LOST && p->n_replicas > 0) {
        out->kind = CELL_TAKEOVER;
        count_found_losses(d, out);
    }
    for (uint32_t set = 0; set < p->n_replica_sets; set++) {
        for (uint32_t i = 0; i < t.n && out->takeover.took != NS_NEVER; i++) {
            if (row == ROW_WRITES_LOST)
                count_losses(&t, &p->replica_sets[set], t.moment[i], out);
            else
                time_outage(&t, kind, set, t.moment[i], out);
        }
    }
    if (t.failed)
        *out = (struct check_cell){.kind = CELL_UNDECIDED, .why = OPEN_BY_MEMORY};
    run_free(t.r);
}
