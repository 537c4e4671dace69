/* SPDX-License-Identifier: MIT
 *
 * keepalive.c - the lengths of single faults in a design whose keepalive is far longer than its other timers.
 *
 * Faults usually last up to three times the longest timer. With a keepalive of two hours, a loop that polls every 5s
 * would split them into thousands of intervals at each start. But only a cut or a suspension starts that timer:
 *
 *     rows with such faults    |-- near --|     not tried     |-- near --keepalive-- near --|    and for ever
 *     all other rows           |-- near --|                                                      and for ever
 *
 * `near` is at least what the other timers ask for. This is a bound and no proof, so the cell names what it leaves out.
 * A cut that holds messages lasts only up to `near`: TCP does not repeat a message for hours.
 * A `may` line with a longer `up to` switches it off.
 */
#include "fuzz/check/cell_search.h"
#include "fuzz/schedules/menu.h"
#include "sim/base/shortcut.h"

static bool has_length(const struct offer *o)
{
    return fault_table[o->kind].symptom != SYMPTOM_CLOCK && !kind_has(o->kind, KIND_TIMING);
}

static bool silences_a_client(const struct space *sp, uint32_t offer)
{
    const struct model_plan *p = &sp->c.model;
    const struct fault_plan *f = &sp->faults[sp->own + offer];
    for (uint32_t i = 0; i < p->n_clients && fault_suspends(f); i++)
        if (p->sim->processes[process_of_client(p, i)].machine == sp->offers[offer].machine)
            return true;
    return fault_hits(f, HITS_LINKS);
}

static ns longer(ns a, ns b) { return a > b ? a : b; }

struct keepalive_bounds keepalive_bounds(const struct space *written, enum row row)
{
    const struct flow *flow = written->c.model.flow;
    ns awaited = longer(written->calm_end, longer(flow->patience, flow->last_date));
    for (uint32_t i = 0; i < written->c.model.n_own_lines; i++)
        awaited = longer(awaited, written->c.model.own_lines[i].within);
    if (!shortcut_is_on(SHORTCUT_KEEPALIVE) || row == ROW_NONE || row >= ROW_OWN_FAULTS ||
        awaited >= flow->far_keepalive || written->c.model.n_replicas > 0)
        return (struct keepalive_bounds){0};
    struct keepalive_bounds b = {.near = longer(SHORT_FAULTS, round_up(awaited + 3 * flow->near_longest))};
    for (uint32_t k = 0; k < written->first_order; k++) {
        const struct offer *o = &written->offers[k];
        if (row_of(written, k) != row)
            continue;
        if (o->swept && has_length(o) && !o->unbounded && o->most > b.near && o->may > 0)
            return (struct keepalive_bounds){0};
        if (silences_a_client(written, k))
            b.keepalive = flow->far_keepalive;
    }
    return 2 * b.near < flow->far_keepalive ? b : (struct keepalive_bounds){0};
}

/* A late rival waits for the longest timer that can run. */
struct arrival keepalive_arrival(struct keepalive_bounds b, struct arrival a)
{
    if (b.near == 0 || b.keepalive > 0 || a.delay <= b.near)
        return a;
    a.delay = b.near;
    for (uint32_t i = 0; i < a.n; i++)
        if (a.start[i].at > b.near)
            a.start[i].at = b.near;
    return a;
}

static void shorten(ns *length, ns most)
{
    if (*length > most && *length != NS_NEVER)
        *length = most;
}

/* The frozen faults too, or the run would end before it has recovered from them. */
void keepalive_shorten_faults(struct keepalive_bounds b, struct space *sp, struct check_cell *cell)
{
    for (uint32_t k = 0; k < sp->first_order; k++) {
        struct offer *o = &sp->offers[k];
        struct fault_plan *f = &sp->faults[sp->own + k];
        const ns longest = f->holding ? b.near : b.keepalive + b.near;
        if (!has_length(o))
            continue;
        shorten(&o->most, longest);
        shorten(&f->duration, longest);
        shorten(&f->amount, longest);
    }
    if (b.keepalive > 0)
        cell->lengths.untried = (struct lengths){.least = b.near, .most = b.keepalive - b.near};
}
