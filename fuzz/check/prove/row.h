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
 * The dangerous error is to reach that kind in any other way. Words:
 *
 *     space     the compiled design with one timing, and its menu of faults. An *offer* is one fault of the menu
 *     harms     the rules whose violation makes the design unsafe. A sweep ends at the first
 *     lesser    rules that are reported but do no harm, such as two holders. A sweep goes on past them, so its result
 *               has both `found`, and `rest`: how the sweep ended apart from that finding
 *     untried   a range of lengths that the sweeps leave out, and that the cell notes (keepalive.h)
 *     excuse    a reason for which the judge lets a run pass, such as a fault that never ends
 *     quick     a design of which only the verdict is needed, and no details, as for a proposed fix
 *     ROW_NONE  the row without faults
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
