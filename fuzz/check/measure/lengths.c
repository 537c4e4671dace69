/* SPDX-License-Identifier: MIT
 *
 * lengths.c - widens the known range of harmful lengths downwards, and then upwards: see lengths.h.
 */
#include "fuzz/check/measure/lengths.h"

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/check/hunt/likely.h"

#define QUICK_WORK 750000 /* events, which take a fraction of a second */
#define SLOWER_GROWTH 8   /* beyond QUICK_WORK, only this part of the share counts */

struct harm_in_range {
    struct counterexample run;
    struct lengths window; /* most 0: no harm with a length was found */
    bool is_proved_harmless;
};

static struct harm_in_range sweep_range(struct row_search *search, ns least, ns most)
{
    struct explored swept;
    if (least > most || search->work_left == 0)
        return (struct harm_in_range){.is_proved_harmless = least > most};
    explore_row(search, (struct explore_options){.wanted = search->harms, .least_size = least, .most_size = most},
                &swept);
    struct harm_in_range result = {.run = counterexample_of(&swept),
                                   .is_proved_harmless = swept.end == EXPLORE_COMPLETE};
    if (!swept.found)
        return result;
    /* A design that polls often can have a window for each poll. So measuring a window counts as work, or this would
     * take minutes. It counts an eighth on the way up, because only the lower end is bisected afterwards. */
    const bool goes_upwards = least > 1;
    const uint64_t cost = goes_upwards ? window_work(search) / 8 : window_work(search);
    if (search->d->polling == POLLING_OFTEN && search->cell->lengths.all.most > 0)
        search->work_left = work_minus(search->work_left, cost);
    result.window = round_into_window(search, &result.run);
    return result;
}

/* Whether this schedule does harm in one plain run. */
static bool does_harm(struct row_search *search, const struct schedule *schedule)
{
    search->player->wanted = search->harms;
    return play_schedule(search, schedule).found;
}

/* --- the shortest harmful length ----------------------------------------------------------------------------- */

/* Searches come to the most ordinary fault first, so that stays the example unless it is far longer. A primary that is
 * gone for good stays the example too. */
static bool is_better_example(const struct row_search *search, struct lengths shorter)
{
    const struct lengths shown = search->cell->lengths.window;
    return (shown.most == 0 && !row_needs_replicas(search->row)) || shorter.least < shown.least / 2;
}

/* Returns the shortest harmful schedule that is known afterwards. */
static struct schedule sweep_downwards(struct row_search *search, struct schedule shortest)
{
    struct cell_lengths *lengths = &search->cell->lengths;
    for (;;) {
        const ns below = lengths->all.most > 0 ? lengths->all.least - 1 : lengths->bound;
        const struct harm_in_range next = sweep_range(search, 1, below < SHORTEST_FAULT ? 0 : below);
        lengths->least_proved = next.is_proved_harmless;
        if (next.window.most == 0 || next.window.least > below)
            return shortest;
        shortest = next.run.schedule;
        if (is_better_example(search, next.window))
            take_example(search, next.run);
        lengths->all.least = next.window.least;
        if (next.window.most > lengths->all.most)
            lengths->all.most = next.window.most;
    }
}

/* Returns the fault that never ends, or NULL. The rows of a primary get NULL, because they assume a permanent loss. */
static struct step *endless_step(const struct row_search *search, struct schedule *schedule)
{
    if (row_needs_replicas(search->row))
        return NULL;
    for (struct step *step = schedule->row; step < schedule->row + schedule->n; step++)
        if (!step_is_timing(search->sp, *step) && step_size(search->sp, *step) == NS_NEVER)
            return step;
    return NULL;
}

/* An offer is a fault that the search may choose. With `last` and `swept`, it stands for all lengths up to `most`. */
static bool is_same_fault_with_an_end(const struct offer *other, const struct offer *endless)
{
    const bool is_same = other->kind == endless->kind && other->victim == endless->victim &&
                         other->peer == endless->peer;
    return is_same && other->last && other->swept;
}

/* The work ran out before a fault that ends was seen to do harm. The likeliest is the finding's own, with an end.
 * Returns that if it does harm, and else the finding. */
static struct schedule try_with_an_end(struct row_search *search, struct schedule finding)
{
    const struct space *sp = search->sp;
    struct schedule ending = finding;
    struct step *step = endless_step(search, &ending);
    for (uint32_t offer = 0; step != NULL && offer < n_fault_offers(sp); offer++) {
        if (!is_same_fault_with_an_end(&sp->offers[offer], offer_of(sp, step->fault)) ||
            row_of(sp, offer) != search->row)
            continue;
        step->fault = sp->own + offer;
        step->size = sp->offers[offer].most;
        if (!does_harm(search, &ending))
            continue;
        take_example(search, (struct counterexample){true, ending, search->player->culprit});
        search->cell->lengths.all = search->cell->lengths.window;
        return ending;
    }
    return finding;
}

/* When the work runs out, the shortest known length is only where the search stopped. Plain runs of the finding cost
 * little, so bisect its length, in whole milliseconds, until 2ms are left between the two ends. Each length that this
 * gives was seen to do harm. */
static void bisect_least(struct row_search *search, struct schedule *shortest)
{
    struct step *step = sized_step(search->sp, shortest);
    ns *harmful = &search->cell->lengths.all.least;
    for (ns harmless = 0; step != NULL && *harmful - harmless > 2 * NS_PER_MS;) {
        step->size = (harmless + *harmful) / 2 / NS_PER_MS * NS_PER_MS;
        if (does_harm(search, shortest))
            *harmful = step->size;
        else
            harmless = step->size;
    }
}

/* --- the longest harmful length ------------------------------------------------------------------------------ */

/* One plain run often settles the upper end. A range that ends only where the work ran out would suggest that
 * longer faults are harmless. */
static void try_longest(struct row_search *search, struct schedule schedule)
{
    struct cell_lengths *lengths = &search->cell->lengths;
    struct step *step = sized_step(search->sp, &schedule);
    if (step == NULL || step_size(search->sp, *step) == NS_NEVER)
        return;
    step->size = offer_of(search->sp, step->fault)->most;
    if (step->size <= lengths->all.most || step->size > lengths->bound)
        return;
    if (does_harm(search, &schedule))
        lengths->all.most = step->size;
}

static void sweep_upwards(struct row_search *search)
{
    struct cell_lengths *lengths = &search->cell->lengths;
    for (;;) {
        const struct harm_in_range next = sweep_range(search, lengths->all.most + 1, lengths->bound);
        lengths->most_proved = next.is_proved_harmless;
        if (next.window.most <= lengths->all.most)
            return;
        lengths->all.most = next.window.most;
    }
}

/* Looks for harm by a fault that never ends. Without that, "up to 104ms" would imply that longer faults are
 * harmless. */
static void try_for_good(struct row_search *search)
{
    search->work_left = SMALL_SEARCH_WORK;
    struct counterexample run = search_endless_faults(search, 0);
    if (!run.found || schedule_faults(search->sp, &run.schedule) == 0)
        return;
    search->cell->lengths.for_good = true;
    search->cell->lengths.window = round_into_window(search, &run);
    take_finding(search, &run);
}

/* --- both ---------------------------------------------------------------------------------------------------- */

/* Lengths cannot change the verdict, so beyond a fraction of a second their share shrinks. */
static uint64_t work_for_lengths(const struct design *d)
{
    const uint64_t share = d->o->work / SHARE_DETAILS;
    return share < QUICK_WORK ? share : QUICK_WORK + (share - QUICK_WORK) / SLOWER_GROWTH;
}

void measure_lengths(struct row_search *search, struct schedule found)
{
    struct cell_lengths *lengths = &search->cell->lengths;
    search->work_left = work_for_lengths(search->d);
    struct schedule shortest = sweep_downwards(search, found);
    if (lengths->all.most == 0 && !lengths->least_proved)
        shortest = try_with_an_end(search, shortest);
    if (lengths->all.most == 0) {
        lengths->for_good |= endless_step(search, &shortest) != NULL;
        return;
    }
    if (!lengths->least_proved)
        bisect_least(search, &shortest);
    try_longest(search, shortest);
    sweep_upwards(search);
    if (lengths->all.most < lengths->bound)
        try_for_good(search);
}
