/* SPDX-License-Identifier: MIT
 *
 * quantities.h - which parts of a state a search may extrapolate over the rounds of a loop.
 *
 * In `repeat 100: wait 1s`, each round adds 1s to the time and takes 1 from the counter, and later rounds will do the
 * same. But four `wait 1s` lines in a row also move the program counter evenly, and `for p in others` moves a name. To
 * extrapolate those would skip steps, or leave the program.
 *
 * So only *quantities* may differ between two rounds: times, and the counters that quantities.c lists. Everything else
 * in a state's digest must stay the same, and that includes whatever is added to the digest later.
 */
#ifndef FENCEPOST_MODEL_QUANTITIES_H
#define FENCEPOST_MODEL_QUANTITIES_H

#include "sim/sim.h"

/* A digest of the state without its quantities. It overwrites the counters, so restore the world afterwards. */
uint64_t digest_without_quantities(struct sim *s);

#endif
