/* SPDX-License-Identifier: MIT
 *
 * proof.c - keeps the record of the sweeps of a cell, and makes the cell safe if that is complete: see proof.h.
 */
#include "fuzz/check/prove/proof.h"

struct search_record record_of_sweep(const struct explored *swept, bool has_harm)
{
    return (struct search_record){.sweeps = 1,
                                  .unfinished = swept->rest != EXPLORE_COMPLETE,
                                  .unjudged_runs = swept->not_compared + swept->too_short,
                                  .has_harm = has_harm};
}

void record_join(struct search_record *all, const struct search_record *more)
{
    all->sweeps += more->sweeps;
    all->unfinished += more->unfinished;
    all->unjudged_runs += more->unjudged_runs;
    all->has_harm |= more->has_harm;
}

void record_assert_complete(const struct search_record *record)
{
    ASSERT(record->sweeps > 0);
    ASSERT(record->unfinished == 0);
    ASSERT(record->unjudged_runs == 0);
    ASSERT(!record->has_harm);
}

void cell_make_safe(struct check_cell *cell, const struct search_record *record, bool is_design_unsafe)
{
    ASSERT(cell->kind == CELL_NO_HARM_SEEN);
    ASSERT(!cell->search.reached.is_reduced);
    record_assert_complete(record);
    ASSERT(record->has_all_timings || is_design_unsafe);
    cell->kind = CELL_SAFE;
}
