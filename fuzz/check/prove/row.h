/* SPDX-License-Identifier: MIT
 *
 * row.h - searches the faults of one row, with one timing.
 *
 * The main search is a *sweep* (fuzz/exhaust/sweep.h). It tries one fault at every moment of the run, with every
 * length: "w1 pauses before its write, for any time up to 30s" is a handful of intervals whose runs go alike. Only a
 * sweep that comes to its end can prove anything. The searches of hunt/ are used beside it, because they find plain
 * harm sooner.
 *
 * A cell begins as undecided. It is CELL_NO_HARM_SEEN only after a complete sweep in which every run had a verdict.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_ROW_H
#define FENCEPOST_FUZZ_CHECK_PROVE_ROW_H

#include "fuzz/check/prove/progress.h"

/* Fills `cell`, which has the lines of the timing of `sp`, and adds the work to c->work. The rules in cell->unjudged
 * are left out. A row without single faults gets its samples or its measurement instead. */
void search_row(struct cell_search *c, struct space *sp, struct check_cell *cell);
/* The same for a timing whose sweep found no harm. It tries the other winner of each tie in c->ties. */
void search_row_with_other_ties(struct cell_search *c, struct space *sp, struct check_cell *cell);
/* Sets the space up for a search of these harms, whose runs note their excuses in `notes`. */
void search_prepare(struct space *sp, rule_set harms, struct excused *notes);

#endif
