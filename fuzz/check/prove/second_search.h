/* SPDX-License-Identifier: MIT
 *
 * second_search.h - when a row gets a second search with an approximation, and which of the two searches counts.
 *
 * An exact answer is worth more, even if it is slow. But loops can give it far more runs than the budget allows, and to
 * find that out by trying takes minutes. So the exact search waits early, while a copy of the design is searched with
 * one approximation (approximation.h chooses it):
 *
 *     polls and rounds   if it polls very often, or has a leader that writes in every round   NO HARM FOUND
 *     reduced            any other design whose exact search looks long                       NO HARM FOUND
 *
 * The second search also shows how much work the exact search would need:
 *
 *     it found harm                       that counts, because it was replayed as written
 *     the estimate exceeds the budget     the second search counts, and the exact one ends
 *     the design is UNDECIDED anyway      the same, because no proof could make it pass
 *     else                                the exact search goes on. The second counts if that fails or is stopped
 *
 *  1. No row is searched a third time. If a search that skips polls and rounds is too long as well, it goes on from
 *     where it is as a reduced search.
 *  2. A reduced cell replaces an exact search only after that has had a 16th of the budget, or if the design is unsafe.
 *  3. A wrong estimate only costs time, or gives a weaker verdict. The dangerous errors are to replace harm that the
 *     exact search has found, and to take a harmless second cell without its notes of what was left out.
 *
 * A *reduced* search tries each situation of a loop only once, so it proves nothing. A design's `work_for_proof` is 0
 * as long as a proof is expected. Once that is given up for lack of work, it estimates what the proof would take.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_SECOND_SEARCH_H
#define FENCEPOST_FUZZ_CHECK_PROVE_SECOND_SEARCH_H

#include "fuzz/check/prove/column.h"

/* All are called between two rounds of the table. */

/* Searches the rows that are due for it, in copies of their designs, and keeps those cells in each column. */
void search_second_time(struct table *t);
/* Gives the design its second cells, where no exact cell will come. */
void take_second_cells(const struct table *t, struct column *c);
/* While a proof looks hopeless or useless: the further work of each cell with which the design has had its 16th of the
 * budget. Else UINT64_MAX. */
uint64_t share_of_short_search(const struct column *c);

/* For the column of a second search: lets its sweeps go on as reduced ones, if they would not finish otherwise. */
void reduce_if_too_long(struct column *c, bool has_used_budget);
/* Whether the approximation of such a column saves so little in this row that the search is not worth its work. */
bool gains_nothing(const struct column *c, enum row row);

#endif
