/* SPDX-License-Identifier: MIT
 *
 * row_of.c - assigns each fault to a row of the table (row_faults.h), by its symptom in fault_table and by its
 * victim: a worker, the initial primary, or another server. It also tells, without a search, which rows a file leaves
 * empty.
 *
 * An empty row is not searched, so the dangerous error is to call a row empty that has a fault. CELL_UNDECIDED here
 * means that the row has to be searched. Plain `may` lines (n_mays) replace the default faults, and `may also` lines
 * add to them. n_allowing() counts both. A fault has its victims in the list `a`. A fault of a link has its senders
 * there, and its receivers in `b`.
 */
#include "fuzz/check/base/row_of.h"

#include "model/program/summary.h"

static bool is_on_primary(const struct model_plan *p, uint16_t process)
{
    uint16_t replica = process == NONE16 ? NONE16 : replica_on_machine(p, p->sim->processes[process].machine);
    return replica != NONE16 && set_of_replica(p, replica)->first == replica;
}

/* Whether the fault cuts the primary off from a process that is no worker, such as a standby or a monitor. */
static bool cuts_primary_off(const struct model_plan *p, const struct fault_plan *f)
{
    for (uint32_t a = 0; a < p->sim->n_processes && p->n_replicas > 0; a++)
        for (uint32_t b = 0; b < p->sim->n_processes && is_on_primary(p, (uint16_t)a); b++)
            if (!is_worker(p, b) && p->sim->processes[a].machine != p->sim->processes[b].machine &&
                (plan_closes(p->sim, f, (uint16_t)a, (uint16_t)b) || plan_closes(p->sim, f, (uint16_t)b, (uint16_t)a)))
                return true;
    return false;
}

static enum row row_of_fault(const struct model_plan *p, const struct fault_plan *f, uint16_t victim, bool cuts_primary)
{
    /* A node that a `served by` line names counts as a server. */
    const bool worker = victim != NONE16 && is_worker(p, victim) && !process_serves(p, victim);
    const bool primary = is_on_primary(p, victim);
    switch ((enum fault_symptom)fault_table[f->kind].symptom) {
    case SYMPTOM_HANG:
        if (worker)
            return ROW_WORKER_PAUSES;
        return primary ? ROW_PRIMARY_HANGS : ROW_SERVER_HANGS;
    case SYMPTOM_CRASH:
        if (worker)
            return ROW_WORKER_CRASHES;
        if (f->losing == LOSING_EVERYTHING)
            return ROW_DISK_LOST;
        return primary ? ROW_PRIMARY_DIES : ROW_SERVER_RESTARTS;
    case SYMPTOM_CUT: return cuts_primary ? ROW_PRIMARY_CUT : ROW_CUT;
    case SYMPTOM_LATE: return ROW_LATE;
    case SYMPTOM_LOST: return ROW_LOST;
    case SYMPTOM_TWICE: return ROW_TWICE;
    case SYMPTOM_TIMEOUT: return ROW_EFFECT_TIMEOUT;
    case SYMPTOM_SIGTERM: return ROW_DEPLOY;
    case SYMPTOM_EXCEPTION: return ROW_EXCEPTION;
    case SYMPTOM_RESET: return ROW_RESET;
    case SYMPTOM_CLOCK: return worker ? ROW_WORKER_CLOCK : ROW_SERVER_CLOCK;
    case SYMPTOM_NONE:
    case SYMPTOMS: break;
    }
    ASSERT(kind_has(f->kind, KIND_TIMING));
    return ROW_NONE;
}

enum row row_of(const struct space *sp, uint32_t offer)
{
    const struct fault_plan *f = fault_of_offer(sp, offer);
    bool cuts = fault_hits(f, HITS_LINKS);
    return row_of_fault(&sp->c.model, f, sp->offers[offer].victim, cuts && cuts_primary_off(&sp->c.model, f));
}

enum row row_of_written(const struct model_plan *p, const struct fault_plan *f)
{
    if (f->kind == FAULT_HEAL)
        return ROW_NONE;
    if (f->kind == FAULT_RESTORE) /* no search tries it; the server loses what came after the backup */
        return ROW_DISK_LOST;
    const bool cuts = fault_hits(f, HITS_LINKS);
    return row_of_fault(p, f, f->a.n > 0 && !cuts ? p->sim->ids[f->a.first] : NONE16, cuts && cuts_primary_off(p, f));
}

/* Whether a file without `may` lines gets the faults of this row. It gets a timeout of a side effect, a deployment or
 * an exception only if its programs show that they expect one, as with a handler for SIGTERM. */
static bool is_tried_by_default(const struct compiled *c, enum row row)
{
    if (row == ROW_RESET)
        return plan_has_connections(&c->model);
    if (row != ROW_EFFECT_TIMEOUT && !row_is_of_handlers(row))
        return row != ROW_DISK_LOST && !row_is_real_only(row);
    for (uint32_t process = 0; process < c->sim.n_processes; process++)
        if (row == ROW_EFFECT_TIMEOUT ? process_handles_effect_timeout(&c->model, process)
                                      : process_invites(&c->model, process, lowest_bit(row_kinds(row))))
            return true;
    return false;
}

enum finding_kind empty_row_kind(const struct compiled *c, enum row row)
{
    /* This relies on the order of enum row. Without any server, these rows are absent whatever the lines say. */
    bool of_servers = row >= ROW_SERVER_HANGS && row != ROW_WORKER_CLOCK && !row_is_of_handlers(row);
    return restricts_faults(c) && is_tried_by_default(c, row) && (!of_servers || c->model.n_services > 0)
               ? CELL_NOT_TRIED
               : CELL_ABSENT;
}

/* Whether a `may` line can give a fault of this row. In doubt it says yes: a line stands for all processes of the
 * machines that it names. */
static bool may_reaches_row(const struct compiled *c, const struct fault_plan *may, enum row row)
{
    const struct sim_plan *plan = &c->sim;
    /* A line also allows milder faults, which may be in another row. A crash that loses the disk allows a plain crash,
     * and a cut may or may not cut the primary off. So the worst and the mildest fault are both tried. */
    struct fault_plan mild = *may;
    mild.kind = may_kind(may->kind);
    mild.losing = LOSING_VOLATILE;
    for (uint32_t victim = 0; victim < plan->n_processes; victim++) {
        bool named = may->all || may->a.n == 0 || may->b.n > 0;
        for (uint32_t i = 0; i < may->a.n && !named; i++)
            named = plan->processes[plan->ids[may->a.first + i]].machine == plan->processes[victim].machine;
        named &= !fault_hits(may, HITS_SERVICES) || !is_worker(&c->model, victim);
        if (named && (row_of_fault(&c->model, may, (uint16_t)victim, true) == row ||
                      row_of_fault(&c->model, &mild, (uint16_t)victim, false) == row))
            return true;
    }
    return false;
}

enum finding_kind row_without_search(const struct compiled *c, enum row row)
{
    if (row == ROW_SEVERAL)
        return c->at_most == 1 ? CELL_NOT_TRIED : CELL_UNDECIDED;
    if (row_is_takeover(row) && !row_needs_replicas(row))
        return n_grantable(&c->model) == 0 ? CELL_ABSENT : CELL_UNDECIDED;
    bool is_asked = row == ROW_NONE || row >= ROW_OWN_FAULTS || (c->n_mays == 0 && is_tried_by_default(c, row));
    for (uint32_t i = 0; i < n_allowing(c) && !is_asked; i++)
        is_asked = may_reaches_row(c, &c->mays[i], row);
    return is_asked ? CELL_UNDECIDED : empty_row_kind(c, row);
}

/* The kinds with this symptom that a search tries if the file has no `may` lines, without the minor ones. */
static kind_set main_kinds(enum fault_symptom symptom)
{
    kind_set kinds = 0;
    for (uint32_t kind = 0; kind < FAULTS; kind++)
        if (fault_table[kind].symptom == symptom && fault_table[kind].may != NULL)
            kinds |= KIND_BIT(kind);
    return kinds & ~kinds_with(KIND_MINOR) & ~kinds_with(KIND_ON_REQUEST);
}

/* A worker is no service, and the row of a server that hangs counts as complete without a suspension. */
kind_set row_kinds(enum row row)
{
    switch (row) {
    case ROW_WORKER_PAUSES: return main_kinds(SYMPTOM_HANG) & ~kinds_hitting(HITS_SERVICES);
    case ROW_PRIMARY_HANGS:
    case ROW_SERVER_HANGS: return main_kinds(SYMPTOM_HANG) & ~kinds_hitting(HITS_MACHINES);
    case ROW_WORKER_CRASHES: return main_kinds(SYMPTOM_CRASH) & ~kinds_hitting(HITS_SERVICES);
    case ROW_PRIMARY_DIES:
    case ROW_SERVER_RESTARTS: return main_kinds(SYMPTOM_CRASH);
    case ROW_PRIMARY_CUT:
    case ROW_CUT: return main_kinds(SYMPTOM_CUT);
    case ROW_LATE: return main_kinds(SYMPTOM_LATE);
    case ROW_LOST: return main_kinds(SYMPTOM_LOST);
    case ROW_TWICE: return main_kinds(SYMPTOM_TWICE);
    case ROW_EFFECT_TIMEOUT: return main_kinds(SYMPTOM_TIMEOUT);
    case ROW_DEPLOY: return main_kinds(SYMPTOM_SIGTERM);
    case ROW_EXCEPTION: return main_kinds(SYMPTOM_EXCEPTION);
    case ROW_RESET: return main_kinds(SYMPTOM_RESET);
    case ROW_WORKER_CLOCK:
    case ROW_SERVER_CLOCK: return main_kinds(SYMPTOM_CLOCK);
    default: return 0;
    }
}
