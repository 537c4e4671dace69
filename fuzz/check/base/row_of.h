/* SPDX-License-Identifier: MIT
 *
 * row_of.h - the row of the table (row_faults.h) to which a fault belongs.
 *
 * For example, a pause is in the row "a worker pauses" if it hits a worker, and in "a server hangs" if it hits a store.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_ROW_OF_H
#define FENCEPOST_FUZZ_CHECK_BASE_ROW_OF_H

#include "fuzz/check/base/cell.h"

/* An *offer* is one fault that a search may inject. The first so many offers of a space are faults, and the others are
 * choices of timing. */
static inline uint32_t n_fault_offers(const struct space *sp) { return sp->first_order; }
static inline struct fault_plan *fault_of_offer(const struct space *sp, uint32_t offer)
{
    return &sp->faults[sp->own + offer];
}

enum row row_of(const struct space *sp, uint32_t offer); /* ROW_NONE: it is a choice of timing, and no fault */
enum row row_of_written(const struct model_plan *p, const struct fault_plan *f); /* of a fault line of the file */
/* What the file alone says of a row: that it is absent or not tried, or else CELL_UNDECIDED. */
enum finding_kind row_without_search(const struct compiled *c, enum row row);
/* For a row without any fault: CELL_NOT_TRIED if the `may` lines have left its faults out, and else CELL_ABSENT. */
enum finding_kind empty_row_kind(const struct compiled *c, enum row row);
/* The kinds of fault that a row must try, before its title is true of it. */
kind_set row_kinds(enum row row);

#endif
