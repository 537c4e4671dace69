/* SPDX-License-Identifier: MIT
 *
 * starts.c - see starts.h.
 */
#include "fuzz/exhaust/starts.h"

#include "fuzz/exhaust/ties.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"

#define GLANCE_SHARE 16 /* a sweep that cannot complete the proof gets one such part of the budget */

static uint64_t glance_of(uint64_t limit) { return (limit + GLANCE_SHARE - 1) / GLANCE_SHARE; }

static bool is_over(const struct explored *out)
{
    return out->found || out->end == EXPLORE_STOPPED || out->end == EXPLORE_NO_MEMORY;
}

static struct explored sweep(struct space *sp, struct explore_options o, uint16_t process, ns least, ns most,
                             struct explored *all)
{
    struct explored swept;
    o.start = start_step(sp, process, most);
    o.least_start = least;
    if (sp->open_starts != 0 || sp->seen & SEEN_NOT_COMPARED) {
        o.work = glance_of(o.work);
        o.steps = glance_of(o.steps);
    }
    explore(sp, &o, &swept);
    all->schedules += swept.schedules;
    all->states += swept.states;
    all->steps += swept.steps;
    all->whole += swept.whole;
    all->not_compared += swept.not_compared;
    if (!swept.found && is_over(&swept))
        all->end = swept.end;
    if (!swept.found && swept.rest != EXPLORE_COMPLETE)
        sp->open_starts |= process_bit(process);
    if (swept.by_order.rules != 0)
        sp->assumed_starts |= process_bit(process);
    return swept;
}

/* Harm that is due to the order ends its run, so the sweep is repeated for the other rules. */
static void search_range(struct space *sp, struct explore_options o, uint16_t process, ns least, ns most,
                         struct explored *out)
{
    while (least <= most && o.wanted != 0 && !is_over(out)) {
        const struct explored swept = sweep(sp, o, process, least, most, out);
        if (swept.found) {
            out->end = EXPLORE_FOUND;
            out->found = true;
            out->schedule = swept.schedule;
            out->culprit = swept.culprit;
            out->at = swept.at;
            out->bound = 0;
            out->proved = NONE32;
        }
        if (swept.by_order.rules == 0)
            return;
        o.wanted &= ~swept.by_order.rules;
    }
}

/* Starts up to LAG_MAX after the written one only decide ties. A periodic node has no use for an earlier start, nor for
 * a later one if its first period has harm already. */
static void search_worker(struct space *sp, const struct explore_options *o, uint16_t process, struct explored *out)
{
    const ns written = written_start(&sp->c.sim, process), period = period_among_periodic(&sp->c, process);
    if (period > 0) {
        if (sp->c.confirmed >> DOUBT_TOGETHER & 1)
            return;
        const struct explored first = sweep(sp, *o, process, written + LAG_MAX + 1, written + LAG_MAX + period, out);
        if (first.found || first.by_order.rules != 0) {
            sp->assumed_starts |= process_bit(process);
            return;
        }
    }
    search_range(sp, *o, process, written + LAG_MAX + 1 + period, time_sum(written, sp->start_bound), out);
    if (period == 0)
        search_range(sp, *o, process, 1, written - 1, out);
}

void explore_starts(struct space *sp, const struct explore_options *o, struct explored *out)
{
    const rule_set only_if_harm = sp->only_if_harm;
    const bool passes_over_order = sp->passes_over_order;
    const rule_set harms = o->wanted & threshold_rules(&sp->c, THRESHOLD_HARM) & ~RULE_BIT(INV_LINEARIZABLE);
    const struct explore_options each = {.wanted = harms | (o->wanted & (RUN_QUESTIONS | WHOLE_WORK_WANTED)),
                                         .memory = o->memory,
                                         .steps = o->steps,
                                         .work = o->first_work,
                                         .plain = o->plain,
                                         .tick = o->tick,
                                         .context = o->context};
    space_count_only_harm(sp, only_if_harm | harms);
    sp->has_swept_starts = sp->passes_over_order = true;
    for (uint16_t process = 0; process < (uint16_t)sp->c.sim.n_processes && !is_over(out); process++)
        if (start_needs_sweep(sp, process))
            search_worker(sp, &each, process, out);
    if (out->found)
        return;
    sp->passes_over_order = passes_over_order;
    space_count_only_harm(sp, only_if_harm);
}
