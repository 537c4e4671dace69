/* SPDX-License-Identifier: MIT
 *
 * proof.h - the one way in which a cell becomes safe.
 *
 * All searches leave a harmless cell as CELL_NO_HARM_SEEN. Each sweep over all faults of a row also leaves a *record*:
 * how it ended, and how many of its runs had no verdict. When the table is done with a cell, cell_make_safe() checks
 * the record of all its sweeps. A search that went wrong then stops the program, and does not give a false SAFE.
 * Assertions are on in every build.
 *
 * A safe cell is a proof for these runs: one fault of its row, of any length up to the cell's bound, at any moment,
 * with the file's timing and the other timings of timing.h. What a search has left out beyond that is noted in the
 * cell's `search.reached`, and the answer names it (answer/caveats.h).
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_PROOF_H
#define FENCEPOST_FUZZ_CHECK_PROVE_PROOF_H

#include "fuzz/check/base/cell.h"
#include "fuzz/exhaust/explore.h"

/* The record (base/cell.h) of one sweep over all faults of a row. Its `has_all_timings` stays false: progress.c sets
 * that in the last report of a cell. */
struct search_record record_of_sweep(const struct explored *swept, bool has_harm);
void record_join(struct search_record *all, const struct search_record *more); /* adds `more` to `all` */

/* A cell with two holders keeps its kind, but its design can be SAFE too. So it needs the same sweeps. */
void record_assert_complete(const struct search_record *record);
/* Makes a cell with CELL_NO_HARM_SEEN safe, and asserts that the record proves it. A design that is unsafe anyway needs
 * only the file's timing, and the answer says so. */
void cell_make_safe(struct check_cell *cell, const struct search_record *record, bool is_design_unsafe);

#endif
