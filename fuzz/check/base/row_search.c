/* SPDX-License-Identifier: MIT
 *
 * row_search.c - runs one search or one schedule for a row: see row_search.h.
 */
#include "fuzz/check/base/row_search.h"

#include "sim/base/shortcut.h"

void explore_row(struct row_search *search, struct explore_options o, struct explored *out)
{
    const bool is_sample = o.offers != NULL;
    if (is_sample && !shortcut_is_on(SWITCH_SAMPLES)) { /* tests do this, to see what the full search finds by itself */
        *out = (struct explored){.end = EXPLORE_COMPLETE, .rest = EXPLORE_COMPLETE};
        return;
    }
    o.faults = search->row == ROW_NONE ? 0 : 1;
    o.memory = STATE_BYTES;
    o.only = search->offers; /* unlike o.offers, this still allows a proof, for these offers */
    /* A range is a duration such as 1s..3s. The search of ROW_NONE varies each use of one, so no other has to. */
    o.skips_ranges = search->row != ROW_NONE;
    if (o.work == 0 || o.work >= search->work_left)
        o.work = search->work_left + 1; /* to explore(), 0 would mean no limit */
    if (o.context == NULL) {            /* a caller with its own context calls the watch itself */
        o.after_run = watch_for_doubts;
        o.context = &search->watch;
    }
    explore(search->sp, &o, out);
    search->work_left = work_minus(search->work_left, out->work);
    *search->work_used += out->work;
    if (out->foreign_release)
        search->cell->search.reached.mishaps |= MISHAP_FOREIGN_RELEASE;
}

struct counterexample play_schedule(const struct row_search *search, const struct schedule *schedule)
{
    struct player *player = search->player;
    const bool was_played = player_play(player, schedule);
    if (!was_played || !player->found)
        return NO_COUNTEREXAMPLE;
    return (struct counterexample){true, player->made, player->culprit};
}

uint32_t first_fault(const struct space *sp, const struct schedule *schedule)
{
    uint32_t i = 0;
    while (i < schedule->n && step_is_timing(sp, schedule->row[i]))
        i++;
    return i;
}

struct step step_shifted(const struct space *sp, struct step step, ns later, ns longer)
{
    const struct offer *offer = offer_of(sp, step.fault);
    const ns length = step_size(sp, step);
    if (step_is_dated(&step) && !offer->at_start) {
        const ns start = (ns)step.address + later;
        if (start > 0 && start <= sp->last_start)
            step.address = (uint64_t)start;
    }
    /* A fault that never ends is longer than offer->most, and the size of a clock's drift is a rate. */
    const bool has_length = length <= offer->most && !(fault_table[offer->kind].sizes & SIZE_RATE);
    if (has_length && length + longer > 0 && length + longer <= offer->most)
        step.size = length + longer;
    return step;
}
