/* SPDX-License-Identifier: MIT
 *
 * range.c - chooses the durations that a scenario gives as a range, such as `work 1s..1m`.
 *
 * A duration is the lower end of its range, unless the run's seed (seeded.h) or a `stretch` fault chooses another.
 * `stretch ... to` sets one duration, and `stretch all` selects the upper end. Both wait in the list of *armed* faults,
 * which have begun but have yet to meet their step or message. `stretch all` stays there for the rest of the run.
 */
#include "sim/choice.h"
#include "sim/net.h"
#include "sim/seeded.h"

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

/* Draws a step's length from the seed. A `stretch` takes precedence, but the draw is still consumed. The kind FAULTS
 * tells the observer that the draw has changed nothing. */
COLD static ns draw_length(struct sim *s, uint16_t thread, uint16_t range, ns length, bool is_stretched)
{
    const struct range_plan *r = &s->plan->ranges[range];
    const uint16_t process = s->plan->threads[thread].process;
    struct draw d = {FAULT_STRETCH_STEP, thread, process, process, seeded_length(s, thread, r)};
    if (is_stretched || usual_length(s, range) > r->least || d.length == length)
        d.kind = FAULTS;
    if (s->observer != NULL && s->observer->drawn != NULL)
        s->observer->drawn(s->observer, d);
    return d.kind == FAULTS ? length : d.length;
}

ns sim_stretched(struct sim *s, uint16_t thread, uint16_t range, ns length)
{
    struct world *w = s->world;
    uint32_t kept = 0;
    /* Counts this step in each armed `stretch` of the thread. A fault that reaches 0 is applied and removed. */
    for (uint32_t i = 0; i < w->armed_n; i++) {
        struct armed armed = s->armed[i];
        const struct fault_plan *f = &s->plan->faults[armed.fault];
        armed.remaining -= f->kind == FAULT_STRETCH_STEP && f->thread == thread;
        if (time_before(s, 0, armed.remaining))
            s->armed[kept++] = armed;
        else
            stretch(s, (struct strike){armed.fault, 0}, &length);
    }
    const bool is_stretched = kept < w->armed_n;
    w->armed_n = kept;
    if (RARELY(s->plan->is_seeded))
        length = draw_length(s, thread, range, length, is_stretched);
    if (s->points)
        choice_range(s, thread, range, stretch, &length);
    if (RARELY(s->plan->lags != NULL) && s->plan->ranges[range].is_random && s->observer != NULL) {
        const uint16_t process = s->plan->threads[thread].process;
        s->observer->drawn(s->observer, (struct draw){FAULT_STRETCH_STEP, thread, process, process, length});
    }
    return length;
}
