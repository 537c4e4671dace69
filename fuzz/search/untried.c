/* SPDX-License-Identifier: MIT
 *
 * untried.c - see untried.h. It compares each line with the finished list of candidate faults, and knows nothing of how
 * that was made. So a target or an option that menu.c forgets shows up here.
 */
#include "fuzz/search/untried.h"

#include <stdio.h>

/* `losing unsynced` and `losing memory` are a plain crash wherever there is nothing of that kind to lose. */
static bool has_option(const struct fault_plan *may, const struct fault_plan *f)
{
    return f->kind == may->kind && (!may->holding || f->holding) &&
           (may->losing != LOSING_EVERYTHING || f->losing == LOSING_EVERYTHING);
}

static bool hits(const struct sim_plan *plan, const struct fault_plan *f, uint16_t process)
{
    if (fault_hits(f, HITS_MACHINES))
        return plan->processes[plan->ids[f->a.first]].machine == plan->processes[process].machine;
    return ids_hold(plan, f->a, process) || (fault_has_ends(f) && ids_hold(plan, f->b, process));
}

static bool is_on_its_links(const struct sim_plan *plan, const struct fault_plan *may, const struct offer *o)
{
    return !fault_has_ends(may) || fault_covers_link(plan, may, o->victim, o->peer) ||
           fault_covers_link(plan, may, o->peer, o->victim);
}

/* One name can stand for several processes of a machine, of which a fault of this kind can hit only some. */
static bool is_offered(const struct space *sp, const struct fault_plan *may, uint16_t process)
{
    const struct sim_plan *plan = &sp->c.sim;
    for (uint32_t i = 0; i < sp->first_order; i++) {
        const struct fault_plan *f = &sp->faults[sp->own + i];
        if (!has_option(may, f) || !is_on_its_links(plan, may, &sp->offers[i]))
            continue;
        for (uint32_t other = 0; other < plan->n_processes; other++)
            if (plan->processes[other].machine == plan->processes[process].machine && hits(plan, f, (uint16_t)other))
                return true;
    }
    return false;
}

static bool is_ruled_out(const struct compiled *c, const struct fault_plan *may, uint16_t process)
{
    for (uint32_t i = 0; i < c->n_nots; i++)
        if (c->nots[i].kind == may->kind && !forbids_restart(&c->nots[i]) &&
            (c->nots[i].all || ids_hold(&c->sim, c->nots[i].a, process)))
            return true;
    return false;
}

static bool all_are_offered(const struct space *sp, const struct fault_plan *may, struct ids processes)
{
    for (uint32_t i = 0; i < processes.n; i++) {
        const uint16_t process = sp->c.sim.ids[processes.first + i];
        if (!is_offered(sp, may, process) && !is_ruled_out(&sp->c, may, process))
            return false;
    }
    return true;
}

static bool is_tried_in_full(const struct space *sp, const struct fault_plan *may)
{
    if (kind_has(may->kind, KIND_SIDES))
        return (may->all ? sp->c.sim.n_machines : may->a.n) <= MACHINES_SPLIT;
    for (const struct offer *o = sp->offers + sp->first_skew; o < sp->offers + sp->first_order; o++)
        if (may->kind == FAULT_SKEW && fault_names_machine(&sp->c.sim, may, o->machine) && o->most < may->amount)
            return false;                          /* the file's own jumps have used up a part of the bound */
    if (may->all || fault_hits(may, HITS_MESSAGE)) /* the latter is offered wherever a message goes */
        return true;
    return all_are_offered(sp, may, may->a) && (!fault_has_ends(may) || all_are_offered(sp, may, may->b));
}

bool is_too_large_to_partition(const struct compiled *c)
{
    bool is_allowed = c->n_mays == 0;
    for (uint32_t i = 0; i < n_allowing(c); i++)
        is_allowed |= kind_has(c->mays[i].kind, KIND_SIDES);
    for (uint32_t i = 0; i < c->n_nots; i++)
        is_allowed &= !(kind_has(c->nots[i].kind, KIND_SIDES) && c->nots[i].all);
    return is_allowed && c->sim.n_machines > 64; /* a side is a set of bits */
}

void caveats_add_untried(struct arena *arena, struct caveats *all, const struct space *sp,
                         const struct compiled *written)
{
    const struct compiled *lines = written != NULL && n_allowing(written) == n_allowing(&sp->c) ? written : &sp->c;
    const bool lacks_partitions = is_too_large_to_partition(&sp->c);
    if (lacks_partitions) {
        char machines[sizeof "4294967295"];
        (void)snprintf(machines, sizeof machines, "%u", (unsigned)sp->c.sim.n_machines);
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_NO_PARTITIONS, .name = machines});
    }
    for (uint32_t i = 0; i < n_allowing(&sp->c); i++) {
        const struct fault_plan *may = &sp->c.mays[i];
        if (!(lacks_partitions && kind_has(may->kind, KIND_SIDES)) && !is_tried_in_full(sp, may))
            caveats_add(arena, all, (struct caveat){.kind = CAVEAT_UNTRIED_MAY, .line = lines->mays[i].line});
    }
}
