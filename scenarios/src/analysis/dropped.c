/* SPDX-License-Identifier: MIT
 *
 * dropped.c - see dropped.h.
 */
#include "scenarios/src/analysis/dropped.h"

#include "scenarios/src/analysis/steps.h"

struct dropped messages_dropped(const struct run *r)
{
    struct dropped d = {.node = NONE16};
    uint32_t n;
    const struct record *first = sim_trace(r->sim, &n);
    if (r->c->states_mailbox)
        return d;
    for (const struct record *e = first; e < first + n; e++) {
        if (d.n == 0 && record_is_fault(e))
            d.after_fault = true;
        if (e->verb == V_OVERFLOWS && (d.n == 0 || e->actor == d.node)) {
            d.node = e->actor;
            d.n++;
        }
    }
    return d;
}

uint32_t mailbox_that_fits(uint32_t capacity, uint32_t dropped)
{
    uint32_t fits = capacity;
    while (fits < MAILBOX_MAX && fits < (uint64_t)capacity + dropped)
        fits *= 2;
    return fits;
}
