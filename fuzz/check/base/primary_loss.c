/* SPDX-License-Identifier: MIT
 *
 * primary_loss.c - chooses the times at which a primary is lost, and plays those runs: see primary_loss.h.
 */
#include "fuzz/check/base/primary_loss.h"

#include "fuzz/check/base/holders.h"
#include "model/program/graph.h"

#define AFTER_START_UP (NS_PER_S + 10 * NS_PER_MS) /* and just after a health check that runs each second */

/* The longest period of a background loop, such as a health check of the primary, but at least 1s. */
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
static void find_moments(struct primary_loss *t)
{
    uint32_t n, writes = 0;
    t->failed |= !run_play(t->r, &(struct run_options){0});
    const struct record *trace = sim_trace(t->r->sim, &n);
    for (const struct record *r = trace; r < trace + n; r++) {
        const bool confirms_write_of_client = r->verb == V_CONFIRMS && r->object != NONE16;
        if (!confirms_write_of_client)
            continue;
        t->moment[writes < WRITES_MAX ? writes : WRITES_MAX / 2 + writes % (WRITES_MAX / 2)] = r->at + 1;
        writes++;
    }
    t->n = writes < WRITES_MAX ? writes : WRITES_MAX;
    for (uint32_t i = 0; i < SPREAD; i++)
        t->moment[t->n++] = AFTER_START_UP + watch_period(&t->sp->c.model) * i / SPREAD;
}

struct primary_loss primary_loss_open(struct space *sp)
{
    const struct replay_reads with_trace = {.idling = IDLE_SKIPPED, .more = SIM_SHORT_TRACE};
    struct primary_loss t = {.sp = sp, .r = space_run(sp, with_trace), .ids = sp->ids_used};
    if (t.r != NULL)
        find_moments(&t);
    return t;
}

bool primary_loss_begin(struct primary_loss *t, enum fault_kind kind, const struct replica_set *set, ns at,
                        bool spares_workers)
{
    t->sp->ids_used = t->ids;
    uint32_t fault = endless_fault(t->sp, kind, process_of_replica(&t->sp->c.model, set->first), spares_workers);
    t->step = (struct step){.address = (uint64_t)at, .fault = fault, .at = STEP_DATED};
    if (fault != NONE32 && at < t->sp->c.sim.horizon)
        begin_with_fault(t->r, &t->step);
    return fault != NONE32 && at < t->sp->c.sim.horizon;
}

bool primary_loss_repeats(struct primary_loss *t)
{
    bool outgrew = run_outgrew_trace(t->r);
    t->failed |= outgrew && !run_lengthen_trace(t->r);
    return outgrew && !t->failed;
}

bool primary_loss_play(struct primary_loss *t, enum fault_kind kind, const struct replica_set *set, ns at,
                       bool spares_workers)
{
    do {
        if (!primary_loss_begin(t, kind, set, at, spares_workers))
            return false;
        while (run_step(t->r))
            continue;
    } while (primary_loss_repeats(t));
    return true;
}
