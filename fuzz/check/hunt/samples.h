/* SPDX-License-Identifier: MIT
 *
 * samples.h - the random runs of `check`. They can show harm, but never its absence.
 *
 * A sweep works through the first moments of a run before it comes to the later ones. So one that stops half way has
 * seen little of the whole, while samples spread over all of it. Samples also try what no sweep covers: several faults
 * together, and a fault together with another order of ties or another start time. All seeds are fixed, so the answer
 * is repeatable.
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_SAMPLES_H
#define FENCEPOST_FUZZ_CHECK_HUNT_SAMPLES_H

#include "fuzz/check/base/row_search.h"

/* Gives ROW_SEVERAL its cell, from runs with two and three faults. Without harm that is CELL_NO_HARM_SEEN. */
void sample_several_faults(struct row_search *search);
/* Single faults of the row. It counts the harmless runs in the cell. */
struct counterexample sample_faults(struct row_search *search);
/* The same, with a winner drawn for each pair of simultaneous messages. */
struct counterexample sample_ties(struct row_search *search);

/* These two look for a later start of one node, with which one fault of the row does harm. They return that start as
 * a step; its size is 0 if they find none. Assumptions and a lack of memory are noted in the cell. */
struct step sample_phases(const struct design *d, enum row row, struct space *sp, rule_set harms,
                          struct check_cell *cell); /* of a periodic node, within its period */
struct step sample_starts(const struct design *d, enum row row, struct space *sp, rule_set harms,
                          struct check_cell *cell); /* of any worker */

#endif
