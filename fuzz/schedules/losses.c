/* SPDX-License-Identifier: MIT
 *
 * losses.c - see losses.h.
 */
#include "fuzz/schedules/losses.h"

#define COUNTED_MAX 8 /* the search for a cover takes twice as long with each further node */

void losses_add(struct losses *all, const struct sim_plan *plan, const struct fault_plan *f)
{
    ASSERT(plan->n_machines <= LOSS_MACHINES_MAX);
    if (!fault_is_loss(f))
        return;
    if (!fault_hits(f, HITS_LINKS)) {
        for (uint32_t i = 0; i < f->a.n; i++)
            all->stopped |= machine_bit(plan, plan->ids[f->a.first + i]);
        return;
    }
    for (uint32_t from = 0; from < plan->n_processes; from++)
        for (uint32_t to = 0; to < plan->n_processes; to++) {
            if (machine_bit(plan, from) == machine_bit(plan, to) || !plan_closes(plan, f, (uint16_t)from, (uint16_t)to))
                continue;
            all->cut_from[plan->processes[from].machine] |= machine_bit(plan, to);
            all->cut_from[plan->processes[to].machine] |= machine_bit(plan, from);
        }
}

/* If either line is timed by an event, their order is not known here. The link then counts as healed. */
static bool is_healed(const struct sim_plan *plan, uint32_t n_faults, const struct fault_plan *f)
{
    for (const struct fault_plan *heal = plan->faults; heal < plan->faults + n_faults; heal++)
        if (heal->kind == FAULT_HEAL && fault_hits(f, HITS_LINKS) && (heal->at < 0 || heal->at >= f->at))
            return true;
    return false;
}

struct losses losses_of_file(const struct sim_plan *plan, uint32_t n_faults, const struct loss_limit *limit)
{
    struct losses all = {0};
    for (uint32_t i = 0; i < n_faults; i++) {
        const struct fault_plan *f = &plan->faults[i];
        if (!fault_is_loss(f) || fault_table[f->kind].sizes & SIZE_AMOUNT || is_healed(plan, n_faults, f))
            continue;
        struct losses more = all;
        losses_add(&more, plan, f);
        if (limit == NULL || losses_fit(&more, limit))
            all = more;
    }
    return all;
}

static bool is_within(const struct loss_limit *limit, uint64_t lost)
{
    uint64_t named = 0;
    for (const struct loss_group *g = limit->group; g < limit->group + limit->n; g++) {
        uint32_t n = 0;
        for (uint64_t left = lost & g->machines; left != 0; left &= left - 1)
            n++;
        if (n > g->most)
            return false;
        named |= g->machines;
    }
    return (lost & ~named) == 0;
}

/* The usual branching for vertex cover: a machine with a closed link is lost, or else all its neighbours are. */
/* NOLINTNEXTLINE(misc-no-recursion): each call loses a further machine */
static bool can_cover(const struct losses *all, const struct loss_limit *limit, uint64_t lost)
{
    if (!is_within(limit, lost))
        return false;
    for (uint32_t i = 0; i < LOSS_MACHINES_MAX; i++)
        if (!(lost >> i & 1) && all->cut_from[i] & ~lost)
            return can_cover(all, limit, lost | UINT64_C(1) << i) || can_cover(all, limit, lost | all->cut_from[i]);
    return true;
}

bool losses_fit(const struct losses *all, const struct loss_limit *limit)
{
    return can_cover(all, limit, all->stopped);
}

struct loss_limit loss_limit_for_all(uint32_t most)
{
    return (struct loss_limit){.n = 1, .group = {{.machines = UINT64_MAX, .most = most}}};
}

uint32_t losses_count(const struct losses *all)
{
    struct loss_limit limit = loss_limit_for_all(0);
    while (limit.group[0].most < COUNTED_MAX && !losses_fit(all, &limit))
        limit.group[0].most++;
    return limit.group[0].most;
}
