/* SPDX-License-Identifier: MIT
 *
 * stored.c - converts the steps of a schedule to and from the form in saved searches and fuzz inputs.
 *
 * A step names its fault by an index into the menu (space.h). The menu has grown in the middle, but files of released
 * versions must keep their meaning. So:
 *
 *  1. Stored indexes count the parts of the menu in the order in which versions added them. A new part must go at the
 *     end of parts[] below.
 *  2. Released versions left out the partitions of machines with long names. On the menu these stand among the others,
 *     so that names change no search. In a file they come after all parts. Behind them come the exceptions that
 *     only a general handler catches, such as `on failure`.
 *  3. Size 0 of a swept fault means its greatest size. In a file, that is the greatest size of released versions. If
 *     today's differs, it is stored as NS_MAX.
 *  4. Released versions paused or slowed one table of a server. Those offers now strike the whole server, so in a file
 *     they change places with their copies from `first_single` on.
 */
#include "fuzz/schedules/player.h"

/* From a place on the menu to a stored one, or back. */
static uint32_t moved(const struct space *sp, uint32_t place, bool to_stored)
{
    const struct {
        uint32_t first, end;
    } parts[] = {{0, sp->first_extra},
                 {sp->first_order, sp->first_phase},
                 {sp->first_added, sp->n_sampled},
                 {sp->first_brief, sp->first_single},
                 {sp->first_skew, sp->first_order},
                 {sp->first_extra, sp->first_added},
                 {sp->first_phase, sp->first_late},
                 {sp->n_sampled, sp->first_brief},
                 {sp->first_late, sp->n_offers},
                 {sp->first_single, sp->first_skew}};
    for (uint32_t i = 0, stored = 0; i < sizeof parts / sizeof *parts; i++) {
        const uint32_t n = parts[i].end - parts[i].first, from = to_stored ? parts[i].first : stored;
        if (place >= from && place - from < n)
            return place - from + (to_stored ? stored : parts[i].first);
        stored += n;
    }
    return place;
}

static uint32_t swapped(const struct space *sp, uint32_t place)
{
    if (place >= sp->first_single && place < sp->first_skew)
        return sp->widened.row[place - sp->first_single];
    for (uint32_t i = 0; i < sp->widened.n; i++)
        if (sp->widened.row[i] == place)
            return sp->first_single + i;
    return place;
}

static uint32_t place_to_stored(const struct space *sp, uint32_t place)
{
    const uint32_t among_all = moved(sp, place, true);
    uint32_t stored = among_all;
    for (uint32_t i = 0; i < sp->stored_last.n; i++) {
        if (sp->stored_last.row[i] == place)
            return sp->n_offers - sp->stored_last.n + i;
        if (moved(sp, sp->stored_last.row[i], true) < among_all)
            stored--;
    }
    return stored;
}

static uint32_t place_from_stored(const struct space *sp, uint32_t stored)
{
    const uint32_t first_of_last = sp->n_offers - sp->stored_last.n;
    if (stored >= first_of_last)
        return sp->stored_last.row[stored - first_of_last];
    uint32_t among_all = stored;
    for (uint32_t i = 0; i < sp->stored_last.n; i++)
        if (moved(sp, sp->stored_last.row[i], true) <= among_all)
            among_all++;
    return moved(sp, among_all, false);
}

/* Returns the fault's greatest size in released versions, or 0 if it is the same today. */
static ns released_size(const struct space *sp, uint32_t fault)
{
    return offer_of(sp, fault)->swept ? offer_of(sp, fault)->first_most : 0;
}

static bool is_on_menu(const struct space *sp, struct step step)
{
    return step.fault >= sp->own && step.fault - sp->own < sp->n_offers;
}

struct step step_to_stored(const struct space *sp, struct step step)
{
    if (!is_on_menu(sp, step))
        return step;
    if (step.size == 0 && released_size(sp, step.fault) > 0)
        step.size = NS_MAX;
    step.fault = sp->own + place_to_stored(sp, swapped(sp, step.fault - sp->own));
    return step;
}

struct step step_from_stored(const struct space *sp, struct step step)
{
    if (!is_on_menu(sp, step))
        return step;
    step.fault = sp->own + swapped(sp, place_from_stored(sp, step.fault - sp->own));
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
