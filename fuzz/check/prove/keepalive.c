/* SPDX-License-Identifier: MIT
 *
 * keepalive.c - finds the bounds of a row in a design with a far keepalive, and applies them: see keepalive.h.
 */
#include "fuzz/check/prove/keepalive.h"

#include "fuzz/check/base/budget.h"
#include "fuzz/check/base/row_of.h"
#include "fuzz/schedules/menu.h"
#include "sim/base/shortcut.h"

static bool has_length(const struct offer *offer)
{
    return fault_table[offer->kind].symptom != SYMPTOM_CLOCK && !kind_has(offer->kind, KIND_TIMING);
}

static bool silences_a_client(const struct space *sp, uint32_t offer)
{
    const struct model_plan *p = &sp->c.model;
    const struct fault_plan *fault = fault_of_offer(sp, offer);
    for (uint32_t i = 0; i < p->n_clients && fault_suspends(fault); i++)
        if (p->sim->processes[process_of_client(p, i)].machine == sp->offers[offer].machine)
            return true;
    return fault_hits(fault, HITS_LINKS);
}

static ns longer(ns a, ns b) { return a > b ? a : b; }

/* The latest time for which anything in the design waits, apart from the keepalive. */
static ns longest_awaited(const struct space *written)
{
    const struct model_plan *p = &written->c.model;
    ns awaited = longer(written->calm_end, longer(p->flow->patience, p->flow->last_date));
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        awaited = longer(awaited, p->own_lines[i].within);
    return awaited;
}

static bool may_line_asks_for_more(const struct offer *offer, ns near)
{
    const bool has_stated_length = offer->may > 0 && offer->swept && has_length(offer) && !offer->unbounded;
    return has_stated_length && offer->most > near;
}

struct keepalive_bounds keepalive_bounds(const struct space *written, enum row row)
{
    const struct keepalive_bounds usual = {0};
    const struct flow *flow = written->c.model.flow;
    const bool has_one_fault = row != ROW_NONE && row_is_single(row);
    if (!shortcut_is_on(SHORTCUT_KEEPALIVE) || !has_one_fault || written->c.model.n_replicas > 0)
        return usual;
    const ns awaited = longest_awaited(written);
    if (awaited >= flow->far_keepalive)
        return usual;
    struct keepalive_bounds bounds = {.near = longer(SHORT_FAULTS, round_up(awaited + 3 * flow->near_longest))};
    for (uint32_t offer = 0; offer < n_fault_offers(written); offer++) {
        if (row_of(written, offer) != row)
            continue;
        if (may_line_asks_for_more(&written->offers[offer], bounds.near))
            return usual;
        if (silences_a_client(written, offer))
            bounds.keepalive = flow->far_keepalive;
    }
    const bool leaves_lengths_out = 2 * bounds.near < flow->far_keepalive;
    return leaves_lengths_out ? bounds : usual;
}

/* A late rival waits for the longest timer that can run. */
struct timing keepalive_timing(struct keepalive_bounds bounds, struct timing timing)
{
    ASSERT(bounds.near > 0);
    if (bounds.keepalive > 0 || timing.delay <= bounds.near)
        return timing;
    timing.delay = bounds.near;
    for (uint32_t i = 0; i < timing.n; i++)
        if (timing.start[i].at > bounds.near)
            timing.start[i].at = bounds.near;
    return timing;
}

static void shorten(ns *length, ns most)
{
    if (*length > most && *length != NS_NEVER)
        *length = most;
}

/* The faults with fixed lengths are shortened too, or the run would end before it has recovered from them. */
void keepalive_shorten_faults(struct keepalive_bounds bounds, struct space *sp, struct check_cell *cell)
{
    ASSERT(bounds.near > 0);
    for (uint32_t i = 0; i < n_fault_offers(sp); i++) {
        struct offer *offer = &sp->offers[i];
        struct fault_plan *fault = fault_of_offer(sp, i);
        const ns longest = fault->holding ? bounds.near : bounds.keepalive + bounds.near;
        if (!has_length(offer))
            continue;
        shorten(&offer->most, longest);
        shorten(&fault->duration, longest);
        shorten(&fault->amount, longest);
    }
    if (bounds.keepalive > 0)
        cell->lengths.untried = (struct lengths){.least = bounds.near, .most = bounds.keepalive - bounds.near};
}
