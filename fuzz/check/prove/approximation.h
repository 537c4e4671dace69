/* SPDX-License-Identifier: MIT
 *
 * approximation.h - chooses the one approximation that a design with loops may get, and estimates what it has saved.
 *
 *     the design                                   its second search (second_search.h)       at best
 *     polls very often                             skips idle polls (polls.h)                NO HARM FOUND
 *     has a leader that writes in every round      skips the later rounds (polls.h)          NO HARM FOUND
 *     any other                                    is reduced (fuzz/exhaust/reduction.h)     NO HARM FOUND
 *
 * The choice goes by the text of the programs alone. It only says what to do if the exact search looks too long.
 * `second.when` says how soon a row gets its second search:
 *
 *     SECOND_OUT_OF_WORK   only after its exact search has run out of work or memory
 *     SECOND_IF_LONG       also once the exact search of the design is estimated to be long
 *     SECOND_SOON          also as soon as the row has used the work of its first round of sweeps
 *
 * A poor choice or estimate costs time, or gives a weaker verdict than the exact search could have reached. It hides
 * nothing, because each second search notes in its cell what it has left out.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_APPROXIMATION_H
#define FENCEPOST_FUZZ_CHECK_PROVE_APPROXIMATION_H

#include "fuzz/check/base/design.h"

void design_choose_approximation(struct design *d); /* sets its `polling` and `second` */
bool design_may_reduce(const struct design *d);
/* A low estimate for the exact search of a row, from the cell of its second search. */
uint64_t work_without_skipping(const struct check_cell *second);

#endif
