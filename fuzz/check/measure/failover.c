/* SPDX-License-Identifier: MIT
 *
 * failover.c - plays runs in which the primary is lost for ever (base/primary_loss.h), and keeps the worst in the cell.
 *
 * Writes work again when another replica is the current primary and could confirm a write, whether or not a client
 * tries, and the `dns` delay has passed after that.
 */
#include "fuzz/check/measure/failover.h"

#include "fuzz/check/base/holders.h"
#include "fuzz/check/base/primary_loss.h"
#include "fuzz/check/base/replay.h"
#include "model/queries/query.h"
#include "scenarios/src/history/history_run.h"

/* --- how long writes fail ------------------------------------------------------------------------------ */

/* Strikes the first primary of this replica set at that time. The cell keeps the longest outage so far. */
static void time_outage(struct primary_loss *t, enum fault_kind kind, uint32_t set, ns at, struct check_cell *cell)
{
    const struct replica_set *plan = &t->sp->c.model.replica_sets[set];
    struct run *r = t->r;
    const bool spares_workers = false; /* a cut separates the primary from the workers too */
    bool works = false;
    do { /* again only if the run has outgrown its trace */
        if (!primary_loss_begin(t, kind, plan, at, spares_workers))
            return;
        for (bool more = true; more && !works;) {
            more = run_step(r);
            uint16_t writer = query_writer(r->sim, set);
            works = sim_now(r->sim) >= at && writer != NONE16 && writer != plan->first;
        }
    } while (!works && primary_loss_repeats(t));
    ns horizon = t->sp->c.sim.horizon;
    bool never = !works && (r->end == END_IDLE || (r->end == END_HORIZON && horizon == NS_NEVER));
    bool open = !works && !never;
    ns took = NS_NEVER;
    if (works)
        took = sim_now(r->sim) + plan->dns - at;
    else if (open) /* the run ended first, so this is a lower bound */
        took = (r->end == END_HORIZON ? horizon : sim_now(r->sim)) - at;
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

static void count_losses(struct primary_loss *t, const struct replica_set *set, ns at, struct check_cell *cell)
{
    static const enum fault_kind kinds[] = {FAULT_CRASH, FAULT_CUT, FAULT_PAUSE};
    const bool spares_workers = true; /* they can still write to a primary that is cut off */
    for (uint32_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (primary_loss_play(t, kinds[i], set, at, spares_workers) && loses_more(t->r, cell))
            cell_add_dated(cell, t->sp, t->step);
}

/* The harmful examples of the rows of single faults may lose more writes, so they are replayed too. */
static void count_found_losses(const struct design *d, struct check_cell *cell)
{
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        const struct check_cell *found = &d->cell[row];
        if (found->kind != CELL_HARM)
            continue;
        struct cell_run x = design_replay(d, found);
        const bool is_worst = x.r != NULL && loses_more(x.r, cell);
        for (uint32_t i = 0; is_worst && i < found->n_lines; i++)
            cell_add_line(cell, found->line[i]);
        cell_run_free(&x);
    }
}

void measure_failover(const struct design *d, struct space *sp, enum row row, struct check_cell *out)
{
    const struct model_plan *p = &sp->c.model;
    struct primary_loss t = primary_loss_open(sp);
    const enum fault_kind kind = fault_of_measurement(row);
    if (t.r == NULL) {
        *out = (struct check_cell){.kind = CELL_UNDECIDED, .why = OPEN_BY_MEMORY};
        return;
    }
    if (row == ROW_WRITES_LOST && p->n_replicas > 0) {
        out->kind = CELL_TAKEOVER; /* the kind of every cell that has a measurement */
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
