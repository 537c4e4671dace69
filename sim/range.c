/* SPDX-License-Identifier: MIT
 *
 * range.c - times that a file leaves open. Each takes the lower end of its range, unless a `stretch` says otherwise.
 *
 * A stretch waits among the armed faults. `stretch all` stays there for the rest of the run.
 */
#include "sim/choice.h"
#include "sim/net.h"

static ns usual_length(const struct sim *s, uint32_t range)
{
    ASSERT(range < s->plan->n_ranges);
    const struct range_plan *r = &s->plan->ranges[range];
    for (uint32_t i = 0; i < s->world->armed_n; i++) {
        const struct fault_plan *f = &s->plan->faults[s->armed[i].fault];
        if (f->kind == FAULT_STRETCH_ALL && stretch_names(f, r))
            return r->most;
    }
    return r->least;
}

ns range_delay(const struct sim *s, const struct link_plan *link)
{
    return link->range == 0 ? link->delay_min : usual_length(s, link->range - 1U);
}

static void stretch(struct sim *s, struct strike strike, void *length)
{
    const struct fault_plan *f = &s->plan->faults[strike.fault];
    if (f->kind == FAULT_STRETCH_STEP) /* a stored schedule may name any fault here */
        *(ns *)length = fault_sized(f, strike.size).amount;
}

ns sim_step_length(struct sim *s, uint16_t thread, uint16_t range)
{
    return sim_stretched(s, thread, range, usual_length(s, range));
}

ns sim_stretched(struct sim *s, uint16_t thread, uint16_t range, ns length)
{
    struct world *w = s->world;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->armed_n; i++) {
        struct armed armed = s->armed[i];
        const struct fault_plan *f = &s->plan->faults[armed.fault];
        armed.remaining -= f->kind == FAULT_STRETCH_STEP && f->thread == thread;
        if (time_before(s, 0, armed.remaining))
            s->armed[kept++] = armed;
        else
            stretch(s, (struct strike){armed.fault, 0}, &length);
    }
    w->armed_n = kept;
    if (s->points)
        choice_range(s, thread, range, stretch, &length);
    return length;
}
