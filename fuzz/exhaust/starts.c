/* SPDX-License-Identifier: MIT
 *
 * starts.c - see starts.h.
 */
#include "fuzz/exhaust/starts.h"

#include "fuzz/exhaust/ties.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"

static bool is_over(const struct explored *out)
{
    return out->found || out->end == EXPLORE_STOPPED || out->end == EXPLORE_NO_MEMORY;
}

/* Returns whether every start in this range was judged. Harm that the file's `ignore rule any-start-time` accepts ends
 * its run, so the sweep is repeated for the other rules. */
static bool sweep_range(struct space *sp, struct explore_options o, uint16_t process, ns least, ns most,
                        struct explored *out)
{
    bool is_complete = true;
    while (least <= most && o.wanted != 0 && !is_over(out)) {
        struct explored swept;
        o.start = start_step(sp, process, most);
        o.least_start = least;
        explore(sp, &o, &swept);
        out->schedules += swept.schedules;
        out->states += swept.states;
        out->steps += swept.steps;
        out->whole += swept.whole;
        out->not_compared += swept.not_compared;
        if (is_over(&swept))
            out->end = swept.end;
        if (swept.found) {
            out->found = true;
            out->schedule = swept.schedule;
            out->culprit = swept.culprit;
            out->at = swept.at;
            out->bound = 0;
            out->proved = NONE32;
        }
        is_complete &= swept.rest == EXPLORE_COMPLETE;
        if (swept.by_order.rules == 0)
            break;
        o.wanted &= ~swept.by_order.rules;
    }
    return is_complete;
}

/* Starts up to LAG_MAX after the written one only decide ties. A periodic node has no use for an earlier start. */
static bool sweep_worker(struct space *sp, const struct explore_options *o, uint16_t process, struct explored *out)
{
    const ns written = written_start(&sp->c.sim, process);
    const bool is_periodic = period_among_periodic(&sp->c, process) > 0;
    if (is_periodic && sp->c.confirmed >> DOUBT_TOGETHER & 1)
        return true;
    const bool has_later = sweep_range(sp, *o, process, written + LAG_MAX + 1, time_sum(written, sp->start_bound), out);
    const bool has_earlier = is_periodic || sweep_range(sp, *o, process, 1, written - 1, out);
    return has_later && has_earlier;
}

uint64_t explore_starts(struct space *sp, const struct explore_options *o, struct explored *out)
{
    const rule_set counted_before = sp->only_if_harm;
    const rule_set harms = o->wanted & threshold_rules(&sp->c, THRESHOLD_HARM) & ~RULE_BIT(INV_LINEARIZABLE);
    const struct explore_options each = {.wanted = harms | (o->wanted & (RUN_QUESTIONS | WHOLE_WORK_WANTED)),
                                         .memory = o->memory,
                                         .steps = o->steps,
                                         .work = o->first_work,
                                         .plain = o->plain,
                                         .tick = o->tick,
                                         .context = o->context};
    uint64_t unfinished = 0;
    space_count_only_harm(sp, counted_before | harms);
    for (uint16_t process = 0; process < (uint16_t)sp->c.sim.n_processes && !is_over(out); process++)
        if (start_needs_sweep(sp, process) && !sweep_worker(sp, &each, process, out))
            unfinished |= process_bit(process);
    if (!out->found)
        space_count_only_harm(sp, counted_before);
    return unfinished;
}
