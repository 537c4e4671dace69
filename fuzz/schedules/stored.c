/* SPDX-License-Identifier: MIT
 *
 * stored.c - see stored.h.
 */
#include "fuzz/schedules/stored.h"

/* Rotates the offers from this one on by so many places. */
static uint32_t rotated(const struct space *sp, uint32_t fault, uint32_t offer, uint32_t by)
{
    uint32_t first = sp->own + offer;
    return fault < first ? fault : first + (fault - first + by) % (sp->own + sp->first_phase - first);
}

/* 0: it is the same today. */
static ns released_size(const struct space *sp, uint32_t fault)
{
    return offer_of(sp, fault)->swept ? offer_of(sp, fault)->first_most : 0;
}

struct step step_to_stored(const struct space *sp, struct step step)
{
    if (step.fault >= sp->own + sp->first_phase)
        return step;
    if (step.size == 0 && released_size(sp, step.fault) > 0)
        step.size = NS_MAX;
    step.fault = rotated(sp, step.fault, sp->first_added, sp->first_phase - sp->first_order);
    step.fault = rotated(sp, step.fault, sp->first_extra, sp->first_phase - sp->first_added);
    return step;
}

struct step step_from_stored(const struct space *sp, struct step step)
{
    if (step.fault >= sp->own + sp->first_phase)
        return step;
    step.fault = rotated(sp, step.fault, sp->first_extra, sp->first_added - sp->first_extra);
    step.fault = rotated(sp, step.fault, sp->first_added, sp->first_order - sp->first_added);
    if (released_size(sp, step.fault) > 0)
        step.size = step.size == 0 ? released_size(sp, step.fault) : step.size == NS_MAX ? 0 : step.size;
    return step;
}

struct schedule schedule_mapped(const struct space *sp, const struct schedule *s,
                                struct step (*map)(const struct space *sp, struct step step))
{
    struct schedule mapped = {.n = 0};
    for (uint32_t i = 0; i < s->n; i++)
        (void)schedule_put(&mapped, map(sp, s->row[i]));
    return mapped;
}
